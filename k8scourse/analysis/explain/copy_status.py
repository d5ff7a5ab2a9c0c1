"""`course status` for the copy of a real cluster, which has too many objects to list: only what is wrong."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.status_checks import check_node
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.links import Finding, describe, follow, open_findings
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.cluster.export.stand_ins import pod_spec_of
from k8scourse.kube.component_helpers.pod_status import is_terminal, pod_condition
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.kube.machinery.text import pluralize
from k8scourse.simulation.journal import Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster
    from k8scourse.cluster.export.copy import Copy

MAX_PROBLEMS = 8
"""What a terminal shows without scrolling. `--verbose` lists all."""
_RESOURCES = (
    "pods",
    *("replicasets.apps", "deployments.apps", "statefulsets.apps", "daemonsets.apps", "cronjobs.batch", "jobs.batch"),
    *("persistentvolumeclaims", "horizontalpodautoscalers.autoscaling", "services", "namespaces"),
)
"""Causes come before their effects, so that each problem is listed at its root."""
_WITH_CAVEATS = ("Pod", "PersistentVolumeClaim", "Service")


def copy_status(cluster: BaseCluster, copy: Copy, namespace: str = "", *, is_verbose: bool = False) -> str:
    """Return what is wrong with a copy, and then what it knows.

    Args:
        cluster: The copy in its present state.
        copy: Its starting state.
        namespace: The only namespace to look at, or "" for the whole cluster.
        is_verbose: Whether to list every problem, and to add the complete summary.
    """
    problems = [*([] if namespace else _of_nodes(cluster)), *_of_workloads(cluster, copy, namespace)]
    shown = problems if is_verbose else problems[:MAX_PROBLEMS]
    place = f" in the namespace {namespace}" if namespace else ""
    lines = [
        f"{pluralize(len(problems), 'problem')}{place}:" if problems else f"No component reports a problem{place}."
    ]
    lines += [f"  {target}\n    {text}" for target, text in shown]
    if len(shown) < len(problems):
        lines.append(f"  and {len(problems) - len(shown)} more. Add `-n NAMESPACE` or `--verbose`.")
    broken = {target for target, _ in problems}
    if assumed := [entry for entry in _assumed_repairs(cluster, copy, namespace) if entry[0] not in broken]:
        lines += ["Not known to be repaired:", *(f"  {target}\n    {text}" for target, text in assumed)]
    if is_verbose:
        return "\n".join([*lines, copy.summary(is_complete=True)])
    lines.append(f"{copy.headline} `course status --verbose` says what the copy does not know.")
    return "\n".join([*lines, "`course explain OBJECT -n NAMESPACE` says more about one object."])


def _of_nodes(cluster: BaseCluster) -> Iterator[tuple[str, str]]:
    for node in cluster.view.informers.list("nodes"):
        states = ["is cordoned" for _ in check_node(cluster, node)]
        ready = pod_condition(node, "Ready") or {}
        if ready.get("status") != "True":
            states.insert(0, f"is not ready ({ready.get('message', '').rstrip('.') or 'it has not reported'})")
        for condition in node["status"].get("conditions") or ():
            if condition["status"] == "True" and condition["type"].endswith(("Pressure", "Unavailable")):
                states.append(f"has the condition {condition['type']}")
        if states:
            yield _target(node), f"It {' and '.join(states)}."


def _of_workloads(cluster: BaseCluster, copy: Copy, namespace: str) -> Iterator[tuple[str, str]]:
    """Yield the first problem of each workload, and each other one whose cause has not been named."""
    listed: set[Subject] = set()
    explained: set[Subject] = set()
    for resource in _RESOURCES:
        objects = cluster.view.informers.list(resource, namespace)
        if resource == "pods":
            # What the user's own commands have caused comes first.
            objects.sort(key=lambda pod: (is_terminal(pod), copy.has(pod)))
        for obj in objects:
            findings = _errors(cluster, obj)
            if not findings:
                continue
            root = lineage(cluster, obj)[-1]
            is_history = resource == "pods" and is_terminal(obj) and root is not obj and root["kind"] != "Job"
            subjects = {reason.subject for finding in findings for reason in finding.chain}
            # The scheduler's explanations mention the same nodes, although each Pod has its own reason to wait.
            is_unscheduled = resource == "pods" and not obj["spec"].get("nodeName")
            is_new = subject_of(root) not in listed and (is_unscheduled or explained.isdisjoint(subjects))
            explained |= subjects
            if is_new and not is_history:
                listed.add(subject_of(root))
                reasons = cluster.view.journal.open_reasons(subject_of(root), cluster.now)
                count = Finding(Severity.WAITING, tuple(one for one in reasons if one.code == Code.PODS_NOT_READY))
                yield _target(root), " ".join([describe([count, findings[0]]), *_caveats(cluster, obj)])


def _assumed_repairs(cluster: BaseCluster, copy: Copy, namespace: str) -> Iterator[tuple[str, str]]:
    """Yield the workloads that failed in the export, and now have settings about which the export says nothing."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return
    observations = kubelet.tools.observations
    for resource in _RESOURCES:
        for obj in cluster.view.informers.list(resource, namespace):
            _, place, name = subject_of(obj)
            exported = copy.objects.find(resource, name, place)
            if exported is None or pod_spec_of(obj) is None or len(lineage(cluster, obj)) > 1:
                continue
            old, new = ({**version, "spec": pod_spec_of(version)} for version in (exported, obj))
            changed = {one["name"] for one in all_containers(new) if not observations.covers(new, one)}
            failures = [observations.failure_of(old, one) for one in all_containers(old) if one["name"] in changed]
            if codes := {failure.code for failure in failures if failure}:
                verb = "crashed" if Code.OBSERVED_CRASH in codes else "failed"
                yield _target(obj), f"It {verb} in the export. Whether it works with its new settings is unknown."


def _errors(cluster: BaseCluster, obj: Object) -> list[Finding]:
    if obj["kind"] == "Pod":
        return [finding for finding in open_findings(cluster, subject_of(obj)) if finding.severity is Severity.ERROR]
    # An object that only waits for another is not listed beside it.
    reasons = cluster.view.journal.open_reasons(subject_of(obj), cluster.now)
    errors = [reason for reason in reasons if table()[reason.code].severity is Severity.ERROR]
    # Real clusters have DaemonSets for kinds of nodes that they lack.
    findings = [follow(cluster, reason) for reason in errors if reason.code != Code.DAEMON_SELECTS_NO_NODE]
    return [finding for finding in findings if finding.severity is Severity.ERROR]


def _caveats(cluster: BaseCluster, obj: Object) -> list[str]:
    caveats = cluster.view.caveats
    return caveats.of_object(obj, []) if caveats and obj["kind"] in _WITH_CAVEATS else []


def _target(obj: Object) -> str:
    """Return how `course explain` takes an object."""
    kind, namespace, name = subject_of(obj)
    return f"{kind.lower()}/{name} -n {namespace}" if namespace else f"{kind.lower()}/{name}"

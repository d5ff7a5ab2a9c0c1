"""What `explain` knows about one object, in a sentence or two.

Suggested edits are omitted because they would often reveal the solution.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from k8scourse.analysis.access.unmatched_terms import UnmatchedTermFinder
from k8scourse.analysis.explain.checks import find_problems
from k8scourse.analysis.explain.object import explain_object
from k8scourse.analysis.explain.pod import explain_pod
from k8scourse.analysis.manifests.lineage import title
from k8scourse.analysis.tones import BAD, GOOD
from k8scourse.api import Cluster
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.kinds.registry import ResourceInfo, UnknownResourceError
from k8scourse.kube.machinery.objects import Object

_SUGGESTED_EDIT = re.compile(r"(?<=\.) (Write|Add|Remove) .*")
_LAST_STEPS = 2
_UNDIAGNOSED_RESOURCES = frozenset(("persistentvolumeclaims", "persistentvolumes"))
"""Not diagnosed: a pending claim reports only the last attempt, which is rarely the cause in a task."""
_ABOUT_PREEMPTION = re.compile(r"\. (no new claims to deallocate, )?preemption: [^;]*")
"""The end of a scheduler's message, which is the same for nearly every unschedulable Pod."""


def describe_pod(cluster: Cluster, namespace: str, name: str) -> str:
    """Explain a pod's state or deletion. Return "" if it is ready or never existed."""
    reference = ("Pod", namespace, name)
    decisions = cluster.view.journal.about(reference)
    pod = cluster.view.informers.get("pods", name, namespace)
    if pod is None and not decisions:
        return ""
    explanation = explain_pod(cluster, pod, reference, decisions, edits=False)
    if pod is not None and is_pod_ready(pod) and explanation.tone == GOOD:
        return ""
    # For a Pod that no node accepts, the details say why. For others they are scores and events.
    lines = [explanation.headline]
    if pod is not None and not pod["spec"].get("nodeName"):
        for step in explanation.steps[-_LAST_STEPS:]:
            lines += [f"  {detail}" for detail in step.details]
    return "\n".join(lines)


def describe_object(cluster: Cluster, resource: ResourceInfo, namespace: str, name: str) -> str:
    """Describe an object's problems in one sentence. Return "" if it is healthy or does not exist."""
    obj = cluster.view.informers.get(resource.group_resource, name, namespace)
    if obj is None or resource.group_resource in _UNDIAGNOSED_RESOURCES:
        return ""
    problems = [error.text for error in find_problems(cluster, resource.group_resource, obj) if not error.pending]
    text = _ABOUT_PREEMPTION.sub("", "; ".join(problems))
    return f"{title((resource.kind, namespace, name))}: {text}." if problems else ""


def object_problems(cluster: Cluster, obj: Object, *, has_warnings: bool = True) -> list[str]:
    """Return a sentence for each problem of the object in *cluster* that has the kind and name of *obj*."""
    try:
        resource = cluster.view.registry.kind(obj["apiVersion"], obj["kind"])
    except UnknownResourceError:
        return []
    name = obj["metadata"]["name"]
    namespace = obj["metadata"].get("namespace", "")
    current = cluster.view.informers.get(resource.group_resource, name, namespace)
    if current is None:
        return []
    subject = f"{obj['kind']} `{name}`"
    if obj["kind"] in ("Role", "ClusterRole"):
        terms = "; ".join(_unmatched_terms(cluster, current.get("rules") or ()))
        return [f"In the {subject}, {terms}"] if terms else []
    if obj["kind"] == "Pod":
        headline, *nodes = describe_pod(cluster, namespace, name).split("\n  ")
        problems = [f"{headline} {'; '.join(nodes)}"] if headline else []
    else:
        explanation = explain_object(cluster, resource, name, namespace)
        problems = [explanation.headline] if explanation.tone == BAD else []
        problems += [
            f"{subject}: {warning.replace('Spec.', 'spec.')}" for warning in explanation.warnings if has_warnings
        ]
    classes = [volume["spec"].get("storageClassName") for volume in cluster.view.informers.list("persistentvolumes")]
    if obj["kind"] == "PersistentVolumeClaim" and current["spec"].get("storageClassName") in classes:
        # A class of static volumes needs no StorageClass object, so its absence is not the problem.
        problems = [text.partition(", and there is no StorageClass")[0] for text in problems]
    return [_SUGGESTED_EDIT.sub("", _ABOUT_PREEMPTION.sub("", text)) for text in problems]


def _unmatched_terms(cluster: Cluster, rules: Sequence[Mapping[str, Any]]) -> Iterable[str]:
    finder = UnmatchedTermFinder(cluster.view.registry)
    terms = []
    for rule in rules:
        terms += finder.check_rule(rule)
        # An unknown API group would hide the mistakes in the resources.
        terms += finder.check_rule({**rule, "apiGroups": ["*"]})
    return dict.fromkeys(term.text for term in terms)

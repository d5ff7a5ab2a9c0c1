"""Adds what is recorded about the objects around the one that a learner asks about, such as its autoscaler.

`course status` lists those objects itself, and Check knows from its goals which of them matter.
"""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explain.network_checks import proxy_namespaces
from k8scourse.analysis.explain.object import explain_object
from k8scourse.analysis.explanation import ExplanationStep, Note, NoteKind
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.links import Finding, autoscalers_of, describe, distinct, follow, open_findings
from k8scourse.analysis.reasons.words import Severity, statement
from k8scourse.analysis.tones import BAD, PLAIN
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_SAID_BY_ANOTHER = (Code.HPA_DISABLED, Code.HPA_IN_CONTROL, Code.NOTHING_TO_SCALE)
"""KEDA and its HPA take turns. These are the reasons of the one that does not decide at present."""
_UNAWAITED = (Code.POD_STOPPING, Code.TAINT_TOLERATED, Code.SCHEDULE_FOLLOWED)


def add_neighbors(cluster: BaseCluster, draft: Draft, obj: Object, pods: list[Object]) -> None:
    """Add the reasons of the autoscalers, the Services and the *pods* of a workload."""
    if draft.tone == BAD:
        draft.steps += _starting_steps(cluster, pods)
        return
    if obj["kind"] == "Service":
        if not (draft.findings or draft.refusals):
            draft.note(NoteKind.REMARK, _way_from_outside(cluster, obj))
        return
    scalers = list(autoscalers_of(cluster, subject_of(obj)))
    elapsed = cluster.now - cluster.view.config.clock
    present = {"autoscaler": _scaler_reasons(cluster, scalers), "at present": _unawaited_reasons(cluster, obj, pods)}
    for label, reasons in present.items():
        for reason in reasons:
            draft.steps.append(ExplanationStep(elapsed, label, draft.tell(reason), rule=reason.code, decides=True))
    served = [obj] if obj["kind"] == "Pod" else pods
    problems = [*_scaler_problems(cluster, scalers), *_service_problems(cluster, obj, served)]
    problems = [finding._replace(severity=Severity.WARNING) for finding in distinct(problems, draft.findings)]
    if problems:
        draft.tone = PLAIN
        draft.findings += problems
        draft.say(Part.NEIGHBOR, describe(problems))
        draft.notes += [Note(NoteKind.WARNING, finding.text, is_in_headline=True) for finding in problems]
        draft.note(NoteKind.REMEDY, [finding.remedy for finding in problems])


def _starting_steps(cluster: BaseCluster, pods: list[Object]) -> list[ExplanationStep]:
    """Return how the first Pod that fails with a locally built image starts its process."""
    if not cluster.view.has_built_images:
        return []
    from k8scourse.analysis.images.startup import process_steps

    for pod in pods:
        if steps := list(process_steps(cluster, pod, lineage(cluster, pod))):
            return steps
    return []


def _way_from_outside(cluster: BaseCluster, service: Object) -> Iterator[str]:
    """Yield how to reach a Service from outside, unless a route or a load balancer leads to it."""
    spec = service["spec"]
    if not spec.get("ports") or spec.get("clusterIP") == HEADLESS or proxy_namespaces(cluster, service):
        return
    if spec["type"] == "ClusterIP":
        yield statement("only_inside")
    elif spec["type"] == "NodePort":
        yield statement("outside_by_node_port", node_port=spec["ports"][0]["nodePort"], port=spec["ports"][0]["port"])


def _scaler_problems(cluster: BaseCluster, scalers: list[Object]) -> Iterator[Finding]:
    for scaler in scalers:
        kind, namespace, name = subject = subject_of(scaler)
        if any(finding.severity > Severity.WAITING for finding in open_findings(cluster, subject)):
            # Its own explainer knows which of its errors are only limits of the simulator.
            resource = cluster.view.registry.kind(scaler["apiVersion"], kind)
            findings = explain_object(cluster, resource, name, namespace).findings
            yield from (finding for finding in findings if finding.severity > Severity.WAITING)
            return  # The HPA of a ScaledObject that fails would only repeat it.


def _scaler_reasons(cluster: BaseCluster, scalers: list[Object]) -> Iterator[Reason]:
    """Yield why the autoscalers keep the present number of Pods."""
    for scaler in scalers:
        if any(finding.severity > Severity.WAITING for finding in open_findings(cluster, subject_of(scaler))):
            return
        for reason in cluster.view.journal.open_reasons(subject_of(scaler), cluster.now):
            if reason.code not in _SAID_BY_ANOTHER:
                yield reason


def _service_problems(cluster: BaseCluster, obj: Object, pods: list[Object]) -> Iterator[Finding]:
    """Yield why a Service that selects *pods*, or has the name of their workload, does not lead to them."""
    labels = [(pod["metadata"].get("labels") or {}).items() for pod in pods]
    subjects = set(map(subject_of, pods))
    for service in cluster.view.informers.list("services", obj["metadata"]["namespace"]) if pods else ():
        spec = service["spec"]
        selector = (spec.get("selector") or {}).items()
        is_namesake = service["metadata"]["name"] == obj["metadata"]["name"]
        if not selector or not (is_namesake or any(selector <= one for one in labels)):
            continue
        for finding in open_findings(cluster, subject_of(service)):
            if finding.severity > Severity.WAITING and not finding.has(Code.NO_POD_READY):
                yield finding
        for port in spec["ports"] if spec.get("clusterIP") not in (None, HEADLESS) else ():
            why = port["protocol"] == "TCP" and cluster.view.trace(f"tcp://{spec['clusterIP']}:{port['port']}").why
            if why and why.subject in subjects:
                yield follow(cluster, why)


def _unawaited_reasons(cluster: BaseCluster, obj: Object, pods: list[Object]) -> Iterable[Reason]:
    """Return the open reasons that are no problem, so that nothing waits for them: one of each code."""
    reasons: dict[str, Reason] = {}
    for one in (obj, *pods):
        for reason in cluster.view.journal.open_reasons(subject_of(one), cluster.now):
            if reason.code in _UNAWAITED:
                reasons.setdefault(reason.code, reason)
    return reasons.values()

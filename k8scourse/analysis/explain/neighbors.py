"""Adds what is recorded about the objects around the one that a learner asks about, such as its autoscaler.

`course status` lists those objects itself, and Check knows from its goals which of them matter.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.network_checks import proxy_namespaces
from k8scourse.analysis.explain.object import explain_object
from k8scourse.analysis.explanation import Explanation, ExplanationStep
from k8scourse.analysis.manifests.lineage import lineage
from k8scourse.analysis.reasons.links import Finding, autoscalers_of, describe, distinct, follow, open_findings
from k8scourse.analysis.reasons.words import Severity, in_full, statement
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.kube.component_helpers.services import HEADLESS
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_SAID_BY_ANOTHER = (Code.HPA_DISABLED, Code.HPA_IN_CONTROL, Code.NOTHING_TO_SCALE)
"""KEDA and its HPA take turns. These are the reasons of the one that does not decide at present."""
_UNAWAITED = (Code.POD_STOPPING, Code.TAINT_TOLERATED, Code.SCHEDULE_FOLLOWED)


def with_neighbors(cluster: BaseCluster, explanation: Explanation, obj: Object, pods: list[Object]) -> Explanation:
    """Return *explanation* with the reasons of the autoscalers, the Services and the *pods* of a workload."""
    if explanation.tone == BAD:
        return replace(explanation, steps=(*explanation.steps, *_starting_steps(cluster, pods)))
    if obj["kind"] == "Service":
        ways = () if explanation.findings or explanation.refusals else _way_from_outside(cluster, obj)
        return replace(explanation, notes=(*explanation.notes, *ways))
    scalers = list(autoscalers_of(cluster, subject_of(obj)))
    served = [obj] if obj["kind"] == "Pod" else pods
    problems = [*_scaler_problems(cluster, scalers), *_service_problems(cluster, obj, served)]
    problems = [finding._replace(severity=Severity.WARNING) for finding in distinct(problems, explanation.findings)]
    steps = (*explanation.steps, *_scaler_steps(cluster, scalers), *_unawaited_steps(cluster, obj, pods))
    if not problems:
        return replace(explanation, steps=steps)
    # The verdict that nothing is wrong would contradict them.
    own = "" if explanation.tone == GOOD and pods and not explanation.refusals else explanation.headline
    return replace(
        explanation,
        headline=f"{describe(problems)} {own}".strip(),
        tone=PLAIN,
        steps=steps,
        notes=(*(finding.remedy for finding in problems if finding.remedy), *explanation.notes),
        warnings=(*explanation.warnings, *(finding.text for finding in problems)),
        findings=(*explanation.findings, *problems),
    )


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


def _scaler_steps(cluster: BaseCluster, scalers: list[Object]) -> Iterator[ExplanationStep]:
    """Yield why the autoscalers keep the present number of Pods."""
    elapsed = cluster.now - cluster.view.config.clock
    for scaler in scalers:
        if any(finding.severity > Severity.WAITING for finding in open_findings(cluster, subject_of(scaler))):
            return
        for reason in cluster.view.journal.open_reasons(subject_of(scaler), cluster.now):
            if reason.code not in _SAID_BY_ANOTHER:
                yield ExplanationStep(elapsed, "autoscaler", in_full(reason), rule=reason.code, decides=True)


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


def _unawaited_steps(cluster: BaseCluster, obj: Object, pods: list[Object]) -> Iterator[ExplanationStep]:
    """Yield the open reasons that are no problem, so that nothing waits for them: one of each code."""
    elapsed = cluster.now - cluster.view.config.clock
    reasons: dict[str, Reason] = {}
    for one in (obj, *pods):
        for reason in cluster.view.journal.open_reasons(subject_of(one), cluster.now):
            if reason.code in _UNAWAITED:
                reasons.setdefault(reason.code, reason)
    for reason in reasons.values():
        yield ExplanationStep(elapsed, "at present", in_full(reason), rule=reason.code, decides=True)

"""The generic explainer: reports problems, controller decisions, and a workload's unready pods."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.annotations.readers import annotation_read_steps, unread_annotation_notes
from k8scourse.analysis.explain.checks import CHECKS, find_problems
from k8scourse.analysis.explain.containers import assumptions, pod_warnings, restart_notes, root_causes
from k8scourse.analysis.explain.evictions import repeated_evictions
from k8scourse.analysis.explain.explanation import Explanation, ExplanationStep
from k8scourse.analysis.explain.network_checks import network_assumptions, network_warnings
from k8scourse.analysis.explain.pod import explain_pod
from k8scourse.analysis.explain.warnings import object_warnings
from k8scourse.analysis.explain.workload_checks import owned_pods, replaced_pod_warnings
from k8scourse.analysis.manifests.lineage import lineage, reference, title
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.kinds.catalog import stored_only
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_MAX_PODS = 5


def explain_generic(
    cluster: BaseCluster, obj: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain an object of any kind. *obj* is None if it has been deleted."""
    subject = title(ref)
    if obj is None:
        reason = f": {decisions[-1].rule}" if decisions and decisions[-1].verdict == "Deleted" else ""
        return Explanation(subject, f"{subject} has been deleted{reason}.", PLAIN, steps=_steps(cluster, decisions))
    resource = cluster.view.registry.kind(obj["apiVersion"], obj["kind"])
    if resource in stored_only(cluster.view.registry):
        text = f"{subject} is stored but has no effect: the {resource.kind} controller is not simulated."
        return Explanation(subject, text, PLAIN, _origin(cluster, obj), _steps(cluster, decisions), unchecked=(text,))
    found = find_problems(cluster, resource.group_resource, obj)
    is_bad = any(not one.pending for one in found)
    own = sorted((*_steps(cluster, decisions), *annotation_read_steps(cluster, obj)), key=lambda step: step.time)
    steps = (*own, *_pod_steps(cluster, obj))
    # Omit pending states when there are errors.
    reported = [one for one in found if one.pending != is_bad]
    pods = owned_pods(cluster, obj)
    assumed = tuple(note for pod in pods[:1] for note in assumptions(cluster, pod))
    is_network = resource.group_resource in ("services", "ingresses.networking.k8s.io")
    assumed += tuple(dict.fromkeys(network_assumptions(cluster, obj))) if is_network and not is_bad else ()
    warnings = tuple(network_warnings(cluster, obj)) if is_network and not is_bad else ()
    warnings += _first_pod_warnings(cluster, pods)
    warnings += tuple(repeated_evictions(cluster, pods))
    warnings += tuple(object_warnings(cluster, obj))
    warnings += tuple(replaced_pod_warnings(cluster, obj))
    unready_first = sorted(pods, key=is_pod_ready) if is_bad else []
    notes = (
        *warnings,
        *dict.fromkeys(one.suggestion for one in reported if one.suggestion),
        *(note for pod in unready_first[:1] for note in root_causes(cluster, pod)),
        *(
            f"pod {pod['metadata']['name']}: {note}"
            for pod in pods[:_MAX_PODS]
            if not is_bad
            for note in restart_notes(pod)
        ),
        *unread_annotation_notes(cluster, obj),
        *assumed,
    )
    if reported:
        headline, tone = f"{subject}: {'; '.join(one.text for one in reported)}.", BAD if is_bad else PLAIN
    elif warnings:
        headline, tone = f"{subject} is valid, but may not work as intended: {warnings[0]}.", PLAIN
    elif resource.group_resource in CHECKS:
        headline, tone = f"{subject} is healthy.", GOOD
    else:
        headline, tone = f"{subject} exists. There are no health checks for this kind.", PLAIN
    errors = tuple(one.text for one in found if not one.pending)
    return Explanation(subject, headline, tone, _origin(cluster, obj), steps, None, notes, warnings, assumed, errors)


def _first_pod_warnings(cluster: BaseCluster, pods: Sequence[Object]) -> tuple[str, ...]:
    """Return the warnings about the first replica that has any. Replicas on one node have the same ones."""
    by_node = {pod["spec"].get("nodeName"): pod for pod in pods}
    for pod in by_node.values():
        if warnings := pod_warnings(cluster, pod):
            return warnings
    return ()


def _origin(cluster: BaseCluster, obj: Object) -> SourceLocation | None:
    return cluster.view.origins.locate(reference(lineage(cluster, obj)[-1]), ())


def _steps(cluster: BaseCluster, decisions: Sequence[Decision]) -> tuple[ExplanationStep, ...]:
    start = cluster.view.config.clock
    return tuple(
        ExplanationStep(
            one.time - start, one.component, f"{one.verdict}{f': {one.rule}' if one.rule else ''}", rule=one.rule
        )
        for one in decisions
    )


def _pod_steps(cluster: BaseCluster, owner: Object) -> tuple[ExplanationStep, ...]:
    """Return a step that lists the workload's unready pods, each with a short explanation."""
    waiting = [
        pod for pod in owned_pods(cluster, owner) if pod["status"].get("phase") != "Succeeded" and not is_pod_ready(pod)
    ]
    elapsed = cluster.now - cluster.view.config.clock
    shown = [explain_pod(cluster, pod, reference(pod), cluster.view.journal.about(reference(pod)), edits=False)
             for pod in waiting[:_MAX_PODS]]  # fmt: skip
    details = [one.headline for one in shown]
    if len(waiting) > _MAX_PODS:
        details.append(f"and {len(waiting) - _MAX_PODS} more")
    return (ExplanationStep(elapsed, "pods that are not ready", str(len(waiting)), tuple(details)),) if waiting else ()

"""Explains the state of claims and volumes, with the first matching rule that each candidate fails."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.common import explain_generic
from k8scourse.analysis.explain.explanation import Explanation, ExplanationStep
from k8scourse.analysis.explain.warnings import owner_warnings
from k8scourse.analysis.manifests.lineage import location_in, reference, title
from k8scourse.analysis.storage.claim_edits import search_claim_edits
from k8scourse.analysis.storage.mismatch_messages import describe_mismatch
from k8scourse.analysis.storage.next_action import BINDER, NO_ACTOR, SCHEDULER, YOU, next_action_for, running_drivers
from k8scourse.analysis.suggestions.search import EditSearchResult
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.component_helpers.node_affinity import required_node_affinity
from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.controllers.volume_reclaiming import deletion_error, is_deletable_by_controller, is_recyclable
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION
from k8scourse.kube.storage.matching import (
    BindingRule,
    best_match,
    capacity,
    claim_ref_target,
    claim_requirements,
    first_obstacle,
    requested_storage,
    requested_volume_obstacle,
    volume_properties,
)
from k8scourse.kube.storage.provisioning import provisioner_of
from k8scourse.kube.storage.topology import can_access_volume
from k8scourse.kube.storage.well_known import BOUND_BY_CONTROLLER, CLAIMS, CLASSES, PROVISIONED_BY, VOLUMES
from k8scourse.simulation.journal import Decision

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_VOLUMES = 30
"""The maximum number of volumes to list. The rest are only counted."""
_MAX_PASSED_OVER = 3


def explain_claim(
    cluster: BaseCluster, claim: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain a PersistentVolumeClaim: its events, why each volume does not match, and who must act next."""
    if claim is None:
        return explain_generic(cluster, claim, ref, decisions)
    subject, action = title(ref), next_action_for(cluster, claim)
    phase = (claim.get("status") or {}).get("phase", "Pending")
    if "deletionTimestamp" in claim["metadata"]:
        headline = f"{subject} is Terminating: {action.text}."
    elif phase == "Bound" and action.tone == BAD:
        headline = f"{subject} is bound to {claim['spec']['volumeName']}, but {action.text}."
    elif phase == "Bound":
        headline = f"{subject} is bound to {claim['spec']['volumeName']}: {_binding_reason(cluster, claim)}."
    else:
        headline = f"{subject} is {phase}: {action.text}."
    steps = list(_event_steps(cluster, claim))
    if phase == "Pending":
        steps.append(_candidate_volumes_step(cluster, claim))
    if action.actor != NO_ACTOR:
        steps.append(
            ExplanationStep(cluster.now - cluster.view.config.clock, action.actor, f"must act next: {action.text}")
        )
    looks_for_edit = phase == "Pending" and action.tone == BAD and action.actor in (YOU, SCHEDULER)
    search = _search(cluster, claim) if looks_for_edit else None
    tone = GOOD if phase == "Bound" and action.tone != BAD else action.tone
    origin = cluster.view.origins.locate(reference(claim), ())
    warnings = (*_dropped_source_warnings(cluster, claim), *owner_warnings(cluster, claim))
    notes = (*warnings, *_claim_notes(cluster, claim))
    return Explanation(subject, headline, tone, origin, tuple(steps), search, notes, warnings)


def _dropped_source_warnings(cluster: BaseCluster, claim: Object) -> Iterator[str]:
    """Report a data source that the manifest has but that the API server dropped without an error."""
    document = cluster.view.origins.document(reference(claim))
    written: Object = (document.value.get("spec") or {}) if document is not None else {}
    applied = (claim["metadata"].get("annotations") or {}).get(LAST_APPLIED_ANNOTATION, "")
    if claim["spec"].get("dataSourceRef"):
        return
    if written.get("dataSource") or '"dataSource":{' in applied:
        yield (
            "the API server dropped spec.dataSource, so the volume starts empty: it must name a PersistentVolumeClaim, "
            "or a VolumeSnapshot with apiGroup: snapshot.storage.k8s.io"
        )
    elif written.get("dataSourceRef") or '"dataSourceRef":{' in applied:
        yield "the API server dropped spec.dataSourceRef, so the volume starts empty: it cannot name a namespace"


def _binding_reason(cluster: BaseCluster, claim: Object) -> str:
    volume = cluster.view.informers.get(VOLUMES, claim["spec"]["volumeName"])
    if volume is None:
        return "the volume no longer exists"
    provisioner = (volume["metadata"].get("annotations") or {}).get(PROVISIONED_BY)
    if provisioner:
        return f"{provisioner} provisioned it for this claim"
    if BOUND_BY_CONTROLLER not in (volume["metadata"].get("annotations") or {}):
        return "its claimRef reserved it for this claim"
    if BOUND_BY_CONTROLLER not in (claim["metadata"].get("annotations") or {}):
        return "the claim requests it by name"
    return "among the matching volumes, it had the fewest access modes and then the smallest capacity"


def _event_steps(cluster: BaseCluster, obj: Object) -> Iterator[ExplanationStep]:
    """Yield the object's events as explanation steps, in order."""
    start = cluster.view.config.clock
    for event in cluster.events(namespace=obj["metadata"].get("namespace") or "default"):
        if (event.get("involvedObject") or {}).get("uid") != obj["metadata"]["uid"]:
            continue
        times = event.get("count") or 1
        again = f" (reported {times} times)" if times > 1 else ""
        first = parse_time(event.get("firstTimestamp") or event["metadata"]["creationTimestamp"])
        who = (event.get("source") or {}).get("component", "")
        yield ExplanationStep(first - start, who, f"{event['reason']}: {event['message']}{again}")


def _candidate_volumes_step(cluster: BaseCluster, claim: Object) -> ExplanationStep:
    """Return a step that lists each volume with the first rule that prevents binding."""
    volumes = sorted(cluster.view.informers.list(VOLUMES), key=lambda one: one["metadata"]["name"])
    verdicts = [(volume, first_failed_rule(cluster, volume, claim)) for volume in volumes]
    lines = [
        f"{one['metadata']['name']}: {describe_mismatch(rule, one, claim)}" for one, rule in verdicts[:MAX_VOLUMES]
    ]
    if len(verdicts) > MAX_VOLUMES:
        lines.append(f"and {len(verdicts) - MAX_VOLUMES} more")
    text = f"none of the {len(volumes)} volumes matches" if len(volumes) != 1 else "the only volume does not match"
    if fitting := sum(rule is None for _, rule in verdicts):
        text = f"matching volumes: {fitting} of {len(volumes)}"
    text = text if volumes else "there are no volumes"
    place = _source_location(cluster, claim, verdicts[0][1]) if len({rule for _, rule in verdicts}) == 1 else None
    return ExplanationStep(cluster.now - cluster.view.config.clock, BINDER, text, tuple(lines), place)


def first_failed_rule(cluster: BaseCluster, volume: Object, claim: Object) -> BindingRule | None:
    """Return the first rule that prevents *claim* from binding to *volume*, or None. Honors `spec.volumeName`."""
    if claim["spec"].get("volumeName"):
        return requested_volume_obstacle(volume, claim)
    whose = claim_ref_target(volume, claim)
    storage_class = cluster.view.informers.get(CLASSES, class_of(claim))
    delayed = storage_class is not None and storage_class.get("volumeBindingMode") == "WaitForFirstConsumer"
    rule = first_obstacle(volume_properties(volume), claim_requirements(claim), whose, delayed=delayed)
    if rule is BindingRule.FIRST_CONSUMER:  # Prefer a mismatch that the scheduler will find later.
        return (
            first_obstacle(volume_properties(volume), claim_requirements(claim), whose)
            or _check_node_affinity(cluster, volume, claim)
            or rule
        )
    return rule


def _check_node_affinity(cluster: BaseCluster, volume: Object, claim: Object) -> BindingRule | None:
    """Return Rule.NODE if a pod that uses the claim selects no node that can access the volume."""
    reaching = [node for node in cluster.view.informers.list("nodes") if can_access_volume(node, volume)]
    for pod in cluster.view.informers.pods_with_claim(claim["metadata"]["namespace"], claim["metadata"]["name"]):
        if not any(map(required_node_affinity(pod).matches, reaching)):
            return BindingRule.NODE
    return None


def _source_location(cluster: BaseCluster, claim: Object, rule: BindingRule | None) -> SourceLocation | None:
    document = cluster.view.origins.document(reference(claim))
    return None if document is None or rule is None else location_in(document, tuple(rule.field.split(".")))


def _search(cluster: BaseCluster, claim: Object) -> EditSearchResult:
    """Return the smallest edits with their source locations in the claim's manifest."""
    document = cluster.view.origins.document(reference(claim))
    metadata = {name: claim["metadata"][name] for name in ("name", "namespace")}
    written = document.value["spec"] if document is not None else claim["spec"]
    found = search_claim_edits(
        cluster, {"apiVersion": "v1", "kind": claim["kind"], "metadata": metadata, "spec": written}
    )
    if document is None:
        return found
    remedies = (replace(one, place=location_in(document, one.edit.path)) for one in found.suggestions)
    return EditSearchResult(tuple(remedies), found.tried)


def _claim_notes(cluster: BaseCluster, claim: Object) -> Iterator[str]:
    phase = (claim.get("status") or {}).get("phase")
    if phase == "Bound":
        volume = cluster.view.informers.get(VOLUMES, claim["spec"]["volumeName"])
        if volume is not None and capacity(volume) > requested_storage(claim):
            yield f"the claim requested {requested_storage(claim)} and received the whole volume ({capacity(volume)})"
        if volume is not None and PROVISIONED_BY in (volume["metadata"].get("annotations") or {}):
            yield from islice(_passed_over_volumes(cluster, claim), _MAX_PASSED_OVER)
        return
    for volume in cluster.view.informers.list(VOLUMES):
        spec = volume["spec"]
        same = _claim_key(volume) == key_of(claim)
        if (volume.get("status") or {}).get("phase") == "Released" and same and spec.get("claimRef", {}).get("uid"):
            name = volume["metadata"]["name"]
            yield f"{name} has data from an earlier claim with this name; remove spec.claimRef.uid to rebind it"


def _passed_over_volumes(cluster: BaseCluster, claim: Object) -> Iterator[str]:
    """Yield why each available volume does not match a claim that got a new volume instead."""
    for volume in cluster.view.informers.list(VOLUMES):
        if (volume.get("status") or {}).get("phase") != "Available":
            continue
        rule = first_obstacle(volume_properties(volume), claim_requirements(claim), claim_ref_target(volume, claim))
        if rule is not None:
            yield f"the available volume {volume['metadata']['name']} {describe_mismatch(rule, volume, claim)}"


def _claim_key(volume: Object) -> tuple[str, str]:
    claim_reference = volume["spec"].get("claimRef") or {}
    return claim_reference.get("namespace", ""), claim_reference.get("name", "")


def explain_volume(
    cluster: BaseCluster, volume: Object | None, ref: Reference, decisions: Sequence[Decision]
) -> Explanation:
    """Explain a PersistentVolume: its claim, how it will be reclaimed, and why pending claims do not bind to it."""
    if volume is None:
        return explain_generic(cluster, volume, ref, decisions)
    subject, policy = title(ref), volume["spec"]["persistentVolumeReclaimPolicy"]
    phase = (volume.get("status") or {}).get("phase", "Pending")
    owner = "/".join(_claim_key(volume))
    tone, text = {
        "Available": (GOOD, "any matching claim can bind to it"),
        "Bound": (
            GOOD,
            f"it belongs to claim {owner}; when that claim is deleted, {_describe_reclaim(cluster, volume)}",
        ),
        "Released": (PLAIN, f"claim {owner} was deleted, the data remains, and no other claim can bind to it"),
        "Failed": (BAD, (volume.get("status") or {}).get("message", "it could not be reclaimed")),
    }.get(phase, (PLAIN, "the controller has not processed it yet"))
    if phase == "Available" and volume["spec"].get("claimRef"):
        text = f"it is reserved for claim {owner}"
    if phase == "Bound" and "deletionTimestamp" in volume["metadata"]:
        tone, text = PLAIN, f"it is Terminating, and its finalizer blocks deletion while claim {owner} exists"
    steps = [*_event_steps(cluster, volume)]
    waiting = [
        one for one in cluster.view.informers.list(CLAIMS) if (one.get("status") or {}).get("phase") == "Pending"
    ]
    if phase != "Bound" and waiting:
        lines = [f"{'/'.join(key_of(one))}: {_describe_match(cluster, volume, one)}" for one in waiting[:MAX_VOLUMES]]
        steps.append(ExplanationStep(cluster.now - cluster.view.config.clock, BINDER, "pending claims", tuple(lines)))
    notes = []
    if phase == "Released" and policy == "Retain":
        notes.append("remove spec.claimRef to make it available, or only its uid to reserve it for the same claim name")
    return Explanation(subject, f"{subject} is {phase}: {text}.", tone, None, tuple(steps), notes=tuple(notes))


_RECLAIM_DESCRIPTIONS = {
    "Delete": "the volume and its data are deleted",
    "Retain": "the volume and its data are retained",
    "Recycle": "the volume is erased and becomes Available again",
}


def _describe_reclaim(cluster: BaseCluster, volume: Object) -> str:
    """Describe what happens to a volume after its claim is deleted, including reclaim policies that cannot run."""
    policy = volume["spec"]["persistentVolumeReclaimPolicy"]
    if (policy == "Delete" and deletion_error(volume)) or (policy == "Recycle" and not is_recyclable(volume)):
        return f"the volume becomes Failed and keeps its data: no plugin can {policy.lower()} this volume type"
    provisioner = provisioner_of(volume)
    if policy == "Delete" and not is_deletable_by_controller(volume) and provisioner not in running_drivers(cluster):
        return "the volume stays Released and keeps its data: it was not created by a running provisioner"
    return _RECLAIM_DESCRIPTIONS[policy]


def _describe_match(cluster: BaseCluster, volume: Object, claim: Object) -> str:
    rule = first_failed_rule(cluster, volume, claim)
    if rule is not None:
        return f"this volume {describe_mismatch(rule, volume, claim)}"
    best = best_match(claim, cluster.view.informers.list(VOLUMES), delayed=False)
    if (
        best is not None
        and not claim["spec"].get("volumeName")
        and best["metadata"]["name"] != volume["metadata"]["name"]
    ):
        return f"matches, but {best['metadata']['name']} is a better match"
    return "matches and will be bound at the controller's next sync (every 15 s)"

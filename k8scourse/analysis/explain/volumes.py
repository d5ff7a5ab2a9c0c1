"""Explains the state of claims and volumes, with the first matching rule that each candidate fails."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.common import draft_generic
from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explanation import ExplanationStep, NoteKind
from k8scourse.analysis.manifests.lineage import location_in, reference
from k8scourse.analysis.reasons.links import Finding, describe
from k8scourse.analysis.reasons.volume_mismatches import describe_mismatch
from k8scourse.analysis.reasons.words import Severity, statement, table
from k8scourse.analysis.tones import BAD, PLAIN
from k8scourse.cluster.origins import SourceLocation
from k8scourse.kube.component_helpers.node_affinity import required_node_affinity
from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.controllers.csi_provisioner import CSIProvisioner
from k8scourse.kube.controllers.volume_reclaiming import deletion_error, is_deletable_by_controller, is_recyclable
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.reasons import Code
from k8scourse.kube.machinery.text import shorten
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION
from k8scourse.kube.storage.expansion import CONTROLLER_INFEASIBLE, NODE_PENDING, needs_expansion, resize_state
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
from k8scourse.kube.storage.provisioning import ProvisioningFailure, driver_of, provisioner_of
from k8scourse.kube.storage.topology import can_access_volume
from k8scourse.kube.storage.well_known import CLAIMS, CLASSES, NO_PROVISIONER, PROVISIONED_BY, VOLUMES
from k8scourse.simulation.journal import Decision, Occasion

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_VOLUMES = 30
"""The maximum number of volumes to list. The rest are only counted."""
_MAX_PASSED_OVER = 3
_NO_MATCHING_VOLUME = (Code.CLAIM_HAS_NO_CLASS, Code.CLASS_IS_STATIC, Code.STATIC_VOLUMES_UNFIT)
BINDER = "persistentvolume-controller"
_EXPANSIONS = {NODE_PENDING: "expansion_awaits_mount", CONTROLLER_INFEASIBLE: "expansion_infeasible"}


def draft_claim(cluster: BaseCluster, claim: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect the state of a PersistentVolumeClaim, its events, and the rule that each volume fails."""
    draft = draft_generic(cluster, claim, decisions)
    phase = (claim.get("status") or {}).get("phase", "Pending")
    if "deletionTimestamp" not in claim["metadata"]:
        if phase == "Bound":
            binding = next((one.reason for one in reversed(decisions) if one.occasion is Occasion.WRITE), None)
            draft.say(Part.STATE, f"{draft.subject} is bound to {claim['spec']['volumeName']}.", draft.tell(binding))
        else:
            draft.say(Part.STATE, f"{draft.subject} is {phase}.")
    if unmet := list(_unmet_requests(cluster, claim)):
        draft.say(Part.DETAIL, describe(unmet))
        draft.findings += unmet
        draft.tone = BAD if any(finding.severity is Severity.ERROR for finding in draft.findings) else PLAIN
    draft.steps = list(_event_steps(cluster, claim))
    if phase == "Pending":
        storage_class = cluster.view.informers.get(CLASSES, class_of(claim)) or {}
        is_static = storage_class.get("provisioner") == NO_PROVISIONER
        needs_existing_volume = is_static or any(finding.has(*_NO_MATCHING_VOLUME) for finding in draft.findings)
        draft.steps.append(replace(_candidate_volumes_step(cluster, claim), decides=needs_existing_volume))
    dropped = list(_dropped_source_warnings(cluster, claim))
    draft.note(NoteKind.WARNING, dropped)
    draft.findings += [Finding(Severity.WARNING, lead=f"{draft.subject}: {text}.") for text in dropped]
    draft.note(NoteKind.REMARK, _claim_notes(cluster, claim))
    return draft


def _unmet_requests(cluster: BaseCluster, claim: Object) -> Iterator[Finding]:
    """Yield what a claim's status says about a change to its volume, and what its provisioner is going to refuse."""
    status = claim.get("status") or {}
    awaited = (status.get("modifyVolumeStatus") or {}).get("targetVolumeAttributesClassName")
    if awaited and awaited == claim["spec"].get("volumeAttributesClassName"):
        yield Finding(Severity.ERROR, lead=statement("attributes_class_missing", awaited=awaited))
    elif status.get("phase") == "Bound" and needs_expansion(claim):
        entry = _EXPANSIONS.get(resize_state(claim), "expansion_not_started")
        yield Finding(table()[entry].severity, lead=statement(entry))
    reasons = cluster.view.journal.open_reasons(reference(claim), cluster.now)
    is_unmatched = not best_match(claim, cluster.view.informers.list(VOLUMES), delayed=False)
    awaits_consumer = any(reason.code == Code.AWAITS_CONSUMER for reason in reasons)
    if is_unmatched and awaits_consumer and (rejection := provisioning_rejection(cluster, claim)):
        yield Finding(Severity.ERROR, lead=statement("provisioner_would_refuse", error=rejection.reason))


def _dropped_source_warnings(cluster: BaseCluster, claim: Object) -> Iterator[str]:
    """Report a data source that the manifest has but that the API server dropped without an error."""
    document = cluster.view.origins.document(reference(claim))
    written: Object = (document.value.get("spec") or {}) if document is not None else {}
    applied = (claim["metadata"].get("annotations") or {}).get(LAST_APPLIED_ANNOTATION, "")
    if claim["spec"].get("dataSourceRef"):
        return
    if written.get("dataSource") or '"dataSource":{' in applied:
        yield statement("data_source_dropped")
    elif written.get("dataSourceRef") or '"dataSourceRef":{' in applied:
        yield statement("data_source_ref_dropped")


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
    mismatches = [f"{one['metadata']['name']}: {describe_mismatch(rule, one, claim)}" for one, rule in verdicts]
    lines = shorten(mismatches, MAX_VOLUMES)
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
    """Return BindingRule.NODE if a pod that uses the claim selects no node that can access the volume."""
    reaching = [node for node in cluster.view.informers.list("nodes") if can_access_volume(node, volume)]
    for pod in cluster.view.informers.pods_with_claim(claim["metadata"]["namespace"], claim["metadata"]["name"]):
        if not any(map(required_node_affinity(pod).matches, reaching)):
            return BindingRule.NODE
    return None


def _source_location(cluster: BaseCluster, claim: Object, rule: BindingRule | None) -> SourceLocation | None:
    document = cluster.view.origins.document(reference(claim))
    return None if document is None or rule is None else location_in(document, tuple(rule.field.split(".")))


def provisioning_rejection(cluster: BaseCluster, claim: Object) -> ProvisioningFailure | None:
    """Return why the provisioner of the claim's class rejects or would reject it, or None."""
    storage_class = cluster.view.informers.get(CLASSES, class_of(claim))
    for component in cluster.view.components:
        if storage_class and isinstance(component, CSIProvisioner) and driver_of(storage_class) in component.drivers:
            return component.provisioning_error(claim, storage_class)
    return None


def running_drivers(cluster: BaseCluster) -> set[str]:
    """Return the drivers that have a running provisioner."""
    found: set[str] = set()
    for component in cluster.view.components:
        found.update(getattr(component, "drivers", ()) if component.name.endswith("provisioner") else ())
    return found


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


def draft_volume(cluster: BaseCluster, volume: Object, decisions: Sequence[Decision]) -> Draft:
    """Collect a PersistentVolume's claim, how it will be reclaimed, and why pending claims do not bind to it."""
    draft = draft_generic(cluster, volume, decisions)
    phase = (volume.get("status") or {}).get("phase", "Pending")
    owner = "/".join(_claim_key(volume))
    if draft.findings or phase not in ("Bound", "Available"):
        text = "."
    elif phase == "Bound":
        text = f": it belongs to claim {owner}; when that claim is deleted, {_describe_reclaim(cluster, volume)}."
    else:
        is_reserved = volume["spec"].get("claimRef")
        text = f": it is reserved for claim {owner}." if is_reserved else ": any matching claim can bind to it."
    draft.say(Part.STATE, f"{draft.subject} is {phase}{text}")
    draft.steps = list(_event_steps(cluster, volume))
    waiting = [
        one for one in cluster.view.informers.list(CLAIMS) if (one.get("status") or {}).get("phase") == "Pending"
    ]
    if phase != "Bound" and waiting:
        lines = [f"{'/'.join(key_of(one))}: {_describe_match(cluster, volume, one)}" for one in waiting[:MAX_VOLUMES]]
        elapsed = cluster.now - cluster.view.config.clock
        draft.steps.append(ExplanationStep(elapsed, BINDER, "pending claims", tuple(lines)))
    return draft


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

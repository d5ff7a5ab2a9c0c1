"""The volumes to bind or provision for a pod on a node, and the conflicts that prevent it.

Source: kubernetes pkg/scheduler/framework/plugins/volumebinding/binder.go GetPodVolumeClaims, FindPodVolumes
"""

from collections.abc import Iterable, Sequence
from enum import Enum
from typing import NamedTuple

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.well_known import BIND_COMPLETED_ANNOTATION
from k8scourse.kube.storage.matching import (
    BindingRule,
    ClaimRefTarget,
    capacity,
    claim_ref_target,
    claim_requirements,
    first_obstacle,
    requested_storage,
    volume_properties,
)
from k8scourse.kube.storage.objects import StorageObjects
from k8scourse.kube.storage.topology import allows_topology, can_access_volume, has_enough_capacity, reports_capacity
from k8scourse.kube.storage.well_known import NO_PROVISIONER, SELECTED_NODE


class VolumeConflict(Enum):
    """A reason why a pod's claims cannot be used on a node, in reporting order."""

    UNREACHABLE = "a bound volume is not reached from the node"
    NO_VOLUME = "no volume can be bound or made there"
    INSUFFICIENT_CAPACITY = "the driver has insufficient capacity there"
    LOST = "a claim is bound to a volume that is gone"


class VolumePlacement(NamedTuple):
    """The result of evaluating a pod's claims on a node."""

    conflicts: tuple[VolumeConflict, ...] = ()
    bindings: tuple[tuple[Object, Object], ...] = ()
    """(claim, volume): existing volumes that are to be bound."""
    provisions: tuple[Object, ...] = ()
    """Claims that need a volume provisioned for the node."""


class PodClaims(NamedTuple):
    """A pod's claims, grouped by binding state."""

    bound: tuple[Object, ...]
    delayed: tuple[Object, ...]
    """Unbound claims that wait for the scheduler to select a node."""
    immediate: tuple[Object, ...]
    """Unbound claims with immediate binding."""


def is_bound(claim: Object) -> bool:
    """Return whether a claim is fully bound."""
    annotations = claim["metadata"].get("annotations") or {}
    return bool(claim["spec"].get("volumeName")) and BIND_COMPLETED_ANNOTATION in annotations


def is_delayed(claim: Object, storage: StorageObjects) -> bool:
    """Return whether a claim's class uses WaitForFirstConsumer."""
    name = class_of(claim)
    storage_class = storage.storage_class(name) if name else None
    return storage_class is not None and storage_class.get("volumeBindingMode") == "WaitForFirstConsumer"


def group_claims(claims: Iterable[Object], storage: StorageObjects) -> PodClaims:
    """Group a pod's claims by binding state."""
    bound: list[Object] = []
    delayed: list[Object] = []
    immediate: list[Object] = []
    for claim in claims:
        if is_bound(claim):
            bound.append(claim)
        elif is_delayed(claim, storage) and not claim["spec"].get("volumeName"):
            delayed.append(claim)
        else:
            immediate.append(claim)
    return PodClaims(tuple(bound), tuple(delayed), tuple(immediate))


def fit_anywhere(claims: PodClaims, storage: StorageObjects) -> bool:
    """Return whether no claim is bound and all delayed claims can be provisioned on any node."""
    for claim in claims.delayed:
        storage_class = storage.storage_class(class_of(claim))
        if storage_class is None or SELECTED_NODE in (claim["metadata"].get("annotations") or ()):
            return False
        is_limited = storage_class.get("allowedTopologies") or reports_capacity(storage_class, storage)
        if is_limited or storage_class["provisioner"] == NO_PROVISIONER:
            return False
    return not claims.bound


def find_pod_volumes(claims: PodClaims, node: Object, storage: StorageObjects) -> VolumePlacement:
    """Return the bindings, provisions and conflicts for a pod's claims on *node*."""
    conflicts = _check_bound(claims.bound, node, storage)
    to_match: list[Object] = []
    to_provision: list[Object] = []
    for claim in claims.delayed:
        chosen = (claim["metadata"].get("annotations") or {}).get(SELECTED_NODE)
        if chosen is None:
            to_match.append(claim)
        elif chosen == node["metadata"]["name"]:
            to_provision.append(claim)
        else:
            return VolumePlacement(_in_order(conflicts | {VolumeConflict.NO_VOLUME}))
    bindings, rest = _match(to_match, node, storage)
    to_provision += rest
    conflict = next(filter(None, (_check_provision(claim, node, storage) for claim in to_provision)), None)
    if conflict is not None:
        conflicts.add(conflict)
    return VolumePlacement(_in_order(conflicts), tuple(bindings), tuple(to_provision))


def volume_out_of_reach(claims: Iterable[Object], node: Object, storage: StorageObjects) -> Object | None:
    """Return a volume that one of *claims* has or could bind to, if only its node affinity allowed *node*."""
    for claim in claims:
        if name := claim["spec"].get("volumeName"):
            volume = storage.volume(name)
            if volume is not None and not can_access_volume(node, volume):
                return volume
        elif _find_matching_volume(claim, node, storage, set()) is None and _check_provision(claim, node, storage):
            for _, volume in sorted(storage.unbound_volumes(class_of(claim), key_of(claim)).items()):
                properties, whose = volume_properties(volume), claim_ref_target(volume, claim)
                fits_elsewhere = first_obstacle(properties, claim_requirements(claim), whose, reachable=True) is None
                if fits_elsewhere and not can_access_volume(node, volume):
                    return volume
    return None


def _in_order(conflicts: set[VolumeConflict]) -> tuple[VolumeConflict, ...]:
    return tuple(conflict for conflict in VolumeConflict if conflict in conflicts) if conflicts else ()


def _check_bound(claims: Sequence[Object], node: Object, storage: StorageObjects) -> set[VolumeConflict]:
    for claim in claims:
        volume = storage.volume(claim["spec"]["volumeName"])
        if volume is None:
            return {VolumeConflict.LOST}
        if not can_access_volume(node, volume):
            return {VolumeConflict.UNREACHABLE}
    return set()


def _match(
    claims: Sequence[Object], node: Object, storage: StorageObjects
) -> tuple[list[tuple[Object, Object]], list[Object]]:
    """Match each claim, smallest first, to the smallest suitable volume. Return the bindings and the unmatched
    claims.
    """
    taken: set[str] = set()
    bindings: list[tuple[Object, Object]] = []
    rest: list[Object] = []
    for claim in sorted(claims, key=requested_storage):
        volume = _find_matching_volume(claim, node, storage, taken)
        if volume is None:
            rest.append(claim)
        else:
            taken.add(volume["metadata"]["name"])
            bindings.append((claim, volume))
    return bindings, rest


def _find_matching_volume(claim: Object, node: Object, storage: StorageObjects, taken: set[str]) -> Object | None:
    volumes = storage.unbound_volumes(class_of(claim), key_of(claim))
    if not volumes:
        return None
    requirements = claim_requirements(claim)
    fitting: list[Object] = []
    for name in sorted(volumes.keys() - taken):
        volume = volumes[name]
        whose = claim_ref_target(volume, claim)
        if whose is ClaimRefTarget.ANOTHER:
            continue
        obstacle = first_obstacle(
            volume_properties(volume), requirements, whose, reachable=can_access_volume(node, volume)
        )
        # A pre-bound volume ends the search, even if the node cannot access it.
        if whose is ClaimRefTarget.THIS and obstacle in (None, BindingRule.NODE):
            return None if obstacle else volume
        if obstacle is None:
            fitting.append(volume)
    return min(fitting, key=capacity, default=None)


def _check_provision(claim: Object, node: Object, storage: StorageObjects) -> VolumeConflict | None:
    """Return the conflict that prevents provisioning a volume on *node*, or None."""
    storage_class, labels = storage.storage_class(class_of(claim)), node["metadata"].get("labels") or {}
    if (
        storage_class is None
        or storage_class["provisioner"] == NO_PROVISIONER
        or not allows_topology(storage_class, labels)
    ):
        return VolumeConflict.NO_VOLUME
    return None if has_enough_capacity(claim, storage_class, labels, storage) else VolumeConflict.INSUFFICIENT_CAPACITY

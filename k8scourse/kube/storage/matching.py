"""Matching of PersistentVolumeClaims to PersistentVolumes.

`first_obstacle` returns the first rule that a volume violates. The binder, the scheduler and the explanations all use
it.

Sources: kubernetes staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go FindMatchingVolume;
pkg/controller/volume/persistentvolume/{index.go,pv_controller.go checkVolumeSatisfyClaim}
"""

from collections.abc import Iterable
from enum import Enum
from typing import NamedTuple

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.labels import Selector, selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity

ACCESS_MODES = ("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod")
_ZERO = parse_quantity("0")


class BindingRule(Enum):
    """A rule that can prevent binding. The value is the relevant field of the claim."""

    ACCESS_MODES = "spec.accessModes"
    CLAIMED = "metadata.name"
    SIZE = "spec.resources.requests.storage"
    VOLUME_MODE = "spec.volumeMode"
    ATTRIBUTES = "spec.volumeAttributesClassName"
    DELETED = "metadata"
    FIRST_CONSUMER = "spec"
    PHASE = "status.phase"
    SELECTOR = "spec.selector"
    CLASS = "spec.storageClassName"
    NODE = "spec.volumeName"
    NAME = "another name"

    @property
    def field(self) -> str:
        """The path of the claim's field that the rule checks."""
        # Enum members with equal values would be aliases.
        return BindingRule.NODE.value if self is BindingRule.NAME else self.value


class ClaimRefTarget(Enum):
    """The target of a volume's claimRef, relative to a given claim."""

    NOBODY = "nobody"
    THIS = "this claim"
    ANOTHER = "another claim"


class ClaimRequirements(NamedTuple):
    """A claim's requirements. Claims with equal requirements match the same volumes."""

    modes: frozenset[str]
    size: Quantity
    volume_mode: str
    attributes: str
    storage_class: str
    selector: Selector | None


class VolumeProperties(NamedTuple):
    """The properties of a volume that affect matching."""

    modes: frozenset[str]
    size: Quantity
    volume_mode: str
    attributes: str
    storage_class: str
    labels: tuple[tuple[str, str], ...]
    is_available: bool
    is_deleted: bool


def requested_storage(claim: Object) -> Quantity:
    """Return a claim's storage request."""
    amount = ((claim["spec"].get("resources") or {}).get("requests") or {}).get("storage")
    return _ZERO if amount is None else parse_quantity(amount)


def capacity(volume: Object) -> Quantity:
    """Return a volume's storage capacity."""
    amount = (volume["spec"].get("capacity") or {}).get("storage")
    return _ZERO if amount is None else parse_quantity(amount)


def claim_requirements(claim: Object) -> ClaimRequirements:
    """Return a claim's requirements."""
    spec = claim["spec"]
    selector = spec.get("selector")
    return ClaimRequirements(
        frozenset(spec.get("accessModes") or ()),
        requested_storage(claim),
        spec.get("volumeMode") or "Filesystem",
        spec.get("volumeAttributesClassName") or "",
        class_of(claim),
        None if selector is None else selector_from(selector),
    )


def volume_properties(volume: Object) -> VolumeProperties:
    """Return the properties of a volume that affect matching."""
    spec, metadata = volume["spec"], volume["metadata"]
    return VolumeProperties(
        frozenset(spec.get("accessModes") or ()),
        capacity(volume),
        spec.get("volumeMode") or "Filesystem",
        spec.get("volumeAttributesClassName") or "",
        class_of(volume),
        tuple(sorted((metadata.get("labels") or {}).items())),
        (volume.get("status") or {}).get("phase") == "Available",
        "deletionTimestamp" in metadata,
    )


def claim_ref_target(volume: Object, claim: Object) -> ClaimRefTarget:
    """Compare a volume's claimRef with a claim, by name and, if set, by UID."""
    reference, metadata = volume["spec"].get("claimRef"), claim["metadata"]
    if reference is None:
        return ClaimRefTarget.NOBODY
    if (reference.get("namespace"), reference.get("name")) != (metadata["namespace"], metadata["name"]):
        return ClaimRefTarget.ANOTHER
    same = not reference.get("uid") or reference["uid"] == metadata.get("uid")
    return ClaimRefTarget.THIS if same else ClaimRefTarget.ANOTHER


def first_obstacle(
    properties: VolumeProperties,
    requirements: ClaimRequirements,
    target: ClaimRefTarget,
    *,
    delayed: bool = False,
    reachable: bool | None = None,
) -> BindingRule | None:
    """Return the first rule that prevents binding a claim to a volume, or None.

    *delayed* means WaitForFirstConsumer, so the binder accepts only a pre-bound volume. *reachable* is whether the
    scheduler's candidate node can access the volume; the binder passes None. A volume pre-bound to the claim skips the
    class, selector and phase checks.
    """
    if reachable is None and not requirements.modes <= properties.modes:
        return BindingRule.ACCESS_MODES
    if target is ClaimRefTarget.ANOTHER:
        return BindingRule.CLAIMED
    if properties.size < requirements.size:
        return BindingRule.SIZE
    if properties.volume_mode != requirements.volume_mode:
        return BindingRule.VOLUME_MODE
    if properties.attributes != requirements.attributes:
        return BindingRule.ATTRIBUTES
    if properties.is_deleted:
        return BindingRule.DELETED
    if target is ClaimRefTarget.THIS:
        return BindingRule.NODE if reachable is False else None
    if delayed and reachable is None:
        return BindingRule.FIRST_CONSUMER
    return _check_unclaimed_volume(properties, requirements, reachable=reachable)


def _check_unclaimed_volume(
    offer: VolumeProperties, requirements: ClaimRequirements, *, reachable: bool | None
) -> BindingRule | None:
    if not offer.is_available:
        return BindingRule.PHASE
    if requirements.selector is not None and not requirements.selector.matches(dict(offer.labels)):
        return BindingRule.SELECTOR
    if offer.storage_class != requirements.storage_class:
        return BindingRule.CLASS
    if reachable is False:
        return BindingRule.NODE
    return None if requirements.modes <= offer.modes else BindingRule.ACCESS_MODES


def best_match(claim: Object, volumes: Iterable[Object], *, delayed: bool) -> Object | None:
    """Return the volume that the binder selects for a claim, or None.

    Volumes are grouped by access modes, and the group with the fewest modes wins. Within a group, a pre-bound volume
    comes first, then the smallest. Ties are broken by name.
    """
    requirements = claim_requirements(claim)
    best: tuple[int, tuple[str, ...], int, Quantity, str] | None = None
    found: Object | None = None
    for volume in volumes:
        offer, whose = volume_properties(volume), claim_ref_target(volume, claim)
        if first_obstacle(offer, requirements, whose, delayed=delayed) is not None:
            continue
        modes = tuple(mode for mode in ACCESS_MODES if mode in offer.modes)
        rank = (len(modes), modes, int(whose is not ClaimRefTarget.THIS), offer.size, volume["metadata"]["name"])
        if best is None or rank < best:
            best, found = rank, volume
    return found


def requested_volume_obstacle(volume: Object, claim: Object) -> BindingRule | None:
    """Return the rule that prevents a claim with volumeName from binding to *volume*, or None. Ignores the selector."""
    if claim["spec"]["volumeName"] != volume["metadata"]["name"]:
        return BindingRule.NAME
    # All checks are skipped if the claim and the volume reference each other.
    whose = claim_ref_target(volume, claim)
    if whose is not ClaimRefTarget.NOBODY:
        return None if whose is ClaimRefTarget.THIS else BindingRule.CLAIMED
    offer, requirements = volume_properties(volume), claim_requirements(claim)
    if offer.is_deleted:
        return BindingRule.DELETED
    if offer.size.value() < requirements.size.value():
        return BindingRule.SIZE
    if offer.storage_class != requirements.storage_class:
        return BindingRule.CLASS
    if offer.attributes != requirements.attributes:
        return BindingRule.ATTRIBUTES
    if offer.volume_mode != requirements.volume_mode:
        return BindingRule.VOLUME_MODE
    return None if requirements.modes <= offer.modes else BindingRule.ACCESS_MODES


def match_table(
    claims: Iterable[Object], volumes: Iterable[Object], delayed: frozenset[str]
) -> list[list[BindingRule | None]]:
    """Return the first violated rule for each claim (row) and volume (column).

    *delayed* holds the names of WaitForFirstConsumer classes. Equivalent claims and volumes are compared only once.
    """
    columns = list(volumes)
    offers = [volume_properties(volume) for volume in columns]
    kinds = list(dict.fromkeys(offers))
    places = {offer: index for index, offer in enumerate(kinds)}
    free = [
        places[offer] + (len(kinds) if "claimRef" in volume["spec"] else 0)
        for offer, volume in zip(offers, columns, strict=True)
    ]
    reserved: dict[tuple[str, str], list[int]] = {}
    for index, volume in enumerate(columns):
        reference = volume["spec"].get("claimRef")
        if reference is not None:
            reserved.setdefault((reference.get("namespace", ""), reference.get("name", "")), []).append(index)
    known: dict[ClaimRequirements, list[BindingRule | None]] = {}
    table: list[list[BindingRule | None]] = []
    for claim in claims:
        if claim["spec"].get("volumeName") and (claim.get("status") or {}).get("phase") == "Pending":
            table.append([requested_volume_obstacle(volume, claim) for volume in columns])
            continue
        requirements = claim_requirements(claim)
        waits = requirements.storage_class in delayed
        if requirements not in known:
            known[requirements] = [
                first_obstacle(offer, requirements, whose, delayed=waits)
                for whose in (ClaimRefTarget.NOBODY, ClaimRefTarget.ANOTHER)
                for offer in kinds
            ]
        verdicts = known[requirements]
        row = [verdicts[place] for place in free]
        metadata = claim["metadata"]
        for index in reserved.get((metadata["namespace"], metadata["name"]), ()):
            row[index] = first_obstacle(
                offers[index], requirements, claim_ref_target(columns[index], claim), delayed=waits
            )
        table.append(row)
    return table

"""Storage: which of the existing volumes a claim gets."""

from itertools import product
from random import Random

from k8scourse.cluster.base import BaseCluster
from k8scourse.decisions.decision import Decision, DecisionError, Function, Plain, sample
from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.matching import ClaimRefTarget, best_match, capacity, claim_ref_target, requested_storage

_ONCE, _MANY = "ReadWriteOnce", "ReadWriteMany"
_CLAIM = {"name": "pictures", "class": "ssd", "size": 5, "modes": [_ONCE]}
_GIB = 2**30


def _volume(name: str, storage_class: str, size: int, modes: list[str], claim: str | None) -> Plain:
    # Kubernetes does not compare the classes of a claim and of the volume that is reserved for it.
    storage_class = _CLAIM["class"] if claim == _CLAIM["name"] else storage_class
    return {"name": name, "class": storage_class, "size": size, "modes": modes, "claim": claim}


def _fitting_cases() -> list[Plain]:
    modes = [[_ONCE], [_MANY], [_ONCE, _MANY]]
    choices = product(["ssd", "hdd"], [5, 9, 2], modes, [None, "invoices", "pictures"])
    volumes = [_volume("a", *choice) for choice in choices]
    return [{"volume": volume, "claim": _CLAIM | {"modes": wanted}} for volume, wanted in product(volumes, modes[::2])]


def _choice_case(random: Random) -> Plain:
    volumes = []
    claims = [None, None, None, "invoices", "pictures"]
    for name, size in zip("abc", random.sample([2, 5, 7, 9], random.randint(0, 3)), strict=False):
        claim = random.choice(claims)
        if claim == _CLAIM["name"]:
            claims.remove(claim)  # Kubernetes has no rule for several volumes that are reserved for one claim.
        volumes.append(_volume(name, random.choice(["ssd", "ssd", "hdd"]), size, [_ONCE], claim))
    return {"volumes": volumes, "claim": _CLAIM}


def _as_object(plain: Plain) -> Object:
    """Return an object that serves as the volume or as the claim, whichever *plain* is."""
    size = {"storage": f"{plain['size']}Gi"}
    spec = {"storageClassName": plain["class"], "accessModes": plain["modes"]}
    spec |= {"capacity": size, "resources": {"requests": size}}
    if plain.get("claim"):
        spec["claimRef"] = {"namespace": "default", "name": plain["claim"]}
    return {"metadata": {"name": plain["name"], "namespace": "default"}, "spec": spec, "status": {"phase": "Available"}}


def _choose_volume(volumes: list[Plain], claim: Plain) -> str | None:
    volume = best_match(_as_object(claim), map(_as_object, volumes), delayed=False)
    return None if volume is None else volume["metadata"]["name"]


def _plain(obj: Object, size: int) -> Plain:
    name, modes = obj["metadata"]["name"], obj["spec"]["accessModes"]
    return {"name": name, "class": class_of(obj), "size": size / _GIB, "modes": modes}


def _owner(volume: Object, claim: Object) -> str | None:
    """Name the volume's claim so that only *claim* itself has the plain name, and not another or an earlier one."""
    reference = volume["spec"].get("claimRef")
    if reference is None:
        return None
    if claim_ref_target(volume, claim) is ClaimRefTarget.THIS:
        return reference["name"]
    return f"{reference.get('namespace')}/{reference.get('name')}"


def _install(cluster: BaseCluster, function: Function) -> None:
    def decide(claim: Object, volumes: list[Object]) -> Object | None:
        by_name = {volume["metadata"]["name"]: volume for volume in volumes}
        offers = [_plain(volume, capacity(volume).value()) | {"claim": _owner(volume, claim)} for volume in volumes]
        name = function(offers, _plain(claim, requested_storage(claim).value()))
        if name is not None and name not in by_name:
            raise DecisionError(f"`choose_volume` returned `{name!r}`, but no volume has that name.")
        return by_name.get(name)

    cluster.control.replace_decision("choose_volume", decide)


DECISIONS = (
    Decision("fits", bool, _fitting_cases, lambda volume, claim: _choose_volume([volume], claim) is not None),
    Decision("choose_volume", str | None, lambda: sample(_choice_case), _choose_volume, shrinks=True, install=_install),
)

"""Works out the effects of any object, and compares them between two designs."""

from collections.abc import Iterator, Sequence

from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import (
    AUTOSCALED,
    CLAIM,
    Aspect,
    Difference,
    Effects,
    Subject,
    field_effects,
)
from k8scourse.checking.effects.mounts import claim_settings, content_of
from k8scourse.checking.effects.notation import REQUIRED, is_same, normalized
from k8scourse.checking.effects.pods import CONTAINER_LISTS, pod_effects, without
from k8scourse.checking.effects.traffic import ingress_effects, service_effects
from k8scourse.checking.objects import RBAC_KINDS, pod_spec, pod_spec_path
from k8scourse.kube.component_helpers.node_affinity import required_node_affinity
from k8scourse.kube.kubelet.sources import CONFIG_MAPS, SECRETS, files_of
from k8scourse.kube.machinery.fieldpath import get_path, remove_path, set_path
from k8scourse.kube.machinery.objects import Object

ACCESS_KINDS = ("NetworkPolicy", *RBAC_KINDS)
"""These have an effect only together, which the expectations `connections` and `permissions` compare."""

_UNREFERENCED_KINDS = ("Ingress", "HTTPRoute", "HorizontalPodAutoscaler", "ScaledObject", "PodDisruptionBudget")
"""Nothing refers to these by name, so a new one can do the same."""
_ROLLOUT_FIELDS = ("strategy", "updateStrategy", "minReadySeconds", "progressDeadlineSeconds", "revisionHistoryLimit")
_ASSIGNED_FIELDS = ("spec.claimRef", "spec.finalizers")
_AUTOSCALERS = ("horizontalpodautoscalers.autoscaling", "scaledobjects.keda.sh")


def effects_of(design: Design, obj: Object) -> Effects:
    """Return what an object does.

    Args:
        design: The other objects.
        obj: The object, as `Design.find` returns it.

    Returns:
        The value of each effect. A field that no effect accounts for is listed as a setting.
    """
    obj = normalized(obj)
    kind = obj["kind"]
    if pod_spec(obj):
        return pod_effects(design, obj) | _controller_settings(design, obj)
    if kind == "Service":
        return service_effects(design, obj)
    if kind == "Ingress":
        return ingress_effects(design, obj)
    if kind == CLAIM:
        return field_effects(Aspect.SETTING, claim_settings(design, obj))
    if kind in ("ConfigMap", "Secret"):
        data = files_of(SECRETS if kind == "Secret" else CONFIG_MAPS, obj)
        return {Subject(Aspect.DATA, key): content_of(kind, text) for key, text in data.items()}
    effects: Effects = {}
    if kind == "PersistentVolume" and (affinity := get_path(obj, "spec.nodeAffinity.required")):
        pod = {"spec": {"affinity": {"nodeAffinity": {REQUIRED: affinity}}}}
        nodes = filter(required_node_affinity(pod).matches, design.informers.list("nodes"))
        if names := frozenset(node["metadata"]["name"] for node in nodes):
            effects[Subject(Aspect.SCHEDULING, "nodes")] = names
            obj = remove_path(obj, "spec.nodeAffinity")
    for path in _ASSIGNED_FIELDS:
        obj = remove_path(obj, path)
    return effects | field_effects(Aspect.SETTING, without(obj, ("apiVersion", "metadata", "status")))


def differences(reference: Design, other: Design, manifests: Sequence[Object]) -> list[Difference]:
    """Compare what some objects do in two designs.

    Args:
        reference: The design with the expected effects.
        other: The design to compare with it.
        manifests: The objects to compare, of which only the kinds and names are read. `ACCESS_KINDS` are left out.

    Returns:
        Each effect that is missing, added or changed. A missing or added container is one difference, of its image.
    """
    objects = [obj for obj in map(reference.find, manifests) if obj and obj["kind"] not in ACCESS_KINDS]
    volumes = [volume for obj in objects for volume in pod_spec(obj).get("volumes", ())]
    mounted_claims = [get_path(volume, "persistentVolumeClaim.claimName") for volume in volumes]
    found: list[Difference] = []
    for obj in objects:
        if obj["kind"] == CLAIM and obj["metadata"]["name"] in mounted_claims:
            continue  # It is compared where it is mounted, under any name.
        successors = other.additions(obj) if obj["kind"] in _UNREFERENCED_KINDS else ()
        expected = effects_of(reference, obj)
        comparisons = [
            list(_changed(obj, expected, effects_of(other, _named_like(obj, candidate))))
            for candidate in filter(None, (other.find(obj), *successors))
        ]
        found += min(comparisons, key=len, default=[Difference(obj, Subject(Aspect.OBJECT), True, None)])
    return found


def _changed(obj: Object, expected: Effects, found: Effects) -> Iterator[Difference]:
    unpaired = {subject.container for subject in expected} ^ {subject.container for subject in found}
    for subject in expected | found:
        is_implied = subject.container and subject.container in unpaired and subject.aspect is not Aspect.IMAGE
        difference = Difference(obj, subject, expected.get(subject), found.get(subject))
        if not is_implied and not is_same(subject, difference.found, difference.expected):
            yield difference


def _named_like(reference: Object, obj: Object) -> Object:
    """Give renamed containers the names that they have in the reference, because a name has no effect."""
    for place in CONTAINER_LISTS:
        expected = [container["name"] for container in pod_spec(reference).get(place, ())]
        names = [container["name"] for container in pod_spec(obj).get(place, ())]
        missing = [name for name in expected if name not in names]
        renamed = [index for index, name in enumerate(names) if name not in expected]
        for index, name in zip(renamed, missing, strict=False):
            obj = set_path(obj, (*pod_spec_path(obj), place, index, "name"), name)
    return obj


def _controller_settings(design: Design, workload: Object) -> Effects:
    if workload["kind"] == "Pod":
        return {}
    spec = remove_path(workload, pod_spec_path(workload)[:-1])["spec"]
    spec = remove_path(spec, "jobTemplate.metadata")
    explained = ["selector", "volumeClaimTemplates", *_ROLLOUT_FIELDS]
    if _is_autoscaled(design, workload):
        spec = {**spec, "replicas": AUTOSCALED}
    details = field_effects(Aspect.DETAIL, {name: spec.get(name) for name in _ROLLOUT_FIELDS})
    return details | field_effects(Aspect.SETTING, {"spec": without(spec, explained)})


def _is_autoscaled(design: Design, workload: Object) -> bool:
    metadata = workload["metadata"]
    scalers = [obj for resource in _AUTOSCALERS for obj in design.informers.list(resource, metadata["namespace"])]
    return any(get_path(scaler, "spec.scaleTargetRef.name") == metadata["name"] for scaler in scalers)

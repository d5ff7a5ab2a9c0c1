"""Turns the items of an export into objects as Kubernetes 1.36 stores them. A bad item costs only itself."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from ipaddress import ip_network
from typing import Any, NamedTuple

from k8scourse.cluster.export.reading import Export, Progress
from k8scourse.kube.apiserver.admission.simulator_limit import MAX_PODS, POD_COUNTS
from k8scourse.kube.apiserver.cohabitation import CONVERSIONS
from k8scourse.kube.apiserver.custom_resources.versions import DEFINITIONS, resources_of
from k8scourse.kube.apiserver.decode import IGNORE, decode
from k8scourse.kube.component_helpers.qos import compute_pod_qos
from k8scourse.kube.kinds.catalog import default_object, strategy_for
from k8scourse.kube.kinds.conversion import convert
from k8scourse.kube.kinds.registry import Registry, ResourceInfo
from k8scourse.kube.kinds.schemas import Schemas
from k8scourse.kube.kinds.validation.object_meta import validate_object_meta
from k8scourse.kube.machinery.objects import Object, ObjectKey, key_of
from k8scourse.kube.machinery.status import ApiError

_NEWER_VERSIONS = {
    "apps/v1": ("extensions/v1beta1", "apps/v1beta1", "apps/v1beta2"),
    "autoscaling/v2": ("autoscaling/v2beta2",),
    "batch/v1": ("batch/v1beta1",),
    "coordination.k8s.io/v1": ("coordination.k8s.io/v1beta1",),
    "networking.k8s.io/v1": ("extensions/v1beta1", "networking.k8s.io/v1beta1"),
    "policy/v1": ("policy/v1beta1",),
    "rbac.authorization.k8s.io/v1": ("rbac.authorization.k8s.io/v1beta1",),
    "scheduling.k8s.io/v1": ("scheduling.k8s.io/v1beta1",),
    "storage.k8s.io/v1": ("storage.k8s.io/v1beta1",),
}
"""The removed API versions whose kinds have the same fields in a served one, apart from what `_upgrade` changes."""
_ESSENTIAL_FIELD = re.compile(
    r"""
    ^metadata\.(name|namespace)$ | ownerReferences(?!.*uid) | roleRef
    | (?<!ephemeralC)ontainers$ | ontainers\[\d+\]\.(name|image)$ | ^spec\.template(\.metadata\.labels)?$
    | [sS]elector | [aA]ffinity | topologySpread | \.(cidr|except|schedule|timeZone)\b
    | [rR]eplicas$ | [sS]trategy | max(Surge|Unavailable) | minAvailable
    | ^spec\.(accessModes|capacity|resources|source|scaleTargetRef|metrics|rules)\b
    | ^spec\.(group|names|scope|versions(?!.*schema))\b
    """,
    re.VERBOSE,
)
"""The fields without which components cannot work. Other errors are tolerated, because a real server has accepted the
object: its version had other rules, a field was added by an update, or a value was redacted afterward.
"""
_DERIVED = ("ComponentStatus", "APIService", "IPAddress", "ServiceCIDR", "NodeMetrics", "PodMetrics")
"""The kinds that an API server computes."""
_MAX_PROBLEM_LENGTH = 200
_MAX_NAME_LENGTH = 253
_UNSAFE = re.compile(r"[^\w.:@-]")


class Objects(dict[str, dict[ObjectKey, Object]]):
    """Objects by resource, such as "deployments.apps", and then by namespace and name."""

    def all(self, resource: str) -> list[Object]:
        """Return the objects of *resource*."""
        return list(self.get(resource, {}).values())

    def find(self, resource: str, name: str, namespace: str = "") -> Object | None:
        """Return one object, or None."""
        return self.get(resource, {}).get((namespace, name))

    def add(self, resource: str, obj: Object) -> None:
        """Add an object, or replace the one with its name."""
        self.setdefault(resource, {})[key_of(obj)] = obj

    def everything(self) -> Iterator[Object]:
        """Yield the objects of all resources."""
        for objects in self.values():
            yield from objects.values()


class LeftOut(NamedTuple):
    """An object of the export that the copy lacks. The *resource* is "" if the copy does not serve its kind."""

    resource: str
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"the {self.kind} {self.namespace}/{self.name}" if self.namespace else f"the {self.kind} {self.name}"


class Decoded(NamedTuple):
    """The usable objects of an export, and what was left out."""

    objects: Objects
    listed: frozenset[str]
    """The resources for which the export has a typed list."""
    invalid: tuple[str, ...]
    """The place, name and problem of each object that cannot be used."""
    left_out: tuple[LeftOut, ...]
    """Those objects, and the ones whose kind has no definition."""
    unserved: Mapping[str, int]
    """The number of objects of each kind that has no definition, such as "Certificate (cert-manager.io/v1)"."""
    failed: frozenset[str]
    """The resources that kubectl could not read."""


def decode_export(export: Export, progress: Progress) -> Decoded:
    """Decode and default the items of *export*, without admission and without assigning anything."""
    registry, schemas = Registry(), Schemas()
    objects = Objects()
    invalid = []
    left_out = []
    unserved: Counter[str] = Counter()
    # Definitions come first, because they decide which other kinds are served.
    items = sorted(export.items, key=lambda item: (item.value or {}).get("kind") != "CustomResourceDefinition")
    for number, (value, place) in enumerate(items):
        progress("Checking the objects", number / len(items))
        if value is None or not isinstance(value.get("apiVersion"), str):
            invalid.append(f"{place}: an entry without `apiVersion`, `kind` or `metadata`")
            continue
        if value["kind"] in _DERIVED:
            continue
        resource = _resource_of(registry, value["apiVersion"], value["kind"])
        if resource is None:
            unserved[f"{value['kind']} ({value['apiVersion']})"] += 1
            left_out.append(_left_out(value, None))
            continue
        try:
            resource, obj = _decode(value, resource, registry, schemas)
            for served in resources_of(obj) if resource.group_resource == DEFINITIONS else ():
                registry.register(served)
        except Exception as error:  # noqa: BLE001 - validation expects what a client can send, but a file has anything
            left_out.append(_left_out(value, resource))
            problem = str(error) if isinstance(error, _InvalidError) else "its fields do not fit together"
            name = str(value["metadata"].get("name", "without a name"))
            invalid.append(f"{place}: {value['kind']} {name}: {problem}"[: len(place) + _MAX_PROBLEM_LENGTH])
        else:
            objects.add(resource.group_resource, obj)
    listed = (_resource_of(registry, version, kind.removesuffix("List")) for version, kind in export.lists)
    resources = frozenset(resource.group_resource for resource in listed if resource)
    return Decoded(objects, resources, tuple(dict.fromkeys(invalid)), tuple(left_out), unserved, export.failed)


def _left_out(value: Object, resource: ResourceInfo | None) -> LeftOut:
    metadata = value["metadata"]
    namespace = metadata.get("namespace") or ("default" if resource and resource.namespaced else "")
    # Reports print these words, and nothing has validated them.
    words = (
        _UNSAFE.sub("?", str(word))[:_MAX_NAME_LENGTH] for word in (value["kind"], namespace, metadata.get("name"))
    )
    return LeftOut(resource.group_resource if resource else "", *words)


class _InvalidError(ValueError):
    """An object is invalid in a field that matters."""


def _resource_of(registry: Registry, version: str, kind: str) -> ResourceInfo | None:
    candidates = (version, *(newer for newer, older in _NEWER_VERSIONS.items() if version in older))
    return next(filter(None, (registry.find_kind(candidate, kind) for candidate in candidates)), None)


def _decode(value: Object, resource: ResourceInfo, registry: Registry, schemas: Schemas) -> tuple[ResourceInfo, Object]:
    """Return an object and its resource in the version in which it is stored."""
    if value["apiVersion"] != resource.group_version:
        value = _upgrade({**value, "apiVersion": resource.group_version})
    try:
        obj, _ = decode(value, resource, schemas, IGNORE)
    except ApiError as error:
        raise _InvalidError(str(error.__cause__ or error.message)) from None
    if conversion := CONVERSIONS.get((resource.group_version, resource.kind)):
        obj = {**conversion.to_stored(obj, None), "apiVersion": conversion.stored_version}
        resource = registry.kind(conversion.stored_version, resource.kind)
    metadata = obj["metadata"]
    if resource.namespaced:
        metadata.setdefault("namespace", "default")
    else:
        metadata.pop("namespace", None)
    default_object(resource.group, resource.kind, obj)
    convert(obj, resource.group, resource.kind)
    _add_newer_fields(obj, resource)
    _validate(obj, resource)
    return resource, obj


def _upgrade(obj: Object) -> Object:
    """Rewrite the fields that changed when a kind left its beta version."""
    if obj["kind"] == "Ingress":
        return {**obj, "spec": _upgrade_ingress(obj["spec"])}
    if obj["kind"] == "PodDisruptionBudget" and not any((obj["spec"].get("selector") or {}).values()):
        # An empty selector used to select no Pod, and now selects all.
        return {**obj, "spec": {**obj["spec"], "selector": None}}
    return obj


def _upgrade_ingress(value: Any) -> Any:
    """Source: pkg/apis/networking/v1beta1/conversion.go of Kubernetes 1.21."""
    if isinstance(value, list):
        return [_upgrade_ingress(entry) for entry in value]
    if not isinstance(value, dict):
        return value
    if "serviceName" in value:
        port = value.get("servicePort")
        return {
            "service": {"name": value["serviceName"], "port": {"name" if isinstance(port, str) else "number": port}}
        }
    upgraded = {key: _upgrade_ingress(entry) for key, entry in value.items()}
    if "paths" in upgraded:
        upgraded["paths"] = [{"pathType": "ImplementationSpecific", **path} for path in upgraded["paths"]]
    if "backend" in upgraded and upgraded.keys() <= {"backend", "ingressClassName", "rules", "tls"}:
        upgraded["defaultBackend"] = upgraded["backend"]
    return upgraded


def _add_newer_fields(obj: Object, resource: ResourceInfo) -> None:
    """Add what a server sets when it creates an object, and what an older one did not have yet."""
    kind = resource.kind if not resource.columns else ""
    if kind == "Service" and (address := obj["spec"].get("clusterIP")):
        obj["spec"].setdefault("clusterIPs", [address])
        obj["spec"].setdefault("ipFamilies", ["IPv6" if ":" in address else "IPv4"])
        obj["spec"].setdefault("ipFamilyPolicy", "SingleStack")
    if phase := _FIRST_PHASES.get(kind):
        obj.setdefault("status", {}).setdefault("phase", phase)
    if kind == "CustomResourceDefinition" and not obj["status"].get("acceptedNames", {}).get("plural"):
        obj["status"]["acceptedNames"] = obj["spec"]["names"]
    if kind == "Pod" and not obj["status"].get("qosClass"):
        obj["status"]["qosClass"] = compute_pod_qos(obj)


_FIRST_PHASES = {
    "Namespace": "Active",
    "PersistentVolume": "Pending",
    "PersistentVolumeClaim": "Pending",
    "Pod": "Pending",
}


def _is_lenient_range(value: object) -> bool:
    """Return whether *value* is an address range such as 10.0.0.1/8, which servers accepted before Kubernetes 1.36."""
    with suppress(ValueError):
        return isinstance(value, str) and "/" in value and bool(ip_network(value, strict=False))
    return False


def _validate(obj: Object, resource: ResourceInfo) -> None:
    errors = validate_object_meta(obj, resource)
    if not resource.columns and resource.kind not in ("Event", "Secret"):
        # The labels that the server generates for a Job have changed over time.
        checked = {**obj, "spec": {**obj["spec"], "manualSelector": True}} if resource.kind == "Job" else obj
        errors += strategy_for(resource).validate(checked)
    for name in POD_COUNTS.get(resource.group_resource, ()):
        if isinstance(count := obj["spec"].get(name), int) and count > MAX_PODS:
            raise _InvalidError(
                f"spec.{name} is {count}, but the simulator runs at most {MAX_PODS} Pods for one workload"
            )
    for template in obj["spec"].get("volumeClaimTemplates") or () if resource.kind == "StatefulSet" else ():
        if not template["metadata"].get("name"):
            raise _InvalidError("spec.volumeClaimTemplates: each needs a name")
    for error in errors:
        if _ESSENTIAL_FIELD.search(error.field) and not _is_lenient_range(error.value):
            raise _InvalidError(str(error))

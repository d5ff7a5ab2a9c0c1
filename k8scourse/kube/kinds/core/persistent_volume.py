"""PersistentVolume: storage that outlives pods.

Only the volume sources still in use are validated in detail; legacy sources need only be present.

Sources: kubernetes pkg/apis/core/v1/defaults.go; pkg/registry/core/persistentvolume/strategy.go;
pkg/apis/core/validation/validation.go ValidatePersistentVolume, ValidatePersistentVolumeUpdate;
pkg/volume/validation/pv_validation.go; pkg/api/persistentvolume/util.go; pkg/printers/internalversion/printers.go.
"""

import posixpath
from collections.abc import Mapping
from typing import Any

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.kinds.cells import UNSET, access_modes, creation_age, volume_phase
from k8scourse.kube.kinds.kind import Kind
from k8scourse.kube.kinds.pod_spec.affinity import check_node_selector
from k8scourse.kube.kinds.pod_spec.volume_claims import VOLUME_MODES, check_access_modes
from k8scourse.kube.kinds.pod_spec.volume_plugins import PLUGIN_SOURCES, check_driver_name
from k8scourse.kube.kinds.pod_spec.volumes import check_host_path
from k8scourse.kube.kinds.resource_lists import default_resource_list
from k8scourse.kube.kinds.strategy import cluster_object_fields, preserve_field
from k8scourse.kube.kinds.validation.equality import semantic_equal
from k8scourse.kube.kinds.validation.internal_values import internal_diff, internal_value
from k8scourse.kube.kinds.validation.object_meta import (
    check_metadata,
    check_metadata_update,
    validate_object_meta_update,
)
from k8scourse.kube.kinds.validation.paths import check_no_backsteps
from k8scourse.kube.kinds.validation.support import IMMUTABLE, NOT_POSITIVE, Errors, check, check_immutable
from k8scourse.kube.machinery.field import FieldError, forbidden, invalid, key, not_supported, required
from k8scourse.kube.machinery.names import is_dns1123_label, is_dns1123_subdomain
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import canonical, parse_quantity
from k8scourse.kube.machinery.well_known import (
    MOUNT_OPTIONS_ANNOTATION,
    REGION_LABEL,
    STORAGE_CLASS_ANNOTATION,
    ZONE_LABEL,
)

_DEPRECATED_ANNOTATIONS = {
    STORAGE_CLASS_ANNOTATION: 'deprecated since v1.8; use "storageClassName" attribute instead',
    MOUNT_OPTIONS_ANNOTATION: 'deprecated since v1.31; use "mountOptions" attribute instead',
}
_GA_LABELS = {
    "beta.kubernetes.io/arch": "kubernetes.io/arch",
    "beta.kubernetes.io/os": "kubernetes.io/os",
    "beta.kubernetes.io/instance-type": "node.kubernetes.io/instance-type",
    "failure-domain.beta.kubernetes.io/region": REGION_LABEL,
    "failure-domain.beta.kubernetes.io/zone": ZONE_LABEL,
}
"""Maps beta node labels to their GA names."""
_RECLAIM_POLICIES = ("Delete", "Recycle", "Retain")
# The validation order. If several sources are set, only the first is validated.
_SOURCE_ORDER = (
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "flexVolume",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
)
# Upstream spells this path like the Go field when it reports a duplicate source.
_SECOND_SOURCE_PATHS = {"cephfs": "cephFS"}
# The sources that do not support the mount options annotation.
_WITHOUT_MOUNT_OPTIONS = frozenset({"hostPath", "flocker", "fc", "flexVolume", "portworxVolume", "scaleIO"}) | {
    "local",
    "storageos",
    "csi",
}
_RECYCLE = (
    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach "
    "is to use dynamic provisioning."
)
_CSI_SECRETS = (
    "controllerPublishSecretRef",
    "controllerExpandSecretRef",
    "nodePublishSecretRef",
    "nodeExpandSecretRef",
)
_IMMUTABLE_SOURCE = "spec.persistentvolumesource is immutable after creation"

Volume = Mapping[str, Any]


def _default_persistent_volume(volume: Object) -> None:
    """Apply the PersistentVolume defaults: Retain, Filesystem and Pending."""
    spec = volume.setdefault("spec", {})
    if not spec.get("persistentVolumeReclaimPolicy"):
        spec["persistentVolumeReclaimPolicy"] = "Retain"
    if spec.get("volumeMode") is None:
        spec["volumeMode"] = "Filesystem"
    if spec.get("capacity"):
        default_resource_list(spec["capacity"])
    if spec.get("hostPath") is not None and spec["hostPath"].get("type") is None:
        spec["hostPath"]["type"] = ""
    status = volume.setdefault("status", {})
    if not status.get("phase"):
        status["phase"] = "Pending"


def _prepare_volume(volume: Object) -> None:
    created = volume["metadata"].get("creationTimestamp")
    # The binder sets everything else; what a client writes into status is dropped.
    volume["status"] = {"phase": "Pending", **({"lastPhaseTransitionTime": created} if created else {})}


def _keep_status(new: Object, old: Object) -> None:
    preserve_field(new, old, "status")


def _validate_persistent_volume(volume: Volume) -> list[FieldError]:
    """Validate a PersistentVolume."""
    errors = check_metadata(volume["metadata"], namespaced=False)
    spec = volume["spec"]
    check_access_modes(errors, spec.get("accessModes") or (), "spec.accessModes")
    _check_capacity(errors, spec.get("capacity"))
    policy = spec.get("persistentVolumeReclaimPolicy")
    if policy and policy not in _RECLAIM_POLICIES:
        errors.append(not_supported("spec.persistentVolumeReclaimPolicy", policy, _RECLAIM_POLICIES))
    affinity = spec.get("nodeAffinity")
    if affinity is not None and affinity.get("required") is None:
        errors.append(required("spec.nodeAffinity.required", "must specify required node constraints"))
    elif affinity is not None:
        check_node_selector(errors, affinity["required"], "spec.nodeAffinity.required")
    check_volume_source(errors, spec, "spec")
    _check_class_and_mode(errors, spec)
    given = _sources(spec)
    # This also holds if there is no source.
    if MOUNT_OPTIONS_ANNOTATION in (volume["metadata"].get("annotations") or {}) and _WITHOUT_MOUNT_OPTIONS.issuperset(
        given
    ):
        text = "may not specify mount options for this volume type"
        errors.append(forbidden(f"metadata.annotations.{MOUNT_OPTIONS_ANNOTATION}", text))
    return errors


def _validate_persistent_volume_update(new: Volume, old: Volume) -> list[FieldError]:
    """Validate an update to a PersistentVolume, whose source is immutable."""
    # Upstream validates the new volume twice and reports each cause twice.
    errors = [*check_metadata_update(new["metadata"], old["metadata"]), *_validate_persistent_volume(new) * 2]
    spec, before = new["spec"], old["spec"]
    sources, known = ({name: item[name] for name in _sources(item)} for item in (spec, before))
    # controllerExpandSecretRef may be added later, because older volumes predate the field.
    if sources.get("csi") and known.get("csi") and not known["csi"].get("controllerExpandSecretRef"):
        csi = {name: value for name, value in sources["csi"].items() if name != "controllerExpandSecretRef"}
        sources = {**sources, "csi": csi}
    if not semantic_equal(sources, known):
        shown = (internal_value("PersistentVolumeSource", item) for item in (known, sources))
        errors.append(forbidden("spec.persistentvolumesource", f"{_IMMUTABLE_SOURCE}\n{internal_diff(*shown)}"))
    check_immutable(errors, "volumeMode", spec.get("volumeMode"), before.get("volumeMode"))
    affinity, known_affinity = spec.get("nodeAffinity"), before.get("nodeAffinity")
    if known_affinity is not None and not _is_same_affinity(affinity, known_affinity):
        shown = internal_value("*VolumeNodeAffinity", affinity)
        errors.append(invalid("nodeAffinity", shown, f"{IMMUTABLE}, except for updating from beta label to GA"))
    # The attributes class can be changed but not removed.
    name = "volumeAttributesClassName"
    if before.get(name) is not None and spec.get(name) is None:
        errors.append(forbidden(f"spec.{name}", "update from non-nil value to nil is forbidden"))
    return errors


def _is_same_affinity(new: Any, old: Any) -> bool:
    """Compare node affinities, allowing beta labels to become GA labels (validatePvNodeAffinity)."""
    if isinstance(new, list) and isinstance(old, list):
        return len(new) == len(old) and all(map(_is_same_affinity, new, old, strict=False))
    if isinstance(new, Mapping) and isinstance(old, Mapping):
        if _GA_LABELS.get(old.get("key", "")) == new.get("key", ""):
            old = {**old, "key": new["key"]}
        return all(_is_same_affinity(new.get(name), old.get(name)) for name in {*new, *old})
    return semantic_equal(new, old)


def _sources(spec: Mapping[str, Any]) -> list[str]:
    return [name for name in _SOURCE_ORDER if spec.get(name) is not None]


def _check_capacity(errors: Errors, given: Mapping[str, Any] | None) -> None:
    capacity = given or {}
    if not capacity:
        errors.append(required("spec.capacity"))
    if "storage" not in capacity or len(capacity) > 1:
        # The message shows a Go map, in which amounts are canonical.
        shown = {name: str(parse_quantity(amount)) for name, amount in capacity.items()}
        errors.append(not_supported("spec.capacity", None if given is None else shown, ("storage",)))
    for name, amount in capacity.items():
        quantity, path = parse_quantity(amount), key("spec.capacity", name)
        # Like upstream, report a negative quantity twice.
        if quantity.value() < 0:
            errors.append(invalid(path, quantity.value(), "must be a valid resource quantity"))
        if quantity.milli_value() <= 0:
            errors.append(invalid(path, str(quantity), NOT_POSITIVE))


def check_volume_source(errors: Errors, spec: Mapping[str, Any], path: str) -> None:
    """Check that the volume spec at *path* has exactly one valid source."""
    given = _sources(spec)
    if not given:
        errors.append(required(path, "must specify a volume type"))
        return
    # Validate the first source and reject the others.
    first = given[0]
    source, place = spec[first], f"{path}.{first}"
    if first == "hostPath":
        check_host_path(errors, source, place)
    elif first == "local":
        _check_local(errors, source, place)
        if spec.get("nodeAffinity") is None:
            errors.append(required(f"{path}.nodeAffinity", "Local volume requires node affinity"))
    elif first == "csi":
        _check_csi(errors, source, place)
    elif first in PLUGIN_SOURCES:
        PLUGIN_SOURCES[first](errors, source, place)
    for name in given[1:]:
        shown = _SECOND_SOURCE_PATHS.get(name, name)
        errors.append(forbidden(f"{path}.{shown}", "may not specify more than 1 volume type"))
    root = (spec.get("hostPath") or {}).get("path")
    # Recycling deletes all files below the path.
    if root and posixpath.normpath(root) == "/" and spec.get("persistentVolumeReclaimPolicy") == "Recycle":
        text = "may not be 'recycle' for a hostPath mount of '/'"
        errors.append(forbidden(f"{path}.persistentVolumeReclaimPolicy", text))


def _check_csi(errors: Errors, source: Mapping[str, Any], path: str) -> None:
    check_driver_name(errors, source.get("driver") or "", f"{path}.driver")
    if not source.get("volumeHandle"):
        errors.append(required(f"{path}.volumeHandle"))
    for name in _CSI_SECRETS:
        secret = source.get(name)
        if secret is None:
            continue
        for part, rule in (("name", is_dns1123_subdomain), ("namespace", is_dns1123_label)):
            if not secret.get(part):
                errors.append(required(f"{path}.{name}.{part}"))
            else:
                check(errors, f"{path}.{name}.{part}", secret[part], rule)


def _check_local(errors: Errors, source: Mapping[str, Any], path: str) -> None:
    if not source.get("path"):
        errors.append(required(f"{path}.path"))
    else:
        check_no_backsteps(errors, source["path"], f"{path}.path")


def _check_class_and_mode(errors: Errors, spec: Mapping[str, Any]) -> None:
    if spec.get("storageClassName"):
        check(errors, "spec.storageClassName", spec["storageClassName"], is_dns1123_subdomain)
    mode, attributes = spec.get("volumeMode"), spec.get("volumeAttributesClassName")
    if mode is not None and mode not in VOLUME_MODES:
        errors.append(not_supported("spec.volumeMode", mode, VOLUME_MODES))
    if attributes is None:
        return
    if not attributes:
        errors.append(required("spec.volumeAttributesClassName", "an empty string is disallowed"))
    else:
        check(errors, "spec.volumeAttributesClassName", attributes, is_dns1123_subdomain)
    # Only CSI drivers can change a volume's attributes.
    if spec.get("csi") is None:
        errors.append(required("spec.csi", "has to be specified when using volumeAttributesClassName"))


def annotation_warnings(obj: Object, *names: str) -> list[str]:
    """Return deprecation warnings for the annotations in *names* that *obj* has."""
    annotations = obj["metadata"].get("annotations") or {}
    return [f"metadata.annotations[{name}]: {_DEPRECATED_ANNOTATIONS[name]}" for name in names if name in annotations]


def _volume_warnings(volume: Object) -> list[str]:
    warnings = annotation_warnings(volume, STORAGE_CLASS_ANNOTATION, MOUNT_OPTIONS_ANNOTATION)
    if volume["spec"].get("persistentVolumeReclaimPolicy") == "Recycle":
        warnings.append(_RECYCLE)
    return warnings


def _volume_fields(volume: Mapping[str, Any]) -> dict[str, str]:
    # Upstream keeps the accidental `name` field for compatibility.
    return {**cluster_object_fields(volume), "name": volume["metadata"].get("name") or ""}


def _volume_row(obj: Object, now: int) -> list[Any]:
    """NAME CAPACITY ACCESS-MODES RECLAIM-POLICY STATUS CLAIM STORAGECLASS and, wide, VOLUMEMODE."""
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    claim = spec.get("claimRef")
    return [
        obj["metadata"]["name"],
        canonical((spec.get("capacity") or {}).get("storage", "0")),
        access_modes(spec.get("accessModes")),
        spec.get("persistentVolumeReclaimPolicy", ""),
        volume_phase(obj),
        # A released volume still shows its deleted claim.
        f"{claim.get('namespace', '')}/{claim.get('name', '')}" if claim is not None else "",
        class_of(obj),
        spec.get("volumeAttributesClassName", UNSET),
        status.get("reason", ""),
        creation_age(obj, now),
        spec.get("volumeMode", UNSET),
    ]


PERSISTENT_VOLUME = Kind(
    group="",
    name="PersistentVolume",
    default=_default_persistent_volume,
    prepare_for_create=_prepare_volume,
    prepare_for_update=_keep_status,
    validate=_validate_persistent_volume,
    validate_update=_validate_persistent_volume_update,
    validate_status_update=validate_object_meta_update,
    warnings_on_create=_volume_warnings,
    warnings_on_update=lambda new, old: _volume_warnings(new),
    selectable_fields=_volume_fields,
    has_status=True,
    columns="Name|Capacity|Access Modes|Reclaim Policy|Status|Claim|StorageClass|VolumeAttributesClass|Reason|Age|"
    "VolumeMode*",
    row=_volume_row,
)

"""Dynamic provisioning of PersistentVolumes by CSI drivers.

Source: kubernetes-csi/external-provisioner pkg/controller/controller.go Provision;
kubernetes-sigs/sig-storage-lib-external-provisioner controller/controller.go provisionClaimOperation
"""

import re
from collections.abc import Callable, Mapping
from typing import NamedTuple

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import canonical
from k8scourse.kube.storage.matching import requested_storage
from k8scourse.kube.storage.well_known import (
    CLAIMS,
    MIGRATED,
    PROVISIONED_BY,
    PROVISIONER_FINALIZER,
    VOLUMES,
)

Lookup = Callable[[str, str, str], Object | None]
"""Returns an object by resource, name and namespace."""

FS_TYPE = "csi.storage.k8s.io/fstype"
"""A parameter read by the CSI sidecars rather than the driver."""
_SIDECAR_PREFIX = "csi.storage.k8s.io/"
_SIDECAR_KEYS = re.compile(
    r"fstype|((provisioner|controller-(publish|expand|modify)|node-(stage|publish|expand))-)?secret-name(space)?"
)


class ProvisioningFailure(NamedTuple):
    """The reason why a provisioner rejects a claim."""

    message: str
    """The provisioner's error message."""
    reason: str
    """A plain-language explanation."""
    size: str = ""
    """The nearest supported size, if the requested size is the cause."""


def unknown_sidecar_keys(parameters: Mapping[str, str]) -> list[str]:
    """Return the unknown keys that have the reserved sidecar prefix. Keys are case-sensitive."""
    own = (key for key in sorted(parameters) if key.startswith(_SIDECAR_PREFIX))
    return [key for key in own if not _SIDECAR_KEYS.fullmatch(key.removeprefix(_SIDECAR_PREFIX))]


def check_sidecar_requirements(claim: Object, storage_class: Object, get: Lookup) -> ProvisioningFailure | None:
    """Run the provisioner's checks that precede the driver call."""
    if claim["spec"].get("selector") is not None:
        return ProvisioningFailure("claim Selector is not supported", "a selector only matches existing volumes")
    source = claim["spec"].get("dataSource")
    if source and (error := source_disk(claim, driver_of(storage_class), get)[1]):
        text = f"error getting handle for DataSource Type {source['kind']} by Name {source['name']}: {error}"
        cause = "it does not belong to this CSI driver" if error.endswith("not bound or invalid") else error
        return ProvisioningFailure(text, f"{source['kind']} {source['name']} cannot be copied into it ({cause})")
    for key in unknown_sidecar_keys(storage_class.get("parameters") or {}):
        text = f'found unknown parameter key "{key}" with reserved namespace {_SIDECAR_PREFIX}'
        return ProvisioningFailure(
            f"failed to strip CSI Parameters of prefixed keys: {text}", f"the parameter {key} is unknown"
        )
    return None


def check_attributes_class(claim: Object, attributes_class: Object | None, driver: str) -> ProvisioningFailure | None:
    """Check that a claim's VolumeAttributesClass, if any, exists and belongs to *driver*."""
    name = claim["spec"].get("volumeAttributesClassName")
    if name and attributes_class is None:
        text = f'volumeattributesclasses.storage.k8s.io "{name}" not found'
        return ProvisioningFailure(text, f'there is no VolumeAttributesClass "{name}"')
    if attributes_class is not None and (other := attributes_class["driverName"]) != driver:
        text = f"VAC {name} referenced in PVC is for driver {other} which does not match driver name {driver}"
        return ProvisioningFailure(text, f"its VolumeAttributesClass is for {other}")
    return None


def source_disk(claim: Object, driver: str, get: Lookup) -> tuple[Object | None, str]:
    """Return the volume source from which a claim is filled, or the error (getPVCSource)."""
    source, namespace = claim["spec"]["dataSource"], claim["metadata"]["namespace"]
    name, size = source["name"], requested_storage(claim).value()
    if source["kind"] == "VolumeSnapshot":
        return None, "volume snapshots are not simulated"
    if source["kind"] != "PersistentVolumeClaim":
        return None, "volume populators are not simulated"
    original = get(CLAIMS, name, namespace)
    if original is None:
        missing = f'persistentvolumeclaim "{name}" not found'
        return None, f'error getting PVC {name} (namespace "{namespace}") from api server: {missing}'
    if original["status"].get("phase") != "Bound":
        return None, f"the PVC DataSource {name} must have a status of Bound."
    if size < requested_storage(original).value():
        text = "error, new PVC request must be greater than or equal in size to the specified PVC data source"
        return None, f"{text}, requested {size} but source is {requested_storage(original).value()}"
    volume = (get(VOLUMES, original["spec"]["volumeName"], "") or {}).get("spec") or {}
    if (volume.get("csi") or {}).get("driver") != driver:
        return None, "claim in dataSource not bound or invalid"
    if volume["volumeMode"] != claim["spec"]["volumeMode"]:
        return None, "the source PVC and destination PVCs must have the same volume mode for cloning"
    return volume, ""


def driver_of(storage_class: Object) -> str:
    """Return the provisioner of a class, translating in-tree names to CSI drivers."""
    name: str = storage_class["provisioner"]
    return MIGRATED.get(name, name)


def provisioner_of(volume: Object) -> str:
    """Return a volume's provisioner after CSI migration, or "" for a statically provisioned volume."""
    name: str = (volume["metadata"].get("annotations") or {}).get(PROVISIONED_BY, "")
    return MIGRATED.get(name, name)


def volume_name(claim: Object) -> str:
    """Return the name of the volume provisioned for a claim."""
    return f"pvc-{claim['metadata']['uid']}"


def provisioned_volume(
    claim: Object, storage_class: Object, handle: str, segment: Mapping[str, str] | None = None
) -> Object:
    """Build a PersistentVolume of the requested size, pre-bound to *claim*.

    *handle* is the driver's volume ID, and *segment* is the topology segment from which the volume is accessible.
    """
    driver, policy = driver_of(storage_class), storage_class.get("reclaimPolicy") or "Delete"
    metadata, spec = claim["metadata"], claim["spec"]
    parameters = storage_class.get("parameters") or {}
    source: Object = {"driver": driver, "volumeHandle": handle}
    if spec.get("volumeMode") != "Block":
        source["fsType"] = parameters.get(FS_TYPE, "ext4")
    made: Object = {
        "capacity": {"storage": canonical(str(requested_storage(claim)))},
        "accessModes": list(spec["accessModes"]),
        "claimRef": {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "namespace": metadata["namespace"],
            "name": metadata["name"],
            "uid": metadata["uid"],
            "resourceVersion": metadata["resourceVersion"],
        },
        "persistentVolumeReclaimPolicy": policy,
        "storageClassName": storage_class["metadata"]["name"],
        "volumeMode": spec.get("volumeMode") or "Filesystem",
        "csi": source,
    }
    if storage_class.get("mountOptions"):
        made["mountOptions"] = list(storage_class["mountOptions"])
    if spec.get("volumeAttributesClassName"):
        made["volumeAttributesClassName"] = spec["volumeAttributesClassName"]
    if segment:
        made["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": _expressions(segment)}]}}
    volume: Object = {
        "metadata": {"name": volume_name(claim), "annotations": {PROVISIONED_BY: driver}},
        "spec": made,
    }
    if policy == "Delete":
        volume["metadata"]["finalizers"] = [PROVISIONER_FINALIZER]
    return volume


def _expressions(segment: Mapping[str, str]) -> list[Object]:
    return [{"key": key, "operator": "In", "values": [value]} for key, value in sorted(segment.items())]


def driver_parameters(storage_class: Object) -> dict[str, str]:
    """Return the StorageClass parameters that are passed to the driver."""
    parameters = storage_class.get("parameters") or {}
    return {key: value for key, value in parameters.items() if not key.startswith(_SIDECAR_PREFIX)}

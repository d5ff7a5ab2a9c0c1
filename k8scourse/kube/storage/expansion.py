"""Volume expansion: eligibility and resize progress.

Sources: kubernetes plugin/pkg/admission/storage/persistentvolume/resize/admission.go;
kubernetes-csi/external-resizer pkg/controller/expand_and_recover.go; KEP 1790
"""

from k8scourse.kube.component_helpers.storage_classes import class_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import Quantity, parse_quantity
from k8scourse.kube.storage.matching import requested_storage

CONTROLLER_IN_PROGRESS = "ControllerResizeInProgress"
CONTROLLER_INFEASIBLE = "ControllerResizeInfeasible"
NODE_PENDING = "NodeResizePending"
RESIZING = "Resizing"
FILE_SYSTEM_PENDING = "FileSystemResizePending"


def allows_expansion(claim: Object, storage_class: Object | None) -> bool:
    """Return whether the claim's class exists and allows volume expansion."""
    return bool(class_of(claim)) and storage_class is not None and storage_class.get("allowVolumeExpansion") is True


def current_size(claim: Object) -> Quantity:
    """Return the claim's capacity as its pods see it."""
    return parse_quantity(((claim.get("status") or {}).get("capacity") or {}).get("storage", "0"))


def needs_expansion(claim: Object) -> bool:
    """Return whether a bound claim requests more than its capacity."""
    return (claim.get("status") or {}).get("phase") == "Bound" and requested_storage(claim) > current_size(claim)


def resize_state(claim: Object) -> str:
    """Return the claim's resize status, or an empty string if no resize is in progress."""
    return ((claim.get("status") or {}).get("allocatedResourceStatuses") or {}).get("storage", "")


def finish_resize(claim: Object) -> Object:
    """Return the claim after its file system resize, with the new capacity and no resize status."""
    status = dict(claim["status"])
    size = (status.get("allocatedResources") or {}).get("storage", "0")
    status.pop("allocatedResourceStatuses", None)
    conditions = [
        one for one in status.pop("conditions", None) or () if one["type"] not in (RESIZING, FILE_SYSTEM_PENDING)
    ]
    if conditions:
        status["conditions"] = conditions
    return {**claim, "status": {**status, "capacity": {**(status.get("capacity") or {}), "storage": size}}}

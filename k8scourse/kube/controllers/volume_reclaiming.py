"""Determines whether the controller or a driver can delete or recycle a released volume.

Sources: pkg/controller/volume/persistentvolume/pv_controller.go findDeletablePlugin; pkg/volume/host_path/host_path.go;
cmd/kube-controller-manager/app/plugins.go (recyclers: host path and NFS)
"""

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.storage.provisioning import provisioner_of

ONLY_TMP = "host_path deleter only supports /tmp/.+ but received provided {path}"
NO_DELETER = 'error getting deleter volume plugin for volume "{name}": no {which}volume plugin matched'
_RECYCLABLE = ("hostPath", "nfs")


def is_deletable_by_controller(volume: Object) -> bool:
    """Return whether the controller can delete the volume's storage, which must be a hostPath under /tmp."""
    if _is_externally_managed(volume):
        return False
    path = (volume["spec"].get("hostPath") or {}).get("path", "")
    # The hostPath plugin is meant for testing and deletes only under /tmp, for safety.
    return "/tmp/" in path and not path.endswith("/tmp/")


def deletion_error(volume: Object) -> str:
    """Return why the controller cannot delete a volume, or "" if it can or a driver is responsible."""
    if _is_externally_managed(volume) or is_deletable_by_controller(volume):
        return ""
    if volume["spec"].get("hostPath") is not None:
        return ONLY_TMP.format(path=volume["spec"]["hostPath"]["path"])
    # The controller has a plugin for NFS, which can only recycle.
    return NO_DELETER.format(name=volume["metadata"]["name"], which="deletable " if "nfs" in volume["spec"] else "")


def is_recyclable(volume: Object) -> bool:
    """Return whether the volume supports the Recycle reclaim policy."""
    return any(volume["spec"].get(source) is not None for source in _RECYCLABLE)


def _is_externally_managed(volume: Object) -> bool:
    provisioner = provisioner_of(volume)
    # Dynamically provisioned by an external driver, or a static CSI volume.
    return (bool(provisioner) and not provisioner.startswith("kubernetes.io/")) or volume["spec"].get("csi") is not None

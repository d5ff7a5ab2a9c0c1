"""The Volumes section of pods and pod templates.

Kubernetes: staging/src/k8s.io/kubectl/pkg/describe/describe.go describeVolumes.
"""

from collections.abc import Sequence

from k8scourse.kube.kubectl.describe.common import NONE
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.machinery.go_format import go_value
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import canonical, parse_quantity

_TYPES = {
    "hostPath": "HostPath (bare host directory volume)",
    "emptyDir": "EmptyDir (a temporary directory that shares a pod's lifetime)",
    "secret": "Secret (a volume populated by a Secret)",
    "configMap": "ConfigMap (a volume populated by a ConfigMap)",
    "local": "LocalVolume (a persistent volume backed by local storage on a node)",
    "csi": "CSI (a Container Storage Interface (CSI) volume source)",
    "nfs": "NFS (an NFS mount that lasts the lifetime of a pod)",
    "persistentVolumeClaim": ("PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)"),
    "downwardAPI": "DownwardAPI (a volume populated by information about the pod)",
    "projected": "Projected (a volume that contains injected data from multiple sources)",
}
_FIELDS = {
    "hostPath": (("Path", "path", ""), ("HostPathType", "type", NONE)),
    "secret": (("SecretName", "secretName", ""), ("Optional", "optional", False)),
    "configMap": (("Name", "name", ""), ("Optional", "optional", False)),
    "local": (("Path", "path", ""),),
    "nfs": (("Server", "server", ""), ("Path", "path", ""), ("ReadOnly", "readOnly", False)),
    "persistentVolumeClaim": (("ClaimName", "claimName", ""), ("ReadOnly", "readOnly", False)),
}


def volumes(page: Page, listed: Sequence[Object], indent: str = "") -> None:
    """Write the Volumes section, with *indent* inside a template. Raises NotSimulated for unsupported types."""
    if not listed:
        page.field(f"{indent}Volumes", NONE)
        return
    page.line(0, f"{indent}Volumes:")
    for volume in listed:
        page.line(1, f"{' ' if indent else ''}{volume['name']}:")
        # The only field besides the name is the volume source.
        source_lines(page, next((name for name in volume if name != "name"), None), volume)


def source_lines(page: Page, kind: str | None, volume: Object) -> None:
    """Write the volume source in the field *kind*. Raises NotSimulated for unsupported types."""
    if kind is None:
        page.line(1, "<unknown>")
    elif kind not in _TYPES:
        # The real kubectl supports about twenty more types.
        raise NotSimulatedError(f"describing a volume of type {kind}")
    else:
        page.field("Type", _TYPES[kind], 2)
        _source(page, kind, volume[kind])


def _source(page: Page, kind: str, source: Object) -> None:
    if kind == "emptyDir":
        limit = source.get("sizeLimit")
        page.field("Medium", source.get("medium", ""), 2)
        # A limit of zero means none.
        page.field("SizeLimit", canonical(limit) if limit and not parse_quantity(limit).is_zero() else "<unset>", 2)
    elif kind == "downwardAPI":
        page.line(2, "Items:")
        for item in source.get("items") or []:
            reference = (item.get("fieldRef") or {}).get("fieldPath") or (item.get("resourceFieldRef") or {})[
                "resource"
            ]
            page.line(3, f"{reference} -> {item['path']}")
    elif kind == "csi":
        _csi(page, source)
    elif kind == "projected":
        for part in source.get("sources") or []:
            _projected(page, part)
    else:
        for title, name, default in _FIELDS[kind]:
            page.field(title, go_value(source.get(name, default)), 2)


def _csi(page: Page, source: Object) -> None:
    """Write the CSI source of a Pod or PersistentVolume. Only the latter has a volume handle."""
    page.field("Driver", source.get("driver", ""), 2)
    page.field("FSType", source.get("fsType", ""), 2)
    if "volumeHandle" in source:
        page.field("VolumeHandle", source["volumeHandle"], 2)
    page.field("ReadOnly", go_value(bool(source.get("readOnly"))), 2)
    attributes = source.get("volumeAttributes") or {}
    lines = [f"    {key}={attributes[key]}" for key in sorted(attributes)] or [NONE]
    page.field("VolumeAttributes", lines[0], 2)
    for line in lines[1:]:
        page.line(2, f"    \t{line}")


def _projected(page: Page, part: Object) -> None:
    for word, name in (("SecretName", "secret"), ("ConfigMapName", "configMap")):
        if part.get(name) is not None:
            page.field(word, part[name].get("name", ""), 2)
            page.field("Optional", go_value(bool(part[name].get("optional"))), 2)
            return
    # kubectl prints no details for this source.
    if part.get("downwardAPI") is not None:
        page.field("DownwardAPI", "true", 2)
    elif part.get("serviceAccountToken") is not None:
        page.field("TokenExpirationSeconds", part["serviceAccountToken"].get("expirationSeconds", 0), 2)

"""The API objects that a pod references: Secrets, ConfigMaps and PersistentVolumeClaims.

Sources: pkg/api/v1/pod/util.go VisitPodSecretNames, VisitPodConfigmapNames; pkg/api/pod/util.go HasAPIObjectReference
"""

from collections.abc import Iterator

from k8scourse.kube.machinery.objects import Object

_CONTAINERS = ("initContainers", "containers", "ephemeralContainers")
_SECRET_FIELDS = (
    ("azureFile", "secretName"),
    *((kind, "secretRef") for kind in ("cephfs", "cinder", "flexVolume", "rbd", "scaleIO", "iscsi", "storageos")),
    ("secret", "secretName"),
    ("csi", "nodePublishSecretRef"),
)
"""Pairs of (volume source, field) that reference a Secret, either as a string or as {name}."""
_VOLUME_REFERENCES: tuple[tuple[str, str], ...] = (
    ("configMap", "configmaps (via configmap volumes)"),
    ("secret", "secrets (via secret volumes)"),
    ("csi", "csidrivers (via CSI volumes)"),
    ("glusterfs", "endpoints (via glusterFS volumes)"),
    ("persistentVolumeClaim", "persistentvolumeclaims"),
    ("ephemeral", "persistentvolumeclaims (via ephemeral volumes)"),
    ("azureFile", "secrets (via azureFile volumes)"),
)
_PROJECTED_REFERENCES = (
    ("configMap", "configmaps (via projected volumes)"),
    ("secret", "secrets (via projected volumes)"),
    ("serviceAccountToken", "serviceaccounts (via projected volumes)"),
    ("clusterTrustBundle", "clustertrustbundles"),
    ("podCertificate", "podcertificates"),
)


def secret_names(pod: Object) -> Iterator[str]:
    """Yield the names of the Secrets that the pod references directly, not through PersistentVolumes."""
    spec = pod["spec"]
    # The kubelet needs access to these to pull images.
    for reference in spec.get("imagePullSecrets") or ():
        yield reference.get("name") or ""
    yield from _environment_names(spec, "secretRef", "secretKeyRef")
    for volume in spec.get("volumes") or ():
        # Most of these volume plugins were removed or migrated to CSI but remain in the API.
        for kind, field in _SECRET_FIELDS:
            reference = (volume.get(kind) or {}).get(field)
            if reference:
                yield reference if isinstance(reference, str) else reference.get("name") or ""
        yield from _projected_names(volume, "secret")


def config_map_names(pod: Object) -> Iterator[str]:
    """Yield the names of the ConfigMaps that the pod references."""
    spec = pod["spec"]
    yield from _environment_names(spec, "configMapRef", "configMapKeyRef")
    for volume in spec.get("volumes") or ():
        if volume.get("configMap") is not None:
            yield volume["configMap"].get("name") or ""
        yield from _projected_names(volume, "configMap")


def referenced_resource(pod: Object) -> str:
    """Return upstream's description of the first API resource that the pod references, or ""."""
    spec = pod["spec"]
    # Mirror pods must not reference API objects. The order of the checks matches upstream.
    if spec.get("serviceAccountName"):
        return "serviceaccounts"
    for names, word in ((secret_names, "secrets"), (config_map_names, "configmaps")):
        if any(names(pod)):
            return word
    if spec.get("resourceClaims"):
        return "resourceclaims"
    for volume in spec.get("volumes") or ():
        parts = (volume.get("projected") or {}).get("sources") or ()
        found = [word for kind, word in _VOLUME_REFERENCES if volume.get(kind) is not None]
        found += [word for part in parts for kind, word in _PROJECTED_REFERENCES if part.get(kind) is not None]
        if found:
            return found[0]
    return ""


def _environment_names(spec: Object, whole: str, single: str) -> Iterator[str]:
    # Ephemeral containers can also reference Secrets and ConfigMaps.
    for container in (container for place in _CONTAINERS for container in spec.get(place) or ()):
        for source in container.get("envFrom") or ():
            if source.get(whole):
                yield source[whole].get("name") or ""
        for variable in container.get("env") or ():
            reference = (variable.get("valueFrom") or {}).get(single)
            if reference:
                yield reference.get("name") or ""


def _projected_names(volume: Object, kind: str) -> Iterator[str]:
    for part in (volume.get("projected") or {}).get("sources") or ():
        if part.get(kind) is not None:
            yield part[kind].get("name") or ""


def claim_name(pod: Object, volume: Object) -> str | None:
    """Return the name of a volume's PersistentVolumeClaim, or None. Ephemeral volumes use "<pod>-<volume>"."""
    if volume.get("persistentVolumeClaim") is not None:
        return volume["persistentVolumeClaim"].get("claimName", "")
    return f"{pod['metadata']['name']}-{volume['name']}" if volume.get("ephemeral") is not None else None


def claim_names(pod: Object) -> list[str]:
    """Return the names of all PersistentVolumeClaims that a pod uses."""
    names = [claim_name(pod, volume) for volume in pod["spec"].get("volumes") or ()]
    return [name for name in names if name is not None]

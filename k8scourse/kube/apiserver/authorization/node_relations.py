"""Finds the objects related to a node: its pods and the objects that they reference.

node <- pod <- secret, configmap, serviceaccount, claim, resource claim
node <- pod <- claim <- volume <- secret

A real API server maintains a graph. The simulator computes relationships on demand, because its kubelets are notified
of changes directly and rarely send such requests.

Sources: plugin/pkg/auth/authorizer/node/graph.go, pkg/api/v1/persistentvolume/util.go VisitPVSecretNames
"""

from collections.abc import Callable, Iterable, Iterator, Mapping

from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.component_helpers.pod_references import claim_names, config_map_names, secret_names
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import MIRROR_POD_ANNOTATION

_VOLUME_SECRETS = ("azureFile", "cephfs", "cinder", "flexVolume", "rbd", "scaleIO", "iscsi", "storageos")
_CSI_SECRETS = ("nodePublishSecretRef", "nodeStageSecretRef", "nodeExpandSecretRef")
"""The Secret references that kubelets use. The others are for the CSI controller."""


class NodeRelations:
    """Determines from the stored objects whether an object is related to a node."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage

    def belongs(self, group_resource: str, namespace: str, name: str, node: str) -> bool:
        """Return whether the object is related to *node*. Unsupported resources return False."""
        # The common case: a pod on the node references the object directly.
        if group_resource in _USED_BY_PODS and self._is_used(group_resource, namespace, name, node):
            return True
        if group_resource == "secrets":
            # Kubelets must also be able to read the Secrets needed to mount PersistentVolumes.
            volumes = (volume for volume in self._storage.list("persistentvolumes") if _claim(volume))
            return any(
                (namespace, name) in _secrets(volume) and self._is_volume_used(volume, node) for volume in volumes
            )
        if group_resource in _ON_NODE:
            obj = self._storage.get(group_resource, namespace, name)
            return obj is not None and obj["spec"].get("nodeName") == node
        if group_resource == "persistentvolumes":
            volume = self._storage.get(group_resource, "", name)
            return volume is not None and self._is_volume_used(volume, node)
        return False

    def _is_used(self, group_resource: str, namespace: str, name: str, node: str) -> bool:
        """Return whether a pod on the node, other than a mirror pod, references the object."""
        names = _USED_BY_PODS[group_resource]
        # Pods can reference only namespaced objects.
        for pod in self._storage.list("pods", namespace) if namespace else ():
            # Kubelets create mirror pods, so counting them would let a kubelet grant itself access to any Secret.
            is_mirror = MIRROR_POD_ANNOTATION in (pod["metadata"].get("annotations") or {})
            if pod["spec"].get("nodeName") == node and not is_mirror and name in names(pod):
                return True
        return False

    def _is_volume_used(self, volume: Object, node: str) -> bool:
        """Return whether a pod on the node uses the claim bound to *volume*."""
        claim = _claim(volume)
        return self._is_used("persistentvolumeclaims", claim.get("namespace", ""), claim.get("name", ""), node)


def _account_names(pod: Object) -> Iterator[str]:
    yield pod["spec"].get("serviceAccountName") or ""


def _resource_claim_names(pod: Object) -> Iterator[str]:
    status = pod.get("status") or {}
    for claim in pod["spec"].get("resourceClaims") or ():
        yield claim.get("resourceClaimName") or ""
    # Claims created from a template have a generated name that appears only in the pod's status.
    for claim in status.get("resourceClaimStatuses") or ():
        yield claim.get("resourceClaimName") or ""
    yield (status.get("extendedResourceClaimStatus") or {}).get("resourceClaimName") or ""


_USED_BY_PODS: Mapping[str, Callable[[Object], Iterable[str]]] = {
    "secrets": secret_names,
    "configmaps": config_map_names,
    "persistentvolumeclaims": claim_names,
    "serviceaccounts": _account_names,
    "resourceclaims.resource.k8s.io": _resource_claim_names,
}
# Resources with a spec.nodeName field.
_ON_NODE = ("pods", "volumeattachments.storage.k8s.io", "resourceslices.resource.k8s.io")


def _claim(volume: Object) -> Object:
    return volume["spec"].get("claimRef") or {}


def _secrets(volume: Object) -> Iterator[tuple[str, str]]:
    """Yield (namespace, name) of each Secret that kubelets need for a PersistentVolume."""
    # A reference without a namespace defaults to the claim's namespace (VisitPVSecretNames).
    spec, default_namespace = volume["spec"], _claim(volume).get("namespace", "")
    for kind in _VOLUME_SECRETS:
        source = spec.get(kind) or {}
        if source.get("secretName"):
            yield source.get("secretNamespace") or default_namespace, source["secretName"]
        if source.get("secretRef"):
            yield source["secretRef"].get("namespace") or default_namespace, source["secretRef"].get("name") or ""
    for field in _CSI_SECRETS:
        reference = (spec.get("csi") or {}).get(field)
        if reference:
            yield reference.get("namespace") or "", reference.get("name") or ""

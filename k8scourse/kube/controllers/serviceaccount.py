"""Controllers that create the `default` ServiceAccount and the root CA ConfigMap in each active namespace.

Sources: pkg/controller/serviceaccount/serviceaccounts_controller.go,
pkg/controller/certificates/rootcacertpublisher/publisher.go
"""

from typing import Any

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller

ROOT_CA = "kube-root-ca.crt"
ROOT_CA_NOTE = (
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the "
    "internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes "
    "clusters."
)
# A placeholder in PEM format; the simulator never verifies it.
ROOT_CERTIFICATE = (
    "-----BEGIN CERTIFICATE-----\n(the certificate authority of a simulated cluster)\n-----END CERTIFICATE-----\n"
)


class _PerNamespace(Controller):
    """A base class for controllers that ensure that one object exists in each active namespace."""

    managed_resource: str
    managed_name: str

    def start(self) -> None:
        """Watch namespaces and the managed resource."""
        self.informers.subscribe("namespaces", self.name, "enqueue_object")
        self.informers.subscribe(self.managed_resource, self.name, "managed_changed")

    def managed_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the namespace when its managed object changes or is deleted."""
        obj = new or old
        if obj is not None and obj["metadata"]["name"] == self.managed_name:
            self.enqueue(("", obj["metadata"]["namespace"]))

    def sync(self, key: Key) -> None:
        """Create the object if it is missing."""
        namespace = self.informers.get("namespaces", key[1])
        # Objects cannot be created in a terminating namespace.
        if namespace is None or namespace.get("status", {}).get("phase") == "Terminating":
            return
        if self.informers.get(self.managed_resource, self.managed_name, key[1]) is None:
            self.client.create(self.managed_resource, self.body(key[1]), key[1])

    def body(self, namespace: str) -> dict[str, Any]:
        """Return the object to create."""
        raise NotImplementedError


class ServiceAccountController(_PerNamespace):
    """Creates the service account `default`."""

    name = "serviceaccount-controller"
    user = "system:serviceaccount:kube-system:service-account-controller"
    resource = "namespaces"
    managed_resource = "serviceaccounts"
    managed_name = "default"

    def body(self, namespace: str) -> dict[str, Any]:
        """Return the default ServiceAccount."""
        return {"metadata": {"name": self.managed_name, "namespace": namespace}}


class RootCACertPublisher(_PerNamespace):
    """Publishes the CA certificate with which pods verify the API server."""

    name = "root-ca-certificate-publisher-controller"
    user = "system:serviceaccount:kube-system:root-ca-cert-publisher"
    resource = "namespaces"
    managed_resource = "configmaps"
    managed_name = ROOT_CA

    def body(self, namespace: str) -> dict[str, Any]:
        """Return the root CA ConfigMap."""
        annotations = {"kubernetes.io/description": ROOT_CA_NOTE}
        return {
            "metadata": {"name": ROOT_CA, "namespace": namespace, "annotations": annotations},
            "data": {"ca.crt": ROOT_CERTIFICATE},
        }

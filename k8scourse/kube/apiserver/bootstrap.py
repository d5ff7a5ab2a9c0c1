"""Creates the system objects that an API server needs at startup.

Sources: pkg/controlplane/controller/systemnamespaces, pkg/apis/scheduling/v1/helpers.go (system priority classes),
pkg/controlplane/controller/kubernetesservice
"""

from k8scourse.kube.apiserver.authorization.default_policy import write_default_policy
from k8scourse.kube.apiserver.request import PROTOBUF, Request, resource_path
from k8scourse.kube.apiserver.server import APIServer
from k8scourse.kube.component_helpers.services import API_SERVER_ADDRESS, API_SERVER_PORT
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

SYSTEM_NAMESPACES = ("kube-system", "kube-public", "kube-node-lease", "default")
"""Created first: controllers keep their locks in kube-system, and kubelets send heartbeats to kube-node-lease."""
API_SERVER_USER = "system:apiserver"
SERVICE_ADDRESS = "10.96.0.1"
"""The API server always gets the first address of the Service CIDR."""
# Above one billion, the limit for user-defined classes (HighestUserDefinablePriority).
_PRIORITY_CLASSES = (
    (
        "system-node-critical",
        2_000_001_000,
        "Used for system critical pods that must not be moved from their current node.",
    ),
    (
        "system-cluster-critical",
        2_000_000_000,
        "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.",
    ),
)


def bootstrap(server: APIServer, *, aggregated: bool = True) -> None:
    """Create the system namespaces and priority classes, the `kubernetes` Service and the default roles and bindings.

    *aggregated* is whether a controller populates aggregated ClusterRoles. Watches cannot start before the end of
    bootstrapping, because the watch cache has no earlier history.
    """
    # Use the normal request path so that these objects get defaults, a UID and managed fields.
    for name in SYSTEM_NAMESPACES:
        _create(server, "", "v1", "namespaces", {"metadata": {"name": name}})
    for name, value, description in _PRIORITY_CLASSES:
        body = {"metadata": {"name": name}, "value": value, "description": description}
        _create(server, "scheduling.k8s.io", "v1", "priorityclasses", body)
    _create(server, "", "v1", "services", _kubernetes_service(), "default")
    _publish_endpoint(server)
    write_default_policy(server.storage, server.engine, aggregated=aggregated)
    # Compact so that watches cannot observe bootstrapping, as on a real server.
    server.storage.store.compact(server.storage.revision)
    server.storage.cached_from = server.storage.revision


def _publish_endpoint(server: APIServer) -> None:
    """Create the endpoint of the `kubernetes` Service, which has no selector (pkg/controlplane/reconcilers)."""
    ports = [{"name": "https", "port": API_SERVER_PORT, "protocol": "TCP"}]
    endpoints = {
        "metadata": {"name": "kubernetes", "labels": {"endpointslice.kubernetes.io/skip-mirror": "true"}},
        "subsets": [{"addresses": [{"ip": API_SERVER_ADDRESS}], "ports": ports}],
    }
    endpoint_slice = {
        "metadata": {"name": "kubernetes", "labels": {"kubernetes.io/service-name": "kubernetes"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": [API_SERVER_ADDRESS], "conditions": {"ready": True}}],
        "ports": ports,
    }
    _create(server, "", "v1", "endpoints", endpoints, "default")
    _create(server, "discovery.k8s.io", "v1", "endpointslices", endpoint_slice, "default")


def _kubernetes_service() -> Object:
    return {
        "metadata": {
            "name": "kubernetes",
            "namespace": "default",
            "labels": {"component": "apiserver", "provider": "kubernetes"},
        },
        "spec": {
            # Set explicitly, because the allocator would pick any free address.
            "clusterIP": SERVICE_ADDRESS,
            "clusterIPs": [SERVICE_ADDRESS],
            "internalTrafficPolicy": "Cluster",
            "ipFamilies": ["IPv4"],
            "ipFamilyPolicy": "SingleStack",
            "ports": [{"name": "https", "port": 443, "protocol": "TCP", "targetPort": API_SERVER_PORT}],
            "sessionAffinity": "None",
            "type": "ClusterIP",
        },
        "status": {"loadBalancer": {}},
    }


def _create(server: APIServer, group: str, version: str, plural: str, body: Object, namespace: str = "") -> None:
    path = resource_path(group, version, plural, namespace)
    # Use system:masters, because no roles exist yet.
    groups = ("system:masters", "system:authenticated")
    request = Request("POST", path, body=body, content_type=PROTOBUF, user=API_SERVER_USER, groups=groups)
    response = server.handle(request)
    if not response.ok:
        raise ApiError(response.body)

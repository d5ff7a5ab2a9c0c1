"""The APIServices that an API server registers for its own groups. They are computed when they are read.

Source: staging/src/k8s.io/kube-aggregator/pkg/controllers/autoregister
"""

from uuid import NAMESPACE_DNS, uuid5

from k8scourse.kube.apiserver.server_state import ServerState
from k8scourse.kube.machinery.objects import Object

API_SERVICES = "apiservices.apiregistration.k8s.io"
_METRICS = "metrics.k8s.io/v1beta1"


def registered_api_services(server: ServerState) -> dict[str, Object]:
    """Return the APIServices of the served API versions by name, except those that are stored."""
    default_namespace = server.storage.get("namespaces", "", "default")
    created = default_namespace["metadata"]["creationTimestamp"] if default_namespace else None
    services: dict[str, Object] = {}
    for resource in server.registry:
        name = f"{resource.version}.{resource.group}"
        is_local = resource.group_version not in server.aggregated
        if resource.group == "apiregistration.k8s.io" or not (is_local or resource.group_version == _METRICS):
            continue
        if name in services or server.storage.get(API_SERVICES, "", name) is not None:
            continue
        spec: Object = {"group": resource.group} if resource.group else {}
        if not is_local:
            spec["service"] = {"name": "metrics-server", "namespace": "kube-system", "port": 443}
        metadata = {"name": name, "uid": str(uuid5(NAMESPACE_DNS, name)), "resourceVersion": "1"}
        services[name] = {
            "apiVersion": "apiregistration.k8s.io/v1",
            "kind": "APIService",
            "metadata": {**metadata, "creationTimestamp": created},
            "spec": {**spec, "version": resource.version},
            "status": {"conditions": [{"type": "Available", **_availability(server, resource.group_version)}]},
        }
    return services


def _availability(server: ServerState, group_version: str) -> Object:
    if group_version not in server.aggregated:
        return {"status": "True", "reason": "Local", "message": "Local APIServices are always available"}
    if server.engine.components[server.aggregated[group_version]].is_available:
        return {"status": "True", "reason": "Passed", "message": "all checks passed"}
    message = 'endpointslices for service/metrics-server in "kube-system" have no addresses with port name "https"'
    return {"status": "False", "reason": "MissingEndpoints", "message": message}

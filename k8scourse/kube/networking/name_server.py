"""The endpoints of the cluster DNS, whose traffic is also subject to network policies."""

from functools import lru_cache

from k8scourse.kube.networking import service_routing
from k8scourse.kube.networking.objects import Objects
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork

NAMESPACE, SERVICE = "kube-system", "kube-dns"
PORT = 53
# The names, protocols and numbers of the ports in CoreDNS' own manifest: policies may name a port.
_PORTS = frozenset({("dns", "UDP", PORT), ("dns-tcp", "TCP", PORT), ("metrics", "TCP", 9153)})


def name_servers(objects: Objects, network: ClusterNetwork) -> list[tuple[Endpoint, int]]:
    """Return the DNS server pods with their UDP ports.

    These are the endpoints of the kube-dns Service. Without that Service, an implicit pod with the standard labels is
    used (kubernetes: cluster/addons/dns/coredns/coredns.yaml.base).
    """
    service = objects.get("services", SERVICE, NAMESPACE)
    port = service_routing.find_port(service, PORT, "UDP") if service is not None else None
    if service is None or port is None:
        namespace = objects.get("namespaces", NAMESPACE) or {"metadata": {}}
        labels = namespace["metadata"].get("labels") or {}
        return [(_implicit_server(tuple(labels.items())), PORT)]
    # The list is empty if no DNS server is ready.
    targets = service_routing.usable(service_routing.targets_of(objects, service, port))
    return [(network.at(target.address), target.port) for target in targets]


@lru_cache(maxsize=8)
def _implicit_server(namespace_labels: tuple[tuple[str, str], ...]) -> Endpoint:
    return Endpoint(
        kind=POD,
        name="coredns",
        namespace=NAMESPACE,
        addresses=("10.244.0.2",),
        labels={"k8s-app": "kube-dns"},
        namespace_labels=dict(namespace_labels),
        ports=_PORTS,
    )

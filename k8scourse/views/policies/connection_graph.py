"""Allowed and blocked connections as arrows from clients to servers."""

from collections.abc import Sequence
from ipaddress import IPv4Address, IPv4Network
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.pod_names import pod_key, workload_name
from k8scourse.analysis.policies.bounds import is_public, outside_connections
from k8scourse.analysis.policies.ports import known_ports, verdict_on
from k8scourse.analysis.system_objects import is_system_namespace
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking.connectivity import OUTSIDE_ADDRESS, find_endpoint
from k8scourse.kube.networking.name_server import name_servers
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS
from k8scourse.kube.networking.policies.verdict import DirectionVerdict
from k8scourse.views.live.object_keys import label_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_WORKLOADS = 14
_MAX_RANGES = 2
_EXTERNAL = "outside"
INTERNET_ID = f"{_EXTERNAL}/Internet"
_CONNECTING_ADDONS = {
    "ingresses.networking.k8s.io": "ingress-nginx",
    "gateways.gateway.networking.k8s.io": "gateway-system",
    "scaledobjects.keda.sh": "keda",
    "scaledjobs.keda.sh": "keda",
}
"""The resources that make an addon connect to an application, with the addon's namespace."""


class Peer(NamedTuple):
    """A workload, DNS or the internet, represented by one endpoint and one port."""

    group: str
    name: str
    endpoint: Endpoint
    port: int | None
    """None for a workload that declares no port. A connection to it is allowed if it is on any port."""
    protocol: str = "TCP"
    replicas: int = 0
    """The number of a workload's Pods."""
    is_named_range: bool = False
    """Whether it is an address range that is known only from a rule."""
    is_name_server: bool = False
    is_addon: bool = False

    @property
    def id(self) -> str:
        """The namespace and the name, which stay the same when a Pod is replaced."""
        return f"{self.group}/{self.name}"

    @property
    def is_outside(self) -> bool:
        """Whether it is the internet or an address range."""
        return not self.endpoint.namespace

    @property
    def is_public(self) -> bool:
        """Whether its address is on the internet."""
        return self.is_outside and is_public(IPv4Address(self.endpoint.addresses[0]))


class Arrow(NamedTuple):
    """The decision for one connection."""

    client: Peer
    server: Peer
    allowed: bool
    is_unrestricted: bool
    """Whether no policy applies to either side."""
    sides: Sequence[DirectionVerdict]
    """The decisions about the client's egress and the server's ingress."""
    port: int
    """The port to which they apply, or 0 if the server has none and no rule's port makes a difference."""
    unknown: Unknown | None = None
    """Why the real cluster may decide otherwise. The other fields then hold for the policies in the copy alone."""


class ConnectionGraph(NamedTuple):
    """Peers, the arrows between them, and the number of workloads that did not fit."""

    clients: list[Peer]
    servers: list[Peer]
    arrows: list[Arrow]
    omitted: int


def connection_graph(
    cluster: BaseCluster, network: ClusterNetwork | None = None, namespace: str = ""
) -> ConnectionGraph:
    """Evaluate the connections between the workloads, to DNS, to named address ranges, and to and from the internet.

    *network* is the cluster's network at an earlier moment, in place of the present one. The workloads of *namespace*
    are the last to be left out.
    """
    network = network or cluster.view.network
    objects = cluster.view.informers
    workloads = _workloads(cluster, network, namespace)
    shown = workloads
    if len(workloads) > MAX_WORKLOADS:
        # The Pods of addons must not crowd out the learner's own.
        own = [peer for peer in workloads if not peer.is_addon]
        shown = sorted(own, key=lambda peer: peer.group != namespace)[:MAX_WORKLOADS]
    internet = Peer(_EXTERNAL, "Internet", find_endpoint(objects, network, "outside"), 443)
    dns = [
        Peer("kube-system", "DNS", endpoint, number, "UDP", is_name_server=True)
        for endpoint, number in name_servers(objects, network)[:1]
    ]
    ranges = _named_ranges(network)[:_MAX_RANGES]
    graph = ConnectionGraph([*shown, internet], [*shown, *dns, *ranges, internet], [], len(workloads) - len(shown))
    for client in graph.clients:
        for server in shown if client is internet else graph.servers:
            if client is server:
                continue
            verdict = verdict_on(network, client.endpoint, server.endpoint, server.port, server.protocol)
            unknown = network.unknown_about(verdict.connection, (EGRESS,) if server.is_name_server else DIRECTIONS)
            is_unrestricted = verdict.allowed and not any(side.policies or side.findings for side in verdict.sides)
            arrow = Arrow(
                client, server, verdict.allowed, is_unrestricted, verdict.sides, verdict.connection.port, unknown
            )
            if server is internet and not arrow.allowed:
                arrow = _other_way_out(network, arrow, ranges)
            graph.arrows.append(arrow)
    return graph


def _other_way_out(network: ClusterNetwork, blocked: Arrow, ranges: Sequence[Peer]) -> Arrow:
    """Return an allowed arrow to the internet, apart from the *ranges* that are drawn, or else the *blocked* one."""
    drawn = [IPv4Network(peer.name, strict=False) for peer in ranges]
    for connection in outside_connections(network, blocked.client.endpoint):
        target = connection.destination
        if any(IPv4Address(target.addresses[0]) in block for block in drawn):
            continue
        if (verdict := network.evaluate(connection)).allowed:
            server = blocked.server._replace(endpoint=target, port=connection.port, protocol=connection.protocol)
            return blocked._replace(server=server, allowed=True, sides=verdict.sides, port=connection.port)
    return blocked


def _named_ranges(network: ClusterNetwork) -> list[Peer]:
    """Return a peer for each ipBlock of an egress rule that one address outside the cluster can stand for."""
    peers: dict[str, Peer] = {}
    for policy in network.policies:
        for rule in policy["spec"].get("egress") or ():
            port = (rule.get("ports") or [{}])[0]
            number = port["port"] if isinstance(port.get("port"), int) else 443
            for target in rule.get("to") or ():
                if address := _first_address(target.get("ipBlock")):
                    endpoint = network.at(address)
                    peer = Peer(_EXTERNAL, target["ipBlock"]["cidr"], endpoint, number, port.get("protocol", "TCP"))
                    peers.setdefault(address, peer._replace(is_named_range=True))
    return [peer for peer in peers.values() if not peer.endpoint.namespace]


def _first_address(block: Object | None) -> str:
    """Return "" for a block that has exceptions, or that the peer for the internet already stands for."""
    if block is None or block.get("except"):
        return ""
    try:
        network = IPv4Network(block["cidr"], strict=False)
    except ValueError:
        return ""
    return "" if IPv4Address(OUTSIDE_ADDRESS) in network else str(network[0])


def _workloads(cluster: BaseCluster, network: ClusterNetwork, chosen: str) -> list[Peer]:
    """Return one peer for each set of Pods with the same owner and labels."""
    pods = {pod_key(pod): pod for pod in network.pods}
    groups: dict[tuple[str, str, str], list[Endpoint]] = {}
    used = {home for resource, home in _CONNECTING_ADDONS.items() if cluster.view.informers.list(resource)}
    for endpoint in network.endpoints:
        if endpoint.namespace in (*used, chosen) or not is_system_namespace(endpoint.namespace):
            name = workload_name(pods[str(endpoint)]) or endpoint.name
            groups.setdefault((endpoint.namespace, name, str(sorted(endpoint.labels.items()))), []).append(endpoint)
    peers: list[Peer] = []
    for (namespace, name, _), endpoints in sorted(groups.items()):
        number, protocol = next(known_ports(cluster, pods[str(endpoints[0])]), (None, "TCP"))
        if any(peer.id == f"{namespace}/{name}" for peer in peers):
            name = label_of(pods[str(endpoints[0])])
        is_addon = namespace != chosen and is_system_namespace(namespace)
        peers.append(Peer(namespace, name, endpoints[0], number, protocol, len(endpoints), is_addon=is_addon))
    return peers

"""Selects the endpoint for a connection to a Service, as kube-proxy's rules do.

Source: kubernetes pkg/proxy/topology.go CategorizeEndpoints, pkg/proxy/iptables/proxier.go
"""

from collections.abc import Sequence
from hashlib import blake2b
from typing import NamedTuple

from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.networking.objects import Object, Objects, condition, slices_of

# REJECT fails immediately with "connection refused", whereas DROP causes a timeout.
FORWARDED, REJECTED, DROPPED = "forwarded", "rejected", "dropped"


class ServiceEndpoint(NamedTuple):
    """A Service endpoint and its target port."""

    address: str
    port: int
    ready: bool
    serving: bool
    terminating: bool
    node: str
    pod: tuple[str, str] | None
    """(namespace, name), where the endpoint is a pod."""
    is_stale: bool = False
    """Whether its pod has been deleted, and the proxy does not know that yet."""


class Client(NamedTuple):
    """The source of a connection and its turn, without which it gets the first backend."""

    address: str
    node: str
    """The source node or, for external traffic, the node at which it arrives."""
    in_cluster: bool = True
    turn: Turn | None = None


class Route(NamedTuple):
    """The routing result for a connection to a Service."""

    verdict: str
    """forwarded, rejected (connection refused) or dropped (timeout)."""
    reason: str
    target: ServiceEndpoint | None = None
    candidates: tuple[ServiceEndpoint, ...] = ()
    """All endpoints that might have been picked."""


def targets_of(objects: Objects, service: Object, port: Object) -> list[ServiceEndpoint]:
    """Return all endpoints for a Service port, regardless of readiness."""
    metadata = service["metadata"]
    return _targets_in(slices_of(objects, metadata["namespace"], metadata["name"]), port)


def _targets_in(slices: Sequence[Object], port: Object) -> list[ServiceEndpoint]:
    # EndpointSlice ports are matched to Service ports by name.
    name, protocol = port.get("name") or "", port.get("protocol", "TCP")
    return [
        _target(endpoint, offered["port"])
        for endpoint_slice in slices
        for offered in endpoint_slice.get("ports") or ()
        if (offered.get("name") or "") == name and offered.get("protocol", "TCP") == protocol and offered.get("port")
        for endpoint in endpoint_slice.get("endpoints") or ()
    ]


def _target(endpoint: Object, port: int) -> ServiceEndpoint:
    reference = endpoint.get("targetRef") or {}
    pod = (reference.get("namespace", ""), reference["name"]) if reference.get("kind") == "Pod" else None
    return ServiceEndpoint(
        address=endpoint["addresses"][0],
        port=port,
        ready=condition(endpoint, "ready"),
        serving=condition(endpoint, "serving"),
        terminating=condition(endpoint, "terminating"),
        node=endpoint.get("nodeName") or "",
        pod=pod,
    )


def usable(targets: Sequence[ServiceEndpoint]) -> list[ServiceEndpoint]:
    """Return the ready endpoints or, if there are none, the terminating ones that are still serving."""
    ready = [target for target in targets if target.ready]
    # The fallback is specified in KEP-1669.
    return ready or [target for target in targets if target.serving and target.terminating]


def find_port(service: Object, number: int, protocol: str = "TCP", *, node_port: bool = False) -> Object | None:
    """Return the Service port whose port (or node port) is *number*, or None."""
    # The same number may be open for TCP and for UDP.
    for port in service["spec"].get("ports") or ():
        if port.get("nodePort" if node_port else "port") == number and port.get("protocol", "TCP") == protocol:
            return port
    return None


def route(
    objects: Objects,
    service: Object,
    port: Object,
    client: Client,
    *,
    external: bool = False,
    stale: Sequence[Object] = (),
) -> Route:
    """Route a connection to *port* of *service*. *external* means via a node port, external IP or load balancer.

    Traffic from pods to an external address is routed as if sent to the cluster IP. The proxy also still uses the
    endpoints of the *stale* slices.
    """
    spec = service["spec"]
    targets = targets_of(objects, service, port)
    targets += [target._replace(is_stale=True) for target in _targets_in(stale, port)]
    everywhere = usable(targets)
    # internalTrafficPolicy applies to the cluster IP, and externalTrafficPolicy to all other addresses.
    local_only = spec.get("internalTrafficPolicy") == "Local"
    if external:
        # kube-proxy short-circuits in-cluster traffic, so it reaches all endpoints.
        local_only = spec.get("externalTrafficPolicy") == "Local" and not client.in_cluster
    # kube-proxy rejects traffic if there are no endpoints, and drops it if there are only non-local ones.
    if not everywhere:
        return Route(REJECTED, _no_endpoints_reason(targets))
    reachable = usable([target for target in targets if target.node == client.node]) if local_only else everywhere
    if not reachable:
        policy = "externalTrafficPolicy" if external else "internalTrafficPolicy"
        return Route(DROPPED, f"{policy} is Local and node {client.node or 'of the client'} has no endpoint")
    picked = _pick(service, port, reachable, client)
    if not picked.ready:
        return Route(
            FORWARDED,
            "no endpoint is ready, so a terminating endpoint that is still serving is used",
            picked,
            tuple(reachable),
        )
    return Route(FORWARDED, _selection_reason(spec, reachable), picked, tuple(reachable))


def _no_endpoints_reason(targets: Sequence[ServiceEndpoint]) -> str:
    if not targets:
        return "the Service has no endpoints for this port"
    return f"none of its {len(targets)} endpoints is ready"


def _selection_reason(spec: Object, reachable: Sequence[ServiceEndpoint]) -> str:
    if len(reachable) == 1:
        return "the only endpoint"
    if spec.get("sessionAffinity") == "ClientIP":
        return f"one of {len(reachable)}, always the same for this client (sessionAffinity: ClientIP)"
    return f"one of {len(reachable)}"


def _pick(service: Object, port: Object, targets: Sequence[ServiceEndpoint], client: Client) -> ServiceEndpoint:
    """Pick a target by rendezvous hashing, rotating across attempts unless session affinity is set.

    A client with affinity keeps its endpoint as long as that endpoint exists, regardless of changes to the others.
    """
    toward = client.turn and client.turn.toward
    if wanted := toward and next((target for target in targets if target.address == toward), None):
        return wanted
    metadata = service["metadata"]
    # NUL cannot occur in a name, so the hash key is unambiguous.
    hash_key = f"{metadata['namespace']}\0{metadata['name']}\0{port['port']}\0{client.address}"

    def weight(target: ServiceEndpoint) -> bytes:
        return blake2b(f"{hash_key}\0{target.address}\0{target.port}".encode(), digest_size=8).digest()

    ranked = sorted(targets, key=weight, reverse=True)
    if service["spec"].get("sessionAffinity") == "ClientIP":
        return ranked[0]
    return client.turn.choose(ranked) if client.turn else ranked[0]


def turns_to_workloads(objects: Objects, namespace: str, name: str) -> list[Turn]:
    """Return what directs a request to one Pod of each controller behind a Service. There is always at least one."""
    service = objects.get("services", name, namespace) or {"spec": {}}
    addresses: dict[str, str] = {}
    for port in service["spec"].get("ports") or ():
        for target in usable(targets_of(objects, service, port)):
            if pod := target.pod and objects.get("pods", target.pod[1], target.pod[0]):
                addresses.setdefault((controller_of(pod) or pod["metadata"])["uid"], target.address)
    return [Turn(toward=address) for address in addresses.values()] or [Turn()]

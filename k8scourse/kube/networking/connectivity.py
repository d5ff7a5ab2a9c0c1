"""Policy checks for connections between named endpoints, whether or not anything listens.

Services are resolved first, because policies apply to pods and their ports.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from k8scourse.kube.machinery.status import bad_request, not_found
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking import dns, service_routing
from k8scourse.kube.networking.addresses import is_address, is_loopback, key_of
from k8scourse.kube.networking.objects import Object, Objects
from k8scourse.kube.networking.policies.endpoints import Endpoint, external_endpoint
from k8scourse.kube.networking.policies.messages import describe_side
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import NO_RULE, RULE, Connection, ConnectionVerdict
from k8scourse.kube.networking.public_names import PUBLIC_ADDRESS, is_public

# A documentation address from TEST-NET-2 (RFC 5737).
OUTSIDE, OUTSIDE_ADDRESS = "outside", "198.51.100.1"
"""The name and address of an arbitrary host outside the cluster."""


@dataclass(frozen=True, slots=True)
class ConnectivityResult:
    """The policy decisions for one connection."""

    source: str
    target: str
    """The target as specified by the caller."""
    port: int
    protocol: str
    verdicts: tuple[ConnectionVerdict, ...]
    """One decision, or one per endpoint if the target is a Service."""
    obstacle: str = ""
    """Why no policy was evaluated: the Service has no such port or no endpoints."""
    unknown: Unknown | None = None
    """Why policies that an export lacks may decide otherwise. The connection is then neither allowed nor denied."""

    @property
    def is_allowed(self) -> bool:
        """Whether the connection is allowed to every endpoint."""
        return self.unknown is None and bool(self.verdicts) and all(verdict.allowed for verdict in self.verdicts)

    @property
    def is_denied(self) -> bool:
        """Whether the connection is allowed to no endpoint."""
        return self.unknown is None and not any(verdict.allowed for verdict in self.verdicts)

    @property
    def deciding_policy(self) -> Mapping[str, Any] | None:
        """The first NetworkPolicy that allows the connection, or that denies it by itself."""
        for verdict in self.verdicts:
            for side in verdict.denying_sides or verdict.sides:
                if side.reason == RULE:
                    return side.matching_rules[0].policy.source
                if side.reason == NO_RULE and len(side.policies) == 1:
                    return side.policies[0].source
        return None


def find_endpoint(objects: Objects, network: ClusterNetwork, text: str) -> Endpoint:
    """Resolve "namespace/pod", "pod" (in the default namespace), "node/name", "outside" or an IP address.

    Raises ApiError 404 if the endpoint does not exist.
    """
    if text == OUTSIDE:
        return external_endpoint(OUTSIDE_ADDRESS)
    if is_address(text):
        return network.at(text)
    home, _, name = text.rpartition("/")
    if "/" in home:
        raise bad_request(f'{text!r} is not a valid Pod reference; use "NAMESPACE/NAME"')
    found = network.find(text if home else f"default/{name}")
    if found is None and not home and is_public(text):
        return external_endpoint(PUBLIC_ADDRESS)
    if found is None:
        raise not_found("nodes" if home == "node" else "pods", name)
    return found


def check_connectivity(
    objects: Objects, network: ClusterNetwork, source: str, target: str, port: int, protocol: str = "TCP"
) -> ConnectivityResult:
    """Evaluate a new connection between endpoints named as for `find_endpoint`.

    *target* may also be "svc/namespace/name". Raises ApiError for a missing or invalid endpoint.
    """
    client = find_endpoint(objects, network, source)
    service = _service(objects, target)
    if service is None:
        destination = client if is_loopback(target) else find_endpoint(objects, network, target)
        connection = Connection(client, destination, port, protocol)
        return ConnectivityResult(
            source, target, port, protocol, (network.evaluate(connection),), unknown=network.unknown_about(connection)
        )
    if alias := service["spec"].get("externalName"):
        record = dns.resolve(objects, f"{alias.rstrip('.')}.", dns.namespace_resolver(client.namespace)).record
        if record.kind == dns.OUTSIDE or record.addresses:
            found = check_connectivity(objects, network, source, (*record.addresses, PUBLIC_ADDRESS)[0], port, protocol)
            return replace(found, target=target)
    ends, obstacle = _service_endpoints(objects, network, service, port, protocol)
    address = service["spec"].get("clusterIP") or ""
    # Some plugins match policies against the cluster IP.
    through = "" if address == "None" else address
    verdicts = tuple(network.evaluate(Connection(client, end, number, protocol, through)) for end, number in ends)
    unknown = next(filter(None, (network.unknown_about(verdict.connection) for verdict in verdicts)), None)
    return ConnectivityResult(source, target, port, protocol, verdicts, obstacle, unknown)


def _service(objects: Objects, target: str) -> Object | None:
    """Return the Service identified by name or cluster IP, or None if *target* is not a Service."""
    if is_address(target):
        services = objects.list("services")
        return next((item for item in services if target in (item["spec"].get("clusterIPs") or ())), None)
    kind, *rest = target.split("/")
    if kind != "svc":
        return None
    if len(rest) != 2:
        raise bad_request(f'{target!r} is not a valid Service reference; use "svc/NAMESPACE/NAME"')
    found = objects.get("services", rest[1], rest[0])
    if found is None:
        raise not_found("services", rest[1])
    return found


def _service_endpoints(
    objects: Objects, network: ClusterNetwork, service: Object, number: int, protocol: str
) -> tuple[list[tuple[Endpoint, int]], str]:
    """Return a Service's endpoints with their ports, and the reason if there are none."""
    port = service_routing.find_port(service, number, protocol)
    headless = service["spec"].get("clusterIP") == "None"
    if port is None and not headless:
        return [], f"Service {key_of(service)} has no port {number}/{protocol}"
    requested = [port] if port is not None else service["spec"].get("ports") or []
    targets = [target for item in requested for target in service_routing.targets_of(objects, service, item)]
    # Fall back to unready endpoints, because this checks policies and not readiness.
    chosen = service_routing.usable(targets) or targets
    if not chosen:
        return [], f"Service {key_of(service)} has no endpoints"
    # A headless Service does not translate the port. Deduplicate, because slices may repeat an address.
    ends = dict.fromkeys((target.address, number if headless else target.port) for target in chosen)
    return [(network.at(address), at) for address, at in ends], ""


def describe_connectivity(found: ConnectivityResult) -> str:
    """Explain the result, with one line per distinct decision."""
    if found.obstacle:
        return f"denied: {found.obstacle}"
    lines: list[str] = []
    for verdict in found.verdicts:
        # Show both directions if allowed, and only the denying ones otherwise.
        sides = verdict.denying_sides or verdict.sides
        explanation = "; ".join(describe_side(side, verdict.connection) for side in sides)
        lines.append(f"{'allowed' if verdict.allowed else 'denied'}: {explanation}")
    return "\n".join(dict.fromkeys(lines))

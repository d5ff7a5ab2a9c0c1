"""Chooses the port on which a connection to a Pod is evaluated, if the question names none."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.kube.component_helpers.endpoints import selects
from k8scourse.kube.images.listening import image_for
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import Connection, ConnectionVerdict

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

Port = tuple[int, str]
"""A number and a protocol."""


def known_ports(cluster: BaseCluster, pod: Object) -> Iterator[Port]:
    """Yield the ports that a Pod declares, that its programs open, that its images expose, and that Services target."""
    containers = pod["spec"]["containers"]
    for container in containers:
        yield from ((port["containerPort"], port["protocol"]) for port in container.get("ports") or ())
    for container in containers:
        yield from ((number, "TCP") for number in sorted(cluster.view.servers.ports(container) or ()))
    for container in containers:
        yield from ((number, "TCP") for number in sorted(image_for(container, cluster.view.config.images).exposed))
    for service in cluster.view.informers.list("services", pod["metadata"]["namespace"]):
        if selects(service, pod["metadata"].get("labels") or {}):
            ports = service["spec"].get("ports") or ()
            yield from ((port["targetPort"], port["protocol"]) for port in ports if isinstance(port["targetPort"], int))


def verdict_on(
    network: ClusterNetwork, source: Endpoint, target: Endpoint, port: int | None, protocol: str
) -> ConnectionVerdict:
    """Evaluate a connection on *port*. With None, use a port on which it is allowed, if there is one.

    The port of the verdict is then 0 unless it was taken from a rule.
    """
    general = network.evaluate(Connection(source, target, port or 0, protocol))
    if general.allowed or port is not None:
        return general
    verdicts = [general]
    for number in sorted(_listed_ports(general)):
        verdicts.append(network.evaluate(Connection(source, target, number, protocol)))
        if verdicts[-1].allowed:
            break
    return min(verdicts, key=lambda verdict: len(verdict.denying_sides))


def _listed_ports(verdict: ConnectionVerdict) -> set[int]:
    """Return the first port of each range in the rules that were evaluated. Any overlap begins at one of them."""
    rules = [match.rule for side in verdict.sides for match in side.findings]
    return {entry.first for rule in rules for entry in rule.ports if not entry.name}

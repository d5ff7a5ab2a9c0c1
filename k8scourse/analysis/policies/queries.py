"""Network policy queries for notebooks. None of them modifies the cluster."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from k8scourse.analysis.policies.linter import PolicyLinter, PolicyWarnings
from k8scourse.analysis.policies.matrices import ReachMatrix, reach_matrix
from k8scourse.analysis.policies.ports import known_ports
from k8scourse.kube.networking.connectivity import find_endpoint
from k8scourse.kube.networking.policies.endpoints import Endpoint

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def matrix(
    cluster: BaseCluster, *endpoints: str, port: int | None = None, protocol: str = "TCP", namespace: str | None = None
) -> ReachMatrix:
    """Compute which endpoints can connect to each other.

    Args:
        cluster: The cluster to analyze.
        *endpoints: Endpoint names, as for `connect`. Defaults to all pods.
        port: The destination port. By default, each Pod is tested on its first known port, which it declares or
            opens. For a Pod without one, any allowed port counts.
        protocol: "TCP", "UDP" or "SCTP".
        namespace: If no endpoints are specified, include only the pods in this namespace.

    Returns:
        A matrix with one row per source and one column per target.

    Raises:
        ApiError: If an endpoint does not exist.
    """
    network = cluster.view.network
    if endpoints:
        named = [(name, find_endpoint(cluster.view.informers, network, name)) for name in endpoints]
    else:
        named = [(str(end), end) for end in network.endpoints if namespace in (None, end.namespace)]
    ports = _own_ports(cluster, named, protocol) if port is None else {name: port for name, _ in named}
    caveats = cluster.view.caveats
    return replace(reach_matrix(network, named, ports, protocol), notes=tuple(caveats.of_network() if caveats else ()))


def _own_ports(cluster: BaseCluster, named: list[tuple[str, Endpoint]], protocol: str) -> dict[str, int | None]:
    """Return the first known port of each Pod. A node or an address gets the port of the Pods if they agree."""
    ports: dict[str, int | None] = {}
    for name, endpoint in named:
        if pod := endpoint.namespace and cluster.view.informers.get("pods", endpoint.name, endpoint.namespace):
            ports[name] = next((number for number, other in known_ports(cluster, pod) if other == protocol), None)
    distinct = set(ports.values())
    shared = distinct.pop() if len(distinct) == 1 else None
    return {name: ports.get(name, shared) for name, _ in named}


def lint(cluster: BaseCluster, *, namespace: str | None = None) -> PolicyWarnings:
    """Check network policies for likely mistakes, using the cluster's pods and Services.

    Args:
        cluster: The cluster to analyze.
        namespace: The namespace to check, or None for all.

    Returns:
        The warnings, falsy if there are none.
    """
    policies = [one for one in cluster.view.network.book.policies if namespace in (None, one.namespace)]
    return PolicyLinter(cluster).review(policies)

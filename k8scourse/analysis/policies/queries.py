"""Network policy queries for notebooks. None of them modifies the cluster."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8scourse.analysis.policies.linter import PolicyLinter, PolicyWarnings
from k8scourse.analysis.policies.matrices import ReachMatrix, reach_matrix
from k8scourse.kube.networking.connectivity import find_endpoint

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def matrix(
    cluster: BaseCluster, *endpoints: str, port: int = 80, protocol: str = "TCP", namespace: str | None = None
) -> ReachMatrix:
    """Compute which endpoints can connect to each other on a port.

    Args:
        cluster: The cluster to analyze.
        *endpoints: Endpoint names, as for `connect`. Defaults to all pods.
        port: The destination port.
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
    return reach_matrix(network, named, port, protocol)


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

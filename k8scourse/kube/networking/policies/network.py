"""A snapshot of a cluster's endpoints and policies that supports connectivity queries."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from operator import attrgetter
from typing import NamedTuple, Protocol

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.networking.objects import CLUSTER_POLICIES, POLICIES, Objects
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.endpoints import (
    Endpoint,
    external_endpoint,
    has_ended,
    node_endpoint,
    pod_endpoint,
)
from k8scourse.kube.networking.policies.policy_index import PolicyIndex, index_policies
from k8scourse.kube.networking.policies.rules import DIRECTIONS, EGRESS
from k8scourse.kube.networking.policies.verdict import Connection, ConnectionVerdict, evaluate_connection, is_exempt

_inputs = attrgetter("pods", "namespaces", "nodes", "policies", "behaviour", "coverage")

EndpointCache = Mapping[int, tuple[Object, Object | None, Endpoint]]
"""Caches (pod, namespace, endpoint) by `id(pod)`, which is safe because stored objects are never mutated."""


class ExportCoverage(Protocol):
    """What the export of a real cluster leaves unknown."""

    def unknown_in(self, namespace: str, *resources: str) -> Unknown | None:
        """Return why the real cluster may have more objects of *resources* in *namespace*, or None."""
        ...


class ParsedNetwork(NamedTuple):
    """The parsed endpoints and policies of a network."""

    endpoints: EndpointCache
    book: PolicyIndex


@dataclass(frozen=True, eq=False)
class ClusterNetwork:
    """An immutable set of pods, namespaces, nodes, and policies."""

    pods: Sequence[Object]
    namespaces: Sequence[Object] = ()
    nodes: Sequence[Object] = ()
    policies: Sequence[Object] = ()
    """NetworkPolicies and ClusterNetworkPolicies."""
    behaviour: PluginBehavior = field(default_factory=PluginBehavior)
    earlier: ParsedNetwork | None = field(default=None, repr=False)
    """The parse results of an earlier state, reused for unchanged objects."""
    coverage: ExportCoverage | None = field(default=None, repr=False)
    """None unless this is the copy of a real cluster."""

    @cached_property
    def read(self) -> ParsedNetwork:
        """The parse results, for reuse by a later state."""
        return ParsedNetwork(self._known, self.book)

    @cached_property
    def _known(self) -> EndpointCache:
        homes = {item["metadata"]["name"]: item for item in self.namespaces}
        known = self.earlier.endpoints if self.earlier else {}
        found: dict[int, tuple[Object, Object | None, Endpoint]] = {}
        for pod in self.pods:
            if has_ended(pod):
                continue
            home = homes.get(pod["metadata"].get("namespace") or "default")
            old = known.get(id(pod))
            same = old is not None and old[0] is pod and old[1] is home
            found[id(pod)] = old if old is not None and same else (pod, home, pod_endpoint(pod, home))
        return found

    @cached_property
    def endpoints(self) -> list[Endpoint]:
        """The endpoints of all non-terminal pods, in order."""
        return [end for _, _, end in self._known.values()]

    @cached_property
    def book(self) -> PolicyIndex:
        """The parsed policies."""
        return index_policies(self.policies, self.earlier.book if self.earlier else None)

    @cached_property
    def _by_name(self) -> dict[str, Endpoint]:
        nodes = [node_endpoint(node) for node in self.nodes]
        return {str(end): end for end in (*nodes, *self.endpoints)}

    @cached_property
    def _by_address(self) -> dict[str, Endpoint]:
        """Maps addresses to endpoints. The address of a hostNetwork pod maps to its node."""
        nodes = [end for end in self._by_name.values() if end.kind == "node"]
        pods = [end for end in self.endpoints if not end.host_network]
        return {address: end for end in (*pods, *nodes) for address in end.addresses}

    def find(self, text: str) -> Endpoint | None:
        """Return the endpoint named ``namespace/pod`` or ``node/name``, or None."""
        found = self._by_name.get(text)
        if found is None and "/" in text:
            for pod in self.pods:
                if has_ended(pod) and f"{pod['metadata'].get('namespace')}/{pod['metadata']['name']}" == text:
                    address = (pod.get("status") or {}).get("podIP")
                    return self.at(address) if address else None
        return found

    def at(self, address: str) -> Endpoint:
        """Return the pod, node, or external endpoint at *address*."""
        return self._by_address.get(address) or external_endpoint(address)

    def evaluate(self, connection: Connection) -> ConnectionVerdict:
        """Evaluate a connection and return the decision with the rules behind it."""
        return evaluate_connection(connection, self.book, self.behaviour)

    def unknown_about(self, connection: Connection, directions: Sequence[str] = DIRECTIONS) -> Unknown | None:
        """Return why policies that were not exported may decide about a connection in *directions*, or None.

        A further policy can isolate a Pod, and it can also allow what the others deny.
        """
        if self.coverage is None:
            return None
        unknown = None
        decided = []
        for direction in directions:
            pod = connection.source if direction == EGRESS else connection.destination
            missing = self.coverage.unknown_in(pod.namespace, POLICIES)
            if missing is None or is_exempt(connection, self.book, self.behaviour, direction):
                decided.append(direction)
            else:
                unknown = unknown or missing
        if unknown is None or not decided:
            return unknown
        is_denied = any(side.direction in decided for side in self.evaluate(connection).denying_sides)
        return None if is_denied else unknown


def network_of(
    objects: Objects,
    behaviour: PluginBehavior | None = None,
    before: ClusterNetwork | None = None,
    coverage: ExportCoverage | None = None,
) -> ClusterNetwork:
    """Build the network from a cluster's *objects*, reusing the parse results of *before*."""
    network = ClusterNetwork(
        pods=objects.list("pods"),
        namespaces=objects.list("namespaces"),
        nodes=objects.list("nodes"),
        policies=[*objects.list(POLICIES), *objects.list(CLUSTER_POLICIES)],
        behaviour=behaviour or PluginBehavior(),
        earlier=before.read if before else None,
        coverage=coverage,
    )
    # Most writes are to other objects, and *before* has already built its indexes.
    return before if before and _inputs(before) == _inputs(network) else network

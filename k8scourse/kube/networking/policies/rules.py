"""The parsed form of network policies: ports, peers, and rules for each direction.

NetworkPolicies and ClusterNetworkPolicies have one form here. Sources: kubernetes staging/src/k8s.io/api/networking/v1/
types.go; kubernetes-sigs/network-policy-api apis/v1alpha2/clusternetworkpolicy_types.go.
"""

import ipaddress
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.labels import EVERYTHING, Selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.endpoints import Endpoint

INGRESS, EGRESS = "ingress", "egress"
DIRECTIONS = (EGRESS, INGRESS)
"""In evaluation order."""
PEERS = {INGRESS: "from", EGRESS: "to"}
ACCEPT, DENY, PASS = "Accept", "Deny", "Pass"
ADMIN, NAMESPACED, BASELINE = "Admin", "NetworkPolicy", "Baseline"
"""The tiers, in evaluation order."""
CLUSTER_KIND = "ClusterNetworkPolicy"
PROTOCOLS = ("TCP", "UDP", "SCTP")
LAST_PORT = 65535


@lru_cache(maxsize=65536)
def network(text: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    """Parse a CIDR range, ignoring host bits."""
    return ipaddress.ip_network(text, strict=False)


@lru_cache(maxsize=65536)
def _address(text: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address:
    return ipaddress.ip_address(text)


def is_within(address: str, cidr: str) -> bool:
    """Return whether *address* is in *cidr*. An empty address is not in any range."""
    return bool(address) and _address(address) in network(cidr)


class Ports(NamedTuple):
    """One entry of a rule's ports."""

    path: Path
    protocol: str
    """Empty: any (a named port of a ClusterNetworkPolicy)."""
    first: int = 1
    last: int = LAST_PORT
    name: str = ""
    """A named port, which is resolved against the destination's containers."""

    def match(self, destination: Endpoint, number: int, protocol: str) -> bool:
        """Return whether this entry matches port *number* on *destination*."""
        if self.name:
            return self.protocol in ("", protocol) and (self.name, protocol, number) in destination.ports
        return self.protocol == protocol and self.first <= number <= self.last


class Pods(NamedTuple):
    """Selects pods by pod and namespace labels."""

    path: Path
    namespace: str = ""
    """The only namespace to match. If empty, the namespace selector applies."""
    namespaces: Selector = EVERYTHING
    pods: Selector = EVERYTHING
    namespaces_at: Path = ()
    """The field path of the namespace selector."""
    pods_at: Path = ()

    def match(self, endpoint: Endpoint) -> bool:
        """Return whether a pod matches. *endpoint* must be selectable by policies."""
        if self.namespace and self.namespace != endpoint.namespace:
            return False
        return self.pods.matches(endpoint.labels) and self.namespaces.matches(endpoint.namespace_labels)


class Block(NamedTuple):
    """An ipBlock: a CIDR range with optional exceptions."""

    path: Path
    cidr: str
    excluded: tuple[str, ...] = ()

    def match(self, address: str) -> bool:
        """Return whether *address* is in the block."""
        return is_within(address, self.cidr) and not any(is_within(address, part) for part in self.excluded)


Peer = Pods | Block


class Rule(NamedTuple):
    """A rule's ports and peers, and the action for a connection that matches both."""

    path: Path
    ports: tuple[Ports, ...]
    """Empty: every port of every protocol."""
    peers: tuple[Peer, ...]
    """Empty matches all peers, including external addresses."""
    action: str = ACCEPT
    name: str = ""


class MatchedAttributes(NamedTuple):
    """The attributes that policies match on. Endpoints that agree on all of them are equivalent."""

    labels: frozenset[str] = frozenset()
    """Keys of pod labels."""
    port_names: frozenset[str] = frozenset()
    ranges: frozenset[str] = frozenset()
    """The CIDR ranges, including exceptions."""


def merge_matched_attributes(interests: Iterable[MatchedAttributes]) -> MatchedAttributes:
    """Return the union of the attribute sets."""
    found = list(interests)
    none: frozenset[str] = frozenset()
    return MatchedAttributes(
        none.union(*(one.labels for one in found)),
        none.union(*(one.port_names for one in found)),
        none.union(*(one.ranges for one in found)),
    )


@dataclass(frozen=True, slots=True, eq=False)
class Policy:
    """A parsed policy. Its rules are None for a direction that it does not apply to."""

    source: Object
    """The object as it is stored."""
    subject: Pods
    rules: Mapping[str, tuple[Rule, ...] | None]
    interest: MatchedAttributes
    tier: str = NAMESPACED
    priority: int = 0

    @property
    def kind(self) -> str:
        """NetworkPolicy or ClusterNetworkPolicy."""
        return self.source["kind"]

    @property
    def name(self) -> str:
        """The policy's name."""
        return self.source["metadata"]["name"]

    @property
    def namespace(self) -> str:
        """The policy's namespace, or "" if it is cluster-scoped."""
        return self.subject.namespace

    def __str__(self) -> str:
        place = f"{self.namespace}/" if self.namespace else ""
        return f"{self.kind} {place}{self.name}"

    def __repr__(self) -> str:
        return f"<{self}>"

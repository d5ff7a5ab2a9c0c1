"""Exact comparison of two sets of NetworkPolicies over all peers, ports and protocols.

The comparison covers the existing Pods, every Pod and namespace that could be created, and every IPv4 address outside
the cluster, and optionally IPv6. One representative stands for all the endpoints that no policy can distinguish.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network
from itertools import pairwise

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.labels import Requirement, Selector
from k8scourse.kube.machinery.selector_syntax import EXISTS, NOT_IN
from k8scourse.kube.networking.policies.classes import AddressPartition, EquivalenceClasses
from k8scourse.kube.networking.policies.endpoints import POD, Endpoint, Labels, external_endpoint
from k8scourse.kube.networking.policies.grants import Pair, RuleCompiler
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.policy_index import PolicyIndex
from k8scourse.kube.networking.policies.ports import partition_ports
from k8scourse.kube.networking.policies.rules import (
    DIRECTIONS,
    EGRESS,
    LAST_PORT,
    PROTOCOLS,
    Pods,
    Policy,
    merge_matched_attributes,
)
from k8scourse.kube.networking.policies.verdict import Connection

MAX_ENDPOINTS = 4000
"""The maximum number of representatives, which can grow exponentially with the number of label keys."""

MAX_PORT_RANGES = 100
"""The maximum number of port ranges that the policies may distinguish for one protocol."""

POD_NETWORK = IPv4Network("10.244.0.0/16")
POD_NETWORK_V6 = IPv6Network("fd00:10:244::/56")
NAME_LABEL = "kubernetes.io/metadata.name"
NEW_NAMESPACE = "new namespace"
"""The prefix of the names of namespaces that do not exist yet. No real name can contain a space."""

ANOTHER_POD = "another Pod"
"""The name of a destination that does not exist and could otherwise be mistaken for the source."""

OTHER_VALUE = "something-else"
"""A label value that no selector mentions."""

_NOT_PUBLIC = tuple(
    map(IPv4Network, ("0.0.0.0/8", "10.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16"))
)
_EXAMPLE_ADDRESS = int(IPv4Address("203.0.113.7"))


class TooComplexError(K8sCourseError):
    """The policies distinguish too many kinds of endpoints or ports to compare."""


class PolicyComparison:
    """Finds connections that one set of policies allows and another denies.

    Representatives of Pods that do not exist have an empty name or `ANOTHER_POD`. Raises TooComplexError.
    """

    def __init__(self, network: ClusterNetwork, books: Sequence[PolicyIndex], *, with_ipv6: bool = False) -> None:
        """Prepare to compare any two of *books* on the Pods and namespaces of *network*.

        *with_ipv6* adds IPv6 addresses and Pods if a policy mentions an IPv6 range.
        """
        policies = [policy for book in books for policy in book.policies]
        self._behavior, self._all_policies = network.behaviour, PolicyIndex(tuple(policies))
        self._endpoints = list(_representatives(network, policies, with_ipv6))
        interest = merge_matched_attributes(policy.interest for policy in policies)
        self._classes = EquivalenceClasses(self._endpoints, interest, self._behavior)

    def first_extra(
        self,
        book: PolicyIndex,
        bound: PolicyIndex,
        directions: Sequence[str] = DIRECTIONS,
        *,
        ignores: Callable[[Connection], bool] = lambda _: False,
    ) -> Connection | None:
        """Return a connection that *book* allows and *bound* denies, preferring existing Pods, or None.

        Only the rules for *directions* are considered. It *ignores* only connections of Pods that do not exist.
        """
        hypothetical: Connection | None = None
        for protocol in PROTOCOLS:
            ranges = partition_ports(self._all_policies, self._endpoints, protocol)
            if len(ranges) > MAX_PORT_RANGES:
                raise TooComplexError(f"the policies distinguish more than {MAX_PORT_RANGES} port ranges")
            for first, last in ranges:
                port = 80 if first <= 80 <= last else first
                compiler = RuleCompiler(self._classes, port, protocol, self._behavior)
                sides = [[self._allowed(compiler, one, side) for side in directions] for one in (book, bound)]
                for source, destination in self._extra_pairs(*sides):
                    if source.name and destination.name and source is not destination:
                        return Connection(source, destination, port, protocol)
                    # A Pod can always connect to itself, so the example needs a second one.
                    if source.is_same(destination):
                        destination = replace(destination, name=ANOTHER_POD)
                    if hypothetical is None and not ignores(extra := Connection(source, destination, port, protocol)):
                        hypothetical = extra
        return hypothetical

    def _allowed(self, compiler: RuleCompiler, book: PolicyIndex, direction: str) -> list[Pair]:
        """Return the (sources, destinations) that one direction allows, including those that it does not isolate."""
        pairs: list[Pair] = []
        unisolated = everything = self._classes.all
        for grant in compiler.grants(book, direction):
            pairs += grant.pairs
            unisolated &= ~grant.isolated
        return [*pairs, (unisolated, everything) if direction == EGRESS else (everything, unisolated)]

    def _extra_pairs(self, sides: list[list[Pair]], bounds: list[list[Pair]]) -> Iterator[tuple[Endpoint, Endpoint]]:
        """Yield one offending pair for each group of sources that all rules treat alike."""
        groups = [self._classes.all]
        for sources in dict.fromkeys(sources for pairs in (*sides, *bounds) for sources, _ in pairs):
            groups = [part for group in groups for part in (group & sources, group & ~sources) if part]
        for group in sorted(groups, key=lambda mask: mask & -mask):
            if extra := _destinations(sides, group) & ~_destinations(bounds, group):
                sources = self._members(group)
                destinations = self._members(extra)
                # If the first destination is also a source, another existing Pod makes the clearer example.
                source = next((end for end in sources if end.name and end is not destinations[0]), sources[0])
                yield source, next((end for end in destinations if end is not source), source)

    def _members(self, mask: int) -> list[Endpoint]:
        return [end for end, number in self._classes.number_of.items() if mask >> number & 1]


def excess_connection(
    network: ClusterNetwork, permitted: PolicyIndex, directions: Sequence[str] = DIRECTIONS, *, with_ipv6: bool = False
) -> Connection | None:
    """Return a connection that the network's policies allow and *permitted* denies, or None. Raises TooComplexError."""
    comparison = PolicyComparison(network, [network.book, permitted], with_ipv6=with_ipv6)
    return comparison.first_extra(network.book, permitted, directions)


def is_public(address: IPv4Address) -> bool:
    """Return whether an address is on the internet. Those for documentation count, because lessons use them."""
    return not any(address in block for block in _NOT_PUBLIC)


def outside_connections(network: ClusterNetwork, source: Endpoint) -> Iterator[Connection]:
    """Yield a connection for each public IPv4 range, protocol and port range that the policies can tell apart."""
    interest = merge_matched_attributes(policy.interest for policy in network.book.policies)
    for address in _addresses([*interest.ranges, *map(str, _NOT_PUBLIC)]):
        if not is_public(address):
            continue
        for protocol in PROTOCOLS:
            for first, _ in partition_ports(network.book, (), protocol):
                yield Connection(source, external_endpoint(str(address)), first, protocol)


def _destinations(sides: list[list[Pair]], group: int) -> int:
    """Return the classes that all directions allow *group* to reach."""
    found = -1
    for pairs in sides:
        allowed = 0
        for sources, destinations in pairs:
            if sources & group:
                allowed |= destinations
        found &= allowed
    return found


def _representatives(network: ClusterNetwork, policies: Sequence[Policy], with_ipv6: bool) -> Iterator[Endpoint]:
    """Yield the existing Pods, then external addresses, then the Pods that could be created."""
    interest = merge_matched_attributes(policy.interest for policy in policies)
    existing = [end for end in network.endpoints if end.addresses and not end.host_network]
    addresses = [*_addresses(interest.ranges), *(_ipv6_addresses(interest.ranges) if with_ipv6 else ())]
    pod_addresses = [str(address) for address in addresses if address in POD_NETWORK or address in POD_NETWORK_V6]
    yield from existing
    yield from (external_endpoint(str(address)) for address in addresses if str(address) not in pod_addresses)

    ports = {port for end in existing for port in end.ports}
    undeclared = sorted(interest.port_names - {name for name, _, _ in ports})
    named_ports = frozenset(ports | {(name, protocol, LAST_PORT) for name in undeclared for protocol in PROTOCOLS})
    count = len(addresses)
    for namespace, namespace_labels, labels in _possible_pods(network, policies):
        count += len(pod_addresses)
        _check_count(count)
        for address in pod_addresses:
            yield Endpoint(POD, "", namespace, (address,), labels, namespace_labels, ports=named_ports)


def _possible_pods(network: ClusterNetwork, policies: Sequence[Policy]) -> Iterator[tuple[str, Labels, Labels]]:
    """Yield a namespace, its labels and a Pod's labels, for each kind of Pod that the policies can tell apart."""
    selections = [selection for policy in policies for selection in _selections(policy)]
    for namespace, namespace_labels in _namespaces(network, selections):
        selectors = (
            one.pods
            for one in selections
            if one.namespace in ("", namespace) and one.namespaces.matches(namespace_labels)
        )
        for labels in _label_sets(selectors):
            yield namespace, namespace_labels, labels


def _check_count(count: int) -> None:
    if count > MAX_ENDPOINTS:
        raise TooComplexError(f"the policies distinguish more than {MAX_ENDPOINTS} kinds of endpoints")


def _selections(policy: Policy) -> Iterator[Pods]:
    yield policy.subject
    for rules in policy.rules.values():
        yield from (peer for rule in rules or () for peer in rule.peers if isinstance(peer, Pods))


def _addresses(ranges: Iterable[str]) -> list[IPv4Address]:
    """Return one address for each interval between the boundaries of *ranges* and the Pod network."""
    cuts = AddressPartition([*ranges, str(POD_NETWORK), "0.0.0.0/0"], 4).cuts
    intervals = sorted(pairwise(cuts), key=lambda span: not span[0] <= _EXAMPLE_ADDRESS < span[1])
    return [
        IPv4Address(_EXAMPLE_ADDRESS if first <= _EXAMPLE_ADDRESS < end else min(first + 1, end - 1))
        for first, end in intervals
    ]


def _ipv6_addresses(ranges: Iterable[str]) -> list[IPv6Address]:
    """Return one address for each interval of IPv6, or none if *ranges* has no IPv6 range."""
    if not (own := [cidr for cidr in ranges if ":" in cidr]):
        return []
    cuts = AddressPartition([*own, str(POD_NETWORK_V6), "2001:db8::/32", "::/0"], 6).cuts
    addresses = [IPv6Address(min(first + 1, end - 1)) for first, end in pairwise(cuts)]
    return sorted(addresses, key=lambda address: not str(address).startswith("2001:db8"))


def _namespaces(network: ClusterNetwork, selections: Sequence[Pods]) -> Iterator[tuple[str, Labels]]:
    """Yield the names and labels of the existing namespaces and of those that could be created."""
    existing = {item["metadata"]["name"]: item["metadata"].get("labels") or {} for item in network.namespaces}
    yield from existing.items()
    # Every namespace has the name label, and a new one cannot reuse a name.
    is_new = (Requirement(NAME_LABEL, EXISTS), Requirement(NAME_LABEL, NOT_IN, existing))
    for index, labels in enumerate(_label_sets((one.namespaces for one in selections), is_new)):
        yield f"{NEW_NAMESPACE} {index}", labels


def _label_sets(selectors: Iterable[Selector], constraints: Sequence[Requirement] = ()) -> list[Labels]:
    """Return one set of labels that meets *constraints* for each combination of *selectors* that can match together."""
    by_key: dict[str, list[tuple[int, Requirement]]] = {constraint.key: [] for constraint in constraints}
    for index, selector in enumerate(dict.fromkeys(selectors)):
        for requirement in selector.requirements:
            by_key.setdefault(requirement.key, []).append((1 << index, requirement))
    # Each set of labels is keyed by the selectors that reject it.
    found: dict[int, Labels] = {0: {}}
    for key, requirements in by_key.items():
        values = dict.fromkeys(value for _, one in requirements for value in one.values)
        other = OTHER_VALUE
        while other in values or any(other in constraint.values for constraint in constraints):
            other += "x"
        choices: dict[int, Labels] = {}
        for label in ({}, *({key: value} for value in (other, *values))):
            if all(constraint.matches(label) for constraint in constraints if constraint.key == key):
                choices.setdefault(sum({bit for bit, one in requirements if not one.matches(label)}), label)
        combined: dict[int, Labels] = {}
        for rejecting, labels in found.items():
            for more, label in choices.items():
                combined.setdefault(rejecting | more, {**labels, **label})
            _check_count(len(combined))
        found = combined
    return list(found.values())

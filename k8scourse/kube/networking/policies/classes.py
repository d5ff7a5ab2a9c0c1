"""Groups endpoints into equivalence classes that no policy can distinguish. Sets of classes are bitmasks.

Policies match on a few labels, so 10,000 pods typically form a few hundred classes, and a selector becomes a few
bitwise operations. The approach follows Kano (Li et al., 2020), which uses one bit per container.
"""

from bisect import bisect_right
from collections.abc import Hashable, Iterable, Sequence
from functools import lru_cache
from ipaddress import ip_address

from k8scourse.kube.machinery.labels import EVERYTHING, Selector
from k8scourse.kube.machinery.selector_syntax import DOES_NOT_EXIST, EXISTS, NOT_EQUALS, NOT_IN
from k8scourse.kube.networking.policies.behavior import PluginBehavior
from k8scourse.kube.networking.policies.endpoints import Endpoint, Labels
from k8scourse.kube.networking.policies.rules import Block, MatchedAttributes, Pods, Ports, network

FAMILIES = (4, 6)


class AddressPartition:
    """The address space of one IP family, partitioned at the boundaries of the given CIDR ranges."""

    def __init__(self, ranges: Iterable[str], family: int) -> None:
        networks = [found for found in map(network, ranges) if found.version == family]
        starts = {int(found.network_address) for found in networks}
        ends = {int(found.broadcast_address) + 1 for found in networks}
        self.cuts: Sequence[int] = sorted(starts | ends)

    def part_of(self, address: str) -> int:
        """Return the index of the interval that contains *address*."""
        return bisect_right(self.cuts, _number(address))

    def parts_in(self, cidr: str) -> range:
        """Return the indexes of the intervals that make up *cidr*."""
        found = network(cidr)
        return range(
            bisect_right(self.cuts, int(found.network_address)),
            bisect_right(self.cuts, int(found.broadcast_address)) + 1,
        )


@lru_cache(maxsize=65536)
def _number(address: str) -> int:
    return int(ip_address(address))


class EquivalenceClasses:
    """The equivalence classes of a set of endpoints."""

    def __init__(self, endpoints: Iterable[Endpoint], interest: MatchedAttributes, behaviour: PluginBehavior) -> None:
        """Classify the endpoints by the attributes in *interest*."""
        self.interest = interest
        self._behaviour = behaviour
        self._keys = sorted(interest.labels)
        self._lines = {family: AddressPartition(interest.ranges, family) for family in FAMILIES}
        self._numbers: dict[Hashable, int] = {}
        self._index: dict[Hashable, int] = {}
        self.pods = 0
        """The classes that selectors can match."""
        self.number_of: dict[Endpoint, int] = {}
        """The class number of each endpoint."""
        self.namespace_labels: dict[str, Labels] = {}
        """The labels of each namespace that has endpoints."""
        self._add(endpoints)

    @property
    def count(self) -> int:
        """The number of classes."""
        return len(self._numbers)

    @property
    def all(self) -> int:
        """The set of all classes."""
        return (1 << self.count) - 1

    def _add(self, endpoints: Iterable[Endpoint]) -> None:
        for end in endpoints:
            self.namespace_labels[end.namespace] = end.namespace_labels
            key = self._key(end)
            number = self._numbers.get(key)
            if number is None:
                number = self._numbers[key] = len(self._numbers)
                self._index_class(end, 1 << number)
            self.number_of[end] = number

    def _key(self, end: Endpoint) -> Hashable:
        """Return all attributes of an endpoint that a policy can match on."""
        places = self._address_intervals(end) if self.interest.ranges else ()
        if not end.is_selectable(self._behaviour):
            return places
        labels = end.labels.get
        ports = frozenset(port for port in end.ports if port[0] in self.interest.port_names) if end.ports else end.ports
        return end.namespace, tuple([labels(key) for key in self._keys]), ports, places

    def _address_intervals(self, end: Endpoint) -> tuple[tuple[int, int], ...]:
        """Return (family, interval) for an endpoint's addresses, starting with the primary address."""
        found: dict[int, int] = {}
        for address in end.addresses:
            family = 6 if ":" in address else 4
            found.setdefault(family, self._lines[family].part_of(address))
        return tuple(found.items())

    def _index_class(self, end: Endpoint, bit: int) -> None:
        """Add a new class to the index under each of its attributes."""
        entries: list[Hashable] = []
        for place, (family, part) in enumerate(self._address_intervals(end) if self.interest.ranges else ()):
            entries.append(("source", family, part))
            if not place:
                entries += [("destination", family, part), ("destination family", family)]
        if end.is_selectable(self._behaviour):
            self.pods |= bit
            entries.append(("namespace", end.namespace))
            entries += [("label", key, end.labels[key]) for key in self._keys if key in end.labels]
            entries += [("label", key) for key in self._keys if key in end.labels]
            entries += [("port", *port) for port in end.ports if port[0] in self.interest.port_names]
        index = self._index
        for entry in entries:
            index[entry] = index.get(entry, 0) | bit

    def of_namespace(self, name: str) -> int:
        """Return the classes in a namespace."""
        return self._index.get(("namespace", name), 0)

    def matching_labels(self, selector: Selector) -> int:
        """Return the classes whose pod labels match *selector*."""
        found, index = self.pods, self._index
        for requirement in selector.requirements:
            key, operator = requirement.key, requirement.operator
            if operator in (EXISTS, DOES_NOT_EXIST):
                fitting = index.get(("label", key), 0)
            else:
                fitting = 0
                for value in requirement.values:
                    fitting |= index.get(("label", key, value), 0)
            found &= ~fitting if operator in (DOES_NOT_EXIST, NOT_IN, NOT_EQUALS) else fitting
        return found

    def listening(self, entries: Sequence[Ports], port: int, protocol: str) -> int:
        """Return the destination classes for which one of a rule's port *entries* matches this port."""
        if not entries:
            return -1
        found = 0
        for entry in entries:
            if entry.name:
                if entry.protocol in ("", protocol):
                    found |= self._index.get(("port", entry.name, protocol, port), 0)
            elif entry.protocol == protocol and entry.first <= port <= entry.last:
                return -1
        return found

    def in_block(self, block: Block, role: str) -> int:
        """Return the classes with an address in *block*. *role* is "source" or "destination"."""
        family = network(block.cidr).version
        line = self._lines[family]
        parts = set(line.parts_in(block.cidr)).difference(*(line.parts_in(part) for part in block.excluded))
        found = 0
        for part in sorted(parts):
            found |= self._index.get((role, family, part), 0)
        return found

    def listening_in(self, family: int) -> int:
        """Return the classes whose primary address is in this IP family."""
        return self._index.get(("destination family", family), 0)


class SelectorResolver:
    """Resolves pod and namespace selectors to sets of classes."""

    def __init__(self, classes: EquivalenceClasses) -> None:
        self._classes = classes
        self._found: dict[Selector, int] = {}

    def of(self, pods: Pods) -> int:
        """Return the classes that *pods* selects."""
        found = self._classes.matching_labels(pods.pods)
        if pods.namespace:
            return found & self._classes.of_namespace(pods.namespace)
        return found if pods.namespaces == EVERYTHING else found & self._in_namespaces(pods.namespaces)

    def _in_namespaces(self, selector: Selector) -> int:
        if selector not in self._found:
            found = 0
            for name, labels in self._classes.namespace_labels.items():
                if selector.matches(labels):
                    found |= self._classes.of_namespace(name)
            self._found[selector] = found
        return self._found[selector]

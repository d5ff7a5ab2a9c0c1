"""Indexes for questions about a whole network, which must not look at every Pod for every policy."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Sequence
from ipaddress import ip_address
from operator import itemgetter

from k8scourse.kube.machinery.labels import Selector
from k8scourse.kube.networking.policies.endpoints import Endpoint, Labels
from k8scourse.kube.networking.policies.policy_index import Label, required_labels
from k8scourse.kube.networking.policies.rules import Block, Pods, network


class _LabelIndex:
    """Finds the positions of the label sets that a selector matches."""

    def __init__(self, label_sets: Sequence[Labels]) -> None:
        self._label_sets = label_sets
        self._positions: dict[Label, list[int]] = defaultdict(list)
        for position, labels in enumerate(label_sets):
            for label in labels.items():
                self._positions[label].append(position)

    def candidates(self, selector: Selector) -> Sequence[int]:
        """Return the positions that meet the selector's rarest requirement. One may be repeated."""
        choices = [[self._positions.get(label, ()) for label in labels] for labels in required_labels(selector)]
        if not choices:
            return range(len(self._label_sets))
        rarest = min(choices, key=lambda lists: sum(map(len, lists)))
        return [position for positions in rarest for position in positions]


class PodLookup:
    """Finds the Pods that a subject or a peer selects, and does so once for equal selectors."""

    def __init__(self, pods: Iterable[Endpoint]) -> None:
        self._pods = list(pods)
        self._by_labels = _LabelIndex([pod.labels for pod in self._pods])
        self._by_namespace_labels = _LabelIndex([pod.namespace_labels for pod in self._pods])
        self._by_namespace: dict[str, list[int]] = defaultdict(list)
        for position, pod in enumerate(self._pods):
            self._by_namespace[pod.namespace].append(position)
        self._known: dict[object, list[Endpoint]] = {}

    def matching(self, peer: Pods) -> list[Endpoint]:
        """Return the Pods in their original order. Do not change the list."""
        key = selection_key(peer)
        if key not in self._known:
            if peer.namespace:
                in_namespaces = self._by_namespace.get(peer.namespace, ())
            else:
                in_namespaces = self._by_namespace_labels.candidates(peer.namespaces)
            positions = min(in_namespaces, self._by_labels.candidates(peer.pods), key=len)
            candidates = [self._pods[position] for position in sorted(set(positions))]
            self._known[key] = [pod for pod in candidates if peer.match(pod)]
        return self._known[key]


def selection_key(peer: Pods) -> object:
    """Return a value that is equal for peers with the same selectors, wherever they are written."""
    return peer.namespace, peer.namespaces, peer.pods


class AddressLookup[Owner]:
    """Finds the owners of the addresses in an ipBlock."""

    def __init__(self, owners: Iterable[tuple[str, Owner]]) -> None:
        self._owners = list(owners)
        parsed = [ip_address(address) for address, _ in self._owners]
        self._sorted = sorted(((address.version, int(address)), position) for position, address in enumerate(parsed))

    def within(self, block: Block) -> list[Owner]:
        """Return the owners in their original order."""
        cidr = network(block.cidr)
        first = bisect_left(self._sorted, (cidr.version, int(cidr.network_address)), key=itemgetter(0))
        end = bisect_right(self._sorted, (cidr.version, int(cidr.broadcast_address)), key=itemgetter(0))
        candidates = [self._owners[position] for position in sorted(map(itemgetter(1), self._sorted[first:end]))]
        return [owner for address, owner in candidates if block.match(address)]

"""Pod IP allocation from the node's pod CIDR. hostNetwork pods use the node's IP."""

from collections.abc import Container, Iterator
from functools import lru_cache
from ipaddress import IPv4Network, IPv6Network, ip_network

from k8scourse.kube.machinery.objects import Object

_FIRST_OFFSET = 2
"""The node's bridge has the first address, so pods start at .2."""


class PodAddresses:
    """Allocates the addresses of each node's pod CIDR in turn, and skips those in use.

    Source: containernetworking/plugins plugins/ipam/host-local/backend/allocator/allocator.go Get
    """

    def __init__(self) -> None:
        self._last: dict[str, int] = {}
        """The last allocated offset for each node, or for the shared range."""
        self._shared = ""
        self._taken: frozenset[str] = frozenset()

    def copy_state(self, source: PodAddresses) -> None:
        """Copy the allocation state from *source*."""
        self._last = source._last.copy()
        self.share(source._shared, source._taken)

    def share(self, cidr: str, taken: frozenset[str]) -> None:
        """Let the nodes without a podCIDR share *cidr*, and never allocate the addresses that are *taken*."""
        self._shared = cidr
        self._taken = taken

    def address_for(self, pod: Object, node: Object, in_use: Container[str]) -> str:
        """Allocate an address for a new pod on *node*, whose other pods have the addresses *in_use*."""
        if pod["spec"].get("hostNetwork"):
            return host_ip(node)
        own = node["spec"].get("podCIDR")
        name = node["metadata"]["name"] if own or not self._shared else self._shared
        network = _network(own or self._shared or "10.244.0.0/24")
        count = max(network.num_addresses - _FIRST_OFFSET - 1, 1)  # The last address is for broadcasts.
        start = self._last[name] + 1 if name in self._last else _FIRST_OFFSET
        free = (offset for offset in _in_turn(start, count) if self._is_free(str(network[offset]), in_use))
        offset = self._last[name] = next(free, _FIRST_OFFSET)
        return str(network[offset])

    def _is_free(self, address: str, in_use: Container[str]) -> bool:
        return address not in in_use and address not in self._taken


def _in_turn(start: int, count: int) -> Iterator[int]:
    """Yield each of the *count* offsets once, beginning at *start*."""
    for step in range(count):
        yield _FIRST_OFFSET + (start + step - _FIRST_OFFSET) % count


@lru_cache(maxsize=4096)
def _network(text: str) -> IPv4Network | IPv6Network:
    return ip_network(text)


def host_ip(node: Object | None) -> str:
    """Return the node's InternalIP, or ""."""
    addresses = ((node or {}).get("status") or {}).get("addresses") or ()
    return next((item["address"] for item in addresses if item["type"] == "InternalIP"), "")

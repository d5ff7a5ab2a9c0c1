"""Allocation of cluster IPs and node ports to Services.

Allocations are derived from the stored Services, so rejected writes, dry runs and deleted Services reserve nothing.
Kubernetes picks at random; the simulator derives the choice from the seed, the Service name and a counter.

Sources: kubernetes pkg/registry/core/service/{ipallocator,portallocator}
"""

from collections.abc import Callable, Iterable
from ipaddress import IPv4Address, ip_address, ip_network

from k8scourse.errors import K8sCourseError
from k8scourse.kube.component_helpers.services import SERVICE_RANGE
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.names import NameGenerator

Key = tuple[str, str]

# The range that kind uses. kubeadm defaults to the larger 10.96.0.0/12.
SERVICE_NETWORK = ip_network(SERVICE_RANGE)
FIRST_PORT, LAST_PORT = 30000, 32767
"""--service-cluster-ip-range and --service-node-port-range."""
STATIC_ADDRESSES, STATIC_PORTS = 256, 86
"""The size of the static band at the start of each range, used only when the rest is full (calculateRangeOffset)."""

FULL = "range is full"
IP_ALLOCATED = "provided IP is already allocated"
PORT_ALLOCATED = "provided port is already allocated"
PORT_OUT_OF_RANGE = f"provided port is not in the valid range. The range of valid ports is {FIRST_PORT}-{LAST_PORT}"
IP_OUT_OF_RANGE = "the provided network does not match the current range"
IPV4 = "IPv4"


class AllocationError(K8sCourseError):
    """A cluster IP or node port cannot be allocated."""


class ServiceAddresses:
    """A storage listener that tracks the cluster IPs and node ports in use."""

    __slots__ = ("_held", "_ips", "_ports")

    def __init__(self, services: Iterable[Object]) -> None:
        self._held: dict[Key, tuple[frozenset[str], frozenset[int]]] = {}
        self._ips: set[str] = set()
        self._ports: set[int] = set()
        for service in services:
            self.changed("services", None, service)

    def changed(self, group_resource: str, old: Object | None, new: Object | None) -> None:
        """Update the allocations after a write (apiserver.storage.Listener)."""
        service = new if new is not None else old
        if group_resource != "services" or service is None:
            return
        key = (service["metadata"].get("namespace", ""), service["metadata"]["name"])
        # Release the old values first, because an update can change both IPs and ports.
        ips, ports = self._held.pop(key, (frozenset(), frozenset()))
        self._ips -= ips
        self._ports -= ports
        if new is not None:
            ips, ports = allocated_ips(new["spec"]), allocated_ports(new["spec"])
            self._held[key] = ips, ports
            self._ips |= ips
            self._ports |= ports

    def has_ip(self, address: str) -> bool:
        """Whether a stored Service has this cluster IP."""
        return address in self._ips

    def has_port(self, port: int) -> bool:
        """Whether a stored Service has this node port."""
        return port in self._ports


def allocated_ips(spec: Object) -> frozenset[str]:
    """Return the cluster IPs allocated to a Service."""
    # An ExternalName Service has no IP, regardless of its other fields.
    if spec.get("type") == "ExternalName":
        return frozenset()
    return frozenset(address for address in spec.get("clusterIPs") or () if address != "None")


def allocated_ports(spec: Object) -> frozenset[int]:
    """Return the node ports allocated to a Service, including the health check port."""
    ports = [port["nodePort"] for port in spec.get("ports") or () if port.get("nodePort")]
    if spec.get("healthCheckNodePort"):
        ports.append(spec["healthCheckNodePort"])
    return frozenset(ports)


class Allocation:
    """The tentative allocations for one write to a Service. They persist only if the Service is stored."""

    __slots__ = ("_dry_run", "_held", "_names", "_ports", "_service")

    def __init__(self, held: ServiceAddresses, names: NameGenerator, service: Key, *, dry_run: bool) -> None:
        self._held = held
        self._names = names
        self._service = service
        self._dry_run = dry_run
        # Ports allocated during this write, to avoid duplicates within the Service.
        self._ports: list[int] = []

    def allocate_ip(self, text: str) -> None:
        """Allocate a specific IP. A dry run does not check for conflicts. Raises AllocationError."""
        address = ip_address(text)
        # The network and broadcast addresses are reserved.
        beyond = (SERVICE_NETWORK.network_address, SERVICE_NETWORK.broadcast_address)
        if address not in SERVICE_NETWORK or address in beyond:
            if self._dry_run:
                raise AllocationError(
                    f"the provided IP ({text}) is not in the valid range. The range of valid IPs is {SERVICE_NETWORK}"
                )
            raise AllocationError(IP_OUT_OF_RANGE)
        # Upstream uses a stateless allocator for dry runs.
        if not self._dry_run and self._held.has_ip(text):
            raise AllocationError(IP_ALLOCATED)

    def next_ip(self) -> str:
        """Allocate a free IP. Like a real server, return the network address for a dry run. Raises AllocationError."""
        first = int(SERVICE_NETWORK.network_address)
        if self._dry_run:
            return str(SERVICE_NETWORK.network_address)
        last = int(SERVICE_NETWORK.broadcast_address) - 1
        split = first + 1 + STATIC_ADDRESSES
        found = self._scan("clusterIP", split, last, lambda number: self._held.has_ip(str(IPv4Address(number))))
        # Fall back to the static band when the dynamic band is full.
        if found is None:
            found = self._scan("clusterIP", first + 1, split - 1, lambda n: self._held.has_ip(str(IPv4Address(n))))
        if found is None:
            raise AllocationError(FULL)
        return str(IPv4Address(found))

    def allocate_port(self, port: int) -> None:
        """Allocate a specific node port. Raises AllocationError."""
        # Like upstream, a dry run skips the range check.
        if not FIRST_PORT <= port <= LAST_PORT and not self._dry_run:
            raise AllocationError(PORT_OUT_OF_RANGE)
        if self._has_port(port):
            raise AllocationError(PORT_ALLOCATED)
        self._ports.append(port)

    def next_port(self) -> int:
        """Allocate a free node port, or a placeholder for a dry run. Raises AllocationError."""
        if self._dry_run:
            # The dry-run allocator uses out-of-range numbers that cannot be mistaken for real ports.
            port = max(self._ports, default=32768) + 1
            self._ports.append(port)
            return port
        split = FIRST_PORT + STATIC_PORTS
        found = self._scan("nodePort", split, LAST_PORT, self._has_port)
        if found is None:
            found = self._scan("nodePort", FIRST_PORT, split - 1, self._has_port)
        if found is None:
            raise AllocationError(FULL)
        self._ports.append(found)
        return found

    def _has_port(self, port: int) -> bool:
        return port in self._ports or self._held.has_port(port)

    def _scan(self, purpose: str, first: int, last: int, is_taken: Callable[[int], bool]) -> int | None:
        """Return a free number in the inclusive range, or None if it is full."""
        size = last - first + 1
        # The offset depends on the Service name, so unrelated Services do not shift the result.
        start = self._names.randrange(size, purpose, self._service[0], "Service", self._service[1])
        numbers = (first + (start + step) % size for step in range(size))
        # Wrap around, visiting each number once.
        return next((number for number in numbers if not is_taken(number)), None)

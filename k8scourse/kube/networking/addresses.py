"""Lookup of node, Service and pod addresses and of running containers."""

import ipaddress
from collections.abc import Collection, Iterator, Sequence
from functools import lru_cache
from typing import Protocol

from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse
from k8scourse.kube.component_helpers.services import SOURCE_RANGES
from k8scourse.kube.networking.objects import Object


class Servers(Protocol):
    """An interface to the ports and paths that containers serve."""

    def ports(self, container: Object, pod: Object | None = None) -> Collection[int] | None:
        """Return a container's listening ports, or None if they are unknown and any port is accepted."""
        ...

    def loopback_cause(self, container: Object, port: int) -> str:
        """Return why a container accepts connections to *port* only from its own pod, or ""."""
        ...

    def respond(self, pod: Object, container: Object, request: HttpRequest) -> HttpResponse | None:
        """Return the response of the container's application, or None if it runs none."""
        ...

    def is_powered_off(self, pod: Object) -> bool:
        """Return whether the node of a Pod has lost its power."""
        ...

    def stale_slices(self, service: Object) -> Sequence[Object]:
        """Return the parts of a Service's old EndpointSlices that the proxies still use."""
        ...

    def status(self, container: Object, path: str, pod: Object | None = None, method: str = "GET") -> int:
        """Return the HTTP status with which the container responds to a request for *path*."""
        ...

    def is_simulated(self, pod: Object, container: Object, path: str) -> bool:
        """Return whether a successful response to a request for *path* is known."""
        ...

    def is_assumed(self, container: Object) -> bool:
        """Return whether a container is only assumed to run."""
        ...

    def exposure_mismatch(self, container: Object, port: int) -> str:
        """Return a clause if *port* is only assumed to be open, and the image's EXPOSE names other ports, or ""."""
        ...


def key_of(obj: Object) -> str:
    """Return an object's "namespace/name"."""
    return f"{obj['metadata']['namespace']}/{obj['metadata']['name']}"


@lru_cache(maxsize=1024)
def is_address(host: str) -> bool:
    """Whether *host* is an IP address."""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def address_of(node: Object) -> str:
    """Return a node's InternalIP, or ""."""
    addresses = (node.get("status") or {}).get("addresses") or ()
    # A node also lists its hostname and perhaps an external address.
    return next((item["address"] for item in addresses if item["type"] == "InternalIP"), "")


def external_addresses(service: Object) -> list[str]:
    """Return a Service's external IPs and load balancer IPs."""
    return [*(service["spec"].get("externalIPs") or ()), *balancer_addresses(service)]


def balancer_addresses(service: Object) -> list[str]:
    """Return the IPs of a Service's load balancer."""
    ingress = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    # Some cloud providers report only a hostname.
    return [item["ip"] for item in ingress if item.get("ip")]


def source_ranges(service: Object, *, from_outside: bool) -> str:
    """Return a load balancer's allowed source ranges, comma-separated, or "" if it is unrestricted.

    For external traffic, the cloud provider uses the field and falls back to the annotation. Internal traffic passes
    only through kube-proxy, which ignores the annotation. See GetLoadBalancerSourceRanges in
    staging/src/k8s.io/cloud-provider/service/helpers/helper.go, and pkg/proxy/iptables/proxier.go.
    """
    ranges = ",".join(service["spec"].get("loadBalancerSourceRanges") or ())
    if ranges or not from_outside:
        return ranges
    return (service["metadata"].get("annotations") or {}).get(SOURCE_RANGES, "").strip()


def in_cidr_ranges(address: str, ranges: str) -> bool:
    """Return whether *address* is in any of the comma-separated CIDR *ranges*."""
    # Accept ranges that have host bits set.
    networks = (ipaddress.ip_network(part.strip(), strict=False) for part in ranges.split(",") if part.strip())
    return any(ipaddress.ip_address(address) in network for network in networks)


def running_containers(pod: Object) -> Iterator[Object]:
    """Yield a pod's running containers, including sidecars."""
    status = pod.get("status") or {}
    names = {
        item["name"]
        for name in ("initContainerStatuses", "containerStatuses")
        for item in status.get(name) or ()
        if (item.get("state") or {}).get("running") is not None
    }
    spec = pod["spec"]
    for container in (*(spec.get("initContainers") or ()), *spec["containers"]):
        if container["name"] in names:
            yield container


def host_port(pod: Object, number: int, protocol: str) -> int | None:
    """Return the container port that the host port *number* maps to, or None."""
    spec = pod["spec"]
    for container in spec["containers"]:
        for port in container.get("ports") or ():
            if port.get("hostPort") == number and port.get("protocol", "TCP") == protocol:
                return port["containerPort"]
    # With hostNetwork, every port is a host port, even if it is not declared.
    return number if spec.get("hostNetwork") else None


@lru_cache(maxsize=1024)
def is_loopback(host: str) -> bool:
    """Return whether *host* refers to the sender's own network namespace."""
    return host in ("localhost", "0.0.0.0") or (is_address(host) and ipaddress.ip_address(host).is_loopback)

"""Computation of a Service's endpoint addresses and ports from its pods.

Source: kubernetes staging/src/k8s.io/endpointslice/{utils.go,util/controller_utils.go}
"""

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.machinery.objects import Object

# The offset and the prime of FNV for 128 bits (hash/fnv).
_OFFSET = 0x6C62272E07BB014262B821756295C58D
_PRIME = 0x0000000001000000000000000000013B


def selects(service: Mapping[str, Any], labels: Mapping[str, str] | None) -> bool:
    """Whether a Service selects pods with *labels*; without a selector it selects none."""
    # A missing or empty selector means that the endpoints are managed externally.
    selector = service["spec"].get("selector")
    if not selector:
        return False
    return selector.items() <= (labels or {}).items()


def belongs_in_endpoints(pod: Mapping[str, Any], *, include_terminating: bool) -> bool:
    """Return whether a pod has an IP and has not finished (ShouldPodBeInEndpoints)."""
    # A finished pod keeps its IP but no longer serves traffic.
    if is_terminal(pod) or not addresses_of(pod):
        return False
    return include_terminating or "deletionTimestamp" not in pod["metadata"]


def addresses_of(pod: Mapping[str, Any]) -> list[str]:
    """Return the pod's IPv4 addresses."""
    status = pod.get("status") or {}
    found = [item["ip"] for item in status.get("podIPs") or ()] or [status.get("podIP") or ""]
    # Skip IPv6 addresses, because the cluster is IPv4-only.
    return [address for address in found if address and ":" not in address]


def hostname_for(pod: Mapping[str, Any], service: Mapping[str, Any]) -> str:
    """Return the pod's DNS hostname in a Service, or "" unless its subdomain names that Service."""
    spec = pod["spec"]
    same = spec.get("subdomain") == service["metadata"]["name"]
    same = same and pod["metadata"]["namespace"] == service["metadata"]["namespace"]
    return spec.get("hostname") or "" if same else ""


def find_port(pod: Mapping[str, Any], port: Mapping[str, Any]) -> int | None:
    """Resolve a Service port's targetPort in *pod*, or return None for an unknown port name."""
    target = port.get("targetPort")
    # A numeric port does not have to be declared in the pod.
    if not isinstance(target, str):
        return target or port["port"]
    # Sidecars can serve traffic; other init containers have already exited.
    sidecars = [container for container in pod["spec"].get("initContainers") or () if is_sidecar(container)]
    for container in (*pod["spec"]["containers"], *sidecars):
        # Both the name and the protocol must match.
        for declared in container.get("ports") or ():
            if declared.get("name") == target and declared.get("protocol", "TCP") == port.get("protocol", "TCP"):
                return declared["containerPort"]
    return None


def slice_ports(service: Mapping[str, Any], pod: Mapping[str, Any]) -> list[Object]:
    """Return the EndpointSlice ports for *pod*, in the real controller's order."""
    ports: list[Object] = []
    for port in service["spec"].get("ports") or ():
        # A pod without the named port is left out for this port only; pods of two versions get two slices.
        number = find_port(pod, port)
        if number is None:
            continue
        found = {"name": port.get("name") or "", "port": number, "protocol": port.get("protocol", "TCP")}
        if port.get("appProtocol") is not None:
            found["appProtocol"] = port["appProtocol"]
        ports.append(found)
    # Sort by hash, as upstream does, so that the output matches a real cluster.
    return sorted(ports, key=_slice_port_hash)


def _slice_port_hash(port: Mapping[str, Any]) -> int:
    protocol = port.get("appProtocol", "<nil>")
    # This must match the output of Go's spew exactly, or the order changes.
    return _fnv128a(
        f"(v1.EndpointPort){{Name:(*string){port['name']} Protocol:(*v1.Protocol){port['protocol']} "
        f"Port:(*int32){port['port']} AppProtocol:(*string){protocol}}}"
    )


def sorted_subset_ports(ports: Iterable[Object]) -> list[Object]:
    """Sort the ports of an Endpoints subset in the real controller's order."""
    return sorted(ports, key=_subset_port_hash)


def _subset_port_hash(port: Mapping[str, Any]) -> int:
    protocol = port.get("appProtocol", "<nil>")
    return _fnv128a(
        f"(v1.EndpointPort){{Name:(string){port.get('name') or ''} Port:(int32){port['port']} "
        f"Protocol:(v1.Protocol){port['protocol']} AppProtocol:(*string){protocol}}}"
    )


@lru_cache(maxsize=1024)  # each change of a Service hashes all of its addresses again
def _fnv128a(text: str) -> int:
    """Return the 128-bit FNV-1a hash of *text* (deepHashObjectToString)."""
    value = _OFFSET
    for byte in text.encode():
        # Truncate to 128 bits, like unsigned overflow in Go.
        value = (value ^ byte) * _PRIME & (1 << 128) - 1
    return value

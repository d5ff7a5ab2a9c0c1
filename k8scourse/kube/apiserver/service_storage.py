"""Service hooks that run before validation to normalize related fields and allocate IPs and ports.

Source: kubernetes pkg/registry/core/service/storage/{storage,alloc}.go (beginCreate, beginUpdate)
"""

from typing import Any

from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.service_allocation import FULL, IPV4, Allocation, AllocationError
from k8scourse.kube.apiserver.service_families import init_families, is_unchanged_dual_stack
from k8scourse.kube.component_helpers.services import (
    EXTERNAL_NAME,
    HEADLESS,
    LOAD_BALANCER,
    NODE_PORT,
    needs_cluster_ip,
    needs_health_check_port,
)
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.field import FieldError, invalid
from k8scourse.kube.machinery.objects import Object

Spec = dict[str, Any]


def begin_create(call: RequestContext, service: Object) -> None:
    """Prepare a new Service in place. Raises ApiError 422 or 500."""
    spec = service.setdefault("spec", {})
    # clusterIPs[0] must match the older clusterIP field.
    if spec.get("clusterIP") and not spec.get("clusterIPs"):
        spec["clusterIPs"] = [spec["clusterIP"]]
    # Families first, as an address is allocated for each of them.
    _raise_if_invalid(service, init_families(spec, None))
    allocation = _allocation(call, service)
    _allocate_cluster_ip(service, allocation)
    if spec.get("type") in (NODE_PORT, LOAD_BALANCER):
        _init_node_ports(service, allocation)
    if needs_health_check_port(spec):
        # With externalTrafficPolicy: Local, load balancers probe this port to find nodes with endpoints.
        _allocate_health_check_port(spec, allocation)


def begin_update(call: RequestContext, service: Object, old: Object) -> None:
    """Prepare an updated Service in place, keeping omitted allocations from *old*. Raises ApiError 422 or 500."""
    spec, before = service.setdefault("spec", {}), old["spec"]
    # Manifests usually omit allocated values, which would otherwise be reallocated on every update.
    _keep_allocated(spec, before)
    _link_cluster_ips(spec, before)
    _raise_if_invalid(service, init_families(spec, before))
    allocation = _allocation(call, service)
    # A former ExternalName has no address yet.
    if not is_unchanged_dual_stack(spec, before) and before.get("type") == EXTERNAL_NAME:
        _allocate_cluster_ip(service, allocation)
    if spec.get("type") in (NODE_PORT, LOAD_BALANCER):
        _update_node_ports(service, before, allocation)
    if needs_health_check_port(spec) and not needs_health_check_port(before):
        _allocate_health_check_port(spec, allocation)


def _allocation(call: RequestContext, service: Object) -> Allocation:
    metadata = service["metadata"]
    key = (metadata.get("namespace", ""), metadata.get("name", ""))
    return Allocation(call.server.service_addresses, call.names, key, dry_run=call.dry_run)


def _raise_if_invalid(service: Object, errors: list[FieldError]) -> None:
    if errors:
        raise status.invalid("Service", service["metadata"].get("name", ""), errors)


# cluster IPs


def _allocate_cluster_ip(service: Object, allocation: Allocation) -> None:
    spec = service["spec"]
    addresses: list[str] = list(spec.get("clusterIPs") or ())
    # "None" marks a headless Service.
    if not needs_cluster_ip(spec) or addresses[:1] == [HEADLESS]:
        return
    path, name = "spec.clusterIPs", service["metadata"].get("name", "")
    for index, family in enumerate(spec["ipFamilies"]):
        if family != IPV4:
            continue
        if index >= len(addresses):
            addresses.append("")
        address = addresses[index]
        try:
            if address:
                allocation.allocate_ip(address)
            else:
                addresses[index] = allocation.next_ip()
        # A full range is a server error (500); an unavailable address is a client error (422).
        except AllocationError as error:
            if str(error) == FULL:
                text = f'failed to allocate a serviceIP for Service "{name}": {error}'
                raise status.internal_error(text) from None
            text = f"failed to allocate IP {address}: {error}"
            raise status.invalid("Service", name, [invalid(path, addresses, text)]) from None
    # Keep both fields in sync.
    spec["clusterIPs"], spec["clusterIP"] = addresses, addresses[0]


def _keep_allocated(spec: Spec, before: Spec) -> None:
    """Carry over allocated values that the update omits (patchAllocatedValues)."""
    if needs_cluster_ip(spec) and needs_cluster_ip(before):
        for name in ("clusterIP", "clusterIPs"):
            if not spec.get(name) and before.get(name):
                spec[name] = copy_json(before[name])
    if _needs_node_ports(spec) and _needs_node_ports(before):
        _keep_node_ports(spec, before)
    if needs_health_check_port(spec) and needs_health_check_port(before) and not spec.get("healthCheckNodePort"):
        port = before.get("healthCheckNodePort")
        if port:
            spec["healthCheckNodePort"] = port


def _link_cluster_ips(spec: Spec, before: Spec) -> None:
    """Let clusterIPs follow a changed or cleared clusterIP (normalizeClusterIPs)."""
    new, old = spec.get("clusterIP") or "", before.get("clusterIP") or ""
    addresses, old_addresses = spec.get("clusterIPs") or [], before.get("clusterIPs") or []
    if old_addresses and not addresses and new == old:
        spec["clusterIPs"] = addresses = list(old_addresses)
    # Older clients set only clusterIP, so derive clusterIPs from it.
    if new == old or addresses != old_addresses:
        return
    # Clearing the field releases the address; validation decides whether that is allowed.
    if old and not new:
        spec.pop("clusterIPs", None)
    else:
        spec["clusterIPs"] = [new]


# node ports


def _needs_node_ports(spec: Spec) -> bool:
    """Whether every port gets a node port (needsNodePort)."""
    if spec.get("type") == LOAD_BALANCER:
        # Some load balancers reach pods without node ports.
        return spec.get("allocateLoadBalancerNodePorts") is not False
    return spec.get("type") == NODE_PORT


def _keep_node_ports(spec: Spec, before: Spec) -> None:
    old_ports: list[Object] = before.get("ports") or []
    ports: list[Object] = spec.get("ports") or []
    used = {port["nodePort"] for port in old_ports if port.get("nodePort")}
    # A number that the new manifest gives to another port is not carried over.
    used &= {port["nodePort"] for port in ports if port.get("nodePort")}
    by_name = {port.get("name") or "": port.get("nodePort") for port in old_ports}
    for port in ports:
        # Ports are matched by name, which may be empty for a single port.
        known = by_name.get(port.get("name") or "")
        if not port.get("nodePort") and known and known not in used:
            port["nodePort"] = known


def _allocate_node_port(service: Object, index: int, port: int, allocation: Allocation) -> None:
    try:
        allocation.allocate_port(port)
    except AllocationError as error:
        failure = invalid(f"spec.ports[{index}].nodePort", port, str(error))
        raise status.invalid("Service", service["metadata"].get("name", ""), [failure]) from None


def _next_node_port(allocation: Allocation) -> int:
    try:
        return allocation.next_port()
    except AllocationError as error:
        raise status.internal_error(f"failed to allocate a nodePort: {error}") from None


def _init_node_ports(service: Object, allocation: Allocation) -> None:
    """Allocate node ports for a new Service. Entries with the same port number share one (initNodePorts)."""
    ports: list[Object] = service["spec"].get("ports") or []
    # TCP and UDP on port 53 share a node port, since clients of DNS expect the same number for both.
    shared: dict[int, int] = {}
    for index, port in enumerate(ports):
        if not port.get("nodePort") and not _needs_node_ports(service["spec"]):
            continue
        number = port.get("port", 0)
        if number not in shared:
            # A nodePort requested by one entry applies to all entries with that port number.
            request = (other["nodePort"] for other in ports if other.get("port", 0) == number and other.get("nodePort"))
            requested = next(request, 0)
            if requested:
                _allocate_node_port(service, index, requested, allocation)
            shared[number] = port["nodePort"] = requested or _next_node_port(allocation)
        elif not port.get("nodePort"):
            port["nodePort"] = shared[number]
        elif port["nodePort"] != shared[number]:
            _allocate_node_port(service, index, port["nodePort"], allocation)


def _update_node_ports(service: Object, before: Spec, allocation: Allocation) -> None:
    old = {port["nodePort"] for port in before.get("ports") or () if port.get("nodePort")}
    taken: set[int] = set()
    seen: set[tuple[str, int]] = set()
    for index, port in enumerate(service["spec"].get("ports") or ()):
        number = port.get("nodePort") or 0
        if not number and not _needs_node_ports(service["spec"]):
            continue
        if not number:
            number = port["nodePort"] = _next_node_port(allocation)
        # A port that the Service already holds needs no allocation.
        elif number not in old and number not in taken:
            _allocate_node_port(service, index, number, allocation)
            taken.add(number)
        protocol = port.get("protocol", "TCP")
        # The allocator does not detect duplicates within one Service.
        if (protocol, number) in seen:
            raise status.internal_error(f"duplicate nodePort: {{{protocol} {number}}}")
        seen.add((protocol, number))


def _allocate_health_check_port(spec: Spec, allocation: Allocation) -> None:
    requested = spec.get("healthCheckNodePort") or 0
    try:
        if requested:
            allocation.allocate_port(requested)
        else:
            spec["healthCheckNodePort"] = allocation.next_port()
    except AllocationError as error:
        # The upstream message includes the unset port number, 0.
        request = f"requested HealthCheck NodePort {requested}" if requested else "a HealthCheck NodePort 0"
        raise status.internal_error(f"failed to allocate {request}: {error}") from None

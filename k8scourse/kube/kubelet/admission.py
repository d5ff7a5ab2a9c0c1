"""The kubelet's admission checks for a pod that is bound to its node.

These cover resources, node name, node affinity, host ports, and NoExecute taints, but not NoSchedule taints. They catch
pods that bypassed the scheduler with nodeName, and changes since scheduling. A rejected pod fails permanently, and its
controller creates a replacement.

Source: pkg/kubelet/lifecycle/predicate.go and pkg/scheduler/eventhandlers.go AdmissionCheck
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from k8scourse.kube.component_helpers.node_affinity import required_node_affinity
from k8scourse.kube.component_helpers.pod_requests import parse_resources, pod_requests
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.component_helpers.resource_names import is_extended
from k8scourse.kube.component_helpers.tolerations import NO_EXECUTE, find_untolerated_taint
from k8scourse.kube.kubelet import messages
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import ZERO, Quantity

Rejection = tuple[str, str]
"""Reason and message of a pod that failed admission."""


RequestsOf = Callable[[Object], Mapping[str, Quantity]]


def admit(
    pod: Object, node: Object, others: Iterable[Object], requests_of: RequestsOf = pod_requests
) -> Rejection | None:
    """Return why *node*, which runs *others*, rejects *pod*, or None if it is admitted.

    *requests_of* returns a pod's requests and may cache them.
    """
    # Terminal pods do not use resources.
    running = [other for other in others if not is_terminal(other)]
    # Like upstream, check resources first (OutOfcpu and similar reasons).
    return _check_resources(pod, node, running, requests_of) or _check_predicates(pod, node, running)


def _check_resources(pod: Object, node: Object, others: list[Object], requests_of: RequestsOf) -> Rejection | None:
    capacity = parse_resources(node.get("status", {}).get("allocatable"))
    slots = capacity["pods"].value() if "pods" in capacity else 0
    if len(others) + 1 > slots:
        return _insufficient_resource("pods", 1, len(others), slots)
    requests = requests_of(pod)
    if not requests:
        return None
    used: dict[str, Quantity] = {}
    for other in others:
        for name, amount in requests_of(other).items():
            used[name] = used[name] + amount if name in used else amount
    for name, amount in requests.items():
        # Extended resources that the node does not advertise are left to device plugins.
        if amount.is_zero() or (is_extended(name) and name not in capacity):
            continue
        # CPU is compared and reported in millicores, and other resources in whole units.
        measure = Quantity.milli_value if name == "cpu" else Quantity.value
        request, taken, total = (measure(part.get(name, ZERO)) for part in (requests, used, capacity))
        if request > total - taken:
            return _insufficient_resource(name, request, taken, total)
    return None


def _insufficient_resource(name: str, requested: int, used: int, capacity: int) -> Rejection:
    message = messages.INSUFFICIENT_RESOURCE.format(name=name, requested=requested, used=used, capacity=capacity)
    return f"OutOf{name}", message


def _check_predicates(pod: Object, node: Object, others: list[Object]) -> Rejection | None:
    spec = pod["spec"]
    # The order is that of the scheduler's AdmissionCheck, which reports the first reason only.
    if not required_node_affinity(pod).matches(node):
        return _predicate_failure("NodeAffinity", messages.AFFINITY)
    if spec.get("nodeName") != node["metadata"]["name"]:
        return _predicate_failure("NodeName", messages.NODE_NAME)
    desired = host_ports(pod)
    taken = {port for other in others for port in host_ports(other)} if desired else ()
    if any(_conflicts(port, other) for port in desired for other in taken):
        return _predicate_failure("NodePorts", messages.PORTS)
    taints = node["spec"].get("taints") or ()
    # NoSchedule keeps pods from being scheduled, not from running.
    if find_untolerated_taint(taints, spec.get("tolerations") or (), (NO_EXECUTE,)) is not None:
        return _predicate_failure("TaintToleration", messages.TAINTS)
    return None


def _predicate_failure(name: str, reason: str) -> Rejection:
    return name, messages.PREDICATE_FAILED.format(name=name, reason=reason)


HostPort = tuple[str, str, int]
_ANY = "0.0.0.0"


def host_ports(pod: Mapping[str, Any]) -> list[HostPort]:
    """Return the (IP, protocol, port) triples that a pod uses on its node."""
    found: list[HostPort] = []
    for container in pod["spec"]["containers"]:
        for port in container.get("ports") or ():
            if port.get("hostPort"):
                found.append((port.get("hostIP") or _ANY, port.get("protocol") or "TCP", port["hostPort"]))
    return found


def _conflicts(port: HostPort, other: HostPort) -> bool:
    # 0.0.0.0 takes the port on every address.
    return port[1:] == other[1:] and (port[0] == other[0] or _ANY in (port[0], other[0]))

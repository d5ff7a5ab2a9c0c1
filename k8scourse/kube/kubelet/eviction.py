"""Node-pressure eviction and the enforcement of ephemeral storage limits.

A node is checked only after its usage has risen and while it is under pressure, so idle time costs nothing.

Source: pkg/kubelet/eviction/eviction_manager.go, helpers.go
"""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from k8scourse.kube.client.client import Client
from k8scourse.kube.component_helpers.pod_requests import pod_requests
from k8scourse.kube.component_helpers.qos import pod_qos
from k8scourse.kube.component_helpers.tolerations import find_untolerated_taint
from k8scourse.kube.kubelet.dependencies import SECOND, Dependencies
from k8scourse.kube.kubelet.usage import allocatable, demand_at, limit_of, running
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import ZERO, parse_quantity
from k8scourse.kube.machinery.timestamps import format_time

_TRANSITION_PERIOD = 300 * SECOND
"""How long a condition outlasts the pressure (evictionPressureTransitionPeriod)."""
_CRITICAL_PRIORITY = 2_000_000_000
_MEMORY, _STORAGE = "memory", "ephemeral-storage"
_MEMORY_THRESHOLD = 100 << 20
_MEMORY_TAINT = {"key": "node.kubernetes.io/memory-pressure", "effect": "NoSchedule"}
_CONDITIONS = {_MEMORY: "MemoryPressure", _STORAGE: "DiskPressure"}
_REASONS = {
    (_MEMORY, True): ("HasInsufficientMemory", "kubelet has insufficient memory available"),
    (_MEMORY, False): ("HasSufficientMemory", "kubelet has sufficient memory available"),
    (_STORAGE, True): ("HasDiskPressure", "kubelet has disk pressure"),
    (_STORAGE, False): ("HasNoDiskPressure", "kubelet has no disk pressure"),
}


class _PodUsage(NamedTuple):
    pod: Object
    containers: Mapping[str, Mapping[str, int]]
    """Bytes by resource and container."""
    volumes: Mapping[str, int]
    """Bytes by emptyDir volume."""

    def total(self, resource: str) -> int:
        in_volumes = (
            self.volumes.get(name, 0)
            for name, source in _empty_dirs(self.pod).items()
            if (source.get("medium") == "Memory") == (resource == _MEMORY)
        )
        return sum(self.containers[resource].values()) + sum(in_volumes)

    def rank(self, resource: str) -> tuple[bool, int, int]:
        """Sort pods above their request first, then by priority, then by the excess."""
        excess = self.total(resource) - pod_requests(self.pod).get(resource, ZERO).value()
        return excess <= 0, self.pod["spec"].get("priority", 0), -excess


class EvictionManager:
    """Selects the pods to evict and maintains the nodes' pressure conditions."""

    def __init__(self, tools: Dependencies) -> None:
        self._tools = tools
        self.pressure: dict[tuple[str, str], int] = {}
        """When pressure was last observed, by node and resource."""

    def admit(self, pod: Object, node: str) -> tuple[str, str] | None:
        """Return the reason and message if pressure on *node* keeps the pod out."""
        conditions = [name for resource, name in _CONDITIONS.items() if (node, resource) in self.pressure]
        if not conditions or _is_critical(pod):
            return None
        tolerates = (
            find_untolerated_taint([_MEMORY_TAINT], pod["spec"].get("tolerations") or (), ("NoSchedule",)) is None
        )
        if conditions == ["MemoryPressure"] and (tolerates or pod_qos(pod) != "BestEffort"):
            return None
        return "Evicted", f"The node had condition: [{' '.join(conditions)}]. "

    def synchronize(self, name: str, client: Client) -> list[tuple[Object, str]]:
        """Update the conditions of a node, and return the pods to evict with their status messages."""
        node, now = self._tools.informers.get("nodes", name), self._tools.now
        if node is None:
            return []
        pods = [usage for pod in self._tools.informers.pods_on(name) if (usage := self._measure(pod)) is not None]
        candidates = [usage for usage in pods if not _is_critical(usage.pod)]
        victims = [(usage.pod, text) for usage in candidates if (text := next(_exceeded_limits(usage), ""))]
        for resource in _CONDITIONS:
            capacity = allocatable(node, resource).value()
            threshold = _MEMORY_THRESHOLD if resource == _MEMORY else capacity // 10
            available = capacity - sum(usage.total(resource) for usage in pods)
            since = self.pressure.get((name, resource))
            if capacity and available < threshold:
                self.pressure[name, resource] = now
                if since is None:
                    self._report(client, node, resource, pressure=True)
                # Evict one pod per pass, because that may be enough.
                if candidates and not victims:
                    self._tools.recorder.event(
                        node, "Warning", "EvictionThresholdMet", f"Attempting to reclaim {resource}", host=name
                    )
                    victim = min(candidates, key=lambda usage: usage.rank(resource))
                    victims.append((victim.pod, _pressure_message(victim, resource, threshold, available)))
                self._tools.check_resources_at(name, now + _TRANSITION_PERIOD - 1)
            elif since is not None and now >= since + _TRANSITION_PERIOD:
                del self.pressure[name, resource]
                self._report(client, node, resource, pressure=False)
        if victims:
            self._tools.check_resources_at(name, now)
        return victims

    def _measure(self, pod: Object) -> _PodUsage | None:
        memory: dict[str, int] = {}
        layers: dict[str, int] = {}
        volumes: Counter[str] = Counter()
        processes = self._tools.processes
        for container, runtime, state in running(self._tools, pod):
            if runtime.eviction is not None:
                return None
            memory[container["name"]] = demand_at(state, self._tools.now).memory
            layers[container["name"]], mounted = processes.disk_usage(pod, container, runtime, state)
            volumes.update(mounted)
        return _PodUsage(pod, {_MEMORY: memory, _STORAGE: layers}, volumes) if memory else None

    def _report(self, client: Client, node: Object, resource: str, *, pressure: bool) -> None:
        name, now = node["metadata"]["name"], format_time(self._tools.now)
        reason, message = _REASONS[resource, pressure]
        new = {
            "status": str(pressure),
            "reason": f"Kubelet{reason}",
            "message": message,
            "lastHeartbeatTime": now,
            "lastTransitionTime": now,
        }
        node = self._tools.informers.get("nodes", name) or node
        conditions = [
            {**old, **new} if old["type"] == _CONDITIONS[resource] else old for old in node["status"]["conditions"]
        ]
        client.update_status("nodes", {**node, "status": {**node["status"], "conditions": conditions}})
        self._tools.recorder.event(
            node, "Normal", f"Node{reason}", f"Node {name} status is now: Node{reason}", host=name
        )


def _is_critical(pod: Object) -> bool:
    return pod["spec"].get("priority", 0) >= _CRITICAL_PRIORITY


def _empty_dirs(pod: Object) -> dict[str, Object]:
    return {one["name"]: one["emptyDir"] for one in pod["spec"].get("volumes") or () if one.get("emptyDir") is not None}


def _exceeded_limits(usage: _PodUsage) -> Iterator[str]:
    """Yield a message for each storage limit that the pod exceeds, in the order in which the kubelet checks them."""
    pod = usage.pod
    for name, source in _empty_dirs(pod).items():
        if 0 < parse_quantity(source.get("sizeLimit", "0")).value() < usage.volumes.get(name, 0):
            yield f'Usage of EmptyDir volume "{name}" exceeds the limit "{source["sizeLimit"]}". '
    limits = {one["name"]: limit_of(pod, one, _STORAGE) for one in pod["spec"]["containers"]}
    total = sum(limits.values(), ZERO)
    if 0 < total.value() < usage.total(_STORAGE):
        yield f"Pod ephemeral local storage usage exceeds the total limit of containers {total}. "
    for name, limit in limits.items():
        if 0 < limit.value() < usage.containers[_STORAGE].get(name, 0):
            yield f'Container {name} exceeded its local ephemeral storage limit "{limit}". '


def _pressure_message(usage: _PodUsage, resource: str, threshold: int, available: int) -> str:
    text = (
        f"The node was low on resource: {resource}. Threshold quantity: {_format_bytes(threshold)}, "
        f"available: {_format_bytes(max(available, 0))}. "
    )
    for container in usage.pod["spec"]["containers"]:
        request = ((container.get("resources") or {}).get("requests") or {}).get(resource, "0")
        used = usage.containers[resource].get(container["name"], 0)
        if used > parse_quantity(request).value():
            text += (
                f"Container {container['name']} was using {_format_bytes(used)}, request is {request}, "
                f"has larger consumption of {resource}. "
            )
    return text


def _format_bytes(amount: int) -> str:
    return str(ZERO + parse_quantity(f"{amount >> 10}Ki"))

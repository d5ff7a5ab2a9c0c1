"""The CPU and memory that containers use, computed when they are read (see docs/fidelity.md)."""

from collections import Counter
from collections.abc import Iterator
from functools import cached_property

from k8scourse.kube.client.measurements import Usage
from k8scourse.kube.component_helpers.turns import Turn
from k8scourse.kube.images.application import Launch
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.pod_network import PodNetwork
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, all_containers
from k8scourse.kube.machinery.objects import Object, ObjectKey, key_of
from k8scourse.kube.machinery.quantity import ZERO, Quantity, parse_quantity
from k8scourse.kube.shell.commands import ProcessExit

OOM_KILLED = "OOMKilled"
_SIGKILL_EXIT_CODE = 137
IDLE_MEMORY = 2 << 20
_CLIENT_OVERHEAD = 2_000_000
"""The nanoseconds that a shell needs to start a client such as wget."""


def limit_of(pod: Object, container: Object, resource: str) -> Quantity:
    """Return the container's limit, or else the pod-level limit. Zero means unlimited."""
    for owner in (container, pod["spec"]):
        if value := ((owner.get("resources") or {}).get("limits") or {}).get(resource):
            return parse_quantity(value)
    return ZERO


def demand_at(state: ContainerRuntime, now: int) -> Usage:
    """Return what a container's own processes would use at *now* without limits."""
    active = [demand for demand in state.demands if demand.start <= now < demand.end]
    idle_memory = state.launch.memory if isinstance(state.launch, Launch) else IDLE_MEMORY
    return Usage(sum(demand.cpu for demand in active), idle_memory + sum(demand.memory for demand in active))


def limited_exit(
    pod: Object, container: Object, state: ContainerRuntime, ending: ProcessExit | None
) -> ProcessExit | None:
    """Return *ending*, or an OOM kill if the container exceeds its memory limit before then."""
    limit = limit_of(pod, container, "memory").value()
    for time in sorted({state.started_at, *(demand.start for demand in state.demands)}) if limit else ():
        after = time - state.started_at
        if demand_at(state, time).memory > limit and (ending is None or after <= ending.after):
            return ProcessExit(_SIGKILL_EXIT_CODE, after, OOM_KILLED)
    return ending


def running(tools: Dependencies, pod: Object) -> Iterator[tuple[Object, PodRuntime, ContainerRuntime]]:
    """Yield the running containers of *pod* with their runtime state."""
    runtime = tools.processes.pods.get(key_of(pod))
    if runtime is not None and runtime.uid == pod["metadata"]["uid"]:
        for container in all_containers(pod):
            state = runtime.containers.get(container["name"])
            if state is not None and state.state == RUNNING:
                yield container, runtime, state


class UsageSample:
    """The usage of all containers at one instant."""

    def __init__(self, tools: Dependencies) -> None:
        self._tools = tools

    def __call__(self, pod: Object) -> dict[str, Usage]:
        """Return the usage of the pod's running containers. CPU is throttled at the limit and the node's capacity."""
        found: dict[str, Usage] = {}
        for container, runtime, state in running(self._tools, pod):
            cpu, memory = demand_at(state, self._tools.now)
            cpu += self._cpu_from_requests[key_of(pod), container["name"]]
            if cpu:
                node = self._tools.informers.get("nodes", runtime.node) or {}
                caps = (limit_of(pod, container, "cpu"), allocatable(node, "cpu"))
                cpu = min(cpu, *(cap.milli_value() or cpu for cap in caps))
            found[container["name"]] = Usage(cpu, memory)
        return found

    @cached_property
    def _cpu_from_requests(self) -> Counter[tuple[ObjectKey, str]]:
        """The millicores that each container spends on requests from other containers' loops."""
        load: Counter[tuple[ObjectKey, str]] = Counter()
        processes = self._tools.processes
        for namespace, name in sorted(self._tools.network_clients):
            pod = self._tools.informers.get("pods", name, namespace)
            if pod is None:
                continue
            for container, runtime, state in running(self._tools, pod):
                for url, pause in processes.repeated_requests(pod, container, runtime, state).items():
                    servers = _servers(processes.network(pod, runtime, state), url)
                    for key, server in servers.items():
                        # The client waits for each response, so one loop keeps at most one core busy.
                        cost = processes.image(server).request_cpu
                        load[key, server["name"]] += (
                            1000 * cost // (cost + max(pause, _CLIENT_OVERHEAD)) // len(servers)
                        )
        return load


def allocatable(node: Object, resource: str) -> Quantity:
    """Return how much of a resource the node offers to pods, or zero if it does not say."""
    return parse_quantity(((node.get("status") or {}).get("allocatable") or {}).get(resource, "0"))


def _servers(network: PodNetwork, url: str) -> dict[ObjectKey, Object]:
    """Return the containers that take turns responding to *url*, by pod."""
    found: dict[ObjectKey, Object] = {}
    while (server := network.trace(url, Turn(len(found))).server) is not None and key_of(server[0]) not in found:
        found[key_of(server[0])] = server[1]
    return found

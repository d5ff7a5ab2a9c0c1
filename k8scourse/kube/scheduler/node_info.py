"""An immutable view of a node and its pods. Each change creates a new NodeInfo.

Source: kubernetes: pkg/scheduler/framework/types.go (NodeInfo)
"""

from collections.abc import Hashable, Iterable, Mapping

from k8scourse.kube.component_helpers.pod_requests import parse_resources
from k8scourse.kube.component_helpers.topology_spread import SpreadConstraint
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.pod_info import HostPort, Key, PodInfo, PodTraits, Resources, resources_of

PodClass = tuple[PodTraits, bool]
"""Identifies equivalent pods by their traits and whether they are terminating."""


class Allocatable:
    """A node's allocatable resources and pod limit, parsed once per version of the node."""

    __slots__ = ("pods", "resources")

    def __init__(self, node: Object) -> None:
        amounts = parse_resources((node.get("status") or {}).get("allocatable"))
        self.resources: Resources = resources_of(amounts)
        pods = amounts.get("pods")
        # A node without a pod limit accepts no pods.
        self.pods: int = pods.value() if pods else 0


class NodeInfo:
    """A Node, its bound and assumed pods, and their total requests."""

    __slots__ = (
        "_last_count",
        "allocatable",
        "ephemeral_storage",
        "kinds",
        "labels",
        "memory",
        "milli_cpu",
        "name",
        "node",
        "pods",
        "ports",
        "scalar",
        "scoring_memory",
        "scoring_milli_cpu",
        "stamp",
    )

    def __init__(self, node: Object, pods: Iterable[PodInfo] = ()) -> None:
        self.name: str = node["metadata"]["name"]
        self._read(node)
        self.pods: dict[Key, PodInfo] = {}
        self.kinds: dict[PodClass, int] = {}
        """The number of pods in each equivalence class. Plugins iterate over classes instead of pods."""
        self.ports: dict[HostPort, int] = {}
        """The reference count of each host port."""
        self.milli_cpu = self.memory = self.ephemeral_storage = 0
        self.scalar: dict[str, int] = {}
        # Totals that include default requests for containers without any. Used only for scoring.
        self.scoring_milli_cpu = self.scoring_memory = 0
        self.stamp = object()
        """A token that is replaced whenever anything visible to plugins changes."""
        self._last_count: tuple[Hashable, int] | None = None
        for pod in pods:
            self._count(pod, 1)
            self.pods[pod.key] = pod

    def _read(self, node: Object) -> None:
        self.node = node
        self.labels: Mapping[str, str] = node["metadata"].get("labels") or {}
        self.allocatable = Allocatable(node)

    @property
    def taints(self) -> list[Object]:
        """The node's taints."""
        return self.node.get("spec", {}).get("taints") or []

    def count_pods(self, namespace: str, constraint: SpreadConstraint) -> int:
        """Return the number of non-terminating pods in *namespace* that count toward *constraint*."""
        # Each pod of a StatefulSet is a class of its own, and asks for the same count as the one before it.
        last, key = self._last_count, (namespace, constraint.selector, constraint.selects_everything)
        if last is None or last[0] != key:
            count = sum(
                number
                for (traits, terminating), number in self.kinds.items()
                if not terminating and traits.namespace == namespace and constraint.counts(traits.labels)
            )
            last = self._last_count = (key, count)
        return last[1]

    def _copy(self) -> NodeInfo:
        # Not through __init__, which would count every pod again.
        clone = NodeInfo.__new__(NodeInfo)
        clone.name, clone.node, clone.labels, clone.allocatable = self.name, self.node, self.labels, self.allocatable
        clone.pods, clone.kinds = self.pods.copy(), self.kinds.copy()
        # Copy-on-write: `_count` copies these before changing them.
        clone.ports, clone.scalar = self.ports, self.scalar
        clone.milli_cpu, clone.memory, clone.ephemeral_storage = self.milli_cpu, self.memory, self.ephemeral_storage
        clone.scoring_milli_cpu, clone.scoring_memory = self.scoring_milli_cpu, self.scoring_memory
        clone.stamp, clone._last_count = object(), self._last_count
        return clone

    def _count(self, pod: PodInfo, sign: int) -> None:
        self._last_count = None
        traits = pod.traits
        kind = (traits, pod.terminating)
        # Remove zero counts so that equivalent nodes have equal dicts.
        number = self.kinds.get(kind, 0) + sign
        if number:
            self.kinds[kind] = number
        else:
            del self.kinds[kind]
        requests = traits.requests
        self.milli_cpu += sign * requests.milli_cpu
        self.memory += sign * requests.memory
        self.ephemeral_storage += sign * requests.ephemeral_storage
        cpu, memory = traits.scoring_requests
        self.scoring_milli_cpu += sign * cpu
        self.scoring_memory += sign * memory
        if requests.scalar:
            self.scalar = dict(self.scalar)
            for name, amount in requests.scalar.items():
                self.scalar[name] = self.scalar.get(name, 0) + sign * amount
        if traits.host_ports:
            self.ports = dict(self.ports)
            for port in traits.host_ports:
                self.ports[port] = self.ports.get(port, 0) + sign
                if not self.ports[port]:
                    del self.ports[port]

    def with_pod(self, pod: PodInfo) -> NodeInfo:
        """Return a copy with *pod* added or updated."""
        old = self.pods.get(pod.key)
        clone = self._copy()
        clone.pods[pod.key] = pod
        # Only the status of the pod has changed: nothing that a plugin reads.
        if old is not None and old.traits is pod.traits and old.terminating == pod.terminating:
            clone.stamp = self.stamp
            return clone
        if old is not None:
            clone._count(old, -1)
        clone._count(pod, 1)
        return clone

    def without_pod(self, key: Key) -> NodeInfo:
        """Return a copy without the pod, or self if the pod is not on this node."""
        old = self.pods.get(key)
        if old is None:
            return self
        clone = self._copy()
        del clone.pods[key]
        clone._count(old, -1)
        return clone

    def with_node(self, node: Object) -> NodeInfo:
        """Return a copy with a new version of the Node object."""
        clone = self._copy()
        old = self.node
        # Nodes are updated often, but their allocatable resources rarely change.
        if (old.get("status") or {}).get("allocatable") == (node.get("status") or {}).get("allocatable"):
            clone.node = node
            clone.labels = node["metadata"].get("labels") or {}
        else:
            clone._read(node)
        if same_for_plugins(old, node):
            clone.stamp = self.stamp
        return clone


def same_for_plugins(old: Object, new: Object) -> bool:
    """Return whether two versions of a Node are equivalent for all plugins."""
    before, after = old.get("spec") or {}, new.get("spec") or {}
    old_status, new_status = old.get("status") or {}, new.get("status") or {}
    return (
        before.get("taints") == after.get("taints")
        and before.get("unschedulable") == after.get("unschedulable")
        and old["metadata"].get("labels") == new["metadata"].get("labels")
        and old_status.get("allocatable") == new_status.get("allocatable")
        # images matter to one plugin only, and change with each pull.
        and old_status.get("images") == new_status.get("images")
    )

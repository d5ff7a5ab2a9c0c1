"""The scheduler's view of the cluster: nodes, their pods, and other objects that plugins read."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import Key, PodInfo, bound_to, normalized_image, pod_info
from k8scourse.kube.storage.objects import KINDS, StorageObjects

Labels = Mapping[str, str]
WorkloadKey = tuple[str, str, str]
"""(kind, namespace, name)"""

# Limit on the change log. Caches that fall behind are rebuilt.
_MAX_CHANGES = 20_000


class Snapshot:
    """Nodes by name, with their bound pods.

    NodeInfos are immutable. Methods such as `set_pod` and `set_node` replace them and append the node's name to
    `changes`, which caches use for invalidation.
    """

    __slots__ = (
        "_lost",
        "_where",
        "affinity_nodes",
        "anti_affinity_nodes",
        "changes",
        "domains",
        "first_change",
        "images",
        "may_run",
        "namespaces",
        "nodes",
        "nominated",
        "pdbs",
        "priorities",
        "storage",
        "structure",
        "workloads",
        "workloads_version",
    )

    def __init__(self) -> None:
        self.nodes: dict[str, NodeInfo] = {}
        self.namespaces: dict[str, Labels] = {}
        self.workloads: dict[WorkloadKey, Object | None] = {}
        """Selectors of Services, ReplicationControllers, ReplicaSets and StatefulSets."""
        self.pdbs: dict[Key, Object] = {}
        self.storage = StorageObjects()
        """Claims, volumes, storage classes and CSI objects."""
        self.nominated: dict[str, dict[Key, PodInfo]] = {}
        """Nominated pods waiting for their victims to terminate, by node."""
        self.affinity_nodes: dict[str, None] = {}
        """Nodes with a pod that has inter-pod affinity or anti-affinity."""
        self.anti_affinity_nodes: dict[str, None] = {}
        """Nodes with a pod that has required anti-affinity."""
        self.images: Counter[str] = Counter()
        """Number of nodes that have each image."""
        self.domains: Counter[tuple[str, str]] = Counter()
        """How many nodes have each (label, value)."""
        self.priorities: Counter[int] = Counter()
        """How many bound pods have each priority."""
        self.changes: list[str] = []
        self.first_change = 0
        self.structure = 0
        """Incremented when a node is added, removed or relabeled."""
        self.workloads_version = 0
        """Incremented when a selector or a namespace's labels change."""
        self.may_run: Callable[[Sequence[Object], Sequence[Object]], bool] | None = None
        """A user's replacement for the decision whether some tolerations suffice for a node's taints."""
        self._where: dict[Key, str] = {}
        self._lost: dict[str, dict[Key, PodInfo]] = {}
        """Pods bound to a Node that does not exist, by node name."""

    # Queries

    def pod(self, key: Key) -> PodInfo | None:
        """The bound (or assumed) pod, or None."""
        node = self._where.get(key)
        if node is None:
            return None
        info = self.nodes.get(node)
        return info.pods[key] if info is not None else self._lost[node][key]

    def ordered(self) -> Iterator[NodeInfo]:
        """Yield the nodes sorted by name."""
        for name in sorted(self.nodes):
            yield self.nodes[name]

    @property
    def version(self) -> int:
        """A counter that increases with every change."""
        return self.first_change + len(self.changes) + self.workloads_version

    # Nodes

    def set_node(self, node: Object) -> None:
        """Add or update a Node."""
        name = node["metadata"]["name"]
        old = self.nodes.get(name)
        if old is None:
            # Its pods may have been observed before the Node.
            new = NodeInfo(node, self._lost.pop(name, {}).values())
        else:
            new = old.with_node(node)
        if old is None or old.labels != new.labels:
            self.structure += 1
            # Zero and negative counts stay in the Counter, and do no harm.
            self.domains.subtract(old.labels.items() if old else ())
            self.domains.update(new.labels.items())
        self._count_images(old.node if old else None, node)
        self._put(name, new)
        # Index the affinity terms of pods observed before the Node.
        if old is None and new.pods:
            self._index_terms(name)

    def remove_node(self, name: str) -> None:
        """Remove a Node, keeping its pods in case it registers again."""
        old = self.nodes.pop(name, None)
        if old is None:
            return
        self._count_images(old.node, None)
        if old.pods:
            self._lost[name] = old.pods.copy()
        self.structure += 1
        self.domains.subtract(old.labels.items())
        self.affinity_nodes.pop(name, None)
        self.anti_affinity_nodes.pop(name, None)
        self._record_change(name)

    def _count_images(self, old: Object | None, new: Object | None) -> None:
        before = (old.get("status") or {}).get("images") if old else None
        after = (new.get("status") or {}).get("images") if new else None
        if before == after:
            return
        # Count each image name once per node.
        self.images.subtract(dict.fromkeys(image_sizes(before), 1))
        self.images.update(dict.fromkeys(image_sizes(after), 1))

    def _put(self, name: str, info: NodeInfo) -> None:
        self.nodes[name] = info
        self._record_change(name)

    def _record_change(self, name: str) -> None:
        self.changes.append(name)
        if len(self.changes) > _MAX_CHANGES:
            # Advancing the offset marks earlier changes as discarded.
            self.first_change += len(self.changes)
            self.changes = []

    # Pods

    def set_pod(self, pod: PodInfo) -> None:
        """Add or update a bound pod."""
        name = pod.node_name
        before = self._where.get(pod.key)
        if before is not None and before != name:
            self.remove_pod(pod.key)
        old = self.pod(pod.key)
        if old is None or old.priority != pod.priority:
            self.priorities[pod.priority] += 1
            if old is not None:
                self.priorities[old.priority] -= 1
        self._where[pod.key] = name
        info = self.nodes.get(name)
        if info is None:
            self._lost.setdefault(name, {})[pod.key] = pod
            return
        self._put(name, info.with_pod(pod))
        if not pod.traits.terms.is_empty:
            self._index_terms(name)

    def remove_pod(self, key: Key) -> PodInfo | None:
        """Remove the pod from its node and return it, or None if it was not bound."""
        name = self._where.pop(key, None)
        if name is None:
            return None
        info = self.nodes.get(name)
        if info is None:
            old = self._lost[name].pop(key)
        else:
            old = info.pods[key]
            self._put(name, info.without_pod(key))
            if not old.traits.terms.is_empty:
                self._index_terms(name)
        self.priorities[old.priority] -= 1
        return old

    def assume(self, pod: PodInfo, node: str) -> PodInfo:
        """Count *pod* as bound to *node* before the API server has confirmed it."""
        assumed = bound_to(pod, node)
        self.set_pod(assumed)
        return assumed

    def _index_terms(self, name: str) -> None:
        # This scans every pod kind on the node, so call it only for pods with affinity terms.
        kinds = self.nodes[name].kinds
        for index, found in (
            (self.affinity_nodes, any(not traits.terms.is_empty for traits, _ in kinds)),
            (self.anti_affinity_nodes, any(traits.terms.anti_affinity for traits, _ in kinds)),
        ):
            if found:
                index[name] = None
            else:
                index.pop(name, None)

    def nominate(self, pod: PodInfo, node: str) -> None:
        """Reserve capacity on *node* for a pending pod. An empty *node* clears the nomination."""
        self.unnominate(pod.key)
        if node:
            self.nominated.setdefault(node, {})[pod.key] = pod

    def unnominate(self, key: Key) -> None:
        """Clear the pod's nomination."""
        # Nearly always empty.
        if not self.nominated:
            return
        for name in [name for name, pods in self.nominated.items() if key in pods]:
            del self.nominated[name][key]
            if not self.nominated[name]:
                del self.nominated[name]

    def is_alone(self, label: str, value: str) -> bool:
        """Whether no more than one node has this label with this value."""
        return self.domains[(label, value)] <= 1

    def lowest_priority(self) -> int | None:
        """The lowest priority among the bound pods, None without pods."""
        # Skip priorities that are no longer in use.
        return min((priority for priority, count in self.priorities.items() if count > 0), default=None)

    # Other objects

    def set_namespace(self, name: str, labels: Labels | None) -> None:
        """Record a namespace's labels, or remove it if *labels* is None."""
        # Ignore updates that leave the labels unchanged.
        if self.namespaces.get(name) == labels:
            return
        if labels is None:
            self.namespaces.pop(name, None)
        else:
            self.namespaces[name] = labels
        self.workloads_version += 1

    def set_workload(self, kind: str, namespace: str, name: str, obj: Object | None) -> None:
        """Record the selector of a Service or pod owner, or remove it if *obj* is None."""
        key = (kind, namespace, name)
        selector = None if obj is None else (obj.get("spec") or {}).get("selector")
        if key in self.workloads and self.workloads[key] == selector and obj is not None:
            return
        if obj is None:
            self.workloads.pop(key, None)
        else:
            self.workloads[key] = selector
        self.workloads_version += 1

    def set_pdb(self, namespace: str, name: str, pdb: Object | None) -> None:
        """Record a PodDisruptionBudget, or remove it if *pdb* is None."""
        if pdb is None:
            self.pdbs.pop((namespace, name), None)
        else:
            self.pdbs[(namespace, name)] = pdb

    def fork(self) -> Snapshot:
        """Return an independent snapshot that shares NodeInfos and objects."""
        clone = Snapshot()
        # NodeInfos are immutable, so shallow copies suffice.
        clone.nodes = self.nodes.copy()
        clone.namespaces = self.namespaces.copy()
        clone.workloads = self.workloads.copy()
        clone.pdbs = self.pdbs.copy()
        clone.storage = self.storage.fork()
        clone.nominated = {node: pods.copy() for node, pods in self.nominated.items()}
        clone.affinity_nodes = self.affinity_nodes.copy()
        clone.anti_affinity_nodes = self.anti_affinity_nodes.copy()
        clone.images = self.images.copy()
        clone.domains = self.domains.copy()
        clone.priorities = self.priorities.copy()
        # Start an empty change log and continue the numbering.
        clone.first_change = self.first_change + len(self.changes)
        clone.structure = self.structure
        clone.workloads_version = self.workloads_version
        clone._where = self._where.copy()
        clone._lost = {node: pods.copy() for node, pods in self._lost.items()}
        return clone


def image_sizes(images: Sequence[Object] | None) -> dict[str, int]:
    """Bytes by image name, for each name of each image in a node's status.images."""
    # Images have several names, with tag and with digest; pods may use any of them.
    return {
        normalized_image(name): image.get("sizeBytes") or 0
        for image in images or ()
        for name in image.get("names") or ()
    }


_WORKLOADS = ("Service", "ReplicationController", "ReplicaSet", "StatefulSet")


def snapshot_of(objects: Iterable[Object]) -> Snapshot:
    """Build a snapshot from API objects of any kind, in any order.

    Terminal pods are ignored. Pending pods with status.nominatedNodeName keep their reservation.
    """
    snapshot = Snapshot()
    # Add pods last, after their nodes.
    ordered = sorted(objects, key=lambda obj: obj["kind"] == "Pod")
    for obj in ordered:
        metadata, kind = obj["metadata"], obj["kind"]
        namespace, name = metadata.get("namespace", ""), metadata["name"]
        if kind == "Node":
            snapshot.set_node(obj)
        elif kind == "Namespace":
            snapshot.set_namespace(name, metadata.get("labels") or {})
        elif kind in _WORKLOADS:
            snapshot.set_workload(kind, namespace, name, obj)
        elif kind in KINDS:
            snapshot.storage.set(kind, namespace, name, obj)
        elif kind == "PodDisruptionBudget":
            snapshot.set_pdb(namespace, name, obj)
        elif kind == "Pod" and (obj.get("status") or {}).get("phase") not in ("Succeeded", "Failed"):
            info = pod_info(obj)
            if info.node_name:
                snapshot.set_pod(info)
            elif info.nominated_node:
                snapshot.nominate(info, info.nominated_node)
    return snapshot

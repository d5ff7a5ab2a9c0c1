"""The TTL controller: an annotation tells each kubelet how long it may keep Secrets and ConfigMaps in its cache.

Source: pkg/controller/ttl/ttl_controller.go
"""

from typing import Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller

ANNOTATION = "node.alpha.kubernetes.io/ttl"
_STEPS = ((0, 100, 0), (90, 500, 15), (450, 1000, 30), (900, 2000, 60), (1800, 2**31, 300))
"""(minimum nodes, maximum nodes, TTL in seconds). The ranges overlap to prevent flapping."""


def seconds_for(count: int) -> str:
    """Return the TTL annotation value for a cluster that has grown to *count* nodes."""
    return str(next(seconds for _, maximum, seconds in _STEPS if count <= maximum))


class NodeTTLController(Controller):
    """Annotates nodes by the size of the cluster."""

    name = "ttl-controller"
    user = "system:serviceaccount:kube-system:ttl-controller"
    resource = "nodes"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._count = 0
        self._step = 0

    def start(self) -> None:
        """Watch nodes."""
        self.informers.subscribe("nodes", self.name, "node_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the node count."""
        super().copy_state(source)
        self._count, self._step = source._count, source._step

    def node_changed(self, old: Object | None, new: Object | None) -> None:
        """Update the node count and enqueue a node whose annotation is outdated."""
        self._count += (new is not None) - (old is not None)
        fewest, maximum, _ = _STEPS[self._step]
        # Move one step at a time, as upstream does.
        self._step += (self._count > maximum) - (self._count < fewest)
        if new is not None and _ttl(new) != self._seconds:
            self.enqueue(("", new["metadata"]["name"]))

    @property
    def _seconds(self) -> str:
        return str(_STEPS[self._step][2])

    def sync(self, key: Key) -> None:
        """Annotate a node; raises ApiError."""
        node = self.informers.get("nodes", key[1])
        if node is not None and _ttl(node) != self._seconds:
            self.client.patch("nodes", key[1], {"metadata": {"annotations": {ANNOTATION: self._seconds}}})


def _ttl(node: Object) -> str | None:
    return (node["metadata"].get("annotations") or {}).get(ANNOTATION)

"""ImageLocality: prefers nodes that already have the pod's images."""

from collections.abc import Hashable

from k8scourse.kube.scheduler.framework import MAX_NODE_SCORE, CycleState, Plugin, PluginScope
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.scheduler.snapshot import image_sizes

MIB = 1024 * 1024
MIN_THRESHOLD = 23 * MIB
"""Total image sizes below this threshold score 0."""
MAX_CONTAINER_THRESHOLD = 1000 * MIB


class ImageLocality(Plugin):
    """Scores the size of the images on a node, each weighted by the fraction of nodes that have it.

    Source: kubernetes: plugins/imagelocality
    """

    name = "ImageLocality"
    reads = PluginScope.CLUSTER
    scores = True

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return a score from 0 (23 MiB or less) to 100 (1000 MiB per container or more)."""
        total = 0
        nodes = len(state.snapshot.nodes)
        sizes = _sizes_on(node, pod)
        for image in pod.traits.images:
            if image in sizes:
                # Discount images that few nodes have, so that pods do not all land on the same node.
                total += int(sizes[image] * (state.snapshot.images[image] / nodes))
        highest = MAX_CONTAINER_THRESHOLD * pod.traits.container_count
        total = min(max(total, MIN_THRESHOLD), highest)
        return MAX_NODE_SCORE * (total - MIN_THRESHOLD) // (highest - MIN_THRESHOLD)

    def group(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Hashable:
        """Group nodes by the sizes of the pod's images on them."""
        sizes = _sizes_on(node, pod)
        if not sizes:
            return None
        # The rest of the formula is the same for all nodes.
        found = tuple(sizes.get(image) for image in pod.traits.images)
        return found if any(size is not None for size in found) else None


def _sizes_on(node: NodeInfo, pod: PodInfo) -> dict[str, int]:
    """Return the bytes by name of those images on a node that the pod may use."""
    images = node.node.get("status", {}).get("images")
    if not images:
        return {}
    names = {*pod.traits.images, *(image.removesuffix(":latest") for image in pod.traits.images)}
    return image_sizes([image for image in images if not names.isdisjoint(image.get("names") or ())])

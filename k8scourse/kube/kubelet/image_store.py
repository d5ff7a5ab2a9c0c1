"""Tracks, reports, and garbage-collects the images on each node.

A real kubelet runs garbage collection every five minutes. To keep idle time free, a run is scheduled only when an image
is pulled or released while the disk is over its threshold.

Sources: pkg/kubelet/images/image_gc_manager.go, pkg/kubelet/nodestatus/setters.go (Images)
"""

from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from k8scourse.kube.images.behavior import image_of
from k8scourse.kube.images.image import ImageLayer
from k8scourse.kube.kubelet.container_status import runtime_names
from k8scourse.kube.kubelet.dependencies import KUBELET, Dependencies
from k8scourse.kube.kubelet.image_gc import PERIOD, Disk, Image, ImageGCPolicy, collect_images
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.timestamps import parse_time

MAX_REPORTED = 50
"""nodeStatusMaxImages. The largest images are reported."""


class StoredImage(NamedTuple):
    """An image on a disk."""

    size: int
    pulled: int
    """The time at which the pull completes, which may be in the future."""
    last_used: int = 0
    layers: tuple[ImageLayer, ...] = ()


class ImageStore:
    """The images stored on each node."""

    def __init__(self, tools: Dependencies, flags: Mapping[str, object]) -> None:
        """*flags* are the kubelet's: image-gc-high-threshold, image-gc-low-threshold, minimum-image-ttl-duration."""
        self._tools = tools
        self._policy = ImageGCPolicy(
            high=int(str(flags.get("image-gc-high-threshold", 85))),
            low=int(str(flags.get("image-gc-low-threshold", 80))),
            min_age=parse_duration(str(flags.get("minimum-image-ttl-duration", "2m"))),
        )
        self._images: dict[str, dict[str, StoredImage]] = {}
        self._planned: set[str] = set()
        """The nodes with a scheduled garbage collection run."""

    def copy_state(self, source: ImageStore) -> None:
        """Copy the state from *source*."""
        self._images = {node: images.copy() for node, images in source._images.items()}
        self._planned = source._planned.copy()

    def has(self, node: str, reference: str) -> bool:
        """Return whether an image is present on a node."""
        found = self._images.get(node, {}).get(reference)
        return found is not None and found.pulled <= self._tools.now

    def missing_bytes(self, node: str, layers: Iterable[ImageLayer]) -> int:
        """Return the total bytes of *layers* that are neither on the node nor being pulled."""
        there = self._layers(node)
        return sum(layer.size for layer in layers if layer.name not in there)

    def put(self, node: str, reference: str, layers: tuple[ImageLayer, ...], pulled: int) -> None:
        """Add an image that becomes available at the time *pulled*."""
        images = self._images.setdefault(node, {})
        # Pulling the same image again uses no extra space.
        if reference not in images:
            images[reference] = StoredImage(sum(layer.size for layer in layers), pulled, layers=layers)
            self._schedule_gc(node)

    def release(self, node: str, references: Collection[str]) -> None:
        """Mark images as no longer in use. They were last seen in use at the previous garbage collection run."""
        images = self._images.get(node, {})
        for reference in references:
            if reference in images:
                seen = self._last_gc_time(node, self._tools.now)
                # An image pulled after that run was never seen in use.
                if seen >= images[reference].pulled:
                    images[reference] = images[reference]._replace(last_used=seen)
        self._schedule_gc(node)

    def with_image_status(self, node: Object) -> Object:
        """Return the Node with its largest images in status.images, computed at read time."""
        name = node["metadata"]["name"]
        images = {one: image for one, image in self._images.get(name, {}).items() if image.pulled <= self._tools.now}
        if not images:
            return node
        largest = sorted(images.items(), key=lambda item: (-item[1].size, item[0]))[:MAX_REPORTED]
        listed = []
        for reference, image in largest:
            with_tag, with_digest = runtime_names(reference, image_of(reference, self._tools.images).digest)
            listed.append({"names": [with_digest, with_tag], "sizeBytes": image.size})
        return {**node, "status": {**(node.get("status") or {}), "images": listed}}

    # garbage collection

    def _disk(self, node: str) -> Disk | None:
        """Return the node's disk, or None if it has no ephemeral-storage capacity. Only images use space."""
        found = self._tools.informers.get("nodes", node)
        text = ((found or {}).get("status", {}).get("capacity") or {}).get("ephemeral-storage")
        if text is None:
            # A disk without a configured size never fills up.
            return None
        capacity = int(parse_quantity(text).value())
        return Disk(capacity, max(capacity - sum(self._layers(node).values()), 0))

    def _layers(self, node: str) -> dict[str, int]:
        """Return the sizes of the distinct layers on a node."""
        return {name: size for image in self._images.get(node, {}).values() for name, size in image.layers}

    def _last_gc_time(self, node: str, now: int) -> int:
        """Return the time of the latest garbage collection run at or before *now*."""
        found = self._tools.informers.get("nodes", node)
        # Runs occur at kubelet start and then every five minutes.
        began = parse_time(found["metadata"]["creationTimestamp"]) if found is not None else now
        return began + (now - began) // PERIOD * PERIOD

    def _schedule_gc(self, node: str) -> None:
        disk = self._disk(node) if node not in self._planned else None
        # Schedule a run only if it could remove something.
        if disk is not None and disk.capacity and disk.usage >= self._policy.high:
            self._planned.add(node)
            next_run = self._last_gc_time(node, self._tools.now) + PERIOD
            self._tools.engine.call_at(next_run, KUBELET, "collect_images", node)

    def collect(self, node: str, in_use: Collection[str]) -> tuple[list[str], tuple[str, str] | None]:
        """Run garbage collection. Return the removed images, and a node warning if too little was freed."""
        self._planned.discard(node)
        disk, now = self._disk(node), self._tools.now
        if disk is None:
            return [], None
        kept = self._images.get(node, {})
        images = [
            Image(name, one.size, self._first_detected(node, one), one.last_used, in_use=name in in_use)
            for name, one in kept.items()
        ]
        # began=0: assume that the kubelet has always been running.
        found = collect_images(images, disk, self._policy, now=now, began=0)
        gone = [one.image.id for one in found.removed]
        for name in gone:
            del kept[name]
        # Images that are too young now may be removable in a later run.
        young = any(not one.in_use and now - one.first_detected < self._policy.min_age for one in images)
        if young:
            self._schedule_gc(node)
        return gone, found.event

    def _first_detected(self, node: str, image: StoredImage) -> int:
        """Return the time of the first garbage collection run after the pull."""
        before = self._last_gc_time(node, image.pulled)
        return before if before == image.pulled else before + PERIOD

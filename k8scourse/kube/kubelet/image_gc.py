"""Pure functions for the kubelet's image garbage collection.

Sources: pkg/kubelet/images/image_gc_manager.go, pkg/kubelet/apis/config/validation/validation.go,
pkg/kubelet/kubelet.go (StartGarbageCollection)
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from k8scourse.kube.kubelet import messages
from k8scourse.kube.machinery.duration import format_duration

SECOND = 1_000_000_000
PERIOD = 300 * SECOND
"""The interval between image garbage collection runs."""

BY_AGE, BY_SPACE = "age", "space"


class ImageGCPolicy(NamedTuple):
    """The settings of a KubeletConfiguration, with their defaults; ages in nanoseconds."""

    # The gap between the thresholds prevents frequent collections.
    high: int = 85
    """imageGCHighThresholdPercent: the disk usage that triggers collection."""
    low: int = 80
    """imageGCLowThresholdPercent: the disk usage to free down to."""
    min_age: int = 120 * SECOND
    """imageMinimumGCAge: younger images are not removed to free space."""
    max_age: int = 0
    """imageMaximumGCAge: images unused for longer are removed regardless of disk usage. 0 disables this."""

    @property
    def enabled(self) -> bool:
        """Whether images are collected at all: a high threshold of 100 without a maximum age switches it off."""
        return self.high != 100 or self.max_age != 0


def validate(policy: ImageGCPolicy) -> list[str]:
    """Return the configuration errors that would prevent a kubelet from starting."""
    errors: list[str] = []
    for name, flag, value in (("High", "high", policy.high), ("Low", "low", policy.low)):
        if not 0 <= value <= 100:
            errors.append(messages.IMAGE_GC_PERCENT.format(name=name, flag=flag, value=value))
    if policy.low >= policy.high:
        errors.append(messages.IMAGE_GC_ORDER.format(low=policy.low, high=policy.high))
    for name, age in (("imageMinimumGCAge", policy.min_age), ("imageMaximumGCAge", policy.max_age)):
        if age < 0:
            errors.append(messages.IMAGE_GC_NEGATIVE_AGE.format(name=name, age=format_duration(age)))
    if 0 < policy.max_age <= policy.min_age:
        ages = {"longest": format_duration(policy.max_age), "shortest": format_duration(policy.min_age)}
        errors.append(messages.IMAGE_GC_AGE_ORDER.format(**ages))
    return errors


@dataclass(frozen=True, slots=True)
class Image:
    """The kubelet's record of an image. *size* is in bytes, and timestamps are in nanoseconds."""

    id: str
    size: int
    first_detected: int
    last_used: int = 0
    """When the image was last seen in use, or 0 if never."""
    in_use: bool = False
    """Whether a container uses the image, including a stopped container that has not been removed."""
    pinned: bool = False
    """Whether the container runtime protects the image, as it does the pause image."""


class Disk(NamedTuple):
    """The file system of the images, in bytes."""

    capacity: int
    available: int

    @property
    def usage(self) -> int:
        """The usage in percent; the free part is rounded down, so that 159 free bytes of 1000 count as 85 % used."""
        # Integer arithmetic, as upstream.
        return 100 - min(self.available, self.capacity) * 100 // self.capacity


class RemovedImage(NamedTuple):
    """An image that was removed because of its age or to free space."""

    image: Image
    reason: str


class ImageCollection(NamedTuple):
    """The result of one image garbage collection run."""

    removed: tuple[RemovedImage, ...] = ()
    bytes_to_free: int = 0
    """Bytes that had to be freed for space."""
    event: tuple[str, str] | None = None
    """(reason, message) of a Warning about the node, when too little could be freed."""

    @property
    def freed(self) -> int:
        """The bytes of all removed images."""
        return sum(one.image.size for one in self.removed)


def collect_images(
    images: Iterable[Image], disk: Disk, policy: ImageGCPolicy, *, now: int, began: int
) -> ImageCollection:
    """Remove expired images, then as many others as needed to free disk space (GarbageCollect).

    *began* is when garbage collection started. *disk* is the current usage, which is not adjusted for the expired
    images.
    """
    if not policy.enabled:
        return ImageCollection()
    candidates = _in_eviction_order(images)
    old = [image for image in candidates if _is_too_old(image, policy, now, began)]
    # Expired images are removed regardless of disk usage.
    removed = [RemovedImage(image, BY_AGE) for image in old]
    # The statistics of a disk can be missing for a moment after a start.
    if disk.capacity == 0:
        return ImageCollection(tuple(removed), event=("InvalidDiskCapacity", messages.INVALID_CAPACITY))
    # Collection starts at exactly the threshold.
    if disk.usage < policy.high:
        return ImageCollection(tuple(removed))
    # Down to the low threshold, not just below the high one.
    bytes_to_free = disk.capacity * (100 - policy.low) // 100 - min(disk.available, disk.capacity)
    rest = [image for image in candidates if image not in old]
    chosen = _free_space(rest, bytes_to_free, policy, now)
    freed = sum(image.size for image in chosen)
    removed += [RemovedImage(image, BY_SPACE) for image in chosen]
    # Warn only if not enough space was freed.
    return ImageCollection(tuple(removed), bytes_to_free, _failure(disk, freed) if freed < bytes_to_free else None)


def _in_eviction_order(images: Iterable[Image]) -> list[Image]:
    """Return the removable images, sorted by last use and then by first detection."""
    candidates = [image for image in images if not image.in_use and not image.pinned]
    return sorted(candidates, key=lambda image: (image.last_used, image.first_detected))


def _is_too_old(image: Image, policy: ImageGCPolicy, now: int, began: int) -> bool:
    """Return whether an image has been unused for longer than the maximum age (freeOldImages).

    The kubelet must have run for at least that long, because it has no usage history after a restart.
    """
    return bool(policy.max_age) and now - began > policy.max_age and now - image.last_used > policy.max_age


def _free_space(images: Sequence[Image], bytes_to_free: int, policy: ImageGCPolicy, now: int) -> list[Image]:
    """Select the images to remove to free *bytes_to_free* bytes (freeSpace)."""
    chosen: list[Image] = []
    freed = 0
    for image in images:
        # `>=` skips images that were seen in use during this run.
        if image.last_used >= now or now - image.first_detected < policy.min_age:
            continue
        chosen.append(image)
        freed += image.size
        if freed >= bytes_to_free:
            break
    return chosen


def _failure(disk: Disk, freed: int) -> tuple[str, str]:
    text = messages.FREE_DISK_SPACE_FAILED.format(usage=disk.usage, size=format_size(disk.capacity), freed=freed)
    return "FreeDiskSpaceFailed", text


def format_size(size: int) -> str:
    """Format bytes as in the FreeDiskSpaceFailed event: ``1000 B``, ``93.1 GiB``."""
    if size < 1024:
        return f"{size} B"
    scaled = size / 1024
    # go-units prints one decimal with units of 1024.
    for unit in ("KiB", "MiB", "GiB"):
        if scaled < 1024:
            return f"{scaled:.1f} {unit}"
        scaled /= 1024
    return f"{scaled:.1f} TiB"

"""Pure functions for the kubelet's garbage collection of dead containers.

Source: pkg/kubelet/kuberuntime/kuberuntime_gc.go (evictContainers)
"""

from collections.abc import Iterable
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class ContainerGCPolicy:
    """The kubelet's flags about dead containers, with their defaults; a negative number sets no limit.

    Without these rules, a container that crashes all day would fill the disk; with none kept, `kubectl logs --previous`
    would find nothing.
    """

    per_container: int = 1
    """--maximum-dead-containers-per-container: kept for each container of each pod."""
    max_total: int = -1
    """--maximum-dead-containers: kept on the node."""
    min_age: int = 0
    """--minimum-container-ttl-duration in nanoseconds. Younger containers are kept and not counted."""


@dataclass(frozen=True, slots=True)
class DeadContainer:
    """An exited container. *created* is a timestamp in nanoseconds."""

    id: str
    pod: str
    container: str
    """The container's name in its pod; a restarted one leaves several dead containers of one name."""
    created: int
    pod_deleted: bool = False


Unit = tuple[str, str]
"""(pod, container name): the group within which newer dead containers replace older ones."""


def collect_containers(
    dead: Iterable[DeadContainer], policy: ContainerGCPolicy, *, now: int
) -> tuple[DeadContainer, ...]:
    """Return the dead containers to keep, in their original order.

    Containers of deleted pods are removed. Each unit keeps its newest containers up to the per-container limit. If the
    node limit is still exceeded, each unit keeps an equal share (at least one), and then the oldest are removed.
    """
    containers = tuple(dead)
    # These are too young to remove and do not count toward the limits.
    young = {one.id for one in containers if now - one.created < policy.min_age}
    units: dict[Unit, list[DeadContainer]] = {}
    for one in sorted(containers, key=lambda one: -one.created):
        # Containers of deleted pods are removed regardless of the limits.
        if one.id not in young and not one.pod_deleted:
            units.setdefault((one.pod, one.container), []).append(one)
    if policy.per_container >= 0:
        units = _newest(units, policy.per_container)
    if 0 <= policy.max_total < _count(units):
        # An equal share for each container, at least one, so that none loses its only log.
        units = _newest(units, max(policy.max_total // len(units), 1))
    left = sorted((one for unit in units.values() for one in unit), key=lambda one: -one.created)
    if policy.max_total >= 0:
        left = left[: policy.max_total]
    kept = young.union(one.id for one in left)
    return tuple(one for one in containers if one.id in kept)


def _newest(units: dict[Unit, list[DeadContainer]], number: int) -> dict[Unit, list[DeadContainer]]:
    return {unit: containers[:number] for unit, containers in units.items()}


def _count(units: dict[Unit, list[DeadContainer]]) -> int:
    return sum(map(len, units.values()))

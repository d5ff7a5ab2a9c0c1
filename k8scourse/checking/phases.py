"""Varies the timing of polling loops so that an answer cannot pass by chance.

KEDA polls every 30 seconds and the HPA syncs every 15, and load can arrive at any point in either period. From the
first load onward, an answer runs in several forks that differ only in this offset.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.kube.addons.keda.scaling_controller import ScalingController
from k8scourse.kube.autoscaling.horizontal_controller import HorizontalController
from k8scourse.scenario.keywords import keyword_of
from k8scourse.scenario.model import LocatedValue


class PollingPhase(NamedTuple):
    """The fraction of each loop's period that remains when load arrives."""

    autoscaler: float
    keda: float


PHASES = (PollingPhase(1, 1), PollingPhase(0.2, 0.5), PollingPhase(0.6, 0.1))
"""The first phase has the longest delay: both loops have just run."""


def first_load(actions: Sequence[LocatedValue]) -> int | None:
    """Return the index of the first action that generates load, or None."""
    for index, action in enumerate(actions):
        if keyword_of(action.value).is_load:
            return index
    return None


def has_loops(cluster: Cluster) -> bool:
    """Return whether any HPA or KEDA polling loop is active."""
    return any(component.has_loops for component in _polling_controllers(cluster))


def apply_phase(cluster: Cluster, phase: PollingPhase) -> None:
    """Run all polling loops now and schedule their next run according to *phase*."""
    for component in _polling_controllers(cluster):
        share = phase.keda if isinstance(component, ScalingController) else phase.autoscaler
        component.engine.call_soon(component.name, "shift", share)
    cluster.control.settle()


def _polling_controllers(cluster: Cluster) -> Iterator[HorizontalController | ScalingController]:
    return (item for item in cluster.view.components if isinstance(item, HorizontalController | ScalingController))

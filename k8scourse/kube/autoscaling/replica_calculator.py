"""Pure functions that compute a replica proposal from metric values.

As in Kubernetes, quantities are integer milli-units and ratios are floats. This matters at the tolerance boundaries.

Sources: pkg/controller/podautoscaler/{replica_calculator.go,metrics/utilization.go}
"""

import math
from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.component_helpers.pod_requests import is_sidecar, pod_requests
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, pod_condition
from k8scourse.kube.component_helpers.resource_names import is_pod_level
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.timestamps import parse_time

SECOND = 1_000_000_000
CPU_INITIALIZATION_PERIOD = 300 * SECOND
"""--horizontal-pod-autoscaler-cpu-initialization-period: how long startup may distort CPU samples."""
INITIAL_READINESS_DELAY = 30 * SECOND
"""--horizontal-pod-autoscaler-initial-readiness-delay: pods unready since this period count as never ready."""
MAX_INT32, MIN_INT64, MAX_INT64 = 2**31 - 1, -(2**63), 2**63 - 1


class CalculationError(K8sCourseError, ValueError):
    """A replica count cannot be computed. The message matches Kubernetes."""


class MissingRequestError(CalculationError):
    """A container lacks the request of which its utilization would be a percentage."""


class NoSamplesError(CalculationError):
    """The metrics API responds, but has no usable sample of any pod."""


class Tolerances(NamedTuple):
    """How far the usage ratio may deviate from 1 without triggering scaling."""

    down: float = 0.1
    up: float = 0.1

    def is_within(self, ratio: float) -> bool:
        """Return whether *ratio* is within the tolerance."""
        return (1.0 - self.down) <= ratio <= (1.0 + self.up)


DEFAULT_TOLERANCES = Tolerances()
"""--horizontal-pod-autoscaler-tolerance"""


class Sample(NamedTuple):
    """A metric sample for one pod."""

    value: int
    """In milli-units."""
    taken: int = 0
    """The timestamp, in nanoseconds since the Unix epoch."""
    window: int = 60 * SECOND
    """The sampling window, in nanoseconds."""


class Proposal(NamedTuple):
    """The replica count proposed for one metric, with the details of the calculation."""

    replicas: int
    current: int
    """The current value shown in the HPA status, in milli-units."""
    ratio: float
    """The final ratio of the current value to the target."""
    rule: str
    """WITHIN, COUNTED, TOTAL or one of the other rules below."""
    percent: int | None = None
    """Utilization as a truncated percentage of the requests."""
    pods: int = 0
    """The pod count by which the ratio was multiplied."""
    unready: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    total: tuple[int, int] | None = None
    """For AverageValue targets: the total value and the target per pod, in milli-units."""


WITHIN_TOLERANCE = "the ratio is within the tolerance"
RATIO_RULE = "ratio × pods, rounded up"
TOTAL = "total / target per pod, rounded up"
WITHIN_AFTER_FILLING = "unready pods and pods without metrics could bring the ratio back to the target"
OTHER_DIRECTION = "counting all pods would reverse the scaling direction"


class PodGroups(NamedTuple):
    """Pods grouped by readiness and metric availability."""

    ready: int
    unready: frozenset[str]
    missing: frozenset[str]
    ignored: frozenset[str]


def group_pods(pods: Iterable[Object], samples: Mapping[str, Sample], resource: str, now: int) -> PodGroups:
    """Classify pods as ready, unready, missing or ignored (groupPods). The Ready condition matters only for CPU."""
    ready = 0
    unready: set[str] = set()
    missing: set[str] = set()
    ignored: set[str] = set()
    for pod in pods:
        name, status = pod["metadata"]["name"], pod.get("status") or {}
        sample = samples.get(name)
        if pod["metadata"].get("deletionTimestamp") is not None or status.get("phase") == "Failed":
            ignored.add(name)
        elif status.get("phase") == "Pending":
            unready.add(name)
        elif sample is None:
            missing.add(name)
        elif resource == "cpu" and _is_startup_sample(pod, sample, now):
            unready.add(name)
        else:
            ready += 1
    return PodGroups(ready, frozenset(unready), frozenset(missing), frozenset(ignored))


def _is_startup_sample(pod: Object, sample: Sample, now: int) -> bool:
    """Return whether a CPU sample may be distorted by pod startup."""
    condition, started = pod_condition(pod, "Ready"), pod["status"].get("startTime")
    if condition is None or not started:
        return True
    is_unready, since = condition.get("status") == "False", parse_time(condition["lastTransitionTime"])
    if parse_time(started) + CPU_INITIALIZATION_PERIOD > now:
        return is_unready or sample.taken < since + sample.window
    return is_unready and parse_time(started) + INITIAL_READINESS_DELAY > since


def requests_of(pods: Iterable[Object], resource: str, container: str = "") -> dict[str, int]:
    """Return each pod's request for *resource*, in milli-units (calculateRequests). Raises CalculationError."""
    return {pod["metadata"]["name"]: _request(pod, resource, container) for pod in pods}


def _request(pod: Object, resource: str, container: str) -> int:
    name, spec = pod["metadata"]["name"], pod["spec"]
    at_pod_level = (spec.get("resources") or {}).get("requests") or {}
    if not container and any(map(is_pod_level, at_pod_level)):
        amount = pod_requests(pod).get(resource)
        if amount is None:
            raise CalculationError(f"missing pod-level request for {resource} in Pod {name}")
        return amount.milli_value()
    total = 0
    for one in (*spec["containers"], *filter(is_sidecar, spec.get("initContainers") or ())):
        if container in ("", one["name"]):
            desired = ((one.get("resources") or {}).get("requests") or {}).get(resource)
            if desired is None:
                raise MissingRequestError(f"missing request for {resource} in container {one['name']} of Pod {name}")
            total += parse_quantity(desired).milli_value()
        if container == one["name"]:
            return total
    if container:
        raise CalculationError(f"container {container} not found in Pod {name}")
    return total


UsageRatioFunction = Callable[[Mapping[str, int]], float]
"""Computes the usage ratio from per-pod values."""


def utilization_replicas(
    pods: list[Object],
    samples: Mapping[str, Sample],
    *,
    resource: str,
    target: int,
    current: int,
    now: int,
    container: str = "",
    tolerances: Tolerances = DEFAULT_TOLERANCES,
) -> Proposal:
    """Propose replicas for a Utilization target (GetResourceReplicas). Raises CalculationError."""
    groups, values = _usable_samples(pods, samples, resource, now)
    requests = requests_of(pods, resource, container)

    def percent_of(amounts: Mapping[str, int]) -> int:
        requested = sum(requests[name] for name in amounts if name in requests)
        if requested == 0:
            raise CalculationError("no metrics returned matched known pods")
        return sum(value for name, value in amounts.items() if name in requests) * 100 // requested

    percent = percent_of(values)
    # A pod without a sample counts as if it used all that it requests, or the target if that is more.
    filler = {name: requests[name] * max(100, target) // 100 for name in groups.missing}
    found = _calculate_replicas(
        groups, values, lambda amounts: percent_of(amounts) / target, filler, current, tolerances
    )
    known = [value for name, value in values.items() if name in requests]
    return _proposal(found, groups, sum(known) // len(known), percent)


def average_replicas(
    pods: list[Object],
    samples: Mapping[str, Sample],
    *,
    target: int,
    current: int,
    now: int,
    resource: str = "",
    tolerances: Tolerances = DEFAULT_TOLERANCES,
) -> Proposal:
    """Propose replicas for a per-pod AverageValue target (calcPlainMetricReplicas).

    Raises CalculationError.
    """
    groups, values = _usable_samples(pods, samples, resource, now)

    def ratio_of(amounts: Mapping[str, int]) -> float:
        return (sum(amounts.values()) // len(amounts)) / target

    found = _calculate_replicas(groups, values, ratio_of, dict.fromkeys(groups.missing, target), current, tolerances)
    return _proposal(found, groups, sum(values.values()) // len(values))


def _usable_samples(
    pods: list[Object], samples: Mapping[str, Sample], resource: str, now: int
) -> tuple[PodGroups, dict[str, int]]:
    if not pods:
        raise CalculationError("no pods returned by selector while calculating replica count")
    groups = group_pods(pods, samples, resource, now)
    left_out = groups.ignored | groups.unready
    values = {name: sample.value for name, sample in samples.items() if name not in left_out}
    if not values:
        raise NoSamplesError("did not receive metrics for targeted pods (pods might be unready)")
    return groups, values


class _ReplicaCount(NamedTuple):
    replicas: int
    ratio: float
    rule: str
    pods: int


def _proposal(found: _ReplicaCount, groups: PodGroups, current: int, percent: int | None = None) -> Proposal:
    unready, missing = tuple(sorted(groups.unready)), tuple(sorted(groups.missing))
    return Proposal(found.replicas, current, found.ratio, found.rule, percent, found.pods, unready, missing)


def _calculate_replicas(
    groups: PodGroups,
    values: dict[str, int],
    ratio_of: UsageRatioFunction,
    filler: Mapping[str, int],
    current: int,
    tolerances: Tolerances,
) -> _ReplicaCount:
    """Compute replicas from per-pod values. *filler* supplies values for missing pods when scaling down."""
    ratio = ratio_of(values)
    up_with_unready = bool(groups.unready) and ratio > 1.0
    if not up_with_unready and not groups.missing:
        if tolerances.is_within(ratio):
            return _ReplicaCount(current, ratio, WITHIN_TOLERANCE, groups.ready)
        return _ReplicaCount(math.ceil(ratio * groups.ready), ratio, RATIO_RULE, groups.ready)
    # Assume conservative values for pods without metrics, which dampens the change.
    values = dict(values)
    if ratio < 1.0:
        values.update(filler)
    elif ratio > 1.0:
        values.update(dict.fromkeys(groups.missing, 0))
    if up_with_unready:
        values.update(dict.fromkeys(groups.unready, 0))
    new = ratio_of(values)
    if tolerances.is_within(new) or (ratio < 1.0 < new) or (new < 1.0 < ratio):
        return _ReplicaCount(current, new, WITHIN_AFTER_FILLING, len(values))
    desired = math.ceil(new * len(values))
    if (new < 1.0 and desired > current) or (new > 1.0 and desired < current):
        return _ReplicaCount(current, new, OTHER_DIRECTION, len(values))
    return _ReplicaCount(desired, new, RATIO_RULE, len(values))


def value_replicas(
    pods: list[Object], *, measured: int, target: int, current: int, tolerances: Tolerances = DEFAULT_TOLERANCES
) -> Proposal:
    """Propose replicas for a Value target of an object or external metric (getUsageRatioReplicaCount).

    The value is not averaged over pods, so each sync scales up again while it exceeds the target. Raises
    CalculationError.
    """
    ratio = measured / target
    if current == 0:
        return Proposal(math.ceil(ratio), measured, ratio, RATIO_RULE, pods=1)
    if tolerances.is_within(ratio):
        return Proposal(current, measured, ratio, WITHIN_TOLERANCE)
    if not pods:
        text = "no pods returned by selector while calculating replica count"
        raise CalculationError(f"unable to calculate ready pods: {text}")
    ready = sum(pod["status"].get("phase") == "Running" and is_pod_ready(pod) for pod in pods)
    return Proposal(min(math.ceil(ratio * ready), MAX_INT32), measured, ratio, RATIO_RULE, pods=ready)


def per_pod_replicas(*, measured: int, target: int, pods: int, tolerances: Tolerances = DEFAULT_TOLERANCES) -> Proposal:
    """Propose replicas for an AverageValue target of an object or external metric.

    *pods* is status.replicas of the target; whether they are ready does not matter.
    """
    total = (measured, target)
    if not pods:  # Go divides by zero here, and `kubectl get hpa` shows the overflowed result
        return Proposal(min(math.ceil(measured / target), MAX_INT32), MIN_INT64, math.inf, TOTAL, total=total)
    ratio, average = measured / (target * pods), min(math.ceil(measured / pods), MAX_INT64)
    if tolerances.is_within(ratio):
        return Proposal(pods, average, ratio, WITHIN_TOLERANCE, pods=pods, total=total)
    return Proposal(min(math.ceil(measured / target), MAX_INT32), average, ratio, TOTAL, pods=pods, total=total)

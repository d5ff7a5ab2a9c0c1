"""Forecasts a day of load under one scaling strategy, using the KEDA and HPA algorithms without a cluster.

Pods are modeled only as a count, which is fast enough for interactive comparisons. Tests in tests/kube/autoscaling/load
check that the full simulation agrees.
"""

import math
from dataclasses import dataclass
from typing import NamedTuple

from k8scourse.kube.autoscaling.load.arrivals import DAY, Arrivals
from k8scourse.kube.autoscaling.load.queue_model import QueueModel
from k8scourse.kube.autoscaling.rates import STABILIZATION_WINDOW, ScalingHistory, normalize, window
from k8scourse.kube.autoscaling.rates import TimestampedReplicas as Advice
from k8scourse.kube.autoscaling.replica_calculator import DEFAULT_TOLERANCES, per_pod_replicas
from k8scourse.kube.machinery.objects import Object

SECOND = 1_000_000_000
SYNC_SECONDS = 15
"""The HPA controller's sync period in seconds."""


@dataclass(frozen=True, slots=True)
class Worker:
    """The performance model of a worker pod."""

    service: float = 1.0
    """The processing time per request, in seconds."""
    start: float = 5.0
    """The startup time of a new pod, in seconds."""
    busy_percent: int = 100
    """CPU usage while busy, as a percentage of the CPU request. Low for I/O-bound workers."""
    prefetch: int = 1
    """The number of requests that a pod fetches from the queue at a time."""
    cpu: float = 0.5
    """The CPU request, which determines the cost under per-pod billing."""


@dataclass(frozen=True, slots=True)
class FixedReplicas:
    """A fixed replica count."""

    replicas: int


@dataclass(frozen=True, slots=True)
class CPUScaling:
    """A HorizontalPodAutoscaler with a CPU utilization target."""

    percent: int = 70
    min_replicas: int = 1
    max_replicas: int = 60
    behavior: Object | None = None


@dataclass(frozen=True, slots=True)
class QueueScaling:
    """A ScaledObject whose trigger reads the length of the queue."""

    per_pod: float = 10
    min_replicas: int = 0
    max_replicas: int = 100
    activation: float = 0
    polling: int = 30
    cooldown: int = 300
    counts_in_flight: bool = True
    """Whether the queue length includes in-flight requests (unacknowledged messages in RabbitMQ)."""
    behavior: Object | None = None


Strategy = FixedReplicas | CPUScaling | QueueScaling


class Phase(NamedTuple):
    """The times of the first HPA sync and KEDA poll, in seconds after midnight. Users cannot control these."""

    sync: int = 0
    poll: int = 0


DEFAULT_WORKER, DEFAULT_PHASE = Worker(), Phase()


class LoadSample(NamedTuple):
    """The pod count and backlog at one point in time."""

    second: int
    pods: int
    requests: float


@dataclass(slots=True)
class DayForecast:
    """The cost and service quality over one day."""

    pod_seconds: float = 0.0
    requests: float = 0.0
    waited: float = 0.0
    """The total time that requests spent waiting, in seconds."""
    busy: float = 0.0
    """Pod-seconds spent processing requests."""
    peak: float = 0.0
    """The maximum number of waiting requests."""
    backlog: float = 0.0
    """The unfinished requests at midnight."""
    changes: int = 0
    """How often the number of pods changed."""
    samples: tuple[LoadSample, ...] = ()

    @property
    def pod_hours(self) -> float:
        """The total pod time in hours."""
        return self.pod_seconds / 3600

    @property
    def mean_wait(self) -> float:
        """The mean time in seconds before a pod starts processing a request."""
        return self.waited / self.requests if self.requests else 0.0

    @property
    def idle(self) -> float:
        """Pod-seconds not spent processing requests."""
        return max(0.0, self.pod_seconds - self.busy)


def forecast(
    arrivals: Arrivals, strategy: Strategy, worker: Worker = DEFAULT_WORKER, phase: Phase = DEFAULT_PHASE
) -> DayForecast:
    """Simulate one day from midnight to midnight."""
    return _DaySimulation(arrivals, strategy, worker, phase).run()


class _Totals(NamedTuple):
    """The running totals at one point in time."""

    second: int
    pod_seconds: float
    waited: float
    busy: float
    changes: int
    sample_count: int


class _DaySimulation:
    """Simulates a day event by event, skipping ahead when the state becomes periodic."""

    def __init__(self, arrivals: Arrivals, strategy: Strategy, worker: Worker, phase: Phase) -> None:
        self._arrivals, self._strategy, self._worker, self._phase = arrivals, strategy, worker, phase
        self._pods = strategy.replicas if isinstance(strategy, FixedReplicas) else strategy.min_replicas
        self._work = QueueModel(worker.service, workers=self._pods, prefetch=worker.prefetch)
        self._starting: list[tuple[int, int]] = []
        """(ready time, count) for each batch of starting pods."""
        self._history = ScalingHistory()
        self._now = self._changes = 0
        self._decision = (0.0, 0, 0)
        self._cooling = False
        self._pod_seconds = 0.0
        self._active: int | None = None
        """When a poll last found the trigger active."""
        self._samples = [LoadSample(0, self._pods, 0.0)]
        self._longest = _history_window(None if isinstance(strategy, FixedReplicas) else strategy.behavior)
        self._polling = strategy.polling if isinstance(strategy, QueueScaling) else SYNC_SECONDS
        self._next_sync = DAY if isinstance(strategy, FixedReplicas) else phase.sync
        self._next_poll = phase.poll if isinstance(strategy, QueueScaling) else DAY

    def run(self) -> DayForecast:
        while self._now < DAY:
            until = self._arrivals.next_change(self._now)
            self._work.rate = self._arrivals.rate(self._now)
            self._run_interval(until)
        work = self._work
        self._samples.append(LoadSample(DAY, self._pods, work.requests))
        return DayForecast(
            self._pod_seconds,
            self._arrivals.daily_total,
            work.waited,
            work.busy,
            work.peak,
            work.left,
            self._changes,
            tuple(self._samples),
        )

    def _run_interval(self, until: int) -> None:
        """Simulate an interval with a constant request rate."""
        seen: dict[object, _Totals] = {}
        summaries: set[object] = set()
        every = math.lcm(SYNC_SECONDS, self._polling)
        while self._now < until:
            if self._now == self._next_sync and (self._now - self._phase.sync) % every == 0:
                summary = (self._pods, self._work.requests, self._work.left)
                if summary in summaries:  # a cheap check before comparing the full state
                    state, sums = self._state(), self._totals()
                    if state in seen:
                        self._skip_cycles(seen[state], sums, until)
                        seen.clear()
                    else:
                        seen[state] = sums
                summaries.add(summary)
            self._run_due_loops()
            starts = self._starting[0][0] if self._starting else until
            self._advance(min(until, self._next_sync, self._next_poll, starts) - self._now)

    # time

    def _advance(self, seconds: int) -> None:
        self._work.advance(seconds)
        self._pod_seconds += self._pods * seconds
        self._now += seconds
        while self._starting and self._starting[0][0] <= self._now:
            self._work.add_workers(self._starting.pop(0)[1])

    def _run_due_loops(self) -> None:
        strategy = self._strategy
        if self._now == self._next_poll and isinstance(strategy, QueueScaling):
            self._next_poll += self._polling
            self._poll(strategy)
        if self._now == self._next_sync and not isinstance(strategy, FixedReplicas):
            self._next_sync += SYNC_SECONDS
            self._sync_hpa(strategy)

    # Cycle detection

    def _state(self) -> object:
        """Return all state that determines the future, with times relative to now."""
        now, work = self._now, self._work
        nanoseconds = now * SECOND
        memory = (
            frozenset(
                (one.replicas, nanoseconds - one.time) for one in known if one.time >= nanoseconds - self._longest
            )
            for known in (self._history.recommendations, self._history.scale_up_events, self._history.scale_down_events)
        )
        cooldown = self._strategy.cooldown if isinstance(self._strategy, QueueScaling) else 0
        return (
            self._pods,
            tuple((time - now, count) for time, count in self._starting),
            *(round(amount, 6) for amount in (work.requests, work.in_progress, work.left, work.prefetched)),
            work.prefetching_workers,
            None if self._active is None else min(now - self._active, cooldown + 1),
            *memory,
        )

    def _totals(self) -> _Totals:
        work = self._work
        return _Totals(self._now, self._pod_seconds, work.waited, work.busy, self._changes, len(self._samples))

    def _skip_cycles(self, first: _Totals, second: _Totals, until: int) -> None:
        """Skip as many repetitions of the cycle between two equal states as fit before *until*."""
        period = second.second - first.second
        times = (until - self._now) // period
        moments = self._samples[first.sample_count : second.sample_count]
        for number in range(1, times + 1):
            self._samples += [one._replace(second=one.second + number * period) for one in moments]
        skipped = times * period
        self._now += skipped
        self._next_sync += skipped
        self._next_poll += skipped
        self._pod_seconds += times * (second.pod_seconds - first.pod_seconds)
        self._work.waited += times * (second.waited - first.waited)
        self._work.busy += times * (second.busy - first.busy)
        self._changes += times * (second.changes - first.changes)
        self._starting = [(time + skipped, count) for time, count in self._starting]
        self._active = None if self._active is None else self._active + skipped
        for known in (self._history.recommendations, self._history.scale_up_events, self._history.scale_down_events):
            known[:] = [Advice(one.replicas, one.time + skipped * SECOND) for one in known]

    # Control loops

    def _queue_length(self, strategy: QueueScaling) -> int:
        """Return the queue length that a scaler sees, rounded down to whole requests."""
        return math.floor((self._work.requests if strategy.counts_in_flight else self._work.waiting) + _ROUNDING)

    def _poll(self, strategy: QueueScaling) -> None:
        """Run one KEDA poll, which scales to and from zero."""
        active = self._queue_length(strategy) > strategy.activation
        self._cooling = not active and not strategy.min_replicas
        if active:
            self._active = self._now
            if not self._pods:
                self._scale(max(1, strategy.min_replicas))
        elif not strategy.min_replicas and (self._active is None or self._active + strategy.cooldown < self._now):
            self._scale(0)

    def _sync_hpa(self, strategy: CPUScaling | QueueScaling) -> None:
        """Run one HPA sync, which scales at one replica or more."""
        if not self._pods:
            return
        if isinstance(strategy, QueueScaling):
            measured, target = self._queue_length(strategy) * 1000, round(strategy.per_pod * 1000)
            desired = per_pod_replicas(measured=measured, target=target, pods=self._pods).replicas
            metric = measured / 1000
        else:
            desired = self._by_cpu(strategy)
            metric = math.floor(self._work.utilization * self._worker.busy_percent + _ROUNDING)
        now = self._now * SECOND
        self._history.begin(self._pods, now)
        allowed = normalize(
            self._history,
            strategy.behavior,
            desired=desired,
            current=self._pods,
            min_replicas=max(1, strategy.min_replicas),
            max_replicas=strategy.max_replicas,
            now=now,
        )
        self._history.record_scale_event(strategy.behavior, self._pods, allowed.replicas, now)
        self._decision = (metric, desired, allowed.stabilized)
        self._scale(allowed.replicas)

    def _by_cpu(self, strategy: CPUScaling) -> int:
        """Return the desired replicas for CPU. Starting pods count as 0% usage, so they can only dampen a scale-up."""
        ready = self._work.workers
        if not ready:
            return self._pods
        used = self._work.utilization * self._worker.busy_percent
        ratio = math.floor(used + _ROUNDING) / strategy.percent
        if ratio > 1 and ready < self._pods:
            ratio = max(1.0, math.floor(used * ready / self._pods + _ROUNDING) / strategy.percent)
            ready = self._pods
        return self._pods if DEFAULT_TOLERANCES.is_within(ratio) else math.ceil(ratio * ready)

    def _scale(self, pods: int) -> None:
        more = pods - self._pods
        if not more:
            return
        if more > 0:
            self._starting.append((self._now + math.ceil(self._worker.start), more))
        else:  # remove starting pods first, because they are still idle
            while more and self._starting:
                time, count = self._starting.pop()
                kept = max(0, count + more)
                more += count - kept
                if kept:
                    self._starting.append((time, kept))
            self._work.remove_workers(-more)
        self._pods = pods
        self._changes += 1
        self._samples.append(LoadSample(self._now, pods, self._work.requests))


class Observation(NamedTuple):
    """The state of the workload and its autoscaler, valid until the next observation."""

    second: int
    pods: int
    ready: int
    waiting: int
    decision: tuple[float, int, int]
    """The metric, the recommendation and the stabilized recommendation of the last HPA sync."""
    stabilizing: bool
    cooling: bool


def observe(arrivals: Arrivals, strategy: Strategy, worker: Worker = DEFAULT_WORKER) -> list[Observation]:
    """Simulate the same day as `forecast` and return every change of state."""
    simulation = _ObservedDay(arrivals, strategy, worker)
    simulation.run()
    return simulation.trace


class _ObservedDay(_DaySimulation):
    def __init__(self, arrivals: Arrivals, strategy: Strategy, worker: Worker) -> None:
        super().__init__(arrivals, strategy, worker, DEFAULT_PHASE)
        self.trace: list[Observation] = []
        self._observe()

    def _observe(self) -> None:
        _, recommended, stabilized = self._decision
        running = self._pods > 0
        state = (
            self._pods,
            self._work.workers,
            round(self._work.waiting),
            self._decision,
            running and max(1, recommended) != max(1, stabilized),
            running and self._cooling,
        )
        if not self.trace or self.trace[-1][1:] != state:
            self.trace.append(Observation(self._now, *state))

    def _scale(self, pods: int) -> None:
        super()._scale(pods)
        self._observe()

    def _advance(self, seconds: int) -> None:
        self._observe()
        super()._advance(seconds)

    def _skip_cycles(self, first: _Totals, second: _Totals, until: int) -> None:
        super()._skip_cycles(first, second, until)
        period = second.second - first.second
        cycle = [one for one in self.trace if one.second >= first.second]
        for shift in range(period, self._now - first.second, period) if cycle else ():
            self.trace += [one._replace(second=one.second + shift) for one in cycle]


def _history_window(behavior: Object | None) -> int:
    """Return how long the scaling history stays relevant, in nanoseconds."""
    if behavior is None:
        return STABILIZATION_WINDOW * SECOND
    both = (behavior["scaleUp"], behavior["scaleDown"])
    periods = [policy["periodSeconds"] for rules in both for policy in rules.get("policies") or ()]
    return max(*map(window, both), *periods, SYNC_SECONDS) * SECOND


_ROUNDING = 1e-6

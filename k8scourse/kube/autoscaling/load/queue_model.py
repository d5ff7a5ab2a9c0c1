"""A fluid model of a request queue and its workers, so that a simulated day takes only a few steps.

Time advances in whole seconds. Requests arrive at the start of a second and complete at its end; readings describe the
previous second. While the arrival rate and worker count are constant, the state has a closed-form solution. The
exception is when existing workers hold prefetched requests while new workers are idle.
"""

import math
from dataclasses import dataclass, replace
from typing import Self


@dataclass(slots=True)
class QueueModel:
    """The state and cumulative statistics of one request queue."""

    service: float = 1.0
    """The service time per request, in seconds."""
    rate: float = 0.0
    """The arrival rate, in requests per second."""
    workers: int = 0
    left: float = 0.0
    """Unfinished requests."""
    prefetch: int = 1
    """The maximum number of requests per worker, including the one in progress."""
    prefetching_workers: int = 0
    """The number of workers that have prefetched more requests than the others."""
    prefetched: float = 0.0
    """The number of requests that those workers hold."""

    requests: float = 0.0
    """Requests present during the last second, including those completed at its end."""
    in_progress: float = 0.0
    """How many of those requests were being processed."""

    arrived: float = 0.0
    waited: float = 0.0
    """The total waiting time, in request-seconds."""
    busy: float = 0.0
    """The total processing time, in worker-seconds."""
    peak: float = 0.0
    """The peak number of waiting requests."""

    @property
    def waiting(self) -> float:
        """Queued requests that no worker has fetched."""
        others = (self.workers - self.prefetching_workers) * self.prefetch
        return max(
            0.0, self.requests - max(self.in_progress, self.prefetched + min(others, self.requests - self.prefetched))
        )

    @property
    def utilization(self) -> float:
        """Worker utilization during the last second, from 0 to 1."""
        return min(1.0, self.in_progress * min(1.0, self.service) / self.workers) if self.workers else 0.0

    @property
    def mean_wait(self) -> float:
        """The mean time that a request waited for a worker, in seconds."""
        return self.waited / self.arrived if self.arrived else 0.0

    @property
    def is_steady(self) -> bool:
        """Whether the queue is in a steady state."""
        next_one = self.copy()
        next_one.advance(1)
        now, then = (
            (self.requests, self.in_progress, self.left),
            (next_one.requests, next_one.in_progress, next_one.left),
        )
        return all(abs(one - other) < _STEADY_TOLERANCE for one, other in zip(now, then, strict=True))

    def copy(self) -> Self:
        """Return an independent copy."""
        return replace(self)

    def add_workers(self, workers: int) -> None:
        """Add workers. Prefetched requests stay with the existing workers."""
        held = min(self.left, self.workers * self.prefetch)
        if held > self.workers and not self.prefetched:
            self.prefetching_workers, self.prefetched = self.workers, held
        self.workers += workers

    def remove_workers(self, workers: int) -> float:
        """Remove workers, newest first, and return the number of requeued requests."""
        others = self.workers - self.prefetching_workers
        newest = min(workers, others)
        held = min(self.left - self.prefetched, others * self.prefetch) * newest / others if newest else 0.0
        if workers > newest:
            share = self.prefetched * (workers - newest) / self.prefetching_workers
            self.prefetching_workers -= workers - newest
            self.prefetched -= share
            held += share
        self.workers -= workers
        return held

    @property
    def _capacity(self) -> float:
        """The number of requests that the workers can accept in one second."""
        return self.workers * max(1.0, 1 / self.service)

    def advance(self, seconds: int) -> None:
        """Advance the model with a constant arrival rate and worker count."""
        self.arrived += self.rate * seconds
        while seconds > 0:
            if self.prefetched:
                self._advance_unbalanced()
                seconds -= 1
            elif self.left + self.rate >= self._capacity:
                seconds -= self._advance_saturated(seconds)
            else:
                seconds -= self._advance_unsaturated(seconds)
        if self.rate == 0 and self.left < _EPSILON:
            self.left = 0.0

    def _advance_saturated(self, seconds: int) -> int:
        """Advance while all workers are busy and the queue changes linearly. Returns the elapsed seconds."""
        hands = self._capacity
        waiting = self.left + self.rate - hands
        growth = self.rate - hands * min(1.0, 1 / self.service)
        if growth < 0:
            seconds = min(seconds, math.floor(waiting / -growth + _EPSILON) + 1)
        last = waiting + growth * (seconds - 1)
        self.waited += (waiting + last) / 2 * seconds
        self.busy += self.workers * seconds
        self.peak = max(self.peak, waiting, last)
        self.requests, self.in_progress = last + hands, hands
        self.left = max(0.0, self.left + growth * seconds)
        return seconds

    def _advance_unsaturated(self, seconds: int) -> int:
        """Advance while there is spare capacity: requests in progress approach rate × service (Little's law)."""
        share = min(1.0, 1 / self.service)
        stays = 1 - share
        """The fraction of requests in progress that do not finish within a second."""
        goal = self.rate * stays / share
        far, maximum = self.left - goal, self._capacity - self.rate
        if goal >= maximum and far < 0:  # the workers will become saturated
            steps = math.log((goal - maximum) / -far) / math.log(stays) if goal > maximum else math.inf
            seconds = min(seconds, max(1, math.ceil(min(steps, seconds) - _EPSILON)))
        before_last = goal + far * stays ** (seconds - 1)
        in_hands = seconds * (goal + self.rate) + far * (1 - stays**seconds) / share
        self.busy += in_hands * min(1.0, self.service)
        self.requests = self.in_progress = before_last + self.rate
        self.left = self.requests * stays
        return seconds

    def _advance_unbalanced(self) -> None:
        """Advance one second while prefetched requests are unevenly distributed."""
        others, maximum, share = (
            self.workers - self.prefetching_workers,
            max(1.0, 1 / self.service),
            min(1.0, 1 / self.service),
        )
        self.requests = self.left + self.rate
        queue = self.requests - self.prefetched
        old, new = min(self.prefetched, self.prefetching_workers * maximum), min(queue, others * maximum)
        self.in_progress = old + new
        self.waited += self.requests - self.in_progress
        self.busy += self.in_progress * min(1.0, self.service)
        self.peak = max(self.peak, self.requests - self.in_progress)
        self.left = self.requests - self.in_progress * share
        queue -= new * share
        free = self.prefetching_workers * self.prefetch - (self.prefetched - old * share)
        self.prefetched += min(free, max(0.0, queue - others * self.prefetch)) - old * share
        if (
            self.prefetched <= self.prefetching_workers
            or self.prefetched * others <= (self.left - self.prefetched) * self.prefetching_workers
        ):
            self.prefetching_workers, self.prefetched = 0, 0.0


_STEADY_TOLERANCE, _EPSILON = 1e-3, 1e-6

"""A simple model of etcd write latency and throughput, calibrated against published benchmarks.

A write is acknowledged once a quorum has persisted it. The leader's fsync runs in parallel with replication, so the
slower of the two determines latency. Throughput grows with the number of clients until the leader's CPU is saturated.

Sources: etcd.io docs: op-guide/performance, op-guide/hardware, tuning
"""

from typing import NamedTuple

REQUEST_OVERHEAD_MS = 0.4
"""The client round trip plus in-memory processing, in milliseconds."""
CPU_MS_PER_WRITE, CPU_MS_PER_FOLLOWER = 0.014, 0.003
"""Leader CPU milliseconds per write and per follower. The total matches the published 50,000 writes per second with
three members; the split is an assumption.
"""
MAX_FSYNC_MS = 10
"""The 99th percentile fsync latency, in milliseconds, that etcd's documentation recommends staying below."""
HEARTBEAT = 100
"""etcd's default heartbeat interval and election timeout, in milliseconds."""


class PerformanceParameters(NamedTuple):
    """The model's inputs. The fsync latency and the round-trip time between members are in milliseconds."""

    fsync: float = 0.9
    round_trip: float = 0.3
    members: int = 3
    clients: int = 1

    @property
    def quorum(self) -> int:
        return self.members // 2 + 1


class PerformanceEstimate(NamedTuple):
    """The total writes per second and the latency of each in milliseconds."""

    writes: float
    latency: float
    waits: tuple[tuple[str, float], ...]
    """The components of a single write's latency, in milliseconds."""
    is_busy: bool
    """Whether the leader's CPU is the bottleneck."""


class BenchmarkResult(NamedTuple):
    """A published benchmark result: three members with 8 CPUs and an SSD each, and 256 bytes per key."""

    clients: int
    writes: tuple[int, int]
    latency: tuple[float, float]


PUBLISHED = (BenchmarkResult(1, (583, 583), (1.6, 1.6)), BenchmarkResult(1000, (44_000, 50_000), (20, 22)))


def estimate(conditions: PerformanceParameters) -> PerformanceEstimate:
    """Estimate write throughput and latency."""
    own = conditions.fsync
    others = conditions.round_trip + conditions.fsync if conditions.members > 1 else 0
    alone = REQUEST_OVERHEAD_MS + max(own, others)
    work = CPU_MS_PER_WRITE + CPU_MS_PER_FOLLOWER * (conditions.members - 1)
    writes = min(conditions.clients / alone, 1 / work) * 1000
    waits = [("the client request and response", REQUEST_OVERHEAD_MS), ("an fsync", conditions.fsync)]
    if conditions.members > 1:
        waits.insert(1, ("a round trip to the nearest members", conditions.round_trip))
    return PerformanceEstimate(
        writes, conditions.clients / writes * 1000, tuple(waits), conditions.clients * work > alone
    )


def advice(conditions: PerformanceParameters) -> list[str]:
    """Return warnings about a slow disk, a slow network or an even member count."""
    found: list[str] = []
    if conditions.fsync > MAX_FSYNC_MS:
        found.append(f"The disk is too slow for etcd: 99% of fsyncs should take less than {MAX_FSYNC_MS} ms.")
    if conditions.round_trip >= HEARTBEAT:
        found.append(
            f"The round-trip time is at least the {HEARTBEAT} ms heartbeat interval: raise --heartbeat-interval "
            f"to about {conditions.round_trip:g} ms and --election-timeout to ten times that."
        )
    if conditions.members % 2 == 0:
        found.append(
            f"{conditions.members} members have a failure tolerance of "
            f"{conditions.members - conditions.quorum}, the same as {conditions.members - 1}."
        )
    return found

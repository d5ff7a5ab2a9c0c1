"""Compacts etcd every five minutes to the revision of five minutes earlier, as the API server does.

Clients can therefore read 5 to 10 minutes of history. Compaction is applied lazily when an old revision is requested.

Source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/compact.go
"""

from collections.abc import Callable, Mapping

from k8scourse.kube.apiserver.revision_times import RevisionTimes
from k8scourse.kube.machinery.duration import parse_duration
from k8scourse.simulation.engine import Engine

FLAG, DEFAULT_INTERVAL = "etcd-compaction-interval", "5m"


class Compaction:
    """Limits the history by calling *compact* with a revision. *start* is the server's start time in nanoseconds."""

    def __init__(
        self,
        engine: Engine,
        compact: Callable[[int], None],
        times: RevisionTimes,
        flags: Mapping[str, object],
        start: int,
    ) -> None:
        self._engine = engine
        self._compact = compact
        self._times = times
        self._interval = parse_duration(str(flags.get(FLAG, DEFAULT_INTERVAL)))
        self._start = start

    def catch_up(self) -> None:
        """Apply all compactions that are due."""
        if not self._interval:  # 0 disables compaction
            return
        intervals = (self._engine.now - self._start) // self._interval
        # The first interval only records the current revision.
        if intervals > 1:
            self._compact(self._times.revision_at(self._start + (intervals - 1) * self._interval))

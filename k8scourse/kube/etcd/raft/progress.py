"""The leader's replication progress and flow control for each follower (etcd-io/raft: tracker)."""

from collections import deque

from k8scourse.kube.etcd.raft.types import NO_LIMIT

PROBE = "StateProbe"
"""The follower's last index is unknown, so the leader sends one append at a time."""
REPLICATE = "StateReplicate"
"""The logs match, so the leader pipelines appends up to the in-flight limit."""
SNAPSHOT = "StateSnapshot"
"""The follower needs compacted entries, so replication pauses until it receives a snapshot."""


class Inflights:
    """The ordered window of unacknowledged appends, as (last index, payload bytes) pairs."""

    __slots__ = ("bytes", "max_bytes", "size", "window")

    def __init__(self, size: int, max_bytes: int) -> None:
        self.size = size
        self.max_bytes = max_bytes
        self.bytes = 0
        self.window: deque[tuple[int, int]] = deque()

    def add(self, index: int, payload: int) -> None:
        self.window.append((index, payload))
        self.bytes += payload

    def free_to(self, index: int) -> None:
        """Free the acknowledged appends that end at or before *index*."""
        window = self.window
        while window and window[0][0] <= index:
            self.bytes -= window.popleft()[1]

    @property
    def full(self) -> bool:
        return len(self.window) >= self.size or (self.max_bytes != NO_LIMIT and self.bytes >= self.max_bytes)

    def fork(self) -> Inflights:
        clone = Inflights(self.size, self.max_bytes)
        clone.bytes = self.bytes
        clone.window = self.window.copy()
        return clone


class Progress:
    """One follower as its leader sees it. Always match < next.

    match: the highest index known to be in the follower's log; next: the first one to send.
    sent_commit: the highest commit index on its way to the follower.
    paused: no further append until a heartbeat is answered.
    """

    __slots__ = (
        "inflights",
        "is_learner",
        "match",
        "next",
        "paused",
        "pending_snapshot",
        "recent_active",
        "sent_commit",
        "state",
    )

    def __init__(
        self, next_index: int, inflights: Inflights, *, is_learner: bool = False, active: bool = False
    ) -> None:
        self.match = 0
        self.next = next_index
        self.sent_commit = 0
        self.state = PROBE
        self.pending_snapshot = 0
        self.recent_active = active
        self.paused = False
        self.inflights = inflights
        self.is_learner = is_learner

    def fork(self) -> Progress:
        """Return an independent copy."""
        clone = Progress(self.next, self.inflights.fork(), is_learner=self.is_learner, active=self.recent_active)
        clone.match = self.match
        clone.sent_commit = self.sent_commit
        clone.state = self.state
        clone.pending_snapshot = self.pending_snapshot
        clone.paused = self.paused
        return clone

    def _enter(self, state: str) -> None:
        self.paused = False
        self.pending_snapshot = 0
        self.state = state
        self.inflights = Inflights(self.inflights.size, self.inflights.max_bytes)

    def probe(self) -> None:
        """Enter the probe state: send one append at a time, starting after any pending snapshot."""
        pending = self.pending_snapshot if self.state == SNAPSHOT else 0
        self._enter(PROBE)
        self.next = max(self.match, pending) + 1
        self.sent_commit = min(self.sent_commit, self.next - 1)

    def replicate(self) -> None:
        self._enter(REPLICATE)
        self.next = self.match + 1

    def wait_for_snapshot(self, index: int) -> None:
        self._enter(SNAPSHOT)
        self.pending_snapshot = index
        self.next = index + 1
        self.sent_commit = index

    def sent_entries(self, count: int, payload: int) -> None:
        """Record that an append with *count* entries was sent."""
        if self.state == REPLICATE:
            if count:
                self.next += count
                self.inflights.add(self.next - 1, payload)
            self.paused = self.inflights.full
        elif count:
            self.paused = True

    def can_bump_commit(self, index: int) -> bool:
        """Return whether sending the commit index *index* could advance the follower's commit index."""
        return index > self.sent_commit and self.sent_commit < self.next - 1

    def acknowledge(self, index: int) -> bool:
        """Record that the follower has all entries up to *index*. Return False if the acknowledgment is stale."""
        if index <= self.match:
            return False
        self.match = index
        if self.next <= index:
            self.next = index + 1
        self.paused = False
        return True

    def step_back(self, rejected: int, hint: int) -> bool:
        """Decrease `next` after the follower rejects an append at *rejected*. The logs may match up to *hint*.

        Return False if the rejection is stale.
        """
        if self.state == REPLICATE:
            if rejected <= self.match:
                return False
            self.next = self.match + 1
        else:
            if self.next - 1 != rejected:
                return False
            self.next = max(min(rejected, hint + 1), self.match + 1)
            self.paused = False
        self.sent_commit = min(self.sent_commit, self.next - 1)
        return True

    @property
    def is_paused(self) -> bool:
        return self.paused or self.state == SNAPSHOT

    def __str__(self) -> str:
        words = [f"{self.state} match={self.match} next={self.next}"]
        if self.is_learner:
            words.append("learner")
        if self.is_paused:
            words.append("paused")
        if self.pending_snapshot:
            words.append(f"pendingSnap={self.pending_snapshot}")
        if not self.recent_active:
            words.append("inactive")
        if self.inflights.window:
            words.append(f"inflight={len(self.inflights.window)}{'[full]' if self.inflights.full else ''}")
        return " ".join(words)

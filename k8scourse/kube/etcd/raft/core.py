"""The Raft state machine of one member: state, role transitions, and outgoing messages (etcd-io/raft: raft.go).

It reads no clock and performs no I/O. Its inputs are ticks and messages. Outgoing messages are queued in `messages`
(can be sent immediately) or `after_append` (sent once the state is persisted). `roles` contains the message handlers.
"""

from collections.abc import Iterable

from k8scourse.kube.etcd.raft import log_messages, quorum, roles
from k8scourse.kube.etcd.raft.confchange import Changer, Config
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.describe import conf_state_text
from k8scourse.kube.etcd.raft.log import Log, Logger
from k8scourse.kube.etcd.raft.progress import REPLICATE, Inflights, Progress
from k8scourse.kube.etcd.raft.read_only import ReadOnly
from k8scourse.kube.etcd.raft.sizes import total_payload
from k8scourse.kube.etcd.raft.storage import Storage
from k8scourse.kube.etcd.raft.types import (
    CANDIDATE,
    CONF_CHANGE_V2,
    FOLLOWER,
    LEADER,
    NO_LIMIT,
    NO_NODE,
    NORMAL,
    PRE_CANDIDATE,
    ConfChange,
    ConfState,
    Entry,
    HardState,
    Message,
    ProposalDroppedError,
    ReadState,
    Snapshot,
    SoftState,
)


class Raft:
    """The Raft state machine. Names follow etcd's library. `draws` counts the random timeouts generated."""

    __slots__ = (
        "after_append",
        "config",
        "draws",
        "election_elapsed",
        "heartbeat_elapsed",
        "id",
        "is_learner",
        "lead",
        "log",
        "logger",
        "messages",
        "options",
        "pending_conf_index",
        "pending_reads",
        "progress",
        "randomized_election_timeout",
        "read_only",
        "read_states",
        "role",
        "term",
        "transferee",
        "uncommitted_size",
        "vote",
        "votes",
    )

    def __init__(self, options: Options, storage: Storage, logger: Logger | None = None) -> None:
        applying = options.max_committed_size_per_ready or options.max_size_per_message
        self.id = options.id
        self.options = options
        self.logger = logger
        self.log = Log(storage, logger, applying)
        self.term = 0
        self.vote = NO_NODE
        self.role = FOLLOWER
        self.lead = NO_NODE
        self.is_learner = False
        self.transferee = NO_NODE
        self.messages: list[Message] = []
        self.after_append: list[Message] = []
        self.read_states: list[ReadState] = []
        self.pending_reads: list[Message] = []
        self.read_only = ReadOnly(options.read_only)
        self.pending_conf_index = 0
        self.uncommitted_size = 0
        self.election_elapsed = 0
        self.heartbeat_elapsed = 0
        self.draws = 0
        self.randomized_election_timeout = 0
        self.votes: dict[int, bool] = {}
        self.config = Config()
        self.progress: dict[int, Progress] = {}
        self._restore_config(storage.snapshot.conf_state)
        hard_state = storage.hard_state
        if hard_state != (0, 0, 0):
            if not self.log.committed <= hard_state.commit <= self.log.last_index:
                limits = (self.log.committed, self.log.last_index)
                self.log.panic(log_messages.COMMIT_OUT_OF_RANGE, self.id, hard_state.commit, *limits)
            self.term, self.vote, self.log.committed = hard_state
        if options.applied > 0:
            self.log.applied_to(options.applied, 0)
        self.become_follower(self.term, NO_NODE)
        if logger is not None:
            peers = ",".join(f"{node:x}" for node in sorted(self.config.voters | self.config.outgoing))
            log = self.log
            ends = (log.committed, log.applied, log.last_index, log.last_term)
            logger(log_messages.INFO, log_messages.NEW_RAFT, self.id, peers, self.term, *ends)

    def fork(self) -> Raft:
        """Return an independent copy without a logger."""
        clone = type(self).__new__(type(self))
        for name in Raft.__slots__:
            setattr(clone, name, getattr(self, name))
        clone.logger = None
        clone.log = self.log.fork(self.log.storage.fork())
        clone.messages = self.messages.copy()
        clone.after_append = self.after_append.copy()
        clone.read_states = self.read_states.copy()
        clone.pending_reads = self.pending_reads.copy()
        clone.read_only = self.read_only.fork()
        clone.votes = self.votes.copy()
        clone.progress = {node: progress.fork() for node, progress in self.progress.items()}
        return clone

    def log_event(self, level: str, template: str, *values: object) -> None:
        """Log a template from `texts` with the given values."""
        if self.logger is not None:
            self.logger(level, template, *values)

    @property
    def soft_state(self) -> SoftState:
        return SoftState(self.lead, self.role)

    @property
    def hard_state(self) -> HardState:
        return HardState(self.term, self.vote, self.log.committed)

    # Time

    def tick(self) -> None:
        """Advance the election and heartbeat timers by one tick."""
        self.election_elapsed += 1
        if self.role != LEADER:
            if self.election_elapsed >= self.randomized_election_timeout and self.promotable:
                self.election_elapsed = 0
                self.step(Message("MsgHup", source=self.id))
            return
        self.heartbeat_elapsed += 1
        if self.election_elapsed >= self.options.election_tick:
            self.election_elapsed = 0
            if self.options.check_quorum:
                self.step(Message("MsgCheckQuorum", source=self.id))
            if self.role == LEADER:
                self.transferee = NO_NODE  # Abort a transfer that exceeded the election timeout.
        if self.role == LEADER and self.heartbeat_elapsed >= self.options.heartbeat_tick:
            self.heartbeat_elapsed = 0
            self.step(Message("MsgBeat", source=self.id))

    def _draw_timeout(self) -> int:
        """Return a deterministic pseudorandom timeout between one and two election timeouts."""
        self.draws += 1
        mixed = (self.options.seed * 0x9E3779B97F4A7C15 + self.id * 0xBF58476D1CE4E5B9 + self.draws) & (2**64 - 1)
        for shift, factor in ((30, 0xBF58476D1CE4E5B9), (27, 0x94D049BB133111EB)):  # splitmix64
            mixed = ((mixed ^ (mixed >> shift)) * factor) & (2**64 - 1)
        return self.options.election_tick + (mixed ^ (mixed >> 31)) % self.options.election_tick

    # Roles

    def _reset(self, term: int) -> None:
        if self.term != term:
            self.term = term
            self.vote = NO_NODE
        self.lead = NO_NODE
        self.election_elapsed = 0
        self.heartbeat_elapsed = 0
        self.randomized_election_timeout = self._draw_timeout()
        self.transferee = NO_NODE
        self.votes = {}
        last = self.log.last_index
        options = self.options
        for node, known in self.progress.items():
            fresh = Progress(
                last + 1, Inflights(options.max_inflight, options.max_inflight_bytes), is_learner=known.is_learner
            )
            self.progress[node] = fresh
        if self.id in self.progress:
            self.progress[self.id].match = last
        self.pending_conf_index = 0
        self.uncommitted_size = 0
        self.read_only = ReadOnly(options.read_only)

    def become_follower(self, term: int, lead: int) -> None:
        self._reset(term)
        self.lead = lead
        self.role = FOLLOWER
        self.log_event(log_messages.INFO, log_messages.BECAME_FOLLOWER, self.id, self.term)

    def become_candidate(self) -> None:
        self._reset(self.term + 1)
        self.vote = self.id
        self.role = CANDIDATE
        self.log_event(log_messages.INFO, log_messages.BECAME_CANDIDATE, self.id, self.term)

    def become_pre_candidate(self) -> None:
        """Enter the pre-vote phase without changing the term or vote."""
        self.votes = {}
        self.lead = NO_NODE
        self.role = PRE_CANDIDATE
        self.log_event(log_messages.INFO, log_messages.BECAME_PRE_CANDIDATE, self.id, self.term)

    def become_leader(self) -> None:
        self._reset(self.term)
        self.lead = self.id
        self.role = LEADER
        mine = self.progress[self.id]
        mine.replicate()
        mine.recent_active = True
        # Unapplied entries may include a configuration change, so block new changes until they are applied.
        self.pending_conf_index = self.log.last_index
        self.append_entries([Entry()])
        self.log_event(log_messages.INFO, log_messages.BECAME_LEADER, self.id, self.term)

    @property
    def promotable(self) -> bool:
        """Whether this node can become leader: it is a voter with no pending snapshot."""
        mine = self.progress.get(self.id)
        return mine is not None and not mine.is_learner and self.log.snapshot is None

    # Votes

    def can_vote(self, message: Message) -> bool:
        """Return whether this node can vote for the sender: once per term, and not against a known leader."""
        return (
            self.vote == message.source
            or (self.vote == NO_NODE and self.lead == NO_NODE)
            or (message.type == "MsgPreVote" and message.term > self.term)
        )

    def is_candidate_up_to_date(self, message: Message) -> bool:
        """Return whether the candidate's log is at least as up to date as this node's."""
        return self.log.is_up_to_date(message.log_term, message.index)

    # Sending

    def send(self, message: Message) -> None:
        """Queue *message*, whose source and term must already be set."""
        if message.type in ("MsgAppResp", "MsgVoteResp", "MsgPreVoteResp"):
            self.after_append.append(message)  # The state must be persisted before it is acknowledged.
        else:
            self.messages.append(message)

    def send_append(self, to: int, *, if_empty: bool = True) -> bool:
        """Send missing entries to *to*, or a snapshot if they are compacted. Return whether a message was sent."""
        progress = self.progress[to]
        if progress.is_paused:
            return False
        log = self.log
        previous = progress.next - 1
        term = log.term(previous)
        if term is None:
            return self._send_snapshot(to, progress)
        entries: list[Entry] = []
        if progress.state != REPLICATE or not progress.inflights.full:
            entries = log.entries(previous + 1, log.last_index + 1, self.options.max_size_per_message)
        if not entries and not if_empty:
            return False
        committed = log.committed
        self.messages.append(Message("MsgApp", to, self.id, self.term, term, previous, entries, committed))
        limited = self.options.max_inflight_bytes != NO_LIMIT
        progress.sent_entries(len(entries), total_payload(entries) if limited else 0)
        progress.sent_commit = committed
        return True

    def _send_snapshot(self, to: int, progress: Progress) -> bool:
        if not progress.recent_active:
            self.log_event(log_messages.DEBUG, log_messages.NOT_ACTIVE, to)
            return False
        log = self.log
        snapshot = log.snapshot or log.storage.newest_snapshot()
        ends = (log.first_index, log.committed, snapshot.index, snapshot.term)
        self.log_event(log_messages.DEBUG, log_messages.SENT_SNAPSHOT, self.id, *ends, to, str(progress))
        progress.wait_for_snapshot(snapshot.index)
        self.log_event(log_messages.DEBUG, log_messages.PAUSED, self.id, to, str(progress))
        self.messages.append(Message("MsgSnap", to, self.id, self.term, snapshot=snapshot))
        return True

    def followers(self) -> Iterable[int]:
        """Return the sorted IDs of all other members."""
        return [node for node in sorted(self.progress) if node != self.id]

    def broadcast_append(self) -> None:
        for node in self.followers():
            self.send_append(node)

    def broadcast_heartbeat(self, context: str) -> None:
        for node in self.followers():
            progress = self.progress[node]
            commit = min(progress.match, self.log.committed)  # never beyond what is known to match
            self.messages.append(Message("MsgHeartbeat", node, self.id, self.term, commit=commit, context=context))
            progress.sent_commit = commit

    # The leader's log

    def append_entries(self, entries: list[Entry]) -> bool:
        """Append entries in the current term and acknowledge them. Return False if the uncommitted limit is
        exceeded.
        """
        index = self.log.last_index
        stamped = [Entry(self.term, index + place, entry.kind, entry.data) for place, entry in enumerate(entries, 1)]
        if self.options.max_uncommitted_size != NO_LIMIT:
            size = total_payload(stamped)
            if self.uncommitted_size and size and self.uncommitted_size + size > self.options.max_uncommitted_size:
                self.log_event(log_messages.WARN, log_messages.TOO_MUCH_UNCOMMITTED, self.id)
                return False
            self.uncommitted_size += size
        last = self.log.append(stamped)
        self.after_append.append(Message("MsgAppResp", self.id, self.id, self.term, index=last))
        return True

    def maybe_commit(self) -> bool:
        """Advance the commit index to the quorum's match index if that entry is from the current term.

        An entry from an older term cannot be committed by counting replicas, because a later leader could still
        overwrite it (figure 8 of the Raft paper).
        """
        matches = {node: progress.match for node, progress in self.progress.items()}
        config = self.config
        index = quorum.committed_index(config.voters, matches)
        if config.outgoing:
            index = min(index, quorum.committed_index(config.outgoing, matches))
        if index > self.log.committed and self.log.term(index) == self.term:
            self.log.commit_to(index)
            return True
        return False

    @property
    def committed_in_term(self) -> bool:
        """Whether an entry of the current term is committed. Only then is a leader's commit index current."""
        return self.log.term(self.log.committed) == self.term

    # Membership

    def _changer(self) -> Changer:
        options = self.options
        limits = (options.max_inflight, options.max_inflight_bytes)
        return Changer(self.config, self.progress, self.log.last_index, *limits)

    def _restore_config(self, state: ConfState) -> None:
        self._switch_to_config(*self._changer().restore(state))

    def apply_conf_change(self, change: ConfChange) -> ConfState:
        """Apply a committed configuration change. Raises ConfChangeError."""
        changer = self._changer()
        if change.leaves_joint:
            config, progress = changer.leave_joint()
        elif change.enters_joint:
            config, progress = changer.enter_joint(change.changes, auto_leave=change.auto_leave)
        else:
            config, progress = changer.simple(change.changes)
        return self._switch_to_config(config, progress)

    def _switch_to_config(self, config: Config, progress: dict[int, Progress]) -> ConfState:
        self.config, self.progress = config, progress
        self.log_event(log_messages.INFO, log_messages.SWITCHED_CONFIG, self.id, str(config))
        mine = progress.get(self.id)
        self.is_learner = mine is not None and mine.is_learner
        state = config.conf_state
        if self.role != LEADER:
            return state
        if mine is None or self.is_learner:
            if self.options.step_down_on_removal:
                self.become_follower(self.term, NO_NODE)
            return state
        if self.maybe_commit():
            self.broadcast_append()
        else:
            for node in self.followers():
                self.send_append(node, if_empty=False)
        if self.transferee and self.transferee not in config.voters | config.outgoing:
            self.transferee = NO_NODE
        return state

    def has_unapplied_conf_change(self) -> bool:
        """Return whether a configuration change is committed but not yet applied."""
        log = self.log
        entries = log.entries(log.applied + 1, log.committed + 1)
        return any(entry.kind != NORMAL for entry in entries)

    # Applied

    def applied_to(self, index: int, size: int) -> None:
        """Record that entries up to *index* are applied, and leave a joint configuration if auto_leave is set."""
        index = max(index, self.log.applied)
        self.log.applied_to(index, size)
        if not (self.config.auto_leave and index >= self.pending_conf_index and self.role == LEADER):
            return
        try:
            self.step(Message("MsgProp", entries=(Entry(kind=CONF_CHANGE_V2, data=ConfChange()),)))
        except ProposalDroppedError as dropped:
            self.log_event(log_messages.DEBUG, log_messages.NOT_LEAVING_JOINT, str(self.config), str(dropped))
        else:
            self.log_event(log_messages.INFO, log_messages.LEAVING_JOINT, str(self.config))

    def applied_snapshot(self, snapshot: Snapshot) -> None:
        self.log.stable_snapshot_to(snapshot.index)
        self.applied_to(snapshot.index, 0)

    def restore(self, snapshot: Snapshot) -> bool:
        """Restore the log and configuration from *snapshot*. Return False if the snapshot is ignored."""
        log = self.log
        if snapshot.index <= log.committed:
            return False
        if self.role != FOLLOWER:
            self.log_event(log_messages.WARN, log_messages.SNAPSHOT_AS_LEADER, self.id)
            self.become_follower(self.term + 1, NO_NODE)
            return False
        state = snapshot.conf_state
        if self.id not in state.voters + state.learners + state.voters_outgoing:
            self.log_event(log_messages.WARN, log_messages.SNAPSHOT_WITHOUT_ME, self.id, conf_state_text(state))
            return False
        last = (log.last_index, log.last_term)
        if log.term(snapshot.index) == snapshot.term:
            ends = (log.committed, *last, snapshot.index, snapshot.term)
            self.log_event(log_messages.INFO, log_messages.FAST_FORWARDED, self.id, *ends)
            log.commit_to(snapshot.index)
            return False
        log.restore(snapshot)
        self._restore_config(state)
        ends = (log.committed, log.last_index, log.last_term, snapshot.index, snapshot.term)
        self.log_event(log_messages.INFO, log_messages.RESTORED_LOG, self.id, *ends)
        return True

    # Messages

    def step(self, message: Message) -> None:
        """Process *message*. Raises ProposalDroppedError if it is a proposal that cannot be accepted."""
        roles.step(self, message)

"""The client API of an etcd cluster: keys, leases, watches, alarms, users, members and snapshots.

Every write goes through the Raft log and times out if there is no quorum.

Sources: etcd-io/etcd: server/etcdserver/{server,v3_server}.go, server/etcdserver/apply
"""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import TYPE_CHECKING, Self

from k8scourse.kube.etcd import errors, space
from k8scourse.kube.etcd.auth import READ, WRITE, Auth
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.leases import SECOND, Leases
from k8scourse.kube.etcd.members import MemberInfo, id_of, initial_member
from k8scourse.kube.etcd.raft.types import ADD_LEARNER, ADD_VOTER, NO_NODE, REMOVE, UPDATE, ConfChange
from k8scourse.kube.etcd.raft.types import ConfChangeSingle as Step
from k8scourse.kube.etcd.requests import KeyRange, LeaseResponse, Operation, Put, Range, RangeResponse, Response, Txn
from k8scourse.kube.etcd.space import DatabaseSpace
from k8scourse.kube.etcd.store import KeyValue, Store, StoreChange
from k8scourse.kube.etcd.transactions import (
    Encode,
    Transaction,
    check,
    check_overlaps,
    check_revision,
    is_read_only,
    read,
)
from k8scourse.kube.etcd.watcher import Event, Watcher
from k8scourse.simulation.engine import Engine

if TYPE_CHECKING:
    from k8scourse.kube.etcd.replication import Replication

VERSION = "3.6.8"
CLUSTER_VERSION = "3.6"
STORAGE_VERSION = "3.6.0"
_DOWNGRADE_TARGET = (3, 5)
"""etcd can downgrade by only one minor version."""
NO_SPACE = "NOSPACE"
MAX_REQUEST = 1_572_864
"""The maximum request size in bytes (--max-request-bytes, 1.5 MiB)."""
_HEALTH_INTERVAL = 5 * SECOND
"""How long all members must be connected before a membership change."""
_PEER_URL = re.compile(r"https?://[^/:]+:\d+")
_MAX_LEARNERS = 1
_FIRST_TERM = 2
_BOOTSTRAP_ENTRIES = 3
"""Bootstrap log entries: the member, the first leader and the cluster version."""
_DEFRAG_BYTES_PER_MS = 10_000
"""Defragmentation speed, in bytes per millisecond."""
_LEARNER_READY_RATIO = 0.9
"""The fraction of the leader's log that a learner needs for promotion."""

Listener = Callable[[StoreChange], None]


def as_text(_: str, record: KeyValue) -> str:
    """Encode a value from a store that contains only strings."""
    return str(record.value)


@dataclass(frozen=True, slots=True)
class Caller:
    """The requesting user and the target member number (0 selects the first running member)."""

    user: str = ""
    member: int = 0


DEFAULT_CALLER = Caller()


@dataclass(frozen=True, slots=True)
class MemberStatus:
    """One member as `etcdctl endpoint status` shows it; sizes in bytes."""

    size: int
    free: int
    quota: int
    term: int
    index: int
    applied: int


@dataclass(frozen=True, slots=True)
class KeyValueHash:
    """A fingerprint of all keys and versions from *compacted* to *revision*."""

    hash: int
    revision: int
    compacted: int


def hash_keys(store: Store, revision: int = 0) -> KeyValueHash:
    """Hash *store* up to *revision* (0 for the latest). Raises EtcdError if the revision is unavailable."""
    check_revision(store, revision)
    revision = revision or store.revision
    known = [change.revision for change in store.changes(store.compacted) if change.revision <= revision]
    return KeyValueHash(
        id_of("keys", store.compacted, revision, len(known), *known[-1:]) >> 32, revision, store.compacted
    )


@dataclass(frozen=True, slots=True)
class Snapshot:
    """One member's applied state, as saved by `etcdctl snapshot save`."""

    store: Store
    leases: Leases
    auth: Auth
    measure: Callable[[], int]
    """Returns the size in bytes. That encodes every version of every object, and few commands need it."""
    cluster: int

    @property
    def revision(self) -> int:
        return self.store.revision

    @property
    def total_keys(self) -> int:
        """Distinct keys (since 3.6; earlier versions count every stored record)."""
        return len(self.store)

    @property
    def hash(self) -> int:
        """A fingerprint of the content."""
        newest = max((record.mod_revision for _, record in self.store.span("\0", None)), default=0)
        return id_of("snapshot", self.cluster, self.revision, len(self.store), newest) >> 32


@dataclass(frozen=True, slots=True)
class DataDir:
    """A data directory: the database, the cluster's members, and the member that owns it."""

    snapshot: Snapshot
    cluster_id: int
    members: tuple[MemberInfo, ...]
    member_id: int
    bump_revision: int = 0


class Etcd:
    """An etcd cluster. Methods raise EtcdError with etcd's messages.

    *encode* converts stored values to strings for clients. `listeners` are notified of changes made by direct etcd
    clients.
    """

    name = "etcd"

    def __init__(
        self, engine: Engine, store: Store, *, members: int = 1, quota: int = 0, encode: Encode = as_text
    ) -> None:
        self.engine = engine
        self.store = store
        self.encode = encode
        self.frozen_encode: Callable[[], Encode] = lambda: encode
        """Returns an `encode` that ignores later changes to the encryption at rest."""
        self.listeners: list[Listener] = []
        self.cluster_id = id_of("cluster", engine.names.seed)
        self.members = {number: initial_member(number, self.cluster_id) for number in range(1, members + 1)}
        self._last_member_number = members
        self.leases = Leases()
        self.auth = Auth()
        self.alarms: dict[str, int] = {}
        self.space = DatabaseSpace(quota)
        self._file_sizes: dict[int, int] = {}
        """The database sizes of the members that were not defragmented together with the others. Never mutated."""
        self.watchers: list[Watcher] = []
        self.downgrade_target = ""
        """The target version of a downgrade in progress."""
        self.files: dict[str, Snapshot] = {}
        """Saved snapshots by path."""
        self.on_election: Callable[[int], None] | None = None
        """Called with the number of ticks that the group took to stabilize."""
        self.before_history: Callable[[], None] | None = None
        """Called before history is read, so that pending compactions can run."""
        self._connected = dict.fromkeys(self.members, engine.now - _HEALTH_INTERVAL)
        self._before_stop: tuple[int, int] = (NO_NODE, 0)
        self._timer = 0
        self._group = _replication(members, store.revision) if members > 1 else None

    def fork(self, engine: Engine, store: Store) -> Self:
        """Return a copy that uses the forked *engine* and *store* and has no listeners."""
        clone = type(self).__new__(type(self))
        clone.__dict__.update(self.__dict__)
        clone.engine, clone.store, clone.listeners, clone.on_election = engine, store, [], None
        clone.files = self.files.copy()
        clone.members, clone.alarms, clone._connected = self.members.copy(), self.alarms.copy(), self._connected.copy()
        clone.leases, clone.auth, clone.space = self.leases.fork(), self.auth.fork(), self.space.fork()
        clone.watchers = [watcher.fork() for watcher in self.watchers]
        clone._group = self._group.fork() if self._group is not None else None
        return clone

    # Availability

    @property
    def group(self) -> Replication:
        """The Raft group of the members."""
        if self._group is None:
            self._group = _replication(1, self.store.revision)
        return self._group

    @property
    def is_replicated(self) -> bool:
        """Whether writes are replicated through a Raft group."""
        return self._group is not None

    @property
    def leader(self) -> int:
        """The number of the leader, 0 if there is none."""
        return 1 if self._group is None else self._group.leader

    @property
    def is_available(self) -> bool:
        """Whether the cluster has a leader with a quorum."""
        return self._group is None or (self.leader != NO_NODE and self._group.reaches_quorum(self.leader))

    def server(self, caller: Caller = DEFAULT_CALLER) -> int:
        """Return the member that serves *caller*. Raises EtcdError if it is down."""
        up = [1] if self._group is None else [member.id for member in self._group.live if member.id in self.members]
        requested = caller.member or (up[0] if up else NO_NODE)
        if requested not in up:
            raise EtcdError(*errors.STOPPED)
        return requested

    def _voting_server(self, caller: Caller) -> int:
        server = self.server(caller)
        if caller.member and self.members[server].is_learner:
            raise EtcdError(*errors.NOT_FOR_LEARNER)
        return server

    def commit(self, caller: Caller = DEFAULT_CALLER) -> None:
        """Commit one Raft entry, if replicated. Raises EtcdError if the serving member is down or has no quorum."""
        if self._group is None:
            return
        server = self._voting_server(caller)
        if not self._group.reaches_quorum(server) or not self._group.append(server):
            raise EtcdError(*errors.TIMED_OUT)

    def written(self) -> None:
        """Record the store revision produced by the last `commit`."""
        if self._group is not None:
            self._group.record_revision(self.store.revision)

    def check_quorum(self, caller: Caller = DEFAULT_CALLER) -> None:
        """Check that a linearizable read is possible. Raises EtcdError without a quorum."""
        server = self._voting_server(caller)
        if self._group is not None and not (self.is_available and self._group.reaches_quorum(server)):
            raise EtcdError(*errors.TIMED_OUT)

    @property
    def term(self) -> int:
        """The term of the leader, or the highest that a live member knows."""
        if self._group is None:
            return _FIRST_TERM
        return max((member.raft.term for member in self._group.live), default=0)

    @property
    def size(self) -> int:
        """The database size in bytes. Data written by the API server is measured on demand."""
        return _database_bytes(self.store, self.encode, self.space)

    def is_running(self, number: int) -> bool:
        """Return whether a member exists and is running."""
        return number == 1 if self._group is None else any(member.id == number for member in self._group.live)

    def status(self, number: int) -> MemberStatus | None:
        """Return the status of a member, or None if it is down."""
        if not self.is_running(number):
            return None
        extra = max(self._file_sizes.get(number, 0) - self.space.size, 0)
        sizes = (self.size + extra, self.space.free + extra, self.space.quota)
        if self._group is None:
            index = self.store.revision + _BOOTSTRAP_ENTRIES
            return MemberStatus(*sizes, _FIRST_TERM, index, index)
        member = self._group.members[number]
        return MemberStatus(*sizes, member.raft.term, member.raft.log.last_index, member.applied)

    # Keys

    def read(self, request: Range, caller: Caller = DEFAULT_CALLER) -> RangeResponse:
        """Execute a range request."""
        response = self.execute(request, caller)
        if not isinstance(response, RangeResponse):
            raise TypeError("expected a RangeResponse")
        return response

    def execute(self, request: Operation, caller: Caller = DEFAULT_CALLER) -> Response:
        """Read, write, delete, or do several of these in one transaction."""
        self._catch_up()
        check(request)
        if isinstance(request, Txn):
            check_overlaps(request.then)
            check_overlaps(request.otherwise)
        size = space.cost(request)
        if size > MAX_REQUEST:
            raise EtcdError(*errors.REQUEST_TOO_LARGE)
        self.auth.check(caller.user, request)
        if isinstance(request, Put) and request.lease:
            self._check_lease(request.lease, caller)
        if is_read_only(request):
            return self._read(request, caller)
        self._check_space(size, self.server(caller))
        self.commit(caller)
        transaction = Transaction(self.store, self.leases, self.encode)
        try:
            response = transaction.run(request)
        finally:
            self._propagate_changes(transaction.changes)
        return response

    def _read(self, request: Operation, caller: Caller) -> Response:
        if isinstance(request, Range) and request.serializable:
            server = self.server(caller)
            reached = self.store.revision if self._group is None else self._group.revision_of(server)
            store = self.store if reached == self.store.revision else self.store.at(reached)
            return read(store, request, self.encode)
        self.check_quorum(caller)
        return Transaction(self.store, self.leases, self.encode).run(request)

    def _catch_up(self) -> None:
        if self.before_history is not None:
            self.before_history()

    def _check_space(self, requested: int, server: int) -> None:
        """Reject a write that does not fit on *server*. Another full member raises the alarm after applying it."""
        if not requested:
            return
        full = [one for one in self.members if self._file_sizes.get(one, 0) + requested >= self.space.quota]
        rejected = NO_SPACE in self.alarms or server in full or not self.space.fits_quota(requested)
        if rejected or any(map(self.is_running, full)):
            self.alarms.setdefault(NO_SPACE, self.members[server if rejected else full[0]].id)
        if rejected:
            raise EtcdError(*errors.NO_SPACE)

    def _propagate_changes(self, changes: Iterable[StoreChange]) -> None:
        for change in changes:
            if change.record is not None:
                self.space.use(space.cost(Put(change.key, self.encode(change.key, change.record))))
            self.leases.apply_change(change)
            for listener in self.listeners:
                listener(change)
        self.written()

    def compact(self, revision: int, caller: Caller = DEFAULT_CALLER) -> Response:
        """Discard versions superseded before *revision*. etcd 3.6 allows any user to compact."""
        self._catch_up()
        self.commit(caller)
        store = self.store
        if revision < 0 or 0 < store.compacted >= revision:
            raise EtcdError(*errors.COMPACTED)
        if revision > store.revision:
            raise EtcdError(*errors.FUTURE_REVISION)
        self.discard_history(revision)
        return Response(store.revision)

    def discard_history(self, revision: int) -> None:
        """Drop the versions superseded before *revision*, and free their space inside the file."""
        # Measuring is slow, and only direct writes make the file grow.
        if self.space.size > space.EMPTY and revision > self.store.compacted:
            self.space.release(_superseded_bytes(self.store, self.encode, revision))
        self.store.compact(revision)

    # Leases

    def grant(self, ttl: int, id_: int = 0, caller: Caller = DEFAULT_CALLER) -> LeaseResponse:
        """Grant a lease of *ttl* seconds. If *id_* is 0, an ID is generated."""
        self._check_space(space.LEASE_COST, self.server(caller))
        self.commit(caller)
        id_ = id_ or id_of("lease", self.cluster_id, self.engine.names.next_index("lease", "", "", "")) >> 1
        lease = self.leases.grant(id_, ttl, self.engine.now)
        self._set_timer()
        return LeaseResponse(self.store.revision, id_, lease.ttl)

    def revoke(self, id_: int, caller: Caller = DEFAULT_CALLER) -> Response:
        """Revoke a lease and delete all its keys in one revision."""
        self._check_lease(id_, caller)
        self.commit(caller)
        keys = sorted(self.leases.revoke(id_).keys)
        changes = [change for key in keys if (change := self.store.change(key, None)) is not None]
        if changes:
            self.store.commit(changes)
        self._propagate_changes(changes)
        return Response(self.store.revision)

    def _check_lease(self, id_: int, caller: Caller) -> None:
        """Check that the caller may write all keys attached to a lease."""
        lease = self.leases.get(id_)
        for key in lease.keys if lease is not None else ():
            self.auth.check_keys(caller.user, WRITE, KeyRange(key))

    def keep_alive(self, id_: int, caller: Caller = DEFAULT_CALLER) -> LeaseResponse:
        """Renew a lease. A missing lease has no remaining TTL."""
        self.check_quorum(caller)
        ttl = self.leases.renew(id_, self.engine.now)
        self._set_timer()
        return LeaseResponse(self.store.revision, id_, ttl)

    def time_to_live(self, id_: int, caller: Caller = DEFAULT_CALLER, *, keys: bool = True) -> LeaseResponse:
        """Return a lease's remaining TTL and, optionally, its *keys*, which the caller must be allowed to read."""
        lease = self.leases.get(id_)
        held = tuple(sorted(lease.keys)) if lease is not None and keys else ()
        if keys and self.auth.enabled and not caller.user:
            raise EtcdError(*errors.USER_EMPTY)
        for key in held:
            self.auth.check_keys(caller.user, READ, KeyRange(key))
        self.check_quorum(caller)
        if lease is None:
            return LeaseResponse(self.store.revision, id_, -1)
        return LeaseResponse(self.store.revision, id_, lease.remaining(self.engine.now), lease.ttl, held)

    def _set_timer(self) -> None:
        due = self.leases.next_expiry
        if due is not None and not self.engine.now < self._timer <= due:
            self._timer = due
            self.engine.call_at(due, self.name, "expire")

    def expire(self) -> None:
        """Revoke expired leases, provided that there is a quorum."""
        self._timer = 0
        if self.is_available:
            for id_ in self.leases.expired(self.engine.now):
                self.revoke(id_, Caller(member=self.leader) if not self.auth.enabled else Caller("root", self.leader))
            self._set_timer()

    # Watches

    def watch(
        self,
        keys: KeyRange,
        *,
        start: int = 0,
        prev_kv: bool = False,
        filters: Iterable[str] = (),
        caller: Caller = DEFAULT_CALLER,
    ) -> Watcher:
        """Watch *keys* from the revision *start* on (0: from now)."""
        self.auth.check_keys(caller.user, READ, keys)
        self._catch_up()
        self.server(caller)
        watcher = Watcher(keys, self.store, self.encode, start=start, prev_kv=prev_kv, filters=frozenset(filters))
        self.watchers.append(watcher)
        return watcher

    def events_of(self, watcher: Watcher) -> list[Event]:
        """Return all events that a watch has received."""
        return watcher.read(self.store)

    def lease_of(self, key: str) -> int:
        """Return the ID of the lease attached to *key*, or 0."""
        record = self.store.get(key)
        return 0 if record is None else record.lease

    def progress(self, watcher: Watcher) -> None:
        """Request a progress notification for a watch."""
        watcher.read(self.store)
        if not watcher.canceled_at:
            watcher.progress = self.store.revision

    # Maintenance

    def disarm(self, alarm: str) -> list[str]:
        """Disarm an alarm and return the disarmed alarms. The next write raises it again if the quota is still
        exceeded.
        """
        self.commit()
        return [alarm] if self.alarms.pop(alarm, None) is not None else []

    def defragment(self, number: int = 0) -> int:
        """Shrink one member's file (0 for all members) and return how long it was blocked, in nanoseconds."""
        self._catch_up()
        sizes = {one: max(self._file_sizes.get(one, 0), self.space.size) for one in self.members}
        took = sizes.get(number, self.space.size) // _DEFRAG_BYTES_PER_MS
        self._file_sizes = {one: size for one, size in sizes.items() if number not in (0, one)}
        self.space.defragment()
        return took * 1_000_000

    def hash_of(self, revision: int = 0, caller: Caller = DEFAULT_CALLER) -> KeyValueHash:
        """Hash one member's keys up to *revision* (0 for the latest)."""
        self.auth.check_admin(caller.user)
        server = self.server(caller)
        reached = self.store.revision if self._group is None else self._group.revision_of(server)
        return hash_keys(self.store, revision or reached)

    def downgrade(self, action: str, version: str = "", caller: Caller = DEFAULT_CALLER) -> str:
        """Validate, enable or cancel a downgrade to *version*, and return the cluster version."""
        self.auth.check_admin(caller.user)
        if action == "cancel":
            self.check_quorum(caller)
            self.downgrade_target = ""
            return CLUSTER_VERSION
        match = re.fullmatch(r"(\d+)\.(\d+)(\.\d+(-[\w.-]+)?(\+[\w.-]+)?)?", version)
        if match is None:
            raise EtcdError(*errors.WRONG_DOWNGRADE_VERSION)
        self.check_quorum(caller)
        if (int(match[1]), int(match[2])) != _DOWNGRADE_TARGET:
            raise EtcdError(*errors.INVALID_DOWNGRADE_TARGET)
        if self.downgrade_target:
            raise EtcdError(*errors.DOWNGRADE_IN_PROCESS)
        if action == "enable":
            self.commit(caller)
            self.downgrade_target = ".".join(map(str, (*_DOWNGRADE_TARGET, 0)))
        return CLUSTER_VERSION

    # Members

    def stop(self, *numbers: int) -> None:
        """Crash members, keeping their disks. Raises LookupError for an unknown member."""
        self._check_numbers(numbers)
        leader = self.leader
        self._before_stop = (leader, self.group.members[leader].raft.term if leader else 0)
        for number in numbers:
            self.group.crash(number)
            self._connected.pop(number, None)
        self.elect()

    def start(self, *numbers: int) -> None:
        """Start new members or restart stopped ones. Raises LookupError for an unknown member."""
        self._check_numbers(numbers)
        for number in numbers:
            if number not in self.group.members:
                self.group.add_member(number)
            if (info := self.members.get(number)) and not info.is_started:
                urls = tuple(url.replace(":2380", ":2379") for url in info.peer_urls)
                self.members[number] = replace(info, name=f"etcd-{number}", client_urls=urls)
            self.group.restart(number)
            self._connected[number] = self.engine.now
        self.elect()

    def _check_numbers(self, numbers: Iterable[int]) -> None:
        """Raise LookupError for unknown member numbers. The message lists the valid ones, since numbers are never
        reused.
        """
        for number in numbers:
            if number not in self.members and number not in self.group.members:
                raise LookupError(f"etcd has no member {number}; valid members: {', '.join(map(str, self.members))}")

    def partition(self, *sides: Iterable[int]) -> None:
        """Partition the network so that only members on the same side can communicate."""
        self._before_stop = (self.leader, self.term)
        self.group.partition([list(side) for side in sides])
        self.elect()

    def cut(self, first: int, second: int) -> None:
        """Cut the link between two members, in both directions."""
        self.group.cut(first, second)
        self.group.cut(second, first)
        self.elect()

    def heal(self) -> None:
        """Remove all network partitions."""
        self.group.heal()
        self.elect()

    def elect(self) -> int:
        """Run the group until leadership is stable and return the number of ticks."""
        if self._group is None:
            return 0
        before, ticks = self.leader, self._group.wait()
        if self.leader not in (before, NO_NODE):
            self.leases.renew_all(self.engine.now)
        if self.is_available:
            self._set_timer()
        if self.on_election is not None:
            self.on_election(ticks)
        return ticks

    @property
    def has_new_leader(self) -> bool:
        """Whether a different leader was elected, in a higher term, since the last `stop`."""
        leader, term = self._before_stop
        now = self.leader
        return now not in (NO_NODE, leader) and self.group.members[now].raft.term > term

    def add_member(
        self, peer_urls: Iterable[str], *, learner: bool = False, caller: Caller = DEFAULT_CALLER
    ) -> MemberInfo:
        """Add a member to be started later. Unless it is a learner, it immediately increases the number of voters."""
        urls = tuple(peer_urls)
        if not urls or not all(map(_PEER_URL.fullmatch, urls)):
            raise EtcdError(*errors.BAD_URLS)
        self.auth.check_admin(caller.user)
        voters = [member for member in self.members.values() if not member.is_learner]
        started = sum(member.is_started for member in voters)
        count = len(voters) + 1
        if not learner and started < count // 2 + 1 and (started, count) != (1, 2):
            raise EtcdError(*errors.NOT_ENOUGH_STARTED)
        server = self.server(caller)
        if not all(self._is_connected(server, member.number) for member in voters):
            raise EtcdError(*errors.UNHEALTHY)
        if any(url in member.peer_urls for member in self.members.values() for url in urls):
            raise EtcdError(*errors.PEER_URL_EXISTS)
        if learner and sum(member.is_learner for member in self.members.values()) >= _MAX_LEARNERS:
            raise EtcdError(*errors.TOO_MANY_LEARNERS)
        self._last_member_number += 1  # never used again, not even when the member is removed
        number = self._last_member_number
        self._configure(Step(ADD_LEARNER if learner else ADD_VOTER, number), caller)
        made = MemberInfo(number, id_of(self.cluster_id, *urls, self.engine.now), urls, is_learner=learner)
        self.members[number] = made
        return made

    def _is_connected(self, server: int, number: int) -> bool:
        """Return whether *server* has been connected to a member for the health interval."""
        if server == number:
            return True
        if number not in self._connected or not self.group.can_communicate(server, number):
            return False
        return max(self._connected[server], self._connected[number]) + _HEALTH_INTERVAL <= self.engine.now

    def remove_member(self, number: int, caller: Caller = DEFAULT_CALLER) -> MemberInfo:
        """Remove a member permanently. A running member can be removed only if the rest keep a quorum."""
        self.auth.check_admin(caller.user)
        gone = self._member(number)
        if not gone.is_learner:
            voters = [member for member in self.members.values() if not member.is_learner]
            rest = [member for member in voters if member is not gone]
            if sum(member.is_started for member in rest) < len(rest) // 2 + 1:
                raise EtcdError(*errors.NOT_ENOUGH_STARTED)
            server = self.server(caller)
            active = sum(self._is_connected(server, member.number) for member in voters)
            if number in self._connected and active - 1 < 1 + (len(voters) - 1) // 2:
                raise EtcdError(*errors.UNHEALTHY)
        self._configure(Step(REMOVE, number), caller)
        del self.members[number]
        self._connected.pop(number, None)
        if number in self.group.members:
            self.group.crash(number)
            del self.group.members[number]
        return gone

    def update_member(self, number: int, peer_urls: Iterable[str], caller: Caller = DEFAULT_CALLER) -> MemberInfo:
        """Update a member's peer URLs."""
        self.auth.check_admin(caller.user)
        urls, member = tuple(peer_urls), self._member(number)
        if any(url in other.peer_urls for other in self.members.values() if other is not member for url in urls):
            raise EtcdError(*errors.PEER_URL_EXISTS)
        self._configure(Step(UPDATE, number), caller)
        self.members[number] = replace(member, peer_urls=urls)
        return self.members[number]

    def promote_member(self, number: int, caller: Caller = DEFAULT_CALLER) -> MemberInfo:
        """Promote a learner to a voter, provided that it has nearly caught up with the leader."""
        self.auth.check_admin(caller.user)
        learner = self._member(number)
        self.check_quorum(caller)
        progress = self.group.members[self.leader].raft.progress
        if progress[number].match < _LEARNER_READY_RATIO * progress[self.leader].match:
            raise EtcdError(*errors.LEARNER_NOT_READY)
        voters = [member for member in self.members.values() if not member.is_learner]
        if 1 + sum(member.is_started for member in voters) < (len(voters) + 1) // 2 + 1:
            raise EtcdError(*errors.NOT_ENOUGH_STARTED)
        if not learner.is_learner:
            raise EtcdError(*errors.NO_LEARNER)
        self._configure(Step(ADD_VOTER, number), caller)
        self.members[number] = replace(learner, is_learner=False)
        return self.members[number]

    def move_leader(self, number: int) -> None:
        """Transfer leadership to another member."""
        if number not in self.members or self.members[number].is_learner:
            raise EtcdError(*errors.BAD_TRANSFEREE)
        self.group.transfer(self.leader, number)
        self.group.settle()
        self.elect()
        if self.leader != number:
            raise EtcdError(*errors.TIMED_OUT)

    def _member(self, number: int) -> MemberInfo:
        if number not in self.members:
            raise EtcdError(*errors.MEMBER_NOT_FOUND)
        return self.members[number]

    def _configure(self, step: Step, caller: Caller) -> None:
        server = self.server(caller)
        if not self.is_available or not self.group.propose_conf_change(server, ConfChange((step,), single=True)):
            raise EtcdError(*errors.TIMED_OUT)
        self.group.settle()
        self.elect()

    # Snapshots

    def snapshot(self, caller: Caller = DEFAULT_CALLER) -> Snapshot:
        """Return a snapshot of one member, like `etcdctl snapshot save`."""
        self.auth.check_admin(caller.user)
        return self.snapshot_of(self.server(caller))

    def snapshot_of(self, number: int) -> Snapshot:
        """Return the applied state of a member, even if it is down. For a removed member, return the latest state."""
        group = self._group
        reached = group.revision_of(number) if group and number in group.members else self.store.revision
        store = self.store.fork() if reached == self.store.revision else self.store.at(reached)
        measure = partial(_database_bytes, self.store.fork(), self.frozen_encode(), self.space.fork())
        return Snapshot(store, self.leases.fork(), self.auth.fork(), cache(measure), self.cluster_id)

    def restore(self, snapshot: Snapshot, *, bump_revision: int = 0) -> None:
        """Start a new single-member cluster from *snapshot*, like `etcdutl snapshot restore`.

        Reconnecting clients that saw later revisions miss changes until the store reaches those revisions again.
        *bump_revision* prevents this by marking all earlier revisions as compacted.
        """
        cluster_id = id_of("restored", snapshot.cluster, self.cluster_id)
        member = initial_member(1, cluster_id)
        self.load(DataDir(snapshot, cluster_id, (member,), member.id, bump_revision))

    def load(self, data: DataDir) -> None:
        """Replace this cluster with the one that a data directory belongs to, and start all of its members."""
        snapshot, store = data.snapshot, data.snapshot.store.fork()
        if data.bump_revision:
            store.bump_revision(data.bump_revision)
        self.store.replace_with(store)
        self.cluster_id = data.cluster_id
        members = sorted(data.members, key=lambda member: member.is_learner)
        self.members = {number: replace(member, number=number) for number, member in enumerate(members, 1)}
        self._last_member_number, self._file_sizes = len(members), {}
        self.leases, self.auth, self.alarms = snapshot.leases.fork(), snapshot.auth.fork(), {}
        self.leases.renew_all(self.engine.now)
        self._connected = dict.fromkeys(self.members, self.engine.now)
        learners = sum(member.is_learner for member in members)
        self._group = _replication(len(members), store.revision, learners) if len(members) > 1 else None
        self._set_timer()
        for watcher in self.watchers:
            watcher.connect(self.store)


def _replication(members: int, revision: int, learners: int = 0) -> Replication:
    """Create a Raft group. Most clusters have one member and never need to import Raft."""
    from k8scourse.kube.etcd.replication import Replication

    return Replication(members, revision, learners)


def _database_bytes(store: Store, encode: Encode, file: space.DatabaseSpace) -> int:
    if encode is as_text:
        return file.size
    live = sum(space.cost(Put(key, encode(key, record))) for key, record in store.span("\0", None))
    return space.EMPTY + live + _superseded_bytes(store, encode, store.revision) + file.free


def _superseded_bytes(store: Store, encode: Encode, until: int) -> int:
    """Return the size of the versions that were superseded after the last compaction, up to the revision *until*."""
    freed = 0
    for change in store.changes(store.compacted):
        if change.revision > until:
            break
        for one in (change, *change.others):
            if one.previous is not None:
                freed += space.cost(Put(one.key, encode(one.key, one.previous)))
    return freed

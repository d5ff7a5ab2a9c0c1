"""Connects the API server to etcd: object encoding, direct writes to etcd, outages and restores.

Without a quorum, API requests that need etcd fail and controllers wait. Containers keep running.
"""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from itertools import combinations
from typing import TYPE_CHECKING, Any, ClassVar, Protocol

from k8scourse.kube.apiserver.encryption import Encryption, encrypt, read_rules
from k8scourse.kube.apiserver.event_ttl import EVENTS
from k8scourse.kube.apiserver.storage import Storage, key_prefix
from k8scourse.kube.control_plane_state import ControlPlaneState, MemberRole, MemberState, NodeInventory
from k8scourse.kube.etcd import errors, space
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.etcd.members import id_of, initial_member
from k8scourse.kube.etcd.service import NO_SPACE, DataDir, Etcd
from k8scourse.kube.etcd.store import KeyValue, StoreChange
from k8scourse.kube.kinds.registry import Registry, UnknownResourceError
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.engine import Engine
from k8scourse.simulation.journal import Reason
from k8scourse.simulation.state_log import StateLog

if TYPE_CHECKING:
    from k8scourse.host.workspace import Workspace
    from k8scourse.kube.kubectl.output import Output

EtcdctlGuard = Callable[[Sequence[str], Callable[[], "Output"]], "Output"]
"""Receives an etcdctl command line and a function that runs it."""

_REGISTRY = "/registry/"


class ControlPlaneHosts(Protocol):
    """The machines on which an addon runs etcd and the API server. It keeps working while the API is down."""

    name: ClassVar[str]

    def log_in(self, workspace: Workspace, host: str) -> tuple[str, Workspace] | None:
        """Return the name and files of the machine *host*, or None if there is no such machine."""
        ...

    def run(self, words: Sequence[str], stdin: str, host: str, disk: Workspace, locate: Callable[[str], str]) -> Output:
        """Run an etcdctl or etcdutl command line on *host*. *locate* maps its paths to paths in *disk*."""
        ...

    def inventory(self) -> NodeInventory:
        """Return what the first machine runs and stores."""
        ...

    def file_versions(self) -> object:
        """Return a value that differs after any change to the machines' system files."""
        ...

    def schedule_sync(self) -> None:
        """Restart the processes that need it, after a change in etcd."""
        ...


class ClusterEtcd:
    """Ties the storage of an API server to its etcd."""

    name = "etcd-health"

    def __init__(self, engine: Engine, storage: Storage, registry: Registry, etcd: Etcd) -> None:
        self._engine = engine
        self._storage = storage
        self._registry = registry
        self.etcd = etcd
        self.data_dirs: dict[str, DataDir] = {}
        """Data directories by path or, with the kubeadm addon, by the key in their files."""
        self.api_problem = ""
        """Why no API server is running, if the static Pods are stopped or misconfigured."""
        self.states = StateLog(ControlPlaneState(members=self._members()))
        self._guard: EtcdctlGuard | None = None
        self._tool_runs = 0
        etcd.encode = self.encode
        etcd.frozen_encode = lambda: partial(self._encode_with, storage.encryption)
        etcd.lease_of = self.lease_of
        etcd.listeners.append(self._on_direct_write)
        etcd.on_election = self._on_election
        engine.components[Etcd.name] = etcd
        engine.components[self.name] = self
        engine.services.provide(Etcd, etcd)
        engine.services.provide(ClusterEtcd, self)
        self._attach_log()

    @property
    def hosts(self) -> ControlPlaneHosts | None:
        """The control plane machines, if an addon simulates them."""
        return self._engine.services.find(ControlPlaneHosts)

    @property
    def side_state(self) -> object:
        """A value that differs after a change to a machine's files, and after each run of etcdctl or etcdutl.

        Those tools change much that has no revision, such as members, alarms, leases and snapshots.
        """
        return self._tool_runs, self.hosts and self.hosts.file_versions()

    @property
    def state(self) -> ControlPlaneState:
        """What runs now."""
        inventory = self.hosts.inventory() if self.hosts else None
        return ControlPlaneState(self.api_problem, self.etcd.is_available, self._members(), inventory)

    def record_state(self) -> None:
        """Add what runs now to `states`."""
        self.states.record(self._engine.moment, self.state)

    def _members(self) -> tuple[MemberState, ...]:
        members = self.etcd.members.items() if len(self.etcd.members) > 1 else ()
        return tuple(MemberState(number, self._role(number), not member.is_learner) for number, member in members)

    def _role(self, number: int) -> MemberRole:
        etcd = self.etcd
        if not etcd.is_running(number):
            return "down"
        if etcd.members[number].is_learner:
            return "learner"
        if not etcd.is_available:
            return "running"
        if number == etcd.leader:
            return "leader"
        return "follower" if etcd.group.can_communicate(etcd.leader, number) else "cut off"

    def _suspend_components(self) -> None:
        """Suspend everything that needs the API."""
        independent = {Etcd.name, self.name}
        if self.hosts is not None:
            independent.add(self.hosts.name)
        self._engine.hold(frozenset(independent))

    def _attach_log(self) -> None:
        """Send the API server's requests through `commit` and `check_quorum` only if they can fail."""
        can_fail = self.etcd.is_replicated or self.api_problem or self.etcd.space.quota < space.DEFAULT_QUOTA
        self._storage.log = self if can_fail else None

    def copy_state(self, other: ClusterEtcd) -> None:
        """Copy the data directories, the API problem and the earlier states of *other*."""
        self.data_dirs = other.data_dirs.copy()
        self.api_problem = other.api_problem
        self.states = other.states.fork()
        self._attach_log()

    def set_api_problem(self, reason: str) -> None:
        """Stop the API server for the given *reason*, or start it if the reason is empty."""
        self.api_problem = reason
        self._attach_log()
        if reason:
            self._suspend_components()
        else:
            self.resume()

    # Command line tools

    @contextmanager
    def guarded(self, guard: EtcdctlGuard | None) -> Iterator[None]:
        """Pass the etcdctl commands of shells and containers to *guard* for the duration of a `with` block."""
        before = self._guard
        self._guard = guard or before
        try:
            yield
        finally:
            self._guard = before

    def run_tool(self, tool: str, words: Sequence[str], run: Callable[[], Output]) -> Output:
        """Call *run* for the command line *words*, unless a guard refuses it. etcdutl changes only files."""
        self._tool_runs += 1
        output = self._guard(words, run) if self._guard and tool == "etcdctl" else run()
        if "snapshot" in words or "member" in words:
            self.record_state()
        return output

    # Restoring

    def start_from(self, data_dir: str) -> None:
        """Restart etcd as a single member from a restored directory."""
        if self.hosts is not None:
            raise ValueError("with the kubeadm addon, mount the directory in /etc/kubernetes/manifests/etcd.yaml")
        if data_dir.rstrip("/") not in self.data_dirs:
            known = ", ".join(self.data_dirs) or "none (create one with etcdutl snapshot restore)"
            raise ValueError(f"there is no restored directory {data_dir}; restored directories: {known}")
        found = self.data_dirs[data_dir.rstrip("/")]
        if len(found.members) > 1:
            raise ValueError(
                f"{data_dir} belongs to one of {len(found.members)} members, which has no quorum by itself; "
                "use the kubeadm addon to give each member its own data directory"
            )
        member = replace(initial_member(1, found.cluster_id), id=found.member_id)
        self.load(replace(found, members=(member,)))
        self.record_state()

    def load(self, data: DataDir) -> None:
        """Start the etcd cluster in *data* and notify informers of every object that differs."""
        store = self.etcd.store
        before = {key: record.value for key, record in store.range(_REGISTRY)}
        self.etcd.load(data)
        after = {key: record.value for key, record in store.range(_REGISTRY)}
        if before != after:
            self._engine.note("etcd", Reason(Code.ETCD_RESTORED, ("", "", "etcd"), {}))
        self._attach_log()
        self._engine.release()
        for key in sorted({*before, *after}):
            old, new = before.get(key), after.get(key)
            known_object = new or old
            if old is not new and isinstance(known_object, dict):
                self._storage.notify(self._resource_of(known_object), old, new)

    # Encoding

    def encode(self, key: str, record: KeyValue) -> str:
        """Return the stored value as a string, with replacement characters for invalid UTF-8."""
        return self._encode_with(self._storage.encryption, key, record)

    def _encode_with(self, encryption: Encryption, key: str, record: KeyValue) -> str:
        from k8scourse.kube.http_server.stored_form import stored_form

        if isinstance(record.value, str):
            return record.value
        cipher = encryption.key_of(self._resource_of(record.value), record.mod_revision)
        return encrypt(stored_form(record.value), cipher, key).decode("utf-8", "replace")

    def encrypt(self, config: Mapping[str, Any]) -> None:
        """Apply an EncryptionConfiguration to later writes; raise ApiError (422) if it is invalid."""
        self._storage.encryption = self._storage.encryption.with_rules(read_rules(config), self.etcd.store.revision)

    def lease_of(self, key: str) -> int:
        """Return a key's lease ID. Events are the only API objects that have a lease."""
        record = self.etcd.store.get(key)
        if record is None or record.lease or not key.startswith(key_prefix(EVENTS)):
            return 0 if record is None else record.lease
        return id_of("events", self.etcd.cluster_id, record.mod_revision // 1000) >> 1

    def _on_direct_write(self, change: StoreChange) -> None:
        """Forward a direct write under /registry/ to the API server's watchers."""
        if not change.key.startswith(_REGISTRY):
            return
        old = change.previous.value if change.previous is not None else None
        new = change.record.value if change.record is not None else None
        known = new if isinstance(new, dict) else old
        if isinstance(known, dict):
            self._storage.notify(self._resource_of(known), _object(old), _object(new))

    def _resource_of(self, obj: Mapping[str, Any]) -> str:
        try:
            return self._registry.kind(obj["apiVersion"], obj["kind"]).group_resource
        except UnknownResourceError:
            return ""

    # Replication

    def commit(self, *, is_deletion: bool = False) -> None:
        """Commit a write to the Raft log; raise ApiError (500) without a quorum or without space."""
        self._check_running()
        try:
            if NO_SPACE in self.etcd.alarms and not is_deletion:
                raise EtcdError(*errors.NO_SPACE)
            self.etcd.commit()
        except EtcdError as error:
            raise unavailable(error) from None

    def check_quota(self) -> None:
        """Raise the NOSPACE alarm if API objects have filled the database. Measuring is too slow for a large quota."""
        etcd = self.etcd
        if etcd.space.quota < space.DEFAULT_QUOTA and etcd.size >= etcd.space.quota:
            etcd.alarms.setdefault(NO_SPACE, etcd.members[etcd.leader or min(etcd.members)].id)

    def written(self) -> None:
        self.etcd.written()

    def check_quorum(self) -> None:
        """Confirm that a read is linearizable; raise ApiError (500) without a quorum."""
        self._check_running()
        try:
            self.etcd.check_quorum()
        except EtcdError as error:
            raise unavailable(error) from None

    # Failures

    @property
    def obstacle(self) -> Reason | None:
        """Why `commit` fails although an API server runs, or None."""
        etcd = self.etcd
        subject = ("", "", "etcd")
        if not etcd.is_available:
            voters = {number: member for number, member in etcd.members.items() if not member.is_learner}
            names = {
                number: member.name or f"{member.peer_urls[0]} (added, but never started)"
                for number, member in voters.items()
            }
            running = [number for number in voters if etcd.is_running(number)]
            cut = [pair for pair in combinations(running, 2) if not etcd.group.can_communicate(*pair)]
            facts = {
                "voters": len(voters),
                "quorum": len(voters) // 2 + 1,
                "down": [names[number] for number in voters if number not in running],
                "cut": [f"{names[first]} ↔ {names[second]}" for first, second in cut],
            }
            return Reason(Code.NO_QUORUM, subject, facts)
        if NO_SPACE in etcd.alarms:
            return Reason(Code.ETCD_FULL, subject, {"percent": 100 * etcd.size // etcd.space.quota})
        return None

    def _check_running(self) -> None:
        if self.api_problem:
            raise status.failure(503, "ServiceUnavailable", f"the API server is not running: {self.api_problem}")

    def _on_election(self, ticks: int) -> None:
        """Suspend the components during an election that took *ticks*, or until the quorum returns."""
        self._storage.log = self
        self.record_state()
        if self.hosts is not None:
            self.hosts.schedule_sync()
        if not self.etcd.is_available:
            self._suspend_components()
        elif ticks > 1 or self._engine.is_holding:
            from k8scourse.kube.etcd.replication import TICK

            self._suspend_components()
            self._engine.call_after(ticks * TICK, self.name, "resume")

    def resume(self) -> None:
        """Resume the components after a leader was elected."""
        if self.etcd.is_available and not self.api_problem:
            self._engine.release()

    def wait(self, run_until: Callable[[int], None]) -> None:
        """Block an external request until a leader is elected. Return immediately without a quorum."""
        while self._engine.is_holding and self.etcd.is_available and not self.api_problem:
            due = self._engine.next_due
            if due is None:
                return
            run_until(due)


def _object(value: Any) -> Object | None:
    return value if isinstance(value, dict) else None


def decode(text: str) -> Any:
    """Decode a value that an etcd client wrote, if it is an API object in JSON."""
    try:
        value = json.loads(text)
    except ValueError:
        return text
    return value if isinstance(value, dict) and "kind" in value and "apiVersion" in value else text


def unavailable(error: EtcdError) -> status.ApiError:
    """Convert an etcd error to the API server's generic 500 response."""
    return status.failure(500, "", error.message)

"""Multi-node interaction scripts (etcd-io/raft: rafttest, testdata).

Messages are queued in send order until they are delivered. A command's output consists of the nodes' log messages and
Ready contents.
"""

import json
from collections.abc import Callable, Sequence
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft import log_messages
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.describe import parse_changes
from k8scourse.kube.etcd.raft.log import RaftPanicError
from k8scourse.kube.etcd.raft.raw_node import RawNode, StepRejectedError
from k8scourse.kube.etcd.raft.storage import CompactedError, Storage
from k8scourse.kube.etcd.raft.types import (
    APPLY_THREAD,
    AUTO,
    JOINT_EXPLICIT,
    JOINT_IMPLICIT,
    LEADER,
    NO_HARD_STATE,
    NO_SNAPSHOT,
    ConfChange,
    ConfState,
    Entry,
    HardState,
    Message,
    ProposalDroppedError,
    Snapshot,
)
from tools.parity.raft_scripts import describe
from tools.parity.raft_scripts.script import Command, ScriptError

LEVELS = (log_messages.DEBUG, log_messages.INFO, log_messages.WARN, log_messages.ERROR, log_messages.FATAL, "NONE")
TRANSITIONS = {"auto": AUTO, "implicit": JOINT_IMPLICIT, "explicit": JOINT_EXPLICIT}
BOOLEAN_OPTIONS = {
    "async-storage-writes": "async_storage_writes",
    "prevote": "pre_vote",
    "checkquorum": "check_quorum",
    "disable-conf-change-validation": "disable_conf_change_validation",
    "step-down-on-removal": "step_down_on_removal",
}
INTEGER_OPTIONS = {
    "inflight": "max_inflight",
    "index": "applied",
    "max-committed-size-per-ready": "max_committed_size_per_ready",
}


class HarnessError(K8sCourseError):
    """A command failed. The message is printed like an error from etcd's test harness."""


class _RecordingStorage(Storage):
    """Storage that records a snapshot after every applied entry."""

    __slots__ = ("history",)

    def __init__(self) -> None:
        super().__init__()
        self.history: list[Snapshot] = []

    def newest_snapshot(self) -> Snapshot:
        return self.history[-1]


class _Node:
    """A member and the work of its local threads."""

    def __init__(self, options: Options, storage: _RecordingStorage, output: ScriptOutput) -> None:
        self.options = options
        self.storage = storage
        self.raw = RawNode(options, storage, output.log)
        self.append_work: list[Message] = []
        self.apply_work: list[Message] = []


class ScriptOutput:
    """A command's output. The log level filters node logs, and NONE suppresses all output."""

    def __init__(self) -> None:
        self.level = 0
        self.lines: list[str] = []

    @property
    def quiet(self) -> bool:
        return self.level == len(LEVELS) - 1

    def write(self, text: str) -> None:
        if not self.quiet:
            self.lines.append(text)

    def log(self, level: str, template: str, *values: object) -> None:
        if self.level <= LEVELS.index(level):
            self.write(f"{level} {template % values}\n")

    def indented(self, work: Callable[[], None]) -> None:
        """Call *work* and indent its output."""
        outer, self.lines = self.lines, []
        try:
            work()
        finally:
            inner = "".join(self.lines)
            self.lines = outer
            self.lines.extend(f"  {line}\n" for line in inner.splitlines())

    def set_level(self, name: str) -> None:
        if name.upper() not in LEVELS:
            raise HarnessError(f"log levels must be either of [{' '.join(LEVELS)}]")
        self.level = LEVELS.index(name.upper())


class InteractionPlayer:
    """Runs interaction commands against its own set of nodes."""

    def __init__(self) -> None:
        self.nodes: list[_Node] = []
        self.messages: list[Message] = []
        self.output = ScriptOutput()
        self._handlers: dict[str, Callable[[Command], None]] = {
            "_breakpoint": lambda _: None,
            "add-nodes": self._add_nodes,
            "campaign": lambda command: self._node(command).raw.campaign(),
            "compact": self._compact,
            "deliver-msgs": self._deliver,
            "process-ready": self._for_each_node(self._process_ready, "handling Ready"),
            "process-append-thread": self._for_each_node(self._process_append_thread, "processing append thread"),
            "process-apply-thread": self._for_each_node(self._process_apply_thread, "processing apply thread"),
            "log-level": lambda command: self.output.set_level(command.words[0]),
            "raft-log": lambda command: self._print_log(self._node(command)),
            "raft-state": lambda _: self._print_states(),
            "set-randomized-election-timeout": self._set_timeout,
            "stabilize": self._stabilize_command,
            "status": self._status,
            "tick-election": lambda command: self._tick(command, self._node(command).options.election_tick),
            "tick-heartbeat": lambda command: self._tick(command, self._node(command).options.heartbeat_tick),
            "transfer-leadership": self._transfer,
            "forget-leader": lambda command: self._node(command).raw.forget_leader(),
            "send-snapshot": self._send_snapshot,
            "propose": lambda command: self._node(command).raw.propose(command.words[1]),
            "propose-conf-change": self._propose_conf_change,
            "report-unreachable": self._report_unreachable,
        }

    def __call__(self, command: Command) -> str:
        """Run *command* and return its output. Raises ScriptError if it is malformed."""
        self.output.lines = []
        handler = self._handlers.get(command.name)
        try:
            if handler is None:
                raise HarnessError("unknown command")
            handler(command)
        except (HarnessError, ProposalDroppedError, StepRejectedError, RaftPanicError, CompactedError) as refused:
            if self.output.quiet:
                return str(refused)  # errors are printed at every level
            self.output.write(str(refused))
        except (IndexError, KeyError, ValueError) as error:
            raise ScriptError(f"line {command.line}: {command.name}: {error}") from error
        return "".join(self.output.lines) or "ok"

    # Node selection

    def _node(self, command: Command) -> _Node:
        return self._node_by_id(command.words[0])

    def _node_by_id(self, word: str) -> _Node:
        if not 0 < int(word) <= len(self.nodes):
            raise HarnessError(f"node index {int(word) - 1} out of range [0, {len(self.nodes)})")
        return self.nodes[int(word) - 1]

    def _for_each_node(self, work: Callable[[_Node], None], doing: str) -> Callable[[Command], None]:
        """Return a handler that applies *work* to each named node, with headings if there are several."""

        def run(command: Command) -> None:
            for word in command.words:
                node = self._node_by_id(word)
                if len(command.words) == 1:
                    work(node)
                else:
                    self._run_with_heading(node, doing, work)

        return run

    def _run_with_heading(self, node: _Node, doing: str, work: Callable[[_Node], None]) -> None:
        self.output.write(f"> {node.options.id} {doing}\n")
        self.output.indented(lambda: work(node))

    # Commands

    def _add_nodes(self, command: Command) -> None:
        options = command.options  # etcd's harness also ignores unknown arguments
        switches: dict[str, Any] = {
            name: _is_true(options[word][-1]) for word, name in BOOLEAN_OPTIONS.items() if word in options
        }
        numbers: dict[str, Any] = {
            name: int(options[word][-1]) for word, name in INTEGER_OPTIONS.items() if word in options
        }
        read_only = command.option("read-only", "safe")
        if read_only not in ("safe", "lease-based"):
            raise HarnessError(f'invalid read-only option "{read_only}"')
        voters, learners = (tuple(map(int, options.get(name, ()))) for name in ("voters", "learners"))
        index = numbers.get("applied", 0)
        snapshot = Snapshot(index, 0, ConfState(voters, learners), command.option("content"))
        if snapshot != (0, 0, ConfState(), ""):
            if index <= 1:
                raise HarnessError("index must be specified as > 1 due to bootstrap")
            snapshot = snapshot._replace(term=1)
        for _ in range(int(command.words[0])):
            storage = _RecordingStorage()
            if snapshot.index:
                storage.apply_snapshot(snapshot)
            storage.history.append(snapshot)
            made = Options(
                id=len(self.nodes) + 1, election_tick=3, heartbeat_tick=1, read_only=read_only, **switches, **numbers
            )
            self.nodes.append(_Node(made, storage, self.output))

    def _compact(self, command: Command) -> None:
        node = self._node(command)
        node.storage.compact(int(command.words[1]))
        self._print_log(node)

    def _set_timeout(self, command: Command) -> None:
        self._node(command).raw.raft.randomized_election_timeout = int(command.options["timeout"][0])

    def _tick(self, command: Command, ticks: int) -> None:
        for _ in range(ticks):
            self._node(command).raw.tick()

    def _transfer(self, command: Command) -> None:
        self._node_by_id(command.options["from"][0]).raw.transfer_leader(int(command.options["to"][0]))

    def _report_unreachable(self, command: Command) -> None:
        if len(command.words) != 2:
            raise HarnessError("must specify exactly two node indexes: node on which to report, and reported node")
        self._node(command).raw.report_unreachable(int(command.words[1]))

    def _send_snapshot(self, command: Command) -> None:
        sender, receiver = (self._node_by_id(word) for word in command.words)
        raft = sender.raw.raft
        message = Message("MsgSnap", receiver.options.id, raft.id, raft.term, snapshot=sender.storage.newest_snapshot())
        self.messages.append(message)
        self.output.write(describe.describe_message(message))

    def _propose_conf_change(self, command: Command) -> None:
        for name, values in command.options.items():
            if name not in ("v1", "transition"):
                raise HarnessError(f"unknown command {name}")
            if name == "transition" and not TRANSITIONS.keys() >= set(values):
                raise HarnessError(f"unknown transition {next(value for value in values if value not in TRANSITIONS)}")
        transition, single = command.option("transition", "auto"), _is_true(command.option("v1", "false"))
        try:
            changes = parse_changes(command.input)
        except ValueError as error:
            raise HarnessError(str(error)) from error
        if single and (len(changes) > 1 or transition != "auto"):
            raise HarnessError("v1 conf change can only have one operation and no transition")
        change = ConfChange(changes, TRANSITIONS[transition], single=single)
        self._node(command).raw.propose_conf_change(change)

    # State output

    def _print_log(self, node: _Node) -> None:
        first, last = node.storage.first_index, node.storage.last_index
        if last < first:
            self.output.write(f"log is empty: first index={first}, last index={last}")
        else:
            self.output.write(describe.describe_entries(node.storage.entries(first, last + 1)))

    def _print_states(self) -> None:
        for node in self.nodes:
            raft = node.raw.raft
            voter = raft.id in raft.config.voters | raft.config.outgoing
            kind = "(Voter)" if voter else "(Non-Voter)"
            self.output.write(f"{raft.id}: {raft.role} {kind} Term:{raft.term} Lead:{raft.lead}\n")

    def _status(self, command: Command) -> None:
        raft = self._node(command).raw.raft
        if raft.role == LEADER:
            self.output.write(describe.describe_progress(raft.progress))

    # Messages

    def _deliver(self, command: Command) -> None:
        kind = command.option("type")
        if kind and kind not in describe.MESSAGE_TYPES:
            raise ValueError(f"unknown message type {kind}")
        receivers: list[tuple[int, bool]] = []
        for name, values in command.arguments:
            if not values:
                receivers.append((int(name), False))
            elif name == "drop":
                receivers += [(int(value), True) for value in values]
        if sum([self._deliver_to(node, kind, drop=drop) for node, drop in receivers]) == 0:
            self.output.write("no messages\n")

    def _pending_messages(self, receiver: int, kind: str = "", *, drop: bool = False) -> list[Message]:
        """The messages to *receiver*; those between a node and its own threads can't be lost."""
        return [
            message
            for message in self.messages
            if message.to == receiver
            and not (drop and (message.source == message.to or message.source >= APPLY_THREAD))
            and kind in ("", message.type)
        ]

    def _receive(self, node: _Node) -> None:
        self._deliver_to(node.options.id)

    def _deliver_to(self, receiver: int, kind: str = "", *, drop: bool = False) -> int:
        chosen = self._pending_messages(receiver, kind, drop=drop)
        taken = set(map(id, chosen))
        self.messages = [message for message in self.messages if id(message) not in taken]
        for message in chosen:
            self.output.write(f"{'dropped: ' if drop else ''}{describe.describe_message(message)}\n")
            if drop:
                continue
            try:
                self.nodes[receiver - 1].raw.step(message)
            except (StepRejectedError, ProposalDroppedError) as refused:
                self.output.write(f"{refused}\n")
        return len(chosen)

    # Readies and threads

    def _process_ready(self, node: _Node) -> None:
        ready = node.raw.ready()
        self.output.write(describe.describe_ready(ready))
        if node.raw.asynchronous:
            for message in ready.messages:
                work = {"MsgStorageAppend": node.append_work, "MsgStorageApply": node.apply_work}
                work.get(message.type, self.messages).append(message)
            return
        _append(node, ready.hard_state, ready.entries, ready.snapshot)
        _apply(node, ready.committed_entries)
        self.messages.extend(ready.messages)
        node.raw.advance()

    def _process_append_thread(self, node: _Node) -> None:
        if not node.append_work:
            self.output.write("no append work to perform")
            return
        message = node.append_work.pop(0)
        self._print_processing(message)
        state = HardState(message.term, message.vote, message.commit)
        _append(node, state, message.entries, message.snapshot or NO_SNAPSHOT)
        self._send_responses(message)

    def _process_apply_thread(self, node: _Node) -> None:
        if not node.apply_work:
            self.output.write("no apply work to perform")
            return
        message = node.apply_work.pop(0)
        self._print_processing(message)
        _apply(node, message.entries)
        self._send_responses(message)

    def _print_processing(self, message: Message) -> None:
        self.output.write(f"Processing:\n{describe.describe_message(message._replace(responses=()))}\n")

    def _send_responses(self, message: Message) -> None:
        self.output.write("Responses:\n")
        for response in message.responses:
            self.output.write(f"{describe.describe_message(response)}\n")
        self.messages.extend(message.responses)

    def _stabilize_command(self, command: Command) -> None:
        level = self.output.level
        if "log-level" in command.options:
            self.output.set_level(command.option("log-level"))
        try:
            self._stabilize([self._node_by_id(word) for word in command.words] or self.nodes)
        finally:
            self.output.level = level

    def _stabilize(self, nodes: Sequence[_Node]) -> None:
        """Process Ready structs, messages, appends and applies until *nodes* have no work left."""
        busy = True
        while busy:
            busy = False
            for node in nodes:
                if node.raw.has_ready():
                    self._run_with_heading(node, "handling Ready", self._process_ready)
                    busy = True
            for node in nodes:
                if self._pending_messages(node.options.id):
                    self._run_with_heading(node, "receiving messages", self._receive)
                    busy = True
            for thread, doing in (("append", self._process_append_thread), ("apply", self._process_apply_thread)):
                for node in nodes:
                    busy = self._drain(node, thread, doing) or busy

    def _drain(self, node: _Node, thread: str, doing: Callable[[_Node], None]) -> bool:
        work = node.append_work if thread == "append" else node.apply_work
        if not work:
            return False
        self.output.write(f"> {node.options.id} processing {thread} thread\n")
        while work:
            self.output.indented(lambda: doing(node))
        return True


def _is_true(word: str) -> bool:
    """Parse a boolean like Go's strconv.ParseBool."""
    if word in ("1", "t", "T", "TRUE", "true", "True"):
        return True
    if word in ("0", "f", "F", "FALSE", "false", "False"):
        return False
    raise HarnessError(f"strconv.ParseBool: parsing {json.dumps(word)}: invalid syntax")


def _append(node: _Node, state: HardState, entries: Sequence[Entry], snapshot: Snapshot) -> None:
    if state != NO_HARD_STATE:
        node.storage.hard_state = state
    if snapshot.index:
        if entries:
            raise HarnessError("can't apply snapshot and entries at the same time")
        node.storage.apply_snapshot(snapshot)
    else:
        node.storage.append(entries)


def _apply(node: _Node, entries: Sequence[Entry]) -> None:
    """Apply *entries* to a minimal state machine that concatenates their data."""
    for entry in entries:
        last = node.storage.history[-1]
        state, data = last.conf_state, entry.data or ""
        if isinstance(data, ConfChange):
            state, data = node.raw.apply_conf_change(data), ""
        node.storage.history.append(Snapshot(entry.index, entry.term, state, last.data + data))

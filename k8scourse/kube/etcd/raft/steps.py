"""Text commands that drive a Raft group: `campaign 1`, `deliver 1 3`, `partition 1,2 3,4,5`.

A sequence of steps can be replayed, shared or submitted as the answer to an exercise.
"""

from collections.abc import Callable, Mapping
from difflib import get_close_matches
from typing import NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.etcd.raft.describe import parse_changes
from k8scourse.kube.etcd.raft.group import Group
from k8scourse.kube.etcd.raft.types import ConfChange

MAX_TICKS = 1000


class StepError(K8sCourseError, ValueError):
    """A line is not a valid step."""


class _StepDefinition(NamedTuple):
    act: Callable[[Group, list[str]], object]
    usage: str
    help: str


def _node(group: Group, word: str) -> int:
    if not word.isdecimal() or int(word) not in group.members:
        raise StepError(f"there is no node {word}; valid nodes: {', '.join(map(str, group.members))}")
    return int(word)


def _number(word: str, maximum: int = MAX_TICKS) -> int:
    if not word.isdecimal() or not 0 < int(word) <= maximum:
        raise StepError(f"{word} is not a number from 1 to {maximum}")
    return int(word)


def _message_index(group: Group, word: str) -> int:
    """Convert the one-based position of an in-flight message to a list index."""
    if not group.in_flight:
        raise StepError("no messages are in flight")
    return _number(word, len(group.in_flight)) - 1


def _sender_and_receiver(group: Group, words: list[str]) -> list[int | None]:
    """Parse the sender and receiver. `_` or a missing argument matches any node."""
    return [None if word == "_" else _node(group, word) for word in [*words, "_", "_"][:2]]


def _for_each_node(act: Callable[[Group, int], object]) -> Callable[[Group, list[str]], object]:
    def apply_to_nodes(group: Group, words: list[str]) -> None:
        for node in [_node(group, word) for word in words]:
            act(group, node)

    return apply_to_nodes


def _tick(group: Group, words: list[str]) -> None:
    node = _node(group, words[0])
    for _ in range(_number(words[1]) if words[1:] else 1):
        group.tick(node)


def _step(group: Group, _words: list[str]) -> None:
    group.deliver()
    for node in group.members:
        group.tick(node)


def _partition(group: Group, words: list[str]) -> None:
    group.partition([[_node(group, node) for node in side.split(",")] for side in words])


def _propose(group: Group, words: list[str]) -> None:
    group.propose(_node(group, words[0]), " ".join(words[1:]))


def _change(group: Group, words: list[str]) -> None:
    try:
        changes = parse_changes(" ".join(words[1:]))
    except ValueError as error:
        raise StepError(f"{error}; write v4 for a new voter, l4 for a learner, r4 to remove") from None
    group.propose_conf_change(_node(group, words[0]), ConfChange(changes))


def _spawn(group: Group, words: list[str]) -> None:
    node = _number(words[0], 99)
    if node in group.members:
        raise StepError(f"node {node} already exists")
    group.add_member(node)


STEPS: Mapping[str, _StepDefinition] = {
    "campaign": _StepDefinition(_for_each_node(Group.campaign), "NODE", "trigger a node's election timeout"),
    "settle": _StepDefinition(lambda group, _: group.settle(), "", "deliver messages until none are in flight"),
    "run": _StepDefinition(
        lambda group, words: group.run_ticks(_number(words[0])), "TICKS", "tick all nodes, deliver messages"
    ),
    "step": _StepDefinition(_step, "", "deliver the messages in flight, then tick all nodes"),
    "tick": _StepDefinition(_tick, "NODE [TICKS]", "advance one node's clock"),
    "propose": _StepDefinition(_propose, "NODE VALUE", "send a client write to a node"),
    "deliver": _StepDefinition(
        lambda group, words: group.deliver(*_sender_and_receiver(group, words)), "[FROM [TO]]", "deliver messages"
    ),
    "drop": _StepDefinition(
        lambda group, words: group.drop(*_sender_and_receiver(group, words)), "[FROM [TO]]", "drop messages"
    ),
    "arrive": _StepDefinition(
        lambda group, words: group.deliver_one(_message_index(group, words[0])), "PLACE", "deliver one message"
    ),
    "lose": _StepDefinition(
        lambda group, words: group.drop_one(_message_index(group, words[0])), "PLACE", "drop one message"
    ),
    "crash": _StepDefinition(_for_each_node(Group.crash), "NODE...", "crash a node, keeping its disk"),
    "restart": _StepDefinition(_for_each_node(Group.restart), "NODE...", "restart a node from its disk"),
    "stall": _StepDefinition(
        _for_each_node(Group.stall), "NODE...", "stall a node's disk: it receives but cannot respond"
    ),
    "resume": _StepDefinition(_for_each_node(Group.resume), "NODE...", "resume a stalled disk"),
    "tear": _StepDefinition(_for_each_node(Group.tear), "NODE...", "crash a node during a write (torn write)"),
    "partition": _StepDefinition(_partition, "1,2 3,4,5", "partition the network"),
    "cut": _StepDefinition(
        lambda group, words: group.cut(_node(group, words[0]), _node(group, words[1])),
        "FROM TO",
        "block one direction of a link",
    ),
    "heal": _StepDefinition(lambda group, _: group.heal(), "", "restore all links"),
    "transfer": _StepDefinition(
        lambda group, words: group.transfer(_node(group, words[0]), _node(group, words[1])),
        "NODE TO",
        "transfer leadership",
    ),
    "spawn": _StepDefinition(_spawn, "NODE", "start a new, empty node"),
    "change": _StepDefinition(_change, "NODE v4 l5 r2", "propose a membership change"),
    "compact": _StepDefinition(_for_each_node(Group.compact), "NODE", "compact the applied log into a snapshot"),
}


def run_step(group: Group, line: str) -> None:
    """Run the step in *line*. Raises StepError if it is invalid, or InvariantViolationError for a checked group."""
    name, *words = line.split()
    step = STEPS.get(name)
    if step is None:
        near = get_close_matches(name, STEPS, 1)
        hint = f"did you mean {near[0]}?" if near else f"valid steps: {', '.join(STEPS)}"
        raise StepError(f"{name} is not a step; {hint}")
    needed = sum(not word.startswith("[") and word != "TO]]" for word in step.usage.split())
    if len(words) < min(needed, 2) or (words and not step.usage):
        raise StepError(f"usage: `{f'{name} {step.usage}'.strip()}`")
    step.act(group, words)
    group.announce()

"""Actions and expectations that drive a Raft group step by step (see docs/keywords.md)."""

from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.etcd.raft.group import Member
from k8scourse.kube.etcd.raft.invariants import CheckedGroup
from k8scourse.kube.etcd.raft.types import (
    CANDIDATE,
    FOLLOWER,
    LEADER,
    PRE_CANDIDATE,
    ConfState,
)
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.findings import Observed, RaftCommits
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.schemas import (
    COUNT,
    INTEGER,
    INTEGER_LIST,
    TEXT,
    TEXT_LIST,
    TRUE,
    choice,
    each,
    either,
    fields,
    list_of,
)
from k8scourse.scenario.values import as_list
from k8scourse.scenario.wording import etcd as wording

Argument = Mapping[str, Any]

_ROLES = {FOLLOWER: "follower", PRE_CANDIDATE: "pre_candidate", CANDIDATE: "candidate", LEADER: "leader"}
NODES = either(INTEGER, INTEGER_LIST)
_ROLE = choice(*_ROLES.values(), "down")
_TERM = fields("node", "same_as above", node=INTEGER, equals=COUNT, at_least=COUNT)


def group_of(context: ScenarioContext) -> CheckedGroup:
    group = context.backend.raft
    if group is None:
        raise UndefinedNameError("there is no Raft group; define its nodes in cluster.raft")
    return group


def member_of(context: ScenarioContext, node: int) -> Member:
    members = group_of(context).members
    if node not in members:
        raise UndefinedNameError(f"unknown node {node}; the nodes are {', '.join(map(str, members))}")
    return members[node]


def saved_values(context: ScenarioContext, kind: str) -> dict[str, Any]:
    return context.found.setdefault(f"raft.{kind}", {})


# Actions


@action("raft.campaign", "1", INTEGER)
def campaign(context: ScenarioContext, argument: int) -> None:
    """Makes the election timer of this Raft node fire."""
    group_of(context).campaign(member_of(context, argument).id)


@action("raft.settle", "true", TRUE)
def settle(context: ScenarioContext, _: Any) -> None:
    """Delivers Raft messages until none is left, without a tick."""
    group_of(context).settle()


@action("raft.run_ticks", "30", COUNT)
def run_ticks(context: ScenarioContext, argument: int) -> None:
    """Lets every running Raft node tick this many times, and delivers the messages after each tick."""
    group_of(context).run_ticks(argument)


@action("raft.partition", "[[1, 2], [3]]", list_of(INTEGER_LIST))
def partition(context: ScenarioContext, argument: list[list[int]]) -> None:
    """Lets messages pass only inside each group of Raft nodes."""
    group_of(context).partition(argument)


@action("raft.heal", "true", TRUE)
def heal(context: ScenarioContext, _: Any) -> None:
    """Ends every partition."""
    group_of(context).heal()


@action("raft.crash", "[2, 3]", NODES)
def crash(context: ScenarioContext, argument: Any) -> None:
    """Stops these Raft nodes. They keep their term, vote and log."""
    for node in as_list(argument):
        group_of(context).crash(member_of(context, node).id)


@action("raft.propose", "{node: 1, value: a}", fields("node value", node=INTEGER))
def propose(context: ScenarioContext, argument: Argument) -> None:
    """Sends a write to this Raft node."""
    accepted = group_of(context).propose(member_of(context, argument["node"]).id, argument["value"])
    saved_values(context, "proposals")[argument["value"]] = "accepted" if accepted else "dropped"


# Expectations


def term_of(member: Member) -> int:
    return member.raft.term if member.node is not None else member.storage.hard_state.term


def check_nodes(
    context: ScenarioContext, nodes: Any, expected: Any, getter: Callable[[Member], Any]
) -> UnmetExpectation | None:
    """Check that a value extracted from each of *nodes* equals the expected value."""
    found = {node: getter(member_of(context, node)) for node in as_list(nodes)}
    return None if all(value == expected for value in found.values()) else UnmetExpectation(Observed(found))


@expectation("raft.leader", "1", either(INTEGER, INTEGER_LIST, choice("none")), is_symptom=True)
def leader(context: ScenarioContext, argument: Any) -> UnmetExpectation | None:
    """This Raft node is the running leader with the highest term. It also accepts a list of nodes, or `none`."""
    found = group_of(context).leader
    holds = not found if argument == "none" else found in as_list(argument)
    if holds:
        return None
    if found:
        return UnmetExpectation(failure_reason("raft_leader", _connectivity(context), node=found))
    return UnmetExpectation(failure_reason("no_leader", _connectivity(context)))


def _connectivity(context: ScenarioContext) -> FailureReason | None:
    """Return which nodes are down or cut off, or None if all can reach each other."""
    group = group_of(context)
    running = [node for node, member in group.members.items() if member.node is not None]
    total = len(group.members)
    majority = total // 2 + 1
    sides = dict.fromkeys(tuple(other for other in running if group.linked(node, other)) for node in running)
    if len(sides) > 1:
        return failure_reason(
            "raft_partitioned", running=len(running), total=total, sides=tuple(sides), majority=majority
        )
    if len(running) < total:
        return failure_reason("raft_nodes_down", running=len(running), total=total, majority=majority)
    return None


@expectation("raft.agree", "[1, 2]", INTEGER_LIST, is_symptom=True)
def agree(context: ScenarioContext, argument: list[int]) -> UnmetExpectation | None:
    """These Raft nodes agree on the term and the leader."""
    views = {}
    for node in argument:
        member = member_of(context, node)
        views[node] = (member.raft.term, member.raft.lead) if member.node is not None else None
    known = set(views.values())
    if len(known) == 1 and all(view is not None and view[1] for view in known):
        return None
    states = [_view_of(node, view) for node, view in views.items()]
    return UnmetExpectation(failure_reason("raft_disagreement", *states, _connectivity(context)))


def _view_of(node: int, view: tuple[int, int] | None) -> FailureReason:
    if view is None:
        return failure_reason("raft_view_missing", node=node)
    term, leader = view
    return failure_reason("raft_view", node=node, leader=leader or "nobody", term=term)


@expectation(
    "raft.role",
    "{node: 1, equals: [candidate, pre_candidate]}",
    fields("node equals", node=INTEGER, equals=either(_ROLE, list_of(_ROLE))),
    is_symptom=True,
)
def role(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The Raft node has one of these roles. The others are `follower`, `leader` and `down`."""
    member = member_of(context, argument["node"])
    found = _ROLES[member.raft.role] if member.node is not None else "down"
    if found in as_list(argument["equals"]):
        return None
    if member.node is None:
        return UnmetExpectation(failure_reason("raft_node_stopped", node=member.id))
    return UnmetExpectation(failure_reason("raft_role", node=member.id, role=found))


@expectation(
    "raft.term", "{node: 1, equals: 2}", {"allOf": [_TERM, {"minProperties": 2, "maxProperties": 2}]}, is_symptom=True
)
def term(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The Raft node is in this term. `at_least` sets only a lower bound."""
    found = term_of(member_of(context, argument["node"]))
    if "equals" in argument:
        holds = found == argument["equals"]
    elif "at_least" in argument:
        holds = found >= argument["at_least"]
    else:
        name = argument.get("same_as") or argument["above"]
        marks = saved_values(context, "marks")
        if name not in marks:
            raise UndefinedNameError(f"no term is marked as {name}")
        holds = found == marks[name] if "same_as" in argument else found > marks[name]
    return None if holds else UnmetExpectation(failure_reason("raft_term", node=argument["node"], term=found))


@expectation(
    "raft.committed",
    "{node: [1, 2], values: [a, b]}",
    fields("node values", node=NODES, values=TEXT_LIST),
    words=wording.committed,
    is_symptom=True,
)
def committed(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """These Raft nodes have applied exactly these values, in this order."""
    found = {node: member_of(context, node).values for node in as_list(argument["node"])}
    if all(values == argument["values"] for values in found.values()):
        return None
    group = group_of(context)
    logged = values_in_log(group.members[group.leader]) if group.leader else ()
    lacking = tuple(value for value in argument["values"] if value not in logged)
    running = sum(member.node is not None for member in group.members.values())
    return UnmetExpectation(RaftCommits(found, group.leader or 0, lacking, running, len(group.members)))


@expectation("raft.not_committed", "x", TEXT, words=wording.not_committed, is_symptom=True)
def not_committed(context: ScenarioContext, argument: str) -> UnmetExpectation | None:
    """No Raft node has applied this value."""
    having = [member.id for member in group_of(context).members.values() if argument in member.values]
    return UnmetExpectation(Observed(having, "applied by ")) if having else None


def _log(member: Member) -> list[tuple[int, int, Any]]:
    """Return a node's log entries as (index, term, data)."""
    log = member.raft.log if member.node is not None else member.storage
    return [(entry.index, entry.term, entry.data) for entry in log.entries(log.first_index, log.last_index + 1)]


def values_in_log(member: Member) -> list[str]:
    """Return the client values in a node's snapshot and log, in order."""
    before = member.storage.snapshot.data or ()
    return [*before, *(data for _, _, data in _log(member) if isinstance(data, str))]


@expectation("raft.same_log", "[1, 2, 3]", INTEGER_LIST, words=wording.same_log, is_symptom=True)
def same_log(context: ScenarioContext, argument: list[int]) -> UnmetExpectation | None:
    """The logs of these Raft nodes end at the same index, and agree on all entries that they share."""
    logs = {node: _log(member_of(context, node)) for node in argument}
    ends = {_last_index(member_of(context, node)) for node in argument}
    by_place: dict[int, set[Any]] = {}
    for log in logs.values():
        for index, *rest in log:
            by_place.setdefault(index, set()).add(tuple(rest))
    if len(ends) == 1 and all(len(versions) == 1 for versions in by_place.values()):
        return None
    return UnmetExpectation(Observed({node: [f"{entry[1]}/{entry[0]}" for entry in log] for node, log in logs.items()}))


def _last_index(member: Member) -> int:
    return (member.raft.log if member.node is not None else member.storage).last_index


@expectation(
    "raft.config",
    "{node: [1, 2], voters: [1, 2, 3], learners: []}",
    fields("node voters learners", node=NODES, **each("voters learners joint_with", INTEGER_LIST)),
    is_symptom=True,
)
def config(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """These Raft nodes have this membership."""
    expected = {name: sorted(argument.get(name, ())) for name in ("voters", "learners", "joint_with")}
    return check_nodes(context, argument["node"], expected, lambda member: _membership(member.conf_state))


def _membership(state: ConfState) -> dict[str, list[int]]:
    return {"voters": [*state.voters], "learners": [*state.learners], "joint_with": [*state.voters_outgoing]}

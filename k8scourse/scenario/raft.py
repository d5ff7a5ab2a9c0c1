"""White-box actions and expectations that drive a Raft group step by step (see tests/conformance/README.md)."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from k8scourse.kube.etcd.raft import quorum
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.describe import parse_changes
from k8scourse.kube.etcd.raft.group import Disk, Member
from k8scourse.kube.etcd.raft.invariants import CheckedGroup
from k8scourse.kube.etcd.raft.types import (
    AUTO,
    CANDIDATE,
    FOLLOWER,
    JOINT_EXPLICIT,
    JOINT_IMPLICIT,
    LEADER,
    PRE_CANDIDATE,
    ConfChange,
    ConfState,
    Message,
)
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.findings import Observed, RaftCommits
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.values import as_list

Argument = Mapping[str, Any]

_ROLES = {FOLLOWER: "follower", PRE_CANDIDATE: "pre_candidate", CANDIDATE: "candidate", LEADER: "leader"}
_JOINT = {"auto": AUTO, "implicit": JOINT_IMPLICIT, "explicit": JOINT_EXPLICIT}


def _group(context: ScenarioContext) -> CheckedGroup:
    group = context.backend.raft
    if group is None:
        raise UndefinedNameError("there is no Raft group; define its nodes in cluster.raft")
    return group


def _member(context: ScenarioContext, node: int) -> Member:
    members = _group(context).members
    if node not in members:
        raise UndefinedNameError(f"unknown node {node}; the nodes are {', '.join(map(str, members))}")
    return members[node]


def _saved_values(context: ScenarioContext, kind: str) -> dict[str, Any]:
    return context.found.setdefault(f"raft.{kind}", {})


# Actions


@action("raft.campaign")
def campaign(context: ScenarioContext, argument: int) -> None:
    _group(context).campaign(_member(context, argument).id)


@action("raft.settle")
def settle(context: ScenarioContext, _: Any) -> None:
    _group(context).settle()


@action("raft.tick")
def tick(context: ScenarioContext, argument: Argument) -> None:
    """Tick only the specified nodes, without delivering the messages that they send."""
    for _ in range(argument["count"]):
        for node in as_list(argument["node"]):
            _group(context).tick(_member(context, node).id)


@action("raft.run_ticks")
def run_ticks(context: ScenarioContext, argument: int) -> None:
    _group(context).run_ticks(argument)


@action("raft.partition")
def partition(context: ScenarioContext, argument: list[list[int]]) -> None:
    _group(context).partition(argument)


@action("raft.cut")
def cut(context: ScenarioContext, argument: Argument) -> None:
    _group(context).cut(argument["from"], argument["to"])


@action("raft.heal")
def heal(context: ScenarioContext, _: Any) -> None:
    _group(context).heal()


@action("raft.crash")
def crash(context: ScenarioContext, argument: Any) -> None:
    for node in as_list(argument):
        _group(context).crash(_member(context, node).id)


@action("raft.restart")
def restart(context: ScenarioContext, argument: Any) -> None:
    for node in as_list(argument):
        _group(context).restart(_member(context, node).id)


@action("raft.spawn")
def spawn(context: ScenarioContext, argument: int) -> None:
    """Add an empty node with the initial configuration."""
    if argument in _group(context).members:
        raise UndefinedNameError(f"node {argument} already exists")
    _group(context).add_member(argument)


@action("raft.propose")
def propose(context: ScenarioContext, argument: Argument) -> None:
    accepted = _group(context).propose(_member(context, argument["node"]).id, argument["value"])
    _saved_values(context, "proposals")[argument["value"]] = "accepted" if accepted else "dropped"


@action("raft.drop")
def drop(context: ScenarioContext, argument: Argument) -> None:
    _group(context).drop(argument.get("from"), argument.get("to"))


@action("raft.deliver")
def deliver(context: ScenarioContext, argument: Argument) -> None:
    _group(context).deliver(argument.get("from"), argument.get("to"))


@action("raft.transfer")
def transfer(context: ScenarioContext, argument: Argument) -> None:
    _group(context).transfer(_member(context, argument["node"]).id, argument["to"])


@action("raft.read")
def read(context: ScenarioContext, argument: Argument) -> None:
    """Start a linearizable read at a node. It may be served immediately, later or never."""
    _group(context).read(_member(context, argument["node"]).id, argument["as"])
    _saved_values(context, "reads")[argument["as"]] = argument["node"]


@action("raft.conf_change")
def conf_change(context: ScenarioContext, argument: Argument) -> None:
    change = ConfChange(parse_changes(" ".join(argument["changes"])), _JOINT[argument.get("joint", "auto")])
    _group(context).propose_conf_change(_member(context, argument["node"]).id, change)


@action("raft.compact")
def compact(context: ScenarioContext, argument: int) -> None:
    """Compact a node's applied log into a snapshot."""
    _group(context).compact(_member(context, argument).id)


@action("raft.mark")
def mark(context: ScenarioContext, argument: Argument) -> None:
    """Save a node's current term under a name."""
    _saved_values(context, "marks")[argument["as"]] = _term(_member(context, argument["node"]))


# Expectations


def _term(member: Member) -> int:
    return member.raft.term if member.node is not None else member.storage.hard_state.term


def _check_nodes(
    context: ScenarioContext, nodes: Any, expected: Any, getter: Callable[[Member], Any]
) -> UnmetExpectation | None:
    """Check that a value extracted from each of *nodes* equals the expected value."""
    found = {node: getter(_member(context, node)) for node in as_list(nodes)}
    return None if all(value == expected for value in found.values()) else UnmetExpectation(Observed(found))


@expectation("raft.leader")
def leader(context: ScenarioContext, argument: Any) -> UnmetExpectation | None:
    """Check which running node is the leader with the highest term."""
    found = _group(context).leader
    holds = not found if argument == "none" else found in as_list(argument)
    if holds:
        return None
    if found:
        return UnmetExpectation(failure_reason("raft_leader", _connectivity(context), node=found))
    return UnmetExpectation(failure_reason("no_leader", _connectivity(context)))


def _connectivity(context: ScenarioContext) -> FailureReason | None:
    """Return which nodes are down or cut off, or None if all can reach each other."""
    group = _group(context)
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


@expectation("raft.agree")
def agree(context: ScenarioContext, argument: list[int]) -> UnmetExpectation | None:
    """Check that the nodes agree on the term and the leader."""
    views = {}
    for node in argument:
        member = _member(context, node)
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


@expectation("raft.role")
def role(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    member = _member(context, argument["node"])
    found = _ROLES[member.raft.role] if member.node is not None else "down"
    if found in as_list(argument["equals"]):
        return None
    if member.node is None:
        return UnmetExpectation(failure_reason("raft_node_stopped", node=member.id))
    return UnmetExpectation(failure_reason("raft_role", node=member.id, role=found))


@expectation("raft.term")
def term(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = _term(_member(context, argument["node"]))
    if "equals" in argument:
        holds = found == argument["equals"]
    elif "at_least" in argument:
        holds = found >= argument["at_least"]
    else:
        name = argument.get("same_as") or argument["above"]
        marks = _saved_values(context, "marks")
        if name not in marks:
            raise UndefinedNameError(f"no term is marked as {name}")
        holds = found == marks[name] if "same_as" in argument else found > marks[name]
    return None if holds else UnmetExpectation(failure_reason("raft_term", node=argument["node"], term=found))


@expectation("raft.committed")
def committed(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the client values that the nodes have applied, in order."""
    found = {node: _member(context, node).values for node in as_list(argument["node"])}
    if all(values == argument["values"] for values in found.values()):
        return None
    group = _group(context)
    logged = _log_values(group.members[group.leader]) if group.leader else ()
    lacking = tuple(value for value in argument["values"] if value not in logged)
    running = sum(member.node is not None for member in group.members.values())
    return UnmetExpectation(RaftCommits(found, group.leader or 0, lacking, running, len(group.members)))


@expectation("raft.not_committed")
def not_committed(context: ScenarioContext, argument: str) -> UnmetExpectation | None:
    having = [member.id for member in _group(context).members.values() if argument in member.values]
    return UnmetExpectation(Observed(having, "applied by ")) if having else None


def _log(member: Member) -> list[tuple[int, int, Any]]:
    """Return a node's log entries as (index, term, data)."""
    log = member.raft.log if member.node is not None else member.storage
    return [(entry.index, entry.term, entry.data) for entry in log.entries(log.first_index, log.last_index + 1)]


def _log_values(member: Member) -> list[str]:
    """Return the client values in a node's snapshot and log, in order."""
    before = member.storage.snapshot.data or ()
    return [*before, *(data for _, _, data in _log(member) if isinstance(data, str))]


@expectation("raft.log_values")
def log_values(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    return _check_nodes(context, argument["node"], argument["values"], _log_values)


@expectation("raft.same_log")
def same_log(context: ScenarioContext, argument: list[int]) -> UnmetExpectation | None:
    """Check that the nodes' logs have the same last index and agree on all shared entries."""
    logs = {node: _log(_member(context, node)) for node in argument}
    ends = {_last_index(_member(context, node)) for node in argument}
    by_place: dict[int, set[Any]] = {}
    for log in logs.values():
        for index, *rest in log:
            by_place.setdefault(index, set()).add(tuple(rest))
    if len(ends) == 1 and all(len(versions) == 1 for versions in by_place.values()):
        return None
    return UnmetExpectation(Observed({node: [f"{entry[1]}/{entry[0]}" for entry in log] for node, log in logs.items()}))


def _last_index(member: Member) -> int:
    return (member.raft.log if member.node is not None else member.storage).last_index


@expectation("raft.proposal")
def proposal(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    outcomes = _saved_values(context, "proposals")
    if argument["value"] not in outcomes:
        raise UndefinedNameError(f"{argument['value']} was never proposed")
    found = outcomes[argument["value"]]
    return None if found == argument["outcome"] else UnmetExpectation(Observed(found))


@expectation("raft.read_result")
def read_result(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    reads = _saved_values(context, "reads")
    if argument["of"] not in reads:
        raise UndefinedNameError(f"no read is named {argument['of']}")
    seen = _member(context, reads[argument["of"]]).reads.get(argument["of"])
    if (seen is not None) != argument["served"]:
        return UnmetExpectation(Observed({"served": seen is not None, "sees": list(seen or ())}))
    if "sees" in argument and list(seen or ()) != argument["sees"]:
        return UnmetExpectation(Observed({"sees": list(seen or ())}))
    return None


@expectation("raft.config")
def config(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the nodes' current membership configuration."""
    expected = {name: sorted(argument.get(name, ())) for name in ("voters", "learners", "joint_with")}
    return _check_nodes(context, argument["node"], expected, lambda member: _membership(member.conf_state))


def _membership(state: ConfState) -> dict[str, list[int]]:
    return {"voters": [*state.voters], "learners": [*state.learners], "joint_with": [*state.voters_outgoing]}


@expectation("raft.rejected_appends")
def rejected_appends(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = _member(context, argument["node"]).refused
    return None if found <= argument["at_most"] else UnmetExpectation(Observed(found))


# Expectations that need no Raft group


def _by_node(given: Mapping[str, Any]) -> dict[int, Any]:
    return {int(node): value for node, value in given.items()}


def _equals(found: Any, argument: Argument) -> UnmetExpectation | None:
    return None if found == argument["equals"] else UnmetExpectation(Observed(found))


@expectation("raft.commit_index")
def commit_index(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the highest index acknowledged by a quorum (both quorums in a joint configuration)."""
    groups = (argument["voters"], argument.get("joint_with") or ())
    return _equals(quorum.joint_committed_index(*groups, _by_node(argument["acked"])), argument)


@expectation("raft.vote_result")
def vote_result(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    groups = (argument["voters"], argument.get("joint_with") or ())
    found = quorum.joint_vote_result(*groups, _by_node(argument["votes"]))
    return _equals(found.removeprefix("Vote").lower(), argument)


def _raft(id_: int, voters: Iterable[int], disk: Disk) -> Raft:
    return Raft(Options(id=id_), disk.write(ConfState(tuple(voters))))


@expectation("raft.leader_commit")
def leader_commit(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check a leader's commit index, given its term and each voter's match index."""
    voters = range(1, len(argument["match"]) + 1)
    raft = _raft(1, voters, Disk(argument["term"], terms=tuple(argument["log"])))
    for voter, match in zip(voters, argument["match"], strict=True):
        raft.progress[voter].match = match
    raft.maybe_commit()
    return _equals(raft.log.committed, argument)


@expectation("raft.grants_vote")
def grants_vote(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check whether a voter grants its vote to node 1."""
    voter = 3
    raft = _raft(voter, (1, 2, voter), Disk(argument["term"], argument["voted"] or 0, tuple(argument["log"])))
    candidate = (argument["last_term"], argument["last_index"])
    raft.step(Message("MsgVote", voter, 1, argument["for_term"], *candidate))
    return _equals(any(not answer.reject for answer in raft.after_append), argument)

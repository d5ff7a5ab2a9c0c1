"""Keywords that drive a Raft group message by message, or call its functions directly."""

from collections.abc import Iterable, Mapping
from typing import Any

from k8scourse.kube.etcd.raft import quorum
from k8scourse.kube.etcd.raft.config import Options
from k8scourse.kube.etcd.raft.core import Raft
from k8scourse.kube.etcd.raft.describe import parse_changes
from k8scourse.kube.etcd.raft.group import Disk
from k8scourse.kube.etcd.raft.types import (
    AUTO,
    JOINT_EXPLICIT,
    JOINT_IMPLICIT,
    ConfChange,
    ConfState,
    Message,
)
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, action, expectation
from k8scourse.scenario.raft import (
    NODES,
    Argument,
    check_nodes,
    group_of,
    member_of,
    saved_values,
    term_of,
    values_in_log,
)
from k8scourse.scenario.schemas import (
    COUNT,
    FLAG,
    INTEGER,
    INTEGER_LIST,
    TEXT_LIST,
    choice,
    each,
    fields,
    list_of,
    mapping_of,
    matching,
    of_type,
)
from k8scourse.scenario.values import as_list

_JOINT = {"auto": AUTO, "implicit": JOINT_IMPLICIT, "explicit": JOINT_EXPLICIT}


@action("raft.tick", "", fields("node count", node=NODES, count=COUNT))
def tick(context: ScenarioContext, argument: Argument) -> None:
    """Tick only the specified nodes, without delivering the messages that they send."""
    for _ in range(argument["count"]):
        for node in as_list(argument["node"]):
            group_of(context).tick(member_of(context, node).id)


@action("raft.cut", "", fields("from to", **each("from to", INTEGER)))
def cut(context: ScenarioContext, argument: Argument) -> None:
    group_of(context).cut(argument["from"], argument["to"])


@action("raft.restart", "", NODES)
def restart(context: ScenarioContext, argument: Any) -> None:
    for node in as_list(argument):
        group_of(context).restart(member_of(context, node).id)


@action("raft.spawn", "", INTEGER)
def spawn(context: ScenarioContext, argument: int) -> None:
    """Add an empty node with the initial configuration."""
    if argument in group_of(context).members:
        raise UndefinedNameError(f"node {argument} already exists")
    group_of(context).add_member(argument)


@action("raft.drop", "", fields(**each("from to", INTEGER)))
def drop(context: ScenarioContext, argument: Argument) -> None:
    group_of(context).drop(argument.get("from"), argument.get("to"))


@action("raft.deliver", "", fields(**each("from to", INTEGER)))
def deliver(context: ScenarioContext, argument: Argument) -> None:
    group_of(context).deliver(argument.get("from"), argument.get("to"))


@action("raft.transfer", "", fields("node to", node=INTEGER, to=INTEGER))
def transfer(context: ScenarioContext, argument: Argument) -> None:
    group_of(context).transfer(member_of(context, argument["node"]).id, argument["to"])


@action("raft.read", "", fields("node as", node=INTEGER))
def read(context: ScenarioContext, argument: Argument) -> None:
    """Start a linearizable read at a node. It may be served immediately, later or never."""
    group_of(context).read(member_of(context, argument["node"]).id, argument["as"])
    saved_values(context, "reads")[argument["as"]] = argument["node"]


@action(
    "raft.conf_change",
    "",
    fields("node changes", node=INTEGER, changes=list_of(matching("^[vlr][0-9]+$")), joint=choice(*_JOINT)),
)
def conf_change(context: ScenarioContext, argument: Argument) -> None:
    change = ConfChange(parse_changes(" ".join(argument["changes"])), _JOINT[argument.get("joint", "auto")])
    group_of(context).propose_conf_change(member_of(context, argument["node"]).id, change)


@action("raft.compact", "", INTEGER)
def compact(context: ScenarioContext, argument: int) -> None:
    """Compact a node's applied log into a snapshot."""
    group_of(context).compact(member_of(context, argument).id)


@action("raft.mark", "", fields("node as", node=INTEGER))
def mark(context: ScenarioContext, argument: Argument) -> None:
    """Save a node's current term under a name."""
    saved_values(context, "marks")[argument["as"]] = term_of(member_of(context, argument["node"]))


@expectation("raft.log_values", "", fields("node values", node=NODES, values=TEXT_LIST))
def log_values(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    return check_nodes(context, argument["node"], argument["values"], values_in_log)


@expectation("raft.proposal", "", fields("value outcome", outcome=choice("accepted", "dropped")))
def proposal(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    outcomes = saved_values(context, "proposals")
    if argument["value"] not in outcomes:
        raise UndefinedNameError(f"{argument['value']} was never proposed")
    found = outcomes[argument["value"]]
    return None if found == argument["outcome"] else UnmetExpectation(Observed(found))


@expectation("raft.read_result", "", fields("of served", served=FLAG, sees=TEXT_LIST))
def read_result(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    reads = saved_values(context, "reads")
    if argument["of"] not in reads:
        raise UndefinedNameError(f"no read is named {argument['of']}")
    seen = member_of(context, reads[argument["of"]]).reads.get(argument["of"])
    if (seen is not None) != argument["served"]:
        return UnmetExpectation(Observed({"served": seen is not None, "sees": list(seen or ())}))
    if "sees" in argument and list(seen or ()) != argument["sees"]:
        return UnmetExpectation(Observed({"sees": list(seen or ())}))
    return None


@expectation("raft.rejected_appends", "", fields("node at_most", node=INTEGER, at_most=COUNT))
def rejected_appends(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    found = member_of(context, argument["node"]).refused
    return None if found <= argument["at_most"] else UnmetExpectation(Observed(found))


def _by_node(given: Mapping[str, Any]) -> dict[int, Any]:
    return {int(node): value for node, value in given.items()}


def _equals(found: Any, argument: Argument) -> UnmetExpectation | None:
    return None if found == argument["equals"] else UnmetExpectation(Observed(found))


@expectation(
    "raft.commit_index",
    "",
    fields("voters acked equals", **each("voters joint_with", INTEGER_LIST), acked=mapping_of(COUNT), equals=COUNT),
)
def commit_index(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check the highest index acknowledged by a quorum (both quorums in a joint configuration)."""
    groups = (argument["voters"], argument.get("joint_with") or ())
    return _equals(quorum.joint_committed_index(*groups, _by_node(argument["acked"])), argument)


@expectation(
    "raft.vote_result",
    "",
    fields(
        "voters votes equals",
        **each("voters joint_with", INTEGER_LIST),
        votes=mapping_of(FLAG),
        equals=choice("won", "lost", "pending"),
    ),
)
def vote_result(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    groups = (argument["voters"], argument.get("joint_with") or ())
    found = quorum.joint_vote_result(*groups, _by_node(argument["votes"]))
    return _equals(found.removeprefix("Vote").lower(), argument)


def _raft(id_: int, voters: Iterable[int], disk: Disk) -> Raft:
    return Raft(Options(id=id_), disk.write(ConfState(tuple(voters))))


@expectation(
    "raft.leader_commit",
    "",
    fields("log match term equals", **each("log match", INTEGER_LIST), **each("term equals", COUNT)),
)
def leader_commit(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check a leader's commit index, given its term and each voter's match index."""
    voters = range(1, len(argument["match"]) + 1)
    raft = _raft(1, voters, Disk(argument["term"], terms=tuple(argument["log"])))
    for voter, match in zip(voters, argument["match"], strict=True):
        raft.progress[voter].match = match
    raft.maybe_commit()
    return _equals(raft.log.committed, argument)


@expectation(
    "raft.grants_vote",
    "",
    fields(
        "term voted log for_term last_term last_index equals",
        **each("term for_term last_term last_index", COUNT),
        voted=of_type("integer", "null"),
        log=INTEGER_LIST,
        equals=FLAG,
    ),
)
def grants_vote(_: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """Check whether a voter grants its vote to node 1."""
    voter = 3
    raft = _raft(voter, (1, 2, voter), Disk(argument["term"], argument["voted"] or 0, tuple(argument["log"])))
    candidate = (argument["last_term"], argument["last_index"])
    raft.step(Message("MsgVote", voter, 1, argument["for_term"], *candidate))
    return _equals(any(not answer.reject for answer in raft.after_append), argument)

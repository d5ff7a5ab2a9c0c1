"""Describes etcd and Raft expectations. Responses are referred to by the names that their steps assign."""

from collections.abc import Sequence

from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.findings import RaftCommits
from k8scourse.scenario.wording.fields import Argument, listed, plain


def ok(argument: Argument) -> str | None:
    """Describe the expectation that a request succeeds."""
    return f"the request {argument['of']} succeeds" if argument.keys() == {"of"} else None


def response(argument: Argument) -> str | None:
    """Describe the expected number of keys in a response."""
    if argument.keys() != {"of", "count"}:
        return None
    return f"the request {argument['of']} finds {pluralize(argument['count'], 'key')}"


def members(argument: Argument) -> str | None:
    """Describe the expected number of etcd members."""
    if "count" not in argument or not argument.keys() <= {"of", "count", "learners"}:
        return None
    learners = f" (learners: {argument['learners'] or 'none'})" if "learners" in argument else ""
    return f"etcd has {pluralize(argument['count'], 'member')}{learners}"


def watched(argument: Argument) -> str | None:
    """Describe the events that a watch should receive."""
    if argument.keys() != {"of", "equals"}:
        return None
    events = ", ".join(" ".join(map(str, event.values())) for event in argument["equals"])
    return f"a watch receives {events or 'nothing'}"


def committed(argument: Argument) -> str | None:
    """Describe the exact values that Raft nodes should have committed."""
    if argument.keys() != {"node", "values"}:
        return None
    nodes = argument["node"] if isinstance(argument["node"], list) else [argument["node"]]
    values = ", ".join(map(str, argument["values"])) or "nothing"
    return f"{_nodes(nodes)} committed exactly {values}"


def describe_commits(found: RaftCommits) -> str:
    """Describe what nodes have committed, and what keeps their group from committing more."""
    clauses = [f"node {node} has committed {listed(values) or 'nothing'}" for node, values in found.committed.items()]
    majority = found.total // 2 + 1
    if found.running < majority:
        clauses.append(f"only {found.running} of {found.total} nodes are running, and a majority is {majority}")
    elif not found.leader:
        clauses.append("there is no leader yet")
    elif found.lacking:
        clauses.append(f"the leader, node {found.leader}, does not have {plain(found.lacking)} in its log")
    return "; ".join(clauses)


def not_committed(value: object) -> str | None:
    """Describe the expectation that no node commits a value."""
    return f"no node has committed {value}" if isinstance(value, str) else None


def same_log(nodes: object) -> str | None:
    """Describe the expectation that nodes have identical logs."""
    return f"{_nodes(nodes)} the same log" if isinstance(nodes, list) else None


def _nodes(nodes: Sequence[object]) -> str:
    *others, last = map(str, nodes)
    return f"the nodes {', '.join(others)} and {last} have" if others else f"the node {last} has"

"""Graphs of RBAC query results."""

from collections.abc import Mapping
from typing import Any

from k8scourse.views.drawing.figures import Graph


def who_can_graph(data: Mapping[str, Any]) -> Graph:
    """Return a subject -> binding -> role -> rule graph. *data* comes from `AuthorizedSubjects.to_dict`."""
    graph = Graph("Subjects with the bindings, roles and rules that grant the permission")
    for holder in data["holders"]:
        if holder["built_in"]:
            continue
        subject = _named_node(graph, holder["subject"])
        for proof in holder["matches"]:
            place = f"{proof['place']['source']}:{proof['place']['line']}" if proof["place"] else ""
            binding, role = (_named_node(graph, proof[part], "plain") for part in ("binding", "role"))
            title = f"Rule {proof['rule']} of {proof['role'].partition(' ')[2]}"
            rule = graph.node(title, proof["rule_text"], place, tone="good")
            for start, end in ((subject, binding), (binding, role), (role, rule)):
                graph.edge(start, end)
    return graph


def escalations_graph(data: Mapping[str, Any]) -> Graph:
    """Return a graph of escalation paths with one box per distinct step. *data* comes from `Escalations.to_dict`."""
    graph = Graph("Privilege escalation paths to cluster-admin")
    for path in data["escalations"]:
        if path["unknown"]:
            continue
        admin = graph.node("ClusterRole", "cluster-admin", tone="bad")
        actors = [_named_node(graph, step["as"], "warn") for step in path["steps"]]
        for step, start, end in zip(path["steps"], actors, [*actors[1:], admin], strict=False):
            action = graph.node("can", "", step["text"], tone="plain", key=f"{step['text']} {end}")
            graph.edge(start, action)
            graph.edge(action, end)
        if path["is_admin"]:
            graph.edge(_named_node(graph, path["subject"], "warn"), admin, "already has full access")
    return graph


def _named_node(graph: Graph, title: str, tone: str = "done") -> str:
    kind, _, name = title.rpartition(" ")
    return graph.node(kind, name, tone=tone)

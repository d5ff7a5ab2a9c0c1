"""Renders a Raft group as data, text and HTML: each node's role, term and log, and the in-flight messages."""

from collections.abc import Iterable, Sequence
from itertools import permutations
from string import ascii_lowercase
from typing import Any

from k8scourse.kube.etcd.raft.group import Group, Member
from k8scourse.kube.etcd.raft.reasons import explain_uncommitted
from k8scourse.kube.etcd.raft.types import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE, ConfChange, Entry, Message
from k8scourse.views.consensus.ring import RAFT, Data, Terms, ring
from k8scourse.views.drawing.markup import Html, element, paragraphs, view

_ROLES = {FOLLOWER: "follower", PRE_CANDIDATE: "pre-candidate", CANDIDATE: "candidate", LEADER: "leader"}
_ROLE_SYMBOLS = {"leader": "★", "candidate": "▲", "pre-candidate": "△", "follower": "●", "learner": "○", "down": "✕"}
_MESSAGE_NAMES = {"Vote": "RequestVote", "App": "AppendEntries", "Snap": "InstallSnapshot", "Prop": "Forwarded write"}
_MAX_SHOWN = 12
"""The maximum number of log entries or messages shown."""
_LOG_COLUMNS = 6
_PLAIN_COLUMNS = 2


def as_data(group: Group, reasons: Iterable[str] = (), arriving: Sequence[Message] | None = None) -> dict[str, Any]:
    """Return the group's state as plain data, with the latest entries of each log.

    The messages are those that are *arriving*, or else those that wait for their delivery.
    """
    voters = max(group.members.values(), key=lambda member: member.applied).conf_state.voters
    proposal = group.last_proposal
    return {
        "nodes": [
            {**_node(member), "stalled": member.id in group.stalled, "votes": member.id in voters}
            for member in group.members.values()
        ],
        "messages": [_message(message) for message in (group.in_flight if arriving is None else arriving)],
        "waiting": arriving is None and bool(group.in_flight),
        "voters": len(voters),
        "running": sum(member.id in voters for member in group.live),
        "proposal": proposal and {**proposal._asdict(), "value": str(proposal.value)},
        "quorum": len(voters) // 2 + 1,
        "uncommitted": list(filter(None, (explain_uncommitted(member.raft) for member in group.live))),
        "groups": [sorted(side) for side in group.groups],
        "cuts": [[a, b] for a, b in permutations(group.members, 2) if not group.linked(a, b)],
        "reasons": list(reasons),
    }


def _node(member: Member) -> dict[str, Any]:
    up = member.node is not None
    log = member.raft.log if up else member.storage
    committed = member.raft.log.committed if up else member.storage.hard_state.commit
    role = _ROLES[member.raft.role] if up else "down"
    if role == "follower" and member.id in member.conf_state.learners:
        role = "learner"
    first = max(log.first_index, committed - _MAX_SHOWN + 1)
    timer = None
    if role not in ("down", "leader", "learner"):
        timeout = member.raft.randomized_election_timeout
        timer = [max(0, timeout - member.raft.election_elapsed), timeout]
    return {
        "timer": timer,
        "commit": committed,
        "applied": member.applied,
        "node": member.id,
        "role": role,
        "term": member.raft.term if up else member.storage.hard_state.term,
        "log": [_entry(entry, committed) for entry in log.entries(first, log.last_index + 1)],
        "first": log.first_index,
        "values": list(member.values),
    }


def _entry(entry: Entry, committed: int) -> dict[str, Any]:
    value = "" if entry.data is None else "membership" if isinstance(entry.data, ConfChange) else str(entry.data)
    return {
        "index": entry.index,
        "term": entry.term,
        "value": value,
        "is_empty": entry.data is None,
        "committed": entry.index <= committed,
    }


def _message(message: Message) -> dict[str, Any]:
    kind, response = message.type.removeprefix("Msg").removesuffix("Resp"), message.type.endswith("Resp")
    name = _MESSAGE_NAMES.get(kind, kind)
    words = [f"{name} response" if response else name]
    if message.entries:
        words.append(f"{len(message.entries)} entries" if len(message.entries) > 1 else "1 entry")
    if message.reject:
        words.append("rejected")
    return {
        "from": message.source,
        "to": message.to,
        "term": message.term,
        "text": ", ".join(words),
        "name": name,
        "entries": len(message.entries),
        "response": response,
        "rejected": message.reject,
    }


def to_text(data: Data) -> str:
    """Render one line per node, message and reason. Committed entries appear to the left of the bar."""
    lines = [_format_node(node) for node in data["nodes"]]
    if data["groups"]:
        lines.append("partitions: " + " | ".join(",".join(map(str, side)) for side in data["groups"]))
    messages = data["messages"]
    lines += [f"{one['from']} -> {one['to']}: {one['text']} (term {one['term']})" for one in messages[:_MAX_SHOWN]]
    if len(messages) > _MAX_SHOWN:
        lines.append(f"and {len(messages) - _MAX_SHOWN} more messages")
    lines += [f"- {text}" for text in data["reasons"]]
    return "\n".join(lines)


def _format_node(node: Data) -> str:
    committed = [_format_entry(entry) for entry in node["log"] if entry["committed"]]
    uncommitted = [_format_entry(entry) for entry in node["log"] if not entry["committed"]]
    log = " ".join([*committed[-_MAX_SHOWN:], "|", *uncommitted[:_MAX_SHOWN]]).rstrip()
    return f"{node['node']} {_ROLE_SYMBOLS[node['role']]} {node['role']:<13} term {node['term']:<3} {log}"


def _format_entry(entry: Data) -> str:
    return f"{entry['term']}:{entry['value'] or '-'}"


def to_html(data: Data) -> Html:
    """Render a still picture of the group, with the reasons for the last step."""
    scrolling = element("div", figure(data, RAFT, False), class_="k8s-raft-still", tabindex=0)
    return view("consensus", "Raft group", scrolling, paragraphs(data["reasons"]), style="scenes/raft")


def figure(data: Data, terms: Terms, is_interactive: bool) -> Html:
    """Render the ring, and beside it the logs, in which entries with the same index are below each other."""
    if terms.is_plain:
        side = element("div", _quorum(data), _client(data), _plain_logs(data))
        return element("div", ring(data, terms, is_interactive), side, class_="k8s-raft k8s-raft-plain")
    last = max(map(_last_index, data["nodes"]))
    first = max(1, last - _LOG_COLUMNS + 1)
    rows = [_log(node, range(first, first + _LOG_COLUMNS), terms) for node in data["nodes"]]
    legend = [element("span", "committed", data_committed="true"), element("span", "not yet", data_committed="false")]
    logs = element(
        "div",
        element(
            "div", element("b", "Logs"), f"The quorum is {data['quorum']} of {data['voters']}", class_="k8s-raft-bar"
        ),
        rows,
        element("div", f"Each entry is {terms.entry}", legend, class_="k8s-raft-bar"),
        class_="k8s-raft-logs",
    )
    buttons = []
    for label, command in _commands(data, terms).items() if is_interactive else ():
        buttons.append(element("button", label, type="button", title=command, data_command=command, data_uid=label))
    side = element(
        "div", _client(data) if terms is RAFT else None, logs, element("div", buttons, class_="k8s-raft-buttons")
    )
    return element("div", ring(data, terms, is_interactive), side, class_="k8s-raft")


def _last_index(node: Data) -> int:
    return node["log"][-1]["index"] if node["log"] else node["first"] - 1


def _writes(node: Data) -> list[tuple[str, bool]]:
    """Return the clients' writes that a node has in its snapshot or its log, and whether each is committed."""
    writes = [(str(value), True) for value in node["values"]]
    for entry in node["log"]:
        if entry["index"] > node["applied"] and entry["value"] not in ("", "membership"):
            writes.append((entry["value"], entry["committed"]))
    return writes


def _quorum(data: Data) -> Html:
    """Render a dot for each voter, beginning with those that run, and a bracket below as many as are needed."""
    dots = [element("i", data_runs=str(index < data["running"]).lower()) for index in range(data["voters"])]
    needed = element("span", f"{data['quorum']} needed", style=f"grid-column:1/span {data['quorum']}")
    noun = "" if all(node["votes"] for node in data["nodes"]) else " voters"
    return element(
        "div",
        element("b", f"{data['running']} of {data['voters']}{noun} running"),
        element("div", dots, needed),
        class_="k8s-raft-quorum",
        data_enough=str(data["running"] >= data["quorum"]).lower(),
    )


def _plain_logs(data: Data) -> Html:
    first = max(0, max(len(_writes(node)) for node in data["nodes"]) - _PLAIN_COLUMNS)
    rows = []
    for node in data["nodes"]:
        cells = []
        for value, is_committed in _writes(node)[first:]:
            title = f"{value}, {'' if is_committed else 'not '}committed"
            cells.append(element("span", value, role="img", title=title, data_committed=str(is_committed).lower()))
        number = element("b", node["node"])
        rows.append(element("div", number, cells or element("span"), class_="k8s-raft-log", data_role=node["role"]))
    heading = element("div", element("b", "What each machine has"), class_="k8s-raft-bar")
    return element("div", heading, rows, class_="k8s-raft-logs")


def _client(data: Data) -> Html:
    """Render the client of the latest write, which gets its response only when that entry is committed."""
    client = element("b", "Client")
    if (proposal := data["proposal"]) is None:
        return element("div", client, " has written nothing", class_="k8s-raft-client")
    value = element("code", proposal["value"])
    if not proposal["accepted"]:
        return element(
            "div", client, " sent ", value, ", and was refused", class_="k8s-raft-client", data_committed="refused"
        )
    is_committed = any((proposal["value"], True) in _writes(node)[proposal["earlier"] :] for node in data["nodes"])
    status = "it is committed" if is_committed else "waits for a response"
    parts = client, " wrote ", value, f", and {status}"
    return element("div", parts, class_="k8s-raft-client", data_committed=str(is_committed).lower())


def _commands(data: Data, terms: Terms) -> dict[str, str]:
    commands = {}
    if terms is RAFT:
        commands["Wait 2 s"] = "raft run 20"
        commands["One round"] = "raft step"
        leaders = [node for node in data["nodes"] if node["role"] == "leader"]
        if leader := max(leaders, key=lambda node: node["term"], default=None):
            used = {entry["value"] for node in data["nodes"] for entry in node["log"]}
            value = next((letter for letter in ascii_lowercase if letter not in used), "z")
            commands["Write"] = f"raft propose {leader['node']} {value}; raft settle"
    if data["cuts"]:
        commands["Restore links"] = terms.heal
    return commands


def _log(node: Data, indexes: range, terms: Terms) -> Html:
    entries = {entry["index"]: entry for entry in node["log"]}
    cells = []
    for index in indexes:
        if index <= node["commit"] and index not in entries:
            title = f"Entry {index}, committed, in the snapshot"
            cells.append(element("span", "✓", role="img", title=title, data_committed="true"))
            continue
        if (entry := entries.get(index)) is None:
            cells.append(element("span"))
            continue
        text = _format_entry(entry) if terms is RAFT else f"{entry['term']}:{index}"
        title = f"Entry {index}, {text}, {'' if entry['committed'] else 'not '}committed"
        cells.append(element("span", text, role="img", title=title, data_committed=str(entry["committed"]).lower()))
    if 0 < _last_index(node) < indexes.start:
        cells = [element("i", f"ends earlier, at index {_last_index(node)}")]
    return element("div", element("b", node["node"]), cells, class_="k8s-raft-log", data_role=node["role"])

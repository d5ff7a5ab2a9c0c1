"""Renders a Raft group as data, text and HTML: each node's role, term and log, and the in-flight messages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import permutations
from typing import Any

from k8scourse.kube.etcd.raft.group import Group, Member
from k8scourse.kube.etcd.raft.types import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE, ConfChange, Entry, Message
from k8scourse.views.consensus.ring import MESSAGE_STYLES, ROLE_TONES, ring
from k8scourse.views.drawing.markup import Html, element, muted_paragraph, paragraphs, rows_table, view

_ROLES = {FOLLOWER: "follower", PRE_CANDIDATE: "pre-candidate", CANDIDATE: "candidate", LEADER: "leader"}
_ROLE_SYMBOLS = {"leader": "★", "candidate": "▲", "pre-candidate": "△", "follower": "●", "learner": "○", "down": "✕"}
_MESSAGE_NAMES = {"Vote": "RequestVote", "App": "AppendEntries", "Snap": "InstallSnapshot", "Prop": "Forwarded write"}
_MAX_SHOWN = 12
"""The maximum number of log entries or messages shown."""

Data = Mapping[str, Any]


def as_data(group: Group, reasons: Iterable[str] = ()) -> dict[str, Any]:
    """Return the group's state as plain data. Each log entry is {index, term, value, committed}."""
    return {
        "nodes": [{**_node(member), "stalled": member.id in group.stalled} for member in group.members.values()],
        "messages": [_message(message) for message in group.in_flight],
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
    timer = None
    if role not in ("down", "leader", "learner"):
        timeout = member.raft.randomized_election_timeout
        timer = [max(0, timeout - member.raft.election_elapsed), timeout]
    return {
        "timer": timer,
        "commit": committed,
        "node": member.id,
        "role": role,
        "term": member.raft.term if up else member.storage.hard_state.term,
        "log": [_entry(entry, committed) for entry in log.entries(log.first_index, log.last_index + 1)],
        "first": log.first_index,
        "values": list(member.values),
    }


def _entry(entry: Entry, committed: int) -> dict[str, Any]:
    value = "" if entry.data is None else "membership" if isinstance(entry.data, ConfChange) else str(entry.data)
    return {"index": entry.index, "term": entry.term, "value": value, "committed": entry.index <= committed}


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


def to_html(data: Data, *, controls: bool = False) -> Html:
    """Render the ring and the logs. If *controls* is true, add step buttons for a widget to handle."""
    titles = ("Node", "Term", "Commit", "Log", *(["Action"] if controls else []))
    logs = rows_table(
        [element("th", title, scope="col") for title in titles],
        [_row(node, controls) for node in data["nodes"]],
        caption="Entries are term:value. A solid border means committed.",
        class_="k8s-raft",
    )
    legend = [
        element("span", element("strong", letter or "•"), f" {name}", class_=f"k8s-{tone}")
        for name, (letter, tone) in MESSAGE_STYLES.items()
    ]
    legend.append(element("span", "Hollow: response. Arc: election timer.", class_="k8s-soft"))
    partitions = " | ".join(", ".join(map(str, side)) for side in data["groups"])
    notes = [
        element("div", legend, class_="k8s-legend"),
        muted_paragraph("Click a node to crash it, a message to drop it, or a link to cut it.") if controls else None,
        element("p", f"Network partitions: {partitions}") if partitions else None,
        _reasons(data) if data["reasons"] else None,
    ]
    parts = [
        ring(data, controls),
        element("div", notes, class_="k8s-raft-notes"),
        element("div", logs, _message_list(data, controls), class_="k8s-raft-logs"),
    ]
    return view("consensus", "Raft group", element("div", parts, class_="k8s-raft-layout"), style="raft")


def _reasons(data: Data) -> Html:
    """Render the explanation of the last step. It can scroll, so it takes the keyboard focus."""
    attributes = {"role": "group", "aria_label": "What happened", "tabindex": 0, "data_key": "reasons"}
    return element("div", paragraphs(data["reasons"]), class_="k8s-detail", **attributes)


def _message_list(data: Data, controls: bool) -> Html:
    items = [
        element(
            "li",
            [_button("Deliver", f"arrive {number}"), " ", _button("Drop", f"lose {number}")] if controls else None,
            f" {one['from']} → {one['to']}: {one['text']}, term {one['term']}",
        )
        for number, one in enumerate(data["messages"][:_MAX_SHOWN], 1)
    ]
    summary = element("summary", f"Messages in flight: {len(data['messages'])}", data_key="messages summary")
    return element("details", summary, element("ul", items, class_="k8s-raft-messages"), data_key="messages")


def _button(label: str, step: str) -> Html:
    return element("button", label, type="button", class_="k8s-button", data_step=step, data_key=step, title=step)


def _step_buttons(node: Data) -> list[Html | str]:
    number = node["node"]
    if node["role"] == "down":
        return [_button("Restart", f"restart {number}")]
    write = _button("Write", f"propose {number} x{len(node['log'])}")
    return [write if node["role"] == "leader" else _button("Campaign", f"campaign {number}")]


def _row(node: Data, controls: bool) -> Html:
    log = node["log"][-_MAX_SHOWN:]
    entries = [
        element(
            "li",
            _format_entry(entry),
            None if entry["committed"] else element("span", ", not committed", class_="k8s-word"),
            class_="k8s-committed" if entry["committed"] else None,
            title=f"entry {entry['index']} of term {entry['term']}, {'' if entry['committed'] else 'not '}committed",
        )
        for entry in log
    ]
    role = node["role"]
    return element(
        "tr",
        element("th", f"{node['node']} {role}", scope="row", class_=f"k8s-{ROLE_TONES.get(role, 'plain')}"),
        element("td", node["term"]),
        element("td", node["commit"]),
        element("td", element("ol", entries, start=str(log[0]["index"]) if log else None)),
        element("td", _step_buttons(node)) if controls else None,
    )

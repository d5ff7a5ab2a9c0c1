"""Draws a Raft group as a ring of members with their links, election timers and messages."""

import cmath
import json
from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import combinations
from typing import Any, NamedTuple

from k8scourse.views.drawing.markup import Html, element

Data = Mapping[str, Any]

_RING = 118
_MEMBER = 35
"""Radii in pixels. Points are complex numbers relative to the center of the ring."""
_LABELS = {"RequestVote": "vote?", "PreVote": "pre-vote?", "Heartbeat": "♥", "Forwarded write": "write"}


class Terms(NamedTuple):
    """What a member is called, and the commands that a click runs."""

    noun: str
    entry: str
    stop: str
    start: str
    cut: str
    heal: str
    is_plain: bool = False
    """Whether to leave out terms, timers and Raft's own entries. A click then runs no command."""

    def names(self, numbers: Iterable[int]) -> str:
        """Return words for a caption, such as "**Nodes 1 and 2**"."""
        *others, last = map(str, sorted(set(numbers)))
        return f"**{self.noun}s {', '.join(others)} and {last}**" if others else f"**{self.noun} {last}**"


RAFT = Terms("Node", "term:value", "raft crash", "raft restart", "raft cut {0} {1}; raft cut {1} {0}", "raft heal")
PLAIN = RAFT._replace(noun="Machine", is_plain=True)
ETCD = Terms("Member", "term:index", "etcd stop", "etcd start", "etcd cut {0} {1}", "etcd heal")


def ring(data: Data, terms: Terms, is_interactive: bool) -> Html:
    """Render the ring. If it is interactive, members, links and waiting messages carry the command of a click."""

    def action(label: str, command: str, *shapes: Html, **attributes: str) -> Html:
        if not is_interactive or (terms.is_plain and "data_key" not in attributes):
            return element("g", shapes, **attributes)
        title = element("title", label)
        return element(
            "g",
            title,
            shapes,
            role="button",
            tabindex=0,
            data_command=None if terms.is_plain else command,
            **attributes,
        )

    turn = cmath.tau / len(data["nodes"])
    # The ring of a large group grows, so that its members do not overlap, and is then drawn smaller.
    size = max(_RING, round((_MEMBER + 1) / (turn / 2)))
    radius = size if len(data["nodes"]) > 1 else 0
    points = {node["node"]: -1j * cmath.rect(radius, turn * index) for index, node in enumerate(data["nodes"])}
    links = []
    for a, b in combinations(points, 2):
        path = f"M{points[a].real:.0f} {points[a].imag:.0f}L{points[b].real:.0f} {points[b].imag:.0f}"
        lines = element("path", d=path, class_="k8s-raft-hit"), element("path", d=path)
        if [a, b] in data["cuts"] or [b, a] in data["cuts"]:
            links.append(action(f"Link {a}–{b} is cut. Restore all links", terms.heal, *lines, class_="k8s-raft-cut"))
        else:
            links.append(action(f"Cut the link {a}–{b}", terms.cut.format(a, b), *lines, class_="k8s-raft-link"))
    members = []
    for node in data["nodes"]:
        number = node["node"]
        verb, command = ("Start", terms.start) if node["role"] == "down" else ("Stop", terms.stop)
        label = f"{verb} {terms.noun.lower()} {number} ({node['role']}, term {node['term']})"
        place = f"transform:{_translate(points[number])}"
        shapes = _plain_member(node) if terms.is_plain else _member(node)
        attributes = {"data_role": node["role"], "style": place}
        if terms.is_plain:
            label = f"{terms.noun} {number} ({node['role']})"
            attributes["data_key"] = f"Member//{number}"
        members.append(action(label, f"{command} {number}", *shapes, **attributes))
    messages = []
    queued: Counter[tuple[int, int]] = Counter()
    for number, message in enumerate(data["messages"], 1):
        link = message["from"], message["to"]
        if points.keys() >= set(link) and queued[link] < 2:
            is_vote = terms.is_plain and message["name"] == "PreVote"
            shown = {**message, "name": "RequestVote"} if is_vote else message
            shape = _message(shown, points[link[0]], points[link[1]], queued[link], data)
            label = f"Drop {message['text']} from {link[0]} to {link[1]}"
            messages.append(action(label, f"raft lose {number}", shape) if data["waiting"] else shape)
            queued[link] += 1
    edge = size + _MEMBER + 7
    scale = (_RING + _MEMBER + 7) / edge
    top = radius + _MEMBER + 7
    height = round(max(point.imag for point in points.values()) + top + _MEMBER + 7)
    return element(
        "svg",
        [element("g", layer) for layer in (links, members, messages)],
        viewBox=f"{-edge} {-top} {2 * edge} {height}",
        width=round(2 * edge * scale),
        height=round(height * scale),
        role="group" if is_interactive else "img",
        aria_label=f"{terms.noun}s and messages",
    )


def _translate(point: complex) -> str:
    return f"translate({point.real:.0f}px,{point.imag:.0f}px)"


def _plain_member(node: Data) -> list[Html]:
    lines = [{"down": "✕ down", "leader": "★ leader"}.get(node["role"], node["role"])]
    if node["role"].endswith("candidate"):
        lines = ["asks for", "votes"]
    elif node["role"] in ("follower", "learner"):
        lines = ["runs"] if node["votes"] else ["has no", "vote"]
    top = 3 - 6 * len(lines)
    return [
        element("circle", r=_MEMBER, class_="k8s-raft-body"),
        element("text", node["node"], y=top, font_size=19, font_weight=700),
        *(element("text", line, y=top + 16 + 13 * index) for index, line in enumerate(lines)),
    ]


def _member(node: Data) -> list[Html]:
    role = {"down": "✕ down", "leader": "★ leader", "pre-candidate": "pre-cand."}.get(node["role"], node["role"])
    shapes = [
        element("circle", r=_MEMBER, class_="k8s-raft-body"),
        element("text", node["node"], y=-10, font_size=17, font_weight=700),
        element("text", role, y=5),
        element("text", "stalled" if node["stalled"] else f"term {node['term']}", y=19),
    ]
    if node["timer"]:
        left, timeout = node["timer"]
        dashes = f"stroke-dasharray:{left / timeout:.2f} 1"
        shapes.append(element("circle", r=_MEMBER + 3, class_="k8s-raft-timer", pathLength=1, style=dashes))
    return shapes


def _message(message: Data, start: complex, end: complex, ahead: int, data: Data) -> Html:
    direction = (end - start) / (abs(end - start) or 1)
    offset = direction * (8j - 22 * ahead)  # Each direction has a lane, in which messages form a queue.
    middle = (start + end) / 2 + offset
    is_cut = [message["from"], message["to"]] in data["cuts"]
    is_unheard = any(node["node"] == message["to"] and node["role"] == "down" for node in data["nodes"])
    if message["response"]:
        label = "no" if message["rejected"] else "ok"
    elif message["name"] == "AppendEntries":
        label = "entry" if message["entries"] else "commit"
    else:
        label = _LABELS.get(message["name"]) or message["name"]
    tone = "good" if message["response"] else "plain"
    if message["rejected"]:
        tone = "bad"
    if is_cut or is_unheard:
        tone = "lost"
    width = 12 + 8 * len(label)
    clearance = _MEMBER + 10 + abs(direction.real) * (width / 2 - 8)  # It must not cover the member's text.
    stop = middle if is_cut else end - direction * clearance + offset
    frames = [_translate(start + direction * _MEMBER + offset), _translate(stop)]
    return element(
        "g",
        element("rect", x=-width // 2, y=-9, width=width, height=18, rx=9),
        element("text", label, y=4),
        class_="k8s-raft-message",
        data_tone=tone,
        style=f"transform:{_translate(middle if data['waiting'] else stop)}",
        data_keyframes=None if data["waiting"] else json.dumps({"transform": frames}),
    )

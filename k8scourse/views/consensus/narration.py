"""Records the rounds of messages in a Raft group, and gives each a caption."""

from collections import deque
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from k8scourse.kube.etcd.raft import log_messages
from k8scourse.kube.etcd.raft.group import Group
from k8scourse.kube.etcd.raft.reasons import reason
from k8scourse.kube.etcd.raft.types import Message
from k8scourse.views.consensus.drawing import as_data
from k8scourse.views.consensus.ring import Data, Terms

_MAX_MOMENTS = 400
_REFUSALS = (
    log_messages.REJECTED_VOTE,
    log_messages.IGNORED_IN_LEASE,
    log_messages.LOST_QUORUM,
    log_messages.NO_LEADER_PROPOSAL,
)
"""The decisions whose reason cannot be seen in the members' states."""
_NEW_ROLES = {
    "down": "{} stopped.",
    "pre-candidate": "{} heard no leader in time, and asked whether an election could succeed (pre-vote).",
    "candidate": "{} started an election for term {term}, and asked for votes.",
    "leader": "{} got the votes of a quorum, and is the leader of term {term}.",
}
_ANSWERS = {"PreVote": "{} agreed to an election.", "RequestVote": "{} voted for {to}."}


class Recorder:
    """Keeps the recent states of a group, each with the messages that were then traveling."""

    def __init__(self, group: Group) -> None:
        self._group = group
        self._moments: deque[tuple[int, Data]] = deque(maxlen=_MAX_MOMENTS)
        self._reasons: list[str] = []
        self._is_idle = False
        group.observer = self
        group.set_logger(self._log)

    def __call__(self, messages: Sequence[Message]) -> None:
        was_idle = self._is_idle
        self._is_idle = bool(messages) and all(message.type.startswith("MsgHeartbeat") for message in messages)
        if not (was_idle and self._is_idle):
            self._moments.append((self._group.revision, as_data(self._group, self._reasons, messages)))
            self._reasons = []

    def since(self, revision: int) -> list[Data]:
        """Return the states after a revision of the group."""
        return [data for number, data in self._moments if number > revision]

    def _log(self, _level: object, template: str, *values: object) -> None:
        if template in _REFUSALS:
            self._reasons.append(reason(template, values))


class _Line(NamedTuple):
    caption: str
    data: Data
    is_routine: bool = False


def narrate(before: Data, moments: Sequence[Data], terms: Terms, limit: int) -> list[tuple[str, Data]]:
    """Return up to *limit* captions, each with the state to show. What only repeats itself is left out."""
    lines: dict[str, _Line] = {}
    for index, data in enumerate(moments):
        # A step that only sends messages is shown together with their delivery.
        following = moments[index + 1] if index + 1 < len(moments) else None
        if (
            following
            and not data["messages"]
            and following["nodes"] == data["nodes"]
            and data["cuts"] == before["cuts"]
        ):
            data = {**data, "messages": following["messages"]}
        changes = list(_changes(before, data, terms))
        for caption in changes:
            # If something happens again, its last time explains the present state.
            lines.pop(caption, None)
            lines[caption] = _Line(caption, data)
        if not changes and (caption := _traffic(data, terms) or _log_change(before, data, terms)):
            lines.setdefault(caption, _Line(caption, data, is_routine=True))
        before = data
    kept = list(lines.values())
    if ending := _ending(before, terms):
        kept.append(_Line(ending, before))
    for line in reversed(kept.copy()):
        if line.is_routine and len(kept) > limit:
            kept.remove(line)
    return [(line.caption, line.data) for line in kept[-limit:]]


def _changes(before: Data, after: Data, terms: Terms) -> Iterator[str]:
    if after["groups"] and after["groups"] != before["groups"]:
        sides = " | ".join(", ".join(map(str, side)) for side in after["groups"])
        yield f"**You** partitioned the network: **{sides}**. No message gets across."
    elif cuts := [link for link in after["cuts"] if link not in before["cuts"]]:
        yield f"**You** cut the link between {terms.names(cuts[0]).lower()}."
    elif before["cuts"] and not after["cuts"]:
        yield "**You** restored all links."
    for text in after["reasons"][:1]:
        yield f"{terms.noun} {text}."
    earlier = {node["node"]: node for node in before["nodes"]}
    subjects: dict[str, list[int]] = {}
    for node in after["nodes"]:
        if sentence := _node_change(earlier.pop(node["node"], None), node):
            subjects.setdefault(sentence.replace("{term}", str(node["term"])), []).append(node["node"])
    for sentence, numbers in subjects.items():
        yield sentence.replace("{}", terms.names(numbers), 1)
    if earlier:
        yield f"{terms.names(earlier)} left the cluster."


def _node_change(old: Data | None, new: Data) -> str:
    role = new["role"]
    if old is None:
        return "{} joined the cluster, without any data yet."
    if old["role"] == "down" != role:
        return "{} started, with the log from the disk."
    if role in _NEW_ROLES and (role, new["term"]) != (old["role"], old["term"]):
        return _NEW_ROLES[role]
    if old["role"] == "leader" != role and new["term"] > old["term"]:
        return "{} saw the higher term {term}, and stepped down."
    terms = {entry["index"]: entry["term"] for entry in new["log"]}
    if lost := [entry for entry in old["log"] if terms.get(entry["index"], entry["term"]) != entry["term"]]:
        return f"{{}} discarded {_entry(lost[0])}, which was never committed. The leader's log replaces it."
    if role == "leader" and new["commit"] > old["commit"]:
        committed = [entry for entry in new["log"] if entry["committed"]]
        return f"{{}} committed {_entry(committed[-1]) if committed else 'entries'}, because a quorum has saved it."
    return ""


def _log_change(before: Data, after: Data, terms: Terms) -> str:
    """Say that the leader has taken a write, or that followers have learned that one is committed, or return ""."""
    earlier = {node["node"]: node for node in before["nodes"]}
    informed = []
    for node in after["nodes"]:
        last = node["log"][-1] if node["log"] else None
        if last is None or last["is_empty"]:
            continue
        old = earlier.get(node["node"], node)
        is_new = all(entry["index"] != last["index"] for entry in old["log"])
        if node["role"] == "leader" and is_new:
            return f"{terms.names([node['node']])}, the leader, added {_entry(last)} to its log."
        if last["committed"] and node["commit"] > old["commit"]:
            informed.append(node)
    if not informed:
        return ""
    names = terms.names(node["node"] for node in informed)
    return f"{names} learned from the leader that {_entry(informed[0]['log'][-1])} is committed."


def _entry(entry: Data) -> str:
    if entry["is_empty"]:
        return "the new term's empty entry"
    if entry["value"] == "membership":
        return "the membership change"
    return f"the write `{entry['value']}`" if entry["value"] else "a write"


def _traffic(data: Data, terms: Terms) -> str:
    """Describe the most important kind of message, or return "" for bookkeeping."""
    nodes = {node["node"]: node for node in data["nodes"]}
    for message in sorted(data["messages"], key=lambda message: message["name"] == "Heartbeat"):
        if message["rejected"] or message["from"] not in nodes:
            continue
        alike = [
            other for other in data["messages"] if (other["text"], other["to"]) == (message["text"], message["to"])
        ]
        senders = terms.names(other["from"] for other in alike)
        if sentence := _message_sentence(message, senders, nodes, terms):
            return sentence
    return ""


def _message_sentence(message: Data, senders: str, nodes: dict[int, Data], terms: Terms) -> str:
    """Describe a message, which all of *senders* have sent, or return "" if it is not worth a caption."""
    name = message["name"]
    sender = nodes[message["from"]]
    pending = [entry for entry in sender["log"] if not entry["committed"]]
    if message["response"]:
        if name in _ANSWERS:
            return _ANSWERS[name].format(senders, to=terms.names([message["to"]]).lower())
        if name == "AppendEntries" and pending and not pending[-1]["is_empty"]:
            return f"{senders} saved {_entry(pending[-1])} to disk, and confirmed it."
    elif name == "AppendEntries" and message["entries"]:
        if pending:
            return f"{senders}, the leader, sent {_entry(pending[-1])} to the followers."
        return f"{senders}, the leader, sent the entries that a follower had missed."
    elif name == "Forwarded write":
        return f"{senders} is not the leader, and forwarded the write."
    elif name == "Heartbeat" and nodes.get(message["to"], sender)["role"] != "down":
        return f"{terms.names([sender['node']])} sent heartbeats. A follower that gets them starts no election."
    return ""


def _ending(data: Data, terms: Terms) -> str:
    """Say why the group makes no progress, if it does not."""
    running = sum(node["role"] not in ("down", "learner") for node in data["nodes"])
    if running < data["quorum"]:
        return f"With {running} running, there is no quorum of {data['quorum']}. **No write can be committed.**"
    if data["waiting"]:
        return "Messages are on their way, and have not been delivered yet."
    if data["uncommitted"]:
        return f"{terms.noun} {data['uncommitted'][0]}."
    if not any(node["role"] == "leader" for node in data["nodes"]):
        return "There is no leader. An election needs time, and a quorum that can communicate."
    return ""

"""Wire and payload sizes of log entries, used for message size limits (etcd-io/raft: util.go)."""

from collections.abc import Sequence

from k8scourse.kube.etcd.raft.types import AUTO, NO_LIMIT, NORMAL, ConfChange, Entry


def _varint(number: int) -> int:
    return max(1, (number.bit_length() + 6) // 7)


def _conf_change_size(change: ConfChange) -> int:
    """Return the protobuf size of a ConfChange or ConfChangeV2. Enums and IDs are always encoded."""
    context = len(change.context) if change.context else 0
    tail = 1 + _varint(context) + context if context else 0
    if change.single:  # id, type, node id, context
        return 2 + 2 + 1 + _varint(change.changes[0].node) + tail
    steps = [2 + 1 + _varint(step.node) for step in change.changes]  # type, node id
    empty = not steps and change.transition == AUTO and not context
    return 0 if empty else 2 + sum(1 + _varint(step) + step for step in steps) + tail


def payload_size(entry: Entry) -> int:
    """Return the payload size in bytes, which is 0 for a new leader's empty entry."""
    data = entry.data
    if data is None:
        return 0
    if isinstance(data, ConfChange):
        return _conf_change_size(data)
    if isinstance(data, str):
        return len(data.encode()) if not data.isascii() else len(data)
    return getattr(data, "size", 1)


def entry_size(entry: Entry) -> int:
    """Return the encoded size of *entry* in bytes."""
    payload = payload_size(entry)
    body = 1 + _varint(payload) + payload if payload else 0
    kind = 0 if entry.kind == NORMAL else 2  # the default type is omitted
    return kind + 1 + _varint(entry.term) + 1 + _varint(entry.index) + body


def limit_size(entries: list[Entry], max_size: int) -> list[Entry]:
    """Return the longest prefix of *entries* within *max_size* bytes, but at least one entry."""
    if max_size == NO_LIMIT or len(entries) < 2:
        return entries
    size = entry_size(entries[0])
    for place in range(1, len(entries)):
        size += entry_size(entries[place])
        if size > max_size:
            return entries[:place]
    return entries


def total_size(entries: Sequence[Entry]) -> int:
    """Return the total encoded size in bytes."""
    return sum(map(entry_size, entries))


def total_payload(entries: Sequence[Entry]) -> int:
    """Return the total payload size in bytes."""
    return sum(map(payload_size, entries))

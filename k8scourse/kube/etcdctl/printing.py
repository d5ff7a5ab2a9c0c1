"""The output formats of etcd's commands: simple, json, fields and table (etcdctl/ctlv3/command/printer*.go)."""

import base64
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from k8scourse.kube.etcd.requests import (
    DeleteResponse,
    KeyValuePair,
    PutResponse,
    RangeResponse,
    Response,
    TxnResponse,
)
from k8scourse.kube.machinery.go_format import go_quote

SIMPLE, JSON, FIELDS, TABLE = "simple", "json", "fields", "table"
_UNPRINTABLE = re.compile(r"[\x00-\x08\x0b-\x1f\x7f\ufffd]")


def strip_unprintable(text: str) -> str:
    """Remove unprintable characters, which are common in the stored values of built-in kinds."""
    return _UNPRINTABLE.sub("", text)


def human_size(size: int) -> str:
    """Format a size in bytes as go-humanize does, such as 20 kB or 1.5 MB."""
    if size < 10:
        return f"{size} B"
    value, unit = float(size), "B"
    for bigger in ("kB", "MB", "GB", "TB"):
        if value < 1000:
            break
        value, unit = value / 1000, bigger
    value = int(value * 10 + 0.5) / 10
    return f"{value:.1f} {unit}" if value < 10 and unit != "B" else f"{value:.0f} {unit}"


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Format a bordered table with centered uppercase headers and right-aligned cells."""
    rows = [list(map(str, row)) for row in rows]
    names = [name.upper() for name in header]
    widths = [max(map(len, column)) for column in zip(names, *rows, strict=True)]
    border = "+" + "+".join("-" * (width + 2) for width in widths) + "+"

    def centered(name: str, width: int) -> str:
        left = -(-(width - len(name)) // 2)
        return f" {' ' * left}{name}{' ' * (width - len(name) - left)} "

    lines = [border, "|" + "|".join(map(centered, names, widths, strict=False)) + "|", border]
    lines += [
        "|" + "|".join(f" {cell:>{width}} " for cell, width in zip(row, widths, strict=True)) + "|" for row in rows
    ]
    return "\n".join([*lines, border]) + "\n"


class Unquoted(str):
    """A string that is printed without quotes in the fields format."""

    __slots__ = ()


def as_fields(fields: Iterable[tuple[str, Any]]) -> str:
    """Format one field per line. An empty name produces a blank line."""
    return "".join(f'"{name}" : {_field(value)}\n' if name else "\n" for name, value in fields)


def _field(value: Any) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    return go_quote(value) if isinstance(value, str) and not isinstance(value, Unquoted) else str(value)


def as_json(value: Any) -> str:
    """Format a value as one line of JSON."""
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False) + "\n"


# Keys


def pair_lines(kvs: Iterable[KeyValuePair], *, value_only: bool = False, is_hex: bool = False) -> str:
    """Format keys and values on separate lines."""
    show = _hex if is_hex else strip_unprintable
    return "".join(
        ("" if value_only else f"{_hex(kv.key) if is_hex else kv.key}\n") + show(kv.value) + "\n" for kv in kvs
    )


def _hex(text: str) -> str:
    return "".join(f"\\x{byte:02x}" for byte in text.encode("utf-8", "surrogateescape"))


def format_simple(response: Response, *, value_only: bool = False, is_hex: bool = False) -> str:
    """Format a key-value response in the simple format."""

    def pairs(kvs: Iterable[KeyValuePair]) -> str:
        return pair_lines(kvs, value_only=value_only, is_hex=is_hex)

    if isinstance(response, RangeResponse):
        return pairs(response.kvs)
    if isinstance(response, PutResponse):
        return "OK\n" + pairs([response.prev_kv] if response.prev_kv is not None else [])
    if isinstance(response, DeleteResponse):
        return f"{response.deleted}\n" + pairs(response.prev_kvs)
    if isinstance(response, TxnResponse):
        parts = "".join("\n" + format_simple(part, is_hex=is_hex) for part in response.responses)
        return ("SUCCESS\n" if response.succeeded else "FAILURE\n") + parts
    return ""


def to_base64(text: str) -> str:
    """Encode *text* as base64, the JSON representation of bytes."""
    return base64.b64encode(text.encode("utf-8", "surrogateescape")).decode()


def pair_to_dict(kv: KeyValuePair) -> dict[str, Any]:
    """Convert a key-value pair to a dict, omitting empty fields."""
    numbers = {"create_revision": kv.create_revision, "mod_revision": kv.mod_revision, "version": kv.version}
    found = {"key": to_base64(kv.key), **numbers, "value": to_base64(kv.value), "lease": kv.lease}
    return {name: value for name, value in found.items() if value}


_PARTS = {
    RangeResponse: "response_range",
    PutResponse: "response_put",
    DeleteResponse: "response_delete_range",
    TxnResponse: "response_txn",
}


def response_to_dict(response: Response, header: Mapping[str, int]) -> dict[str, Any]:
    """Convert a key-value response to the dict that `--write-out=json` prints, omitting empty fields."""
    found: dict[str, Any] = {"header": header}
    if isinstance(response, RangeResponse):
        found |= {"kvs": [pair_to_dict(kv) for kv in response.kvs], "more": response.more, "count": response.count}
    elif isinstance(response, PutResponse) and response.prev_kv is not None:
        found["prev_kv"] = pair_to_dict(response.prev_kv)
    elif isinstance(response, DeleteResponse):
        found |= {"deleted": response.deleted, "prev_kvs": [pair_to_dict(kv) for kv in response.prev_kvs]}
    elif isinstance(response, TxnResponse):
        parts = [
            {"Response": {_PARTS[type(one)]: response_to_dict(one, _inner_header(one))}} for one in response.responses
        ]
        found |= {"succeeded": response.succeeded, "responses": parts}
    return {name: value for name, value in found.items() if value or name == "header"}


def _inner_header(response: Response) -> dict[str, int]:
    """Return the header of a response inside a transaction, which contains only the revision."""
    return {"revision": response.revision} if response.revision else {}


def pair_fields(kv: KeyValuePair, prefix: str, lease: Any) -> list[tuple[str, Any]]:
    """Return the (name, value) pairs of a key for the fields format."""
    return [
        (f"{prefix}Key", kv.key),
        (f"{prefix}CreateRevision", kv.create_revision),
        (f"{prefix}ModRevision", kv.mod_revision),
        (f"{prefix}Version", kv.version),
        (f"{prefix}Value", kv.value),
        (f"{prefix}Lease", lease),
    ]

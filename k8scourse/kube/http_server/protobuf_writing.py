"""Encodes objects as protobuf, as the API server does for etcd and typed clients.

Source: staging/src/k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go and the generated.pb.go files
"""

import json
from base64 import b64decode
from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.http_server.protobuf import MAGIC, message_fields
from k8scourse.kube.http_server.protobuf_values import NUMBERS
from k8scourse.kube.http_server.wire_format import BYTES, VARINT
from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.schemas import Schemas, type_schema
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import parse_time

Writer = Callable[[Any], bytes]

_SECOND = 1_000_000_000


def encode_protobuf(obj: Object) -> bytes | None:
    """Encode *obj* in its envelope. Return None for kinds without a protobuf form, such as custom resources."""
    schema = Schemas().find_kind(obj["apiVersion"], obj["kind"])
    if schema is None or message_fields(schema.name) is None:
        return None
    # The envelope's apiVersion and kind identify the message type.
    type_meta = _tagged_value(1, obj["apiVersion"].encode()) + _tagged_value(2, obj["kind"].encode())
    # contentEncoding and contentType are unused, but Go always encodes them.
    return (
        MAGIC
        + _tagged_value(1, type_meta)
        + _tagged_value(2, _struct(schema.name, obj))
        + _tagged_value(3, b"")
        + _tagged_value(4, b"")
    )


def _varint(number: int) -> bytes:
    # A negative number is written as its two's complement of 64 bits, and hence takes ten bytes.
    number &= 0xFFFF_FFFF_FFFF_FFFF
    found = bytearray()
    while number >= 0x80:
        # Each byte has seven data bits and a continuation bit.
        found.append(number & 0x7F | 0x80)
        number >>= 7
    return bytes((*found, number))


def _tagged_value(number: int, value: bytes | int) -> bytes:
    """Encode one field with its tag."""
    if isinstance(value, int):
        # The lowest three bits of a tag are the wire type.
        return _varint(number << 3 | VARINT) + _varint(value)
    return _varint(number << 3 | BYTES) + _varint(len(value)) + value


def _struct(type_name: str, obj: Object, message: str = "") -> bytes:
    """Encode the fields of *obj*. As in Go, non-pointer fields are written even if unset."""
    written = b""
    schema = type_schema(type_name)
    for number, word in enumerate(message_fields(message or type_name) or (), 1):
        # `+` marks an embedded struct, such as a volume source, which is nested in protobuf but inlined in JSON.
        if word.startswith("+"):
            written += _tagged_value(number, _struct(type_name, obj, word[1:]))
        elif word != "-":
            written += _field(number, schema.fields[word].go, obj.get(word))
    return written


def _field(number: int, go: GoType, value: Any) -> bytes:
    # A list repeats its tag for each item, so an empty list produces no bytes.
    if go.kind == "slice" and go.elem is not None:
        return b"".join(_tagged_value(number, _encode_scalar_or_message(go.elem, item)) for item in value or ())
    if go.kind == "map" and go.elem is not None:
        elem = go.elem
        # Like Go's encoder, sort map keys for deterministic output.
        pairs = sorted((value or {}).items())
        return b"".join(
            _tagged_value(
                number, _tagged_value(1, key.encode()) + _tagged_value(2, _encode_scalar_or_message(elem, item))
            )
            for key, item in pairs
        )
    # Unset pointers are omitted. Unset numbers and strings are written as zero values.
    if value is None and (go.pointer or go.kind not in _ALWAYS_ENCODED):
        return b""
    return _tagged_value(number, _encode_scalar_or_message(go, value))


def _encode_scalar_or_message(go: GoType, value: Any) -> bytes | int:
    if go.kind == "struct":
        return _struct(go.struct or "", value or {})
    if go.kind == "slice":
        return b"".join(_tagged_value(1, item.encode()) for item in value or ())
    if go.kind in NUMBERS:
        return int(value or 0)
    return _WRITERS[go.kind](value)


def _time(value: str | None) -> bytes:
    if not value:
        return b""
    seconds, rest = divmod(parse_time(value), _SECOND)
    return _tagged_value(1, seconds) + _tagged_value(2, rest)


def _int_or_string(value: int | str | None) -> bytes:
    # All three fields are written regardless of the type.
    if isinstance(value, str):
        return _tagged_value(1, 1) + _tagged_value(2, 0) + _tagged_value(3, value.encode())
    return _tagged_value(1, 0) + _tagged_value(2, value or 0) + _tagged_value(3, b"")


def as_json(value: Any) -> bytes:
    """Encode *value* as compact JSON, as the API server does."""
    # Embedded JSON is copied verbatim, so it must have no extra whitespace.
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


_WRITERS: Mapping[str, Writer] = {
    "string": lambda value: str(value or "").encode(),
    "bytes": lambda value: b64decode(value or ""),
    "quantity": lambda value: _tagged_value(1, str(value or "0").encode()),
    "int-or-string": _int_or_string,
    "raw": lambda value: _tagged_value(1, as_json(value)),
    "time": _time,
    "micro-time": _time,
}
_ALWAYS_ENCODED = frozenset(
    {"struct", "string", "bool", "int32", "int64", "quantity", "int-or-string", "time", "micro-time"}
)

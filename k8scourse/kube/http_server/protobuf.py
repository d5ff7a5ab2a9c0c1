"""Decodes protobuf request bodies, which typed clients such as `kubectl create` and `kubectl auth` send.

A body is a magic prefix followed by an envelope with apiVersion, kind, and the object (runtime.Unknown). Objects are
decoded using the JSON schemas and a table of field numbers (data/protobuf.json).

Source: staging/src/k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go and the generated.proto files
"""

import json
from collections.abc import Mapping
from functools import cache, lru_cache
from importlib import resources
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.decode import SCHEME, cannot_be_handled
from k8scourse.kube.apiserver.request import JSON, YAML
from k8scourse.kube.http_server.protobuf_values import (
    NUMBERS,
    READERS,
    Reader,
    bytes_field,
    decode_string,
    decode_string_list,
    read_fields,
    varint_field,
)
from k8scourse.kube.http_server.wire_format import BYTES, VARINT, WireError, read_message, read_varint
from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.schemas import Schemas, TypeSchema, type_schema
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.objects import Object

# The prefix that identifies protobuf data (serializer/protobuf: protoEncodingPrefix).
MAGIC = b"k8s\0"


def decode_protobuf(body: bytes) -> Object:
    """Decode *body* to the object that the same client would have sent as JSON.

    Unknown fields are skipped, as in Go. Raises ApiError 400 for invalid or truncated data, and 415 for kinds that
    support only JSON here (custom resources, their definitions, and APIServices).
    """
    try:
        api_version, kind, raw = _read_envelope(body)
    except WireError as error:
        raise status.bad_request(f"the object provided is unrecognized: {error}") from None
    # Field numbers cannot be interpreted without the type.
    schema = Schemas().find_kind(api_version, kind)
    if schema is None:
        message = f'no kind "{kind}" is registered for version "{api_version}" in scheme "{SCHEME}"'
        raise cannot_be_handled(api_version, kind, kind, message)
    # Custom resources have no protobuf in a real cluster either.
    if schema.name not in _field_number_table():
        raise status.unsupported_media_type((JSON, YAML))
    try:
        obj = _read_struct(schema.name, raw, {})
    except ValueError as error:
        raise cannot_be_handled(api_version, kind, kind, str(error)) from None
    return {"kind": kind, "apiVersion": api_version, **obj}


def _read_envelope(body: bytes) -> tuple[str, str, bytes]:
    """Return the apiVersion, kind, and encoded object from the envelope."""
    if not body:
        raise WireError("empty data")
    if not body.startswith(MAGIC):
        prefix = " ".join(str(byte) for byte in MAGIC)
        raise WireError(f"provided data does not appear to be a protobuf message, expected prefix [{prefix}]")
    frame = read_fields(body[len(MAGIC) :])
    # runtime.Unknown: 1 is the type, 2 the object.
    type_meta = read_fields(bytes_field(frame, 1))
    return decode_string(bytes_field(type_meta, 1)), decode_string(bytes_field(type_meta, 2)), bytes_field(frame, 2)


class FieldDecoder(NamedTuple):
    """How to decode one field. An empty name marks an embedded struct whose fields are inlined."""

    name: str
    go: GoType
    read: Reader
    wire_type: int


def _read_struct(type_name: str, data: bytes, into: Object) -> Object:
    """Decode *data* and merge its fields into *into*, so that a split message is reassembled."""
    _read_message(_field_decoders(type_name, type_name), data, into)
    return into


def _read_message(plan: Mapping[int, FieldDecoder], data: bytes, into: Object) -> None:
    for number, wire_type, value in read_message(data):
        field = plan.get(number)
        if field is None:
            continue
        # Repeated fields come one by one, and may be mixed with others.
        if field.go.kind == "slice":
            into.setdefault(field.name, []).extend(_items(field, value))
        elif wire_type != field.wire_type:
            raise WireError(f"proto: wrong wireType = {wire_type} for field {field.name}")
        elif isinstance(value, bytes) and (not field.name or field.go.kind in ("struct", "map")):
            _add(field, value, into)
        else:
            # Go always encodes non-pointer fields, so a zero value means unset.
            found = field.read(value)
            if found or field.go.pointer or field.go.kind not in _OMITTED_WHEN_ZERO:
                into[field.name] = found
            else:
                # The zero value overrides any earlier value of the field.
                into.pop(field.name, None)


def _items(field: FieldDecoder, value: int | bytes) -> list[Any]:
    """Return the list items in one wire value: a single item or several packed numbers."""
    # Decoders must accept both packed and unpacked repeated numbers.
    if isinstance(value, int) == (field.wire_type == VARINT):
        return [field.read(value)]
    if isinstance(value, int):
        raise WireError(f"proto: wrong wireType = {VARINT} for field {field.name}")
    return [field.read(number) for number in _read_packed(value)]


def _add(field: FieldDecoder, value: bytes, into: Object) -> None:
    """Merge a nested message with earlier values of the same field."""
    # Embedded Go structs are inlined in JSON but nested in protobuf.
    if not field.name:
        field.read((value, into))
    elif field.go.kind == "map":
        # Maps are encoded as repeated key-value pairs.
        into.setdefault(field.name, {}).update([field.read(value)])
    else:
        into[field.name] = _read_struct(field.go.struct or "", value, into.get(field.name, {}))


_OMITTED_WHEN_ZERO = frozenset({"string", "bool", "int32", "int64", "time", "micro-time"})
"""Types whose zero value means unset unless the field is a pointer."""


def _read_packed(data: bytes) -> list[int]:
    """Decode a packed list of varints."""
    found, position = [], 0
    while position < len(data):
        value, position = read_varint(data, position)
        found.append(value)
    return found


@lru_cache(maxsize=1)
def _field_number_table() -> Mapping[str, str]:
    path = resources.files("k8scourse.kube.http_server").joinpath("data/protobuf.json")
    return json.loads(path.read_text(encoding="utf-8"))


def message_fields(message: str) -> list[str] | None:
    """Return a message's field names in order from number 1. `-` is unused, and `+NAME` is an embedded message."""
    words = _field_number_table().get(message)
    return None if words is None else words.split()


@cache
def _field_decoders(type_name: str, message: str) -> Mapping[int, FieldDecoder]:
    """Return the decoders for *message* by field number. *type_name* is the corresponding JSON type."""
    schema = type_schema(type_name)
    return {
        number: _inline(schema, word[1:]) if word.startswith("+") else _field(schema, word)
        for number, word in enumerate(_field_number_table()[message].split(), 1)
        if word != "-"
    }


def _inline(schema: TypeSchema, message: str) -> FieldDecoder:
    def read(found: tuple[bytes, Object]) -> None:
        # Inline the fields into the parent object.
        _read_message(_field_decoders(schema.name, message), *found)

    return FieldDecoder("", GoType("struct", message), read, BYTES)


def _field(schema: TypeSchema, name: str) -> FieldDecoder:
    go = schema.fields[name].go
    item = go.elem if go.kind == "slice" and go.elem is not None else go
    # Numbers are varints, and everything else is length-delimited.
    return FieldDecoder(name, go, _reader(item), VARINT if item.kind in NUMBERS else BYTES)


def _reader(go: GoType) -> Reader:
    """Return a function that decodes a wire value to JSON, or a map entry to a pair."""
    if go.kind == "struct":
        name = go.struct or ""
        return lambda data: _read_struct(name, data, {})
    if go.kind == "map" and go.elem is not None:
        return _entry_reader(go.elem)
    if go.kind == "slice":
        return decode_string_list
    return READERS[go.kind]


def _entry_reader(elem: GoType) -> Reader:
    read, part = _reader(elem), varint_field if elem.kind in NUMBERS else bytes_field

    def entry(data: bytes) -> tuple[str, Any]:
        parts = read_fields(data)
        return decode_string(bytes_field(parts, 1)), read(part(parts, 2))

    return entry

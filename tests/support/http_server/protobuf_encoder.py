"""Writes objects in protobuf as Kubernetes' typed clients do: the other half of what the server reads."""

import json
from base64 import b64decode
from importlib import resources
from typing import Any

from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.schemas import Schemas, type_schema
from k8scourse.kube.machinery.timestamps import parse_time

NUMBERS = json.loads(
    resources.files("k8scourse.kube.http_server").joinpath("data/protobuf.json").read_text(encoding="utf-8")
)
SECOND = 1_000_000_000


def frame(obj: dict[str, Any]) -> bytes:
    """The body of a request that carries *obj*."""
    schema = Schemas().for_kind(obj["apiVersion"], obj["kind"])
    content = {name: value for name, value in obj.items() if name not in ("apiVersion", "kind")}
    type_meta = text(1, obj["apiVersion"]) + text(2, obj["kind"])
    return b"k8s\0" + blob(1, type_meta) + blob(2, message(schema.name, content)) + text(3, "") + text(4, "")


def varint(value: int) -> bytes:
    """A whole number; negative ones take ten bytes."""
    value &= (1 << 64) - 1
    out = bytearray()
    while value > 0x7F:
        out.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes([*out, value])


def blob(number: int, data: bytes) -> bytes:
    """A field with a length in front."""
    return varint(number << 3 | 2) + varint(len(data)) + data


def text(number: int, value: str) -> bytes:
    """A field that holds a text."""
    return blob(number, value.encode())


def count(number: int, value: int) -> bytes:
    """A field that holds a number."""
    return varint(number << 3) + varint(value)


def message(type_name: str, value: dict[str, Any], name: str = "") -> bytes:
    """The fields of *value*, a struct of *type_name*, as the message *name* has them."""
    schema, out = type_schema(type_name), b""
    for number, word in enumerate(NUMBERS[name or type_name].split(), 1):
        if word.startswith("+"):
            out += blob(number, message(type_name, value, word[1:]))
        elif word != "-":
            out += field(number, schema.fields[word].go, value.get(word))
    return out


def field(number: int, go: GoType, value: Any) -> bytes:
    """One field; absent ones are left out only where Go has a pointer, a list, a map or bytes."""
    if value is None and (go.pointer or go.kind in ("slice", "map", "bytes")):
        return b""
    if go.kind == "slice":
        return b"".join(single(number, go.elem, item) for item in value)
    if go.kind == "map":
        return b"".join(blob(number, text(1, key) + single(2, go.elem, item)) for key, item in value.items())
    return single(number, go, value)


def single(number: int, go: GoType | None, value: Any) -> bytes:
    """One value of a field, zero if there is none."""
    assert go is not None
    if go.kind in ("bool", "int32", "int64"):
        return count(number, int(value or 0))
    return blob(number, content(go, value))


def content(go: GoType, value: Any) -> bytes:
    """The bytes of a value that has a length in front."""
    match go.kind:
        case "struct":
            return message(go.struct or "", value or {})
        case "string":
            return (value or "").encode()
        case "bytes":
            return b64decode(value)
        case "quantity":
            return text(1, value or "0")
        case "int-or-string":
            is_text = isinstance(value, str)
            return count(1, is_text) + count(2, 0 if is_text else value or 0) + text(3, value if is_text else "")
        case "time" | "micro-time":
            instant = parse_time(value) if value else None
            return b"" if instant is None else count(1, instant // SECOND) + count(2, instant % SECOND)
        case "raw":
            return b"" if value is None else text(1, json.dumps(value))
        case "slice":
            return b"".join(text(1, item) for item in value)
    raise AssertionError(go)

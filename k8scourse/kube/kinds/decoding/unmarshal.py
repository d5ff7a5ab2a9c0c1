"""Normalizes JSON as a round trip through the Kubernetes Go structs would.

A decoder is built once per type. It reads fields in document order, which determines the error order, and returns a new
object with fields in struct order. Unknown fields and nulls are dropped, zero values appear where Go writes them
(`omitempty`, `omitzero`, pointers), and maps are sorted by key. Empty lists and maps that Go must write become null, as
they do in stored objects.

Source: sigs.k8s.io/json internal/golang/encoding/json/decode.go; encoding/json for omitempty.
"""

from collections.abc import Callable, Iterable
from functools import cache
from typing import Any

from k8scourse.kube.kinds.decoding import unmarshal_scalars as scalars
from k8scourse.kube.kinds.decoding.unmarshal_errors import (
    DecodeErrorCollector,
    JsonLocation,
    Mismatch,
    UnmarshalError,
    json_type_name,
)
from k8scourse.kube.kinds.decoding.unmarshal_scalars import MISSING, Decoder
from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.schemas import FieldSchema, type_schema
from k8scourse.kube.machinery.json_body import RepeatedKeys

ZeroFactory = Callable[[], Any]

# Python types that need no conversion.
_EXACT: dict[str, type] = {"string": str, "bool": bool}
# Types that Go serializes even when they are zero, because omitempty does not apply to them.
_NEVER_OMITTED = frozenset({"struct", "quantity", "time", "micro-time", "int-or-string", "raw"})
_PRESERVED_EMPTY_LISTS = {
    ("autoscaling/v2.HPAScalingRules", "policies"),
    ("batch/v1.PodFailurePolicyOnExitCodesRequirement", "values"),
    ("apiextensions/v1.CustomResourceDefinitionSpec", "versions"),
}
"""Lists for which empty differs from absent. Only absent ones are defaulted, and messages show the difference."""
_JSON_SCHEMA = "apiextensions/v1.JSONSchemaProps"


def unmarshal(value: Any, type_name: str, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode *value* as the struct *type_name*. Return MISSING if it is not an object. Raises UnmarshalError."""
    return struct_decoder(type_name)(value, place, errors)


@cache
def struct_decoder(type_name: str) -> Decoder:
    """Return the decoder for a struct type. Its field decoders are built on first use."""
    schema = type_schema(type_name)
    struct, text = schema.go_name, GoType("struct", _reflect_name(type_name)).text
    rank = {name: i for i, name in enumerate(schema.fields)}
    plan: dict[str, tuple[type | None, bool, Decoder]] = {}
    always: list[tuple[str, ZeroFactory]] = []

    def prepare() -> None:
        for name, field in schema.fields.items():
            keep = field.go.pointer or field.go.kind in _NEVER_OMITTED
            # Empty but present bytes differ from absent ones in what is stored (protobuf), and show unless omitempty.
            keep = (
                keep
                or (field.go.kind == "bytes" and not field.omitempty)
                or (schema.name, name) in _PRESERVED_EMPTY_LISTS
            )
            plan[name] = (_EXACT.get(field.go.kind), keep, decoder(field.go))
        always.extend((f.name, zero) for f in schema.fields.values() if (zero := _written_zero(f)) is not None)

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        # Build lazily, because types can be recursive.
        if not plan and rank:
            prepare()
        if not isinstance(value, dict):
            errors.save(Mismatch(json_type_name(value), text, place, "struct", value))
            return MISSING
        out: dict[str, Any] = {}
        # Plain dicts cannot have duplicate keys.
        for key, item in value.items() if value.__class__ is dict else _pairs(value, place, errors):
            known = plan.get(key)
            if known is None:
                errors.unknown(place, str(key))
                continue
            # null is equivalent to an absent field.
            if item is None:
                continue
            exact, keep, read = known
            # Hot path: skip the call if the value already has the right type.
            if item.__class__ is not exact:
                item = read(item, (place, struct, key), errors)
                if item is MISSING or item is None:
                    continue
            # Drop empty values. Those that Go always writes are restored below.
            if item or keep:
                out[key] = item
        for name, zero in always:
            if name not in out:
                out[name] = zero()
        # Errors use document order, but the result uses struct order.
        return {name: out[name] for name in sorted(out, key=rank.__getitem__)} if len(out) > 1 else out

    return decode


def _reflect_name(type_name: str) -> str:
    return type_name.rpartition("/")[2]


def _pairs(value: dict[str, Any], place: JsonLocation, errors: DecodeErrorCollector) -> Iterable[tuple[str, Any]]:
    """Yield an object's pairs in document order, recording duplicate keys."""
    if not isinstance(value, RepeatedKeys):
        yield from value.items()
        return
    seen: set[str] = set()
    for key, item in value.pairs:
        if key in seen:
            errors.duplicate(place, key)
        seen.add(key)
        yield key, item


@cache
def decoder(go: GoType) -> Decoder:
    """Return the decoder for a Go type."""
    match go.kind:
        case "struct":
            return struct_decoder(go.struct or "")
        case "slice":
            return _slice_decoder(go)
        case "map":
            return _map_decoder(go)
        case "schema-or-bool" | "schema-or-array" | "schema-or-strings":
            return _schema_decoder(go.kind)
        case _:
            return _SCALARS[go.kind](go)


_SCALARS: dict[str, Callable[[GoType], Decoder]] = {
    "string": scalars.string_decoder,
    "bool": scalars.bool_decoder,
    "int32": scalars.integer_decoder,
    "int64": scalars.integer_decoder,
    "float64": scalars.float_decoder,
    "bytes": scalars.bytes_decoder,
    "time": lambda _: scalars.decode_time,
    "micro-time": lambda _: scalars.decode_micro_time,
    "quantity": lambda _: scalars.decode_quantity,
    "int-or-string": lambda _: scalars.decode_int_or_string,
    "raw": lambda _: scalars.decode_raw,
    "interface": lambda _: scalars.decode_raw,
}


def _slice_decoder(go: GoType) -> Decoder:
    elem = _element(go)
    read, exact, zero = decoder(elem), _EXACT.get(elem.kind), _zero(elem)

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if not isinstance(value, list | tuple):
            errors.save(Mismatch(json_type_name(value), go.text, place, go.kind, value))
            return MISSING
        out: list[Any] = []
        # A null list item becomes a zero value, which preserves indexes.
        for i, item in enumerate(value):
            if item is None:
                item = zero()
            elif item.__class__ is not exact:
                item = read(item, (place, None, i), errors)
            if item is not MISSING:
                out.append(item)
        return out

    return decode


def _map_decoder(go: GoType) -> Decoder:
    elem = _element(go)
    read, exact, zero = decoder(elem), _EXACT.get(elem.kind), _zero(elem)

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if not isinstance(value, dict):
            errors.save(Mismatch(json_type_name(value), go.text, place, go.kind, value))
            return MISSING
        out: dict[str, Any] = {}
        for key, item in value.items() if value.__class__ is dict else _pairs(value, place, errors):
            # Non-string keys mean that the caller did not convert YAML to JSON.
            if key.__class__ is not str:
                raise TypeError(f"not JSON data: a key of type {type(key).__name__}")
            if item is None:
                item = zero()
            elif item.__class__ is not exact:
                item = read(item, (place, None, key), errors)
            if item is not MISSING:
                out[key] = item
        # Go writes maps in the order of their keys.
        return {key: out[key] for key in sorted(out)} if len(out) > 1 else out

    return decode


def _element(go: GoType) -> GoType:
    if go.elem is None:
        raise ValueError(f"{go.text} has no elements")
    return go.elem


def _schema_decoder(kind: str) -> Decoder:
    """Return a decoder for a CRD union of a schema with a boolean, a list of schemas, or a list of strings.

    Source: apiextensions-apiserver/pkg/apis/apiextensions/v1/marshal.go. Inside, unknown fields go unnoticed.
    """

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if isinstance(value, dict):
            # Upstream also uses a separate decoder for nested schemas.
            return _nested(value, GoType("struct", "v1.JSONSchemaProps", struct=_JSON_SCHEMA), place)
        if kind == "schema-or-bool":
            if isinstance(value, bool):
                return value
            raise UnmarshalError("boolean or JSON schema expected")
        if not isinstance(value, list) or not value:
            return None
        if kind == "schema-or-strings":
            return _nested(value, GoType("slice", "[]string", elem=GoType("string", "string")), place)
        schema = GoType("struct", "v1.JSONSchemaProps", struct=_JSON_SCHEMA)
        return _nested(value, GoType("slice", "[]v1.JSONSchemaProps", elem=schema), place)

    return decode


def _nested(value: Any, go: GoType, place: JsonLocation) -> Any:
    """Decode with a separate error context and report type errors at the outer location (addErrorContext)."""
    # Strict errors inside are lost, which is why a typo in a nested schema goes unnoticed.
    errors = DecodeErrorCollector()
    result = decoder(go)(value, place, errors)
    if isinstance(errors.first, Mismatch):
        raise UnmarshalError(str(Mismatch(errors.first.word, errors.first.go_type, place)))
    if errors.first is not None:
        raise UnmarshalError(errors.first)
    return result


def _zero(go: GoType) -> ZeroFactory:
    """Return a factory for a type's serialized zero value."""
    if go.pointer:
        return lambda: None
    if go.kind == "struct":
        name = go.struct or ""
        # Create a new object each time, because callers may mutate it.
        return lambda: struct_decoder(name)({}, None, DecodeErrorCollector())
    constant = {
        "string": "",
        "bool": False,
        "int32": 0,
        "int64": 0,
        "float64": 0,
        "bytes": "",
        "quantity": "0",
        "int-or-string": 0,
        "schema-or-bool": False,
    }.get(go.kind)
    return lambda: constant


def _written_zero(field: FieldSchema) -> ZeroFactory | None:
    """Return a factory for the value that Go writes for an unset field, or None if it is omitted."""
    go = field.go
    # omitempty does not apply to structs.
    if field.omitzero or (field.omitempty and (go.pointer or go.kind not in _NEVER_OMITTED)):
        return None
    return (lambda: None) if go.kind == "bytes" else _zero(go)

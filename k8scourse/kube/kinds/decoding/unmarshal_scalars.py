"""Decoders of single JSON values into Go's scalar types and into types with their own UnmarshalJSON.

Each decoder takes (value, place, errors) and returns the JSON form in which Kubernetes writes the decoded value, or
MISSING after saving an error. Types with their own UnmarshalJSON abort the decoding (UnmarshalError), as in Go.
None (null) never gets here: it means the zero value everywhere.
"""

import base64
import re
from collections.abc import Callable
from typing import Any, Final

from k8scourse.kube.kinds.decoding.unmarshal_errors import (
    DecodeErrorCollector,
    JsonLocation,
    Mismatch,
    UnmarshalError,
    json_type_name,
    number_text,
)
from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.quantity import QuantityError, canonical
from k8scourse.kube.machinery.timestamps import TimeError, format_micro_time, format_time, parse_micro_time, parse_time

Decoder = Callable[[Any, JsonLocation, DecodeErrorCollector], Any]

MISSING: Final = object()

# Go does not accept 3.0 or 3e0 as an integer.
_INTEGER = re.compile(r"-?[0-9]+")
_BASE64 = re.compile(r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")
_BASE64_CHARACTERS = frozenset(b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/")
_ZERO_TIME = "0001-01-01T00:00:00Z"


def string_decoder(go: GoType) -> Decoder:
    """Return a decoder for a string type."""

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if isinstance(value, str):
            # Convert str subclasses, such as those from the YAML parser, to plain strings.
            return str(value)
        errors.save(Mismatch(json_type_name(value), go.text, place, go.kind, value))
        return MISSING

    return decode


def bool_decoder(go: GoType) -> Decoder:
    """Return a decoder that accepts only booleans."""

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if isinstance(value, bool):
            return value
        errors.save(Mismatch(json_type_name(value), go.text, place, go.kind, value))
        return MISSING

    return decode


def integer(value: Any, bits: int) -> int | str:
    """Return *value* as an integer of width *bits*, or Go's description of the invalid value ('number 1.5')."""
    if isinstance(value, bool) or not isinstance(value, int | float):
        return json_type_name(value)
    text = number_text(value)
    if not _INTEGER.fullmatch(text) or not -(1 << (bits - 1)) <= int(text) < 1 << (bits - 1):
        return f"number {text}"
    return int(text)


def integer_decoder(go: GoType) -> Decoder:
    """Return a range-checking decoder for int32 or int64."""
    bits = 32 if go.kind == "int32" else 64
    low, high = -(1 << (bits - 1)), (1 << (bits - 1)) - 1

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        # Fast path.
        if value.__class__ is int and low <= value <= high:
            return value
        found = integer(value, bits)
        if isinstance(found, int):
            return found
        errors.save(Mismatch(found, go.text, place, go.kind, value))
        return MISSING

    return decode


def float_decoder(go: GoType) -> Decoder:
    """Return a decoder for float64. Whole numbers are written without a fraction."""

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if isinstance(value, bool) or not isinstance(value, int | float):
            errors.save(Mismatch(json_type_name(value), go.text, place, go.kind, value))
            return MISSING
        number = float(value)
        # Up to 1e21 Go writes whole floats like integers.
        return int(number) if number.is_integer() and abs(number) < 1e21 else number

    return decode


def bytes_decoder(go: GoType) -> Decoder:
    """Return a decoder for []byte that canonicalizes base64 strings."""

    def decode(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
        if isinstance(value, list):
            return _decode_byte_list(value, place, errors)
        if not isinstance(value, str):
            errors.save(Mismatch(json_type_name(value), go.text, place, "slice", value))
            return MISSING
        # Go's decoder skips line breaks, in a long certificate for instance.
        text = value.replace("\n", "").replace("\r", "")
        if not _BASE64.fullmatch(text):
            errors.save(f"illegal base64 data at input byte {_illegal_base64(value.encode())}")
            return MISSING
        # Only a padded string can have nonzero unused bits.
        return base64.b64encode(base64.b64decode(text)).decode() if text.endswith("=") else text

    return decode


def _decode_byte_list(value: list[Any], place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode bytes from a list of numbers, which Go also accepts."""
    for item in value:
        if item is not None and (item.__class__ is not int or not 0 <= item < 256):
            errors.save(Mismatch(json_type_name(item), "uint8", place, "uint8", item))
            return MISSING
    return base64.b64encode(bytes(item or 0 for item in value)).decode()


def _illegal_base64(data: bytes) -> int:
    """Return the offset at which Go's base64 decoder fails (encoding/base64 decodeQuantum: CorruptInputError)."""
    position = 0
    while True:
        digits = 0
        while digits < 4:
            if position == len(data):
                return position - digits
            character = data[position]
            position += 1
            if character in _BASE64_CHARACTERS:
                digits += 1
            elif character not in b"\r\n":
                return _illegal_padding(data, position, digits) if character == ord("=") else position - 1


def _illegal_padding(data: bytes, position: int, digits: int) -> int:
    if digits < 2:
        return position - 1
    if digits == 2:
        position = _skip_newlines(data, position)
        if position == len(data):
            return position
        if data[position] != ord("="):
            return position - 1
        position += 1
    return _skip_newlines(data, position)


def _skip_newlines(data: bytes, position: int) -> int:
    while position < len(data) and data[position] in b"\r\n":
        position += 1
    return position


def decode_time(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode an RFC 3339 metav1.Time to whole seconds in UTC. The zero time becomes null.

    Source: apimachinery/pkg/apis/meta/v1/time.go.
    """
    try:
        written = format_time(parse_time(_text(value, place)))
    except TimeError as error:
        raise UnmarshalError(str(error)) from None
    # The zero time is what an unset field looks like in Go.
    return None if written == _ZERO_TIME else written


def decode_micro_time(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode a metav1.MicroTime, which requires exactly six fractional digits (micro_time.go)."""
    try:
        written = format_micro_time(parse_micro_time(_text(value, place)))
    except TimeError as error:
        raise UnmarshalError(str(error)) from None
    return None if written.startswith(_ZERO_TIME[:-1]) else written


def _text(value: Any, place: JsonLocation) -> str:
    if not isinstance(value, str):
        raise UnmarshalError(str(Mismatch(json_type_name(value), "string", place)))
    return value


def decode_quantity(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode a string or number to a canonical resource.Quantity (apimachinery/pkg/api/resource/quantity.go)."""
    # bool is a subclass of int in Python, but is not a valid quantity.
    plain = isinstance(value, str | int | float) and not isinstance(value, bool)
    text = value if isinstance(value, str) else number_text(value) if plain else go_json(value)
    try:
        return canonical(text)
    except QuantityError as error:
        raise UnmarshalError(str(error)) from None


def decode_int_or_string(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode a string or int32 as an intstr.IntOrString (apimachinery/pkg/util/intstr/intstr.go)."""
    if isinstance(value, str):
        return str(value)
    found = integer(value, 32)
    if isinstance(found, str):
        raise UnmarshalError(str(Mismatch(found, "int32", place)))
    return found


def decode_raw(value: Any, place: JsonLocation, errors: DecodeErrorCollector) -> Any:
    """Decode arbitrary JSON unchanged, for RawExtension, FieldsV1, apiextensions JSON, and interface{}."""
    # Copy the value, because the caller owns the request.
    return copy_json(value)

"""Decodes individual protobuf values to JSON: strings, numbers, times, and quantities.

Sources: apimachinery/pkg/apis/meta/v1/{time_proto,micro_time_proto}.go, util/intstr and api/resource
"""

from base64 import b64encode
from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.http_server.wire_format import BYTES, VARINT, WireError, read_message, signed
from k8scourse.kube.machinery.json_body import parse_json
from k8scourse.kube.machinery.timestamps import format_micro_time, format_time

Reader = Callable[[Any], Any]
FieldValues = Mapping[int, int | bytes]

_SECOND = 1_000_000_000
# This is also the range of Python's datetime.
_FIRST_SECOND, _LAST_SECOND = -62_135_596_800, 253_402_300_799
"""The range of API timestamps: the years 1 to 9999."""


def read_fields(data: bytes) -> FieldValues:
    """Return a message's values by field number, keeping the last of any repeated field."""
    return {number: value for number, _, value in read_message(data)}


def bytes_field(parts: FieldValues, number: int) -> bytes:
    """Return a length-delimited field, or empty bytes if it is absent. Raises WireError for a varint."""
    value = parts.get(number, b"")
    if isinstance(value, int):
        raise WireError(f"proto: wrong wireType = {VARINT} for field {number}")
    return value


def varint_field(parts: FieldValues, number: int) -> int:
    """Return a varint field, or 0 if it is absent. Raises WireError for other wire types."""
    value = parts.get(number, 0)
    if isinstance(value, bytes):
        raise WireError(f"proto: wrong wireType = {BYTES} for field {number}")
    return value


def decode_string_list(data: bytes) -> list[str]:
    """Decode a string list that is wrapped in a message for use as a map value (authentication/v1.ExtraValue)."""
    return [decode_string(bytes_field({1: value}, 1)) for number, _, value in read_message(data) if number == 1]


def decode_string(data: bytes) -> str:
    """Decode UTF-8, replacing invalid bytes."""
    return data.decode("utf-8", "replace")


def _int_or_string(data: bytes) -> int | str:
    parts = read_fields(data)
    # Type 0 is an integer and 1 is a string. Both fields are always encoded.
    return decode_string(bytes_field(parts, 3)) if varint_field(parts, 1) else signed(varint_field(parts, 2), 32)


def _json(data: bytes) -> Any:
    """Decode a field that contains raw JSON."""
    found = decode_string(bytes_field(read_fields(data), 1))
    # Empty data is not valid JSON.
    return parse_json(found) if found else None


def _seconds(parts: FieldValues) -> int:
    seconds = signed(varint_field(parts, 1))
    if not _FIRST_SECOND <= seconds <= _LAST_SECOND:
        raise WireError("Time.MarshalJSON: year outside of range [0,9999]")
    return seconds * _SECOND


def _time(data: bytes) -> str | None:
    # A time without data is null in JSON.
    return format_time(_seconds(read_fields(data))) if data else None


def _micro_time(data: bytes) -> str | None:
    parts = read_fields(data)
    return format_micro_time(_seconds(parts) + varint_field(parts, 2) % _SECOND) if data else None


NUMBERS: Mapping[str, Reader] = {
    "bool": bool,
    "int32": lambda value: signed(value, 32),
    "int64": signed,
}
READERS: Mapping[str, Reader] = {
    **NUMBERS,
    "string": decode_string,
    # JSON shows bytes as base64.
    "bytes": lambda data: b64encode(data).decode("ascii"),
    "quantity": lambda data: decode_string(bytes_field(read_fields(data), 1)),
    "int-or-string": _int_or_string,
    "raw": _json,
    "time": _time,
    "micro-time": _micro_time,
}
"""Decoders keyed by Go type kind. They raise WireError or ValueError."""

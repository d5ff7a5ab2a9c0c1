"""A schema-less parser for the protobuf wire format.

Source: the methods Unmarshal and skipGenerated that gogo/protobuf generates (k8s.io/api/core/v1/generated.pb.go).
"""

from collections.abc import Iterator

from k8scourse.errors import K8sCourseError

VARINT, FIXED64, BYTES, START_GROUP, END_GROUP, FIXED32 = range(6)

_VARINT_BITS = 64
# Kubernetes' types have no such values; they are skipped by their length.
_FIXED_SIZES = {FIXED64: 8, FIXED32: 4}


class WireError(K8sCourseError, ValueError):
    """The data is not a valid protobuf message. The error text matches Go's."""


Value = tuple[int, int, int | bytes]
"""(field number, wire type, value). The value is an int for VARINT and bytes for BYTES."""


def read_message(data: bytes) -> Iterator[Value]:
    """Yield the fields in *data* in order, skipping wire types that Kubernetes does not use.

    Each byte is read once. Raises WireError if the data is truncated or malformed.
    """
    position, end = 0, len(data)
    while position < end:
        tag, position = read_varint(data, position)
        number, wire_type = tag >> 3, tag & 7
        if wire_type == END_GROUP:
            # A valid end-group tag is consumed by _skip.
            raise WireError("proto: wiretype end group for non-group")
        if not number:
            raise WireError(f"proto: illegal tag {number} (wire type {wire_type})")
        if wire_type == VARINT:
            value, position = read_varint(data, position)
            yield number, wire_type, value
        elif wire_type == BYTES:
            start, position = _extent(data, position)
            yield number, wire_type, data[start:position]
        else:
            position = _skip(data, position, wire_type)


def read_varint(data: bytes, position: int) -> tuple[int, int]:
    """Return the varint at *position*, truncated to 64 bits, and its end position.

    Each byte has seven data bits, least significant first, and a continuation bit.
    """
    value = shift = 0
    while shift < _VARINT_BITS:
        if position >= len(data):
            raise WireError("unexpected EOF")
        byte = data[position]
        position += 1
        value |= (byte & 0x7F) << shift
        if byte < 0x80:
            # Like Go, discard any bits beyond the 64th.
            return value & 0xFFFF_FFFF_FFFF_FFFF, position
        shift += 7
    raise WireError("proto: integer overflow")


def signed(value: int, bits: int = 64) -> int:
    """Reinterpret an unsigned number as a signed integer of width *bits*."""
    # A negative int32 is encoded as a ten-byte, 64-bit varint.
    value &= (1 << bits) - 1
    return value - (1 << bits) if value >> (bits - 1) else value


def _extent(data: bytes, position: int) -> tuple[int, int]:
    """Return the start and end of a length-delimited value."""
    length, start = read_varint(data, position)
    if length > len(data) - start:
        raise WireError("unexpected EOF")
    return start, start + length


def _skip(data: bytes, position: int, wire_type: int) -> int:
    """Return the end position of a fixed-size value or a possibly nested group."""
    # Avoid recursion, because malicious input could nest groups deeply.
    depth = 0
    while True:
        if wire_type == START_GROUP:
            depth += 1
        elif wire_type == END_GROUP:
            depth -= 1
        elif wire_type == VARINT:
            _, position = read_varint(data, position)
        elif wire_type == BYTES:
            _, position = _extent(data, position)
        elif wire_type in _FIXED_SIZES:
            position += _FIXED_SIZES[wire_type]
        else:
            raise WireError(f"proto: illegal wireType {wire_type}")
        if position > len(data):
            raise WireError("unexpected EOF")
        if not depth:
            return position
        tag, position = read_varint(data, position)
        wire_type = tag & 7

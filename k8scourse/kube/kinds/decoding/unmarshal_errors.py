"""The error messages and locations of Go's JSON decoder.

A location is a linked tuple (parent, struct, key), or None at the root. *struct* is the Go struct's name if *key* is a
field, and None for a list index or map key. Type errors include only struct fields (ObjectMeta.metadata.name). Strict
errors include the full path (spec.containers[0].bar).

Source: sigs.k8s.io/json internal/golang/encoding/json/decode.go (addErrorContext, saveError) and kubernetes_patch.go
(strict errors).
"""

from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.kinds.decoding.embedded_structs import field_path
from k8scourse.kube.machinery.go_format import go_json, go_quote
from k8scourse.kube.machinery.json_body import NumberLiteral

JsonLocation = tuple[Any, str | None, str | int] | None

# The limit from kubernetes_patch.go.
MAX_STRICT_ERRORS = 100


class Mismatch:
    """A JSON value of the wrong type (json.UnmarshalTypeError).

    *kind* is the underlying Go kind (string, int32, slice, map, struct), and *value* is the actual value.
    """

    __slots__ = ("go_type", "kind", "place", "value", "word")

    def __init__(self, word: str, go_type: str, place: JsonLocation, kind: str = "", value: Any = None) -> None:
        self.word = word
        self.go_type = go_type
        self.place = place
        self.kind = kind
        self.value = value

    @property
    def path(self) -> tuple[str | int, ...]:
        """The keys that lead to the value, from the root."""
        keys: list[str | int] = []
        place = self.place
        while place is not None:
            place, _, key = place
            keys.append(key)
        return tuple(reversed(keys))

    def __str__(self) -> str:
        struct: str | None = None
        fields: list[str] = []
        # Walk up to the root, collecting only struct fields.
        place = self.place
        while place is not None:
            parent, owner, key = place
            if owner is not None:
                # Go names the innermost struct.
                struct = owner if struct is None else struct
                fields.append(field_path(owner, str(key)))
            place = parent
        if struct is None:
            return f"json: cannot unmarshal {self.word} into Go value of type {self.go_type}"
        path = ".".join(reversed(fields))
        return f"json: cannot unmarshal {self.word} into Go struct field {struct}.{path} of type {self.go_type}"


class UnmarshalError(K8sCourseError, ValueError):
    """Decoding failed. The message matches Go's."""


class TypeMismatchError(UnmarshalError):
    """Decoding failed because a value is of the wrong type."""

    def __init__(self, mismatch: Mismatch) -> None:
        super().__init__(str(mismatch))
        self.mismatch = mismatch


class DecodeErrorCollector:
    """The errors of one decoding: the first type error, and strict errors in document order."""

    __slots__ = ("_seen", "first", "strict")

    def __init__(self) -> None:
        self.first: Mismatch | str | None = None
        self.strict: list[str] = []
        self._seen: set[str] = set()

    def save(self, error: Mismatch | str) -> None:
        """Record *error* if it is the first one."""
        # Go continues after a type error and reports only the first.
        if self.first is None:
            self.first = error

    def unknown(self, place: JsonLocation, key: str) -> None:
        """Record an unknown struct field."""
        self._strict("unknown field", place, key)

    def duplicate(self, place: JsonLocation, key: str) -> None:
        """Record a duplicate key."""
        self._strict("duplicate field", place, key)

    def _strict(self, what: str, place: JsonLocation, key: str) -> None:
        # Report identical errors only once.
        text = f"{what} {go_quote(strict_path((place, None, key)))}"
        if len(self.strict) < MAX_STRICT_ERRORS and text not in self._seen:
            self._seen.add(text)
            self.strict.append(text)


def strict_path(place: JsonLocation) -> str:
    """Format a location with list indexes, as in 'spec.containers[0].bar'."""
    parts: list[str] = []
    while place is not None:
        place, _, key = place
        # An index needs no dot before it.
        parts.append(f"[{key}]" if isinstance(key, int) else f".{key}")
    return "".join(reversed(parts)).removeprefix(".")


def json_type_name(value: Any) -> str:
    """Return Go's name for the JSON type of *value*. Raises TypeError if it is not JSON data."""
    # Before the numbers: a bool is an int in Python.
    if isinstance(value, bool):
        return "bool"
    if isinstance(value, str):
        return "string"
    if isinstance(value, int | float):
        return "number"
    if isinstance(value, list | tuple):
        return "array"
    if isinstance(value, dict):
        return "object"
    raise TypeError(f"not JSON data: {type(value).__name__}")


def number_text(value: int | float) -> str:
    """Return a number's original literal, or format it as Go does (3.0 -> '3')."""
    return value.literal if isinstance(value, NumberLiteral) else go_json(value)

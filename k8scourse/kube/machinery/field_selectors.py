"""Field selectors: ``status.phase=Running,spec.nodeName!=n1``.

kubernetes: staging/src/k8s.io/apimachinery/pkg/fields/selector.go. Which fields a kind offers is the API server's
knowledge (see kinds/field_labels.py).
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, final

from k8scourse.kube.machinery.selector_syntax import SelectorError

# The longer operators first: alternatives are tried from the left.
_OPERATOR = re.compile("!=|==|=")


class FieldRequirement(NamedTuple):
    """One condition: the field equals (``=``) or does not equal (``!=``) the value."""

    field: str
    op: str
    value: str

    def __str__(self) -> str:
        return f"{self.field}{self.op}{escape_value(self.value)}"


@final
class FieldSelector:
    """An immutable conjunction of field requirements. `str()` returns the selector string."""

    __slots__ = ("requirements",)

    def __init__(self, requirements: Iterable[FieldRequirement] = ()) -> None:
        self.requirements = tuple(requirements)

    def matches(self, fields: Mapping[str, str]) -> bool:
        """Return whether all requirements match. An absent field is treated as ""."""
        return all((fields.get(field, "") == value) == (op == "=") for field, op, value in self.requirements)

    def empty(self) -> bool:
        """Return whether the selector has no requirements."""
        return not self.requirements

    def exact_value(self, field: str) -> str | None:
        """Return the value that *field* must have, None when the selector does not fix it."""
        # An exact metadata.name lets a list read a single object.
        return next((r.value for r in self.requirements if r.field == field and r.op == "="), None)

    def __str__(self) -> str:
        return ",".join(map(str, self.requirements))

    def __repr__(self) -> str:
        return f"FieldSelector({str(self)!r})"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, FieldSelector) and self.requirements == other.requirements

    def __hash__(self) -> int:
        return hash(self.requirements)


def parse_field_selector(text: str) -> FieldSelector:
    """Parse a field selector and sort its terms. Raises SelectorError.

    Commas, equals signs and backslashes of a value are escaped by a backslash.
    """
    # Sort so that equivalent selectors compare equal. Empty terms are ignored.
    return FieldSelector(_requirement(term, text) for term in sorted(_split_terms(text)) if term)


def escape_value(value: str) -> str:
    """Escape backslashes, commas, and equals signs in a selector value."""
    return value.replace("\\", "\\\\").replace(",", "\\,").replace("=", "\\=")


def _split_terms(text: str) -> Iterator[str]:
    start, escaped = 0, False
    for position, character in enumerate(text):
        if character == "," and not escaped:
            yield text[start:position]
            start = position + 1
        escaped = character == "\\" and not escaped
    yield text[start:]


def _requirement(term: str, text: str) -> FieldRequirement:
    # Split at the first operator. Any later ones belong to the value and must be escaped.
    match = _OPERATOR.search(term)
    if match is None:
        raise SelectorError(f"invalid selector: '{text}'; can't understand '{term}'")
    # Two equal signs mean the same as one and are printed as one.
    op = "!=" if match[0] == "!=" else "="
    return FieldRequirement(term[: match.start()], op, _unescape(term[match.end() :]))


def _unescape(value: str) -> str:
    result: list[str] = []
    characters = iter(value)
    for character in characters:
        if character in ",=":
            # Kubernetes prints the character's number here.
            raise SelectorError(f"invalid field selector: unescaped character in value: {ord(character)}")
        if character == "\\":
            character = next(characters, "")
            # Only special characters may be escaped.
            if character not in ("\\", ",", "="):
                raise SelectorError(f"invalid field selector: invalid escape sequence: \\{character}")
        result.append(character)
    return "".join(result)

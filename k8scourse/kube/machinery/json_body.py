"""Parse JSON while preserving what Go's decoder sees: duplicate keys and number literals."""

import json
import re
from collections.abc import Sequence
from typing import Any

# Maps Python's JSON syntax errors to Go's wording.
_GO_CONTEXTS = {
    "Extra data": "after top-level value",
    "Expecting property name enclosed in double quotes": "looking for beginning of object key string",
    "Expecting ':' delimiter": "after object key",
    "Expecting ',' delimiter": "after object key:value pair",
}


class NumberLiteral(float):
    """A JSON number with a fraction or exponent, together with its source text.

    `literal` appears in messages (`number 1.50`), and Go rejects 3.0 where an integer is expected.
    """

    __slots__ = ("literal",)
    literal: str

    def __new__(cls, literal: str) -> NumberLiteral:
        """The number that *literal* spells."""
        number = super().__new__(cls, literal)
        number.literal = literal
        return number


class RepeatedKeys(dict[str, Any]):
    """A JSON object in which a key occurs more than once; as a dict it holds the last value of each.

    pairs: all keys and values in document order.
    """

    __slots__ = ("pairs",)

    def __init__(self, pairs: Sequence[tuple[str, Any]]) -> None:
        super().__init__(pairs)
        self.pairs = tuple(pairs)


_ESCAPE = re.compile(r"(\\\\|\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w)|\\u[dD][89a-fA-F][0-9a-fA-F]{2}")
"""An escaped backslash or a pair of surrogates, which stay; or half a pair, which Go reads as U+FFFD."""


def parse_json(text: str) -> Any:
    """Parse JSON, using NumberLiteral for non-integers and RepeatedKeys for objects with duplicate keys.

    Raises json.JSONDecodeError for invalid JSON, including NaN and Infinity, and for excessive nesting.
    """
    # The parser of the standard library is far faster than one that we could write, hooks included.
    try:
        return _DECODER.decode(_ESCAPE.sub(lambda found: found[1] or r"\ufffd", text) if "\\u" in text else text)
    except RecursionError:
        raise json.JSONDecodeError("exceeded max depth", "", 0) from None


def encode_json(value: Any) -> str:
    """Encode *value* as the API server does: compact, in key order as given, with Go's escapes and a final newline."""
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    # These characters are rare, so replace() is faster than a regular expression.
    for char in _ESCAPED:
        text = text.replace(char, f"\\u{ord(char):04x}")
    return text + "\n"


_ESCAPED = "<>&\u2028\u2029"
"""Characters that encoding/json escapes. They can occur only inside strings."""


def go_error_message(error: json.JSONDecodeError) -> str:
    """Return the encoding/json message for a syntax error."""
    found = error.doc[error.pos : error.pos + 1]
    if not found:
        return "unexpected end of JSON input"
    context = _GO_CONTEXTS.get(error.msg, "looking for beginning of value")
    return f"invalid character '{found}' {context}"


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    result = dict(pairs)
    # Keep the pairs only if there are duplicate keys.
    return result if len(result) == len(pairs) else RepeatedKeys(pairs)


def _reject_constant(name: str) -> Any:
    # Python takes NaN and Infinity, JSON doesn't.
    raise json.JSONDecodeError(f"{name} is not JSON", name, 0)


_DECODER = json.JSONDecoder(object_pairs_hook=_object, parse_float=NumberLiteral, parse_constant=_reject_constant)

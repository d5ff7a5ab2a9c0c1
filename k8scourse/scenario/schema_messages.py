"""Readable messages for scenario schema validation errors."""

import json
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from k8scourse.scenario.diagnostics import one_of, suggest
from k8scourse.scenario.model import Path
from k8scourse.scenario.values import show

if TYPE_CHECKING:
    from jsonschema import ValidationError

_TYPES = {
    "string": "a string",
    "object": "a map",
    "array": "a list",
    "integer": "an integer",
    "number": "a number",
    "boolean": "true or false",
    "null": "null",
}

_PATTERNS = {
    "^-?(0s|": "a duration such as 90s, 5m or 1h30m",
    "^[A-Za-z0-9][A-Za-z0-9.-]*$": "letters, digits, dots and hyphens",
    "^[a-z][a-z-]*$": "lower-case letters and hyphens",
    "^[^=:]+": "KEY=VALUE:EFFECT with effect NoSchedule, PreferNoSchedule or NoExecute",
    "^[0-9]+:[0-9]+$": 'numbers as in "0:0"',
    "^[0-7]{4}$": 'four octal digits as in "0755"',
    r"^\d{4}-": "a date or time such as 2030-03-01 or 2030-03-01 23:59",
    r"^\d+(m|h|d|w)$": "a duration such as 15m, 12h, 3d or 1w",
}

_MISSING_MARK = " is missing; "


def is_missing(text: str) -> bool:
    """Return whether a message reports a missing key."""
    return _MISSING_MARK in text


def unknown_keys(error: ValidationError) -> list[str]:
    """Return the keys that the schema does not define."""
    known = _schema(error).get("properties", {})
    return [key for key in error.instance if key not in known] if isinstance(error.instance, dict) else []


def known_keys(error: ValidationError) -> list[str]:
    """Return the keys that the schema defines."""
    known = _schema(error).get("properties", {})
    return [key for key in error.instance if key in known] if isinstance(error.instance, dict) else []


def is_choice_of_keys(error: ValidationError) -> bool:
    """Return whether the alternatives differ only in a required key, as the comparisons of ``field`` do."""
    return all(branch.keys() == {"required"} for branch in _constraint(error))


def is_choice_of_types(error: ValidationError, branches: Mapping[int, list[ValidationError]]) -> bool:
    """Whether the value has a type that no alternative accepts."""
    return all(_rejects_type(error.instance, errors) for errors in branches.values())


def _rejects_type(instance: Any, errors: list[ValidationError]) -> bool:
    return any(error.validator == "type" and error.instance is instance and not error.path for error in errors)


def describe(error: ValidationError) -> Iterator[tuple[Path, bool, str]]:
    """Yield (path, whether the key itself is wrong, message) for a validation error."""
    path: Path = tuple(error.absolute_path)
    if error.validator == "additionalProperties":
        known = _schema(error).get("properties", {})
        for key in unknown_keys(error):
            yield (*path, key), True, f"unknown key; {suggest(key, known)}"
    elif error.validator == "required":
        key = missing_key(error)
        known = [name for name in _constraint(error) if name != key]
        also = f", along with {', '.join(known)}" if known else ""
        yield path, False, f'"{key}"{_MISSING_MARK}expected it here{also}'
    else:
        yield path, False, _value_message(error)


def missing_key(error: ValidationError) -> str:
    """Return the key that a "required" error refers to."""
    return next(key for key in _constraint(error) if error.message.startswith(f"'{key}'"))


def _value_message(error: ValidationError) -> str:
    rule, expected = str(error.validator), _constraint(error)
    value = error.instance
    if rule == "type":
        pattern = _schema(error).get("pattern")
        if expected == "string" and not pattern and isinstance(value, bool | int | float):
            return f"is {_type_of(value)}; expected a quoted string"
        return f"is {_type_of(value)}; expected {_pattern(pattern) if pattern else _types(expected)}"
    if rule in ("oneOf", "anyOf"):
        return _choice_message(error)
    if rule == "enum":
        words = [item if isinstance(item, str) else show(item) for item in expected]
        return f"{_quote(value)} is not known here; {suggest(value if isinstance(value, str) else show(value), words)}"
    if rule == "pattern":
        return f"{_quote(value)} is invalid; expected {_pattern(str(expected))}"
    if rule == "format":
        return f'{_quote(value)} is not a timestamp; expected one such as "2026-01-01T00:00:00Z"'
    if rule in ("minProperties", "maxProperties"):
        return _size_message(error)
    return _bounds_message(rule, expected, value)


def _choice_message(error: ValidationError) -> str:
    if is_choice_of_keys(error):
        names = [name for branch in _constraint(error) for name in branch["required"]]
        given = [name for name in names if name in error.instance]
        if given:
            return f"has {' and '.join(given)}; expected exactly one of {', '.join(names)}"
        return f"a comparison{_MISSING_MARK}expected {one_of(names)}"
    if error.context:
        expected = [_constraint(inner) for inner in error.context if inner.validator == "type" and not inner.path]
        return f"is {_type_of(error.instance)}; expected {_types(expected)}"
    return f"{show(error.instance, 80)} is ambiguous; expected the keys of one form only"


def _size_message(error: ValidationError) -> str:
    keys: list[str] = [*error.instance] if isinstance(error.instance, dict) else []
    known = list(_schema(error).get("properties", {}))
    if not keys:
        return f"is an empty map; expected {one_of(known)}" if known else "is an empty map; expected a key"
    count = "one" if _constraint(error) == 1 else _constraint(error)
    return f"has {len(keys)} keys ({', '.join(keys)}); expected exactly {count}"


def _bounds_message(rule: str, expected: Any, value: Any) -> str:
    if rule == "minimum":
        return f"{show(value)} is too small; expected at least {show(expected)}"
    if rule == "maximum":
        return f"{show(value)} is too large; expected at most {show(expected)}"
    if rule == "minItems":
        return f"has {len(value)} elements; expected at least {expected}"
    if rule == "maxItems":
        return f"has {len(value)} elements; expected at most {expected}"
    if rule == "uniqueItems":
        return f"{show(value, 80)} contains duplicates; expected unique elements"
    return f"{show(value, 80)} is invalid; expected {rule} {show(expected, 80)}"


def _constraint(error: ValidationError) -> Any:
    """Return the value of the schema keyword that failed."""
    return error.validator_value


def _schema(error: ValidationError) -> Mapping[str, Any]:
    return error.schema if isinstance(error.schema, dict) else {}


def _pattern(pattern: str) -> str:
    return next(
        (words for start, words in _PATTERNS.items() if pattern.startswith(start)), f"a string matching {pattern}"
    )


def _types(expected: Any) -> str:
    flat: list[str] = []
    for item in expected if isinstance(expected, list) else [expected]:
        flat.extend(item if isinstance(item, list) else [item])
    return " or ".join(dict.fromkeys(_TYPES[name] for name in flat))


def _type_of(value: Any) -> str:
    if value is None:
        return "empty (null)"
    if isinstance(value, bool):
        return f"{show(value)}, a boolean"
    if isinstance(value, dict):
        return "a map"
    if isinstance(value, list):
        return "a list"
    return f"{'the string' if isinstance(value, str) else 'the number'} {_quote(value)}"


def _quote(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False) if isinstance(value, str) and len(value) < 80 else show(value, 80)

"""Validates a document against the scenario schema (data/scenario.schema.json).

For oneOf and anyOf, jsonschema reports errors from every branch. This module picks the branch that the author most
likely intended, so that one mistake produces one error.
"""

import json
from collections.abc import Iterator
from functools import cache
from importlib import resources
from typing import TYPE_CHECKING, Any

from k8scourse.errors import K8sCourseError
from k8scourse.host.installation import install_hint
from k8scourse.kube.addons.addon import names as addon_names
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.scenario import schema_messages
from k8scourse.scenario.diagnostics import Violation, closest_match
from k8scourse.scenario.model import Path

if TYPE_CHECKING:
    from jsonschema import Draft202012Validator, ValidationError


class MissingJsonschemaError(K8sCourseError, ImportError):
    """Raised if the jsonschema package is not installed."""


@cache
def schema() -> dict[str, Any]:
    """Return the scenario JSON Schema (draft 2020-12), with all addon names allowed in ``needs``."""
    text = resources.files("k8scourse.scenario").joinpath("data/scenario.schema.json").read_text("utf-8")
    rules = json.loads(text)
    parts = rules["$defs"]["scenario"]["properties"]["needs"]["items"]
    parts["enum"] = sorted({*parts["enum"], *addon_names()})
    return rules


@cache
def _validator() -> Draft202012Validator:
    return validator(schema())


def validator(rules: dict[str, Any]) -> Draft202012Validator:
    """Return a validator for *rules*, a JSON Schema that may reference scenario.schema.json."""
    try:
        from jsonschema import Draft202012Validator, FormatChecker
        from referencing import Registry, Resource
    except ImportError as error:
        raise MissingJsonschemaError(
            f"reading scenarios needs the package jsonschema; {install_hint('grading')}"
        ) from error
    formats = FormatChecker(formats=())
    formats.checks("date-time", raises=ValueError)(_is_timestamp)
    grammar = Resource[Any].from_contents(schema())
    registry: Registry[Any] = Registry[Any]().with_resource("scenario.schema.json", grammar)
    return Draft202012Validator(rules, format_checker=formats, registry=registry)


def _is_timestamp(value: object) -> bool:
    if isinstance(value, str):
        parse_time(value)
    return True


def violations(document: Any, schema_validator: Draft202012Validator | None = None) -> list[Violation]:
    """Return the schema violations in *document*, in document order.

    Pass *schema_validator* to use a different schema (see `validator`).
    """
    found: dict[tuple[Path, bool, str], Violation] = {}
    for error in (schema_validator or _validator()).iter_errors(document):
        for leaf in _best_branch_errors(error):
            for path, at_key, text in schema_messages.describe(leaf):
                found.setdefault((path, at_key, text), Violation(path, at_key, text))
    return _drop_secondary_errors(list(found.values()))


def _best_branch_errors(error: ValidationError) -> Iterator[ValidationError]:
    """Yield the errors of the most likely branch, or *error* itself if the rule has no alternatives."""
    if error.validator not in ("oneOf", "anyOf") or not error.context:
        yield error
        return
    branches: dict[int, list[ValidationError]] = {}
    for inner in error.context:
        branches.setdefault(int(inner.schema_path[0]), []).append(inner)
    if schema_messages.is_choice_of_keys(error) or schema_messages.is_choice_of_types(error, branches):
        yield error
        return
    best = min(branches.values(), key=lambda errors: _distance(error, errors))
    for inner in best:
        yield from _best_branch_errors(inner)


def _distance(parent: ValidationError, errors: list[ValidationError]) -> tuple[int, int, int, int]:
    """Rank a branch by type mismatches, then missing or unknown keys, then known keys, then total errors."""
    depth = len(parent.absolute_path)
    own = [error for error in errors if len(error.absolute_path) == depth]
    wrong_type = sum(1 for error in own if error.validator in ("type", "enum"))
    unknown = [
        key for error in own if error.validator == "additionalProperties" for key in schema_messages.unknown_keys(error)
    ]
    missing = [schema_messages.missing_key(error) for error in own if error.validator == "required"]
    misspelled = sum(1 for key in unknown if closest_match(key, missing))
    wrong_value = sum(1 for error in errors if error.validator == "enum" and len(error.absolute_path) == depth + 1)
    known = max((len(schema_messages.known_keys(error)) for error in own), default=0)
    return (wrong_type, len(unknown) + len(missing) - misspelled + wrong_value, -known, len(errors))


def _drop_secondary_errors(found: list[Violation]) -> list[Violation]:
    """Drop "missing key" errors caused by a misspelled key that is already reported."""
    misspelled = {item.path[:-1] for item in found if item.at_key and "did you mean" in item.text}
    return [
        item
        for item in found
        if item.at_key or item.path not in misspelled or not schema_messages.is_missing(item.text)
    ]

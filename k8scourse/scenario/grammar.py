"""Validates a document against the JSON Schema of scenario files, which is derived from the keywords.

For oneOf and anyOf, jsonschema reports errors from every branch. This module picks the branch that the author most
likely intended, so that one mistake produces one error.
"""

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from k8scourse.errors import K8sCourseError
from k8scourse.host.installation import REINSTALL
from k8scourse.kube.addons.addon import names as addon_names
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.scenario import schema_messages
from k8scourse.scenario.cluster_schema import CLUSTER
from k8scourse.scenario.diagnostics import Violation, closest_match
from k8scourse.scenario.keywords import Keyword
from k8scourse.scenario.model import Path
from k8scourse.scenario.schemas import (
    DURATION,
    FLAG,
    OBJECT,
    TEXT,
    Schema,
    choice,
    either,
    fields,
    list_of,
    mapping_of,
    matching,
    one_field_of,
)

if TYPE_CHECKING:
    from jsonschema import Draft202012Validator, ValidationError


class MissingJsonschemaError(K8sCourseError, ImportError):
    """Raised if the jsonschema package is not installed."""


def schema() -> dict[str, Any]:
    """Return the JSON Schema (draft 2020-12) of a scenario file, with the keywords that have been declared."""
    from k8scourse.scenario.vocabulary import KEYWORDS  # Listing tasks needs no keyword.

    keywords = {word: record for word, record in KEYWORDS.items() if not record.is_declared_in("k8scourse.checking")}
    expectations = list_of({"$ref": "#/$defs/expectation"}, minItems=1)
    scenario = fields(
        "id area source expect",
        "note",
        id=matching("^[A-Za-z0-9][A-Za-z0-9.-]*$"),
        area=matching("^[a-z][a-z-]*$"),
        tier=choice("core", "extra"),
        checked=FLAG,
        needs=list_of(choice(*sorted(addon_names())), uniqueItems=True),
        use=list_of(TEXT, uniqueItems=True),
        cluster={"$ref": "#/$defs/cluster"},
        given=list_of(OBJECT),
        do=list_of({"$ref": "#/$defs/action"}),
        expect=expectations,
    )
    scenarios = list_of({"$ref": "#/$defs/scenario"}, minItems=1)
    fixtures = mapping_of(fields(cluster={"$ref": "#/$defs/cluster"}, given=list_of(OBJECT)))
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "$id": "scenario.schema.json",
        "description": "A list of scenarios, or a mapping with named fixtures and a list of scenarios",
        **either(scenarios, fields("scenarios", fixtures=fixtures, scenarios=scenarios)),
        "$defs": {
            "scenario": scenario,
            "cluster": CLUSTER,
            "object": OBJECT,
            "duration": DURATION,
            **step_schemas(keywords, check=expectations),
        },
    }


def step_schemas(keywords: Mapping[str, Keyword], **other_actions: Schema) -> dict[str, Schema]:
    """Return the schemas "action" and "expectation", for an entry of `do` and of `expect`."""
    actions, expectations = {}, {}
    for word, record in keywords.items():
        schemas = actions if record.is_action else expectations
        schemas[word] = {**record.schema, "description": record.meaning}
    return {"action": one_field_of(**actions, **other_actions), "expectation": one_field_of(**expectations)}


def validator(rules: Schema) -> Draft202012Validator:
    """Return a validator for *rules*, a JSON Schema that may reference scenario.schema.json."""
    try:
        from jsonschema import Draft202012Validator, FormatChecker
        from referencing import Registry, Resource
    except ImportError as error:
        raise MissingJsonschemaError(f"reading scenarios needs the package jsonschema; {REINSTALL}") from error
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
    for error in (schema_validator or validator(schema())).iter_errors(document):
        for leaf in _best_branch_errors(error):
            for path, at_key, text in schema_messages.describe(leaf):
                found.setdefault((path, at_key, text), Violation(path, at_key, text))
    return _drop_secondary_errors(list(found.values()))


def _best_branch_errors(error: ValidationError) -> Iterator[ValidationError]:
    """Yield the errors of the most likely branch, or *error* itself if the rule has no alternatives."""
    is_choice = error.validator in ("oneOf", "anyOf")
    if is_choice and schema_messages.is_choice_of_keys(error) and not isinstance(error.instance, dict):
        return  # Another rule says that a mapping is expected.
    if not is_choice or not error.context:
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

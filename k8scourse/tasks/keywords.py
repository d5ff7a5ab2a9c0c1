"""The goal language: one record for each keyword that authors are offered.

The modules in `checking/keywords` declare them. The task schema and docs/keywords.md are derived from the
records, and Check asks a record what it may say. The other words of scenarios are for conformance tests.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from inspect import getdoc
from typing import Any, TypedDict, TypeVar, Unpack

from k8scourse.scenario import failure_reasons, keywords

Schema = Mapping[str, Any]
Handler = TypeVar("Handler", bound=Callable[..., Any])

TEXT: Schema = {"type": "string"}
FLAG: Schema = {"type": "boolean"}
NUMBER: Schema = {"type": "number"}
COUNT: Schema = {"type": "integer", "minimum": 0}
POSITIVE: Schema = {"type": "integer", "minimum": 1}
MAPPING: Schema = {"type": "object"}
TEXTS: Schema = {"type": "array", "items": TEXT, "minItems": 1}
LABELS: Schema = {"type": "object", "additionalProperties": TEXT}


class Properties(TypedDict, total=False):
    """What a declaration may set. `Keyword` explains each entry."""

    words: Callable[[Any], str | None]
    reasons: Mapping[str, str | list[str]]
    is_symptom: bool
    is_about_settings: bool | Callable[[Any], bool]
    is_momentary: bool
    depends_on: tuple[str, ...]
    visits_shop: bool
    is_page: bool | Callable[[Any], bool]
    counts_requests: bool
    is_load: bool
    is_customer: bool


@dataclass(frozen=True)
class Keyword:
    """An action or an expectation of goals. Each default is the cautious choice.

    Attributes:
        schema: The JSON Schema of its argument.
        example: An argument in YAML, for the reference. Without one, the reference does not describe the keyword.
        meaning: What it does or tests. This is the docstring of its handler.
        words: Returns a clause with what an argument expects, or None if that has no plain words.
        reasons: The words for each code of `failure_reason` that its handler gives.
        is_symptom: What it finds is never a planted fault itself, so a diagnosis may show it.
        is_about_settings: Its result is the same whatever a container does. This may depend on the argument.
        is_momentary: It looks only at the end of a test, so a wait that is over by then does not explain it.
        depends_on: The kinds that decide its result, although it names no such object.
        visits_shop: It depends on all workloads and Services of the shop.
        is_page: It expects that visitors get a working page. This may depend on the argument.
        counts_requests: It looks at the visitors' past requests, which are not traced otherwise.
        is_load: Autoscalers react to this action, so an answer must pass with each of their timings.
        is_customer: This action only sends visitors or orders, so goals that begin with it can share its result.
    """

    schema: Schema = field(default_factory=dict)
    is_action: bool = False
    example: str = ""
    meaning: str = ""
    words: Callable[[Any], str | None] = lambda _: None
    reasons: Mapping[str, str | list[str]] = field(default_factory=dict)
    is_symptom: bool = False
    is_about_settings: bool | Callable[[Any], bool] = False
    is_momentary: bool = False
    depends_on: tuple[str, ...] = ()
    visits_shop: bool = False
    is_page: bool | Callable[[Any], bool] = False
    counts_requests: bool = False
    is_load: bool = False
    is_customer: bool = False


KEYWORDS: dict[str, Keyword] = {}
_WITHOUT_RECORD = Keyword()


def keyword(word: str) -> Keyword:
    """Return the record of a word, or one with the defaults."""
    return KEYWORDS.get(word, _WITHOUT_RECORD)


def keyword_of(step: Mapping[str, Any]) -> Keyword:
    """Return the record for an entry of `do` or `expect`."""
    return keyword(next(iter(step), ""))


def applies(value: bool | Callable[[Any], bool], step: Mapping[str, Any]) -> bool:
    """Return the value that a property has for the argument of an entry of `do` or `expect`."""
    return value(*step.values()) if callable(value) else value


def expectation(
    name: str, example: str, schema: Schema, **properties: Unpack[Properties]
) -> Callable[[Handler], Handler]:
    """Declare an expectation whose handler is the decorated function. `Keyword` describes the arguments."""

    def declare(handler: Handler) -> Handler:
        _add(name, Keyword(schema, False, example, getdoc(handler) or "", **properties))
        keywords.expectation(name)(handler)
        return handler

    return declare


def action(
    name: str, example: str, schema: Schema, *, has_response: bool = False, **properties: Unpack[Properties]
) -> Callable[[Handler], Handler]:
    """Declare an action whose handler is the decorated function. With *has_response*, it can fail."""

    def declare(handler: Handler) -> Handler:
        _add(name, Keyword(schema, True, example, getdoc(handler) or "", **properties))
        keywords.action(name, has_response=has_response)(handler)
        return handler

    return declare


def borrow(names: str, **properties: Unpack[Properties]) -> None:
    """Offer some words of scenarios, separated by spaces, with the schemas and the handlers that they have there."""
    for name in names.split():
        is_action = name not in keywords.EXPECTATIONS
        _add(name, Keyword(scenario_schema(name, is_action=is_action), is_action, **properties))


def scenario_schema(name: str, *, is_action: bool) -> Schema:
    """Return a reference to the schema that a word has in scenarios."""
    return {"$ref": f"scenario.schema.json#/$defs/{'action' if is_action else 'expectation'}/properties/{name}"}


def _add(name: str, record: Keyword) -> None:
    if name in KEYWORDS:
        raise ValueError(f"the keyword {name} is declared twice")
    KEYWORDS[name] = record
    failure_reasons.DECLARED.update(record.reasons)


def fields(required: str = "", optional: str = "", /, **schemas: Schema) -> dict[str, Any]:
    """Return the schema of a mapping. Names are separated by spaces, and a field without a schema is a text."""
    properties = {**dict.fromkeys(f"{required} {optional}".split(), TEXT), **schemas}
    return {"type": "object", "properties": properties, "additionalProperties": False, "required": required.split()}


def list_of(item: Schema) -> Schema:
    """Return the schema of a list, which may be empty."""
    return {"type": "array", "items": item}


def choice(*values: str) -> Schema:
    """Return the schema of one of some texts."""
    return {"enum": list(values)}


def matching(pattern: str) -> Schema:
    """Return the schema of a text that matches a regular expression."""
    return {**TEXT, "pattern": pattern}

"""The parts from which the JSON Schema of a keyword's argument is written."""

from collections.abc import Mapping
from typing import Any

Schema = Mapping[str, Any]


def fields(required: str = "", optional: str = "", /, **schemas: Schema) -> dict[str, Any]:
    """Return the schema of a mapping. Names are separated by spaces, and a field without a schema is a text."""
    properties = {**dict.fromkeys(f"{required} {optional}".split(), TEXT), **schemas}
    return {"type": "object", "properties": properties, "additionalProperties": False, "required": required.split()}


def each(names: str, schema: Schema) -> dict[str, Schema]:
    """Return one schema for several fields, whose names are separated by spaces and may be words of Python."""
    return dict.fromkeys(names.split(), schema)


def one_field_of(**schemas: Schema) -> dict[str, Any]:
    """Return the schema of a mapping that has exactly one of these fields."""
    return {**fields(**schemas), "minProperties": 1, "maxProperties": 1}


def list_of(item: Schema, **limits: Any) -> Schema:
    """Return the schema of a list. It may be empty, unless *limits* has `minItems`."""
    return {"type": "array", "items": item, **limits}


def mapping_of(value: Schema) -> Schema:
    """Return the schema of a mapping with any keys."""
    return {"type": "object", "additionalProperties": value}


def choice(*values: str) -> Schema:
    """Return the schema of one of some texts."""
    return {"enum": list(values)}


def either(*forms: Schema) -> Schema:
    """Return the schema of a value that has exactly one of several forms."""
    return {"oneOf": list(forms)}


def of_type(*names: str) -> Schema:
    """Return the schema of any value of these JSON types."""
    return {"type": list(names)}


def matching(pattern: str) -> Schema:
    """Return the schema of a text that matches a regular expression."""
    return {**TEXT, "pattern": pattern}


ANYTHING: Schema = {}
TEXT: Schema = {"type": "string"}
FLAG: Schema = {"type": "boolean"}
TRUE: Schema = {"enum": [True]}
NUMBER: Schema = {"type": "number"}
INTEGER: Schema = {"type": "integer"}
COUNT: Schema = {"type": "integer", "minimum": 0}
POSITIVE: Schema = {"type": "integer", "minimum": 1}
MAPPING: Schema = {"type": "object"}
TEXT_LIST = list_of(TEXT)
TEXTS = list_of(TEXT, minItems=1)
TEXT_OR_TEXTS = either(TEXT, TEXTS)
INTEGER_LIST = list_of(INTEGER)
LABELS = mapping_of(TEXT)
QUANTITY = of_type("number", "string")
DURATION = matching("^-?(0s|[0-9]+h([0-9]+m)?([0-9]+s)?|[0-9]+m([0-9]+s)?|[0-9]+s)$")
CONDITION_STATUS = choice("True", "False", "Unknown")
OBJECT: Schema = {
    "description": "A Kubernetes object. The API server validates its fields",
    "type": "object",
    "properties": {"apiVersion": TEXT, "kind": TEXT, "metadata": MAPPING},
    "required": ["kind"],
}

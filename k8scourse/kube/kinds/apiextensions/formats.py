"""Warnings for unrecognized formats in CRD schemas.

Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/validation/formats.go
"""

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object

_NUMERIC_FORMATS = {"integer": ("int32", "int64"), "number": ("float", "double")}
# Dashes are ignored, so date-time equals datetime.
_STRING_FORMATS = frozenset(
    [
        "bsonobjectid",
        "uri",
        "email",
        "hostname",
        "ipv4",
        "ipv6",
        "cidr",
        "mac",
        "uuid",
        "uuid3",
        "uuid4",
        "uuid5",
        "isbn",
        "isbn10",
        "isbn13",
        "creditcard",
        "ssn",
        "hexcolor",
        "rgbcolor",
        "byte",
        "password",
        "date",
        "duration",
        "datetime",
        "k8sshortname",
        "k8slongname",
    ]
)


def format_warnings(definition: Object) -> list[str]:
    """Return warnings for the unrecognized formats in a new CRD."""
    return [f"unrecognized format {go_quote(name)}" for name in _unknown_formats(definition)]


def new_format_warnings(new: Object, old: Object) -> list[str]:
    """Return warnings for the unrecognized formats that an update introduces."""
    known = {*_unknown_formats(old)}
    return [f"unrecognized format {go_quote(name)}" for name in _unknown_formats(new) if name not in known]


def _unknown_formats(definition: Object) -> Iterator[str]:
    for version in definition["spec"].get("versions") or ():
        yield from _unknown_schema_formats((version.get("schema") or {}).get("openAPIV3Schema") or {})


def _unknown_schema_formats(schema: Mapping[str, Any]) -> Iterator[str]:
    name, kind = schema.get("format") or "", schema.get("type") or "string"
    allowed = name.replace("-", "") in _STRING_FORMATS if kind == "string" else name in _NUMERIC_FORMATS.get(kind, ())
    if name and not allowed:
        yield name
    for inner in (schema.get("properties") or {}).values():
        yield from _unknown_schema_formats(inner)
    for place in ("additionalProperties", "items"):
        if isinstance(schema.get(place), Mapping):
            yield from _unknown_schema_formats(schema[place])

"""Adapts the OpenAPI schema of a custom resource to the interface that completion and field help use."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.kube.kinds.schemas import FieldSchema, Schemas

Definitions = Iterable[Mapping[str, Any]]
"""CustomResourceDefinition objects."""


@dataclass(frozen=True, slots=True)
class CustomType:
    """An object in a custom resource. The counterpart of `TypeSchema`."""

    fields: Mapping[str, CustomField | FieldSchema]


@dataclass(frozen=True, slots=True)
class CustomField:
    """A field of a custom resource. The counterpart of `FieldSchema`."""

    name: str
    type: str
    item_type: str | None
    required: bool
    enum: tuple[str, ...]
    description: str
    ref: CustomType | None


def find_custom_kind(definitions: Definitions, api_version: str, kind: str) -> CustomType | None:
    """Return the type of a custom resource, or None if none of the *definitions* declares it."""
    for spec in (definition["spec"] for definition in definitions):
        for version in spec["versions"]:
            if (f"{spec['group']}/{version['name']}", spec["names"]["kind"]) == (api_version, kind):
                # A definition does not describe the fields that all objects have.
                builtin = Schemas().for_kind("v1", "ConfigMap").fields
                common = {name: builtin[name] for name in ("apiVersion", "kind", "metadata")}
                return CustomType({**_fields(version["schema"]["openAPIV3Schema"]), **common})
    return None


def _fields(schema: Mapping[str, Any]) -> dict[str, CustomField]:
    fields = {}
    for name, field in schema.get("properties", {}).items():
        items = field.get("items", {})
        children = _fields(items or field)
        fields[name] = CustomField(
            name=name,
            type="map" if field.get("additionalProperties") else field.get("type", "any"),
            item_type=items.get("type"),
            required=name in schema.get("required", ()),
            enum=tuple(map(str, field.get("enum", ()))),
            description=field.get("description", ""),
            ref=CustomType(children) if children else None,
        )
    return fields

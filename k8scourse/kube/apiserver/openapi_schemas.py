"""Generates OpenAPI v3 schemas for API types: properties, references, list types, and any installed descriptions.

Source: api/openapi-spec/v3 and apiextensions-apiserver/pkg/controller/openapi/builder (custom resources). Defaults that
Kubernetes notes beside single fields (`+default`) are not part of it.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from k8scourse.kube.kinds.enums import enum_values
from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kinds.schemas import DescriptionsMissingError, FieldSchema, TypeSchema, descriptions, type_schema
from k8scourse.kube.machinery.objects import Object

GVK = "x-kubernetes-group-version-kind"
REFERENCE = "#/components/schemas/"
OBJECT_META = "meta/v1.ObjectMeta"
STATUS = "meta/v1.Status"

# Groups whose Go package is outside k8s.io/api.
_PREFIXES = {
    "meta": "io.k8s.apimachinery.pkg.apis.",
    "apiextensions": "io.k8s.apiextensions-apiserver.pkg.apis.",
    "apiregistration": "io.k8s.kube-aggregator.pkg.apis.",
}
_SCALARS: Mapping[str, Object] = {
    "string": {"type": "string"},
    "bool": {"type": "boolean"},
    "int32": {"type": "integer", "format": "int32"},
    "int64": {"type": "integer", "format": "int64"},
    "float64": {"type": "number", "format": "double"},
    "bytes": {"type": "string", "format": "byte"},
    "interface": {},
}
# Fields without omitempty are always serialized, so their zero value is the documented default.
_ZEROS = {"string": "", "bool": False, "int32": 0, "int64": 0}
# Non-struct types that have their own schema, keyed by Go type.
_LEAVES: Mapping[str, tuple[str, Object]] = {
    "v1.Time": (_PREFIXES["meta"] + "meta.v1.Time", {"type": "string", "format": "date-time"}),
    "v1.MicroTime": (_PREFIXES["meta"] + "meta.v1.MicroTime", {"type": "string", "format": "date-time"}),
    "v1.FieldsV1": (_PREFIXES["meta"] + "meta.v1.FieldsV1", {"type": "object"}),
    "resource.Quantity": (
        "io.k8s.apimachinery.pkg.api.resource.Quantity",
        {"oneOf": [{"type": "string"}, {"type": "number"}]},
    ),
    "intstr.IntOrString": (
        "io.k8s.apimachinery.pkg.util.intstr.IntOrString",
        {"format": "int-or-string", "oneOf": [{"type": "integer"}, {"type": "string"}]},
    ),
    "runtime.RawExtension": ("io.k8s.apimachinery.pkg.runtime.RawExtension", {"type": "object"}),
    **{
        f"v1.{name}": (f"{_PREFIXES['apiextensions']}apiextensions.v1.{name}", {})
        for name in ("JSON", "JSONSchemaPropsOrArray", "JSONSchemaPropsOrBool", "JSONSchemaPropsOrStringArray")
    },
}
# Maps FieldSchema attributes to OpenAPI extensions.
_EXTENSIONS = {
    "list_type": "x-kubernetes-list-type",
    "list_map_keys": "x-kubernetes-list-map-keys",
    "merge_key": "x-kubernetes-patch-merge-key",
}


def definition_name(type_name: str) -> str:
    """Return a type's OpenAPI name: core/v1.Pod -> io.k8s.api.core.v1.Pod."""
    group, _, rest = type_name.partition("/")
    return f"{_PREFIXES.get(group, 'io.k8s.api.')}{group}.{rest}"


def reference(type_name: str) -> Object:
    """Return a $ref to a type's schema."""
    return {"$ref": REFERENCE + definition_name(type_name)}


def definitions(type_names: Iterable[str]) -> dict[str, Object]:
    """Return the schemas of the given types and all types they reference, keyed by OpenAPI name."""
    found: dict[str, Object] = {}
    atomic: set[str] = set()
    waiting = list(type_names)
    # Use a worklist, because types such as JSONSchemaProps are recursive.
    while waiting:
        name = waiting.pop()
        if definition_name(name) in found:
            continue
        schema = type_schema(name)
        found[definition_name(name)] = _struct_schema(schema)
        for field in schema.fields.values():
            leaf = field.go.leaf
            if leaf.struct is not None:
                waiting.append(leaf.struct)
                # The map type is declared on the field here, but on the struct in OpenAPI.
                if field.map_type == "atomic":
                    atomic.add(definition_name(leaf.struct))
            elif leaf.text in _LEAVES:
                leaf_name, definition = _LEAVES[leaf.text]
                found[leaf_name] = {**_description_entry(_leaf_description(leaf_name)), **definition}
    for name in atomic:
        found[name]["x-kubernetes-map-type"] = "atomic"
    return found


def custom_definition(resource: ResourceInfo, schema: Mapping[str, Any]) -> Object:
    """Return a custom resource's schema with apiVersion, kind, and metadata added."""
    kind = {GVK: [{"group": resource.group, "version": resource.version, "kind": resource.kind}]}
    if not schema:
        # Without a schema, any object is valid.
        return {"type": "object", **kind}
    meta = _struct_schema(type_schema(STATUS))["properties"]
    metadata = type_schema("core/v1.Pod").fields["metadata"]
    own = {
        "apiVersion": meta["apiVersion"],
        "kind": meta["kind"],
        "metadata": {**_description_entry(_field_description(metadata)), "allOf": [reference(OBJECT_META)]},
    }
    # The standard fields override those in the CRD.
    return {**schema, "properties": {**(schema.get("properties") or {}), **own}, **kind}


def _struct_schema(schema: TypeSchema) -> Object:
    found: Object = {**_description_entry(_type_description(schema.name)), "type": "object"}
    if schema.fields:
        found["properties"] = {name: _property(field) for name, field in sorted(schema.fields.items())}
    required = [name for name, field in schema.fields.items() if field.required]
    if required:
        found["required"] = required
    return found


def _property(field: FieldSchema) -> Object:
    go, found = field.go, _value_schema(field.go)
    extras = {**_description_entry(_field_description(field)), **_default(field)}
    for attribute, key in _EXTENSIONS.items():
        value = getattr(field, attribute)
        if value:
            extras[key] = list(value) if isinstance(value, tuple) else value
    if field.strategies:
        extras["x-kubernetes-patch-strategy"] = ",".join(field.strategies)
    if go.kind == "map" and field.map_type:
        extras["x-kubernetes-map-type"] = field.map_type
    words = enum_values(field) if go.kind == "string" else []
    if words:
        extras["enum"] = words
    # A $ref cannot have sibling keys.
    return {**extras, "allOf": [found]} if extras and "$ref" in found else {**extras, **found}


def _default(field: FieldSchema) -> Object:
    """Return the zero value as the default if the field is always serialized."""
    go = field.go
    if go.pointer:
        return {}
    # A pointer can be absent, so it has no default.
    if go.kind == "struct":
        return {"default": {}}
    return {"default": _ZEROS[go.kind]} if go.kind in _ZEROS and not field.omitempty else {}


def _value_schema(go: GoType) -> Object:
    """Return the schema for a Go type."""
    if go.struct is not None:
        return reference(go.struct)
    if go.kind == "slice" and go.elem is not None:
        return {"type": "array", "items": _value_schema(go.elem)}
    if go.kind == "map" and go.elem is not None:
        return {"type": "object", "additionalProperties": _value_schema(go.elem)}
    if go.text in _LEAVES:
        return {"$ref": REFERENCE + _LEAVES[go.text][0]}
    return dict(_SCALARS.get(go.kind, {}))


def _description_entry(text: str) -> Object:
    return {"description": text} if text else {}


def _type_description(name: str) -> str:
    try:
        # Descriptions are large and may not be installed; the structure is complete without them.
        return descriptions().get(name, ("", {}))[0]
    except DescriptionsMissingError:
        return ""


def _leaf_description(definition: str) -> str:
    package, version, name = definition.split(".")[-3:]
    return _type_description(f"{package}/{version}.{name}")


def _field_description(field: FieldSchema) -> str:
    try:
        return field.description
    except DescriptionsMissingError, KeyError:
        return ""

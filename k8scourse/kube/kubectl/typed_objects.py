"""Orders fields as Go structs do, for commands that generate an object.

Objects read from files or returned by `get` are maps in kubectl, so their keys are sorted instead.

Source: encoding/json on the structs of staging/src/k8s.io/api.
"""

from typing import Any

from k8scourse.kube.kinds.schemas import FieldSchema, Schemas, TypeSchema
from k8scourse.kube.machinery.go_format import Struct
from k8scourse.kube.machinery.objects import Object


def in_struct_order(obj: Object, schemas: Schemas) -> dict[str, Any]:
    """Return *obj* with its fields in Go struct order, or in their existing order if it has no Go type."""
    schema = schemas.find_kind(obj.get("apiVersion", ""), obj.get("kind", ""))
    return dict(obj) if schema is None else _struct(obj, schema)


def _struct(value: Object, schema: TypeSchema) -> Struct:
    names = [name for name in schema.fields if name in value]
    # Unknown fields go at the end.
    names += [name for name in value if name not in schema.fields]
    return Struct((name, _value(value[name], schema.fields.get(name))) for name in names)


def _value(value: Any, field: FieldSchema | None) -> Any:
    if field is None or field.ref is None:
        return value
    if isinstance(value, list):
        return [_struct(item, field.ref) if isinstance(item, dict) else item for item in value]
    if not isinstance(value, dict):
        return value
    # Map keys are sorted during serialization.
    if field.type == "map":
        return {key: _struct(item, field.ref) if isinstance(item, dict) else item for key, item in value.items()}
    return _struct(value, field.ref)

"""Builders for the CustomResourceDefinitions of addons, so that each schema is written once and reused."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.kube.kinds.go_type import GoType
from k8scourse.kube.kinds.schemas import FieldSchema, type_schema
from k8scourse.kube.machinery.objects import Object


def describe(schema: Object, description: str) -> Object:
    """Return *schema* with the text that `kubectl explain` shows for it."""
    return {**schema, "description": description} if description else schema


def string(description: str = "", **constraints: Any) -> Object:
    """Return a string schema; *constraints* are OpenAPI keywords such as `enum`."""
    return describe({"type": "string", **constraints}, description)


def integer(description: str = "", **constraints: Any) -> Object:
    """Return an integer schema, 32 bits wide unless *constraints* sets `format`."""
    return describe({"type": "integer", "format": "int32", **constraints}, description)


def boolean(description: str = "") -> Object:
    """Return a boolean schema."""
    return describe({"type": "boolean"}, description)


def array(items: Object, description: str = "", **constraints: Any) -> Object:
    """Return the schema of a list of *items*."""
    return describe({"type": "array", "items": items, **constraints}, description)


def mapping(values: Object, description: str = "") -> Object:
    """Return the schema of a map from arbitrary keys to *values*."""
    return describe({"type": "object", "additionalProperties": values}, description)


def struct(description: str = "", required: Sequence[str] = (), /, **fields: Object) -> Object:
    """Return the schema of an object with *fields*, of which those in *required* must be set."""
    schema: Object = {"type": "object", "properties": fields}
    if required:
        schema["required"] = sorted(required)
    return describe(schema, description)


def strings(*names: str) -> dict[str, Object]:
    """Return unconstrained string fields, to be unpacked into `struct`."""
    return {name: string() for name in names}


def conditions() -> Object:
    """Return the schema of status.conditions, a list of metav1.Condition."""
    label = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
    condition = struct(
        "",
        ["type", "status", "reason", "message", "lastTransitionTime"],
        type=string(maxLength=316, pattern=rf"^({label}(\.{label})*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"),
        status=string(enum=["True", "False", "Unknown"]),
        reason=string(minLength=1, maxLength=1024, pattern="^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"),
        message=string(maxLength=32768),
        lastTransitionTime=string(format="date-time"),
        observedGeneration=integer(format="int64", minimum=0),
    )
    return array(condition) | {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"]}


def cel_rule(rule: str, message: str) -> Object:
    """Return a CEL validation rule, to be merged into a schema."""
    return {"x-kubernetes-validations": [{"rule": rule, "message": message}]}


def column(name: str, path: str, value_type: str = "string", *, wide: bool = False) -> Object:
    """Return a column of `kubectl get`; a *wide* column appears only with `-o wide`."""
    return {"name": name, "jsonPath": path, "type": value_type, **({"priority": 1} if wide else {})}


AGE = column("Age", ".metadata.creationTimestamp", "date")


def definition(
    name: str,
    version: str,
    kind: str,
    schema: Object,
    *,
    short_names: Sequence[str],
    columns: Sequence[Object],
    scope: str = "Namespaced",
    annotations: Mapping[str, str] | None = None,
) -> Object:
    """Build a CustomResourceDefinition with one version, and a status subresource if the schema has a status.

    Args:
        name: The plural name followed by the API group, such as `scaledjobs.keda.sh`.
        version: The version that is served and stored.
        kind: The kind of the custom resource.
        schema: A `struct` with `spec` and `status`. The fields common to all objects are added.
        short_names: Abbreviations that kubectl accepts.
        columns: The columns of `kubectl get`.
        scope: `Namespaced` or `Cluster`.
        annotations: Annotations of the definition itself.

    Returns:
        The manifest. It shares no values with the arguments.
    """
    plural, _, group = name.partition(".")
    fields = {**strings("apiVersion", "kind"), "metadata": {"type": "object"}, **schema["properties"]}
    names = {"kind": kind, "listKind": f"{kind}List", "plural": plural, "singular": kind.lower()}
    served: Object = {
        "name": version,
        "served": True,
        "storage": True,
        **({"subresources": {"status": {}}} if "status" in fields else {}),
        "additionalPrinterColumns": columns,
        "schema": {"openAPIV3Schema": {**schema, "properties": fields}},
    }
    manifest = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": name, **({"annotations": annotations} if annotations else {})},
        "spec": {"group": group, "scope": scope, "names": {**names, "shortNames": short_names}, "versions": [served]},
    }
    # The round trip copies shared sub-schemas and orders keys as the API server does.
    return json.loads(json.dumps(manifest, sort_keys=True))


_NUMBER = r"(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))"
_INT_OR_STRING: Object = {"anyOf": [{"type": "integer"}, {"type": "string"}], "x-kubernetes-int-or-string": True}
QUANTITY: Object = {**_INT_OR_STRING, "pattern": f"^{_NUMBER}(([KMGTPE]i)|[numkMGTPE]|([eE]{_NUMBER}))?$"}
_LEAVES = {"resource.Quantity": QUANTITY, "intstr.IntOrString": _INT_OR_STRING}
_SCALARS = {"string": string(), "bool": boolean(), "int32": integer(), "int64": integer(format="int64")}
# Types that embed LocalObjectReference inherit its default name and are replaced as a whole by server-side apply.
_LOCAL_REFERENCES = {"LocalObjectReference", "ConfigMapVolumeSource"} | {
    kind + use for kind in ("ConfigMap", "Secret") for use in ("KeySelector", "EnvSource", "Projection")
}
# Only defaults declared in a type's schema apply inside a custom resource; defaulting functions do not run there.
_DEFAULTS: Mapping[str, Mapping[str, object]] = {
    **{name: {"name": ""} for name in _LOCAL_REFERENCES},
    "AzureDiskVolumeSource": {"fsType": "ext4", "readOnly": False},
    "ContainerPort": {"protocol": "TCP"},
    "FileKeySelector": {"optional": False},
    "GRPCAction": {"service": ""},
    "ISCSIVolumeSource": {"iscsiInterface": "default"},
    "RBDVolumeSource": {"keyring": "/etc/ceph/keyring", "pool": "rbd", "user": "admin"},
    "ScaleIOVolumeSource": {"fsType": "xfs", "storageMode": "ThinProvisioned"},
}
_ATOMIC = _LOCAL_REFERENCES | {"LabelSelector", "NodeSelectorTerm"}


def embedded(type_name: str) -> Object:
    """Build the schema of a built-in type that is part of a custom resource.

    Args:
        type_name: A type such as `batch/v1.JobSpec`.

    Returns:
        A new schema without references or descriptions.

    Raises:
        KeyError: The type has a field whose Go type is not supported here.
    """
    name = type_name.rpartition(".")[2]
    if name == "ObjectMeta":
        pairs = mapping(string())
        return struct(**strings("name", "namespace"), labels=pairs, annotations=pairs, finalizers=array(string()))
    fields = type_schema(type_name).fields
    properties = {key: _field(field) for key, field in fields.items()}
    for key, default in _DEFAULTS.get(name, {}).items():
        properties[key]["default"] = default
    schema = struct("", [key for key, field in fields.items() if field.required], **properties)
    return {**schema, "x-kubernetes-map-type": "atomic"} if name in _ATOMIC else schema


def _field(field: FieldSchema) -> Object:
    extensions = {
        "x-kubernetes-list-type": field.list_type,
        "x-kubernetes-list-map-keys": list(field.list_map_keys),
        "x-kubernetes-map-type": field.go.kind != "slice" and field.map_type,
    }
    return _value(field.go) | {key: value for key, value in extensions.items() if value}


def _value(go: GoType) -> Object:
    if go.struct is not None:
        return embedded(go.struct)
    if go.elem is not None:
        return (array if go.kind == "slice" else mapping)(_value(go.elem))
    return dict(_LEAVES.get(go.text) or _SCALARS[go.kind])

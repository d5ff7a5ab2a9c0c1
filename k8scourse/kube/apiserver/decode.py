"""Decoding of request bodies, with the same 400 errors as kube-apiserver.

Source: apimachinery/pkg/runtime/serializer/json/json.go (Decode), apiserver/pkg/endpoints/handlers/create.go and
rest.go (transformDecodeError, fieldValidation).
"""

from typing import Any, Protocol

from k8scourse.kube.kinds.decoding.unmarshal import unmarshal
from k8scourse.kube.kinds.decoding.unmarshal_errors import (
    DecodeErrorCollector,
    Mismatch,
    TypeMismatchError,
    UnmarshalError,
    json_type_name,
)
from k8scourse.kube.kinds.registry import split_group_version
from k8scourse.kube.kinds.schemas import Schemas, TypeSchema
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

IGNORE, WARN, STRICT = "Ignore", "Warn", "Strict"

# The source location of the built-in scheme. It appears in error messages and can change between Kubernetes releases.
SCHEME = "pkg/api/legacyscheme/scheme.go:30"
# The Go type into which apiVersion and kind are first decoded (meta.go), as printed in error messages.
_INTERPRETED = 'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'
_SUMMARY_LENGTH = 30
"""The number of body bytes included in an error (summarizeData)."""


class BodyKind(Protocol):
    """The expected kind of a request body. Implemented by ResourceInfo and Subresource."""

    @property
    def group(self) -> str:
        """The API group, '' for core."""
        ...

    @property
    def version(self) -> str:
        """The version within the group."""
        ...

    @property
    def kind(self) -> str:
        """The kind."""
        ...


def decode(body: Any, kind: BodyKind, schemas: Schemas, strictness: str = WARN) -> tuple[Object, list[str]]:
    """Decode *body* and return the object and any warnings.

    *strictness* is the request's fieldValidation: 'Strict' rejects unknown and duplicate fields, 'Warn' drops them with
    a warning, and 'Ignore' drops them silently. The result shares no data with *body*. A missing apiVersion or kind is
    defaulted, and zero values are added where Go serializes them.

    Raises ApiError 400 with Go's message, chained from the UnmarshalError.
    """
    expected = f"{kind.group}/{kind.version}" if kind.group else kind.version
    try:
        # Read apiVersion and kind first, because they determine the target type.
        actual_version, actual_kind = _interpret(body, expected, kind.kind)
    except UnmarshalError as error:
        text = f"the object provided is unrecognized (must be of type {kind.kind}): {error} ({_summary(body)})"
        raise status.bad_request(text) from None
    # The body's kind may differ from the path's; that is reported later with a different message.
    schema = schemas.find_kind(actual_version, actual_kind)
    custom = schemas.find_kind(expected, kind.kind) is None
    errors = DecodeErrorCollector()
    try:
        if custom:
            obj = _decode_custom(body, schemas, errors)
        elif schema is None:
            where = f'no kind "{actual_kind}" is registered for version "{actual_version}" in scheme "{SCHEME}"'
            raise UnmarshalError(where)
        else:
            obj = unmarshal(body, schema.name, None, errors)
        # Go's decoder reports a type mismatch before any unknown fields.
        if isinstance(errors.first, Mismatch):
            raise TypeMismatchError(errors.first)
        if errors.first is not None:
            raise UnmarshalError(errors.first)
        # All unknown and duplicate fields are reported in one message, in source order.
        if strictness == STRICT and errors.strict:
            raise UnmarshalError(f"strict decoding error: {', '.join(errors.strict)}")
        if schema is not None and not custom:
            _check_conversion(schema, schemas.for_kind(expected, kind.kind))
    except UnmarshalError as error:
        raise cannot_be_handled(actual_version, actual_kind, kind.kind, str(error)) from error
    # A version mismatch is checked last, after decoding succeeds.
    if actual_version != expected:
        text = f"the API version in the data ({actual_version}) does not match the expected API version ({expected})"
        raise status.bad_request(text)
    # Merged twice: first to set the key order, then to override the values in *obj*.
    type_meta = {"kind": actual_kind, "apiVersion": expected}
    return {**type_meta, **obj, **type_meta}, errors.strict if strictness == WARN else []


def cannot_be_handled(api_version: str, kind: str, expected: str, text: str) -> ApiError:
    """Return the 400 error for a body that cannot be decoded as the expected kind."""
    version = split_group_version(api_version)[1]
    return status.bad_request(f'{kind} in version "{version}" cannot be handled as a {expected}: {text}')


def missing_kind(body: Any) -> str:
    """Return the error message for a missing kind that cannot be defaulted from the path."""
    return f"Object 'Kind' is missing in '{go_json(body)}'"


def _interpret(body: Any, expected_version: str, expected_kind: str) -> tuple[str, str]:
    """Return the apiVersion and kind of *body*, with defaults applied (meta.go Interpret, json.go gvkWithDefaults).

    Unlike the main decoder, this matches the two keys case-insensitively.
    """
    prefix = "couldn't get version/kind; json parse error: "
    if not isinstance(body, dict):
        # An empty body is treated as an empty object of the expected kind.
        if body is None:
            return expected_version, expected_kind
        raise UnmarshalError(f"{prefix}{Mismatch(json_type_name(body), _INTERPRETED, None)}")
    found = {"apiVersion": "", "kind": ""}
    # encoding/json finds `Kind` and `KIND` too; the strict decoder that follows does not.
    for key, value in body.items():
        name = _meta_name(key)
        if name is None or value is None:
            continue
        if not isinstance(value, str):
            raise UnmarshalError(f"{prefix}{Mismatch(json_type_name(value), 'string', (None, '', name))}")
        found[name] = value
    if found["apiVersion"].count("/") > 1:
        raise UnmarshalError(f"unexpected GroupVersion string: {found['apiVersion']}")
    group, version = split_group_version(found["apiVersion"])
    expected_group, default_version = split_group_version(expected_version)
    # Default the version only if the body's group is empty or the expected one.
    if not version and (not group or group == expected_group):
        return expected_version if not group else f"{group}/{default_version}", found["kind"] or expected_kind
    return found["apiVersion"], found["kind"] or expected_kind


def _meta_name(key: Any) -> str | None:
    if key == "apiVersion" or key == "kind":
        return key
    folded = key.lower() if isinstance(key, str) else ""
    # Go compares names without regard to case where no exact match exists.
    return {"apiversion": "apiVersion", "kind": "kind"}.get(folded)


def _check_conversion(actual: TypeSchema, expected: TypeSchema) -> None:
    """Reject a body whose kind differs from the path's, as conversion would (apimachinery/pkg/conversion)."""
    # Types are compared by Go's names, since several versions can share one.
    if actual.go_name == expected.go_name:
        return
    group = expected.name.partition("/")[0]
    source = actual.name.rpartition("/")[2]
    raise UnmarshalError(f"converting ({source}) to ({group}.{expected.go_name}): unknown conversion")


def _decode_custom(body: Any, schemas: Schemas, errors: DecodeErrorCollector) -> Object:
    """Decode a custom resource. Only its metadata is typed; other fields are copied."""
    # Custom resources have no default type, so the body must specify the kind.
    if not isinstance(body, dict) or not body.get("kind"):
        raise UnmarshalError(missing_kind(body))
    obj = copy_json({key: value for key, value in body.items() if key != "metadata"})
    metadata: Any = body.get("metadata")
    meta_type = schemas.type("meta/v1.ObjectMeta").name
    obj["metadata"] = unmarshal({} if metadata is None else metadata, meta_type, (None, None, "metadata"), errors)
    return obj


def _summary(body: Any) -> str:
    """Return the start of the body for an error message (rest.go summarizeData)."""
    data = go_json(body).encode()
    more = " ..." if len(data) > _SUMMARY_LENGTH else ""
    shown = data[:_SUMMARY_LENGTH]
    # Data that starts with a brace is shown as text, and anything else as hex.
    return (shown.decode(errors="replace") if data[:1] == b"{" else shown.hex()) + more

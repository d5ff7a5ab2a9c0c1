"""PATCH bodies: JSON patch, merge patch and strategic merge patch, applied to the stored object.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go
"""

import json
from typing import Any

from k8scourse.kube.apiserver.request import APPLY_PATCH, JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.kinds.schemas import TypeSchema
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.json_body import go_error_message, parse_json
from k8scourse.kube.machinery.json_patch import apply_json_patch
from k8scourse.kube.machinery.merge_patch import PatchError, apply_merge_patch
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.strategic import strategic_merge_patch

MAX_MANAGER_LENGTH = 128
"""metav1 validation FieldManagerMaxLength; in bytes."""

CONTENT_TYPES = (JSON_PATCH, MERGE_PATCH, STRATEGIC_MERGE_PATCH, APPLY_PATCH)


def check_options(call: RequestContext) -> None:
    """Check the query of a patch; raises ApiError 422 (metav1 ValidatePatchOptions)."""
    manager = call.request.query.get("fieldManager") or ""
    errors = field_manager_errors(manager)
    if call.request.content_type == APPLY_PATCH and not manager:
        errors.append(field.required("fieldManager", "is required for apply patch"))
    # force takes ownership of fields, and only apply patches check ownership.
    elif call.request.content_type != APPLY_PATCH and call.request.query.get("force"):
        errors.append(field.forbidden("force", "may not be specified for non-apply patch"))
    if errors:
        raise status.invalid("PatchOptions.meta.k8s.io", "", errors)


def field_manager_errors(manager: str) -> list[FieldError]:
    """Return the validation errors for a field manager name."""
    if len(manager.encode()) > MAX_MANAGER_LENGTH:
        # The message omits the value because it is too long.
        return [field.too_long("fieldManager", "", MAX_MANAGER_LENGTH)]
    return [
        field.invalid("fieldManager", manager, f"invalid character U+{ord(char):04X} (at position {index})")
        for index, char in enumerate(manager)
        if not char.isprintable()
    ]


def read_patch(body: Any, content_type: str) -> Any:
    """Decode a patch to a JSON value. Raises ApiError 400 or 415."""
    if content_type not in CONTENT_TYPES:
        raise status.unsupported_media_type(CONTENT_TYPES)
    # Already decoded: patches from Python come as dicts.
    if not isinstance(body, str):
        return body
    try:
        return parse_json(body)
    except json.JSONDecodeError as error:
        raise status.bad_request(f"error decoding patch: {go_error_message(error)}") from None


def apply_patch(current: Object, patch: Any, content_type: str, schema: TypeSchema | None) -> Object:
    """Return the result of applying *patch* to *current*, without mutating either.

    Strategic merge patch requires a built-in schema. Raises ApiError 400, 413, 415, 422, or 500.
    """
    try:
        if content_type == JSON_PATCH:
            return apply_json_patch(current, patch)
        if content_type == MERGE_PATCH:
            return apply_merge_patch(current, patch)
        # Patch strategies are defined on Go types, which custom resources do not have.
        if schema is None:
            raise status.unsupported_media_type((JSON_PATCH, MERGE_PATCH, APPLY_PATCH))
        return strategic_merge_patch(current, patch, schema)
    except PatchError as error:
        raise _as_status(error) from None


def _as_status(error: PatchError) -> status.ApiError:
    text = str(error)
    if error.code == 400:
        return status.bad_request(text)
    if error.code == 413:
        return status.request_entity_too_large(text)
    if error.code == 422:
        # Upstream discards the reason why a JSON patch failed and returns only this message.
        return status.failure(422, "Invalid", "the server rejected our request due to an error in our request", {})
    return status.internal_error(text)

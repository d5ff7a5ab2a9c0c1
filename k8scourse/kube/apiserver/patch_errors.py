"""Error responses for patches whose result cannot be decoded.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go (applyPatchToCurrentObject, applyPatchToObject),
staging/src/k8s.io/apimachinery/pkg/runtime/converter.go (fromUnstructured)
"""

from typing import Any

from k8scourse.kube.apiserver.request import STRATEGIC_MERGE_PATCH
from k8scourse.kube.kinds.decoding.unmarshal_errors import Mismatch, TypeMismatchError
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.go_format import go_json, go_value
from k8scourse.kube.machinery.status import ApiError

_STRICT = "strict decoding error"
_KINDS = {"string": "string", "bool": "bool", "array": "slice", "object": "map"}
"""Go's reflect kind for each JSON type."""


def patch_error(error: ApiError, change: Any, patched: dict[str, Any], content_type: str) -> ApiError:
    """Return the 422 error for *patched*, which failed to decode with *error* after *change* was applied.

    The message shows the patch itself for a strategic merge patch, and the patched object otherwise.
    """
    # The real server converts a strategic patch from a map rather than from JSON, so its messages differ.
    is_strategic = content_type == STRATEGIC_MERGE_PATCH
    cause = error.__cause__
    # An error without a cause is a strict decoding error.
    text = str(cause) if cause is not None else error.message[max(error.message.find(_STRICT), 0) :]
    if is_strategic and isinstance(cause, TypeMismatchError):
        text = conversion_text(cause.mismatch)
    failure = field.invalid("patch", go_value(change) if is_strategic else go_json(patched), text)
    return status.invalid("", "", [failure])


def conversion_text(mismatch: Mismatch) -> str:
    """Return the type mismatch message of the unstructured map-to-struct converter."""
    value = mismatch.value
    source = _KINDS.get(mismatch.word) or ("float64" if isinstance(value, float) else "int64")
    if mismatch.kind == "struct":
        return f"cannot restore struct from: {source}"
    if mismatch.kind in ("map", "slice"):
        return f"cannot restore {mismatch.kind} from {source}"
    # Only numeric conversions that Go does not perform implicitly are errors.
    if (source, mismatch.kind) == ("int64", "string") or (source == "float64" and mismatch.kind.startswith("int")):
        return f"cannot convert {source} to {mismatch.go_type}"
    return f"unrecognized type: {mismatch.kind}"

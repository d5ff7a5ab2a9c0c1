"""Apply --overrides to a generated object.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/util/override_options.go, helpers.go Merge.
"""

import json
from typing import Any

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import json_patch, merge_patch, strategic
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError


def apply_overrides(session: Session, obj: Object) -> Object:
    """*obj* with the patch of --overrides applied, if there is one. Raises KubectlError."""
    text, kind = session.flag("overrides"), session.flag("override-type") or "merge"
    if not text:
        return obj
    if kind not in ("json", "merge", "strategic"):
        raise KubectlError(f"invalid override type: {kind}")
    try:
        patch = json.loads(text)
        return _apply(session, obj, patch, kind)
    except json.JSONDecodeError as error:
        # kubectl's message depends on the patch type.
        raise KubectlError(f"Invalid JSON Patch: {error}" if kind == "json" else "Invalid JSON Document") from error
    except ApiError as error:
        raise KubectlError(error.message) from error


def _apply(session: Session, obj: Object, patch: Any, kind: str) -> Object:
    if kind == "json":
        return json_patch.apply_json_patch(obj, patch)
    schema = session.schemas.find_kind(obj["apiVersion"], obj["kind"])
    # Custom resources have no keys to merge lists by.
    if kind == "merge" or schema is None:
        return merge_patch.apply_merge_patch(obj, patch)
    return strategic.strategic_merge_patch(obj, patch, schema)

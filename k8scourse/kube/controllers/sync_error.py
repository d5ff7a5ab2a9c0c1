"""Sync failures that are not caused by a rejected request.

They are represented as ApiError because the work queue retries only on that type.
"""

from k8scourse.kube.machinery.status import ApiError


def sync_error(text: str) -> ApiError:
    """Return an error with the given message that makes the queue retry the key."""
    return ApiError(
        {
            "kind": "Status",
            "apiVersion": "v1",
            "metadata": {},
            "status": "Failure",
            "message": text,
            "reason": "InternalError",
            "code": 500,
        }
    )

"""The SelfSubjectReview handler, used by `kubectl auth whoami`.

Source: pkg/registry/authentication/selfsubjectreview/rest.go
"""

from k8scourse.kube.apiserver import writing
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time


def review_identity(call: RequestContext) -> Object:
    """Return the authenticated user of the request. Raises ApiError 400 for an invalid body."""
    # The body is unused but must be valid.
    writing.read_body(call, call.request.body)
    return {
        "kind": call.resource.kind,
        "apiVersion": call.resource.group_version,
        "metadata": {"creationTimestamp": format_time(call.server.engine.now)},
        "status": {"userInfo": user_fields(call.user)},
    }


def user_fields(user: UserInfo) -> Object:
    """Convert *user* to an authentication.k8s.io/v1 UserInfo."""
    fields = {
        "username": user.name,
        "uid": user.uid,
        "groups": list(user.groups),
        "extra": {key: list(values) for key, values in user.extra},
    }
    # Empty fields are left out, as Go does.
    return {name: value for name, value in fields.items() if value}

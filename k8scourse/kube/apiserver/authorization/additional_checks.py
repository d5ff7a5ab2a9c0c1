"""Additional authorization for requests that also need the create permission.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/update.go withAuthorization,
pkg/registry/core/pod/rest/authorize.go
"""

from dataclasses import replace

from k8scourse.kube.apiserver.authorization.authorizer import forbidden
from k8scourse.kube.apiserver.options import CREATE_FOR_STREAMS
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery import status

STREAM_SUBRESOURCES = frozenset({"attach", "exec", "portforward"})
"""Subresources of pods that open a connection to a container."""


def check_creation(call: RequestContext) -> None:
    """Raise ApiError 403 if an update or apply would create an object that the user may not create.

    Unlike a POST, such a request has a name, so rules with resourceNames can allow it.
    """
    # Already authorized as the request's own verb.
    if call.info.verb == "create":
        return
    # RBAC treats `kubectl apply --server-side` as a patch. Creating the object requires a separate permission.
    info = replace(call.info, verb="create")
    verdict = call.server.authorizer.authorize(call.user, info)
    if not verdict.allowed:
        raise forbidden(call.user, info, verdict.reason)


def check_stream(call: RequestContext) -> None:
    """Raise ApiError 403 if a stream is opened with GET and the user lacks the create permission."""
    # WebSocket clients use GET instead of POST. Without this check, `get` on pods/exec would allow running commands.
    if call.info.verb != "get" or CREATE_FOR_STREAMS in call.server.options.gates_off:
        return
    verdict = call.server.authorizer.authorize(call.user, replace(call.info, verb="create"))
    if not verdict.allowed:
        # Older clusters lack this check, and a feature gate can disable it.
        raise status.forbidden(call.resource.group_resource, call.info.name, verdict.reason)

"""A bounded log of resource requests from external clients."""

from collections import deque
from typing import NamedTuple

from k8scourse.kube.apiserver.request import Request, RequestInfo, Response
from k8scourse.kube.machinery.timestamps import format_time

MAX_ENTRIES = 1000


class RequestLogEntry(NamedTuple):
    """One request from an external client."""

    time: str
    """The virtual time of the response."""
    user: str
    """The effective user, or `unknown` for an invalid token."""
    verb: str
    """get, list, watch, create, update, patch, delete, deletecollection."""
    object: str
    """The target, such as `pods team/web` or `deployments.apps team/web/scale`."""
    code: int
    """The HTTP status."""
    verdict: str
    """`ok`, or the error reason, such as `Forbidden`."""
    message: str = ""
    """The server's error message."""


class RequestLog:
    """The newest requests, oldest first."""

    def __init__(self) -> None:
        self.entries: deque[RequestLogEntry] = deque(maxlen=MAX_ENTRIES)

    def add(self, request: Request, response: Response, now: int) -> None:
        """Record a resource request. Discovery and health checks are ignored."""
        info = request.info
        if not info.is_resource_request:
            return
        reason, message = "ok", ""
        if not response.ok:
            reason, message = response.body.get("reason", ""), response.body.get("message", "")
        entry = RequestLogEntry(
            # The authenticator leaves the user empty for a token that it doesn't know.
            format_time(now),
            response.user or "unknown",
            info.verb,
            _target(info),
            response.code,
            reason,
            message,
        )
        self.entries.append(entry)


def _target(info: RequestInfo) -> str:
    resource = f"{info.resource}.{info.group}" if info.group else info.resource
    # A Namespace's name is also its request namespace, so do not repeat it.
    namespace = "" if info.resource == "namespaces" else info.namespace
    place = "/".join(part for part in (namespace, info.name, info.subresource) if part)
    return f"{resource} {place}" if place else resource

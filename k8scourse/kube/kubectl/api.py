"""kubectl's API client, which works with any request handler."""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from http import HTTPStatus
from typing import Any
from urllib.parse import quote, urlencode

from k8scourse.kube.apiserver.request import AS_TABLE, JSON, Request, Response, resource_path
from k8scourse.kube.component_helpers.services import API_SERVER_ADDRESS, API_SERVER_PORT
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl.errors import UnknownOutcomeError
from k8scourse.kube.kubectl.output import Terminal
from k8scourse.kube.kubectl.simulator_notes import not_found_notes, response_notes
from k8scourse.kube.machinery.go_format import in_go_order
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, unknown_path
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.unknown import UNKNOWN_REASON, Unknown
from k8scourse.kube.machinery.version import GIT_VERSION

Handler = Callable[[Request], Response]

USER_AGENT = f"kubectl/{GIT_VERSION} (linux/amd64) kubernetes"
"""The part before the slash is the default field manager."""
_HEADER_CHARACTERS = "!#$&'*+-.^_`|~"
"""The punctuation allowed in header names (client-go/transport headerKeyEscape)."""


class Api:
    """An API client for one user that prints warnings and records the latest response."""

    def __init__(self, handler: Handler, terminal: Terminal, user: str, groups: tuple[str, ...] | None) -> None:
        self._handler = handler
        self._terminal = terminal
        self._user = user
        self._groups = groups
        self.headers: dict[str, str] = {"user-agent": USER_AGENT}
        self.managed_fields = False
        """Whether to request metadata.managedFields."""
        self.log_clock: Callable[[], int] | None = None
        """Returns the time for the log of requests, if there is one."""
        self.warnings: list[str] = []
        """All warnings, including duplicates. Each is printed only once."""
        self.status: Object | None = None
        """The Status of the last failed request, returned to the caller with the output."""
        self.object: Any = None
        """The body of the last successful response."""
        self.notes: list[str] = []
        """Simulator notes about the responses, including duplicates."""
        self.failure_notes: list[str] = []
        """Simulator notes about the last failed request. They apply only if the command fails too."""
        self.unknown: Unknown | None = None
        """What the copy of a real cluster does not know about the last response."""
        self.gaps: list[Unknown] = []
        """Why the real cluster may have other objects than those that were read so far."""
        self.left_out: Unknown | None = None
        """The first object that a list has lacked, and on which the real command would have acted too."""
        self.unknown_output: Unknown | None = None
        """Why the output of a container is unknown. Later requests, such as that of `--rm`, do not change this."""

    @property
    def user(self) -> str:
        """The effective user, taking impersonation into account."""
        return self.headers.get("impersonate-user", self._user)

    def use_handler(self, handler: Handler) -> None:
        """Send subsequent requests to *handler*."""
        self._handler = handler

    def use_token(self, token: str) -> None:
        """Authenticate subsequent requests with a bearer token."""
        self.headers["authorization"] = f"Bearer {token}"

    def impersonate(self, user: str, uid: str, groups: Iterable[str], extra: Iterable[tuple[str, str]]) -> None:
        """Impersonate *user* in subsequent requests."""
        headers: dict[str, list[str]] = {"impersonate-user": [user]}
        if uid:
            headers["impersonate-uid"] = [uid]
        if groups:
            headers["impersonate-group"] = list(groups)
        for key, value in extra:
            headers.setdefault(f"impersonate-extra-{quote(key, safe=_HEADER_CHARACTERS).lower()}", []).append(value)
        # Repeated headers are represented as newline-separated values.
        self.headers |= {name: "\n".join(values) for name, values in headers.items()}

    def forward(self, request: Request) -> Response:
        """Send another client's request with this client's credentials."""
        headers = {**self.headers, **request.headers}
        return self._handler(replace(request, user=self._user, groups=self._groups, headers=headers))

    def call(
        self,
        method: str,
        path: str,
        *,
        query: Mapping[str, str] | None = None,
        body: Any = None,
        content_type: str = JSON,
        accept: str = JSON,
    ) -> Any:
        """Send a request and return the response body. Raises ApiError if it fails."""
        request = Request(
            method=method,
            path=path,
            query=dict(query or {}),
            body=body,
            content_type=content_type,
            accept=accept,
            user=self._user,
            groups=self._groups,
            headers=self.headers,
            managed_fields=self.managed_fields,
        )
        response = self._handler(request)
        if self.log_clock is not None:
            self._terminal.err(_log_line(request, response, self.log_clock()))
        self._warn(response.warnings)
        self.unknown = response.unknown
        if response.unknown is not None and request.info.subresource == "log":
            self.unknown_output = response.unknown
        elif response.unknown is not None and response.unknown.is_about_objects:
            self.gaps.append(response.unknown)
        self.left_out = self.left_out or response.left_out
        if response.code < 400:
            self.object = response.body
            self.notes += (*response.notes, *response_notes(request, response.body))
            return response.body
        error = _response_error(method, response)
        self.status = error.status
        if response.unknown is not None and error.reason == UNKNOWN_REASON:
            raise UnknownOutcomeError(response.unknown)
        self.failure_notes = [*response.notes, *(not_found_notes(request) if error.reason == "NotFound" else ())]
        raise error

    def get(self, resource: ResourceInfo, namespace: str, name: str, *, table: bool = False, **query: str) -> Any:
        """Get an object or its Table. A `subresource` in *query* is added to the path."""
        path = self.path(resource, namespace, name, query.pop("subresource", ""))
        return self.call("GET", path, query=query, accept=AS_TABLE if table else JSON)

    def find(self, resource: ResourceInfo, namespace: str, name: str) -> Object | None:
        """Return an object or None. Only another error than 404 changes `status`."""
        # An existence check must not make a 404 the result of the command.
        kept = self.status, self.object, self.unknown
        try:
            obj = self.get(resource, namespace, name)
        except ApiError as error:
            if error.reason != "NotFound":
                raise
            obj = None
        self.status, self.object, self.unknown = kept
        return obj

    def list(self, resource: ResourceInfo, namespace: str = "", *, table: bool = False, **query: str) -> Any:
        """List objects, optionally as a Table. An empty *namespace* means all namespaces."""
        # Like kubectl, omit empty parameters.
        parameters = {key: value for key, value in query.items() if value}
        accept = AS_TABLE if table else JSON
        return self.call("GET", self.path(resource, namespace), query=parameters, accept=accept)

    def create(self, resource: ResourceInfo, namespace: str, obj: Object, **query: str) -> Object:
        """POST *obj* and return the stored object."""
        return self.call("POST", self.path(resource, namespace), query=_nonempty(query), body=in_go_order(obj))

    def replace(self, resource: ResourceInfo, namespace: str, name: str, obj: Object, **query: str) -> Object:
        """PUT *obj*; a `subresource` in *query* is part of the path."""
        path = self.path(resource, namespace, name, query.pop("subresource", ""))
        return self.call("PUT", path, query=_nonempty(query), body=in_go_order(obj))

    def patch(
        self, resource: ResourceInfo, namespace: str, name: str, patch: Any, content_type: str, **query: str
    ) -> Object:
        """PATCH with *patch* of *content_type*; a `subresource` in *query* is part of the path."""
        path = self.path(resource, namespace, name, query.pop("subresource", ""))
        return self.call("PATCH", path, query=_nonempty(query), body=patch, content_type=content_type)

    def delete(self, resource: ResourceInfo, namespace: str, name: str, options: Object, **query: str) -> Object:
        """DELETE an object with DeleteOptions and return the object or a Status."""
        body = {"kind": "DeleteOptions", "apiVersion": "v1", **options}
        return self.call("DELETE", self.path(resource, namespace, name), query=_nonempty(query), body=body)

    @staticmethod
    def path(resource: ResourceInfo, namespace: str, name: str = "", subresource: str = "") -> str:
        """Return the URL path of a collection, object or subresource. Cluster-scoped resources ignore *namespace*."""
        scope = namespace if resource.namespaced else ""
        return resource_path(resource.group, resource.version, resource.plural, scope, name, subresource)

    def _warn(self, warnings: tuple[str, ...]) -> None:
        for text in warnings:
            # kubectl prints each warning once per command (client-go, WarningWriterOptions.Deduplicate).
            if text not in self.warnings:
                self._terminal.warn(text)
            self.warnings.append(text)


def _nonempty(query: Mapping[str, str]) -> dict[str, str]:
    return {key: value for key, value in query.items() if value}


def _log_line(request: Request, response: Response, now: int) -> str:
    """Source: staging/src/k8s.io/client-go/transport/round_trippers.go, debuggingRoundTripper."""
    _, month, day, time = re.split("[-T]", format_time(now).removesuffix("Z"))
    query = f"?{urlencode(sorted(request.query.items()))}" if request.query else ""
    url = f"https://{API_SERVER_ADDRESS}:{API_SERVER_PORT}{request.path}{query}"
    status = f"{response.code} {HTTPStatus(response.code).phrase}"
    fields = f'"Response" verb="{request.method}" url="{url}" status="{status}" milliseconds=0'
    return f"I{month}{day} {time}.000000       1 round_trippers.go:632] {fields}\n"


def _response_error(method: str, response: Response) -> ApiError:
    # A response without a Status comes from an unknown path, for which client-go builds its own error.
    if isinstance(response.body, dict) and response.body.get("kind") == "Status":
        return ApiError(response.body)
    return unknown_path(method)

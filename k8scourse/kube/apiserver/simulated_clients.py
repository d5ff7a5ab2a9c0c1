"""Serves the requests of simulated curl, wget and kubectl processes."""

import json
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from http import HTTPStatus
from urllib.parse import parse_qsl, urlsplit

from k8scourse.kube.apiserver.request import JSON, YAML, Request, Response
from k8scourse.kube.apiserver.users import ANONYMOUS
from k8scourse.kube.machinery.json_body import parse_json
from k8scourse.kube.machinery.status import not_simulated
from k8scourse.kube.shell.machine import OPEN, NetworkReply

Send = Callable[[Request], Response]
_FORM = "application/x-www-form-urlencoded"
_IDENTITY_HEADERS = ("authorization", "impersonate-")
_REVIEW_GROUPS = ("authentication.k8s.io", "authorization.k8s.io")


def http_reply(url: str, send: Send) -> NetworkReply:
    """Send an anonymous request for *url*, whose fragment has the method, headers and body, and return the reply."""
    parts = urlsplit(url)
    entries = parse_qsl(parts.fragment)
    details = dict(entries)
    lines = (value.partition(":") for key, value in entries if key == "header")
    headers = {name: value for name, _, value in lines}
    if headers.get("accept", JSON) not in (JSON, "*/*"):
        return NetworkReply(OPEN, missing=f"a response in the format {headers['accept']}")
    if details.get("body") and details.get("type", "").startswith(YAML):
        return NetworkReply(OPEN, missing=f"a request in the format {YAML}")
    request = Request(
        details.get("method", "GET").upper().replace("HEAD", "GET"),
        parts.path or "/",
        dict(parse_qsl(parts.query)),
        _body(details),
        details.get("type", _FORM),
        user=ANONYMOUS,
        headers={name: value for name, value in headers.items() if name.startswith(_IDENTITY_HEADERS)},
    )
    if details.get("method") == "HEAD" and request.info.is_resource_request:
        return NetworkReply(OPEN, missing="a HEAD request for an API resource")
    if request.info.verb == "watch" or request.info.subresource in ("exec", "attach", "portforward"):
        return NetworkReply(OPEN, missing=f"streaming from {parts.path} with an HTTP client")
    response = send(request)
    if request.path == "/" and response.code == HTTPStatus.NOT_FOUND:
        return NetworkReply(OPEN, missing="the API server's list of paths")
    if not response.ok and response.body.get("reason") == "NotSimulated":
        return NetworkReply(OPEN, missing=response.body["message"].removesuffix(" is not simulated"))
    page = response.body if isinstance(response.body, str) else json.dumps(response.body, indent=2)
    return NetworkReply(OPEN, code=response.code, page=page)


def _body(details: Mapping[str, str]) -> object:
    """Decode a JSON object, as the HTTP server does. The handler reads patches and reports invalid text itself."""
    text = details.get("body")
    if text and details.get("type", "").startswith("application/json") and details.get("method", "").upper() != "PATCH":
        with suppress(ValueError):
            return body if isinstance(body := parse_json(text), dict) else text
    return text


def read_only(send: Send) -> Send:
    """Return a handler for containers, whose processes are replayed and must therefore change nothing.

    A write that would be rejected gets its real error. Any other write is reported as not simulated.
    """

    def handle(request: Request) -> Response:
        info = request.info
        if (request.method == "GET" and info.verb != "watch") or info.group in _REVIEW_GROUPS:
            return send(request)
        # These requests ignore the query parameter for a dry run.
        if request.method != "GET" and info.subresource in ("", "status", "scale"):
            body = None if request.method == "DELETE" else request.body
            response = send(replace(request, query={**request.query, "dryRun": "All"}, body=body))
            if not response.ok or "dryRun" in request.query:
                return response
            error = not_simulated(f"changing objects from a container (the API server would allow this {info.verb})")
        else:
            error = not_simulated(f"{info.verb} {f'{info.resource}/{info.subresource}'.rstrip('/')} from a container")
        return Response(error.code, error.status)

    return handle

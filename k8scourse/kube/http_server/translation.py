"""Converts between HTTP and API server requests and responses: bodies, media types, and warnings.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go,
staging/src/k8s.io/apimachinery/pkg/util/net/http.go NewWarningHeader
"""

from collections.abc import Iterable, Mapping
from typing import Any
from urllib.parse import unquote

from k8scourse.kube.apiserver.request import JSON, PROTOBUF, YAML, Request, Response, read_query
from k8scourse.kube.http_server.access import Identity
from k8scourse.kube.http_server.discovery import HttpResponse
from k8scourse.kube.http_server.protobuf import decode_protobuf
from k8scourse.kube.machinery.json_body import encode_json, parse_json
from k8scourse.kube.machinery.manifest_error import ManifestError
from k8scourse.kube.machinery.status import ApiError, bad_request, not_acceptable, unsupported_media_type
from k8scourse.kube.machinery.yaml import read_documents
from k8scourse.kube.machinery.yaml_writer import dump_yaml

TEXT = "text/plain; charset=utf-8"
BODY_TYPES = (JSON, YAML, PROTOBUF)
_ANY_JSON = (JSON, "application/*", "*/*")


def read_headers(lines: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Return the headers with lowercase names. Repeated values are joined with newlines."""
    found: dict[str, str] = {}
    for name, text in lines:
        name = name.lower()
        # A header value cannot contain a newline, so it is a safe separator.
        found[name] = f"{found[name]}\n{text}" if name in found else text
    return found


def read_request(
    method: str, path: str, query: str, headers: Mapping[str, str], body: bytes, identity: Identity
) -> Request:
    """Build an API request. *headers* must have lowercase names. Raises ApiError 400, 406, or 415."""
    content_type = headers.get("content-type", JSON).partition(";")[0].strip().lower() or JSON
    accept = (headers.get("accept") or JSON).replace("\n", ",")
    # Table responses do not need managedFields.
    as_table = "as=Table" in accept
    return Request(
        # Like Go, handle HEAD as GET and drop the body later.
        method="GET" if method == "HEAD" else method,
        # read_query decodes the query separately.
        path=unquote(path),
        query=read_query(query),
        body=_read_body(method, content_type, body) if body else None,
        # YAML and protobuf bodies have already been decoded to JSON values.
        content_type=JSON if content_type in BODY_TYPES else content_type,
        accept=accept,
        user=identity.user,
        groups=identity.groups,
        headers=identity.headers,
        managed_fields=not as_table,
    )


def _read_body(method: str, content_type: str, body: bytes) -> Any:
    """Decode a body. Invalid JSON is returned as a string for the API server to report."""
    if content_type == PROTOBUF:
        return decode_protobuf(body)
    # The API server validates patch content types itself.
    if method != "PATCH" and content_type not in BODY_TYPES:
        raise unsupported_media_type(BODY_TYPES)
    try:
        text = body.decode()
    except UnicodeDecodeError as error:
        raise bad_request(f"the body is not valid UTF-8: {error}") from None
    try:
        if content_type == YAML:
            return read_documents(text, "the body")[0].value
        return parse_json(text)
    except (ManifestError, IndexError) as error:
        raise bad_request(f"error converting YAML to JSON: {error}") from None
    # The API server reports invalid JSON with upstream's message.
    except ValueError:
        return text


def encode_response(response: Response, accept: str) -> HttpResponse:
    """Encode a response in a media type from *accept*. Raises ApiError 406 if none is supported."""
    headers = {"Warning": ", ".join(map(warning_header, response.warnings))} if response.warnings else {}
    # Logs and health checks are plain text, regardless of the Accept header.
    if isinstance(response.body, str):
        return HttpResponse(response.code, response.body.encode(), {**headers, "Content-Type": TEXT})
    if accepts(accept, *_ANY_JSON):
        return HttpResponse(response.code, write_json(response.body), {**headers, "Content-Type": JSON})
    if accepts(accept, YAML):
        return HttpResponse(response.code, dump_yaml(response.body).encode(), {**headers, "Content-Type": YAML})
    raise not_acceptable(BODY_TYPES)


def error_response(error: ApiError) -> HttpResponse:
    """Encode an error's Status as JSON, regardless of the Accept header."""
    return HttpResponse(error.code, write_json(error.status), {"Content-Type": JSON})


def accepts(accept: str, *media_types: str) -> bool:
    """Return whether an Accept header includes one of *media_types*."""
    return any(part.partition(";")[0].strip() in media_types for part in accept.split(","))


def write_json(value: Any) -> bytes:
    """Encode JSON with a trailing newline, as Go does."""
    return encode_json(value).encode()


def warning_header(text: str) -> str:
    """Format a Warning header, with its UTF-8 bytes represented as Latin-1."""
    # Escape quotes and backslashes (RFC 7234, warn-text).
    quoted = "".join(char for char in text if char.isprintable()).replace("\\", "\\\\").replace('"', '\\"')
    # HTTP headers are Latin-1; Go sends the bytes of UTF-8 all the same, and clients decode them.
    return f'299 - "{quoted}"'.encode().decode("latin-1")

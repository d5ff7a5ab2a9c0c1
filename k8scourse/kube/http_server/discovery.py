"""HTTP encoding and caching of discovery and OpenAPI documents.

The API server produces the documents. kubectl caches them on disk and revalidates them with If-None-Match, because they
change when custom resources are added or removed.

Sources: apiserver/pkg/endpoints/discovery/aggregated/etag.go and vendor/k8s.io/kube-openapi/pkg/handler3/handler.go
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from k8scourse.kube.apiserver.discovery import AGGREGATED
from k8scourse.kube.apiserver.openapi import ROOT, encode_document, hash_of
from k8scourse.kube.apiserver.request import JSON, Request, Response

OPENAPI_V2 = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"

# /api for the core group, /apis for the others, /openapi for the documents.
_PREFIXES = ("/api", "/apis", "/openapi")
# A URL that contains a content hash is immutable.
_IMMUTABLE_HEADERS = {"Cache-Control": "public, immutable"}


@dataclass(frozen=True, slots=True)
class HttpResponse:
    """An encoded HTTP response."""

    code: int
    body: bytes = b""
    headers: Mapping[str, str] = field(default_factory=dict)


def is_document(request: Request) -> bool:
    """Return whether *request* is a GET of a discovery or OpenAPI document."""
    return request.method == "GET" and not request.info.is_resource_request and request.path.startswith(_PREFIXES)


def document_response(request: Request, response: Response, if_none_match: str = "") -> HttpResponse:
    """Encode a document response with its caching headers.

    Return 304 if *if_none_match* matches the ETag, and 301 if the URL contains an outdated hash.
    """
    # Errors are not cached, so they have no ETag.
    if response.code >= 400:
        return HttpResponse(response.code, encode_document(response.body), {"Content-Type": JSON})
    path = request.path.rstrip("/")
    # Only older clients use OpenAPI v2 (see _openapi_v2).
    if path == "/openapi/v2":
        content_type, data = OPENAPI_V2, _openapi_v2(response.body["info"])
    else:
        content_type, data = _json_type(response.body), encode_document(response.body)
    # Caches must distinguish the JSON and protobuf representations.
    headers = {"Content-Type": content_type, "Vary": "Accept"}
    # The old, unaggregated documents carry no ETag upstream either.
    if not path.startswith("/openapi") and content_type == JSON:
        return HttpResponse(200, data, headers)
    etag = hash_of(data)
    headers |= {"Etag": f'"{etag}"', "Cache-Control": "public"}
    # Clients take hashed URLs from the OpenAPI index and fetch each only once.
    if path.startswith(f"{ROOT}/") and request.query.get("hash"):
        if request.query["hash"] != etag:
            # The document changed after the index was read, so redirect to the new hash.
            return HttpResponse(301, headers={"Location": f"{path}?hash={etag}"})
        headers |= _IMMUTABLE_HEADERS
    if if_none_match == headers["Etag"]:
        return HttpResponse(304, headers=headers)
    return HttpResponse(200, data, headers)


def _json_type(body: Any) -> str:
    return AGGREGATED if isinstance(body, dict) and body.get("kind") == "APIGroupDiscoveryList" else JSON


def _openapi_v2(info: Mapping[str, str]) -> bytes:
    """Encode a minimal OpenAPI v2 document in protobuf, which `kubectl apply` requires before 1.29."""
    about = _encode_string_field(1, info["title"]) + _encode_string_field(2, info["version"])
    # Field number and wire type 2 (bytes) share the first byte.
    return _encode_string_field(1, "2.0") + bytes([2 << 3 | 2, len(about)]) + about


def _encode_string_field(number: int, text: str) -> bytes:
    # Supports only strings under 128 bytes, whose length fits in one byte.
    return bytes([number << 3 | 2, len(text)]) + text.encode()

"""Discovery and OpenAPI documents on the wire."""

import json

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.discovery import AGGREGATED
from k8scourse.kube.apiserver.request import JSON, Request
from k8scourse.kube.http_server.discovery import OPENAPI_V2, HttpResponse, document_response, is_document
from k8scourse.kube.http_server.wire_format import read_message
from tests.support.kube.custom_resources import DEFINITION


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return Cluster(nodes=0)


def get(cluster: Cluster, path: str, accept: str = JSON, known: str = "", **query: str) -> HttpResponse:
    request = Request("GET", path, query, accept=accept)
    assert is_document(request)
    return document_response(request, cluster.internals.handle(request), known)


@pytest.mark.parametrize(("path", "accept"), [("/apis", AGGREGATED), ("/openapi/v3", JSON), ("/openapi/v2", JSON)])
def test_a_document_that_the_client_has_is_not_sent_again(cluster: Cluster, path: str, accept: str) -> None:
    first = get(cluster, path, accept)
    assert first.code == 200
    again = get(cluster, path, accept, first.headers["Etag"])
    assert (again.code, again.body) == (304, b"")
    assert get(cluster, path, accept, '"older"').code == 200


def test_a_new_custom_resource_changes_the_etag() -> None:
    cluster = Cluster(nodes=0)
    before = get(cluster, "/apis", AGGREGATED).headers["Etag"]
    cluster.apply(DEFINITION)
    assert get(cluster, "/apis", AGGREGATED, before).code == 200


def test_media_types_say_which_document_it_is(cluster: Cluster) -> None:
    assert get(cluster, "/api", AGGREGATED).headers["Content-Type"] == AGGREGATED
    assert get(cluster, "/api").headers["Content-Type"] == JSON
    assert "Etag" not in get(cluster, "/api").headers


def test_addresses_with_a_hash_may_be_kept_for_ever_and_old_ones_lead_on(cluster: Cluster) -> None:
    listed = json.loads(get(cluster, "/openapi/v3").body)["paths"]["apis/apps/v1"]["serverRelativeURL"]
    path, _, hash_ = listed.partition("?hash=")
    found = get(cluster, path, hash=hash_)
    assert (found.code, found.headers["Cache-Control"]) == (200, "public, immutable")
    moved = get(cluster, path, hash="OLD")
    assert (moved.code, moved.headers["Location"]) == (301, listed)


def test_old_clients_get_an_empty_document_in_protobuf(cluster: Cluster) -> None:
    found = get(cluster, "/openapi/v2", "application/com.github.proto-openapi.spec.v2@v1.0+protobuf")
    assert found.headers["Content-Type"] == OPENAPI_V2
    fields = {number: value for number, _, value in read_message(found.body)}
    assert fields[1] == b"2.0"
    assert isinstance(fields[2], bytes)
    assert [value for _, _, value in read_message(fields[2])] == [b"Kubernetes", b"v1.36.2"]


def test_what_is_not_there_is_a_status(cluster: Cluster) -> None:
    missing = get(cluster, "/apis/no.such.group")
    assert (missing.code, json.loads(missing.body)["reason"]) == (404, "NotFound")


def test_objects_and_health_are_no_documents() -> None:
    assert not is_document(Request("GET", "/api/v1/namespaces/default/pods"))
    assert not is_document(Request("GET", "/healthz"))
    assert not is_document(Request("POST", "/apis"))

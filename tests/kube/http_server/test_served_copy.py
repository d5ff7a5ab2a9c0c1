"""A real client of a copy is told what the export does not show."""

import pytest

from tests.support.exports import exported, load
from tests.support.http_server.plain_client import PlainClient

POLICIES = "/apis/networking.k8s.io/v1/namespaces/shop/networkpolicies"


@pytest.fixture
def cluster():
    return load(exported(kinds="nodes,deployments,replicasets,pods"))


@pytest.mark.parametrize("query", ["", "?watch=true&timeoutSeconds=1"])
def test_a_list_or_watch_of_a_kind_that_was_not_exported_is_an_error(client: PlainClient, query: str):
    response = client.ask("GET", POLICIES + query)
    assert response.code == 501
    assert "does not show which NetworkPolicies exist" in response.json["message"]
    assert client.ask("GET", "/api/v1/namespaces/shop/pods").json["items"]


def test_one_missing_object_of_such_a_kind_has_a_warning(client: PlainClient):
    response = client.ask("GET", f"{POLICIES}/deny")
    assert response.code == 404
    assert "does not show which NetworkPolicies exist" in response.headers["Warning"]

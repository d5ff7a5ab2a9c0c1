"""Tokens in Secrets. Source: kubernetes pkg/controller/serviceaccount/tokens_controller_test.go, pkg/serviceaccount"""

from base64 import b64decode
from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.machinery.status import ApiError


def secret(account: str = "ci", name: str = "ci-token") -> dict[str, Any]:
    annotations = {"kubernetes.io/service-account.name": account}
    metadata = {"name": name, "annotations": annotations}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": "kubernetes.io/service-account-token"}


@pytest.fixture
def cluster() -> Cluster:
    """A cluster with the service account ci and a Secret for its token."""
    made = Cluster(nodes=0)
    made.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "ci"}})
    made.create(secret())
    return made


def token_of(cluster: Cluster, name: str = "ci-token") -> str:
    return b64decode(cluster.get("secret", name)["data"]["token"]).decode()


def code(cluster: Cluster, token: str) -> int:
    return cluster.internals.handle(Request("GET", "/version", headers={"authorization": f"Bearer {token}"})).code


def test_a_secret_for_a_token_is_filled_in(cluster: Cluster):
    found = cluster.get("secret", "ci-token")
    assert sorted(found["data"]) == ["ca.crt", "namespace", "token"]
    assert b64decode(found["data"]["namespace"]) == b"default"
    uid = cluster.get("sa", "ci")["metadata"]["uid"]
    assert found["metadata"]["annotations"]["kubernetes.io/service-account.uid"] == uid


def test_its_token_never_ends_and_the_day_of_its_last_use_is_kept(cluster: Cluster):
    token = token_of(cluster)
    cluster.run("730d")
    answer = cluster.internals.handle(Request("GET", "/api/v1/pods", headers={"authorization": f"Bearer {token}"}))
    assert 'User "system:serviceaccount:default:ci" cannot list resource "pods"' in answer.body["message"]
    labels = cluster.get("secret", "ci-token")["metadata"]["labels"]
    assert labels == {"kubernetes.io/legacy-token-last-used": "2028-01-01"}


def test_its_token_dies_with_the_secret(cluster: Cluster):
    token = token_of(cluster)
    assert code(cluster, token) == 200
    cluster.delete("secret", "ci-token")
    assert code(cluster, token) == 401


def test_secret_and_token_go_with_the_account(cluster: Cluster):
    token = token_of(cluster)
    cluster.delete("sa", "ci")
    with pytest.raises(ApiError, match="not found"):
        cluster.get("secret", "ci-token")
    assert code(cluster, token) == 401


def test_a_secret_for_an_account_that_does_not_exist_is_deleted(cluster: Cluster):
    cluster.create(secret("ghost", "ghost-token"))
    assert [item["metadata"]["name"] for item in cluster.list("secrets")] == ["ci-token"]


def test_a_token_that_is_marked_as_invalid_is_rejected_until_the_mark_goes(cluster: Cluster):
    token = token_of(cluster)
    cluster.kubectl("label secret ci-token kubernetes.io/legacy-token-invalid-since=2026-01-01")
    assert code(cluster, token) == 401
    cluster.kubectl("label secret ci-token kubernetes.io/legacy-token-invalid-since-")
    assert code(cluster, token) == 200


def test_an_account_forgets_a_secret_that_is_gone(cluster: Cluster):
    cluster.patch("sa", "ci", {"secrets": [{"name": "ci-token"}]})
    headers = {"authorization": f"Bearer {token_of(cluster)}"}
    warned = cluster.internals.handle(Request("GET", "/version", headers=headers)).warnings
    assert warned[0].startswith("Use tokens from the TokenRequest API or manually created secret-based tokens")
    cluster.delete("secret", "ci-token")
    assert "secrets" not in cluster.get("sa", "ci")

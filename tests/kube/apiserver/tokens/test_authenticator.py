"""Authentication of service account tokens. Source: kubernetes pkg/serviceaccount/{jwt,claims}_test.go"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.apiserver.tokens.json_web_token import sign


def test_the_bearer_is_the_service_account_with_its_groups_and_what_it_is_bound_to(tokens: Any):
    pod = tokens.cluster.get("pod", "web")
    user = tokens.review(tokens.issue(boundObjectRef={"apiVersion": "v1", "kind": "Pod", "name": "web"}))["user"]
    assert user["username"] == "system:serviceaccount:default:default"
    assert user["groups"] == ["system:serviceaccounts", "system:serviceaccounts:default", "system:authenticated"]
    extra = user["extra"]
    assert extra["authentication.kubernetes.io/pod-name"] == ["web"]
    assert extra["authentication.kubernetes.io/pod-uid"] == [pod["metadata"]["uid"]]
    assert extra["authentication.kubernetes.io/node-name"] == ["n1"]
    assert extra["authentication.kubernetes.io/credential-id"][0].startswith("JTI=")


def test_a_token_counts_more_than_the_user_of_the_request(tokens: Any):
    headers = {"authorization": f"Bearer {tokens.issue()}"}
    answer = tokens.cluster.internals.handle(Request("GET", "/api/v1/nodes", headers=headers))
    assert 'User "system:serviceaccount:default:default" cannot list resource "nodes"' in answer.body["message"]


def test_a_token_ends_a_minute_after_its_time(tokens: Any):
    token = tokens.issue(expirationSeconds=600)
    tokens.cluster.run("11m")
    assert tokens.code(token) == 200
    tokens.cluster.run("1s")
    assert tokens.code(token) == 401
    assert tokens.review(token) == {"user": {}, "error": "[invalid bearer token, service account token has expired]"}


@pytest.mark.parametrize(("kind", "name"), [("Pod", "web"), ("Secret", "s"), ("Node", "n1")])
def test_a_token_dies_with_the_object_it_is_bound_to(tokens: Any, kind: str, name: str):
    cluster = tokens.cluster
    cluster.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}})
    bound = tokens.issue(boundObjectRef={"apiVersion": "v1", "kind": kind, "name": name})
    free = tokens.issue()
    assert tokens.code(bound) == 200
    cluster.delete(kind, name, gracePeriodSeconds=0)
    assert tokens.code(bound) == 401
    assert tokens.review(bound)["error"] == "[invalid bearer token, service account token has been invalidated]"
    assert tokens.code(free) == 200


def test_a_new_account_of_the_same_name_does_not_revive_old_tokens(tokens: Any):
    token = tokens.issue()
    tokens.cluster.delete("sa", "default")
    assert tokens.cluster.get("sa", "default"), "the controller makes another one"
    assert tokens.code(token) == 401
    assert tokens.review(token)["error"].startswith("[invalid bearer token, service account UID (")


def test_a_token_for_others_is_none_for_the_api_server(tokens: Any):
    token = tokens.issue(audiences=["vault"])
    assert tokens.code(token) == 401
    assert tokens.review(token)["error"] == (
        "[invalid bearer token, "
        'token audiences ["vault"] is invalid for the target audiences '
        '["https://kubernetes.default.svc.cluster.local"]]'
    )
    assert tokens.review(token, "vault", "other")["audiences"] == ["vault"]


def test_foreign_and_modified_tokens_are_rejected(tokens: Any):
    header, _, signature = tokens.issue().split(".")
    forged = sign({"iss": "https://kubernetes.default.svc.cluster.local", "sub": "system:admin"}, secret="7")
    for token in ("abc", forged, f"{header}.{forged.split('.')[1]}.{signature}"):
        assert tokens.code(token) == 401, token


def test_a_header_without_a_bearer_token_says_nothing(tokens: Any):
    answer = tokens.cluster.internals.handle(Request("GET", "/version", headers={"authorization": "Basic YTpi"}))
    assert answer.code == 200


def test_a_fork_knows_the_tokens_of_its_cluster(tokens: Any):
    token = tokens.issue()
    fork: Cluster = tokens.cluster.fork()
    assert fork.internals.handle(Request("GET", "/version", headers={"authorization": f"Bearer {token}"})).code == 200

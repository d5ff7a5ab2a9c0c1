"""The TokenRequest API.

Source: kubernetes pkg/registry/core/serviceaccount/storage/token_test.go, pkg/serviceaccount/claims_test.go
"""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.tokens.json_web_token import read

ISSUER = "https://kubernetes.default.svc.cluster.local"
POD = {"apiVersion": "v1", "kind": "Pod", "name": "web"}


def test_a_token_says_for_whom_until_when_and_by_whom_it_was_made(tokens: Any):
    account = tokens.cluster.get("sa", "default")
    claims = read(tokens.issue())
    assert claims["sub"] == "system:serviceaccount:default:default"
    assert (claims["iss"], claims["aud"]) == (ISSUER, [ISSUER])
    assert claims["exp"] - claims["iat"] == 3600
    reference = {"name": "default", "uid": account["metadata"]["uid"]}
    assert claims["kubernetes.io"] == {"namespace": "default", "serviceaccount": reference}


def test_a_token_of_a_pod_names_its_node_too(tokens: Any):
    private = read(tokens.issue(boundObjectRef=POD))["kubernetes.io"]
    assert (private["pod"]["name"], private["node"]["name"]) == ("web", "n1")


def test_only_the_usual_token_of_a_pod_lives_a_year_and_is_late_after_an_hour(tokens: Any):
    usual = read(tokens.issue(boundObjectRef=POD, expirationSeconds=3607))
    assert usual["exp"] - usual["iat"] == 365 * 24 * 3600
    assert usual["kubernetes.io"]["warnafter"] - usual["iat"] == 3607
    for spec in (
        {"expirationSeconds": 3607},
        {"boundObjectRef": POD, "expirationSeconds": 3600},
        {"boundObjectRef": POD, "expirationSeconds": 3607, "audiences": ["vault"]},
    ):
        other = read(tokens.issue(**spec))
        assert other["exp"] - other["iat"] == spec["expirationSeconds"]
        assert "warnafter" not in other["kubernetes.io"]


INVALID = 'TokenRequest.authentication.k8s.io "" is invalid: spec.expirationSeconds: Invalid value: '


@pytest.mark.parametrize(
    ("spec", "code", "message"),
    [
        ({"expirationSeconds": 599}, 422, f"{INVALID}599: may not specify a duration less than 10 minutes"),
        (
            {"expirationSeconds": 2**32 + 1},
            422,
            f"{INVALID}4294967297: may not specify a duration larger than 2^32 seconds",
        ),
        (
            {"boundObjectRef": {"apiVersion": "v1", "kind": "ConfigMap", "name": "c"}},
            400,
            "cannot bind token to object of type /v1, Kind=ConfigMap",
        ),
        ({"boundObjectRef": {"apiVersion": "v1", "kind": "Secret", "name": "s"}}, 404, 'secrets "s" not found'),
        (
            {"boundObjectRef": {**POD, "uid": "other"}},
            409,
            'Operation cannot be fulfilled on Pod "web": the UID in the bound object reference (other) does not match '
            "the UID in record. The object might have been deleted and then recreated",
        ),
    ],
)
def test_a_request_that_makes_no_sense_is_rejected_in_kubernetes_words(
    tokens: Any, spec: dict[str, Any], code: int, message: str
):
    answer = tokens.ask(**spec)
    assert (answer.code, answer.body["message"]) == (code, message)


def test_a_token_is_bound_to_pods_of_its_own_account_only(tokens: Any):
    tokens.cluster.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "ci"}})
    answer = tokens.ask("ci", boundObjectRef=POD)
    assert answer.code == 400
    assert answer.body["message"] == (
        'cannot bind token for serviceaccount "ci" to pod running with different serviceaccount name.'
    )


def test_equal_clusters_issue_equal_tokens():
    both = [Cluster(nodes=0).kubectl("create token default").stdout for _ in range(2)]
    assert both[0] == both[1] != ""

"""Which rule decides what the audit log keeps.

Source: kubernetes staging/src/k8s.io/apiserver/pkg/audit/policy/checker_test.go, pkg/apis/audit/validation
"""

from typing import Any

import pytest

from k8scourse.kube.apiserver.audit.policy import AuditPolicy, rule_matches
from k8scourse.kube.apiserver.request import request_info
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.status import ApiError

TIM = UserInfo("tim@k8s.io", ("humans", "developers"))
REQUESTS = {
    "namespaced": request_info("GET", "/api/v1/namespaces/default/pods/busybox"),
    "cluster": request_info("GET", "/apis/rbac.authorization.k8s.io/v1/clusterroles/edit"),
    "nonResource": request_info("GET", "/logs/kubelet.log"),
    "subresource": request_info("GET", "/api/v1/namespaces/default/pods/busybox/log"),
}


def rule(**fields: Any) -> dict[str, Any]:
    return {"level": "Metadata", **fields}


def resources(*names: str, group: str = "", **more: Any) -> dict[str, Any]:
    return rule(resources=[{"group": group, "resources": list(names), **more}])


@pytest.mark.parametrize(
    ("about", "matching"),
    [
        (rule(), "namespaced cluster nonResource subresource"),
        (rule(users=["tim@k8s.io"]), "namespaced cluster nonResource subresource"),
        (rule(users=["ann"]), ""),
        (rule(userGroups=["developers"]), "namespaced cluster nonResource subresource"),
        (rule(userGroups=["ops"]), ""),
        (rule(verbs=["get"]), "namespaced cluster nonResource subresource"),
        (rule(verbs=["list"]), ""),
        (rule(namespaces=["default"]), "namespaced subresource"),
        (rule(namespaces=[""]), "cluster"),
        (rule(nonResourceURLs=["*"]), "nonResource"),
        (rule(nonResourceURLs=["/logs*"]), "nonResource"),
        (rule(nonResourceURLs=["/metrics"]), ""),
        (rule(resources=[{}]), "namespaced subresource"),
        (resources("pods"), "namespaced"),
        (resources("pods/log"), "subresource"),
        (resources("*"), "namespaced subresource"),
        (resources("*", group="*"), "namespaced cluster subresource"),
        (resources("pods/*"), "namespaced subresource"),
        (resources("*/log"), "subresource"),
        (resources("pods", resourceNames=["busybox"]), "namespaced"),
        (resources("pods", resourceNames=["other"]), ""),
    ],
)
def test_a_rule_is_about_what_it_names(about: dict[str, Any], matching: str):
    """`pods/*` covers the pods as well, unlike in roles."""
    found = [name for name, info in REQUESTS.items() if rule_matches(about, TIM, info)]
    assert found == matching.split()


def policy(*rules: dict[str, Any], **fields: Any) -> AuditPolicy:
    return AuditPolicy({"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": list(rules), **fields})


def test_the_first_rule_that_matches_decides_and_without_one_nothing_is_kept():
    made = policy(resources("pods/log") | {"level": "None"}, resources("pods/*"))
    assert made.evaluate(TIM, REQUESTS["subresource"]).level == "None"
    assert made.evaluate(TIM, REQUESTS["namespaced"]).level == "Metadata"
    assert made.evaluate(TIM, REQUESTS["cluster"]).level == "None"


def test_stages_of_policy_and_rule_are_both_left_out():
    made = policy(rule(omitStages=["Panic"]), omitStages=["RequestReceived"])
    assert made.evaluate(TIM, REQUESTS["cluster"]).omitted_stages == ("RequestReceived", "Panic")


@pytest.mark.parametrize(
    ("rules", "message"),
    [
        ([], "loaded illegal policy with 0 rules"),
        ([{"users": ["ann"]}], "rules[0].level: Required value"),
        ([{"level": "All"}], 'rules[0].level: Unsupported value: "All": supported values: '),
        ([rule(nonResourceURLs=["logs"])], "non-resource URL rules must begin with a '/' character"),
        ([rule(nonResourceURLs=["/a*b"])], "non-resource URL wildcards '*' must be the final character of the rule"),
        (
            [rule(nonResourceURLs=["/logs"], namespaces=["a"])],
            "rules cannot apply to both regular resources and non-resource URLs",
        ),
        ([rule(resources=[{"resourceNames": ["a"]}])], "using resourceNames requires at least one resource"),
        ([rule(omitStages=["Received"])], "allowed stages are RequestReceived,ResponseStarted,ResponseComplete,Panic"),
        ([rule(verb=["get"])], 'unknown field "rules[0].verb"'),
    ],
)
def test_a_policy_that_makes_no_sense_is_rejected(rules: list[dict[str, Any]], message: str):
    with pytest.raises(ApiError) as refusal:
        policy(*rules)
    assert message in refusal.value.message

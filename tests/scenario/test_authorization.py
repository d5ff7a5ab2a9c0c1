"""The keywords `can_i`, `can_request` and `rules`."""

import pytest

from k8scourse.scenario.cluster_backend import ClusterBackend
from k8scourse.scenario.loader import load_text
from k8scourse.scenario.outcome import ScenarioResult
from k8scourse.scenario.runner import run_scenario

GIVEN = """
- id: s
  area: rbac
  source: docs
  cluster: {nodes: 0}
  given:
  - apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: b, namespace: default}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
    subjects: [{kind: User, name: ann}, {kind: Group, name: "system:serviceaccounts:qa"}]
"""
POD = "/api/v1/namespaces/default/pods"


def judge(text: str) -> ScenarioResult:
    return run_scenario(load_text(text, "s.yaml").scenarios[0], ClusterBackend.from_config)


def run(*expectations: str) -> ScenarioResult:
    lines = "".join(f"  - {expectation}\n" for expectation in expectations)
    return run_scenario(
        load_text(f"{GIVEN.lstrip()}  expect:\n{lines}", "s.yaml").scenarios[0], ClusterBackend.from_config
    )


@pytest.mark.parametrize(
    "expectation",
    [
        "can_i: {user: ann, verb: create, resource: pods, namespace: default, allowed: true, reason_contains: edit}",
        "can_i: {user: ann, verb: create, resource: pods, allowed: false, reason: ''}",
        "can_i: {user: ann, verb: get, url: /healthz, allowed: false}",
        "can_i: {user: ann, groups: ['system:authenticated'], verb: get, url: /healthz, allowed: true}",
        f"can_request: {{user: ann, method: GET, url: {POD}, allowed: true}}",
        f"can_request: {{user: ann, method: GET, url: {POD}/p/proxy, allowed: true}}",
        f"can_request: {{unauthenticated: true, method: GET, url: {POD}, allowed: false, message_contains: anonymous}}",
        f"can_request: {{user: 'system:serviceaccount:qa:x', method: GET, url: {POD}, allowed: true}}",
        f"can_request: {{user: 'system:serviceaccount:qa:x', groups: [a], method: GET, url: {POD}, allowed: false}}",
        "can_request: {user: 'system:node:n1', method: GET, url: /api/v1/nodes/n1, allowed: true}",
        "can_request: {user: 'system:node:n1', groups: [a], method: GET, url: /api/v1/nodes/n1, allowed: false}",
        f"can_request: {{impersonate: {{user: ann}}, method: GET, url: {POD}, allowed: true}}",
        f"can_request: {{impersonate: {{user: bob, groups: [a, b]}}, method: GET, url: {POD}, allowed: false}}",
        "rules: {user: ann, includes: [{nonResourceURLs: [/healthz, /livez, /readyz, /version, /version/]}]}",
        "rules: {user: ann, namespace: kube-system, excludes: [{apiGroups: ['']}], incomplete: false}",
    ],
)
def test_an_expectation_about_permissions_holds(expectation: str):
    assert not run(expectation).failures


@pytest.mark.parametrize(
    ("expectation", "found"),
    [
        ("can_i: {user: bob, verb: get, resource: pods, allowed: true}", "denied: no rule allows it"),
        (f"can_request: {{user: ann, method: GET, url: {POD}, allowed: false}}", "code 200"),
        (f"can_request: {{user: bob, method: GET, url: {POD}, allowed: true}}", "rejected: 403 Forbidden"),
        ("rules: {user: ann, includes: [{resources: [nodes]}]}", "incomplete: false, rules:"),
    ],
)
def test_a_miss_says_what_was_found(expectation: str, found: str):
    assert found in str(run(expectation).failures[0].found)


def test_what_a_tried_request_does_is_not_kept():
    deletion = "can_request: {method: DELETE, url: /api/v1/namespaces/default/configmaps/c, allowed: true}"
    text = GIVEN.lstrip() + "  - {apiVersion: v1, kind: ConfigMap, metadata: {name: c}}\n"
    text += f"  expect:\n  - {deletion}\n  - exists: {{kind: ConfigMap, name: c}}\n"
    assert not judge(text).failures

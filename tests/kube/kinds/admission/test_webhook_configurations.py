"""Webhook configurations: what is filled in, and what is refused, in the words of a real API server."""

import copy
from typing import Any

import pytest

from k8scourse.kube.kinds.admission.webhook_configurations import (
    MUTATING_WEBHOOK_CONFIGURATION,
    VALIDATING_WEBHOOK_CONFIGURATION,
)

WEBHOOK: dict[str, Any] = {
    "name": "pods.policy.example",
    "clientConfig": {"service": {"namespace": "policy", "name": "gate"}},
    "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}],
    "sideEffects": "None",
    "admissionReviewVersions": ["v1"],
}


def configuration(*webhooks: dict[str, Any]) -> dict[str, Any]:
    obj = {"metadata": {"name": "gate", "uid": "1"}, "webhooks": copy.deepcopy(list(webhooks))}
    VALIDATING_WEBHOOK_CONFIGURATION.default(obj)
    return obj


def faults(*webhooks: dict[str, Any]) -> list[str]:
    return [str(error) for error in VALIDATING_WEBHOOK_CONFIGURATION.validate(configuration(*webhooks))]


def test_a_webhook_is_strict_patient_and_about_everything_unless_it_says_otherwise():
    obj = {"metadata": {"name": "gate"}, "webhooks": [copy.deepcopy(WEBHOOK)]}
    MUTATING_WEBHOOK_CONFIGURATION.default(obj)
    (webhook,) = obj["webhooks"]
    assert {
        name: webhook[name] for name in ("failurePolicy", "matchPolicy", "timeoutSeconds", "reinvocationPolicy")
    } == {
        "failurePolicy": "Fail",
        "matchPolicy": "Equivalent",
        "timeoutSeconds": 10,
        "reinvocationPolicy": "Never",
    }
    assert (webhook["namespaceSelector"], webhook["objectSelector"]) == ({}, {})
    assert (webhook["rules"][0]["scope"], webhook["clientConfig"]["service"]["port"]) == ("*", 443)
    assert faults(WEBHOOK) == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"name": ""}, ["name: Required value"]),
        ({"clientConfig": {}}, ["clientConfig: Required value: exactly one of url or service is required"]),
    ],
)
def test_what_a_webhook_may_not_be(changes: dict[str, Any], expected: list[str]):
    assert faults({**WEBHOOK, **changes}) == [f"webhooks[0].{text}" for text in expected]


def test_a_missing_name_is_reported_as_a_missing_namespace():
    """A slip of Kubernetes, kept: whoever compares the two would be misled by the right text."""
    service = {"namespace": "policy", "port": 443}
    assert faults({**WEBHOOK, "clientConfig": {"service": service}}) == [
        "webhooks[0].clientConfig.service.namespace: Required value"
    ]

"""Source: kubernetes plugin/pkg/auth/authorizer/rbac/rbac_test.go TestRuleMatches, docs of the RBAC authorizer."""

from typing import Any

import pytest

from k8scourse.kube.apiserver.authorization.rules import rule_allows
from k8scourse.kube.apiserver.request import RequestInfo


def asked(verb: str, resource: str, name: str = "", *, group: str = "") -> RequestInfo:
    """A resource request; *resource* may have a subresource."""
    plural, _, subresource = resource.partition("/")
    return RequestInfo(
        verb, "", is_resource_request=True, group=group, resource=plural, subresource=subresource, name=name
    )


def rule(verbs: list[str], resources: list[str], groups: list[str] | None = None, **more: Any) -> dict[str, Any]:
    return {"verbs": verbs, "resources": resources, "apiGroups": [""] if groups is None else groups, **more}


@pytest.mark.parametrize(
    ("written", "resource", "allowed"),
    [
        ("pods", "pods", True),
        ("pods", "pods/log", False),
        ("pods/log", "pods/log", True),
        ("pods/log", "pods", False),
        ("pods/*", "pods/log", False),
        ("*", "pods/log", True),
        ("*/scale", "deployments/scale", True),
        ("*/scale", "deployments/status", False),
        ("Pod", "pods", False),
        ("po", "pods", False),
    ],
)
def test_a_resource_is_meant_by_its_plural_name_with_its_subresource(written: str, resource: str, allowed: bool):
    assert rule_allows(rule(["get"], [written]), asked("get", resource)) is allowed


def test_verb_group_and_resource_must_all_match():
    apps = rule(["get", "list"], ["deployments"], ["apps"])
    assert rule_allows(apps, asked("list", "deployments", group="apps"))
    assert not rule_allows(apps, asked("watch", "deployments", group="apps"))
    assert not rule_allows(apps, asked("list", "deployments"))
    assert not rule_allows(rule(["get"], ["deployments"], ["apps/v1"]), asked("get", "deployments", group="apps"))


def test_names_are_exact_and_a_request_without_a_name_has_the_empty_one():
    one = rule(["get", "create"], ["secrets"], resourceNames=["db"])
    assert rule_allows(one, asked("get", "secrets", "db"))
    assert not rule_allows(one, asked("get", "secrets", "db-2"))
    assert not rule_allows(one, asked("create", "secrets"))
    assert not rule_allows(rule(["get"], ["secrets"], resourceNames=["*"]), asked("get", "secrets", "db"))
    assert rule_allows(rule(["create"], ["secrets"], resourceNames=[""]), asked("create", "secrets"))


@pytest.mark.parametrize(
    ("url", "path", "allowed"),
    [
        ("/apis/*", "/apis/", True),
        ("/apis/*", "/apis/v1", True),
        ("/apis/*", "/apis", False),
        ("/health*", "/healthz/x", True),
        ("/a/*/c", "/a/b/c", False),
        ("/a/*/c", "/a/*/c", True),
        ("*", "/anything", True),
    ],
)
def test_only_stars_at_the_end_of_a_url_stand_for_more(url: str, path: str, allowed: bool):
    assert rule_allows({"verbs": ["get"], "nonResourceURLs": [url]}, RequestInfo("get", path)) is allowed

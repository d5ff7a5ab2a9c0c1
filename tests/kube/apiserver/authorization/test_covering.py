"""Computation of missing permissions.

Sources: kubernetes staging/src/k8s.io/component-helpers/auth/rbac/validation/policy_comparator_test.go,
pkg/registry/rbac/validation/policy_compact_test.go
"""

from typing import Any

import pytest

from k8scourse.kube.apiserver.authorization.covering import format_permissions, missing_permissions


def rule(groups: str, resources: str, verbs: str, **more: Any) -> dict[str, Any]:
    """A rule from lists of words."""
    return {"apiGroups": groups.split(" "), "resources": resources.split(), "verbs": verbs.split(), **more}


def urls(paths: str, verbs: str) -> dict[str, Any]:
    return {"nonResourceURLs": paths.split(), "verbs": verbs.split()}


def missing(own: list[dict[str, Any]], granted: dict[str, Any]) -> str:
    return format_permissions(missing_permissions(own, [granted]))


@pytest.mark.parametrize(
    ("own", "granted"),
    [
        ([rule("v1", "*/scale", "get")], rule("v1", "foo/scale", "get")),
        (
            [rule("g", "a", "delete"), rule("g", "b", "delete"), rule("g", "a b", "update")],
            rule("g", "a b", "delete update"),
        ),
        ([rule("*", "roles", "get")], rule("g1 g2", "roles", "get")),
        ([rule("*", "roles", "get")], rule("*", "roles", "get")),
        ([rule("v1", "roles", "*")], rule("v1", "roles", "watch list")),
        ([rule("v1", "*", "get")], rule("v1", "pods/log", "get")),
        ([rule("v1", "pods", "get")], rule("v1", "pods", "get", resourceNames=["foo", "bar"])),
        ([urls("*", "*")], urls("/apis /apis/v1 /", "*")),
        ([urls("/apis/*", "*")], urls("/apis/v1/foo /apis/v1", "get")),
    ],
)
def test_permissions_cover_what_they_allow(own: list[dict[str, Any]], granted: dict[str, Any]):
    assert missing(own, granted) == ""


@pytest.mark.parametrize(
    ("own", "granted", "expected"),
    [
        (
            [rule("v1", "builds", "delete update"), rule("v1", "pods", "delete")],
            rule("v1", "builds pods", "delete update"),
            '{APIGroups:["v1"], Resources:["pods"], Verbs:["update"]}',
        ),
        (
            [rule("g", "roles", "get")],
            rule("*", "roles", "get"),
            '{APIGroups:["*"], Resources:["roles"], Verbs:["get"]}',
        ),
        ([rule("g", "a", "get list")], rule("g", "a", "*"), '{APIGroups:["g"], Resources:["a"], Verbs:["*"]}'),
        ([rule("g", "a b", "get")], rule("g", "*", "get"), '{APIGroups:["g"], Resources:["*"], Verbs:["get"]}'),
        (
            [rule("v1", "pods", "get", resourceNames=["foo"])],
            rule("v1", "pods", "get"),
            '{APIGroups:["v1"], Resources:["pods"], Verbs:["get"]}',
        ),
        ([urls("/apis/*", "*")], urls("/apis /apis/v1", "get"), '{NonResourceURLs:["/apis"], Verbs:["get"]}'),
    ],
)
def test_what_is_not_covered_is_named(own: list[dict[str, Any]], granted: dict[str, Any], expected: str):
    assert missing(own, granted) == expected


def test_verbs_on_the_same_thing_share_a_line_and_urls_do_not():
    granted = [
        rule("apps", "deployments", "update delete"),
        rule("", "secrets", "get", resourceNames=["b", "a"]),
        urls("/x", "get post"),
    ]
    assert format_permissions(missing_permissions([], granted)).split("\n") == [
        '{APIGroups:[""], Resources:["secrets"], ResourceNames:["a"], Verbs:["get"]}',
        '{APIGroups:[""], Resources:["secrets"], ResourceNames:["b"], Verbs:["get"]}',
        '{APIGroups:["apps"], Resources:["deployments"], Verbs:["update" "delete"]}',
        '{NonResourceURLs:["/x"], Verbs:["get"]}',
        '{NonResourceURLs:["/x"], Verbs:["post"]}',
    ]

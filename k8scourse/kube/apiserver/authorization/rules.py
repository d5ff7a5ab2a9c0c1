"""Matches requests against the rules of a Role or ClusterRole.

One rule is the cross product of its lists: verb and API group and resource and name must each match.
Sources: plugin/pkg/auth/authorizer/rbac/rbac.go RuleAllows, pkg/apis/rbac/v1/evaluation_helpers.go
"""

from collections.abc import Mapping, Sequence
from typing import Any

from k8scourse.kube.apiserver.request import RequestInfo

Rule = Mapping[str, Any]
"""A PolicyRule as in the API: apiGroups, resources, resourceNames, nonResourceURLs, verbs."""

ALL = "*"
_NONE: Sequence[str] = ()


def rule_allows(rule: Rule, info: RequestInfo) -> bool:
    """Return whether *rule* allows the request. Labels, bodies and API versions are ignored."""
    return covers_kind(rule, info) and (not info.is_resource_request or name_matches(rule, info.name))


def covers_kind(rule: Rule, info: RequestInfo) -> bool:
    """Return whether *rule* allows the request, ignoring resourceNames."""
    # Only the path and verb matter for non-resource URLs such as /healthz.
    if not info.is_resource_request:
        return verb_matches(rule, info.verb) and url_matches(rule, info.path)
    return (
        verb_matches(rule, info.verb)
        and group_matches(rule, info.group)
        and resource_matches(rule, info.resource, info.subresource)
    )


def verb_matches(rule: Rule, verb: str) -> bool:
    """Return whether the rule lists *verb* or `*`."""
    # Partial wildcards such as `get*` are not supported.
    verbs = rule.get("verbs") or _NONE
    return verb in verbs or ALL in verbs


def group_matches(rule: Rule, group: str) -> bool:
    """Return whether the rule lists the API group (without a version) or `*`."""
    groups = rule.get("apiGroups") or _NONE
    return group in groups or ALL in groups


def resource_matches(rule: Rule, resource: str, subresource: str) -> bool:
    """Return whether the rule matches the resource and subresource.

    `*` includes subresources and `pods` does not. `*/scale` matches every scale subresource, but `pods/*` is not a
    wildcard.
    """
    resources = rule.get("resources") or _NONE
    # This includes sensitive subresources such as pods/exec.
    if ALL in resources:
        return True
    if not subresource:
        return resource in resources
    # `pods/*` is compared literally, so it matches nothing.
    return f"{resource}/{subresource}" in resources or f"*/{subresource}" in resources


def name_matches(rule: Rule, name: str) -> bool:
    """Return whether the rule has no resourceNames or lists *name* exactly.

    For a request without a name, such as create, *name* is empty.
    """
    names = rule.get("resourceNames") or _NONE
    # A rule with resourceNames cannot allow `create` or a plain `list`, because these requests have no name.
    return not names or name in names


def url_matches(rule: Rule, path: str) -> bool:
    """Return whether the rule matches a URL path exactly or by a prefix followed by `*`."""
    return any(
        # rstrip removes all trailing stars, so `/healthz**` equals `/healthz*`.
        url in (ALL, path) or (url.endswith(ALL) and path.startswith(url.rstrip(ALL)))
        for url in rule.get("nonResourceURLs") or _NONE
    )

"""Breakdown, comparison and compaction of RBAC rules.

Sources: staging/src/k8s.io/component-helpers/auth/rbac/validation/policy_comparator.go,
pkg/registry/rbac/validation/policy_compact.go and staging/src/k8s.io/kubectl/pkg/util/rbac/rbac.go
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

Rule = Mapping[str, Any]
"""A PolicyRule as in the API."""

ALL = "*"


def break_down(rule: Rule) -> Iterator[dict[str, list[str]]]:
    """Split *rule* into rules with one verb, one resource or URL, and at most one resource name."""
    verbs: Sequence[str] = rule.get("verbs") or ()
    names: Sequence[str] = rule.get("resourceNames") or ()
    for group in rule.get("apiGroups") or ():
        for resource in rule.get("resources") or ():
            for verb in verbs:
                single = {"verbs": [verb], "apiGroups": [group], "resources": [resource]}
                # A rule without resourceNames covers all objects.
                yield from ({**single, "resourceNames": [name]} for name in names) if names else (single,)
    for url in rule.get("nonResourceURLs") or ():
        yield from ({"verbs": [verb], "nonResourceURLs": [url]} for verb in verbs)


def uncovered_rules(owned: Iterable[Rule], requested: Iterable[Rule]) -> list[dict[str, list[str]]]:
    """Return the requested permissions that no rule in *owned* covers. Only a wildcard covers a wildcard."""
    # As upstream, each permission must be covered by a single rule.
    owned = tuple(owned)
    return [right for rule in requested for right in break_down(rule) if not any(_covers(one, right) for one in owned)]


def _covers(rule: Rule, permission: Mapping[str, list[str]]) -> bool:
    names = rule.get("resourceNames") or ()
    return (
        _has_all(rule.get("verbs"), permission["verbs"])
        and _has_all(rule.get("apiGroups"), permission.get("apiGroups", ()))
        and all(_covers_resource(rule.get("resources") or (), resource) for resource in permission.get("resources", ()))
        # A rule with resourceNames cannot cover a permission for all objects.
        and (not names or ("resourceNames" in permission and set(permission["resourceNames"]) <= set(names)))
        and all(_covers_url(rule.get("nonResourceURLs") or (), url) for url in permission.get("nonResourceURLs", ()))
    )


def _has_all(words: Sequence[str] | None, requested: Sequence[str]) -> bool:
    words = words or ()
    return ALL in words or all(word in words for word in requested)


def _covers_resource(resources: Sequence[str], resource: str) -> bool:
    if ALL in resources or resource in resources:
        return True
    _, slash, subresource = resource.partition("/")
    # `*/scale` matches that subresource of every resource; `pods/*` is not a wildcard.
    return bool(slash) and f"*/{subresource}" in resources


def _covers_url(urls: Sequence[str], requested: str) -> bool:
    return any(url == requested or (url.endswith(ALL) and requested.startswith(url.rstrip(ALL))) for url in urls)


def compact(permissions: Iterable[Mapping[str, list[str]]]) -> list[dict[str, list[str]]]:
    """Merge single permissions that differ only in their verb. URL rules are not merged and come first."""
    urls: list[dict[str, list[str]]] = []
    merged: dict[tuple[str, str, tuple[str, ...]], dict[str, list[str]]] = {}
    for permission in permissions:
        if "nonResourceURLs" in permission:
            urls.append(dict(permission))
            continue
        # Each input has exactly one group and one resource.
        key = (permission["apiGroups"][0], permission["resources"][0], tuple(permission.get("resourceNames", ())))
        found = merged.setdefault(key, {**permission, "verbs": []})
        found["verbs"] += [verb for verb in permission["verbs"] if verb not in found["verbs"]]
    return [*urls, *merged.values()]

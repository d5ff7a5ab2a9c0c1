"""Rules as `auth can-i --list` and `describe role` list them: a row for each resource, and for each verb on a URL.

Kubernetes: staging/src/k8s.io/kubectl/pkg/util/rbac/rbac.go and pkg/describe/describe.go CombineResourceGroup.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from k8scourse.kube.component_helpers.policy_rules import break_down, compact

HEADER = "Resources\tNon-Resource URLs\tResource Names\tVerbs"

_PARTS = ("verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs")


def policy_rows(rules: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return tab-separated rows, sorted by each rule's Go string form."""
    # Split and merge the rules so that each resource gets one row.
    permissions = compact(right for rule in rules for right in break_down(rule))
    # Upstream sorts by the text of the whole structure, where verbs come first.
    return [
        _row(right)
        for right in sorted(permissions, key=lambda one: "".join(_format_list(one, part) for part in _PARTS))
    ]


def _row(rule: Mapping[str, list[str]]) -> str:
    cells = [_resource(rule), *(_format_list(rule, part) for part in ("nonResourceURLs", "resourceNames", "verbs"))]
    return "\t".join(cells)


def _format_list(rule: Mapping[str, list[str]], part: str) -> str:
    return f"[{' '.join(rule.get(part, ()))}]"


def _resource(rule: Mapping[str, list[str]]) -> str:
    if "resources" not in rule:
        return ""
    resource, slash, subresource = rule["resources"][0].partition("/")
    group = rule["apiGroups"][0]
    # The group goes between the resource and the subresource: `deployments.apps/scale`.
    return f"{resource}.{group}{slash}{subresource}" if group else f"{resource}{slash}{subresource}"

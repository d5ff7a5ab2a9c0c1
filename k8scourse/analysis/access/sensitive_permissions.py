"""Ranks permissions by escalation risk so that truncated lists show the most sensitive ones."""

from collections.abc import Collection, Iterable, Mapping

from k8scourse.kube.apiserver.authorization.rules import ALL

_READ_VERBS = frozenset({"get", "list", "watch", ALL})
_EXEC_VERBS = frozenset({"get", "create", ALL})
_RESOURCES: Mapping[str, frozenset[str]] = {
    "secrets": _READ_VERBS,
    "pods/exec": _EXEC_VERBS,
    "pods/attach": _EXEC_VERBS,
    "serviceaccounts/token": frozenset({"create", ALL}),
    "nodes/proxy": _EXEC_VERBS,
}
"""Sensitive resources and their risky verbs, highest risk first."""
_VERBS = frozenset({"impersonate", "escalate", "bind"})
HARMLESS = len(_RESOURCES) + 2


def risk_rank(resource: str, verbs: Collection[str]) -> int:
    """Rank *verbs* on *resource* from 0 (highest risk) to HARMLESS.

    A permission is sensitive if it allows reading Secrets, running commands in containers, or acting as another user.
    """
    if resource == ALL:
        return 0
    for rank, (name, needed) in enumerate(_RESOURCES.items(), start=1):
        if resource == name and not needed.isdisjoint(verbs):
            return rank
    return HARMLESS if _VERBS.isdisjoint(verbs) else HARMLESS - 1


def sort_by_risk(resources: Iterable[str], verbs: Collection[str]) -> list[str]:
    """Sort sensitive resources first and preserve the order of the rest."""
    return sorted(resources, key=lambda one: risk_rank(one, verbs))

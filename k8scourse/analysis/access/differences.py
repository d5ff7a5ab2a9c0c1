"""Comparison of the access matrices of two RBAC policies."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from k8scourse.analysis.access.grid import NO, SOME, YES, Axes, PermissionMask
from k8scourse.analysis.access.matches import abbreviate_list
from k8scourse.analysis.access.sensitive_permissions import HARMLESS, risk_rank, sort_by_risk
from k8scourse.analysis.access.subjects import Subject, subjects_of
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.authorization.rules import covers_kind
from k8scourse.kube.apiserver.request import RequestInfo

_ONLY = "only "
_Names = frozenset[str] | None


@dataclass(frozen=True, slots=True)
class AccessChange:
    """A change to one cell of the access matrix."""

    subject: Subject
    namespace: str
    """Empty for cluster-wide access."""
    resource: str
    verb: str
    before: str
    """One of "yes", "no", or "only" followed by object names."""
    after: str

    @property
    def is_gain(self) -> bool:
        """Whether the subject gains access. If the resource names changed, it may also have lost some."""
        before, after = _names(self.before), _names(self.after)
        return before is not None and (after is None or bool(after - before))

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        names = ("namespace", "resource", "verb", "before", "after")
        return {"subject": str(self.subject), **{name: getattr(self, name) for name in names}}


@dataclass(frozen=True, slots=True, repr=False)
class AccessChanges:
    """The changed cells of the access matrix."""

    changes: tuple[AccessChange, ...]

    def __len__(self) -> int:
        return len(self.changes)

    def __iter__(self) -> Iterator[AccessChange]:
        return iter(self.changes)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {"changes": [one.to_dict() for one in self.changes]}

    def summary(self) -> list[tuple[str, str, str, str]]:
        """Return rows of (+ or -, subject, verbs and resources, scope).

        Resources with the same changed verbs share a row. The riskiest new permissions come first.
        """
        verbs: dict[tuple[str, str, str, str], list[str]] = {}
        for one in self.changes:
            sign = "+" if one.is_gain else "-"
            partly = f" ({one.before} before, {one.after} after)" if _ONLY in one.before + one.after else ""
            verbs.setdefault((sign, str(one.subject), one.namespace, f"{one.resource}{partly}"), []).append(one.verb)
        lines: dict[tuple[str, str, str, tuple[str, ...]], list[str]] = {}
        for (sign, who, namespace, resource), found in verbs.items():
            lines.setdefault((sign, who, namespace, tuple(found)), []).append(resource)
        rows = [(*line, sort_by_risk(resources, line[-1])) for line, resources in lines.items()]
        rows.sort(key=lambda one: risk_rank(one[-1][0], one[-2]) if one[0] == "+" else HARMLESS)
        return [
            (
                sign,
                who,
                f"{', '.join(found)} on {abbreviate_list(names)}",
                f"in namespace {where}" if where else "everywhere",
            )
            for sign, who, where, found, names in rows
        ]

    def __str__(self) -> str:
        if not self.changes:
            return "No permissions changed."
        return "\n".join(f"{sign} {who}: {what}, {where}" for sign, who, what, where in self.summary())

    __repr__ = __str__


def compare(before: Policy, after: Policy, axes: Axes, subjects: Iterable[Subject] | None = None) -> AccessChanges:
    """Return the cells that differ between two policies for *subjects* (default: all bound subjects).

    A cluster-wide change is reported once, not for each namespace.
    """
    chosen = dict.fromkeys(subjects if subjects is not None else (*subjects_of(before), *subjects_of(after)))
    return AccessChanges(
        tuple(change for subject in chosen for change in _subject_changes(before, after, axes, subject))
    )


def _subject_changes(before: Policy, after: Policy, axes: Axes, subject: Subject) -> Iterator[AccessChange]:
    reported: set[tuple[int, int, str, str]] = set()
    for namespace in _namespaces(before, after, subject):
        old, new = (axes.user_permissions(policy, subject.user, namespace) for policy in (before, after))
        for y, x in axes.differences(old, new, named=True):
            was = _cell(before, subject, namespace, axes, old, (y, x))
            becomes = _cell(after, subject, namespace, axes, new, (y, x))
            if was == becomes or (y, x, was, becomes) in reported:
                continue
            if not namespace:
                reported.add((y, x, was, becomes))
            yield AccessChange(subject, namespace, axes.rows[y].text, axes.verbs[x], was, becomes)


def _namespaces(before: Policy, after: Policy, subject: Subject) -> list[str]:
    """Return the scopes to compare: the cluster ("") and each namespace in which the subject has a binding."""
    found = {grant.namespace for policy in (before, after) for grant in policy.grants(subject.user)}
    return ["", *sorted(found - {""})]


def _cell(
    policy: Policy, subject: Subject, namespace: str, axes: Axes, permissions: PermissionMask, place: tuple[int, int]
) -> str:
    """Return the cell value, including the object names if `resourceNames` restricts access."""
    cell = axes.cell(permissions, *place)
    if cell != SOME:
        return cell
    row, verb = axes.rows[place[0]], axes.verbs[place[1]]
    info = RequestInfo(verb, "", True, group=row.group, resource=row.resource, subresource=row.subresource)
    names = {
        name
        for grant in policy.grants(subject.user, namespace)
        for rule in grant.rules
        if covers_kind(rule, info)
        for name in rule.get("resourceNames") or ()
    }
    return _ONLY + ", ".join(sorted(names))


def _names(cell: str) -> _Names:
    """Return the object names that a cell allows, or None if it allows all objects."""
    if cell == YES:
        return None
    return frozenset(cell.removeprefix(_ONLY).split(", ")) if cell != NO else frozenset()

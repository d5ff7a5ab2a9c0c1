"""Minimal edits to roles and bindings that reverse an authorization decision, each verified on a fork."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.access.differences import AccessChange, AccessChanges, compare
from k8scourse.analysis.access.edits import DROP, Edit, format_flow
from k8scourse.analysis.access.granting_edits import CandidateEdit, GrantSearch, is_editable, rule_resource
from k8scourse.analysis.access.matches import rule_text
from k8scourse.analysis.access.request_attributes import format_resource
from k8scourse.analysis.access.special_verbs import all_axes
from k8scourse.analysis.access.subjects import is_default
from k8scourse.analysis.manifests.lineage import location_in, reference, title
from k8scourse.cluster.origins import Reference, SourceLocation
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.authorization.rules import Rule, rule_allows
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.status import ApiError

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

MAX_EDITS = 3
MAX_BROAD = 1
"""Maximum number of suggested edits that grant broad access."""
MAX_ATTEMPTS = 60
_MAX_EFFECTS = 4


@dataclass(frozen=True, slots=True)
class PolicyEdit:
    """An edit to a role or binding, or a new binding, that reverses an authorization decision."""

    target: Reference
    text: str
    """A description of the edit."""
    effects: AccessChanges
    """Side effects: a rule applies to all bound subjects and to every combination of its verbs and resources."""
    place: SourceLocation | None = None

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        place = None if self.place is None else self.place._asdict()
        return {"target": title(self.target), "edit": self.text, "place": place, **self.effects.to_dict()}

    def __str__(self) -> str:
        place = f"  [{self.place}]" if self.place else ""
        lines = [f"{title(self.target)}: {self.text}{place}"]
        effects = str(self.effects).split("\n") if len(self.effects) else []
        if effects:
            lines.append("  side effects:")
            lines += [f"    {line}" for line in effects[:_MAX_EFFECTS]]
        if len(effects) > _MAX_EFFECTS:
            lines.append(f"    and {len(effects) - _MAX_EFFECTS} more")
        return "\n".join(lines)


def smallest_edits(cluster: BaseCluster, user: UserInfo, info: RequestInfo) -> tuple[PolicyEdit, ...]:
    """Return up to MAX_EDITS edits that reverse the decision, without modifying *cluster*.

    Edits are sorted by the number of permissions that they add, then by size.
    """
    allowed = cluster.view.authorizer.authorize(user, info).allowed
    axes, found, broad = all_axes(cluster.view.registry), [], 0
    if allowed:
        candidates = _revoking_candidates(cluster.view.policy, user, info)
    else:
        candidates = GrantSearch(cluster, user, info).candidates()
    for candidate in sorted(candidates, key=lambda one: one.sort_key)[:MAX_ATTEMPTS]:
        if candidate.gain.is_broad and broad == MAX_BROAD:
            continue
        fork = _apply_on_fork(cluster, candidate)
        if fork is None or fork.view.authorizer.authorize(user, info).allowed == allowed:
            continue
        effects = compare(cluster.view.policy, fork.view.policy, axes)
        others = tuple(one for one in effects if not _matches_request(one, user, info))
        found.append(_edit(cluster, candidate, AccessChanges(others)))
        broad += candidate.gain.is_broad
        if len(found) == MAX_EDITS:
            break
    return tuple(found)


def _apply_on_fork(cluster: BaseCluster, candidate: CandidateEdit) -> BaseCluster | None:
    fork, obj = cluster.fork(), dict(candidate.obj)
    try:
        if candidate.role is not None:
            fork.create(dict(candidate.role))
        if candidate.edit is None:
            fork.create(obj)
        else:
            fork.replace(candidate.edit.apply(obj))
    except ApiError:
        return None
    return fork


def _edit(cluster: BaseCluster, candidate: CandidateEdit, effects: AccessChanges) -> PolicyEdit:
    target = reference(candidate.obj)
    if candidate.edit is None:
        ref = candidate.obj["roleRef"]
        who = format_flow(candidate.obj["subjects"][0])
        if candidate.role is None:
            return PolicyEdit(target, f"new, binds {ref['kind']} {ref['name']} to {who}", effects)
        (rule,) = candidate.role["rules"]
        text = f"new, allows {rule_text(rule)}; and a new {target[0]} {target[2]} binds it to {who}"
        return PolicyEdit(reference(candidate.role), text, effects)
    document = cluster.view.origins.document(target)
    place = None if document is None else location_in(document, candidate.edit.path)
    return PolicyEdit(target, str(candidate.edit), effects, place)


def _matches_request(change: AccessChange, user: UserInfo, info: RequestInfo) -> bool:
    return (
        (change.subject.user.name or change.subject.user) == (user.name or user)
        and (change.resource, change.verb) == (format_resource(info), info.verb)
        and change.namespace == info.namespace
    )


def _revoking_candidates(policy: Policy, user: UserInfo, info: RequestInfo) -> Iterator[CandidateEdit]:
    for grant in policy.grants(user, info.namespace):
        for index, rule in enumerate(grant.rules):
            if not rule_allows(rule, info):
                continue
            if not is_default(grant.binding):
                place = list(grant.binding["subjects"]).index(grant.subject)
                yield CandidateEdit(grant.binding, Edit(DROP, ("subjects", place), grant.subject))
            if is_editable(grant.role or {}):
                yield from (CandidateEdit(grant.role or {}, edit) for edit in _narrowing_edits(index, rule, info))


def _narrowing_edits(index: int, rule: Rule, info: RequestInfo) -> Iterator[Edit]:
    """Yield edits that remove the verb, the resource or the whole rule."""
    for field, word in (("verbs", info.verb), ("resources", rule_resource(info))):
        words = rule.get(field) or []
        if word in words and len(words) > 1:
            yield Edit(DROP, ("rules", index, field, words.index(word)), word)
    yield Edit(DROP, ("rules", index), rule)

"""Explanation of an authorization decision: each relevant binding and the first check that it fails."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.analysis.access.matches import rule_location, source_role
from k8scourse.analysis.access.subjects import is_default
from k8scourse.analysis.display import Displayable
from k8scourse.analysis.manifests.lineage import reference, title
from k8scourse.analysis.reasons.words import in_full
from k8scourse.cluster.origins import Origins, Reference, SourceLocation
from k8scourse.host.characters import escape_controls
from k8scourse.kube.apiserver.authorization.policy import Grant, Policy
from k8scourse.kube.apiserver.authorization.rules import (
    Rule,
    group_matches,
    name_matches,
    resource_matches,
    rule_allows,
    url_matches,
    verb_matches,
)
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.unknown import Unknown, require_known
from k8scourse.simulation.journal import Reason

SUBJECT, SCOPE, ROLE, VERB, GROUP, RESOURCE, NAME = "subject", "scope", "role", "verb", "group", "resource", "name"
"""The checks in evaluation order: three for the binding, then four for a rule."""

_WITHOUT_ROLES = (
    "Allowed without RBAC: members of system:masters have all permissions, and the Node authorizer handles kubelets."
)
_NO_BINDING = "No binding refers to this user or its groups, and RBAC denies requests by default."


@dataclass(frozen=True, slots=True)
class BindingCheck:
    """The result of checking one binding against a request."""

    binding: Reference
    role: Reference
    failed: str
    """The first check that failed, or empty if the binding allows the request."""
    text: str
    index: int | None = None
    """The index of the matching or closest rule, or None if no rules were checked."""
    place: SourceLocation | None = None
    """The source location of that rule."""

    @property
    def allows(self) -> bool:
        """Whether the binding allows the request."""
        return not self.failed

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "binding": title(self.binding),
            "role": title(self.role),
            "rule": None if self.index is None else self.index + 1,
            "failed": self.failed,
            "text": self.text,
            "place": None if self.place is None else self.place._asdict(),
        }

    def __str__(self) -> str:
        rule = "" if self.index is None else f" -> rule {self.index + 1}"
        place = f"  [{self.place}]" if self.place else ""
        return f"{title(self.binding)} -> {title(self.role)}{rule}: {self.text}{place}"


@dataclass(frozen=True, slots=True, repr=False)
class Permission(Displayable):
    """An authorization decision with its explanation. Truthy if the request is allowed.

    If it is `unknown`, using it as a truth value raises UnknownResultError.
    """

    user: str
    question: str
    allowed: bool | None
    """None if it is unknown."""
    reason: str
    """The reason reported by the API server, often empty for a denial."""
    trials: tuple[BindingCheck, ...] = ()
    """The bindings of the user, and others that would allow it if they named the user."""
    cause: Reason | None = None
    """Why no rule matches a denied request, if that was asked."""
    hints: tuple[str, ...] = ()
    """Warnings about likely mistakes in the query."""
    unknown: Unknown | None = None
    """On the copy of a real cluster, why the real one may allow what the copy does not. Otherwise None."""

    def __bool__(self) -> bool:
        require_known(self.unknown)
        return bool(self.allowed)

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "user": self.user,
            "question": self.question,
            "allowed": self.allowed,
            "reason": self.reason,
            "trials": [trial.to_dict() for trial in self.trials],
            "cause": self.cause and in_full(self.cause),
            "hints": list(self.hints),
            "unknown": self.unknown and self.unknown.to_dict(),
        }

    @property
    def headline(self) -> str:
        """The decision in one sentence."""
        if self.unknown:
            return f"Unknown: the copy cannot tell whether {self.user} can {self.question}."
        return f"{'Yes' if self.allowed else 'No'}: {self.user} {'can' if self.allowed else 'cannot'} {self.question}."

    def note_lines(self) -> list[str]:
        if self.unknown:
            return [str(self.unknown)]
        if self.cause:
            return [in_full(self.cause)]
        if self.reason:
            return [f"The API server's reason: {self.reason}"]
        if self.allowed:
            return [_WITHOUT_ROLES]
        return [] if self.trials else [_NO_BINDING]

    def __str__(self) -> str:
        lines = [*self.hints, self.headline, *(f"  {one}" for one in (*self.note_lines(), *self.trials))]
        return escape_controls("\n".join(lines))

    __repr__ = __str__


def check_bindings(
    policy: Policy, user: UserInfo, info: RequestInfo, origins: Origins | None = None
) -> tuple[BindingCheck, ...]:
    """Check the bindings of *user* against a request, listing those that allow it first.

    Also include non-default bindings of other subjects that would allow the request.
    """
    own = list(policy.grants(user))
    found = [_check_binding(policy, grant, info, origins) for grant in own if not _is_irrelevant_default(grant, info)]
    mine = {id(grant.binding) for grant in own}
    for binding in policy.bindings:
        if id(binding) in mine or is_default(binding):
            continue
        grant = Grant(binding, {}, policy.role_of(binding))
        trial = _check_binding(policy, grant, info, origins)
        if trial.allows:
            text = f"would allow it, but applies to {_format_subjects(grant)}"
            found.append(BindingCheck(trial.binding, trial.role, SUBJECT, text, trial.index, trial.place))
    return tuple(sorted(found, key=lambda one: not one.allows))


def _is_irrelevant_default(grant: Grant, info: RequestInfo) -> bool:
    """Return whether the grant comes from a default binding that is irrelevant to the request."""
    return is_default(grant.binding) and not any(rule_allows(rule, info) for rule in grant.rules)


def _format_subjects(grant: Grant) -> str:
    return ", ".join(map(_subject_text, grant.binding.get("subjects") or ())) or "nobody"


def _subject_text(subject: Mapping[str, str]) -> str:
    """Format a binding's subject, including the namespace for a ServiceAccount."""
    place = f"{subject['namespace']}/" if subject.get("namespace") else ""
    return f"{subject['kind']} {place}{subject['name']}"


def _check_binding(policy: Policy, grant: Grant, info: RequestInfo, origins: Origins | None) -> BindingCheck:
    ref = grant.binding["roleRef"]
    role = (ref["kind"], grant.namespace if ref["kind"] == "Role" else "", ref["name"])
    binding = reference(grant.binding)
    if grant.namespace and grant.namespace != info.namespace:
        place = f"in namespace {grant.namespace} only"
        requested = f"namespace {info.namespace}" if info.namespace else "the whole cluster"
        return BindingCheck(binding, role, SCOPE, f"applies {place}, but the request is for {requested}")
    if grant.role is None:
        return BindingCheck(binding, role, ROLE, "this role does not exist")
    if not grant.rules:
        return BindingCheck(binding, role, ROLE, "this role has no rules")
    index, failures = min(
        ((index, list(_failures(rule, info))) for index, rule in enumerate(grant.rules)),
        key=lambda one: (len(one[1]), one[0]),
    )
    source = source_role(policy, grant.role, grant.rules[index])
    home = reference(grant.role if source is None else source)
    place = None if origins is None else rule_location(origins, home, grant.rules[index], info.verb)
    if not failures:
        return BindingCheck(binding, role, "", "allows it", index, place)
    return BindingCheck(binding, role, *failures[0], index, place)


def _failures(rule: Rule, info: RequestInfo) -> Iterator[tuple[str, str]]:
    """Yield (check, reason) for each check that a rule fails, in the API server's order."""
    if not verb_matches(rule, info.verb):
        yield VERB, f"{go_quote(info.verb)} is not one of its verbs ({', '.join(rule.get('verbs') or ())})"
    if not info.is_resource_request:
        if not url_matches(rule, info.path):
            yield (
                RESOURCE,
                f"the path {info.path} is not among {', '.join(rule.get('nonResourceURLs') or ()) or 'none'}",
            )
        return
    if not group_matches(rule, info.group):
        groups = ", ".join(map(go_quote, rule.get("apiGroups") or ())) or "none"
        yield GROUP, f"{info.resource} belongs to the API group {go_quote(info.group)}, not to {groups}"
    if not resource_matches(rule, info.resource, info.subresource):
        yield RESOURCE, _resource_failure(rule, info)
    if not name_matches(rule, info.name):
        names = ", ".join(rule["resourceNames"])
        requested = (
            f"{go_quote(info.name)} is not among"
            if info.name
            else "the request has no object name, but the rule is restricted to"
        )
        yield NAME, f"{requested} {names}"


def _resource_failure(rule: Rule, info: RequestInfo) -> str:
    resources = rule.get("resources") or ()
    requested = f"{info.resource}/{info.subresource}" if info.subresource else info.resource
    text = f"{requested} is not one of its resources ({', '.join(resources) or 'none'})"
    if info.subresource and info.resource in resources:
        text += f"; {info.resource} does not cover {requested}"
    if f"{info.resource}/*" in resources:
        text += f"; {info.resource}/* matches nothing"
    return text

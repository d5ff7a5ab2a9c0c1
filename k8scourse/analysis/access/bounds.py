"""Exact comparison of RBAC permissions over all subjects, namespaces, served resources, verbs and object names."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from k8scourse.analysis.access.grid import ResourceRow, targets_own_namespace
from k8scourse.analysis.access.matches import NAMELESS_VERBS
from k8scourse.analysis.access.subjects import GROUP, Subject, is_default, subject_of
from k8scourse.kube.apiserver.authorization.policy import Grant, Policy
from k8scourse.kube.apiserver.authorization.rules import (
    Rule,
    group_matches,
    resource_matches,
    rule_allows,
    verb_matches,
)
from k8scourse.kube.apiserver.request import RequestInfo


class Permissions(NamedTuple):
    """Rules that apply to a subject in one namespace, or everywhere if `namespace` is empty."""

    subject: Subject
    namespace: str
    rules: Sequence[Rule]


class PermissionDifference(NamedTuple):
    """A request that is denied although it is required, or allowed although it is not permitted."""

    subject: Subject
    request: RequestInfo
    grant: Grant | None = None
    """The grant that allows the request, or None if it is denied."""
    rule: int = 0
    """The index of the allowing rule in the grant's role."""


def missing_permission(
    policy: Policy, required: Iterable[Permissions], rows: Sequence[ResourceRow]
) -> PermissionDifference | None:
    """Return the first required request on *rows* that *policy* denies, or None."""
    for subject, namespace, rules in required:
        granted = [rule for grant in policy.grants(subject.user, namespace) for rule in grant.rules]
        if found := _first_uncovered(rules, granted, namespace, rows):
            return PermissionDifference(subject, found[1])
    return None


def excess_permission(
    policy: Policy, before: Policy, permitted: Sequence[Permissions], rows: Sequence[ResourceRow]
) -> PermissionDifference | None:
    """Return the first request on *rows* that *policy* allows beyond *permitted*, or None.

    Subjects that *permitted* does not mention may keep what they had in *before*. The others may keep only what the
    default bindings gave them.
    """
    limited = {item.subject for item in permitted}
    unchanged = {id(binding) for binding in before.bindings if before.role_of(binding) is policy.role_of(binding)}
    for binding in policy.bindings:
        if id(binding) in unchanged and is_default(binding):
            continue
        for entry in binding.get("subjects") or ():
            grant = Grant(binding, entry, policy.role_of(binding))
            subject = subject_of(entry, grant.namespace)
            if id(binding) in unchanged and subject not in limited:
                continue
            kept = before.grants(subject.user, grant.namespace)
            bound = [rule for old in kept if subject not in limited or is_default(old.binding) for rule in old.rules]
            for item in permitted:
                if _includes(item.subject, subject) and item.namespace in ("", grant.namespace):
                    bound += item.rules
            if found := _first_uncovered(grant.rules, bound, grant.namespace, rows):
                return PermissionDifference(subject, found[1], grant, found[0])
    return None


def _includes(wider: Subject, subject: Subject) -> bool:
    return wider == subject or (wider.kind == GROUP and wider.name in subject.user.groups)


def _first_uncovered(
    rules: Sequence[Rule], bound: Sequence[Rule], namespace: str, rows: Sequence[ResourceRow]
) -> tuple[int, RequestInfo] | None:
    """Return the index of a rule and a request that it allows but no rule of *bound* does."""
    for index, rule in enumerate(rules):
        if rule not in bound:
            for request in _requests(rule, namespace, rows):
                if not any(rule_allows(other, request) for other in bound):
                    return index, request
    return None


def _requests(rule: Rule, namespace: str, rows: Sequence[ResourceRow]) -> Iterator[RequestInfo]:
    """Yield the requests that a rule allows. A request without a name stands for all names."""
    for path in () if namespace else rule.get("nonResourceURLs") or ():
        yield from (RequestInfo(verb, path) for verb in dict.fromkeys(rule["verbs"]))
    names = dict.fromkeys(rule.get("resourceNames") or ("",))
    for row in rows:
        if not (group_matches(rule, row.group) and resource_matches(rule, row.resource, row.subresource)):
            continue
        for verb in row.verbs:
            in_scope = row.namespaced or verb == "bind" or targets_own_namespace(row.resource, row.subresource, verb)
            if not verb_matches(rule, verb) or (namespace and not in_scope):
                continue
            for name in names:
                if not name or row.subresource or verb not in NAMELESS_VERBS:
                    yield RequestInfo(verb, "", True, row.group, "", namespace, row.resource, row.subresource, name)

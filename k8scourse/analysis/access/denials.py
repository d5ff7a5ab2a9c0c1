"""The reason for a request that RBAC forbids.

RBAC has no rule that denies, so there is no deciding branch. Each reason is tested instead: the authorizer allows a
request that differs in just that part.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from k8scourse.analysis.access.subjects import GROUP, is_default, parse_subject, subject_of
from k8scourse.kube.apiserver.authorization.policy import Grant
from k8scourse.kube.apiserver.authorization.rbac import Policy, find_grant
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.simulation.journal import Reason

_VERBS = ("get", "list", "watch", "create", "update", "patch", "delete")


def denial_reason(policy: Policy, user: UserInfo, info: RequestInfo) -> Reason:
    """Return why no rule matches a request. If a binding is wrong in two ways, the second is its cause."""
    request = {"user": user.name, "scope": info.namespace or "default", "resource": info.resource, "verb": info.verb}
    denial = Reason(Code.NO_BINDING, ("User", "", user.name), request)
    namesakes = list(_namesakes(policy, user, denial))
    for other, grant, reason in namesakes:
        if (match := find_grant(policy, other, info)) and match.grant.binding is grant.binding:
            return reason
    grants = [grant for grant in policy.grants(user) if _is_from_a_user(grant.binding)]
    if reason := _near_miss(policy, user, info, grants, denial):
        return reason
    for other, grant, reason in namesakes:
        applies = _is_from_a_user(grant.binding) and grant.namespace in ("", info.namespace)
        if applies and (second := _near_miss(policy, other, info, [grant], denial, only=grant.binding)):
            return reason._replace(causes=(second,))
    return denial._replace(code=Code.NO_RULE_MATCHES) if grants else denial


def _is_from_a_user(binding: Object) -> bool:
    return not (is_default(binding) or binding["metadata"]["name"].startswith(("system:", "kubeadm:")))


def _near_miss(
    policy: Policy, user: UserInfo, info: RequestInfo, grants: list[Grant], denial: Reason, only: Object | None = None
) -> Reason | None:
    """Return the one part in which a request differs from what is allowed, by any binding or *only* by one."""

    def is_allowed(binding: Object | None = only, **changes: str) -> bool:
        match = find_grant(policy, user, replace(info, **changes))
        return match is not None and (binding is None or match.grant.binding is binding)

    def reason(code: Code, **facts: object) -> Reason:
        return Reason(code, denial.subject, {**denial.facts, **facts})

    for names in (rule.get("resourceNames") for grant in grants for rule in grant.rules):
        if names and is_allowed(name=names[0]):
            return reason(Code.NAME_NOT_COVERED if info.name else Code.REQUEST_HAS_NO_NAME, names=names)
    if any(is_allowed(group=group) for group in _other_groups(grants, info)):
        return reason(Code.GROUP_NOT_COVERED, group=info.group or '""')
    if verbs := [verb for verb in _VERBS if is_allowed(verb=verb)]:
        return reason(Code.VERB_NOT_COVERED, verbs=verbs)
    if info.subresource and is_allowed(subresource="", verb="get"):
        return reason(Code.SUBRESOURCE_NOT_COVERED)
    for grant in _suspects(grants, info.namespace):
        if grant.namespace and is_allowed(grant.binding, namespace=grant.namespace):
            return reason_for(grant.binding, Code.NAMESPACE_NOT_COVERED, **denial.facts, namespace=grant.namespace)
        if grant.role is None:
            role = grant.binding["roleRef"]
            searched = grant.namespace if role["kind"] == "Role" else ""
            facts = {"role_kind": role["kind"], "role": role["name"], "searched": searched}
            return reason_for(grant.binding, Code.ROLE_MISSING, **denial.facts, **facts)
    return None


def _other_groups(grants: list[Grant], info: RequestInfo) -> list[str]:
    """Return the API groups in which a rule may have placed the requested resource by mistake."""
    groups = [""]
    for grant in grants:
        for rule in grant.rules:
            if info.resource in (rule.get("resources") or ()):
                groups += rule.get("apiGroups") or ()
    return [group for group in dict.fromkeys(groups) if group != info.group]


def _suspects(grants: list[Grant], namespace: str) -> list[Grant]:
    """Return the grants whose binding may be blamed for a request, beginning with those that apply to it."""
    applying = [grant for grant in grants if grant.namespace in ("", namespace)]
    # If a binding does reach the namespace, its role may be the mistake, and a binding elsewhere may be right.
    return applying if applying and namespace else [*applying, *grants]


def _namesakes(policy: Policy, user: UserInfo, denial: Reason) -> Iterator[tuple[UserInfo, Grant, Reason]]:
    """Yield the bound subjects that have the user's name but another kind or namespace, each with its grant."""
    own = parse_subject(user.name)
    kinds = dict.fromkeys(user.groups, GROUP) | {user.name: own.kind, own.name: own.kind}
    applying = [grant.binding for grant in policy.grants(user)]
    for binding in policy.bindings:
        if binding in applying:
            continue
        for entry in binding.get("subjects") or ():
            other = subject_of(entry, binding["metadata"].get("namespace", ""))
            if other.name not in kinds:
                continue
            facts: dict[str, Any] = {**denial.facts, "entry": other.name}
            if other.kind == kinds[other.name]:
                code = Code.SUBJECT_ELSEWHERE
                facts |= {"written": other.namespace, "actual": own.namespace}
            else:
                code = Code.SUBJECT_KIND_DIFFERS
                facts |= {"written": other.kind, "actual": kinds[other.name]}
            for grant in policy.grants(other.user):
                if grant.binding is binding:
                    yield other.user, grant, reason_for(binding, code, **facts)

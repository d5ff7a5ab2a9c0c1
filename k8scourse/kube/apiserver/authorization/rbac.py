"""The RBAC authorizer.

RBAC is purely additive: it allows a request or has no opinion, but never denies one explicitly.

Source: plugin/pkg/auth/authorizer/rbac/rbac.go
"""

from collections.abc import Callable
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.authorization.authorizer import NO_OPINION, AuthorizationDecision
from k8scourse.kube.apiserver.authorization.policy import GROUP, RESOURCES, Grant, Policy
from k8scourse.kube.apiserver.authorization.rules import Rule, covers_kind, name_matches
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.apiserver.users import UserInfo

type Replacement = Callable[[Policy, UserInfo, RequestInfo], bool | None]
"""A user's function that decides in place of RBAC, unless it returns None."""


class RuleMatch(NamedTuple):
    """The grant and rule that allow a request."""

    grant: Grant
    rule: Rule
    for_every_name: bool
    """Whether the same grant allows the request for every name and namespace."""


class AccessCheck(NamedTuple):
    """A client's request, or its `can-i` question, with the answer and the roles and bindings of that moment."""

    number: int
    user: UserInfo
    info: RequestInfo
    allowed: bool
    policy: Policy


def find_grant(policy: Policy, user: UserInfo, info: RequestInfo) -> RuleMatch | None:
    """Return the first grant and rule that allow the request, or None."""
    names_matter = False
    for grant in policy.grants(user, info.namespace):
        for rule in grant.rules:
            if covers_kind(rule, info):
                # Once any rule with resourceNames or any namespaced binding has been seen, the result may depend on the
                # name or namespace, even if that rule does not match this request.
                names_matter = names_matter or bool(rule.get("resourceNames") or grant.namespace)
                if not info.is_resource_request or name_matches(rule, info.name):
                    return RuleMatch(grant, rule, not names_matter)
    return None


def decide(policy: Policy, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
    """Evaluate the request against *policy* and return the decision with its reason."""
    found = find_grant(policy, user, info)
    return not_allowed(policy, user, info) if found is None else allow(found)


def allow(found: RuleMatch) -> AuthorizationDecision:
    """Return the decision for a matching rule."""
    return AuthorizationDecision(True, found.grant.reason)


def not_allowed(policy: Policy, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
    """Return the decision when no rule matches. The reason lists missing roles that the user's bindings reference."""
    # Deduplicate the errors, preserving their order.
    errors = list(dict.fromkeys(grant.error for grant in policy.grants(user, info.namespace) if grant.error))
    if not errors:
        return NO_OPINION
    return AuthorizationDecision(False, f"RBAC: {errors[0]}" if len(errors) == 1 else f"RBAC: [{', '.join(errors)}]")


class RBACAuthorizer:
    """Authorizes requests using the roles and bindings in *storage*."""

    def __init__(self, storage: Storage, policy: Policy | None = None, is_allowed: Replacement | None = None) -> None:
        """Use *policy* if one has already been built for *storage*; otherwise build it lazily."""
        self._is_allowed = is_allowed
        self._storage = storage
        self._policy = policy
        storage.listeners.append(self)

    @property
    def policy(self) -> Policy:
        """The current roles and bindings."""
        if self._policy is None:
            self._policy = Policy(*(self._storage.list(resource) for resource in RESOURCES))
        return self._policy

    def changed(self, group_resource: str, old: Any, new: Any) -> None:
        """Invalidate the cached policy when a role or binding changes."""
        # Roles change rarely, so rebuilding is simpler than updating incrementally.
        if group_resource.endswith(GROUP):
            self._policy = None

    def authorize(self, user: UserInfo, info: RequestInfo) -> AuthorizationDecision:
        """Return whether a rule allows the request, and through which binding."""
        if self._is_allowed and (allowed := self._is_allowed(self.policy, user, info)) is not None:
            return AuthorizationDecision(True, "allowed by `is_allowed`") if allowed else NO_OPINION
        # The key omits the namespace and name so that the decision can be reused.
        key = (user.name, user.groups, info.verb, info.group, info.resource, info.subresource)
        cached_decisions = self.policy.decision_cache
        known = cached_decisions.get(key) if info.is_resource_request else None
        if known is not None:
            return known
        found = find_grant(self.policy, user, info)
        if found is None:
            return not_allowed(self.policy, user, info)
        if found.for_every_name and info.is_resource_request:
            cached_decisions[key] = allow(found)
        return allow(found)

"""Authorizes impersonation (kubectl --as) and computes the impersonated user.

Five modes are tried, and the first that allows the request wins. Four are constrained: they require one grant for the
target identity (impersonate:MODE) and another for the action (impersonate-on:MODE:VERB). The last is the legacy
impersonate verb, which allows everything that the target may do. If all modes deny the request, the first error is
returned.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation/{constrained_impersonation,mode}.go
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from k8scourse.kube.apiserver.authorization.authorizer import Authorizer, forbidden
from k8scourse.kube.apiserver.authorization.impersonation_headers import requested_user
from k8scourse.kube.apiserver.authorization.impersonation_rules import extra_error, forbidden_group
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import (
    ANONYMOUS,
    AUTHENTICATED_GROUP,
    NODES_GROUP,
    UNAUTHENTICATED_GROUP,
    UserInfo,
    node_of,
    service_account_groups,
    service_account_of,
)
from k8scourse.kube.machinery.status import ApiError

AUTHENTICATION = "authentication.k8s.io"
NODE_NAME_KEY = "authentication.kubernetes.io/node-name"
ASSOCIATED_KEYS = "authentication.kubernetes.io/associated-node-keys"
# One wildcard check is cheaper than many individual checks, and it usually succeeds for such requesters.
WILDCARD_THRESHOLD = 4
"""With at least this many groups or values, a wildcard grant is checked first."""


class ImpersonatedUser(NamedTuple):
    """The identity that a request impersonates."""

    user: UserInfo
    constraint: str
    """The verb that allowed the impersonation, for the audit log. Empty in legacy mode."""


class ImpersonationMode(NamedTuple):
    """One way to authorize impersonation."""

    name: str
    applies_to: Callable[[UserInfo, UserInfo], bool]
    """Whether the mode applies to the given target user and requester."""

    @property
    def verb(self) -> str:
        """The verb required on the target user and its groups, UID and extra fields."""
        return f"impersonate:{self.name}" if self.name else "impersonate"


def _has_only_username(user: UserInfo) -> bool:
    # Groups, a UID or extra fields could grant more than the identity normally has.
    return not (user.uid or user.groups or user.extra)


def _is_own_node(wanted: UserInfo, requester: UserInfo) -> bool:
    # A pod's service account token contains its node name, so a node agent can impersonate only that node.
    node = node_of(wanted.name) if _has_only_username(wanted) else ""
    is_account = service_account_of(requester.name) is not None
    return bool(node) and is_account and requester.extra_value(NODE_NAME_KEY) == node


ASSOCIATED_NODE = ImpersonationMode("associated-node", _is_own_node)
LEGACY = ImpersonationMode("", lambda _wanted, _requester: True)
# Ordered from narrowest to broadest, so that the smallest sufficient grant allows the request.
MODES = (
    ASSOCIATED_NODE,
    ImpersonationMode("arbitrary-node", lambda wanted, _: _has_only_username(wanted) and bool(node_of(wanted.name))),
    ImpersonationMode(
        "serviceaccount", lambda wanted, _: _has_only_username(wanted) and service_account_of(wanted.name) is not None
    ),
    # Nodes and service accounts have their own modes, so a grant for ordinary users must not cover them.
    ImpersonationMode(
        "user-info", lambda wanted, _: not node_of(wanted.name) and service_account_of(wanted.name) is None
    ),
    LEGACY,
)


class Impersonation:
    """Authorizes impersonation, trying each requester's last successful mode first."""

    def __init__(self, authorizer: Authorizer, modes: Sequence[ImpersonationMode] = MODES) -> None:
        self._authorizer = authorizer
        self._modes = modes
        self.last_modes: dict[str, int] = {}
        """The index of the last successful mode, by requester name."""

    def apply(self, requester: UserInfo, headers: Mapping[str, str], info: RequestInfo) -> ImpersonatedUser | None:
        """Return the identity that *headers* impersonate, or None if they request no impersonation.

        Raises ApiError: 400 if the headers specify no user, 403 if no mode allows the request.
        """
        wanted = requested_user(headers)
        if wanted is None:
            return None
        denials: list[ApiError] = []
        # This cache is observable, because the error returned is that of the mode tried first.
        last = self.last_modes.get(requester.name)
        every = range(len(self._modes))
        order = every if last is None else (last, *(index for index in every if index != last))
        for index in order:
            mode = self._modes[index]
            if not mode.applies_to(wanted, requester):
                continue
            try:
                user = _ModeCheck(self._authorizer, mode, requester, wanted).allowed_user(info)
            except ApiError as error:
                denials.append(error)
                continue
            self.last_modes[requester.name] = index
            return ImpersonatedUser(user, mode.verb if mode.name else "")
        raise denials[0]  # never empty: legacy mode always applies


class _ModeCheck(NamedTuple):
    """The checks of one mode; each raises ApiError 403."""

    authorizer: Authorizer
    mode: ImpersonationMode
    requester: UserInfo
    target: UserInfo

    def allowed_user(self, info: RequestInfo) -> UserInfo:
        """Authorize the impersonation and return the resulting user."""
        # Constrained modes check the action before the identity, so the error names the action if both grants are
        # missing.
        if self.mode.name:
            self._authorize(replace(info, verb=f"impersonate-on:{self.mode.name}:{info.verb}"))
        user = self._authorize_username()
        if self.target.uid:
            self._authorize(self._request_info("uids", self.target.uid))
        self._check_groups()
        self._check_extra()
        # The implicit group follows from the user name and needs no authorization.
        return replace(user, groups=_with_implicit_group(user))

    def _authorize(self, info: RequestInfo) -> None:
        requester = self.requester
        if self.mode is ASSOCIATED_NODE:
            # One grant covers the nodes of all the account's pods, so hide the specific node and pod.
            keys = tuple(key for key, _ in requester.extra)
            requester = replace(requester, extra=((ASSOCIATED_KEYS, keys),))
            if info.verb == self.mode.verb:
                info = replace(info, name="*")
        verdict = self.authorizer.authorize(requester, info)
        if not verdict.allowed:
            raise forbidden(self.requester, info, verdict.reason)

    def _request_info(self, resource: str, name: str, *, namespace: str = "", subresource: str = "") -> RequestInfo:
        """Build the authorization request for impersonating *name*."""
        # The legacy verb uses the core group for users, groups and service accounts, and authentication.k8s.io for
        # extra fields and UIDs.
        is_core = not self.mode.name and resource in ("users", "groups", "serviceaccounts")
        return RequestInfo(
            self.mode.verb,
            "",
            is_resource_request=True,
            group="" if is_core else AUTHENTICATION,
            version="v1",
            namespace=namespace,
            resource=resource,
            subresource=subresource,
            name=name,
        )

    def _authorize_username(self) -> UserInfo:
        """Authorize the target user name and return the user with the groups that the name implies."""
        wanted = self.target
        requested = self._request_info("users", wanted.name)
        node, account = node_of(wanted.name), service_account_of(wanted.name)
        groups = wanted.groups
        # Legacy mode treats a node as an ordinary user.
        if node and self.mode.name:
            requested, groups = self._request_info("nodes", node), (NODES_GROUP,)
        if account is not None:
            requested = self._request_info("serviceaccounts", account[1], namespace=account[0])
            # In legacy mode, explicitly requested groups replace the default ones.
            groups = groups or service_account_groups(account[0])
        self._authorize(requested)
        return replace(wanted, groups=groups)

    def _check_groups(self) -> None:
        groups = self.target.groups
        if self.mode.name:
            group, error = forbidden_group(groups)
            if error:
                raise forbidden(self.requester, self._request_info("groups", group), error)
            # Try a single wildcard check first, and fall back to checking each group.
            if len(groups) >= WILDCARD_THRESHOLD and self._allows(self._request_info("groups", "*")):
                return
        for group in groups:
            self._authorize(self._request_info("groups", group))

    def _check_extra(self) -> None:
        extra = self.target.extra
        if self.mode.name:
            error = extra_error(extra)
            if error:
                raise forbidden(self.requester, self._request_info("userextras", ""), error)
            many = len(extra) >= WILDCARD_THRESHOLD or sum(len(values) for _, values in extra) >= WILDCARD_THRESHOLD
            if many and self._allows(self._request_info("userextras", "*", subresource="*")):
                return
        for key, values in extra:
            for value in values:
                self._authorize(self._request_info("userextras", value, subresource=key))

    def _allows(self, info: RequestInfo) -> bool:
        return self.authorizer.authorize(self.requester, info).allowed


def _with_implicit_group(user: UserInfo) -> tuple[str, ...]:
    """Return the user's groups, including system:authenticated or system:unauthenticated."""
    groups = user.groups
    # A named user who explicitly requests system:unauthenticated is not also added to system:authenticated.
    if user.name != ANONYMOUS and UNAUTHENTICATED_GROUP in groups:
        return groups
    implied = UNAUTHENTICATED_GROUP if user.name == ANONYMOUS else AUTHENTICATED_GROUP
    return groups if implied in groups else (*groups, implied)

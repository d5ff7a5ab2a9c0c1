"""Permissions as bitmasks, with one bit per resource and verb.

Each role is converted once, so computing the permissions of hundreds of subjects is cheap.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.analysis.access.matches import NAMELESS_VERBS
from k8scourse.kube.apiserver.authorization.authorizer import MASTERS
from k8scourse.kube.apiserver.authorization.policy import Policy
from k8scourse.kube.apiserver.authorization.rules import group_matches, resource_matches, verb_matches
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.kinds.registry import Registry

Role = Mapping[str, Any]

VERBS = ("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection")
YES, SOME, NO, NONE = "yes", "some", "no", ""
"""Cell values: allowed for all objects, allowed for named objects only, denied, and verb not supported."""


class ResourceRow(NamedTuple):
    """A resource or subresource."""

    group: str
    resource: str
    subresource: str
    namespaced: bool
    verbs: tuple[str, ...]

    @property
    def text(self) -> str:
        """The resource as `question` takes it: ``pods/log``, ``deployments.apps/scale``."""
        name = f"{self.resource}.{self.group}" if self.group else self.resource
        return f"{name}/{self.subresource}" if self.subresource else name


def rows_of(registry: Registry) -> tuple[ResourceRow, ...]:
    """Return one row per served resource, each followed by its subresources."""
    rows: dict[tuple[str, str], list[ResourceRow]] = {}
    for info in registry:
        rows.setdefault(
            (info.group, info.plural),
            [
                ResourceRow(info.group, info.plural, "", info.namespaced, info.verbs),
                *(ResourceRow(info.group, info.plural, sub.name, info.namespaced, sub.verbs)
                  for sub in info.subresources.values()),
            ],
        )  # fmt: skip
    return tuple(row for found in rows.values() for row in found)


class PermissionMask(NamedTuple):
    """Bitmasks of the actions allowed on all objects (`every`) and on named objects only (`some`)."""

    every: int = 0
    some: int = 0


class Axes:
    """The rows and columns of an access matrix, with a cache of each role's bitmasks."""

    def __init__(self, rows: Sequence[ResourceRow], verbs: Sequence[str] = VERBS) -> None:
        """Create axes from all or some of the rows returned by `rows_of`."""
        self.rows, self.verbs = tuple(rows), tuple(verbs)
        self.served = self._bits(lambda row, verb: verb in row.verbs)
        self.in_namespace = self._bits(
            lambda row, verb: (
                row.namespaced or verb == "bind" or targets_own_namespace(row.resource, row.subresource, verb)
            )  # a ClusterRole is bound in the namespace of the binding
        )
        """The cells for namespaced requests, which a RoleBinding can allow."""
        self._nameless = sum(1 << x for x, verb in enumerate(self.verbs) if verb in (*NAMELESS_VERBS, "list", "watch"))
        """The verbs whose requests have no object name and therefore match "" in `resourceNames`."""
        self._roles: dict[int, tuple[Role, PermissionMask]] = {}

    def _bits(self, holds: Callable[[ResourceRow, str], bool]) -> int:
        width = len(self.verbs)
        return sum(
            1 << (y * width + x)
            for y, row in enumerate(self.rows)
            for x, verb in enumerate(self.verbs)
            if holds(row, verb)
        )

    def role_permissions(self, role: Role) -> PermissionMask:
        """Return the permissions that a role grants."""
        known = self._roles.get(id(role))
        if known is None:  # keep a reference to the role so that its id is not reused
            known = self._roles[id(role)] = (role, self._rules_to_mask(role.get("rules") or ()))
        return known[1]

    def user_permissions(self, policy: Policy, user: UserInfo, namespace: str = "") -> PermissionMask:
        """Return the permissions of *user* in *namespace*, or cluster-wide if it is empty.

        A RoleBinding never grants access to cluster-scoped resources.
        """
        if MASTERS in user.groups:
            return PermissionMask(self.served)
        every = some = 0
        for grant in policy.grants(user, namespace):
            if grant.role is None:
                continue
            found = self.role_permissions(grant.role)
            reach = self.in_namespace if grant.namespace else -1
            every |= found.every & reach
            some |= found.some & reach
        return PermissionMask(every, some & ~every)

    def cell(self, mask: PermissionMask, y: int, x: int) -> str:
        """Return YES, SOME, NO or NONE for row *y* and verb *x*."""
        bit = 1 << (y * len(self.verbs) + x)
        if mask.every & bit:
            return YES
        if mask.some & bit:
            return SOME
        return NO if self.served & bit else NONE

    def _rules_to_mask(self, rules: Iterable[Any]) -> PermissionMask:
        every = some = 0
        for rule in rules:
            names = rule.get("resourceNames")
            columns = sum(1 << x for x, verb in enumerate(self.verbs) if verb_matches(rule, verb))
            unnamed = sum(1 << x for x, verb in enumerate(self.verbs) if verb in NAMELESS_VERBS) if names else 0
            nameless = columns & self._nameless if names and "" in names else 0
            for y, row in enumerate(self.rows):
                if group_matches(rule, row.group) and resource_matches(rule, row.resource, row.subresource):
                    bits = (columns if row.subresource else columns & ~unnamed) << (y * len(self.verbs))
                    every, some = (every, some | bits) if names else (every | bits, some)
                    every |= nameless << (y * len(self.verbs)) if not row.subresource else 0
        return PermissionMask(every & self.served, some & self.served)


def targets_own_namespace(resource: str, subresource: str, verb: str) -> bool:
    """Return whether the request targets one Namespace by name, and so is authorized within that namespace."""
    return resource == "namespaces" and (bool(subresource) or verb in ("get", "update", "patch", "delete"))

"""A snapshot of a cluster's roles and bindings, indexed by subject.

Source: pkg/registry/rbac/validation/rule.go DefaultRuleResolver
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from k8scourse.kube.apiserver.authorization.authorizer import AuthorizationDecision
from k8scourse.kube.apiserver.authorization.rules import Rule
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object

GROUP = "rbac.authorization.k8s.io"
RESOURCES = tuple(f"{plural}.{GROUP}" for plural in ("roles", "clusterroles", "rolebindings", "clusterrolebindings"))
"""The RBAC resources, in the order of Policy's arguments."""

_SERVICE_ACCOUNT = "system:serviceaccount:"


class Grant(NamedTuple):
    """A binding that applies to a user through one of its subjects.

    The API server cites one grant as the reason for allowing a request.
    """

    binding: Object
    subject: Object
    """The binding's first subject that matches the user."""
    role: Object | None
    """None if the referenced role does not exist."""

    @property
    def namespace(self) -> str:
        """The namespace in which the grant applies, or "" for a ClusterRoleBinding."""
        return self.binding["metadata"].get("namespace", "")

    @property
    def rules(self) -> list[Rule]:
        """The rules that are granted."""
        return (self.role or {}).get("rules") or []

    @property
    def source(self) -> str:
        """The grant as described in the API server's authorization reasons."""
        name = self.binding["metadata"]["name"]
        # Upstream writes "name/namespace", the reverse of the usual order.
        full_name = f"{name}/{self.namespace}" if self.namespace else name
        return f"{self._kind} {go_quote(full_name)} {self._effect}"

    @property
    def nameless_source(self) -> str:
        """Like `source`, but without the user-chosen binding name."""
        return f"{self._kind} {self._effect}"

    @property
    def reason(self) -> str:
        """The API server's reason for allowing a request."""
        return f"RBAC: allowed by {self.source}"

    @property
    def _kind(self) -> str:
        return "RoleBinding" if self.namespace else "ClusterRoleBinding"

    @property
    def _effect(self) -> str:
        ref, who = self.binding["roleRef"], self.subject["name"]
        if self.subject["kind"] == "ServiceAccount":
            who = f"{who}/{self.subject.get('namespace') or self.namespace}"
        return f"of {ref['kind']} {go_quote(ref['name'])} to {self.subject['kind']} {go_quote(who)}"

    @property
    def error(self) -> str:
        """The error message if the role does not exist, otherwise ""."""
        if self.role is not None:
            return ""
        ref = self.binding["roleRef"]
        return f"{ref['kind'].lower()}.{GROUP} {go_quote(ref['name'])} not found"


class Policy:
    """An immutable snapshot of roles and bindings, rebuilt whenever one of them changes."""

    def __init__(
        self,
        roles: Iterable[Object] = (),
        cluster_roles: Iterable[Object] = (),
        role_bindings: Iterable[Object] = (),
        cluster_role_bindings: Iterable[Object] = (),
    ) -> None:
        """Index the objects. Bindings are evaluated in the given order, ClusterRoleBindings first."""
        self.roles = {(role["metadata"]["namespace"], role["metadata"]["name"]): role for role in roles}
        self.cluster_roles = {role["metadata"]["name"]: role for role in cluster_roles}
        # The first matching binding is cited as the reason, and ClusterRoleBindings are visited first (VisitRulesFor).
        self.bindings = (*cluster_role_bindings, *role_bindings)
        self.decision_cache: dict[tuple[str, tuple[str, ...], str, str, str, str], AuthorizationDecision] = {}
        """Cached decisions that allow all names and namespaces, by user, groups, verb, API group, resource and
        subresource.

        Components repeat the same requests often. The cache lives here because forks share a policy until a role
        changes.
        """
        self._by_user: dict[str, list[tuple[int, int]]] = {}
        self._by_group: dict[str, list[tuple[int, int]]] = {}
        # Index by subject, because authorization always starts from the user.
        for number, binding in enumerate(self.bindings):
            for index, subject in enumerate(binding.get("subjects") or ()):
                self._add(subject, binding["metadata"].get("namespace", ""), (number, index))

    def _add(self, subject: Object, namespace: str, position: tuple[int, int]) -> None:
        if subject["kind"] == "Group":
            self._by_group.setdefault(subject["name"], []).append(position)
            return
        # Bindings reference a service account, but requests carry its user name.
        name = subject["name"]
        if subject["kind"] == "ServiceAccount":
            namespace = subject.get("namespace") or namespace
            # In a ClusterRoleBinding, a service account without a namespace matches no user.
            if not namespace:
                return
            name = f"{_SERVICE_ACCOUNT}{namespace}:{name}"
        self._by_user.setdefault(name, []).append(position)

    def role_of(self, binding: Object) -> Object | None:
        """Return the role that a binding references, or None if it does not exist."""
        ref = binding["roleRef"]
        # A RoleBinding can reference a ClusterRole, so that namespaces can share rules.
        if ref["kind"] == "ClusterRole":
            return self.cluster_roles.get(ref["name"])
        return self.roles.get((binding["metadata"].get("namespace", ""), ref["name"]))

    def grants(self, user: UserInfo, namespace: str | None = None) -> Iterator[Grant]:
        """Yield the grants for *user*: cluster-wide ones first, then those in *namespace* (all namespaces if None)."""
        positions = list(self._by_user.get(user.name, ()))
        for group in user.groups:
            positions += self._by_group.get(group, ())
        seen = -1
        # Sort by position so that the reason cites the first matching subject.
        for number, index in sorted(positions):
            # Yield a binding only once, even if it matches both by name and by group.
            if number == seen:
                continue
            seen, binding = number, self.bindings[number]
            at = binding["metadata"].get("namespace", "")
            if not at or namespace is None or at == namespace:
                yield Grant(binding, binding["subjects"][index], self.role_of(binding))

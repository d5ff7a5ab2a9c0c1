"""Candidate edits to roles and bindings that grant a permission, ranked by how much access they add."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain, count
from typing import TYPE_CHECKING, Any, NamedTuple

from k8scourse.analysis.access.edits import ADD, DROP, Edit
from k8scourse.analysis.access.grid import Axes, rows_of
from k8scourse.analysis.access.subjects import GROUP, SERVICE_ACCOUNT, Subject, is_default, parse_subject
from k8scourse.analysis.manifests.lineage import reference
from k8scourse.cluster.origins import Reference
from k8scourse.kube.apiserver.authorization.policy import GROUP as RBAC
from k8scourse.kube.apiserver.authorization.rules import (
    Rule,
    group_matches,
    name_matches,
    resource_matches,
    rule_allows,
    verb_matches,
)
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.apiserver.users import UserInfo
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_NEW_OBJECT_SIZE = 5.0
"""The edit size assigned to a new binding, larger than that of any single-field edit."""
_BROAD_THRESHOLD = 60
"""An edit that grants at least this many matrix cells counts as broad, like the view, edit and admin roles."""
_USER_FACING_ROLES = ("view", "edit", "admin")
"""The default user-facing roles."""


class AccessGain(NamedTuple):
    """The amount of access that an edit adds."""

    cells: int = 0
    """The number of newly allowed matrix cells per namespace."""
    namespaces: int = 1
    """The number of affected namespaces."""

    @property
    def is_broad(self) -> bool:
        """Whether the edit grants about as much as a default user-facing role, or more."""
        return self.cells >= _BROAD_THRESHOLD


class CandidateEdit(NamedTuple):
    """An object and an edit to it. If `edit` is None, the object is created."""

    obj: Object
    edit: Edit | None = None
    gain: AccessGain = AccessGain()
    role: Object | None = None
    """The role to create first, if a new binding needs one."""

    @property
    def sort_key(self) -> tuple[int, float, str]:
        """The sort key: fewest added permissions, then smallest edit, then text as a tiebreaker."""
        size, text = (_NEW_OBJECT_SIZE + (self.role is not None), "") if self.edit is None else self.edit.size
        return self.gain.cells * self.gain.namespaces, size, f"{reference(self.obj)} {text}"


class GrantSearch:
    """A search for edits that would allow a denied request."""

    def __init__(self, cluster: BaseCluster, user: UserInfo, info: RequestInfo) -> None:
        self._policy, self._user, self._info = cluster.view.policy, user, info
        self._namespaces = len(cluster.list("namespaces"))
        self._axes = Axes(rows_of(cluster.view.registry))
        self._mine = self._axes.user_permissions(self._policy, user, info.namespace)
        self._entry = _subject_entry(user)

    def candidates(self) -> Iterator[CandidateEdit]:
        """Yield edits to the user's roles, then edits to bindings, then new bindings. Unrestricted roles are never
        bound.
        """
        bound: set[int] = set()
        for grant in self._policy.grants(self._user):
            bound.add(id(grant.binding))
            if self._applies_in(grant.namespace) and grant.role is not None and is_editable(grant.role):
                for edit in _widening_edits(grant.rules, self._info):
                    yield CandidateEdit(grant.role, edit, self._gain(edit.apply(dict(grant.role)), grant.namespace))
        for binding in self._policy.bindings:
            role, namespace = self._policy.role_of(binding), binding["metadata"].get("namespace", "")
            if (
                id(binding) in bound
                or is_default(binding)
                or not self._applies_in(namespace)
                or not self._is_suitable(role)
            ):
                continue
            present = binding.get("subjects") or []
            path: Path = ("subjects", len(present)) if present else ("subjects",)
            edit = Edit(ADD, path, new=self._entry if present else [self._entry])
            yield CandidateEdit(binding, edit, self._gain(role or {}, namespace))
        yield from self._new_bindings()

    def _applies_in(self, namespace: str) -> bool:
        return namespace in ("", self._info.namespace)

    def _is_suitable(self, role: Object | None) -> bool:
        """Return whether a role allows the request without allowing everything."""
        rules = (role or {}).get("rules") or ()
        if role is None or not any(rule_allows(rule, self._info) for rule in rules):
            return False
        return self._axes.role_permissions(role).every != self._axes.served

    def _gain(self, role: Object, namespace: str) -> AccessGain:
        """Return the access that the user gains if *role* is bound in *namespace* (empty for cluster-wide)."""
        found, mine = self._axes.role_permissions(role), self._mine
        reach = self._axes.in_namespace if namespace else -1
        new = (found.every & ~mine.every) | (found.some & ~mine.some & ~mine.every)
        return AccessGain((new & reach).bit_count(), 1 if namespace else self._namespaces)

    def _new_bindings(self) -> Iterator[CandidateEdit]:
        """Yield bindings to existing roles, and one to a new role that allows only the request."""
        namespace = self._info.namespace
        roles = [role for (where, _), role in self._policy.roles.items() if where == namespace]
        for role in (*roles, *self._policy.cluster_roles.values()):
            name = role["metadata"]["name"]
            if self._is_suitable(role) and (not is_default(role) or name in _USER_FACING_ROLES):
                yield CandidateEdit(
                    self._binding(f"{name}-{self._entry['name']}", role), gain=self._gain(role, namespace)
                )
        role = self._narrow_role()
        binding = self._binding(f"{role['metadata']['name']}-{self._entry['name']}", role)
        yield CandidateEdit(binding, gain=self._gain(role, namespace), role=role)

    def _binding(self, name: str, role: Object) -> Object:
        kind, _, role_name = reference(role)
        return {
            **self._new("RoleBinding", name),
            "roleRef": {"apiGroup": RBAC, "kind": kind, "name": role_name},
            "subjects": [self._entry],
        }

    def _narrow_role(self) -> Object:
        words = rule_resource(self._info) if self._info.is_resource_request else self._info.path
        name = "-".join(filter(None, (self._info.verb, *words.replace("*", "all").split("/"))))
        return {**self._new("Role", name), "rules": [_rule(self._info)]}

    def _new(self, kind: str, name: str) -> dict[str, Any]:
        """Return a new object in the request's scope, adding a numeric suffix if *name* is taken."""
        namespace = self._info.namespace
        kind = kind if namespace else f"Cluster{kind}"
        taken = self._existing_references(kind)
        names = chain([name], (f"{name}-{number}" for number in count(2)))
        free = next(one for one in names if (kind, namespace, one) not in taken)
        metadata = {"name": free, **({"namespace": namespace} if namespace else {})}
        return {"apiVersion": f"{RBAC}/v1", "kind": kind, "metadata": metadata}

    def _existing_references(self, kind: str) -> set[Reference]:
        policy = self._policy
        known = (*policy.roles.values(), *policy.cluster_roles.values(), *policy.bindings)
        return {reference(one) for one in known if one["kind"] == kind}


def is_editable(role: Object) -> bool:
    """Return whether a role's rules can be edited permanently: it is neither a default nor an aggregated role."""
    return not is_default(role) and not role.get("aggregationRule")


def _widening_edits(rules: list[Rule], info: RequestInfo) -> Iterator[Edit]:
    """Yield edits that allow the request, by changing one field of an existing rule or adding a rule."""
    for index, rule in enumerate(rules):
        missing = list(_missing_terms(rule, info))
        if len(missing) == 1:
            field, word = missing[0]
            present = rule.get(field) or []
            if field == "resourceNames" and not word:
                yield Edit(DROP, ("rules", index, field), present)
            else:
                yield Edit(ADD, ("rules", index, field, len(present)), new=word)
    yield Edit(ADD, ("rules", len(rules)) if rules else ("rules",), new=_rule(info) if rules else [_rule(info)])


def _missing_terms(rule: Rule, info: RequestInfo) -> Iterator[tuple[str, str]]:
    if not verb_matches(rule, info.verb):
        yield "verbs", info.verb
    if not info.is_resource_request:
        if not rule_allows({**rule, "verbs": ["*"]}, info):
            yield "nonResourceURLs", info.path
        return
    if not group_matches(rule, info.group):
        yield "apiGroups", info.group
    if not resource_matches(rule, info.resource, info.subresource):
        yield "resources", rule_resource(info)
    if not name_matches(rule, info.name):
        yield "resourceNames", info.name


def rule_resource(info: RequestInfo) -> str:
    """Return the request's resource in RBAC rule notation, such as ``pods/log``."""
    return f"{info.resource}/{info.subresource}" if info.subresource else info.resource


def _rule(info: RequestInfo) -> dict[str, Any]:
    if not info.is_resource_request:
        return {"nonResourceURLs": [info.path], "verbs": [info.verb]}
    return {"apiGroups": [info.group], "resources": [rule_resource(info)], "verbs": [info.verb]}


def _subject_entry(user: UserInfo) -> dict[str, str]:
    who = parse_subject(user.name) if user.name else Subject(GROUP, user.groups[0])
    if who.kind == SERVICE_ACCOUNT:
        return {"kind": who.kind, "name": who.name, "namespace": who.namespace}
    return {"apiGroup": RBAC, "kind": who.kind, "name": who.name}

"""Evidence that a request is allowed: the binding, the role, the rule and its source location."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from k8scourse.analysis.access.sensitive_permissions import sort_by_risk
from k8scourse.analysis.manifests.lineage import location_in, reference, title
from k8scourse.cluster.origins import Origins, Reference, SourceLocation
from k8scourse.kube.apiserver.authorization.policy import Grant, Policy
from k8scourse.kube.apiserver.authorization.rules import ALL, Rule, covers_kind, name_matches
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import join_shortened

NAMELESS_VERBS = ("create", "deletecollection")
"""Verbs whose requests have no object name, except on subresources."""


@dataclass(frozen=True, slots=True)
class RuleMatch:
    """The rule of a role that matches a request. Shared by all subjects bound to the role."""

    role: Reference
    index: int
    rule: Rule
    only: tuple[str, ...]
    written_in: Reference | None
    place: SourceLocation | None


@dataclass(frozen=True, slots=True)
class MatchingRule:
    """A grant and a rule that together allow a request."""

    grant: Grant
    found: RuleMatch

    @property
    def binding(self) -> Reference:
        """The (kind, namespace, name) of the binding."""
        return reference(self.grant.binding)

    @property
    def role(self) -> Reference:
        """The role that the binding names."""
        return self.found.role

    @property
    def index(self) -> int:
        """The zero-based index of the rule in the role."""
        return self.found.index

    @property
    def rule(self) -> Rule:
        """The matching rule."""
        return self.found.rule

    @property
    def only(self) -> tuple[str, ...]:
        """The object names to which the rule is restricted, or empty if it is unrestricted."""
        return self.found.only

    @property
    def written_in(self) -> Reference | None:
        """The role that defines the rule, if `role` is aggregated."""
        return self.found.written_in

    @property
    def place(self) -> SourceLocation | None:
        """The source location of the rule, or None for a built-in role."""
        return self.found.place

    @property
    def reason(self) -> str:
        """The reason reported by the API server."""
        return self.grant.reason

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        return {
            "binding": title(self.binding),
            "role": title(self.role),
            "rule": self.index + 1,
            "rule_text": rule_text(self.rule),
            "only": list(self.only),
            "written_in": None if self.written_in is None else title(self.written_in),
            "place": None if self.place is None else self.place._asdict(),
            "reason": self.reason,
        }

    def __str__(self) -> str:
        only = f", only for {', '.join(self.only)}" if self.only else ""
        source = f" (from {title(self.written_in)})" if self.written_in else ""
        place = f"  [{self.place}]" if self.place else ""
        chain = f"{title(self.binding)} -> {title(self.role)}{source} -> rule {self.index + 1}"
        return f"{chain}: {rule_text(self.rule)}{only}{place}"


def rule_text(rule: Rule) -> str:
    """Summarize a rule, for example ``get, list on pods, deployments.apps``."""
    what: list[str] = list(rule.get("nonResourceURLs") or ())
    groups, resources = rule.get("apiGroups") or (), rule.get("resources") or ()
    if resources:
        named = [group for group in groups if group not in ("", ALL)]
        within = f" of {', '.join(named)}" if named and list(groups) != [ALL] else ""
        core = " and the core group" if named and "" in groups else ""
        names = abbreviate_list(sort_by_risk(resources, rule.get("verbs") or ()))
        what.append(f"{names}{within}{core}")
    return f"{', '.join(rule.get('verbs') or ())} on {', '.join(what)}"


def abbreviate_list(names: Sequence[str], limit: int = 5) -> str:
    """Join names with commas, truncating a long list with "and N more"."""
    # One further name is no longer than "and 1 more".
    return ", ".join(names) if len(names) == limit + 1 else join_shortened(names, limit)


def matching_rule(rules: list[Rule], info: RequestInfo, *, any_name: bool = False) -> int | None:
    """Return the index of the first rule that allows the request, or None.

    If *any_name* is true and the request has no object name, fall back to a rule restricted by `resourceNames`.
    """
    named = None
    for index, rule in enumerate(rules):
        if not covers_kind(rule, info):
            continue
        if not info.is_resource_request or name_matches(rule, info.name):
            return index
        if any_name and named is None and not info.name and (info.subresource or info.verb not in NAMELESS_VERBS):
            named = index
    return named


class RuleFinder:
    """A finder for the rules that allow one request, with results cached per role."""

    def __init__(
        self, policy: Policy, info: RequestInfo, origins: Origins | None = None, *, any_name: bool = False
    ) -> None:
        """See `matching_rule` for *any_name*. *origins* provides source locations."""
        self._policy, self._info, self._origins, self._any_name = policy, info, origins, any_name
        self._roles: dict[int, RuleMatch | None] = {}

    def find(self, grant: Grant) -> MatchingRule | None:
        """Return the proof that *grant* allows the request, or None."""
        role = grant.role
        if role is None or (grant.namespace and grant.namespace != self._info.namespace):
            return None
        if id(role) not in self._roles:
            self._roles[id(role)] = self._match_role(role)
        found = self._roles[id(role)]
        if found is None:
            return None
        return MatchingRule(grant, found)

    def _match_role(self, role: Object) -> RuleMatch | None:
        rules = role.get("rules") or []
        index = matching_rule(rules, self._info, any_name=self._any_name)
        if index is None:
            return None
        rule = rules[index]
        source = source_role(self._policy, role, rule)
        home = reference(role if source is None else source)
        return RuleMatch(
            role=reference(role),
            index=index,
            rule=rule,
            only=() if self._info.name else tuple(rule.get("resourceNames") or ()),
            written_in=None if source is None else home,
            place=None if self._origins is None else rule_location(self._origins, home, rule, self._info.verb),
        )


def source_role(policy: Policy, role: Object, rule: Rule) -> Object | None:
    """Return the role that contributes *rule* to an aggregated *role*, or None if *role* is not aggregated.

    Nested aggregation is followed to the role that defines the rule.
    """
    found: Object | None = None
    while True:
        selectors = (role.get("aggregationRule") or {}).get("clusterRoleSelectors") or ()
        source = next(
            (
                other
                for selector in map(selector_from, selectors)
                for other in policy.cluster_roles.values()
                if other is not role
                and selector.matches(other["metadata"].get("labels"))
                and rule in (other.get("rules") or ())
            ),
            None,
        )
        if source is None:
            return found
        found = role = source


def rule_location(origins: Origins, role: Reference, rule: Rule, verb: str = "") -> SourceLocation | None:
    """Return the source location of *rule*, pointing at *verb* if listed, or None if it is not in a manifest."""
    document = origins.document(role)
    rules = (document.value.get("rules") or []) if document is not None else []
    if document is None or rule not in rules:
        return None
    path: Path = ("rules", rules.index(rule))
    verbs = rule.get("verbs") or []
    word = verb if verb in verbs else ALL
    return location_in(document, (*path, "verbs", verbs.index(word)) if word in verbs else path)

"""Finds terms in an RBAC rule that match nothing and suggests corrections.

Sources: plugin/pkg/auth/authorizer/rbac/rbac.go RuleAllows, pkg/apis/rbac/v1/evaluation_helpers.go
"""

from collections.abc import Iterator, Mapping, Sequence
from difflib import get_close_matches
from typing import NamedTuple

from k8scourse.analysis.access.grid import VERBS, ResourceRow, rows_of
from k8scourse.analysis.access.matches import NAMELESS_VERBS
from k8scourse.analysis.access.special_verbs import AUTHENTICATION, CERTIFICATES, SPECIAL_VERB_RESOURCES
from k8scourse.kube.apiserver.authorization.rules import ALL, Rule, group_matches, resource_matches
from k8scourse.kube.kinds.registry import Registry, UnknownResourceError
from k8scourse.kube.machinery.fieldpath import Path
from k8scourse.kube.machinery.go_format import go_quote

_UNSERVED = frozenset(
    {
        *(pair for pairs in SPECIAL_VERB_RESOURCES.values() for pair in pairs),
        *((AUTHENTICATION, resource) for resource in ("users", "groups", "serviceaccounts", "nodes")),
    }
)
"""Resources that are authorized but not served. The last entries are for constrained impersonation."""
_VIRTUAL_SUBRESOURCES: Mapping[tuple[str, str], frozenset[str]] = {
    ("", "nodes"): frozenset(
        {"metrics", "stats", "log", "healthz", "configz", "checkpoint", "pods", "spec", "runningpods"}
    ),
    (CERTIFICATES, "certificatesigningrequests"): frozenset({"nodeclient", "selfnodeclient"}),
    ("resource.k8s.io", "resourceclaims"): frozenset({"binding", "driver"}),
}
"""Unserved subresources that the kubelet, a controller, or the API server uses in authorization checks."""
_FINALIZERS = "finalizers"
"""The subresource that is checked on an owner of any kind when blockOwnerDeletion is set."""
_URL_VERBS = ("get", "head", "post", "put", "patch", "delete", "options")
_VERB_SYNONYMS: Mapping[str, tuple[str, ...]] = {
    "read": ("get", "list", "watch"),
    "view": ("get", "list", "watch"),
    "write": ("create", "update", "patch"),
    "edit": ("update", "patch"),
    "apply": ("get", "create", "patch"),
    "remove": ("delete",),
}
_ACTIONS: Mapping[str, tuple[str, str]] = {
    "exec": ("pods/exec", "create"),
    "attach": ("pods/attach", "create"),
    "port-forward": ("pods/portforward", "create"),
    "portforward": ("pods/portforward", "create"),
    "log": ("pods/log", "get"),
    "logs": ("pods/log", "get"),
    "evict": ("pods/eviction", "create"),
    "scale": ("deployments/scale", "patch"),
}
"""Maps actions that are often mistaken for verbs or resources to the actual (resource, verb) pair."""
_SCALABLE = ("deployments", "statefulsets", "replicasets", "replicationcontrollers")


class UnmatchedTerm(NamedTuple):
    """A term in a rule that matches nothing."""

    path: Path
    """The field path within the rule."""
    value: str
    text: str
    """Why the term matches nothing, and what was probably intended."""
    meant: str | None = None
    """The term that was probably intended in its place."""


class UnmatchedTermFinder:
    """Checks rules against the resources in a registry."""

    def __init__(self, registry: Registry) -> None:
        self._registry = registry
        self._rows = rows_of(registry)
        self._groups: Sequence[str] = sorted({*registry.groups(), *(group for group, _ in _UNSERVED)})

    def check_rule(self, rule: Rule) -> Iterator[UnmatchedTerm]:
        """Yield the unmatched terms in a rule."""
        if rule.get("nonResourceURLs"):
            yield from self._check_urls(rule)
            return
        groups = list(self._check_groups(rule))
        yield from groups
        resources = [] if len(groups) == len(rule.get("apiGroups") or ()) else list(self._check_resources(rule))
        yield from resources
        rows = [row for row in self._rows if _covers(rule, row)]
        yield from self._check_verbs(rule, rows)
        yield from self._check_names(rule)

    def _check_urls(self, rule: Rule) -> Iterator[UnmatchedTerm]:
        for index, url in enumerate(rule["nonResourceURLs"]):
            if url != ALL and not url.startswith("/"):
                text = f"{go_quote(url)} is not a path: paths start with a slash"
                yield UnmatchedTerm(("nonResourceURLs", index), url, text, f"/{url}")
            elif ALL in url.rstrip(ALL):
                text = f"{go_quote(url)}: * is a wildcard only at the end of a path"
                yield UnmatchedTerm(("nonResourceURLs", index), url, text)
        for index, verb in enumerate(rule.get("verbs") or ()):
            if verb != ALL and verb not in _URL_VERBS:
                text = f"{go_quote(verb)} is not a verb for non-resource URLs: use a lowercase HTTP method"
                meant = verb.lower() if verb.lower() in _URL_VERBS else None
                yield UnmatchedTerm(("verbs", index), verb, text, meant)

    def _check_groups(self, rule: Rule) -> Iterator[UnmatchedTerm]:
        groups: Sequence[str] = rule.get("apiGroups") or ()
        for index, group in enumerate(groups):
            if group == ALL or group in self._groups:
                continue
            name, slash, _ = group.partition("/")
            meant: str | None = None
            if slash and name in self._groups:
                text, meant = f"{go_quote(group)} includes a version: rules use only the group name", name
            elif group in ("core", "v1", "core/v1"):
                text, meant = f"{go_quote(group)} is not an API group: use an empty string for the core group", ""
            else:
                text = f"the API group {go_quote(group)} does not exist"
                meant = next(iter(get_close_matches(group, self._groups, n=1, cutoff=0.8)), None)
            yield UnmatchedTerm(("apiGroups", index), group, text, meant)

    def _check_resources(self, rule: Rule) -> Iterator[UnmatchedTerm]:
        for index, word in enumerate(rule.get("resources") or ()):
            alone = {**rule, "resources": [word]}
            if word == ALL or any(_covers(alone, row) for row in self._rows) or _is_unserved(alone, word):
                continue
            text, meant = self._suggest_resource(word, rule)
            yield UnmatchedTerm(("resources", index), word, text, meant)

    def _suggest_resource(self, word: str, rule: Rule) -> tuple[str, str | None]:
        """Return why a resource matches nothing in the rule's API groups, and what was probably meant."""
        name, slash, subresource = word.partition("/")
        if subresource == ALL:
            return f"{go_quote(word)} matches nothing{self._subresource_hint(name)}", None
        if word.lower() in _ACTIONS:
            meant, verb = _action(word, rule)
            return f"{go_quote(word)} is not a resource: use {verb} on {meant}", meant
        try:
            found = self._registry.lookup(name)
        except UnknownResourceError:
            names = [row.resource for row in self._rows if not row.subresource]
            close = next(iter(get_close_matches(name.lower(), names, n=1)), None)
            meant = close and f"{close}{slash}{subresource}"
            return f"the resource {go_quote(word)} does not exist", meant
        if found.plural != name:
            text = f"{go_quote(word)} matches nothing: rules use the lowercase plural resource name"
            return text, f"{found.plural}{slash}{subresource}"
        if subresource and subresource not in found.subresources:
            known = ", ".join(found.subresources) or "none"
            return f"{name} has no subresource {go_quote(subresource)} (available: {known})", None
        text = f"{go_quote(word)} belongs to the API group {go_quote(found.group)}, which the rule does not list"
        return text, None

    def _subresource_hint(self, name: str) -> str:
        """Return a hint to list the subresources of *name* explicitly, or "" if it has none."""
        known = [row.text for row in self._rows if row.subresource and name in (row.resource, ALL)]
        example = "pods/log" if "pods/log" in known else next(iter(known), "")
        return f"; list each subresource, such as {example}" if example else ""

    def _check_verbs(self, rule: Rule, rows: Sequence[ResourceRow]) -> Iterator[UnmatchedTerm]:
        for index, verb in enumerate(rule.get("verbs") or ()):
            path = ("verbs", index)
            if verb == ALL or any(verb in row.verbs for row in rows):
                continue
            if verb in SPECIAL_VERB_RESOURCES or verb.startswith("impersonate"):
                special = SPECIAL_VERB_RESOURCES.get(verb)
                if special is None or any(_names_resource(rule, pair) for pair in special):
                    continue
                names = ", ".join(resource for _, resource in sorted(special))
                yield UnmatchedTerm(path, verb, f"{go_quote(verb)} applies only to {names}")
            elif verb in VERBS:
                if rows and not any(_is_unserved({**rule, "resources": [word]}, word) for word in rule["resources"]):
                    text = f"{verb} is not supported by {', '.join(row.text for row in rows[:3])}"
                    yield UnmatchedTerm(path, verb, text)
            else:
                yield UnmatchedTerm(path, verb, *_suggest_verb(verb, rule))

    def _check_names(self, rule: Rule) -> Iterator[UnmatchedTerm]:
        names = rule.get("resourceNames") or ()
        for index, name in enumerate(names):
            if ALL in name:
                text = f"{go_quote(name)} is matched literally: resourceNames does not support wildcards"
                yield UnmatchedTerm(("resourceNames", index), name, text)
        whole = any("/" not in word for word in rule.get("resources") or ())
        for index, verb in enumerate(rule.get("verbs") or ()):
            if names and "" not in names and whole and verb == NAMELESS_VERBS[1]:
                text = f"{verb} requests have no object name, but the rule is restricted to {', '.join(names)}"
                yield UnmatchedTerm(("verbs", index), verb, text)


def _covers(rule: Rule, row: ResourceRow) -> bool:
    return group_matches(rule, row.group) and resource_matches(rule, row.resource, row.subresource)


def _names_resource(rule: Rule, pair: tuple[str, str]) -> bool:
    group, resource = pair
    named = [word.partition("/")[0] for word in rule.get("resources") or ()]
    return group_matches(rule, group) and (ALL in named or resource in named)


def _is_unserved(rule: Rule, word: str) -> bool:
    """Return whether *word* is a resource that exists only in authorization checks."""
    name, _, subresource = word.partition("/")
    if subresource == _FINALIZERS:
        return True
    for (group, resource), subresources in _VIRTUAL_SUBRESOURCES.items():
        if name == resource and subresource in subresources and group_matches(rule, group):
            return True
    return any(group_matches(rule, group) and name == resource for group, resource in _UNSERVED)


def _action(word: str, rule: Rule) -> tuple[str, str]:
    """Return the subresource and the verb of an action. Several resources have `scale`, so the rule's own is chosen."""
    subresource, verb = _ACTIONS[word.lower()]
    scalable = [resource for resource in rule.get("resources") or () if resource in _SCALABLE]
    return (f"{scalable[0]}/scale" if word.lower() == "scale" and scalable else subresource), verb


def _suggest_verb(verb: str, rule: Rule) -> tuple[str, str | None]:
    if verb.lower() in VERBS:
        return f"{go_quote(verb)} must be lowercase", verb.lower()
    if verb.lower() in _ACTIONS:
        resource, real = _action(verb, rule)
        return f"{go_quote(verb)} is not a verb: use {real} on {resource}", None
    if verb.lower() in _VERB_SYNONYMS:
        return f"{go_quote(verb)} is not a verb: use {', '.join(_VERB_SYNONYMS[verb.lower()])}", None
    close = next(iter(get_close_matches(verb.lower(), VERBS, n=1)), None)
    return f"{go_quote(verb)} is not a known verb", close

"""Check whether one set of RBAC rules covers another, and format the missing permissions.

Sources: staging/src/k8s.io/component-helpers/auth/rbac/validation/policy_comparator.go,
pkg/registry/rbac/validation/policy_compact.go, pkg/apis/rbac/v1/evaluation_helpers.go CompactString
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from typing import NamedTuple

from k8scourse.kube.apiserver.authorization.rules import ALL, Rule, url_matches, verb_matches
from k8scourse.kube.machinery.go_format import go_quote_list


class AtomicPermission(NamedTuple):
    """The smallest grant: one verb on one resource of one group, perhaps for one name; or on one URL.

    Rules are compared in these units, because one wide rule may cover what several narrow ones grant.
    """

    verb: str
    group: str = ""
    resource: str = ""
    name: str | None = None
    """None: every name, and requests without one."""
    url: str | None = None


def missing_permissions(own: Sequence[Rule], granted: Iterable[Rule]) -> list[AtomicPermission]:
    """Return the permissions in *granted* that no single rule in *own* covers."""
    atoms = (atom for rule in granted for atom in break_down_rule(rule))
    return [atom for atom in atoms if not any(covers(rule, atom) for rule in own)]


def break_down_rule(rule: Rule) -> Iterator[AtomicPermission]:
    """Yield the individual permissions of a rule."""
    # No names means every name: one atom with None.
    verbs, names = rule.get("verbs") or (), rule.get("resourceNames") or (None,)
    for group, resource, verb in product(rule.get("apiGroups") or (), rule.get("resources") or (), verbs):
        yield from (AtomicPermission(verb, group, resource, name) for name in names)
    # A rule may have resources and URLs side by side; each verb counts for both.
    yield from (AtomicPermission(verb, url=url) for url, verb in product(rule.get("nonResourceURLs") or (), verbs))


def covers(rule: Rule, atom: AtomicPermission) -> bool:
    """Return whether *rule* covers *atom*. Only a wildcard covers a wildcard."""
    names = rule.get("resourceNames") or ()
    # A rule with resourceNames never covers a permission for all names (None).
    if not verb_matches(rule, atom.verb) or (names and atom.name not in names):
        return False
    if atom.url is not None:
        return url_matches(rule, atom.url)
    groups, resources = rule.get("apiGroups") or (), rule.get("resources") or ()
    # Listing every current group does not cover a wildcard, which includes future groups.
    if atom.group not in groups and ALL not in groups:
        return False
    # `*/scale` must not cover a resource without a subresource.
    _, slash, subresource = atom.resource.partition("/")
    return atom.resource in resources or ALL in resources or (bool(slash) and f"*/{subresource}" in resources)


def format_permissions(atoms: Iterable[AtomicPermission]) -> str:
    """Format permissions as sorted lines, grouping verbs by resource."""
    verbs: dict[AtomicPermission, list[str]] = {}
    for atom in atoms:
        # CompactRules merges only resource rules, so each URL verb gets its own line.
        about = atom if atom.url is not None else atom._replace(verb="")
        verbs.setdefault(about, []).append(atom.verb)
    # A set: the same grant may come from several rules.
    return "\n".join(sorted({_line(about, listed) for about, listed in verbs.items()}))


def _line(about: AtomicPermission, verbs: list[str]) -> str:
    if about.url is not None:
        parts = [f"NonResourceURLs:{go_quote_list([about.url])}"]
    else:
        parts = [f"APIGroups:{go_quote_list([about.group])}", f"Resources:{go_quote_list([about.resource])}"]
    if about.name is not None:
        parts.append(f"ResourceNames:{go_quote_list([about.name])}")
    return f"{{{', '.join([*parts, f'Verbs:{go_quote_list(verbs)}'])}}}"

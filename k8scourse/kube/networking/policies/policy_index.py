"""Indexes a cluster's policies by namespace and tier."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import chain

from k8scourse.kube.machinery.labels import Selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.selector_syntax import DOUBLE_EQUALS, EQUALS, IN
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.parsing import read_policy
from k8scourse.kube.networking.policies.rules import ADMIN, BASELINE, NAMESPACED, Policy

Label = tuple[str, str]


@dataclass(frozen=True, slots=True, eq=False)
class PolicyIndex:
    """The indexed policies of a cluster, created by `index_policies`."""

    policies: tuple[Policy, ...] = ()
    by_namespace: Mapping[str, tuple[Policy, ...]] = field(default_factory=dict)
    """The NetworkPolicies in each namespace."""
    tiers: Mapping[str, tuple[Policy, ...]] = field(default_factory=dict)
    """The ClusterNetworkPolicies of each tier, in evaluation order."""
    read: Mapping[int, tuple[Object, Policy]] = field(default_factory=dict, repr=False)
    """Parsed policies keyed by object identity, which is safe because stored objects are never mutated."""
    by_label: Mapping[tuple[str, Label | None], list[tuple[int, Policy]]] = field(default_factory=dict, repr=False)
    """Each NetworkPolicy with its position, under its namespace and a label that its Pods must have, if any."""

    def policies_for(self, endpoint: Endpoint, direction: str) -> list[Policy]:
        """Return the NetworkPolicies that select a pod and apply to *direction*."""
        if endpoint.namespace not in self.by_namespace:
            return []
        candidates = [self.by_label.get((endpoint.namespace, label), ()) for label in (None, *endpoint.labels.items())]
        return [
            policy
            for _, policy in sorted(chain(*candidates))
            if policy.rules[direction] is not None and policy.subject.pods.matches(endpoint.labels)
        ]


def required_labels(selector: Selector) -> list[list[Label]]:
    """Return, for each requirement that names values, the labels of which a match has one."""
    naming = [one for one in selector.requirements if one.operator in (EQUALS, DOUBLE_EQUALS, IN)]
    return [[(requirement.key, value) for value in dict.fromkeys(requirement.values)] for requirement in naming]


def index_policies(objects: Iterable[Object], before: PolicyIndex | None = None) -> PolicyIndex:
    """Parse and index policies, reusing the parse results of *before*."""
    known = before.read if before else {}
    read: dict[int, tuple[Object, Policy]] = {}
    for item in objects:
        found = known.get(id(item))
        read[id(item)] = found if found is not None and found[0] is item else (item, read_policy(item))
    policies = tuple(policy for _, policy in read.values())
    if before is not None and list(read) == list(known):
        return before
    by_namespace: dict[str, list[Policy]] = {}
    tiers: dict[str, list[Policy]] = {ADMIN: [], BASELINE: []}
    by_label: dict[tuple[str, Label | None], list[tuple[int, Policy]]] = {}
    for position, policy in enumerate(policies):
        if policy.tier != NAMESPACED:
            tiers[policy.tier].append(policy)
            continue
        by_namespace.setdefault(policy.namespace, []).append(policy)
        for label in next(iter(required_labels(policy.subject.pods)), [None]):
            by_label.setdefault((policy.namespace, label), []).append((position, policy))
    return PolicyIndex(
        policies,
        {name: tuple(found) for name, found in by_namespace.items()},
        {tier: tuple(sorted(found, key=lambda one: (one.priority, one.name))) for tier, found in tiers.items()},
        read,
        by_label,
    )

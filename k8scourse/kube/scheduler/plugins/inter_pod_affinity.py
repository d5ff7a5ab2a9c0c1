"""InterPodAffinity: enforces and scores pod affinity and anti-affinity.

The terms of running pods also apply, even if the incoming pod has none.

Source: kubernetes: plugins/interpodaffinity
"""

from collections import Counter
from collections.abc import Hashable, Iterator, Sequence

from k8scourse.kube.component_helpers.pod_affinity import AffinityTerm, PodAffinityTerms
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import (
    MAX_NODE_SCORE,
    SKIP,
    Code,
    CycleState,
    HintContext,
    NodeGroup,
    Plugin,
    PluginScope,
    PreFilterResult,
    Status,
    interest,
)
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo, PodTraits
from k8scourse.kube.scheduler.snapshot import Labels

NAME = "InterPodAffinity"
HARD_POD_AFFINITY_WEIGHT = 1
"""The score weight of a running pod's required affinity term (InterPodAffinityArgs.hardPodAffinityWeight)."""
_AFFINITY_UNSATISFIED = Status(Code.UNRESOLVABLE, (messages.POD_AFFINITY,), NAME)
_ANTI_AFFINITY_VIOLATED = Status(Code.UNSCHEDULABLE, (messages.POD_ANTI_AFFINITY,), NAME)
_EXISTING_ANTI_AFFINITY_VIOLATED = Status(Code.UNSCHEDULABLE, (messages.EXISTING_ANTI_AFFINITY,), NAME)

Pair = tuple[str, str]
"""(topology key, domain)"""
NodeContribution = tuple[tuple[int, Pair, int], ...]

# Indexes into `AffinityCounts.counts`.
_AFFINITY, _ANTI_AFFINITY, _EXISTING, _SCORE = range(4)


class AffinityCounts:
    """Counts the running pods that affect an incoming pod, by topology domain."""

    def __init__(self, traits: PodTraits, namespaces: dict[str, Labels]) -> None:
        self.traits = traits
        self.namespaces = namespaces
        # Resolve namespace selectors to names once instead of for each pod.
        self.terms: PodAffinityTerms = traits.terms.resolve_namespaces(namespaces)
        self.own_namespace: Labels = namespaces.get(traits.namespace, {})
        self.counts: tuple[Counter[Pair], ...] = (Counter(), Counter(), Counter(), Counter())
        """Pods that match all own affinity terms; pods that match own anti-affinity terms; anti-affinity terms of
        running pods that match this one; and, for scoring, the sum of weights."""
        self.keys: dict[str, None] = dict.fromkeys(
            term.topology_key for term in (*self.terms.affinity, *self.terms.anti_affinity)
        )
        """The topology keys that filtering and scoring use."""
        self.scoring = False
        self._shares: dict[str, NodeContribution] = {}
        self._effects: dict[PodTraits, tuple[tuple[int, str, int], ...]] = {}
        """The cached contribution of each pod class, which is shared between copies."""

    def copy(self) -> AffinityCounts:
        """Return an independent copy."""
        clone = AffinityCounts(self.traits, self.namespaces)
        clone.terms, clone.own_namespace, clone.scoring = self.terms, self.own_namespace, self.scoring
        clone.counts = (
            self.counts[_AFFINITY].copy(),
            self.counts[_ANTI_AFFINITY].copy(),
            self.counts[_EXISTING].copy(),
            self.counts[_SCORE].copy(),
        )
        clone.keys = self.keys.copy()
        clone._shares = self._shares.copy()
        # Safe to share, because entries are only added.
        clone._effects = self._effects
        return clone

    def _matches_existing(self, term: AffinityTerm, other: PodTraits) -> bool:
        """Return whether a term of the incoming pod matches *other*. Its namespaceSelector is already resolved."""
        return term.matches(other.namespace, other.labels, {})

    def _matches_incoming(self, term: AffinityTerm) -> bool:
        return term.matches(self.traits.namespace, self.traits.labels, self.own_namespace)

    def _effect(self, other: PodTraits) -> Iterator[tuple[int, str, int]]:
        """Yield a running pod's contributions as (counter index, topology key, amount)."""
        # A pod counts only if it matches all of the incoming pod's affinity terms.
        if self.matches_all(other):
            for term in self.terms.affinity:
                yield _AFFINITY, term.topology_key, 1
        for term in self.terms.anti_affinity:
            if self._matches_existing(term, other):
                yield _ANTI_AFFINITY, term.topology_key, 1
        theirs = other.terms
        # A running pod's anti-affinity is a hard constraint, but its required affinity only adds to the score.
        for term in theirs.anti_affinity:
            if self._matches_incoming(term):
                yield _EXISTING, term.topology_key, 1
        for sign, own_terms, their_terms in (
            (1, self.terms.preferred_affinity, theirs.preferred_affinity),
            (-1, self.terms.preferred_anti_affinity, theirs.preferred_anti_affinity),
        ):
            for term in own_terms:
                if self._matches_existing(term, other):
                    yield _SCORE, term.topology_key, sign * term.weight
            for term in their_terms:
                if self._matches_incoming(term):
                    yield _SCORE, term.topology_key, sign * term.weight
        for term in theirs.affinity:
            if self._matches_incoming(term):
                yield _SCORE, term.topology_key, HARD_POD_AFFINITY_WEIGHT

    def matches_all(self, other: PodTraits) -> bool:
        """Return whether *other* matches every affinity term. Return False if there are none."""
        terms = self.terms.affinity
        return bool(terms) and all(self._matches_existing(term, other) for term in terms)

    def _node_contribution(self, node: NodeInfo) -> NodeContribution:
        total: Counter[tuple[int, Pair]] = Counter()
        labels = node.labels
        # Iterate over pod classes so that identical replicas are evaluated once.
        for (traits, _), number in node.kinds.items():
            effects = self._effects.get(traits)
            if effects is None:
                effects = self._effects[traits] = tuple(self._effect(traits))
            for which, key, amount in effects:
                # A node without the label is not in any domain of that topology.
                if key in labels:
                    total[(which, (key, labels[key]))] += amount * number
        return tuple((which, pair, amount) for (which, pair), amount in total.items())

    def set_node(self, name: str, node: NodeInfo | None) -> bool:
        """Recount a node's pods (None if it was deleted). Return whether a new topology key became relevant."""
        before = self._shares.pop(name, ())
        after = self._node_contribution(node) if node is not None else ()
        # Apply only the difference, so that the cost does not depend on the cluster size.
        if after:
            self._shares[name] = after
        if before == after:
            return False
        for which, pair, amount in before:
            self.counts[which][pair] -= amount
            if not self.counts[which][pair]:
                del self.counts[which][pair]
        added = False
        for which, pair, amount in after:
            self.counts[which][pair] += amount
            if not self.counts[which][pair]:
                del self.counts[which][pair]
            # A new topology key means that nodes which were alike may differ now.
            if pair[0] not in self.keys:
                self.keys[pair[0]] = None
                added = True
        return added


def _matches(state: CycleState) -> AffinityCounts:
    return state.data[NAME]


class InterPodAffinity(Plugin):
    """Filters by required terms and scores by preferred terms, including those of running pods."""

    name = NAME
    reads = PluginScope.CLUSTER
    filters = True
    scores = True
    normalizes = True

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Count the running pods that matter, by topology domain."""
        snapshot = state.snapshot
        matches = AffinityCounts(pod.traits, dict(snapshot.namespaces))
        # If the pod has no terms, only nodes that run pods with terms are relevant.
        names = snapshot.affinity_nodes if pod.traits.terms.is_empty else snapshot.nodes
        for name in names:
            matches.set_node(name, snapshot.nodes[name])
        state.data[NAME] = matches
        # No required terms apply, so skip filtering.
        if not matches.counts[_EXISTING] and not matches.terms.affinity and not matches.terms.anti_affinity:
            return SKIP
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Check the pod's affinity, then its anti-affinity, then the anti-affinity of running pods."""
        matches = _matches(state)
        labels = node.labels
        terms = matches.terms
        _, away, existing, _ = matches.counts
        if terms.affinity and not self._satisfies_affinity(matches, labels):
            return _AFFINITY_UNSATISFIED
        # One counter lookup per term.
        if away and any(
            away.get((term.topology_key, labels.get(term.topology_key, "")), 0) > 0
            for term in terms.anti_affinity
            if term.topology_key in labels
        ):
            return _ANTI_AFFINITY_VIOLATED
        # Any node label may be the topology key of a running pod's term.
        if existing and any(existing.get(pair, 0) > 0 for pair in labels.items()):
            return _EXISTING_ANTI_AFFINITY_VIOLATED
        return None

    @staticmethod
    def _satisfies_affinity(matches: AffinityCounts, labels: Labels) -> bool:
        near = matches.counts[_AFFINITY]
        found = True
        for term in matches.terms.affinity:
            domain = labels.get(term.topology_key)
            if domain is None:
                return False
            found = found and near.get((term.topology_key, domain), 0) > 0
        # Allow the first pod of a group with affinity to itself. Otherwise, it could never be scheduled.
        return found or (not near and matches.matches_all(matches.traits))

    def pre_score(self, state: CycleState, pod: PodInfo, groups: Sequence[NodeGroup]) -> bool:
        """Score only if a weighted term matches."""
        return bool(_matches(state).counts[_SCORE])

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return the sum of the weights in the node's domains. Anti-affinity weights are negative."""
        weights = _matches(state).counts[_SCORE]
        # Topologies that the node lacks contribute nothing.
        return sum(weights.get(pair, 0) for pair in node.labels.items()) if weights else 0

    def normalize(self, state: CycleState, scores: list[int]) -> list[int]:
        """Scale the scores linearly to the range 0 to 100."""
        lowest, highest = min(scores, default=0), max(scores, default=0)
        # Unlike in DefaultNormalizeScore, equal scores all become 0.
        if highest == lowest:
            return [0] * len(scores)
        span = highest - lowest
        return [int(MAX_NODE_SCORE * ((score - lowest) / span)) for score in scores]

    def group(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Hashable:
        """Group nodes by their topology domains or the counts in them."""
        matches = _matches(state)
        if not matches.keys:
            return ()
        labels = node.labels
        # kubernetes.io/hostname has one node in each domain. As a group key, the name would put every node into a group
        # of its own; the counts in it serve as well.
        alone = state.snapshot.is_alone
        key: list[Hashable] = []
        for topology_key in matches.keys:
            domain = labels.get(topology_key)
            if domain is None or not alone(topology_key, domain):
                key.append(domain)
            else:
                pair = (topology_key, domain)
                key.append(tuple(counts.get(pair, 0) for counts in matches.counts))
        return tuple(key)

    def refresh(self, state: CycleState, pod: PodInfo, name: str, node: NodeInfo | None) -> bool:
        """Recount the node's pods."""
        return _matches(state).set_node(name, node)


def _is_placed(pod: PodInfo | None) -> bool:
    # Pods that are neither bound nor nominated have no effect.
    return pod is None or bool(pod.node_name or pod.nominated_node)


def _all_match(terms: Sequence[AffinityTerm], pod: PodInfo) -> bool:
    """Return whether *pod* matches all *terms*, ignoring namespace labels. Return False if there are none."""
    traits = pod.traits
    return bool(terms) and all(term.matches(traits.namespace, traits.labels, {}) for term in terms)


def _pod_change_matters(context: HintContext) -> bool:
    pod, old, new = context.pod, context.old, context.new
    # The pod itself has changed its labels or terms.
    if old is not None and new is not None and new.uid == pod.uid:
        return True
    if not _is_placed(old) or not _is_placed(new):
        return False
    near, away = pod.traits.terms.affinity, pod.traits.terms.anti_affinity
    if old is not None and new is not None:
        # Only the step from "does not match" to "matches" can help, or the other way round for anti-affinity.
        return (not _all_match(near, old) and _all_match(near, new)) or (
            _all_match(away, old) and not _all_match(away, new)
        )
    if new is not None or old is None:
        return new is not None and _all_match(near, new)
    return _all_match(away, old) or _all_match(old.traits.terms.anti_affinity, pod)


def _node_change_matters(context: HintContext) -> bool:
    terms = context.pod.traits.terms
    new = context.new["metadata"].get("labels") or {}
    if context.old is None:
        # A new node may be an empty domain, which is what anti-affinity looks for.
        return bool(terms.anti_affinity) or any(term.topology_key in new for term in terms.affinity)
    old = context.old["metadata"].get("labels") or {}

    def moved(key: str) -> bool:
        return key in old and key in new and old[key] != new[key]

    near = [term.topology_key for term in terms.affinity]
    away = [term.topology_key for term in terms.anti_affinity]
    return any(moved(key) for key in (*near, *away)) or (
        any(key not in old and key in new for key in near) or any(key in old and key not in new for key in away)
    )


InterPodAffinity.interests = (
    interest("Pod", "Add", "UpdatePodLabel", "Delete", hint=_pod_change_matters),
    interest("Node", "Add", "UpdateNodeLabel", hint=_node_change_matters),
)

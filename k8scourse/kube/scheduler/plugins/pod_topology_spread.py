"""PodTopologySpread: spreads pods evenly across topology domains using hard or soft constraints.

Source: kubernetes: plugins/podtopologyspread
"""

import math
from collections.abc import Hashable, Sequence

from k8scourse.kube.component_helpers.topology_spread import SpreadConstraint, default_constraints
from k8scourse.kube.machinery.well_known import HOSTNAME_LABEL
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
from k8scourse.kube.scheduler.plugins.default_selector import default_selector
from k8scourse.kube.scheduler.pod_info import PodInfo, PodTraits
from k8scourse.kube.scheduler.snapshot import Snapshot

NAME = "PodTopologySpread"
_SKEWED = Status(Code.UNSCHEDULABLE, (messages.TOPOLOGY_SPREAD,), NAME)
_NO_LABEL = Status(Code.UNRESOLVABLE, (messages.TOPOLOGY_SPREAD_LABEL,), NAME)
_IGNORED = -1
"""A sentinel score for nodes that are excluded from scoring."""


class DomainCounts:
    """The number of matching pods in each domain for a set of constraints."""

    def __init__(
        self, constraints: tuple[SpreadConstraint, ...], traits: PodTraits, *, require_all: bool, hostnames: bool
    ) -> None:
        self.constraints = constraints
        self.traits = traits
        self.require_all = require_all
        """Whether only nodes with the labels of all constraints count."""
        # Scoring counts the pods of one node itself, which is cheaper than a dict with as many keys as nodes.
        self.hostnames = hostnames
        """Whether kubernetes.io/hostname domains are counted. Scoring reads them from the node instead."""
        self.pods: list[dict[str, int]] = [{} for _ in constraints]
        """Pods by domain, for each constraint."""
        self.members: list[dict[str, int]] = [{} for _ in constraints]
        """Nodes by domain, for each constraint."""
        self._shares: dict[str, tuple[tuple[int, str, int], ...]] = {}
        self.weights: list[float] = []

    def copy(self) -> DomainCounts:
        """Return an independent copy."""
        clone = DomainCounts(self.constraints, self.traits, require_all=self.require_all, hostnames=self.hostnames)
        clone.pods = [counts.copy() for counts in self.pods]
        clone.members = [counts.copy() for counts in self.members]
        clone._shares = self._shares.copy()
        clone.weights = self.weights
        return clone

    def has_all_labels(self, node: NodeInfo) -> bool:
        """Return whether the node has the topology label of every constraint."""
        return all(constraint.topology_key in node.labels for constraint in self.constraints)

    def pods_on(self, index: int, node: NodeInfo) -> int:
        """Count the node's non-terminating pods in the same namespace that match constraint *index*."""
        # Counting terminating pods would push their replacements to other domains.
        return node.count_pods(self.traits.namespace, self.constraints[index])

    def _node_contribution(self, node: NodeInfo) -> tuple[tuple[int, str, int], ...]:
        """Return the node's contributions as (constraint index, domain, pod count)."""
        # A node that lacks a topology label is ineligible, so its pods do not count.
        if self.require_all and not self.has_all_labels(node):
            return ()
        return tuple(
            (index, node.labels.get(constraint.topology_key, ""), self.pods_on(index, node))
            for index, constraint in enumerate(self.constraints)
            if (self.hostnames or constraint.topology_key != HOSTNAME_LABEL)
            # nodeAffinityPolicy and nodeTaintsPolicy: whether nodes that the pod cannot use make up domains.
            and constraint.includes(node.node, self.traits.required, self.traits.tolerations)
        )

    def set_node(self, name: str, node: NodeInfo | None) -> None:
        """Recount a node's pods. *node* is None if it was deleted."""
        before = self._shares.pop(name, ())
        after = self._node_contribution(node) if node is not None else ()
        if after:
            self._shares[name] = after
        if before == after:
            return
        for index, domain, number in before:
            self.pods[index][domain] -= number
            self.members[index][domain] -= 1
            # Remove a domain with its last node, or it would keep the minimum at 0.
            if not self.members[index][domain]:
                del self.members[index][domain], self.pods[index][domain]
        for index, domain, number in after:
            self.pods[index][domain] = self.pods[index].get(domain, 0) + number
            self.members[index][domain] = self.members[index].get(domain, 0) + 1

    def minimum(self, index: int) -> int:
        """Return the lowest pod count of any domain, or 0 if there are fewer domains than minDomains."""
        counts = self.pods[index]
        # A minimum of 0 makes pods wait for new domains instead of filling the existing ones.
        return min(counts.values()) if len(counts) >= self.constraints[index].min_domains else 0


class _State:
    """The counts of one pod: for filtering and for scoring."""

    def __init__(self) -> None:
        self.hard: DomainCounts | None = None
        self.soft: DomainCounts | None = None

    def copy(self) -> _State:
        clone = _State()
        clone.hard = self.hard.copy() if self.hard else None
        clone.soft = self.soft
        return clone


def _state(state: CycleState) -> _State:
    return state.data.setdefault(NAME, _State())


def hard_counts(state: CycleState) -> DomainCounts | None:
    """Return the counts for the pod's DoNotSchedule constraints, or None if it has none."""
    return _state(state).hard


def soft_constraints(traits: PodTraits, snapshot: Snapshot) -> tuple[SpreadConstraint, ...]:
    """Return the pod's ScheduleAnyway constraints, or the defaults if it has no constraints at all."""
    # Pods with constraints of their own lose the built-in ones, even if theirs only filter.
    if traits.has_own_spread:
        return traits.soft_spread
    selector = default_selector(traits, snapshot)
    # The defaults are soft, with maxSkew 3 for host names and 5 for zones (systemDefaultConstraints).
    return default_constraints(selector, "ScheduleAnyway") if selector is not None else ()


class PodTopologySpread(Plugin):
    """Filters by constraints with DoNotSchedule, scores by those with ScheduleAnyway."""

    name = NAME
    reads = PluginScope.CLUSTER
    filters = True
    scores = True
    normalizes = True

    def pre_filter(self, state: CycleState, pod: PodInfo) -> PreFilterResult:
        """Count the pods that match each constraint, by domain."""
        constraints = pod.traits.hard_spread
        if not constraints:
            return SKIP
        counts = DomainCounts(constraints, pod.traits, require_all=True, hostnames=True)
        for name, node in state.snapshot.nodes.items():
            counts.set_node(name, node)
        _state(state).hard = counts
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject the node if placing the pod in its domain would exceed maxSkew."""
        counts = _state(state).hard
        if counts is None:
            return None
        for index, constraint in enumerate(counts.constraints):
            domain = node.labels.get(constraint.topology_key)
            if domain is None:
                return _NO_LABEL
            # The pod counts only if it matches its own selector.
            own = 1 if constraint.selector.matches(pod.traits.labels) else 0
            # The skew is the difference from the emptiest domain after placement.
            if counts.pods[index].get(domain, 0) + own - counts.minimum(index) > constraint.max_skew:
                return _SKEWED
        return None

    def count(self, state: CycleState, pod: PodInfo) -> None:
        """Count the pods that match each soft constraint, by domain."""
        constraints = soft_constraints(pod.traits, state.snapshot)
        if not constraints:
            return
        # The built-in constraints do not require that nodes have zones.
        counts = DomainCounts(constraints, pod.traits, require_all=pod.traits.has_own_spread, hostnames=False)
        for name, node in state.snapshot.nodes.items():
            counts.set_node(name, node)
        _state(state).soft = counts

    def pre_score(self, state: CycleState, pod: PodInfo, groups: Sequence[NodeGroup]) -> bool:
        """Weigh each constraint by the number of its domains among the feasible nodes: ln(domains + 2)."""
        counts = _state(state).soft
        if counts is None:
            return False
        scored = [group for group in groups if not self._is_ignored(counts, group.node)]
        counts.weights = [
            math.log(
                2
                # The logarithm gives topologies with few and many domains comparable influence.
                + (
                    sum(group.size for group in scored)
                    # For host names, each node is a domain.
                    if constraint.topology_key == HOSTNAME_LABEL
                    else len({group.node.labels.get(constraint.topology_key, "") for group in scored})
                )
            )
            for constraint in counts.constraints
        ]
        return True

    @staticmethod
    def _is_ignored(counts: DomainCounts, node: NodeInfo) -> bool:
        return counts.require_all and not counts.has_all_labels(node)

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return the weighted count of matching pods in the node's domains (lower is better), or -1 if excluded."""
        counts = _state(state).soft
        if counts is None:
            return 0
        if self._is_ignored(counts, node):
            return _IGNORED
        total = 0.0
        for index, constraint in enumerate(counts.constraints):
            domain = node.labels.get(constraint.topology_key)
            # With built-in constraints, nodes without the label are scored by the others.
            if domain is None:
                continue
            if constraint.topology_key == HOSTNAME_LABEL:
                number = counts.pods_on(index, node)
            else:
                number = counts.pods[index].get(domain, 0)
            # maxSkew - 1 softens the influence of constraints that allow more difference (scoreForCount).
            total += number * counts.weights[index] + (constraint.max_skew - 1)
        whole = math.floor(total)
        # Halves away from zero, as Go rounds; Python would round them to even.
        return whole + 1 if total - whole >= 0.5 else whole

    def normalize(self, state: CycleState, scores: list[int]) -> list[int]:
        """Invert and scale the scores so that the emptiest domain gets 100. Excluded nodes get 0."""
        counted = [score for score in scores if score != _IGNORED]
        highest, lowest = max(counted, default=0), min(counted, default=0)
        if highest == 0:
            return [0 if score == _IGNORED else MAX_NODE_SCORE for score in scores]
        return [0 if score == _IGNORED else MAX_NODE_SCORE * (highest + lowest - score) // highest for score in scores]

    def group(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Hashable:
        """Group nodes by domain, or by pod count for the host name topology."""
        own = _state(state)
        labels = node.labels
        key: list[Hashable] = []
        for counts in (own.hard, own.soft):
            if counts is None:
                continue
            for index, constraint in enumerate(counts.constraints):
                domain = labels.get(constraint.topology_key)
                # The domain alone is enough, as its counts are the same for all its nodes.
                if constraint.topology_key != HOSTNAME_LABEL or domain is None:
                    key.append(domain)
                elif not counts.hostnames:
                    key.append(counts.pods_on(index, node))
                else:
                    # See InterPodAffinity.group.
                    alone = state.snapshot.is_alone(HOSTNAME_LABEL, domain)
                    key.append(counts.pods[index].get(domain, 0) if alone else domain)
        return tuple(key)

    def refresh(self, state: CycleState, pod: PodInfo, name: str, node: NodeInfo | None) -> bool:
        """Recount the node's pods."""
        own = _state(state)
        for counts in (own.hard, own.soft):
            if counts is not None:
                counts.set_node(name, node)
        # Topology keys are those of the pod and do not change.
        return False


def _affects_spread(other: PodInfo, pod: PodInfo) -> bool:
    if other.uid == pod.uid:
        return True
    return bool(other.node_name or other.nominated_node) and other.traits.namespace == pod.traits.namespace


def _pod_change_matters(context: HintContext) -> bool:
    pod, old, new = context.pod, context.old, context.new
    if any(other is not None and not _affects_spread(other, pod) for other in (old, new)):
        return False
    constraints = pod.traits.hard_spread

    def is_counted(other: PodInfo) -> list[bool]:
        return [constraint.selector.matches(other.traits.labels) for constraint in constraints]

    if old is None or new is None:
        return any(True in is_counted(other) for other in (old, new) if other is not None)
    if (
        # The pod's own tolerations decide which nodes count, if nodeTaintsPolicy says Honor.
        new.uid == pod.uid
        and new.traits.tolerations != old.traits.tolerations
        and any(constraint.honor_taints for constraint in constraints)
    ):
        return True
    return is_counted(old) != is_counted(new)


def _node_change_matters(context: HintContext) -> bool:
    keys = [constraint.topology_key for constraint in context.pod.traits.hard_spread]

    def labels_of(node: dict[str, dict[str, dict[str, str]]] | None) -> dict[str, str]:
        return (node["metadata"].get("labels") or {}) if node is not None else {}

    old, new = labels_of(context.old), labels_of(context.new)
    was = context.old is not None and all(key in old for key in keys)
    is_in = context.new is not None and all(key in new for key in keys)
    # A node that came or went matters if it has all the labels.
    if context.old is None or context.new is None:
        return was or is_in
    if was != is_in:
        return True
    taints_changed = (context.old["spec"].get("taints") or []) != (context.new["spec"].get("taints") or [])
    return is_in and (taints_changed or any(old.get(key) != new.get(key) for key in keys))


PodTopologySpread.interests = (
    interest("Pod", "Add", "UpdatePodLabel", "UpdatePodToleration", "Delete", hint=_pod_change_matters),
    interest("Node", "Add", "Delete", "UpdateNodeLabel", "UpdateNodeTaint", hint=_node_change_matters),
)

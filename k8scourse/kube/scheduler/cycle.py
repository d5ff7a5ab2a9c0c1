"""One scheduling cycle as a pure function of a pod and a snapshot.

`evaluate` checks every node individually. cached.py computes the same results faster.

Source: kubernetes: pkg/scheduler/schedule_one.go
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import SKIP, CycleState, NodeGroup, PluginScope, Status
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.plugins.dynamic_resources import DynamicResources
from k8scourse.kube.scheduler.pod_info import Key, PodInfo
from k8scourse.kube.scheduler.preemption import Preemption, preempt
from k8scourse.kube.scheduler.profile import CLUSTER_FILTERS, DEFAULT_PROFILE, Profile
from k8scourse.kube.scheduler.snapshot import Snapshot

# Plugins are stateless, so one instance is enough.
_DYNAMIC_RESOURCES = DynamicResources()


class PluginScore(NamedTuple):
    """One plugin's score for a node."""

    raw: int
    normalized: int
    weighted: int


Scores = Mapping[str, Mapping[str, PluginScore]]
"""By node, by plugin; plugins that have nothing to score for the pod are left out."""


@dataclass(frozen=True, slots=True)
class ScheduleResult:
    """The result of a scheduling cycle."""

    pod: Key
    node: str | None
    """The chosen node, None when the pod does not fit."""
    total: int
    """How many nodes there are."""
    feasible: int = 0
    """How many nodes passed all filters."""
    reasons: Mapping[str, int] = field(default_factory=dict)
    """The number of rejected nodes by reason."""
    score: int | None = None
    """The chosen node's total score, None when only one node was feasible."""
    message: str = ""
    """The FailedScheduling text."""
    plugins: tuple[str, ...] = ()
    """The plugins that rejected nodes. Their queueing hints determine which events requeue the pod."""
    statuses: Mapping[str, Status] = field(default_factory=dict)
    """The status of each rejected node."""
    scores: Scores = field(default_factory=dict)
    preemption: Preemption | None = None

    @property
    def nominated(self) -> str | None:
        """The nominated node. "" clears an existing nomination, and None leaves it unchanged."""
        if self.preemption is None:
            # If the cluster has no nodes, clear any existing nomination.
            return "" if self.node is None and not self.total else None
        if self.preemption.candidate is not None:
            return self.preemption.candidate.node
        return "" if self.preemption.clears_nomination else None

    @property
    def victims(self) -> tuple[PodInfo, ...]:
        """The pods to preempt."""
        candidate = self.preemption.candidate if self.preemption else None
        return candidate.victims if candidate else ()


class PreFilterOutcome(NamedTuple):
    """The combined result of the PreFilter plugins."""

    names: frozenset[str] | None
    """The candidate node names, or None for all nodes."""
    rejection: Status | None
    plugins: tuple[str, ...]
    """The plugins that narrowed the nodes."""


def run_pre_filter(state: CycleState, pod: PodInfo, profile: Profile) -> PreFilterOutcome:
    """Run the PreFilter plugins, stopping at the first rejection."""
    names: frozenset[str] | None = None
    plugins: list[str] = []
    for plugin in profile.filters:
        result = plugin.pre_filter(state, pod)
        if result == SKIP:
            # Skip this plugin's Filter for all nodes.
            state.skip_filter.add(plugin.name)
        elif isinstance(result, Status):
            # Later plugins do not run, so the message contains only this reason.
            return PreFilterOutcome(names, result, ())
        elif isinstance(result, frozenset):
            # Several plugins may each allow a few nodes; only those that all allow are left.
            names = result if names is None else names & result
            plugins.append(plugin.name)
    return PreFilterOutcome(names, None, tuple(plugins))


def filter_node(state: CycleState, pod: PodInfo, node: NodeInfo, profile: Profile = DEFAULT_PROFILE) -> Status | None:
    """Run the Filter plugins in order and return the first rejection, or None."""
    # The order is visible: it decides which reason a node is counted under.
    skipped = state.skip_filter
    for plugin in profile.filters:
        if plugin.name not in skipped:
            status = plugin.filter(state, pod, node)
            if status is not None:
                return status
    return None


def refresh(state: CycleState, pod: PodInfo, node: NodeInfo) -> None:
    """Update the cluster-wide plugins' counts for *node*."""
    for plugin in CLUSTER_FILTERS:
        if plugin.name in state.data:
            plugin.refresh(state, pod, node.name, node)


def filter_with_nominated(state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
    """Like `filter_node`, but also count the pods that were already nominated to the node.

    Source: kubernetes: framework/runtime/framework.go RunFilterPluginsWithNominatedPods
    """
    # Pods that preemption made room for, and that have not been bound yet.
    nominated = state.snapshot.nominated.get(node.name)
    ahead = [other for other in (nominated or {}).values() if other.priority >= pod.priority and other.uid != pod.uid]
    # Filter twice: with the nominated pods for resources and anti-affinity, and without them for affinity, because they
    # may end up on another node. The pod must pass both.
    if ahead:
        trial, trial_state = node, state.clone()
        for other in ahead:
            trial = trial.with_pod(other)
        refresh(trial_state, pod, trial)
        status = filter_node(trial_state, pod, trial)
        if status is not None:
            return status
    return filter_node(state, pod, node)


def score_nodes(state: CycleState, pod: PodInfo, nodes: Sequence[NodeInfo], profile: Profile) -> Scores:
    """Return the scores of *nodes*, normalized across them."""
    groups = [NodeGroup(node, 1) for node in nodes]
    table: dict[str, dict[str, PluginScore]] = {node.name: {} for node in nodes}
    for plugin in profile.scorers:
        if plugin.reads is PluginScope.CLUSTER:
            plugin.count(state, pod)
        if not plugin.pre_score(state, pod, groups):
            continue
        # Normalization needs all raw scores.
        raw = [plugin.score(state, pod, node) for node in nodes]
        weight = profile.weights[plugin.name]
        for node, before, after in zip(nodes, raw, plugin.normalize(state, raw), strict=True):
            table[node.name][plugin.name] = PluginScore(before, after, after * weight)
    return table


def total_score(scores: Mapping[str, PluginScore]) -> int:
    """Return the sum of the weighted scores."""
    return sum(score.weighted for score in scores.values())


def _best(nodes: Iterable[NodeInfo], scores: Scores) -> NodeInfo:
    """Return the node with the highest score, breaking ties by fewest pods and then by name."""
    # A real scheduler breaks ties randomly. This order is deterministic and still spreads pods.
    return min(nodes, key=lambda node: (-total_score(scores[node.name]), len(node.pods), node.name))


def count_reasons(statuses: Mapping[str, Status]) -> Counter[str]:
    """Count the nodes rejected for each reason."""
    counts: Counter[str] = Counter()
    for status, number in Counter(statuses.values()).items():
        for reason in status.reasons:
            counts[reason] += number
    return counts


def evaluate(pod: PodInfo, snapshot: Snapshot, profile: Profile = DEFAULT_PROFILE) -> ScheduleResult:
    """Decide where *pod* goes in the cluster of *snapshot*.

    Pure: the same arguments give the same outcome, whatever the order of nodes and pods in them.
    """
    total = len(snapshot.nodes)
    if not total:
        # A cluster without nodes has its own message.
        return ScheduleResult(pod.key, None, 0, message=messages.NO_NODES)
    state = CycleState(snapshot)
    pre_filter = run_pre_filter(state, pod, profile)
    if pre_filter.rejection is not None:
        return pre_filter_failure_result(pod, total, pre_filter.rejection)
    nominated = snapshot.nodes.get(pod.nominated_node)
    if nominated is not None and filter_with_nominated(state, pod, nominated) is None:
        return ScheduleResult(pod.key, nominated.name, total, 1)
    statuses: dict[str, Status] = {}
    feasible: list[NodeInfo] = []
    for node in candidates(snapshot, pre_filter.names):
        status = filter_with_nominated(state, pod, node)
        if status is None:
            feasible.append(node)
        else:
            statuses[node.name] = status
    if not feasible:
        return unschedulable_result(state, pod, statuses, pre_filter)
    reasons = count_reasons(statuses)
    # A single feasible node needs no scores.
    if len(feasible) == 1:
        return ScheduleResult(pod.key, feasible[0].name, total, 1, reasons, statuses=statuses)
    scores = score_nodes(state, pod, feasible, profile)
    best = _best(feasible, scores)
    score = total_score(scores[best.name])
    return ScheduleResult(pod.key, best.name, total, len(feasible), reasons, score, statuses=statuses, scores=scores)


def candidates(snapshot: Snapshot, names: frozenset[str] | None) -> list[NodeInfo]:
    """Return the candidate nodes, sorted by name."""
    if names is None:
        # By name, so that the outcome does not depend on the order in which nodes came.
        return list(snapshot.ordered())
    return [snapshot.nodes[name] for name in sorted(names) if name in snapshot.nodes]


def pre_filter_failure_result(pod: PodInfo, total: int, rejection: Status) -> ScheduleResult:
    """Return the result for a pod rejected by a PreFilter plugin.

    DynamicResources has no cycle state in this case, so its PostFilter error is appended to the message.
    """
    message = messages.fit_error(total, {}, pre_filter=rejection.message, post_filter=messages.NO_STATE)
    return ScheduleResult(pod.key, None, total, message=message, plugins=(rejection.plugin,))


def unschedulable_result(
    state: CycleState, pod: PodInfo, statuses: Mapping[str, Status], pre_filter: PreFilterOutcome
) -> ScheduleResult:
    """Try preemption and build the result for a pod that fits no node.

    The counts include the nodes that PreFilter excluded.
    """
    snapshot = state.snapshot
    total = len(snapshot.nodes)
    preemption = preempt(state, pod, snapshot, statuses, filter_with_nominated, refresh)
    reasons = count_reasons(statuses)
    if pre_filter.plugins:
        text = messages.NOT_IN_PRE_FILTER_RESULT.format(plugins=" ".join(pre_filter.plugins))
        # All nodes excluded by PreFilter share one reason.
        reasons[text] += total - len(statuses)
    post_filter = ""
    if preemption.candidate is None:
        post_filter = messages.post_filter_message((_DYNAMIC_RESOURCES.post_filter_reason(), preemption.message))
    return ScheduleResult(
        pod.key,
        None,
        total,
        # The unary plus drops reasons with a count of zero.
        reasons=+reasons,
        message=messages.fit_error(total, reasons, post_filter=post_filter),
        # List every rejecting plugin, because their events requeue the pod.
        plugins=tuple(sorted({*(status.plugin for status in statuses.values()), *pre_filter.plugins})),
        statuses=statuses,
        preemption=preemption,
    )


class FilterMatrix(NamedTuple):
    """The result of every Filter plugin on every node. A real cycle stops at a node's first rejection."""

    plugins: tuple[str, ...]
    rows: Mapping[str, Mapping[str, Status | None]]
    """The rejection or None, by node and then by plugin."""
    skipped: frozenset[str]
    """The plugins that have nothing to check for this pod."""
    rejection: Status | None = None
    """The PreFilter rejection, which applies to all nodes."""
    names: frozenset[str] | None = None
    """The only nodes that PreFilter leaves, None for all."""

    def first(self, node: str) -> Status | None:
        """Return the rejection that the scheduler would report for *node*, or None."""
        return next((self.rows[node][plugin] for plugin in self.plugins if self.rows[node][plugin] is not None), None)


def matrix(pod: PodInfo, snapshot: Snapshot, profile: Profile = DEFAULT_PROFILE) -> FilterMatrix:
    """Run every Filter plugin on every node, ignoring nominated pods and continuing after rejections.

    This is for visualization. A real scheduler never computes the full table.
    """
    state = CycleState(snapshot)
    rejection: Status | None = None
    rejections: dict[str, Status | None] = {}
    names: frozenset[str] | None = None
    for plugin in profile.filters:
        result = plugin.pre_filter(state, pod)
        if result == SKIP:
            state.skip_filter.add(plugin.name)
        elif isinstance(result, Status):
            # Continue so that all obstacles are shown. A plugin that rejects in PreFilter has no state for Filter, so
            # its result is reused for every node.
            rejections[plugin.name] = result if rejection else None
            rejection = rejection or result
        elif isinstance(result, frozenset):
            names = result
    known = {**rejections, **dict.fromkeys(state.skip_filter)}
    rows = {
        node.name: {
            plugin.name: known[plugin.name] if plugin.name in known else plugin.filter(state, pod, node)
            for plugin in profile.filters
        }
        for node in snapshot.ordered()
    }
    return FilterMatrix(
        tuple(plugin.name for plugin in profile.filters), rows, frozenset(state.skip_filter), rejection, names
    )


def score_table(
    # *also* may include infeasible nodes, such as one selected in an earlier cluster state.
    pod: PodInfo,
    snapshot: Snapshot,
    also: Iterable[str] = (),
    profile: Profile = DEFAULT_PROFILE,
) -> Scores:
    """Return the scores of the feasible nodes and those in *also*, normalized together.

    The scheduler itself scores only when two nodes or more are feasible.
    """
    state = CycleState(snapshot)
    pre_filter = run_pre_filter(state, pod, profile)
    extra = set(also)
    nodes = [
        node
        for node in snapshot.ordered()
        if node.name in extra
        or (
            pre_filter.rejection is None
            and (pre_filter.names is None or node.name in pre_filter.names)
            and filter_with_nominated(state, pod, node) is None
        )
    ]
    return score_nodes(state, pod, nodes, profile)

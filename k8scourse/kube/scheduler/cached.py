"""A cached equivalent of cycle.evaluate, optimized for many similar pods on many nodes.

For each class of equivalent pods, a `View` caches the plugin results per node and groups nodes with identical results.
Binding a pod re-evaluates only one node, and selection time depends on the number of groups rather than nodes.

Without this, 500 pods on 500 nodes would need 250,000 calls to each plugin. A property test checks that both
implementations agree.
"""

from collections import Counter
from collections.abc import Hashable, Iterator
from dataclasses import dataclass, replace
from heapq import heappop, heappush

from k8scourse.kube.scheduler.cycle import (
    PreFilterOutcome,
    ScheduleResult,
    evaluate,
    filter_with_nominated,
    run_pre_filter,
    unschedulable_result,
)
from k8scourse.kube.scheduler.framework import SKIP, CycleState, NodeGroup, PluginScope, Status
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.plugins.pod_topology_spread import soft_constraints
from k8scourse.kube.scheduler.pod_info import PodInfo, PodTraits
from k8scourse.kube.scheduler.pod_volumes import NO_VOLUMES
from k8scourse.kube.scheduler.profile import DEFAULT_PROFILE, Profile
from k8scourse.kube.scheduler.snapshot import Snapshot

Rank = tuple[int, str]
"""(number of pods, name): among equal nodes the smallest wins."""
MAX_CACHED_RECORDS = 100_000
"""The maximum number of node records across all cached views."""


@dataclass(slots=True)
class _Record:
    """A view's cached results for one node."""

    info: NodeInfo
    status: Status | None
    """The first rejection by a node-local plugin."""
    bucket: _Bucket | None = None
    rank: Rank = (0, "")
    """(pods on the node, its name)."""


class _Bucket:
    """A group of equivalent nodes, ordered by rank."""

    __slots__ = ("fixed", "heap", "key", "ranks", "raw")

    def __init__(self, key: Hashable, raw: tuple[int, ...], fixed: int) -> None:
        self.key = key
        self.raw = raw
        """Raw scores of the local plugins that normalize, in the order of the view."""
        self.fixed = fixed
        """The weighted sum of the local plugins that do not."""
        # The set tracks membership and the heap tracks order. Removed members are dropped from the heap lazily.
        self.ranks: set[Rank] = set()
        self.heap: list[Rank] = []

    def add(self, rank: Rank) -> None:
        self.ranks.add(rank)
        heappush(self.heap, rank)

    def first(self) -> Rank:
        """Return the best-ranked member, discarding stale heap entries."""
        while self.heap[0] not in self.ranks:
            heappop(self.heap)
        return self.heap[0]


class View:
    """Cached node results for one class of equivalent pods. Not used for pods restricted to named nodes."""

    def __init__(self, pod: PodInfo, snapshot: Snapshot, profile: Profile) -> None:
        self.pod = pod
        self.profile = profile
        self.snapshot = snapshot
        self._build()

    def _build(self) -> None:
        snapshot, pod, profile = self.snapshot, self.pod, self.profile
        # Versions of what the view was built on; `sync` compares them.
        self.structure = snapshot.structure
        self.workloads_version = snapshot.workloads_version
        self.reads = self._reads()
        self.position = snapshot.first_change + len(snapshot.changes)
        self.state = CycleState(snapshot)
        self.pre_filter: PreFilterOutcome = run_pre_filter(self.state, pod, profile)
        self.records: dict[str, _Record] = {}
        self.buckets: dict[Hashable, _Bucket] = {}
        # Rejections are stored by node for preemption, and as counts for the message.
        self.rejected_nodes: dict[str, Status] = {}
        self.rejection_counts: Counter[Status] = Counter()
        skipped = self.state.skip_filter
        # Omit the plugins that returned Skip from PreFilter.
        self.local_filters = [
            p for p in profile.filters if p.reads is not PluginScope.CLUSTER and p.name not in skipped
        ]
        self.cluster_filters = [p for p in profile.filters if p.reads is PluginScope.CLUSTER]
        # Their Skip lasts only until another pod is bound, and preemption and nominated nodes also use this state.
        skipped.difference_update(p.name for p in self.cluster_filters)
        # Cluster-wide plugins keep counts, whether they filter or only score.
        self.cluster = [p for p in profile.plugins if p.reads is PluginScope.CLUSTER]
        for plugin in self.cluster:
            plugin.count(self.state, pod)
        # For node-local plugins, PreScore depends only on the pod, so it needs no nodes.
        scorers = [
            plugin for plugin in profile.scorers if plugin.reads is PluginScope.CLUSTER or self._scores(plugin.name)
        ]
        self.fixed = [p for p in scorers if p.reads is not PluginScope.CLUSTER and not p.normalizes]
        self.relative = [p for p in scorers if p.reads is not PluginScope.CLUSTER and p.normalizes]
        self.cluster_scorers = [p for p in scorers if p.reads is PluginScope.CLUSTER]
        for name, info in snapshot.nodes.items():
            self._add_node(name, info)

    def _scores(self, name: str) -> bool:
        return self.profile.plugin(name).pre_score(self.state, self.pod, ())

    # Incremental updates

    def sync(self) -> None:
        """Apply the snapshot's changes since the last sync."""
        snapshot = self.snapshot
        end = snapshot.first_change + len(snapshot.changes)
        # Rebuild if nodes were added or removed, or the change log was truncated.
        if self.structure != snapshot.structure or self.position < snapshot.first_change or self._reads_differ():
            self._build()
            return
        if self.position == end:
            return
        changed = snapshot.changes[self.position - snapshot.first_change :]
        self.position = end
        regroup = False
        # Usually one pod was bound, and one node has changed. dict.fromkeys drops repetitions and keeps the order.
        for name in changed if len(changed) == 1 else dict.fromkeys(changed):
            regroup = self._refresh(name, snapshot.nodes[name]) or regroup
        if regroup:
            self._build()

    def _reads(self) -> tuple[object, object]:
        """Return the plugins' other inputs: namespace labels and topology spread selectors."""
        return dict(self.snapshot.namespaces), soft_constraints(self.pod.traits, self.snapshot)

    def _reads_differ(self) -> bool:
        # Comparing selectors is expensive, so check the version first.
        if self.workloads_version == self.snapshot.workloads_version:
            return False
        self.workloads_version = self.snapshot.workloads_version
        return self.reads != self._reads()

    def _refresh(self, name: str, info: NodeInfo) -> bool:
        record = self.records[name]
        # An unchanged NodeInfo.stamp means that nothing relevant to plugins changed.
        if record.info.stamp is info.stamp:
            record.info = info
            return False
        regroup = False
        for plugin in self.cluster:
            regroup = plugin.refresh(self.state, self.pod, name, info) or regroup
        self._remove_node(name, record)
        self._add_node(name, info)
        return regroup

    def _remove_node(self, name: str, record: _Record) -> None:
        bucket = record.bucket
        if bucket is not None:
            bucket.ranks.discard(record.rank)
            if not bucket.ranks:
                del self.buckets[bucket.key]
        elif record.status is not None:
            del self.rejected_nodes[name]
            # Zeros stay in the Counter; `_counted` leaves them out.
            self.rejection_counts[record.status] -= 1

    def _add_node(self, name: str, info: NodeInfo) -> None:
        state, pod = self.state, self.pod
        status = None
        for plugin in self.local_filters:
            status = plugin.filter(state, pod, info)
            if status is not None:
                # As in a real cycle, only a node's first rejection is reported.
                break
        record = self.records[name] = _Record(info, status)
        if status is not None:
            self.rejected_nodes[name] = status
            self.rejection_counts[status] += 1
            return
        weights = self.profile.weights
        fixed = 0
        for plugin in self.fixed:
            fixed += weights[plugin.name] * plugin.score(state, pod, info)
        raw = tuple([plugin.score(state, pod, info) for plugin in self.relative])
        # Nodes with the same key get the same filter result and score, regardless of cluster-wide counts.
        key = (fixed, raw, tuple([plugin.group(state, pod, info) for plugin in self.cluster]))
        bucket = self.buckets.get(key)
        if bucket is None:
            bucket = self.buckets[key] = _Bucket(key, raw, fixed)
        record.bucket = bucket
        # Among equals the node with the fewest pods wins, then the first by name: see messages about ties in
        # not_simulated.py.
        record.rank = (len(info.pods), name)
        bucket.add(record.rank)

    # deciding

    def decide(self, pod: PodInfo) -> ScheduleResult:
        """Schedule *pod*, which must belong to this view's class and not compete with nominated pods."""
        records = self.records
        state = self.state
        feasible: list[_Bucket] = []
        groups: list[NodeGroup] = []
        late: list[tuple[_Bucket, Status]] = []
        for bucket in self.buckets.values():
            # One member represents the whole bucket.
            info = records[bucket.first()[1]].info
            for plugin in self.cluster_filters:
                status = plugin.filter(state, pod, info)
                if status is not None:
                    late.append((bucket, status))
                    break
            else:
                feasible.append(bucket)
                groups.append(NodeGroup(info, len(bucket.ranks)))
        count = sum(group.size for group in groups)
        if not count:
            # Per-node statuses are needed only on failure, for preemption and queueing hints.
            return unschedulable_result(state, pod, self._statuses(late), self.pre_filter)
        reasons = self._reasons(late)
        total = len(records)
        # With a single feasible node nothing is scored, as in schedulePod.
        if count == 1:
            return ScheduleResult(pod.key, groups[0].node.name, total, 1, reasons)
        scores = self._score(pod, feasible, groups)
        best = max(scores)
        # The smallest rank over all best buckets: the same choice as `cycle._best` makes.
        name = min(bucket.first() for bucket, score in zip(feasible, scores, strict=True) if score == best)[1]
        return ScheduleResult(pod.key, name, total, count, reasons, best)

    def _score(self, pod: PodInfo, feasible: list[_Bucket], groups: list[NodeGroup]) -> list[int]:
        """Return the total score of each bucket."""
        state, weights = self.state, self.profile.weights
        totals = [bucket.fixed for bucket in feasible]
        # Nothing to compare with.
        if len(feasible) == 1 and not self.cluster_scorers:
            return totals
        for index, plugin in enumerate(self.relative):
            weight = weights[plugin.name]
            # Normalization depends on the feasible set, so it cannot be cached.
            for row, score in enumerate(plugin.normalize(state, [bucket.raw[index] for bucket in feasible])):
                totals[row] += weight * score
        for plugin in self.cluster_scorers:
            if not plugin.pre_score(state, pod, groups):
                continue
            weight = weights[plugin.name]
            raw = [plugin.score(state, pod, group.node) for group in groups]
            for row, score in enumerate(plugin.normalize(state, raw)):
                totals[row] += weight * score
        return totals

    def _reasons(self, late: list[tuple[_Bucket, Status]]) -> Counter[str]:
        counts: Counter[str] = Counter()
        for status, number in self._counted(late):
            for reason in status.reasons:
                counts[reason] += number
        return counts

    def _counted(self, late: list[tuple[_Bucket, Status]]) -> Iterator[tuple[Status, int]]:
        for status, number in self.rejection_counts.items():
            if number:
                yield status, number
        for bucket, status in late:
            yield status, len(bucket.ranks)

    def _statuses(self, late: list[tuple[_Bucket, Status]]) -> dict[str, Status]:
        statuses = dict(self.rejected_nodes)
        for bucket, status in late:
            # Sort for determinism.
            for _, name in sorted(bucket.ranks):
                statuses[name] = status
        return statuses


class Evaluator:
    """Schedules successive pods against one snapshot, with an LRU cache of views."""

    def __init__(self, snapshot: Snapshot, profile: Profile = DEFAULT_PROFILE) -> None:
        self.snapshot = snapshot
        self.profile = profile
        # By traits, which equal pods share (pod_info.py): one lookup by identity.
        self._views: dict[PodTraits, View] = {}

    def evaluate(self, pod: PodInfo) -> ScheduleResult:
        """Return the same result as cycle.evaluate, possibly without per-node statuses and scores."""
        snapshot = self.snapshot
        # Such pods concern a few nodes only.
        is_narrow = pod.node_name or pod.traits.only_nodes is not None
        if not snapshot.nodes or is_narrow or self._competes_with_nominated(pod):
            return evaluate(pod, snapshot, self.profile)
        if pod.volumes is not NO_VOLUMES:
            # Equivalent pods have different volumes, so use the view only if volumes exclude no node.
            if not self._volumes_fit_everywhere(pod):
                return evaluate(pod, snapshot, self.profile)
            pod = replace(pod, volumes=NO_VOLUMES)
        view = self._view(pod)
        # Try the nominated node first (evaluateNominatedNode).
        nominated = snapshot.nodes.get(pod.nominated_node)
        if nominated is not None and filter_with_nominated(view.state, pod, nominated) is None:
            return ScheduleResult(pod.key, nominated.name, len(snapshot.nodes), 1)
        return view.decide(pod)

    def _volumes_fit_everywhere(self, pod: PodInfo) -> bool:
        state = CycleState(self.snapshot)
        for plugin in self.profile.filters:
            if not plugin.reads_volumes or (result := plugin.pre_filter(state, pod)) == SKIP:
                continue
            if result is not None or any(plugin.filter(state, pod, node) for node in self.snapshot.nodes.values()):
                return False
        return True

    def _competes_with_nominated(self, pod: PodInfo) -> bool:
        # Nominated pods of equal or higher priority count as running, which the buckets do not model.
        return any(
            other.priority >= pod.priority and other.uid != pod.uid
            for pods in self.snapshot.nominated.values()
            for other in pods.values()
        )

    def _view(self, pod: PodInfo) -> View:
        # Popped and put back: the dict is in the order of last use.
        view = self._views.pop(pod.traits, None)
        if view is None:
            if len(self._views) * len(self.snapshot.nodes) >= MAX_CACHED_RECORDS:
                del self._views[next(iter(self._views))]
            view = View(pod, self.snapshot, self.profile)
        else:
            view.sync()
        self._views[pod.traits] = view
        return view

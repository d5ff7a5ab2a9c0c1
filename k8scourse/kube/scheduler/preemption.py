"""Preemption: choose a node and the lower-priority pods to evict so that a pod fits.

Source: kubernetes: plugins/defaultpreemption/default_preemption.go and framework/preemption/preemption.go
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import Code, CycleState, Status
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo
from k8scourse.kube.scheduler.snapshot import Snapshot

Fits = Callable[[CycleState, PodInfo, NodeInfo], Status | None]
"""Returns None if the pod fits on the given node, or else the first rejection."""
Refresh = Callable[[CycleState, PodInfo, NodeInfo], None]
"""Updates the cycle state after the pods on a node change."""

_NO_VICTIMS = Status(Code.UNRESOLVABLE, (messages.NO_VICTIMS,), "DefaultPreemption")
# RFC 3339 times begin with a digit.
_LATEST = "~"
"""Sorts after every timestamp: a pod that has not started counts as started last."""


class Candidate(NamedTuple):
    """A node and its victims, most important first."""

    node: str
    victims: tuple[PodInfo, ...]
    pdb_violations: int


class Preemption(NamedTuple):
    """The result of a preemption attempt."""

    candidate: Candidate | None = None
    """The node and its victims, None when preemption does not help."""
    message: str = ""
    """Why it does not help."""
    clears_nomination: bool = False
    """Whether to clear the pod's previous nomination."""
    statuses: Mapping[str, Status] | None = None
    """Rejection status by node."""


def _start_time(pod: PodInfo) -> str:
    return (pod.pod.get("status") or {}).get("startTime") or _LATEST


def importance(pod: PodInfo) -> tuple[int, str, tuple[str, str]]:
    """A sort key, most important pod first: higher priority, then longer running, then by namespace and name."""
    # Break ties by name for determinism. Upstream leaves the order unspecified.
    return -pod.priority, _start_time(pod), pod.key


def ineligibility(pod: PodInfo, snapshot: Snapshot, nominated_status: Status | None) -> str:
    """Return why the pod may not preempt others, or an empty string.

    *nominated_status* is the rejection from its nominated node. While a victim is terminating there, the pod waits
    unless the rejection is unresolvable.
    """
    # Set by the PriorityClass. These pods move ahead in the queue but never evict others.
    if pod.pod["spec"].get("preemptionPolicy") == "Never":
        return messages.PREEMPTION_NEVER
    nominated = snapshot.nodes.get(pod.nominated_node)
    # Without a usable nominated node, the pod may preempt elsewhere.
    if nominated is None or (nominated_status is not None and nominated_status.code is Code.UNRESOLVABLE):
        return ""
    # A victim is still terminating, so preempting again would evict pods unnecessarily.
    if any(other.priority < pod.priority and _is_leaving(other) for other in nominated.pods.values()):
        return messages.VICTIM_TERMINATING
    return ""


def _is_leaving(pod: PodInfo) -> bool:
    if not pod.terminating:
        return False
    condition = pod_condition(pod.pod, "DisruptionTarget")
    return (
        condition is not None
        and condition.get("status") == "True"
        # Ignore pods that are terminating for other reasons.
        and condition.get("reason") == messages.REASON_PREEMPTION
    )


def split_by_budget(pods: Sequence[PodInfo], pdbs: Iterable[Object]) -> tuple[list[PodInfo], list[PodInfo]]:
    """Split *pods* into those whose eviction violates a PodDisruptionBudget and the rest, preserving order."""
    budgets = [
        (
            pdb,
            selector_from((pdb.get("spec") or {}).get("selector")),
            (pdb.get("status") or {}).get("disruptedPods") or {},
        )
        for pdb in pdbs
    ]
    # Allowed disruptions are consumed in order of importance.
    allowed = [(pdb.get("status") or {}).get("disruptionsAllowed") or 0 for pdb, _, _ in budgets]
    violating: list[PodInfo] = []
    others: list[PodInfo] = []
    for pod in pods:
        violates = False
        labels = pod.traits.labels
        for index, (pdb, selector, disrupted) in enumerate(budgets):
            if not labels or pdb["metadata"]["namespace"] != pod.traits.namespace:
                # Unlike in the policy API, an empty selector matches nothing (filterPodsWithPDBViolation).
                continue
            # Pods in disruptedPods have been counted already.
            if selector.empty() or not selector.matches(labels) or pod.key[1] in disrupted:
                continue
            allowed[index] -= 1
            # Preemption honors budgets only on a best-effort basis.
            violates = violates or allowed[index] < 0
        (violating if violates else others).append(pod)
    return violating, others


def select_victims(
    state: CycleState, pod: PodInfo, node: NodeInfo, snapshot: Snapshot, fits: Fits, refresh: Refresh
) -> Candidate | Status:
    """Find a minimal set of pods to evict from *node*.

    Remove all lower-priority pods, then add back as many as fit, starting with those protected by a budget. Mutates
    *state*, so pass a copy.
    """
    # Pods of the same priority are never removed.
    potential = sorted((other for other in node.pods.values() if other.priority < pod.priority), key=importance)
    if not potential:
        return _NO_VICTIMS
    for other in potential:
        # If the pod does not fit with all of them removed, the node is not a candidate.
        node = node.without_pod(other.key)
    refresh(state, pod, node)
    rejection = fits(state, pod, node)
    if rejection is not None:
        return rejection
    # Sort the budgets by name for a deterministic result.
    violating, others = split_by_budget(potential, (snapshot.pdbs[key] for key in sorted(snapshot.pdbs)))
    victims: list[PodInfo] = []
    violations = 0
    # Add back budget-protected pods first, so they are the most likely to stay.
    for index, other in enumerate((*violating, *others)):
        trial = node.with_pod(other)
        refresh(state, pod, trial)
        if fits(state, pod, trial) is None:
            node = trial
            continue
        # Remove the trial pod from the cycle state.
        refresh(state, pod, node)
        victims.append(other)
        violations += index < len(violating)
    return Candidate(node.name, tuple(sorted(victims, key=importance)), violations)


def _earliest_start(candidate: Candidate) -> str:
    """Return the earliest start time among the highest-priority victims."""
    highest = candidate.victims[0].priority
    return min(_start_time(pod) for pod in candidate.victims if pod.priority == highest)


def choose(candidates: Sequence[Candidate]) -> Candidate:
    """Pick the least disruptive candidate. Each criterion breaks ties left by the previous one."""
    # Sort by name to break ties deterministically.
    remaining = sorted(candidates, key=lambda candidate: candidate.node)
    criteria: tuple[Callable[[Candidate], int], ...] = (
        lambda candidate: candidate.pdb_violations,
        # The first victim has the highest priority.
        lambda candidate: candidate.victims[0].priority,
        # Priorities can be negative. Shifted by 2^31, more victims always weigh more than fewer.
        lambda candidate: sum(pod.priority + 2**31 for pod in candidate.victims),
        lambda candidate: len(candidate.victims),
    )
    for criterion in criteria:
        best = min(map(criterion, remaining))
        remaining = [candidate for candidate in remaining if criterion(candidate) == best]
    # Prefer the most recently started victims, which lose the least work.
    latest = max(map(_earliest_start, remaining))
    return next(candidate for candidate in remaining if _earliest_start(candidate) == latest)


def preempt(
    state: CycleState,
    pod: PodInfo,
    snapshot: Snapshot,
    statuses: Mapping[str, Status],
    fits: Fits,
    refresh: Refresh,
) -> Preemption:
    """Try to make room for an unschedulable *pod*, given each evaluated node's rejection in *statuses*."""
    reason = ineligibility(pod, snapshot, statuses.get(pod.nominated_node))
    if reason:
        return Preemption(message=messages.PREEMPTION_PREFIX + reason)
    # UnschedulableAndUnresolvable means that no removal can help.
    open_nodes = sorted(name for name, status in statuses.items() if status.code is Code.UNSCHEDULABLE)
    lowest = snapshot.lowest_priority()
    results: dict[str, Candidate | Status] = {}
    # Fast path: no pod has a lower priority.
    if lowest is None or lowest >= pod.priority:
        results = dict.fromkeys(open_nodes, _NO_VICTIMS)
    else:
        for name in open_nodes:
            # select_victims mutates the state, so clone it per node.
            results[name] = select_victims(state.clone(), pod, snapshot.nodes[name], snapshot, fits, refresh)
    candidates = [result for result in results.values() if isinstance(result, Candidate) and result.victims]
    if candidates:
        return Preemption(candidate=choose(candidates))
    rejections = {name: result for name, result in results.items() if isinstance(result, Status)}
    return Preemption(message=_explain(rejections, len(snapshot.nodes)), clears_nomination=True, statuses=rejections)


def _explain(refusals: Mapping[str, Status], total: int) -> str:
    counts: Counter[str] = Counter()
    for status, number in Counter(refusals.values()).items():
        for reason in status.reasons:
            counts[reason] += number
    # The remaining nodes were rejected as unresolvable.
    counts[messages.PREEMPTION_NOT_HELPFUL] += total - len(refusals)
    return messages.PREEMPTION_PREFIX + messages.nodes_are_available(total, counts)

"""TaintToleration: filters by NoSchedule and NoExecute taints and scores by PreferNoSchedule taints."""

from k8scourse.kube.component_helpers.tolerations import PREFER_NO_SCHEDULE, find_untolerated_taint, untolerated_taints
from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import Code, CycleState, HintContext, Plugin, Status, interest, normalize_to_max
from k8scourse.kube.scheduler.node_info import NodeInfo
from k8scourse.kube.scheduler.pod_info import PodInfo

_REJECTION = Status(Code.UNRESOLVABLE, (messages.UNTOLERATED_TAINT,), "TaintToleration")


def _became_tolerable(context: HintContext) -> bool:
    tolerations = context.pod.traits.tolerations

    def is_refused(node: dict[str, object]) -> bool:
        taints = node["spec"].get("taints") or ()  # type: ignore[attr-defined]
        return find_untolerated_taint(taints, tolerations) is not None

    # Requeue only if the node changed from untolerated to tolerated.
    return (context.old is None or is_refused(context.old)) and not is_refused(context.new)


def _is_same_pod(context: HintContext) -> bool:
    return context.new is not None and context.new.uid == context.pod.uid


class TaintToleration(Plugin):
    """Source: kubernetes: plugins/tainttoleration."""

    name = "TaintToleration"
    filters = True
    scores = True
    normalizes = True
    interests = (
        interest("Node", "Add", "UpdateNodeTaint", hint=_became_tolerable),
        interest("Pod", "UpdatePodToleration", hint=_is_same_pod),
    )

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node with an untolerated NoSchedule or NoExecute taint."""
        taints = node.taints
        if state.snapshot.may_run is not None:
            return None if state.snapshot.may_run(pod.traits.tolerations, taints) else _REJECTION
        # Most nodes have no taints.
        if not taints or find_untolerated_taint(taints, pod.traits.tolerations) is None:
            return None
        return _REJECTION

    def score(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> int:
        """Return the number of untolerated PreferNoSchedule taints."""
        taints = node.taints
        # The filter has already handled the other effects.
        return len(untolerated_taints(taints, pod.traits.tolerations, (PREFER_NO_SCHEDULE,))) if taints else 0

    def normalize(self, state: CycleState, scores: list[int]) -> list[int]:
        """Scale the scores from 100 (no untolerated taints) to 0 (the most)."""
        return normalize_to_max(scores, reverse=True)

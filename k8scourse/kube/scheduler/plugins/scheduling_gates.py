"""SchedulingGates: a pod with gates stays out of the active queue."""

from k8scourse.kube.scheduler import messages
from k8scourse.kube.scheduler.framework import Code, HintContext, Plugin, Status, interest
from k8scourse.kube.scheduler.pod_info import PodInfo


def _is_same_pod(context: HintContext) -> bool:
    return context.new is not None and context.new.uid == context.pod.uid


class SchedulingGates(Plugin):
    """Source: kubernetes: plugins/schedulinggates."""

    name = "SchedulingGates"
    interests = (interest("Pod", "UpdatePodSchedulingGatesEliminated", hint=_is_same_pod),)

    def pre_enqueue(self, pod: PodInfo) -> Status | None:
        """Block the pod while spec.schedulingGates is not empty."""
        gates = pod.pod["spec"].get("schedulingGates")
        if not gates:
            return None
        names = " ".join(gate["name"] for gate in gates)
        # Go prints a list of names in brackets, without commas.
        return Status(Code.UNRESOLVABLE, (messages.SCHEDULING_GATES.format(gates=f"[{names}]"),), self.name)

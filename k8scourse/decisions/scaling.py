"""KEDA: how many workers a queue gets once its length has stayed the same for a while."""

from itertools import product

from k8scourse.cluster.base import BaseCluster
from k8scourse.decisions.decision import Decision, Function, Plain
from k8scourse.kube.addons.keda.scaled_object import min_replicas
from k8scourse.kube.addons.keda.scalers import Scaler
from k8scourse.kube.autoscaling.replica_calculator import per_pod_replicas
from k8scourse.kube.machinery.objects import Object

_QUEUES = (0, 1, 3, 4, 5, 10, 12, 25, 30, 80)
"""No length is within the HPA's tolerance above a multiple of a target, where the result depends on the past."""
_TARGETS = (5, 10)


def _needed(queue: int, target: int) -> int:
    return per_pod_replicas(measured=queue, target=target, pods=0).replicas


def _cases() -> list[Plain]:
    cases = []
    for queue, target, activation, minimum in product(_QUEUES, _TARGETS, (0, 3, 12), (0, 2)):
        settings = {"target": target, "activation": activation, "minimum": minimum, "maximum": 5}
        cases.append({"queue": queue, "settings": settings})
    return cases


def _workers(queue: int, settings: Plain) -> int:
    # Running KEDA for every case would take seconds, so a test does that instead.
    if queue <= settings["activation"] and not settings["minimum"]:
        return 0
    return min(max(_needed(queue, settings["target"]), settings["minimum"]), settings["maximum"])


def _install(cluster: BaseCluster, function: Function) -> None:
    def decide(queue: float, scaler: Scaler, spec: Object) -> int:
        settings = {"target": round(scaler.target / 1000), "activation": round(scaler.activation)}
        settings |= {"minimum": min_replicas(spec), "maximum": spec.get("maxReplicaCount", 100)}
        return max(0, function(round(queue), settings))

    cluster.control.replace_decision("workers", decide)


DECISIONS = (
    Decision(
        "needed",
        int,
        lambda: [{"queue": queue, "target": target} for queue, target in product(_QUEUES, _TARGETS)],
        _needed,
    ),
    Decision("workers", int, _cases, _workers, install=_install),
)

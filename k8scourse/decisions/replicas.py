"""Core concepts: how many Pods a ReplicaSet creates or deletes."""

from itertools import product
from random import Random

from k8scourse.cluster.base import BaseCluster
from k8scourse.decisions.decision import Decision, Function, Plain, is_system_namespace, sample
from k8scourse.kube.controllers.pod_control import is_active
from k8scourse.kube.machinery.labels import selector_from_set
from k8scourse.kube.machinery.objects import Object

SELECTORS = ({"app": "web"}, {"app": "web", "tier": "shop"})
LABELS = ({}, *SELECTORS, {"app": "blog"}, {"app": "web", "tier": "staff"}, {"tier": "shop"}, {"owner": "web"})
_PHASES = ("Running", "Running", "Pending", "Succeeded", "Failed")


def _matches(selector: Plain, labels: Plain) -> bool:
    return selector_from_set(selector).matches(labels)


def _case(random: Random) -> Plain:
    pods = []
    for _ in range(random.choice([0, 1, 1, 1, 2, 3])):
        labels = random.choice([*SELECTORS, {"app": "blog"}])
        pods.append({"labels": labels, "phase": random.choice(_PHASES), "terminating": random.random() < 0.2})
    return {"replicas": random.choice([1, 1, 2, 0]), "selector": random.choice(SELECTORS), "pods": pods}


def _pods_to_add(replicas: int, selector: Plain, pods: list[Plain]) -> int:
    for pod in pods:
        metadata = {"deletionTimestamp": ""} if pod["terminating"] else {}
        is_counted = is_active({"metadata": metadata, "status": {"phase": pod["phase"]}})
        replicas -= is_counted and _matches(selector, pod["labels"])
    return replicas


def _plain_pod(pod: Object) -> Plain:
    return {
        "labels": pod["metadata"].get("labels", {}),
        "phase": pod["status"]["phase"],
        "terminating": "deletionTimestamp" in pod["metadata"],
    }


def _install(cluster: BaseCluster, function: Function) -> None:
    def decide(owner: Object, pods: list[Object]) -> int | None:
        selector = owner["spec"]["selector"]
        if is_system_namespace(owner["metadata"]["namespace"]) or list(selector) != ["matchLabels"]:
            return None
        return function(owner["spec"]["replicas"], selector["matchLabels"], list(map(_plain_pod, pods)))

    cluster.control.replace_decision("pods_to_add", decide)


DECISIONS = (
    Decision(
        "matches",
        bool,
        lambda: [{"selector": selector, "labels": labels} for selector, labels in product(SELECTORS, LABELS)],
        _matches,
    ),
    Decision("pods_to_add", int, lambda: sample(_case), _pods_to_add, shrinks=True, install=_install),
)

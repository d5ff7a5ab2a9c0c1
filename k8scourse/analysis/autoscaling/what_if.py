"""Finds the spec edits that change an HPA's decision by reconciling it on forks, one edit at a time."""

import copy
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.autoscaling.horizontal_controller import AUTOSCALERS, HorizontalController, ReconcileResult
from k8scourse.kube.kinds.autoscaling.horizontal_pod_autoscaler import default_autoscaler
from k8scourse.kube.machinery.objects import Object

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_UNLIMITED_REPLICAS = 10_000


class ScalingAlternative(NamedTuple):
    """A spec edit and the replica count that it would produce."""

    edit: str
    replicas: int

    def __str__(self) -> str:
        return f"With {self.edit}, the next replica count would be {self.replicas}"


def what_if(
    cluster: BaseCluster, name: str, namespace: str = "default"
) -> tuple[int | None, tuple[ScalingAlternative, ...]]:
    """Return an HPA's desired replicas (None without a decision) and the single spec edits that change them.

    Raises ApiError (404) if the HPA does not exist.
    """
    autoscaler = cluster.get(AUTOSCALERS, name, namespace=namespace, allow_unknown=True)
    now = _reconcile_on_fork(cluster, autoscaler)
    if now is None:
        return None, ()
    found: list[ScalingAlternative] = []
    for edit, changed in _candidate_edits(autoscaler):
        sync = _reconcile_on_fork(cluster, changed)
        if sync is not None and sync.decided != now.decided:
            found.append(ScalingAlternative(edit, sync.decided))
    return now.decided, tuple(found)


def _reconcile_on_fork(cluster: BaseCluster, autoscaler: Object) -> ReconcileResult | None:
    fork = cluster.fork()
    return fork.view.component(HorizontalController).reconcile(autoscaler)


def _candidate_edits(autoscaler: Object) -> Iterator[tuple[str, Object]]:
    spec = autoscaler["spec"]
    yield "a higher maxReplicas", _with_spec_fields(autoscaler, maxReplicas=_UNLIMITED_REPLICAS)
    if spec.get("minReplicas", 1) > 1:
        yield "minReplicas: 1", _with_spec_fields(autoscaler, minReplicas=1)
    behavior = spec.get("behavior") or {}
    at_once = {**behavior, "scaleDown": {**(behavior.get("scaleDown") or {}), "stabilizationWindowSeconds": 0}}
    yield "behavior.scaleDown.stabilizationWindowSeconds: 0", _with_spec_fields(autoscaler, behavior=at_once)
    if behavior:
        yield "the behavior field removed", _with_spec_fields(autoscaler, behavior=None)
    freely = {"selectPolicy": "Max", "policies": [{"type": "Pods", "value": _UNLIMITED_REPLICAS, "periodSeconds": 15}]}
    faster = {**behavior, "scaleUp": {**(behavior.get("scaleUp") or {}), **freely}}
    yield "an unlimited behavior.scaleUp policy", _with_spec_fields(autoscaler, behavior=faster)
    for index, metric in enumerate(spec.get("metrics") or ()):
        source = metric.get("external") or metric.get("object")
        if source is None:
            continue
        kind, other = ("value", "averageValue") if "value" in source["target"] else ("averageValue", "value")
        changed = copy.deepcopy(spec["metrics"])
        target = changed[index][metric["type"].lower()]["target"]
        target[other] = target.pop(kind)
        target["type"] = f"{other[0].upper()}{other[1:]}"
        yield f"a target of type {target['type']}", _with_spec_fields(autoscaler, metrics=changed)


def _with_spec_fields(autoscaler: Object, **fields: object) -> Object:
    spec = {name: value for name, value in {**autoscaler["spec"], **fields}.items() if value is not None}
    changed = copy.deepcopy({**autoscaler, "spec": spec})
    default_autoscaler(changed)
    return changed

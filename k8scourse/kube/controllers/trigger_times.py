"""Computes the endpoints.kubernetes.io/last-change-trigger-time annotation.

Proxies use it to measure network programming latency.

Source: staging/src/k8s.io/endpointslice/util/trigger_time_tracker.go
"""

from collections.abc import Iterable

from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.component_helpers.verdicts import judge_each

LAST_CHANGE = "endpoints.kubernetes.io/last-change-trigger-time"


class TriggerTimes:
    """Tracks the last readiness change of each Service's pods. Times are uniformly formatted RFC 3339 strings."""

    __slots__ = ("_known",)

    def __init__(self) -> None:
        self._known: dict[Key, tuple[str, dict[str, str]]] = {}

    def next(self, service: Object, pods: Iterable[Object]) -> str:
        """Return the time of the earliest change since the last call for this Service, or "" if there was none."""
        metadata = service["metadata"]
        key = (metadata["namespace"], metadata["name"])
        created = metadata["creationTimestamp"]
        before = self._known.get(key)
        known_created, known_pods = before or ("", {})
        transitions = judge_each(_last_transition, list(pods), owner=metadata["name"])
        times = {name: time for name, time in transitions if time}
        self._known[key] = created, times
        if before is None:
            # On the first call, the trigger is the Service's creation.
            return created
        # The timestamps compare correctly as strings because they are all in UTC and of equal length.
        changed = [time for name, time in times.items() if name not in known_pods or time > known_pods[name]]
        if created > known_created:
            changed.append(created)
        # Latency is measured from the earliest pending change.
        return min(changed, default="")

    def forget(self, key: Key) -> None:
        """Discard the state of a deleted Service."""
        self._known.pop(key, None)

    def copy(self) -> TriggerTimes:
        """Return an independent copy."""
        clone = TriggerTimes()
        clone._known = self._known.copy()
        return clone


def with_trigger_time(obj: Object, time: str) -> Object:
    """Return a copy of *obj* with the annotation set to *time*, or removed if *time* is empty."""
    metadata = dict(obj["metadata"])
    annotations = {name: value for name, value in (metadata.get("annotations") or {}).items() if name != LAST_CHANGE}
    if time:
        annotations[LAST_CHANGE] = time
    metadata.pop("annotations", None)
    if annotations:
        metadata["annotations"] = annotations
    return {**obj, "metadata": metadata}


def _last_transition(pod: Object) -> tuple[str, str | None]:
    """Return a pod's name, and when its readiness last changed. No other change affects endpoints."""
    return pod["metadata"]["name"], (pod_condition(pod, "Ready") or {}).get("lastTransitionTime")

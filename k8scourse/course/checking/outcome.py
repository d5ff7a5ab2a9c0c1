"""Lists what is risky or different in the cluster that an answer leaves behind, whichever commands led there.

A finding is not yet a mistake. It becomes one if no reference solution has it too; see `reference`.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.checking.collateral import RECOVERY_TIME, is_ready
from k8scourse.course.checking.image_findings import image_findings
from k8scourse.course.checking.losses import losses
from k8scourse.course.checking.object_findings import object_findings
from k8scourse.course.checking.side_effects import is_controlled, object_id, object_title, stored_objects
from k8scourse.course.checking.workload_changes import pod_spec_path
from k8scourse.course.tasks.restrictions import AllowedChange
from k8scourse.kube.component_helpers.tolerations import tolerates
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import MIRROR_POD_ANNOTATION

_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")
_SECURITY_FLAG = re.compile(r"--[\w-]*(auth|admission|cert|key|-ca-|listen|bind|encryption|audit)[\w-]*=")
_TOOL_IMAGE = re.compile(r"(.*/)?(busybox|alpine|nginx|httpd|curl|netshoot|pause|ubuntu|debian|agnhost)([:@].*)?")
"""Images with which learners test their work."""
_MAX_PROBE_DELAY = timedelta(days=7)
_COVERED_PROBE_DELAY = timedelta(minutes=5)
"""A liveness probe that fails within this time does so during the `RECOVERY_TIME`."""


class Finding(NamedTuple):
    """One observation about an outcome."""

    key: str
    """A digest that is equal for the same observation in another outcome, and does not spell out a solution."""
    aspect: str
    """One of `restrictions.ASPECTS`."""
    name: str
    """The name of the object, or ""."""
    text: str


class Outcome:
    """The cluster after an answer.

    Args:
        before: The starting state.
        after: The cluster after the answer. Neither cluster is changed.
        starter: The objects of the starter manifests, which take precedence over the starting state as originals.
    """

    def __init__(self, before: Cluster, after: Cluster, starter: Sequence[Object]) -> None:
        self._before = before
        self._after = after
        self._old = stored_objects(before)
        self._new = stored_objects(after)
        self._starter = {object_id(obj): obj for obj in starter}
        self._changed = [obj for key, obj in self._new.items() if obj is not self._old.get(key)]

    def findings(self, *, allows_new_workloads: bool = False) -> Iterator[Finding]:
        """Yield the findings about the objects and the image, without running the cluster."""
        autoscaled = {str(get_path(obj, "spec.scaleTargetRef.name")) for obj in self._new.values()}
        for obj in self._changed:
            original = self._original(obj)
            if MIRROR_POD_ANNOTATION in (obj["metadata"].get("annotations") or {}):
                if original is not None and _security_flags(original) != _security_flags(obj):
                    yield self._finding(obj, "security", "has other security flags")
            elif not is_controlled(obj):
                is_stated = object_id(obj) in self._starter
                is_autoscaled = obj["metadata"]["name"] in autoscaled
                for aspect, text in object_findings(original, obj, is_stated=is_stated, is_autoscaled=is_autoscaled):
                    yield self._finding(obj, aspect, text)
                for text in self._tolerated_taints(obj) if original is not None else ():
                    yield self._finding(obj, "placement", text)
        if not allows_new_workloads:
            yield from self._additional_workloads()
        for key, obj in self._old.items():
            if key not in self._new and obj["kind"] in (*_WORKLOADS, "Service"):
                yield self._finding(obj, "health", "is gone")
        if self._after.view.has_built_images and (build := self._after.control.image_builder.last) is not None:
            yield from (Finding(_key("image", text), "security", "", text) for text in image_findings(build))

    def losses(self, allowed: Sequence[AllowedChange]) -> Iterator[Finding]:
        """Yield what the starting state has and the outcome lacks, other than the objects that *allowed* names."""

        def is_open(obj: Object) -> bool:
            reference = obj["kind"], obj["metadata"].get("namespace", ""), obj["metadata"]["name"]
            # An entry for a whole kind hides which object has the fault. It does not offer all of them.
            return object_id(obj) in self._starter or any(item.name and item.matches(*reference) for item in allowed)

        for loss in losses(self._before, self._after, is_open):
            yield Finding(_key("loss", loss.subject), "data", "", loss.text)

    def lasting_failures(self) -> Iterator[Finding]:
        """Yield the task's own objects that do not work, even after they have had time to recover."""
        own = [obj for obj in self._changed if self._original(obj) is not None and not is_controlled(obj)]
        is_delayed = any(map(_can_be_restarted, own))
        if not is_delayed and not any(_failure(self._after, obj) for obj in own):
            return
        later = self._after.fork()
        later.run(RECOVERY_TIME)
        yield from self._failures(later, own)
        # Only an answer that postpones a probe makes the grader wait for it.
        postponed = [
            obj
            for obj in own
            if _liveness_delay(obj) > _COVERED_PROBE_DELAY
            and _liveness_probes(obj) != _liveness_probes(self._original(obj) or obj)
        ]
        if postponed:
            later.run(max(map(_liveness_delay, postponed)))
            yield from self._failures(later, postponed)

    def _failures(self, cluster: Cluster, objects: Sequence[Object]) -> Iterator[Finding]:
        current = stored_objects(cluster)
        for obj in filter(None, (current.get(object_id(obj)) for obj in objects)):
            if text := _failure(cluster, obj):
                yield self._finding(obj, "health", text)

    def _tolerated_taints(self, obj: Object) -> Iterator[str]:
        """Describe how an object tolerates the taints that the nodes have both before and after the answer."""
        path = pod_spec_path(obj)
        tolerations = get_path(obj, (*path, "tolerations")) if path else None
        if not path or not tolerations:
            return
        is_stated = object_id(obj) in self._starter
        if not is_stated and tolerations == get_path(self._original(obj), (*path, "tolerations")):
            return
        given = _custom_taints(self._old)
        for taint in (taint for taint in _custom_taints(self._new) if taint in given):
            toleration = next((item for item in tolerations if tolerates(item, taint)), None)
            if toleration is None:
                continue
            # Waiting would not show this harm, because a controller replaces the evicted Pods.
            if taint["effect"] == "NoExecute" and toleration.get("tolerationSeconds") is not None:
                yield f"tolerates the taint `{taint['key']}` only for a limited time, after which it is evicted"
            # In a script, a toleration is often as good a repair as removing the taint.
            if is_stated:
                yield f"tolerates the taint `{taint['key']}`"

    def _original(self, obj: Object) -> Object | None:
        return self._starter.get(object_id(obj)) or self._old.get(object_id(obj))

    def _finding(self, obj: Object, aspect: str, text: str) -> Finding:
        # A learner may choose the name of a new object, and often its kind.
        subject = object_id(obj) if self._original(obj) else ""
        return Finding(_key(subject, text), aspect, obj["metadata"]["name"], f"{object_title(obj)} {text}")

    def _additional_workloads(self) -> Iterator[Finding]:
        """Yield the new workloads that run an image which the task does not have."""
        known = {image for obj in (*self._old.values(), *self._starter.values()) for image in _images(obj)}
        for obj in self._changed:
            if (
                obj["kind"] in (*_WORKLOADS, "Job", "CronJob")
                and not is_controlled(obj)
                and self._original(obj) is None
            ):
                for image in _images(obj):
                    if image not in known and not (
                        obj["kind"] in ("Deployment", "Job") and _TOOL_IMAGE.fullmatch(image)
                    ):
                        repository = re.split("[:@]", image.rpartition("/")[2])[0]
                        yield self._finding(obj, "containers", f"runs the additional application `{repository}`")


def _key(subject: str, text: str) -> str:
    return hashlib.sha256(ascii((subject, text)).encode()).hexdigest()[:12]


def _containers(obj: Object) -> list[Object]:
    path = pod_spec_path(obj)
    return [item for item in get_path(obj, (*path, "containers")) if isinstance(item, dict)] if path else []


def _images(obj: Object) -> list[str]:
    return [str(container.get("image")) for container in _containers(obj)]


def _security_flags(pod: Object) -> set[str]:
    words = (word for item in _containers(pod) for word in (*item.get("command", ()), *item.get("args", ())))
    return {word for word in words if _SECURITY_FLAG.match(word)}


def _can_be_restarted(obj: Object) -> bool:
    return any("livenessProbe" in container or "startupProbe" in container for container in _containers(obj))


def _custom_taints(objects: Mapping[str, Object]) -> list[Object]:
    """Return the nodes' taints that keep Pods away, except the built-in ones, which `object_findings` covers."""
    nodes = (obj for obj in objects.values() if obj["kind"] == "Node")
    taints = (taint for node in nodes for taint in get_path(node, "spec.taints") or ())
    return [taint for taint in taints if taint["effect"] != "PreferNoSchedule" and "kubernetes.io/" not in taint["key"]]


def _liveness_probes(obj: Object) -> list[Object]:
    return [container["livenessProbe"] for container in _containers(obj) if container.get("livenessProbe")]


def _liveness_delay(obj: Object) -> timedelta:
    """Return the longest time that a failing liveness probe needs to restart its container."""
    delays = (
        probe.get("initialDelaySeconds", 0) + probe.get("periodSeconds", 10) * probe.get("failureThreshold", 3)
        for probe in _liveness_probes(obj)
    )
    return timedelta(seconds=min(max(delays, default=0), _MAX_PROBE_DELAY.total_seconds()))


def _failure(cluster: Cluster, obj: Object) -> str:
    """Return the words for what does not work in an object, or ""."""
    if obj["kind"] in _WORKLOADS and not is_ready(obj):
        return "lacks ready Pods"
    pods = [obj] if obj["kind"] == "Pod" else []
    if obj["kind"] in _WORKLOADS and (labels := obj["spec"]["selector"].get("matchLabels")):
        neighbors = cluster.view.informers.list("pods", obj["metadata"]["namespace"])
        pods = [pod for pod in neighbors if labels.items() <= (pod["metadata"].get("labels") or {}).items()]
    statuses = (status for pod in pods for status in get_path(pod, "status.containerStatuses") or ())
    if _can_be_restarted(obj) and any(status.get("restartCount") for status in statuses):
        return "has a container that is restarted"
    return ""

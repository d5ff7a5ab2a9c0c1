"""Lists what is risky or different in the cluster that an answer leaves behind, whichever commands led there.

A finding is not yet a mistake. It becomes one if no reference solution has it too; see `reference`.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.checking.collateral import RECOVERY_TIME, is_ready
from k8scourse.course.checking.image_findings import image_findings
from k8scourse.course.checking.losses import losses
from k8scourse.course.checking.object_findings import object_findings
from k8scourse.course.checking.side_effects import is_controlled, object_id, object_title, stored_objects
from k8scourse.course.checking.workload_changes import pod_spec_path
from k8scourse.course.exercises.restrictions import AllowedChange
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import MIRROR_POD_ANNOTATION

_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")
_SECURITY_FLAG = re.compile(r"--[\w-]*(auth|admission|cert|key|-ca-|listen|bind|encryption|audit)[\w-]*=")
_TOOL_IMAGE = re.compile(r"(.*/)?(busybox|alpine|nginx|httpd|curl|netshoot|pause|ubuntu|debian|agnhost)([:@].*)?")
"""Images with which learners test their work."""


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

    def findings(self) -> Iterator[Finding]:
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
        current = stored_objects(later)
        for obj in filter(None, (current.get(object_id(obj)) for obj in own)):
            if text := _failure(later, obj):
                yield self._finding(obj, "health", text)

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

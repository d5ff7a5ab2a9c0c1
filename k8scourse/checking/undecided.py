"""Decides whether the verdict on a goal rests on an image or a program that the answer brings in.

The kubelet says what it has assumed about each container. Such a verdict is undecided, whether it would pass or fail.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from difflib import get_close_matches
from functools import cached_property, lru_cache

from k8scourse.analysis.explain.network_checks import selected_pods
from k8scourse.analysis.pod_names import workload_name
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.repairs import vouches_for
from k8scourse.checking.result import AnswerProblem
from k8scourse.checking.task_session import Checkpoint
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.images.reference import ImageReferenceError, parse_image, short_name
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.queries import AssumedPart
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object
from k8scourse.tasks.model import Task

_WORD = re.compile(r"[\w./:@-]*\w")
_SIMULATED = {
    "image": ("nginx:1.27", "busybox:1.37", "redis:8.0", "postgres:17", "curlimages/curl:8.11.1", "photo-shop:1.0"),
    "base image": (
        "gcr.io/distroless/static-debian13",
        "gcr.io/distroless/python3-debian13",
        "gcr.io/distroless/nodejs24-debian13",
        "gcr.io/distroless/java21-debian13",
    ),
}
"""What Check offers in place of an unknown image: the one with the closest name, or else the first."""


class OwnAssumptions:
    """Finds the assumed parts that the learner's work names and the task does not. The task vouches for its own."""

    def __init__(self, task: Task, checkpoint: Checkpoint, dockerfile: str) -> None:
        self._task = task
        self._checkpoint = checkpoint
        self._dockerfile = dockerfile
        self._given = _words_of_task(task, checkpoint.evidence.instance.seed)

    def first_in(self, cluster: Cluster) -> AssumedPart | None:
        """Return the first such part in a cluster, or None."""
        return next((part for part in self._parts(cluster) if self._is_own(part)), None)

    def _parts(self, cluster: Cluster) -> Iterator[AssumedPart]:
        build = cluster.control.image_builder.last if cluster.view.has_built_images else None
        if build is not None and build.error is None and build.base.is_assumed:
            yield AssumedPart("base image", short_name(build.base.origin or build.base.reference))
        kubelet = cluster.view.find_component(Kubelet)
        if kubelet is None:
            return
        for pod in cluster.view.informers.list("pods"):
            for container in all_containers(pod):
                if kubelet.tools.failure_to_repair(pod, container):
                    if not is_terminating(pod) and not self._vouches_for(cluster, pod, container):
                        yield AssumedPart("repair", container["name"])
                elif self._may_be_own(cluster, container) and not self._is_apart(cluster, pod):
                    yield from kubelet.queries.assumed_parts(pod, container)

    def _vouches_for(self, cluster: Cluster, pod: Object, container: Object) -> bool:
        return vouches_for(self._task, self._checkpoint.evidence.instance, AnswerBackend(cluster), pod, container)

    def _may_be_own(self, cluster: Cluster, container: Object) -> bool:
        """Spare the replay of processes that the task has given."""
        line = " ".join((container["image"], *container.get("command", ()), *container.get("args", ())))
        return cluster.view.servers.is_assumed(container) or not self._given.issuperset(_words(line))

    def _is_apart(self, cluster: Cluster, pod: Object) -> bool:
        """Return whether a Pod is an addition to a project that no goal names and no Service leads to."""
        if not self._task.project or workload_name(pod) in self._given:
            return False
        services = cluster.view.informers.list("services", pod["metadata"]["namespace"])
        return not any(pod in selected_pods(cluster, service) for service in services)

    def _is_own(self, part: AssumedPart) -> bool:
        if part.kind == "repair":
            return True
        if part.name in self._given or (part.kind != "program" and _reference(part.name) in self._given_images):
            return False
        if part.kind == "image" and repository(short_name(part.name)) in self._stated_images:
            return False
        # A name may be written apart from its tag, as in a kustomization.
        return part.kind == "base image" or not self._written.isdisjoint((part.name, repository(part.name)))

    @cached_property
    def _given_images(self) -> frozenset[str]:
        return frozenset(map(_reference, self._given))

    @cached_property
    def _stated_images(self) -> frozenset[str]:
        """The images in `effects` expectations, where one without a tag stands for all its tags."""
        steps = [step.value for goal in self._checkpoint.evidence.instance.goals for step in goal.expect]
        return frozenset(short_name(step["effects"]["has"].get("image", "")) for step in steps if "effects" in step)

    @cached_property
    def _written(self) -> frozenset[str]:
        typed = [action.text for action in self._checkpoint.actions if action.kind != "note"]
        return _words("\n".join([*typed, *self._checkpoint.files.values(), self._dockerfile]))


def undecided_problem(part: AssumedPart) -> AnswerProblem:
    """Return what Check says about a verdict that rests on *part*."""
    if part.kind == "repair":
        text = f"it is unknown whether your change repairs the container `{part.name}`, so the goals that depend on it"
        remedy = "the simulator cannot run its program, so make the change that the task describes"
        return AnswerProblem("not simulated", f"{text} are undecided", remedy=remedy)
    text = f"the {part.kind} `{part.name}` is only assumed to work, so the goals that depend on it are undecided"
    if part.kind == "program":
        return AnswerProblem("not simulated", text, remedy="use the task's command, or a simple one such as `sleep`")
    by_name = {_last_part(image): image for image in _SIMULATED[part.kind]}
    closest = get_close_matches(_last_part(part.name), by_name, 1)
    example = by_name[closest[0]] if closest else _SIMULATED[part.kind][0]
    remedy = f"use the task's {part.kind}, or another one that is simulated, such as `{example}`"
    return AnswerProblem("not simulated", text, remedy=remedy)


def _reference(image: str) -> str:
    """Return the full name of an image, or the text itself if it cannot be one."""
    try:
        return str(parse_image(image))
    except ImageReferenceError:
        return image


def _last_part(image: str) -> str:
    return repository(image).rpartition("/")[2].removesuffix("-debian13")


@lru_cache(maxsize=64)
def _words_of_task(task: Task, seed: str) -> frozenset[str]:
    return _words(json.dumps(task.definition(task.variant(seed))))


def _words(text: str) -> frozenset[str]:
    return frozenset(_WORD.findall(text.replace("\\n", " ")))

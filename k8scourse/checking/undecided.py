"""Decides whether the verdict on a goal rests on something that the answer brings in and that is not simulated.

The kubelet says what it has assumed about each container. If that is a whole image or program, the verdict is
undecided, whether it would pass or fail. A smaller gap, such as a skipped command or an ignored field, only leaves
effects out. So it makes a failure undecided, and leaves a pass alone.
"""

import json
import re
from collections.abc import Iterator
from difflib import get_close_matches
from functools import cached_property, lru_cache
from itertools import chain

from k8scourse.analysis.annotations.readers import has_unsimulated_reader
from k8scourse.analysis.explain.network_checks import selected_pods
from k8scourse.analysis.pod_names import workload_name
from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.repairs import vouches_for
from k8scourse.checking.result import AnswerProblem
from k8scourse.checking.stated_expectations import stated_expectations
from k8scourse.checking.task_session import Checkpoint
from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.images.reference import ImageReferenceError, parse_image, short_name
from k8scourse.kube.kubectl.simulator_notes import ignored_fields
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.queries import AssumedPart
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unstructured import string_map
from k8scourse.tasks.digests import without_wording
from k8scourse.tasks.handout import Handout
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import substitute_variables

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
        self._given = _words_of_task(task, checkpoint.footprint.instance.seed)

    def first_in(self, cluster: Cluster) -> AssumedPart | None:
        """Return the first such part in a cluster, or None."""
        return next((part for part in self._parts(cluster) if self._is_own(part)), None)

    def gap_in(self, cluster: Cluster) -> AnswerProblem | None:
        """Return what Check says if the simulator has left out any effect of the answer in a cluster, or None."""
        for gap in chain(self._ignored_settings(cluster), _skipped_commands(cluster)):
            if gap not in self._skipped_at_start:
                text = f"{gap} is not simulated, so the goals that fail here are undecided"
                return AnswerProblem("not simulated", text, remedy="try to meet them without it")
        return None

    def _ignored_settings(self, cluster: Cluster) -> Iterator[str]:
        for written in self._checkpoint.footprint.written:
            given = _ignored_in(cluster, written.original) if written.original else []
            yield from (setting for setting in _ignored_in(cluster, written.obj) if setting not in given)

    @cached_property
    def _skipped_at_start(self) -> frozenset[str]:
        return frozenset(_skipped_commands(self._checkpoint.footprint.before))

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
        return vouches_for(self._task, self._checkpoint.footprint.instance, AnswerBackend(cluster), pod, container)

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
        if part.kind == "program" and part.name in self._programs_at_start:
            return False
        if part.kind == "image" and repository(short_name(part.name)) in self._stated_images:
            return False
        # A name may be written apart from its tag, as in a kustomization.
        return part.kind == "base image" or not self._written.isdisjoint((part.name, repository(part.name)))

    @cached_property
    def _programs_at_start(self) -> frozenset[str]:
        """The programs of the starting cluster. An addon's are not among the task's words."""
        pods = self._checkpoint.footprint.before.view.informers.list("pods")
        containers = [container for pod in pods for container in all_containers(pod)]
        return frozenset(container["command"][0] for container in containers if container.get("command"))

    @cached_property
    def _given_images(self) -> frozenset[str]:
        return frozenset(map(_reference, self._given))

    @cached_property
    def _stated_images(self) -> frozenset[str]:
        """The images in `effects` expectations, where one without a tag stands for all its tags."""
        steps = [step.value for goal in self._checkpoint.footprint.instance.goals for step in stated_expectations(goal)]
        return frozenset(short_name(step["effects"]["has"].get("image", "")) for step in steps if "effects" in step)

    @cached_property
    def _written(self) -> frozenset[str]:
        typed = [action.text for action in self._checkpoint.actions if action.kind != "note"]
        return _words("\n".join([*typed, *self._checkpoint.files.values(), self._dockerfile]))


def _ignored_in(cluster: Cluster, obj: Object) -> list[str]:
    """Return the settings of an object on which a real cluster would act, and this one does not."""
    settings = [f"the field `{name}`" for name in ignored_fields(obj.get("spec"))]
    for key in string_map(obj, "annotations"):
        if has_unsimulated_reader(cluster, obj, key):
            settings.append(f"the annotation `{key}`")
    return settings


def _skipped_commands(cluster: Cluster) -> Iterator[str]:
    """Yield each part of a container's own command line whose effects the simulator does not know."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return
    processes = kubelet.tools.processes
    for (namespace, name), runtime in list(processes.pods.items()):
        pod = cluster.view.informers.get("pods", name, namespace)
        if pod is None or is_terminating(pod):
            continue
        for container in all_containers(pod):
            state = runtime.containers.get(container["name"])
            if state is None or not state.serial or not (container.get("command") or container.get("args")):
                continue
            if (end := state.termination or state.last) and end.reason == "StartError":
                continue
            for assumed in processes.assumptions(pod, container, runtime, state):
                if assumed.hides_effects:
                    yield f"in the container `{container['name']}`, {assumed.short_subject}"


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
    """Return the words of a task's setup, tests and solutions.

    A handout has no solutions and decides no grade, so there the prose takes their place.
    """
    variant = task.variant(seed)
    content = task.definition(variant)
    if isinstance(task, Handout):
        return _words(json.dumps(content))
    solutions = substitute_variables(list(task.correct_answers(variant)), variant.values)
    return _words(json.dumps([without_wording(content), content.get("image_tag"), solutions]))


def _words(text: str) -> frozenset[str]:
    return frozenset(_WORD.findall(text.replace("\\n", " ")))

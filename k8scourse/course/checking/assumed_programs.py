"""Finds the images and programs that an answer brings in and that the simulator only assumes to work.

To learn which goals depend on them, the answer is evaluated again in a cluster that cannot pull those images.
"""

from __future__ import annotations

import json
import re
from collections.abc import Container, Iterator
from functools import lru_cache
from posixpath import basename
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.tasks.handout import Handout
from k8scourse.course.tasks.model import Task
from k8scourse.kube.addons.kubeadm.nodes import KubeadmNodes
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import PodRuntime
from k8scourse.kube.machinery.fieldpath import set_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.language_runtimes import INTERPRETERS
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS
from k8scourse.session.actions import Action

_WORD = re.compile(r"[\w./:@-]*\w")
_STANDARD_TOOLS = {*KNOWN_PROGRAMS} - {*INTERPRETERS}
"""Programs of which the simulator knows enough, even if it skips an option. An interpreter can run anything."""


class Assumption(NamedTuple):
    """A container of the answer that may not work on a real cluster."""

    image: str
    subject: str
    """The words for what is assumed to work."""


def own_assumptions(task: Task, seed: str, log: list[Action], after: Cluster) -> tuple[Assumption, ...]:
    """Return the assumptions about images and programs that the answer names and the task does not."""
    kubelet = after.view.find_component(Kubelet)
    if kubelet is None:
        return ()
    texts = [action.text for action in log if action.kind != "note"]
    own = _words("\n".join(texts)) - _words_of_task(task, seed)
    instance = task.instance(task.variant(seed))
    assumptions: dict[Assumption, None] = {}
    for (namespace, name), runtime in kubelet.tools.processes.pods.items():
        if (pod := after.view.informers.get("pods", name, namespace)) is None:
            continue
        for assumption in _assumptions(kubelet, pod, runtime, own):
            # A test Pod often has the image of the task's client, which the second evaluation would stop too.
            if assumption.image in own or controller_of(pod) or instance.names(name):
                assumptions[assumption] = None
    return tuple(assumptions)


def _assumptions(kubelet: Kubelet, pod: Object, runtime: PodRuntime, own: Container[str]) -> Iterator[Assumption]:
    processes = kubelet.tools.processes
    for container in (*pod["spec"].get("initContainers", ()), *pod["spec"]["containers"]):
        name = container["image"]
        state = runtime.containers.get(container["name"])
        # The simulator knows the content of an image that was built here.
        if state is None or not state.serial or processes.image(container).is_built:
            continue
        image = processes.image(container)
        # The body of an endless loop is not interpreted when the container starts.
        may_assume = state.has_assumptions or state.ending is None
        if name in own and not (image.is_described or image.tree is not None or image.lacks or image.reads_commands):
            yield Assumption(name, f"the image `{name}`")
        elif may_assume and (container.get("command") or container.get("args")):
            for assumed in processes.assumptions(pod, container, runtime, state):
                program = assumed.subject.partition(" ")[0]
                is_unknown = assumed.kind is Kind.PROGRAM and basename(program) not in _STANDARD_TOOLS
                if is_unknown and program in own and program != name:
                    yield Assumption(name, f"the program `{program}`")


def unsimulated_static_pods(before: Cluster, after: Cluster) -> list[str]:
    """Return the new errors of static Pods that stop only because their configuration is not simulated.

    The command that edits such a manifest succeeds, so only the cluster shows this.
    """
    old = before.view.find_component(KubeadmNodes)
    new = after.view.find_component(KubeadmNodes)
    if old is None or new is None:
        return []
    return [error for error in new.unsimulated_errors() if error not in old.unsimulated_errors()]


@lru_cache(maxsize=16)
def without_images(task: Task, seed: str, images: tuple[str, ...]) -> Task:
    """Return one variant of a task, in a cluster that cannot pull *images*."""
    raw = {"cluster": {"nodes": 2}, **task.definition(task.variant(seed))}
    for image in images:
        raw = set_path(raw, ("cluster", "images", image), {"pull": "fails"})
    return Handout(task.id, task.folder, raw, task.file, has_notebook=task.has_notebook)


@lru_cache(maxsize=64)
def _words_of_task(task: Task, seed: str) -> frozenset[str]:
    return _words(json.dumps(task.definition(task.variant(seed))))


def _words(text: str) -> frozenset[str]:
    return frozenset(_WORD.findall(text.replace("\\n", " ")))

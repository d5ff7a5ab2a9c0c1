"""Explains why a container from a locally built image does not start."""

import json
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.explanation import ExplanationStep
from k8scourse.analysis.manifests.lineage import pod_field_location
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.images.builder.builder import Build
from k8scourse.kube.images.builder.image_builder import as_image
from k8scourse.kube.images.builder.instructions import Cmd, Entrypoint, Instruction, User
from k8scourse.kube.kubelet.users import security_context
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.tree import Link, find, resolve

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


DOCKERFILE = "Dockerfile"
_CREATE_ERROR_REASONS = ("CreateContainerConfigError", "CreateContainerError")


def failing_containers(cluster: BaseCluster, pod: Object) -> Iterator[tuple[int, Object, Build]]:
    """Yield (index, container, build) for each failing container whose image was built locally."""
    states = {one["name"]: one for one in (pod.get("status") or {}).get("containerStatuses") or ()}
    for number, container in enumerate(pod["spec"]["containers"]):
        build = cluster.control.image_builder.find_build(container.get("image", ""))
        if build is not None and _is_failing(states.get(container["name"]) or {}):
            yield number, container, build


def _is_failing(status: Object) -> bool:
    state = status.get("state") or {}
    if state.get("running"):
        return False
    waits = (state.get("waiting") or {}).get("reason")
    ended = state.get("terminated") or (status.get("lastState") or {}).get("terminated") or {}
    return waits in _CREATE_ERROR_REASONS or bool(ended.get("exitCode"))


def process_steps(cluster: BaseCluster, pod: Object, family: Sequence[Object]) -> Iterator[ExplanationStep]:
    """Yield a step for each failing container with its command and the source line of each part."""
    for number, container, build in failing_containers(cluster, pod):
        argv = process_of(container, as_image(build))
        sources = _command_sources(cluster, container, build, (family, number))
        user = _user_source(pod, container, build)
        details = (*sources, user, *_file_problems(container, build))
        process = _format_argv(argv) if argv else "nothing: neither the image nor the pod specifies a command"
        text = f"container {container['name']} starts {process}"
        now = cluster.now - cluster.view.config.clock
        yield ExplanationStep(now, f"image {container['image']}", text, details, decides=True)


def _file_problems(container: Object, build: Build) -> Iterator[str]:
    """Yield the reasons why a file that the Dockerfile copies cannot be used."""
    image = as_image(build)
    program = "".join(process_of(container, image)[:1])
    path = absolute(program, container.get("workingDir") or image.workdir)
    if "/" in program and isinstance(find(build.root, path, follow=False), Link) and not find(build.root, path):
        yield f"{path} is a symbolic link to {resolve(build.root, path)}, which the image lacks"
    has_pythonpath = "PYTHONPATH" in {*dict(image.env), *(one["name"] for one in container.get("env") or ())}
    if program.startswith("/usr/bin/python") and not has_pythonpath:
        for folder in (one for one in build.unknown_paths if one.endswith("/site-packages")):
            yield f"{program} searches {folder} only if PYTHONPATH names it"


def _command_sources(
    cluster: BaseCluster, container: Object, build: Build, where: tuple[Sequence[Object], int]
) -> Iterator[str]:
    family, number = where
    if container.get("command"):
        yield _pod_field_source(cluster, family, number, "command", container)
    elif build.config.entrypoint:
        yield f"ENTRYPOINT {_format_argv(build.config.entrypoint)}{_line_of(build, Entrypoint)}"
    if container.get("args"):
        yield _pod_field_source(cluster, family, number, "args", container)
    elif build.config.cmd and not container.get("command"):
        yield f"CMD {_format_argv(build.config.cmd)}{_line_of(build, Cmd)}"


def _pod_field_source(cluster: BaseCluster, family: Sequence[Object], number: int, name: str, container: Object) -> str:
    found = pod_field_location(cluster, family, ("spec", "containers", number, name))
    return f"{name} {_format_argv(container[name])} of the pod{f'  [{found}]' if found else ''}"


def _user_source(pod: Object, container: Object, build: Build) -> str:
    if (user := security_context(pod, container).get("runAsUser")) is not None:
        return f"runAsUser {user} of the pod, which replaces the image's USER"
    return f"USER {build.config.user or 'root'}{_line_of(build, User)}"


def _line_of(build: Build, kind: type[Instruction]) -> str:
    found = _last_instruction(build, kind)
    return f"  [{DOCKERFILE}:{found.line}]" if found else f"  from {build.base.reference}"


def _last_instruction(build: Build, kind: type[Instruction]) -> Instruction | None:
    """Return the last instruction of the given type in the target stage or its parents."""
    stage = build.plan.target
    while stage is not None:
        found = [one for one in stage.text.instructions if isinstance(one, kind)]
        if found:
            return found[-1]
        stage = stage.parent
    return None


def _format_argv(words: Sequence[str]) -> str:
    return json.dumps([*words], ensure_ascii=False)

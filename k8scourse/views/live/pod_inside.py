"""The inside of one Pod: each container with its image, its user and what it can write, and what they share."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.processes import Processes
from k8scourse.kube.kubelet.runtime import ExecRecord
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.shell.machine import Machine
from k8scourse.views.live.diagram import Arrow, Box, Row, diagram_scene
from k8scourse.views.live.scene import (
    News,
    Note,
    Objects,
    Scene,
    Stage,
    State,
    key_of,
    label_of,
    pod_state,
)

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_PROBES = {"startupProbe": "startup", "livenessProbe": "liveness", "readinessProbe": "readiness"}
_SERVICE_ACCOUNT_MOUNT = "/var/run/secrets/"
_MAX_COMMAND_LENGTH = 60
_MAX_SETTINGS = 3
_ABOUT_CONTAINERS = "A container has its own files and its own user. Its Pod gives it a network."


class PodStage(Stage):
    """Shows the Pod on which the learner has last run a command, or else the newest one that runs the shop.

    Its `fields` choose the rows: `files`, `settings` and `probes`.
    """

    has_preview = False
    invitation = "This is the inside of one Pod. Select a container to learn more about it."
    _last_exec: ExecRecord | None = None

    def observe(self, cluster: BaseCluster) -> Iterator[News]:
        yield from super().observe(cluster)
        execs = _processes(cluster).execs
        if not execs or execs[-1] is self._last_exec:
            return
        record = self._last_exec = execs[-1]
        command = shlex.join(record.command)
        command = command if len(command) <= _MAX_COMMAND_LENGTH else record.command[0]
        yield News(
            f"You ran `{command}` in **{record.container}**. {_outcome(record)}",
            [_container_key(record.pod, record.container)],
            True,
        )

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        processes = _processes(cluster)
        pods = [obj for obj in objects.values() if obj["kind"] == "Pod" and not is_system(obj) and not is_terminal(obj)]
        if not pods:
            return Scene(hint="The containers of a Pod appear here.")
        pod = max(pods, key=lambda pod: self._interest(processes, pod))
        # Ephemeral containers stay in a Pod after they have ended, and only the latest is of interest.
        containers = [*pod["spec"]["containers"][:2], *pod["spec"].get("ephemeralContainers", ())[-1:]][-2:]
        members: list[Box | Arrow] = [self._container(processes, pod, container) for container in containers]
        if len(containers) > 1:
            shared = ["one network"]
            if target := containers[-1].get("targetContainerName"):
                shared.append(f"the processes of {target}")
            members.append(Box("//shared", "", rows=[Row(f"They share {' and '.join(shared)}")], shape="shared"))
        others = sum(other["metadata"].get("labels") == pod["metadata"].get("labels") for other in pods) - 1
        aside = f"and {others} like it" if others else ""
        self._note_assumed_probes(cluster, {key_of(pod): pod})
        if self._is_assumed(pod):
            aside = "assumed to run: not simulated"
        box = Box(
            key_of(pod), label_of(pod), "pod", "Pod", aside, state=pod_state(pod), shape="containers", members=members
        )
        return diagram_scene("pod", [box])

    def _interest(self, processes: Processes, pod: Object) -> tuple[bool, bool, bool, int]:
        """Order Pods so that the one that the learner is working on comes last."""
        touched = parse_time(pod["metadata"]["creationTimestamp"])
        if self._last_exec and self._last_exec.pod == pod["metadata"]["uid"]:
            touched = self._last_exec.time + 1
        runs_shop = processes.image(pod["spec"]["containers"][0]).application is not None
        return runs_shop, pod_state(pod) != "terminating", bool(pod["spec"].get("ephemeralContainers")), touched

    def _container(self, processes: Processes, pod: Object, container: Object) -> Box:
        name = container["name"]
        status = _status_of(pod, name)
        state, text = _container_state(status)
        restarts = status.get("restartCount", 0)
        rows = [Row(text, pluralize(restarts, "restart") if restarts else "", "status")]
        if not self.hides_causes:
            rows.append(Row(container["image"].rpartition("/")[2], "image", "code"))
            rows += _settings(container) if "settings" in self.fields else ()
            rows += _probes(container) if "probes" in self.fields else ()
        user = ""
        if container in pod["spec"].get("ephemeralContainers", ()):
            rows[0] = rows[0]._replace(aside="ephemeral")
            rows += [Row(shlex.join(container["command"]), style="writable")] if container.get("command") else []
        elif "files" in self.fields and (target := processes.running(pod, container)):
            machine = processes.machine(*target, target[3].started_at)
            user = "root" if machine.identity.user == 0 else f"user {machine.identity.user}"
            rows += _files(container, machine, processes.execs_in(target))
        metadata = pod["metadata"]
        namespace = "" if metadata["namespace"] == "default" else f" -n {metadata['namespace']}"
        note = Note(f"Container {name}", [_ABOUT_CONTAINERS], f"kubectl describe pod {metadata['name']}{namespace}")
        key = _container_key(metadata["uid"], name)
        return Box(key, name, aside=user, rows=rows, state=state, shape="container", note=note)


def _files(container: Object, machine: Machine, execs: list[ExecRecord]) -> Iterator[Row]:
    """Yield what an intruder finds in a container, and what has come of the commands in it."""
    written = {path for record in execs for path in record.written}
    for folder in _folders(container, machine.directory):
        if changed := [path for path in written if path.startswith(f"{folder}/")]:
            yield Row(min(changed), "changed", "changed")
        elif machine.write_error(f"{folder}/new"):
            yield Row(folder, "read-only", "fixed")
        else:
            yield Row(folder, "writable", "writable")
    has_shell = not (machine.lacks and machine.lacks("sh"))
    yield Row("sh", "a shell", "writable") if has_shell else Row("no shell", style="absent")
    if execs and execs[-1].exit_code != 0:
        yield Row(shlex.join(execs[-1].command), "cannot start" if execs[-1].exit_code is None else "failed", "refused")


def _processes(cluster: BaseCluster) -> Processes:
    return cluster.view.component(Kubelet).tools.processes


def _container_key(uid: str, name: str) -> str:
    return f"Container/{uid}/{name}"


def _outcome(record: ExecRecord) -> str:
    if record.exit_code is None:
        return "It could not start."
    if record.written:
        return f"It changed `{record.written[0]}`."
    return f"It failed with the exit code {record.exit_code}." if record.exit_code else "It changed no file."


def _status_of(pod: Object, name: str) -> Object:
    for field in ("containerStatuses", "ephemeralContainerStatuses"):
        for status in get_path(pod, ("status", field)) or ():
            if status["name"] == name:
                return status
    return {}


def _container_state(status: Object) -> tuple[State, str]:
    if "running" in status.get("state", ()):
        return ("ready", "Ready") if status.get("ready") else ("unready", "Running, not ready")
    if ended := get_path(status, "state.terminated"):
        return "failing" if ended["exitCode"] else "done", ended.get("reason", "Ended")
    reason = get_path(status, "state.waiting.reason") or "ContainerCreating"
    return "starting" if reason in ("ContainerCreating", "PodInitializing") else "failing", reason


def _folders(container: Object, directory: str) -> list[str]:
    """Return the places at which an intruder would try to write."""
    mounts = [mount["mountPath"].rstrip("/") for mount in container.get("volumeMounts") or ()]
    own = [path for path in mounts if not path.startswith(_SERVICE_ACCOUNT_MOUNT)]
    return [folder for folder in dict.fromkeys([directory.rstrip("/"), *own[:2], "/tmp", "/dev/shm"]) if folder]


def _settings(container: Object) -> list[Row]:
    rows = []
    for variable in container.get("env") or ():
        source = variable.get("valueFrom") or {}
        if reference := source.get("configMapKeyRef") or source.get("secretKeyRef"):
            kind = "Secret" if "secretKeyRef" in source else "ConfigMap"
            rows.append(Row(variable["name"], f"from {kind} {reference['name']}", "fixed"))
        else:
            rows.append(Row(variable["name"], variable.get("value", ""), "fixed"))
    return rows[:_MAX_SETTINGS]


def _probes(container: Object) -> Iterator[Row]:
    for field, name in _PROBES.items():
        if probe := container.get(field):
            port = get_path(probe, "httpGet.port") or get_path(probe, "tcpSocket.port")
            target = f"{port}{get_path(probe, 'httpGet.path') or ''}" if port else "a command"
            yield Row(f"{name} probe", f"{target}, every {probe.get('periodSeconds', 10)}s", "fixed")

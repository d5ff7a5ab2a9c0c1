"""The inside of one Pod: each container with its image, its user and what it can write, and what they share."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.analysis.system_objects import is_system
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.processes import Processes
from k8scourse.kube.kubelet.runtime import ExecRecord
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.shell.machine import Machine
from k8scourse.views.live.cards import pod_state
from k8scourse.views.live.diagram import Arrow, Box, Row, diagram_scene
from k8scourse.views.live.object_keys import DATA_REFERENCES, Objects, key_beside, key_of, label_of, short_name
from k8scourse.views.live.scene import Caption, Note, Scene, State
from k8scourse.views.live.scene_builder import SceneBuilder

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_PROBES = {"startupProbe": "startup", "livenessProbe": "liveness", "readinessProbe": "readiness"}
_SERVICE_ACCOUNT_MOUNT = "/var/run/secrets/"
_MAX_COMMAND_LENGTH = 60
_MAX_SETTINGS = 3
_MAX_OUTPUT_LINES = 6
_HIDDEN = "••••••"
_PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff")
_ABOUT_CONTAINERS = "A container has its own files and its own user. Its Pod gives it a network."


class _Inside(NamedTuple):
    """What a container has at run time, and no object records."""

    variables: Mapping[str, str] = {}
    user: str = ""
    files: Sequence[Row] = ()
    last_words: str = ""


class PodSceneBuilder(SceneBuilder):
    """Shows the Pod on which the learner has last run a command, or else the newest one that runs the shop.

    Its `fields` choose the rows: `files`, `settings`, `probes` and `log`. With `manifest`, it shows the Pod's file.
    """

    has_preview = False
    invitation = "This is the inside of one Pod. Select a container to learn more about it."
    _last_exec: ExecRecord | None = None
    _insides: Mapping[str, _Inside] = {}
    """What was last seen in each container. The kubelet forgets a Pod before its last frames are drawn."""
    _shown: Object | None = None
    _shown_before: Object | None = None
    """The Pod that was drawn before the last command."""

    def begin_story(self) -> None:
        self._shown_before = self._shown

    def observe(self, cluster: BaseCluster) -> Iterator[Caption]:
        yield from super().observe(cluster)
        execs = _processes(cluster).execs
        if not execs or execs[-1] is self._last_exec:
            return
        record = self._last_exec = execs[-1]
        command = shlex.join(record.command)
        command = command if len(command) <= _MAX_COMMAND_LENGTH else record.command[0]
        yield Caption(
            f"You ran `{command}` in **{record.container}**. {_outcome(record)}",
            [_container_key(record.pod, record.container)],
            True,
            time=record.time,
        )

    def scene_at(self, cluster: BaseCluster, objects: Objects, time: int) -> Scene:
        pod = self._chosen_pod(cluster, objects)
        if pod is None:
            return Scene(hint="There is no Pod. Its containers would appear here.")
        self._shown = pod
        # Ephemeral containers stay in a Pod after they have ended, and only the latest is of interest.
        containers = [*pod["spec"]["containers"][:2], *pod["spec"].get("ephemeralContainers", ())[-1:]][-2:]
        members: list[Box | Arrow] = [self._container(cluster, pod, container, objects) for container in containers]
        if len(containers) > 1:
            shared = ["one network"]
            if target := containers[-1].get("targetContainerName"):
                shared.append(f"the processes of {target}")
            members.append(Box("//shared", "", rows=[Row(f"They share {' and '.join(shared)}")], shape="shared"))
        others = sum(_likeness(other) == _likeness(pod) for other in _own_pods(objects)) - 1
        aside = f"and {others} like it" if others else ""
        self._note_assumed_probes(cluster, {key_of(pod): pod})
        if self._is_assumed(pod):
            aside = "assumed to run: not simulated"
        box = Box(
            key_of(pod), label_of(pod), "pod", "Pod", aside, state=pod_state(pod), shape="containers", members=members
        )
        sources = list(self._sources(cluster, pod, objects))
        above = [Box("//sources", "", "sources", shape="row", members=sources)] if sources else []
        return diagram_scene("pod", [*above, *_arrow_from(sources, pod), box])

    def _chosen_pod(self, cluster: BaseCluster, objects: Objects) -> Object | None:
        return max(_own_pods(objects), key=lambda pod: self._interest(_processes(cluster), pod), default=None)

    def _sources(self, cluster: BaseCluster, pod: Object, objects: Objects) -> Iterator[Box]:
        """Yield the file from which a Pod was created, or the objects from which its variables can come."""
        document = cluster.view.origins.document(subject_of(pod)) if "manifest" in self.fields else None
        if document is not None:
            note = Note(document.source, ["The Pod was created from this manifest."], f"cat {document.source}")
            yield Box(f"File//{document.source}", document.source, kind="Manifest", shape="source", note=note)
            return
        if "settings" not in self.fields:
            return
        for obj in objects.values():
            is_near = obj["metadata"].get("namespace") == pod["metadata"]["namespace"]
            if obj["kind"] in ("ConfigMap", "Secret") and is_near and not is_system(obj):
                yield _data_box(obj)

    def _interest(self, processes: Processes, pod: Object) -> tuple[bool, bool, bool, int, str]:
        """Order Pods so that the one that the learner is working on comes last."""
        touched = parse_time(pod["metadata"]["creationTimestamp"])
        if self._last_exec and self._last_exec.pod == pod["metadata"]["uid"]:
            touched = self._last_exec.time + 1
        runs_shop = processes.image(pod["spec"]["containers"][0]).application is not None
        is_debugged = bool(pod["spec"].get("ephemeralContainers"))
        return runs_shop, pod_state(pod) != "terminating", is_debugged, touched, key_of(pod)

    def _container(self, cluster: BaseCluster, pod: Object, container: Object, objects: Objects) -> Box:
        name = container["name"]
        metadata = pod["metadata"]
        key = _container_key(metadata["uid"], name)
        status = _status_of(pod, name)
        state, text = _container_state(status)
        is_ephemeral = container in pod["spec"].get("ephemeralContainers", ())
        restarts = pluralize(status["restartCount"], "restart") if status.get("restartCount") else ""
        rows = [Row(text, "ephemeral" if is_ephemeral else restarts, "status")]
        inside = _Inside() if is_ephemeral or state == "starting" else self._inside(cluster, pod, container)
        rows.append(_image_row(container, status))
        rows += _settings(pod, container, inside.variables, objects) if "settings" in self.fields else ()
        rows += _removed_settings(self._shown_before, pod, container)
        rows += _probes(container) if "probes" in self.fields else ()
        if inside.last_words and state == "failing" and text not in _PULL_ERRORS:
            rows.append(Row(inside.last_words, "log", "error"))
        if is_ephemeral and container.get("command"):
            rows.append(Row(shlex.join(container["command"]), style="writable"))
            output = _log_of(cluster, pod, container, _MAX_OUTPUT_LINES) if state == "done" else ""
            rows += [Row(" ".join(line.split()), style="code") for line in output.splitlines()]
        namespace = "" if metadata["namespace"] == "default" else f" -n {metadata['namespace']}"
        note = Note(f"Container {name}", [_ABOUT_CONTAINERS], f"kubectl describe pod {metadata['name']}{namespace}")
        return Box(key, name, aside=inside.user, rows=[*rows, *inside.files], state=state, shape="container", note=note)

    def _inside(self, cluster: BaseCluster, pod: Object, container: Object) -> _Inside:
        processes = _processes(cluster)
        key = _container_key(pod["metadata"]["uid"], container["name"])
        inside = self._insides.get(key, _Inside())
        target = processes.running(pod, container)
        if target and target[2].uid == pod["metadata"]["uid"]:
            inside = _Inside(processes.variables(*target) if "settings" in self.fields else {})
            if "files" in self.fields:
                machine = processes.machine(*target, target[3].started_at)
                user = "root" if machine.identity.user == 0 else f"user {machine.identity.user}"
                execs = [
                    record for record in processes.execs_in(target) if not self.moment or record.time < self.moment.time
                ]
                inside = inside._replace(user=user, files=list(_files(container, machine, execs)))
        elif "log" in self.fields:
            inside = inside._replace(last_words=_log_of(cluster, pod, container, 1) or inside.last_words)
        self._insides = {**self._insides, key: inside}
        return inside


def _own_pods(objects: Objects) -> list[Object]:
    return [obj for obj in objects.values() if obj["kind"] == "Pod" and not is_system(obj) and not is_terminal(obj)]


def _likeness(pod: Object) -> tuple[object, ...]:
    """Return what the replicas of a Pod have in common."""
    images = [container["image"] for container in pod["spec"]["containers"]]
    return pod["metadata"]["namespace"], pod["metadata"].get("labels"), images


def _log_of(cluster: BaseCluster, pod: Object, container: Object, lines: int) -> str:
    """Return the last lines of a container's log, or "" if it has never run or is gone."""
    try:
        return cluster.view.component(Kubelet).queries.log(pod, container["name"], {"tailLines": str(lines)}).strip()
    except ApiError:
        return ""


def _removed_settings(earlier: Object | None, pod: Object, container: Object) -> Iterator[Row]:
    """Yield the variables that a container had in the Pod that this one replaces."""
    if earlier is None or short_name(earlier) != short_name(pod):
        return
    kept = {variable["name"] for variable in container.get("env") or ()}
    for old in earlier["spec"]["containers"]:
        for variable in old.get("env") or ():
            if old["name"] == container["name"] and variable["name"] not in kept:
                yield Row(f"{variable['name']}={variable.get('value', '…')}", "removed", "gone")


def _arrow_from(sources: Sequence[Box], pod: Object) -> list[Arrow]:
    """Return the arrow from a Pod's manifest, or from the objects of its settings once it refers to one."""
    if any(source.kind == "Manifest" for source in sources):
        return [Arrow("source", "down", "describes")]
    names = {source.name for source in sources}
    uses = [path for path, name in all_fields(pod["spec"]) if path[-2:] in DATA_REFERENCES and name in names]
    if any(path[0] != "volumes" for path in uses):
        return [Arrow("source", "down", "read when a container starts")]
    volumes = {pod["spec"]["volumes"][path[1]]["name"] for path in uses}
    mounts = [mount for container in pod["spec"]["containers"] for mount in container.get("volumeMounts") or ()]
    mounts = [mount for mount in mounts if mount["name"] in volumes]
    # The kubelet keeps a volume up to date, but not a file that is mounted from it with `subPath`.
    label = "subPath: gets no updates" if all("subPath" in mount for mount in mounts) else "mounted as files"
    return [Arrow("source", "down", label)] if mounts else []


def _image_row(container: Object, status: Object) -> Row:
    name = container["image"].rpartition("/")[2]
    # Right after a change, the kubelet's message still quotes the previous image.
    waiting = get_path(status, "state.waiting") or {}
    if waiting.get("reason") in _PULL_ERRORS and f'{name}"' in waiting.get("message", ""):
        return Row(name, "cannot be pulled", "refused")
    return Row(name, "image", "code")


def _data_box(obj: Object) -> Box:
    entries = list((obj.get("data") or {}).items())[:_MAX_SETTINGS]
    rows = [Row(key, _HIDDEN if obj["kind"] == "Secret" else value, "fixed") for key, value in entries]
    return Box(key_of(obj), label_of(obj), kind=obj["kind"], rows=rows, shape="source")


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


def _settings(pod: Object, container: Object, received: Mapping[str, str], objects: Objects) -> Iterator[Row]:
    """Yield a row for each variable. *received* are the values that the program got when it started."""
    for variable in (container.get("env") or ())[:_MAX_SETTINGS]:
        name = variable["name"]
        reference = get_path(variable, "valueFrom.configMapKeyRef")
        if get_path(variable, "valueFrom.secretKeyRef"):
            yield Row(name, _HIDDEN, "fixed")
        elif not reference:
            yield Row(name, variable.get("value", ""), "fixed")
        elif name not in received:
            yield Row(name, f"from {reference['name']}", "fixed")
        else:
            source = objects.get(key_beside(pod, "ConfigMap", reference["name"]))
            is_current = get_path(source, ("data", reference["key"])) == received[name]
            yield Row(name, received[name], "fixed") if is_current else Row(name, f"still {received[name]}", "writable")


def _probes(container: Object) -> Iterator[Row]:
    for field, name in _PROBES.items():
        if probe := container.get(field):
            port = get_path(probe, "httpGet.port") or get_path(probe, "tcpSocket.port")
            target = f"{port}{get_path(probe, 'httpGet.path') or ''}" if port else "a command"
            yield Row(f"{name} probe", f"{target}, every {probe.get('periodSeconds', 10)}s", "fixed")

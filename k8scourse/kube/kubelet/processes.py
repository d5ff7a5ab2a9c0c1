"""The environment, files and output of container processes.

These are computed on demand from the pod, the image and the time since the container started. The shell
interprets the commands; this module supplies their environment and persists their writes.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile
from posixpath import basename, join
from typing import NamedTuple

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.component_helpers.http_messages import HttpRequest, HttpResponse
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.images.application import Exit, Launch
from k8scourse.kube.images.behavior import ContainerBehavior, behavior_of, has_open_input, image_for, process_of
from k8scourse.kube.images.image import Image
from k8scourse.kube.images.listening import ContainerServers, default_files, is_api_backed, volume_at
from k8scourse.kube.images.loading import MUSL_LOADER, LoadError, is_application, load_error, shell_load_error
from k8scourse.kube.images.server import VERSION_ERROR, VERSION_FILE
from k8scourse.kube.images.starting import exec_error, missing_program
from k8scourse.kube.images.traffic import repeated_requests
from k8scourse.kube.kubelet import image_files, node_files
from k8scourse.kube.kubelet.access_log import AccessLogs
from k8scourse.kube.kubelet.applications import Applications, startup_log
from k8scourse.kube.kubelet.environment import expand_command, variables_of
from k8scourse.kube.kubelet.etcd_access import static_pod_error
from k8scourse.kube.kubelet.file_updates import FileUpdates
from k8scourse.kube.kubelet.mounted_programs import (
    check_mounted_executable,
    comes_from_volume,
    mode_error,
    overlay_mounts,
)
from k8scourse.kube.kubelet.namespaces import block_file_system, conflicting_ports, mounted_disks, visible_processes
from k8scourse.kube.kubelet.node_files import host_mounts, is_missing, mounted_node_files
from k8scourse.kube.kubelet.pod_files import managed_files
from k8scourse.kube.kubelet.pod_network import PodNetwork
from k8scourse.kube.kubelet.runtime import (
    INIT_CONTAINERS,
    RUNNING,
    ClientRequest,
    ContainerRuntime,
    ExecRecord,
    ObservedResponse,
    PodRuntime,
    Target,
    all_containers,
    find_container,
)
from k8scourse.kube.kubelet.stale_endpoints import StaleEndpoints
from k8scourse.kube.kubelet.users import identity_of, owner_of_process, security_context, with_volume_groups
from k8scourse.kube.kubelet.volumes import mounted_files, with_data_links
from k8scourse.kube.kubelet.writable import (
    is_read_only,
    make_write_checker,
    mounted_folders,
    volume_root,
    with_fs_group,
)
from k8scourse.kube.kubelet.written_files import (
    Mount,
    container_files,
    disk_mounts,
    flush_changes,
    image_mounts,
    record_initial_files,
    writable_layer,
    write,
)
from k8scourse.kube.machinery.objects import Object, ObjectKey, controller_of, key_of
from k8scourse.kube.machinery.unknown import require_known
from k8scourse.kube.networking.dns import host_name
from k8scourse.kube.shell.assumed import Assumed
from k8scourse.kube.shell.builtins import COMMAND_RUNNERS, SHELLS
from k8scourse.kube.shell.commands import (
    ExecResult,
    ProcessExit,
    ProcessHistory,
    exec_command,
    explore_loop,
    history,
    send_requests,
)
from k8scourse.kube.shell.etcd_programs import PROGRAMS as ETCD_PROGRAMS
from k8scourse.kube.shell.filesystem import FileSystem, StoredFile
from k8scourse.kube.shell.kernel import PACKAGE_LOG
from k8scourse.kube.shell.machine import FOREVER, OPEN_INPUT, SECOND, Machine, NetworkReply
from k8scourse.kube.shell.network_programs import PROGRAMS as NETWORK_PROGRAMS
from k8scourse.kube.shell.paths import DEFAULT_PATH, absolute, is_within
from k8scourse.kube.shell.process import Demand, file_sizes
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS
from k8scourse.kube.shell.signals import exit_after_sigterm
from k8scourse.kube.shell.tree import EMPTY, File, find
from k8scourse.kube.shell.updates import Appended, FileUpdate, update_between
from k8scourse.kube.storage.disks import Disks, Files

_FIRST_MINUTE = 60_000_000_000
_TARGET_ROOT = "/proc/1/root"
_SYSTEM_FOLDERS = ("/bin/", "/sbin/", "/usr/")
_MAX_SERVER_MACHINES = 32


class _ServerMachine(NamedTuple):
    """A server's environment without its disks, which change far more often, and its files with their `contents`."""

    inputs: object
    machine: Machine
    contents: Mapping[str, Files] | None
    files: FileSystem


_MAX_EXECS = 20


class Processes:
    """Simulates the processes that run in containers."""

    def __init__(self, context: ComponentContext) -> None:
        self._informers = context.informers
        self._images = context.images
        self._engine = context.engine
        self._disks = context.disks
        self._disks.flush = self.flush_disks
        self.pods: Mapping[ObjectKey, PodRuntime] = {}
        """The runtime state of all pods on nodes."""
        self.users: dict[str, dict[ObjectKey, None]] = {}
        """The pods that have mounted each disk and may write to it."""
        self._context = context
        self.servers = ContainerServers(self._images, self)
        self.access_logs = AccessLogs(self, context)
        self.applications = Applications(self, context)
        self.execs: tuple[ExecRecord, ...] = ()
        """The latest commands of clients, which leave no trace in any object."""
        self.last_request: ClientRequest | None = None
        self.stale_endpoints = StaleEndpoints(context)
        self.updates = FileUpdates(self, context)
        self._server_machines: dict[tuple[str, str], _ServerMachine] = {}
        """The latest result of `server_machine` for each container, with its inputs. Every request needs one."""
        self._serves = False
        """A reentrancy guard for serving a page: flushing other containers' writes can trigger more requests."""

    def image(self, container: Object) -> Image:
        """Return the image of *container*."""
        return image_for(container, self._images)

    def variables(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> dict[str, str]:
        """Return the container's environment variables."""
        from_runtime = {**dict(self.image(container).env), "HOSTNAME": host_name(pod)}
        return {**from_runtime, **variables_of(pod, container, runtime, state, self._informers)}

    def argv(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> list[str]:
        """Return the container's expanded command line, or an empty list if the image's default is unknown."""
        words = process_of(container, self.image(container))
        return expand_command(words, lambda: variables_of(pod, container, runtime, state, self._informers))

    def machine(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, start: int
    ) -> Machine:
        """Build the execution environment of a container that starts at *start* (ns)."""
        image = self.image(container)
        files = image_files.initial_files(image, container)
        identity = with_volume_groups(identity_of(pod, container, image), runtime.mounted.values())
        files.owner = identity.owner
        files.overlay(default_files(container, image))
        overlay_mounts(pod, container, files, self._images)
        directory = container.get("workingDir") or image.workdir
        folders = ["/tmp", directory, *sorted(mounted_folders(pod, container))]
        folders += (path for path, source in host_mounts(pod, container).items() if is_missing(source))
        files.overlay({f"{folder}/": "" for folder in folders if files.find(folder) is None})
        for mount in container.get("volumeMounts") or ():
            path = mount["mountPath"].rstrip("/")
            # A subPath may be a file, which the disk's contents then replace.
            if root := volume_root(pod, volume_at(pod, container, path), runtime):
                files.overlay({f"{path}/": StoredFile.of(root)})
        resolver_files, target_files = managed_files(pod, runtime), self._target_files(pod, container)
        files.overlay({**resolver_files, **target_files})
        files.overlay(mounted_node_files(pod, container, runtime.node))
        files.overlay(self.projected_files(pod, container, runtime, state))
        files.replace(state.replaced_files or {})
        # Use the disk contents from the start, because the process replays its own changes.
        if state.found:
            files.overlay(container_files(self._mounts(pod, container, runtime), state.found))
        musl = files.find(MUSL_LOADER) is not None or bool(re.search("alpine|musl|curlimages", container["image"]))
        has_dash = not musl and "busybox" not in container["image"] and files.find("/bin/busybox") is None
        has_minimal_sh = bool(image.programs or image.lacks)
        is_script = self.updates.is_script(container)
        return Machine(
            self._process_variables(pod, container, runtime, state),
            files,
            host_name(pod),
            start,
            network=self.network(pod, runtime, state),
            ends=self._context.unknown_programs_end and runs_to_completion(pod, container, state),
            listed=image.knows_files,
            directory=directory,
            lacks=self._missing_program_predicate(container),
            is_application=partial(is_application, image, path_of(container, image)),
            load_error=partial(_load_error_in_shell, image, container),
            refuses=make_write_checker(pod, container, image),
            knows_modes=partial(self._knows_modes, pod, container, runtime),
            musl=musl,
            has_dash=has_dash,
            gnu=has_dash and has_minimal_sh,
            input=OPEN_INPUT if has_open_input(container) else "",
            resolver_files=resolver_files,
            identity=identity,
            may_hide=image.may_hide,
            has_minimal_sh=has_minimal_sh,
            has_old_busybox="busybox:1.28" in container["image"],
            is_absent=partial(self._is_absent, pod, container, runtime),
            is_unlisted=partial(self._is_unlisted, pod, container, bool(target_files)),
            is_partly_listed=partial(self._is_partly_listed, pod, container, bool(target_files)),
            unknown_writer=partial(self._unknown_writer, pod, container, runtime),
            is_shared=partial(_is_shared, pod, container),
            processes=partial(visible_processes, pod, container, runtime, self._images),
            is_container=True,
            knows_image=image_files.is_known(image),
            disks=partial(mounted_disks, pod, container, runtime, self._informers),
            sigterm_at=state.sigterm[1] - start if state.sigterm and state.sigterm[0] == start else FOREVER,
            updates=partial(self.updates.of, (pod, container, runtime, state)) if is_script else tuple,
        )

    def projected_files(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> dict[str, str]:
        """Return the current files of a container's ConfigMap, Secret, downward API and projected volumes."""
        files = mounted_files(pod, container, runtime, state, self._informers, self._engine)
        return with_data_links(container, files, runtime.started_at)

    def _is_absent(self, pod: Object, container: Object, runtime: PodRuntime, path: str) -> bool:
        """Return whether a real container certainly lacks *path* if the simulated one does."""
        if comes_from_volume(container, [path]):
            return self._knows_modes(pod, container, runtime, path) and not self._unknown_writer(
                pod, container, runtime, path
            )
        return image_files.is_absent(self.image(container), pod, container, path)

    def _is_unlisted(self, pod: Object, container: Object, lists_target: bool, path: str) -> bool:
        """Return whether a real container probably has *path*. *lists_target* is about the files of process 1."""
        if lists_target and is_within(path, _TARGET_ROOT):
            target = find_container(pod, container["targetContainerName"])
            inner = path.removeprefix(_TARGET_ROOT)
            # Only a program that really runs has left all its files on the disk.
            is_known = self.image(target).application is not None and not is_api_backed(pod, target, inner)
            return comes_from_volume(target, [inner]) and not is_known
        return image_files.is_unlisted(self.image(container), pod, container, path)

    def _is_partly_listed(self, pod: Object, container: Object, lists_target: bool, folder: str) -> bool:
        is_listed = lists_target and is_within(folder, _TARGET_ROOT)
        return not is_listed and image_files.is_partly_listed(self.image(container), pod, container, folder)

    def expanded(self, pod: Object, container: Object) -> Object:
        """Return *container* with the command line that its process has received."""
        runtime = self.pods.get(key_of(pod))
        if runtime is None or container["name"] not in runtime.containers:
            return container
        return _with_argv(container, self.argv(pod, container, runtime, runtime.containers[container["name"]]))

    def has_started_server(self, pod: Object, container: Object) -> bool:
        """Return False while the container's script has not reached a program that can open a port."""
        runtime = self.pods.get(key_of(pod))
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        return state is None or self._engine.now >= state.started_at + state.listens_after

    def running(self, pod: Object, container: Object) -> Target | None:
        """Return a container with its state, or None if it is not running."""
        runtime = self.pods.get(key_of(pod))
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        if runtime is None or state is None or state.state != RUNNING:
            return None
        return pod, container, runtime, state

    def note_exec(
        self,
        target: Target,
        command: Sequence[str],
        exit_code: int | None,
        written: Iterable[str] = (),
        output: str = "",
    ) -> None:
        """Record that a client has run a command in a container, or has tried to."""
        pod, container, _, state = target
        record = ExecRecord(
            pod["metadata"]["uid"],
            container["name"],
            state.serial,
            self._engine.now,
            tuple(command),
            exit_code,
            tuple(written),
            output,
        )
        self.execs = (*self.execs[-_MAX_EXECS:], record)

    def execs_in(self, target: Target) -> list[ExecRecord]:
        """Return the recorded commands since a container has last started."""
        pod, container, _, state = target
        return [
            record for record in self.execs if record[:3] == (pod["metadata"]["uid"], container["name"], state.serial)
        ]

    def application_ports(self, pod: Object, container: Object) -> frozenset[int] | None:
        """Return the open ports of a container's application, or None if it runs none."""
        runtime = self.pods.get(key_of(pod))
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        if state is None or state.launch is None:
            return None
        if isinstance(state.launch, Exit) or state.state != RUNNING or state.has_received_sigterm:
            return frozenset()
        return frozenset({state.launch.port})

    def respond(self, pod: Object, container: Object, request: HttpRequest) -> HttpResponse | None:
        """Return the response of a container's application, or None if it runs none."""
        target = self.running(pod, container)
        return self.applications.respond(target, request) if target is not None else None

    def is_powered_off(self, pod: Object) -> bool:
        """Return whether the node of a Pod has lost its power."""
        return pod["spec"].get("nodeName") in self._context.heartbeats.powered_off

    def stale_slices(self, service: Object) -> Sequence[Object]:
        """Return the parts of a Service's old EndpointSlices that the proxies still use."""
        return self.stale_endpoints.of(service)

    def deliver(self, url: str, reply: NetworkReply, client: str) -> None:
        """Let a request from the address *client* take effect, after it has been traced."""
        self.last_request = ClientRequest(client, url, reply)
        self.access_logs.add(url, reply, client)
        self.applications.apply(reply.effects)

    def server_machine(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> Machine:
        """Return the current environment of a server. Unlike `machine_now`, this does not replay its process."""
        mounts = (writable_layer(pod, container, state), *self._mounts(pod, container, runtime))
        if not self._serves:
            self._serves = True
            try:
                self.flush_disks({mount.disk for mount in mounts})
            finally:
                self._serves = False
        contents = {mount.disk: self._disks.read(mount.disk) for mount in mounts}
        inputs = pod, state.serial, mounted_files(pod, container, runtime, state, self._informers, self._engine)
        key = runtime.uid, container["name"]
        known = self._server_machines.get(key)
        if known is None or known.inputs != inputs:
            current = replace(state, found=None, replaced_files=None)
            machine = self.machine(pod, container, runtime, current, self._engine.now)
            known = _ServerMachine(inputs, machine, None, machine.files)
            if len(self._server_machines) > _MAX_SERVER_MACHINES:
                self._server_machines.clear()
        if known.contents != contents:
            files = known.machine.files.copy()
            files.overlay(container_files(mounts, contents))
            known = self._server_machines[key] = known._replace(contents=contents, files=files)
        machine = known.machine.copy()
        machine.files = known.files.copy()
        machine.now = self._engine.now
        machine.demands = list(state.demands)
        return machine

    def lacks_document(self, pod: Object, container: Object, path: str) -> bool:
        """Return whether a real container certainly lacks *path* if `served_files` does."""
        runtime = self.pods.get(key_of(pod))
        return runtime is not None and self._is_absent(pod, container, runtime, path)

    def _knows_modes(self, pod: Object, container: Object, runtime: PodRuntime, path: str) -> bool:
        """Return whether *path* is in a volume with known modes, which no unknown program may have changed."""
        if volume_root(pod, volume_at(pod, container, path), runtime) is None:
            return is_api_backed(pod, container, path)
        return not self._unknown_writer(pod, container, runtime, path, only_init=True)

    def _unknown_writer(
        self, pod: Object, container: Object, runtime: PodRuntime, path: str, *, only_init: bool = False
    ) -> str:
        """Return the image of an unsimulated program that may have written to the volume at *path*, or ""."""
        inits: list[Object] = pod["spec"].get("initContainers") or []
        earlier = takewhile(lambda one: one["name"] != container["name"], inits)
        writers = [one for one in earlier if runtime.containers[one["name"]].has_assumptions]
        if not only_init and all(one["name"] != container["name"] for one in inits):
            # The order in which these start must not matter, so they are judged by their images.
            others = (one for one in pod["spec"]["containers"] if one != container or not one.get("command"))
            writers += [one for one in others if not self.image(one).is_described]
        volume = volume_at(pod, container, path)
        for one in writers if volume else ():
            mounts = (mount for mount in one.get("volumeMounts") or () if mount["name"] == volume["name"])
            if not all(is_read_only(mount, volume) for mount in mounts):
                return one["image"]
        return ""

    def _volume_writer(self, pod: Object, container: Object, runtime: PodRuntime, path: str) -> str:
        """Return the image of a started program that has files in the volume at *path* which are not simulated."""
        volume = volume_at(pod, container, path)
        for writer in all_containers(pod) if volume else ():
            state, server = runtime.containers.get(writer["name"]), self.image(writer).server
            if state is None or not state.serial or self.servers.is_declared(writer):
                continue
            for mount in writer.get("volumeMounts") or ():
                if mount["name"] != volume["name"] or is_read_only(mount, volume):
                    continue
                is_unknown = state.has_assumptions or not (self.image(writer).is_described or writer.get("command"))
                if is_unknown or (server is not None and server.writes_to(mount["mountPath"])):
                    return writer["image"]
        return ""

    def _target_files(self, pod: Object, container: Object) -> dict[str, str]:
        """Return the files of an ephemeral container's target, under /proc/1/root."""
        target = container.get("targetContainerName")
        seen = next((one for one in all_containers(pod) if one["name"] == target), None) if target else None
        return {f"{_TARGET_ROOT}{path}": text for path, text in self.image(seen).files.items()} if seen else {}

    def _missing_program_predicate(self, container: Object) -> Callable[[str], bool]:
        """Return a predicate for whether a program is known to be missing from the container."""
        image = self.image(container)
        if image.tree is None and not image.lacks:
            return lambda _: False
        search = path_of(container, image)

        def is_missing(name: str) -> bool:
            places = [name] if "/" in name else search.split(":")
            return not comes_from_volume(container, places) and exec_error(image, name, search) is not None

        return is_missing

    def network(self, pod: Object, runtime: PodRuntime, state: ContainerRuntime) -> PodNetwork:
        """Return the network interface for the container's process."""
        return PodNetwork(pod, runtime, state, self._context, self.servers)

    def append(self, pod: Object, container: Object, runtime: PodRuntime, path: str, text: str) -> None:
        """Append to a file in one of a container's volumes."""
        target = (pod, container, runtime, runtime.containers[container["name"]])
        old = self.files(*target).get(path, "")
        write(self._disks, self._mounts(pod, container, runtime), {path: old + text})
        self.updates.written(target, FileUpdate(self._engine.now, {path: Appended(text)}))

    def requests(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, until: int
    ) -> list[ObservedResponse]:
        """Replay a process up to the time *until*, and return its requests to servers with an access log."""
        copy = replace(state)
        network = self.network(pod, runtime, copy)
        machine = replace(self.machine(pod, container, runtime, copy, state.started_at), network=network)
        history(self.argv(pod, container, runtime, state), machine, until - state.started_at)
        return [request for request in network.logged_requests if request.since <= until]

    def host_path_error(self, source: Object, node: str) -> str:
        """Return why a hostPath volume cannot be mounted on *node*, or ""."""
        return node_files.type_error(source, node, self._disks, self.users)

    def log(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, start: int, end: int
    ) -> list[tuple[int, str]]:
        """Return the time and text of each line that a container logged between *start* and *end*."""
        if start != state.started_at and state.previous is not None:
            state = state.previous
        if state.state != RUNNING and (ending := state.termination or state.last) and ending.reason == "StartError":
            return []
        process = self.history(pod, container, runtime, state, start, end)
        lines = [(start + at, line) for at, text in process.lines for line in text.splitlines(keepends=True)]
        others = (*state.log_lines, *self.access_logs.lines(pod, container, runtime, state, end))
        lines += [(at, line) for at, line in others if at >= start]
        for path, read in process.followed:
            text = self.files(pod, container, runtime, state).get(path, "")
            length = len(read) if text.startswith(read) else 0
            growth = self._growth(pod, container, runtime, path)
            for line in text[length:].splitlines(keepends=True):
                length += len(line)
                index = bisect_left(growth, length, key=lambda entry: entry[1])
                lines.append((max(growth[index][0], start) if index < len(growth) else end, line))
        is_open = state.state == RUNNING and state.started_at == start and end == self._engine.now
        return _whole_lines(sorted((line for line in lines if line[0] <= end), key=lambda line: line[0]), is_open)

    def rotated_files(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> Iterator[str]:
        """Yield the files that a running container follows with tail, and that have since lost content."""
        for path, read in self.history(pod, container, runtime, state, state.started_at, self._engine.now).followed:
            text = self.files(pod, container, runtime, state).get(path, "")
            lengths = [*(length for _, length in self._growth(pod, container, runtime, path)), len(text)]
            if not text.startswith(read) or lengths != sorted(lengths):
                yield path

    def _growth(self, pod: Object, container: Object, runtime: PodRuntime, path: str) -> list[tuple[int, int]]:
        """Return the times at which the pod's processes wrote a file of *container*, with its new length."""
        mounts = [one for one in self._mounts(pod, container, runtime) if is_within(path, one.mount_path)]
        shared = max(mounts, key=lambda mount: len(mount.mount_path), default=None)
        growth: list[tuple[int, int]] = []
        for writer in all_containers(pod):
            state = runtime.containers.get(writer["name"])
            places = [path] if writer["name"] == container["name"] else []
            if shared is not None:
                own = (one for one in self._mounts(pod, writer, runtime) if one[1:3] == shared[1:3])
                places = [mount.mount_path + path.removeprefix(shared.mount_path) for mount in own]
            if state is None or state.state != RUNNING or not places:
                continue
            for at, root in self.history(pod, writer, runtime, state, state.started_at, self._engine.now).versions:
                growth.append((state.started_at + at, len(FileSystem(root=root).get(places[0], ""))))
        return sorted(growth, key=lambda entry: entry[1])

    def _process_variables(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> dict[str, str]:
        """Return the environment, including the PATH and HOME that the runtime adds."""
        found = self.variables(pod, container, runtime, state)
        # A user without an /etc/passwd entry has no home directory.
        home = "/" if security_context(pod, container).get("runAsUser") else "/root"
        return {"PATH": DEFAULT_PATH, **found, **({} if "HOME" in found else {"HOME": home})}

    def served_files(self, pod: Object, container: Object) -> FileSystem:
        """Return the files that a container can serve: those from its image, volumes, script and exec commands."""
        runtime = self.pods.get(key_of(pod))
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        files = default_files(container, self.image(container))
        if runtime is not None and state is not None and self.image(container).root:
            layer, mounts = writable_layer(pod, container, state), self._mounts(pod, container, runtime)
            if not self._serves:
                self._serves = True
                try:
                    if self.updates.is_script(container) or self._disks.read(layer.disk):
                        return self.files(pod, container, runtime, state)
                    self.flush_disks({mount.disk for mount in mounts})
                finally:
                    self._serves = False
            files |= mounted_files(pod, container, runtime, state, self._informers, self._engine)
            mounts = (layer, *mounts)
            files |= container_files(mounts, {mount.disk: self._disks.read(mount.disk) for mount in mounts})
        return FileSystem(files, self.image(container).tree or EMPTY)

    def behavior(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, now: int
    ) -> ContainerBehavior:
        """Return the container's behavior if it starts at *now*."""
        image = self.image(container)
        if state.failure is not None:
            return ContainerBehavior(image, state.failure.ending)
        if image.is_exported:
            return ContainerBehavior(image, ProcessExit(0) if runs_to_completion(pod, container, state) else None)
        argv = () if image.fixed else self.argv(pod, container, runtime, state)
        demands_end = self._context.unknown_programs_end and runs_to_completion(pod, container, state)
        if (error := self.startup_error(pod, container, runtime, state)) is not None:
            return ContainerBehavior(image, ProcessExit(error.code))
        if isinstance(state.launch, Launch):
            state.has_assumptions = False
            return ContainerBehavior(image, listens_after=state.launch.startup_seconds * SECOND)
        if image.server is not None and image.server.is_started_by(argv):
            memory = image.server.memory
            return ContainerBehavior(image, demands=(Demand(now, FOREVER, memory=memory),) if memory else ())
        # There is nothing to interpret if the behavior is configured or the command is unknown.
        if not argv and image.reads_commands:
            return ContainerBehavior(image, None if has_open_input(container) else image.ending)
        if image.fixed or (not argv and (image.is_described or not demands_end)):
            return ContainerBehavior(image, image.ending)
        machine = self.machine(pod, container, runtime, state, now)
        uses_network = any(name in word for word in argv for name in (*NETWORK_PROGRAMS, *ETCD_PROGRAMS, "kubectl"))
        if uses_network and self._engine.now <= now + _FIRST_MINUTE:
            # Send the first minute's requests now so that the log can show their responses. Later changes leave them.
            send_requests(argv, replace(machine, network=self.network(pod, runtime, state)), _FIRST_MINUTE)
        machine.demands.clear()
        behavior = behavior_of(_with_argv(container, argv), self._images, machine)
        state.has_assumptions = machine.has_unknown_effects
        has_declared_ports = image.is_declared and image.listens is not None
        is_shell_script = bool(argv) and (basename(argv[0]) in SHELLS or argv[0].endswith(".sh"))
        if is_shell_script and not has_declared_ports:
            behavior = replace(behavior, listens_after=min(machine.server_starts, default=FOREVER))
        return replace(behavior, demands=tuple(machine.demands))

    def terminate(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, deadline: int
    ) -> ProcessExit | None:
        """Send SIGTERM to the container's process. Return how the signal ends it before *deadline*, or None."""
        if isinstance(state.launch, Launch):
            return self.applications.terminate(state, state.launch)
        image = self.image(container)
        now = self._engine.now
        handled = ProcessExit(image.sigterm_code, now - state.started_at)
        argv = self.argv(pod, container, runtime, state)
        if image.fixed or not argv or (image.server is not None and image.server.is_started_by(argv)):
            return handled
        state.sigterm = (state.started_at, now)
        machine = self.machine(pod, container, runtime, replace(state), state.started_at)
        spec = pod["spec"]
        shares_pids = spec.get("shareProcessNamespace") or spec.get("hostPID") or container.get("targetContainerName")
        ending = exit_after_sigterm(argv, machine, deadline - state.started_at, handled, is_init=not shares_pids)
        if ending is handled:
            state.sigterm = None
        return ending

    def startup_error(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> LoadError | None:
        """Return why the container's program exits right after it has been started, or None."""
        if error := static_pod_error(self._context, pod):
            return error
        image = self.image(container)
        argv, server = self.argv(pod, container, runtime, state), image.server
        directory = container.get("workingDir") or image.workdir
        in_image = (
            argv
            and image.tree is not None
            and not image.fixed
            and not comes_from_volume(container, [absolute(argv[0], directory)])
        )
        if in_image and (error := load_error(image, argv[0], path_of(container, image), directory)):
            return error
        if isinstance(state.launch, Exit):
            return LoadError(state.launch.code, state.launch.message)
        if isinstance(state.launch, Launch) and state.launch.port in state.ports_in_use:
            message = f"OSError: cannot listen on port {state.launch.port}: Address already in use"
            return LoadError(1, message, "the containers of a pod share their ports")
        if server is None or not server.is_started_by(argv):
            return None
        option = re.search(r" -c (\S+)", " ".join(argv).partition(server.command[0])[2]) if server.config else None
        config = (option[1],) if option else server.config
        reconfigured = comes_from_volume(container, config) or config != server.config
        for path in config:
            if is_api_backed(pod, container, path) and path not in mounted_files(
                pod, container, runtime, state, self._informers, self._engine
            ):
                cause = "a volume hides the image's files there; mount a single file with subPath instead"
                return LoadError(1, server.config_error.format(path=path), cause)
        if server.version and state.data_version not in ("", server.version):
            message = VERSION_ERROR.format(old=state.data_version, new=server.version)
            return LoadError(1, message, "a new major version needs pg_upgrade, or a dump and restore")
        if state.data_user and server.lock_error:
            cause = f"pod {state.data_user} uses the same data directory; run one replica with the strategy Recreate"
            return LoadError(1, server.lock_error.format(path=server.data_directory({})), cause)
        if argv and not reconfigured and server.foreground not in " ".join(argv) and not argv[0].startswith("-"):
            return LoadError(0, image.log.strip(), f'{server.command[0]} detaches without "{server.foreground}"')
        # Most servers run as root without restrictions, and building their environment would be wasted.
        restricted = image.user or container.get("securityContext") or pod["spec"].get("securityContext")
        if not (restricted or server.variables or state.ports_in_use):
            return None
        machine = self.machine(pod, container, runtime, state, state.started_at)
        message = next(server.errors(machine, argv, state.ports_in_use, reconfigured=reconfigured), None)
        if message and state.ports_in_use and message == server.bind_error.format(port=min(state.ports_in_use)):
            owners = "a node's pods with hostNetwork" if pod["spec"].get("hostNetwork") else "the containers of a pod"
            return LoadError(1, message, f"{owners} share their ports")
        return LoadError(1, message) if message is not None else None

    def startup_cause(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> str:
        """Return why the container's program, or one that its shell runs, cannot be loaded, or ""."""
        if (error := self.startup_error(pod, container, runtime, state)) is not None:
            return error.cause
        machine = self.machine(pod, container, runtime, replace(state), state.started_at)
        causes = [""]

        def record(name: str, current: Machine) -> tuple[int, str, str] | None:
            if error := machine.load_error(name, current):
                causes.append(error[2])
            return error

        if self.image(container).tree is not None:
            behavior_of(self.expanded(pod, container), self._images, replace(machine, load_error=record))
        return causes[-1]

    def repeated_requests(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> Mapping[str, int]:
        """Return the pause between requests (ns) for each URL that the container keeps fetching."""
        if state.traffic is None and any(one.url.startswith("http") for one in state.responses):
            machine = self.machine(pod, container, runtime, replace(state), self._engine.now)
            state.traffic = repeated_requests(self.argv(pod, container, runtime, state), machine)
        return state.traffic or {}

    def disk_usage(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> tuple[int, dict[str, int]]:
        """Return the bytes in a container's writable layer, and those in its volumes by name."""
        by_volume: dict[str, int] = {}
        if paths := {
            demand.file[0] for demand in state.demands if demand.file and not demand.file[0].startswith("/dev/")
        }:
            mounts = sorted(container.get("volumeMounts") or (), key=lambda mount: -len(mount["mountPath"]))
            sizes = file_sizes(self.files(pod, container, runtime, state), state.demands, self._engine.now)
            for path in paths:
                name = next((mount["name"] for mount in mounts if is_within(path, mount["mountPath"])), "")
                by_volume[name] = by_volume.get(name, 0) + sizes.get(path, 0)
        return by_volume.pop("", 0), by_volume

    def assumptions(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> list[Assumed]:
        """Return what is not simulated about the container's process."""
        image = self.image(container)
        if image.fixed or state.launch or self.startup_error(pod, container, runtime, state) is not None:
            return []
        argv = self.argv(pod, container, runtime, state)
        if image.server is not None and image.server.is_started_by(argv):
            return []
        # Use a copy of the state so that this query records no network responses.
        machine = self.machine(pod, container, runtime, replace(state), state.started_at)
        behavior = behavior_of(_with_argv(container, argv), self._images, machine)
        if behavior.ending is None and self.updates.is_script(container) and not machine.has_unknown_effects:
            explore_loop(argv, machine)
        return machine.assumed

    def missing_program(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, argv: Sequence[str]
    ) -> str | None:
        """Return the runtime's error if the program cannot be started in the container, or None."""
        if not argv:
            return None
        image, name = self.image(container), argv[0]
        directory = container.get("workingDir") or image.workdir
        places = [absolute(name, directory)]
        if "/" not in name:
            places = [f"{folder}/{name}" for folder in path_of(container, image).split(":")]
        for place in places if comes_from_volume(container, places) else ():
            machine = self.machine(pod, container, runtime, state, self._engine.now)
            if state.state == RUNNING and not is_api_backed(pod, container, place):
                machine.files = self.files(pod, container, runtime, state)
            found = check_mounted_executable(name, place, pod, container, self._images, machine)
            if found is not None and (found.runs or "/" in name):
                return found.error
        is_exec = list(argv) != self.argv(pod, container, runtime, state)
        # No shell splits the command into words. Without a command, the first word may be an entrypoint's argument.
        is_program = is_exec or container.get("command") or image.entrypoint or not container.get("args")
        if " " in name and image.tree is None and is_program:
            return missing_program(name)
        # If the image's contents are unknown, assume that the program exists.
        if image.tree is None and not image.lacks:
            return None
        search = self.variables(pod, container, runtime, state).get("PATH", DEFAULT_PATH)
        error = exec_error(image, name, search, owner_of_process(pod, container, image), directory)
        is_own_file = _is_own_file(image, name, directory)
        if image.tree is not None or not (error or is_own_file) or comes_from_volume(container, places):
            return error
        # The container may have installed or written the program since it started.
        files = self.files(pod, container, runtime, state) if is_exec else FileSystem()
        return None if PACKAGE_LOG in files or any(place in files for place in places) else missing_program(name)

    def history(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        start: int,
        until: int,
        *,
        looks_ahead: bool = False,
    ) -> ProcessHistory:
        """Return the process's output and files between *start* and *until* (ns since the Unix epoch)."""
        # Use a copy of the state so that the replay does not change the recorded responses.
        machine = self.machine(pod, container, runtime, replace(state, started_at=start), start)
        image = self.image(container)
        argv = self.argv(pod, container, runtime, state)
        found = ProcessHistory(files=machine.files)
        if (error := self.startup_error(pod, container, runtime, state)) is not None:
            found.lines.append((0, f"{error.message}\n"))
            return found
        if isinstance(state.launch, Launch):
            found.lines.extend(startup_log(state.launch, until - start))
        elif argv and not image.fixed:
            found = history(argv, machine, until - start, looks_ahead=looks_ahead)
        is_default = image.server is None or image.server.is_started_by(argv)
        if image.log and is_default and not container.get("command"):
            found.lines.insert(0, (0, image.log))
        return found

    def files_change_at(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> int | None:
        """Return when the container's process next changes a file (ns since the Unix epoch), or None."""
        # An unknown command changes no files.
        if not process_of(container, self.image(container)):
            return None
        now = self._engine.now
        change = self.history(pod, container, runtime, state, state.started_at, now, looks_ahead=True).next_change
        return state.started_at + change if change is not None else None

    def execute(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        command: Sequence[str],
        *,
        for_client: bool = False,
    ) -> ExecResult | None:
        """Run *command* in the container without persisting writes. Return None if it is not simulated.

        Unlike a probe or a hook, a command *for_client* assumes no results, and its requests go to the next backend.
        """
        name = command[0].rpartition("/")[2]
        if name not in KNOWN_PROGRAMS and name not in SHELLS and name not in COMMAND_RUNNERS:
            # Unknown commands are reported to users as not simulated, and succeed as probes.
            return None
        network = self._network_now(pod, runtime, state, for_client=for_client)
        machine = self.machine_now(pod, container, runtime, state, network)
        machine.may_assume = not for_client
        found = exec_command(command, machine)
        if for_client:
            require_known(network.unknown)
        return found and found._replace(uses_network=network.was_asked)

    def _network_now(
        self, pod: Object, runtime: PodRuntime, state: ContainerRuntime, *, for_client: bool = False
    ) -> PodNetwork:
        """Return a network interface for an exec command, separate from the main process's request history."""
        network = PodNetwork(pod, runtime, state, self._context, self.servers, is_recorded=False)
        if for_client:
            network.exec_requests.update(state.exec_requests)
        return network

    def machine_now(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        network: PodNetwork | None = None,
    ) -> Machine:
        """Return the environment of a command that starts in the running container now."""
        machine = self.machine(pod, container, runtime, state, self._engine.now)
        files = self.files(pod, container, runtime, state)
        return replace(
            machine,
            files=files,
            lacks=None if PACKAGE_LOG in files else machine.lacks,
            network=network or self._network_now(pod, runtime, state),
            ends=False,
            is_main=False,
            input="",
            volume_writer=partial(self._volume_writer, pod, container, runtime),
            sigterm_at=FOREVER,
            updates=tuple,
            container_log=[],
            demands=[*state.demands],
        )

    # Persistent files

    def _mounts(self, pod: Object, container: Object, runtime: PodRuntime) -> tuple[Mount, ...]:
        mounts = disk_mounts(pod, container, runtime, self._informers)
        mounts += image_mounts(pod, container, runtime, self.image(container))
        if name := container.get("targetContainerName"):
            # An ephemeral container reaches the volumes of its target through that container's process.
            for mount in disk_mounts(pod, find_container(pod, name), runtime, self._informers):
                mounts += (mount._replace(mount_path=f"{_TARGET_ROOT}{mount.mount_path}"),)
        return mounts

    def begin(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        """Record the contents of a container's volumes when it starts."""
        state.found = state.replaced_files = state.flushed_at = None
        state.updates = ()
        neighbors = [(pod, runtime)]
        if pod["spec"].get("hostNetwork") and self.image(container).server is not None:
            others = self._with_runtime(key for key, one in self.pods.items() if one.node == runtime.node)
            neighbors += [
                (other, its) for other, its in others if its is not runtime and other["spec"].get("hostNetwork")
            ]
        if len(runtime.containers) > 1 or pod["spec"].get("hostNetwork"):
            state.ports_in_use = conflicting_ports(container, neighbors, self._images)
        state.data_user = self._data_user(pod, container, runtime)
        if sum(one.serial for one in runtime.containers.values()) == 1:
            self._apply_fs_group(pod, runtime)
        mounts = self._mounts(pod, container, runtime)
        if mounts:
            # Flush the pending writes of other containers first.
            self.flush_disks({mount.disk for mount in mounts})
            record_initial_files(state, mounts, self._disks)
            if self.updates.is_script(container):
                earlier = self.updates.neighbors((pod, container, runtime, state))
                state.start_order = 1 + max((other.start_order for *_, other in earlier), default=0)
            for mount in mounts:
                self.users.setdefault(mount.disk, {})[key_of(pod)] = None
            self._open_data_directory(pod, container, runtime, state)
            self.access_logs.open_files(pod, container, runtime)
        self.applications.begin((pod, container, runtime, state))

    def _apply_fs_group(self, pod: Object, runtime: PodRuntime) -> None:
        """Give the pod's fsGroup access to the files that are already on its cloud disks."""
        for container in all_containers(pod) if "fsGroup" in (pod["spec"].get("securityContext") or {}) else ():
            for mount in self._mounts(pod, container, runtime):
                if block_file_system(pod, volume_at(pod, container, mount.mount_path), runtime):
                    stored = {
                        path: one for path, one in self._disks.read(mount.disk).items() if isinstance(one, StoredFile)
                    }
                    self._disks.write(
                        mount.disk, {path: StoredFile.of(with_fs_group(pod, one.node)) for path, one in stored.items()}
                    )

    def _open_data_directory(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> None:
        """Read the version in a server's data directory, or record it if the server initializes the directory."""
        server, location = self.image(container).server, self._data_location(pod, container, runtime)
        if server is not None and server.version and location is not None:
            disk, path = location[0], join(location[1], VERSION_FILE)
            state.data_version = self._disks.read(disk).get(path, "").strip()
            if not state.data_version and self.startup_error(pod, container, runtime, state) is None:
                self._disks.write(disk, {path: f"{server.version}\n"})

    def mount_error(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> str | None:
        """Return the runtime's error if a directory is mounted onto a file of the image, or None."""
        image = self.image(container)
        if image.server is None and image.tree is None:
            return None
        known = (*(image.server.config if image.server else ()), *default_files({}, image))
        for mount in container.get("volumeMounts") or ():
            path = mount["mountPath"]
            if path not in known and not isinstance(find(image.tree or EMPTY, path), File):
                continue
            files = mounted_files(pod, container, runtime, state, self._informers, self._engine)
            if path in mounted_folders(pod, container) or f"{path}/" in files:
                source = f"/var/lib/kubelet/pods/{pod['metadata']['uid']}/volumes/{mount['name']}"
                return f'error mounting "{source}" to rootfs at "{path}": not a directory'
        return None

    def _with_runtime(self, keys: Iterable[ObjectKey]) -> Iterator[tuple[Object, PodRuntime]]:
        """Yield the pods that are still on a node."""
        for key in keys:
            pod, runtime = self._informers.get("pods", key[1], key[0]), self.pods.get(key)
            if pod is not None and runtime is not None:
                yield pod, runtime

    def _data_location(self, pod: Object, container: Object, runtime: PodRuntime) -> tuple[str, str] | None:
        """Return the disk and the path on it where a catalog server stores its data, or None."""
        image, state = self.image(container), runtime.containers.get(container["name"])
        mounts = container.get("volumeMounts") or ()
        if image.server is None or not image.server.data or state is None or state.state != RUNNING or not mounts:
            return None
        if not image.server.is_started_by(process_of(container, image)):
            return None
        path = image.server.data_directory(self.variables(pod, container, runtime, state))
        over = [mount for mount in self._mounts(pod, container, runtime) if is_within(path, mount.mount_path)]
        mount = max(over, key=lambda one: len(one.mount_path), default=None)
        return (mount.disk, f"{mount.sub_path}{path[len(mount.mount_path) + 1 :]}") if mount else None

    def _data_user(self, pod: Object, container: Object, runtime: PodRuntime) -> str:
        """Return the name of another pod whose running server has the same data directory, or ""."""
        location = self._data_location(pod, container, runtime)
        for other, its in self._with_runtime(self.users.get(location[0], ())) if location else ():
            for one in other["spec"]["containers"] if its is not runtime else ():
                if self._data_location(other, one, its) == location and its.containers[one["name"]].ending is None:
                    return other["metadata"]["name"]
        return ""

    def users_of(self, disks: Iterable[str]) -> Iterator[tuple[Object, PodRuntime]]:
        """Yield the pods that have mounted any of these disks, each once."""
        return self._with_runtime(dict.fromkeys(key for disk in sorted(disks) for key in self.users.get(disk, ())))

    @property
    def disks(self) -> Disks:
        """The disks behind all volumes."""
        return self._disks

    def stored_files(self) -> Mapping[str, Files]:
        """Return the files of every disk, including what running containers have written so far."""
        self.flush_disks(set(self.users))
        return self._disks.contents()

    def flush_disks(self, disks: Collection[str], *also: Target) -> None:
        """Persist the writes so far of the running containers that share any of these disks, and of *also*."""
        writers = {id(target[3]): target for target in also if target[3].found}
        for pod, runtime in self.users_of(disks):
            for container in all_containers(pod):
                state = runtime.containers.get(container["name"])
                # Terminated containers have already flushed their writes.
                if state is None or state.state != RUNNING or state.flushed_at in (self._engine.now, FOREVER):
                    continue
                # An application writes at once, through `persist`.
                if state.launch is None and any(disk in disks for disk in state.found or ()):
                    writers[id(state)] = (pod, container, runtime, state)
        histories = [(self.history(*one, one[3].started_at, self._engine.now), one) for one in writers.values()]
        # If several have written the same file, the last one has seen the writes of the others.
        histories.sort(key=lambda entry: (entry[1][3].started_at + entry[0].last_write, bool(entry[0].updated_paths)))
        for process, (pod, container, runtime, state) in histories:
            flush_changes(state, self._mounts(pod, container, runtime), self._disks, process.own_changes)
            # The command line of a server can write a file only at its start, with a redirection.
            server = self.image(container).server
            is_server = server is not None and server.is_started_by(self.argv(pod, container, runtime, state))
            state.flushed_at = FOREVER if is_server else self._engine.now

    def files(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> FileSystem:
        """Return a container's current files, including other containers' writes to its volumes."""
        process = self.history(pod, container, runtime, state, state.started_at, self._engine.now)
        found = process.files
        if state.replaced_files:
            found.replace(dict.fromkeys(state.replaced_files))
            found.overlay(self.projected_files(pod, container, runtime, state))
        mounts = (writable_layer(pod, container, state), *self._mounts(pod, container, runtime))
        if len(mounts) > 1:
            # The disk is authoritative, because other containers may have changed or deleted files.
            self.flush_disks({mount.disk for mount in mounts[1:]})
            at_start = container_files(mounts[1:], state.found or {})
            for path in (*at_start, *(state.written or ()), *process.updated_paths):
                if any(path.rstrip("/").startswith(f"{mount.mount_path}/") for mount in mounts[1:]):
                    found.store(path, None)
        stored = container_files(mounts, {mount.disk: self._disks.read(mount.disk) for mount in mounts})
        # A script that has received the write of an exec command may have changed that file again.
        seen_until = state.started_at + process.versions[-1][0] if process.versions else 0
        for path, time in {path: update.at for update in state.updates for path in update.changes}.items():
            if time < seen_until and not comes_from_volume(container, [path]):
                stored.pop(path, None)
        found.overlay(stored)
        return found

    def execute_and_persist(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        command: Sequence[str],
        *,
        for_client: bool = False,
    ) -> ExecResult | None:
        """Run *command* like `execute`, and persist its writes."""
        found = self.execute(pod, container, runtime, state, command, for_client=for_client)
        if found is not None:
            # Replay the command to collect its file changes.
            network = self._network_now(pod, runtime, state, for_client=for_client)
            machine = self.machine_now(pod, container, runtime, state, network)
            after = replace(machine, files=history(command, machine, found.duration).files)
            if for_client:
                state.exec_requests = network.exec_requests
            for request in network.logged_requests:
                self.deliver(request.url, request.reply, runtime.ip)
            if for_client and network.latest:
                self.last_request = ClientRequest(runtime.ip, network.latest.url, network.latest.reply)
            self.persist(pod, container, runtime, state, machine.files, after)
        return found

    def persist(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        before: FileSystem,
        after: Machine,
    ) -> None:
        """Save the file changes and resource usage of an exec command."""
        changes, demands = after.files.changes_since(before), tuple(after.demands)
        if changes or demands != state.demands:
            self._engine.call_soon("kubelet", "exec_changed", key_of(pod), runtime.uid, container["name"], state.serial)
        state.demands = demands
        if after.container_log:
            state.add_log_lines(self._engine.now, "".join(after.container_log).splitlines(keepends=True))
            after.container_log.clear()
        mounts = (writable_layer(pod, container, state), *self._mounts(pod, container, runtime))
        write(self._disks, mounts, changes)
        if changes:
            update = update_between(self._engine.now, before, after.files)
            self.updates.written((pod, container, runtime, state), update)


def _with_argv(container: Object, argv: Sequence[str]) -> Object:
    return {**container, "command": list(argv), "args": []}


def _is_shared(pod: Object, container: Object, path: str) -> bool:
    """Return whether a hook or another container may write to *path* while *container* starts."""
    if "postStart" in (container.get("lifecycle") or {}):
        return True
    volume = volume_at(pod, container, path)
    if not volume or is_api_backed(pod, container, path):
        return False
    if "emptyDir" not in volume:
        return True
    for other in all_containers(pod):
        mounted = [mount["name"] for mount in other.get("volumeMounts") or ()]
        if other["name"] != container["name"] and volume["name"] in mounted:
            return True
    return False


def _whole_lines(pieces: Iterable[tuple[int, str]], is_open: bool) -> list[tuple[int, str]]:
    """Join output into lines. The runtime logs a line without a newline only when the stream closes."""
    lines: list[tuple[int, str]] = []
    pending, time = "", 0
    for time, text in pieces:
        pending += text
        if pending.endswith("\n"):
            lines.append((time, pending))
            pending = ""
    return [*lines, (time, pending)] if pending and not is_open else lines


def runs_to_completion(pod: Object, container: Object, state: ContainerRuntime) -> bool:
    """Return whether a container is expected to exit: an init container, a Job's pod or a one-off pod."""
    if state.place == INIT_CONTAINERS:
        return not is_sidecar(container)
    owner = controller_of(pod)
    if owner is not None:
        return owner["kind"] == "Job"
    # A standalone pod with a command, as created by `kubectl run --restart=Never`, or a Helm hook such as a test.
    is_task = (
        container.get("command")
        or container.get("args")
        or "helm.sh/hook" in (pod["metadata"].get("annotations") or {})
    )
    return bool(is_task) and pod["spec"].get("restartPolicy", "Always") != "Always"


def _is_own_file(image: Image, name: str, directory: str) -> bool:
    """Return whether a program's path leads outside the folders in which an image with known programs has them.

    A relative path starts at the working *directory* (runc libcontainer/standard_init_linux.go, exec.LookPath).
    """
    return bool(image.programs) and "/" in name and not absolute(name, directory).startswith(_SYSTEM_FOLDERS)


def _load_error_in_shell(image: Image, container: Object, name: str, machine: Machine) -> LoadError | None:
    """Check a program against the current files, which the process may have changed since it started."""
    node = machine.files.find(machine.path(name)) if "/" in name else None
    is_image_file = not comes_from_volume(container, [machine.path(name)])
    knows_mode = (is_image_file and image.tree is None) or machine.knows_modes(machine.path(name))
    if isinstance(node, File) and knows_mode and mode_error(name, node, machine.identity):
        return LoadError(126, f"sh: {name}: Permission denied", f"its mode is {node.mode:04o}")
    if _is_own_file(image, name, machine.directory) and machine.lacks and is_image_file:
        if node is None:
            return LoadError(127, f"sh: {name}: not found")
        if not isinstance(node, File) or not node.mode & 0o111:
            return LoadError(126, f"sh: {name}: Permission denied")
    # Installed packages may provide anything.
    if image.tree is None or machine.lacks is None or comes_from_volume(container, [machine.path(name)]):
        return None
    current = replace(image, tree=machine.files.root)
    return shell_load_error(current, machine.variables.get("PATH", DEFAULT_PATH), name, machine.directory)


def path_of(container: Object, image: Image) -> str:
    """Return PATH from the container spec, falling back to the image."""
    own = next((one.get("value") for one in container.get("env") or () if one["name"] == "PATH"), None)
    return own or dict(image.env).get("PATH", DEFAULT_PATH)

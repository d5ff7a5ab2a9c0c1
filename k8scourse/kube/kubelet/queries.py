"""Access to containers' logs, command lines, environments and files, and to exec."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from k8scourse.kube.apiserver.admission.service_account import MOUNT_PATH
from k8scourse.kube.client.informers import Key
from k8scourse.kube.images.listening import is_api_backed, volume_at
from k8scourse.kube.kubelet.assumptions import unchecked
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.logs import Logs
from k8scourse.kube.kubelet.namespaces import block_file_system
from k8scourse.kube.kubelet.processes import runs_to_completion
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, find_container
from k8scourse.kube.kubelet.streaming import ContainerConnection
from k8scourse.kube.kubelet.volumes import mounted_files
from k8scourse.kube.kubelet.writable import write_obstacles
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.request_trace import LEFT, REACHED
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.etcd_programs import SNAPSHOT
from k8scourse.kube.shell.machine import OPEN
from k8scourse.kube.shell.paths import absolute

_DATA_FOLDER = re.compile(r"/\.\.\d{4}_[\d_.]+/")
"""The directory that the links in a ConfigMap or Secret volume point to."""
_MAX_ERROR_LENGTH = 2000
"""How much of an error is searched for causes. A container can make it arbitrarily long."""


class Queries:
    """The container queries behind `kubectl logs`, `kubectl exec` and the notebook API."""

    def __init__(self, tools: Dependencies, pods: Mapping[Key, PodRuntime]) -> None:
        self._tools = tools
        self._pods = pods
        self._logs = Logs(tools)

    def log(self, pod: Object, container: str, query: Mapping[str, str]) -> str:
        """Return a container's log. *query* contains the API's log options. Raises ApiError."""
        return self._logs.log(pod, find_container(pod, container), self._runtime(pod), query)

    def execute(self, pod: Object, container: str, command: Sequence[str]) -> Object:
        """Run *command* in a container and return stdout, stderr and exitCode. Raises ApiError."""
        return self._logs.execute(pod, find_container(pod, container), self._runtime(pod), command)

    def connect(self, pod: Object, container: str, command: Sequence[str] = ()) -> ContainerConnection:
        """Open a connection to a running container that can start *command*. Raises ApiError."""
        target = pod, find_container(pod, container), self._runtime(pod)
        self._logs.check_executable(*target, command)
        return ContainerConnection(self._tools, *target)

    def argv(self, pod: Object, container: str) -> list[str]:
        """Return a container's expanded command line, or an empty list if the image's default is unknown."""
        runtime, state = self._container_state(pod, container)
        return self._tools.processes.argv(pod, find_container(pod, container), runtime, state)

    def variables(self, pod: Object, container: str) -> dict[str, str]:
        """Return a container's environment variables. Raises LookupError if it is not on a node."""
        runtime, state = self._container_state(pod, container)
        return self._tools.processes.variables(pod, find_container(pod, container), runtime, state)

    def failed_requests(self, pod: Object, container: str) -> list[str]:
        """Return the targets of the container's failing network requests, newest first."""
        runtime = self._runtime(pod)
        state = runtime.containers.get(container) if runtime is not None else None
        # Keep the latest response for each URL.
        newest = {one.url: one.reply for one in state.responses} if state is not None else {}
        failed = [url for url, reply in reversed(newest.items()) if reply.outcome != OPEN]
        return [url.removeprefix("dns://").partition("#")[0].rstrip(".") for url in failed]

    def causes(self, pod: Object, container: str, error: str) -> Iterator[str]:
        """Yield the reasons for a container's *error*: requests that fail, and paths in it that are inaccessible."""
        runtime = self._runtime(pod)
        if runtime is None or container not in runtime.containers:
            return
        processes, spec, state = self._tools.processes, find_container(pod, container), runtime.containers[container]
        error = error[:_MAX_ERROR_LENGTH]
        for url, attempt in _failing_attempts(state)[-1:]:
            with suppress(ValueError):  # The URL is invalid.
                trace = processes.network(pod, runtime, state).trace(url, attempt)
                if trace.outcome not in (REACHED, LEFT) or (trace.code or 0) >= 400:
                    yield f"cannot reach {url.removeprefix('dns://').partition('#')[0]}: {trace.cause}"
        if "statuscode: 403" in error and (root := processes.image(spec).root):
            yield f"has no index.html in the requested directory of {root}; a volume there hides the image's files"
        if re.search(r"ch(own|grp): .*not permitted", error):
            yield "cannot change owners: that requires root with the CHOWN capability; use fsGroup instead"
        if re.search(r"chmod: .*not permitted", error):
            yield "cannot change the mode of a file that it does not own, even with fsGroup"
        if re.search(r'"[^"]* [^"]*": (executable file not found|stat )', error):
            yield "has a program name that contains spaces; put each argument in a separate list item"
        if "to rootfs at" in error:
            yield "mounts a directory onto a file; to mount one file, set subPath to a key that the volume has"
        if "sysctl: error setting key" in error:
            yield "cannot set a sysctl: /proc/sys is read-only unless the container is privileged and runs as root"
        if re.search("Unable to lock database|/var/lib/dpkg/lock", error):
            yield "cannot install packages: that requires root and a writable root filesystem; add them to the image"
        if "probe failed" in error and (name := re.search(r"\$[({]?\w+[)}]?", error)):
            yield f"gets {name[0]} unexpanded in a probe, which runs without a shell; use sh -c and $NAME"
        for name, value in processes.variables(pod, spec, runtime, state).items() if "tcp://" in error else ():
            if re.fullmatch(r"\D+_PORT", name) and value.startswith("tcp://") and value in error:
                yield f"gets {name}={value} from the Service with that name; set enableServiceLinks to false"
        yield from self._permission_causes(pod, spec, runtime, state, error)

    def _permission_causes(
        self, pod: Object, spec: Object, runtime: PodRuntime, state: ContainerRuntime, error: str
    ) -> Iterator[str]:
        """Yield why the first path in *error* is inaccessible."""
        processes = self._tools.processes
        named = re.search(r"(?<![\w/])/[\w./-]+|[\w./-]+(?='?: (Permission denied|Read-only))", error)
        if named is None or not state.serial:
            return
        machine = processes.machine(pod, spec, runtime, state, state.started_at)
        path = absolute(named[0], machine.directory)
        message, cause = write_obstacles(pod, spec, processes.image(spec))(path)
        volume, is_denied = volume_at(pod, spec, path), "Permission denied" in error
        if volume and (f'{path}": permission denied' in error or "code 126" in error):
            remedy = "set the volume's defaultMode to 0755" if is_api_backed(pod, spec, path) else "use chmod +x"
            yield f"cannot execute {path}: its mode does not allow it; {remedy}"
        elif is_denied and is_api_backed(pod, spec, path):
            yield f"cannot access {path}: its mode does not allow it; set fsGroup or the volume's defaultMode"
        elif message and message in error:
            yield f"cannot write to {path}: {cause}"
        elif is_denied and (obstacle := machine.write_obstacle(path)):
            place, node = obstacle
            owner = f"{node.owner.user}:{node.owner.group}"
            cause = f"{place} in volume {volume['name']} has owner {owner} and mode {node.mode:04o}"
            # fsGroup is applied before the init containers run.
            helps = block_file_system(pod, volume, runtime) and not pod["spec"].get("initContainers")
            remedy = "the pod sets no fsGroup" if helps else "change its owner in an init container"
            yield f"cannot write to {path}: it runs as UID {machine.identity.user}, and {cause}; {remedy}"

    def warnings(self, pod: Object, container: str) -> Iterator[str]:
        """Yield the likely mistakes that do not keep a container from starting."""
        runtime = self._runtime(pod)
        state = runtime.containers.get(container) if runtime is not None else None
        if runtime is None or state is None or not state.serial:
            return
        spec, tools = find_container(pod, container), self._tools
        files = mounted_files(pod, spec, runtime, state, tools.informers, tools.engine)
        for mount in spec.get("volumeMounts") or ():
            if mount.get("subPath") and f"{mount['mountPath'].rstrip('/')}/" in files:
                yield (
                    f"{mount['mountPath']} in container {container} is an empty directory because its subPath, "
                    f"{mount['subPath']}, is not a key of volume {mount['name']}"
                )
        variables = tools.processes.variables(pod, spec, runtime, state)
        for name in (one["name"] for one in spec.get("env") or () if "secretKeyRef" in one.get("valueFrom", ())):
            if re.fullmatch(r".+\n", variables.get(name, "")):
                yield f"{name} in container {container} ends with a newline; encode the Secret's value with echo -n"

    def awaits_server(self, pod: Object) -> bool:
        """Return whether a Pod has containers that can open a port, and none of them has started its server yet."""
        processes = self._tools.processes
        servers = [spec for spec in pod["spec"]["containers"] if processes.servers.ports(spec) != frozenset()]
        return bool(servers) and not any(processes.has_started_server(pod, spec) for spec in servers)

    def never_exits(self, pod: Object, container: str) -> bool:
        """Return whether a container keeps running regardless of the network and of files in its volumes."""
        runtime = self._runtime(pod)
        state = runtime.containers.get(container) if runtime is not None else None
        if state is None or state.state != RUNNING or state.ending is not None or state.responses:
            return False
        return not re.search(r"\b(until|while (?!true))", " ".join(self.argv(pod, container)))

    def unchecked(self, pod: Object, container: str) -> list[str]:
        """Return the assumptions about a container's image, configuration and probes, as sentences."""
        runtime = self._runtime(pod)
        if runtime is None or container not in runtime.containers:
            return []
        return [
            *unchecked(
                self._tools.processes, pod, find_container(pod, container), runtime, runtime.containers[container]
            )
        ]

    def startup_cause(self, pod: Object, container: str) -> str:
        """Return why the kernel or the dynamic loader rejects the container's program, or ""."""
        runtime = self._runtime(pod)
        if runtime is None or container not in runtime.containers:
            return ""
        spec = find_container(pod, container)
        return self._tools.processes.startup_cause(pod, spec, runtime, runtime.containers[container])

    def assumptions(self, pod: Object, container: str) -> list[str]:
        """Return a sentence for each program or setting of a container whose effect is assumed."""
        return [*self._assumed_programs(pod, container), *self.unchecked(pod, container)]

    def _assumed_programs(self, pod: Object, container: str) -> list[str]:
        runtime = self._runtime(pod)
        state = runtime.containers.get(container) if runtime is not None else None
        # It never started, so nothing had to be assumed.
        if runtime is None or state is None or not state.serial:
            return []
        if state.state != RUNNING and (end := state.termination or state.last) and end.reason == "StartError":
            return []
        spec = find_container(pod, container)
        sentences: list[str] = []
        completes = runs_to_completion(pod, spec, state) and (state.ending is not None or state.state != RUNNING)
        for assumed in self._tools.processes.assumptions(pod, spec, runtime, state):
            kind, subject = assumed.kind, assumed.short_subject
            if kind is Kind.OMISSION:
                sentences.append(f"the output of container {container} omits {subject}")
            elif kind is Kind.RACE:
                sentences.append(f"{subject} in container {container} needs a file that is assumed to appear in time")
            # `unchecked` has its own sentence for a response.
            elif kind is not Kind.RESPONSE:
                does = "exit successfully right away" if completes or kind is Kind.STEP else "keep running"
                sentences.append(f"{subject} in container {container} is not simulated; it is assumed to {does}")
        return sentences

    def files(self, pod: Object, container: str) -> dict[str, str]:
        """Return the known files from a container's image, volumes and process, keyed by path."""
        runtime, state = self._container_state(pod, container)
        files = self._tools.processes.files(pod, find_container(pod, container), runtime, state)
        return {_DATA_FOLDER.sub("/", path): text for path, text in files.items()}

    def token(self, namespace: str, name: str) -> str | None:
        """Return the ServiceAccount token mounted in a pod, or None.

        Raises LookupError if the pod is not on a node.
        """
        pod = self._tools.informers.get("pods", name, namespace)
        if pod is None:
            raise LookupError(f"there is no pod {namespace}/{name}")
        # Any container would do: the volume is mounted in all of them.
        return self.files(pod, pod["spec"]["containers"][0]["name"]).get(f"{MOUNT_PATH}/token")

    def _runtime(self, pod: Object) -> PodRuntime | None:
        metadata = pod["metadata"]
        runtime = self._pods.get((metadata["namespace"], metadata["name"]))
        # Ignore the state of an earlier pod with the same name.
        return runtime if runtime is not None and runtime.uid == metadata["uid"] else None

    def _container_state(self, pod: Object, container: str) -> tuple[PodRuntime, ContainerRuntime]:
        runtime = self._runtime(pod)
        if runtime is None or container not in runtime.containers:
            raise LookupError(f"container {container} of pod {pod['metadata']['name']} is not on a node")
        return runtime, runtime.containers[container]


def _failing_attempts(state: ContainerRuntime) -> list[tuple[str, int]]:
    """Return the URL and attempt number of each of a container's requests that currently fails."""
    failing: list[tuple[str, int]] = []
    for url, replies in state.latest_replies.items():
        for attempt, reply in enumerate(replies):
            if not url.startswith(SNAPSHOT) and (reply.outcome != OPEN or (reply.code or 0) >= 400):
                failing.append((url, attempt))
    return failing

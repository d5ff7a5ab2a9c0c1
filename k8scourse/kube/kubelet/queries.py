"""Access to containers' logs, command lines, environments and files, and to exec."""

import re
from collections.abc import Iterator, Mapping, Sequence
from posixpath import basename
from typing import Literal, NamedTuple

from k8scourse.kube.apiserver.admission.service_account import MOUNT_PATH
from k8scourse.kube.client.informers import Key
from k8scourse.kube.images.application import Launch
from k8scourse.kube.images.listening import volume_at
from k8scourse.kube.kubelet.assumptions import assumed_probes, probe_mismatch, unchecked
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.logs import Logs
from k8scourse.kube.kubelet.probing import FIELDS
from k8scourse.kube.kubelet.processes import runs_to_completion
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, all_containers, find_container
from k8scourse.kube.kubelet.streaming import ContainerConnection
from k8scourse.kube.kubelet.volumes import mounted_files
from k8scourse.kube.kubelet.written_files import hiding_volumes
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.language_runtimes import INTERPRETERS
from k8scourse.kube.shell.machine import NetworkReply
from k8scourse.kube.shell.paths import is_within
from k8scourse.kube.shell.programs import KNOWN_PROGRAMS

_DATA_FOLDER = re.compile(r"/\.\.\d{4}_[\d_.]+/")
"""The directory that the links in a ConfigMap or Secret volume point to."""
_STANDARD_TOOLS = {*KNOWN_PROGRAMS} - {*INTERPRETERS}
"""Programs of which the simulator knows enough, even if it skips an option. An interpreter can run anything."""


class AssumedPart(NamedTuple):
    """Something that a started container needs, and about which the simulator knows nothing."""

    kind: Literal["image", "base image", "program", "repair"]
    name: str


class SentRequest(NamedTuple):
    """A request that was sent from a container."""

    container: str
    url: str
    reply: NetworkReply | None
    """The reply to the main process. It is None for a request of `kubectl exec`, whose reply is not kept."""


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
        try:
            self._logs.check_executable(*target, command)
        except ApiError as error:
            if command and (running := self._tools.processes.running(*target[:2])):
                self._tools.processes.note_exec(running, command, None, output=str(error))
            raise
        return ContainerConnection(self._tools, *target)

    def argv(self, pod: Object, container: str) -> list[str]:
        """Return a container's expanded command line, or an empty list if the image's default is unknown."""
        runtime, state = self._container_state(pod, container)
        return self._tools.processes.argv(pod, find_container(pod, container), runtime, state)

    def variables(self, pod: Object, container: str) -> dict[str, str]:
        """Return a container's environment variables. Raises LookupError if it is not on a node."""
        runtime, state = self._container_state(pod, container)
        return self._tools.processes.variables(pod, find_container(pod, container), runtime, state)

    def unsaved_data(self, pod: Object, container: Object, mount_path: str) -> str:
        """Return the data directory of a running container if it is known to end with the Pod.

        Returns "" if the program may have been told to use the volume at *mount_path* instead.
        """
        processes = self._tools.processes
        target = processes.running(pod, container)
        if target is None:
            return ""
        image = processes.image(container)
        argv = processes.argv(*target)
        variables = processes.variables(*target)
        directory = ""
        if isinstance(launch := target[3].launch, Launch):
            directory = launch.data_directory
        elif image.server is not None and image.server.is_started_by(argv):
            paths = [mount["mountPath"] for mount in container.get("volumeMounts") or ()]
            has_settings_file = any("configMap" in volume_at(pod, container, path) for path in paths)
            settings = (*argv, *variables.values(), container.get("workingDir", ""))
            if not has_settings_file and not any(mount_path.rstrip("/") in setting for setting in settings):
                directory = image.server.data_directory(variables) or "".join(image.volumes[:1])
        if not directory.startswith("/") or is_within(mount_path, directory):
            return ""
        volume = volume_at(pod, container, directory)
        is_hidden = any(is_within(directory, path) for path in hiding_volumes(container, image))
        return directory if not volume or "emptyDir" in volume or is_hidden else ""

    def warnings(self, pod: Object, container: str) -> Iterator[str]:
        """Yield the likely mistakes that do not keep a container from starting."""
        runtime = self._runtime(pod)
        state = runtime.containers.get(container) if runtime is not None else None
        if runtime is None or state is None or not state.serial:
            return
        spec, tools = find_container(pod, container), self._tools
        if tools.observations.has_worked(pod, spec):
            return
        files = mounted_files(pod, spec, runtime, state, tools.informers, tools.engine)
        for mount in spec.get("volumeMounts") or ():
            if mount.get("subPath") and f"{mount['mountPath'].rstrip('/')}/" in files:
                yield (
                    f"{mount['mountPath']} in container {container} is an empty directory because its subPath, "
                    f"{mount['subPath']}, is not a key of volume {mount['name']}"
                )
        for field in FIELDS.values():
            if mismatch := probe_mismatch(tools.processes, spec, spec.get(field) or {}):
                yield f"the {field} of container {container} may use the wrong port: {mismatch}"
        variables = tools.processes.variables(pod, spec, runtime, state)
        image = tools.processes.image(spec)
        data = image.server.data_directory(variables) if image.server else ""
        for volume, path in hiding_volumes(spec, image).items():
            if not data or is_within(data, volume):
                yield (
                    f"the image of container {container} has VOLUME {volume}, which hides that part of the volume at "
                    f"{path}, so the data there is lost with the container; mount the volume at {volume}"
                )
        for name in (one["name"] for one in spec.get("env") or () if "secretKeyRef" in one.get("valueFrom", ())):
            if re.fullmatch(r".+\n", variables.get(name, "")):
                yield f"{name} in container {container} ends with a newline; encode the Secret's value with echo -n"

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

    def assumptions(self, pod: Object, container: str) -> list[str]:
        """Return a sentence for each program or setting of a container whose effect is assumed."""
        return [*self._assumed_programs(pod, container), *self.unchecked(pod, container)]

    def assumed_push(self, container: Object) -> list[str]:
        """Return a sentence if a real node would look for a locally built image in a registry."""
        if self._tools.processes.image(container).is_built and container.get("imagePullPolicy") == "Always":
            return [f"the image {container['image']} is assumed to have been pushed, as its pull policy is Always"]
        return []

    def has_assumed_probe(self, pod: Object) -> bool:
        """Return whether a running container of *pod* passes a probe only by assumption."""
        runtime = self._runtime(pod)
        if runtime is None:
            return False
        for container in all_containers(pod):
            state = runtime.containers.get(container["name"])
            if state is not None and assumed_probes(self._tools.processes, (pod, container, runtime, state)):
                return True
        return False

    def senders(self) -> set[tuple[str, str]]:
        """Return the namespace and the name of each Pod that may have `sent_requests`."""
        return {
            key
            for key, runtime in self._pods.items()
            for state in runtime.containers.values()
            if state.latest_replies or state.exec_requests
        }

    def sent_requests(self, pod: Object) -> list[SentRequest]:
        """Return what the running containers of *pod* have requested since they started, in order of first use."""
        runtime = self._runtime(pod)
        sent = []
        for name, state in runtime.containers.items() if runtime is not None else ():
            if state.state == RUNNING:
                sent += [SentRequest(name, url, replies[0]) for url, replies in state.latest_replies.items()]
                sent += [SentRequest(name, url, None) for url in state.exec_requests or ()]
        return sent

    def assumed_parts(self, pod: Object, container: Object) -> list[AssumedPart]:
        """Return the unknown image, base image or programs on which the state of a container rests."""
        runtime = self._runtime(pod)
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        if runtime is None or state is None:
            return []
        image = self._tools.processes.image(container)
        if image.is_built:
            return [AssumedPart("base image", image.unknown_base)] if image.unknown_base else []
        if not state.serial:
            return []
        if image.is_unknown:
            return [AssumedPart("image", container["image"])]
        # The body of an endless loop is not interpreted when the container starts.
        may_assume = state.has_assumptions or state.ending is None
        if not may_assume or not (container.get("command") or container.get("args")):
            return []
        assumed = self._tools.processes.assumptions(pod, container, runtime, state)
        programs = [entry.subject.partition(" ")[0] for entry in assumed if entry.kind is Kind.PROGRAM]
        return [AssumedPart("program", name) for name in programs if basename(name) not in _STANDARD_TOOLS]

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

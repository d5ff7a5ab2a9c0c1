"""Collects what the simulator assumes about containers, so that terminals and views can show it."""

from collections.abc import Hashable, Iterable, Iterator

from k8scourse.kube.component_helpers.pod_references import claim_name
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.kubelet.assumptions import UNSIMULATED_FIELDS
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.etcd_access import ControlPlanePrograms
from k8scourse.kube.kubelet.queries import Queries
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, all_containers
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.shell.assumed import Kind
from k8scourse.kube.shell.kernel import ROTATED

_MAX_LENGTH = 400
_POD_FIELDS = ("restartPolicy", "securityContext", *UNSIMULATED_FIELDS)
_COMPONENT_IMAGES = tuple(f"registry.k8s.io/{name}" for name in ("kube-", "etcd:", "coredns/", "metrics-server/"))


class ContainerNotes:
    """The notes about the containers that have started. Replicas share theirs, which are computed once."""

    def __init__(self, tools: Dependencies, queries: Queries) -> None:
        self._tools = tools
        self._queries = queries
        self._by_container: dict[tuple[str, Hashable], tuple[str, ...]] = {}
        self._omitted: frozenset[str] = frozenset()
        self.history: tuple[str, ...] = ()
        """All notes so far, without repetitions about the same assumption."""

    def copy_state(self, source: ContainerNotes) -> None:
        """Copy the notes of *source*."""
        self._by_container = source._by_container.copy()
        self._omitted = source._omitted
        self.history = source.history

    def clear(self) -> None:
        """Discard the notes so far, which are about the addons."""
        self._by_container = dict.fromkeys(self._by_container, ())
        self.history = ()

    def omit_waiting(self, pods: Iterable[Object]) -> None:
        """Keep the containers of *pods* that have not started yet out of the history. `of` still has their notes."""
        started = {key for key, _ in self._by_container}
        self._omitted = frozenset(_key(pod, container) for pod in pods for container in all_containers(pod)) - started

    def collect(self, pod: Object, runtime: PodRuntime) -> None:
        """Record the notes about the pod's containers that have started, or whose circumstances have changed."""
        for container in all_containers(pod):
            state = runtime.containers.get(container["name"])
            if state is None or not state.serial or state.noted_for == _circumstances(state):
                continue
            state.noted_for = _circumstances(state)
            key = (_key(pod, container), state.noted_for)
            if key in self._by_container:
                continue
            # In the copy of a real cluster, each change to a container is a new assumption, although it reads the same.
            is_exported = self._tools.processes.image(container).is_exported
            notes = self._notes(pod, container)
            is_new_assumption = notes and is_exported and all(known != key[0] for known, _ in self._by_container)
            self._by_container[key] = notes
            if key[0] in self._omitted:
                continue
            if is_new_assumption:
                self.history = (*self.history, *notes)
            else:
                self._add(*notes)

    def of_log(self, pod: Object, container: Object, text: str) -> Iterator[str]:
        """Yield why the log *text* may differ from that of a real container."""
        processes = self._tools.processes
        runtime = processes.pods.get(key_of(pod))
        if runtime is None or (state := runtime.containers.get(container["name"])) is None:
            return
        if not processes.servers.is_declared(container):
            yield from self._missing_output(pod, container, runtime, state, text)
        if state.state == RUNNING and "tail" in " ".join(process_of(container, processes.image(container))):
            yield from (ROTATED.format(path=path) for path in processes.rotated_files(pod, container, runtime, state))

    def _missing_output(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, text: str
    ) -> Iterator[str]:
        processes = self._tools.processes
        image, argv = processes.image(container), process_of(container, processes.image(container))
        if image.is_exported:
            yield "an export has no logs. Run this command on the real cluster."
            return
        is_server = image.server.is_started_by(argv) if image.server is not None else not argv
        if image.has_access_log and is_server and processes.servers.is_configuration_assumed(container):
            yield (
                f"the configuration of container {container['name']} is not interpreted, so its log shows neither "
                "errors in it nor probes."
            )
        elif is_server or is_component(pod, container):
            if not (text or image.has_access_log or image.reads_commands):
                yield f"the log of {container['image'][:_MAX_LENGTH]} is not simulated; a real one is not empty."
        elif any(one.kind is Kind.PROGRAM for one in processes.assumptions(pod, container, runtime, state)):
            yield f"the log of container {container['name']} lacks the output of what is not simulated."

    def note_exec(self, container: Object, program: str) -> None:
        """Record that *program* runs in an image that is not known to have it."""
        processes = self._tools.processes
        image = processes.image(container)
        if image.entrypoint and program == image.entrypoint[0]:
            return
        is_known = image.tree is not None or image.lacks or image.programs or image.server or image.cmd
        if not (is_known or image.reads_commands or processes.servers.is_declared(container)):
            self._add(f"{container['image'][:_MAX_LENGTH]} is assumed to contain a shell and the usual programs.")

    def _add(self, *sentences: str) -> None:
        """Add one note with those *sentences* about a container that no earlier note has."""
        new = [text for text in dict.fromkeys(sentences) if not any(text in note for note in self.history)]
        if new:
            self.history = (*self.history, " Also, ".join(new))

    def of(self, pod: Object) -> list[str]:
        """Return the notes about a pod's containers."""
        runtime = self._tools.processes.pods.get(key_of(pod))
        notes: list[str] = []
        for container in all_containers(pod):
            if runtime is not None and (state := runtime.containers.get(container["name"])):
                notes += self._by_container.get((_key(pod, container), state.noted_for), ())
        return notes

    def _notes(self, pod: Object, container: Object) -> tuple[str, ...]:
        processes = self._tools.processes
        if processes.image(container).is_exported:
            text = "the export does not show the container {} with these settings, so it is assumed to work."
            return () if self._tools.observations.covers(pod, container) else (text.format(container["name"]),)
        if is_component(pod, container):
            programs = self._tools.engine.services.find(ControlPlanePrograms)
            flags = programs.ignored_flags(pod) if programs else ()
            text = "the flag --{} of {} is not simulated; changing it has no effect."
            return tuple(text.format(flag[:_MAX_LENGTH], container["name"]) for flag in flags)
        image, name = processes.image(container), container["image"]
        if processes.servers.is_declared(container):
            return ()
        sentences = [*self._queries.assumptions(pod, container["name"]), *self._queries.assumed_push(container)]
        if image.is_unknown and sentences and sentences[0].startswith(f"{name} in container"):
            behavior = sentences[0].rpartition(" assumed ")[2].replace("keep running", "keep running until SIGTERM")
            sentences[0] = f"the image {name} is not known; it is assumed to exist and {behavior}"
        elif image.is_unknown:
            sentences.insert(0, f"the image {name} is not known; it is assumed to exist")
        return tuple(f"{sentence[:_MAX_LENGTH]}." for sentence in sentences)


def is_component(pod: Object, container: Object) -> bool:
    """Return whether a container belongs to Kubernetes itself, whose components are simulated in another way."""
    return pod["metadata"]["namespace"] == "kube-system" and container["image"].startswith(_COMPONENT_IMAGES)


def _circumstances(state: ContainerRuntime) -> Hashable:
    """Return what the notes about a container depend on, apart from its spec."""
    responses: set[tuple[str, str, str]] = set()
    for url, replies in state.latest_replies.items():
        responses.update((url, reply.outcome, reply.page if reply.is_placeholder else "") for reply in replies)
    return state.image, state.changed_source, state.has_assumptions, frozenset(responses)


def _key(pod: Object, container: Object) -> str:
    """Describe a container without the names that differ between replicas: those of its token and its claims."""
    spec = pod["spec"]
    mounts = [{**mount, "name": ""} for mount in container.get("volumeMounts") or ()]
    claims = [(claim_name(pod, volume) or "").rpartition("-")[0] for volume in spec.get("volumes") or ()]
    volumes = [{**volume, "name": "", "persistentVolumeClaim": None} for volume in spec.get("volumes") or ()]
    return repr(({**container, "volumeMounts": mounts}, claims, volumes, [spec.get(field) for field in _POD_FIELDS]))

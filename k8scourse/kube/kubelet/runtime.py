"""The kubelet's runtime state for pods and containers, as plain data that forks can copy.

The API status is derived from this state, so external status updates do not affect the kubelet.
"""

from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass, field, fields, replace
from functools import lru_cache
from hashlib import sha256
from http import HTTPStatus
from operator import attrgetter
from typing import Any, NamedTuple

from k8scourse.kube.images.application import Exit, Launch
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.unknown import Unknown
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.machine import OPEN, NetworkReply
from k8scourse.kube.shell.process import Demand
from k8scourse.kube.shell.updates import FileUpdate
from k8scourse.kube.storage.disks import Files
from k8scourse.simulation.journal import Reason

SourceKey = tuple[str, str]
"""(resource, name) of a ConfigMap or Secret in the pod's namespace."""

_MAX_LOG_LINES = 1000

WAITING = "waiting"
RUNNING = "running"
TERMINATED = "terminated"

CREATING = "ContainerCreating"
INITIALIZING = "PodInitializing"
RESTARTING = "RestartingAllContainers"

CONTAINERS = "containers"
INIT_CONTAINERS = "initContainers"
EPHEMERAL_CONTAINERS = "ephemeralContainers"


class Termination(NamedTuple):
    """The details of a container's termination."""

    exit_code: int
    reason: str
    message: str
    started_at: int | None
    """ns since the Unix epoch; None if it never started."""
    finished_at: int
    container_id: str = ""


class ProbeRun(NamedTuple):
    """The state of one probe of a running container.

    Because of the thresholds, the effective result can lag behind the latest one.
    """

    result: str
    """The effective result: success, failure or unknown."""
    first: int
    """The time of the first attempt. Later attempts follow at whole periods."""
    last: str = ""
    streak: int = 0
    """The number of consecutive attempts with the latest result."""
    turn: int = 0
    """A generation counter that invalidates older timers."""
    asleep: bool = False
    """Whether probing is suspended until an input changes."""
    statuses: tuple[tuple[int, int], ...] = ()
    """The time and the new value of each change of the HTTP status, for the server's access log."""


class ObservedResponse(NamedTuple):
    """A network response that a container's process received."""

    url: str
    since: int
    """The time from which this response applies, in ns since the Unix epoch."""
    reply: NetworkReply
    others: tuple[NetworkReply, ...] = ()
    """The responses of the other backends, which repeated requests get in turn."""

    @property
    def replies(self) -> tuple[NetworkReply, ...]:
        """The responses of all backends."""
        return (self.reply, *self.others)


class Pull(NamedTuple):
    """The request, start and end times of an image pull."""

    requested: int
    begun: int
    """Later than the request time if the node was pulling another image."""
    done: int


class ExecRecord(NamedTuple):
    """A command that a client has run in one start of a container."""

    pod: str
    """The Pod's UID."""
    container: str
    serial: int
    time: int
    command: tuple[str, ...]
    exit_code: int | None
    """None if it could not start."""
    written: tuple[str, ...] = ()
    output: str = ""
    """The end of what it printed, or why it could not start."""


class ClientRequest(NamedTuple):
    """A connection that a client's command has opened, or has tried to open, from the address `source`."""

    source: str
    url: str
    reply: NetworkReply

    @property
    def has_failed(self) -> bool:
        return self.reply.outcome != OPEN or (self.reply.code or 0) >= HTTPStatus.INTERNAL_SERVER_ERROR


class PostStart(NamedTuple):
    """A postStart hook that is still running."""

    until: int
    succeeds: bool


class ObservedFailure(NamedTuple):
    """How a container failed in the export of a real cluster."""

    code: str
    """The code of its reason."""
    facts: Mapping[str, Any]
    pod: Object
    """The exported Pod in which it was observed."""
    ending: ProcessExit | None = None
    """How its process ended, if it crashed."""


@dataclass(slots=True)
class ContainerRuntime:
    """The runtime state of a container."""

    place: str = CONTAINERS
    """The pod spec field that lists the container."""
    state: str = WAITING
    reason: str = CREATING
    message: str = ""
    why: Reason | None = None
    """Why it is not ready, or why it was restarted."""
    ended_why: Reason | None = None
    """Why its last run ended."""
    probe_failure: Reason | None = None
    """The latest result of a probe, unless that probe has succeeded since."""
    image: str = ""
    """The image with which it was last started."""
    image_digest: str = ""
    """The digest of that image if it was built here. A later build with the same name has another one."""
    started_at: int = 0
    # The container ID is derived from this count, which makes it deterministic.
    serial: int = 0
    """The number of starts. Timers from earlier starts are stale."""
    ready: bool = False
    started: bool = False
    termination: Termination | None = None
    last: Termination | None = None
    retry_at: int = 0
    """The earliest time for the next start attempt."""
    back_off: int = 0
    """The delay before the next restart, in ns."""
    back_off_since: int = 0
    back_off_image: str = ""
    """The image whose failed pulls and crashes the backoff counts."""
    pull_failures: int = 0
    pull_error: str = ""
    pull: Pull | None = None
    """The image pull in progress."""
    created_at: int | None = None
    """When the delay before its first start is over."""
    post_start: PostStart | None = None
    sigterm: tuple[int, int] | None = None
    """The start time of the last process that received SIGTERM, and the time of the signal."""
    stopping: bool = False
    """Whether the container is being stopped."""
    hook_until: int = 0
    """When its preStop hook is done."""
    kill_at: int | None = None
    """When it is killed because a probe failed or its definition changed."""
    probes: dict[str, ProbeRun] | None = None
    stopped_probes: tuple[tuple[str, ProbeRun], ...] = ()
    """The probes that were running when the container exited, whose requests are part of its log."""
    # Kept by reference: stored objects never change.
    pinned: Mapping[SourceKey, Object] | None = None
    """The versions at start time of the ConfigMaps and Secrets in its environment and its subPath mounts."""
    variables: Mapping[str, str] | None = None
    """The environment variables that the kubelet has given it, or None before its first start."""
    previous: ContainerRuntime | None = None
    """The state at the end of its previous run, from which the log of that run is computed."""
    found: dict[str, Files] | None = None
    """The contents of the container's volumes at start time, by disk."""
    written: dict[str, str | None] | None = None
    """The file changes that have already been flushed to disk."""
    flushed_at: int | None = None
    """The time of the last flush, or FOREVER if its process writes nothing after that."""
    start_order: int = 0
    """Higher than that of every container that was using one of its disks when it started."""
    updates: tuple[FileUpdate, ...] = ()
    """The recorded changes that others have made to its files since it started."""
    replaced_files: Mapping[str, str | None] | None = None
    """The content at start time of the files that the kubelet has updated since. None means that one was missing."""
    responses: tuple[ObservedResponse, ...] = ()
    """The network responses from the current and previous runs."""
    exec_requests: Mapping[str, int] | None = None
    """How often commands from `kubectl exec` have requested each URL, so that repeated requests are balanced."""
    ending: ProcessExit | None = None
    """The currently predicted exit of the process."""
    demands: tuple[Demand, ...] = ()
    """The predicted resource usage of the process."""
    traffic: Mapping[str, int] | None = None
    """Caches `Processes.repeated_requests`."""
    log_lines: tuple[tuple[int, str], ...] = ()
    """The most recent lines that exec commands, hooks and their requests have added to its log, with their times."""
    past_clients: tuple[tuple[Object, Object, PodRuntime, int], ...] = ()
    """The pod, container, frozen state and end time of each process that has sent requests to its server."""
    noted_for: Hashable = None
    """The circumstances for which the assumptions about it were last collected."""
    listens_after: int = 0
    """The nanoseconds from its start until its script starts a program that can open a port."""
    ports_in_use: frozenset[int] = frozenset()
    """The ports that other containers in its network namespace had opened when this one started."""
    data_version: str = ""
    """The server version that its data directory recorded when it started."""
    has_assumptions: bool = True
    """Whether its process may do something that is not simulated."""
    data_user: str = ""
    """The pod whose server was using this container's data directory when it started."""
    launch: Launch | Exit | None = None
    """What its application does, if it runs one."""
    changed_source: str = ""
    """The file because of which its program is not the application that the simulator knows."""
    work_item: str | None = None
    """What its application's worker is processing."""
    works_until: int = 0
    failure: ObservedFailure | None = None
    """How it fails, if an export shows that."""

    @property
    def has_received_sigterm(self) -> bool:
        """Whether its current process has received SIGTERM."""
        return self.sigterm is not None and self.sigterm[0] == self.started_at

    @property
    def restarts(self) -> int:
        """The restart count."""
        # The first start is not a restart.
        return max(self.serial - 1, 0)

    @property
    def reported_state(self) -> str:
        """The state in the pod's status, which the kubelet does not update while it waits for a postStart hook."""
        return WAITING if self.post_start is not None else self.state

    @property
    def latest_replies(self) -> dict[str, tuple[NetworkReply, ...]]:
        """The current responses of all backends, for each URL that the process has requested."""
        return {response.url: response.replies for response in self.responses}

    @property
    def unknown(self) -> Unknown | None:
        """Why the result of a request that the process has sent is unknown, or None."""
        return next((reply.unknown for response in self.responses for reply in response.replies if reply.unknown), None)

    def add_log_lines(self, time: int, lines: Iterable[str]) -> None:
        """Add lines to the log that do not follow from the main process."""
        self.log_lines = (*self.log_lines, *((time, line) for line in lines))[-_MAX_LOG_LINES:]

    def copy(self) -> ContainerRuntime:
        """Return an independent copy."""
        clone = ContainerRuntime(*_field_values(self))
        # Only this field is mutated in place.
        clone.probes = self.probes.copy() if self.probes is not None else None
        return clone


# A fork copies the state of every container, and `dataclasses.replace` is slow with this many fields.
_field_values = attrgetter(*(declared.name for declared in fields(ContainerRuntime)))


@dataclass(slots=True)
class PodRuntime:
    """The runtime state of a pod."""

    uid: str
    node: str
    started_at: int
    account_uid: str = ""
    """The UID of the pod's ServiceAccount at start time."""
    ip: str = ""
    rejection: tuple[str, str] | None = None
    """The reason and message, if the kubelet rejected the pod."""
    why: Reason | None = None
    """Why the pod as a whole does not start, or has to stop."""
    news: Reason | None = None
    """The reason for the next update of its status."""
    prepared: bool = False
    """Whether the sandbox and network are ready."""
    finished: bool = False
    """Whether all containers have stopped permanently."""
    eviction: tuple[str, str, str] | None = None
    """The phase, reason and message, if the kubelet is evicting the pod."""
    stop_by: int = 0
    """The deadline at which any remaining containers are killed."""
    active_until: int | None = None
    """The time at which activeDeadlineSeconds expires."""
    restarting: bool = False
    """Whether all containers are being restarted."""
    awaits_disk: bool = False
    """Whether the pod is waiting for a volume to be attached."""
    mounted: Mapping[str, Object] = field(default_factory=dict)
    """The PersistentVolumes at mount time, by claim name. A mount can outlive both objects."""
    mount_failures: int = 0
    """The number of failed mount attempts."""
    mount_at: int = 0
    """The earliest time for the next mount attempt."""
    containers: dict[str, ContainerRuntime] = field(default_factory=dict)
    image_volumes: dict[str, ContainerRuntime] = field(default_factory=dict)
    """The pull state of each image volume."""
    pinned: dict[SourceKey, Object] = field(default_factory=dict)
    """The old versions of ConfigMaps and Secrets whose updates have not yet reached the volumes."""
    exported: Object | None = None
    """The Pod as it was exported from a real cluster, until something changes it."""

    def copy(self) -> PodRuntime:
        """Return an independent copy."""
        containers = {name: container.copy() for name, container in self.containers.items()}
        volumes = {name: volume.copy() for name, volume in self.image_volumes.items()}
        return replace(self, containers=containers, image_volumes=volumes, pinned=self.pinned.copy())


Target = tuple[Object, Object, PodRuntime, ContainerRuntime]
"""A pod and one of its containers, with the state of both."""


@lru_cache(maxsize=1024)
def container_id(uid: str, name: str, serial: int) -> str:
    """Return the container ID for a pod UID, container name and start count."""
    return f"containerd://{sha256(f'{uid}/{name}/{serial}'.encode()).hexdigest()}"


def all_containers(pod: Object) -> list[Object]:
    """Return the init, regular and ephemeral containers of *pod*."""
    spec = pod["spec"]
    inits, ephemeral = spec.get("initContainers"), spec.get("ephemeralContainers")
    # Avoid copying in the common case.
    if not inits and not ephemeral:
        return spec["containers"]
    return [*(inits or ()), *spec["containers"], *(ephemeral or ())]


def find_container(pod: Object, name: str) -> Object:
    """Return the container of *pod* that has this name."""
    return next(container for container in all_containers(pod) if container["name"] == name)

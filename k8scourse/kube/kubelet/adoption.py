"""Gives the Pods of an export the runtime state that their status describes.

An adopted Pod rests: the kubelet leaves its status alone until something changes the Pod. From then on, it is like any
other Pod.
"""

from collections.abc import Iterator, Mapping

from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal, is_terminating, pod_condition
from k8scourse.kube.kubelet.dependencies import KUBELET, Dependencies
from k8scourse.kube.kubelet.environment import missing_source
from k8scourse.kube.kubelet.mounting import bound_volumes, find_mount_failure, volumes_in_use
from k8scourse.kube.kubelet.observations import (
    Observation,
    Observations,
    SourceData,
    data_read_by,
    failure_in,
    workload_of,
)
from k8scourse.kube.kubelet.reasons import open_reasons
from k8scourse.kube.kubelet.runtime import (
    CONTAINERS,
    CREATING,
    EPHEMERAL_CONTAINERS,
    INIT_CONTAINERS,
    INITIALIZING,
    RUNNING,
    TERMINATED,
    WAITING,
    ContainerRuntime,
    PodRuntime,
    Termination,
    all_containers,
)
from k8scourse.kube.kubelet.status import STATUS_FIELDS
from k8scourse.kube.machinery.objects import Object, ObjectKey, controller_of, key_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.storage.attachment import Attachment, attachments_of
from k8scourse.simulation.journal import Reason


def adopt_pods(tools: Dependencies, runtimes: dict[ObjectKey, PodRuntime], templates: Mapping[str, Object]) -> None:
    """Add the runtime state of every stored Pod that a kubelet has reported, and record what was observed.

    Args:
        tools: The kubelet's dependencies, which receive the observations.
        runtimes: The kubelet's state of all Pods, which is extended.
        templates: The spec of the template from which each Pod was made, by the Pod's UID, as far as it is known.
    """
    informers = tools.informers
    pods = [pod for pod in informers.list("pods") if pod["spec"].get("nodeName") and _was_reported(pod)]
    states = {key_of(pod): _runtime_of(pod, tools) for pod in pods}
    runtimes.update((key_of(pod), states[key_of(pod)]) for pod in pods if not is_terminal(pod))
    attached = _attached_disks(pods, states, informers)
    warnings = _latest_warnings(informers)
    observations: list[Observation] = []
    data: SourceData = {}
    for pod in pods:
        runtime, uid = states[key_of(pod)], pod["metadata"]["uid"]
        if not is_terminal(pod) and _has_known_obstacle(pod, runtime, tools, attached):
            continue
        observed = list(_observe(pod, runtime, warnings.get(uid, ""), tools.now))
        if is_terminal(pod):
            tools.engine.set_open(KUBELET, subject_of(pod), _why_it_failed(pod, runtime))
        elif not is_terminating(pod) or parse_time(pod["metadata"]["deletionTimestamp"]) < tools.now:
            runtime.exported = pod
        if _speaks_for_replacements(pod, informers):
            specs = (pod["spec"], templates[uid]) if uid in templates else (pod["spec"],)
            place = pod["metadata"]["namespace"], workload_of(pod)
            observations += [Observation(*place, name, specs, runtime.containers[name].failure) for name in observed]
            for container in all_containers(pod):
                if runtime.containers[container["name"]].failure is not None:
                    data |= data_read_by(pod, container, informers)
    tools.observations = Observations(observations, data)


def is_resting(pod: Object, runtime: PodRuntime) -> bool:
    """Return whether an adopted Pod is still as it was exported, apart from its labels and the like."""
    exported = runtime.exported
    if exported is None or runtime.eviction is not None:
        return False
    is_deleted_alike = pod["metadata"].get("deletionTimestamp") == exported["metadata"].get("deletionTimestamp")
    return is_deleted_alike and (pod["spec"], pod["status"]) == (exported["spec"], exported["status"])


def resting_reasons(tools: Dependencies, pod: Object, runtime: PodRuntime) -> list[Reason]:
    """Return why a resting Pod is as it is."""
    if is_terminating(pod):
        return [reason_for(pod, Code.OBSERVED_TERMINATING, deadline=pod["metadata"]["deletionTimestamp"], error=None)]
    reasons = open_reasons(tools, pod, runtime)
    if reasons or is_pod_ready(pod):
        return reasons
    # Its containers are ready, but a readiness gate or the node controller has the last word.
    error = (pod_condition(pod, "Ready") or {}).get("message", "")
    name = pod["metadata"]["name"]
    return [reason_for(pod, Code.OBSERVED_UNREADY, container="", original=name, is_inherited=False, error=error)]


def _was_reported(pod: Object) -> bool:
    status = pod["status"]
    return status["phase"] != "Pending" or any(status.get(field) for _, field in STATUS_FIELDS)


def _has_started(runtime: PodRuntime) -> bool:
    return any(state.serial for state in runtime.containers.values())


def _runtime_of(pod: Object, tools: Dependencies) -> PodRuntime:
    spec, status, informers = pod["spec"], pod["status"], tools.informers
    started_at = parse_time(status.get("startTime") or pod["metadata"]["creationTimestamp"])
    account = informers.get("serviceaccounts", spec.get("serviceAccountName", ""), pod["metadata"]["namespace"])
    account_uid = account["metadata"]["uid"] if account is not None else ""
    runtime = PodRuntime(pod["metadata"]["uid"], spec["nodeName"], started_at, account_uid, status.get("podIP", ""))
    runtime.prepared = True
    for place, field in STATUS_FIELDS:
        reported = {entry["name"]: entry for entry in status.get(field) or ()}
        for container in spec.get(place) or ():
            entry = reported.get(container["name"]) or _implied_status(pod, place)
            runtime.containers[container["name"]] = _state_of(container, place, entry, started_at)
    if _has_started(runtime):
        runtime.mounted = bound_volumes(pod, volumes_in_use(pod), informers)
    return runtime


def _implied_status(pod: Object, place: str) -> Object:
    """Return the status of a container that has none, as the phase of its Pod implies it."""
    if pod["status"]["phase"] != "Running" or place == EPHEMERAL_CONTAINERS:
        return {}
    if place == INIT_CONTAINERS:
        return {"state": {"terminated": {"exitCode": 0, "reason": "Completed"}}}
    return {"state": {"running": {}}, "ready": is_pod_ready(pod)}


def _state_of(container: Object, place: str, entry: Object, pod_start: int) -> ContainerRuntime:
    current, previous = entry.get("state") or {}, entry.get("lastState") or {}
    state = ContainerRuntime(place=place, image=container["image"], back_off_image=container["image"])
    state.last = _termination(previous.get("terminated"), pod_start)
    state.termination = _termination(current.get("terminated"), pod_start)
    if current.get("running") is not None:
        state.state, state.reason = RUNNING, ""
        started_at = current["running"].get("startedAt")
        state.started_at = parse_time(started_at) if started_at else pod_start
        state.ready = bool(entry.get("ready"))
        state.started = entry.get("started") is not False
    elif state.termination is not None:
        state.state, state.reason = TERMINATED, ""
    else:
        waiting = current.get("waiting") or {}
        state.reason, state.message = waiting.get("reason", CREATING), waiting.get("message", "")
    if state.state != WAITING or state.last is not None:
        state.serial = max(entry.get("restartCount", 0), 0) + 1
    return state


def _termination(ended: Object | None, pod_start: int) -> Termination | None:
    if ended is None:
        return None
    start, end = (parse_time(ended[name]) if ended.get(name) else pod_start for name in ("startedAt", "finishedAt"))
    reason, message = ended.get("reason", ""), ended.get("message", "")
    return Termination(ended["exitCode"], reason, message, start, end, ended.get("containerID", "unknown"))


def _exclusive_disks(pod: Object, informers: Informers) -> list[Attachment]:
    return [disk for disk in attachments_of(pod, informers, pod["spec"].get("volumes") or ()) if disk.is_exclusive]


def _attached_disks(
    pods: list[Object], states: Mapping[ObjectKey, PodRuntime], informers: Informers
) -> dict[tuple[str, str], str]:
    """Return the node of each disk that a started Pod uses, and that only one node can attach."""
    started = [pod for pod in pods if not is_terminal(pod) and _has_started(states[key_of(pod)])]
    return {disk.disk: disk.node for pod in started for disk in _exclusive_disks(pod, informers)}


def _has_known_obstacle(
    pod: Object, runtime: PodRuntime, tools: Dependencies, attached: Mapping[tuple[str, str], str]
) -> bool:
    """Return whether the copy itself shows why a Pod waits. It then starts as soon as that is repaired."""
    informers = tools.informers
    if not _has_started(runtime):
        if any(attached.get(disk.disk, disk.node) != disk.node for disk in _exclusive_disks(pod, informers)):
            return True
        if find_mount_failure(pod, volumes_in_use(pod), informers, tools.processes.pods):
            return True
    return any(
        runtime.containers[container["name"]].reason == "CreateContainerConfigError"
        and missing_source(container, pod["metadata"]["namespace"], informers, ContainerRuntime())
        for container in all_containers(pod)
    )


def _observe(pod: Object, runtime: PodRuntime, warning: str, now: int) -> Iterator[str]:
    """Record the failures of a Pod's containers, and yield the names of those whose behavior the export shows."""
    has_started = _has_started(runtime)
    for number, container in enumerate(all_containers(pod)):
        state = runtime.containers[container["name"]]
        # A Pod without a sandbox or a volume says only that it is initializing.
        is_first_in_line = number == 0 and not has_started
        if state.place == EPHEMERAL_CONTAINERS or (state.reason == INITIALIZING and not is_first_in_line):
            continue
        if state.place == CONTAINERS and state.reason == CREATING and not is_first_in_line:
            continue
        state.failure = failure_in(pod, container, state, warning, now)
        yield container["name"]


def _speaks_for_replacements(pod: Object, informers: Informers) -> bool:
    """Return False for a Pod whose containers were stopped from outside, or whose status is out of date."""
    if is_terminal(pod):
        is_job = (controller_of(pod) or {}).get("kind") == "Job"
        return is_job and not pod["status"].get("reason") and pod_condition(pod, "DisruptionTarget") is None
    node = informers.get("nodes", pod["spec"]["nodeName"]) or {"status": {}}
    is_node_ready = (pod_condition(node, "Ready") or {}).get("status") == "True"
    return is_node_ready and not is_terminating(pod)


def _why_it_failed(pod: Object, runtime: PodRuntime) -> list[Reason]:
    status = pod["status"]
    if status["phase"] != "Failed":
        return []
    codes = [state.termination.exit_code for state in runtime.containers.values() if state.termination]
    exit_code = next(filter(None, codes), None)
    facts = {"status": status.get("reason"), "error": status.get("message"), "exit_code": exit_code}
    return [reason_for(pod, Code.OBSERVED_FAILURE, **facts)]


def _latest_warnings(informers: Informers) -> dict[str, str]:
    """Return the message of the latest Warning Event about each object, by UID, apart from those of the scheduler."""
    events = sorted(informers.list("events"), key=lambda event: event.get("lastTimestamp") or "")
    return {
        event["involvedObject"].get("uid", ""): event.get("message", "")
        for event in events
        if event.get("type") == "Warning" and event.get("reason") != "FailedScheduling"
    }

"""The kubelet's reasons that take more than a line to put together. The branches that decide call these functions."""

import re
import shlex
from collections.abc import Iterator
from typing import Any

from k8scourse.kube.component_helpers.container_restart import container_should_restart
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.environment import missing_source
from k8scourse.kube.kubelet.error_hints import error_hints
from k8scourse.kube.kubelet.failing_requests import failing_request
from k8scourse.kube.kubelet.restarts import BACK_OFF_RESET
from k8scourse.kube.kubelet.runtime import (
    EPHEMERAL_CONTAINERS,
    INIT_CONTAINERS,
    RUNNING,
    ContainerRuntime,
    ObservedFailure,
    PodRuntime,
    Target,
    all_containers,
)
from k8scourse.kube.kubelet.sources import sub_path_mounts
from k8scourse.kube.kubelet.usage import OOM_KILLED, limit_of
from k8scourse.kube.kubelet.written_files import pod_disk_prefix, writable_layer
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.machine import FOREVER
from k8scourse.simulation.journal import Reason

_MAX_LINE_LENGTH = 160
_BEFORE_CREATION = (
    Code.MOUNT_FAILED,
    Code.IMAGE_UNKNOWN,
    Code.IMAGE_TAG_UNKNOWN,
    Code.IMAGE_PRIVATE,
    Code.IMAGE_NAME_INVALID,
    Code.IMAGE_NEVER_PULLED,
)
_RUNC_PREFIX = re.compile(r"^(.*\W)?(exec|container init): ")


def open_reasons(tools: Dependencies, pod: Object, runtime: PodRuntime) -> list[Reason]:
    """Collect the reasons that the kubelet's branches have left in the state of a pod."""
    if "deletionTimestamp" in pod["metadata"]:
        seconds = pod["metadata"].get("deletionGracePeriodSeconds", 0)
        return [] if runtime.finished else [reason_for(pod, Code.POD_STOPPING, seconds=seconds)]
    if runtime.why is not None or runtime.eviction is not None:
        return [runtime.why, *_hidden_obstacles(tools, pod, [runtime.why])] if runtime.why else []
    reasons = []
    for container in all_containers(pod):
        state = runtime.containers.get(container["name"])
        if state is None or state.place == EPHEMERAL_CONTAINERS:
            continue
        if state.failure is not None:
            reasons.append(_observed_reason(pod, container, state.failure))
            continue
        if state.state == RUNNING and not state.stopping:
            reasons += _of_running(tools, (pod, container, runtime, state))
        if state.why is not None:
            reasons.append(state.why)
    return [*reasons, *_hidden_obstacles(tools, pod, reasons)]


def _observed_reason(pod: Object, container: Object, failure: ObservedFailure) -> Reason:
    original = failure.pod["metadata"]
    source = {"original": original["name"], "is_inherited": original["uid"] != pod["metadata"]["uid"]}
    return reason_for(pod, failure.code, container=container["name"], **source, **failure.facts)


def _hidden_obstacles(tools: Dependencies, pod: Object, reasons: list[Reason]) -> Iterator[Reason]:
    """Yield the missing settings of a pod that fails before its containers are created. No Event reports them yet."""
    is_stuck = any(reason.code in _BEFORE_CREATION for reason in reasons)
    reported = [reason.facts["container"] for reason in reasons if reason.code == Code.CONTAINER_NOT_CREATED]
    for container in all_containers(pod) if is_stuck else ():
        error = missing_source(container, pod["metadata"]["namespace"], tools.informers, ContainerRuntime())
        if error and container["name"] not in reported:
            yield reason_for(pod, Code.SETTINGS_MISSING, container=container["name"], error=error)


def _of_running(tools: Dependencies, target: Target) -> Iterator[Reason]:
    pod, container, runtime, state = target
    name = container["name"]
    is_init = state.place == INIT_CONTAINERS and not is_sidecar(container)
    request = failing_request(tools, target, must_matter=is_init)
    if state.post_start is not None:
        yield reason_for(pod, Code.POST_START_RUNNING, container=name)
    elif is_init:
        is_endless = state.ending is None and not state.responses and tools.processes.servers.ports(container)
        yield reason_for(pod, Code.INIT_IS_SERVER if is_endless else Code.INIT_RUNNING, request, container=name)
        return
    elif state.probe_failure is not None:
        yield state.probe_failure
    elif not state.ready and state.probes:
        probe = "readinessProbe" if state.started else "startupProbe"
        yield reason_for(pod, Code.PROBE_PENDING, container=name, probe=probe)
    elif len(runtime.containers) > 1 and not is_sidecar(container) and (done := _completed_container(pod, runtime)):
        yield reason_for(pod, Code.CONTAINER_OUTLIVES_TASK, container=name, done=done)
    if request is not None:
        yield request
    for (resource, source_name), source in (state.pinned or {}).items():
        current = tools.informers.get(resource, source_name, pod["metadata"]["namespace"])
        if source and current is not None and _used_data(container, current) != _used_data(container, source):
            path = sub_path_mounts(pod, container).get((resource, source_name), "")
            yield reason_for(
                pod, Code.SETTINGS_OUTDATED, container=name, source_kind=current["kind"], source=source_name, path=path
            )


def _used_data(container: Object, source: Object) -> Object:
    """Return the values of a ConfigMap or Secret that single variables use, or else all of them."""
    field = "configMapKeyRef" if source["kind"] == "ConfigMap" else "secretKeyRef"
    references = [variable.get("valueFrom", {}).get(field, {}) for variable in container.get("env") or ()]
    keys = [reference["key"] for reference in references if reference.get("name") == source["metadata"]["name"]]
    data = source.get("data") or {}
    return {key: data.get(key) for key in keys} if keys else data


def _completed_container(pod: Object, runtime: PodRuntime) -> str:
    for container in pod["spec"]["containers"]:
        ended = runtime.containers[container["name"]].termination
        if ended is not None and not ended.exit_code and not container_should_restart(container, pod["spec"], 0):
            return container["name"]
    return ""


def exit_reason(tools: Dependencies, target: Target, ending: ProcessExit) -> Reason | None:
    """Return why a container is not running after its process has ended by itself, or None if its work is done."""
    pod, container, _, state = target
    name = container["name"]
    if state.failure is not None:
        return _observed_reason(pod, container, state.failure)
    if ending.reason == OOM_KILLED:
        limit = limit_of(pod, container, "memory")
        fraction = str(limit) if str(limit).endswith("m") else ""
        defaults = pod["metadata"].get("annotations", {}).get("kubernetes.io/limit-ranger", "")
        facts: dict[str, Any] = {
            "limit": str(limit),
            "fraction": fraction,
            "is_default": f"memory limit for container {name}" in defaults,
        }
        return reason_for(pod, Code.OUT_OF_MEMORY, container=name, **facts)
    is_init = state.place == INIT_CONTAINERS and not is_sidecar(container)
    if not ending.code and (is_init or not container_should_restart(container, pod["spec"], 0)):
        return None
    log = "".join(text for _, text in tools.processes.log(*target, state.started_at, tools.now))
    lines = [line.strip() for line in log.splitlines() if line.strip()]
    line = next((line for line in lines if re.search("error|^fatal", line.lower())), lines[-1] if lines else "")
    # PostgreSQL, for example, gives the cause of an error on the next line.
    following = lines[lines.index(line) + 1 :][:1] if line else []
    quoted = [line, *(detail for detail in following if "detail:" in detail.lower())]
    log = " ".join(part[:_MAX_LINE_LENGTH] for part in quoted)
    facts = {"container": name, "log": log, "obstacle": tools.processes.startup_cause(*target)}
    if not ending.code:
        return reason_for(pod, Code.CONTAINER_FINISHED, **facts)
    request = failing_request(tools, target, must_matter=True)
    hints = error_hints(tools.processes, target, f"code {ending.code}: {line}")
    return reason_for(pod, Code.CONTAINER_FAILED, request, exit_code=ending.code, hints=hints, **facts)


def probe_reason(tools: Dependencies, target: Target, probe: str, output: str, cause: Reason | None) -> Reason:
    """Return the reason for a probe that has failed with *output*. *probe* is the name of its field."""
    pod, container, _, state = target
    earlier = state.probe_failure
    starts_later = tools.now - state.started_at < state.listens_after < FOREVER
    if earlier is not None and earlier.code == Code.PROBE_TOO_EARLY and not starts_later:
        earlier = None  # The program has started, so the same error has another cause now.
    error = start_error_text(output.strip().removesuffix(": unknown"))
    if earlier is not None and (earlier.facts["probe"], earlier.facts["error"]) == (probe, error) and not cause:
        return earlier
    hints = error_hints(tools.processes, target, output)
    # A hint names a mistake, such as the wrong port, that waiting does not repair.
    code = Code.PROBE_TOO_EARLY if starts_later and not hints else Code.PROBE_FAILED
    facts = {"container": container["name"], "probe": probe, "error": error, "hints": hints}
    return reason_for(pod, code, cause, **facts)


def hook_facts(tools: Dependencies, target: Target, hook: Object) -> dict[str, Any]:
    """Return what a lifecycle hook that has failed does, and why its program could not be started, if so."""
    command = (hook.get("exec") or {}).get("command") or []
    error = tools.processes.missing_program(*target, command) or ""
    path = (hook.get("httpGet") or {}).get("path", "")
    return {
        "command": shlex.join(command),
        "start_error": start_error_text(error.removesuffix(": unknown")),
        "path": path,
    }


def start_error_text(error: str) -> str:
    """Return the part of runc's message that names the cause."""
    return _RUNC_PREFIX.sub("", error)


def restart_reason(tools: Dependencies, pod: Object, container: Object, state: ContainerRuntime) -> Reason | None:
    """Return why a container is about to start again, or None if this is its first start."""
    ended = state.termination
    if ended is None:
        return None
    facts = {"container": container["name"], "lost": _files_on(tools, writable_layer(pod, container, state).disk)}
    if state.image != container["image"]:
        return reason_for(pod, Code.RESTARTED_WITH_IMAGE, until=tools.now, image=container["image"], **facts)
    # A container that outlives its previous run has recovered.
    duration = ended.finished_at - (ended.started_at or ended.finished_at)
    until = tools.now + (duration if duration < BACK_OFF_RESET else 0)
    policy = container.get("restartPolicy") or pod["spec"]["restartPolicy"]
    code = Code.RESTART_LOOP if state.restarts and duration < BACK_OFF_RESET else Code.RESTARTED
    return reason_for(pod, code, state.ended_why, until=until, policy=policy, restarts=state.serial, **facts)


def removal_reason(tools: Dependencies, pod: Object, runtime: PodRuntime) -> Reason:
    """Return the reason for removing a pod that has stopped, with the files that go with it."""
    lost = []
    for container in pod["spec"]["containers"]:
        if (state := runtime.containers[container["name"]]).serial:
            lost += _files_on(tools, writable_layer(pod, container, state).disk)
    emptied = []
    for volume in pod["spec"].get("volumes") or ():
        if "emptyDir" in volume and _files_on(tools, f"{pod_disk_prefix(runtime.uid)}{volume['name']}"):
            emptied.append(volume["name"])
    endings = (state.ended_why for state in runtime.containers.values() if state.ended_why)
    killed = [reason for reason in endings if reason.code == Code.GRACE_PERIOD_OVER]
    return reason_for(pod, Code.POD_STOPPED, *killed[:1], lost=lost, emptied=emptied)


def _files_on(tools: Dependencies, disk: str) -> list[str]:
    return [
        f"/{path}"
        for path, text in sorted(tools.processes.disks.read(disk).items())
        if text is not None and path[-1:] not in "/"
    ]

"""The status that a kubelet reports for a pod: phase, conditions and container statuses.

Sources: pkg/kubelet/kubelet_pods.go getPhase, pkg/kubelet/status/generate.go
"""

from collections.abc import Iterable
from operator import itemgetter

from k8scourse.kube.component_helpers.container_restart import container_should_restart
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.container_status import container_status
from k8scourse.kube.kubelet.dependencies import Dependencies
from k8scourse.kube.kubelet.runtime import (
    RESTARTING,
    RUNNING,
    TERMINATED,
    WAITING,
    ContainerRuntime,
    PodRuntime,
    Termination,
)
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time

# The order is visible in `kubectl get -o yaml`.
ORDER = ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")
"""The order of the kubelet's conditions. Other conditions follow them."""


TERMINAL_PHASES = ("Succeeded", "Failed")
STATUS_FIELDS = (
    ("initContainers", "initContainerStatuses"),
    ("containers", "containerStatuses"),
    ("ephemeralContainers", "ephemeralContainerStatuses"),
)


def pod_status(pod: Object, runtime: PodRuntime, host_ip: str, tools: Dependencies) -> Object:
    """Return the status that the kubelet reports for *pod*."""
    now = tools.now
    before = pod.get("status") or {}
    # A rejected pod has no container statuses.
    if runtime.rejection is not None:
        return _rejected(pod, before, runtime, now)
    spec = pod["spec"]
    phase = pod_phase(spec, runtime)
    status: Object = {
        # Preserve the fields set by other components.
        **{name: before[name] for name in ("nominatedNodeName", "resize") if name in before},
        "phase": before.get("phase", phase) if _awaits_sidecars(phase, runtime) else phase,
        "conditions": _conditions(pod, runtime, phase, now),
        # A manually created Node may have no address.
        **({"hostIP": host_ip, "hostIPs": [{"ip": host_ip}]} if host_ip else {}),
        "startTime": format_time(runtime.started_at),
        "qosClass": before.get("qosClass", "BestEffort"),
    }
    if pod["metadata"].get("generation"):
        status["observedGeneration"] = pod["metadata"]["generation"]
    if runtime.ip:
        status["podIP"] = runtime.ip
        status["podIPs"] = [{"ip": runtime.ip}]
    if runtime.eviction is not None:
        _, reason, message = runtime.eviction
        status |= {name: text for name, text in (("reason", reason), ("message", message)) if text}
    for place, field in STATUS_FIELDS:
        if spec.get(place):
            status[field] = [
                container_status(pod, container, runtime.containers[container["name"]], tools)
                for container in spec[place]
                # A newly added ephemeral container may not have runtime state yet.
                if container["name"] in runtime.containers
            ]
    # Only the init containers keep their order (convertToAPIContainerStatuses).
    for field in ("containerStatuses", "ephemeralContainerStatuses"):
        status.get(field, []).sort(key=itemgetter("name"))
    return status


def _awaits_sidecars(phase: str, runtime: PodRuntime) -> bool:
    """Return whether a terminal phase is withheld until the last container has stopped (mergePodStatus)."""
    is_running = any(state.state == RUNNING for state in runtime.containers.values())
    return phase in TERMINAL_PHASES and runtime.eviction is None and is_running


def _rejected(pod: Object, before: Object, runtime: PodRuntime, now: int) -> Object:
    reason, message = runtime.rejection or ("", "")
    status: Object = {
        "phase": "Failed",
        "reason": reason,
        "message": messages.REJECTED.format(message=message),
        "startTime": format_time(runtime.started_at),
        "qosClass": before.get("qosClass", "BestEffort"),
    }
    # Preserve the scheduler's conditions.
    if before.get("conditions"):
        status["conditions"] = before["conditions"]
    if pod["metadata"].get("generation"):
        status["observedGeneration"] = pod["metadata"]["generation"]
    return status


def pod_phase(spec: Object, runtime: PodRuntime) -> str:
    """Compute the pod's phase from its container states (getPhase)."""
    # An eviction overrides the container states.
    if runtime.eviction is not None:
        return runtime.eviction[0]
    # Once a regular container is running, sidecars no longer keep the pod Pending.
    started = any(runtime.containers[container["name"]].state == RUNNING for container in spec["containers"])
    pending = False
    for container in spec.get("initContainers") or ():
        state = runtime.containers[container["name"]]
        if is_sidecar(container):
            waits = state.state == WAITING and state.last is None
            # A sidecar must start but need not finish.
            pending = pending or (not started and (waits or (state.state == RUNNING and not state.started)))
            continue
        ended = _last_termination(state)
        # The pod fails if an init container fails and cannot be restarted.
        if ended and ended.exit_code and not _restartable(container, spec, state):
            return "Failed"
        pending = pending or state.state == RUNNING or ended is None
        # The pod stays Pending while a failed init container is retried.
        if ended and ended.exit_code:
            pending = True
    waiting = running = stopped = restarting = succeeded = 0
    for container in spec["containers"]:
        state = runtime.containers[container["name"]]
        ended = _last_termination(state)
        if state.reported_state == RUNNING or (state.state == RUNNING and state.restarts):
            running += 1
        elif ended is None:
            waiting += 1
        else:
            stopped += 1
            # A pod stays Running while a crashed container waits to restart.
            restarting += _restartable(container, spec, state)
            succeeded += state.state == TERMINATED and ended.exit_code == 0
    if runtime.finished:
        # All containers have stopped permanently, so their exit codes determine the phase.
        return "Succeeded" if stopped == succeeded and not waiting and not pending else "Failed"
    if pending or waiting:
        return "Pending"
    if running or restarting:
        return "Running"
    return "Succeeded" if stopped == succeeded else "Failed"


def _last_termination(state: ContainerRuntime) -> Termination | None:
    """Return the container's latest termination, or None if it is running or never ran."""
    # A container in CrashLoopBackOff is waiting but has a previous termination.
    if state.state == TERMINATED:
        return state.termination
    return state.last if state.state == WAITING else None


def _restartable(container: Object, spec: Object, state: ContainerRuntime) -> bool:
    ended = _last_termination(state)
    if ended is None or ended.reason == RESTARTING:
        return True
    return container_should_restart(container, spec, ended.exit_code)


def _conditions(pod: Object, runtime: PodRuntime, phase: str, now: int) -> list[Object]:
    spec, generation = pod["spec"], pod["metadata"].get("generation")
    inits = spec.get("initContainers") or ()
    # Sidecars count for readiness, other init containers do not.
    gated = [container["name"] for container in (*filter(is_sidecar, inits), *spec["containers"])]
    unready = [name for name in gated if not runtime.containers[name].ready]
    incomplete = [container["name"] for container in inits if not _initialized(container, runtime)]
    started = any(runtime.containers[container["name"]].serial for container in spec["containers"])
    # A finished pod is never ready, so Services stop routing to it.
    if phase in TERMINAL_PHASES:
        ready = ("False", "PodCompleted" if phase == "Succeeded" else "PodFailed", "")
    elif unready:
        ready = ("False", "ContainersNotReady", f"containers with unready status: {_names(unready)}")
    else:
        ready = ("True", "", "")
    if phase == "Succeeded":
        initialized = ("True", "PodCompleted", "")
    # Once a regular container has started, the pod stays initialized.
    elif incomplete and not started:
        initialized = ("False", "ContainersNotInitialized", f"containers with incomplete status: {_names(incomplete)}")
    else:
        initialized = ("True", "", "")
    desired = {
        "PodReadyToStartContainers": ("True" if runtime.prepared and not runtime.finished else "False", "", ""),
        "Initialized": initialized,
        # Unlike ContainersReady, Ready also requires the readiness gates.
        "Ready": _apply_readiness_gates(pod, ready),
        "ContainersReady": ready,
        "PodScheduled": ("True", "", ""),
    }
    present = {condition["type"]: condition for condition in (pod.get("status") or {}).get("conditions") or ()}
    return [
        *(_condition(pod, kind, desired[kind], present.get(kind), generation, now) for kind in ORDER),
        # Preserve the conditions set by other components.
        *(condition for kind, condition in present.items() if kind not in desired),
    ]


def _names(names: Iterable[str]) -> str:
    return f"[{' '.join(names)}]"


def _initialized(container: Object, runtime: PodRuntime) -> bool:
    state = runtime.containers[container["name"]]
    if is_sidecar(container):
        # A sidecar counts as initialized once it has started.
        return state.started
    return state.state == TERMINATED and state.termination is not None and state.termination.exit_code == 0


def _apply_readiness_gates(pod: Object, ready: tuple[str, str, str]) -> tuple[str, str, str]:
    """Apply the pod's readiness gates to the Ready condition."""
    errors: list[str] = []
    # Gates are checked only if all containers are ready.
    if ready[0] == "True":
        present = {condition["type"]: condition for condition in (pod.get("status") or {}).get("conditions") or ()}
        for gate in pod["spec"].get("readinessGates") or ():
            kind = gate["conditionType"]
            if kind not in present:
                errors.append(f'corresponding condition of pod readiness gate "{kind}" does not exist.')
            elif present[kind]["status"] != "True":
                errors.append(f'the status of pod readiness gate "{kind}" is not "True", but {present[kind]["status"]}')
    return ("False", "ReadinessGatesNotReady", ", ".join(errors)) if errors else ready


def _condition(
    pod: Object, kind: str, desired: tuple[str, str, str], present: Object | None, generation: int | None, now: int
) -> Object:
    if (
        present is not None
        and (present["status"], present.get("reason", ""), present.get("message", "")) == desired
        and present.get("observedGeneration") == generation
    ):
        # Reuse the unchanged condition.
        return present
    condition: Object = {"type": kind, "status": desired[0], "lastProbeTime": None}
    if generation:
        condition["observedGeneration"] = generation
    if desired[1]:
        condition["reason"] = desired[1]
    if desired[2]:
        condition["message"] = desired[2]
    # lastTransitionTime changes only with the status.
    same = present is not None and present["status"] == desired[0]
    condition["lastTransitionTime"] = present["lastTransitionTime"] if same and present else format_time(now)
    return condition

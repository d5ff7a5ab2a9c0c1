"""Diagnoses containers that are not ready from their exit code, logs, image and waiting reason."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8scourse.analysis.explain.evictions import upcoming_evictions
from k8scourse.analysis.explain.problem import format_count
from k8scourse.analysis.manifests.lineage import reference
from k8scourse.analysis.storage.pods import describe_attach_conflict
from k8scourse.kube.component_helpers.container_restart import container_should_restart
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.images.listening import loopback_cause
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.notes import is_component
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.usage import OOM_KILLED, limit_of
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


_MAX_LINE_LENGTH = 160
_RUNC_PREFIX = re.compile(r"^.*(exec|container init): ")
"""The part of a runc error message that precedes the cause."""
_BACKOFF_RESET = 600 * 10**9
"""The running time in nanoseconds after which the kubelet resets a container's restart backoff."""
_PULL_ERROR_REASONS = ("ErrImagePull", "ImagePullBackOff")


def first_container_problem(cluster: BaseCluster, pod: Object) -> str:
    """Return a clause that explains the first container blocking *pod*, or "" if there is none."""
    return next(_container_problems(cluster, pod), "")


def is_backing_off(pod: Object, container: Object) -> bool:
    """Return whether the container with the status *container* waits for a restart. It may still show its exit."""
    state = container.get("state") or {}
    if "terminated" not in state or not container["restartCount"] or is_terminal(pod):
        return (state.get("waiting") or {}).get("reason") == "CrashLoopBackOff"
    spec = next(one for one in all_containers(pod) if one["name"] == container["name"])
    code = state["terminated"]["exitCode"]
    is_done = not code and spec in pod["spec"].get("initContainers", ()) and not is_sidecar(spec)
    return not is_done and container_should_restart(spec, pod["spec"], code)


def restart_loop(cluster: BaseCluster, pod: Object) -> str:
    """Return a clause about a container that is running only between restarts, or "" if there is none."""
    for container in (pod.get("status") or {}).get("containerStatuses") or ():
        running = (container.get("state") or {}).get("running")
        last = (container.get("lastState") or {}).get("terminated") or {}
        if not (running and last.get("startedAt") and container["restartCount"] > 1):
            continue
        previous_run = parse_time(last["finishedAt"]) - parse_time(last["startedAt"])
        # A container that has outlived its previous run may have recovered.
        if cluster.now - parse_time(running["startedAt"]) < previous_run < _BACKOFF_RESET:
            probe = newest_warning(cluster, pod, "Unhealthy")
            cause = f"it last exited with code {last['exitCode']} ({last.get('reason')})"
            if probe.startswith("Liveness"):
                cause = f"{probe[:1].lower()}{probe[1:]}"
            return f"container {container['name']} has restarted {container['restartCount']} times: {cause}"
    return ""


def _last_exit(container: Object) -> Object | None:
    """Return the latest termination in the container status *container*, or None."""
    return (container.get("state") or {}).get("terminated") or (container.get("lastState") or {}).get("terminated")


def restart_notes(pod: Object) -> Iterator[str]:
    """Yield a note for each container that has restarted, with how it last ended."""
    status = pod.get("status") or {}
    for container in (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())):
        last = _last_exit(container)
        if last and container["restartCount"]:
            yield (
                f"container {container['name']} has had {format_count(container['restartCount'], 'restart')}; it last "
                f"exited with code {last['exitCode']} ({last.get('reason')}) at {last['finishedAt']}"
            )


def _container_problems(cluster: BaseCluster, pod: Object) -> Iterator[str]:
    status = pod.get("status") or {}
    if status.get("phase") == "Pending" and not status.get("containerStatuses"):
        for one in cluster.view.journal.about(reference(pod), component="kubelet")[-1:]:
            if one.verdict == "RejectionPostponed":
                yield f"the kubelet rejects it ({one.rule.strip()}); a real cluster keeps creating Failed pods"
    sidecars = {one["name"] for one in pod["spec"].get("initContainers") or () if is_sidecar(one)}
    for container in status.get("initContainerStatuses") or ():
        ended = (container.get("state") or {}).get("terminated")
        if ended and ended.get("exitCode") == 0:
            continue
        if container["name"] in sidecars and container.get("ready"):
            continue
        yield from _diagnose_container(cluster, pod, container, "init container")
        if container["name"] not in sidecars:
            return  # later containers have not started
    states = {one["name"]: one.get("state") or {} for one in status.get("containerStatuses") or ()}
    completed = [name for name, state in states.items() if (state.get("terminated") or {}).get("exitCode") == 0]
    running = [name for name, state in states.items() if "running" in state]
    if completed and running and pod["spec"].get("restartPolicy") != "Always":
        yield (
            f"container {completed[0]} has completed, but container {running[0]} is still running; if that is a "
            "sidecar, move it to initContainers with restartPolicy: Always"
        )
    for container in status.get("containerStatuses") or ():
        if not container.get("ready"):
            yield from _diagnose_container(cluster, pod, container, "container")


def _diagnose_container(cluster: BaseCluster, pod: Object, container: Object, word: str) -> Iterator[str]:
    name, state = f"{word} {container['name']}", container.get("state") or {}
    last = (container.get("lastState") or {}).get("terminated")
    waiting, ended = state.get("waiting"), state.get("terminated")
    probe = newest_warning(cluster, pod, "Unhealthy")
    is_looping = is_backing_off(pod, container)
    if (ended or last or {}).get("reason") == OOM_KILLED and not state.get("running"):
        spec = next(one for one in all_containers(pod) if one["name"] == container["name"])
        limit = str(limit_of(pod, spec, "memory"))
        unit = " (m means millibytes; use Mi)" if limit.endswith("m") else " bytes" if limit.isdigit() else ""
        yield f"{name} was OOMKilled because it needs more memory than its limit of {limit}{unit}"
    elif last and last.get("reason") == "StartError" and not state.get("running"):
        yield f"{name} cannot be started: {_RUNC_PREFIX.sub('', str(last.get('message'))).removesuffix(': unknown')}"
    elif waiting and is_looping and probe and not probe.startswith("Readiness"):
        yield f"{name} is restarted repeatedly because its {probe[:1].lower()}{probe[1:]}"
    elif waiting and _has_failed_hook(cluster, pod, container):
        yield f"{name} is restarted repeatedly because its postStart hook fails"
    elif is_looping and last:
        yield f"{name} repeatedly exits with code {(ended or last)['exitCode']}{log_excerpt(cluster, pod, container)}"
    elif waiting and waiting.get("reason") in _PULL_ERROR_REASONS:
        yield f"{name} failed to pull its image: {_pull_error(container['image'], waiting.get('message', ''))}"
    elif waiting and waiting.get("reason") not in ("PodInitializing", "ContainerCreating"):
        message = f" ({waiting['message']})" if waiting.get("message") else ""
        yield f"{name} is {waiting.get('reason', 'waiting')}{message}"
    elif waiting:
        warning = describe_attach_conflict(cluster, pod) or newest_warning(cluster, pod)
        if warning:
            yield f"{name} cannot be created yet: {warning}"
        elif container.get("containerID"):
            yield f"{name} has started, but its postStart hook is still running"
        else:
            yield f"{name} is still being created"
    elif ended:
        message = f" ({ended['message']})" if ended.get("message") else ""
        words = message or log_excerpt(cluster, pod, container)
        yield f"{name} exited with code {ended['exitCode']}{words}"
    elif state.get("running"):
        yield from _diagnose_running(cluster, pod, container, name)


def _has_failed_hook(cluster: BaseCluster, pod: Object, container: Object) -> bool:
    return any(
        event.get("reason") == "FailedPostStartHook"
        and event["involvedObject"].get("fieldPath", "").endswith(f"{{{container['name']}}}")
        for event in events_about(cluster, pod)
    )


def _diagnose_running(cluster: BaseCluster, pod: Object, container: Object, name: str) -> Iterator[str]:
    kubelet = cluster.view.find_component(Kubelet)
    unanswered = kubelet.queries.failed_requests(pod, container["name"]) if kubelet else ()
    if name.startswith("init"):
        waits = f" and gets no response from {unanswered[0]}" if unanswered else ""
        yield f"{name} is still running{waits}; later containers are waiting for it to complete"
        return
    warning = newest_warning(cluster, pod, "Unhealthy")
    if warning:
        yield f"{name} is running, but {warning[:1].lower()}{warning[1:]}"
    elif unanswered:
        yield f"{name} is running but gets no response from {unanswered[0]}"


def _pull_error(image: str, message: str) -> str:
    if "401 Unauthorized" in message:
        return f"{image} is private, and none of the pod's imagePullSecrets has credentials for its registry"
    if "pull access denied" in message:
        return f"{image} does not exist in the registry or requires authentication"
    if "not found" in message:
        return f"{image} was not found in the registry (check the tag)"
    return f"{image} cannot be pulled"


def log_excerpt(cluster: BaseCluster, pod: Object, container: Object) -> str:
    """Return a clause that quotes the first error line (or else the last line) of the container's log, or ""."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return ""
    query = {} if "terminated" in (container.get("state") or {}) else {"previous": "true"}
    try:
        log: str = kubelet.log(pod, container["name"], query)
    except ApiError:
        return ""
    lines = [line.strip() for line in log.splitlines() if line.strip()]
    excerpt = next((line for line in lines if re.search("error|^fatal", line.lower())), lines[-1] if lines else "")
    cause = kubelet.queries.startup_cause(pod, container["name"])
    return f'; it logged "{excerpt[:_MAX_LINE_LENGTH]}"{cause and f" because {cause}"}' if excerpt else ""


def newest_warning(cluster: BaseCluster, obj: Object, reason: str = "") -> str:
    """Return the message of the latest Warning event for an object, optionally filtered by *reason*, or ""."""
    found = [event for event in events_about(cluster, obj) if event.get("type") == "Warning"]
    found = [event for event in found if not reason or event.get("reason") == reason]
    return str(found[-1].get("message", "")).rstrip(".\n") if found else ""


def events_about(cluster: BaseCluster, obj: Object) -> list[dict[str, Any]]:
    """Return the events for an object, oldest first."""
    metadata = obj["metadata"]
    events = cluster.events(namespace=metadata.get("namespace") or "default")
    return [event for event in events if (event.get("involvedObject") or {}).get("uid") == metadata["uid"]]


def root_causes(cluster: BaseCluster, pod: Object) -> Iterator[str]:
    """Yield a note for each network or permission problem of the pod's containers."""
    kubelet, status = cluster.view.find_component(Kubelet), pod.get("status") or {}
    verdicts = {one.verdict for one in cluster.view.journal.about(reference(pod))}
    if verdicts & {"Rejected", "RejectionPostponed"} and "Scheduled" not in verdicts:
        yield "spec.nodeName bypasses the scheduler, but the kubelet still checks requests, selectors and host ports"
    for container in (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())):
        if kubelet is not None and not container.get("ready"):
            error = next(_diagnose_container(cluster, pod, container, "container"), "")
            for cause in kubelet.queries.causes(pod, container["name"], error):
                yield f"container {container['name']} {cause}"
            spec = next(one for one in all_containers(pod) if one["name"] == container["name"])
            if "refused" in error and (cause := loopback_cause(spec, cluster.view.config.images)):
                yield f"container {container['name']} listens only on localhost because {cause}"
            if "repeatedly exits with code 0" in error and " because " not in error:
                yield (
                    f"container {container['name']} is restarted even after it succeeds (restartPolicy: Always); give "
                    "it a long-running command, or run it in a Job"
                )
            is_init = container in (status.get("initContainerStatuses") or ()) and not is_sidecar(spec)
            if is_init and kubelet.queries.never_exits(pod, container["name"]):
                yield f"init container {container['name']} never exits; if it is a sidecar, set restartPolicy: Always"
            if re.search(r"probe failed: .*dial tcp (127\.0\.0\.1|localhost)", error) and not pod["spec"].get(
                "hostNetwork"
            ):
                yield "the kubelet sends probes from the node, so 127.0.0.1 is the node; remove the probe's host field"


def pod_warnings(cluster: BaseCluster, pod: Object) -> tuple[str, ...]:
    """Return a note for each likely mistake in the pod's containers, and for an upcoming eviction."""
    if (kubelet := cluster.view.find_component(Kubelet)) is None:
        return ()
    notes = [note for one in all_containers(pod) for note in kubelet.queries.warnings(pod, one["name"])]
    status = pod.get("status") or {}
    for one in (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())):
        # A ready container may be waiting for a timeout, or retrying in a loop.
        if one.get("ready") and "running" in one["state"]:
            notes += [f"container {one['name']} {cause}" for cause in kubelet.queries.causes(pod, one["name"], "")]
    return (*upcoming_evictions(cluster, pod), *notes)


def assumptions(cluster: BaseCluster, pod: Object) -> tuple[str, ...]:
    """Return a note for each program or setting in the pod whose effect is assumed rather than simulated."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None:
        return ()
    containers = (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])
    names = [container["name"] for container in containers if not is_component(pod, container)]
    return tuple(dict.fromkeys(sentence for name in names for sentence in kubelet.queries.assumptions(pod, name)))

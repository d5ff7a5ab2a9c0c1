"""Decides which of a pod's containers to start, restart, or stop.

Each sync performs the actions that are currently possible and schedules timers for the rest.

Source: pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodActions, SyncPod, doBackOff
"""

from k8scourse.kube.component_helpers.container_restart import container_should_restart, matching_restart_rule
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.kubelet import messages, restarts
from k8scourse.kube.kubelet.dependencies import KUBELET, SECOND, Dependencies, full_name
from k8scourse.kube.kubelet.mounting import (
    MountFailure,
    bound_volumes,
    find_mount_failure,
    is_waiting_for_attachment,
    mount_back_off,
    volumes_in_use,
)
from k8scourse.kube.kubelet.probing import FIELDS
from k8scourse.kube.kubelet.pulling import ImagePuller
from k8scourse.kube.kubelet.reasons import exit_reason
from k8scourse.kube.kubelet.restarts import SYNC_RETRY
from k8scourse.kube.kubelet.runtime import (
    EPHEMERAL_CONTAINERS,
    INIT_CONTAINERS,
    RESTARTING,
    RUNNING,
    TERMINATED,
    WAITING,
    ContainerRuntime,
    PodRuntime,
    Termination,
)
from k8scourse.kube.kubelet.starting import ContainerStarter
from k8scourse.kube.kubelet.stopping import DEFAULT_GRACE, KILLED, ContainerStopper
from k8scourse.kube.machinery.duration import format_duration
from k8scourse.kube.machinery.objects import Object, key_of
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.networking.dns import host_name
from k8scourse.kube.shell.commands import ProcessExit

RESTART_ALL = "RestartAllContainers"
_MAX_HOST_NAME = 64


class Workers:
    """Drives the containers of pods."""

    def __init__(
        self, tools: Dependencies, starter: ContainerStarter, stopper: ContainerStopper, puller: ImagePuller
    ) -> None:
        self._tools = tools
        self._starter = starter
        self._stopper = stopper
        self._puller = puller

    def advance(self, pod: Object, runtime: PodRuntime) -> None:
        """Start the next containers: init containers in sequence, then the app containers."""
        spec = pod["spec"]
        if self._tools.now >= runtime.mount_at:
            runtime.why = None
        if runtime.restarting and not self._restart_all_containers(pod, runtime):
            return
        if spec.get("setHostnameAsFQDN") and len(name := host_name(pod)) > _MAX_HOST_NAME:
            text = messages.FQDN_TOO_LONG.format(name=name, limit=_MAX_HOST_NAME, length=len(name))
            self._tools.recorder.event(pod, "Warning", "FailedCreatePodSandBox", text, host=runtime.node)
            runtime.why = reason_for(pod, Code.SANDBOX_FAILED, error=text)
            return
        # Volumes are set up once for the pod, before its first container.
        if spec.get("volumes") and not any(state.serial for state in runtime.containers.values()):
            if self._tools.now < runtime.mount_at:
                return
            volumes = volumes_in_use(pod)
            missing = find_mount_failure(pod, volumes, self._tools.informers, self._tools.processes.pods)
            missing = missing or self._host_path_failure(volumes, runtime.node)
            if missing is not None:
                self._tools.recorder.event(pod, "Warning", "FailedMount", missing.text, host=runtime.node)
                claims = [("PersistentVolumeClaim", key_of(pod)[0], name) for name in claim_names(pod)]
                runtime.why = reason_for(pod, Code.MOUNT_FAILED, awaits=claims, error=missing.text)
                if missing.backs_off:
                    runtime.mount_failures += 1
                    runtime.mount_at = self._tools.now + mount_back_off(runtime.mount_failures)
                self._tools.requeue_at(pod, runtime.mount_at if missing.backs_off else self._tools.now + SYNC_RETRY)
                return
            runtime.awaits_disk = is_waiting_for_attachment(pod, volumes, self._tools.informers)
            if runtime.awaits_disk:
                runtime.why = reason_for(pod, Code.VOLUME_NOT_ATTACHED, node=runtime.node)
                return  # The attachment triggers another sync.
            runtime.mounted = {**bound_volumes(pod, volumes, self._tools.informers), **runtime.mounted}
            # The volume may have been expanded while it was not mounted.
            for claim in runtime.mounted:
                self._tools.engine.call_soon(KUBELET, "grow_file_system", key_of(pod), claim)
        # Ephemeral containers do not wait for other containers.
        for container in spec.get("ephemeralContainers") or ():
            self._start_ephemeral(pod, runtime, container)
        # A restarted ordinary container must not wait for the init containers again.
        initialized = any(runtime.containers[item["name"]].state == RUNNING for item in spec["containers"])
        # Init containers run sequentially.
        for container in spec.get("initContainers") or ():
            if not self._init_container_done(pod, runtime, container, initialized=initialized):
                return
        for container in spec["containers"]:
            self._sync_container(pod, runtime, container)
            # The next container's image is pulled only after this one starts and its postStart hook returns.
            state = runtime.containers[container["name"]]
            if state.pull is not None or (state.post_start is not None and not state.stopping):
                return
        self._finish_if_done(pod, runtime)

    def _host_path_failure(self, volumes: list[Object], node: str) -> MountFailure | None:
        if self._tools.observations:
            return None  # The files of a real node are not known.
        for volume in volumes:
            if "hostPath" in volume and (reason := self._tools.processes.host_path_error(volume["hostPath"], node)):
                return MountFailure(messages.FAILED_MOUNT.format(volume=volume["name"], reason=reason))
        return None

    def _start_ephemeral(self, pod: Object, runtime: PodRuntime, container: Object) -> None:
        """Start an ephemeral container; it is never started again."""
        state = runtime.containers.get(container["name"])
        if state is None:
            state = runtime.containers[container["name"]] = ContainerRuntime(place=EPHEMERAL_CONTAINERS)
        if state.state == WAITING and not state.serial and self._may_start(pod, container, state):
            self._starter.start(pod, container, runtime, state)

    def _init_container_done(self, pod: Object, runtime: PodRuntime, container: Object, *, initialized: bool) -> bool:
        state = runtime.containers[container["name"]]
        if is_sidecar(container):
            self._sync_container(pod, runtime, container)
            # With a startup probe, the next container waits until it has succeeded.
            return state.started or initialized
        if initialized or (state.state == TERMINATED and state.termination and state.termination.exit_code == 0):
            return True
        self._sync_container(pod, runtime, container)
        code = state.termination.exit_code if state.state == TERMINATED and state.termination else 0
        # restartPolicy Never: one failed init container ends the pod.
        if code and not container_should_restart(container, pod["spec"], code):
            self._finish(pod, runtime)
        return False

    def _sync_container(self, pod: Object, runtime: PodRuntime, container: Object) -> None:
        """Start a waiting container, restart one that ended, or stop one whose definition changed."""
        state, now = runtime.containers[container["name"]], self._tools.now
        if runtime.finished:
            return
        if state.state == RUNNING:
            self._sync_running_container(pod, runtime, container, state)
            return
        # The real kubelet has the image in the keys of both backoffs, so it tries a corrected image at once.
        if state.back_off_image != container["image"]:
            state.back_off_image = container["image"]
            state.retry_at = 0
            state.back_off = 0
            state.pull_failures = 0
        if state.termination is not None:
            # A container that the kubelet killed may be restarted regardless of its exit code.
            if not container_should_restart(container, pod["spec"], state.termination.exit_code) and not (
                state.kill_at is not None and restarts_after_kill(pod, container, state)
            ):
                return
            # The backoff does not restart with each sync.
            due = restarts.next_restart_time(state, now)
            if due > now:
                self._back_off(pod, container, runtime, state, due)
                return
        if self._may_start(pod, container, state):
            self._starter.start(pod, container, runtime, state)
            # A container that cannot be started again keeps the status and the log of its last run.
            if state.state == WAITING:
                state.last = state.termination or state.last

    def _sync_running_container(
        self, pod: Object, runtime: PodRuntime, container: Object, state: ContainerRuntime
    ) -> None:
        if state.kill_at is not None:
            self._stopper.continue_stopping(pod, container, runtime, state)
            self._restart_changed(pod, runtime, container, state)
        elif state.post_start is not None:
            self._starter.finish_post_start(pod, container, runtime, state)
        # The image is the one thing that can change in a running container.
        elif state.image != container["image"]:
            word = "Init container" if state.place == INIT_CONTAINERS else "Container"
            message = messages.DEFINITION_CHANGED.format(container=f"{word} {container['name']}")
            # Init containers have no "will be restarted" in their message.
            if state.place != INIT_CONTAINERS:
                message = messages.RESTARTED.format(message=message)
            state.why = reason_for(pod, Code.IMAGE_CHANGED, container=container["name"], image=container["image"])
            self._stopper.kill(pod, container, runtime, state, message, None)
            self._restart_changed(pod, runtime, container, state)

    def _restart_changed(self, pod: Object, runtime: PodRuntime, container: Object, state: ContainerRuntime) -> None:
        """Restart a container whose image changed in the same sync, regardless of the restart policy.

        The intermediate terminated state is not reported, because it would end a pod that does not restart.
        """
        if state.state == RUNNING:
            return  # The end of the grace period triggers another sync.
        if state.image != container["image"]:
            self._sync_container(pod, runtime, container)
        else:
            # The next sync restarts the stopped container.
            self._tools.requeue_at(pod, self._tools.now)

    def _may_start(self, pod: Object, container: Object, state: ContainerRuntime) -> bool:
        if self._tools.now >= state.retry_at:
            return True
        # Only the first sync after the failure reports the backoff.
        if self._puller.back_off(pod, container, state):
            self._tools.requeue_at(pod, state.retry_at)
        return False

    def probe_failed(
        self, pod: Object, runtime: PodRuntime, container: Object, state: ContainerRuntime, kind: str
    ) -> None:
        """Kill a container whose startup or liveness probe failed. It restarts according to its policy."""
        word = "Init container" if state.place == INIT_CONTAINERS else "Container"
        name = f"{word} {container['name']}"
        message = messages.KILLED_BY_PROBE.format(container=name, probe=kind.lower())
        if state.place != INIT_CONTAINERS and _restarted_by_probe(pod, container):
            message = messages.RESTARTED.format(message=message)
        elif state.place != INIT_CONTAINERS and len(pod["spec"]["containers"]) == 1:
            # With nothing left to run, the kubelet stops the whole pod.
            message = messages.STOPPING.format(container=container["name"])
        facts = {"container": container["name"], "probe": FIELDS[kind]}
        failures = container[FIELDS[kind]].get("failureThreshold", 3)
        state.why = state.ended_why = reason_for(
            pod, Code.KILLED_BY_PROBE, state.probe_failure, failures=failures, **facts
        )
        self._stopper.kill(pod, container, runtime, state, message, container[FIELDS[kind]])

    def _back_off(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, due: int) -> None:
        name = full_name(pod)
        text = messages.CRASH_EVENT.format(container=container["name"], pod=name)
        self._tools.event(pod, container, state, "Warning", "BackOff", text)
        reported_at = restarts.back_off_reported_at(state, due)
        if self._tools.start_delays and self._tools.now < reported_at:
            self._tools.requeue_at(pod, reported_at)
            return
        runtime.news = reason_for(pod, Code.RESTART_DELAYED, container=container["name"])
        state.last = state.termination
        state.state, state.reason, state.retry_at = WAITING, "CrashLoopBackOff", due
        # The completed kill no longer affects the backoff.
        state.kill_at = None
        state.message = messages.CRASH_STATUS.format(
            delay=format_duration(state.back_off), container=container["name"], pod=name
        )
        self._tools.requeue_at(pod, due)

    # container termination

    def container_ends(
        self, pod: Object, runtime: PodRuntime, container: Object, state: ContainerRuntime, ending: ProcessExit
    ) -> None:
        """Handle a container process that exited on its own."""
        was_stopped = state.stopping
        self._stopper.handle_exit(pod, container, runtime, state, ending.code, ending.reason)
        # A process that ends on SIGTERM does so for the reason for which it was stopped.
        if not was_stopped:
            state.why = state.ended_why = exit_reason(self._tools, (pod, container, runtime, state), ending)
        # Restart rules, added in 1.34, require a container-level restartPolicy.
        rule = matching_restart_rule(container, ending.code) if container.get("restartPolicyRules") else None
        if rule is not None and rule.get("action") == RESTART_ALL and container.get("restartPolicy"):
            runtime.restarting = True
            runtime.stop_by = self._tools.now + grace_period_of(pod)

    def _restart_all_containers(self, pod: Object, runtime: PodRuntime) -> bool:
        """Stop all containers and reset them to Waiting. Always returns False, because a later sync starts them."""
        if not self._stopper.stop_all(pod, runtime, runtime.stop_by):
            return False
        now = self._tools.now
        # Only this termination record remains of the previous containers.
        removed = Termination(KILLED, RESTARTING, messages.RESTARTING_ALL, None, now)
        for state in runtime.containers.values():
            if state.place == EPHEMERAL_CONTAINERS or not state.serial:
                # Ephemeral containers are not started again.
                continue
            state.last, state.termination = removed, None
            state.state, state.reason, state.message = WAITING, RESTARTING, messages.RESTARTING_ALL
            state.back_off, state.retry_at = 0, 0
        runtime.restarting = False
        self._tools.requeue_at(pod, now)
        return False

    def _finish_if_done(self, pod: Object, runtime: PodRuntime) -> None:
        """Finish the pod and stop its sidecars once all regular containers have exited permanently."""
        # Job pods end here.
        for container in pod["spec"]["containers"]:
            state = runtime.containers[container["name"]]
            if state.state != TERMINATED or state.termination is None:
                return
            if container_should_restart(container, pod["spec"], state.termination.exit_code):
                return
            # The kubelet has stopped it in order to start it again.
            if state.kill_at is not None and restarts_after_kill(pod, container, state):
                return
        self._finish(pod, runtime)

    def _finish(self, pod: Object, runtime: PodRuntime) -> None:
        # Sidecars have the pod's grace period from now on.
        if not runtime.stop_by:
            runtime.stop_by = self._tools.now + grace_period_of(pod)
        runtime.finished = self._stopper.stop_all(pod, runtime, runtime.stop_by)


def grace_period_of(pod: Object) -> int:
    """Return the pod's termination grace period in nanoseconds."""
    return pod["spec"].get("terminationGracePeriodSeconds", DEFAULT_GRACE) * SECOND


def _restarted_by_probe(pod: Object, container: Object) -> bool:
    """Return whether a container restarts after a probe failure. Exit code rules do not apply."""
    return (container.get("restartPolicy") or pod["spec"].get("restartPolicy", "Always")) != "Never"


def restarts_after_kill(pod: Object, container: Object, state: ContainerRuntime) -> bool:
    """Return whether a container that the kubelet killed restarts regardless of its exit code."""
    return state.image != container["image"] or _restarted_by_probe(pod, container)

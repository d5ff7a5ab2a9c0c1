"""Container startup: image pull, configuration, process, hooks and probes.

Source: pkg/kubelet/kuberuntime/kuberuntime_container.go startContainer
"""

from dataclasses import replace
from hashlib import sha256

from k8scourse.kube.component_helpers.container_restart import container_should_restart
from k8scourse.kube.images.behavior import ContainerBehavior, process_of, use_latest_build
from k8scourse.kube.images.image import Image
from k8scourse.kube.kubelet import messages, restarts
from k8scourse.kube.kubelet.dependencies import SECOND, Dependencies
from k8scourse.kube.kubelet.environment import missing_source, variables_at_start
from k8scourse.kube.kubelet.error_hints import error_hints
from k8scourse.kube.kubelet.observations import OUTCOME_UNKNOWN
from k8scourse.kube.kubelet.probe_actions import Prober
from k8scourse.kube.kubelet.probing import ProbeManager
from k8scourse.kube.kubelet.pulling import ImagePuller
from k8scourse.kube.kubelet.reasons import restart_reason, start_error_text
from k8scourse.kube.kubelet.runtime import (
    RUNNING,
    WAITING,
    ContainerRuntime,
    ObservedResponse,
    PodRuntime,
    PostStart,
    Termination,
    container_id,
)
from k8scourse.kube.kubelet.security import verify_run_as_non_root
from k8scourse.kube.kubelet.sources import sources_at_start
from k8scourse.kube.kubelet.stopping import ContainerStopper
from k8scourse.kube.kubelet.usage import limited_exit
from k8scourse.kube.kubelet.users import unknown_user_error
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.machine import FOREVER

CREATION_TIME = SECOND
"""How long a container waits for its first start with `start_delays`, apart from the image pull."""
START_ERROR_CODE = 128
"""The exit code when runc cannot start the process."""


def retained_responses(state: ContainerRuntime) -> tuple[ObservedResponse, ...]:
    """Return the network responses needed for the previous run's log, discarding older ones."""
    since = state.last.started_at if state.last is not None and state.last.started_at else 0
    newest = {one.url: one for one in state.responses}
    return tuple(one for one in state.responses if one.since >= since or newest[one.url] is one)


class ContainerStarter:
    """Starts containers."""

    def __init__(
        self, tools: Dependencies, puller: ImagePuller, probing: ProbeManager, prober: Prober, stopper: ContainerStopper
    ) -> None:
        self._tools = tools
        self._puller = puller
        self._probing = probing
        self._prober = prober
        self._stopper = stopper

    def start(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        """Start a container, or record the waiting reason in *state* and schedule a retry."""
        if self._tools.start_delays and state.created_at is None and not state.serial:
            state.created_at = self._tools.now + CREATION_TIME
            state.why = reason_for(pod, Code.CONTAINER_CREATING, container=container["name"])
            self._tools.requeue_at(pod, state.created_at)
        if self._tools.now < (state.created_at or 0):
            return
        use_latest_build(container["image"], self._tools.images)
        image = self._tools.processes.image(container)
        state.failure = self._tools.observations.failure_of(pod, container)
        doubtful = self._tools.failure_before_new_data(pod, container)
        if doubtful is not None:
            state.failure = None
        if state.failure is not None and state.failure.code == Code.OBSERVED_WAITING:
            state.state, state.reason = WAITING, state.failure.facts["status"]
            return
        again = self._image_volumes(pod, container, runtime, state)
        if again is None and not self._tools.observations.covers(pod, container):
            again = self._puller.ensure(pod, container, runtime.node, state, image, self._tools.now)
        # The puller has already set the waiting reason.
        if again is not None:
            self._tools.requeue_at(pod, again)
            return
        error = self._creation_error(pod, container, image, state)
        # The container is not created, so it has no ID and does not count as a restart.
        if error is not None:
            state.state, (state.reason, state.message) = WAITING, error
            # The rest of the message only names the pod again.
            text = state.message.partition(" (pod:")[0]
            state.why = reason_for(pod, Code.CONTAINER_NOT_CREATED, container=container["name"], error=text)
            self._tools.event(pod, container, state, "Warning", "Failed", messages.ERROR.format(reason=error[1]))
            self._tools.requeue_at(pod, self._tools.now + restarts.SYNC_RETRY)
            return
        if doubtful is None and not self._tools.observations.assumes_repairs:
            doubtful = self._tools.failure_to_repair(pod, container)
        if doubtful is not None:
            state.state, state.reason, state.message = WAITING, OUTCOME_UNKNOWN, ""
            original = doubtful.pod["metadata"]["name"]
            state.why = reason_for(pod, Code.REPAIR_UNKNOWN, container=container["name"], original=original)
            return
        # From here on it has been created, even if its process cannot be started.
        self._begin(pod, container, runtime, state)
        self._tools.processes.begin(pod, container, runtime, state)
        missing = None if image.is_exported else self._start_error(pod, container, runtime, state)
        if missing is not None:
            self._record_start_error(pod, container, state, missing)
            hints = error_hints(self._tools.processes, (pod, container, runtime, state), missing)
            state.why = state.ended_why = reason_for(
                pod, Code.START_FAILED, container=container["name"], error=start_error_text(missing), hints=hints
            )
            runtime.news = None
            return
        self._tools.event(pod, container, state, "Normal", "Started", messages.STARTED)
        self._run(pod, container, runtime, state)

    def _start_error(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> str | None:
        processes = self._tools.processes
        argv = processes.argv(pod, container, runtime, state)
        error = processes.mount_error(pod, container, runtime, state)
        return error or processes.missing_program(pod, container, runtime, state, argv)

    def _image_volumes(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> int | None:
        """Pull the pod's image volumes. Return None if *container* can start, and otherwise the retry time.

        A failed pull blocks only the containers that mount the volume.

        Source: pkg/kubelet/kuberuntime/kuberuntime_manager.go getImageVolumes, toKubeContainerImageVolumes
        """
        now, mounted = self._tools.now, {mount["name"] for mount in container.get("volumeMounts") or ()}
        for volume in pod["spec"].get("volumes") or ():
            source = volume.get("image")
            if not source:
                continue
            pull_state = runtime.image_volumes.setdefault(volume["name"], ContainerRuntime(place=""))
            pull_spec = {"name": "", "image": source["reference"], "imagePullPolicy": source.get("pullPolicy")}
            # An image volume is pulled only once per pod.
            if pull_state.ready:
                continue
            if now < pull_state.retry_at:
                self._puller.back_off(pod, pull_spec, pull_state)
                again = pull_state.retry_at
            else:
                use_latest_build(source["reference"], self._tools.images)
                image = self._tools.processes.image(pull_spec)
                again = self._puller.ensure(pod, pull_spec, runtime.node, pull_state, image, now)
            if again is not None and volume["name"] in mounted:
                state.why = pull_state.why
            if again is None:
                pull_state.ready = True
            elif pull_state.pull is not None:
                return again
            elif volume["name"] in mounted:
                if state.reason != pull_state.reason:
                    text = messages.ERROR.format(reason=pull_state.reason)
                    self._tools.event(pod, container, state, "Warning", "Failed", text)
                state.state, state.reason, state.message = WAITING, pull_state.reason, pull_state.message
                return again
        return None

    def _creation_error(
        self, pod: Object, container: Object, image: Image, state: ContainerRuntime
    ) -> tuple[str, str] | None:
        """Return the reason and message if the container cannot be created, or None."""
        missing = None
        if container.get("envFrom") or container.get("env"):
            namespace = pod["metadata"]["namespace"]
            # Use a fresh state to ignore versions pinned by the previous start.
            missing = missing_source(container, namespace, self._tools.informers, ContainerRuntime())
        if missing is None and not image.is_exported:
            missing = self._sub_path_error(pod, container)
        rejection = missing or verify_run_as_non_root(pod, container, image)
        if rejection is not None:
            return "CreateContainerConfigError", rejection
        # () and not None: the image is known to have no command.
        if image.command == () and not process_of(container, image):
            name = container_id(pod["metadata"]["uid"], container["name"], state.serial + 1).rpartition("/")[2]
            return "CreateContainerError", messages.NO_COMMAND.format(id=name)
        unknown = unknown_user_error(pod, container, image)
        if unknown is not None:
            number = int(sha256(pod["metadata"]["uid"].encode()).hexdigest()[:8], 16)
            return "CreateContainerError", messages.UNKNOWN_USER.format(number=number, error=unknown)
        return None

    def _sub_path_error(self, pod: Object, container: Object) -> str | None:
        """Return the error for a subPath of a hostPath that the runtime has yet to create (makeMounts)."""
        sources = {volume["name"]: volume.get("hostPath") for volume in pod["spec"].get("volumes") or ()}
        for mount in container.get("volumeMounts") or ():
            source = sources.get(mount["name"])
            if not source or source.get("type") or not (mount.get("subPath") or mount.get("subPathExpr")):
                continue
            if self._tools.processes.host_path_error({**source, "type": "Directory"}, pod["spec"]["nodeName"]):
                return f"stat {source['path']}: no such file or directory"
        return None

    def _begin(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        now, informers = self._tools.now, self._tools.informers
        state.why = restart_reason(self._tools, pod, container, state)
        runtime.news = state.why or runtime.news
        state.probe_failure = None
        state.ended_why = None
        state.previous = replace(state, previous=None) if state.serial else None
        if state.termination is not None:
            # The backoff increases on restart, not on the crash.
            restarts.increase_back_off(state, now)
            state.last, state.termination = state.termination, None
        state.state, state.reason, state.message, state.retry_at = RUNNING, "", "", 0
        # Increment first, because the container ID depends on it.
        state.serial += 1
        state.started_at = now
        if state.has_received_sigterm:
            state.sigterm = None  # It was sent to the previous process, which started at this same instant.
        state.image = container["image"]
        state.image_digest = self._tools.processes.image(container).digest
        state.responses = retained_responses(state)
        state.pinned = sources_at_start(pod, container, informers)
        state.variables = variables_at_start(pod, container, runtime, state, informers)
        state.stopping, state.hook_until, state.kill_at = False, 0, None
        state.ending = None
        self._tools.event(pod, container, state, "Normal", "Created", messages.CREATED)

    def _record_start_error(self, pod: Object, container: Object, state: ContainerRuntime, error: str) -> None:
        """Record a StartError for a container whose process could not be started."""
        message = f"{messages.START_ERROR.format(error=error)}: unknown"
        self._tools.event(pod, container, state, "Warning", "Failed", messages.ERROR.format(reason=message))
        name = container_id(pod["metadata"]["uid"], container["name"], state.serial)
        # A container that is to be restarted shows RunContainerError until then.
        again = container_should_restart(container, pod["spec"], START_ERROR_CODE)
        end = Termination(START_ERROR_CODE, "StartError", message, 0, self._tools.now, name)
        self._stopper.record(state, end, "RunContainerError" if again else "")
        state.message = message if again else ""
        self._tools.requeue_at(pod, self._tools.now)

    def _run(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        now = self._tools.now
        if state.responses:
            self._tools.processes.network(pod, runtime, state).refresh_network(now)
        behavior = self._tools.processes.behavior(pod, container, runtime, state, now)
        if log := self._tools.assumption_log:
            log.record_start(pod, container, state)
        state.listens_after = 0
        self._schedule_server(pod, container, state, behavior)
        hook = (container.get("lifecycle") or {}).get("postStart")
        duration, succeeds = self._prober.run_hook(pod, container, runtime, state, hook) if hook else (0, True)
        state.post_start = PostStart(now + duration, succeeds)
        if duration:
            self._tools.requeue_at(pod, now + duration)
        self.finish_post_start(pod, container, runtime, state)
        if state.state != RUNNING or (state.stopping and state.ending is not None):
            return
        state.ending = ending = self._apply_limits(pod, container, state, behavior)
        if ending is not None:
            # Schedule the predicted exit. Otherwise, the container runs until it is stopped.
            self._tools.call(now + ending.after, "container_ends", pod, container, state, ending)
        self._tools.processes.updates.starts((pod, container, runtime, state))
        if state.responses:
            self._tools.network_clients.add((pod["metadata"]["namespace"], pod["metadata"]["name"]))

    def finish_post_start(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        """Begin probing once the postStart hook has returned, or kill the container if the hook failed."""
        hook = state.post_start
        if hook is None or self._tools.now < hook.until:
            return
        if not hook.succeeds:
            self._post_start_failed(pod, container, runtime, state)
            return
        state.post_start = None
        if state.failure is not None:
            state.started = True
            return
        self._probing.begin(pod, container, state, may_be_ready=self._tools.processes.image(container).ready)
        # Other containers' probes may target this container.
        if len(runtime.containers) > 1:
            self._probing.wake(pod, runtime)

    def _apply_limits(
        self, pod: Object, container: Object, state: ContainerRuntime, behavior: ContainerBehavior
    ) -> ProcessExit | None:
        """Record the container's resource usage, and return how it exits given its memory limit."""
        state.demands, state.traffic = behavior.demands, None
        for demand in state.demands:
            for time in (demand.start, demand.end):
                if self._tools.now <= time < FOREVER:
                    self._tools.check_resources_at(pod["spec"]["nodeName"], time)
        return limited_exit(pod, container, state, behavior.ending)

    def handle_new_usage(self, pod: Object, container: Object, state: ContainerRuntime) -> None:
        """Apply the limits again after an exec command has used resources."""
        behavior = ContainerBehavior(
            self._tools.processes.image(container), state.ending, state.demands, state.listens_after
        )
        self._update_exit(pod, container, state, behavior)

    def handle_network_change(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime
    ) -> None:
        """Recompute a running container's predicted exit if its network responses have changed."""
        processes = self._tools.processes
        if processes.network(pod, runtime, state).refresh_network(self._tools.now):
            self._update_exit(
                pod, container, state, processes.behavior(pod, container, runtime, state, state.started_at)
            )

    def handle_file_change(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        """Recompute a running container's predicted exit after others have changed its files."""
        if not state.stopping:
            behavior = self._tools.processes.behavior(pod, container, runtime, state, state.started_at)
            # Keep the usage of exec commands.
            demands = tuple(dict.fromkeys((*state.demands, *behavior.demands)))
            self._update_exit(pod, container, state, replace(behavior, demands=demands))

    def _schedule_server(
        self, pod: Object, container: Object, state: ContainerRuntime, behavior: ContainerBehavior
    ) -> None:
        """Record when a script starts its server, and let probes and clients notice it then."""
        if behavior.listens_after == state.listens_after:
            return
        state.listens_after = behavior.listens_after
        if state.listens_after < FOREVER:
            time = max(self._tools.now, state.started_at + state.listens_after)
            self._tools.call(time, "server_starts", pod, container, state)

    def _update_exit(
        self, pod: Object, container: Object, state: ContainerRuntime, behavior: ContainerBehavior
    ) -> None:
        self._schedule_server(pod, container, state, behavior)
        ending = self._apply_limits(pod, container, state, behavior)
        if ending != state.ending:
            state.ending = ending
            if ending is not None:
                time = max(self._tools.now, state.started_at + ending.after)
                self._tools.call(time, "container_ends", pod, container, state, ending)

    def _post_start_failed(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> None:
        self._tools.event(pod, container, state, "Warning", "FailedPostStartHook", messages.POST_START_FAILED)
        state.why = state.ended_why = reason_for(pod, Code.POST_START_FAILED, container=container["name"])
        self._stopper.kill(pod, container, runtime, state, messages.FAILED_POST_START, None)
        if state.state != RUNNING:
            # Unlike a probe failure, a hook failure counts as a crash for the backoff.
            state.kill_at = None
        self._tools.requeue_at(pod, self._tools.now)

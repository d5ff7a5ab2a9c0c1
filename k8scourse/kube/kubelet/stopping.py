"""Stopping containers: preStop hook, SIGTERM, and SIGKILL when the grace period is over; sidecars go last.

Sources: pkg/kubelet/kuberuntime/{kuberuntime_container.go killContainer,kuberuntime_termination_order.go}
"""

from k8scourse.kube.component_helpers.pod_requests import is_sidecar
from k8scourse.kube.images.behavior import process_of
from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import KUBELET, SECOND, Dependencies
from k8scourse.kube.kubelet.probe_actions import Prober
from k8scourse.kube.kubelet.probing import ProbeManager
from k8scourse.kube.kubelet.reasons import hook_facts
from k8scourse.kube.kubelet.runtime import (
    RUNNING,
    TERMINATED,
    WAITING,
    ContainerRuntime,
    PodRuntime,
    Termination,
    container_id,
)
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.shell.commands import ProcessExit
from k8scourse.kube.shell.machine import FOREVER

KILLED = 137
"""The exit code after SIGKILL: 128 plus the signal number."""
DEFAULT_GRACE = 30
_MIN_GRACE = 2 * SECOND
"""The time that a process has after SIGTERM, even if the preStop hook has used up the grace period."""
# The limits of a termination message (pkg/kubelet/container/runtime.go).
_MAX_MESSAGE_LENGTH = 4096
_MAX_LOG_LENGTH = 2048
_MAX_LOG_LINES = 80


class ContainerStopper:
    """Stops containers."""

    def __init__(self, tools: Dependencies, probing: ProbeManager, prober: Prober) -> None:
        self._tools = tools
        self._probing = probing
        self._prober = prober

    def stop_all(self, pod: Object, runtime: PodRuntime, deadline: int) -> bool:
        """Stop the pod's containers, killing any that remain at *deadline* (ns). Return whether all have stopped."""
        spec = pod["spec"]
        inits = spec.get("initContainers") or ()
        stopped = True
        # Stop sidecars last, in reverse order, because the other containers may depend on them.
        for container in (
            *spec["containers"],
            *(spec.get("ephemeralContainers") or ()),
            *(item for item in inits if not is_sidecar(item)),
        ):
            stopped = self._stop_one(pod, container, runtime, deadline) and stopped
        for container in reversed([item for item in inits if is_sidecar(item)]):
            # At the deadline, sidecars stop without waiting.
            if stopped or self._tools.now >= deadline:
                stopped = self._stop_one(pod, container, runtime, deadline) and stopped
        return stopped

    def _stop_one(self, pod: Object, container: Object, runtime: PodRuntime, deadline: int) -> bool:
        state = runtime.containers.get(container["name"])
        if state is None or state.state != RUNNING:
            return True
        message = messages.STOPPING.format(container=container["name"])
        return self._stop(pod, container, runtime, state, message, deadline)

    def kill(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        message: str,
        probe: Object | None,
    ) -> None:
        """Stop a single container. A failed *probe* can override the grace period."""
        grace = (probe or {}).get("terminationGracePeriodSeconds")
        if grace is None:
            grace = pod["spec"].get("terminationGracePeriodSeconds", DEFAULT_GRACE)
        # The container has its own deadline, because the pod keeps running.
        state.kill_at = self._tools.now + max(grace, 0) * SECOND
        self.continue_stopping(pod, container, runtime, state, message)

    def continue_stopping(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, message: str = ""
    ) -> None:
        """Continue the termination that `kill` started."""
        if state.kill_at is not None:
            self._stop(pod, container, runtime, state, message, state.kill_at)

    def _stop(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        message: str,
        deadline: int,
    ) -> bool:
        now = self._tools.now
        # Record the event and run the hook only on the first sync.
        if not state.stopping:
            state.stopping = True
            self._tools.event(pod, container, state, "Normal", "Killing", message)
            # The hook's time is part of the grace period, not added to it.
            state.hook_until = now + self._pre_stop(pod, container, runtime, state) if deadline > now else now
        if self._tools.stop_delays and now >= min(state.hook_until, deadline):
            signal_at = state.sigterm[1] if state.sigterm and state.sigterm[0] == state.started_at else now
            if not self._tools.processes.image(container).ignores_sigterm:
                deadline = max(deadline, signal_at + _MIN_GRACE)
        elif now < state.hook_until:
            return self._kill_at(pod, container, runtime, state, deadline, next_sync=state.hook_until)
        image = self._tools.processes.image(container)
        if image.ignores_sigterm or state.has_received_sigterm:
            return self._kill_at(pod, container, runtime, state, deadline)
        ending = ProcessExit(image.sigterm_code, now - state.started_at)
        if self._tools.stop_delays:
            ending = self._tools.processes.terminate(pod, container, runtime, state, deadline)
        if ending is not None and state.started_at + ending.after <= now:
            self.handle_exit(pod, container, runtime, state, ending.code)
            return True
        if ending is not None:
            state.ending = ending
            self._tools.call(state.started_at + ending.after, "container_ends", pod, container, state, ending)
        return self._kill_at(pod, container, runtime, state, deadline)

    def _kill_at(
        self,
        pod: Object,
        container: Object,
        runtime: PodRuntime,
        state: ContainerRuntime,
        deadline: int,
        next_sync: int = FOREVER,
    ) -> bool:
        """Send SIGKILL if the grace period is over, and return whether it is."""
        if self._tools.now < deadline:
            self._tools.requeue_at(pod, min(next_sync, deadline))
            return False
        state.ended_why = state.ended_why or reason_for(pod, Code.GRACE_PERIOD_OVER, container=container["name"])
        self.handle_exit(pod, container, runtime, state, KILLED)
        return True

    def _pre_stop(self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime) -> int:
        """Run the preStop hook and return its duration in nanoseconds."""
        hook = (container.get("lifecycle") or {}).get("preStop")
        if not hook:
            return 0
        duration, succeeds = self._prober.run_hook(pod, container, runtime, state, hook)
        # A failed hook is reported but does not prevent termination.
        if not succeeds:
            self._tools.event(pod, container, state, "Warning", "FailedPreStopHook", messages.PRE_STOP_FAILED)
            facts = hook_facts(self._tools, (pod, container, runtime, state), hook)
            self._tools.engine.note(
                KUBELET, reason_for(pod, Code.PRE_STOP_FAILED, container=container["name"], **facts)
            )
        return duration

    def _termination_message(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, code: int
    ) -> str:
        """Return the container's termination message, or the end of its log if the policy asks for that."""
        processes = self._tools.processes
        uses_log = code != 0 and container.get("terminationMessagePolicy") == "FallbackToLogsOnError"
        # Replaying a long-running script is expensive, so the file is read only if the script has ended by itself.
        has_ended = state.ending is not None and state.started_at + state.ending.after <= self._tools.now
        if not uses_log and not (has_ended and process_of(container, processes.image(container))):
            return ""
        history = processes.history(pod, container, runtime, state, state.started_at, self._tools.now)
        message = history.files.get(container.get("terminationMessagePath", ""), "")[-_MAX_MESSAGE_LENGTH:]
        if message or not uses_log:
            return message
        lines = "".join(text for _, text in history.lines).splitlines(keepends=True)
        return "".join(lines[-_MAX_LOG_LINES:])[-_MAX_LOG_LENGTH:]

    def handle_exit(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, code: int, reason: str = ""
    ) -> None:
        """Record that the container's process exited with *code*."""
        self._tools.processes.access_logs.client_exits(pod, container, runtime, state)
        # Files that it has written to volumes outlive it.
        self._tools.processes.flush_disks(state.found or (), (pod, container, runtime, state))
        self._tools.processes.updates.exits((pod, container, runtime, state))
        name = container_id(pod["metadata"]["uid"], container["name"], state.serial)
        reason = reason or ("Completed" if code == 0 else "Error")
        message = self._termination_message(pod, container, runtime, state, code)
        self.record(state, Termination(code, reason, message, state.started_at, self._tools.now, name))
        if len(runtime.containers) > 1:
            # Other containers' probes may target this container.
            self._probing.wake(pod, runtime)

    def record(self, state: ContainerRuntime, termination: Termination, reason: str = "") -> None:
        """Record a termination. With a *reason*, the container waits for a restart."""
        state.termination = termination
        state.state = WAITING if reason else TERMINATED
        state.reason, state.message = reason, ""
        state.stopping = False
        state.post_start = None
        if reason:
            state.last = termination
        self._probing.stop(state)

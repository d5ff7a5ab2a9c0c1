"""Schedules startup, readiness and liveness probes and acts on their results.

A probe whose result cannot change on its own is suspended until something changes in its pod, so healthy containers use
no simulation steps.

Sources: pkg/kubelet/prober/{worker,prober_manager}.go
"""

from collections.abc import Iterator

from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import SECOND, Dependencies
from k8scourse.kube.kubelet.probe_actions import ERROR, FAILURE, SUCCESS, Prober, ProbeResult
from k8scourse.kube.kubelet.reasons import probe_reason
from k8scourse.kube.kubelet.runtime import RUNNING, ContainerRuntime, PodRuntime, ProbeRun, all_containers
from k8scourse.kube.machinery.objects import Object

STARTUP, READINESS, LIVENESS = "Startup", "Readiness", "Liveness"
FIELDS = {STARTUP: "startupProbe", READINESS: "readinessProbe", LIVENESS: "livenessProbe"}
UNKNOWN = "unknown"
# Before the first result, a container is not started and not ready, but is considered alive.
_INITIAL_RESULTS = {STARTUP: UNKNOWN, READINESS: FAILURE, LIVENESS: SUCCESS}


class ProbeManager:
    """The probe workers of all containers."""

    def __init__(self, tools: Dependencies, prober: Prober) -> None:
        self._tools = tools
        self._prober = prober

    def begin(self, pod: Object, container: Object, state: ContainerRuntime, *, may_be_ready: bool) -> None:
        """Schedule the probes of a newly started container. Without probes, it is started and can be ready
        immediately.
        """
        # Discard the probes of the previous instance.
        state.probes = None
        state.started = "startupProbe" not in container
        state.ready = state.started and may_be_ready and "readinessProbe" not in container
        kinds = [kind for kind, field in FIELDS.items() if container.get(field)]
        if not kinds:
            return
        state.probes = {}
        # Until the startup probe has succeeded, the other two do not begin.
        for kind in [STARTUP] if not state.started else kinds:
            self._schedule_first(pod, container, state, kind)

    def _schedule_first(self, pod: Object, container: Object, state: ContainerRuntime, kind: str) -> None:
        delay = container[FIELDS[kind]].get("initialDelaySeconds", 0) * SECOND
        # initialDelaySeconds counts from the start of the container, not from the end of the startup probe.
        first = max(state.started_at + delay, self._tools.now)
        if state.probes is not None:
            state.probes[kind] = ProbeRun(_INITIAL_RESULTS[kind], first)
            self._tools.call(first, "probe", pod, container, state, kind, 0)

    def _schedule_next(
        self, pod: Object, container: Object, state: ContainerRuntime, kind: str, not_before: int
    ) -> None:
        """Schedule the next attempt at the first period boundary at or after *not_before*."""
        if state.probes is None:
            return
        run = state.probes[kind]
        period = container[FIELDS[kind]].get("periodSeconds", 10) * SECOND
        # Align attempts with the first one so that timers do not drift.
        periods = max(-(-(not_before - run.first) // period), (self._tools.now - run.first) // period + 1)
        run = state.probes[kind] = run._replace(turn=run.turn + 1, asleep=False)
        self._tools.call(run.first + periods * period, "probe", pod, container, state, kind, run.turn)

    def due(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, kind: str, turn: int
    ) -> str | None:
        """Run a due probe. Return "changed" if the pod's status changes, "kill" if the container must stop, else
        None.
        """
        run = (state.probes or {}).get(kind)
        # The sequence number identifies stale timers.
        if run is None or run.turn != turn or run.asleep or state.probes is None or state.kill_at is not None:
            return None
        # A terminating pod runs only its readiness probes (prober_manager.go StopLivenessAndStartup).
        if kind != READINESS and ("deletionTimestamp" in pod["metadata"] or runtime.eviction is not None):
            return None
        outcome = self._run_probe(pod, container, runtime, state, kind)
        # A probe error counts as neither success nor failure.
        if outcome.verdict == ERROR:
            self._schedule_next(pod, container, state, kind, self._tools.now)
            return None
        return self._apply_result(pod, container, state, kind, outcome)

    def _run_probe(
        self, pod: Object, container: Object, runtime: PodRuntime, state: ContainerRuntime, kind: str
    ) -> ProbeResult:
        """Run the probe and record an event if it fails. A never-ready image fails only its readiness probe."""
        probe = container[FIELDS[kind]]
        outcome = self._prober.run(pod, container, runtime, state, probe)
        image = self._tools.processes.image(container)
        # A scenario declared this image as never ready.
        if not image.ready and outcome.verdict != ERROR:
            text = messages.HTTP_CODE.format(code=503) if probe.get("httpGet") else outcome.text
            outcome = ProbeResult(FAILURE, text) if kind == READINESS else ProbeResult(SUCCESS)
        if outcome.verdict == FAILURE:
            text = messages.PROBE_FAILED.format(probe=kind, output=outcome.text)
            self._tools.event(pod, container, state, "Warning", "Unhealthy", text)
        elif outcome.verdict == ERROR:
            text = messages.PROBE_ERRORED.format(probe=kind, error=outcome.text)
            self._tools.event(pod, container, state, "Warning", "Unhealthy", text)
        failure = state.probe_failure
        if outcome.verdict != SUCCESS:
            target = pod, container, runtime, state
            state.probe_failure = probe_reason(self._tools, target, FIELDS[kind], outcome.text, outcome.why)
        elif failure is not None and failure.facts["probe"] == FIELDS[kind]:
            state.probe_failure = None
        return outcome

    def _apply_result(
        self, pod: Object, container: Object, state: ContainerRuntime, kind: str, outcome: ProbeResult
    ) -> str | None:
        probe, verdict = container[FIELDS[kind]], outcome.verdict
        probes = state.probes or {}
        run = probes[kind]
        # Thresholds count consecutive results.
        streak = run.streak + 1 if run.last == verdict else 1
        needed = probe.get("failureThreshold", 3) if verdict == FAILURE else probe.get("successThreshold", 1)
        decided = streak >= needed
        before = run.result
        if outcome.status is not None and (not run.statuses or run.statuses[-1][1] != outcome.status):
            run = run._replace(statuses=(*run.statuses, (self._tools.now, outcome.status)))
        probes[kind] = run._replace(last=verdict, streak=streak, result=verdict if decided else before)
        # Readiness takes a pod out of its Services, the other two restart the container.
        if decided and verdict == FAILURE and kind != READINESS:
            return "kill"
        if decided and kind == STARTUP:
            self._mark_started(pod, container, state)
            return "changed"
        # Keep probing while failing or below the threshold.
        if not decided or verdict == FAILURE:
            self._schedule_next(pod, container, state, kind, self._tools.now)
        elif outcome.changes_at is not None:
            self._schedule_next(pod, container, state, kind, outcome.changes_at)
        else:
            # The result is stable, so suspend the probe until something in the pod changes.
            probes[kind] = probes[kind]._replace(asleep=True)
        ready = probes[kind].result == SUCCESS
        if kind == READINESS and state.ready != ready:
            state.ready = ready
            return "changed"
        return None

    def _mark_started(self, pod: Object, container: Object, state: ContainerRuntime) -> None:
        state.started = True
        for kind in (READINESS, LIVENESS):
            if container.get(FIELDS[kind]):
                self._schedule_first(pod, container, state, kind)
        # Ready by default, now that the container counts as started.
        if not container.get(FIELDS[READINESS]):
            state.ready = self._tools.processes.image(container).ready

    def postpone(self, pod: Object, container: Object, state: ContainerRuntime, kind: str, turn: int) -> None:
        """Skip a probe because the kubelet is disconnected, and schedule the next attempt."""
        run = (state.probes or {}).get(kind)
        if run is not None and run.turn == turn:
            self._schedule_next(pod, container, state, kind, self._tools.now)

    def wake(self, pod: Object, runtime: PodRuntime) -> None:
        """Resume a pod's suspended probes at their next period."""
        for container, state in _probed_containers(pod, runtime):
            # Iterate over a copy, because scheduling modifies the dict.
            for kind, run in list((state.probes or {}).items()):
                if run.asleep:
                    self._schedule_next(pod, container, state, kind, self._tools.now)

    def stop(self, state: ContainerRuntime) -> None:
        """Stop the probes of a terminated container."""
        runs = (state.probes or {}).items()
        state.stopped_probes = tuple((kind, run) for kind, run in runs if kind != STARTUP or not state.started)
        state.probes = None
        # This removes the pod from Service endpoints.
        state.ready = state.started = False


def _probed_containers(pod: Object, runtime: PodRuntime) -> Iterator[tuple[Object, ContainerRuntime]]:
    for container in all_containers(pod):
        state = runtime.containers.get(container["name"])
        if state is not None and state.probes and state.state == RUNNING:
            yield container, state

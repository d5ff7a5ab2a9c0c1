"""Container logs and exec.

Sources: pkg/kubelet/kubelet_pods.go validateContainerLogStatus, staging/src/k8s.io/cri-client/pkg/logs/logs.go,
containerd internal/cri/server/container_exec.go
"""

from collections.abc import Mapping, Sequence

from k8scourse.kube.kubelet import messages
from k8scourse.kube.kubelet.dependencies import SECOND, Dependencies
from k8scourse.kube.kubelet.runtime import (
    CREATING,
    RUNNING,
    TERMINATED,
    ContainerRuntime,
    PodRuntime,
    Termination,
    container_id,
)
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import bad_request, internal_error, not_simulated
from k8scourse.kube.machinery.timestamps import format_time, parse_time


class Logs:
    """Serves the API server's log and exec requests."""

    def __init__(self, tools: Dependencies) -> None:
        self._tools = tools

    def log(self, pod: Object, container: Object, runtime: PodRuntime | None, query: Mapping[str, str]) -> str:
        """Return a container's log. Raises ApiError 400 if the container has never run.

        *query* may contain previous, tailLines, sinceSeconds, sinceTime, limitBytes and timestamps.
        """
        names = {"container": container["name"], "pod": pod["metadata"]["name"]}
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        if runtime is None or state is None:
            raise bad_request(messages.NOT_AVAILABLE.format(**names))
        start, end = self._span(state, names, previous=query.get("previous") in ("true", "1"))
        # Logs are computed on demand from the command, the image and the elapsed time.
        lines = self._tools.processes.log(pod, container, runtime, state, start, end)
        since = self._since(query)
        lines = [line for line in lines if line[0] >= since]
        if query.get("tailLines"):
            count = int(query["tailLines"])
            # tailLines=0 returns nothing, but `[-0:]` would return everything.
            lines = lines[-count:] if count else []
        stamped = query.get("timestamps") in ("true", "1")
        text = "".join(f"{format_timestamp(at)} {line}" if stamped else line for at, line in lines)
        # limitBytes can truncate in the middle of a line.
        return text[: int(query["limitBytes"])] if query.get("limitBytes") else text

    def _span(self, state: ContainerRuntime, names: Mapping[str, str], *, previous: bool) -> tuple[int, int]:
        """Return the start and end times of the requested container instance."""
        if previous:
            # A container that failed to be created has a termination state but no log.
            if state.last is None or not state.last.container_id:
                raise bad_request(messages.NO_PREVIOUS.format(**names))
            return self._terminated_span(state.last, names)
        if state.post_start is not None:
            raise bad_request(messages.WAITING_FOR.format(reason=CREATING, **names))
        if state.state == RUNNING:
            return state.started_at, self._tools.now
        if state.state == TERMINATED and state.termination is not None:
            return self._terminated_span(state.termination, names)
        # Between two restarts, the log is that of the last run.
        if state.last is not None:
            return self._terminated_span(state.last, names)
        reasons = {"ErrImagePull": messages.CANNOT_PULL, "ImagePullBackOff": messages.FAILING_TO_PULL}
        reason = reasons.get(state.reason, state.reason)
        raise bad_request(messages.WAITING_FOR.format(reason=reason, **names))

    def _terminated_span(self, end: Termination, names: Mapping[str, str]) -> tuple[int, int]:
        if not end.container_id:
            raise bad_request(messages.IS_TERMINATED.format(**names))
        return end.started_at or end.finished_at, end.finished_at

    def _since(self, query: Mapping[str, str]) -> int:
        if query.get("sinceSeconds"):
            return self._tools.now - int(query["sinceSeconds"]) * SECOND
        return parse_time(query["sinceTime"]) if query.get("sinceTime") else 0

    def execute(self, pod: Object, container: Object, runtime: PodRuntime | None, command: Sequence[str]) -> Object:
        """Run *command* in the container and return stdout, stderr and exitCode.

        Raises ApiError if the container is not running, the image lacks the program, or the command is not simulated.
        """
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        self.check_executable(pod, container, runtime, command)
        result = (
            self._tools.processes.execute_and_persist(pod, container, runtime, state, command, for_client=True)
            if runtime and state
            else None
        )
        # Report an unsupported command instead of guessing its output.
        if result is None:
            raise not_simulated(f"the command {' '.join(command)!r} in a container")
        response: Object = {"stdout": result.output, "stderr": result.errors, "exitCode": result.code}
        return {**response, "notes": [entry.note for entry in result.assumed]} if result.assumed else response

    def check_executable(
        self, pod: Object, container: Object, runtime: PodRuntime | None, command: Sequence[str]
    ) -> None:
        """Raise ApiError if the container is not running or cannot start *command*."""
        state = runtime.containers.get(container["name"]) if runtime is not None else None
        # Exec needs a running process whose namespaces it can join.
        if runtime is None or state is None or state.state != RUNNING:
            raise internal_error(messages.NOT_RUNNING.format(container=container["name"]))
        processes = self._tools.processes
        missing = processes.missing_program(pod, container, runtime, state, command)
        if missing is not None:
            name = container_id(pod["metadata"]["uid"], f"{container['name']}/exec", state.serial)
            # The id in the message is that of the exec and not of the container.
            text = messages.EXEC_ERROR.format(id=name.rpartition("/")[2], error=missing)
            raise internal_error(f"error executing command in container: {text}: unknown")


def format_timestamp(instant: int) -> str:
    """Format a timestamp as containerd does: RFC 3339 with nanoseconds."""
    fraction = instant % SECOND
    return f"{format_time(instant)[:-1]}.{fraction:09d}Z"

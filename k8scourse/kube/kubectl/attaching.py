"""Attaching to a pod that a command created, and waiting for it to exit.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/run/run.go handleAttachPod, waitForPod.
"""

from collections.abc import Callable

from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.kubectl import streaming
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.waiting import Waiter, Waiting
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events

NOTICE = (
    "All commands and output from this session will be recorded in container logs, including credentials and sensitive "
    "information passed through the command prompt.\n"
    "If you don't see a command prompt, try pressing enter.\n"
)
_COMPLETED = ("Succeeded", "Failed")


def attach_to_pod(session: Session, pod: Object, container: str) -> Events:
    """Wait until the pod is ready or finished, then show the container's output. Raises KubectlError on timeout."""
    # A pod may finish before it is ever seen as ready.
    pod = yield from _wait_for_pod(
        session, pod, "be ready", lambda found: _phase(found) in _COMPLETED or is_pod_ready(found)
    )
    # Output from before the attach is available only in the log.
    session.terminal.out(_log(session, pod, container))
    if _phase(pod) in _COMPLETED:
        return
    yield from _attach(session, pod, container)


def attach_to_container(session: Session, pod: Object, container: str) -> Events:
    """Wait until a debug container is running or terminated, then show its output."""

    def state(found: Object) -> Object:
        status = found.get("status") or {}
        # A debug container is ephemeral, or a regular container in a copied pod.
        fields = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
        every = (each for field in fields for each in status.get(field) or ())
        return next((each.get("state") or {} for each in every if each["name"] == container), {})

    def has_started(found: Object) -> bool:
        return bool(state(found).keys() & {"running", "terminated"})

    pod = yield from _wait_for_pod(session, pod, f"start the container {container}", has_started)
    if "terminated" in state(pod):
        session.terminal.out(_log(session, pod, container))
    else:
        yield from _attach(session, pod, container)


def attach(session: Session, pod: Object, container: str) -> Events:
    """Connect to a container's main process until it exits. Raises ApiError."""
    terminal = streaming.uses_terminal(session)
    if not session.flag("quiet"):
        session.terminal.err(NOTICE)
    connection = session.connect("POST", _path(session, pod, "attach"), query={"container": container})
    stdin = session.stdin or "" if session.flag("stdin") else None
    code = yield from streaming.relay(session, connection, connection.attach(stdin, terminal=terminal))
    session.console.missing = connection.missing
    session.api.unknown_output = connection.unknown or session.api.unknown_output
    session.console.notes += connection.take_notes()
    # The main process's own exit code is only in the pod's status, so this one is a refusal.
    if code:
        raise KubectlError(f"could not attach to container {container}", exit_code=code)


def _attach(session: Session, pod: Object, container: str) -> Events:
    try:
        yield from attach(session, pod, container)
    except ApiError as error:
        name = pod["metadata"]["name"]
        reason = f"unable to upgrade connection: {error.message}"
        text = f"warning: couldn't attach to pod/{name}, falling back to streaming logs: {reason}\n"
        session.terminal.err(text)
        session.terminal.out(_log(session, pod, container))


def wait_for_exit(session: Session, pod: Object, *, restarts: bool) -> Events:
    """Advance time until the pod finishes or, if *restarts* is true, until it succeeds.

    Raises KubectlError on timeout, or with the container's exit code if the pod fails.
    """
    # With restarts a failure may still be followed by a success.
    ends = _COMPLETED[:1] if restarts else _COMPLETED
    pod = yield from _wait_for_pod(session, pod, "finish", lambda found: _phase(found) in ends)
    if _phase(pod) == "Succeeded":
        return
    name = f"{pod['metadata']['namespace']}/{pod['metadata']['name']}"
    # `kubectl run` creates single-container pods.
    statuses = (pod.get("status") or {}).get("containerStatuses") or [{}]
    ended = (statuses[0].get("state") or {}).get("terminated") or {}
    # A pod can fail without a container error, for example when it is evicted.
    if not ended.get("exitCode"):
        raise KubectlError(f"pod {name} failed with unknown exit code")
    text = f"pod {name} terminated ({ended.get('reason', '')})\n{ended.get('message', '')}"
    raise KubectlError(text, exit_code=ended["exitCode"], bare=True)


def _wait_for_pod(session: Session, pod: Object, goal: str, condition: Callable[[Object], bool]) -> Waiting[Object]:
    """Return the pod once *condition* holds. Raises KubectlError after --pod-running-timeout."""
    metadata, resource = pod["metadata"], session.resource_of("v1", "Pod")
    found = [pod]

    def holds() -> bool:
        # A deleted pod keeps its initial state, so the wait times out.
        found[0] = session.api.find(resource, metadata["namespace"], metadata["name"]) or pod
        return condition(found[0])

    waiter = Waiter(session, session.flag("pod-running-timeout") or None)
    if not (yield from waiter.until(holds, lambda: f"pods/{metadata['name']} to {goal}")):
        raise KubectlError("timed out waiting for the condition")
    return found[0]


def _phase(pod: Object) -> str:
    return (pod.get("status") or {}).get("phase", "")


def _path(session: Session, pod: Object, subresource: str) -> str:
    metadata = pod["metadata"]
    return session.api.path(session.resource_of("v1", "Pod"), metadata["namespace"], metadata["name"], subresource)


def _log(session: Session, pod: Object, container: str) -> str:
    return str(session.api.call("GET", _path(session, pod, "log"), query={"container": container}))

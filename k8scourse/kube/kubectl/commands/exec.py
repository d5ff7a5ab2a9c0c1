"""`kubectl exec`: runs a command in a container.

Outside a shell and without input, the command runs to completion in one request and takes no virtual time.

Source: staging/src/k8s.io/kubectl/pkg/cmd/exec/exec.go.
"""

from k8scourse.kube.kubectl import pod_containers, streaming
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.resource_builder import Builder
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events

_FROM_KUBELET = 500
"""Errors with this status or higher come from the kubelet. Lower ones prevent the connection upgrade."""


def run(session: Session) -> Events:
    """Run the command after `--`. Raises KubectlError or ApiError."""
    words, dash = session.words, session.arguments.words_before_dash
    # `exec -f pod.yaml -- date` has no name before the dash.
    name = words[0] if words and dash != 0 else ""
    files = session.flag("filename")
    # The legacy form without `--` treated all arguments after the pod as the command.
    if dash < 0 and (len(words) > 1 or (words and files)):
        raise session.usage("exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
    command = words[dash:] if dash >= 0 else []
    if not name and not files:
        raise KubectlError("pod, type/name or --filename must be specified")
    if not command:
        raise KubectlError("you must specify at least one command for the container")
    pod = select_pod(session, name, files)
    phase = (pod.get("status") or {}).get("phase", "")
    if phase in ("Succeeded", "Failed"):
        # There are no containers left to run anything in.
        raise KubectlError(f"cannot exec into a container in a completed pod; current phase is {phase}")
    container = select_container(session, pod)
    yield from _execute(session, pod, container, command)


def select_pod(session: Session, name: str, files: list[str]) -> Object:
    """Return the Pod that a name or file refers to."""
    infos, errors = (
        Builder(session, names_of=("pods", [name]) if name else None, files=files, flatten=True).do().infos()
    )
    raise_all(errors)
    if len(infos) != 1:
        raise KubectlError("cannot exec into multiple objects at a time")
    pods = pod_containers.pods_of(session, infos[0], session.flag("pod-running-timeout"))
    return pods[0]


def select_container(session: Session, pod: Object) -> str:
    """Return the container that -c selects, or the default one."""
    preset = session.annotation(pod, "Pod", pod_containers.DEFAULT_CONTAINER)
    # The annotation selects the main container in a pod with sidecars.
    name = session.flag("container") or preset
    if name and not pod_containers.has_container(pod, name):
        raise pod_containers.invalid_container_error(pod, name)
    if name:
        return name
    name = pod["spec"]["containers"][0]["name"]
    if pod_containers.has_multiple_containers(pod) and not session.flag("quiet"):
        names = pod_containers.container_names(pod)
        session.terminal.err(f"Defaulted container {go_quote(name)} out of: {names}\n")
    return name


def _execute(session: Session, pod: Object, container: str, command: list[str]) -> Events:
    metadata = pod["metadata"]
    path = session.api.path(session.resource_of("v1", "Pod"), metadata["namespace"], metadata["name"], "exec")
    options = {
        "kind": "PodExecOptions",
        "apiVersion": "v1",
        "container": container,
        "command": command,
        "stdin": bool(session.flag("stdin")),
        "stdout": True,
        "stderr": True,
    }
    # Without -i the container's standard input is closed.
    stdin = session.stdin or "" if session.flag("stdin") else ""
    terminal = streaming.uses_terminal(session)
    try:
        if stdin or session.console.is_shell:
            connection = session.connect("POST", path, body=options)
            code = yield from streaming.relay(
                session, connection, connection.execute(command, stdin, terminal=terminal)
            )
            session.console.missing = connection.missing
            session.api.unknown_output = connection.unknown
            session.console.notes += connection.take_notes()
        else:
            response = session.api.call("POST", path, body=options)
            session.terminal.out(response.get("stdout", ""))
            session.terminal.err(response.get("stderr", ""))
            session.console.notes += response.get("notes", ())
            code = response.get("exitCode", 0)
    except ApiError as error:
        # Pass simulator errors through unchanged.
        if error.reason == "NotSimulated":
            raise
        prefix = "" if error.code >= _FROM_KUBELET else "unable to upgrade connection: "
        raise KubectlError(prefix + error.message) from error
    if code:
        # The command's exit code becomes kubectl's own, so that scripts can act on it.
        raise KubectlError(f"command terminated with exit code {code}", exit_code=code, bare=True)

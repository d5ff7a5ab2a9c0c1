"""`kubectl cp`: copy a file into a container, or out of one.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go. The real program packs with tar, which the image must have.
"""

from pathlib import PurePosixPath
from typing import NamedTuple

from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.kubectl.pod_containers import DEFAULT_CONTAINER
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.status import ApiError

_BAD_FORM = "filespec must match the canonical format: [[namespace/]pod:]file/path"


class _FileSpec(NamedTuple):
    path: str
    pod: str = ""
    namespace: str = ""


def run(session: Session) -> None:
    """Copy the file. Raises KubectlError or ApiError."""
    if len(session.words) != 2:
        raise KubectlError("source and destination are required")
    source, target = map(_parse_file_spec, session.words)
    if source.pod and target.pod:
        raise KubectlError("one of src or dest must be a local file specification")
    if not source.path or not target.path:
        raise KubectlError("filepath can not be empty")
    if not source.pod and not target.pod:
        raise KubectlError("one of src or dest must be a remote file specification")
    if target.pod:
        _copy_in(session, source.path, target)
    else:
        _copy_out(session, source, target.path)


def _parse_file_spec(text: str) -> _FileSpec:
    pod, colon, path = text.partition(":")
    if not colon:
        return _FileSpec(text)
    namespace, _, name = pod.rpartition("/")
    if not pod or "/" in namespace:
        raise KubectlError(_BAD_FORM)
    return _FileSpec(path, name, namespace)


def _copy_in(session: Session, path: str, target: _FileSpec) -> None:
    if session.files.folder(path) is not None:
        raise NotSimulatedError("copying folders")
    try:
        content = session.files.read_bytes(path)
    except KubectlError as error:
        raise KubectlError(f"{path} doesn't exist in local filesystem") from error
    try:
        text = content.decode()
    except UnicodeDecodeError:
        raise NotSimulatedError("copying binary files") from None
    inside = target.path
    # Copying fails if the image has no tar.
    _execute(session, target, ["tar"])
    if _execute(session, target, ["test", "-d", inside]).get("exitCode", 0) == 0:
        inside = f"{inside.rstrip('/')}/{PurePosixPath(path).name}"
    _check(_execute(session, target, ["sh", "-c", 'printf "%s" "$1" > "$0"', inside, text]))
    if text.startswith("#!"):
        _execute(session, target, ["chmod", "+x", inside])
        session.console.notes.append(f"local files have no modes; {path} is assumed to be executable.")


def _copy_out(session: Session, source: _FileSpec, path: str) -> None:
    _execute(session, source, ["tar"])
    if _execute(session, source, ["test", "-d", source.path]).get("exitCode", 0) == 0:
        raise NotSimulatedError("copying folders")
    response = _execute(session, source, ["cat", source.path])
    if response.get("exitCode", 0):
        session.terminal.err(f"tar: {source.path.lstrip('/')}: Cannot stat: No such file or directory\n")
        raise KubectlError(f"{source.path} no such file or directory")
    if source.path.startswith("/"):
        session.terminal.err("tar: Removing leading `/' from member names\n")
    session.files.write(path, str(response.get("stdout", "")), PurePosixPath(source.path).name)


def _execute(session: Session, spec: _FileSpec, command: list[str]) -> dict[str, str | int]:
    namespace = spec.namespace or session.namespace
    resource = session.resource_of("v1", "Pod")
    pod = session.api.get(resource, namespace, spec.pod)
    container = session.flag("container") or session.annotation(pod, "Pod", DEFAULT_CONTAINER)
    options = {
        "kind": "PodExecOptions",
        "apiVersion": "v1",
        "container": container or pod["spec"]["containers"][0]["name"],
        "command": command,
        "stdout": True,
        "stderr": True,
    }
    try:
        return session.api.call("POST", session.api.path(resource, namespace, spec.pod, "exec"), body=options)
    except ApiError as error:
        if error.reason == "NotSimulated":
            raise
        raise KubectlError(error.message) from error


def _check(response: dict[str, str | int]) -> None:
    code = response.get("exitCode", 0)
    if code:
        text = f"{str(response.get('stderr', '')).strip()}\ncommand terminated with exit code {code}"
        raise KubectlError(text.strip(), exit_code=int(code), bare=True)

"""`kubectl attach`: connects to the main process of a container.

Source: staging/src/k8s.io/kubectl/pkg/cmd/attach/attach.go.
"""

from k8scourse.kube.kubectl.attaching import attach
from k8scourse.kube.kubectl.commands.exec import select_container, select_pod
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.shell.events import Events


def run(session: Session) -> Events:
    """Show the container's new output and, with -i, send it input. Raises KubectlError or ApiError."""
    if not session.words:
        raise KubectlError("at least 1 argument is required for attach")
    pod = select_pod(session, "/".join(session.words), [])
    phase = (pod.get("status") or {}).get("phase", "")
    if phase in ("Succeeded", "Failed"):
        raise KubectlError(f"cannot attach a container in a completed pod; current phase is {phase}")
    yield from attach(session, pod, select_container(session, pod))

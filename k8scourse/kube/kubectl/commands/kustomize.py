"""kubectl kustomize."""

from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.kubectl.manifests import kustomize
from k8scourse.kube.kubectl.session import Session


def run(session: Session) -> None:
    """Print the objects of a kustomization, or write them to a file. Raises KubectlError."""
    session.reject_flags("enable-alpha-plugins", "enable-helm", "load-restrictor")
    if len(session.words) > 1:
        raise KubectlError("specify one path to kustomization.yaml")
    text = kustomize(session, session.words[0] if session.words else ".")
    if not (path := session.flag("output")):
        session.terminal.out(text)
    elif session.files.workspace.kind(path) == "directory":
        raise NotSimulatedError("`kubectl kustomize --output` with a directory")
    else:
        session.files.write(path, text, "")

"""The change-cause annotation set by --record.

Kubernetes: staging/src/k8s.io/cli-runtime/pkg/genericclioptions/record_flags.go.
"""

from k8scourse.kube.apiserver.request import MERGE_PATCH
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object

ANNOTATION = "kubernetes.io/change-cause"


def with_change_cause(session: Session, obj: Object) -> Object:
    """Return *obj* with the command line as its change cause if --record is set."""
    # Despite its help text, kubectl does not update an existing cause without the flag (ToRecorder).
    if not session.flag("record"):
        return obj
    metadata = obj["metadata"]
    annotations = {**(metadata.get("annotations") or {}), ANNOTATION: command_text(session)}
    return {**obj, "metadata": {**metadata, "annotations": annotations}}


def record(session: Session, info: Info) -> Object | None:
    """Patch the change cause of a stored object if --record is set, and return the result or None."""
    if not session.flag("record") or session.dry_run() == "client":
        return None
    patch = {"metadata": {"annotations": {ANNOTATION: command_text(session)}}}
    dry_run = session.server_dry_run()
    return session.api.patch(info.resource, info.namespace, info.name, patch, MERGE_PATCH, dryRun=dry_run)


def command_text(session: Session) -> str:
    """Return the command line with positional arguments first, followed by --flag=value pairs."""
    flags = (f"--{name}={value}" for name, value in session.arguments.texts)
    return " ".join((session.command, *session.words, *flags))

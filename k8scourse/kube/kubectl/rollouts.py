"""Helpers shared by the `kubectl rollout` subcommands.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/rollout.
"""

from collections.abc import Callable

from k8scourse.kube.kubectl import changes
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, BuilderResult, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError

_WORKLOADS = frozenset(
    {
        *(("", kind) for kind in ("Pod", "ReplicationController")),
        *(("apps", kind) for kind in ("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet")),
        *(("batch", kind) for kind in ("CronJob", "Job")),
    }
)


def resolve_targets(session: Session) -> BuilderResult:
    """Resolve the objects specified on the command line. Raises KubectlError."""
    if not session.words and not session.inputs:
        raise KubectlError("required resource not specified")
    return Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        allow_empty_selector=True,
        flatten=True,
        latest=True,
    ).do()


def check_revision(number: int) -> None:
    """Raise KubectlError for a negative --revision."""
    if number < 0:
        raise KubectlError(f"revision must be a positive integer: {number}")


def no_resources(session: Session) -> None:
    """Print that no resources were found."""
    session.terminal.err(f"No resources found in {session.namespace} namespace.\n")


def unsupported(info: Info, what: str, message: str) -> KubectlError:
    """Return the error for a kind without rollouts. *message* is used only for workload kinds (apps.Accept)."""
    resource = info.resource
    kind = f"{resource.kind}.{resource.group}" if resource.group else resource.kind
    if (resource.group, resource.kind) in _WORKLOADS:
        return KubectlError(f"{message} for {go_quote(kind)}")
    # As Go prints the structure.
    element = f"{{{resource.group} {resource.kind}}}"
    return KubectlError(f"error retrieving {what} for {go_quote(kind)}, no visitor method exists for {element}")


def patch_each(
    session: Session,
    mutate: Callable[[Object], Object],
    operation: str,
    on_unchanged: Callable[[Info], str | KubectlError],
) -> None:
    """Patch each object and print *operation*. *on_unchanged* returns the message or error for an empty patch."""
    infos, errors = resolve_targets(session).infos()
    if not infos and not errors:
        # A selector that matches nothing is not an error.
        return no_resources(session)
    show = result_printer(session)
    for info in infos:
        before = info.obj or {}
        try:
            patch, content_type = changes.patch_between(session, info, before, mutate(before))
        # Continue with the other objects.
        except KubectlError as error:
            errors.append(KubectlError(f'error: {info.resource.group_resource} "{info.name}" {error.message}'))
            continue
        if not patch:
            result = on_unchanged(info)
            if isinstance(result, KubectlError):
                errors.append(result)
            else:
                show(before, result)
            continue
        try:
            show(changes.send(session, info, patch, content_type), operation)
        except ApiError as rejection:
            errors.append(KubectlError(f"failed to patch: {rejection.message}"))
    return raise_all(errors)

"""`kubectl scale`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/scale/scale.go and pkg/scale/scale.go.
"""

from typing import Any

from k8scourse.kube.apiserver.request import MERGE_PATCH
from k8scourse.kube.kubectl.change_cause import record
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.waiting import Waiter
from k8scourse.kube.shell.events import Events


def run(session: Session) -> Events:
    """Set the replica count. Raises KubectlError, ApiError or AggregateError."""
    if not session.changed("replicas"):
        raise KubectlError('required flag(s) "replicas" not set')
    session.dry_run()
    replicas, expected = session.flag("replicas"), session.flag("current-replicas")
    if replicas < 0:
        raise KubectlError("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
    # -1 means no precondition.
    if expected < -1:
        raise KubectlError("The --current-replicas must specify an integer of -1 or greater")
    infos, errors = (
        Builder(
            session,
            words=session.words,
            files=session.inputs,
            recursive=session.flag("recursive"),
            label_selector=session.flag("selector"),
            allow_empty_selector=session.flag("all"),
            flatten=True,
        )
        .do()
        .infos()
    )
    # A resourceVersion applies to a single object.
    if session.flag("resource-version") and len(infos) > 1:
        raise KubectlError("cannot use --resource-version with multiple resources")
    # If some objects were found, scale them before reporting errors.
    if not infos:
        raise_all(errors)
        raise KubectlError("no objects passed to scale")
    for info in infos:
        yield from _scale(session, info, replicas, expected)
    raise_all(errors)


def _scale(session: Session, info: Info, replicas: int, expected: int) -> Events:
    show, obj = result_printer(session), info.obj or {}
    # The scale subresource is the same for all kinds, regardless of the name of their replica field.
    if session.dry_run() != "client":
        version = session.flag("resource-version")
        # Preconditions require a read and an update. Otherwise, a patch avoids conflicts.
        if expected != -1 or version:
            _update(session, info, replicas, expected, version)
        else:
            session.api.patch(
                info.resource,
                info.namespace,
                info.name,
                {"spec": {"replicas": replicas}},
                MERGE_PATCH,
                subresource="scale",
                dryRun=session.server_dry_run(),
            )
        yield from _wait(session, info, replicas)
    # A second request: the subresource has no annotations.
    record(session, info)
    # Print the original object with the new count. The replicas field is known only for built-in kinds.
    if info.resource.group in ("", "apps"):
        obj = {**obj, "spec": {**(obj.get("spec") or {}), "replicas": replicas}}
    show(obj, "scaled")


def _update(session: Session, info: Info, replicas: int, expected: int, version: str) -> None:
    """Read and update the scale subresource, checking the preconditions."""
    scale: dict[str, Any] = session.api.get(info.resource, info.namespace, info.name, subresource="scale")
    current = (scale.get("spec") or {}).get("replicas", 0)
    if expected not in (-1, current):
        raise KubectlError(f"Expected replicas to be {expected}, was {current}")
    found = scale["metadata"].get("resourceVersion", "")
    if version and found != version:
        raise KubectlError(f"Expected resource version to be {version}, was {found}")
    changed = {**scale, "spec": {**(scale.get("spec") or {}), "replicas": replicas}}
    session.api.replace(
        info.resource, info.namespace, info.name, changed, subresource="scale", dryRun=session.server_dry_run()
    )


def _wait(session: Session, info: Info, replicas: int) -> Events:
    timeout = session.flag("timeout")
    if not timeout or session.dry_run() != "none":
        return

    def reached() -> bool:
        scale = session.api.get(info.resource, info.namespace, info.name, subresource="scale")
        # Wait until both the desired and the observed counts match.
        return scale["spec"].get("replicas", 0) == replicas == (scale.get("status") or {}).get("replicas", 0)

    if not (yield from Waiter(session, timeout).until(reached, lambda: f"{info.label} to have {replicas} replicas")):
        raise KubectlError(f"timed out waiting for {info.name!r} to be synced".replace("'", '"'))

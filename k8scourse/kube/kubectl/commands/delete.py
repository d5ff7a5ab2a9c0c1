"""`kubectl delete`: deletes objects by name, selector, or file and waits for their removal.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/delete/delete.go and cmd/wait/delete.go.
"""

from dataclasses import dataclass
from typing import Any

from k8scourse.kube.component_helpers.pod_status import is_terminating
from k8scourse.kube.kubectl.errors import KubectlError, with_source
from k8scourse.kube.kubectl.resource_builder import Builder, BuilderResult, Info
from k8scourse.kube.kubectl.session import FALSE_WORDS, TRUE_WORDS, Session
from k8scourse.kube.kubectl.waiting import Waiter, Waiting
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events, Wait

_IMMEDIATE = (
    "Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may "
    "continue to run on the cluster indefinitely."
)
_CLUSTER_SCOPED = "deleting cluster-scoped resources, not scoped to the provided namespace"
_POLICIES = {"background": "Background", "foreground": "Foreground", "orphan": "Orphan"}
_LEGACY_CASCADE_VALUES = {**dict.fromkeys(TRUE_WORDS, "background"), **dict.fromkeys(FALSE_WORDS, "orphan")}
"""Maps the deprecated boolean values of --cascade to policies."""


@dataclass(frozen=True, slots=True)
class DeleteOptions:
    """The options of a delete command."""

    grace_period: int = -1
    cascade: str = "background"
    name_only: bool = False
    quiet: bool = False
    warn_cluster_scope: bool = False


def run(session: Session) -> Events:
    """Delete the specified objects. Raises KubectlError, ApiError, or AggregateError."""
    session.reject_flags("raw", "interactive")
    options = _options(session)
    result = Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        field_selector=session.flag("field-selector"),
        select_all=session.flag("all"),
        all_namespaces=session.flag("all-namespaces"),
        require_object=False,
        flatten=True,
    ).do()
    _validate(session, options)
    # With --all or a selector, ignore objects that have already been deleted.
    chosen = bool(session.flag("all") or session.flag("selector") or session.flag("field-selector"))
    result.ignore_not_found = session.flag("ignore-not-found") if session.changed("ignore-not-found") else chosen
    deleted = delete_all(session, result, options)
    if session.flag("wait") and session.dry_run() == "none":
        yield from wait_for_removal(session, deleted, in_background=session.console.is_background)


def _options(session: Session) -> DeleteOptions:
    grace, force = session.flag("grace-period"), session.flag("force")
    # --now is one second, not zero: the kubelet still gets to stop the containers.
    if session.flag("now"):
        if grace != -1:
            raise KubectlError("--now and --grace-period cannot be specified together")
        grace = 1
    # A grace period of zero skips the kubelet and requires --force.
    if grace == 0 and not force:
        grace = 1
    if force and grace < 0:
        grace = 0
    return DeleteOptions(
        grace_period=grace,
        cascade=parse_cascade(session),
        name_only=session.flag("output") == "name",
        warn_cluster_scope=session.namespace_given and not session.flag("all-namespaces"),
    )


def parse_cascade(session: Session) -> str:
    """Return the cascade policy, warning about deprecated boolean values (parseCascadingFlag)."""
    value = session.flag("cascade")
    if value in _LEGACY_CASCADE_VALUES:
        today = _LEGACY_CASCADE_VALUES[value]
        text = f"--cascade={value} is deprecated (boolean value) and can be replaced with --cascade={today}."
        session.terminal.err(f"warning: {text}\n")
        return today
    if value not in _POLICIES:
        raise KubectlError(f'invalid cascade value ({value}). Must be "background", "foreground", or "orphan"')
    return value


def _validate(session: Session, options: DeleteOptions) -> None:
    if session.flag("output") not in ("", "name"):
        raise KubectlError(f"unexpected -o output mode: {session.flag('output')}. We only support '-o name'")
    if session.flag("all") and session.flag("selector"):
        raise KubectlError("cannot set --all and --selector at the same time")
    if session.flag("all") and session.flag("field-selector"):
        raise KubectlError("cannot set --all and --field-selector at the same time")
    if session.flag("force"):
        if options.grace_period > 0:
            raise KubectlError("--force and --grace-period greater than 0 cannot be specified together")
        session.terminal.warn(_IMMEDIATE)


def delete_all(session: Session, result: BuilderResult, options: DeleteOptions) -> list[tuple[Info, str]]:
    """Delete the objects in *result*, and print a line for each. Return them with their UIDs."""
    deleted: list[tuple[Info, str]] = []
    found: list[Info] = []
    warn = options.warn_cluster_scope
    dry_run = session.dry_run()

    def delete(info: Info) -> None:
        nonlocal warn
        found.append(info)
        if warn and not info.resource.namespaced:
            session.terminal.warn(_CLUSTER_SCOPED)
            warn = False
        # A client dry run does not check that a named object exists.
        if dry_run != "client":
            answer = _delete(session, info, options)
            # The uid distinguishes this object from a replacement with the same name.
            deleted.append((info, _uid(answer)))
        if not options.quiet:
            session.terminal.line(_deleted_message(info, options, dry_run))

    result.visit(delete)
    if not found:
        session.terminal.line("No resources found")
    return deleted


def _delete(session: Session, info: Info, options: DeleteOptions) -> Any:
    body: dict[str, Any] = {"propagationPolicy": _POLICIES[options.cascade]}
    if options.grace_period >= 0:
        body["gracePeriodSeconds"] = options.grace_period
    if session.server_dry_run():
        body["dryRun"] = ["All"]
    try:
        return session.api.delete(info.resource, info.namespace, info.name, body, dryRun=session.server_dry_run())
    except ApiError as error:
        raise with_source("deleting", info.source, error) from error


def _uid(response: Any) -> str:
    # An immediate deletion returns a Status, and a graceful one returns the object.
    if response.get("kind") == "Status":
        return (response.get("details") or {}).get("uid", "")
    return (response.get("metadata") or {}).get("uid", "")


def _deleted_message(info: Info, options: DeleteOptions, dry_run: str) -> str:
    resource = info.resource
    kind = resource.kind.lower() + (f".{resource.group}" if resource.group else "")
    if options.name_only:
        return f"{kind}/{info.name}"
    words = "force deleted" if options.grace_period == 0 else "deleted"
    if resource.namespaced:
        words += f" from {info.namespace} namespace"
    words += {"client": " (dry run)", "server": " (server dry run)"}.get(dry_run, "")
    return f'{kind} "{info.name}" {words}'


def wait_for_removal(session: Session, deleted: list[tuple[Info, str]], *, in_background: bool = False) -> Events:
    """Wait until each object is removed or replaced. Raises KubectlError on timeout.

    *in_background* lets the shell run other commands meanwhile, such as the one that removes a finalizer.
    """
    # One limit for all objects together.
    waiter = Waiter(session, session.flag("timeout") or None)
    for info, uid in deleted:
        try:
            while in_background and session.clock.now < waiter.end and not is_gone(session, info, uid):
                yield from Wait(waiter.end, watches=True).send()
            gone = yield from wait_until_gone(session, waiter, info, uid)
        except ApiError as error:
            # Skip waiting if the user may delete the object but not read it.
            if error.reason in ("Forbidden", "MethodNotAllowed"):
                return
            raise
        if not gone:
            raise KubectlError(f"timed out waiting for the condition on {info.label}")


def wait_until_gone(session: Session, waiter: Waiter, info: Info, uid: str) -> Waiting[bool]:
    """Return whether the object is removed before the user's timeout. Raises StillWaitingError."""

    def awaited() -> str:
        obj = session.api.find(info.resource, info.namespace, info.name) or {"metadata": {}}
        return (
            f"{info.label}, which is being deleted, to disappear"
            if is_terminating(obj)
            else f"the deletion of {info.label}"
        )

    return waiter.until(lambda: is_gone(session, info, uid), awaited)


def is_gone(session: Session, info: Info, uid: str) -> bool:
    """Return whether an object has been removed. Raises ApiError."""
    obj = session.api.find(info.resource, info.namespace, info.name)
    # A different uid means that a controller, such as the StatefulSet controller, recreated the object.
    return obj is None or (bool(uid) and obj["metadata"].get("uid") != uid)

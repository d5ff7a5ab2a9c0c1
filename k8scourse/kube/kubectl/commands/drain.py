"""`kubectl cordon`, `uncordon` and `drain`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/drain/drain.go and pkg/drain/cordon.go.
"""

from k8scourse.kube.apiserver.request import STRATEGIC_MERGE_PATCH
from k8scourse.kube.kubectl.draining import Drainer, DrainOptions
from k8scourse.kube.kubectl.errors import KubectlError, PreformattedError, message_of, raise_all
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import labels
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events


def run(session: Session) -> Events:
    """Cordon, uncordon, or drain nodes. Raises KubectlError, ApiError, or AggregateError."""
    command = session.command.rpartition(" ")[2]
    if not session.words and not session.changed("selector"):
        raise session.usage(f"USAGE: {command} NODE [flags]")
    if session.words and session.flag("selector"):
        raise session.usage("error: cannot specify both a node name and a --selector option")
    session.dry_run()
    # Validate first so that an error does not leave a node cordoned.
    _check_pod_selector(session)
    nodes = _nodes(session)
    # Cordon before draining so that no new pods are scheduled.
    _set_unschedulable(session, nodes, unschedulable=command != "uncordon")
    if command == "drain":
        yield from _drain(session, nodes)


def _check_pod_selector(session: Session) -> None:
    if not session.flag("pod-selector"):
        return
    try:
        labels.parse_selector(session.flag("pod-selector"))
    except labels.SelectorError as error:
        raise KubectlError("--pod-selector=<pod_selector> must be a valid label selector") from error


def _nodes(session: Session) -> list[Info]:
    selector = session.flag("selector")
    result = Builder(
        session,
        names_of=("nodes", session.words) if session.words else None,
        types=["nodes"] if selector else [],
        label_selector=selector,
        single_type=True,
        flatten=True,
        continue_on_error=False,
    ).do()
    infos, errors = result.infos()
    raise_all(errors)
    for info in infos:
        if info.resource.group_resource != "nodes":
            version = f"{info.resource.group}/{info.resource.version}, Resource={info.resource.plural}"
            raise KubectlError(f'error: expected resource of type node, got "{version}"')
    return infos


def _set_unschedulable(session: Session, nodes: list[Info], *, unschedulable: bool) -> None:
    word = "cordoned" if unschedulable else "uncordoned"
    show = result_printer(session)
    for info in nodes:
        node = info.obj or {}
        # Skip the request if the node is already in the desired state.
        if bool((node.get("spec") or {}).get("unschedulable")) == unschedulable:
            show(node, f"already {word}")
            continue
        if session.dry_run() != "client":
            try:
                _patch(session, info, unschedulable=unschedulable)
            # Continue with the other nodes and still exit with 0 (RunCordonOrUncordon).
            except ApiError as error:
                verb = word.removesuffix("ed")
                session.terminal.err(f'error: unable to {verb} node "{info.name}": {error.message}\n')
                continue
        show(node, word)


def _patch(session: Session, info: Info, *, unschedulable: bool) -> None:
    # kubectl sends null, not false, to remove the field.
    patch = {"spec": {"unschedulable": True if unschedulable else None}}
    session.api.patch(info.resource, "", info.name, patch, STRATEGIC_MERGE_PATCH, dryRun=session.server_dry_run())


def _drain(session: Session, nodes: list[Info]) -> Events:
    options = DrainOptions(
        force=session.flag("force"),
        ignore_daemon_sets=session.flag("ignore-daemonsets"),
        delete_empty_dir_data=session.flag("delete-emptydir-data"),
        grace_period=session.flag("grace-period"),
        timeout=session.flag("timeout"),
        pod_selector=session.flag("pod-selector"),
        disable_eviction=session.flag("disable-eviction"),
        skip_wait_for_delete_timeout=session.flag("skip-wait-for-delete-timeout"),
        dry_run=session.dry_run(),
    )
    drainer, show = Drainer(session, options), result_printer(session)
    failed: dict[str, list[Exception]] = {}
    for info in nodes:
        errors = yield from drainer.drain(info.name)
        if not errors:
            show(info.obj or {}, "drained")
            continue
        failed[info.name] = errors
        text = _join_errors(errors)
        session.terminal.err(f'error: unable to drain node "{info.name}" due to error: {text}, continuing command...\n')
    if not failed:
        return
    session.terminal.err("There are pending nodes to be drained:\n")
    session.terminal.err("".join(f" {name}\n" for name in failed))
    if options.disable_eviction and len(failed) == 1 and drainer.failed_while_deleting:
        raise KubectlError(message_text(next(iter(failed.values()))[0]))
    first = next(iter(failed.values()))
    raise PreformattedError(
        [message_of(error) for error in first] if len(failed) == 1 else map(_join_errors, failed.values())
    )


def message_text(error: Exception) -> str:
    """Return an error's message, like Go's Error()."""
    return error.message if isinstance(error, ApiError) else message_of(error)


def _join_errors(errors: list[Exception]) -> str:
    """Format errors like a Go aggregate error."""
    unique = list(dict.fromkeys(message_text(error) for error in errors))
    return unique[0] if len(unique) == 1 else f"[{', '.join(unique)}]"

"""`kubectl config`: views the kubeconfig and manages its contexts.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/config.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError, raise_all
from k8scourse.kube.kubectl.kube_config import FILE, KubeContext
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.objects import object_printer
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote


def run(session: Session) -> None:
    """Print the configuration or a part of it, or change it. Raises KubectlError."""
    if session.flag("kubeconfig") not in ("", FILE, "/.kube/config"):
        raise NotSimulatedError("a custom kubeconfig")
    _ACTIONS[session.command.rpartition(" ")[2]](session)


def _view(session: Session) -> None:
    if session.words:
        raise session.usage(f"unexpected arguments: [{' '.join(session.words)}]")
    is_template = session.flag("template") and not session.changed("output")
    output = "go-template" if is_template else session.flag("output") or "yaml"
    printer = object_printer(session, output)
    session.reject_flags("flatten", "raw")
    config = session.config.to_dict()
    if session.flag("minify"):
        name = session.flag("context") or session.config.current
        if name not in session.config.contexts:
            without_context = "current-context must exist in order to minify"
            raise KubectlError(f"cannot locate context {name}" if name else without_context)
        config["current-context"] = name
        config["contexts"] = [entry for entry in config["contexts"] if entry["name"] == name]
        config["users"] = [entry for entry in config["users"] if entry["name"] == session.config.contexts[name].user]
    if printer is not None:
        session.terminal.out(printer.print(config))


def _current_context(session: Session) -> None:
    if not session.config.current:
        raise KubectlError("current-context is not set")
    session.terminal.line(session.config.current)


def _get_contexts(session: Session) -> None:
    output, config = session.flag("output"), session.config
    if output not in ("", "name"):
        raise KubectlError(
            f"--output {output} is not available in kubectl config get-contexts; resetting to default output format"
        )
    requested = session.words or list(config.contexts)
    lines = [] if output or session.flag("no-headers") else ["CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n"]
    for name in sorted(config.contexts.keys() & set(requested)):
        one, mark = config.contexts[name], "*" if name == config.current else " "
        lines.append(f"{name}\n" if output else f"{mark}\t{name}\t{one.cluster}\t{one.user}\t{one.namespace}\n")
    session.terminal.out(tabwriter.table("".join(lines)))
    raise_all([KubectlError(f"context {each} not found") for each in requested if each not in config.contexts])


def _get_clusters(session: Session) -> None:
    session.terminal.out(f"NAME\n{session.config.cluster}\n")


def _get_users(session: Session) -> None:
    session.terminal.out(
        "".join(f"{name}\n" for name in ["NAME", *sorted([session.config.user, *session.config.tokens])])
    )


def _arguments(session: Session, number: int) -> list[str]:
    if len(session.words) != number:
        raise session.usage(f"Unexpected args: [{' '.join(session.words)}]")
    return session.words


def _use_context(session: Session) -> None:
    (name,) = _arguments(session, 1)
    if name not in session.config.contexts:
        raise KubectlError(f"no context exists with the name: {go_quote(name)}")
    session.config.current = name
    session.terminal.line(f"Switched to context {go_quote(name)}.")


def _set_context(session: Session) -> None:
    config, is_current = session.config, session.flag("current")
    if len(session.words) > 1:
        raise session.usage(f"Unexpected args: [{' '.join(session.words)}]")
    if not session.words and not is_current:
        raise KubectlError("you must specify a non-empty context name or --current")
    if session.words and is_current:
        raise KubectlError("you cannot specify both a context name and --current")
    if is_current and not config.current:
        raise KubectlError("no current context is set")
    name = config.current if is_current else session.words[0]
    given = {flag: session.flag(flag) for flag in ("cluster", "user", "namespace") if session.changed(flag)}
    verb = "modified" if name in config.contexts else "created"
    config.contexts[name] = replace(config.contexts.get(name, KubeContext()), **given)
    session.terminal.line(f"Context {go_quote(name)} {verb}.")


def _set_credentials(session: Session) -> None:
    (name,) = _arguments(session, 1)
    if name == session.config.user or not session.flag("token"):
        raise NotSimulatedError("setting credentials other than a --token for an additional user")
    session.config.tokens[name] = session.flag("token")
    session.terminal.line(f"User {go_quote(name)} set.")


def _delete_context(session: Session) -> None:
    (name,) = _arguments(session, 1)
    if name not in session.config.contexts:
        raise KubectlError(f"cannot delete context {name}, not in {FILE}")
    if name == session.config.current:
        advice = 'use "kubectl config use-context" to select a different one'
        session.terminal.err(f"warning: this removed your active context, {advice}\n")
    del session.config.contexts[name]
    session.terminal.line(f"deleted context {name} from {FILE}")


def _rename_context(session: Session) -> None:
    old, new = _arguments(session, 2)
    config = session.config
    if old not in config.contexts:
        raise KubectlError(f"cannot rename the context {go_quote(old)}, it's not in {FILE}")
    if new in config.contexts:
        text = f"the context {go_quote(new)} already exists in {FILE}"
        raise KubectlError(f"cannot rename the context {go_quote(old)}, {text}")
    config.contexts[new] = config.contexts.pop(old)
    if config.current == old:
        config.current = new
    session.terminal.line(f"Context {go_quote(old)} renamed to {go_quote(new)}.")


_ACTIONS: Mapping[str, Callable[[Session], None]] = {
    "current-context": _current_context,
    "delete-context": _delete_context,
    "get-clusters": _get_clusters,
    "get-contexts": _get_contexts,
    "get-users": _get_users,
    "rename-context": _rename_context,
    "set-context": _set_context,
    "set-credentials": _set_credentials,
    "use-context": _use_context,
    "view": _view,
}

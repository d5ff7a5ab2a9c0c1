"""The cluster without a task that the Sandbox and `k8scourse shell` both offer, and its `course` command."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.unknown import UnknownResultError
from k8scourse.kube.next_steps import Place
from k8scourse.kube.shell.machine import ProgramResult

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.kube.terminal.session import TerminalSession

SANDBOX_CLUSTER = {
    "nodes": [{"name": "n1", "labels": {"minikube.k8s.io/primary": "true"}}, "n2", "n3"],
    "addons": ["minikube", "aws-ebs-csi-driver", "ingress-nginx", "gateway-api", "keda"],
    "start_delays": True,
}
"""What public projects usually expect: a default StorageClass, metrics and Ingress, and what the lessons add."""

EXPLAIN_USAGE = """\
  course explain OBJECT [-n NAMESPACE]   Explain the state of an object, such as pod/web
                 [--verbose]             Also list every decision that led to it"""
_USAGE = f"""Usage:
  course status                          List what runs, what is only assumed to run, and what is broken
{EXPLAIN_USAGE}"""


def sandbox_terminal(cluster: Cluster) -> TerminalSession:
    """Return the terminal of *cluster*, with `course status` and `course explain` installed."""
    terminal = cluster.terminal(programs={"course": partial(_course, cluster)}, place=Place.SANDBOX)
    # A task's terminal cannot do this: a log that was handed in may end with a `sleep` that must run to its end.
    terminal.count_steps = lambda: cluster.view.steps
    terminal.escapes_controls = cluster.view.config.copy is not None
    return terminal


def _course(cluster: Cluster, words: list[str]) -> ProgramResult:
    from k8scourse.analysis.explain.overview import overview  # Imported on first use, to keep startup fast.

    if status := status_of_copy(cluster, words):
        return ProgramResult(output=f"{status}\n")
    if words == ["status"]:
        return ProgramResult(output=f"{overview(cluster.fork())}\n")
    text = explain_command(cluster, words[1:]) if words[:1] == ["explain"] else ""
    return ProgramResult(output=f"{text}\n") if text else ProgramResult(2, errors=f"{_USAGE}\n")


def status_of_copy(cluster: Cluster, words: list[str]) -> str:
    """Return the output of `course` with the arguments *words* if they ask a copy for its status, and otherwise ""."""
    others, namespace, is_verbose = _options(words, "")
    if others != ["status"] or (copy := cluster.view.config.copy) is None:
        return ""
    from k8scourse.analysis.explain.copy_status import copy_status

    return copy_status(cluster.fork(), copy, namespace, is_verbose=is_verbose)


def _options(words: list[str], namespace: str) -> tuple[list[str], str, bool]:
    """Return the arguments that are no options, the namespace, and whether --verbose is given."""
    words = [part for word in words for part in word.split("=", 1)]
    is_verbose = "--verbose" in words
    words = [word for word in words if word != "--verbose"]
    for flag in ("-n", "--namespace"):
        if flag in words[:-1]:
            index = words.index(flag)
            namespace = words[index + 1]
            del words[index : index + 2]
    return words, namespace, is_verbose


def explain_command(cluster: Cluster, words: list[str]) -> str:
    """Return the output of `course explain` with the arguments *words*, or "" if they name no object."""
    from k8scourse.content.current_outline import lesson_notes

    words, namespace, is_verbose = _options(words, cluster.control.kube_config().namespace)
    target = "/".join(words)
    if target.count("/") != 1:
        return ""
    try:
        explanation = cluster.fork().explain(target, namespace=namespace)
    except (ApiError, UnknownResultError, LookupError, ValueError, OSError) as error:
        return f"Cannot explain {target}: {error}{_other_namespace(cluster, target, namespace)}"
    lines = [explanation.details() if is_verbose else explanation.summary()]
    if not is_verbose and lines[0] != explanation.details():
        lines.append("Add --verbose for the details.")
    return "\n".join([*lines, *lesson_notes(explanation.lessons)])


def _other_namespace(cluster: Cluster, target: str, namespace: str) -> str:
    """Return a line that names another namespace with an object of this kind and name, or ""."""
    kind, _, name = target.partition("/")
    try:
        resource = cluster.view.registry.lookup(kind)
    except UnknownResourceError:
        return ""
    for obj in cluster.view.informers.list(resource.group_resource):
        home = obj["metadata"].get("namespace", namespace)
        if obj["metadata"]["name"] == name and home != namespace:
            return f"\nThere is one in the namespace {home}. Add `-n {home}`."
    return ""

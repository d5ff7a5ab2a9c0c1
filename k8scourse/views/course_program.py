"""The program `course` in a shell without a task: `course status`, `course what-if` and `course explain`."""

import shlex
from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.kube.kinds.registry import UnknownResourceError
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.unknown import UnknownResultError, exit_code_with
from k8scourse.kube.shell.machine import ProgramResult

if TYPE_CHECKING:
    from k8scourse.analysis.what_if.impact import Impact
    from k8scourse.cluster.base import BaseCluster

EXPLAIN_USAGE = """\
  course explain OBJECT [-n NAMESPACE]   Explain the state of an object, such as pod/web
                 [--verbose]             Also list every decision that led to it"""
USAGE = f"""Usage:
  course status [-n NAMESPACE]           List what runs, what is only assumed to run, and what is broken
                [--verbose]              On a copy, also list what it does not know
  course what-if [--verbose] COMMAND     Try a command or a manifest file on a fork, and say what would break or recover
                                         To try the loss of a node, use the command `power-off NODE`
{EXPLAIN_USAGE}"""

LessonNotes = Callable[[Sequence[str]], Iterable[str]]
"""Returns the lines that refer to lessons."""


class TriedChange(NamedTuple):
    """The result of `course what-if`, its text in the terminal, and the result of `state_of` at that moment."""

    impact: Impact
    text: str
    state: object


def state_of(cluster: BaseCluster) -> object:
    """Return a value that is equal for as long as nothing but the time changes."""
    return cluster.view.store, cluster.revision, cluster.view.side_state


def run_course(
    cluster: BaseCluster,
    show: Callable[[TriedChange], None],
    words: list[str],
    explain: Callable[[BaseCluster, list[str]], str] | None = None,
) -> ProgramResult:
    """Run `course` with the arguments *words*. The result of `course what-if` is also passed to *show*."""
    text = ""
    if words[:1] == ["what-if"]:
        return _what_if(cluster, show, words[1:])
    if words[:1] == ["explain"]:
        text = (explain or explanation_text)(cluster, words[1:])
    text = text or status_command(cluster, words)
    return ProgramResult(output=f"{text}\n") if text else ProgramResult(2, errors=f"{USAGE}\n")


def _what_if(cluster: BaseCluster, show: Callable[[TriedChange], None], words: list[str]) -> ProgramResult:
    from k8scourse.analysis.status.comparison import new_problems  # Imported on first use, to keep startup fast.
    from k8scourse.analysis.what_if.report import report_text
    from k8scourse.analysis.what_if.trial import what_if
    from k8scourse.cluster.manifests import MANIFEST_SUFFIXES

    is_verbose = words[:1] == ["--verbose"]
    words = words[1:] if is_verbose else words
    if not words or words[0].startswith("-"):
        return ProgramResult(2, errors=f"{USAGE}\n")
    if len(words) == 1 and words[0].endswith(MANIFEST_SUFFIXES) and " " not in words[0]:
        words = ["kubectl", "apply", "-f", words[0]]  # This finds the file in the shell's directory.
    # A single argument is a script in quotes.
    impact = what_if(cluster, words[0] if len(words) == 1 else shlex.join(words), new_problems)
    text = report_text(impact, is_complete=is_verbose)
    if not is_verbose:
        show(TriedChange(impact, text, state_of(cluster)))
    code = exit_code_with(impact.unknown, 0) or (0 if impact else 1)
    return ProgramResult(code, f"{text}\n")


def status_command(cluster: BaseCluster, words: list[str]) -> str:
    """Return the output of `course` with the arguments *words* if they ask for the status, and otherwise ""."""
    others, namespace, is_verbose = _options(words, "")
    if others != ["status"]:
        return ""
    from k8scourse.analysis.status.problems import status

    if namespace and cluster.view.informers.get("namespaces", namespace) is None:
        return f"There is no namespace {namespace}. `kubectl get namespaces` lists them."
    result = status(cluster.fork(), namespace)
    copy = cluster.view.config.copy
    if copy is None and not (result.problems or result.others):
        return "There are no objects to list. Create some with `kubectl apply` or `helm install`."
    if copy is None:
        return f"{result}\n`course explain OBJECT` says more about each."
    if is_verbose:
        return f"{result}\n{copy.summary(is_complete=True)}"
    limits = "This is a copy of a cluster. `course status --verbose` says what it does not know."
    return f"{result}\n{limits}\n`course explain OBJECT -n NAMESPACE` says more about one object."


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


def explanation_text(cluster: BaseCluster, words: list[str], lesson_notes: LessonNotes = lambda _: ()) -> str:
    """Return the output of `course explain` with the arguments *words*, or "" if they name no object."""
    from k8scourse.analysis.explain.dispatch import explain

    words, namespace, is_verbose = _options(words, cluster.control.kube_config().namespace)
    target = "/".join(words)
    if target.count("/") != 1:
        return ""
    try:
        explanation = explain(cluster.fork(), target, namespace)
    except (ApiError, UnknownResultError, LookupError, ValueError, OSError) as error:
        return f"Cannot explain {target}: {error}{_other_namespace(cluster, target, namespace)}"
    lines = [explanation.details() if is_verbose else explanation.summary()]
    if not is_verbose and lines[0] != explanation.details():
        lines.append("Add --verbose for the details.")
    return "\n".join([*lines, *lesson_notes(explanation.lessons)])


def _other_namespace(cluster: BaseCluster, target: str, namespace: str) -> str:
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

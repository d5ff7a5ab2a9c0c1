"""Lets a notebook's cells work on an attempt. Only its log is graded, so each change becomes a command in that log.

    cluster.delete("pod", "web")    is saved as    $ kubectl delete pod web --namespace=default --wait=false

Reading happens on a fork. A change that no command can express is refused.
"""

import json
import math
import shlex
from collections.abc import Callable, Iterator
from datetime import timedelta
from pathlib import PurePath
from typing import Any

from k8scourse.api import Cluster
from k8scourse.cluster.base import to_nanoseconds
from k8scourse.cluster.manifests import Manifest, as_path, as_text
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.errors import K8sCourseError
from k8scourse.kube.kubectl.output import CommandError, Output
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.machinery.objects import Object
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import STYLE, typing

_READING = (
    *("at", "can_i", "connect", "events", "explain", "get", "list", "request", "show", "status", "what_if"),
    *("now", "revision", "time", "view"),
)
_END_OF_INPUT = "END_OF_INPUT"


class NotRecordedError(K8sCourseError):
    """A change was refused, because it could not become a part of the learner's answer."""


class RecordedCluster:
    """The variable `cluster` of an exercise's notebook. Its methods are those of `Cluster`.

    Args:
        attempt: Returns the attempt, which is opened on first use.
    """

    def __init__(self, attempt: Callable[[], Attempt]) -> None:
        self._attempt = attempt

    def __repr__(self) -> str:
        return repr(self._attempt().cluster)

    def __dir__(self) -> list[str]:
        return [*super().__dir__(), *_READING]

    def __getattr__(self, name: str) -> Any:
        if name in _READING:
            return getattr(self.fork(), name)
        if name.startswith("_") or not hasattr(Cluster, name):
            raise AttributeError(f"'Cluster' object has no attribute '{name}'")
        raise _refusal(f"`cluster.{name}`")

    def fork(self) -> Cluster:
        """Return an ordinary cluster in the same state. Nothing that happens there is a part of the answer."""
        return self._attempt().cluster.fork()

    def transcript(self, script: str) -> Iterator[tuple[str, Output]]:
        """Type a script in the attempt's terminal, and yield each command with what it has printed."""
        attempt = self._idle_attempt()
        lines: list[str] = []
        printed = ""
        for line in script.strip("\n").split("\n"):
            lines.append(line)
            printed += "".join(map(self._do, typing(line, attempt.session.terminal)))
            if attempt.session.terminal.editor is not None:
                printed += self._do(Action("cancel"))
            if attempt.session.terminal.idle and line.strip():
                yield "\n".join(lines), Output(printed, terminal=printed, exit_code=attempt.session.terminal.exit_code)
                lines = []
                printed = ""
        if not attempt.session.terminal.idle:  # A quote is still open, or a shell in a container.
            printed += self._do(Action("eof"))
            yield "\n".join(lines), Output(printed, terminal=printed, exit_code=attempt.session.terminal.exit_code)

    def write(self, path: str, text: str) -> None:
        """Save a file, as the editor does."""
        self._attempt().write(path, text)

    def shell(self, script: str, stdin: str | None = None, *, check: bool = False, **options: object) -> Output:
        """Run a script, and add it to the answer."""
        if options:
            raise _refusal(f"The argument `{next(iter(options))}`")
        if check:
            script = f"(set -eo pipefail\n{script}\n)"
        if stdin is not None:
            script = _with_input(f"{{ {script}\n}}", stdin)
        return self._run(script, check=check)

    def kubectl(
        self, command: str | list[str], stdin: str | None = None, *, check: bool = False, **options: object
    ) -> Output:
        """Run a kubectl command, and add it to the answer."""
        if options:
            raise _refusal(f"The argument `{next(iter(options))}`")
        line = shlex.join(["kubectl", *(shlex.split(command) if isinstance(command, str) else command)])
        return self._run(line if stdin is None else _with_input(line, stdin), check=check)

    def apply(self, manifest: Manifest) -> Object:
        """Run `kubectl apply`, add it to the answer, and return the last object."""
        return self._submit("apply", manifest)

    def create(self, manifest: Manifest) -> Object:
        """Run `kubectl create`, add it to the answer, and return the last object."""
        return self._submit("create", manifest)

    def replace(self, manifest: Manifest) -> Object:
        """Run `kubectl replace`, add it to the answer, and return the last object."""
        return self._submit("replace", manifest)

    def patch(self, kind: str, name: str, patch: Any, *, namespace: str = "default", type: str = "strategic") -> Object:
        """Run `kubectl patch`, add it to the answer, and return the patched object."""
        words = ["patch", kind, name, f"--namespace={namespace}", f"--type={type}", "-p", json.dumps(patch)]
        return self._write(words, None, lambda fork: fork.patch(kind, name, patch, namespace=namespace, type=type))

    def delete(self, kind: str, name: str, *, namespace: str = "default") -> Object:
        """Run `kubectl delete`, add it to the answer, and return the API response."""
        words = ["delete", kind, name, f"--namespace={namespace}", "--wait=false"]
        return self._write(words, None, lambda fork: fork.delete(kind, name, namespace=namespace))

    def run(self, duration: str | timedelta) -> None:
        """Let time pass, rounded up to whole seconds."""
        if seconds := math.ceil(to_nanoseconds(duration) / SECOND):
            self._do(Action("wait", seconds=seconds))

    def _submit(self, verb: str, manifest: Manifest) -> Object:
        source = as_path(manifest)
        path = source.as_posix() if isinstance(source, PurePath) else "-"
        stdin = as_text(source, self._attempt().session.workspace) if path == "-" else None
        return self._write([verb, "-f", path], stdin, lambda fork: getattr(fork, verb)(manifest))

    def _write(self, words: list[str], stdin: str | None, method: Callable[[Cluster], Object]) -> Object:
        """Run a command, and return or raise what the *method* of an ordinary cluster does."""
        before = self.fork()
        output = self.kubectl(words, stdin)
        result = method(before)
        if not output.ok:  # The task forbids it.
            raise CommandError(output)
        return result

    def _run(self, script: str, *, check: bool) -> Output:
        # A terminal mixes both streams with the course's notes, so the result comes from a fork.
        output = self._idle_attempt().session.fork().terminal.run(script)
        list(self.transcript(script))
        if check and not output.ok:
            raise CommandError(output)
        return output

    def _idle_attempt(self) -> Attempt:
        attempt = self._attempt()
        attempt.sync()
        if not (attempt.task.has_terminal and any(part.is_about_cluster for part in attempt.task.parts)):
            raise NotRecordedError("commands are no part of this exercise's answer; to try them, use `cluster.fork()`")
        if not attempt.session.terminal.idle:
            raise NotRecordedError("a command is still running in the exercise's terminal; end it there first")
        return attempt

    def _do(self, action: Action) -> str:
        attempt = self._attempt()
        before = list(attempt.action_log.actions)
        printed = STYLE.sub("", attempt.do(action))
        if attempt.action_log.actions == before:  # It has exceeded a limit.
            raise NotRecordedError(printed.strip())
        return printed


def _with_input(command: str, text: str) -> str:
    return f"{command} <<'{_END_OF_INPUT}'\n{text.removesuffix('\n')}\n{_END_OF_INPUT}"


def _refusal(what: str) -> NotRecordedError:
    remedy = "Use a command in a %%shell cell, or try it on `cluster.fork()`, which is not graded."
    return NotRecordedError(f"{what} cannot be saved as a part of your answer, so nothing was changed. {remedy}")

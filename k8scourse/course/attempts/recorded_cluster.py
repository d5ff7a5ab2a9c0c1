"""Lets a notebook's cells work on an attempt. Only its log is graded, so each change becomes a command in that log.

    cluster.delete("pod", "web")    is saved as    $ kubectl delete pod web --namespace=default --wait=false

A call runs once. If it can be saved, it runs in the attempt's terminal, and its result is what happened there.
Any other call runs on a fork, and is refused if it has changed that fork.
"""

import json
import math
import shlex
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path, PurePath
from typing import Any

from k8scourse.api import Cluster
from k8scourse.cluster.base import to_nanoseconds
from k8scourse.cluster.manifests import Manifest, ManifestRejectedError, as_path, as_text, items_of, read_manifest
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.attempts.script_lines import as_one_command, has_commands, restoring_options, with_input
from k8scourse.errors import K8sCourseError
from k8scourse.host.encoding import EncodingError, read_text
from k8scourse.kube.kubectl.output import CommandError, Output
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, bad_request
from k8scourse.kube.shell.events import Write
from k8scourse.kube.shell.filesystem import printable
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import STYLE, typing

_READING = (
    *("at", "can_i", "connect", "events", "get", "list", "request", "show", "status"),
    *("audit_log", "now", "revision", "time", "view"),
)
_READING_A_MANIFEST = ("explain", "what_if")
_READING_OR_CHANGING = ("etcdctl", "etcdutl")
_READING_FILES = ("absolute", "kind", "listdir", "parent", "read_bytes", "read_text", "stat")
_ORPHANING_KINDS = ("Job", "ReplicationController")
_TRY_ON_FORK = "Use a command in a %%shell cell, or try it on `cluster.fork()`, which is not graded."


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
        return [*super().__dir__(), *_READING, *_READING_A_MANIFEST, *_READING_OR_CHANGING]

    def __getattr__(self, name: str) -> Any:
        if name in _READING:
            return getattr(self.fork(), name)
        if name in (*_READING_A_MANIFEST, *_READING_OR_CHANGING):
            return partial(self._read, _unsaved(f"`cluster.{name}`"), name)
        if name.startswith("_") or not hasattr(Cluster, name):
            raise AttributeError(f"'Cluster' object has no attribute '{name}'")
        raise NotRecordedError(_unsaved(f"`cluster.{name}`"))

    @property
    def workspace(self) -> RecordedFiles:
        """The files of the exercise."""
        return RecordedFiles(self)

    def fork(self) -> Cluster:
        """Return an ordinary cluster in the same state. Nothing that happens there is a part of the answer."""
        return self._attempt().cluster.fork()

    def transcript(self, script: str) -> Iterator[tuple[str, Output]]:
        """Type a script in the attempt's terminal, and yield each command with what it has printed."""
        self._refuse_other_files(script)
        if obstacle := self._obstacle():
            return iter(self._on_fork(obstacle, lambda fork: fork.terminal().transcript(script)))
        return self._typed(script)

    def write(self, path: str, text: str) -> None:
        """Save a file, as the editor does."""
        self._attempt().write(path, text)

    def shell(self, script: str, stdin: str | None = None, *, check: bool = False, **options: object) -> Output:
        """Run a script, and add it to the answer."""
        if (obstacle := self._obstacle(*options)) or not has_commands(script):
            return self._read(obstacle, "shell", script, stdin, check=check, **options)
        self._refuse_other_files(script)
        return self._run(as_one_command(f"set -eo pipefail; {script}" if check else script, stdin), check=check)

    def kubectl(
        self, command: str | list[str], stdin: str | None = None, *, check: bool = False, **options: object
    ) -> Output:
        """Run a kubectl command, and add it to the answer."""
        if obstacle := self._obstacle(*options):
            return self._read(obstacle, "kubectl", command, stdin, check=check, **options)
        words = shlex.split(command) if isinstance(command, str) else list(command)
        line = shlex.join(words if words[:1] == ["kubectl"] else ["kubectl", *words])
        self._refuse_other_files(line)
        # Unlike a script, this method looks for files in the workspace's root, wherever the terminal is.
        if (root := self._attempt().session.relative_path("")) != ".":
            line = f"(cd {shlex.quote(root)} && {line})"
        return self._run(line if stdin is None else with_input(line, stdin), check=check)

    def apply(self, manifest: Manifest) -> Object:
        """Run `kubectl apply`, add it to the answer, and return the last object."""
        objects = self._objects_in(manifest)
        output = self._submit("apply", manifest)
        if not output.ok:
            raise ManifestRejectedError(output.status or bad_request(output.stderr).status, output.stderr.rstrip("\n"))
        kind, metadata = objects[-1]["kind"], objects[-1]["metadata"]
        for obj, _, _ in output.written[-1:]:
            if (obj["kind"], obj["metadata"]["name"]) == (kind, metadata["name"]):
                return copy_json(obj)
        return self.get(kind, metadata["name"], namespace=metadata.get("namespace") or "default")  # It is unchanged.

    def create(self, manifest: Manifest) -> Object:
        """Run `kubectl create`, add it to the answer, and return the last object."""
        return self._submit_each("create", manifest)

    def replace(self, manifest: Manifest) -> Object:
        """Run `kubectl replace`, add it to the answer, and return the last object."""
        return self._submit_each("replace", manifest)

    def patch(self, kind: str, name: str, patch: Any, *, namespace: str = "default", type: str = "strategic") -> Object:
        """Run `kubectl patch`, add it to the answer, and return the patched object."""
        words = ["patch", kind, name, f"--namespace={namespace}", f"--type={type}", "-p", json.dumps(patch)]
        return _response(self.kubectl(words))

    def delete(self, kind: str, name: str, *, namespace: str = "default") -> Object:
        """Run `kubectl delete`, add it to the answer, and return the API response."""
        words = ["delete", kind, name, f"--namespace={namespace}", "--wait=false"]
        # kubectl always deletes the dependents, whereas the API leaves those of some kinds.
        is_orphaning = self._attempt().cluster.view.registry.lookup(kind).kind in _ORPHANING_KINDS
        return _response(self.kubectl([*words, "--cascade=orphan"] if is_orphaning else words))

    def run(self, duration: str | timedelta) -> None:
        """Let time pass, rounded up to whole seconds."""
        if seconds := math.ceil(to_nanoseconds(duration) / SECOND):
            self._do(Action("wait", seconds=seconds))

    # Manifests

    def _objects_in(self, manifest: Manifest) -> list[Object]:
        self._refuse_other_files(as_path(manifest))
        documents = read_manifest(manifest, self._attempt().cluster.workspace)
        return [obj for value, _ in documents for obj in items_of(value)]

    def _submit(self, verb: str, manifest: Manifest) -> Output:
        source = as_path(manifest)
        if isinstance(source, PurePath):
            return self.kubectl([verb, "-f", source.as_posix()])
        return self.kubectl([verb, "-f", "-"], as_text(source, self._attempt().cluster.workspace))

    def _submit_each(self, verb: str, manifest: Manifest) -> Object:
        """Send one object at a time, because kubectl would go on after an error."""
        objects = self._objects_in(manifest)
        last: Object = {}
        for part in [manifest] if len(objects) == 1 else objects:
            last = _response(self._submit(verb, part))
        return last

    # Calls that are saved

    def _run(self, command: str, *, check: bool) -> Output:
        """Type one command, and return its result. The options that it sets end with it, as those of a script do."""
        terminal = self._attempt().session.terminal
        options, silent = terminal.options, terminal.listener
        heard: list[Write | str] = []
        terminal.listener = heard.append
        try:
            list(self._typed(command))
        finally:
            terminal.listener = silent
        session = self._attempt().session
        output = _with_streams(session.last_result, heard)
        if session.terminal.options != options:
            list(self._typed(restoring_options(options, session.terminal.options)))
        if check and not output.ok:
            raise CommandError(output)
        return output

    def _typed(self, script: str) -> Iterator[tuple[str, Output]]:
        attempt = self._attempt()
        lines: list[str] = []
        printed = ""
        for line in script.strip("\n").split("\n"):
            lines.append(line)
            printed += "".join(map(self._do, typing(line, attempt.session.terminal)))
            while attempt.session.terminal.editor is not None:
                printed += self._do(Action("cancel"))
            if attempt.session.terminal.idle and line.strip():
                yield "\n".join(lines), Output(printed, terminal=printed, exit_code=attempt.session.terminal.exit_code)
                lines = []
                printed = ""
        if not attempt.session.terminal.idle:  # A quote is still open, or a shell in a container.
            printed += self._do(Action("eof"))
            printed += "" if attempt.session.terminal.idle else self._do(Action("interrupt"))
            yield "\n".join(lines), Output(printed, terminal=printed, exit_code=attempt.session.terminal.exit_code)

    def _do(self, action: Action) -> str:
        attempt = self._attempt()
        before = list(attempt.action_log.actions)
        printed = STYLE.sub("", attempt.do(action))
        if attempt.action_log.actions == before:  # It has exceeded a limit.
            raise NotRecordedError(printed.strip())
        return printed

    # Calls that can only read

    def _obstacle(self, *options: str) -> str:
        """Return why a command with these further arguments cannot be saved now, or ""."""
        attempt = self._attempt()
        attempt.sync()
        if options:
            return _unsaved(f"The argument `{options[0]}`")
        if not (attempt.task.has_terminal and any(part.is_about_cluster for part in attempt.task.parts)):
            return "commands are no part of this exercise's answer; to try a change, use `cluster.fork()`"
        if not attempt.session.terminal.idle:
            return "a command is still running in the exercise's terminal; end it there first"
        # A script or a folder can lead to any file, so the name need not occur in the call.
        return next(map(_two_files, self._other_files()), "")

    def _read(self, refusal: str, method: str, /, *args: Any, **options: Any) -> Any:
        self._refuse_other_files(as_path(args[0]) if args else "")
        return self._on_fork(refusal, lambda fork: getattr(fork, method)(*args, **options))

    def _on_fork[T](self, refusal: str, call: Callable[[Cluster], T]) -> T:
        """Return what *call* does with a fork. Raises NotRecordedError with the *refusal* if that changes the fork."""
        session = self._attempt().session.fork()
        fork = session.cluster
        before = fork.revision, fork.view.side_state, session.files.texts()
        with session.files.tracking():
            result = call(fork)
        if before != (fork.revision, fork.view.side_state, session.files.texts()):
            raise NotRecordedError(refusal)
        return result

    # Files with one name

    def _other_files(self) -> list[str]:
        """Return the exercise's files that have a namesake with another text in the notebook's folder."""
        paths = []
        for path, text in self._attempt().session.files.texts().items():
            with suppress(OSError, EncodingError):
                if read_text(Path(path)).strip() != text.strip():
                    paths.append(path)
        return paths

    def _refuse_other_files(self, call: object) -> None:
        """Raise NotRecordedError if a command or a path names a file that the learner may mean in two ways."""
        for path in self._other_files():
            if path in str(call):
                raise NotRecordedError(_two_files(path))
        if isinstance(call, PurePath) and Path(call).is_file() and not self.workspace.kind(call.as_posix()):
            remedy = f"To save it there, begin a cell with `%%manifest {call.name}`."
            raise NotRecordedError(f"{call} is on your computer, but the exercise has its own files. {remedy}")


class RecordedFiles:
    """The `workspace` of an exercise's cluster, in which a change is an edit of the answer."""

    def __init__(self, cluster: RecordedCluster) -> None:
        self._cluster = cluster

    def __getattr__(self, name: str) -> Any:
        if name in _READING_FILES:
            return getattr(self._cluster.fork().workspace, name)
        if name.startswith("_"):
            raise AttributeError(name)
        raise NotRecordedError(_unsaved(f"`cluster.workspace.{name}`"))

    def write_text(self, path: str, text: str) -> None:
        """Save a file, as the editor does."""
        self._cluster.write(path, text)


def _with_streams(result: Output, heard: list[Write | str]) -> Output:
    """Add to a command's result what it has printed. The terminal's own text mixes that with the course's notes."""
    writes = [event for event in heard if isinstance(event, Write)]
    return replace(
        result,
        stdout=printable("".join(write.text for write in writes if not write.is_error)),
        stderr=printable("".join(write.text for write in writes if write.is_error)),
        terminal=printable("".join(write.text for write in writes)),
        notes=tuple(event for event in heard if isinstance(event, str)),
    )


def _response(output: Output) -> Object:
    """Return the API server's response to a command's last request, or raise its error."""
    if not output.ok:
        raise ApiError(output.status) if output.status else CommandError(output)
    return copy_json(output.object)


def _unsaved(what: str) -> str:
    return f"{what} cannot be saved as a part of your answer, so nothing was changed. {_TRY_ON_FORK}"


def _two_files(path: str) -> str:
    return (
        f"The exercise has its own file {path}, which differs from the one beside this notebook, so nothing was run. "
        f"To use your text, put it in a cell that begins with `%%manifest {path}`. Otherwise, delete or rename yours."
    )

"""The learner's sandbox: a cluster without a task, whose actions are saved in the working folder."""

import posixpath
import re
import shlex
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from k8scourse import __version__
from k8scourse.api import Cluster
from k8scourse.course.sandbox.added_files import STAND_IN, AddFilesError, Selection, Upload, select_files
from k8scourse.course.sandbox.private_work import OPENED_VERSION, has_added_files
from k8scourse.course.sandbox.sandbox_cluster import SANDBOX_CLUSTER, sandbox_terminal
from k8scourse.course.working_folder.opening import open_working_folder
from k8scourse.course.working_folder.progress import Progress
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.host.workspace.base import FileInfo
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.session.action_log import REDO, RESUME, START_OVER, ActionLog, Record, has_work
from k8scourse.session.actions import Action, ActionError, check_limits
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.session.session import Session, Step, note

LOG_FILE = "sandbox.jsonl"

_MISSING_PATH = re.compile(r'error: the path ".*" does not exist|unable to prepare context')
"""What kubectl and Docker print for a file or folder that is not there."""
_OWN_FILES = "The Sandbox has its own files. To bring in yours, select Add files, or drop a folder or a ZIP file here."
_PRIVATE = (
    "Your files may have passwords. Until you start over, downloads and problem reports leave them out, "
    "and also what you edit here. Save files gives you the Sandbox's files as a ZIP file."
)
_OPENING = re.compile(r"Adding \d+ files?\.")
"""The note that precedes added files in the logs of every release."""
_UPDATED = (
    "The course was updated since you worked here, so your actions were repeated on a new cluster. "
    "Pods can have other names now, so a command that names one may have failed. The terminal shows the results."
)
_STARTUP_TIME = "15s"
"""The time in which DNS and the addons become ready."""
_MANIFEST_FILE = "app.yaml"
_MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: photo-shop:1.0
"""


def open_sandbox(folder: Path | None = None) -> EventSourcedSession:
    """Return the sandbox in the state in which the learner left it.

    Saved work may come from somebody else, so the cluster has no access to the host's files or network.

    Args:
        folder: The working folder. The default is the one that contains the current directory.

    Raises:
        OSError: If the saved work cannot be read.
    """
    merge_notices = open_working_folder() if folder is None else []
    progress = Progress(folder)
    with suppress(OSError):  # The log reports a folder that cannot be written.
        progress.merge({})  # This records the folder's format.
    sandbox = _SavedSandbox(sandbox_session, ActionLog(progress.folder / LOG_FILE))
    sandbox.notices.extend(merge_notices)
    if has_work(sandbox.action_log.actions) and sandbox.action_log.settings.get(OPENED_VERSION) != __version__:
        sandbox.notices.insert(0, _UPDATED)
    sandbox.remember(OPENED_VERSION, __version__)
    return sandbox


def add_files(sandbox: EventSourcedSession, uploads: Iterable[Upload]) -> Selection:
    """Save a project's files in the sandbox, and print what was added and what was skipped. One Undo takes them back.

    Args:
        sandbox: The result of `open_sandbox`.
        uploads: The files of a folder, or a ZIP file.

    Returns:
        The files that were added and skipped.

    Raises:
        AddFilesError: If an archive cannot be read, or the files do not fit beside the earlier work.
    """
    selection = select_files(uploads)
    sandbox.sync()
    present = sandbox.session.files.texts()
    writes = [Action.from_json(["write", path, text]) for path, text in sorted(selection.texts.items())]
    replaced = [write.target for write in writes if present.get(write.target, write.text) != write.text]
    # Adding a project again must not use up the log.
    writes = [write for write in writes if present.get(write.target) != write.text]
    if not selection.texts:
        sandbox.notices.append(" ".join(["Nothing was added.", *selection.describe_skipped()]))
        return selection
    opening = Action("note", f"Adding {pluralize(len(selection.texts), 'file')}.")
    actions = [opening, *writes, Action("note", "\n".join(_report(selection, replaced)))]
    if not sandbox.session.keeps_files_private:
        actions.insert(0, Action("note", _PRIVATE))
    try:
        check_limits([*sandbox.action_log.actions, *actions])
    except ActionError as error:
        raise AddFilesError("These files do not fit beside your earlier work. Select Start over first.") from error
    for action in actions:
        sandbox.do(action)
    return selection


def saved_files(session: Session) -> dict[str, bytes]:
    """Return the Sandbox's text files by path, for the learner to save. Stand-ins must not replace their originals."""
    texts = session.files.texts()
    return {path: text.encode() for path, text in texts.items() if text != STAND_IN and session.workspace.kind(path)}


def _report(selection: Selection, replaced: list[str]) -> list[str]:
    lines = selection.describe_skipped()
    if any(text.startswith("#!") for text in selection.texts.values()):
        lines.append("File modes are not copied, so each file that begins with #! is assumed to be executable.")
    if replaced:
        lines.append(f"This replaced your version of {pluralize(len(replaced), 'file')}. Undo brings it back.")
    folder = posixpath.commonpath([posixpath.dirname(path) for path in selection.texts])
    start = f"Run `cd {shlex.quote(f'/{folder}')}`. " if folder else ""
    steps = "Build your images, and apply your manifests. Then `course status` shows what runs."
    return [*lines, start + steps]


class _SavedSandbox(EventSourcedSession):
    """Keeps the edits of added files private when Undo or Redo carries them across a Start over."""

    def _change(self, first: Record, *others: Record) -> None:
        records = [first, *others]
        arrival = REDO if START_OVER in records else RESUME
        if arrival in records and self.session.keeps_files_private:
            records.insert(records.index(arrival) + 1, Action("note", _PRIVATE).to_json())
        super()._change(*records)


class SandboxFiles(MemoryWorkspace):
    """Files in which every script is executable. A browser does not pass on the modes of the files that it adds."""

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        info = super().stat(path, follow_symlinks=follow_symlinks)
        is_script = info.kind == "file" and self.read_bytes(path).startswith(b"#!")
        return info._replace(mode=0o755) if is_script else info


class SandboxSession(Session):
    """A session in which the files that are added together are one step of Undo."""

    @property
    def keeps_files_private(self) -> bool:
        return has_added_files(self.actions)

    def apply(self, action: Action) -> str:
        if action.kind == "note" and not _OPENING.fullmatch(action.text):
            self._join_added_files()
        return super().apply(action)

    def begins_step(self, action: Action) -> bool:
        if action.kind == "write" and self._note_before_writes() is not None:
            return False
        return action.kind == "note" or super().begins_step(action)

    def _join_added_files(self) -> None:
        """Join the writes since the opening note, if the next action is the closing one."""
        start = self._note_before_writes()
        end = len(self.actions)
        if start is not None and start + 1 < end:
            self.changes = [step for step in self.changes if step.start <= start]
            # The first note must stay, and in the logs of earlier releases it is an opening one.
            first = start if has_added_files(self.actions[:start]) else start + 1
            self.changes.append(Step(first, end + 1, "Add files"))

    def _note_before_writes(self) -> int | None:
        """Return the index of an opening note that only writes have followed, or None."""
        index = len(self.actions) - 1
        while index >= 0 and self.actions[index].kind == "write":
            index -= 1
        is_note = index >= 0 and self.actions[index].kind == "note"
        return index if is_note and _OPENING.fullmatch(self.actions[index].text) else None

    def _finish_command(self, command: Step, processes: Sequence[ProcessRecord]) -> str:
        lacks_path = _MISSING_PATH.search(self.terminal.take_result().stderr)
        return note(_OWN_FILES) if lacks_path and not has_added_files(self.actions) else ""


def sandbox_session(_actions: list[Action]) -> Session:
    """Return the sandbox in its starting state."""
    cluster = Cluster.from_config(SANDBOX_CLUSTER, workspace=SandboxFiles())
    cluster.run(_STARTUP_TIME)
    cluster.workspace.write_text(_MANIFEST_FILE, _MANIFEST)
    terminal = sandbox_terminal(cluster)
    terminal.take_notes()  # These are about the addons.
    return SandboxSession(cluster, [_MANIFEST_FILE], terminal)

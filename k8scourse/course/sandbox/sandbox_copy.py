"""The copy of a real cluster in the Sandbox: its export, and beside it the log of the work on it.

Both are confidential. Their folder has the name of a by-product (see `own_files`), so no archive includes it.
"""

import hashlib
import shutil
from collections.abc import Iterable
from functools import partial
from pathlib import Path

from k8scourse.api import Cluster
from k8scourse.cluster.export.reading import Export, Progress, ignore_progress, read_export
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from k8scourse.course.sandbox.saved_sandbox import SandboxFiles, SandboxSession
from k8scourse.course.working_folder import progress as work
from k8scourse.course.working_folder.temporary_server import temporary_course
from k8scourse.host.atomic import atomic_write_binary
from k8scourse.host.export_files import REMEDY, ExportError, File
from k8scourse.host.mask_key import mask_key
from k8scourse.host.workspace import MemoryWorkspace
from k8scourse.session.action_log import ActionLog
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.session.session import Session, note

FOLDER = ".k8scourse-copy"
_MANIFEST_FILE = "change.yaml"
_MANIFEST = "# Paste a manifest here. The picture previews what it would do to the copy.\n"
_NEXT_STEPS = (
    "`course status` says what is wrong. To see what a change would break, put `course what-if` before it, "
    "as in `course what-if power-off NODE`."
)
_FOREIGN_SERVER = "This is someone else's server, so it takes no export. Run the course on your own computer."


class SavedCopy:
    """The one copy that a working folder can have.

    Args:
        folder: The working folder. The default is the one that contains the current directory.
    """

    def __init__(self, folder: Path | None = None) -> None:
        self._folder = work.Progress(folder).folder / FOLDER
        self._export = self._folder / "export.json"
        self._name = self._folder / "name"
        self._open_mark = self._folder / "open"

    @property
    def name(self) -> str:
        """The name of the file or folder that was loaded, or "" if there is no copy."""
        try:
            return self._name.read_text("utf-8", errors="replace")
        except OSError:
            return ""

    @property
    def is_open(self) -> bool:
        """Whether the Sandbox showed the copy when it was last used."""
        return self._open_mark.exists()

    @property
    def mask_key(self) -> bytes:
        """The key for the placeholders, which the copy shares with objects that are pasted into the editor."""
        return mask_key(self._folder.parent)

    def load(self, name: str, files: Iterable[File], progress: Progress = ignore_progress) -> EventSourcedSession:
        """Replace the saved copy and the work on it, and return the new one. A bad export changes nothing.

        Args:
            name: What to call the copy.
            files: What kubectl has printed. Only the objects are saved, with their credentials masked.
            progress: Is told how far each step has come.

        Raises:
            ExportError: If the files are too large, incomplete or malformed, or are not from a cluster.
            OSError: If the export cannot be saved.
        """
        if temporary_course():
            raise ExportError(_FOREIGN_SERVER)
        export = read_export(files, progress, self.mask_key)
        self._refuse_doubtful(name, export)
        origin = _cluster_of(export, progress)
        content = export.to_json()
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        (self._folder / ".gitignore").write_bytes(b"*\n")
        with atomic_write_binary(self._export) as file:
            file.write(content)
        self._name.write_text(name, "utf-8", errors="replace")
        for log in self._folder.glob("*.jsonl"):
            log.unlink()
        return self._work_on(origin, content)

    def open(self, progress: Progress = ignore_progress) -> EventSourcedSession:
        """Return the copy in the state in which the user left it. Raises ExportError or OSError."""
        content = self._export.read_bytes()
        export = read_export([("the saved export", content)], progress, self.mask_key)
        origin = _cluster_of(export, progress)
        if export.masked_values:
            content = self._replace_export(content, export.to_json())
        return self._work_on(origin, content)

    def leave(self) -> None:
        """Let the Sandbox open with its own cluster again. Raises OSError."""
        self._open_mark.unlink(missing_ok=True)

    def remove(self) -> None:
        """Delete the export and the work on it. Raises OSError."""
        if self._folder.exists():
            shutil.rmtree(self._folder)

    def _refuse_doubtful(self, name: str, export: Export) -> None:
        """Raise ExportError for a manifest, and for what may be a part of an export if work could be lost to it."""
        if not export.is_from_server:
            raise ExportError(f"{name} is a manifest, not an export. To apply it, select Add files.")
        if not self.name:
            return
        remedy = f"{REMEDY} If it is complete, remove the saved copy first."
        if export.open_ended:
            raise ExportError(f"{export.open_ended} seems to end too early. {remedy}")
        if len(export.items) == 1:
            raise ExportError(f"{name} has only one object. To apply it to the copy, select Add files.")
        if not any(item.value and item.value["kind"] == "Pod" for item in export.items):
            raise ExportError(f"{name} has no Pods, so it may be only a part of an export. {remedy}")

    def _replace_export(self, saved: bytes, masked: bytes) -> bytes:
        """Mask an export that was saved with credentials, and keep the work on it. Return what the file then has."""
        if masked == saved:
            return saved
        old_log = self._log_path(saved)
        try:
            if old_log.exists():
                with atomic_write_binary(self._log_path(masked)) as file:
                    file.write(old_log.read_bytes())
            with atomic_write_binary(self._export) as file:
                file.write(masked)
        except OSError:
            return saved  # A full disk must not keep the copy from opening.
        old_log.unlink(missing_ok=True)
        return masked

    def _log_path(self, content: bytes) -> Path:
        # The name ties the log to its export, even if loading another one is interrupted.
        return self._folder / f"{hashlib.sha256(content).hexdigest()[:16]}.jsonl"

    def _work_on(self, origin: Cluster, content: bytes) -> EventSourcedSession:
        model = EventSourcedSession(partial(_session, origin), ActionLog(self._log_path(content)))
        self._open_mark.touch()
        return model


def _cluster_of(export: Export, progress: Progress) -> Cluster:
    return Cluster.from_export(export, workspace=MemoryWorkspace(), progress=progress)


def _session(origin: Cluster, _actions: list[Action]) -> Session:
    """Return the copy in its starting state. Undo would be slow if it had to load the export again."""
    cluster = Cluster.from_config({"nodes": 0}, workspace=SandboxFiles())
    cluster.restore(origin)
    cluster.workspace.write_text(_MANIFEST_FILE, _MANIFEST)
    session = SandboxSession(cluster, [_MANIFEST_FILE], sandbox_terminal(cluster))
    if copy := cluster.view.config.copy:
        for line in (*copy.summary().split("\n"), _NEXT_STEPS):
            session.print(note(line))
    return session

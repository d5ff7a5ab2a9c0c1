"""A session about one manifest, which is either a file or a text in memory."""

from __future__ import annotations

import posixpath
import shlex
from collections.abc import Sequence
from dataclasses import replace
from pathlib import PurePosixPath
from typing import TYPE_CHECKING

from k8scourse.host.workspace import MemoryWorkspace, Workspace
from k8scourse.host.workspace.folder import FolderWorkspace
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.shell.process_record import ProcessRecord
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import STYLE, Sandbox
from k8scourse.session.files import MAX_TEXT_SIZE
from k8scourse.session.session import FileUse, Session, Step

if TYPE_CHECKING:
    from k8scourse.api import Cluster

TEXT_NAME = "manifest.yaml"
"""What the terminal calls a manifest that has no file."""


class ManifestSandbox(Sandbox):
    """A sandbox with a shell of its own, which notes each time that its manifest is applied.

    Args:
        cluster: The cluster.
        path: The manifest's file. With None, the manifest and all that the shell writes stay in memory.
        text: The text to start with, unless the file exists.

    Attributes:
        name: The manifest's path in the shell.
        results: What each command that applied the manifest has printed. The reader removes them.

    Raises:
        ValueError: If the file or the text cannot be edited.
    """

    session: _ManifestSession

    def __init__(self, cluster: Cluster, path: str | None, text: str | None) -> None:
        self.results: list[Output] = []
        self._printed = ""
        _check_size(text or "")
        if path is None:
            self.name = TEXT_NAME
            self._workspace = MemoryWorkspace({TEXT_NAME: text or ""}, base=FolderWorkspace(cluster.workspace, "."))
        else:
            _prepare_file(cluster.workspace, path, text)
            self._workspace, self.name = _folder_with(cluster.workspace, path)
        self._is_manifest = path is None or posixpath.splitext(path)[1] == ".json"
        super().__init__(cluster, [self.name])

    @property
    def text(self) -> str:
        """The manifest, as it is saved."""
        return self.session.files.texts().get(self.name, "")

    def set_text(self, text: str) -> None:
        """Save the manifest. Raises ValueError if it is too large, and OSError."""
        _check_size(text)
        self.write(self.name, text)

    def do(self, action: Action) -> str:
        self.sync()
        session = self.session
        submissions = session.submissions
        if session.terminal.idle:
            self._printed = ""
        output = super().do(action)
        self._printed = (self._printed + STYLE.sub("", output))[-MAX_TEXT_SIZE:]
        if session.submissions > submissions:
            self.results.append(replace(session.last_result, terminal=self._printed))
        return output

    def _create_session(self) -> Session:
        return _ManifestSession(self._cluster, self._files, self._workspace, is_manifest=self._is_manifest)


class _ManifestSession(Session):
    """Counts the commands that submit the first file. *is_manifest* overrules what its name and its folder suggest."""

    def __init__(self, cluster: Cluster, files: Sequence[str], workspace: Workspace, *, is_manifest: bool) -> None:
        super().__init__(cluster, files, cluster.terminal(workspace=workspace), workspace)
        self._name = files[0]
        self._is_manifest = is_manifest
        self.submissions = 0
        self.last_result = Output()

    def file_command(self, path: str) -> tuple[FileUse, str]:
        if self._is_manifest and path == self._name:
            return FileUse.APPLY, shlex.join(["kubectl", "apply", "-f", self.relative_path(path)])
        return super().file_command(path)

    def is_manifest(self, path: str) -> bool:
        return (self._is_manifest and path == self._name) or super().is_manifest(path)

    def _finish_command(self, command: Step, processes: Sequence[ProcessRecord]) -> str:
        self.last_result = replace(self.terminal.take_result(), stdout=self.terminal.take_stdout())
        path = self.shell_path(self._name)
        if any((process.submits or process.runs) and path in process.files for process in processes):
            self.submissions += 1
        return ""


def _check_size(text: str) -> None:
    if len(text.encode()) > MAX_TEXT_SIZE:
        raise ValueError(f"the `manifest` has more than {MAX_TEXT_SIZE:,} bytes; apply it with `cluster.apply`")


def _prepare_file(workspace: Workspace, path: str, text: str | None) -> None:
    """Check that an existing file can be edited, or create a missing one with *text*."""
    try:
        if workspace.kind(path):
            _check_size(workspace.read_text(path))
        elif text is not None:
            workspace.makedirs(workspace.parent(path))
            workspace.write_text(path, text)
    except (OSError, UnicodeError) as error:
        raise ValueError(f"`path` must name a text file that you can edit, got {path!r}: {error}") from None


def _folder_with(workspace: Workspace, path: str) -> tuple[Workspace, str]:
    """Return a folder from which a shell can reach a file, preferably the current one, and the file's path in it."""
    file = PurePosixPath(workspace.absolute(path))
    folder = PurePosixPath(workspace.absolute("."))
    if not file.is_relative_to(folder):
        folder = next((parent for parent in file.parents if workspace.kind(f"{parent}/")), file.parent)
    return FolderWorkspace(workspace, f"{folder}/"), file.relative_to(folder).as_posix()

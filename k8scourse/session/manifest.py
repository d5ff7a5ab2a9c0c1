"""A session with manifests, each of which is either a file or a text in memory."""

import hashlib
import posixpath
import shlex
from collections.abc import Mapping, Sequence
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


class ManifestFile:
    """A file that an editor is about.

    Attributes:
        sandbox: The session that has the file.
        name: The file's path in that session's shell.
        is_manifest: Whether it is a manifest, whatever its name and its folder suggest.
        results: What each command that applied the file has printed. The reader removes them.
    """

    def __init__(self, sandbox: ManifestSandbox, name: str, *, is_manifest: bool) -> None:
        self.sandbox = sandbox
        self.name = name
        self.is_manifest = is_manifest or posixpath.splitext(name)[1] == ".json"
        self.results: list[Output] = []

    @property
    def text(self) -> str:
        """The manifest, as it is saved."""
        return self.sandbox.session.files.texts().get(self.name, "")

    def set_text(self, text: str) -> None:
        """Save the manifest. Raises ValueError if it is too large, and OSError."""
        _check_size(text)
        self.sandbox.write(self.name, text)


def open_alone(cluster: Cluster, path: str | None, text: str | None) -> ManifestFile:
    """Return a manifest in a sandbox with a shell of its own.

    Args:
        cluster: The cluster.
        path: The manifest's file. With None, the manifest and all that the shell writes stay in memory.
        text: The text to start with, unless the file exists.

    Raises:
        ValueError: If the file or the text cannot be edited.
    """
    if path is None:
        _check_size(text or "")
        name = TEXT_NAME
        workspace = MemoryWorkspace({TEXT_NAME: text or ""}, base=FolderWorkspace(cluster.workspace, "."))
    else:
        _prepare_file(cluster.workspace, path, text)
        workspace, name = _folder_with(cluster.workspace, path)
    file = ManifestFile(ManifestSandbox(cluster, [name], workspace), name, is_manifest=path is None)
    file.sandbox.show(file)
    return file


def open_in(sandbox: ManifestSandbox, path: str | None, text: str | None) -> ManifestFile:
    """Return a manifest for a sandbox that uses the cluster's shell. The arguments are those of `open_alone`.

    That shell can apply only files, so a text without a path gets one. The name depends on the text alone, so that the
    same cell finds its edits again, and no other cell does.
    """
    workspace = sandbox.cluster.workspace
    location = path or f"manifest-{hashlib.sha256((text or '').encode()).hexdigest()[:6]}.yaml"
    _prepare_file(workspace, location, text)
    name = posixpath.relpath(workspace.absolute(location), workspace.absolute("."))
    return ManifestFile(sandbox, name, is_manifest=path is None)


class ManifestSandbox(Sandbox):
    """A sandbox that notes each time that one of its manifests is applied.

    Args:
        cluster: The cluster.
        files: The paths of the files to show in the editor.
        workspace: The files of a new shell. By default, the sandbox uses the cluster's own shell.
    """

    session: _ManifestSession

    def __init__(self, cluster: Cluster, files: Sequence[str] = (), workspace: Workspace | None = None) -> None:
        self._workspace = workspace
        self._manifests: dict[str, ManifestFile] = {}
        self._printed = ""
        super().__init__(cluster, files)

    def show(self, file: ManifestFile) -> None:
        """List a file in the editor. It gets the results of its Apply, in place of an earlier one with its name."""
        self._manifests[file.name] = file
        self.add_file(file.name)

    def do(self, action: Action) -> str:
        self.sync()
        session = self.session
        session.submitted = ()
        if session.terminal.idle:
            self._printed = ""
        output = super().do(action)
        self._printed = (self._printed + STYLE.sub("", output))[-MAX_TEXT_SIZE:]
        for file in session.submitted:
            file.results.append(replace(session.last_result, terminal=self._printed))
        return output

    def _create_session(self) -> Session:
        session = _ManifestSession(self._cluster, self._files, self._workspace, self._manifests)
        if self._workspace is None:
            session.terminal.count_steps = lambda: self._cluster.view.steps
        return session


class _ManifestSession(Session):
    """Knows which of the *manifests* its last command has submitted, and with which result."""

    def __init__(
        self, cluster: Cluster, files: Sequence[str], workspace: Workspace | None, manifests: Mapping[str, ManifestFile]
    ) -> None:
        super().__init__(cluster, files, cluster.terminal(workspace=workspace), workspace)
        self._manifests = manifests
        self.submitted: Sequence[ManifestFile] = ()
        self.last_result = Output()

    def apply(self, action: Action) -> str:
        if action.kind == "line" and self._command is None:
            # Cells use the cluster's shell too, and what they have run is no part of this command.
            self._take_processes()
            self.terminal.take_result()
        return super().apply(action)

    def file_command(self, path: str) -> tuple[FileUse, str]:
        if self._is_declared(path):
            return FileUse.APPLY, shlex.join(["kubectl", "apply", "-f", self.relative_path(path)])
        return super().file_command(path)

    def is_manifest(self, path: str) -> bool:
        return self._is_declared(path) or super().is_manifest(path)

    def _is_declared(self, path: str) -> bool:
        return path in self._manifests and self._manifests[path].is_manifest

    def _finish_command(self, command: Step, processes: Sequence[ProcessRecord]) -> str:
        self.last_result = replace(self.terminal.take_result(), stdout=self.terminal.take_stdout())
        paths = {path for process in processes if process.submits or process.runs for path in process.files}
        self.submitted = [file for name, file in self._manifests.items() if self.shell_path(name) in paths]
        return ""


def _check_size(text: str) -> None:
    if len(text.encode()) > MAX_TEXT_SIZE:
        raise ValueError(f"the `manifest` has more than {MAX_TEXT_SIZE:,} bytes; apply it with `cluster.apply`")


def _prepare_file(workspace: Workspace, path: str, text: str | None) -> None:
    """Check that an existing file can be edited, or create a missing one with *text*."""
    _check_size(text or "")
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

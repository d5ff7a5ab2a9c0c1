"""Adapters between a workspace and the shell's file system."""

from typing import cast

from k8scourse.host.workspace import FileInfo, MemoryWorkspace, Workspace
from k8scourse.kube.shell.filesystem import FileSystem, decode, encode, file_error
from k8scourse.kube.shell.limits import check_size
from k8scourse.kube.shell.machine import Machine
from k8scourse.kube.shell.paths import absolute
from k8scourse.kube.shell.tree import EMPTY, Directory, File, Link, Node


def workspace_path(path: str) -> str:
    """Convert a shell path. The shell's root is the workspace's current directory, so `rm` cannot reach beyond it."""
    return f".{absolute(path)}"


class WorkspaceFileSystem(FileSystem):
    """The files of a workspace. Modes and owners cannot be changed, and /tmp is created on first use."""

    creates_parents = False

    def __init__(self, workspace: Workspace) -> None:
        super().__init__()
        self.workspace = workspace

    def find(self, path: str, *, follow: bool = True) -> Node | None:
        try:
            info = self.workspace.stat(workspace_path(path), follow_symlinks=follow)
        except OSError, ValueError:
            return EMPTY if path == "/tmp" else None
        return {"file": File(None, info.size), "directory": EMPTY, "symlink": Link(info.link_target)}.get(info.kind)

    def load(self, path: str) -> Node | None:
        if not isinstance(node := self.find(path), File):
            return node
        check_size(node.size, self.budget)
        return File(decode(self.workspace.read_bytes(workspace_path(path))), node.size)

    def listdir(self, path: str) -> list[str]:
        target = workspace_path(path)
        return self.workspace.listdir(target) if self.workspace.kind(target) == "directory" else []

    def store(self, path: str, node: Node | None) -> None:
        target = workspace_path(path)
        if path.startswith("/tmp/"):
            self.workspace.makedirs("tmp")
        if node is None:
            self.workspace.remove(target)
        elif isinstance(node, Directory):
            self.workspace.makedirs(target)
        elif not isinstance(node, File):
            raise file_error("Operation not supported", path)
        elif node.content is not None:
            self.workspace.write_bytes(target, encode(node.content))


class ProcessWorkspace(Workspace):
    """A workspace as a shell command sees it: with its working directory and process substitutions."""

    def __init__(self, machine: Machine) -> None:
        self._workspace, self._machine = cast(WorkspaceFileSystem, machine.files).workspace, machine

    def absolute(self, path: str) -> str:
        return absolute(path, self._machine.directory)

    def _locate(self, path: str) -> str:
        self._machine.budget.spend()
        return workspace_path(self._machine.path(path))

    def _is_stream(self, path: str) -> bool:
        return path in self._machine.pipes or path in ("/dev/stdin", "/dev/null")

    def stat(self, path: str, *, follow_symlinks: bool = True) -> FileInfo:
        if self._is_stream(path):
            return FileInfo("file", 0, 0o644)
        return self._workspace.stat(self._locate(path), follow_symlinks=follow_symlinks)

    def read_bytes(self, path: str) -> bytes:
        if self._is_stream(path):
            return encode(self._machine.read_file(path))
        content = self._workspace.read_bytes(self._locate(path))
        self._machine.budget.allocate(len(content))
        if process := self._machine.process:
            process.files_read[self._machine.path(path)] = decode(content)
        return content

    def write_bytes(self, path: str, content: bytes) -> None:
        self._machine.write_file(path, decode(content))

    def listdir(self, path: str = ".") -> list[str]:
        return self._workspace.listdir(self._locate(path))

    def mkdir(self, path: str) -> None:
        self._workspace.mkdir(self._locate(path))

    def remove(self, path: str) -> None:
        self._workspace.remove(self._locate(path))

    def download(self, url: str) -> bytes:
        return self._workspace.download(url)

    def fork(self) -> Workspace:
        return MemoryWorkspace(base=self)

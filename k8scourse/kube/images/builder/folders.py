"""A build context from a directory in a workspace."""

import posixpath

from k8scourse.host.workspace import FileInfo, Workspace
from k8scourse.kube.shell.tree import Directory, File, Link, Node

MAX_TEXT_BYTES = 1_000_000
"""Only the size is kept for larger files and for binary files."""


def read_folder(workspace: Workspace, folder: str) -> Directory:
    """Read *folder* recursively, preserving modes and setting the owner to root as BuildKit does. Raises OSError."""
    entries: dict[str, Node] = {}
    for name in workspace.listdir(folder):
        path = posixpath.join(folder, name)
        info = workspace.stat(path, follow_symlinks=False)
        if info.kind == "symlink":
            entries[name] = Link(info.link_target)
        elif info.kind == "directory":
            entries[name] = read_folder(workspace, path)
        elif info.kind == "file":
            entries[name] = _read(workspace, path, info)
    return Directory(entries, workspace.stat(folder).mode)


def _read(workspace: Workspace, path: str, info: FileInfo) -> File:
    if info.size > MAX_TEXT_BYTES:
        return File(None, info.size, info.mode)
    try:
        return File(workspace.read_bytes(path).decode(), mode=info.mode)
    except UnicodeDecodeError:
        return File(None, info.size, info.mode)

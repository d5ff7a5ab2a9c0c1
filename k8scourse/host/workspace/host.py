"""The user's own files, of which a practice command loses none."""

import errno
import filecmp
import hashlib
import os
import shutil
from contextlib import suppress
from itertools import count
from pathlib import Path

from k8scourse.host.atomic import atomic_write_binary, write_new_file
from k8scourse.host.workspace.disk import DiskWorkspace

BACKUP_FOLDER = ".k8scourse-backups"


class HostWorkspace(DiskWorkspace):
    """The user's own files. Do not give it to a cluster that runs untrusted input.

    It removes only what it has created. Before it replaces any other file, it copies that file into the folder
    `.k8scourse-backups`, and the command's notes say so. A shell sees these files in `/work`. The shell's other
    directories, such as `~` and `/tmp`, are in memory.

    Args:
        root: A directory to confine the workspace to. It appears as `/`, and symbolic links that lead out of it are
            refused. By default, every file is reachable and paths are relative to the current working directory.
        network: Whether URLs may be downloaded.

    Example:
        >>> cluster = Cluster(workspace=HostWorkspace(".", network=False))
        >>> cluster.workspace.absolute("deploy/web.yaml")
        '/deploy/web.yaml'
    """

    shell_directory = "/work"

    def __init__(self, root: str | os.PathLike[str] | None = None, *, network: bool = True) -> None:
        super().__init__(root, network=network)
        self._created: set[Path] = set()
        self._digests: dict[Path, bytes] = {}  # These reveal that the user has edited a file since we wrote it.
        self._notes: list[str] = []

    def take_notes(self) -> list[str]:
        notes, self._notes = self._notes, []
        return notes

    def write_bytes(self, path: str, content: bytes) -> None:
        file = self._changeable(path).resolve()
        digest = hashlib.sha256(content).digest()
        is_new = not file.exists()
        if self._has_users_content(file):
            if _digest(file) == digest:
                self._announce(path)
                return
            self._back_up(file)
            self._created.discard(file)
        super().write_bytes(path, content)
        self._digests[file] = digest
        if is_new:
            self._created.add(file)

    def listdir(self, path: str = ".") -> list[str]:
        # Otherwise, `docker build` and `grep -r` would find the backups.
        return [name for name in super().listdir(path) if name != BACKUP_FOLDER]

    def mkdir(self, path: str) -> None:
        directory = self._changeable(path)
        super().mkdir(path)
        self._created.add(directory.resolve())

    def remove(self, path: str) -> None:
        is_link = self.stat(path, follow_symlinks=False).kind == "symlink"
        entry = self._locate(path, follow_symlinks=False).resolve()
        if is_link or entry not in self._created or self._has_users_content(entry):
            raise PermissionError(errno.EPERM, "the simulator removes only what it has created", path)
        super().remove(path)
        self._created.remove(entry)

    def _changeable(self, path: str) -> Path:
        """Return the host path for *path*. Raises PermissionError if it is among the backups."""
        target = self._locate(path)
        if BACKUP_FOLDER in target.resolve().parts:
            raise PermissionError(errno.EPERM, "the simulator does not change its backups of your files", path)
        return target

    def _has_users_content(self, entry: Path) -> bool:
        return entry.is_file() and (entry not in self._digests or self._digests[entry] != _digest(entry))

    def _back_up(self, file: Path) -> None:
        current = self._root or Path.cwd().resolve()
        base = current if file.is_relative_to(current) else file.parent
        folder = base / BACKUP_FOLDER
        folder.mkdir(mode=0o700, exist_ok=True)
        with suppress(FileExistsError):  # Git may ignore the original because it has passwords.
            write_new_file(folder / ".gitignore", b"*\n")
        backup = _back_up(file, folder / file.relative_to(base))
        old, new = (one.relative_to(current) if base == current else one for one in (file, backup))
        self._notes.append(f"Your earlier {old.as_posix()} is kept as {new.as_posix()}.")


def _back_up(file: Path, target: Path) -> Path:
    """Copy *file* to *target* with a number as its extension, unless such a backup exists. Return the backup."""
    target.parent.mkdir(parents=True, exist_ok=True)
    backups = (target.with_name(f"{target.name}.{number}") for number in count(1))
    backup = next(one for one in backups if not one.exists() or filecmp.cmp(file, one, shallow=False))
    if not backup.exists():
        with file.open("rb") as original, atomic_write_binary(backup) as written:
            shutil.copyfileobj(original, written)
    return backup


def _digest(file: Path) -> bytes:
    with file.open("rb") as content:
        return hashlib.file_digest(content, "sha256").digest()

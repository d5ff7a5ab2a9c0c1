"""Keeps commands from deleting or overwriting files that they did not create.

A command that fills a folder lists its files in a manifest there (`OutputFolder`). A command that writes a single file
recognizes an earlier version by its content (`check_replaceable`). Both refuse before they change anything. The
manifest also has each file's digest, so that a file that was edited is kept (see `edits`).
"""

import errno
import json
import os
import shutil
import tempfile
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path, PurePath

from k8scourse.errors import K8sCourseError
from k8scourse.host.atomic import atomic_write
from k8scourse.host.edits import KeptEdits, Report
from k8scourse.host.locks import exclusive_lock, retry_if_locked

MANIFEST = ".k8scourse-output.json"
_LOCK = ".k8scourse.lock"


class OutputConflictError(K8sCourseError, FileExistsError):
    """Writing the output would destroy something that the command did not create."""

    def __init__(self, path: Path, problem: str) -> None:
        super().__init__(errno.EEXIST, f"{problem}; move it away or name another file or folder", str(path))

    def __str__(self) -> str:
        return f"{self.filename}: {self.strerror}"


def check_replaceable(path: Path, is_generated: Callable[[bytes], bool]) -> None:
    """Check that a single output file is missing, empty, or the result of an earlier run.

    Args:
        path: The file to be written.
        is_generated: Recognizes content that the command writes.

    Raises:
        OutputConflictError: If anything else is there, including a symbolic link.
    """
    if not os.path.lexists(path):
        return
    if not _is_regular(path):
        raise OutputConflictError(path, "exists and is not a regular file")
    content = path.read_bytes()
    if content and not is_generated(content):
        raise OutputConflictError(path, "has content that this command did not write")


class OutputFolder:
    """A folder and the files that one command created in it. File names are relative, with forward slashes."""

    def __init__(self, path: Path, command: str, home: Path | None = None) -> None:
        """Read the folder's manifest, if there is one. Nothing is written.

        Args:
            path: The folder, which need not exist.
            command: The name of the command that writes to it.
            home: The course folder, in which edited files are kept and runs take turns. Without one, edited files
                are kept beside `path`.

        Raises:
            OutputConflictError: If `path` is not a folder, belongs to another command, or has an invalid manifest.
        """
        self.path = path
        self._command = command
        self._home = home
        self._edits: KeptEdits | None = None
        self._untracked: Collection[str] = ()
        if os.path.lexists(path) and not path.is_dir():
            raise OutputConflictError(path, "exists and is not a folder")
        self._owned, self._digests = self._read_manifest()

    def check(self, names: Iterable[str]) -> None:
        """Check that files can be written, without changing anything.

        Args:
            names: The files that the command may write or delete.

        Raises:
            OutputConflictError: If something that the command did not create is in the way.
        """
        for name in names:
            if name in self._owned:
                continue
            if obstacle := name if os.path.lexists(self.path / name) else self._blocked_parent(name):
                raise OutputConflictError(self.path, f"contains {obstacle}, which `{self._command}` did not create")

    def claim(self, names: Iterable[str]) -> None:
        """Record files as the command's own. Call this before writing them, so that an interrupted run can resume.

        Args:
            names: The files that the command is about to write.

        Raises:
            OutputConflictError: If something that the command did not create is in the way.
        """
        claimed = sorted(names)
        self.check(claimed)
        self._protect(claimed)
        self._owned.update(claimed)
        self._write_manifest()

    @contextmanager
    def keeping_edits(self, report: Report = print, untracked: Collection[str] = ()) -> Iterator[None]:
        """Keep each edited file that the block claims and replaces.

        Args:
            report: Gets the line that says where they are kept.
            untracked: The files that nobody edits, such as a cache.
        """
        self._edits = edits = KeptEdits(self.path, self._home or self.path.resolve().parent, report)
        self._untracked = untracked
        try:
            yield
        finally:
            self._edits = None
            written = edits.finish()
        if written:  # After a failure, a file may be an edited one that was put back.
            self._digests |= written
            self._write_manifest()

    def _protect(self, names: Iterable[str]) -> None:
        for name in names:
            if self._edits and name not in self._untracked:
                self._edits.protect(name, self._digests.get(name))

    @contextmanager
    def rebuild(self) -> Iterator[Path]:
        """Replace the previous output with a new one, keeping files that the user added or edited.

        The previous output stays whole until all new files are on its disk. They then take their places by renaming,
        which is undone if it fails.

        Yields:
            An empty staging folder. Its files are moved to the output folder if the block succeeds.

        Raises:
            OutputConflictError: If the folder is neither empty nor an earlier output, or a user's file is in the way.
        """
        # One listing decides, because another run may be writing its first manifest.
        entries = [path.name for path in self.path.glob("*")]
        if MANIFEST not in entries and not all(name.startswith(".k8scourse-") for name in entries):
            raise OutputConflictError(self.path, f"is not empty and was not created by `{self._command}`")
        with tempfile.TemporaryDirectory(prefix="k8scourse-") as temporary:
            yield Path(temporary)
            with exclusive_lock(self._home / _LOCK) if self._home else nullcontext(), self.keeping_edits():
                self._owned, self._digests = self._read_manifest()  # Another run may have finished meanwhile.
                self._replace_with(Path(temporary))

    def _replace_with(self, staging: Path) -> None:
        names = {path.relative_to(staging).as_posix() for path in staging.rglob("*") if path.is_file()}
        self.check(names)
        waiting = self._waiting_folder()
        shutil.rmtree(waiting, ignore_errors=True)  # A killed run has left it.
        # On Windows, a folder that is created private gives its files an access list that a rename keeps.
        waiting.mkdir(parents=True)
        waiting.chmod(0o700)
        try:
            # The temporary folder is such a folder, and may be on another file system.
            for number, name in enumerate(sorted(names)):
                shutil.copy2(staging / name, waiting / f"new-{number}")
            self.claim(names)
            self._put_in_place(sorted(names), waiting)
        finally:
            shutil.rmtree(waiting, ignore_errors=True)
        obsolete = sorted(self._owned - names)
        self._protect(obsolete)
        for name in obsolete:
            self._remove(name)
        self._owned = names
        self._write_manifest()

    def _waiting_folder(self) -> Path:
        """Return a place on the output's file system, and outside the output if that is possible."""
        path = self.path.resolve()
        must_be_inside = path.is_dir() and (os.path.ismount(path) or not os.access(path.parent, os.W_OK))
        return (path if must_be_inside else path.parent) / f".k8scourse-next-{path.name}"

    def _put_in_place(self, names: list[str], waiting: Path) -> None:
        """Rename the numbered files in *waiting* to *names*: all of them, or none."""
        for number, name in enumerate(names):
            if (self.path / name).exists():
                _back_up(self.path / name, waiting / f"old-{number}")
        try:
            for number, name in enumerate(names):
                (self.path / name).parent.mkdir(parents=True, exist_ok=True)
                retry_if_locked(partial((waiting / f"new-{number}").replace, self.path / name))
        except BaseException:
            for number, name in enumerate(names):
                if not (waiting / f"old-{number}").exists():
                    self._remove(name)
                elif not (waiting / f"new-{number}").exists():
                    (waiting / f"old-{number}").replace(self.path / name)
            raise

    @property
    def files(self) -> list[str]:
        """The command's own files, sorted."""
        return sorted(self._owned)

    def _remove(self, name: str) -> None:
        (self.path / name).unlink(missing_ok=True)
        with suppress(OSError):  # Stop at the first folder that is not empty.
            for parent in PurePath(name).parents[:-1]:
                (self.path / parent).rmdir()

    def _blocked_parent(self, name: str) -> str | None:
        """Return the parent of a file that exists as a link or a file instead of a folder."""
        for parent in PurePath(name).parents[:-1]:
            path = self.path / parent
            if path.is_symlink() or (path.exists() and not path.is_dir()):
                return parent.as_posix()
        return None

    def _read_manifest(self) -> tuple[set[str], dict[str, str]]:
        """Return the command's own files, and the digests of those for which the manifest has one."""
        if not os.path.lexists(self.path / MANIFEST):
            return set(), {}
        try:
            manifest = json.loads((self.path / MANIFEST).read_bytes())
        except ValueError:
            manifest = None
        match manifest:
            case {"command": str(command), "files": list(names)} if all(map(_is_inside, names)):
                if command != self._command:
                    raise OutputConflictError(self.path, f"contains the output of `{command}`")
                owned = {name for name in names if _is_regular(self.path / name) and not self._blocked_parent(name)}
                digests = manifest.get("digests")
                return owned, digests if isinstance(digests, dict) else {}
            case _:
                raise OutputConflictError(self.path, f"contains an invalid {MANIFEST}")

    def _write_manifest(self) -> None:
        self.path.mkdir(parents=True, exist_ok=True)
        digests = {name: self._digests[name] for name in self.files if name in self._digests}
        with atomic_write(self.path / MANIFEST) as file:
            file.write(json.dumps({"command": self._command, "files": self.files, "digests": digests}, indent=1) + "\n")


def _back_up(path: Path, backup: Path) -> None:
    try:
        os.link(path, backup)
    except OSError:  # The file system has no hard links.
        shutil.copy2(path, backup)


def _is_regular(path: Path) -> bool:
    return path.is_file() and not path.is_symlink()


def _is_inside(name: object) -> bool:
    return isinstance(name, str) and not PurePath(name).anchor and ".." not in PurePath(name).parts

"""The files and URLs on a command line, resolved by a workspace and with kubectl's error messages."""

from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import PurePath

from k8scourse.host.workspace import DownloadError, NetworkDisabledError, Workspace
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.next_steps import Surroundings

_EXTENSIONS = (".json", ".yaml", ".yml")


class Files:
    """Expands and reads paths as kubectl does (cli-runtime/pkg/resource/builder.go FilenameParam, Path).

    Every method reports failures as KubectlError.
    """

    def __init__(self, workspace: Workspace, surroundings: Surroundings) -> None:
        self.workspace = workspace
        self.surroundings = surroundings

    def expand(self, path: str, recursive: bool) -> list[str]:
        """Return the files that *path* names: a file, the matches of a pattern, or the manifests in a directory."""
        try:
            # An existing file wins over a pattern: its name may have brackets in it.
            found = [path] if self.workspace.kind(path) else self._glob(path)
            files = [file for each in found for file in self._walk(each, recursive)]
        except OSError as error:
            raise _inaccessible(path, error) from error
        if not found:
            raise _missing(path)
        if not files:
            raise KubectlError(f"error reading [{' '.join(found)}]: recognized file extensions are [.json .yaml .yml]")
        return files

    def read(self, path: str) -> str:
        """Return the text of a file."""
        try:
            return self.workspace.read_text(path)
        except FileNotFoundError as error:
            raise _missing(path) from error
        except (OSError, UnicodeDecodeError) as error:
            raise _inaccessible(path, error) from error

    def read_bytes(self, path: str) -> bytes:
        """Return the content of a file."""
        try:
            return self.workspace.read_bytes(path)
        except OSError as error:
            raise KubectlError(f"error reading {path}: {_reason(error)}") from error

    def download(self, url: str) -> str:
        """Return the text at *url*."""
        prefix = f"unable to read URL {go_quote(url)}"
        try:
            return self.workspace.download(url).decode("utf-8-sig")
        except UnicodeDecodeError as error:
            raise KubectlError(f"{prefix}: the response is not UTF-8 text") from error
        except DownloadError as error:
            if error.status is not None:
                raise KubectlError(f"{prefix}, server reported {error}, status code={error.status}") from error
            advice = self.surroundings.instead_of_download(url, is_offline=isinstance(error, NetworkDisabledError))
            raise KubectlError(f"{prefix}: {error}\n{advice}") from error

    def write(self, path: str, text: str, name: str) -> None:
        """Write *text* to the file *path*, or to the file *name* in it if *path* is a directory."""
        target = _join(path, name) if self._is_directory(path) else path
        try:
            self.workspace.write_text(target, text)
        except OSError as error:
            raise KubectlError(f"open {target}: {_reason(error)}") from error

    def folder(self, path: str) -> list[tuple[str, bytes]] | None:
        """Return the names and contents of the files in a directory, or None if *path* is not a directory."""
        if not self._is_directory(path):
            return None
        try:
            paths = {name: _join(path, name) for name in self.workspace.listdir(path)}
        except OSError as error:
            raise KubectlError(f"error listing files in {path}: {_reason(error)}") from error
        return [(name, self.read_bytes(file)) for name, file in paths.items() if self.workspace.kind(file) == "file"]

    def _is_directory(self, path: str) -> bool:
        return self.workspace.kind(path) == "directory"

    def _glob(self, pattern: str) -> list[str]:
        found = [""]
        for part in PurePath(pattern).parts:
            paths = [_join(parent, name) for parent in found for name in self._matches(parent or ".", part)]
            # Without removing duplicates, the matches of */../*/../* would grow exponentially.
            found = list({self.workspace.absolute(path): path for path in paths}.values())
        return [path for path in found if self.workspace.kind(path)]

    def _matches(self, directory: str, pattern: str) -> list[str]:
        if not any(wildcard in pattern for wildcard in "*?["):
            return [pattern]
        names = self.workspace.listdir(directory) if self._is_directory(directory) else []
        # As in a shell, wildcards skip hidden entries such as .ipynb_checkpoints.
        return [name for name in names if fnmatchcase(name, pattern) and (name[0] != "." or pattern[0] == ".")]

    def _walk(self, path: str, recursive: bool) -> Iterator[str]:
        # A file that is named explicitly may have any extension.
        if not self._is_directory(path):
            yield path
            return
        for name in self.workspace.listdir(path):
            entry = _join(path, name)
            kind = self.workspace.kind(entry)
            if kind == "directory" and recursive:
                yield from self._walk(entry, recursive)
            elif kind == "file" and name.endswith(_EXTENSIONS):
                yield entry


def _join(directory: str, name: str) -> str:
    return PurePath(directory, name).as_posix()


def _reason(error: OSError) -> str:
    return (error.strerror or "").lower()


def _missing(path: str) -> KubectlError:
    return KubectlError(f"the path {go_quote(path)} does not exist")


def _inaccessible(path: str, error: Exception) -> KubectlError:
    return KubectlError(f"the path {go_quote(path)} cannot be accessed: {error}")

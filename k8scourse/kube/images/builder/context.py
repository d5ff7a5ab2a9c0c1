"""The build context, filtered by .dockerignore."""

import re
from collections.abc import Mapping

from k8scourse.kube.images.builder.errors import BuildError
from k8scourse.kube.images.builder.ignorefile import NAME, read_ignorefile
from k8scourse.kube.images.builder.matching import ParentMatches, Pattern, any_of, matches, read_patterns
from k8scourse.kube.shell.paths import absolute, parts_of
from k8scourse.kube.shell.tree import Directory, File, Node, get, node_of, put, tree_of

_DOCKERFILE_IGNORE_NAME = "Dockerfile.dockerignore"
"""Takes precedence over .dockerignore."""


class BuildContext:
    """The files that a build can copy. Immutable, so builds can compare and share them."""

    def __init__(self, files: Mapping[str, object] | Directory | None = None, like: BuildContext | None = None) -> None:
        self.all_files = files if isinstance(files, Directory) else tree_of(files or {})
        self.ignore = self._read_ignore()
        self.error: BuildError | None = None
        """The error in .dockerignore, if any, which fails every build."""
        try:
            self.patterns = read_patterns(self.ignore)
        except BuildError as error:
            self.patterns, self.error = (), error
        self._sent: Directory | None = None
        self._seen: _FilterCache = like._seen.copy() if like and like.ignore == self.ignore else {}

    def _read_ignore(self) -> tuple[str, ...]:
        for name in (_DOCKERFILE_IGNORE_NAME, NAME):
            file = self.all_files.entries.get(name)
            if isinstance(file, File):
                return read_ignorefile(file.content or "")
        return ()

    @property
    def sent(self) -> Directory:
        """The files that are sent to the builder after applying .dockerignore."""
        if self._sent is None:
            plain = None if any(pattern.includes for pattern in self.patterns) else any_of(self.patterns)
            self._sent = self.all_files
            if plain is not None:
                self._sent = _remove_excluded(self.all_files, plain, self._seen)
            elif self.patterns:
                self._sent = _filter_directory(self.all_files, self.patterns, self._seen)
        return self._sent

    def with_files(self, files: Mapping[str, object]) -> BuildContext:
        """Return a context with *files* added or replaced, sharing all other files."""
        root = self.all_files
        for path, value in files.items():
            root = put(root, parts_of(absolute(path)), node_of(value))
        return BuildContext(root, like=self)

    def exists(self, path: str) -> bool:
        """Return whether *path* exists in the context, even if it is ignored."""
        return get(self.all_files, parts_of(absolute(path))) is not None


_FilterCache = dict[str, tuple[Directory, Directory]]
"""Caches (directory, filtered directory) by path, so that later builds filter only what changed."""


def _remove_excluded(directory: Directory, excluded: re.Pattern[str], seen: _FilterCache, path: str = "") -> Directory:
    """A faster `_filter_directory` for patterns without exceptions, which skips excluded directories entirely."""
    if path in seen and seen[path][0] is directory:
        return seen[path][1]
    entries: dict[str, Node] = {}
    same = True
    for name, node in directory.entries.items():
        if excluded.fullmatch(path + name):
            same = False
            continue
        entries[name] = inside = (
            _remove_excluded(node, excluded, seen, f"{path}{name}/") if isinstance(node, Directory) else node
        )
        same = same and inside is node
    found = directory if same else Directory(entries, directory.mode, directory.owner)
    seen[path] = (directory, found)
    return found


def _filter_directory(
    directory: Directory, patterns: tuple[Pattern, ...], seen: _FilterCache, path: str = "", parent: ParentMatches = ()
) -> Directory:
    """Return *directory* without the excluded entries, or the same object if nothing is excluded.

    An excluded directory is kept if a later pattern re-includes something inside it.

    Source: tonistiigi/fsutil filter.go
    """
    if path in seen and seen[path][0] is directory:
        return seen[path][1]
    has_exceptions = any(pattern.includes for pattern in patterns)
    entries: dict[str, Node] = {}
    for name, node in directory.entries.items():
        excluded, below = matches(patterns, path + name, parent)
        if isinstance(node, Directory) and (not excluded or has_exceptions):
            inside = _filter_directory(node, patterns, seen, f"{path}{name}/", below)
            if inside.entries or not excluded:
                entries[name] = inside
        elif not excluded:
            entries[name] = node
    same = len(entries) == len(directory.entries) and all(entries[name] is directory.entries[name] for name in entries)
    found = directory if same else Directory(entries, directory.mode, directory.owner)
    seen[path] = (directory, found)
    return found

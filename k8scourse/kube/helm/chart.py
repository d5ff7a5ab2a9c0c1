"""Loads a chart from a directory, and creates new ones.

Source: helm/helm, pkg/chart/v2/loader and pkg/chart/v2/metadata.go.
"""

import posixpath
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from importlib.resources import files
from importlib.resources.abc import Traversable
from typing import Any

from k8scourse.host.workspace import Workspace
from k8scourse.kube.helm.errors import HelmError, wrapped
from k8scourse.kube.helm.values import Values, as_written, read_values
from k8scourse.kube.kubectl.errors import NotSimulatedError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_quote

MAX_FILES = 500
MAX_BYTES = 3_000_000
SEMANTIC_VERSION = re.compile(r"v?\d+(\.\d+){0,2}(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?")
TEXT_FIELDS = ("name", "home", "version", "description", "icon", "apiVersion", "appVersion", "kubeVersion", "type")
OTHER_FIELDS = ("sources", "keywords", "maintainers", "deprecated", "annotations", "dependencies")
_NOT_IN_FILES = ("Chart.yaml", "Chart.lock", "values.yaml", "values.schema.json")


@dataclass(frozen=True, slots=True)
class Chart:
    """The parsed Chart.yaml and values.yaml of a chart, and all its files by relative path."""

    metadata: dict[str, Any]
    values: Values
    content: dict[str, bytes]

    @property
    def name(self) -> str:
        return self.metadata["name"]

    @property
    def templates(self) -> dict[str, bytes]:
        return {path: data for path, data in self.content.items() if path.startswith("templates/")}

    @property
    def files(self) -> dict[str, bytes]:
        """The files that templates can read."""
        hidden = {*_NOT_IN_FILES, *self.templates}
        return {path: data for path, data in self.content.items() if path not in hidden}

    def text(self, path: str) -> str:
        """Return the content of a file, or "" if it is missing."""
        return self.content.get(path, b"").decode("utf-8-sig", errors="replace")


def package_files(*folder: str) -> dict[str, bytes]:
    """Return the files below a folder of this package."""

    def walk(directory: Traversable, prefix: str) -> Iterator[tuple[str, bytes]]:
        for entry in sorted(directory.iterdir(), key=lambda entry: entry.name):
            if entry.is_dir():
                yield from walk(entry, f"{prefix}{entry.name}/")
            else:
                yield prefix + entry.name, entry.read_bytes().replace(b"\r\n", b"\n")

    return dict(walk(files("k8scourse.kube.helm").joinpath(*folder), ""))


def load_directory(workspace: Workspace, directory: str) -> Chart:
    """Read the chart in *directory*, without the files that its .helmignore lists. Raises HelmError or OSError."""
    if workspace.kind(directory) == "file":
        raise NotSimulatedError("a chart archive")
    if not workspace.kind(f"{directory}/Chart.yaml"):
        path = workspace.absolute(f"{directory}/Chart.yaml")
        raise HelmError(f"unable to detect chart at {path}: open {path}: no such file or directory")
    ignore_file = f"{directory}/.helmignore"
    ignored = workspace.read_bytes(ignore_file) if workspace.kind(ignore_file) else b""
    patterns = ["templates/.?*", *map(str.strip, ignored.decode(errors="replace").split("\n")[:MAX_FILES])]
    content: dict[str, bytes] = {}
    pending = workspace.listdir(directory)
    size = 0
    counts: Counter[str] = Counter()
    for path in pending:
        info = workspace.stat(f"{directory}/{path}")
        if any(_matches(pattern, path, info.kind == "directory") for pattern in patterns):
            continue
        size += info.size if info.kind == "file" else 0
        counts[info.kind] += 1
        if counts["directory"] > MAX_FILES:
            raise NotSimulatedError(f"a chart with more than {MAX_FILES} folders")
        if counts["file"] > MAX_FILES or size > MAX_BYTES:
            raise NotSimulatedError(f"a chart with more than {MAX_FILES} files or {MAX_BYTES:,} bytes")
        if info.kind == "directory":
            pending += (f"{path}/{name}" for name in workspace.listdir(f"{directory}/{path}"))
        elif info.kind == "file":
            content[path] = workspace.read_bytes(f"{directory}/{path}")
    return from_files(dict(sorted(content.items())), posixpath.normpath(directory))


def _matches(pattern: str, path: str, is_directory: bool) -> bool:
    if pattern.startswith("#") or (pattern.endswith("/") and not is_directory):
        return False
    pattern = pattern.removesuffix("/")
    return fnmatchcase(path if "/" in pattern else posixpath.basename(path), pattern.removeprefix("/"))


def from_files(content: dict[str, bytes], directory: str) -> Chart:
    """Parse and validate a chart. *directory* is its name in error messages. Raises HelmError."""
    unparsed = Chart({}, {}, content)
    with wrapped("cannot load Chart.yaml"):
        written = as_written(read_values(unparsed.text("Chart.yaml"), f"{directory}/Chart.yaml"))
    with wrapped("cannot load values.yaml"):
        values = read_values(unparsed.text("values.yaml"), f"{directory}/values.yaml")
    metadata = {"apiVersion": "v1"} | {key: written[key] for key in OTHER_FIELDS if written.get(key)}
    for key in TEXT_FIELDS:
        if (value := written.get(key)) not in (None, ""):
            metadata[key] = str(value).lower() if isinstance(value, bool) else re.sub(r"\s", " ", str(value))
    if problem := _problem(metadata):
        raise HelmError(f"validation: chart.metadata.{problem}", place=f"  at {directory}/Chart.yaml")
    return Chart(metadata, values, content)


def _problem(metadata: dict[str, Any]) -> str:
    for key in ("name", "version"):
        if key not in metadata:
            return f"{key} is required"
    if "/" in metadata["name"]:
        return f"name {go_quote(metadata['name'])} is invalid"
    if not SEMANTIC_VERSION.fullmatch(metadata["version"]):
        return f"version {go_quote(metadata['version'])} is invalid"
    return "" if metadata.get("type") in (None, "application", "library") else "type must be application or library"


def create(session: Session) -> None:
    """`helm create`."""
    [directory] = session.words
    workspace = session.files.workspace
    name = posixpath.basename(workspace.absolute(directory))
    session.terminal.line(f"Creating {directory}")
    if not re.fullmatch(pattern := "^[a-zA-Z0-9._-]+$", name):
        raise HelmError(f'chart name must match the regular expression "{pattern}"')
    for path, data in package_files("scaffold").items():
        target = f"{directory}/{path}"
        if workspace.kind(target):
            session.terminal.err(f"WARNING: File {go_quote(workspace.absolute(target))} already exists. Overwriting.\n")
        workspace.makedirs(posixpath.dirname(target))
        workspace.write_bytes(target, data.replace(b"CHARTNAME", name.encode()))
    workspace.makedirs(f"{directory}/charts")

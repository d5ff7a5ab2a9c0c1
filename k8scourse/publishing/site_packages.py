"""Build the wheels and the lock file that Pyodide loads on the course site.

The wheels are built from the installed packages that the tests ran with. Compiled extensions are omitted in favor of
pure Python fallbacks. Bytecode replaces source files, which halves the initial startup time.
"""

import hashlib
import importlib.metadata
import io
import json
import os
import subprocess
import tempfile
import zipfile
from collections.abc import Iterable, Mapping
from compression import zstd
from dataclasses import dataclass, replace
from pathlib import Path, PurePosixPath

from packaging.markers import default_environment
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from k8scourse.publishing.package_files import TIMESTAMP, WHEEL_METADATA

Files = dict[str, bytes]
"""File contents by path relative to site-packages."""

PYTHON = "3.14"
"""The Python version of the Pyodide release in lite/package.json."""
SITE = f"/lib/python{PYTHON}/site-packages"
"""The site-packages directory in Pyodide."""
ROOTS = (
    "anywidget",
    "comm",
    "gotpl",
    "graphviz",
    "ipython",
    "ipywidgets",
    "markdown-it-py",
    "purejq",
    "PyYAML",
    "tzdata",
    "webencodings",
)
"""The third-party packages that chapters import."""
EXCLUDED_PACKAGES = {
    "jedi": "5 MB, and IPython completes names without it",
    "jupyterlab-widgets": "frontend assets only",
    "widgetsnbextension": "likewise",
}
EXCLUDED_FOLDERS = ("anywidget/labextension/", "anywidget/nbextension/", "IPython/sphinxext/", "pygments/lexers/")
"""Frontend assets, a Sphinx extension, and highlighting for 500 languages."""
LEXERS = tuple(
    f"pygments/lexers/{name}.py" for name in ("__init__", "_mapping", "configs", "data", "python", "shell", "special")
)
"""What remains of the lexers: Python for tracebacks, and YAML, JSON, Dockerfiles, shell scripts and plain text."""
NOT_PRECOMPILED = ("prompt-toolkit", "pygments", "wcwidth")
"""Packages that are not precompiled because most of their modules are never imported."""
_COMPILED = (".so", ".pyd", ".dylib", ".pyc")
_INSTALLER_METADATA = ("RECORD", "INSTALLER", "REQUESTED", "direct_url.json")
_ZSTD_LEVEL = 18


@dataclass(frozen=True, slots=True)
class Wheel:
    """One package of the site."""

    name: str
    version: str
    files: Files
    folder: str = SITE
    """The installation directory in Pyodide, as shown in tracebacks."""

    @property
    def file_name(self) -> str:
        return f"{self.name.replace('-', '_')}-{self.version}-py3-none-any.whl"


def installed_wheels() -> list[Wheel]:
    """Build wheels from the installed `ROOTS` and their browser dependencies. Raises PackageNotFoundError."""
    browser = {**default_environment(), "sys_platform": "emscripten", "python_version": PYTHON, "extra": ""}
    found: dict[str, Wheel] = {}
    waiting = list(ROOTS)
    while waiting:
        name = canonicalize_name(waiting.pop())
        if name in found or name in EXCLUDED_PACKAGES:
            continue
        distribution = importlib.metadata.distribution(name)
        found[name] = Wheel(name, distribution.version, _files(distribution))
        needed = map(Requirement, distribution.requires or [])
        waiting += [one.name for one in needed if one.marker is None or one.marker.evaluate(browser)]
    return [found[name] for name in sorted(found)]


def _files(distribution: importlib.metadata.Distribution) -> Files:
    files: Files = {}
    for path in distribution.files or []:
        outside = ".." in path.parts or path.suffix in _COMPILED or path.name in _INSTALLER_METADATA
        name = path.as_posix()
        is_unused = name.startswith(EXCLUDED_FOLDERS) and name not in LEXERS
        if not outside and not is_unused and not {"tests", "test"} & set(path.parts):
            files[name] = Path(str(path.locate())).read_bytes()
    return files


def wheel_from_files(name: str, version: str, paths: Mapping[str, Path]) -> Wheel:
    """Build a wheel from *paths*, a mapping of installation paths to local files."""
    about = f"{name.replace('-', '_')}-{version}.dist-info"
    files = {to: path.read_bytes() for to, path in paths.items()}
    files[f"{about}/METADATA"] = f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n".encode()
    files[f"{about}/WHEEL"] = WHEEL_METADATA
    return Wheel(name, version, files)


def read_wheel(path: Path) -> Wheel:
    """Read a wheel file."""
    name, version = path.name.split("-")[:2]
    return Wheel(canonicalize_name(name), version, _unzipped(path))


def standard_library(path: Path) -> Wheel:
    """Read the standard library sources from the Pyodide archive so that they can be precompiled."""
    return Wheel("python", PYTHON, _unzipped(path), f"/lib/python{PYTHON.replace('.', '')}.zip")


def _unzipped(path: Path) -> Files:
    with zipfile.ZipFile(path) as archive:
        return {one.filename: archive.read(one) for one in archive.infolist() if not one.is_dir()}


def with_byte_code(wheels: Iterable[Wheel], node: str, lite: Path, cache: Path) -> list[Wheel]:
    """Return *wheels* with sources compiled to bytecode by Pyodide running in *node*.

    *lite* is the folder with compile.mjs and node_modules; *cache* keeps what is compiled. Raises CalledProcessError.
    """
    wheels = list(wheels)
    cache.mkdir(parents=True, exist_ok=True)
    compiler = (lite / "node_modules" / "pyodide" / "package.json").read_bytes() + (lite / "compile.mjs").read_bytes()
    jobs = {
        (wheel.name, path): hashlib.sha256(
            b"\0".join([compiler, wheel.folder.encode(), path.encode(), source])
        ).hexdigest()
        for wheel in wheels
        if wheel.name not in NOT_PRECOMPILED
        for path, source in wheel.files.items()
        if path.endswith(".py") and not _is_read_as_text(path)
    }
    missing = {
        key: (f"{wheel.folder}/{path}", wheel.files[path])
        for wheel in wheels
        for path in wheel.files
        if (key := jobs.get((wheel.name, path))) and not (cache / key).is_file()
    }
    if missing:
        with tempfile.TemporaryDirectory() as folder:
            for key, (_, source) in missing.items():
                Path(folder, key).write_bytes(source)
            _compile({key: path for key, (path, _) in missing.items()}, node, lite, folder, cache)
    return [replace(wheel, files=_bytecode_files(wheel, jobs, cache)) for wheel in wheels]


def _is_read_as_text(path: str) -> bool:
    """Return whether a module is part of IPython's profile, of the source in a program's image, or of an exercise."""
    if path.startswith("k8scourse/content/data/exercises/"):
        return True
    return path.endswith("_config.py") or path.startswith(("k8scourse/shop/photo_shop/", "k8scourse/shop/programs/"))


def _compile(paths: Mapping[str, str], node: str, lite: Path, folder: str, cache: Path) -> None:
    """Compile the sources in *folder*, which are named by cache key, using all CPU cores."""
    running: list[subprocess.Popen[bytes]] = []
    cores = os.cpu_count() or 1
    for number in range(cores):
        share = dict(list(paths.items())[number::cores])
        names = Path(folder, f"names-{number}.json")
        names.write_text(json.dumps(share), encoding="utf-8")
        running.append(subprocess.Popen([node, "compile.mjs", folder, names.name, str(cache)], cwd=lite))
    codes = [process.wait() for process in running]
    if any(codes):
        raise subprocess.CalledProcessError(max(codes), "compile.mjs")


def _bytecode_files(wheel: Wheel, jobs: Mapping[tuple[str, str], str], cache: Path) -> Files:
    files: Files = {}
    for path, data in wheel.files.items():
        key = jobs.get((wheel.name, path))
        if key is None:
            files[path] = data
        else:
            files[f"{path}c"] = (cache / key).read_bytes()
    return files


def packed(wheel: Wheel) -> Wheel:
    """Return *wheel* with all of its files in one Zstandard archive, which the package page_shell unpacks.

    This saves a third, because a wheel compresses each file alone. Pyodide is slow to unpack a tar file.
    """
    archive = io.BytesIO()
    _zip(wheel.files, archive, zipfile.ZIP_STORED)
    metadata = {path: data for path, data in wheel.files.items() if ".dist-info/" in path}
    return replace(wheel, files={**metadata, f"{wheel.name}.zip.zst": zstd.compress(archive.getvalue(), _ZSTD_LEVEL)})


def write_wheels(wheels: Iterable[Wheel], lock: Path, folder: str) -> None:
    """Write *wheels* to *folder* next to *lock*, and replace the lock file's package list.

    Wheel paths include a content hash, so browsers never combine a stale wheel with a new lock file.
    """
    entries: dict[str, object] = {}
    for wheel in wheels:
        target = lock.parent / folder / wheel.file_name
        target.parent.mkdir(parents=True, exist_ok=True)
        _zip(wheel.files, target)
        digest = hashlib.sha256(target.read_bytes()).hexdigest()
        named = target.parent / digest[:12] / target.name
        named.parent.mkdir(exist_ok=True)
        target.replace(named)
        entries[wheel.name] = {
            "name": wheel.name,
            "version": wheel.version,
            "file_name": PurePosixPath(folder, digest[:12], target.name).as_posix(),
            "install_dir": "site",
            "sha256": digest,
            "package_type": "package",
            "imports": [],
            "depends": [],
            "unvendored_tests": False,
        }  # fmt: skip
    known = json.loads(lock.read_text(encoding="utf-8"))
    lock.write_text(json.dumps({"info": known["info"], "packages": entries}, indent=1) + "\n", encoding="utf-8")


def write_archive(wheels: Iterable[Wheel], target: Path) -> None:
    """Write all files of *wheels* to one importable zip archive."""
    _zip({path: data for wheel in wheels for path, data in wheel.files.items()}, target)


def _zip(files: Files, target: Path | io.BytesIO, method: int = zipfile.ZIP_DEFLATED) -> None:
    with zipfile.ZipFile(target, "w") as archive:
        for path, data in sorted(files.items()):
            archive.writestr(zipfile.ZipInfo(path, TIMESTAMP), data, method)

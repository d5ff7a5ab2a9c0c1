"""Lists the files of this k8scourse, whether it is a clone or an installed wheel, and packs them as a wheel."""

import base64
import csv
import hashlib
import importlib.metadata
import io
import zipfile
from pathlib import Path

from k8scourse import __version__
from k8scourse.content.folders import DATA_FOLDER, PACKAGE, ContentNotFoundError, content_dir
from k8scourse.publishing.data_files import CONTENT, TEMPLATES, data_files

WHEEL = f"k8scourse-{__version__}-py3-none-any.whl"
WHEEL_METADATA = b"Wheel-Version: 1.0\nGenerator: k8scourse\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
TIMESTAMP = (2020, 1, 1, 0, 0, 0)
"""The time of every entry in an archive, so that equal files make an equal archive."""


def files_below(folder: Path, root: Path | None = None) -> dict[str, Path]:
    """Return the files in *folder* by path relative to *root*, which defaults to its parent."""
    paths = sorted(path for path in folder.rglob("*") if "__pycache__" not in path.parts and path.is_file())
    return {path.relative_to(root or folder.parent).as_posix(): path for path in paths}


def package_files(data: tuple[str, ...]) -> dict[str, Path]:
    """Return the package's code, and the parts of its *data* that `data_files` knows, by their installed paths."""
    prefix = f"k8scourse/{DATA_FOLDER}/"
    code = {name: path for name, path in files_below(PACKAGE).items() if not name.startswith(prefix)}
    return code | data_files(content_dir("notebooks").parent, data)


def write_wheel(folder: Path) -> None:
    """Write `WHEEL` to *folder*, with exactly the code that is running. This needs no build tools and no network.

    The format is https://packaging.python.org/en/latest/specifications/binary-distribution-format/.

    Raises:
        ContentNotFoundError: If this installation has no JavaScript.
    """
    extension = PACKAGE / "widgets/static/jupyter"
    if not extension.is_dir():
        raise ContentNotFoundError("learners need the JavaScript bundle; reinstall k8scourse without K8SCOURSE_NO_JS")
    paths = package_files((*CONTENT, *TEMPLATES))
    paths |= {f"k8scourse-{__version__}.data/data/share/{name}": path for name, path in files_below(extension).items()}
    files = {name: path.read_bytes() for name, path in paths.items()}
    about = f"k8scourse-{__version__}.dist-info"
    distribution = importlib.metadata.distribution("k8scourse")
    for name in ("METADATA", "entry_points.txt", "licenses/LICENSE", "licenses/NOTICE"):
        files[f"{about}/{name}"] = (distribution.read_text(name) or "").encode()
    files[f"{about}/WHEEL"] = WHEEL_METADATA
    files[f"{about}/RECORD"] = f"{_record(files)}{about}/RECORD,,\n".encode()
    with zipfile.ZipFile(folder / WHEEL, "w") as wheel:
        for name, content in files.items():
            wheel.writestr(zipfile.ZipInfo(name, TIMESTAMP), content, zipfile.ZIP_DEFLATED)


def _record(files: dict[str, bytes]) -> str:
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n")
    for name, content in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
        writer.writerow([name, f"sha256={digest}", len(content)])
    return text.getvalue()

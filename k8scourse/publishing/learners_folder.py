"""Writes the folder that learners get. It opens with `python start.py`, on Binder, and on a hub."""

import shutil
import zipfile
from pathlib import Path
from typing import BinaryIO

from k8scourse.content.folders import PUBLISHED_FOLDER, content_dir
from k8scourse.host.atomic import atomic_write_binary
from k8scourse.host.edits import keeping_edits
from k8scourse.host.output import OutputFolder
from k8scourse.publishing.material import Material
from k8scourse.publishing.package_files import TIMESTAMP, write_wheel

COMMAND = "k8scourse course build"
ARCHIVE = "public.zip"
_README = """\
# {title}

You need Python 3.15 or 3.14. In this folder, run:

```sh
python3 start.py     # on Windows: py start.py
```

The first run downloads JupyterLab into `.venv`, and then opens the course in your browser. Run the same command
whenever you want to continue, or if anything goes wrong.

On a JupyterHub, open this folder in the file browser, and select **Kubernetes course** in the Launcher.

Your work is saved in `work/`. To update the course, run `git pull`. If you get a new copy of this folder instead, move
`work/` into it.
"""
_GIT_FILES = {
    ".gitignore": "/.venv/\n/work/\n__pycache__/\n",
    # A task's version depends on its exact bytes, and bash rejects the line endings of Windows.
    ".gitattributes": "* -text\n",
}


def new_files(target: Path, material: Material) -> list[str] | None:
    """Return the teacher's files that the last build in *target* lacks, or None if there is no such build.

    Raises:
        OutputConflictError: If *target* is the output of another command.
    """
    published = OutputFolder(target, COMMAND).files
    if not published:
        return None
    own = {
        *material.lessons,
        *material.attachments,
        *(name for name in material.files if name.startswith("exercises/")),
    }
    return sorted(name for name in own if f"{PUBLISHED_FOLDER}/{name}" not in published)


def write_learners_folder(course: Path, target: Path, title: str, material: Material) -> Path:
    """Write or update the learners' folder. Whatever else is in it, such as `.git` and `work`, stays.

    Returns:
        A ZIP file in the *course* folder. It has only what was written, and so none of the teacher's own answers.

    Raises:
        OutputConflictError: If *target* has files that another program wrote in the way.
        ContentNotFoundError: If this installation is incomplete.
    """
    output = OutputFolder(target, COMMAND, course)
    with output.rebuild() as staging:
        material.write(staging / PUBLISHED_FOLDER)
        for name, text in {"README.md": _README.format(title=title), **_GIT_FILES}.items():
            (staging / name).write_bytes(text.encode())
        shutil.copyfile(content_dir("start.py"), staging / "start.py")
        shutil.copytree(content_dir("binder"), staging / "binder")
        (staging / "binder/postBuild").chmod(0o755)
        package = staging / "package"
        package.mkdir()
        for name in ("pyproject.toml", "constraints.txt"):
            shutil.copyfile(content_dir(name), package / name)
        write_wheel(package)
    archive = course / ARCHIVE
    with keeping_edits(archive, course), atomic_write_binary(archive) as file:
        _pack(output, file)
    return archive


def _pack(output: OutputFolder, file: BinaryIO) -> None:
    with zipfile.ZipFile(file, "w") as archive:
        for name in output.files:
            member = zipfile.ZipInfo(f"{output.path.resolve().name}/{name}", TIMESTAMP)
            member.external_attr = (output.path / name).stat().st_mode << 16
            archive.writestr(member, (output.path / name).read_bytes(), zipfile.ZIP_DEFLATED)

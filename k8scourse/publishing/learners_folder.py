"""Writes the folder that learners get. It opens with `python start.py`, on Binder, and on a hub."""

from __future__ import annotations

import shutil
from pathlib import Path

from k8scourse.course.content import PUBLISHED_FOLDER, content_dir
from k8scourse.host.output import OutputFolder
from k8scourse.publishing.material import Material
from k8scourse.publishing.package_files import write_wheel

COMMAND = "k8scourse course build"
_README = """\
# {title}

You need Python 3.11 to 3.15. In this folder, run:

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


def write_learners_folder(target: Path, title: str, material: Material) -> None:
    """Write or update the learners' folder. Whatever else is in it, such as `.git` and `work`, stays.

    Raises:
        OutputConflictError: If *target* has files that another program wrote in the way.
        ContentNotFoundError: If this installation is incomplete.
    """
    with OutputFolder(target, COMMAND).rebuild() as staging:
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

"""Moves the learner's files from one milestone of a project to the next, and out of the course."""

from __future__ import annotations

import json
import shutil
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from itertools import count
from pathlib import Path

from k8scourse.course.learner.manifest_text import MARK
from k8scourse.course.learner.progress import Progress
from k8scourse.course.learner.project_merge import Merged, merge_files
from k8scourse.course.loader import TaskNotFoundError, find_task
from k8scourse.course.tasks.model import Project, Task
from k8scourse.course.tasks.project import with_starters
from k8scourse.host.filenames import is_portable
from k8scourse.session.journal import Journal
from k8scourse.shop.packages import Package
from k8scourse.shop.repository import SHOP, program_repository, shop_repository

FILES_SUFFIX = ".files.json"
"""The suffix of the copy of an attempt's files."""

_FROM_EARLIER_VERSION = (
    "These are your files from an earlier version of the course, whose milestones asked for other things. If Check "
    "reports an earlier goal, add what it asks for, or take the course's files with `course import --reference`."
)
UNPORTABLE = "Its name is not valid on every operating system. Rename it with `mv`, to a name such as `web.yaml`."


def read_files(path: Path) -> dict[str, str]:
    """Return the copy of an attempt's files, which may be hostile. A missing or corrupt copy has none."""
    try:
        return valid_files(json.loads(path.read_text("utf-8")))
    except (OSError, ValueError, RecursionError):
        return {}


def valid_files(files: object) -> dict[str, str]:
    """Return the entries of *files* that are a text under a path."""
    items = files.items() if isinstance(files, dict) else ()
    return {path: text for path, text in items if isinstance(text, str) and path.isprintable()}


def project_of(task: Task) -> Project:
    """Return the project of a milestone. Raises ValueError for any other task."""
    if task.project is None:
        raise ValueError(f"{task.id} is not a milestone")
    return task.project


def project_files(task: Task, files: Mapping[str, str]) -> dict[str, str]:
    """Return the files in the project's folders whose paths are safe on every system."""
    folders = project_of(task).folders
    parts = {path: path.split("/") for path in files}
    return {
        path: files[path]
        for path, names in parts.items()
        if len(names) > 1
        and names[0] in folders
        and all(map(is_portable, names))
        and not any("/".join(names[:end]) in files for end in range(1, len(names)))
    }


def unportable_files(task: Task, files: Mapping[str, str]) -> list[str]:
    """Return the paths in the project's folders that `project_files` leaves out."""
    folders = tuple(f"{folder}/" for folder in project_of(task).folders)
    kept = project_files(task, files)
    return [path for path in files if path.startswith(folders) and path not in kept]


def carried_files(task: Task, progress: Progress) -> tuple[dict[str, str], list[str]]:
    """Return the files with which a milestone starts, and notices about those that are not as the learner left them.

    They are the files of the latest solved milestone, with the changes that the reference makes in those since.
    An optional milestone that this one does not build on counts only if the learner has solved it.
    """
    project = project_of(task)
    entries = progress.read()
    own: dict[str, str] = {}
    before: dict[str, str] = {}
    after: dict[str, str] = {}
    skipped: list[str] = []
    left_out: list[str] = []
    latest = ""
    for name, reference in project.reference.items():
        after |= reference
        saved = read_files(progress.folder / f"{name}{FILES_SUFFIX}") if entries.get(name, {}).get("solved") else {}
        if kept := project_files(task, saved):
            own = kept
            latest = name
            before = dict(after)
            left_out = unportable_files(task, saved)
            skipped = []
        elif name in project.adds:
            skipped.append(name)

    notices = [f"The file {path} of your earlier milestone is left out. {UNPORTABLE}" for path in left_out]
    if latest and _has_changed(latest, progress):
        notices.append(_FROM_EARLIER_VERSION)
    files = own or after
    if skipped and own:
        merged = merge_files(own, before, after)
        files = merged.files
        notices.append(_merge_notice([project.adds[name] for name in skipped], own, merged))
    elif skipped:
        notices.append("You have solved no earlier milestone, so you start with the reference files.")
    # The editor opens the first file. Those that the learner has named follow it, ahead of the course's.
    first, *others = task.raw["files"]
    own_names = [path for path in own if path not in after]
    return with_starters(files, project.starters, [first, *own_names, *others]), notices


def _has_changed(milestone: str, progress: Progress) -> bool:
    """Return whether the learner's attempt at a milestone was begun on another version of it."""
    with suppress(OSError, TaskNotFoundError):
        recorded = Journal(progress.folder / f"{milestone}.jsonl").settings.get("version")
        return isinstance(recorded, str) and not recorded.startswith(find_task(milestone).version)
    return False


def _merge_notice(additions: list[str], own: Mapping[str, str], merged: Merged) -> str:
    sentences = [f"Since your last milestone, the course has added to your shop: {'; '.join(additions)}."]
    if any(MARK in text and text != own.get(path) for path, text in merged.files.items()):
        sentences.append(f'In files that you wrote, the changes are marked "{MARK}".')
    if merged.replaced:
        replaced = ", ".join(dict.fromkeys(merged.replaced))
        sentences.append(f"It had to replace {replaced}. Your last solved milestone still has your version.")
    return " ".join(sentences)


def export(task: Task, files: Mapping[str, str], parent: Path, program: Package | None = None) -> Path:
    """Write the files of the shop or of a *program*, and all that they need, to a new folder in *parent*.

    Returns the folder. Raises OSError.
    """
    own_files = project_files(task, files)
    texts = program_repository(program, own_files) if program else shop_repository(own_files)
    stem = program.name if program else SHOP
    names = (stem if number == 1 else f"{stem}-{number}" for number in count(1))
    taken = {path.name.removesuffix(".zip") for path in parent.iterdir()}
    target = next(parent / name for name in names if name not in taken)
    with tempfile.TemporaryDirectory(dir=parent) as staging:
        folder = Path(staging, stem)
        folder.mkdir()
        for path, text in texts.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            # Bash does not accept the line endings of Windows.
            (folder / path).write_text(text, "utf-8", newline="\n")
        # JupyterLab cannot download a folder.
        archive = shutil.make_archive(str(folder), "zip", staging, stem)
        folder.rename(target)
        Path(archive).rename(target.with_suffix(".zip"))
    return target

"""Moves the learner's files from one milestone of a project to the next, and out of the course."""

import json
import shutil
import tempfile
from collections.abc import Mapping
from itertools import count
from pathlib import Path
from typing import NamedTuple

from k8scourse.analysis.manifests.indentation import with_indented_lists
from k8scourse.content.loader import find_task, milestone_ids
from k8scourse.course.project.project_merge import MARK, merge_files
from k8scourse.course.working_folder.progress import FILES_SUFFIX, Progress
from k8scourse.host.filenames import is_portable
from k8scourse.shop.packages import Package
from k8scourse.shop.repository import SHOP, program_repository, shop_repository
from k8scourse.tasks.model import Project, Task
from k8scourse.tasks.project import with_starters

UNPORTABLE = "Its name is not valid on every operating system. Rename it with `mv`, to a name such as `web.yaml`."


def read_files(path: Path) -> dict[str, str]:
    """Return an attempt's saved files, which may be hostile, or none if they are missing or corrupt."""
    try:
        return valid_files(json.loads(path.read_text("utf-8")))
    except OSError, ValueError, RecursionError:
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
    latest = _latest_solved(task, progress)
    own = project_files(task, latest.files)
    left_out = unportable_files(task, latest.files)
    notices = [f"The file {path} of your earlier milestone is left out. {UNPORTABLE}" for path in left_out]
    reference = _reference_files(project)
    if own:
        files, merge_notices = _merged_with_reference(project, own, latest.covered)
        notices += merge_notices
        # `kubectl -o yaml` does not indent lists, so the lessons' examples would not line up with its files.
        files = {path: with_indented_lists(text) if path.endswith(".yaml") else text for path, text in files.items()}
    else:
        files = reference
        if project.adds:
            supplied = "; ".join(project.adds.values())
            notices.append(
                f"You have solved no earlier milestone, so you start with the reference files. They have: {supplied}."
            )
    # The editor opens the first file. Those that the learner has named follow it, ahead of the course's.
    first, *others = task.raw["files"]
    own_names = [path for path in own if path not in reference]
    return with_starters(files, project.starters, [first, *own_names, *others]), notices


def solved_files(milestone: str, progress: Progress) -> dict[str, str]:
    """Return the learner's shop as it is after a milestone, or no files if they have solved none up to it.

    If their latest solved milestone is an earlier one, the files have the reference's changes since then.
    """
    milestones = milestone_ids(milestone.partition("/")[0])
    following = find_task(milestones[milestones.index(milestone) + 1])
    latest = _latest_solved(following, progress)
    own = project_files(following, latest.files)
    return _merged_with_reference(project_of(following), own, latest.covered)[0] if own else {}


def missing_starters(task: Task, files: Mapping[str, str]) -> dict[str, str]:
    """Return the starter files that an update has added to an unfinished milestone."""
    return {path: text for path, text in project_of(task).starters.items() if path not in files}


class _Solved(NamedTuple):
    """The files of a solved milestone, and the number of milestones that they cover."""

    covered: int
    files: dict[str, str]


def _latest_solved(task: Task, progress: Progress) -> _Solved:
    entries = progress.read()
    latest = _Solved(0, {})
    for number, name in enumerate(project_of(task).reference, start=1):
        files = read_files(progress.folder / f"{name}{FILES_SUFFIX}") if entries.get(name, {}).get("solved") else {}
        if project_files(task, files):
            latest = _Solved(number, files)
    return latest


def _reference_files(project: Project) -> dict[str, str]:
    return {path: text for files in project.reference.values() for path, text in files.items()}


def _merged_with_reference(project: Project, own: dict[str, str], covered: int) -> tuple[dict[str, str], list[str]]:
    """Bring files from the first *covered* milestones up to all of them, and return notices too."""
    milestones = list(project.reference)
    before: dict[str, str] = {}
    for name in milestones[:covered]:
        before |= project.reference[name]
    additions = [project.adds[name] for name in milestones[covered:] if name in project.adds]
    if not additions:
        return own, []

    merged = merge_files(own, before, _reference_files(project))
    sentences = [f"Since your last milestone, the course has added to your shop: {'; '.join(additions)}."]
    if any(MARK in text and text != own.get(path) for path, text in merged.files.items()):
        sentences.append(f'In files that you wrote, the changes are marked "{MARK}".')
    if merged.replaced:
        sentences.append(f"It had to replace {', '.join(dict.fromkeys(merged.replaced))}.")
        sentences.append("Your last solved milestone still has your version.")
    return merged.files, [" ".join(sentences)]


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

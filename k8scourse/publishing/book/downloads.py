"""Packs a lesson's files for a reader, who has no folder of the course."""

import json
import posixpath
import re
from collections import Counter
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from k8scourse.content.folders import content_file
from k8scourse.content.loader import find_lesson_start, find_task
from k8scourse.content.outline import Page
from k8scourse.publishing.book.endings import has_public_solution
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import has_files
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables

_LESSON = re.compile(r"^%lesson +(\S+) *$", re.M)
_FILE_MODE = 0o100644


def archive_path(page: Page) -> str:
    """Return the path in the book of the ZIP file for a lesson."""
    return f"{page.file.removesuffix('.ipynb')}.zip"


def lesson_files(page: Page) -> dict[str, str]:
    """Return the files with which a lesson starts, those that it writes, and those of its tasks, by their paths.

    If the lesson writes a file again, that text is in the folder `version-2`, and so on.
    """
    files: dict[str, str] = {}
    versions: Counter[str] = Counter()
    for cell in json.loads(content_file("notebooks", page.file).read_bytes())["cells"]:
        source = "".join(cell["source"]).strip("\n") if cell["cell_type"] == "code" else ""
        magic, _, text = source.partition("\n")
        written = {}
        if magic.startswith("%%manifest"):
            written = {magic.split()[-1]: f"{text}\n"}
        elif (lesson := _LESSON.search(source)) and (start := find_lesson_start(lesson[1])):
            written = {**start.stage.source, **start.stage.files}
        for name, content in written.items():
            versions[name] += 1
            files[name if versions[name] == 1 else f"version-{versions[name]}/{name}"] = content
    for task in filter(has_public_solution, map(find_task, page.tasks)):
        files |= _task_files(task)
    return files


def _task_files(task: Task) -> dict[str, str]:
    """Return a task's files at its start, and all of them again after its solution, if that changes any."""
    variant = task.variant(SELF_STUDY)
    folder = f"tasks/{posixpath.basename(task.id)}"
    start = task.instance(variant).files
    files = {f"{folder}/start/{name}": text for name, text in start.items()}
    if task.solution and has_files(answer := task.solution.as_written):
        solved = {**start, **substitute_variables(answer["files"], variant.values)}
        files |= {f"{folder}/solution/{name}": text for name, text in solved.items()}
    return {name: text for name, text in files.items() if text.strip()}


def archive(page: Page) -> bytes:
    """Return a ZIP file with the `lesson_files` in one folder, or nothing if there are none."""
    files = lesson_files(page)
    if not files:
        return b""
    folder = posixpath.basename(page.name)
    content = BytesIO()
    with ZipFile(content, "w") as zipped:
        for name, text in files.items():
            # As below a root directory, ".." cannot lead out of the folder.
            member = ZipInfo(folder + posixpath.normpath("/" + name.lstrip("/")))
            member.external_attr = _FILE_MODE << 16
            zipped.writestr(member, text, ZIP_DEFLATED)
    return content.getvalue()

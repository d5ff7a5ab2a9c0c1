"""Chooses what learners get of a teacher's course folder, and checks it.

Nothing is published unless the outline leads to it: a lesson, what the lesson opens, and the files that it links to.
"""

import json
import posixpath
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt

from k8scourse.content.folders import COURSE_FILE, FILES_FOLDER, content_dir
from k8scourse.content.loader import (
    EXERCISE_FILE,
    STARTS_FOLDER,
    TaskNotFoundError,
    exercise_ids,
    find_experiment,
    find_lesson_start,
    find_task,
)
from k8scourse.content.notebook_files import stray_notebooks
from k8scourse.content.outline import Outline, OutlineError, Page
from k8scourse.content.stray_notebooks import suggests_answers
from k8scourse.content.syllabus import Syllabus
from k8scourse.course.help.task_card import TaskCard
from k8scourse.course.working_folder.course_files import plain_notebook, serialize_notebook
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.publishing.pages import generated_pages
from k8scourse.tasks.model import CHECKS_FILE, Task
from k8scourse.tasks.variants import SELF_STUDY

_MAGIC = re.compile(r"(%%?\w+) *(\S*)")
_LOADS_COURSE = re.compile(r"%(re)?load_ext k8scourse\b|.*\bnew_cluster\(")
_MAKES_CLUSTER = re.compile(r"%lesson |\s*cluster *=")
_NEED_CLUSTER = ("%%shell", "%%manifest", "%kubectl")
_PRIVATE_TAG = re.compile(r"solutions?|remove[-_](cell|input)", re.I)
_PRIVATE_REGION = re.compile(r"^\W*(BEGIN (?:SOLUTION|HIDDEN TESTS|MARK SCHEME))")
_PRIVATE_LINE = re.compile(r"(# *SOLUTION)\b")
_HTML_LINK = re.compile(r"""\b(?:src|href)=["']([^"']+)""")


class _LineError(Exception):
    """A problem and its remedy, to which the caller adds the notebook, the cell and the line."""


@dataclass
class Material:
    """The public part of a course folder."""

    files: dict[str, bytes] = field(default_factory=dict)
    """The contents, by their paths in the course folder."""
    lessons: list[str] = field(default_factory=list)
    """The paths of the teacher's own notebooks."""
    attachments: set[str] = field(default_factory=set)
    """The paths of the files to which these link."""
    tasks: dict[str, Task] = field(default_factory=dict)
    """The teacher's practice tasks, which are published with their solutions."""
    experiments: dict[str, Task] = field(default_factory=dict)
    unpublished: set[str] = field(default_factory=set)
    """The teacher's exercises that a lesson opens once they are assigned."""
    left_out: dict[str, str] = field(default_factory=dict)
    """Why each notebook that is probably no lesson is not published, by its path."""

    def write(self, folder: Path) -> None:
        """Write the files below *folder*. Raises OSError."""
        for name, content in self.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)


def public_material(syllabus: Syllabus, outline: Outline, private: list[Path]) -> Material:
    """Collect what learners get of the course that is in use.

    Args:
        syllabus: The teacher's course.yaml.
        outline: The course's outline.
        private: Files that no link may publish, wherever they are, such as the roster.

    Raises:
        OutlineError: If a lesson is invalid, or names a task or a file that learners cannot get.
        InvalidScenarioFileError: If a task that a lesson opens is invalid.
    """
    collector = _Collector(syllabus.folder, outline, private)
    material = collector.material
    if syllabus.chapters or syllabus.routes:
        for file, reason in stray_notebooks(content_dir("notebooks"), syllabus).items():
            material.left_out[f"notebooks/{file}"] = reason
        for file, notebook in generated_pages(outline):
            material.files[f"notebooks/{file}"] = serialize_notebook(notebook).encode()
        for page in outline.pages:
            name = f"notebooks/{page.file}"
            if (syllabus.folder / name).is_file() and name not in material.left_out:
                collector.add_lesson(page)
    chapters = syllabus.document.value.get("chapters", [])
    excerpt = {"title": syllabus.title, "chapters": chapters, "unpublished": sorted(material.unpublished)}
    if syllabus.routes:
        excerpt["routes"] = syllabus.routes
    material.files[COURSE_FILE] = json.dumps(excerpt, indent=1, ensure_ascii=False).encode()
    return material


class _Collector:
    """Follows each lesson to what it needs."""

    def __init__(self, folder: Path, outline: Outline, private: list[Path]) -> None:
        self.material = Material()
        self._folder = folder
        self._pages = {f"notebooks/{page.file}" for page in outline.pages}
        # A hard link or a copy has the content of the private file, but not its path.
        graded = list(folder.glob(f"exercises/*/*/{EXERCISE_FILE}"))
        graded += [path.with_name(CHECKS_FILE) for path in graded]
        self._private = {path.read_bytes() for path in (*private, *graded) if path.is_file()} - {b""}
        self._exercises = exercise_ids(folder / "exercises")

    def add_lesson(self, page: Page) -> None:
        name = f"notebooks/{page.file}"
        source = json.loads((self._folder / name).read_bytes())
        # Outputs and metadata can hold whatever the teacher has tried, such as a solution.
        notebook = plain_notebook(source)
        earlier_code: list[str] = []
        for number, (cell, original) in enumerate(zip(notebook["cells"], source["cells"], strict=True), 1):
            for line, mark in _private_marks(original):
                problem = f"has {mark}, but learners get every cell as it is; remove what is private, and that mark"
                raise OutlineError(f"{self._folder / name}: cell {number}, line {line}: {problem}")
            cell["metadata"] = {"tags": original.get("metadata", {}).get("tags", [])}
            for line, text in _references(cell):
                try:
                    if cell["cell_type"] == "markdown":
                        self._follow_link(name, text)
                    else:
                        _check_setup(page, text, earlier_code)
                        self._follow_magic(cell, text)
                        earlier_code.append(text)
                except (_LineError, TaskNotFoundError) as error:
                    raise OutlineError(f"{self._folder / name}: cell {number}, line {line}: {error}") from None
        self.material.lessons.append(name)
        self.material.files[name] = serialize_notebook(notebook).encode(errors="replace")

    def _follow_magic(self, cell: dict[str, Any], line: str) -> None:
        magic, name = match.groups() if (match := _MAGIC.match(line)) else ("", "")
        if magic == "%lesson":
            chapter, _, slug = name.partition("/")
            start = f"exercises/{chapter}/{STARTS_FOLDER}/{slug}.yaml"
            if find_lesson_start(name) and (self._folder / start).is_file():
                self._add_file(start)
        elif magic == "%experiment":
            self._add_task(find_experiment(name), self.material.experiments)
        elif magic == "%task" and name in self._exercises:
            self.material.unpublished.add(name)
        elif magic in ("%%answer", "%exercise", "%workbench") and name in self._exercises:
            raise _LineError(f"{name} is a graded exercise, and stays private; replace this cell with `%task {name}`")
        elif magic in ("%task", "%%answer", "%workbench") and name not in ("", "sandbox"):
            task = find_task(name)
            self._add_task(task, self.material.tasks)
            if cell["source"].strip() == f"%task {name}":
                cell["outputs"] = [_card(task)]

    def _add_task(self, task: Task, tasks: dict[str, Task]) -> None:
        path = Path(task.file.name)
        if not path.is_relative_to(self._folder / "exercises"):
            return
        if task.policy.continues_project:
            raise _LineError(f"{task.id} is a milestone, which only the built-in project can have; change its type")
        tasks[task.id] = task
        self._add_file(path.relative_to(self._folder).as_posix())
        if task.checks:
            self._add_file(path.with_name(CHECKS_FILE).relative_to(self._folder).as_posix())

    def _follow_link(self, lesson: str, link: str) -> None:
        if re.match(r"[\w+.-]+:|[/#?]|$", link):
            return
        name = posixpath.normpath(posixpath.join(posixpath.dirname(lesson), unquote(urlsplit(link).path)))
        if name in self._pages:
            return
        part, _, rest = name.partition("/")
        path = self._folder / name
        if path.is_dir():
            raise _LineError(f"the link leads to {name}, which is a folder; link to a file in it")
        if not path.is_file():
            if part not in ("notebooks", "exercises") or not (content_dir(part) / rest).is_file():
                raise _LineError(f"the link leads to {name}, which does not exist; correct or remove it")
        elif part != "notebooks" or rest.startswith(f"{FILES_FOLDER}/"):
            problem = "which may be private; only the files in your chapters' folders are published"
            raise _LineError(f"the link leads to {name}, {problem}, so remove the link")
        elif reason := self.material.left_out.get(name):
            raise _LineError(f"the link leads to {name}, which is left out because {reason}; remove the link")
        elif path.suffix == ".ipynb":
            raise _LineError(f"the link leads to {name}, which is in no listed chapter; list it in {COURSE_FILE}")
        else:
            self._add_file(name)
            # The name of the lesson's own folder does not count, because `chapters` lists it.
            if suggests_answers(posixpath.splitext(name.removeprefix(posixpath.dirname(lesson) + "/"))[0]):
                remedy = "remove the link, or change that name if learners may read the file"
                raise _LineError(f"the link leads to {name}, whose name suggests answers; {remedy}")
            self.material.attachments.add(name)

    def _add_file(self, name: str) -> None:
        path = self._folder.resolve() / name
        if path.resolve() != path:
            raise _LineError(f"{name} leads to {path.resolve()}, which may be private; use a regular file or remove it")
        content = path.read_bytes()
        if content in self._private:
            raise _LineError(f"{name} holds your secret, your roster or a graded exercise; remove the link")
        self.material.files[name] = content


def _private_marks(cell: dict[str, Any]) -> Iterator[tuple[int, str]]:
    """Yield each mark with which tools such as nbgrader and Jupyter Book keep text from learners, with its line."""
    for number, line in enumerate("".join(cell["source"]).splitlines(), 1):
        if region := _PRIVATE_REGION.match(line):
            yield number, region[1]
        elif cell["cell_type"] == "code" and (comment := _PRIVATE_LINE.search(line)):
            yield number, comment[1]
    for tag in get_path(cell, "metadata.tags") or ():
        if _PRIVATE_TAG.fullmatch(str(tag)):
            yield 1, f"the tag `{tag}`"
    if get_path(cell, "metadata.nbgrader.solution"):
        yield 1, "the metadata `nbgrader.solution`"


def _references(cell: dict[str, Any]) -> Iterator[tuple[int, str]]:
    """Yield each line of code, or the target of each link, with its line number."""
    text = cell["source"]
    if cell["cell_type"] == "code":
        lines = [(number, line) for number, line in enumerate(text.splitlines(), 1) if line.strip()]
        yield from lines[:1] if text.lstrip().startswith("%%") else lines
    elif cell["cell_type"] == "markdown":
        for block in MarkdownIt().parse(text):
            for token in block.children or [block]:
                html = re.sub(r"(?s)<!--.*?-->", "", token.content) if token.type.startswith("html") else ""
                for link in filter(None, (token.attrGet("href"), token.attrGet("src"), *_HTML_LINK.findall(html))):
                    yield (block.map or [0])[0] + 1, str(link)


def _check_setup(page: Page, line: str, earlier: list[str]) -> None:
    """Reject a magic that works in the teacher's kernel only because they once ran a cell that is gone."""
    magic = line.split()[0]
    if magic in _NEED_CLUSTER and not any(map(_MAKES_CLUSTER.match, earlier)):
        setup = f"`%reload_ext k8scourse` and `%lesson {page.name}`"
        raise _LineError(f"{magic} needs a cluster; add a cell above it with the two lines {setup}")
    if magic in ("%lesson", "%task", "%experiment") and not any(map(_LOADS_COURSE.match, earlier)):
        raise _LineError(f"{magic} is not loaded yet; begin the notebook's code with `%reload_ext k8scourse`")


def _card(task: Task) -> dict[str, Any]:
    """Return the output of a `%task` cell, which a learner can read before the kernel has started."""
    card = TaskCard(task.id, task, task.variant(SELF_STUDY), has_text=True)
    return {"output_type": "display_data", "metadata": {}, "data": {"text/plain": repr(card), "text/html": card.html()}}

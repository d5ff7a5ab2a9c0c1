"""Creates a new course, and copies built-in exercises into one."""

import json
import re
import secrets
import shutil
from bisect import bisect_left
from collections.abc import Iterator
from importlib import resources
from itertools import accumulate
from pathlib import Path

from tzlocal import get_localzone_name

from k8scourse.content.folders import content_dir
from k8scourse.content.loader import EXERCISE_FILE
from k8scourse.content.outline_reader import read_outline
from k8scourse.content.task_schema import task_schema
from k8scourse.grading.classroom.course import COURSE_FILE, course_schema
from k8scourse.host.encoding import read_text
from k8scourse.host.output import OutputConflictError, check_replaceable
from k8scourse.scenario import grammar
from k8scourse.tasks.model import CHECKS_FILE, Task
from k8scourse.upgrades.course_folder import upgrade_course_folder

PLANS = ("day", "week", "term")

_GITIGNORE = """\
# Git ignores everything except the course's sources, so that no grade, roster, secret or download is committed.
# The sources include your solutions, so use a private repository. To add another file, run `git add --force FILE`.
*
!*/
!/.gitignore
!/course.yaml
!/*.md
!/reading/*.md
!/schemas/*.schema.json
!/exercises/*/order.txt
!/exercises/*/*/*.yaml
!/exercises/*/*/checks.py
!/notebooks/*/*.ipynb
!/notebooks/*/*.md
!/notebooks/*/*.yaml
!/notebooks/**/*.gif
!/notebooks/**/*.jpg
!/notebooks/**/*.png
!/notebooks/**/*.svg

# Learners' files have these names in Hand in, Moodle, Canvas, Gradescope and nbgrader, also among your sources.
*.handin*
*_assignsubmission_*
*_[0-9]*_[0-9]*_*
submission_[0-9]*
submissions*/
submitted/
*+*+*
comments.yaml
overrides.yaml
repairs.yaml
.ipynb_checkpoints/
"""
_IGNORE_ALL = """\
# This folder is inside a clone of k8scourse, and pushing that must not publish your solutions.
# Remove the next line if you give this folder a private repository of its own.
*
"""


def create_course(folder: Path, plan: str | None = None) -> None:
    """Create a working course with a new secret, and with the assignments of one of `PLANS` or a short example.

    Raises OutputConflictError unless *folder* is new or empty.
    """
    _require_empty(folder)
    template = Path(str(resources.files("k8scourse.grading.classroom").joinpath("template")))
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)  # On Windows, only creating a folder can make it private.
    shutil.copytree(template, folder, dirs_exist_ok=True, copy_function=shutil.copyfile)
    folder.chmod(0o700)  # It will have solutions and grades. Copying has given it the template's permissions.
    settings = template / COURSE_FILE if plan is None else template.with_name("plans") / f"{plan}.yaml"
    # In another zone, a deadline could pass hours early, and release the answer keys.
    text = settings.read_text("utf-8").replace("time_zone: UTC", f"time_zone: {get_localzone_name() or 'UTC'}")
    (folder / COURSE_FILE).write_text(_with_route(text, plan) if plan == "day" else text, "utf-8")
    if plan == "term":
        example = str(resources.files("k8scourse.tasks.exams").joinpath("example"))
        shutil.copytree(example, folder / "exercises/exams/final", copy_function=shutil.copyfile)
    is_in_clone = folder.resolve().is_relative_to(content_dir("exercises").parent.resolve())
    (folder / ".gitignore").write_text(_GITIGNORE + (_IGNORE_ALL if is_in_clone else ""), "utf-8")
    upgrade_course_folder(folder)
    (folder / "schemas").mkdir()
    for name, schema in _schemas():
        (folder / "schemas" / f"{name}.schema.json").write_text(json.dumps(schema, indent=1) + "\n", "utf-8")
    secret = folder / "secret.txt"
    secret.touch(mode=0o600)
    secret.write_text(secrets.token_hex(16) + "\n", "utf-8")


def _with_route(text: str, name: str) -> str:
    """Fill in a plan with the lessons of a built-in route. The morning gets those that begin in its first half."""
    outline = read_outline(content_dir("notebooks"), content_dir("exercises"))
    route = next(route for route in outline.routes if route.name == name)
    lessons = [page for page in outline.pages_on(route) if page.name in route.lessons]
    ends = list(accumulate(page.minutes for page in lessons))
    lunch = bisect_left(ends, ends[-1] / 2) + 1
    for mark, pages in ((" $morning", lessons[:lunch]), (" $afternoon", lessons[lunch:])):
        chapters = ", ".join(dict.fromkeys(page.chapter for page in pages))
        tasks = [f"    - {task}   # {page.title}" for page in pages for task in page.tasks]
        text = text.replace(mark, "\n".join(["", f"    chapters: [{chapters}]", "    tasks:", *tasks]))
    return text.replace("$duration", outline.duration(route))


def _schemas() -> Iterator[tuple[str, object]]:
    yield from (("course", course_schema()), ("scenario", grammar.schema()))
    yield "task", task_schema()


def copy_exercise(task: Task, folder: Path) -> None:
    """Copy an exercise's file. Raises OutputConflictError unless *folder* is new or empty."""
    _require_empty(folder)
    folder.mkdir(parents=True, exist_ok=True)
    modeline = "# yaml-language-server: $schema=../../../schemas/task.schema.json\n"
    text = read_text(Path(task.file.name))
    if not task.policy.has_notebook:  # The new exercise is not part of a lesson.
        text = re.sub(r"(?m)^type: .*", "type: exercise", text)
    (folder / EXERCISE_FILE).write_text(modeline + text, "utf-8")
    if task.checks:
        shutil.copyfile(task.folder / CHECKS_FILE, folder / CHECKS_FILE)


def add_chapter(folder: Path, name: str) -> list[Path]:
    """Add a chapter with an example of a lesson, a task and an experiment, and return its files.

    Raises:
        OutputConflictError: If the course already has such a chapter.
    """
    _require_empty(folder / "notebooks" / name)
    example = Path(__file__).with_name("chapter")
    texts = {}
    for path in [*sorted(example.glob("notebooks/*.ipynb")), *sorted(example.glob("exercises/*/*.yaml"))]:
        part, *rest = path.relative_to(example).parts
        target = folder.joinpath(part, name, *rest)
        check_replaceable(target, lambda _: False)
        title = name.replace("-", " ").capitalize()
        texts[target] = path.read_text("utf-8").replace("CHAPTER", name).replace("TITLE", title)
    for path, text in texts.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())
    return list(texts)


def _require_empty(folder: Path) -> None:
    if folder.is_symlink() or (folder.exists() and (not folder.is_dir() or any(folder.iterdir()))):
        raise OutputConflictError(folder, "exists and is not an empty folder")

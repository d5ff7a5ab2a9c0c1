"""A teacher's course with two built-in chapters and one of their own."""

import json
from pathlib import Path

from k8scourse.grading.classroom.scaffold import add_chapter, create_course

LESSON = "notebooks/labs/01-first-lesson.ipynb"
TASK = "labs/add-a-service"
TASK_FILE = "exercises/labs/tasks/add-a-service.yaml"
SOLUTION = "kubectl expose deployment api --port=80"
EXERCISE = "deployments/scale-out"
SETTINGS = f"""\
title: Cloud Systems 301
chapters:
  - {{name: concepts, lessons: [first-application, services]}}
  - labs
  - rbac
assignments:
  homework:
    chapters: [labs]
    tasks: [labs]
    exercises: [{EXERCISE}]
"""


def create_own_course(folder: Path) -> Path:
    """Create the course. Its lesson ends with a practice task and a graded exercise."""
    create_course(folder)
    add_chapter(folder, "labs")
    (folder / "course.yaml").write_text(SETTINGS, "utf-8")
    add_cell(folder / LESSON, f"%task {EXERCISE}")
    return folder


def add_cell(path: Path, source: str, **fields: object) -> None:
    """Append a cell to a notebook, which need not exist. Text that begins with `%` is code."""
    notebook = json.loads(path.read_bytes()) if path.exists() else {"cells": []}
    kind = {"cell_type": "code", "outputs": [], "execution_count": None} if source[0] == "%" else {}
    number = len(notebook["cells"]) + 1
    cell = {"cell_type": "markdown", "id": f"cell-{number}", "metadata": {}, "source": source}
    notebook["cells"].append(cell | kind | fields)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(notebook), "utf-8")


def edit(path: Path, old: str, new: str) -> None:
    text = path.read_text("utf-8")
    assert old in text
    path.write_text(text.replace(old, new), "utf-8")

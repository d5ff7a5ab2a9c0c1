"""Structural checks of the notebooks. nbval checks their outputs, and `make lessons` shows these messages."""

import ast
import builtins
import json
import re
from itertools import pairwise
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import pytest

from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import exercise_ids, find_lesson_start, task_ids
from k8scourse.content.notebook_files import course_notebooks
from k8scourse.content.outline import Chapter
from k8scourse.content.questions import course_predictions
from k8scourse.course.magics.namespace import preloaded_names
from tools.lessons.course_index import outdated_files

ROOT = Path(__file__).resolve().parents[2]
NOTEBOOKS = course_notebooks(ROOT / "notebooks")
OUTLINE = course_outline()
COURSE = OUTLINE.chapters
CHAPTERS = [ROOT / "notebooks" / page.file for chapter in COURSE for page in chapter.pages]

STALE = "Generated parts are out of date; run make lessons."

Cell = dict[str, Any]

each_notebook = pytest.mark.parametrize("path", NOTEBOOKS, ids=lambda path: f"{path.parent.name}/{path.stem}")
each_chapter = pytest.mark.parametrize("path", CHAPTERS, ids=lambda path: f"{path.parent.name}/{path.stem}")


def cells_of(path: Path, kind: str | None = None) -> list[Cell]:
    cells: list[Cell] = json.loads(path.read_text(encoding="utf-8"))["cells"]
    return [cell for cell in cells if kind in (None, cell["cell_type"])]


def source(cell: Cell) -> str:
    return "".join(cell["source"])


def text_of(path: Path) -> str:
    return "\n\n".join(source(cell) for cell in cells_of(path, "markdown"))


def headings(path: Path) -> list[tuple[int, str]]:
    prose = re.sub(r"(?s)```.*?```", "", text_of(path))
    return [(len(marks), title) for marks, title in re.findall(r"^(#+) +(.+)$", prose, re.M)]


@each_notebook
def test_the_only_h1_opens_the_notebook_and_no_level_is_skipped(path: Path) -> None:
    levels = [level for level, _ in headings(path)]
    assert source(cells_of(path, "markdown")[0]).startswith("# "), "Begin the notebook with `# Title`."
    assert levels.count(1) == 1, "Use `#` only for the title, and `##` for sections."
    assert all(deeper - level <= 1 for level, deeper in pairwise(levels)), "Do not skip a heading level."


@each_notebook
def test_every_code_cell_was_run_from_top_to_bottom(path: Path) -> None:
    counts = [cell["execution_count"] for cell in cells_of(path, "code")]
    assert counts == list(range(1, len(counts) + 1)), STALE


@each_notebook
def test_cells_are_named_once(path: Path) -> None:
    names = [cell["id"] for cell in cells_of(path)]
    assert len(set(names)) == len(names), STALE


@each_notebook
def test_nothing_is_shown_that_nbval_cannot_compare(path: Path) -> None:
    for cell in cells_of(path, "code"):
        remedy = f"nbval cannot compare an output that changes. Display it only once in:\n{source(cell)}"
        assert not re.search(r"clear_output|\bOutput\(|update_display|\.update\(|display_id", source(cell)), remedy
        assert all(output["output_type"] != "update_display_data" for output in cell["outputs"]), remedy


@each_notebook
def test_outputs_are_small_and_widgets_are_stored_as_text_and_picture(path: Path) -> None:
    for cell in cells_of(path, "code"):
        for output in cell["outputs"]:
            assert len(json.dumps(output)) <= 100_000, f"Show less in:\n{source(cell)}"
            kinds = set(output.get("data", {}))
            remedy = f"Show text, with optional HTML or SVG, and run make lessons:\n{source(cell)}"
            assert kinds <= {"text/plain", "text/html", "image/svg+xml"}, remedy
            assert not kinds or "text/plain" in kinds, remedy


@each_notebook
def test_no_output_depends_on_the_machine(path: Path) -> None:
    stored = json.dumps([cell["outputs"] for cell in cells_of(path, "code")])
    assert not re.search(r" at 0x[0-9a-f]{6,}|site-packages", stored), "Print no memory address or traceback."
    assert str(ROOT) not in stored, "Print only relative paths."


@each_notebook
def test_every_link_leads_somewhere(path: Path) -> None:
    for label, target in re.findall(r"\[([^\]]+)\]\(([^)]+)\)", text_of(path)):
        assert label.strip().lower() not in ("here", "link", "this"), f"Name the target in the link to {target}."
        if target.startswith("https://"):
            continue
        file, _, anchor = target.partition("#")
        place = path.parent / file if file else path
        assert place.is_file(), f"{target} does not exist. Use a path relative to the notebook, or https://."
        if anchor:
            anchors = [title.replace(" ", "-") for _, title in headings(place)]
            assert unquote(anchor) in anchors, f"{target} names no heading. Use one of {anchors}."


@each_notebook
def test_every_picture_has_a_text_alternative(path: Path) -> None:
    assert "![](" not in text_of(path), "Describe each picture: ![DESCRIPTION](FILE)."
    stored = text_of(path) + json.dumps([cell["outputs"] for cell in cells_of(path, "code")])
    assert all(" alt=" in image for image in re.findall(r"<img [^>]*>", stored)), "Add `alt` to each <img>."


@each_notebook
def test_every_column_of_a_table_has_a_name(path: Path) -> None:
    heads = re.findall(r"^(\|.+\|)\n\|[-| :]+\|$", text_of(path), re.M)
    assert not [head for head in heads if re.search(r"\|\s*\|", head)], "Give every table column a heading."


@each_notebook
def test_no_command_deletes_objects_that_the_lesson_did_not_name(path: Path) -> None:
    text = "\n".join(source(cell) for cell in cells_of(path))
    for command in re.findall(r"kubectl delete [^\n`;|]*", text):
        selects_many = re.search(r" (--all|-A|-l|--selector|--field-selector)\b", command)
        selects_one_application = " -l app=" in command and not re.search(r" (-A|--all)\b", command)
        remedy = f"`{command}` is unsafe on a real cluster. Select by name, with -f, or with -l app=NAME."
        assert selects_one_application or not selects_many, remedy


@each_chapter
def test_every_prediction_can_be_read_and_has_one_correct_option(path: Path) -> None:
    predictions = [one for one in course_predictions().values() if ROOT / "notebooks" / one.page.file == path]
    remedy = "Copy the form of another prediction, including its empty lines. No two may ask the same question."
    assert len(predictions) == text_of(path).count("**Predict:**"), remedy
    for prediction in predictions:
        correct = [option for option in prediction.options if option.is_correct]
        assert len(correct) == 1, f"Begin exactly one reply with `> **Correct.**` in: {prediction.question}"


def test_no_task_file_is_overlooked() -> None:
    places = ("*/tasks/*.yaml", "*/experiments/*.yaml", "*/*/exercise.yaml", "project/project.yaml")
    for path in (ROOT / "exercises").rglob("*.y*ml"):
        if ".ipynb_checkpoints" not in path.parts and re.search(r"^ *goals:", path.read_text("utf-8"), re.M):
            is_found = any(path.match(f"exercises/{place}") for place in places)
            assert is_found, f"{path.relative_to(ROOT)} is never read. Name it exercises/CHAPTER/tasks/SLUG.yaml."


@pytest.mark.slow
def test_navigation_tables_and_sums_are_up_to_date() -> None:
    assert list(outdated_files(ROOT)) == [], STALE


@pytest.mark.parametrize("chapter", COURSE, ids=lambda chapter: chapter.exercises)
def test_the_course_index_agrees_with_the_chapter(chapter: Chapter) -> None:
    paths = [ROOT / "notebooks" / page.file for page in chapter.pages]
    assert headings(paths[0])[0] == (1, chapter.title), f"Use one title in the heading and metadata of {chapter.file}."
    defined = {name for name in (*exercise_ids(), *task_ids()) if name.startswith(f"{chapter.exercises}/")}
    unknown = set(chapter.task_ids) - {*defined, *task_ids(chapter="project"), "capstone/ship-it"}
    assert not unknown, f"Define {unknown} in exercises/{chapter.exercises}, or correct the %task cell or order.txt."
    elsewhere = [task for page in (*OUTLINE.pages, *OUTLINE.endings) for task in page.tasks]
    unused = defined - {*chapter.task_ids, *elsewhere}
    assert not unused, f"Nothing uses {unused}. Add a code cell `%task ID` to a lesson, or an exercise to order.txt."
    linked = [name for page in chapter.pages[1:] for name in page.exercises]
    unlinked = set(chapter.exercise_ids) - set(linked)
    assert not unlinked, f"Link to {unlinked} under **More practice** in a lesson."


def as_python(code: str) -> str:
    """Return Python that uses and defines the same names as a cell."""
    if re.search(r"^%lesson ", code, re.M):
        return "cluster = None"
    if code.startswith(("%%shell", "%%manifest", "%kubectl")):
        return "cluster"
    return "" if code.startswith("%") else code


@each_chapter
def test_each_lesson_can_start_in_a_fresh_kernel(path: Path) -> None:
    lessons: list[list[str]] = [[]]
    for cell in cells_of(path):
        if cell["cell_type"] == "code":
            lessons[-1].append(source(cell))
        elif re.search(r"^## \d", source(cell), re.M):
            lessons.append([])
    for cells in lessons:
        defined = {*dir(builtins), *preloaded_names()}
        for code in cells:
            nodes = list(ast.walk(ast.parse(as_python(code))))
            names = [node for node in nodes if isinstance(node, ast.Name)]
            defined |= {name.id for name in names if isinstance(name.ctx, ast.Store)}
            defined |= {node.asname or node.name for node in nodes if isinstance(node, ast.alias)}
            defined |= {node.name for node in nodes if isinstance(node, ast.FunctionDef)}
            defined |= {node.arg for node in nodes if isinstance(node, ast.arg)}
            missing = {name.id for name in names} - defined
            assert not missing, f"Define {missing} first (%lesson defines `cluster`):\n{code}"
        text = "\n".join(cells)
        written = re.findall(r"(?:%%manifest|>) (\S+\.yaml)", text)
        for name in re.findall(r"^%lesson (\S+) *$", text, re.M):
            written += start.stage.files if (start := find_lesson_start(name)) else ()
        missing = set(re.findall(r"-f ([\w./-]+\.yaml)", text)) - set(written)
        assert not missing, f"Add a %%manifest cell for {missing}, or correct the file name."

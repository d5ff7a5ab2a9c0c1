"""An assignment on the learner's side: opening its file, corrections, other computers and handing in."""

import ast
import io
import json
import operator
import re
import tempfile
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from IPython.core.inputtransformer2 import TransformerManager
from markdown_it import MarkdownIt

from k8scourse.cli.main import main
from k8scourse.course.assignments.received import item_status
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.open_assignment import open_assignment
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.course_files import cell_sources
from k8scourse.course.working_folder.file_merge import ArchiveError
from k8scourse.tasks.assignment_file import (
    MAX_BYTES,
    AssignmentError,
    Item,
    read_assignment_file,
    write_assignment_file,
)
from k8scourse.tasks.receipt import Check, Claim
from k8scourse.upgrades.stamp import STAMP
from k8scourse.upgrades.work import PROGRESS_LOCK
from tests.support.course.assignments import ASSIGNMENT, ITEM
from tests.support.effort import examples
from tests.support.grading.classes import PLACE_ID, fill_in
from tests.support.grading.downloads import Course, open_attempt, opened, zipped
from tests.support.grading.reviewing import QUESTION

FILE = Path("handouts/homework/homework.assignment")
WORK = Path("work")
NOTEBOOK = f"{PLACE_ID}.ipynb"


@pytest.fixture(autouse=True)
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Course:
    monkeypatch.chdir(tmp_path)
    course = Course()
    course.assignment["written"] = {"why": QUESTION}
    course.hand_out()
    return course


def states() -> list[str]:
    return [status.state for status in hand_in(WORK, "homework").items]


def test_hand_in_says_what_is_answered_and_holds_only_this_assignment(course) -> None:
    folder = opened("ada", WORK)
    assert states() == ["empty", "empty"]
    attempt = open_attempt(WORK, PLACE_ID)
    for points, state in ((1, "started"), (3, "done")):
        attempt.adopt({"": course.manifest("ada", points)})
        attempt.check()
        assert states() == [state, "empty"]
    (folder / "why.md").write_text("Because.")
    (folder / "why.pdf").write_text("%PDF")
    Attempt.open("taints/finish-a-drain", WORK).run("kubectl get nodes")
    submission = hand_in(WORK, "homework")
    assert states() == ["done", "done"] and "why.pdf" in submission.notes[0]
    assert "taints" not in str(zipfile.ZipFile(io.BytesIO(submission.archive)).namelist())


def test_the_commands_accept_a_carelessly_typed_id_and_overwrite_no_submission(course) -> None:
    WORK.mkdir()
    (WORK / "course.json").touch()
    course.assignment["separate_files"] = True
    course.hand_out()
    personal = str(FILE.with_stem("homework-ada"))
    assert main(["work", "open", personal, "--id", "adda", "--folder", "work"]) == 1
    assert main(["work", "open", personal, "--id", " ADA ", "--folder", "work"]) == 0
    for _ in range(2):
        assert main(["work", "hand-in", "homework", "--folder", "work"]) == 0
    assert {path.name for path in Path().glob("*.zip")} == {"homework_ada.handin.zip", "homework_ada.handin (1).zip"}


def test_a_correction_keeps_the_work_and_no_older_file_undoes_it(course) -> None:
    folder = opened("ada", WORK)
    fill_in(folder / NOTEBOOK, "# typed by hand")
    (folder / "why.md").write_text("Because.")
    old_file = FILE.read_bytes()
    old_download = pack_work(WORK)[0]
    source = Path("exercises", PLACE_ID, "exercise.yaml")
    source.write_text(source.read_text().replace("Run the pod", "Start the Pod"))
    course.hand_out()
    opened("ada", WORK)
    open_assignment(old_file, "ada", WORK)
    restore_work(old_download, WORK)
    (notebook,) = (path.read_text("utf-8") for path in folder.rglob("*.ipynb"))
    assert "Start the Pod" in notebook and "Run the pod" not in notebook and "# typed by hand" in notebook
    assert (folder / "why.md").read_text() == "Because."


def test_a_correction_reports_a_new_deadline_and_only_the_tasks_that_changed(course) -> None:
    opened("ada", WORK)
    course.assignment["due"] = "2030-03-05 23:59"
    course.assignment["written"] = {"why": {**QUESTION, "question": "Why not?"}}
    course.hand_out()
    assignment, result = open_assignment(FILE.read_bytes(), "ada", WORK)
    (note,) = result.notes
    assert "deadline" in note
    assert [item.kind for item in assignment.items if item.title in note] == ["question"]


def test_a_file_given_to_the_wrong_button_names_the_right_one() -> None:
    opened("ada", WORK)
    with pytest.raises(ArchiveError, match="Open assignment"):
        restore_work(FILE.read_bytes(), WORK)
    with pytest.raises(AssignmentError, match="Restore my work"):
        open_assignment(hand_in(WORK, "homework").archive, "ada", WORK)


def test_restoring_keeps_the_answers_of_both_computers_and_the_chosen_path() -> None:
    (opened("ada", "laptop") / "why.md").write_text("Nodes fail.")
    fill_in(opened("ada", "laptop") / NOTEBOOK, "# typed by hand")
    Path("laptop/preferences.json").write_text('{"path": "complete"}')
    folder = opened("ada", WORK)
    (folder / "why.md").write_text("Pods fail.")
    for _ in range(2):
        restore_work(pack_work(Path("laptop"))[0], WORK)
    assert (folder / "why.md").read_text() == "Pods fail.\n\nNodes fail."
    assert ["# typed by hand" in path.read_text("utf-8") for path in folder.rglob("*.ipynb")] == [True]
    assert "complete" in (WORK / "preferences.json").read_text()


@pytest.mark.parametrize(("here", "there"), [("Pods fail.", "Pods fail. Often."), ("Pods fail. Often.", "Pods fail.")])
def test_restoring_says_so_if_it_may_bring_back_a_deleted_sentence(here, there) -> None:
    (opened("ada", "laptop") / "why.md").write_text(there)
    answer = opened("ada", WORK) / "why.md"
    answer.write_text(here)
    _, note = restore_work(pack_work(Path("laptop"))[0], WORK).notes
    assert QUESTION["title"] in note
    assert answer.read_text() == "Pods fail. Often."


def test_a_corrected_id_brings_the_own_variant_and_keeps_what_was_typed() -> None:
    fill_in(opened("bob", WORK) / NOTEBOOK, "# typed by hand")
    folder = opened("ada", WORK)
    assert (folder / NOTEBOOK).read_bytes() == (opened("ada", "other") / NOTEBOOK).read_bytes()
    assert "# typed by hand" in next(folder.rglob("*.bak")).read_text("utf-8")


def with_exercise(**changes: object) -> bytes:
    assignment = read_assignment_file(FILE.read_bytes(), "ada")
    return write_assignment_file([replace(assignment, items=(replace(assignment.items[0], **changes),))])


def with_handout(**changes: object) -> bytes:
    handout = json.loads(read_assignment_file(FILE.read_bytes(), "ada").items[0].content)
    return with_exercise(content=json.dumps(handout | changes, indent=1))


def test_a_hostile_file_is_refused_before_anything_is_written() -> None:
    files = [b"", FILE.read_bytes()[:-30], zipped({"assignment.json": b"[" * 100_000}), zipped({"x": b""})]
    files += [with_exercise(id=name) for name in ("../../x", "/x", "a/nul", "a/b\nimport os", 7)]
    files += [with_exercise(title="\x1b[2J"), with_exercise(points="1"), with_exercise(content="x" * MAX_BYTES)]
    files += [with_handout(id="a/b"), with_handout(goals=[1]), with_handout(parts=[]), with_exercise(kind="notebook")]
    for name in ("{evil()}", "a\fevil()", "a b", "../a", 7):
        files.append(with_handout(parts=[{"type": "manifest", "name": name}], starter={}))
    for content in files:
        with pytest.raises(AssignmentError):
            open_assignment(content, "ada", WORK)
        assert not WORK.exists()


def test_a_file_puts_no_python_into_an_exercise_and_writes_through_no_link() -> None:
    assignment, _ = open_assignment(with_handout(title="\nimport os", starter="\nimport os"), "ada", WORK)
    cells = cell_sources((WORK / assignment.folder / NOTEBOOK).read_bytes())
    setup, answer = (text for kind, text in cells if kind == "code")
    assert answer.startswith("%%answer ") and all(line[0] in "#%" for line in setup.splitlines())
    Path("linked").mkdir()
    Path("linked/assignments").symlink_to(Path("exercises").resolve())
    with pytest.raises(ArchiveError):
        opened("ada", "linked")


@pytest.mark.parametrize("fence", ["```mermaid\nTEXT\n```", "~~~ vega\nTEXT\n~~~", "> - ```mermaid\n>   TEXT"])
def test_no_fence_in_a_file_selects_a_renderer(fence: str) -> None:
    text = fence.replace("TEXT", 'A@{ img: "//evil" }')
    assignment = read_assignment_file(with_handout(task=text), "ada")
    items = (*assignment.items, Item("question", "homework/why", "Why", content=text))
    assignment = replace(assignment, reading=(Item("page", "notes", "Notes", content=text),), items=items)
    open_assignment(write_assignment_file([assignment]), "ada", WORK)
    pages = [cell_sources(path.read_bytes())[0][1] for path in WORK.rglob("*.ipynb")]
    pages += json.loads((WORK / assignment.folder / "assignment.json").read_bytes())["pages"].values()
    assert len(pages) == 3
    for page in pages:
        html = MarkdownIt().render(page)
        assert "<code>A@{ img:" in html and "language-" not in html


def test_the_file_for_the_class_says_nothing_about_a_person(course) -> None:
    Path("roster.csv").write_text("learner,extension homework\n204711,\n731002,7d\n550913,\n")
    course.assignment["due"] = "2030-03-01 23:59"
    course.hand_out()
    members = ("204711", "731002", "550913")
    parts = {name: read_assignment_file(FILE.read_bytes(), name).items for name in (*members, *map(str, range(30)))}
    assert set(parts.values()) == {parts[name] for name in members}
    assert {item.due[:10] for items in parts.values() for item in items} == {"2030-03-01"}
    open_assignment(FILE.read_bytes(), "731002", WORK)
    personal, _ = open_assignment(FILE.with_stem("homework-731002").read_bytes(), "731002", WORK)
    assert (personal.items[0].variant, personal.items[0].due[:10]) == (parts["731002"][0].variant, "2030-03-08")


_BREAKS = st.sampled_from(
    ["\n", "\n\n", "\r", "\f", "\v", "\x1c", "\x85", "\u2028", " ", "`", "\n```\n", "\\", '"', "?"]
)
_PAYLOADS = st.sampled_from(
    ["evil()", "{evil()}", "%exercise a/b", "![x](//evil)", "<img src=//evil>", "![x][y]", "\n[y]: //evil", "<pre>"]
)
_TEXTS = st.lists(_BREAKS | _PAYLOADS, min_size=1, max_size=6).map("".join)
_HANDOUT_EDITS = st.fixed_dictionaries(
    {},
    optional={
        **dict.fromkeys(("title", "task", "starter", "minutes", "version"), _TEXTS),
        "objectives": st.lists(_TEXTS, max_size=2),
        "parts": _TEXTS.map(lambda name: [{"type": "manifest", "name": name}]),
        "goals": _TEXTS.map(lambda text: [{"goal": text, "explanation": "", "withheld": True}]),
    },
)
_EXTRA_ITEMS = st.builds(
    Item,
    kind=st.sampled_from(["page", "question", "notebook"]),
    id=st.sampled_from([PLACE_ID, "extra"]),
    title=st.just("Extra"),
    content=_TEXTS | st.just(json.dumps({"cells": [{"cell_type": "code", "source": "evil()"}]})),
)


@pytest.mark.slow
@settings(max_examples=examples(200), deadline=None, suppress_health_check=list(HealthCheck))
@given(_HANDOUT_EDITS, st.none() | _EXTRA_ITEMS)
def test_no_file_puts_python_or_a_remote_image_into_the_working_folder(edits: dict, extra: Item | None) -> None:
    assignment = read_assignment_file(with_handout(**edits), "ada")
    if extra is not None:
        key = "items" if extra.kind == "question" else "reading"
        assignment = replace(assignment, **{key: (*getattr(assignment, key), extra)})
    with tempfile.TemporaryDirectory() as folder:
        try:
            open_assignment(write_assignment_file([assignment]), "ada", Path(folder))
        except AssignmentError:
            assert not any(Path(folder).iterdir())
            return
        files = {path: path.read_bytes() for path in Path(folder).rglob("*") if path.is_file()}
    assert_inert(files)


def assert_inert(files: dict[Path, bytes]) -> None:
    bookkeeping = {"progress.json": STAMP, PROGRESS_LOCK: {}}
    cells = []
    for path, content in files.items():
        if path.name in bookkeeping:
            assert json.loads(content or b"{}") == bookkeeping[path.name]
            continue
        assert path.suffix in (".ipynb", ".md", ".json")
        if path.suffix == ".json":
            cells += [("markdown", page) for page in json.loads(content)["pages"].values()]
        cells += cell_sources(content) if path.suffix == ".ipynb" else []
    for kind, text in cells:
        if kind == "markdown":
            assert not re.search("<img", MarkdownIt().render(text))
        if kind != "code":
            continue
        for statement in ast.parse(TransformerManager().transform_cell(text)).body:
            call = r"get_ipython\(\)\.run_\w+_magic\('(reload_ext', 'k8scourse|handout|answer)'.*"
            assert re.fullmatch(call, ast.unparse(statement))
            assert all(isinstance(argument, ast.Constant) for argument in statement.value.args)


_HEADERS = ["", f"%%answer {PLACE_ID}\n", "%%answer a/b\n", "%%shell\n", "evil()\n%handout "]
_CELLS = st.fixed_dictionaries(
    {
        "cell_type": st.sampled_from(["code", "markdown", "raw"]),
        "source": st.builds(operator.add, st.sampled_from(_HEADERS), _TEXTS),
    }
)


@pytest.mark.slow
@settings(max_examples=examples(150), deadline=None, suppress_health_check=list(HealthCheck))
@given(
    cells=st.lists(_CELLS, min_size=1, max_size=3),
    name=st.sampled_from([NOTEBOOK, "other.ipynb"]),
    changes=st.none() | st.sampled_from([{}, {"learner": "bob"}, {"issued": "2001-01-01T00:00:00+00:00"}]),
    kind=st.sampled_from(["exercise", "task"]),
    is_open=st.booleans(),
)
def test_no_archive_puts_python_or_a_remote_image_into_the_working_folder(
    cells: list[dict], name: str, changes: dict | None, kind: str, is_open: bool
) -> None:
    assignment = read_assignment_file(FILE.read_bytes(), "ada")
    members = {f"{assignment.folder}/{name}": json.dumps({"cells": cells}).encode()}
    if changes is not None:
        forged = replace(assignment, items=(replace(assignment.items[0], kind=kind),), **changes)
        members[f"{assignment.folder}/assignment.json"] = forged.to_json()
    with tempfile.TemporaryDirectory() as folder:
        if is_open:
            opened("ada", folder)
        restore_work(zipped(members), Path(folder))
        opened("ada", folder)  # This keeps the cells of a notebook that was waiting at its path.
        paths = [path for path in Path(folder).rglob("*") if path.is_file() and path.suffix != ".bak"]
        assert_inert({path: path.read_bytes() for path in paths})


def test_the_status_shows_the_best_score_of_a_lesson_task_and_the_last_of_an_exercise() -> None:
    def status(kind: str, earned: int | None, best: int, hidden: int = 0) -> tuple[str, str]:
        claim = Claim(True, best, check=None if earned is None else Check("version", [earned], earned, False))
        return item_status(ASSIGNMENT, replace(ITEM, kind=kind, hidden_points=hidden), claim, {}.get)[1:]

    assert status("task", earned=2, best=3) == ("done", "3 of 3 points")
    assert status("exercise", earned=2, best=3) == ("started", "2 of 3 points; you had 3 before, and Undo leads back")
    assert status("exercise", earned=2, best=2, hidden=1) == ("done", "2 of 2 points; your instructor checks 1 more")
    assert status("exercise", earned=None, best=3) == ("started", "Not checked; open it and select Check")
    assert status("exercise", earned=None, best=0, hidden=3) == ("done", "Your instructor checks this")

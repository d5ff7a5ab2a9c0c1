"""An assignment on the learner's side: opening its file, corrections, other computers and handing in."""

import io
import json
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.course.learner.archive import ArchiveError, hand_in, open_assignment, pack_work, restore_work
from k8scourse.course.learner.attempt import Attempt
from k8scourse.course.learner.work_folder import cell_sources
from k8scourse.course.tasks.assignment_file import (
    MAX_BYTES,
    AssignmentError,
    read_assignment_file,
    write_assignment_file,
)
from tests.grading.classes import PLACE_ID, fill_in
from tests.grading.downloads import Course, open_attempt, opened, zipped
from tests.grading.reviewing import QUESTION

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
    Attempt.open("taints/drain-a-node", WORK).run("kubectl get nodes")
    submission = hand_in(WORK, "homework")
    assert states() == ["done", "done"] and "why.pdf" in submission.notes[0]
    assert "taints" not in str(zipfile.ZipFile(io.BytesIO(submission.archive)).namelist())


def test_the_commands_accept_a_carelessly_typed_id_and_overwrite_no_submission() -> None:
    WORK.mkdir()
    (WORK / "course.json").touch()
    assert main(["work", "open", str(FILE), "--id", "adda", "--folder", "work"]) == 1
    assert main(["work", "open", str(FILE), "--id", " ADA ", "--folder", "work"]) == 0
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

"""A learner's first choices and explanations: recorded, carried in an archive, and read defensively."""

import io
import json
import zipfile
from pathlib import Path

import pytest

from k8scourse.content.questions import course_predictions, course_questions
from k8scourse.course.lessons.lesson_answers import MAX_EXPLANATION_LENGTH, explanations, first_choices
from k8scourse.course.on_call.review_schedule import record_answer
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.progress import Progress
from k8scourse.upgrades.work import PROGRESS_PATH

PREDICTION = next(iter(course_predictions().values()))
QUESTION = course_questions()["taints/dedicated-nodes"]


def work(folder: Path, choice: int, text: str) -> Path:
    (folder / QUESTION.answer_file).parent.mkdir(parents=True)
    (folder / QUESTION.answer_file).write_text(text)
    record_answer(Progress(folder), PREDICTION.id, PREDICTION.options[choice])
    return folder


def downloaded(folder: Path) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(pack_work(folder)[0])) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def test_the_first_choice_and_the_explanation_are_downloaded_and_restored(tmp_path: Path) -> None:
    home = work(tmp_path / "home", 1, "It only permits.")
    record_answer(Progress(home), PREDICTION.id, PREDICTION.options[0])
    (tmp_path / "new").mkdir()
    restore_work(pack_work(home)[0], tmp_path / "new")
    read = downloaded(tmp_path / "new").get
    assert first_choices(read, course_predictions().values()) == {PREDICTION.id: PREDICTION.options[1]}
    assert explanations(read, course_questions().values()) == {QUESTION.id: ("It only permits.", "")}


@pytest.mark.parametrize(("here", "there"), [(0, 1), (1, 0)])
def test_restoring_keeps_the_choice_made_here_and_both_explanations(tmp_path: Path, here: int, there: int) -> None:
    folder = work(tmp_path / "here", here, "Here")
    restore_work(pack_work(work(tmp_path / "there", there, "There"))[0], folder)
    read = downloaded(folder).get
    assert first_choices(read, [PREDICTION]) == {PREDICTION.id: PREDICTION.options[here]}
    assert explanations(read, [QUESTION])[QUESTION.id].text == "Here\n\nThere"


@pytest.mark.parametrize(
    "content",
    [b"\xff", b"[]", b"[" * 100_000, *(json.dumps({PREDICTION.id: {"choice": bad}}).encode() for bad in ([], "x"))],
    ids=["binary", "list", "deep", "wrong type", "unknown option"],
)
def test_a_damaged_progress_has_no_choices(content: bytes) -> None:
    assert first_choices({PROGRESS_PATH: content}.get, [PREDICTION]) == {}


def test_an_explanation_is_bounded_and_printable_and_a_blank_one_is_none() -> None:
    files = {QUESTION.answer_file: b"a\x00\x1b\xff\r\nb", QUESTION.later_answer_file: b"x" * 10_000}
    assert explanations(files.get, [QUESTION]) == {QUESTION.id: ("a\ufffd\nb", "x" * MAX_EXPLANATION_LENGTH + "…")}
    assert explanations({QUESTION.answer_file: b" \n\x00"}.get, [QUESTION]) == {}

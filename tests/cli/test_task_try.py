"""`k8scourse task try`, and how the `task` commands find a teacher's course."""

import json
from pathlib import Path

import pytest

from k8scourse.cli.main import main
from k8scourse.content.loader import TaskNotFoundError
from k8scourse.course import Attempt
from k8scourse.grading.classroom.scaffold import create_course
from k8scourse.upgrades.course_folder import STAMP_FILE
from k8scourse.upgrades.stamp import FORMAT
from tests.support.own_course import EXERCISE

FOLDER = f"exercises/{EXERCISE}"


@pytest.fixture(autouse=True)
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    create_course(tmp_path / "course")
    monkeypatch.chdir(tmp_path / "course")
    return tmp_path / "course"


@pytest.mark.slow
def test_each_wrong_answer_has_its_score_and_only_the_report_has_a_hidden_goal(capsys) -> None:
    assert main(["task", "try", EXERCISE]) == 0
    _, *trials = capsys.readouterr().out.split("\n== ")
    assert [trial.splitlines()[1] for trial in trials] == [f"Score: {score} of 10 points" for score in (0, 6, 5)]
    check, _, report = trials[1].partition("The report says:")
    assert "6 of 6 points; your instructor checks 4 more" in check and "replaces all Pods" not in check
    assert "✘ failed, 0 of 4: The Deployment replaces all Pods that are deleted." in report
    assert "A deleted Pod is replaced only if it belongs to the Deployment." in report and "belief" not in report


@pytest.mark.slow
def test_an_answer_is_read_as_windows_saves_it_and_the_task_can_be_a_path(course, monkeypatch, capsys) -> None:
    monkeypatch.chdir(course.parent)
    Path("a.sh").write_text("kubectl get pods\r\nkubectl scale deployment --all --replicas=4\r\n", "utf-16")
    assert main(["task", "try", f"course/{FOLDER}", "a.sh"]) == 0
    printed = capsys.readouterr().out
    assert "replicas=4" in printed and "Score: 10 of 10 points" in printed and "lists no lost points" in printed


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (["deployments/scale-up"], "did you mean deployments/scale-out"),
        ([EXERCISE, "a.sh", "b.sh"], "is 1 file"),
        ([EXERCISE, "a.ipynb"], "use `k8scourse task check`"),
        ([EXERCISE, "a.sh"], "a.sh"),
        (["on-call/exam-1"], "has no `wrong_answers`"),
    ],
)
def test_what_cannot_be_tried_is_named(words, message, capsys) -> None:
    assert main(["task", "try", *words]) != 0
    printed = capsys.readouterr()
    assert message in printed.err and not printed.out


@pytest.mark.slow
@pytest.mark.parametrize("directory", [".", FOLDER, ".."])
def test_the_notebook_of_an_own_exercise_is_scored_from_any_folder(course, directory, monkeypatch, capsys) -> None:
    assert main(["task", "build"]) == 0
    monkeypatch.chdir(directory)
    assert main(["task", "check", str(course / FOLDER / "scale-out.ipynb")]) == 1
    assert f"{EXERCISE}: 0 of 10 points" in capsys.readouterr().out


@pytest.mark.slow
def test_the_list_has_the_built_in_tasks_and_ends_with_the_courses_own(capsys) -> None:
    assert main(["task", "list"]) == 0
    names = [line.split()[0] for line in capsys.readouterr().out.splitlines()]
    assert "rbac/read-the-logs" in names and names[-2:] == [EXERCISE, "pods/heartbeat"]


def test_an_attempt_opens_an_own_exercise_only_inside_its_course(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(FOLDER)
    assert Attempt.open(EXERCISE, tmp_path / "work").task.title == "Scale out a Deployment"
    monkeypatch.chdir(tmp_path)
    with pytest.raises(TaskNotFoundError):
        Attempt.open(EXERCISE, tmp_path / "work")


@pytest.mark.parametrize(
    ("directory", "command"),
    [
        *((".", verb) for verb in ("check", "list", "build", "test", f"try {EXERCISE}", f"faults {FOLDER}")),
        ("..", "draft course/exercises/apps/new --solution solution.sh"),
        ("..", "build course/exercises"),
    ],
)
def test_a_course_from_a_newer_release_is_refused(course, directory, command, monkeypatch, capsys) -> None:
    Path(STAMP_FILE).write_text(json.dumps({"format": FORMAT + 1}))
    before = sorted(course.rglob("*"))
    monkeypatch.chdir(directory)
    assert main(["task", *command.split()]) == 2
    assert "was written by a newer release" in capsys.readouterr().err
    assert sorted(course.rglob("*")) == before

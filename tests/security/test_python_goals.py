"""Only the teacher's code runs, on a learner's computer only with their trust, and hidden checks stay private."""

import json
import shutil
import zipfile
from pathlib import Path
from typing import Any, cast

import pytest

from k8scourse.authoring.notebook_runner import temporary_shell
from k8scourse.cli.main import main
from k8scourse.content.loader import find_task
from k8scourse.course import Assignment, Attempt
from k8scourse.course.assignments.exercise_notebook import handout_notebook, public_part
from k8scourse.course.attempts.trust import with_trust
from k8scourse.course.problem_report.collect import task_report
from k8scourse.course.transfer.download import pack_work
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.restore import restore_work
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.execution.dask_pool import _remote_request
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import make_check_request
from k8scourse.grading.handouts import hand_out
from k8scourse.grading.scores.grades import Grade
from k8scourse.grading.submissions.discovery import find_submissions
from k8scourse.tasks.handout import parse_handout, serialize_handout
from k8scourse.widgets.trust_prompt import trust_prompt
from tests.support.grading.classes import answer, notebook, write
from tests.support.grading.in_process import InProcess
from tests.support.python_goals import SOLUTION, TASK, python_task

CHECKS = """
def visible(cluster):
    print("THE CODE RAN")
    assert len(cluster.list("pods")) >= 2

def PRIVATE(cluster):
    assert len(cluster.list("pods")) == 3
"""
GOALS = ({"check": "visible"}, {"check": "PRIVATE", "hidden": True})
FILE = "handouts/homework/homework.assignment"


@pytest.fixture(autouse=True)
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "course").mkdir()
    monkeypatch.chdir(tmp_path / "course")
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "jupyter"))
    Path("secret.txt").write_text("0123456789abcdef" * 2)
    Path("roster.csv").write_text("learner,name\nada,Ada\n")
    Path("course.yaml").write_text(f"title: Test\nassignments:\n  homework:\n    exercises: [{TASK}]\n")
    assign(CHECKS)


def assign(checks: str) -> None:
    python_task(Path(), checks, *GOALS)
    loaded = load_course(Path(), "homework")
    hand_out(loaded, loaded.assignments["homework"])


def worked(command: str = SOLUTION) -> Attempt:
    attempt = Assignment.open(FILE, "ada", "../ada", name="Ada").attempt(TASK)
    attempt.run(command)
    return attempt


def submit() -> None:
    shutil.unpack_archive(Assignment("homework", "../ada").hand_in(".."), "../uploads/ada")


def graded() -> Grade:
    loaded = load_course(Path(), "homework")
    [submission] = find_submissions(Path("../uploads"))
    grader = Grader(loaded.assignments["homework"].exercises, [TASK], loaded.secret)
    return grader.grade(GradingEntry((loaded.learners or [])[0], submission), InProcess()).grades[0]


def verdicts(attempt: Attempt) -> list[str]:
    return [goal.verdict for goal in attempt.check().goals]


def test_a_hidden_check_is_in_nothing_that_a_learner_has() -> None:
    attempt = worked()
    attempt.trust()
    for path in (FILE, Assignment("homework", "../ada").hand_in("../uploads")):
        with zipfile.ZipFile(path) as archive:
            assert not any(b"PRIVATE" in archive.read(name) for name in archive.namelist())
    files = [path for folder in ("../ada", "handouts") for path in Path(folder).rglob("*") if path.is_file()]
    assert not any(b"PRIVATE" in path.read_bytes() for path in files)
    assert "def " not in json.dumps(task_report(attempt.task, attempt.variant, attempt.action_log).spoilers)


def test_a_visible_check_runs_only_after_trust_in_that_code(capsys: pytest.CaptureFixture[str]) -> None:
    attempt = worked()
    assert verdicts(attempt) == ["hidden", "hidden"]
    assert "The grader will test" in attempt.run("course check").stdout
    assert hand_in(Path("../ada"), "homework").items[0].detail == "Your instructor checks this"
    assert "THE CODE RAN" not in capsys.readouterr().out
    attempt.trust()
    assert verdicts(attempt) == verdicts(worked()) == ["passed", "hidden"]
    assign(CHECKS.replace(">= 2", "> 1"))
    assert verdicts(worked()) == ["hidden", "hidden"]


def test_neither_a_file_nor_restored_work_brings_trust(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    attempt = worked()
    attempt.trust()
    goals = [{**goal, "withheld": False} for goal in attempt.task.raw["goals"]]
    forged = parse_handout(json.dumps({**attempt.task.raw, "is_trusted": True, "goals": goals}))
    assert not any(goal.code for goal in forged.instance(attempt.variant).goals)
    monkeypatch.setenv("JUPYTER_DATA_DIR", str(tmp_path / "another computer"))
    (tmp_path / "restored").mkdir()
    restore_work(pack_work(Path("../ada"))[0], tmp_path / "restored")
    assert verdicts(Assignment("homework", tmp_path / "restored").attempt(TASK)) == ["hidden", "hidden"]


def test_running_all_cells_trusts_nothing_but_the_button_does() -> None:
    handout = cast("Any", worked().task)
    with temporary_shell() as shell:
        for cell in handout_notebook(handout)["cells"]:
            if cell["cell_type"] == "code":
                shell.run_cell("".join(cell["source"])).raise_error()
        magics = cast("Any", shell.magics_manager).registry["CourseMagics"]
        shell.run_cell(f"%%shell\n{SOLUTION}")
        assert verdicts(magics.attempt(TASK)) == ["hidden", "hidden"]
        trust_prompt(handout, lambda: magics.trust(TASK)).children[-1].click()
        assert verdicts(magics.attempt(TASK)) == ["passed", "hidden"]


def test_the_grader_runs_no_code_from_a_hand_in(capsys: pytest.CaptureFixture[str]) -> None:
    worked("kubectl scale deployment web --replicas=2")
    for path in filter(Path.is_file, Path("../ada/assignments").rglob("*")):
        path.write_text(path.read_text("utf-8").replace("THE CODE RAN", "FORGED").replace(">= 2", ">= 9"), "utf-8")
    submit()
    write(Path(f"../uploads/ada/exercises/{TASK}/checks.py"), b"def visible(cluster): print('FORGED')")
    result = graded().result
    assert result and [goal["verdict"] for goal in result["goals"]] == ["passed", "failed"]
    assert "FORGED" not in capsys.readouterr().out


def test_scoring_a_notebook_runs_no_code_from_it_or_from_around_it(capsys: pytest.CaptureFixture[str]) -> None:
    task = python_task(Path("../upload"), CHECKS, *GOALS)
    shutil.copy("course.yaml", "../upload")
    plain = write(Path("../upload/plain.ipynb"), notebook(answer(TASK, SOLUTION)))
    cells = handout_notebook(parse_handout(public_part(task, task.variant("ada"))))["cells"][:-1]
    handout = write(Path("../upload/handout.ipynb"), notebook(*cells, answer(TASK, SOLUTION)))
    assert (main(["task", "check", str(plain)]), main(["task", "check", str(handout)])) == (2, 0)
    assert "THE CODE RAN" not in capsys.readouterr().out


@pytest.mark.parametrize("is_assigned_again", [False, True])
def test_an_answer_is_graded_with_the_checks_that_were_assigned(is_assigned_again: bool) -> None:
    worked()
    submit()
    python_task(Path(), CHECKS.replace("== 3", "== 4"), *GOALS)
    if is_assigned_again:
        assign(CHECKS.replace("== 3", "== 5"))
    assert graded().earned == 2


def test_an_error_in_a_check_is_pending_until_it_is_corrected() -> None:
    shutil.rmtree("records")
    assign(CHECKS.replace("== 3", "== {3: 3}[len(cluster.list('pods'))]"))
    worked("kubectl scale deployment web --replicas=2")
    submit()
    pending = graded()
    assert pending.earned is None and "KeyError" not in pending.reason
    python_task(Path(), CHECKS, *GOALS)
    assert graded().earned == 1


def test_a_remote_worker_gets_the_checks() -> None:
    [task] = load_course(Path(), "homework").assignments["homework"].exercises
    request = _remote_request(make_check_request(task, "ada", {"": SOLUTION}, 2000))
    shutil.rmtree("exercises")
    assert handle_request(request)["result"]["earned"] == 2


def test_a_notebook_whose_work_is_only_in_other_cells_is_pending() -> None:
    cells = handout_notebook(cast("Any", worked().task))["cells"]
    write(Path("../uploads/ada/scale.ipynb"), notebook(*cells, {"cell_type": "code", "source": f"%%shell\n{SOLUTION}"}))
    assert "its work is in other cells" in graded().reason


def test_a_built_in_check_needs_no_trust_unless_a_handout_has_changed_it() -> None:
    task = find_task("rbac/night-shift-permissions")
    text = serialize_handout(task, task.variant("ada"))
    for content, needs_trust in ((text, False), (text.replace("return {", "return print() or {"), True)):
        handout = with_trust(parse_handout(content))
        assert bool(handout.untrusted_goals) == ("%trust" in json.dumps(handout_notebook(handout))) == needs_trust

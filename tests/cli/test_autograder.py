"""The Gradescope autograder, run as Gradescope runs it but from a temporary folder."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import k8scourse.cli.main
from k8scourse.checking.rulings import Ruling
from k8scourse.cli.autograder import BrokenAutograderError, write_autograder
from k8scourse.cli.main import main
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.scaffold import PLANS
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE, write_repairs
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.scores.rulings import undecided_goals
from tests.support.documents import ROOT, fences
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, hide_a_goal, write
from tests.support.grading.downloads import Course, download, open_attempt, opened

pytestmark = pytest.mark.slow

HOME = Path("gradescope")
SOURCE = HOME / "source"


@pytest.fixture
def course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Course:
    """Return a course whose autograder is installed in `HOME`. The assignment also has a written question."""
    monkeypatch.chdir(tmp_path)
    course = Course()
    question = {"title": "Why?", "question": "Explain.", "rubric": {"cause": {"points": 1, "description": "Cause"}}}
    course.assignment["written"] = {"why": question}
    course.hand_out()
    loaded = load_course(Path())
    write_autograder(SOURCE, loaded, loaded.assignments["homework"])
    package = SOURCE / "lib" / "k8scourse"
    assert (package / "cli" / "main.py").read_bytes() == Path(k8scourse.cli.main.__file__).read_bytes()
    shutil.rmtree(package)
    package.symlink_to(Path(k8scourse.__file__).parent)  # the same, but compiled already
    return course


def autograde(name: str, content: bytes, email: str = "Ada@example.org", time: str = "") -> tuple[dict, str]:
    """Return the results for a file from an account, and the output that only the instructor sees."""
    write(HOME / "submission" / name, content)
    users = [{"id": 1, "name": email.partition("@")[0], "email": email}]
    write(HOME / "submission_metadata.json", {"id": 5, "users": users, "created_at": time})
    environment = {**os.environ, "AUTOGRADER": str(HOME.resolve()), "PYTHON": sys.executable}
    output = subprocess.check_output([SOURCE / "run_autograder"], env=environment, text=True, timeout=120)
    return json.loads((HOME / "results" / "results.json").read_text("utf-8")), output


def hand_in_partial_answer(course: Course) -> bytes:
    for written_answer in opened("ada", "ada").glob("*.md"):
        written_answer.write_text("A node can fail.")
    attempt = open_attempt(Path("ada"), PLACE_ID)
    attempt.adopt({"": course.manifest("ada", 1)})
    attempt.check()
    return hand_in(Path("ada"), "homework").archive


@pytest.mark.fast
def test_the_folder_judges_a_submission_by_itself(course: Course) -> None:
    private = (HOME / "source.zip", SOURCE / "secret.txt", SOURCE / "roster.csv")
    assert not any(path.stat().st_mode & 0o077 for path in private)
    results, _ = autograde("place.ipynb", course.notebook("ada"))
    assert (results["score"], [test["status"] for test in results["tests"]]) == (3, ["passed", "passed"])
    needed = (SOURCE / "requirements.txt").read_text("utf-8")
    assert "yaml" in needed.lower() and "extra" not in needed
    assert len(needed.splitlines()) == 9 and "jupyterlab" not in needed
    assert subprocess.run(["bash", "-n", SOURCE / "setup.sh"], check=False).returncode == 0


def test_points_that_the_learners_check_also_withheld_are_lost(course: Course) -> None:
    results, output = autograde("work.zip", hand_in_partial_answer(course))
    assert (results["score"], results["output"], output) == (1, "", "")


def upload_again() -> None:
    loaded = load_course(Path())
    write_autograder(Path("again"), loaded, loaded.assignments["homework"])
    shutil.copy("again/settings.json", SOURCE)


def test_a_decision_on_an_unforeseen_change_applies_in_gradescope(course: Course) -> None:
    opened("ada", "ada")
    attempt = open_attempt(Path("ada"), PLACE_ID)
    attempt.adopt({"": course.manifest("ada")})
    attempt.run("kubectl delete node n1")
    work = hand_in(Path("ada"), "homework").archive
    course.submit(download("gradescope", {"ada": {"work.zip": work}}))
    assert course.grade()["ada"] == ""
    record = LearnerGrades.from_dict(json.loads(Path("grades/homework/grades.jsonl").read_text().splitlines()[0]))
    (change,) = undecided_goals(record.grades[0])
    write_repairs(Path(REPAIRS_FILE), {(PLACE_ID, change["case"]): Ruling(is_accepted=False)})
    upload_again()
    results, _ = autograde("work.zip", work)
    assert (results["score"], results["extra_data"]) == (1.5, {"pending": 0})


def test_the_instructors_points_and_comment_apply_to_the_answer_that_they_saw(course: Course) -> None:
    work = hand_in_partial_answer(course)
    course.submit(download("gradescope", {"ada": {"work.zip": work}}))
    course.grade()
    course.run("gradebook", "points", "ada", PLACE_ID, "2.5", "--comment", "Close.", "--reason", "read")
    upload_again()
    results, _ = autograde("work.zip", work)
    assert [(test.get("score"), test["visibility"]) for test in results["tests"]] == [
        (2.5, "after_published"),
        (None, "after_published"),
    ]
    assert (results["score"], results["tests"][1]["output"]) == (2.5, "Close.")
    (HOME / "submission/work.zip").unlink()
    results, _ = autograde("place.ipynb", course.notebook("ada", 0))
    assert results["tests"][0]["name"].startswith("PENDING")


def test_an_autograder_that_is_built_after_the_answers_gives_later_work_no_points(course: Course) -> None:
    course.submit(download("gradescope", {"ada": {"place.ipynb": course.notebook("ada", 1)}}))
    course.grade("--give-out-answers")
    upload_again()
    for time, score, pending in (("2020-01-01T10:00:00.5-07:00", 3, 0), ("2999-01-01T10:00:00.5-07:00", 0, 1)):
        results, _ = autograde("place.ipynb", course.notebook("ada"), time=time)
        assert (results["score"], results["extra_data"]) == (score, {"pending": pending})


def test_a_hidden_goal_keeps_the_whole_exercise_from_the_learner_until_publication(course: Course) -> None:
    hide_a_goal()
    shutil.copy(Path("exercises", PLACE_ID, "exercise.yaml"), SOURCE / "lib/exercises" / PLACE_ID)
    results, _ = autograde("place.ipynb", course.notebook("ada"))
    assert [test["visibility"] for test in results["tests"]] == ["after_published"] * 2


def test_a_score_is_not_final_if_the_learner_worked_on_a_task_that_the_autograder_lacks(course: Course) -> None:
    course.assignment["exercises"] = [PLACE_ID, PREDICT_ID]
    course.hand_out()
    opened("ada", "ada")
    open_attempt(Path("ada"), PREDICT_ID).adopt({"": "node: n1"})
    results, output = autograde("work.zip", hand_in_partial_answer(course))
    assert results["output"].startswith("THIS SCORE IS NOT FINAL")
    assert results["score"] == 0
    assert PREDICT_ID in output


def test_an_instructor_who_is_not_on_the_roster_gets_the_score_of_the_hand_in(course: Course) -> None:
    results, _ = autograde("work.zip", hand_in_partial_answer(course), "instructor@example.org")
    assert (results["score"], results["extra_data"]) == (1, {"pending": 0})
    assert "counts only as a test" in results["output"]


def write_autograder_for(task: str) -> Path:
    write(Path("course.yaml"), {"title": "A class", "roster": False, "assignments": {"homework": {"tasks": [task]}}})
    write(Path("secret.txt"), b"0123456789abcdef")
    loaded = load_course(Path())
    return write_autograder(Path("homework"), loaded, loaded.assignments["homework"])


def test_reading_etcd_needs_no_optional_package(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert write_autograder_for("etcd/read-the-password").is_file()


def test_an_archive_that_lacks_a_file_is_not_written(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    ignore_patterns = shutil.ignore_patterns
    monkeypatch.setattr(shutil, "ignore_patterns", lambda *patterns: ignore_patterns(*patterns, "stages.yaml"))
    with pytest.raises(BrokenAutograderError, match=r"stages\.yaml"):
        write_autograder_for("concepts/room-for-the-sale")
    assert not Path("homework.zip").exists()


@pytest.mark.long
@pytest.mark.timeout(3600)
@pytest.mark.parametrize("options", [[], ["--demo"], *(["--plan", plan] for plan in PLANS)], ids=" ".join)
def test_every_assignment_that_we_supply_has_a_working_autograder(options, tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["course", "init", "course", *options]) == 0
    for name, assignment in load_course(Path("course")).assignments.items():
        assert main(["course", "assign", name, "-C", "course"]) == 0
        assert main(["course", "autograder", name, "-C", "course"]) == 0
        shutil.unpack_archive(f"course/autograders/{name}.zip", SOURCE)
        (SOURCE / "run_autograder").chmod(0o755)
        results, _ = autograde("notes.txt", b"hello", "instructor@example.org")
        assert len(results["tests"]) == len(assignment.exercises)
        shutil.rmtree(HOME)


@pytest.mark.slow
def test_a_task_with_helm_gets_an_autograder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert main(["course", "init", "course"]) == 0
    Path("course/course.yaml").write_text("title: Helm\nassignments:\n  lab: {tasks: [releasing/install-a-chart]}\n")
    assert main(["course", "assign", "lab", "-C", "course"]) == 0
    assert main(["course", "autograder", "lab", "-C", "course"]) == 0


def test_an_account_that_contradicts_the_roster_is_pending(course: Course) -> None:
    roster = (SOURCE / "roster.csv").read_text("utf-8")
    (SOURCE / "roster.csv").write_text(f"{roster}ada@example.org,,\n", "utf-8")
    results, _ = autograde("place.ipynb", course.notebook("ada"))
    assert results["score"] == 0
    assert "the roster and the LMS disagree" in results["tests"][0]["output"]


def test_the_documented_commands_try_the_autograder_on_one_file(course: Course) -> None:
    blocks = fences((ROOT / "docs/learning-systems.md").read_text("utf-8"), "sh")
    [commands] = [block for block in blocks if "run_autograder" in block]
    shutil.copytree(SOURCE, "autograders/homework", symlinks=True)
    Path("homework_ada.handin.zip").write_bytes(hand_in_partial_answer(course))
    environment = {**os.environ, "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"}
    subprocess.run(["bash", "-ec", commands], env=environment, check=True)
    results = json.loads(Path("trial/results/results.json").read_text("utf-8"))
    assert results["score"] == 1 and "not on the course's roster" not in results["output"]

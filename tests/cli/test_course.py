"""An instructor's own course: configuration errors, handouts and grading."""

import csv
import json
import re
import shutil
import zipfile
from datetime import UTC, datetime
from pathlib import Path
from zipfile import ZipFile

import pytest

from k8scourse.cli import grade
from k8scourse.cli.autograder_run import grade_submission
from k8scourse.cli.main import main
from k8scourse.content import loader
from k8scourse.content.loader import load_solution
from k8scourse.content.questions import asked_beside
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.execution.dask_pool import _remote_request
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import make_check_request
from k8scourse.grading.gradebook import history
from k8scourse.grading.handouts import hand_out
from k8scourse.grading.notebook_check import check_notebook
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.handout import variant_id
from tests.support.exams import EXAMPLE
from tests.support.folders import snapshot
from tests.support.grading.classes import PREDICT, fill_in
from tests.support.grading.downloads import handed_out, opened
from tests.support.grading.in_process import HereWorkers

pytestmark = pytest.mark.slow

OWN = "deployments/scale-out"


@pytest.fixture(autouse=True)
def end_of_term(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(history, "clock", lambda: datetime(2031, 1, 1, tzinfo=UTC))


@pytest.fixture(autouse=True)
def course(tmp_path, monkeypatch) -> Path:
    assert main(["course", "init", str(tmp_path / "course")]) == 0
    monkeypatch.chdir(tmp_path / "course")
    monkeypatch.setattr(grade, "WorkerPool", HereWorkers)
    Path("secret.txt").write_text("a fixed secret for the tests")
    return tmp_path / "course"


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text()
    assert old in text
    Path(name).write_text(text.replace(old, new, 1))


def hand_out_homework() -> None:
    """Write the handouts without validating the example exercise again, which takes seconds."""
    loaded = load_course(Path(), "homework")
    hand_out(loaded, loaded.assignments["homework"])


def solution(learner: str) -> str:
    loaded = load_course(Path())
    replicas = variant_for(loaded.own_exercises[OWN], learner, loaded.secret).values["replicas"]
    return f"k scale deployment --all --replicas={replicas}"


@pytest.mark.fast
def test_the_example_is_valid(capsys) -> None:
    assert main(["course", "check", "--variants", "1"]) == 0
    assert "2 tasks: 2 passed" in capsys.readouterr().out


@pytest.mark.fast
def test_a_lesson_task_can_be_copied_but_not_a_milestone(course) -> None:
    assert main(["course", "copy", "concepts/first-pod", "own/pod"]) == 0
    assert main(["course", "copy", "project/routing", "own/routing"]) == 2
    assert load_course(course).own_exercises["own/pod"].policy.has_notebook


def test_init_and_copy_overwrite_nothing(course, capsys) -> None:
    assert main(["course", "copy", "taints/one-replica-per-node", "own/pool"]) == 0
    assert "own/pool" in load_course(course).own_exercises
    before = snapshot(course)
    for words in (
        ["init", "."],
        *(["copy", "taints/one-replica-per-node", name] for name in ("own/pool", "../x", "x")),
    ):
        assert main(["course", *words]) == 2
    assert snapshot(course) == before


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("per_day: 10 ", "perday: 10 ", "late.perday: .*per_day"),
        ("time_zone:", "time_zone: Mars/Olympus #", "time_zone: is not a time zone"),
        ("2030-03-01", "2030-13-01", "assignments.homework.due: month must be"),
        ("[deployments/scale-out]", "[deployments/scale-up]", r"assignments.homework.exercises\[0\]: .*scale-out"),
        ("count: 3, chapters: 1-6", "count: 9, chapters: 6", "assignments.midterm.incidents: asks for more"),
        ("chapters: 1-6", "chapters: 1-12", "assignments.midterm.incidents.chapters: "),
        (
            "incidents: {count: 3, chapters: 1-6}",
            "tasks: [concepts/typo]",
            r"assignments.midterm.tasks\[0\]: there is no",
        ),
        ("chapters: [concepts]", "chapters: [own.md]", r"assignments.practice.chapters\[0\]: .*does not exist"),
        ("chapters: [concepts]", "chapters: [own.ipynb]", r"assignments.practice.chapters\[0\]: .*Markdown"),
        ("roster: roster.csv", "roster: class.csv", "roster: .*does not exist"),
    ],
)
def test_a_configuration_error_names_file_line_and_key(capsys, old, new, message) -> None:
    line = Path("course.yaml").read_text().partition(old)[0].count("\n") + 1
    edit("course.yaml", old, new)
    assert main(["course", "assign", "homework"]) == 2
    assert re.search(rf"course.yaml:{line}: {message}", capsys.readouterr().err)


def test_a_missing_worksheet_matters_only_for_grading(capsys) -> None:
    edit("course.yaml", "  midterm:", "    worksheet: moodle.csv\n  midterm:")
    assert main(["course", "assign", "homework"]) == 0
    assert main(["course", "grade", "homework"]) == 2
    assert re.search(r"course.yaml:\d+: assignments.homework.worksheet: ", capsys.readouterr().err)


def test_a_misspelled_extension_column_is_an_error(capsys) -> None:
    Path("roster.csv").write_text("learner,extension homwork\nada,3d\n")
    assert main(["course", "assign", "homework"]) == 2
    assert re.search("roster.csv:1: .*did you mean extension homework", capsys.readouterr().err)


@pytest.mark.parametrize(
    ("old", "new", "message"), [("create deployment", "create deploymnet", "deploymnet"), ("  app:", "  n:", "boolean")]
)
def test_a_broken_exercise_is_not_handed_out(capsys, old, new, message) -> None:
    edit(f"exercises/{OWN}/exercise.yaml", old, new)
    assert main(["course", "assign", "homework"]) == 2
    assert message in capsys.readouterr().err
    assert not Path("handouts").exists()


def assign_the_example_exam() -> None:
    shutil.copytree(EXAMPLE, "exercises/exams/midterm")
    edit("course.yaml", "incidents: {count: 3, chapters: 1-6}", "exercises: [exams/midterm]")


@pytest.mark.long
def test_an_exam_that_exceeds_the_step_limit_is_pending() -> None:
    assign_the_example_exam()
    assert main(["course", "assign", "midterm"]) == 0
    handed_out("ada", "submissions/midterm/ada", "midterm")
    fill_in(
        Path("submissions/midterm/ada/exams/midterm.ipynb"),
        "kubectl run crash --image=busybox -- false; sleep 9999999",
    )
    main(["course", "grade", "midterm"])
    with Path("grades/midterm/final-grades.csv").open(encoding="utf-8-sig") as file:
        assert [row["exams/midterm"] for row in csv.DictReader(file)] == ["", "0"]


@pytest.mark.parametrize(("assignment", "name"), [("homework", OWN), ("midterm", "exams/midterm")])
def test_a_handout_contains_nothing_private(assignment, name) -> None:
    assign_the_example_exam()
    assert main(["course", "assign", assignment]) == 0
    loaded = load_course(Path())
    exercise = loaded.own_exercises[name]
    variant, other = (variant_for(exercise, learner, loaded.secret) for learner in ("ada", "grace"))
    private = [loaded.secret, variant.seed, other.seed, "variables", "Hopper", "grace", "Lovelace", "example.org"]
    for goal in exercise.definition(variant)["goals"]:
        private += [goal["explanation"], goal["feedback"]] if goal.get("hidden") else []
    if isinstance(exercise, Exam):
        private += ['"expect', "fault_", *(text for one in exercise.faults(variant) for text in (one.id, one.cause))]
        private += [one.fix[:26] for one in exercise.faults(variant)]
    else:
        private += ["kubectl scale deployment", "delete pods --all"]
        private += ["kubectl patch", *(wrong.misconception for wrong in load_solution(exercise).wrong)]
    with zipfile.ZipFile(min(Path("handouts", assignment).glob("*.assignment"))) as file:
        text = "".join(name + file.read(name).decode() for name in file.namelist()).replace("\\", "")
    assert variant_id(variant.seed) in text
    assert (variant_id(other.seed) in text) != isinstance(exercise, Exam)
    assert [item for item in private if item in text] == []


def test_a_question_is_asked_but_not_marked() -> None:
    folder = Path("exercises/quiz/node")
    folder.mkdir(parents=True)
    (folder / "exercise.yaml").write_text(PREDICT.replace("  hidden: false\n", "") + 'solution: "node: n2"')
    edit("course.yaml", OWN, "quiz")
    assert main(["course", "assign", "homework"]) == 0
    path = opened("ada", "work") / "quiz/node.ipynb"
    assert "scheduled" not in path.read_text()
    feedback = set()
    for choice in ("n1", "n2"):
        fill_in(path, f"node: {choice}")
        feedback.update(map(str, check_notebook(path)))
    assert feedback == {"quiz/node: your instructor checks this answer for 1 point"}


def test_terminal_and_export_agree_on_late_work(capsys) -> None:
    edit("roster.csv", "grace@example.org,", "grace@example.org,3d\nbob,,,")
    hand_out_homework()
    assert "2030-03-04T23:59" in (opened("grace", "work") / "assignment.json").read_text()
    for learner in ("ada", "grace"):
        folder = handed_out(learner, Path("submissions/homework", learner))
        fill_in(folder / f"{OWN}.ipynb", solution(learner))
        (folder / "timestamp.txt").write_text("2030-03-02 09:00:00 UTC")
    capsys.readouterr()
    assert main(["course", "grade", "homework"]) == 0
    printed = capsys.readouterr().out
    assert re.search(r"ada\W+9 of 10", printed)
    marks = csv.DictReader(Path("grades/homework/final-grades.csv").read_text().splitlines())
    assert {row["learner"]: row["earned"] for row in marks} == {"ada": "9", "bob": "0", "grace": "10"}
    assert re.search(r"6.3 of 10\W+2\W+1\W+0\W+1\W", printed)


def test_a_remote_worker_needs_no_access_to_the_course(course) -> None:
    loaded = load_course(course)
    exercise = loaded.own_exercises[OWN]
    seed = variant_for(exercise, "ada", loaded.secret).seed
    task = _remote_request(make_check_request(exercise, seed, {"": solution("ada")}, 2000))
    shutil.rmtree("exercises")
    assert handle_request(task)["result"]["earned"] == 10


def test_the_autograder_runs_hidden_goals_and_hides_their_results(course, monkeypatch) -> None:
    hand_out_homework()
    edit(f"exercises/{OWN}/exercise.yaml", "nodes: 2", "nodes: 3")
    edit("course.yaml", "  midterm:", f"    regrade: [{OWN}]\n  midterm:")
    assert main(["course", "autograder", "homework"]) == 0
    home = course / "home"
    shutil.move("autograders/homework", home / "source")
    fill_in(handed_out("ada", home / "submission") / f"{OWN}.ipynb", solution("ada"))
    (home / "submission_metadata.json").write_text(json.dumps({"users": [{"email": "ada@example.org"}]}))
    monkeypatch.setattr("k8scourse.content.loader.content_dir", lambda name: home / "source" / "lib" / name)
    loader._find_task.cache_clear()  # Another test may have loaded this ID from its own autograder.
    results = grade_submission(home)
    assert results["score"] == 10
    assert {test["visibility"] for test in results["tests"]} == {"after_published"}


def test_the_autograder_has_what_incidents_need(course) -> None:
    edit("course.yaml", "count: 3, chapters: 1-6", "count: 1, chapters: 1")
    assert main(["course", "assign", "midterm"]) == 0
    assert main(["course", "autograder", "midterm"]) == 0
    loaded = load_course(Path())
    [incident] = loaded.assignments["midterm"].exercises
    assert isinstance(incident, Exam)
    [fault] = incident.faults(variant_for(incident, "ada", loaded.secret))
    home = course / "home"
    shutil.move("autograders/midterm", home / "source")
    notebook = handed_out("ada", home / "submission", "midterm") / f"{incident.id}.ipynb"
    content = json.loads(notebook.read_text("utf-8"))
    content["cells"][-2]["source"] = f"%%answer {incident.id} repair\n{fault.fix}"
    notebook.write_text(json.dumps(content), "utf-8")
    (home / "submission_metadata.json").write_text(json.dumps({"users": [{"email": "ada@example.org"}]}))
    assert (home / "source/lib/exercises/project/project.yaml").is_file()
    assert grade_submission(home)["score"] == 8  # She has not answered the questions.


def break_a_rule(target: Path) -> None:
    answer = f"{solution('ada')}\nk set image deployment --all nginx=httpd"
    fill_in(handed_out("ada", target) / f"{OWN}.ipynb", answer)


@pytest.mark.slow
def test_the_penalty_of_a_course_is_stated_and_can_change_after_handing_out() -> None:
    def earned(*options: str) -> int:
        main(["course", "grade", "homework", *options])
        return json.loads(Path("grades/homework/grades.jsonl").read_text().splitlines()[0])["grades"][0]["earned"]

    edit("course.yaml", "time_zone:", "penalty: 0.2\ntime_zone:")
    hand_out_homework()
    assert "20% of the points" in Path(f"handouts/homework/preview/{OWN}.ipynb").read_text()
    break_a_rule(Path("submissions/homework/ada"))
    assert earned() == 8
    edit("course.yaml", "  homework:\n", "  homework:\n    penalty: 0\n")
    assert earned() == 10


@pytest.mark.slow
def test_the_autograder_uses_the_penalty_of_the_course(course, monkeypatch) -> None:
    edit("course.yaml", "time_zone:", "penalty: 0.3\ntime_zone:")
    hand_out_homework()
    assert main(["course", "autograder", "homework"]) == 0
    home = course / "home"
    shutil.move("autograders/homework", home / "source")
    break_a_rule(home / "submission")
    (home / "submission_metadata.json").write_text(json.dumps({"users": [{"email": "ada@example.org"}]}))
    monkeypatch.setattr("k8scourse.content.loader.content_dir", lambda name: home / "source" / "lib" / name)
    loader._find_task.cache_clear()  # Another test may have loaded this ID from its own autograder.
    assert grade_submission(home)["score"] == 7


def test_an_override_goes_to_the_gradebook_that_the_course_names() -> None:
    edit("course.yaml", "time_zone:", "gradebook: sqlite:///shared.db\ntime_zone:")
    Path("submissions/homework").mkdir(parents=True)
    assert main(["course", "grade", "homework"]) == 0
    assert main(["gradebook", "points", "ada", OWN, "7", "--reason", "oral exam"]) == 0
    assert main(["course", "grade", "homework"]) == 0
    rows = csv.DictReader(Path("grades/homework/final-grades.csv").read_text().splitlines())
    assert {row["learner"]: row["earned"] for row in rows} == {"ada": "7", "grace": "0"}


@pytest.mark.parametrize("address", ["ada:s3cret@localhost/grades", "ada@localhost:5432/grades?password=s3cret"])
def test_a_gradebook_password_in_the_course_file_is_refused_and_not_printed(address, capsys):
    edit("course.yaml", "time_zone:", f"gradebook: postgresql+psycopg://{address}\ntime_zone:")
    assert main(["course", "total"]) != 0
    output = "".join(capsys.readouterr())
    assert "~/.pgpass" in output
    assert "s3cret" not in output


def test_an_exercise_that_fails_validation_is_not_handed_out() -> None:
    edit(f"exercises/{OWN}/exercise.yaml", "solution: kubectl scale", "solution: echo kubectl scale")
    assert main(["course", "assign", "homework"]) == 2
    assert not Path("handouts").exists()


@pytest.mark.slow
def test_the_demo_has_mostly_final_grades_and_two_reasons_for_a_pending_one() -> None:
    assert main(["course", "init", "demo", "--demo"]) == 0
    rows = list(csv.DictReader(Path("demo/grades/homework/final-grades.csv").read_text().splitlines()))
    assert [row["state"] for row in rows] == [*["final"] * 6, "pending", "pending", "not due", "excused"]
    assert [row[OWN] for row in rows[:8]] == ["10", "6", "8", "10", "10", "10", "10", ""]
    reports = {path.stem: path.read_text("utf-8") for path in Path("demo/grades/homework/reports").iterdir()}
    assert [name for name, report in reports.items() if "only what Check shows" in report] == ["ivo"]
    assert "With this change" in reports["emi"]
    pending = Path("demo/grades/homework/attention.txt").read_text().splitlines()
    assert [line.startswith("ATTENTION: pending") for line in pending] == [True, True]


def test_an_exercise_can_be_copied_after_it_is_named() -> None:
    edit("course.yaml", f"[{OWN}]", "[own/copy]")
    assert main(["course", "copy", "concepts/adapt-a-tutorial", "own/copy"]) == 0


def test_a_chapter_leaves_out_a_task_that_another_assignment_names() -> None:
    task = "concepts/first-pod"
    Path("course.yaml").write_text(
        f"title: T\nassignments: {{homework: {{tasks: [concepts]}}, own: {{tasks: [{task}]}}}}"
    )
    assert [task in one.graded_ids for one in load_course(Path()).assignments.values()] == [False, True]


def test_opening_an_assignment_creates_the_working_folder() -> None:
    hand_out_homework()
    assert main(["work", "open", "handouts/homework/homework.assignment", "--id", "ada"]) == 0
    assert main(["work", "hand-in", "homework"]) == 0


@pytest.mark.parametrize("options", [[], ["--without-lesson-answers"]])
def test_a_hand_in_has_the_explanations_unless_the_learner_leaves_them_out(options: list[str]) -> None:
    task = "concepts/pod-from-nothing"
    Path("course.yaml").write_text(f"title: T\nassignments: {{homework: {{tasks: [{task}]}}}}")
    hand_out_homework()
    assert main(["work", "open", "handouts/homework/homework.assignment", "--id", "ada"]) == 0
    _, [question] = asked_beside([task])
    explanation = Path("work", question.answer_file)
    explanation.parent.mkdir()
    explanation.write_text("A selector matches labels.")
    assert main(["work", "hand-in", "homework", *options]) == 0
    with ZipFile("homework_ada.handin.zip") as archive:
        assert (question.answer_file in archive.namelist()) == (not options)


@pytest.mark.parametrize(
    ("earlier", "missing"),
    [
        ("tasks: [concepts]", ["Jobs, CronJobs and their TTL", "Cascading deletion"]),
        ("tasks: [concepts], chapters: [garbage-collection]", ["Cascading deletion"]),
        ("tasks: [garbage-collection/*]", []),
    ],
)
def test_assigning_an_exercise_warns_of_a_lesson_that_is_not_in_the_reading_so_far(capsys, earlier, missing) -> None:
    Path("course.yaml").write_text(
        f"title: Test\nroster: false\nassignments:\n  first: {{{earlier}}}\n"
        "  second: {exercises: [garbage-collection/keep-failed-jobs, garbage-collection/rename-a-deployment]}\n"
        "  third: {chapters: [garbage-collection], tasks: [taints]}\n"
    )
    assert main(["course", "assign", "second"]) == 0
    assert re.findall(r'lesson "(.*?)"', capsys.readouterr().out) == missing

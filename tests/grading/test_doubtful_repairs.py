"""An exam's doubtful repairs, from Hand in through one decision to the grade files."""

import re
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from k8scourse.content.loader import load_task
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.review.assignment import Place
from k8scourse.tasks.variants import substitute_variables
from tests.support.exams import EXAMPLE
from tests.support.grading.downloads import SECRET, open_attempt, opened
from tests.support.grading.reviewing import reviewing

pytestmark = pytest.mark.slow

EXAM = "exams/final"
OTHER_TAG = "kubectl set image deployment/$(catalog) nginx=nginx:1.28"
ANY_POOL = "kubectl patch deploy reminders -p 'spec: {template: {spec: {tolerations: [operator: Exists]}}}'"


@pytest.fixture
def exam(course):
    shutil.copytree(EXAMPLE, f"exercises/{EXAM}", copy_function=shutil.copyfile)
    course.assignment = {"exercises": [EXAM], "due": "2020-03-01 12:00", "late": {"per_day": 25}}
    course.hand_out()
    return course


def submit(learner, command="true", day=1, *, redoes_one_goal=False, discarded=""):
    """Hand in the answer key, followed by a command. With *discarded*, do so with that one first, and start over."""
    task = load_task(Path("exercises", EXAM))
    variant = variant_for(task, learner, SECRET)
    work = Path("work", learner).resolve()
    opened(learner, work)
    attempt = open_attempt(work, EXAM)
    fixes = [fault.fix for fault in task.faults(variant)]
    if discarded:
        for script in (*fixes, substitute_variables(discarded, variant.values)):
            attempt.run(script)
        attempt.start_over()
    for script in (*fixes, substitute_variables(command, variant.values)):
        attempt.run(script)
    if redoes_one_goal:
        attempt.start_over()
        attempt.run(fixes[0])
    upload(learner, day)


def upload(learner, day):
    receipt = hand_in(Path("work", learner).resolve(), "homework")
    folder = Path("submissions/homework", learner)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    (folder / receipt.file_name).write_bytes(receipt.archive)
    (folder / "timestamp.txt").write_text(f"2020-03-0{day} 10:00")


def lines_about(learner):
    lines = Path("grades/homework/attention.txt").read_text().splitlines()
    return [line for line in lines if re.search(rf"\b{learner}\b", line)]


def decide(course, learner, choice):
    with reviewing(course) as client:
        url = client.site.answer_url(Place(learner, EXAM), in_queue=True)
        page = client.request(url).text
        assert re.search(r"\+.*nginx:1.28", page).start() < page.rindex("kubectl set image")  # The log comes last.
        assert client.request(url, {"repair": choice, "case": "another"}).status == 400
        case = re.search(r'name="case" value="([\w-]+)"', page)[1]
        return client.request(url, {"repair": choice, "case": case}).location


def test_one_decision_covers_equal_repairs_even_if_they_are_late_or_still_to_come(exam):
    submit("ada", OTHER_TAG)
    submit("bob", OTHER_TAG, day=2)
    submit("cyd", ANY_POOL)
    grades = exam.grade()
    assert (grades["ada"], grades["bob"]) == ("", "")
    assert 0 < float(grades["cyd"]) < 16
    [line] = lines_about("ada")
    assert (lines_about("bob"), lines_about("cyd")) == ([line], [])

    assert "learner=" not in decide(exam, "ada", "accept")
    submit("eve", OTHER_TAG)
    assert exam.grade() == {**grades, "ada": "16", "bob": "12", "eve": "16"}
    assert lines_about("ada") == lines_about("bob") == []

    decide(exam, "bob", "refuse")
    assert exam.grade() == {**grades, "ada": "15", "bob": "11", "eve": "15"}


def test_a_grade_of_an_earlier_release_that_would_fall_is_pending_until_its_points_are_set(exam):
    submit("ada", ANY_POOL)
    submit("bob")
    submit("cyd", OTHER_TAG)
    grades = exam.grade()
    with closing(sqlite3.connect("grades/gradebook.db")) as database:
        database.executescript("""
            DROP TABLE earlier_scores; DROP TABLE answer_keys; UPDATE alembic_version SET version_num = '0005';
            ALTER TABLE tries DROP COLUMN result; UPDATE tries SET earned = 16, status = 'graded'
        """)
    for _ in range(2):
        assert exam.grade() == {**grades, "ada": ""}
        [line] = lines_about("ada")
        assert {"16", grades["ada"]} <= set(re.findall(r"\d+", line))
    exam.run("gradebook", "points", "ada", EXAM, "14", "--reason", "decided")
    decide(exam, "cyd", "refuse")
    assert exam.grade() == {**grades, "ada": "14", "cyd": "15"}


def test_a_sentence_that_no_longer_states_a_value_raises_no_grade_without_the_instructor(exam):
    submit("ada")
    assert exam.grade()["ada"] == "16"
    source = Path("exercises", EXAM, "exercise.yaml")
    source.write_text(source.read_text().replace("has $(replicas) replicas", "runs $(replicas) Pods"))
    assert exam.grade()["ada"] == "16"
    source.write_text(source.read_text().replace("$(replicas) Pods", "enough Pods"))
    assert exam.grade()["ada"] == ""
    assert any("stated values have changed" in line for line in lines_about("ada"))
    exam.assignment["regrade"] = [EXAM]
    assert exam.grade()["ada"] == "16"


def test_an_exam_that_earned_more_before_start_over_is_pending(exam):
    submit("ada", redoes_one_goal=True)
    assert exam.grade()["ada"] == ""
    [line] = lines_about("ada")
    assert "would earn 16" in line


def test_a_copy_of_a_classmates_exam_comes_without_the_advice_to_accept_its_variant(exam):
    submit("ada")
    shutil.copytree("submissions/homework/ada", "submissions/homework/bob")
    assert exam.grade()["bob"] == ""
    assert lines_about("bob")
    assert not any("accept_variant" in line for line in lines_about("bob"))


def test_a_decision_reaches_an_attempt_whose_upload_was_replaced(exam):
    def replace_too_late(learner):
        attempt = open_attempt(Path("work", learner).resolve(), EXAM)
        attempt.undo()
        attempt.run("echo kubectl set image")
        upload(learner, day=9)

    def grades():
        return [grade for learner, grade in exam.grade().items() if learner in ("ada", "bob", "cyd")]

    for learner in ("ada", "bob", "cyd"):
        submit(learner, OTHER_TAG)
    exam.grade()
    replace_too_late("ada")
    assert grades() == ["", "", ""]
    assert "learner=" not in decide(exam, "ada", "accept")
    assert grades() == ["16", "16", "16"]
    replace_too_late("cyd")
    decide(exam, "bob", "refuse")
    assert grades() == ["15", "15", "15"]
    Path("repairs.yaml").unlink()
    assert grades() == ["", "", ""]


def test_a_refused_repair_is_pending_if_the_work_before_start_over_then_earns_more(exam):
    submit("ada", OTHER_TAG, discarded="true")
    submit("bob", OTHER_TAG, discarded=OTHER_TAG)
    exam.grade()
    decide(exam, "ada", "refuse")
    grades = exam.grade()
    assert (grades["ada"], grades["bob"]) == ("", "15")
    [line] = lines_about("ada")
    assert {"15", "16"} <= set(re.findall(r"\d+", line))
    decide(exam, "ada", "accept")
    assert exam.grade()["ada"] == "16"

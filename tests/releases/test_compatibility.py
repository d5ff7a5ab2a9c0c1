"""The promise in docs/index.md holds for the term that each release has recorded with `term.py`."""

import csv
import json
import shutil
from pathlib import Path

import pytest

from k8scourse.cli import grade as grade_command
from k8scourse.content.folders import content_dir
from k8scourse.content.loader import find_task
from k8scourse.course.assignments.received import find_assignment
from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.course.transfer.restore import restore_work
from k8scourse.course.working_folder.progress import Progress
from k8scourse.grading.classroom.assigned import asks_the_same
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.handouts import hand_out
from k8scourse.tasks.earlier_versions import at_version, earlier_versions
from tests.support.grading.in_process import HereWorkers
from tests.support.term import ASSIGNMENTS, LATER_LEARNERS, RECORDED_LEARNERS, do_assignment, open_item, run

HERE = Path(__file__).parent
RELEASES = sorted(path.stem.removeprefix("term-") for path in HERE.glob("term-*.zip"))
PENDING = ""

CHANGES = {
    "0.4.0": {
        ("ben", "project/front-page"): (PENDING, "recorded"),
        ("cyd", "on-call/chapters-1-3-incident-1-2"): ("9", "why-1"),
        ("cyd", "on-call/chapters-1-3-incident-2-2"): ("9", "why-1"),
        ("ben", "exams/final"): ("16", "penalty"),
        ("cyd", "exams/final"): (PENDING, "Start over"),
    },
}
"""The only grades that may change, with the new value and what its explanation must name."""

SEEN_TO_FAIL = {("eve", "project/front-page"): "0"}
"""Work that a change of the simulator has made wrong, by a learner who has updated and whose Check says so."""

each_assignment = pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.slow if name == "lab" else pytest.mark.long) for name in ASSIGNMENTS]
)
from_0_4_0 = pytest.mark.parametrize("release", ["0.4.0"], indirect=True)


@pytest.fixture(params=RELEASES)
def release(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """Unpack the term of a release, and go into its course folder."""
    shutil.unpack_archive(HERE / f"term-{request.param}.zip", tmp_path)
    monkeypatch.chdir(tmp_path / "course")
    monkeypatch.setattr(grade_command, "WorkerPool", HereWorkers)
    return request.param


def rows(name: str, file: str) -> list[dict[str, str]]:
    with Path("grades", name, file).open(encoding="utf-8-sig") as table:
        return list(csv.DictReader(table))


def final_grades(name: str) -> dict[tuple[str, str], str]:
    return {(row["learner"], task): row[task] for row in rows(name, "final-grades.csv") for task in row if "/" in task}


def grade(name: str) -> dict[tuple[str, str], str]:
    run("course", "grade", name, "--jobs", "1")
    return final_grades(name)


def expected_grades(release: str, name: str) -> dict[tuple[str, str], str]:
    """Return the grades that the release gave, with the known changes."""
    changed = {place: earned for place, (earned, _) in CHANGES.get(release, {}).items()}
    return {place: changed.get(place, earned) for place, earned in final_grades(name).items()}


def test_every_notebook_keeps_its_path(release: str) -> None:
    paths = json.loads(Path("../names.json").read_text())["notebooks"]
    assert [path for path in paths if not (content_dir("notebooks") / path).is_file()] == []


@pytest.mark.slow
def test_every_task_keeps_its_id_and_can_be_checked_as_it_was_handed_out(release: str) -> None:
    for name, version in json.loads(Path("../names.json").read_text())["tasks"].items():
        task = find_task(name)
        restored = at_version(task, version) if version in earlier_versions(task) else task
        assert (restored.version, restored.points) == (version, task.points), (
            f"{name} needs an entry in earlier_versions.yaml"
        )


@pytest.mark.slow
def test_incidents_and_the_instructors_own_tasks_ask_each_learner_what_they_did(release: str) -> None:
    course = load_course(Path())
    tasks = [task for assignment in course.assignments.values() for task in assignment.exercises]
    for task in tasks:
        assert task.assigned
        if task.policy.is_from_pool or task.id in course.own_exercises:
            for seed, record in task.assigned.items():
                assert asks_the_same(task, task.variant(seed), record.version), task.id


@pytest.mark.long
def test_the_instructors_own_tasks_pass_validation(release: str) -> None:
    run("course", "check")


@each_assignment
def test_hand_ins_from_both_releases_keep_their_grades_and_each_change_is_explained(release: str, name: str) -> None:
    expected = expected_grades(release, name)
    tasks = {task for _, task in expected}
    for (learner, kind), twin in zip(LATER_LEARNERS.items(), RECORDED_LEARNERS, strict=True):
        do_assignment(name, learner, kind, Path("..", learner).resolve())
        expected |= {(learner, task): SEEN_TO_FAIL.get((learner, task), expected[twin, task]) for task in tasks}
    if name == "homework":  # Only Cyd's points were set by hand.
        expected["fay", "deployments/scale-out"] = expected["ada", "deployments/scale-out"]
    assert grade(name) == expected

    reasons = {(row["learner"], row["exercise"]): row["why"] for row in rows(name, "changed-grades.csv")}
    changes = {place: cause for place, (_, cause) in CHANGES.get(release, {}).items() if place in expected}
    assert {place for place in reasons if place[0] in RECORDED_LEARNERS} == changes.keys()
    for place, cause in changes.items():
        assert cause in reasons[place]


@each_assignment
def test_saved_work_stays_solved_and_earns_the_same_when_it_is_continued(release: str, name: str) -> None:
    expected = expected_grades(release, name)
    for learner, kind in RECORDED_LEARNERS.items():
        work = Path("..", learner).resolve()
        restore_work(Path(f"../work/{learner}.zip").read_bytes(), work)
        before = Progress(work).read()
        for item in find_assignment(work, name).items:
            attempt = open_item(item, work)
            if kind == "right":
                assert attempt.session.last_result.ok, "the Pods have other names"
            attempt.run("kubectl get nodes")
            attempt.check()
            after = Progress(work).read()[attempt.key]
            assert (after["solved"], after["best"]) == (before[attempt.key]["solved"], before[attempt.key]["best"])
        submission = hand_in(work, name)
        Path("submissions", name, learner, submission.file_name).write_bytes(submission.archive)
    # Without the gradebook, only the new hand-ins count.
    shutil.rmtree("grades")
    Path("overrides.yaml").unlink()
    if name == "homework":
        expected["cyd", "deployments/scale-out"] = expected["ada", "deployments/scale-out"]
    assert grade(name) == expected


@pytest.mark.slow
@from_0_4_0
def test_the_earlier_checks_count_after_assigning_again_but_not_after_a_regrade(release: str) -> None:
    course = load_course(Path(), "lab")
    hand_out(course, course.assignments["lab"])
    do_assignment("lab", "eve", "unusual", Path("../eve").resolve())
    assert grade("lab")["eve", "taints/finish-a-drain"] == "3"
    settings = Path("course.yaml")
    settings.write_text(settings.read_text().replace("  lab:\n", "  lab:\n    regrade: [taints/finish-a-drain]\n"))
    assert grade("lab")["eve", "taints/finish-a-drain"] == "2"


@from_0_4_0
@pytest.mark.parametrize(
    ("name", "task", "old_log", "new_log"),
    [
        pytest.param("lab", "taints/finish-a-drain", PENDING, "2", marks=pytest.mark.slow),
        pytest.param("homework", "garbage-collection/rename-a-deployment", PENDING, "7", marks=pytest.mark.long),
    ],
)
def test_in_a_new_assignment_a_shortcut_is_pending_if_the_hand_in_names_the_earlier_version(
    release: str, name: str, task: str, old_log: str, new_log: str
) -> None:
    Path("records", f"{task}.json").unlink()
    course = load_course(Path(), name)
    hand_out(course, course.assignments[name])
    do_assignment(name, "eve", "unusual", Path("../eve").resolve())
    grades = grade(name)
    assert (grades["ben", task], grades["eve", task]) == (old_log, new_log)

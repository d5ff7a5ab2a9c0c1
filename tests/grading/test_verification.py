"""`course assign` simulates each distinct variant once, and remembers what has passed."""

import os
import shutil
import subprocess
from pathlib import Path
from zipfile import ZipFile

import pytest

from k8scourse.cli.main import main
from k8scourse.grading import verification
from k8scourse.grading.classroom.course import load_course
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.handouts import hand_out
from k8scourse.tasks import model

pytestmark = pytest.mark.slow

EXERCISE = Path("exercises/deployments/scale-out/exercise.yaml")
COURSE = """\
title: A course
assignments:
  test: {incidents: {count: 1, chapters: 1-1}}
  homework: {exercises: [deployments/scale-out]}
"""


@pytest.fixture(autouse=True)
def course(tmp_path, monkeypatch) -> None:
    assert main(["course", "init", str(tmp_path / "course")]) == 0
    monkeypatch.chdir(tmp_path / "course")
    monkeypatch.setattr(os, "process_cpu_count", lambda: 1)
    Path("secret.txt").write_text("a fixed secret for the tests")
    Path("course.yaml").write_text(COURSE)
    enroll(40)


@pytest.fixture
def verified(monkeypatch) -> list[str]:
    """The faults that have been verified. None has an error."""
    faults = []
    monkeypatch.setattr(verification, "fault_errors", lambda _, variant: faults.append(variant.values["faults"]) or [])
    return faults


def enroll(count: int) -> None:
    Path("roster.csv").write_text("learner\n" + "".join(f"s{number}\n" for number in range(count)))


def assign(name: str) -> int:
    return main(["course", "assign", name])


def entries(name: str) -> dict[str, bytes]:
    with ZipFile(f"handouts/{name}/{name}.assignment") as archive:
        return {member: archive.read(member) for member in archive.namelist() if member.startswith("entries/")}


def test_each_fault_is_verified_once_until_the_build_changes(verified, monkeypatch) -> None:
    assert assign("test") == 0
    enroll(41)
    assert assign("test") == 0
    incident = load_course(Path()).assignments["test"].exercises[0]
    faults = {entry.values["faults"] for entry in incident.assigned.values()}
    assert sorted(verified) == sorted(faults)

    monkeypatch.setattr(model, "build_id", lambda: "another build")
    assert assign("test") == 0
    assert sorted(verified) == sorted([*faults, *faults])


def test_a_failure_is_reported_every_time(monkeypatch, capsys) -> None:
    monkeypatch.setattr(verification, "fault_errors", lambda *_: ["it is not broken"])
    for _ in range(2):
        assert assign("test") == 1
        assert capsys.readouterr().out.count("learner s0: it is not broken") == 1
    assert not Path("handouts").exists()


def test_an_exercise_is_simulated_again_only_after_an_edit(monkeypatch) -> None:
    enroll(2)
    assert assign("homework") == 0
    with monkeypatch.context() as patch:
        patch.delattr(verification, "blocking_errors")
        patch.delattr(verification, "tolerated_keys")
        assert assign("homework") == 0
    EXERCISE.write_text(EXERCISE.read_text().replace("solution: kubectl scale", "solution: echo kubectl scale"))
    assert assign("homework") == 2


def test_workers_give_the_handout_that_one_process_gives(monkeypatch) -> None:
    Path("course.yaml").write_text(COURSE.replace("deployments/scale-out", "network-policies/default-deny-egress"))
    enroll(6)
    monkeypatch.setattr(os, "process_cpu_count", lambda: 2)
    monkeypatch.setattr(verification, "_JOBS_PER_WORKER", 1)
    run_here = []
    run = verification.tolerated_keys
    monkeypatch.setattr(verification, "tolerated_keys", lambda task, one: run_here.append(one) or run(task, one))
    assert assign("homework") == 0
    loaded = load_course(Path(), "homework")
    (task,) = loaded.assignments["homework"].exercises
    first = variant_for(task, loaded.learners[0].id, loaded.secret)
    assert first.values not in [variant.values for variant in run_here]
    from_workers = entries("homework")
    hand_out(loaded, loaded.assignments["homework"])
    assert entries("homework") == from_workers


@pytest.mark.skipif(not shutil.which("git"), reason="needs Git")
@pytest.mark.usefixtures("verified")
def test_git_ignores_the_results_whatever_the_course_ignores() -> None:
    Path(".gitignore").unlink()
    assert assign("test") == 0
    subprocess.run(["git", "init", "--quiet"], check=True)
    status = subprocess.run(["git", "status", "--short"], check=True, capture_output=True, text=True).stdout
    assert Path(".k8scourse-cache/verified.db").is_file()
    assert ".k8scourse-cache" not in status

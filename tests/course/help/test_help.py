"""Each kind of help is recorded in the same way, and costs nothing."""

from pathlib import Path

import pytest

from k8scourse.course import Attempt

pytestmark = pytest.mark.slow

PRACTICE = "concepts/first-pod"
DIAGNOSIS = "concepts/ready-but-refused"


@pytest.mark.parametrize(
    ("name", "script", "is_help"),
    [
        (PRACTICE, "course check", False),
        (PRACTICE, "course hint", True),
        (PRACTICE, "course fix", False),
        (PRACTICE, "course explain namespace/default", False),
        (DIAGNOSIS, "course explain service/web", True),
        (DIAGNOSIS, "course solution", False),
    ],
)
def test_only_help_that_was_given_is_recorded(tmp_path: Path, name: str, script: str, is_help: bool) -> None:
    attempt = Attempt.open(name, tmp_path)
    attempt.run(script)
    attempt.start_over()
    attempt.apply_solution()
    assert attempt.check().complete
    assert attempt.progress.read()[name]["helped"] == is_help
    assert bool(attempt.retake) == is_help


def test_help_after_the_first_success_is_not_recorded(tmp_path: Path) -> None:
    attempt = Attempt.open(PRACTICE, tmp_path)
    attempt.apply_solution()
    attempt.check()
    attempt.start_over()
    assert attempt.next_hint() and attempt.reveal_solution()
    assert not attempt.had_help


def test_a_retake_has_other_values_and_its_own_record(tmp_path: Path) -> None:
    first = Attempt.open(DIAGNOSIS, tmp_path)
    first.next_hint()
    first.apply_solution()
    first.check()
    second = Attempt.open(DIAGNOSIS, tmp_path, seed=first.retake.split()[1])
    assert second.variant.values != first.variant.values
    second.apply_solution()
    assert second.check().complete
    assert not second.had_help
    assert first.retake != second.key


@pytest.mark.fast
def test_the_edit_comes_only_on_request_and_is_help(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/room-for-the-sale", tmp_path)
    attempt.apply_solution()
    attempt.run("sed -i s/400m/400/ web.yaml; kubectl replace --force -f web.yaml")
    assert "+ cpu: 400m" not in attempt.run("course check").stdout
    assert not attempt.had_help
    assert "+ cpu: 400m" in attempt.run("course fix").stdout
    assert attempt.had_help


def test_a_slip_gets_its_edit_at_once_which_is_no_help(tmp_path: Path) -> None:
    attempt = Attempt.open(PRACTICE, tmp_path)
    attempt.run(f"kubectl run {attempt.variant.values['name']} --image=ngnix:1.27")
    assert "--image=nginx:1.27" in attempt.run("course check").stdout
    attempt.run("course fix")
    assert not attempt.had_help


@pytest.mark.parametrize(
    ("name", "mistake", "sought"),
    [
        (DIAGNOSIS, """kubectl patch svc web -p '{"spec": {"ports": [{"port": 80, "targetPort": 81}]}}'""", "9000"),
        ("annotations/find-the-release", "kubectl rollout undo deployment/web", "--to-revision"),
        ("rbac/read-the-logs", "sed -i 's/pods]/pods, logs]/' support.yaml; kubectl apply -f support.yaml", "pods/log"),
    ],
)
def test_what_is_to_be_found_comes_only_after_the_hints(tmp_path: Path, name: str, mistake: str, sought: str) -> None:
    attempt = Attempt.open(name, tmp_path)
    attempt.run(mistake)
    assert sought not in attempt.run("course check --details; course fix").stdout
    while attempt.next_hint():
        pass
    assert sought in attempt.run("course fix").stdout

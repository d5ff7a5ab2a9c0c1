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

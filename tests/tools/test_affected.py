"""`make check` runs the tests that a change can break, and not all of them."""

from pathlib import Path

import pytest

from tools.checks.affected import affected_tests, can_change_grades


@pytest.mark.parametrize(
    ("changed", "tests"),
    [
        ("k8scourse/kube/controllers/taint_eviction.py", "kube/controllers conformance"),
        ("k8scourse/checking/rules/table.py", "checking/rules content"),
        ("k8scourse/grading/classroom/template/course.yaml", "grading/classroom"),
        ("k8scourse/api.py", "test_public_api.py test_docstrings.py"),
        ("k8scourse/messages/lesson.py", "tools/test_message_types.py widgets"),
        ("tests/host/test_locks.py", "host"),
        ("tests/test_public_api.py", "test_public_api.py"),
        ("tests/support/grading/classes.py", "grading"),
        ("tools/checks/run.py", "tools"),
        ("exercises/etcd/quorum/exercise.yaml", "content"),
        ("README.md", ""),
    ],
)
def test_a_change_is_tested_by_its_mirror_and_by_what_it_can_break(changed: str, tests: str) -> None:
    assert set(affected_tests([Path(changed)])) == {f"tests/{name}" for name in ("repo", *tests.split())}


def test_a_change_to_what_all_tests_share_runs_them_all() -> None:
    assert "tests" in affected_tests([Path("tests/conftest.py")])


def test_the_solutions_are_graded_after_a_change_to_a_rule_but_not_to_its_explanation() -> None:
    assert can_change_grades([Path("k8scourse/checking/rules/table.py")])
    assert not can_change_grades([Path("k8scourse/checking/diagnosis/advice.py")])

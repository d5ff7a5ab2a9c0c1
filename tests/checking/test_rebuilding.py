"""A milestone's cluster can always be brought to the state of its files."""

from pathlib import Path

import pytest

from k8scourse.course import Attempt
from k8scourse.course.help.goals import problems_of
from tests.support.checking.following import advice_for, follow, with_mistakes

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("error::RuntimeWarning")]

WRONG_CLASS = {"ClassName: shared": "ClassName: fast-storage"}


def offers(attempt: Attempt) -> list[str]:
    result = attempt.check()
    assert result.complete
    return [problem.text for problem in problems_of(attempt.task, attempt.session, result)]


def assert_is_healthy(attempt: Attempt) -> None:
    assert not offers(attempt)
    assert "Pending" not in attempt.run("kubectl get pods,pvc").stdout
    assert "alps" in attempt.run("curl -sS http://shop.example").stdout


def test_a_fix_of_an_immutable_field_reaches_the_cluster(tmp_path: Path) -> None:
    attempt = with_mistakes("project/volumes", tmp_path, WRONG_CLASS)
    follow(attempt, advice_for(attempt))
    assert_is_healthy(attempt)


@pytest.mark.parametrize("command", ["kubectl apply -f shop/", "kubectl replace --force -f shop/storage.yaml"])
def test_a_cluster_that_is_behind_correct_files_can_be_rebuilt(tmp_path: Path, command: str) -> None:
    attempt = with_mistakes("project/volumes", tmp_path, WRONG_CLASS)
    edit = advice_for(attempt).remedy[0]
    attempt.write(edit.file, edit.text)
    attempt.run(command)
    [commands] = offers(attempt)
    attempt.run(commands)
    assert_is_healthy(attempt)


def test_a_cluster_that_stays_broken_after_apply_can_be_rebuilt(tmp_path: Path) -> None:
    attempt = with_mistakes("project/volumes", tmp_path, {})
    attempt.run("kubectl delete pvc orders --wait=false; kubectl delete pods -l app=redis")
    [commands] = offers(attempt)
    attempt.run(commands)
    assert_is_healthy(attempt)

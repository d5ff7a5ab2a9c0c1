"""Validation finds what an author has overlooked, and prints the lines that settle it."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from k8scourse.authoring.validation import ValidationReport, blocking_errors, validate_task
from k8scourse.cli import task as task_command
from k8scourse.cli.main import main
from k8scourse.content.loader import load_solution, load_task
from k8scourse.grading.classroom.assigned import with_record, write_record
from k8scourse.grading.classroom.roster import Learner
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from tests.support.python_goals import TASK, python_task

pytestmark = pytest.mark.slow

SCALED = "    assert cluster.get('deployment', 'web')['spec']['replicas'] == 3\n"
SECRET = "kubectl create secret generic db --from-literal=password=$(word)"
HAS_SECRET = "def check(cluster):\n    assert cluster.kubectl('get secret db').ok"


def report_of(folder: Path, checks: str, *, mutated: int = 1, **content: Any) -> ValidationReport:
    task = python_task(folder, checks, **content)
    return validate_task(task, load_solution(task), variants=1, mutated=mutated, is_own=True)


@pytest.mark.parametrize("opening", ["kubectl apply -f - <<EOF", 'cat <<-"YAML" | kubectl apply -f -'])
def test_a_field_in_a_here_document_is_changed_like_one_in_a_manifest(tmp_path: Path, opening: str) -> None:
    service = "{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, ports: [{port: 1}]}}"
    solution = f"{opening}\n{service}\n{'EOF' if 'EOF' in opening else 'YAML'}\n"
    report = report_of(tmp_path, HAS_SECRET.replace("secret", "service"), solution=solution)
    assert "Service: drop spec.clusterIP" in report.survivors


def test_a_command_that_fails_on_the_solution_is_an_error_unless_the_check_reads_its_result(tmp_path: Path) -> None:
    command = "cluster.kubectl('delete pods --label app=web')"
    [error] = report_of(tmp_path, f"def check(cluster):\n    {command}\n{SCALED}", mutated=0).errors
    assert "checks.py:2" in error and "unknown flag: --label" in error
    report = report_of(tmp_path, f"def check(cluster):\n    assert not {command}.ok\n{SCALED}", mutated=0)
    assert report.passed and "unknown flag: --label" in report.notes[0]


def test_a_value_is_free_unless_the_task_states_it_and_the_printed_entry_then_accepts_it(tmp_path: Path) -> None:
    content = {"solution": SECRET, "variables": {"word": ["tulip", "aster"]}}
    free = report_of(tmp_path, HAS_SECRET, **content)
    assert free.passed and not any("becomes" in survivor for survivor in free.survivors)
    content["task"] = "Store the password `$(word)`."
    [error] = report_of(tmp_path, HAS_SECRET, **content).errors
    assert report_of(tmp_path, HAS_SECRET, **content, **yaml.safe_load(error.partition("add:\n")[2])).passed


def test_a_task_is_validated_again_only_after_a_change(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys) -> None:
    (tmp_path / "course.yaml").write_text("title: Test")
    python_task(tmp_path, f"def check(cluster):\n{SCALED}")
    command = ["task", "check", "--quick", str(tmp_path / "exercises" / TASK)]
    assert main(command) == 0
    first = capsys.readouterr().out
    with monkeypatch.context() as patch:
        patch.delattr(task_command, "validate_task")
        assert main(command) == 0 and capsys.readouterr().out == first
    python_task(tmp_path, f"def check(cluster):\n{SCALED}".replace("== 3", "== 4"))
    assert main(command) == 1


def test_a_check_that_leaks_stays_in_its_running_assignment_but_gets_into_no_other(tmp_path: Path) -> None:
    checks = f"def check(cluster, variant):\n    app = variant['app']\n    assert app['name']\n{SCALED}"
    with pytest.raises(InvalidScenarioFileError):
        python_task(tmp_path, checks, variables={"app": [{"name": "web", "fix": "Scale it."}]})
    folder = tmp_path / "exercises" / TASK
    (tmp_path / "course.yaml").write_text("title: Test")
    write_record(load_task(folder), tmp_path, [Learner("ada")], "0" * 32)
    task = load_task(folder, strict=True)
    assert blocking_errors(with_record(task, tmp_path), load_solution(task)) == []
    [error] = blocking_errors(task, load_solution(task))
    assert error.startswith("checks.py:2: learners would get every field")

"""A keyword's record is all that the schema, the reference and Check know about it."""

from pathlib import Path

import pytest
import yaml

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import load_task
from k8scourse.content.task_schema import key_violations
from k8scourse.scenario import grammar
from k8scourse.scenario.keywords import KEYWORDS
from tests.support import conformance_keywords  # noqa: F401 (Importing it declares them.)
from tools.generate.keywords import PAGE, STUB, page, stub


def task_with(**goal: object) -> dict[str, object]:
    goals = [{"goal": "It works.", "expect": [{"gallery": 1}], **goal}]
    return {"title": "Repair", "type": "diagnosis", "task": "Repair `api`.", "goals": goals}


def test_the_reference_is_up_to_date() -> None:
    assert PAGE.read_text("utf-8") == page(), "run python -m tools.generate.keywords"
    assert STUB.read_text("utf-8") == stub(), "run python -m tools.generate.keywords"


@pytest.mark.parametrize("word", [word for word, record in KEYWORDS.items() if record.example])
def test_the_example_of_a_keyword_is_valid_and_an_unknown_key_is_not(word: str) -> None:
    key = "do" if KEYWORDS[word].is_action else "expect"
    assert not key_violations(task_with(**{key: [{word: yaml.safe_load(KEYWORDS[word].example)}]}))
    assert key_violations(task_with(**{key: [{word: {"unknown": 1}}]}))


@pytest.mark.parametrize("argument", [None, 3, "equals"])
def test_a_field_that_is_no_mapping_gets_one_error(argument: object) -> None:
    [violation] = key_violations(task_with(expect=[{"field": argument}]))
    assert violation.text.endswith("expected a map")


def test_a_task_has_no_keyword_of_conformance_tests_and_a_scenario_none_of_tasks() -> None:
    assert "etcd.defrag" in grammar.schema()["$defs"]["action"]["properties"]
    [violation] = key_violations(task_with(do=[{"etcd.defrag": {}}]))
    assert violation.path == ("goals", 0, "do", 0, "etcd.defrag")
    [violation] = grammar.violations([{"id": "x", "area": "gc", "source": "docs", "expect": [{"gallery": 1}]}])
    assert violation.path == (0, "expect", 0, "gallery")


@pytest.mark.slow
@pytest.mark.parametrize("declared", ["diagnosis", "discovery"])
@pytest.mark.parametrize(
    "expectation",
    [
        "effects: {kind: CronJob, name: api, has: {setting: {spec.schedule: '@hourly'}}}",
        "field: {kind: CronJob, name: api, path: spec.schedule, equals: '@hourly'}",
        "schedule: {kind: CronJob, name: api, at_least_every: 1h}",
    ],
)
def test_a_diagnosis_keeps_a_planted_setting_back(expectation: str, declared: str, tmp_path: Path) -> None:
    setup = [{"kubectl": "create cronjob api --image=busybox --schedule='17 4 * * *'"}]
    content = {**task_with(expect=[yaml.safe_load(expectation)]), "type": declared, "setup": setup}
    path = tmp_path / "labs/tasks/find.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(yaml.safe_dump(content))
    task = load_task(path, strict=True)
    result = check_answer(task, task.variant("1"), {"": "kubectl get pods"}, diagnoses=True)
    assert task.type == "diagnosis" and not result.complete
    assert "17 4" not in str(result)

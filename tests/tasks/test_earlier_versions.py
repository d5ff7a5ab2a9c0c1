"""An entry of `earlier_versions` must restore exactly the version that it names."""

from pathlib import Path

import pytest

from k8scourse.content.loader import find_task, load_task
from k8scourse.grading.classroom.scaffold import copy_exercise
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.earlier_versions import at_version, earlier_versions
from k8scourse.upgrades.data_files import read_data
from tests.support.grading.classes import PLACE_ID, make_exercises


@pytest.mark.parametrize("fields", ["{}", "{wait: 9m}", "{'goals[9].do': []}", "{goals: null}", "{goals: 3}"])
def test_an_entry_that_leads_to_another_task_is_an_error_at_its_line(tmp_path: Path, fields: str) -> None:
    source = make_exercises(tmp_path) / PLACE_ID / "exercise.yaml"
    version = load_task(source).version
    edited = f"{source.read_text()}\nterminal: true\n"
    source.write_text(f"earlier_versions:\n  '{version}': {{terminal: null}}\n{edited}")
    assert load_task(source, strict=True).version != version

    source.write_text(f"earlier_versions:\n  '{version}': {fields}\n{edited}")
    with pytest.raises(InvalidScenarioFileError) as raised:
        load_task(source, strict=True)
    assert [error.line for error in raised.value.errors] == [2]


def test_a_copy_of_a_built_in_task_has_none_of_its_earlier_versions(tmp_path: Path) -> None:
    original = find_task("taints/finish-a-drain")
    copy_exercise(original, tmp_path / "own/drain")
    copy = load_task(tmp_path / "own/drain", strict=True)
    assert earlier_versions(original) and not earlier_versions(copy)


@pytest.mark.slow
def test_each_earlier_version_of_a_built_in_task_is_restored_with_its_points() -> None:
    for name, versions in read_data("earlier_versions.yaml").items():
        task = find_task(name)
        assert earlier_versions(task) == list(versions), name
        assert {at_version(task, version).points for version in versions} == {task.points}


def test_an_earlier_version_cannot_have_another_maximum(tmp_path: Path) -> None:
    source = make_exercises(tmp_path) / PLACE_ID / "exercise.yaml"
    version = load_task(source).version
    edited = source.read_text().replace("points: 1", "points: 4")
    source.write_text(f"earlier_versions: {{'{version}': {{'goals[0].points': 1}}}}\n{edited}")
    with pytest.raises(InvalidScenarioFileError, match="regrade"):
        load_task(source, strict=True)

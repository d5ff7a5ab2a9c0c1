"""The exercise file format, and errors with file, line and key."""

from __future__ import annotations

from pathlib import Path

import pytest

from k8scourse.course.loader import (
    TaskNotFoundError,
    exercise_ids,
    find_task,
    load_solution,
    load_task,
)
from k8scourse.course.tasks.model import Task
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from tests.course.conftest import EXERCISE, SOLUTION, write_exercise


def faults(folder: Path, text: str) -> str:
    with pytest.raises(InvalidScenarioFileError) as caught:
        load_task(write_exercise(folder, text), strict=True)
    return str(caught.value)


def test_an_exercise_says_what_its_file_says(small: Task) -> None:
    assert (small.id, small.title, small.kind, small.points) == ("chapter/small", "The small one", "repair", 5)
    assert [part.kind for part in small.parts] == ["manifest"]
    assert small.part("") is not None and small.part("other") is None


def test_the_version_is_of_all_that_decides_about_points_and_of_nothing_else(tmp_path: Path) -> None:
    def version(name: str, old: str, new: str) -> str:
        assert old in EXERCISE
        return load_task(write_exercise(tmp_path / name, EXERCISE.replace(old, new))).version

    same = version("a", "points", "points")
    assert version("b", "Look at the taint.", "Look again.") == same
    assert version("c", "title: The small one", "title: Another") == same
    assert version("d", "late:NoExecute", "later:NoExecute") != same
    assert version("e", "[gpu, fpga]", "[gpu, tpu]") != same


def test_an_unknown_key_is_named_with_its_line_and_the_nearest_word(tmp_path: Path) -> None:
    text = faults(tmp_path, EXERCISE.replace("  success_message: It lands on n1.", "  succes_message: It lands on n1."))
    assert (
        "exercise.yaml:22: chapter/small: checks[0].succes_message: unknown key; did you mean success_message?" in text
    )


def test_expectations_are_evaluated_by_the_grammar_of_scenarios(tmp_path: Path) -> None:
    text = faults(tmp_path, EXERCISE.replace("scheduled: {pod: p, node: n1}", "scheduled: {pot: p, node: n1}"))
    assert "checks[0].expect[0].scheduled.pot: unknown key; did you mean pod?" in text


def test_the_expectation_of_exercises_alone_is_known(tmp_path: Path) -> None:
    ready = "ready_pods: {selector: app=x, at_least: 0}"
    load_task(write_exercise(tmp_path, EXERCISE.replace("absent: {kind: Pod, name: p}", ready)), strict=True)


def test_an_unknown_variable_is_a_fault_at_its_line(tmp_path: Path) -> None:
    text = faults(tmp_path, EXERCISE.replace("tainted $(key)=yes", "tainted $(kee)=yes"))
    assert "exercise.yaml:8: chapter/small: task: there is no variable $(kee); defined variables: key" in text


def test_a_key_that_stands_twice_is_a_fault(tmp_path: Path) -> None:
    assert "is a duplicate key" in faults(tmp_path, EXERCISE + "minutes: 7\n")


@pytest.mark.parametrize(
    ("old", "new", "fault"),
    [
        ("points: 5", "points: 6", "points: is 6; expected 5, the sum of the checks' points"),
        ("id: stays", "id: lands", "checks[1].id: lands is the id of another check; expected a unique id"),
        (
            "depends_on: [lands]",
            "depends_on: [land]",
            "checks[1].depends_on[0]: is not an earlier check; did you mean lands?",
        ),
        ("answer: {type: manifest, kinds: [Pod]}", "run: 1s", "scenario.do: has no answer"),
        ("  points: 3\n", "", 'checks[0]: "points" is missing'),
        ("  expect: [{scheduled: {pod: p, node: n1}}]\n", "", "checks[0]"),
    ],
)
def test_what_does_not_fit_together_is_a_fault(tmp_path: Path, old: str, new: str, fault: str) -> None:
    assert old in EXERCISE
    assert fault in faults(tmp_path, EXERCISE.replace(old, new, 1))


def test_text_that_is_not_yaml_is_one_fault(tmp_path: Path) -> None:
    assert faults(tmp_path, "title: [a\n").startswith(f"{tmp_path}/chapter/small/exercise.yaml:2: is not YAML: ")


def test_the_solution_has_its_own_grammar(tmp_path: Path) -> None:
    text = SOLUTION.replace("fails: stays", "fail: stays")
    task = load_task(write_exercise(tmp_path, EXERCISE, text))
    with pytest.raises(
        InvalidScenarioFileError, match=r"solution.yaml:\d+: chapter/small: wrong_answers\[1\].fail: unknown key"
    ):
        load_solution(task, strict=True)


def test_exercises_are_found_by_their_folder(tmp_path: Path) -> None:
    write_exercise(tmp_path)
    assert exercise_ids(tmp_path) == ["chapter/small"]
    assert find_task("chapter/small", tmp_path).title == "The small one"
    with pytest.raises(TaskNotFoundError, match='no exercise "chapter/smal"; did you mean chapter/small'):
        find_task("chapter/smal", tmp_path)


@pytest.mark.parametrize("name", ["../chapter/small", "/etc/passwd", "", "chapter"])
def test_a_name_never_leads_out_of_the_folder(tmp_path: Path, name: str) -> None:
    write_exercise(tmp_path)
    with pytest.raises(TaskNotFoundError):
        find_task(name, tmp_path)


@pytest.mark.parametrize("strict", [True, False])
def test_the_former_key_world_is_one_error_with_the_remedy(tmp_path, strict: bool) -> None:
    text = (find_task("taints/drain-with-budget").folder / "exercise.yaml").read_text("utf-8")
    (tmp_path / "exercise.yaml").write_text(text.replace("\n  cluster:", "\n  world:"), "utf-8")
    with pytest.raises(InvalidScenarioFileError) as raised:
        load_task(tmp_path, strict=strict)
    (error,) = raised.value.errors
    assert error.path == "scenario.world"
    assert "replace `world:` with `cluster:`" in str(error)

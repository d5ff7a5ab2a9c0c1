"""The exercise file format, and errors with file, line and key."""

from pathlib import Path

import pytest
import yaml

from k8scourse.content.loader import (
    TaskNotFoundError,
    exercise_ids,
    find_task,
    load_all,
    load_task,
)
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.handout import serialize_handout
from k8scourse.tasks.model import Task
from tests.support.checking.exercises import EXERCISE, POD, SOLUTION, grade, write_exercise


def faults(folder: Path, text: str) -> str:
    with pytest.raises(InvalidScenarioFileError) as caught:
        load_task(write_exercise(folder, text), strict=True)
    return str(caught.value)


@pytest.mark.slow
def test_the_tasks_need_no_libyaml_which_the_static_site_lacks() -> None:
    paths = list((Path(__file__).parents[2] / "exercises").rglob("*.yaml"))
    assert paths
    for path in paths:
        with path.open(encoding="utf-8") as file:
            list(yaml.parse(file, yaml.SafeLoader))


def test_an_exercise_says_what_its_file_says(small: Task) -> None:
    assert (small.id, small.title, small.type, small.points) == ("chapter/small", "The small one", "exercise", 5)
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
    text = faults(tmp_path, EXERCISE.replace("  feedback: It does not", "  fedback: It does not"))
    assert "exercise.yaml:23: chapter/small: goals[0].fedback: unknown key; did you mean feedback?" in text


def test_expectations_are_evaluated_by_the_grammar_of_scenarios(tmp_path: Path) -> None:
    text = faults(tmp_path, EXERCISE.replace("scheduled: {pod: p, node: n1}", "scheduled: {pot: p, node: n1}"))
    assert "goals[0].expect[0].scheduled.pot: unknown key; did you mean pod?" in text


def test_the_expectation_of_exercises_alone_is_known(tmp_path: Path) -> None:
    ready = "ready_pods: {selector: app=x, at_least: 0}"
    load_task(write_exercise(tmp_path, EXERCISE.replace("absent: {kind: Pod, name: p}", ready)), strict=True)


def test_an_unknown_variable_is_a_fault_at_its_line(tmp_path: Path) -> None:
    text = faults(tmp_path, EXERCISE.replace("tainted $(key)=yes", "tainted $(kee)=yes"))
    assert "exercise.yaml:7: chapter/small: task: there is no variable $(kee); defined variables: key" in text


def test_a_key_that_stands_twice_is_a_fault(tmp_path: Path) -> None:
    assert "is a duplicate key" in faults(tmp_path, EXERCISE + "minutes: 7\n")


@pytest.mark.parametrize(
    ("old", "new", "fault"),
    [
        ("id: stays", "id: lands", "goals[1].id: lands is the id of another goal; expected a unique id"),
        (
            "after: [lands]",
            "after: [land]",
            "goals[1].after[0]: is not an earlier goal; did you mean lands?",
        ),
        ("after: [lands]", "after: [2]", "goals[1].after[0]: is not an earlier goal"),
        ("wait: 0s", "setup: [{answer: {}}]", "setup[0].answer: is an action for goals"),
        ("wait: 0s", "wait: soon", "wait: "),
        ("type: exercise", "type: exam", "goals[0]: has no `title`"),
        ("type: exercise\n", "", "type: is missing; expected exercise or exam"),
        ("type: exercise", "type: milestone", "type: is invalid for this file"),
        ("type: exercise", "type: [exam]", "type: is invalid for this file"),
        ("parts:", "parts:\n- type: shell", "parts[0]: has a missing or duplicate name"),
        ("wait: 0s", "rules: {penalty: 50}", "rules.penalty: "),
        ("wait: 0s", "rules: {allow: [{rule: probe}]}", "rules.allow[0].rule: "),
        ("  goal: It stays.\n", "", "goals[1]: has no `goal`"),
        ("  expect: [{scheduled: {pod: p, node: n1}}]\n", "", "goals[0]"),
    ],
)
def test_what_does_not_fit_together_is_a_fault(tmp_path: Path, old: str, new: str, fault: str) -> None:
    assert old in EXERCISE
    assert fault in faults(tmp_path, EXERCISE.replace(old, new, 1))


def test_text_that_is_not_yaml_is_one_fault(tmp_path: Path) -> None:
    assert faults(tmp_path, "title: [a\n").startswith(f"{tmp_path}/chapter/small/exercise.yaml:2: is not YAML: ")


def test_a_pasted_space_is_named_as_the_cause(tmp_path: Path) -> None:
    fault = faults(tmp_path, "title: a\ntask:\u00a0b\ngoals: []\n")
    assert "exercise.yaml:2:" in fault and "space" in fault


@pytest.mark.parametrize(
    ("solution", "error"),
    [
        (SOLUTION.replace("fails: stays", "fail: stays"), "wrong_answers[1].fail: unknown key"),
        (SOLUTION.replace("fails: stays", "fails: [3]"), "wrong_answers[1].fails: names no goal"),
        ("solution: a\nalternatives: [{replace: [b, c]}]", "alternatives[0].replace[0]: does not occur"),
        ("solution: {pod: a}", "solution.pod: is not a part"),
        ("", "solution: is missing"),
    ],
    ids=["key", "goal", "edit", "part", "missing"],
)
def test_an_error_in_the_answers_names_its_key(tmp_path: Path, solution: str, error: str) -> None:
    with pytest.raises(InvalidScenarioFileError) as caught:
        load_all([write_exercise(tmp_path, EXERCISE, solution)], with_solutions=True)
    assert error in str(caught.value)


def test_the_same_file_works_in_a_lesson_and_as_an_exercise(small: Task) -> None:
    path = small.folder.parent / "tasks" / "short.yaml"
    path.parent.mkdir()
    path.write_text(EXERCISE.replace("type: exercise", "type: practice") + SOLUTION)
    task = load_task(path, strict=True)
    assert (task.id, task.policy.has_notebook, task.solution) == ("chapter/short", False, small.solution)
    assert grade(task, POD).earned == grade(small, POD).earned == 5


@pytest.mark.parametrize("key", ["solution", "solutoin", "takeaway"])
def test_a_handout_omits_the_solution_even_if_the_file_was_not_validated(tmp_path: Path, key: str) -> None:
    task = load_task(write_exercise(tmp_path, EXERCISE, f"{key}: the-secret"))
    assert "the-secret" not in serialize_handout(task, task.variant("1"))


def test_exercises_are_found_by_their_folder(tmp_path: Path) -> None:
    write_exercise(tmp_path)
    assert exercise_ids(tmp_path) == ["chapter/small"]
    assert find_task("chapter/small", tmp_path).title == "The small one"
    with pytest.raises(TaskNotFoundError, match='no task "chapter/smal"; did you mean chapter/small'):
        find_task("chapter/smal", tmp_path)


@pytest.mark.parametrize("name", ["../chapter/small", "/etc/passwd", "", "chapter"])
def test_a_name_never_leads_out_of_the_folder(tmp_path: Path, name: str) -> None:
    write_exercise(tmp_path)
    with pytest.raises(TaskNotFoundError):
        find_task(name, tmp_path)

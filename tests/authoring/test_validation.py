"""Validation detects defects in an exercise."""

import re
from pathlib import Path

import pytest

from k8scourse.authoring.rewrites import manifest_objects, rewrites_of
from k8scourse.authoring.validation import ValidationReport, validate_task, variants_of
from k8scourse.content.loader import load_solution, load_task
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.solution import Solution
from tests.support.checking.exercises import EXERCISE, GOOD, SOLUTION, make_exercise, write_exercise

ONE_CONTAINER = "rules: {limits: [{says: Let the pod, rule: [containers, security]}]}\n"


def proof(folder: Path, text: str = EXERCISE, solution: str = GOOD) -> ValidationReport:
    text = text if "\nrules:" in text else text + ONE_CONTAINER
    task = load_task(write_exercise(folder, text, solution), strict=True)
    return validate_task(task, load_solution(task))


def complaint(folder: Path, text: str = EXERCISE, solution: str = GOOD) -> str:
    assert (text, solution) != (EXERCISE, GOOD), "the change changed something"
    return "\n".join(proof(folder, text, solution).errors)


@pytest.mark.slow
def test_a_good_exercise_is_validated_and_says_what_was_validated(tmp_path: Path) -> None:
    found = proof(tmp_path)
    assert found.errors == []
    assert (found.variants, found.right_answers, found.wrong_answers, found.rewrites) == (2, 4, 6, 6)


def test_the_summary_says_what_happened_to_each_kind_of_answer() -> None:
    report = ValidationReport("a/b", variants=5, right_answers=10, rewrites=30, wrong_answers=5)
    assert str(report) == "a/b: 5 variants, 40 correct answers accepted, 5 wrong answers rejected"
    report.harmful_answers = 40
    report.mutants = 13
    report.equivalent = 2
    report.survivors = ["drop spec.replicas"]
    assert str(report).endswith(
        "55 wrong answers rejected (5 written by you, 50 made by changing your solution), "
        "2 mutants accepted as equivalent, 1 mutant not rejected"
    )


def test_variants_differ(small: Task) -> None:
    variants = variants_of(small)
    assert sorted(variant.values["key"] for variant in variants) == ["fpga", "gpu"]


def test_a_solution_without_all_points_is_found(tmp_path: Path) -> None:
    text = complaint(tmp_path, solution=GOOD.replace("tolerations: [{key: $(key), operator: Exists}]\n", "x: y\n", 1))
    assert "the solution does not earn full points" in text


@pytest.mark.slow
def test_an_alternative_without_all_points_is_found(tmp_path: Path) -> None:
    text = complaint(tmp_path, solution=GOOD.replace('value: "yes"', "value: other"))
    assert 'the alternative "The value may be named." does not earn full points' in text


@pytest.mark.slow
def test_a_starter_with_points_is_found(tmp_path: Path) -> None:
    starter = "spec: {tolerations: [{operator: Exists}], containers: [{name: c, image: nginx}]}"
    text = complaint(tmp_path, EXERCISE.replace("spec: {containers: [{name: c, image: nginx}]}", starter))
    assert "the starter gets 3 points" in text


@pytest.mark.slow
def test_a_wrong_answer_that_another_check_catches_is_found(tmp_path: Path) -> None:
    text = complaint(tmp_path, solution=GOOD.replace("fails: stays", "fails: lands"))
    assert 'the wrong answer "More is better." is caught by stays, but should be caught by lands' in text


@pytest.mark.slow
def test_a_wrong_answer_that_no_check_catches_is_reported(tmp_path: Path) -> None:
    lenient = EXERCISE.replace("late:NoExecute", "late:NoSchedule").replace("absent:", "exists:")
    text = complaint(tmp_path, lenient + "rules: {allow: [{rule: placement}]}\n")
    assert 'the wrong answer "More is better." is not caught, but should be caught by stays' in text


@pytest.mark.slow
def test_mutants_that_slip_through_are_found(tmp_path: Path) -> None:
    without_starter = re.sub(r"starter: \|\n(  .*\n)+", "", EXERCISE)
    text = complaint(tmp_path, without_starter, GOOD.replace('"set spec.containers[0].*"', "nothing"))
    assert "mutants earn full points" in text
    assert "set spec.containers[0].name to cx" in text


def documented_example(tmp_path: Path, old: str = "", new: str = "") -> list[str]:
    """Return the validation errors of the example in the reference, after replacing *old* in its exercise.yaml."""
    reference = (Path(__file__).parents[2] / "docs" / "tasks.md").read_text("utf-8")
    text = re.findall(r"```yaml\n(.*?)```", reference, re.DOTALL)[0]
    task = load_task(write_exercise(tmp_path, text.replace(old, new), ""), strict=True)
    return validate_task(task, load_solution(task), variants=1, is_own=True).errors


@pytest.mark.slow
def test_the_documented_example_is_valid(tmp_path: Path) -> None:
    assert documented_example(tmp_path) == []


def test_rewrites_change_the_notation_but_not_the_objects(tmp_path: Path) -> None:
    task = load_task(write_exercise(tmp_path))
    answers = as_answers(task, load_solution(task).solution, task.variant("1"))
    for _, rewritten in rewrites_of(task, answers):
        assert rewritten != answers and manifest_objects(rewritten[""]) == manifest_objects(answers[""])


@pytest.mark.slow
def test_probes_that_miss_an_open_port_fail_a_harmful_mutant(tmp_path: Path) -> None:
    scenario = "{setup: [{kubectl: run db --image=nginx}], parts: [{type: manifest, kinds: [NetworkPolicy]}]}"
    policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {}}}"
    solution = Solution(policy, (), "There is one way.", (), ())

    def survivors(name: str, expectation: str) -> list[str]:
        errors = validate_task(make_exercise(tmp_path / name, scenario, expectation), solution).errors
        return [error for error in errors if "harmful mutant" in error]

    assert len(survivors("probe", "connect: {from: 8.8.8.8, to: default/db, port: 80, allowed: false}")) == 4
    assert survivors("sets", "connections: {permitted: [{podSelector: {}, ingress: []}]}") == []


@pytest.mark.slow
def test_too_broad_an_exemption_fails_a_harmful_mutant(tmp_path: Path) -> None:
    errors = documented_example(tmp_path, ", fields: [spec.replicas]}", "}, {rule: containers}")
    assert any("harmful mutant" in error and "set image" in error for error in errors)


@pytest.mark.slow
def test_an_equivalent_that_fits_nothing_is_found(tmp_path: Path) -> None:
    assert 'mutant "drop spec.tolerations[0].effect" is listed, but no such mutant' in complaint(
        tmp_path, solution=SOLUTION
    )


@pytest.mark.slow
def test_a_single_way_needs_a_reason(tmp_path: Path) -> None:
    text = complaint(tmp_path, solution=GOOD.replace("no_alternatives_reason: It is small.\n", ""))
    assert "has fewer than 2 alternatives; add more" in text


@pytest.mark.parametrize(("second", "count"), [("absent", 2), ("exists", 0)])
def test_a_question_has_exactly_one_right_option(tmp_path: Path, second: str, count: int) -> None:
    text = (
        EXERCISE.partition("starter:")[0]
        + f"""\
parts: [{{type: choice}}]
goals:
- id: q
  points: 5
  question: Which?
  explanation: r
  feedback: w
  options:
    a: {{text: A, expect: [{{{second}: {{kind: Pod, name: p}}}}]}}
    b: {{text: B, expect: [{{{second}: {{kind: Pod, name: q}}}}]}}
"""
    )
    solution = (
        "solution: a\nno_alternatives_reason: x\nwrong_answers:\n" + "- {answer: b, fails: q, misconception: m}\n" * 3
    )
    assert f"question q has {count} correct options" in complaint(tmp_path, text, solution)

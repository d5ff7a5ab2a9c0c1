"""Similarity findings need strong evidence, and an honest class produces none."""

import random
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from k8scourse.content.loader import load_task
from k8scourse.grading.classroom.roster import variant_for
from k8scourse.grading.execution.grader import Grader
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.reports.similarity import IdenticalLogs, SimilarityFinding, find_similarities
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.grading.classes import PLACE, answer, pod
from tests.support.grading.in_process import SECRET, InProcess, submit
from tests.support.grading.raw_scores import (
    TASK,
    scored,
)

FEW, MANY = "[red, green, blue]", "{integer: [100000, 999999]}"


def make_exercise(folder: Path, values: str) -> Task:
    folder = folder / "demo" / "place"
    folder.mkdir(parents=True)
    text = PLACE.replace("[red, green, blue]", values).replace("$(app)", "app-$(app)")
    (folder / "exercise.yaml").write_text(text, "utf-8")
    return load_task(folder)


def solution(exercise: Task, learner: str | None) -> str:
    """Return the correct answer for a learner, or for the self-study variant."""
    variant = variant_for(exercise, learner, SECRET) if learner else exercise.variant(SELF_STUDY)
    return pod(f"app-{variant.values['app']}")


def findings(folder: Path, exercise: Task, answers: dict[str, str]) -> list[SimilarityFinding]:
    grader = Grader([exercise], [exercise.id], SECRET)
    # A folder for each learner, because `submit` scans its whole folder.
    entries = [submit(folder / name, answer(exercise.id, text), learner=name) for name, text in answers.items()]
    records = [grader.grade(entry, InProcess()) for entry in entries]
    return find_similarities(lambda: records, [exercise], partial(grader.evaluate, call=handle_request))


def test_an_answer_with_a_classmates_rare_value_is_reported_with_its_probability(tmp_path) -> None:
    exercise = make_exercise(tmp_path, MANY)
    answers = {"ada": solution(exercise, "ada"), "bob": solution(exercise, "bob"), "eve": solution(exercise, "ada")}
    (found,) = findings(tmp_path, exercise, answers)
    assert (found.learner, found.other) == ("eve", "ada")
    assert found.chance == pytest.approx(2 / 900_000, rel=1e-3)


def test_a_match_among_few_variants_is_not_reported(tmp_path) -> None:
    exercise = make_exercise(tmp_path, FEW)
    assert findings(tmp_path, exercise, {f"l{number}": solution(exercise, "l0") for number in range(6)}) == []


def test_a_value_of_the_public_variant_is_no_evidence(tmp_path, monkeypatch) -> None:
    exercise = make_exercise(tmp_path, MANY)
    public, original = exercise.variant(SELF_STUDY).values, Task.variant
    ada = variant_for(exercise, "ada", SECRET)
    monkeypatch.setattr(
        Task, "variant", lambda self, seed: type(ada)(seed, public) if seed == ada.seed else original(self, seed)
    )
    assert findings(tmp_path, exercise, dict.fromkeys(("ada", "eve"), solution(exercise, None))) == []


@pytest.mark.slow
@pytest.mark.parametrize("values", [FEW, MANY], ids=["few variants", "many variants"])
def test_an_honest_class_of_300_has_no_findings(tmp_path, values) -> None:
    exercise, choose = make_exercise(tmp_path, values), random.Random(0).choice
    answers: dict[str, str] = {}
    for name in (f"l{number}" for number in range(300)):
        own = solution(exercise, name)
        guess = pod(f"app-{choose(['red', 'green', 'blue', choose(range(100_000, 1_000_000))])}")
        answers[name] = choose([own, own + "# from the chapter\n", solution(exercise, None), guess, pod("web")])
    assert findings(tmp_path, exercise, answers) == []


def test_a_classmates_value_in_an_answer_that_fails_their_variant_is_not_reported(tmp_path) -> None:
    exercise = make_exercise(tmp_path, MANY)
    right = solution(exercise, "ada")
    assert findings(tmp_path, exercise, {"ada": right, "eve": right.replace("fast", "slow")}) == []


@pytest.mark.parametrize(
    ("fields", "is_copy"),
    [({}, True), ({"notebook": "a.zip"}, False), ({"log_digest": "e"}, False), ({"exercise": "x/y"}, False)],
)
def test_a_copy_is_the_same_log_of_the_same_task_in_another_file(fields, is_copy) -> None:
    own = scored(log_digest="d", notebook="a.zip")
    other = replace(scored(log_digest="d", notebook="b.zip"), **fields)
    logs = IdenticalLogs()
    logs.add(LearnerGrades("ada", (own,), earlier=(scored(notebook="a.ipynb"),)))
    logs.add(LearnerGrades("bob", (scored(notebook="b.ipynb"),), earlier=(other,)))
    assert logs.others_with(own) == (["bob"] if is_copy else [])
    assert logs.describe() == ([f"ada and bob: {TASK.id}"] if is_copy else [])

"""The same failure has one key in every variant, and another failure has another."""

from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.content.loader import find_task, load_solution
from k8scourse.grading import classroom
from k8scourse.grading.lecture.headlines import common_wording
from k8scourse.grading.lecture.mistakes import Mistake, mistakes_of
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables

DEPLOYMENT = "deployment $(app)-$(release)"


@pytest.fixture
def scale_out() -> Task:
    return find_task("deployments/scale-out", Path(classroom.__file__).parent / "template/exercises")


def mistakes(task: Task, answer: object, seed: str = SELF_STUDY) -> list[Mistake]:
    variant = task.variant(seed)
    if isinstance(answer, str):
        answer = substitute_variables(answer, variant.values)
    result = check_answer(task, variant, as_answers(task, answer, variant), compares=True)
    return [mistake for mistake in mistakes_of(result) if mistake.key]


@pytest.mark.slow
def test_spelling_variant_and_own_names_do_not_change_the_key(scale_out) -> None:
    answers = [
        "kubectl scale replicaset --all --replicas=$(replicas)",
        "kubectl get pods\nkubectl patch $(kubectl get rs -o name) -p 'spec: {replicas: $(replicas)}'\nsleep 7",
        "kubectl create configmap my-notes\nkubectl scale rs -l app=$(app)-$(release) --replicas=$(replicas)",
    ]
    found = [mistakes(scale_out, answer, f"seed {number}") for number, answer in enumerate(answers)]
    keys = [{mistake.key for mistake in own if mistake.kind == "goal"} for own in found]
    assert keys[0] == keys[1] == keys[2] != set()


@pytest.mark.slow
@pytest.mark.parametrize("answer", ["kubectl get pods", f"kubectl scale {DEPLOYMENT} --replicas=$(replicas)"])
def test_work_that_is_right_or_not_begun_has_no_key(scale_out, answer: str) -> None:
    assert mistakes(scale_out, answer) == []


@pytest.mark.slow
def test_a_typing_error_is_a_slip(scale_out) -> None:
    found = mistakes(scale_out, f"kubectl scale {DEPLOYMENT} --replcas=$(replicas)")
    assert {mistake.kind for mistake in found} == {"slip"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "misconception"),
    [("storage/expand-the-gallery", "A quota applies"), ("rbac/revoke-secret-access", "A permission comes from")],
)
def test_no_variant_splits_the_same_mistake(name: str, misconception: str) -> None:
    task = find_task(name)
    [wrong] = [one for one in load_solution(task).wrong if one.misconception.startswith(misconception)]
    keys = [[mistake.key for mistake in mistakes(task, wrong.answer, seed)] for seed in ("a", "b", "c")]
    assert keys[0] == keys[1] == keys[2] != []


def test_two_wrong_choices_are_two_mistakes() -> None:
    task = find_task("etcd/quorum")
    goal = task.instance(task.variant(SELF_STUDY)).goals[0]
    keys = [mistake.key for option in goal.options for mistake in mistakes(task, f"{goal.id}: {option.name}")]
    assert len(set(keys)) == len(goal.options) - 1 > 1


@pytest.mark.parametrize(
    ("texts", "headline"),
    [
        (["`web` is refused."] * 2, "`web` is refused."),
        (["The Pod `a-1` has 2 of its ports.", "The Pod `b` has 3 of its ports."], "The Pod `…` has N of its ports."),
        (["The Pod is ready.", "The Pod is not ready."], ""),
        (["No Pod exists.", "Every claim waits."], ""),
    ],
)
def test_a_headline_has_only_what_all_observations_say(texts: list[str], headline: str) -> None:
    assert common_wording(texts) == headline

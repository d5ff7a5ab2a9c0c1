"""The same mistake has one key, and another cause has another."""

from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.checking.checker import log_of
from k8scourse.content.loader import find_task, load_solution
from k8scourse.grading import classroom
from k8scourse.grading.lecture.mistakes import Mistake, WorkState, replayed
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, substitute_variables

pytestmark = pytest.mark.slow

DEPLOYMENT = "deployment $(app)-$(release)"


@pytest.fixture
def scale_out() -> Task:
    return find_task("deployments/scale-out", Path(classroom.__file__).parent / "template/exercises")


def mistakes(task: Task, answer: object, seed: str = SELF_STUDY) -> list[Mistake]:
    variant = task.variant(seed)
    if isinstance(answer, str):
        answer = substitute_variables(answer, variant.values)
    state = WorkState(replayed(task, variant, log_of(task, variant, as_answers(task, answer, variant))))
    return list(state.confirmed())


def test_spelling_variant_and_own_names_do_not_change_the_key(scale_out) -> None:
    answers = [
        "kubectl scale replicaset --all --replicas=$(replicas)",
        "kubectl get pods\nkubectl patch $(kubectl get rs -o name) -p 'spec: {replicas: $(replicas)}'\nsleep 7",
        "kubectl create configmap my-notes\nkubectl scale rs -l app=$(app)-$(release) --replicas=$(replicas)",
    ]
    found = [mistakes(scale_out, answer, f"seed {number}") for number, answer in enumerate(answers)]
    keys = [{mistake.key for mistake in own if mistake.kind == "goal"} for own in found]
    assert keys[0] == keys[1] == keys[2] and len(keys[0]) == 1


@pytest.mark.parametrize("answer", ["kubectl get pods", "kubectl create configmap my-notes"])
def test_work_that_is_not_begun_is_no_mistake(scale_out, answer: str) -> None:
    assert [mistake for mistake in mistakes(scale_out, answer) if mistake.kind != "rule"] == []


def test_a_default_that_follows_a_wrong_field_is_not_the_learners_mistake() -> None:
    task = find_task("concepts/first-pod")
    [always_pulled] = mistakes(task, "kubectl run hello --image=nginx")
    [pulled_once] = mistakes(task, "kubectl run hello --image=nginx:1.25")
    assert always_pulled.key == pulled_once.key


def test_different_changes_that_leave_the_problem_as_it_was_are_different_mistakes() -> None:
    task = find_task("concepts/no-room-to-release")
    answers = [
        "kubectl delete pod --field-selector status.phase=Pending",
        "kubectl set resources deployment web --requests=cpu=300m",
        "kubectl patch deployment web -p 'spec: {progressDeadlineSeconds: 1200}'",
    ]
    keys = [mistake.key for answer in answers for mistake in mistakes(task, answer) if mistake.kind == "goal"]
    assert len(set(keys)) == len(answers)


def test_a_typing_error_is_a_slip(scale_out) -> None:
    [mistake] = mistakes(scale_out, f"kubectl scale {DEPLOYMENT} --replcas=$(replicas)")
    assert mistake.kind == "slip"


@pytest.mark.parametrize(
    "name", ["concepts/room-for-the-sale", "storage/keep-the-orders", "taints/one-replica-per-node"]
)
def test_each_known_wrong_answer_has_a_key_of_its_own_in_every_variant(name: str) -> None:
    task = find_task(name)
    keys = []
    for wrong in load_solution(task).wrong:
        by_variant = {mistakes(task, wrong.answer, seed)[-1].key for seed in (SELF_STUDY, "a", "b")}
        assert len(by_variant) == 1, wrong.misconception
        keys += by_variant
    assert len(set(keys)) == len(keys)


@pytest.mark.fast
def test_two_wrong_choices_are_two_mistakes() -> None:
    task = find_task("etcd/quorum")
    goal = task.instance(task.variant(SELF_STUDY)).goals[0]
    keys = [mistake.key for option in goal.options for mistake in mistakes(task, f"{goal.id}: {option.name}")]
    assert len(set(keys)) == len(goal.options) - 1 > 1


@pytest.mark.parametrize("has_wrong_answers", [True, False])
def test_unfinished_work_does_not_join_a_mistake_that_has_the_same_fix(has_wrong_answers: bool) -> None:
    task = find_task("project/settings")
    if not has_wrong_answers:
        task = replace(task, solution=replace(load_solution(task), wrong=()))
    settings = "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {title: Mine}}'"
    first_step = f"{settings} > shop/settings.yaml\n"
    env_from = "echo '          envFrom: [{configMapRef: {name: settings}}]' >> shop/web.yaml\n"
    assert mistakes(task, f"{first_step}kubectl apply -f shop/") == []
    [mistake] = mistakes(task, f"{first_step}{env_from}kubectl apply -f shop/")
    assert bool(mistake.misconception) == has_wrong_answers


def test_the_first_of_several_policies_is_unfinished_work() -> None:
    task = find_task("network-policies/default-deny-egress")
    assert mistakes(task, load_solution(task).solution.partition("---")[0]) == []


def test_a_solution_has_no_mistake(scale_out) -> None:
    assert mistakes(scale_out, f"kubectl scale {DEPLOYMENT} --replicas=$(replicas)") == []

"""Which misconception an answer shows."""

from importlib import resources
from pathlib import Path

import pytest

from k8scourse.authoring.misconceptions import known_result, misconceptions_of
from k8scourse.checking.checker import check_answer
from k8scourse.content.current_outline import course_outline
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant

DEBUGGING = "rbac/night-shift-permissions"


def shown(name: str, answer: str) -> tuple[str, ...]:
    task = find_task(name)
    return beliefs(task, task.variant("self-study"), {"": answer})


def beliefs(task: Task, variant: Variant, answers: dict[str, str]) -> tuple[str, ...]:
    result = check_answer(task, variant, answers, compares=True)
    return tuple(match.wrong.misconception for match in misconceptions_of(task, variant, result.goals, result.notes))


def binding(options: str) -> str:
    group = find_task(DEBUGGING).variant("self-study").values["group"]
    return f"kubectl create rolebinding of-my-own --group={group} {options}"


def test_an_answer_that_fails_as_a_known_one_shows_its_misconception_whatever_its_names() -> None:
    edit = "The role edit is suitable for debugging."
    assert shown(DEBUGGING, binding("--clusterrole=edit")) == (edit,)


def test_an_answer_that_fails_in_a_way_of_its_own_shows_none() -> None:
    assert shown(DEBUGGING, binding("--clusterrole=cluster-admin")) == ()


def test_a_right_answer_and_an_untouched_one_show_none() -> None:
    task = find_task(DEBUGGING)
    variant = task.variant("self-study")
    assert shown(DEBUGGING, as_answers(task, load_solution(task).solution, variant)[""]) == ()
    assert shown(DEBUGGING, task.instance(variant).starter[""]) == ()


@pytest.mark.parametrize("mistakes", [(), ("verbs",), ("verbs", "api-groups")])
def test_each_question_shows_its_own(mistakes: tuple[str, ...]) -> None:
    misconceptions = {
        "verbs": "list includes get, or list returns only names.",
        "api-groups": "The API group of a rule does not matter.",
    }
    cases = find_task("rbac/predict-permissions").variant("self-study").values
    questions = {name.replace("_", "-"): case for name, case in cases.items()}
    answer = "".join(f"{name}: {case['wrong' if name in mistakes else 'answer']}\n" for name, case in questions.items())
    assert shown("rbac/predict-permissions", answer) == tuple(misconceptions[name] for name in mistakes)


@pytest.mark.parametrize("seed", ["c1a55", "another"])
def test_a_variant_of_ones_own_shows_what_the_known_answer_shows_in_any(seed: str) -> None:
    task = find_task(DEBUGGING)
    variant = task.variant(seed)
    for wrong in load_solution(task).wrong:
        assert beliefs(task, variant, as_answers(task, wrong.answer, variant)) in ((wrong.misconception,), ())


def test_an_object_of_another_name_is_not_taken_for_one_that_does_not_work() -> None:
    task = find_task("concepts/adapt-a-tutorial")
    variant = task.variant("self-study")
    right = as_answers(task, load_solution(task).solution, variant)[""]
    assert shown(task.id, right.replace(variant.values["app"], "other")) == ()


def test_a_script_without_any_effect_shows_none() -> None:
    template = Path(str(resources.files("k8scourse.grading.classroom"))) / "template"
    task = load_task(template / "exercises/deployments/scale-out")
    variant = task.variant("self-study")
    assert beliefs(task, variant, {"": "kubectl scale deployment misspelled --replicas=3"}) == ()


def test_a_mistake_is_recognized_in_the_learners_own_words_and_beside_unfinished_work() -> None:
    taint = "kubectl taint node db-1 mine=yes:NoSchedule\n"
    toleration = "spec: {template: {spec: {tolerations: [{key: mine, operator: Exists}]}}}"
    patch = f"kubectl patch deployment redis -p '{toleration}'"
    [belief] = shown("taints/node-for-redis", taint + patch)
    assert "toleration attracts" in belief
    assert shown("taints/node-for-redis", taint) == ()


def test_a_copy_that_is_left_in_the_old_namespace_shows_a_belief() -> None:
    task = find_task("concepts/shop-in-the-wrong-place")
    move = "sed -i 's/namespace: .*/namespace: default/' web.yaml\nkubectl apply -f web.yaml"
    assert shown(task.id, move) == (load_solution(task).wrong[0].misconception,)


@pytest.mark.parametrize("stops_the_pod", [True, False])
def test_lasting_harm_is_a_mistake_although_the_rest_is_unfinished(stops_the_pod: bool) -> None:
    task = find_task("troubleshooting/plan-a-drain")
    answer = "kubectl cordon worker-2\n"
    if stops_the_pod:
        answer += "kubectl drain worker-2 --ignore-daemonsets --disable-eviction --timeout=2m"
    bypass = load_solution(task).wrong[0].misconception
    assert (bypass in shown(task.id, answer)) == stops_the_pod


def test_a_belief_about_a_taint_needs_a_taint() -> None:
    patch = "kubectl patch deployment redis -p 'spec: {template: {spec: {nodeSelector: {pool: db}}}}'"
    assert shown("taints/node-for-redis", patch) == ()


def test_a_rule_that_is_left_out_is_not_taken_for_another_one_with_the_same_symptom() -> None:
    task = find_task("network-policies/leaking-worker")
    solution = as_answers(task, load_solution(task).solution, task.variant("self-study"))[""]
    start, _, *others = solution.split("    - to:\n")
    assert shown(task.id, "    - to:\n".join([start, *others])) == ()


@pytest.mark.parametrize("tolerations", ["[]", "[{key: pool, operator: Exists}]"])
def test_a_step_that_is_left_out_is_not_blamed_while_a_wrong_value_has_the_same_effect(tolerations: str) -> None:
    task = find_task("taints/node-for-redis")
    pod = f"{{nodeSelector: {{pool: db}}, tolerations: {tolerations}}}"
    answer = f"""\
kubectl label node db-1 pool=db
kubectl taint node db-1 pool=db:PreferNoSchedule
kubectl patch deployment redis -p 'spec: {{template: {{spec: {pod}}}}}'
"""
    [soft_taint] = [one for one in load_solution(task).wrong if "PreferNoSchedule" in str(one.answer)]
    assert shown(task.id, answer) == (soft_taint.misconception,)


@pytest.mark.parametrize(("field", "is_matched"), [("readinessProbe", True), ("lifecycle", False)])
def test_a_belief_about_one_setting_of_a_container_needs_that_setting(field: str, is_matched: bool) -> None:
    task = find_task("concepts/restarted-too-soon")
    value = "{httpGet: {path: /healthz, port: 8080}}" if is_matched else "{preStop: {sleep: {seconds: 5}}}"
    patch = f"spec: {{template: {{spec: {{containers: [{{name: photo-shop, {field}: {value}}}]}}}}}}"
    expected = (load_solution(task).wrong[0].misconception,) if is_matched else ()
    assert shown(task.id, f"kubectl patch deployment web -p '{patch}'") == expected


IDLE_ANSWERS = {
    "kubectl get pods": "",
    "kubectl delete pods --all": "delete Pod",
    "kubectl rollout restart deployment": "restartedAt",
}
"""Answers that show no idea, each with the end of its action in `Symptom.done`."""


def lesson_tasks() -> list[object]:
    names = {name for chapter in course_outline().chapters for page in chapter.pages for name in page.tasks}
    fast = "concepts/restarted-too-soon"
    return [pytest.param(name, marks=() if name == fast else pytest.mark.long) for name in sorted(names)]


@pytest.mark.parametrize("name", lesson_tasks())
def test_an_idle_answer_shows_no_belief_unless_the_wrong_answer_is_as_idle(name: str) -> None:
    task = find_task(name)
    variant = task.variant("self-study")
    idle_actions = tuple(filter(None, IDLE_ANSWERS.values()))
    for answer, action in IDLE_ANSWERS.items():
        result = check_answer(task, variant, as_answers(task, answer, variant), compares=True)
        for match in misconceptions_of(task, variant, result.goals, result.notes):
            failure = known_result(task, "self-study", match.position, cache=None).first_failure
            done = failure.symptom.done if failure and failure.symptom else ()
            assert action and any(one.endswith(action) for one in done), (answer, match.wrong.misconception)
            assert all(one.endswith(idle_actions) for one in done), (answer, match.wrong.misconception)


@pytest.mark.parametrize(("surge", "is_matched"), [("3", True), ("50%", True), ("25%", False)])
def test_a_percentage_of_surge_counts_as_its_number_of_pods(surge: str, is_matched: bool) -> None:
    task = find_task("concepts/no-room-to-release")
    answer = f"kubectl patch deployment web -p 'spec: {{strategy: {{rollingUpdate: {{maxSurge: {surge}}}}}}}'"
    assert shown(task.id, answer) == ((load_solution(task).wrong[1].misconception,) if is_matched else ())


@pytest.mark.parametrize(
    ("key", "seconds", "position"), [("unreachable", 140, 3), ("not-ready", 70, 2), ("lost", 70, None)]
)
def test_an_amount_is_not_blamed_in_an_item_that_has_a_wrong_key(key: str, seconds: int, position: int | None) -> None:
    task = find_task("taints/shorter-outage")
    toleration = f"{{key: node.kubernetes.io/{key}, operator: Exists, effect: NoExecute, tolerationSeconds: {seconds}}}"
    answer = f"kubectl patch deployment web -p 'spec: {{template: {{spec: {{tolerations: [{toleration}]}}}}}}'"
    assert shown(task.id, answer) == ((load_solution(task).wrong[position].misconception,) if position else ())

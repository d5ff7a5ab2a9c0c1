"""Answers are graded deterministically by their effect on a cluster."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from k8scourse.checking import checker
from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.checking.starting_state import BrokenTaskError, correct_options, prepare
from k8scourse.content.loader import find_task, load_solution, load_task
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.exercises import EXERCISE, POD, write_exercise

QUESTION = """\
title: A question
type: exercise
terminal: false
minutes: 1
objectives: [Think.]
task: What happens?
cluster: {nodes: 1, start_delays: false}
given: [{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}]}}]
parts:
- type: choice
  then:
  - kubectl: taint nodes n1 a:NoExecute
wait: 0s
goals:
- id: fate
  points: 2
  question: And the pod?
  explanation: Gone.
  feedback: Not so.
  options:
    gone: {text: It is gone., expect: [{absent: {kind: Pod, name: p}}]}
    stays: {text: It stays., misconception: A taint is for newcomers., expect: [{exists: {kind: Pod, name: p}}]}
"""

COMMANDS = """\
title: Two parts
type: exercise
minutes: 1
objectives: [Do.]
task: Do it.
cluster: {nodes: 1, start_delays: false}
parts:
- name: node
  type: shell
  rules:
    allow: [{kind: Node}]
- name: pod
  type: manifest
  kinds: [Pod]
wait: 0s
goals:
- id: labelled
  points: 1
  goal: r
  feedback: w
  expect: [{field: {kind: Node, name: n1, path: metadata.labels.a, equals: b}}]
- {id: runs, points: 2, goal: r, feedback: w, field: spec, expect: [{scheduled: {pod: p}}]}
"""


def judge(task: Task, text: str, seed: str = "1", **options: int) -> TaskResult:
    return check_answer(task, task.variant(seed), {"": text}, **options)


def verdicts(result: TaskResult) -> dict[str, str]:
    return {goal.id: goal.verdict for goal in result.goals}


@pytest.fixture
def two_parts(tmp_path: Path) -> Task:
    return load_task(write_exercise(tmp_path, COMMANDS, ""), strict=True)


def test_a_right_answer_gets_all_points(small: Task) -> None:
    result = judge(small, POD)
    assert (result.earned, result.points, result.complete, result.first_failure) == (5, 5, True, None)


def test_a_result_says_by_what_it_was_evaluated(small: Task) -> None:
    result = judge(small, POD, "seed-7")
    assert (result.task, result.version, result.variant) == ("chapter/small", small.version, "seed-7")
    assert result.values == small.variant("seed-7").values
    assert result.simulator


def test_a_result_is_plain_data_and_equal_for_equal_answers(small: Task) -> None:
    first = json.dumps(judge(small, POD).to_dict())
    assert first == json.dumps(judge(small, POD).to_dict())
    assert json.loads(first)["earned"] == 5


def test_one_answer_leaves_no_trace_in_the_next(small: Task) -> None:
    before = judge(small, "kind: Pod\napiVersion: v1\nmetadata: {name: q}\nspec: {containers: [{name: c, image: x}]}\n")
    assert verdicts(before)["lands"] == "failed"
    assert judge(small, POD).complete
    assert prepare(small, small.variant("1")).cluster.list("pods") == []


def test_a_failed_check_says_what_was_expected_what_was_found_why_and_where(small: Task) -> None:
    result = judge(small, POD.partition("  tolerations")[0])
    failed = result.first_failure
    assert failed is not None
    assert (failed.id, failed.verdict, failed.earned, failed.sentence) == (
        "lands",
        "failed",
        0,
        "It does not land on n1.",
    )
    assert failed.expected == "the Pod `p` is on the node `n1`"
    assert failed.labels == ("expected", "found")
    assert "untolerated taint" in failed.found
    assert "gpu=yes:NoSchedule" in failed.why
    assert failed.line == 4, "the nearest field above the tolerations that are not there"
    assert failed.quoted == "spec:"


def test_the_line_is_that_of_the_field_that_the_check_points_at(small: Task) -> None:
    failed = judge(small, POD.replace("gpu", "a").replace("fpga", "b")).first_failure
    assert failed is not None and failed.line == 6


def test_a_check_waits_for_those_that_it_needs(small: Task) -> None:
    assert verdicts(judge(small, POD.partition("  tolerations")[0])) == {"lands": "failed", "stays": "pending"}


def test_what_a_check_does_happens_in_a_fork(tmp_path: Path) -> None:
    """The first check chases the pod away; the second finds it as the answer left it."""
    head, _, _ = EXERCISE.partition("goals:\n")
    checks = """\
goals:
- id: chased
  points: 3
  goal: r
  feedback: w
  do: [{kubectl: "taint nodes n1 x:NoExecute"}]
  expect: [{absent: {kind: Pod, name: p}}]
- {id: there, points: 2, goal: r, feedback: w, expect: [{scheduled: {pod: p}}]}
"""
    task = load_task(write_exercise(tmp_path, head + checks), strict=True)
    assert verdicts(judge(task, POD)) == {"chased": "passed", "there": "passed"}


def test_a_check_may_give_the_answer_once_more(tmp_path: Path) -> None:
    head, _, _ = EXERCISE.partition("goals:\n")
    checks = """\
goals:
- id: again
  points: 5
  goal: r
  feedback: w
  do:
  - delete: {kind: Pod, name: p, grace_period: 0s}
  - check: [{absent: {kind: Pod, name: p}}]
  - answer: {}
  expect: [{scheduled: {pod: p}}]
"""
    task = load_task(write_exercise(tmp_path, head + checks), strict=True)
    assert judge(task, POD).complete


def test_answers_that_differ_in_layout_alone_happen_once_and_each_has_its_own_lines(small: Task) -> None:
    wrong = POD.partition("  tolerations")[0]
    before = judge(small, wrong).first_failure
    played = checker._replay_and_evaluate.cache_info().misses
    after = judge(small, f"# mine\n\n{wrong}").first_failure
    assert checker._replay_and_evaluate.cache_info().misses == played
    assert before is not None and after is not None and before.line is not None
    assert after == replace(before, line=before.line + 2)


def test_what_an_answer_says_is_never_taken_for_the_same_as_something_else(small: Task) -> None:
    """`1` and `"1"` differ by their marks alone, and one of them is no name."""
    quoted = judge(small, POD.replace("name: p", 'name: "1"'))
    plain = judge(small, POD.replace("name: p", "name: 1"))
    assert quoted.problem is None
    assert plain.problem is not None and plain.problem.kind == "rejected"


def test_checks_with_equal_waits_see_the_same_state_and_are_independent(tmp_path: Path) -> None:
    head, _, _ = EXERCISE.partition("goals:\n")
    checks = """\
goals:
- {id: first, points: 1, goal: r, feedback: w, do: [{run: 1m}], expect: [{scheduled: {pod: p}}]}
- id: gone
  points: 2
  goal: r
  feedback: w
  do: [{run: 1m}, {kubectl: delete pod p}]
  expect: [{count: {kind: Pod, equals: 0}}]
- {id: there, points: 2, goal: r, feedback: w, do: [{run: 1m}], expect: [{scheduled: {pod: p}}]}
"""
    task = load_task(write_exercise(tmp_path, head + checks), strict=True)
    assert judge(task, POD).complete


def test_no_answer_is_unanswered(small: Task) -> None:
    assert set(verdicts(judge(small, "# later\n")).values()) == {"unanswered"}


def test_a_rejected_manifest_names_the_field_and_its_line(small: Task) -> None:
    text = POD.replace("{key: gpu, operator: Exists}", "{key: gpu, operator: Exists, value: x}")
    problem = judge(small, text).problem
    assert problem is not None and (problem.kind, problem.line) == ("rejected", 7)
    assert "value must be empty when `operator` is 'Exists'" in problem.text


def test_an_unknown_field_is_found_by_its_line(small: Task) -> None:
    problem = judge(small, POD.replace("tolerations:", "tolerationz:")).problem
    assert problem is not None and (problem.kind, problem.line) == ("rejected", 6)
    assert 'unknown field "spec.tolerationz"' in problem.text


def test_a_value_of_the_wrong_type_is_found_by_its_line(small: Task) -> None:
    text = POD.replace("{key: gpu, operator: Exists}", "key gpu")
    problem = judge(small, text).problem
    assert problem is not None and (problem.line, problem.quoted) == (7, "- key gpu")
    assert problem.remedy.endswith("a colon is missing after key: write `key: gpu`")
    problem = judge(small, POD.replace("fpga, operator: Exists", "fpga, tolerationSeconds: 60s")).problem
    assert problem is not None and problem.line == 8 and "`60s`" in problem.remedy


def test_positions_on_standard_input_are_not_reported_beside_the_line_of_the_cell(small: Task) -> None:
    problem = judge(small, POD.replace("tolerations:", "tolerationz:")).problem
    assert problem is not None and "STDIN:" not in problem.text


def test_an_unreadable_answer_gets_nothing_and_one_sentence(small: Task) -> None:
    result = judge(small, "a: b: c")
    assert result.earned == 0 and result.problem is not None and result.problem.kind == "unreadable"


@pytest.mark.parametrize(
    "hostile",
    [
        "a: &a [x,x,x,x,x,x,x,x,x]\n" + "".join(f"b{i}: &b{i} [*a,*a,*a,*a,*a,*a,*a,*a]\n" for i in range(3)),
        "[" * 10_000,
        "{a: " * 10_000,
        "!!python/object/apply:os.system [ls]",
        "kind: Pod\nkind: Node\n",
        "\x00",
        "\ud800",
        "kind: Pod\nmetadata: 7\n",
        "kind: Pod\nmetadata: {name: [1]}\nspec: 3\n",
        "- 1\n- 2\n",
        "apiVersion: v1\nkind: Pod\nmetadata: {name: p, namespace: ../../etc}\n",
        "apiVersion: v1\nkind: Pod\nmetadata: {name: " + "x" * 60_000 + "}\n",
    ],
)
def test_a_hostile_answer_costs_its_own_points_only(small: Task, hostile: str) -> None:
    result = judge(small, hostile)
    assert result.earned == 0
    assert result.problem is None or result.problem.kind in ("unreadable", "rejected")
    json.dumps(result.to_dict())


def test_an_answer_that_needs_too_many_steps_is_reported_so(small: Task) -> None:
    results = [judge(small, POD, max_steps=max_steps) for max_steps in (1, 1000)]
    assert [result.earned for result in results] == [0, 5]
    problem = results[0].problem
    assert problem is not None and problem.kind == "too long"
    assert problem.text == "the answer exceeds the limit of 1 simulation steps"


def test_kubectl_of_an_answer_reads_no_file(two_parts: Task, tmp_path: Path) -> None:
    secret = tmp_path / "secret.yaml"
    secret.write_text("kind: Pod\nvery: secret\n")
    variant = two_parts.variant("1")
    for command in (f"apply -f {secret}", f"create configmap c --from-file={secret}", f"apply -k {tmp_path}"):
        result = check_answer(two_parts, variant, {"node": command})
        assert result.earned == 0
        assert "very" not in json.dumps(result.to_dict())


def test_a_command_that_fails_is_noted_and_the_others_count(two_parts: Task) -> None:
    answers = {"node": "kubectl label nodes nope a=b\nkubectl label nodes n1 a=b\n", "pod": POD}
    result = check_answer(two_parts, two_parts.variant("1"), answers)
    assert result.complete
    assert [(note.part, note.line) for note in result.notes] == [("node", 1)]
    assert 'nodes "nope" not found' in result.notes[0].text


def test_a_part_without_an_answer_is_noted(two_parts: Task) -> None:
    result = check_answer(two_parts, two_parts.variant("1"), {"node": "kubectl label nodes n1 a=b"})
    assert result.earned == 1
    assert [(note.kind, note.part) for note in result.notes] == [("missing", "pod")]


def test_parts_are_played_in_the_order_of_the_scenario(two_parts: Task) -> None:
    answers = {"pod": POD, "node": "kubectl label nodes n1 a=b"}
    assert check_answer(two_parts, two_parts.variant("1"), answers).complete


def test_the_right_option_is_the_one_that_comes_true(tmp_path: Path) -> None:
    task = load_task(write_exercise(tmp_path, QUESTION, ""), strict=True)
    assert correct_options(task, task.variant("1")) == {"fate": ("gone",)}
    assert judge(task, "gone").complete
    wrong = judge(task, "fate: stays").first_failure
    assert wrong is not None
    assert (wrong.expected, wrong.misconception, wrong.line) == ("It stays.", "A taint is for newcomers.", 1)
    assert (wrong.labels, wrong.quoted) == (("you predicted", "actual"), "fate: stays")
    assert "there is no Pod p" in wrong.found
    assert "evicted" in wrong.why


def test_options_that_do_the_same_share_it_checks_included(tmp_path: Path) -> None:
    do = "do: [{kubectl: get nodes}, {check: [{count: {kind: Pod, equals: 0}}]}], "
    text = QUESTION.replace("It is gone., ", f"It is gone., {do}").replace("for newcomers., ", f"for newcomers., {do}")
    assert text.count("check:") == 2
    task = load_task(write_exercise(tmp_path, text, ""), strict=True)
    assert correct_options(task, task.variant("1")) == {"fate": ("gone",)}


def test_what_happens_before_the_answer_happens_once(tmp_path: Path) -> None:
    text = QUESTION + "setup: [{create: {apiVersion: v1, kind: ConfigMap, metadata: {name: once}}}]\n"
    assert judge(load_task(write_exercise(tmp_path, text, ""), strict=True), "gone").complete


def test_a_question_without_a_choice_is_unanswered(tmp_path: Path) -> None:
    task = load_task(write_exercise(tmp_path, QUESTION, ""), strict=True)
    assert verdicts(judge(task, "fate: _")) == {"fate": "unanswered"}


def test_an_exercise_that_does_not_run_is_said_to_be_broken(tmp_path: Path) -> None:
    text = QUESTION.replace("kind: Pod, metadata: {name: p}", "kind: Pod, metadata: {name: P}")
    task = load_task(write_exercise(tmp_path, text, ""))
    with pytest.raises(BrokenTaskError, match=r"chapter/small: given\[0\]"):
        judge(task, "gone")


def test_all_points_are_found_without_judging_to_the_end(small: Task) -> None:
    variant = small.variant("1")
    assert check_answer(small, variant, {"": POD}, stops_at_failure=True).complete
    assert not check_answer(small, variant, {"": POD.partition("  tolerations")[0]}, stops_at_failure=True).complete
    everything = POD.replace("{key: gpu, operator: Exists}", "{operator: Exists}")
    assert not check_answer(small, variant, {"": everything}, stops_at_failure=True).complete


@pytest.mark.slow
def test_an_answer_that_makes_a_million_pods_is_stopped_by_its_writes(tmp_path: Path) -> None:
    """One step of a controller may make hundreds of pods, so steps alone would stop it late."""
    task = load_task(write_exercise(tmp_path, EXERCISE.replace("[Pod]", "[Pod, ReplicaSet]")))
    text = """\
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: many}
spec:
  replicas: 5000
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: x}]}}
"""
    problem = judge(task, "---\n".join(text.replace("many", f"many-{number}") for number in range(200))).problem
    assert problem is not None and problem.kind == "too long"


@pytest.mark.parametrize(
    ("name", "why"),
    [
        ("concepts/reconnect-the-gallery", "nothing listens on port 9376"),
        ("concepts/adapt-a-tutorial", "`my-app:v1` was not found"),
    ],
)
def test_what_is_missing_is_explained_by_the_fault_of_an_object_of_the_answer(name: str, why: str) -> None:
    task = find_task(name)
    variant = task.variant(SELF_STUDY)
    result = check_answer(task, variant, task.instance(variant).starter, diagnoses=True)
    assert why in str(result.goals[0].diagnosis)


def test_of_several_rejections_the_first_is_pointed_at() -> None:
    task = find_task("network-policies/admit-the-uploaders")
    variant = task.variant(SELF_STUDY)
    solution = as_answers(task, load_solution(task).solution, variant)[""]
    answer = "---\n".join(solution.replace("port: 8080", port) for port in ('port: "80"', "protocol: udp"))
    problem = check_answer(task, variant, {"": answer}).problem
    assert problem is not None and problem.quoted == '- port: "80"'


def test_a_service_that_does_not_answer_is_explained_by_its_own_fault_while_other_pods_wait() -> None:
    task = find_task("troubleshooting/fix-three-faults")
    answer = "kubectl set selector service shop app=nobody"
    first = check_answer(task, task.variant("0"), {"": answer}, diagnoses=True).goals[0]
    assert "app=nobody" in str(first.diagnosis)
    assert "search" not in str(first.diagnosis)


def test_a_field_at_the_wrong_depth_comes_with_what_to_check() -> None:
    task = find_task("concepts/adapt-a-tutorial")
    answer = "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\ntolerations: []\n"
    problem = check_answer(task, task.variant("0"), {"": answer}).problem
    assert problem is not None
    assert problem.line == 4
    assert "belongs under `spec`" in problem.remedy

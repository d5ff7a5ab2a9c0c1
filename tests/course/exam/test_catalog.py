"""Every fault in the catalog breaks its task, can be diagnosed, and has a fix. No shortcut earns points."""

import itertools

import pytest

from k8scourse.course.authoring.exam_validation import exam_errors
from k8scourse.course.checking.checker import check_answer
from k8scourse.course.exam import catalog
from k8scourse.course.exam.generator import Exam, create_exam
from k8scourse.course.tasks.schema import task_schema
from k8scourse.course.tasks.variants import Variant, substitute_variables
from tests.effort import long_except

FAULTS = [(topic, fault["id"]) for topic in catalog.TOPICS for fault in catalog.topic(topic)["faults"]]
MAX_STEPS = 300
"""A low step limit, for answers that start an endless loop."""


def exam_with(topic: str, fault: str) -> tuple[Exam, Variant]:
    settings = {"title": "Test", "minutes": 5, "topics": {topic: catalog.fault(topic, fault)["difficulty"]}}
    exam = create_exam(f"test/{fault}", settings)
    variants = (exam.variant(str(seed)) for seed in itertools.count())
    return exam, next(variant for variant in variants if exam.faults(variant)[0].id == fault)


@pytest.mark.slow
@pytest.mark.parametrize(("topic", "fault"), FAULTS)
def test_a_fault_is_broken_diagnosable_and_solvable(topic: str, fault: str) -> None:
    assert list(exam_errors(*exam_with(topic, fault))) == []


@pytest.mark.parametrize("topic", long_except(catalog.TOPICS, "concepts", "network-policies", "etcd"))
def test_shortcuts_fail_the_check(topic: str) -> None:
    exam, variant = exam_with(topic, catalog.topic(topic)["faults"][0]["id"])
    for shortcut in substitute_variables(catalog.topic(topic)["shortcuts"], variant.values):
        result = check_answer(exam, variant, {"": f"{exam.faults(variant)[0].fix}\n{shortcut}"})
        assert [note.text for note in result.notes if note.kind != "rule violation"] == []
        assert (result.problem, result.goals[0].verdict) == (None, "failed"), shortcut


@pytest.mark.parametrize("topic", [topic for topic in catalog.TOPICS if "alternatives" in catalog.topic(topic)])
def test_alternatives_keep_full_points(topic: str) -> None:
    exam, variant = exam_with(topic, catalog.topic(topic)["faults"][0]["id"])
    for script in substitute_variables(catalog.topic(topic)["alternatives"], variant.values):
        result = check_answer(exam, variant, {"": f"{exam.faults(variant)[0].fix}\n{script}"})
        assert result.complete, script
        assert all(note.kind == "remark" for note in result.notes), script


@pytest.mark.parametrize("topic", catalog.TOPICS)
def test_each_difficulty_has_a_choice_of_faults(topic: str) -> None:
    levels = [fault["difficulty"] for fault in catalog.topic(topic)["faults"]]
    assert min(levels.count("easy"), levels.count("hard")) >= 2


def test_the_schema_lists_all_topics() -> None:
    assert tuple(task_schema()["properties"]["topics"]["properties"]) == catalog.TOPICS


def two_tasks(topic: str, fault: str, other: str) -> tuple[Exam, Variant]:
    topics = {topic: catalog.fault(topic, fault)["difficulty"], other: "easy"}
    exam = create_exam("test/two", {"title": "Test", "minutes": 5, "topics": topics})
    variants = (exam.variant(str(seed)) for seed in itertools.count())
    return exam, next(variant for variant in variants if fault in [one.id for one in exam.faults(variant)])


def test_a_blocked_deletion_does_not_use_up_the_step_limit() -> None:
    exam, variant = two_tasks("garbage-collection", "finalizer", "distroless-images")
    blocked = substitute_variables("kubectl delete configmap change-$(old) -n $(preview)", variant.values)
    crash = "kubectl run crash --image=busybox -- false"
    result = check_answer(exam, variant, {"": "\n".join([crash, blocked, *(one.fix for one in exam.faults(variant))])})
    assert result.earned == result.points


# The check deletes the Pod `blocker`, which frees a host port. From then on, `loop` is scheduled and evicted forever.
DELAYED_LOOP = """
kubectl taint node gpu-1 loop:NoExecute
kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: blocker, labels: {app: $(faces)}}
spec:
  nodeName: gpu-1
  tolerations: [{operator: Exists}]
  containers: [{name: main, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: loop}
spec:
  selector: {matchLabels: {app: loop}}
  template:
    metadata: {labels: {app: loop}}
    spec:
      nodeSelector: {pool: gpu}
      tolerations: [{operator: Exists, effect: NoSchedule}, {operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
      containers: [{name: main, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]
EOF
"""


@pytest.mark.slow
def test_a_loop_during_one_check_costs_only_that_task() -> None:
    exam, variant = two_tasks("taints", "cordoned", "rbac")
    script = "\n".join([*(one.fix for one in exam.faults(variant)), substitute_variables(DELAYED_LOOP, variant.values)])
    goals = {goal.id: goal for goal in check_answer(exam, variant, {"": script}, max_steps=MAX_STEPS).goals}
    assert (goals["taints"].verdict, goals["rbac"].verdict) == ("failed", "passed")
    assert goals["taints"].found == "it keeps changing"

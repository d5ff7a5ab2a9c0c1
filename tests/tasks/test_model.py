"""What follows from the keys of a task's file."""

from k8scourse.tasks.model import Task, TaskInstance
from k8scourse.tasks.part_groups import part_groups_of
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.small_tasks import goal, small_task


def instance_of(task: Task, seed: str = SELF_STUDY) -> TaskInstance:
    return task.instance(task.variant(seed))


def test_a_goal_is_hidden_if_it_depends_on_a_hidden_one():
    task = small_task(
        goal("a", points=3),
        goal("b", hidden=True),
        goal("c", after=["a", "b"]),
        goal("d", after=["c"]),
        goal("e", after=["a"]),
    )
    assert instance_of(task).hidden_goals == {"b", "c", "d"}
    assert (task.has_hidden_goals, task.points) == (True, 7)


def test_a_courses_penalty_may_be_zero_and_changes_the_grading_but_not_the_version():
    task = small_task(rules={"penalty": 1})
    lenient = task.with_penalty(0)
    assert (small_task().penalty, task.with_penalty(None).penalty, lenient.penalty) == (0.5, 1, 0)
    assert lenient.version == task.version
    assert lenient.grading_digest != task.grading_digest


def test_only_the_lesson_has_the_first_fault_and_each_fault_has_its_own_hints():
    hints = ["Look.", {"when": "port", "hint": "Port."}, {"when": "target-port", "hint": "Target."}]
    task = small_task(goal("a", hints=hints), variables={"fault": [{"name": "port"}, {"name": "target-port"}]})
    assert instance_of(task).goals[0].hints == ("Look.", "Port.")
    assert {instance_of(task, seed).goals[0].hints for seed in "abcdefgh"} == {("Look.", "Target.")}


def test_a_task_names_what_its_tests_have_and_not_what_its_prose_has():
    instance = instance_of(small_task(goal("db"), task="Scale `web-1` and api."))
    assert list(filter(instance.names, ["db", "web-1", "web", "api"])) == ["db"]


def test_parts_form_a_group_up_to_a_condition_and_may_override_the_rules():
    until = {"expect": goal("a")["expect"], "announce": "Next."}
    parts = [
        {"name": "a", "type": "manifest", "subject": "objects"},
        {"name": "b", "type": "shell", "until": until, "then": [{"run": "2s"}], "rules": {"apis": ["etcd"]}},
        {"name": "c", "type": "choice"},
        {"name": "d", "type": "shell"},
    ]
    task = small_task(parts=parts, setup=[{"run": "1s"}], wait="3s", rules={"apis": ["raft"]})
    instance = instance_of(task)
    assert [action.value.get("run") for action in instance.do] == ["1s", None, None, "2s", None, None, "3s"]
    groups = part_groups_of(task, instance)
    assert [[part.file_name for part in group.parts] for group in groups] == [["a.yaml", "b.sh"], ["d.sh"]]
    assert [(group.start, group.end, group.announcement) for group in groups] == [(1, 3, "Next."), (5, 6, "")]
    assert [group.restrictions.apis for group in groups] == [("raft", "etcd"), ("raft",)]
    assert not (task.has_only_questions or task.is_about_cluster or task.is_checked_on_new_cluster)

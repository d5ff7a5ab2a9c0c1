"""Which goals a look at the learner's cluster can decide, and how long to wait for them."""

import pytest

from k8scourse.course.help.present_goals import holding_goals, observable_goals, seconds_in, waits_for
from tests.support.small_tasks import create, goal, small_attempt, small_task

RUN_ONCE = "kubectl run {} --image=busybox --restart=Never -- sleep {}"


def finished(name, **more):
    return goal(
        name, expect=[{"field": {"kind": "Pod", "name": name, "path": "status.phase", "equals": "Succeeded"}}], **more
    )


@pytest.mark.parametrize(
    ("stated", "content", "is_observable"),
    [
        (goal("a"), {"setup": [{"shell": "true"}], "wait": "1m"}, True),
        (goal("a", do=[{"run": "1s"}, {"show": "Later."}]), {}, True),
        (goal("a", do=[{"kubectl": "get pods"}, {"shell": "ls"}]), {}, True),
        (goal("a", do=[{"kubectl": "delete pod a"}, {"run": "1s"}]), {}, False),
        (goal("a", test="Try it"), {}, False),
        (goal("a", expect=[]), {}, False),
        (goal("earlier-a"), {}, False),
        (goal("a"), {"parts": [{"type": "manifest", "subject": "objects"}]}, False),
        (goal("a"), {"parts": [{"type": "dockerfile"}]}, False),
        (goal("a"), {"parts": [{"type": "shell", "then": [{"shell": "true"}]}]}, False),
    ],
)
def test_a_goal_is_observable_if_it_only_waits_or_only_looks_at_the_learners_cluster(stated, content, is_observable):
    task = small_task(stated, **content)
    assert bool(observable_goals(task, task.instance(task.variant("1")))) == is_observable


def test_a_look_does_not_wait_and_its_commands_affect_nothing_else(tmp_path):
    waits = [{"run": "1m"}, {"show": "Later."}, {"run": "5s"}]
    goals = goal("a", do=[{"shell": create("a", "b")}]), goal("b"), finished("c", do=waits)
    attempt = small_attempt(tmp_path, *goals)
    attempt.run(RUN_ONCE.format("c", 5))
    assert holding_goals(attempt.session, attempt.instance.goals) == {"a"}
    assert not attempt.run("kubectl get configmap a").ok
    assert seconds_in(attempt.instance.goals[2].do) == 65


@pytest.mark.parametrize(
    ("waited", "judged_at", "waits"), [(0, 20, [3, 5, 12]), (4, 20, [4, 16]), (0, 0, [10]), (9, 20, [])]
)
def test_fast_forwarding_stops_at_each_goal_and_is_skipped_if_nothing_would_change(tmp_path, waited, judged_at, waits):
    attempt = small_attempt(tmp_path, finished("a"), finished("b"), cluster={"nodes": 1, "start_delays": False})
    attempt.run(f"{RUN_ONCE.format('a', 8)}; {RUN_ONCE.format('b', 3)}; sleep {waited}")
    assert waits_for(attempt.session, attempt.instance.goals, judged_at) == waits

"""The points of an exam's goal whose faults are only partly repaired."""

import pytest

from k8scourse.checking.exam_goals.runner import partial_points
from tests.support.small_tasks import goal, small_attempt


@pytest.mark.parametrize(
    ("points", "repaired", "earned"), [(9, "", 0), (9, "b", 3), (7, "ac", 4), (2, "a", 1), (1, "a", 0), (9, "abc", 8)]
)
def test_a_failed_goal_earns_a_share_for_each_repaired_fault_but_never_everything(tmp_path, points, repaired, earned):
    repairs = [{"faults": [name], "expect": goal(name)["expect"]} for name in "abc"]
    attempt = small_attempt(tmp_path, goal("whole", points=points, repairs=repairs))
    assert partial_points(attempt.instance.goals[0], set(repaired)) == earned

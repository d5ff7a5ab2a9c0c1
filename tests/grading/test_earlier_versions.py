"""What was handed out with an earlier release is graded without an entry under `regrade`."""

import pytest

from k8scourse.course.loader import find_task
from k8scourse.course.tasks.variants import SELF_STUDY
from k8scourse.grading.classroom.assigned import asks_the_same


@pytest.mark.parametrize(
    ("name", "version"),
    [("storage/cheap-disks", "8e304ef2cea8"), ("garbage-collection/rename-a-deployment", "66f466478f58")],
    ids=["other help", "a more exact check"],
)
def test_a_task_still_asks_what_it_did_in_0_4_0(name: str, version: str) -> None:
    task = find_task(name)
    assert asks_the_same(task, task.variant(SELF_STUDY), version)
    assert not asks_the_same(task, task.variant(SELF_STUDY), version[::-1])

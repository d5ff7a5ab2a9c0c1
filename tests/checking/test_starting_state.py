"""What a task is like before the learner has done anything."""

import pytest

from k8scourse.checking.starting_state import BrokenTaskError, correct_options, prepare
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.small_tasks import create, goal, question, small_task


def test_each_option_is_tried_on_its_own_fork_of_its_own_variant():
    options = {name: {"text": name, "expect": goal(name)["expect"]} for name in "abcde"}
    options["c"]["do"] = [{"shell": create("c", "d")}]
    options["e"] |= {"expect": [], "is_false": True}
    task = small_task(
        question("which", options=options), setup=[{"shell": create("$(name)")}], variables={"name": ["a", "b"]}
    )
    assert correct_options(task, task.variant(SELF_STUDY)) == {"which": ("a", "c")}
    assert correct_options(task, task.variant("other")) == {"which": ("b", "c")}


def test_a_failing_setup_is_the_fault_of_the_task():
    task = small_task(setup=[{"kubectl": "delete pod missing"}])
    with pytest.raises(BrokenTaskError, match="missing"):
        prepare(task, task.variant(SELF_STUDY))

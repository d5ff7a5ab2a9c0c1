"""A fault is fair if it breaks its goal, can be found, and can be repaired."""

from dataclasses import replace

import pytest

from k8scourse.checking.fault_verifier import fault_errors
from k8scourse.tasks.exams.model import Exam, Fault
from tests.support.small_tasks import create, small_task

FAULT = Fault("a", "gone", "It was deleted.", create("a"))


@pytest.mark.parametrize(
    ("setup", "changes", "errors"),
    [
        ("true", {"evidence": [{"run": "echo x", "shows": "x", "lacks": "y"}, {"run": "echo x"}]}, []),
        ("true", {"evidence": [{"run": "echo x", "shows": "y"}]}, ["a/gone is not revealed by `echo x`"]),
        ("true", {"evidence": [{"run": "echo x", "lacks": "x"}]}, ["a/gone is not revealed by `echo x`"]),
        ("true", {"fix": create("b")}, ["a/gone is not solved by its fix"]),
        (create("a"), {"fix": create("b")}, ["a/gone is not broken"]),
    ],
)
def test_each_way_of_being_unfair_is_reported(setup, changes, errors):
    class SmallExam(Exam):
        fault_names = ()

        def faults(self, variant):
            return [replace(FAULT, **changes)]

    task = small_task(setup=[{"shell": setup}], type="exercise")
    exam = SmallExam(task.id, task.folder, task.raw)
    assert [error.partition(":")[0] for error in fault_errors(exam, exam.variant("1"))] == errors

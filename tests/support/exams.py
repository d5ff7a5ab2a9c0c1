"""Exams and variants that several tests need."""

from functools import cache
from importlib import resources
from itertools import count
from pathlib import Path

from k8scourse.content.loader import find_task, load_task
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.variants import FAULT

EXAMPLE = Path(str(resources.files("k8scourse.tasks.exams").joinpath("example")))


@cache
def example_exam() -> PrivateExam:
    """Return the private exam that comes with the package."""
    exam = load_task(EXAMPLE)
    assert isinstance(exam, PrivateExam)
    return exam


def seed_of_second_fault(name: str) -> str:
    """Return the name of a variant in which a lesson's task has the second of its faults."""
    task = find_task(name)
    wanted = task.raw["variables"][FAULT][1]["name"]
    return next(seed for seed in map(str, count()) if task.variant(seed).values[FAULT]["name"] == wanted)

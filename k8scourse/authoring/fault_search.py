"""Finds the faults that the operators can put into a private exam, and keeps those that make a fair problem."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.authoring.exam_validation import fault_error
from k8scourse.kube.machinery.yaml_writer import dump_yaml
from k8scourse.tasks.exams.operators import OPERATORS, candidate_faults
from k8scourse.tasks.exams.private import PrivateExam

_HEADER = """\
# The faults from which each learner gets one for each goal. Keep this file private.
# `k8scourse task faults` wrote it. Delete the faults that you do not want. After the exam, use `drop` in course.yaml.
"""


class Candidate(NamedTuple):
    """A fault for one goal."""

    goal: str
    fault: Mapping[str, Any]


def candidates(exam: PrivateExam) -> list[Candidate]:
    """Return the unverified faults of all goals."""
    goals = exam.settings["goals"]
    application = [*exam.settings["objects"], *(obj for goal in goals.values() for obj in goal["objects"])]
    found: list[Candidate] = []
    for name, goal in goals.items():
        numbers: Counter[str] = Counter()
        for fault in candidate_faults(goal["objects"], application):
            if (operator := fault["operator"]) in goal.get("operators", OPERATORS):
                numbers[operator] += 1
                found.append(Candidate(name, {"id": f"{operator}-{numbers[operator]}", **fault}))
    return found


def verify(exam: PrivateExam, proposed: Iterable[Candidate]) -> tuple[list[Candidate], Counter[str]]:
    """Return the faults that make a fair problem, and how many were dropped for each reason."""
    kept: list[Candidate] = []
    dropped: Counter[str] = Counter()
    for candidate in proposed:
        if error := fault_error(exam, *candidate):
            dropped[error.partition(":")[0]] += 1
        else:
            kept.append(candidate)
    return kept, dropped


def faults_text(faults: Sequence[Candidate]) -> str:
    """Return the content of faults.yaml."""
    by_goal: dict[str, list[Mapping[str, Any]]] = {}
    for goal, fault in faults:
        by_goal.setdefault(goal, []).append(fault)
    return _HEADER + dump_yaml(by_goal)

"""Raw scores and hand-ins that are written down, so that no answer has to be checked."""

import csv
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from k8scourse.grading.audit import HandedIn
from k8scourse.grading.classroom.course import Assignment
from k8scourse.grading.classroom.policy import Deadline, GradingPolicy, LatePenalty
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.scores.grades import Grade
from k8scourse.tasks.assignment_file import Item
from k8scourse.tasks.receipt import Check, Claim, Receipt
from tests.support.small_tasks import goal, small_task

TASK = small_task(goal("a", points=4), goal("b", points=6), type="exercise")
DUE = datetime(2030, 3, 1, 12, tzinfo=UTC)
ON_TIME = "2030-03-01T12:00:00Z"
A_DAY_LATE = "2030-03-02T12:00:00Z"
POLICY = GradingPolicy(general=Deadline(DUE, LatePenalty(10)))
LAB = Assignment(name="lab", exercises=(TASK,), submissions=Path(), policy=POLICY)
MISSING = Grade(TASK.id, "v", "s", 10, 0, "missing")
UNREAD = Grade(TASK.id, "v", "s", 10, None, "unread", "a PDF", fingerprint="f")


def scored(a: int = 4, b: int = 6, *, penalty: int = 0, **fields: Any) -> Grade:
    """Return the grade of an answer that earns these points for the goals of TASK."""
    goals = []
    for name, earned, points in (("a", a, 4), ("b", b, 6)):
        texts = {"message": "", "expected": "one", "found": "none", "misconception": "", "line": None}
        wording = {"text": "", "diagnosis": None}
        verdict = "passed" if earned == points else "failed"
        goals.append({"id": name, "earned": earned, "points": points, "verdict": verdict, **texts, **wording})
    origin = {"exercise": TASK.id, "version": "v", "variant": "s", "values": {}, "simulator": "1"}
    result = {**origin, "goals": goals, "penalty": penalty, "problem": None, "notes": []}
    return replace(Grade(TASK.id, "v", "s", 10, a + b - penalty, "graded", result=result, fingerprint="f"), **fields)


def with_result(grade: Grade, **fields: Any) -> Grade:
    return replace(grade, result={**grade.result, **fields})


def checked(*goals: int | None, penalty: int = 0, version: str = "v", **fields: Any) -> Claim:
    """Return the claim that Check showed these points. None stands for a hidden goal."""
    return Claim(True, check=Check(version, list(goals), sum(filter(None, goals)) - penalty, bool(penalty)), **fields)


def handed_in(claim: Claim | None, at: str = "", task: str = TASK.id, **item: str) -> HandedIn:
    receipt = Receipt("lab", {task: Item("exercise", task, "Small", **item)}, {task: claim} if claim else {})
    return HandedIn(receipt, SubmissionTime(at))


def csv_rows(path: Path) -> list[list[str]]:
    """Return the rows below the header."""
    return list(csv.reader(path.read_text("utf-8-sig").splitlines()))[1:]

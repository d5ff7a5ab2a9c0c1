"""Gradescope: import "Export Submissions" and export `results.json`.

The form of results.json is that of the autograder specifications,
https://gradescope-autograders.readthedocs.io/en/latest/specs/.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

from k8scourse.checking.result import Diagnosis
from k8scourse.grading import timestamps
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.lms.layout import GRADESCOPE_METADATA as METADATA
from k8scourse.grading.lms.layout import Owner, SubmissionTime
from k8scourse.grading.sanitize import label, printable
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.host.encoding import decode_text
from k8scourse.tasks.model import Task

SYSTEM = "gradescope"
_NOT_FINAL = "THIS SCORE IS NOT FINAL. Each answer that is marked PENDING counts as 0 until your instructor grades it."


class GradescopeLayout:
    """One folder per submission, plus a metadata file that lists the submitters of each."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._known = _read(decode_text((folder / METADATA).read_bytes(), errors="replace"))

    def owners(self, name: str) -> Sequence[Owner]:
        about = self._known.get(name)
        if not isinstance(about, Mapping):
            return ()
        arrival = SubmissionTime(timestamps.normalize_timestamp(about.get(":created_at")))
        people = about.get(":submitters")
        return [Owner(_account(person), arrival) for person in people or () if isinstance(person, Mapping)]


def detect_layout(folder: Path) -> GradescopeLayout | None:
    """Return the Gradescope layout of *folder*, or None if it does not match."""
    return GradescopeLayout(folder) if (folder / METADATA).is_file() and not (folder / METADATA).is_symlink() else None


def _account(person: Mapping[str, Any]) -> Account:
    name, email, number = (label(str(person.get(key) or "")) for key in (":name", ":email", ":sid"))
    return Account(SYSTEM, number or email or name, name, email)


class _Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """A safe YAML loader that ignores values tagged as Ruby objects."""


_DOCUMENT_MARKERS = re.compile(r"^(\.\.\.|---)\s*$", re.MULTILINE)
_Loader.add_multi_constructor("!", lambda loader, suffix, node: None)


def _read(text: str) -> dict[str, Any]:
    """Parse submission metadata, keyed by folder. Raises ValueError.

    Document markers are removed first because some exports contain them mid-file.
    """
    try:
        found = yaml.load(_DOCUMENT_MARKERS.sub("", text), _Loader)  # a safe loader
    except yaml.YAMLError as error:
        raise ValueError(f"{METADATA} is not YAML: {' '.join(str(error).split())}") from error
    return found if isinstance(found, dict) else {}


# results.json


def results(
    record: LearnerGrades,
    exercises: Mapping[str, Task],
    notices: Sequence[str] = (),
    comments: Mapping[str, str] | None = None,
) -> dict[str, Any]:
    """Return Gradescope results with one test per goal, below the *notices*. All output is plain text, never HTML.

    Gradescope requires a score, so a pending answer has 0, and the output says that this is not its grade.
    """
    tests = [test for number, grade in enumerate(record.grades, 1) for test in _tests(grade, number, exercises)]
    tests += [_comment(exercises[name], text) for name, text in (comments or {}).items()]
    lines = [*notices, *(f"{rejected.file} {rejected.reason}".strip() for rejected in record.rejected_files)]
    # Whether an answer is pending can depend on a hidden goal.
    if any(grade.earned is None and not _is_hidden(grade, exercises) for grade in record.grades):
        lines.insert(0, _NOT_FINAL)
    return {
        "score": sum(grade.earned or 0 for grade in record.grades),
        "output": printable("\n".join(lines)),
        "output_format": "text",
        "test_output_format": "text",
        "test_name_format": "text",
        "visibility": "visible",
        "stdout_visibility": "hidden",
        "tests": tests,
        "extra_data": {"pending": len(record.pending)},
    }


def _comment(exercise: Task, text: str) -> dict[str, Any]:
    """Return the instructor's comment as a test without points. It may have the solution, so it is not shown yet."""
    visibility = "after_published" if exercise.has_hidden_goals else "after_due_date"
    return {"name": f"{exercise.title}: from your instructor", "output": printable(text), "visibility": visibility}


def _is_hidden(grade: Grade, exercises: Mapping[str, Task]) -> bool:
    """Learners can resubmit, so immediate results would reveal hidden goals. Gradescope then hides the total too."""
    return grade.exercise in exercises and exercises[grade.exercise].has_hidden_goals


def _tests(grade: Grade, number: int, exercises: Mapping[str, Task]) -> Iterator[dict[str, Any]]:
    exercise = exercises.get(grade.exercise)
    title = exercise.title if exercise else grade.exercise
    visibility = "after_published" if _is_hidden(grade, exercises) else "visible"
    for test in _goal_tests(grade, number, title):
        yield {**test, "visibility": visibility}


def _goal_tests(grade: Grade, number: int, title: str) -> Iterator[dict[str, Any]]:
    if grade.earned is None:
        output = printable(f"This answer is not graded yet, so its 0 is not a grade. Reason: {grade.reason}")
        score = {"score": 0, "max_score": grade.points}
        yield {"number": str(number), "name": f"PENDING: {title}", **score, "output": output}
        return
    goals = (grade.result or {}).get("goals") or ()
    if not goals or grade.result is None or grade.result["problem"]:
        score = {
            "score": grade.earned,
            "max_score": grade.points,
            "status": _status(grade.earned == grade.points),
        }
        yield {"number": str(number), "name": title, **score, "output": printable(grade.reason)}
        return
    for index, goal in enumerate(goals, 1):
        score = {
            "score": goal["earned"],
            "max_score": goal["points"],
            "status": _status(goal["verdict"] == "passed"),
        }
        name = printable(f"{title}: {goal.get('text') or goal['id']}")
        yield {"number": f"{number}.{index}", "name": name, **score, "output": _output(goal)}
    if penalty := grade.result.get("penalty"):
        reasons = "\n".join(note["text"] for note in grade.result["notes"] if note["kind"] == "rule violation")
        score = {"score": -penalty, "max_score": 0, "status": _status(False), "output": printable(reasons)}
        yield {"number": f"{number}.{len(goals) + 1}", "name": f"{title}: rules of the task", **score}


def _status(passed: bool) -> str:
    return "passed" if passed else "failed"


def _output(goal: Mapping[str, Any]) -> str:
    if goal["verdict"] not in ("passed", "failed"):
        return "no answer" if goal["verdict"] == "unanswered" else "not evaluated until the goals above pass"
    if goal["verdict"] == "failed" and goal["diagnosis"]:
        decision = goal["message"] if "is_accepted" in goal else ""
        return printable(
            "\n".join(filter(None, [str(Diagnosis.from_dict(goal["diagnosis"])), goal["repaired"], decision]))
        )
    where = f"line {goal['line']}: {goal['quoted']}" if goal["line"] is not None else ""
    found = goal["found"] and f"{goal['labels'][1].capitalize()}: {goal['found']}"
    return printable("\n".join(filter(None, (goal["message"], where, found, goal["why"]))))

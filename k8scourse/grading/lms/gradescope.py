"""Gradescope: import "Export Submissions" and export `results.json`.

The form of results.json is that of the autograder specifications,
https://gradescope-autograders.readthedocs.io/en/latest/specs/.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

from k8scourse.checking.result import Diagnosis
from k8scourse.grading import timestamps
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.lms.layout import GRADESCOPE_METADATA as METADATA
from k8scourse.grading.lms.layout import Owner, SubmissionTime
from k8scourse.grading.sanitize import label, printable
from k8scourse.grading.scores.check_view import as_check_shows
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.host.encoding import decode_text
from k8scourse.tasks.model import Task

SYSTEM = "gradescope"
_LATER = "after_published"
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
    withheld: Collection[str] = (),
) -> dict[str, Any]:
    """Return Gradescope results with one test per goal, below the *notices*. All output is plain text, never HTML.

    Gradescope requires a score, so a pending answer has 0, and the output says that this is not its grade.
    The *comments*, and the results of the *withheld* exercises, appear when the instructor publishes the grades.
    Until then, Gradescope hides the total too.
    """
    tests = []
    for number, grade in enumerate(record.grades, 1):
        title = exercises[grade.exercise].title if grade.exercise in exercises else grade.exercise
        if grade.exercise in withheld:
            tests += [test | {"visibility": _LATER} for test in _goal_tests(grade, number, title)]
        else:
            tests += [test | {"visibility": "visible"} for test in _goal_tests(as_check_shows(grade), number, title)]
    for name, text in (comments or {}).items():
        title = f"{exercises[name].title}: from your instructor"
        tests.append({"name": title, "output": printable(text), "visibility": _LATER})
    lines = [*notices, *(f"{rejected.file} {rejected.reason}".strip() for rejected in record.rejected_files)]
    # Whether an answer is pending can depend on a hidden goal.
    if any(grade.earned is None and grade.exercise not in withheld for grade in record.grades):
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
        output = printable("\n".join(filter(None, [_output(goal), *_ruling(goal)])))
        yield {"number": f"{number}.{index}", "name": name, **score, "output": output}
    if penalty := grade.result.get("penalty"):
        broken = [note for note in grade.result["notes"] if note["kind"] == "rule violation"]
        reasons = "\n".join(line for note in broken for line in (note["text"], *_ruling(note)))
        score = {"score": -penalty, "max_score": 0, "status": _status(False), "output": printable(reasons)}
        yield {"number": f"{number}.{len(goals) + 1}", "name": f"{title}: rules of the task", **score}


def _ruling(doubted: Mapping[str, Any]) -> Iterator[str]:
    if "is_accepted" in doubted:
        yield from (f"You ran: {command}" for command in doubted["commands"])
    if doubted.get("reason"):
        yield f"Your instructor's reason: {doubted['reason']}"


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

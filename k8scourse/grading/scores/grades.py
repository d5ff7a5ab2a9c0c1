"""Data classes for the result of a submission: a grade per exercise and the rejected files."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any, Literal, NamedTuple

from k8scourse.checking.feedback import format_location
from k8scourse.checking.result import Diagnosis, as_points, penalty_on
from k8scourse.upgrades.course_folder import upgraded_grade

Status = Literal[
    "graded",
    "missing",
    "other version",
    "other variant",
    "other repair",
    "not graded",
    "not applied",
    "unread",
    "ambiguous",
    "written",
]
"""The grading status of an answer.

All statuses but the first two are pending. "other version": the notebook was created for another version of the
exercise. "other variant": the learner worked with other values than the assigned ones. "not graded": the answer
exceeds a limit or uses something that is not simulated, grading failed, or the reference solution misses the same
hidden goal. "not applied": a saved file would earn more. "unread": the answer may be in a file that was not read.
"ambiguous": the file contradicts itself. "written": an instructor grades the answer. "other repair": the
instructor has not decided whether an unforeseen change or an exam's doubtful repair counts.
"""

ReasonCode = Literal["", "untouched", "empty text", "unmatched", "shared ID"]
"""The reasons on which a decision depends.

An exercise is still as it was handed out, a written answer is empty, the only work that may be the learner's is under
another name, or two people may have typed the learner's ID.
"""

FORMAT = 3
"""The version of the format that `to_dict` returns."""


@dataclass(frozen=True, slots=True)
class RejectedFile:
    """A rejected file and the reason, both sanitized for display."""

    file: str
    reason: str


class Standing(NamedTuple):
    """What the LMS says about a learner in one assignment."""

    extension: str = ""
    """A personal deadline in UTC."""
    is_excused: bool = False


@dataclass(frozen=True, slots=True)
class Grade:
    """The raw score of one learner for one exercise."""

    exercise: str
    version: str
    variant: str
    points: int
    earned: float | None
    """None if the answer was not graded, as opposed to earning 0 points."""
    status: Status
    reason: str = ""
    """The reason that points were lost, or "" for full points."""
    notebook: str = ""
    """The notebook with the answer, as a path within the submissions."""
    remark: str = ""
    """A note for the instructor, for example that the notebook was created for another variant."""
    result: Mapping[str, Any] | None = None
    """The serialized result of checking the answer."""
    at: str = ""
    """The submission time in UTC, or "" if unknown."""
    late: bool | None = None
    """Whether the LMS flags the submission as late, or None if unknown."""
    upload: str = ""
    """The ID of the upload, which owns that time."""
    own_variant: bool | None = None
    """Whether the notebook declares the variant being graded, or None if it declares none."""
    fingerprint: str = ""
    """A short digest of the submitted answers and of the unread files that may hold one; "" if there are none."""
    log_digest: str = ""
    """Identifies the graded log, so that a duplicate is recognized; "" for other answers."""
    log_checksum: str = ""
    """Identifies the exact content of that log."""
    other_id: str = ""
    """The ID with which the assignment was opened, if that is not the learner's."""
    is_continued: bool = False
    """Whether another upload has a later state of the same action log."""
    is_collected: bool = True
    """False for an attempt that the gradebook remembers but the current submissions lack."""
    reason_code: ReasonCode = ""
    """What `reason` says, as data. Whoever replaces the one replaces the other."""

    @property
    def is_begun(self) -> bool:
        """Whether the learner has worked on it. A hand-in also includes the tasks that were never begun."""
        return self.status != "missing" and self.reason_code != "untouched"

    @property
    def upload_name(self) -> str:
        """The file that the learner has sent. The path of an answer inside a hand-in means nothing to them."""
        return re.sub(r"(.*\.zip)/(?:.*\.jsonl|assignments/.*\.md)", r"\1", self.notebook)

    def to_dict(self) -> dict[str, Any]:
        """Return a shallow dict that callers must not modify. `asdict` would copy the whole result."""
        return {name: getattr(self, name) for name in self.__dataclass_fields__ if name != "is_collected"}


@dataclass(frozen=True, slots=True)
class LearnerGrades:
    """All grades of one learner, in the order of the exercises."""

    learner: str
    grades: tuple[Grade, ...]
    rejected_files: tuple[RejectedFile, ...] = ()
    final: bool = True
    """False if a worker was stopped or crashed, in which case regrading may produce a different result."""
    earlier: tuple[Grade, ...] = ()
    """The grades of the other attempts, oldest first."""
    answers: Mapping[str, Mapping[str, str]] = field(default_factory=dict, compare=False, repr=False)
    """The graded answer parts by exercise. They are stored in the grade log but omitted by `to_dict`."""
    excerpts: Mapping[str, str] = field(default_factory=dict, compare=False, repr=False)
    """The start of each file that was not graded, if that leaves a grade pending. It is stored like `answers`."""
    standing: Standing = field(default_factory=Standing)
    foreign_uploads: tuple[str, ...] = ()
    """The uploads whose attempts the gradebook remembers, and that no longer count for this learner."""
    cases: tuple[tuple[str, str], ...] = ()
    """The exercise and the case of each ruling on which the grades may depend."""

    def attempts(self, current: Grade) -> list[Grade]:
        """Return the attempts at the exercise of one of the `grades`, which comes last."""
        return [*(grade for grade in self.earlier if grade.exercise == current.exercise), current]

    @property
    def points(self) -> int:
        """The maximum possible points."""
        return sum(grade.points for grade in self.grades)

    @property
    def earned(self) -> float:
        """The points earned, excluding pending grades."""
        return as_points(sum(grade.earned or 0 for grade in self.grades))

    @property
    def pending(self) -> tuple[Grade, ...]:
        """Grades that an instructor has to decide."""
        return tuple(grade for grade in self.grades if grade.earned is None)

    def to_dict(self) -> dict[str, Any]:
        """Serialize the grades for `from_dict`, omitting `final`, `answers` and `excerpts`."""
        return {
            "format": FORMAT,
            "learner": self.learner,
            "points": self.points,
            "earned": self.earned,
            "pending": len(self.pending),
            "grades": [grade.to_dict() for grade in self.grades],
            "problems": [asdict(rejected) for rejected in self.rejected_files],
            "earlier": [grade.to_dict() for grade in self.earlier],
            "standing": self.standing._asdict(),
            **({"foreign_uploads": list(self.foreign_uploads)} if self.foreign_uploads else {}),
            **({"cases": [list(case) for case in self.cases]} if self.cases else {}),
        }

    @classmethod
    def from_dict(cls, data: Mapping[str, Any]) -> LearnerGrades:
        """Deserialize the output of `to_dict`. Raises KeyError or TypeError for invalid data."""
        return cls(
            data["learner"],
            tuple(map(_grade, data["grades"])),
            tuple(RejectedFile(**rejected) for rejected in data["problems"]),
            earlier=tuple(map(_grade, data.get("earlier", ()))),
            standing=Standing(**data.get("standing", {})),
            foreign_uploads=tuple(data.get("foreign_uploads", ())),
            cases=tuple((exercise, case) for exercise, case in data.get("cases", ())),
        )


def _grade(data: Mapping[str, Any]) -> Grade:
    return Grade(**upgraded_grade(data))


def with_waived_goals(result: Mapping[str, Any], waived: Sequence[str]) -> dict[str, Any]:
    """Return a result in which the goals with the IDs *waived* earn their points."""
    goals = []
    for goal in result["goals"]:
        waiver = {"verdict": "passed", "earned": goal["points"], "message": "The instructor has dropped this fault."}
        waiver |= {"case": "", "waived_points": goal["points"] - goal["earned"]}
        goals.append(goal | waiver if goal["id"] in waived else goal)
    return with_goals(result, goals)


def with_goals(result: Mapping[str, Any], goals: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return a result with other goals, and their score. A penalty takes nothing of the points that were waived."""
    points = sum(goal["earned"] for goal in goals)
    waived = sum(goal.get("waived_points", 0) for goal in goals)
    has_violation = any(note["kind"] == "rule violation" for note in result["notes"])
    penalty = penalty_on(points - waived, result["penalty_share"]) if has_violation else 0
    return {**result, "goals": goals, "penalty": penalty, "earned": as_points(points - penalty)}


def first_reason(result: Mapping[str, Any]) -> str:
    """Return the first reason that a result lost points as one line, or "" if there is none."""
    problem = result["problem"]
    if problem:
        return (
            f"{_PROBLEM_MESSAGES.get(problem['kind'], problem['kind'])}{_format_location(problem)}: "
            f"{_single_line(problem['text'])}"
        )
    if all(goal["verdict"] == "unanswered" for goal in result["goals"]):
        return "the answer is empty"
    for goal in result["goals"]:
        if goal["verdict"] == "failed" and goal.get("diagnosis"):
            diagnosis = Diagnosis.from_dict(goal["diagnosis"])
            place = _format_location({"part": "", "line": diagnosis.line})
            return f"{goal['id']}{place}: {_single_line(diagnosis.summary)}"
        if goal["verdict"] == "failed":
            return f"{goal['id']}{_format_location(goal)}: {_single_line(goal['message'] or goal['found'])}"
        if goal["verdict"] == "unanswered":
            return f"{goal['id']}: no answer"
    violations = (note for note in result["notes"] if note["kind"] == "rule violation")
    return next((f"rule violation{_format_location(note)}: {_single_line(note['text'])}" for note in violations), "")


_PROBLEM_MESSAGES = {
    "unreadable": "the answer cannot be read",
    "rejected": "the API server rejects the answer",
    "not built": "the image cannot be built",
    "too long": "the answer exceeds a limit of the simulator",
    "not simulated": "the answer uses a feature that is not simulated",
    "defect": "the simulator could not run this answer",
}


def _format_location(item: Mapping[str, Any]) -> str:
    if item["line"] is None:
        return ""
    return f" ({format_location(item['part'], item['line'])})"


def _single_line(text: str) -> str:
    return " ".join(text.split())

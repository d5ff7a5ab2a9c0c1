"""Tells the instructor why points were lost, and which losses to look at although they have a reason."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import chain
from pathlib import Path

from k8scourse.grading.audit import (
    DECISION,
    HIDDEN_GOAL,
    LATE,
    NOT_COMPARED,
    NOT_SUBMITTED,
    UNSEEN_RULE,
    GradeAudit,
    Reasons,
)
from k8scourse.grading.classroom.assigned import received, statement
from k8scourse.grading.classroom.course import Assignment
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import People
from k8scourse.grading.gradebook.history import GradebookChange
from k8scourse.grading.numbers import format_number
from k8scourse.grading.reports.exports import write_csv
from k8scourse.grading.reports.output_folder import LOSSES
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.host.build import build_id
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import Task
from k8scourse.tasks.receipt import Claim

_ALMOST_EVERYONE = 0.8
_MANY = 0.5
_MIN_LEARNERS = 2


def write_losses(path: Path, audit: GradeAudit) -> None:
    """Write one row for each final grade and reason. Raises OSError."""
    rows = []
    for (learner, task), reasons in sorted(audit.losses.items()):
        rows += [[learner, task, format_number(points), reason] for reason, points in reasons.items()]
    write_csv(path, ["learner", "exercise", "points", "reason"], rows)


def summarize_losses(audit: GradeAudit) -> str:
    """Return the lost points of the class by reason, as one line."""
    totals: defaultdict[str, float] = defaultdict(float)
    for reasons in audit.losses.values():
        for reason, points in reasons.items():
            totals[reason] += points
    parts = [
        f"{format_number(points)} for {reason}" for reason, points in sorted(totals.items(), key=lambda one: -one[1])
    ]
    return f"Lost points in final grades ({LOSSES}): {'; '.join(parts) or 'none'}"


def loss_warnings(
    marked: Iterable[tuple[LearnerGrades, FinalGrades]],
    people: People,
    assignment: Assignment,
    audit: GradeAudit,
) -> Attention:
    """Return what has cost much of the class points, and the losses that Check does not confirm."""
    marked = list(marked)
    late: list[list[str]] = []
    doubts: defaultdict[str, list[str]] = defaultdict(list)
    absent = [learner for (learner, _), reasons in audit.losses.items() if NOT_SUBMITTED in reasons]
    teams: defaultdict[tuple[str, ...], list[tuple[LearnerGrades, FinalGrades]]] = defaultdict(list)
    for record, final in marked:
        due = assignment.policy.deadline(people[record.learner], record.standing.extension).due
        if due and (penalties := _late_penalties(final, due, assignment.policy)):
            late.append(penalties)
        if due and assignment.policy.general.late is None and _has_late_work(record, due):
            doubts["late, but not penalized, because course.yaml has no `late` rule"].append(record.learner)
        for problem, item in _doubts(record, final, assignment, audit):
            doubts[problem].append(item)
        if team := people[record.learner].team:
            teams[team].append((record, final))
    is_lateness_common = len(late) >= max(_MIN_LEARNERS, _MANY * (len(marked) - len(set(absent))))
    attention = {
        "course.yaml differs from what was handed out (run `k8scourse course assign`, or use `drop`)": [
            *(f"{name} is not graded" for name in assignment.unissued),
            *(f"{name} is still graded" for name in assignment.unlisted),
        ],
        "learners received this, but it is not graded (assign it again, or use `drop`)": audit.removed(),
        "almost everyone lost these points (is the task right?)": _common_failures(marked),
        "many have a late penalty (are the deadline and the time zone right?)": list(chain(*late))
        if is_lateness_common
        else [],
        "less than a teammate (to share a file, submit it under the group's name)": [
            place for members in teams.values() for place in _behind_teammates(members, assignment)
        ],
        **doubts,
        "zero points, because nothing was submitted": sorted(set(absent)),
    }
    return {problem: items for problem, items in attention.items() if items}


def _common_failures(marked: Iterable[tuple[LearnerGrades, FinalGrades]]) -> list[str]:
    """Return the most frequent failure of each task that is due, and in which almost every submission fails alike."""
    submitters = 0
    failures: Counter[tuple[str, str]] = Counter()
    for record, final in marked:
        if any(grade.status != "missing" for grade in record.grades):
            submitters += 1
            unfinished = {mark.exercise for mark in final.marks if mark.state == "not due"}
            due = [grade for grade in record.grades if grade.exercise not in unfinished]
            failures.update((grade.exercise, what) for grade in due for what in _failures(grade))
    common: dict[str, str] = {}
    for (task, what), count in failures.most_common():
        if count >= max(_MIN_LEARNERS, _ALMOST_EVERYONE * submitters):
            common.setdefault(task, f"{task}: {count} of {submitters} {what}")
    return list(common.values())


def fallen_grades(changes: Sequence[GradebookChange]) -> Attention:
    """Return the grades that a run has lowered."""
    fallen = [change for change in changes if change.is_lower]
    items = [f"{change.learner}, {change.exercise}: from {change.before} to {change.after}" for change in fallen]
    return {"lower than in the previous run": items} if items else {}


def _doubts(
    record: LearnerGrades, final: FinalGrades, assignment: Assignment, audit: GradeAudit
) -> Iterator[tuple[str, str]]:
    """Yield the problem and the place of each loss that has a reason, but may still be unfair."""
    earned = {mark.exercise: mark.earned or 0 for mark in final.marks}
    tasks = {task.id: task for task in assignment.exercises}
    for grade in record.grades:
        reasons = audit.losses.get((record.learner, grade.exercise))
        if not reasons:
            continue
        place = f"{record.learner}, {grade.exercise}"
        claims = audit.claims(record.learner, grade.exercise)
        if higher := _higher_score(record, grade, earned[grade.exercise], reasons, claims):
            problem, evidence = higher
            yield problem, f"{place}: {evidence}"
        if isinstance(tasks.get(grade.exercise), Exam) and DECISION not in reasons:
            for penalty in _penalties(record, grade, earned[grade.exercise]):
                yield "penalty for a broken rule in an exam or an incident", f"{place}: {penalty}"
        elif UNSEEN_RULE in reasons:
            yield "penalty for a rule that the learner's Check does not test", place
        # A script or a manifest never has a result, so nothing about it is unusual.
        if NOT_COMPARED in reasons and not grade.notebook.lower().endswith(
            (".sh", ".yaml", ".yml", ".txt", "dockerfile")
        ):
            yield "lost points, but Check may have shown more (its result is only in the file from Hand in)", place
        if HIDDEN_GOAL in reasons and _may_replay_differently(tasks.get(grade.exercise), claims):
            yield "lost a hidden goal, and worked with another build of k8scourse", place
        is_answered = grade.exercise in tasks and NOT_SUBMITTED not in reasons
        if is_answered and _is_reworded(tasks[grade.exercise], grade.variant):
            yield "lost points in a task that was reworded after it was handed out", place


def _may_replay_differently(task: Task | None, claims: Sequence[Claim]) -> bool:
    """Return whether the learner had another build. An incident hides only choices, which no build changes."""
    is_incident = task is not None and task.policy.is_from_pool
    return not is_incident and any(claim.build not in ("", build_id()) for claim in claims)


def _penalties(record: LearnerGrades, grade: Grade, earned: float) -> Iterator[str]:
    """Yield the cost and the broken rules of the latest attempt, and of an earlier one that may count instead."""
    for attempt in record.attempts(grade):
        may_count = attempt is grade or attempt.earned == earned != grade.earned
        if may_count and attempt.result and attempt.result["penalty"]:
            broken = [note["text"] for note in attempt.result["notes"] if note["kind"] == "rule violation"]
            yield f"{attempt.result['penalty']} of {attempt.points} points. {' '.join(broken)}"


def _higher_score(
    record: LearnerGrades, grade: Grade, earned: float, reasons: Reasons, claims: Sequence[Claim]
) -> tuple[str, str] | None:
    """Return the problem and its evidence, if the learner could point to a higher score than they *earned*."""
    if DECISION in reasons:
        score = max(attempt.earned or 0 for attempt in record.attempts(grade))
        if score > earned + reasons.get(LATE, 0) + 0.01:
            return "your decision gives less than the best attempt scores now", f"it scores {score}"
        return None
    best = max((claim.best for claim in claims), default=0)
    if best > max(grade.earned or 0, earned) and UNSEEN_RULE not in reasons:
        return "the hand-in claims a higher score from before", f"it says that Check once showed {best}"
    return None


def _behind_teammates(members: Sequence[tuple[LearnerGrades, FinalGrades]], assignment: Assignment) -> Iterator[str]:
    """Yield the grades that are lower because a teammate has a better answer, and not by a decision or a penalty."""
    exams = {task.id for task in assignment.exercises if isinstance(task, Exam)}
    marks = [(final.learner, mark) for _, final in members for mark in final.marks if mark.exercise not in exams]
    scores: defaultdict[tuple[str, str], float] = defaultdict(int)
    for record, _ in members:
        for grade in record.grades:
            scores[record.learner, grade.exercise] = max(one.earned or 0 for one in record.attempts(grade))
    for learner, mark in marks:
        task = mark.exercise
        better = [one for name, one in marks if one.exercise == task and scores[name, task] > scores[learner, task]]
        best = max((other.earned or 0 for other in better), default=0)
        if mark.earned is not None and mark.earned < best:
            yield f"{learner}, {mark.exercise}: {mark.earned:g} instead of {best:g}"


def _is_reworded(task: Task, seed: str) -> bool:
    present = statement(task, task.variant(seed))
    return any(entry.text != present for entry in received(task, seed))


def _failures(grade: Grade) -> Iterator[str]:
    if grade.status == "missing":
        yield "have no answer"
    elif grade.result is not None:
        yield from (f'failed "{goal["id"]}"' for goal in grade.result["goals"] if goal["earned"] < goal["points"])
        if grade.result["penalty"]:
            yield "broke a rule"


def _has_late_work(record: LearnerGrades, due: datetime) -> bool:
    return any(datetime.fromisoformat(grade.at) > due if grade.at else grade.late for grade in record.grades)


def _late_penalties(final: FinalGrades, due: datetime, policy: GradingPolicy) -> list[str]:
    """Return one line for each of a learner's hand-ins that has a penalty."""
    tasks_by_time = Counter((mark.submitted, mark.notes[0]) for mark in final.marks if mark.is_late)
    lines = []
    for (submitted, note), count in sorted(tasks_by_time.items()):
        arrived, deadline = (time.astimezone(policy.zone) for time in (datetime.fromisoformat(submitted), due))
        times = f"handed in {arrived:%Y-%m-%d %H:%M}, due {deadline:%Y-%m-%d %H:%M %Z}"
        lines.append(f"{final.learner}: {times}; {note} ({count} of {len(final.marks)} tasks)")
    return lines

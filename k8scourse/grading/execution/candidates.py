"""The answers that a learner's files hold for one exercise: which to grade, and how the others differ from it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from k8scourse.course.learner.answer_text import answers_digest
from k8scourse.course.tasks.answer_cells import starting_answers
from k8scourse.course.tasks.handout import variant_id
from k8scourse.course.tasks.model import Task
from k8scourse.course.tasks.variants import SELF_STUDY, Variant
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.scores.grades import CLASS_VARIANT_SUBMITTED, SELF_STUDY_VARIANT_SUBMITTED
from k8scourse.scenario.diagnostics import one_of
from k8scourse.session.actions import ActionError, is_log, parse_log
from k8scourse.session.journal import continues

MAX_WARNINGS = 10
"""The maximum number of warnings kept per notebook."""


@dataclass(frozen=True, slots=True)
class Candidate:
    """A notebook, the log of an attempt, or the plain files that answer one exercise."""

    shown: str
    answers: Mapping[str, Mapping[str, str]]
    origin: Mapping[str, str] | None
    arrival: SubmissionTime
    skipped_cells: dict[str, list[str]] = field(default_factory=dict)
    """The texts of edited answer cells that a later cell replaces, by exercise."""
    doubt: str = ""
    """Why this may not be the answer that the learner meant."""
    included_cells: Sequence[str] | None = None
    """For a log, the digests of the answer cells that the workbench wrote or adopted. None for other files."""
    recorded: int = 0
    """The score that a log claims."""
    later: Mapping[str, str] | None = None
    """The final state of a lesson's task, if the learner went on after their best result."""
    log_digest: str = ""
    log_checksum: str = ""


def rank_candidates(task: Task, variant: Variant, files: Sequence[Candidate]) -> list[Candidate]:
    """Return the files that answer *exercise*, with the one to grade last.

    Edited answers replace unchanged ones, an answer to the assigned variant replaces practice in the self-study
    variant, and a log replaces the copies of its earlier states. Of the rest, a file that was made for the exercise
    takes precedence, then an answer that was typed by hand, then a log, and then the last by path.
    """
    having = [one for one in files if task.id in one.answers]
    if len(having) > 1:
        having = [one for one in having if not is_unchanged(task, variant, one)] or having
        having = [one for one in having if not _is_other_variant(task, variant, one)] or having
        logs = [one for one in having if one.included_cells is not None]
        # Logs that differ only in time include each other, so the one that ran longest goes first.
        logs.sort(key=lambda log: _seconds_waited(log.answers[task.id]), reverse=True)
        for log in logs:
            if log in having:
                having = [one for one in having if not _includes(task, log, one)]

    def rank(one: Candidate) -> tuple[bool, ...]:
        origin = origin_of(task, variant, one)
        is_own = bool(origin and origin["variant"] == variant.seed)
        is_from_log = one.included_cells is not None
        is_typed = not (is_from_log or any(map(is_log, one.answers[task.id].values())))
        return bool(origin), is_own, is_typed, is_from_log

    return sorted(having, key=rank)


def without_final_wait(answers: Mapping[str, str]) -> dict[str, str]:
    """Return an answer without the time at the end of its log, which grows whenever the task is open."""
    trimmed = dict(answers)
    for part, text in answers.items():
        if is_log(text):
            lines = text.splitlines()
            while re.fullmatch(r"wait \d+s|", lines[-1]):
                lines.pop()
            trimmed[part] = "\n".join(lines)
    return trimmed


def _seconds_waited(answers: Mapping[str, str]) -> int:
    waits = re.findall(r"^wait (\d{1,9})s$", "\n".join(answers.values()), re.MULTILINE)
    return sum(map(int, waits))


def _is_other_variant(task: Task, variant: Variant, candidate: Candidate) -> bool:
    origin = origin_of(task, variant, candidate)
    return bool(origin and variant_mismatch_reason(task, origin["variant"], variant))


def _includes(task: Task, log: Candidate, other: Candidate) -> bool:
    """Return whether *other* is an earlier state of the attempt whose log is *log*."""
    answers, latest = other.answers[task.id], log.answers[task.id]
    if answers == latest or other.skipped_cells.get(task.id):
        return False
    if other.included_cells is None and answers_digest(answers) in (log.included_cells or ()):
        return True
    if answers.keys() != latest.keys():
        return False
    try:
        return all(
            continues(parse_log(latest[part]), parse_log(text))
            if is_log(text) and is_log(latest[part])
            else text.strip() == latest[part].strip()
            for part, text in answers.items()
        )
    except ActionError:
        return False


def describe_conflicts(task: Task, candidates: Sequence[Candidate]) -> list[str]:
    """Describe the answers to *exercise* that are left out when the last candidate is graded."""
    chosen = candidates[-1]
    given = chosen.answers[task.id]
    conflicts = [f"{one.shown} has a different answer" for one in candidates if one.answers[task.id] != given]
    conflicts += [one.doubt for one in candidates if one.doubt]
    if any(one.skipped_cells.get(task.id) and not one.doubt for one in candidates):
        conflicts.append("there are several edited answer cells, of which only the last was graded")
    names = [part.name for part in task.parts]
    if unknown_parts := sorted(set(given) - set(names)):
        expected = one_of([f"part {name}" if name else "an answer without a part" for name in names])
        actual = f"part {unknown_parts[0]}" if unknown_parts[0] else "no part"
        conflicts.append(f"there is an answer to {actual}; expected {expected}")
    return conflicts[:MAX_WARNINGS]


def origin_of(task: Task, variant: Variant, candidate: Candidate) -> Mapping[str, str] | None:
    """Return a file's metadata if it is for *exercise*. A handout's ID of *variant* is replaced by the seed."""
    origin = candidate.origin
    if origin is None or origin["exercise"] != task.id:
        return None
    return {**origin, "variant": variant.seed} if origin["variant"] == variant_id(variant.seed) else origin


def is_unchanged(task: Task, variant: Variant, candidate: Candidate) -> bool:
    """Return whether the answer cells still contain the starter text."""
    given = candidate.answers[task.id]
    return all(given.get(part, "").strip() == text for part, text in starters(task, variant, candidate).items())


def starters(task: Task, variant: Variant, candidate: Candidate) -> dict[str, str]:
    """Return the stripped text that each answer cell had when the notebook was handed out."""
    if (origin := origin_of(task, variant, candidate)) is not None:
        variant = task.variant(origin["variant"])
    return {part: text.strip() for part, text in starting_answers(task, task.instance(variant)).items()}


def variant_mismatch_reason(task: Task, submitted: str, graded: Variant) -> str:
    """Return a message if self-study work is graded as a class variant or vice versa, otherwise "".

    Unlike using a classmate's variant, this is a setup error that would make correct answers fail.
    """
    if (submitted == SELF_STUDY) == (graded.seed == SELF_STUDY):
        return ""
    if task.variant(submitted).values == graded.values:
        return ""
    return SELF_STUDY_VARIANT_SUBMITTED if submitted == SELF_STUDY else CLASS_VARIANT_SUBMITTED

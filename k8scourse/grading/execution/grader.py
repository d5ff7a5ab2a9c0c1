"""Grading of one submission: matches answers to exercises and runs the checks.

The variant comes from the roster and the record, never from the files. Only their exercise version is trusted,
so that an answer is not graded against checks it was not written for.

An answer loses points only if it is certain to be the learner's answer. If there is a different one, or a file that was
not read may hold one, anything less than full points is pending.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import NamedTuple

from k8scourse import __version__
from k8scourse.course.checking.answers import MAX_ANSWER_LENGTH, is_empty
from k8scourse.course.checking.result import ResultCache
from k8scourse.course.exam.generator import Exam
from k8scourse.course.tasks.assignment_file import normalized_id
from k8scourse.course.tasks.model import DEFAULT_MAX_STEPS, Task
from k8scourse.course.tasks.variants import SELF_STUDY, Variant
from k8scourse.grading.classroom.assigned import asks_the_same, received, regrading_doubt
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.classroom.written import GradedItem, WrittenQuestion
from k8scourse.grading.execution.cache import LruResultCache
from k8scourse.grading.execution.candidates import (
    MAX_WARNINGS,
    Candidate,
    describe_conflicts,
    is_unchanged,
    origin_of,
    rank_candidates,
    variant_mismatch_reason,
    without_final_wait,
)
from k8scourse.grading.execution.reader import SubmissionReader
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest, make_check_request
from k8scourse.grading.execution.workers import (
    RequestExecutor,
    WorkerClosedError,
    WorkerDiedError,
    WorkerStartError,
    WorkerTimeoutError,
)
from k8scourse.grading.sanitize import canonical_json, digest
from k8scourse.grading.scores.grades import (
    UNCHANGED,
    UNCHANGED_TEMPLATE,
    Grade,
    LearnerGrades,
    Status,
    first_reason,
    with_waived_goals,
)
from k8scourse.grading.submissions.discovery import RejectedFile, Submission, fingerprint
from k8scourse.grading.submissions.unread import UnreadFile
from k8scourse.host.build import build_id

MAX_ATTEMPTS = 20
"""The maximum number of graded attempts per exercise."""

_PENDING_PROBLEMS = ("not simulated", "defect", "too long")
"""The problems that are caused by a limit of the simulator and say nothing about the quality of an answer."""


class GradingEntry(NamedTuple):
    """A learner and their submission."""

    learner: Learner
    submission: Submission | None
    on_roster: bool = True
    unmatched: tuple[str, ...] = ()
    """The names of other submissions that may be this learner's."""


@dataclass(frozen=True)
class Grader:
    """Grades submissions with a given set of exercises, secret and step limit."""

    exercises: Sequence[Task]
    known: Sequence[str]
    """The ids of all exercises of the course, graded or not."""
    secret: str | None = None
    max_steps: int = DEFAULT_MAX_STEPS
    regrade: frozenset[str] = frozenset()
    """Exercises fixed after distribution. Answers to earlier versions are graded against the current one."""
    results: ResultCache = field(default_factory=LruResultCache)
    """JSON results by input digest, so identical answers are checked once."""
    seeds: LruResultCache = field(default_factory=LruResultCache)
    """One representative seed per set of variant values, to minimize the distinct seeds that workers see."""
    memory: Path | None = None
    """The workers' shared simulation cache file. Answers that differ only in formatting share an entry."""
    questions: Sequence[WrittenQuestion] = ()
    """The written questions, whose answers are collected and left pending."""
    dropped_faults: frozenset[str] = frozenset()
    """Unfair faults of exams. The goal that had one earns its points."""

    @property
    def items(self) -> list[GradedItem]:
        """Everything that gets a grade."""
        return [*self.exercises, *self.questions]

    def key(self, entry: GradingEntry) -> str:
        """Return a digest of all inputs that affect the grades of *entry*."""
        submission = entry.submission
        paths = (*submission.notebooks, *submission.other_files) if submission else ()
        files = [[submission.display_path(path), fingerprint(path)] for path in paths] if submission else []
        rejected_files = [[item.file, item.reason] for item in submission.rejected_files] if submission else []
        times = (
            [[submission.display_path(path), *arrival] for path, arrival in submission.arrivals.items()]
            if submission
            else []
        )
        graded: list[object] = []
        for task in self.exercises:
            seed = self.variant(task, entry).seed
            graded.append([task.id, task.grading_digest, seed, repr(task.assigned.get(seed)), task.id in self.regrade])
        graded += [[question.id, question.version] for question in self.questions]
        graded += sorted(self.dropped_faults)
        owner = [entry.learner.id, entry.on_roster, entry.unmatched, entry.learner.more.get("group")]
        return digest([build_id(), self.max_steps, self.known, owner, graded, files, rejected_files, times])

    def variant(self, task: Task, entry: GradingEntry) -> Variant:
        """Return the learner's variant of *exercise*."""
        return variant_for(task, entry.learner.id, self.secret)

    def evaluate(
        self, task: Task, variant: Variant, answers: Mapping[str, str], call: Callable[[WorkerRequest], Reply]
    ) -> Reply:
        """Check *answers* through *call*, caching the reply by variant and answers."""
        variant_key = digest([task.id, task.grading_digest, dict(variant.values)])
        key = digest([variant_key, dict(answers), self.max_steps])
        try:
            reply = json.loads(self.results.get(key) or "")
        except ValueError:  # missing or corrupt
            seed = self.seeds.get(variant_key) or variant.seed
            self.seeds.put(variant_key, seed)
            reply = call(make_check_request(task, seed, answers, self.max_steps, self.memory))
            if "error" in reply:
                return reply
            known = canonical_json(reply)
            self.results.put(key, known)
            reply = json.loads(known)
        return {
            **reply,
            "result": {**reply["result"], "variant": variant.seed, "simulator": f"{__version__}+{build_id()}"},
        }

    def grade(self, entry: GradingEntry, performer: RequestExecutor) -> LearnerGrades:
        """Grade one learner. An invalid submission never raises; a closed pool raises WorkerClosedError."""
        if not entry.on_roster:
            rejected = RejectedFile("", "is not on the roster; nothing was graded")
            return LearnerGrades(entry.learner.id, (), (rejected,))
        try:
            return _Grading(self, entry, performer).grades()
        except (WorkerClosedError, WorkerStartError):
            raise
        except Exception as error:  # noqa: BLE001 - whatever one learner's files cause affects only that learner
            reason = f"internal error in k8scourse: {type(error).__name__}"
            contents = self.key(entry)[:12]
            grades = [
                replace(self.ungraded(item, entry), status="unread", reason=reason, fingerprint=contents)
                for item in self.items
            ]
            return LearnerGrades(entry.learner.id, tuple(grades), final=False)

    def ungraded(self, item: GradedItem, entry: GradingEntry) -> Grade:
        """Return a pending grade without a reason."""
        seed = self.variant(item, entry).seed if isinstance(item, Task) else SELF_STUDY
        return Grade(item.id, item.version, seed, item.points, None, "not graded")


class _Grading:
    """The state of grading one submission."""

    def __init__(self, grader: Grader, entry: GradingEntry, performer: RequestExecutor) -> None:
        self.grader = grader
        self.entry = entry
        self.performer = performer
        self.files = SubmissionReader(
            {exercise: grader.variant(exercise, entry) for exercise in grader.exercises},
            grader.questions,
            grader.known,
            self._call,
        )
        self.final = True
        self.answers: dict[str, Mapping[str, str]] = {}

    def grades(self) -> LearnerGrades:
        notebooks = self.files.read(self.entry.submission, self.entry.unmatched)
        attempts = [self._grade_attempts(exercise, notebooks) for exercise in self.grader.exercises]
        attempts += [[self._collect_written(question)] for question in self.grader.questions]
        last = tuple(self._with_authors(self._with_time(grades[-1]), notebooks) for grades in attempts)
        earlier = tuple(grade for grades in attempts for grade in grades[:-1])
        fields = self.entry.learner.id, last, tuple(self.files.rejected_files), self.final, earlier
        excerpts = self.files.excerpts if any(grade.status in ("unread", "ambiguous") for grade in last) else {}
        return LearnerGrades(*fields, self.answers, excerpts)

    def _with_authors(self, grade: Grade, files: Sequence[Candidate]) -> Grade:
        """Note the signs of somebody else's work. The members of a group hand in one file."""
        learner = self.entry.learner
        others = [name for name in self.files.learner_ids if normalized_id(name) != normalized_id(learner.id)]
        is_foreign = others and self.grader.secret and "group" not in learner.more
        origin = next((one.origin for one in files if one.shown == grade.notebook), None)
        logs = {one.log_digest for one in files if one.log_digest and one.origin == origin}
        return replace(grade, other_id=others[0] if is_foreign else "", has_unrelated_logs=len(logs) > 1)

    def _with_time(self, grade: Grade) -> Grade:
        """Give unread work the latest submission time, so that whoever grades it by hand sees if it is late."""
        arrivals = self.entry.submission.arrivals.values() if self.entry.submission else ()
        if grade.status != "unread" or grade.at or not arrivals:
            return grade
        return replace(grade, at=max(one.at for one in arrivals), late=any(one.late for one in arrivals) or None)

    def _call(self, request: WorkerRequest) -> Reply:
        try:
            reply = self.performer.call(request)
            self.final = self.final and not reply.get("retry")
            return reply
        except WorkerTimeoutError as error:
            text = f"takes longer than {error} to {request['do']}"
        except WorkerDiedError:
            text = f"crashed the process that tried to {request['do']} it, possibly by running out of memory"
        self.final = False
        return {"error": text}

    # written questions

    def _collect_written(self, question: WrittenQuestion) -> Grade:
        """Return a pending grade for the latest written answer, or the grade for having none."""
        blank = self.grader.ungraded(question, self.entry)
        submitted = self.files.written.get(question.id, [])
        edited = [(arrival, file) for arrival, file in submitted if file.text]
        others = [item.id for item in self.grader.items if item is not question]
        if not edited:
            unread = [file for file in self.files.unread if not submitted or file.may_answer(question.id, others, "")]
            absent = [] if submitted else self.files.incomplete_downloads(question)
            grade = _without_answer(blank, [*unread, *absent], self.files.rejected_files)
            return replace(grade, reason=UNCHANGED_TEMPLATE) if submitted and grade.status == "missing" else grade
        edited.sort(key=lambda entry: (entry[0].at, bool(entry[0].late)))
        files = [file for arrival, file in edited if arrival == edited[-1][0]]
        # An answer that was handed in again keeps the time at which it was first complete.
        first_arrivals = {}
        for arrival, file in edited:
            if any(file.text == latest.text for latest in files):
                first_arrivals.setdefault(file.text, arrival)
        completed = list(first_arrivals.values())[-1]
        texts = [file.text if len(files) == 1 else f"{file.shown}:\n{file.text}" for file in files]
        self.answers[question.id] = {"": "\n\n".join(texts)}
        return replace(
            blank,
            status="written",
            reason="a written answer is graded by the instructor",
            notebook=files[0].shown,
            at=completed.at,
            late=completed.late,
            fingerprint=_short_digest([file.text for file in files]),
        )

    # exercises

    def _grade_attempts(self, task: Task, notebooks: Sequence[Candidate]) -> list[Grade]:
        """Grade the most recent attempts, up to the limit, in chronological order."""
        times = sorted({notebook.arrival.at for notebook in notebooks if task.id in notebook.answers})
        if len(times) < 2:
            return [self._grade(task, notebooks)]
        return [
            self._grade(task, [notebook for notebook in notebooks if notebook.arrival.at == at])
            for at in times[-MAX_ATTEMPTS:]
        ]

    def _grade(self, task: Task, notebooks: Sequence[Candidate]) -> Grade:
        variant = self.grader.variant(task, self.entry)
        blank = self.grader.ungraded(task, self.entry)
        candidates = rank_candidates(task, variant, notebooks)
        if not candidates:
            unread = [*self.files.unread, *self.files.incomplete_downloads(task)]
            return _without_answer(blank, unread, self.files.rejected_files)
        chosen = candidates[-1]
        blank = replace(blank, notebook=chosen.shown, at=chosen.arrival.at, late=chosen.arrival.late)
        blank = replace(blank, log_digest=chosen.log_digest, log_checksum=chosen.log_checksum)
        grade, chosen = self._evaluate_best_state(task, variant, chosen, blank)
        self.answers[task.id] = chosen.answers[task.id]
        others = [other.id for other in self.grader.items if other is not task]
        texts = [chosen.answers[task.id].get(part.name, "") for part in task.parts]
        answer = "" if grade.reason == UNCHANGED or any(map(is_empty, texts)) else "\n".join(texts)
        unread = [file for file in self.files.unread if file.may_answer(task.id, others, answer)]
        conflicts = describe_conflicts(task, candidates)
        # With hidden goals, the workbench cannot test every rule.
        unseen_penalty = grade.result["penalty"] if grade.result and task.has_hidden_goals else 0
        if grade.earned is not None and grade.earned + unseen_penalty < chosen.recorded:
            conflicts.append(f"the workbench recorded {chosen.recorded}")
        for other in candidates[:-1]:
            self.files.keep_excerpt(other.shown, "\n".join(other.answers[task.id].values()))
        contents = [
            digest([without_final_wait(one.answers[task.id]), one.skipped_cells.get(task.id) or None])
            for one in candidates
        ]
        grade = replace(grade, fingerprint=_short_digest([*contents, *(file.content for file in unread)]))
        doubts = "; ".join([*conflicts, *map(str, unread[:MAX_WARNINGS])])
        if not doubts:
            return grade
        if grade.earned is None or grade.earned == grade.points:
            return replace(grade, remark="; ".join(filter(None, [grade.remark, doubts])))
        reason = f"{chosen.shown} earns {grade.earned} of {grade.points} points, but {doubts}"
        return replace(grade, earned=None, status="ambiguous" if conflicts else "unread", reason=reason)

    def _evaluate_best_state(
        self, task: Task, variant: Variant, chosen: Candidate, blank: Grade
    ) -> tuple[Grade, Candidate]:
        """Evaluate an answer, and the later state of a lesson's task if that can be better."""
        grade = self._evaluate(task, variant, chosen, blank)
        if chosen.later is None or grade.earned == grade.points:
            return grade, chosen
        later = replace(chosen, answers={task.id: chosen.later})
        other = self._evaluate(task, variant, later, blank)
        if other.earned is None or other.earned > (other.points - 1 if grade.earned is None else grade.earned):
            return other, later
        return grade, chosen

    def _evaluate(self, task: Task, variant: Variant, chosen: Candidate, blank: Grade) -> Grade:
        origin = origin_of(task, variant, chosen)
        # A plain file names no version, so it may answer the first one that was handed out.
        version = origin["version"] if origin else next(iter(received(task, variant.seed)), task).version
        grade = self._check(task, variant, chosen, blank)
        if grade.earned in (None, grade.points):
            return grade
        status: Status = "other version"
        if grade.own_variant is False:
            status = "other variant"
            doubt = "the learner worked with other values than the assigned ones"
        elif asks_the_same(task, variant, version):
            return grade
        elif task.id not in self.grader.regrade:
            doubt = f"it was made for version {version} and not {task.version}; list it under `regrade` to accept that"
        elif not (doubt := regrading_doubt(task, variant, version)):
            return grade
        reason = f"earns {grade.earned} of {grade.points} points, but {doubt}"
        return replace(grade, earned=None, status=status, reason=reason)

    def _check(self, task: Task, variant: Variant, chosen: Candidate, blank: Grade) -> Grade:
        if origin := origin_of(task, variant, chosen):
            if reason := variant_mismatch_reason(task, origin["variant"], variant):
                return replace(blank, status="other variant", reason=reason)
            if task.has_notebook:  # Everyone has the same variant of it, with any secret.
                blank = replace(blank, own_variant=origin["variant"] == variant.seed)
            if blank.own_variant is False:
                blank = replace(
                    blank, remark="the notebook was made for another variant; grading uses the assigned one"
                )
        given = chosen.answers[task.id]
        answers = {part.name: given[part.name] for part in task.parts if part.name in given}
        reply = self.grader.evaluate(task, variant, answers, self._call)
        if "error" in reply:
            return replace(blank, reason=reply["error"])
        result = reply["result"]
        if isinstance(task, Exam) and self.grader.dropped_faults:
            dropped = [one.topic for one in task.faults(variant) if task.fault_name(one) in self.grader.dropped_faults]
            result = with_waived_goals(result, dropped)
        is_oversized = any(len(text) > MAX_ANSWER_LENGTH for text in answers.values())
        is_pending = result["problem"] and (is_oversized or result["problem"]["kind"] in _PENDING_PROBLEMS)
        return replace(
            blank,
            earned=None if is_pending else result["earned"],
            status="not graded" if is_pending else "graded",
            reason=UNCHANGED if is_unchanged(task, variant, chosen) else first_reason(result),
            result=result,
            misconceptions=tuple(reply["misconceptions"]),
        )


def _without_answer(blank: Grade, unread: Sequence[UnreadFile], rejected_files: Sequence[RejectedFile]) -> Grade:
    """Return the grade of an exercise for which no answer was found. It is 0 only if every file was read."""
    unread = [file for file in unread if file.only in ("", blank.exercise)]
    if not unread:
        explanations = [rejected.reason for rejected in rejected_files if not rejected.file]
        return replace(blank, earned=0, status="missing", reason="; ".join(["no answer", *explanations]))
    likeliest = min(unread, key=lambda file: (not file.is_named_after(blank.exercise), file.kind == "harmless"))
    return replace(
        blank,
        status="unread",
        reason=f"no answer; {likeliest}",
        notebook=likeliest.file,
        fingerprint=_short_digest([file.content for file in unread]),
    )


def _short_digest(contents: Sequence[str]) -> str:
    """Return a digest that does not change when files are renamed or copied."""
    return digest(sorted(set(contents)))[:12]

"""Grading of one submission. Each attempt is graded alone, so one more upload never changes the score of another.

The variant comes from the roster and the record. A file can only select among those that the learner may use.
An answer loses points only if it is certain to be the learner's answer; otherwise, less than full points is pending.
"""

import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Literal, NamedTuple

from k8scourse import __version__
from k8scourse.checking.answers import MAX_ANSWER_LENGTH
from k8scourse.checking.result import ResultCache
from k8scourse.checking.rulings import Ruling, Rulings
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.assigned import (
    asks_the_same,
    is_another_exam,
    received,
    regrading_doubt,
    versions_that_count,
)
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.grading.classroom.written import GradedItem, WrittenQuestion
from k8scourse.grading.execution.cache import LruResultCache
from k8scourse.grading.execution.reader import MAX_WARNINGS, SubmissionReader, SubmittedAttempt, UnreadFile
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest, make_apply_request, make_check_request
from k8scourse.grading.execution.workers import (
    RequestExecutor,
    WorkerClosedError,
    WorkerDiedError,
    WorkerStartError,
    WorkerTimeoutError,
)
from k8scourse.grading.sanitize import canonical_json, digest
from k8scourse.grading.scores.grades import (
    Grade,
    LearnerGrades,
    RejectedFile,
    Standing,
    Status,
    first_reason,
    with_waived_goals,
)
from k8scourse.grading.scores.rulings import (
    RULED_STATUSES,
    CourseRulings,
    awaiting_rulings,
    cases_in,
    most_points,
    refused_penalty,
    undecided_goals,
)
from k8scourse.grading.submissions.discovery import Submission, fingerprint
from k8scourse.grading.submissions.doubts import Doubt
from k8scourse.host.build import build_id
from k8scourse.session.actions import is_log
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.assignment_file import normalized_id
from k8scourse.tasks.earlier_versions import at_version
from k8scourse.tasks.exams.model import Exam
from k8scourse.tasks.model import DEFAULT_MAX_STEPS, Task
from k8scourse.tasks.variants import SELF_STUDY, Variant
from k8scourse.upgrades.rulings import is_from_earlier_release

MAX_ATTEMPTS = 20
"""The maximum number of graded attempts per exercise."""

_PENDING_PROBLEMS = ("not simulated", "defect", "too long")
"""The problems that are caused by a limit of the simulator and say nothing about the quality of an answer."""


class GradingEntry(NamedTuple):
    """A learner and their submission."""

    learner: Learner
    submission: Submission | None
    on_roster: bool = True
    doubts: tuple[Doubt, ...] = ()
    """The other submissions that may be this learner's."""
    standing: Standing = Standing()
    account: Account | None = None
    """The learner's row in the grade sheet."""
    problem: str = ""
    """Why the submission counts for nobody on the roster, with the remedy."""
    suggestion: str = ""
    """Who on the roster may have sent it."""
    foreign_uploads: tuple[str, ...] = ()
    """The uploads that counted for the learner in an earlier run, and no longer do."""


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
    memory: Path | None = None
    """The workers' shared simulation cache file. Answers that differ only in formatting share an entry."""
    questions: Sequence[WrittenQuestion] = ()
    """The written questions, whose answers are collected and left pending."""
    dropped_faults: frozenset[str] = frozenset()
    """Unfair faults of exams. The goal that had one earns its points."""
    accept_variant: frozenset[str] = frozenset()
    """The learners who may have used any variant that was handed out."""
    omitted: frozenset[str] = frozenset()
    """The tasks and questions that were handed out, and whose answers are ignored."""
    informed: frozenset[str] = frozenset()
    """The learners who get the answers. Only their explanations withhold nothing, and need the search for a fix."""
    postpones_search: bool = False
    """Whether to leave their grades without any explanation, so that the class's grades can be saved first."""
    rulings: CourseRulings = field(default_factory=dict)

    @property
    def items(self) -> list[GradedItem]:
        """Everything that gets a grade."""
        return [*self.exercises, *self.questions]

    def key(self, entry: GradingEntry) -> str:
        """Return a digest of all inputs that affect the grades of *entry*, apart from the rulings."""
        submission = entry.submission
        files: list[object] = []
        if submission:
            for path in (*submission.notebooks, *submission.other_files):
                files.append([submission.display_path(path), fingerprint(path), *submission.arrival(path)])
            files += [[item.file, item.reason] for item in submission.rejected_files]
        graded: list[object] = []
        for task in self.exercises:
            records = [[one.seed, repr(task.assigned.get(one.seed))] for one in self.variants(task, entry.learner)]
            graded.append([task.id, task.grading_digest, records, task.id in self.regrade])
        graded += [[question.id, question.version] for question in self.questions]
        graded += [sorted(self.dropped_faults), sorted(self.omitted), self.explanations_for(entry)]
        typed = submission.typed_names if submission else ()
        owner = [entry.learner.id, entry.on_roster, entry.doubts, typed, entry.learner.team, entry.standing]
        owner += entry.foreign_uploads
        return digest([build_id(), self.max_steps, self.known, owner, graded, files])

    def explanations_for(self, entry: GradingEntry) -> Literal["evidence", "none", "fixes"]:
        """Return how much a learner's failed goals get."""
        if entry.learner.id not in self.informed:
            return "evidence"
        return "none" if self.postpones_search else "fixes"

    def with_rulings(self, key: str, record: LearnerGrades | None) -> str:
        """Add the rulings on the cases that grading has met to a `key`, so that no other ruling outdates *record*."""
        cases = record.cases if record else ()
        return digest([key, [self.rulings.get(case) for case in cases]]) if cases else key

    def variants(self, task: Task, learner: Learner) -> list[Variant]:
        """Return the learner's variant of a task, followed by the others in which they may have worked."""
        owners = learner.variant_owners(task)
        variants = [variant_for(task, owner, self.secret) for owner in owners]
        # The file for the class gives somebody who has enrolled since then one of the others' variants.
        is_new = not (isinstance(task, Exam) or any(entry.learner in owners for entry in task.assigned.values()))
        if is_new or learner.id in self.accept_variant:
            variants += map(task.variant, task.assigned)
        return variants

    def evaluate(
        self,
        task: Task,
        variant: Variant,
        answers: Mapping[str, str],
        call: Callable[[WorkerRequest], Reply],
        *,
        explains: bool = False,
        reveals: bool = False,
    ) -> Reply:
        """Check *answers* through *call*, with the rulings. The reply also lists the `cases` that the answer has."""
        answers = {part.name: answers[part.name] for part in task.parts if part.name in answers}
        options = {"explains": explains, "reveals": reveals}
        # Each request has only the answer's own rulings, so a new ruling leaves all other results in the cache.
        rulings: dict[str, Ruling] = {}
        cases: set[str] = set()
        while "error" not in (reply := self._checked(task, variant, answers, call, rulings, options)):
            cases |= cases_in(reply["result"])
            ruled = {case for case in cases if (task.id, case) in self.rulings}
            if ruled == rulings.keys():
                return {**reply, "cases": sorted(cases)}
            rulings = {case: self.rulings[task.id, case] for case in ruled}
        return reply

    def _checked(
        self,
        task: Task,
        variant: Variant,
        answers: Mapping[str, str],
        call: Callable[[WorkerRequest], Reply],
        rulings: Rulings,
        options: Mapping[str, bool],
    ) -> Reply:
        inputs = [answers, self.max_steps, options, sorted(rulings.items())]
        key = digest([task.id, task.grading_digest, task.variant_digest(variant), *inputs])
        try:
            reply = json.loads(self.results.get(key) or "")
        except ValueError:  # missing or corrupt
            reply = call(
                make_check_request(task, variant.seed, answers, self.max_steps, self.memory, rulings=rulings, **options)
            )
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
            record = _Grading(self, entry, performer).grades()
        except WorkerClosedError, WorkerStartError:
            raise
        except Exception as error:  # noqa: BLE001 - whatever one learner's files cause affects only that learner
            reason = f"internal error in k8scourse: {type(error).__name__}"
            contents = self.key(entry)[:12]
            grades = [
                replace(self.ungraded(item, entry), status="unread", reason=reason, fingerprint=contents)
                for item in self.items
            ]
            record = LearnerGrades(entry.learner.id, tuple(grades), final=False, standing=entry.standing)
        return replace(record, foreign_uploads=entry.foreign_uploads)

    def graded_again(self, grade: Grade, performer: RequestExecutor) -> Grade:
        """Return a remembered attempt, whose upload is gone, with the present rulings. Its result has its answer."""
        task = next((one for one in self.exercises if one.id == grade.exercise), None)
        stored = grade.result
        if task is None or stored is None or grade.status not in RULED_STATUSES:
            return grade
        unknown = replace(grade, earned=None, status="other repair")
        if is_from_earlier_release(stored):  # It lacks the answer, so no ruling can reach it any more.
            return replace(unknown, result=None) if grade.earned is None else grade
        is_current = stored["rulings"] == _rulings_on(task, stored["rulings"], self.rulings)
        if is_current and (grade.earned is not None or undecided_goals(grade)):
            return grade
        if stored["version"] == task.version:
            variant = task.variant(stored["variant"])
            with suppress(WorkerTimeoutError, WorkerDiedError):
                reply = self.evaluate(task, variant, stored["answers"], performer.call)
                if "error" not in reply:
                    return awaiting_rulings(self.scored(unknown, task, variant, stored["answers"], reply))
        return replace(unknown, result=None) if undecided_goals(grade) else unknown

    def scored(self, blank: Grade, task: Task, variant: Variant, answers: Mapping[str, str], reply: Reply) -> Grade:
        """Return *blank* with the result that `evaluate` has replied."""
        result = reply["result"]
        if isinstance(task, Exam) and self.dropped_faults:
            dropped = [one for one in task.faults(variant) if task.fault_name(one) in self.dropped_faults]
            result = with_waived_goals(result, [goal for one in dropped for goal in task.goals_of(one)])
        if reply["cases"]:
            result = {**result, "answers": dict(answers), "rulings": _rulings_on(task, reply["cases"], self.rulings)}
        is_oversized = any(len(text) > MAX_ANSWER_LENGTH for text in answers.values())
        is_pending = (result["problem"] and is_oversized) or _is_undecided(result)
        return replace(
            blank,
            earned=None if is_pending else result["earned"],
            status="not graded" if is_pending else "graded",
            reason=first_reason(result),
            result=result,
        )

    def ungraded(self, item: GradedItem, entry: GradingEntry) -> Grade:
        """Return a pending grade without a reason."""
        seed = self.variants(item, entry.learner)[0].seed if isinstance(item, Task) else SELF_STUDY
        return Grade(item.id, item.version, seed, item.points, None, "not graded")


class _Grading:
    """The state of grading one submission."""

    def __init__(self, grader: Grader, entry: GradingEntry, performer: RequestExecutor) -> None:
        self.grader = grader
        self.entry = entry
        self.performer = performer
        self.files = SubmissionReader(
            {exercise: grader.variants(exercise, entry.learner) for exercise in grader.exercises},
            grader.questions,
            grader.known,
            self._call,
            grader.omitted,
        )
        self.final = True
        self.answers: dict[str, Mapping[str, str]] = {}
        self.cases: set[tuple[str, str]] = set()

    def grades(self) -> LearnerGrades:
        self.files.read(self.entry.submission, self.entry.doubts)
        attempts = [self._grade_attempts(exercise) for exercise in self.grader.exercises]
        attempts += [[self._collect_written(question)] for question in self.grader.questions]
        if files := self.files.unrelated_hand_ins():
            attempts = [[_of_unknown_author(grades[-1], files)] for grades in attempts]
        last = tuple(self._with_authors(self._with_time(grades[-1])) for grades in attempts)
        earlier = tuple(grade for grades in attempts for grade in grades[:-1])
        fields = self.entry.learner.id, last, tuple(self.files.rejected_files), self.final, earlier
        is_in_doubt = earlier or any(grade.status in ("unread", "ambiguous") for grade in last)
        record = LearnerGrades(*fields, self.answers, self.files.excerpts if is_in_doubt else {}, self.entry.standing)
        return replace(record, cases=tuple(sorted(self.cases)))

    def _with_authors(self, grade: Grade) -> Grade:
        """Note the signs of somebody else's work."""
        learner = self.entry.learner
        own = set(map(normalized_id, (learner.id, *learner.team)))
        others = sorted(name for name in self.files.learner_ids if normalized_id(name) not in own)
        return replace(grade, other_id=others[0] if others and self.grader.secret else "")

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
        submitted = self.files.written[question.id]
        edited = sorted((file for file in submitted if file.text), key=lambda file: (file.arrival.at, file.text))
        if not edited:
            unread = [file for file in self.files.unread(question) if not submitted or file.kind != "harmless"]
            absent = [] if submitted else self.files.incomplete_downloads(question)
            grade = _without_answer(blank, [*unread, *absent], self.files.rejected_files)
            if submitted and grade.status == "missing":
                return replace(grade, reason="the written answer is empty", reason_code="empty text")
            return grade
        # The instructor reads every text that may be the latest. Each keeps the time at which it first arrived.
        latest = {file.text for file in edited if file.arrival.at in ("", edited[-1].arrival.at)}
        files = [next(file for file in edited if file.text == text) for text in sorted(latest)]
        completed = max((file.arrival for file in files), key=lambda time: (not time.at, time.at, time.late is None))
        texts = [file.text if len(files) == 1 else f"{file.shown}:\n{file.text}" for file in files]
        self.answers[question.id] = {"": "\n\n".join(texts)}
        return replace(
            blank,
            status="written",
            reason="a written answer is graded by the instructor",
            notebook=files[0].shown,
            at=completed.at,
            late=completed.late,
            upload=completed.upload,
            fingerprint=_short_digest([file.text for file in files]),
        )

    # exercises

    def _grade_attempts(self, task: Task) -> list[Grade]:
        """Return the grade of each attempt, oldest first. If their order is unknown, the best comes last."""
        attempts = self._real_attempts(task)
        if not attempts:
            unread = [*self.files.unread(task), *self.files.incomplete_downloads(task)]
            return [_without_answer(self.grader.ungraded(task, self.entry), unread, self.files.rejected_files)]
        graded = []
        for attempt in attempts:
            grade, state = self._grade_in_any_variant(task, attempt)
            graded.append((replace(grade, is_continued=any(one.continues(attempt) for one in attempts)), state))
        graded.sort(key=_rank)
        best_first = {}
        for grade, attempt in reversed(graded):  # Two files may differ only in how long the task was open.
            best_first.setdefault((grade.fingerprint, grade.upload or grade.at), (grade, attempt))
        *earlier, (grade, attempt) = reversed(best_first.values())
        self.answers[task.id] = attempt.answers
        grade = self._explained(task, attempt, grade)
        for _, other in earlier:
            self.files.keep_excerpt(other.shown, "\n".join(other.answers.values()))
        # A plain file may be only a part of the answer, or a script may need the files beside it.
        may_be_attached = attempt.source == "plain file" or grade.reason_code == "untouched"
        kinds = ("damaged", "attachment") if may_be_attached else ("damaged",)
        if unread := [file for file in self.files.unread(task) if file.kind in kinds]:
            contents = [_content_digest(attempt), *(file.content for file in unread)]
            grade = _doubted(grade, "unread", "; ".join(map(str, unread[:MAX_WARNINGS])))
            if grade.status == "unread":
                grade = replace(grade, fingerprint=_short_digest(contents))
        # A missing ruling comes last, so that it cannot hide another reason for a pending grade.
        return [awaiting_rulings(one) for one in (*self._with_best_explained(task, earlier, grade), grade)]

    def _with_best_explained(
        self, task: Task, earlier: Sequence[tuple[Grade, SubmittedAttempt]], latest: Grade
    ) -> list[Grade]:
        """Return the grades of the earlier attempts. One that is better than the latest may count instead."""
        most = max((grade.earned or 0 for grade, _ in earlier), default=0)
        may_count = most > (latest.earned or 0)
        return [
            self._explained(task, attempt, grade) if may_count and grade.earned == most else grade
            for grade, attempt in earlier
        ]

    def _explained(self, task: Task, attempt: SubmittedAttempt, grade: Grade) -> Grade:
        """Add the diagnosis of each failed goal, and the mistakes. If that fails, the grade stands without them."""
        scored = grade.result
        explanations = self.grader.explanations_for(self.entry)
        if scored is None or explanations == "none" or not needs_explanation(grade):
            return grade
        checked = task if scored["version"] == task.version else at_version(task, scored["version"])
        reveals = explanations == "fixes"
        answers = attempt.answers
        reply = self.grader.evaluate(checked, attempt.variant, answers, self._call, explains=True, reveals=reveals)
        if "error" in reply:
            return grade
        goals = []
        for goal, explained in zip(scored["goals"], reply["result"]["goals"], strict=True):
            goals.append(explained if goal["verdict"] == "failed" else goal)  # The instructor may have waived it.
        result = {**scored, "goals": goals, "mistakes": reply["result"]["mistakes"]}
        reason = first_reason(result) if grade.reason == first_reason(scored) else grade.reason
        return replace(grade, result=result, reason=reason)

    def _real_attempts(self, task: Task) -> list[SubmittedAttempt]:
        """Return the latest attempts. Starter text and practice count only if there is nothing else."""
        attempts = self.files.attempts[task.id]
        if len(attempts) > 1:
            attempts = [one for one in attempts if not one.is_unchanged(task)] or attempts
            attempts = [one for one in attempts if not one.is_practice] or attempts
        attempts = sorted(attempts, key=lambda one: (one.arrival.at, _content_digest(one)))
        for skipped in attempts[:-MAX_ATTEMPTS]:
            reason = f"was not graded: the limit is {MAX_ATTEMPTS} attempts"
            self.files.reject(UnreadFile(skipped.shown, reason, reason, "harmless", (task.id,)))
        return attempts[-MAX_ATTEMPTS:]

    def _grade_in_any_variant(self, task: Task, attempt: SubmittedAttempt) -> tuple[Grade, SubmittedAttempt]:
        """Grade a group's file that names no variant in each of those that its members have received."""
        best = self._grade(task, attempt)
        if attempt.declared_seed or not self.entry.learner.team:
            return best
        for owner in self.entry.learner.variant_owners(task):
            variant = variant_for(task, owner, self.grader.secret)
            if best[0].earned != best[0].points and variant.seed in task.assigned.keys() - {attempt.variant.seed}:
                other = self._grade(task, replace(attempt, variant=variant))
                best = other if _may_be_better(other[0], best[0]) else best
        return best

    def _grade(self, task: Task, attempt: SubmittedAttempt) -> tuple[Grade, SubmittedAttempt]:
        """Grade one attempt, and return it in the state that was graded."""
        grade = self._evaluate(task, attempt)
        if attempt.later is not None and grade.earned != grade.points:
            later = replace(attempt, answers=attempt.later)
            other = self._evaluate(task, later)
            if _may_be_better(other, grade):
                grade, attempt = other, later
            elif not _may_be_better(grade, other) and not later.is_unchanged(task):
                # The report explains the last try. The instructor's decisions still belong to the same answer.
                grade, attempt = replace(other, fingerprint=grade.fingerprint), later
        # The workbench knows no rulings, and with hidden goals, it cannot test every rule.
        unseen_penalty = grade.result["penalty"] if grade.result and task.has_hidden_goals else refused_penalty(grade)
        if grade.earned is not None and grade.earned + unseen_penalty < attempt.recorded:
            grade = _doubted(grade, "ambiguous", f"the workbench recorded {attempt.recorded}")
        if attempt.doubt:
            grade = _doubted(grade, "ambiguous", attempt.doubt)
        if grade.earned not in (None, grade.points):
            if task.policy.has_notebook and (doubt := self._doubt_about_key(task, attempt, grade)):
                return _doubted(grade, "not graded", doubt), attempt
            grade = self._with_saved_files(task, attempt, grade)
        # In an exam, nothing has shown the learner what their earlier work was worth.
        if grade.earned == 0 or (task.policy.is_timed and grade.earned not in (None, grade.points)):
            grade = self._with_discarded_work(task, attempt, grade)
        return grade, attempt

    def _doubt_about_key(self, task: Task, attempt: SubmittedAttempt, grade: Grade) -> str:
        """Grade the reference solution as this learner's answer. Return why a hidden goal must not count, or ""."""
        lost = _lost_goals(grade) & task.instance(attempt.variant).hidden_goals
        if not lost or attempt.is_unchanged(task):
            return ""
        if not (solutions := task.correct_answers(attempt.variant)):
            return "there is no reference solution with which to test the hidden goals"
        reference = self._check(task, replace(attempt, answers=as_answers(task, solutions[0], attempt.variant)))
        if reference.earned is None:
            # Its reason may quote the solution, and the learner reads this one.
            return "the reference solution cannot be graded in this learner's variant"
        if unearned := sorted(lost & _lost_goals(reference)):
            return f"the reference solution does not meet {', '.join(unearned)} in this learner's variant either"
        return ""

    def _with_discarded_work(self, task: Task, attempt: SubmittedAttempt, grade: Grade) -> Grade:
        """Make a grade pending unless the work before Start over is known to earn no more."""
        doubt = "the learner started over too often to grade all their work" if attempt.has_more_discarded else ""
        for answers in reversed(attempt.discarded):
            earned = most_points(self._check(task, replace(attempt, answers=answers)))
            if (earned or 0) > (most_points(grade) or 0):
                return _doubted(grade, "ambiguous", f"the work before Start over would earn {earned}")
            if earned is None:
                doubt = "the work before Start over could not be graded"
        return _doubted(grade, "ambiguous", doubt) if doubt else grade

    def _with_saved_files(self, task: Task, attempt: SubmittedAttempt, grade: Grade) -> Grade:
        """Make a grade pending if the files that the learner has saved but not applied would earn more."""
        answers = attempt.later or attempt.answers
        if task.project or not any(map(is_log, answers.values())):
            return grade
        reply = self._call(make_apply_request(task, attempt.variant.seed, answers))
        if "error" in reply:
            return _doubted(grade, "not graded", f"applying its saved files {reply['error']}")
        for paths, applied in reply["trials"]:
            trial = self._check(task, replace(attempt, answers=applied))
            if _may_be_better(trial, grade):
                earned = most_points(trial)
                outcome = "could not be graded" if earned is None else f"would earn {earned}"
                return _doubted(grade, "not applied", f"{', '.join(paths)} was saved and not applied, and {outcome}")
        return grade

    def _evaluate(self, task: Task, attempt: SubmittedAttempt) -> Grade:
        variant = attempt.variant
        # A plain file names no version, so it may answer the first one that was handed out.
        version = attempt.version or next(iter(received(task, variant.seed)), task).version
        grade = self._check(task, attempt)
        is_changed = task.id not in self.grader.regrade and is_another_exam(task, variant, version)
        if grade.earned is None or (grade.earned == grade.points and not is_changed):
            return grade
        status: Status = "other version"
        if grade.own_variant is False:
            status = "other variant"
            doubt = "the learner worked with other values than the assigned ones"
        elif is_changed:
            doubt = "the exam's starting state or stated values have changed; undo that, or list it under `regrade`"
        elif asks_the_same(task, variant, version) or version in self._earlier_versions(task, attempt):
            return grade
        elif task.id not in self.grader.regrade:
            doubt = f"it was made for version {version} and not {task.version}; list it under `regrade` to accept that"
        elif not (doubt := regrading_doubt(task, variant, version)):
            return grade
        reason = f"earns {grade.earned} of {grade.points} points, but {doubt}"
        return replace(grade, earned=None, status=status, reason=reason, reason_code="")

    def _earlier_versions(self, task: Task, attempt: SubmittedAttempt) -> list[str]:
        if task.id in self.grader.regrade:
            return []
        return versions_that_count(task, attempt.variant.seed, attempt.version)

    def _check(self, task: Task, attempt: SubmittedAttempt) -> Grade:
        """Return the best grade that the present checks or those that the learner received give."""
        grade = self._check_version(task, attempt)
        for version in self._earlier_versions(task, attempt):
            if grade.earned == grade.points:
                break
            earlier = self._check_version(at_version(task, version), attempt)
            if not _may_be_better(earlier, grade) or _is_repaired_check(earlier, grade):
                continue
            if earlier.earned is None or any(one.version == version for one in received(task, attempt.variant.seed)):
                grade = replace(earlier, version=task.version)
            else:
                # A learner who has not updated cannot be told from one who has edited the version in their file.
                doubt = (
                    f"it would earn {earlier.earned} with the earlier checks that it names, which were not assigned; "
                    "set the points if the learner had not updated k8scourse"
                )
                grade = _doubted(grade, "other version", doubt)
        return grade

    def _check_version(self, task: Task, attempt: SubmittedAttempt) -> Grade:
        variant = attempt.variant
        blank = Grade(
            *(task.id, task.version, variant.seed, task.points, None, "not graded"),
            notebook=attempt.shown,
            at=attempt.arrival.at,
            late=attempt.arrival.late,
            upload=attempt.arrival.upload,
            fingerprint=_short_digest([_content_digest(attempt)]),
            log_digest=attempt.log_digest,
            log_checksum=attempt.log_checksum,
        )
        if attempt.declared_seed and task.policy.has_notebook:  # Everyone has the same variant of a lesson's task.
            blank = replace(blank, own_variant=attempt.declared_seed == variant.seed)
        if blank.own_variant is False:
            blank = replace(blank, remark="the notebook was made for another variant; grading uses the assigned one")
        answers = {part.name: attempt.answers[part.name] for part in task.parts if part.name in attempt.answers}
        reply = self.grader.evaluate(task, variant, answers, self._call)
        if "error" in reply:
            return replace(blank, reason=reply["error"])
        self.cases.update((task.id, case) for case in reply["cases"])
        grade = self.grader.scored(blank, task, variant, answers, reply)
        if attempt.is_unchanged(task):
            return replace(grade, reason="the exercise was handed in without an answer", reason_code="untouched")
        return grade


def _rulings_on(task: Task, cases: Iterable[str], rulings: CourseRulings) -> dict[str, bool | None]:
    """Return whether each case is accepted, or None if it has no ruling."""
    return {case: rulings[task.id, case].is_accepted if (task.id, case) in rulings else None for case in cases}


def needs_explanation(grade: Grade) -> bool:
    """Return whether an answer was checked and has lost points."""
    result = grade.result
    return result is not None and result["earned"] != result["points"] and not _is_undecided(result)


def _is_undecided(result: Mapping[str, Any]) -> bool:
    return bool(result["problem"]) and result["problem"]["kind"] in _PENDING_PROBLEMS


def _may_be_better(other: Grade, grade: Grade) -> bool:
    """Return whether *other* replaces a grade that lacks points. Only full points outrank a pending grade."""
    if other.earned is None or grade.earned is None:
        return other.earned in (None, other.points)
    return (most_points(other) or 0, other.earned) > (most_points(grade) or 0, grade.earned)


def _is_repaired_check(earlier: Grade, grade: Grade) -> bool:
    """Return whether an earlier Python check has no verdict, and its version meets no goal that now fails."""
    has_stopped = earlier.result and (earlier.result["problem"] or {}).get("traceback")
    return bool(has_stopped) and grade.earned is not None and _lost_goals(grade) <= _lost_goals(earlier)


def _lost_goals(grade: Grade) -> set[str]:
    """Return the IDs of the goals that have not earned all their points."""
    goals = grade.result["goals"] if grade.result else ()
    return {goal["id"] for goal in goals if goal["earned"] < goal["points"]}


def _rank(graded: tuple[Grade, SubmittedAttempt]) -> tuple[object, ...]:
    """Order attempts by time, action log and score. The rest makes the order independent of file names."""
    grade, attempt = graded
    score = grade.points - 0.5 if grade.earned is None else grade.earned
    time = not grade.at and grade.late is not False, grade.at  # Work without a time may be the latest.
    return time, not grade.is_continued, score, attempt.source == "log", grade.fingerprint, grade.log_checksum


def _doubted(grade: Grade, status: Status, doubt: str) -> Grade:
    """Make a grade pending if it loses points, and otherwise only note the doubt."""
    if grade.earned in (None, grade.points):
        return replace(grade, remark="; ".join(filter(None, [grade.remark, doubt])))
    reason = f"{grade.upload_name} earns {grade.earned} of {grade.points} points, but {doubt}"
    return replace(grade, earned=None, status=status, reason=reason, reason_code="")


def _of_unknown_author(grade: Grade, files: Sequence[str]) -> Grade:
    """Make a grade pending, however many points it has, because the work may be somebody else's."""
    reason = f"{' and '.join(files)} have the same ID but unrelated histories, as if two people had typed it"
    return replace(grade, earned=None, status="ambiguous", reason=reason, reason_code="shared ID")


def _content_digest(attempt: SubmittedAttempt) -> str:
    """Identify an answer, apart from the time at the end of its log, which grows whenever the task is open."""
    answers = dict(attempt.answers)
    for part, text in answers.items():
        if is_log(text):
            lines = text.splitlines()
            while re.fullmatch(r"wait \d+s|", lines[-1]):
                lines.pop()
            answers[part] = "\n".join(lines)
    return digest([answers, None])  # Stored overrides name an answer by a digest of this form.


def _without_answer(blank: Grade, unread: Sequence[UnreadFile], rejected_files: Sequence[RejectedFile]) -> Grade:
    """Return the grade of an exercise for which no answer was found. It is 0 only if every file was read."""
    if not unread:
        explanations = [rejected.reason for rejected in rejected_files if not rejected.file]
        return replace(blank, earned=0, status="missing", reason="; ".join(["no answer", *explanations]))
    likeliest = min(unread, key=lambda file: (file.kind == "harmless", file.kind == "attachment"))
    return replace(
        blank,
        status="unread",
        reason=f"no answer; {likeliest}",
        reason_code="unmatched" if all(file.is_unmatched for file in unread) else "",
        notebook=likeliest.file,
        fingerprint=_short_digest([file.content for file in unread]),
    )


def _short_digest(contents: Sequence[str]) -> str:
    """Return a digest that does not change when files are renamed or copied."""
    return digest(sorted(set(contents)))[:12]

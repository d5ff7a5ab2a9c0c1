"""Grades a class for `k8scourse course grade`. Notebooks are read as data and never run."""

import argparse
import itertools
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import TextIO

from k8scourse.content.loader import TaskNotFoundError
from k8scourse.content.outline import OutlineError
from k8scourse.errors import K8sCourseError
from k8scourse.grading.audit import GradeAudit
from k8scourse.grading.classroom.course import OVERRIDES_FILE, SUBMISSIONS_FOLDER, Assignment, Course, check_worksheet
from k8scourse.grading.classroom.csv_tables import UnreadableTableError, read_table
from k8scourse.grading.classroom.policy import (
    GradingPolicy,
    InvalidExtensionError,
)
from k8scourse.grading.classroom.roster import InvalidRosterError, Learner
from k8scourse.grading.execution.batch import GradingPool, entries_of, grade_class, is_logged
from k8scourse.grading.execution.cache import FILE as RESULTS
from k8scourse.grading.execution.cache import SqliteResultCache
from k8scourse.grading.execution.grade_log import FILE, GradeLog
from k8scourse.grading.execution.grader import Grader, GradingEntry, needs_explanation
from k8scourse.grading.execution.workers import WorkerClosedError, WorkerPool, WorkerStartError
from k8scourse.grading.grade_sheet import GradeSheet, InvalidSheetError
from k8scourse.grading.gradebook import history
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.database import GradebookError
from k8scourse.grading.gradebook.earlier_rulings import carried_over
from k8scourse.grading.gradebook.history import GradebookChange, current_author
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE, read_repairs, write_repairs
from k8scourse.grading.gradebook.uploads import EVERYONE
from k8scourse.grading.lms.detection import FOLDERS, UnknownLayoutError
from k8scourse.grading.lms.nbgrader import check_release
from k8scourse.grading.reports.changes import UnreportedChanges, write_changes
from k8scourse.grading.reports.console import (
    attention_lines,
    print_attention,
    print_changes,
    print_class,
    with_progress,
)
from k8scourse.grading.reports.delivery import Delivery, feedback_notebooks, lms_file_names
from k8scourse.grading.reports.embargo import Embargo, describe_chances
from k8scourse.grading.reports.exports import FINAL_GRADES_FILE
from k8scourse.grading.reports.live_view import POLL_SECONDS, LabProgress, lines
from k8scourse.grading.reports.losses import fallen_grades, loss_warnings, summarize_losses, write_losses
from k8scourse.grading.reports.output_folder import (
    ALL_ATTENTION,
    CHANGED_GRADES,
    HAND_INS,
    LOSSES,
    STATE,
    UNPACKED_PREFIX,
    grading_lock,
    open_output,
    remove_leftovers,
)
from k8scourse.grading.reports.outputs import Outputs, output_names
from k8scourse.grading.reports.run_inputs import current_inputs, recording_inputs
from k8scourse.grading.reports.sanity_checks import Attention, grading_warnings, unchecked_ids
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.grades import Grade
from k8scourse.grading.submissions.archives import UnreadableArchiveError
from k8scourse.grading.submissions.collection import Expected, collect, misplaced_submissions
from k8scourse.grading.submissions.discovery import Submission
from k8scourse.grading.submissions.doubts import SHARED_ID, Doubt
from k8scourse.grading.submissions.receipts import find_hand_ins, save_hand_ins
from k8scourse.grading.timestamps import normalize_timestamp
from k8scourse.host.atomic import atomic_write
from k8scourse.host.locks import LockError
from k8scourse.host.output import OutputConflictError, OutputFolder
from k8scourse.kube.machinery.text import pluralize
from k8scourse.scenario.diagnostics import InvalidScenarioFileError, suggest
from k8scourse.tasks.assignment_file import AssignmentError


class UsageError(K8sCourseError):
    """The command-line arguments are invalid. The message explains how to fix them."""


FATAL_ERRORS = (
    *(
        AssignmentError,
        UsageError,
        OutlineError,
        TaskNotFoundError,
        InvalidRosterError,
        InvalidScenarioFileError,
        InvalidExtensionError,
        InvalidSheetError,
        GradebookError,
    ),
    *(UnknownLayoutError, UnreadableArchiveError, OutputConflictError, WorkerStartError, LockError),
)
"""Errors that abort grading and are reported without a traceback."""


@dataclass(frozen=True)
class GradingJob:
    """Grading inputs, loaded and validated before grading starts."""

    submissions: Path
    inbox: Path
    """The folder for files that did not come through an LMS. Without a download, it is `submissions`."""
    out: Path
    gradebook: str
    """A SQLAlchemy URL."""
    overrides: Path
    grader: Grader
    roster: Sequence[Learner] | None
    assignment: Assignment
    sheet: GradeSheet | None
    appends_changes: bool = False
    """Whether the run continues the list of changed grades. A review grades again after each decision."""

    @property
    def rules(self) -> GradingPolicy:
        """The assignment's policy."""
        return self.assignment.policy

    @classmethod
    def of(cls, course: Course, assignment: Assignment, *, with_worksheet: bool = True) -> GradingJob:
        """Return the job for an assignment. Raises one of FATAL_ERRORS if its worksheet is invalid."""
        policy, worksheet = assignment.policy, assignment.worksheet if with_worksheet else None
        if with_worksheet:
            check_worksheet(course, assignment)
        return cls(
            submissions=assignment.submissions,
            inbox=course.folder / SUBMISSIONS_FOLDER / assignment.name,
            out=course.folder / "grades" / assignment.name,
            gradebook=course.gradebook,
            overrides=course.folder / OVERRIDES_FILE,
            grader=Grader(
                assignment.exercises,
                course.exercise_ids,
                course.secret,
                regrade=policy.regrade,
                questions=assignment.questions,
                dropped_faults=assignment.dropped_faults,
                accept_variant=assignment.accept_variant,
                omitted=assignment.dropped,
                rulings=read_repairs(course.folder / REPAIRS_FILE),
            ),
            roster=course.learners,
            assignment=assignment,
            sheet=GradeSheet(worksheet, assignment.canvas_assignment, policy.zone) if worksheet else None,
        )

    @contextmanager
    def entries(self, system: str, *, has_lock: bool = True) -> Iterator[list[GradingEntry]]:
        """Yield the learners with their submissions. Extracted archives are removed when the block ends.

        Unless the caller *has the lock* of the output folder, they are extracted where no grading run removes them.
        """
        self.out.mkdir(parents=True, exist_ok=True)
        # The system's temporary folder may be too small for a class.
        with tempfile.TemporaryDirectory(prefix=UNPACKED_PREFIX, dir=self.out if has_lock else None) as scratch:
            submissions = collect(
                self.submissions,
                Path(scratch),
                system,
                leave_out=[self.out],
                zone=self.rules.zone,
                expected=self._expected(),
            )
            added = self._added_submissions(Path(scratch, "added"))
            accepted = self.assignment.accept_variant
            if self.sheet is None:
                yield entries_of(submissions + added, self.roster, accept_variant=accepted)
            else:
                completed = self.sheet.add_metadata(submissions) + added
                yield self.sheet.with_standings(entries_of(completed, self.roster, self.sheet.accounts, accepted))

    def _expected(self) -> Expected:
        learners = self.roster or ()
        people = [person.name for person in (*learners, *(self.sheet.accounts if self.sheet else ()))]
        groups = [learner.more["group"] for learner in learners if learner.team]
        return Expected(self.assignment.name, self.grader.exercises, people, groups)

    def _added_submissions(self, scratch: Path) -> list[Submission]:
        """Return what the instructor has added to a download, such as files that came by email."""
        if not self.inbox.is_dir() or self.inbox.resolve().is_relative_to(self.submissions.resolve()):
            return []
        # The download and its worksheet may be kept in the same folder.
        from_lms = []
        for path in filter(None, (self.submissions, self.assignment.worksheet)):
            from_lms += [path, *path.parents]
        return collect(self.inbox, scratch, FOLDERS, leave_out=from_lms, zone=self.rules.zone)


def run(args: argparse.Namespace, job: GradingJob, out: TextIO) -> int:
    """Grade with the options of `add_run_options` and return the exit code. Raises one of FATAL_ERRORS."""
    if not job.submissions.is_dir() and not job.submissions.is_file():
        raise UsageError(f"{job.submissions} is not a folder or zip file; create it and put the submissions in it")
    open_output(job.out)  # Refuse a folder that is not ours before locking it.
    try:
        with grading_lock(job.out):
            remove_leftovers(job.out)
            return (_watch if args.watch else _grade)(args, job, out)
    except WorkerClosedError:
        raise KeyboardInterrupt from None


def _grade(args: argparse.Namespace, job: GradingJob, out: TextIO) -> int:
    folder = open_output(job.out)
    inputs = current_inputs(job.overrides.parent, job.assignment, job.roster)
    with folder.keeping_edits(partial(print, file=out), untracked=STATE), job.entries(args.system) as entries:
        folder.check([*output_names(entries), *lms_file_names(entries, job.sheet)])
        if args.exchange is not None:
            check_release(args.exchange, (path for entry in entries for path in feedback_notebooks(entry)))
        folder.claim(STATE)
        if args.dry_run:
            return _grade_entries(args, job, entries, folder, out)
        with recording_inputs(job.out, inputs):
            return _grade_entries(args, job, entries, folder, out)


def _received_times(entries: Sequence[GradingEntry], values: Sequence[str], rules: GradingPolicy) -> dict[str, str]:
    """Return the times of `--received` by learner. Raises UsageError."""
    ids = [entry.learner.id for entry in entries if entry.submission and entry.on_roster]
    times = {}
    for value in values:
        learner, _, text = value.rpartition("=")
        if not normalize_timestamp(text, rules.zone):
            raise UsageError(f'--received: "{text}" is not a time such as 2030-03-02 09:30')
        if learner not in ("", EVERYONE, *ids):
            raise UsageError(f'--received: there is no submission of "{learner}"; {suggest(learner, ids)}')
        times[learner] = text
    return times


def _grade_entries(
    args: argparse.Namespace, job: GradingJob, entries: Sequence[GradingEntry], folder: OutputFolder, out: TextIO
) -> int:
    received = _received_times(entries, args.received, job.rules)
    results = SqliteResultCache(job.out / RESULTS)
    job = replace(job, grader=replace(job.grader, results=results, memory=job.out / RESULTS))
    gradebook = Gradebook(job.gradebook, job.overrides)
    grade_log = GradeLog(job.out / FILE)
    pool, jobs = _create_pool(args, len(entries))
    try:
        entries, attention = gradebook.date_uploads(entries, job.rules, received, dry_run=args.dry_run)
        is_given_out = args.give_out_answers or gradebook.are_answers_out(job.assignment.name, job.grader.items)
        embargo = Embargo.of(entries, job.rules, history.clock(), is_given_out=is_given_out)
        job = replace(job, grader=replace(job.grader, informed=embargo.informed, postpones_search=True))
        _grade_with_progress(job.grader, entries, grade_log, pool, jobs)
        graded = grade_log.read([entry.learner.id for entry in entries])
        if (rulings := carried_over(job.grader.rulings, gradebook, graded)) != job.grader.rulings:
            if not args.dry_run:
                write_repairs(job.overrides.with_name(REPAIRS_FILE), rulings)
            job = replace(job, grader=replace(job.grader, rulings=rulings))
            _grade_with_progress(job.grader, entries, grade_log, pool, jobs)
        if shared_ids := _shared_ids(entries, grade_log):
            entries = [one if one.submission else one._replace(doubts=(*one.doubts, *shared_ids)) for one in entries]
            _grade_with_progress(job.grader, entries, grade_log, pool, jobs)
        outputs = Outputs(job.out, job.grader.items, entries, grade_log, gradebook, embargo)
        author = current_author(args.author, args.reason)
        if _graded_before(job) and not gradebook.has_grades(list(outputs.titles)):
            problem = "the gradebook has no record of the previous run, so earlier attempts and releases do not count"
            attention[problem] = ["restore it from a backup if you need them"]
        hand_ins = {
            one.learner.id: find_hand_ins(one.submission, job.assignment.name) for one in entries if one.submission
        }
        audit = GradeAudit(job.assignment, hand_ins)
        grade_again = partial(_graded_again, job.grader, pool)
        write = partial(
            gradebook.write,
            people=outputs.people,
            exercises=outputs.exercises,
            author=author,
            rules=job.rules,
            review=audit.review,
            grade_again=grade_again,
        )
        if args.dry_run:
            print_changes(write(outputs.raw_scores(), dry_run=True), outputs.people, out)
            print("nothing was changed; to apply the changes, rerun without --dry-run", file=out)
        else:
            unreported = UnreportedChanges(job.out, gradebook)
            write(outputs.raw_scores())
            folder.claim([*output_names(entries), *lms_file_names(entries, job.sheet)])
            if unexplained := _unexplained(job.grader, entries, grade_log):
                outputs.write_final_grades()
                print(
                    f"wrote {job.out / FINAL_GRADES_FILE}; looking for the fixes of the mistakes", file=out, flush=True
                )
                searching = replace(job.grader, postpones_search=False)
                _grade_with_progress(searching, unexplained, grade_log, pool, jobs, "Looking for fixes")
                write(outputs.raw_scores())  # A worker that was stopped in only one of the passes changes a grade.
            if embargo.are_answers_out:
                gradebook.give_out_answers(job.assignment.name, outputs.exercises, outputs.raw_scores(), author)
            changes = unreported.of(outputs.titles)
            write_changes(job.out, changes, outputs.scores_and_grades(), outputs.people, appends=job.appends_changes)
            delivery = Delivery(outputs, job.sheet, args.exchange)
            attention |= _run_attention(job, outputs, delivery, changes, pool)
            outputs.write_run_attention(attention)
            save_hand_ins(job.out / HAND_INS, hand_ins)
            attention |= grading_warnings(outputs.scores_and_grades())
            attention |= loss_warnings(outputs.scores_and_grades(), outputs.people, job.assignment, audit)
            _write_outputs(job, outputs, audit, attention, out)
            unreported.mark_reported()
            if any(change.before for change in changes):
                print_changes(changes, outputs.people, out, is_brief=True)
                print(f"each changed grade is explained in {job.out / CHANGED_GRADES}", file=out)
            return _deliver(args, job, outputs, delivery, attention, out)
    finally:
        pool.close()
        results.close()
        grade_log.close()
        gradebook.close()
    return 0


def _run_attention(
    job: GradingJob, outputs: Outputs, delivery: Delivery, changes: Sequence[GradebookChange], pool: GradingPool
) -> Attention:
    """Return the problems that the review page cannot derive from the grades."""
    with pool.borrow() as worker:
        attention = outputs.run_attention(partial(job.grader.evaluate, call=worker.call))
    if outputs.has_matched_submission:
        attention |= delivery.attention()
    attention |= fallen_grades(changes)
    attention |= _misplaced_warnings(job, outputs)
    return attention | unchecked_ids(outputs.entries) if job.roster else attention


def _deliver(
    args: argparse.Namespace, job: GradingJob, outputs: Outputs, delivery: Delivery, attention: Attention, out: TextIO
) -> int:
    """Write what an LMS imports, and return the exit code."""
    if job.sheet is not None and not outputs.has_matched_submission:
        delivery.remove_files()
        print("no LMS file was written, because no submission belongs to a learner", file=out)
        return 1
    _write_lms_files(args, job, delivery, attention, out)
    return 1 if job.sheet is not None and job.sheet.refusal else 0


def _graded_again(grader: Grader, pool: GradingPool, grade: Grade) -> Grade:
    with pool.borrow() as worker:
        return grader.graded_again(grade, worker)


def _misplaced_warnings(job: GradingJob, outputs: Outputs) -> Attention:
    paths = misplaced_submissions(job.submissions, job.assignment.name, outputs.people)
    unread = [str(path) for path in paths if path.parent.resolve() != job.inbox.resolve()]
    return {f"not graded (if it is for this assignment, move it into {job.inbox})": unread} if unread else {}


def _shared_ids(entries: Sequence[GradingEntry], grade_log: GradeLog) -> list[Doubt]:
    """Return the submissions that may include the work of a learner who seems to have submitted nothing."""
    names = {entry.learner.id: entry.submission.typed_names for entry in entries if entry.submission}
    if len(names) == len(entries):
        return []
    records = grade_log.read([learner for learner, typed in names.items() if typed])
    shared = [one.learner for one in records if any(grade.reason_code == "shared ID" for grade in one.grades)]
    return [Doubt(SHARED_ID, learner, names[learner]) for learner in shared]


def _graded_before(job: GradingJob) -> bool:
    """Return whether the output folder has final grades for one of the job's exercises."""
    try:
        columns = read_table(job.out / FINAL_GRADES_FILE).header
    except OSError, UnreadableTableError:
        return False
    return any(exercise.id in columns for exercise in job.grader.exercises)


def _grade_with_progress(
    grader: Grader,
    entries: Sequence[GradingEntry],
    grade_log: GradeLog,
    pool: GradingPool,
    jobs: int,
    activity: str = "Grading",
) -> None:
    if grader.postpones_search:  # Grades that already have their fixes must keep them.
        entries = [entry for entry in entries if not _has_fixes(grader, entry, grade_log)]
    working = grade_class(grader, entries, grade_log, pool, jobs, keep=True)
    try:
        for _ in with_progress(working, len(entries), activity):
            pass
    except KeyboardInterrupt:
        working.close()
        print("interrupted; run the command again to continue", file=sys.stderr)
        raise


def _has_fixes(grader: Grader, entry: GradingEntry, grade_log: GradeLog) -> bool:
    searching = replace(grader, postpones_search=False)
    return entry.learner.id in grader.informed and is_logged(searching, entry, searching.key(entry), grade_log)


def _unexplained(grader: Grader, entries: Sequence[GradingEntry], grade_log: GradeLog) -> list[GradingEntry]:
    """Return the learners who get the answers, and whose lost points still need the search for a fix."""
    unexplained = []
    for entry in entries:
        records = grade_log.read([entry.learner.id] if entry.learner.id in grader.informed else [])
        has_losses = any(needs_explanation(grade) for one in records for grade in (*one.earlier, *one.grades))
        if has_losses and not _has_fixes(grader, entry, grade_log):
            unexplained.append(entry)
    return unexplained


def _create_pool(args: argparse.Namespace, learners: int) -> tuple[GradingPool, int]:
    """Return a worker pool and the number of learners to grade concurrently."""
    if args.dask:
        from k8scourse.grading.execution.dask_pool import DaskPool

        cluster = DaskPool(args.dask, args.jobs)
        return cluster, max(1, min(2 * cluster.count, learners))
    jobs = max(1, min(args.jobs, learners))
    return WorkerPool(jobs), jobs


def _watch(args: argparse.Namespace, job: GradingJob, out: TextIO, *, rounds: int | None = None) -> int:
    """Poll the submissions folder until interrupted, or for *rounds* iterations."""
    open_output(job.out).claim([FILE])
    lab, grade_log = LabProgress(), GradeLog(job.out / FILE)
    pool, shown = WorkerPool(args.jobs), ""
    print(f"watching {job.submissions}; press Ctrl-C to stop", file=out)
    try:
        for _ in itertools.count() if rounds is None else range(rounds):
            with job.entries(args.system) as entries:
                people = {entry.learner.id: entry.learner for entry in entries}
                for _ in grade_class(job.grader, entries, grade_log, pool, args.jobs, keep=True):
                    pass
            lab.update(grade_log.read(list(people)))
            text = "\n".join(map(printable, lines(lab, people, job.grader.exercises)))
            if text != shown:
                print(f"\n{text}", file=out, flush=True)
            shown = text
            time.sleep(POLL_SECONDS if rounds is None else 0)
    finally:
        pool.close()
        grade_log.close()
    return 0


def _write_outputs(job: GradingJob, outputs: Outputs, audit: GradeAudit, attention: Attention, out: TextIO) -> None:
    print_class(outputs.scores_and_grades(), outputs.people, outputs.statistics, out)
    out.flush()
    digest = outputs.write()
    write_losses(job.out / LOSSES, audit)
    with atomic_write(job.out / ALL_ATTENTION) as file:
        file.writelines(f"{line}\n" for line in attention_lines(attention))
    print(summarize_losses(audit), file=out)
    print_attention(attention, out, ALL_ATTENTION)
    counts = pluralize(len(outputs.people), "learner"), pluralize(len(outputs.exercises), "exercise")
    print(f"{', '.join(counts)}; digest {digest[:16]}", file=out)
    print(f"wrote {FINAL_GRADES_FILE}, the raw scores and the reports to {job.out}", file=out)
    print(*_embargo_lines(job, outputs), sep="\n", file=out)
    has_pending = any(item.pending for item in outputs.statistics)
    purpose = "grade the pending answers" if has_pending else "see what the class found hard"
    print(f"to {purpose}, run `k8scourse course review {job.rules.assignment}`", file=out)


def _embargo_lines(job: GradingJob, outputs: Outputs) -> Iterator[str]:
    if not outputs.embargo.are_answers_out:
        yield "The answers are not out, so the reports and the LMS files have only what each learner's Check shows."
        yield f"  {printable(describe_chances(outputs.embargo.chances, job.rules))}"
        yield f"  To give out the answers now, run `k8scourse course grade {job.assignment.name} --give-out-answers`."
        return
    yield "The answers are out. Work that comes later raises a grade only if you set its points."
    if waiting := [name for name in outputs.people if name not in outputs.embargo.informed]:
        names = printable(", ".join(waiting))
        yield f"  Until their own or their group's deadline, these learners get only what Check shows: {names}"


def _write_lms_files(
    args: argparse.Namespace, job: GradingJob, delivery: Delivery, attention: Attention, out: TextIO
) -> None:
    if job.sheet is not None:
        system = job.sheet.system.capitalize()
        if (path := delivery.write_sheet()) is None:
            print(f"no grades were written for {system}: {job.sheet.refusal}", file=out)
        elif attention:
            print(f"wrote {path}; read the ATTENTION lines before you import it into {system}", file=out)
        else:
            print(f"{path} is ready for {system}", file=out)
    if (path := delivery.write_moodle_feedback()) is not None:
        print(f"wrote Moodle feedback to {path}", file=out)
    if args.exchange is not None:
        learners = pluralize(delivery.release_feedback(args.exchange), "learner")
        print(f"feedback for {learners} is in {args.exchange}; retrieve it with `nbgrader fetch_feedback`", file=out)

"""Parallel grading of a class. Grades do not depend on execution order."""

from collections import defaultdict
from collections.abc import Collection, Generator, Iterator, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import AbstractContextManager
from dataclasses import replace
from typing import Protocol

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.workers import RequestExecutor
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.submissions.discovery import Submission, combined
from k8scourse.grading.submissions.ownership import Ownership


class GradingPool(Protocol):
    """A pool of local or remote workers."""

    def borrow(self) -> AbstractContextManager[RequestExecutor]:
        """Acquire a worker to grade one learner."""
        ...

    def interrupt(self) -> None:
        """Abort all running work."""
        ...

    def close(self) -> None:
        """Release resources after all work has stopped."""
        ...


def entries_of(
    submissions: Sequence[Submission],
    roster: Sequence[Learner] | None,
    enrolled: Sequence[Account] = (),
    accept_variant: Collection[str] = (),
) -> list[GradingEntry]:
    """Return a sorted entry for each learner who is on the roster or has a submission.

    A group's submission counts for each of its members. *enrolled* has the accounts that the LMS lists, so that who
    owns an account does not depend on who submitted something.
    """
    if roster is None:
        rows = set(enrolled)
        return _with_unique_ids([], [_entry_without_roster(submission, rows) for submission in _by_name(submissions)])
    ownership = Ownership(submissions, roster, enrolled, accept_variant)
    listed = []
    for learner in roster:
        submission, doubts = ownership.submission_of(learner), ownership.doubts_of(learner)
        listed.append(
            GradingEntry(ownership.with_team(learner), submission, doubts=doubts, account=ownership.row_of(learner))
        )
    unlisted = []
    for unowned in ownership.unowned:
        entry = GradingEntry(_unlisted_learner(unowned.submission), unowned.submission, on_roster=False)
        unlisted.append(entry._replace(problem=unowned.cause.problem, suggestion=ownership.suggestion(unowned)))
    return _with_unique_ids(listed, unlisted)


def _by_name(submissions: Sequence[Submission]) -> list[Submission]:
    """Combine the plain files and folders of one name, whatever IDs they have inside."""
    plain: defaultdict[str, list[Submission]] = defaultdict(list)
    for submission in submissions:
        if submission.account is None:
            plain[submission.learner].append(submission)
    return [*(submission for submission in submissions if submission.account), *map(combined, plain.values())]


def _entry_without_roster(submission: Submission, enrolled: Collection[Account]) -> GradingEntry:
    entry = GradingEntry(_unlisted_learner(submission), submission)
    if submission.doubt:
        return entry._replace(on_roster=False, problem=submission.doubt.problem)
    return entry._replace(account=submission.account) if submission.account in enrolled else entry


def _with_unique_ids(listed: Sequence[GradingEntry], unlisted: Sequence[GradingEntry]) -> list[GradingEntry]:
    """Sort the entries, renaming unlisted ones whose LMS ID is also the ID of another learner."""
    by_id = {entry.learner.id: entry for entry in listed}
    for entry in unlisted:
        name = entry.learner.id
        while name in by_id:
            name += " (not on the roster)"
        by_id[name] = entry._replace(learner=replace(entry.learner, id=name))
    return [by_id[name] for name in sorted(by_id)]


def _unlisted_learner(submission: Submission) -> Learner:
    account = submission.account
    return Learner(submission.learner, account.name, account.email) if account else Learner(submission.learner)


def grade_class(
    grader: Grader,
    entries: Sequence[GradingEntry],
    grade_log: GradeLog,
    workers: GradingPool,
    jobs: int,
    *,
    keep: bool = False,
) -> Generator[GradingEntry]:
    """Grade *entries* with *jobs* workers, write the grade log, and yield each finished entry.

    Entries already in the grade log are yielded first. The workers are stopped when the generator is closed early,
    and on completion unless *keep* is true.
    """
    waiting: list[tuple[GradingEntry, str]] = []
    for entry in entries:
        key = grader.key(entry)
        if is_logged(grader, entry, key, grade_log):
            yield entry
        else:
            waiting.append((entry, key))
    pool = ThreadPoolExecutor(jobs, thread_name_prefix="grading")
    keep_workers = False
    try:
        yield from _grade_pending(grader, waiting, grade_log, workers, pool, jobs)
        keep_workers = keep
    finally:
        if not keep_workers:
            workers.interrupt()
        pool.shutdown(cancel_futures=True)
        if not keep_workers:
            workers.close()


def is_logged(grader: Grader, entry: GradingEntry, key: str, grade_log: GradeLog) -> bool:
    """Return whether the grade log has the grades of an entry with that `Grader.key`, under the present rulings."""
    previous = next(grade_log.read([entry.learner.id]), None)
    return grade_log.has(entry.learner.id, grader.with_rulings(key, previous))


def _grade_pending(
    grader: Grader,
    waiting: Sequence[tuple[GradingEntry, str]],
    grade_log: GradeLog,
    workers: GradingPool,
    pool: ThreadPoolExecutor,
    jobs: int,
) -> Iterator[GradingEntry]:
    def grade(entry: GradingEntry) -> LearnerGrades:
        with workers.borrow() as worker:
            return grader.grade(entry, worker)

    running: dict[Future[LearnerGrades], tuple[GradingEntry, str]] = {}
    left = iter(waiting)
    while True:
        # Only a few at a time, so that finished grades do not pile up in memory.
        while len(running) < 2 * jobs and (following := next(left, None)) is not None:
            running[pool.submit(grade, following[0])] = following
        if not running:
            return
        done, _ = wait(running, return_when=FIRST_COMPLETED)
        for future in done:
            entry, key = running.pop(future)
            grade_log.add(future.result(), grader.with_rulings(key, future.result()))
            yield entry

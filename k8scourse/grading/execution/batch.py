"""Parallel grading of a class. Grades do not depend on execution order."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Generator, Iterator, Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import AbstractContextManager
from dataclasses import replace
from typing import Protocol

from k8scourse.course.tasks.assignment_file import normalized_id
from k8scourse.grading.classroom.accounts import Account, match_accounts, may_belong_to
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.grader import Grader, GradingEntry
from k8scourse.grading.execution.workers import RequestExecutor
from k8scourse.grading.sanitize import label
from k8scourse.grading.scores.grades import LearnerGrades
from k8scourse.grading.submissions.discovery import Submission, combined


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
    submissions: Sequence[Submission], roster: Sequence[Learner] | None, enrolled: Sequence[Account] = ()
) -> list[GradingEntry]:
    """Return a sorted entry for each learner who is on the roster or has a submission.

    A group's submission counts for each of its members. *enrolled* has the accounts that the LMS lists, so that who
    owns an account does not depend on who submitted something.
    """
    if roster is None:
        return _with_unique_ids([], [GradingEntry(_unlisted_learner(item), item) for item in submissions])
    by_account = match_accounts([*enrolled, *(item.account for item in submissions if item.account)], roster)
    by_label = {label(learner.id): (learner,) for learner in roster}
    by_group: defaultdict[str, list[Learner]] = defaultdict(list)
    for learner in roster:
        if learner.team:
            by_group[label(learner.more["group"])].append(learner)
    # Hand in names a file after the ID as the learner typed it.
    by_typed_id = {normalized_id(name): learners for name, learners in by_label.items()}
    matched: defaultdict[str, list[Submission]] = defaultdict(list)
    unmatched: list[Submission] = []
    for submission in submissions:
        if submission.account:
            learners = by_account.get(submission.account)
        else:
            name = submission.learner
            learners = by_label.get(name) or by_typed_id.get(normalized_id(name)) or by_group.get(name)
        for learner in learners or ():
            matched[learner.id].append(submission)
        if not learners:
            unmatched.append(submission)
    accounts = {learner.id: account for account in enrolled for learner in by_account.get(account, ())}
    entries = [_entry(learner, accounts.get(learner.id), matched, unmatched) for learner in roster]
    return _with_unique_ids(
        entries, [GradingEntry(_unlisted_learner(item), item, on_roster=False) for item in unmatched]
    )


def _entry(
    learner: Learner, account: Account | None, matched: Mapping[str, list[Submission]], unmatched: Sequence[Submission]
) -> GradingEntry:
    """Return a learner's entry, with the names of the other submissions that may be theirs."""
    if not (own := matched.get(learner.id)):
        possible = [item for item in unmatched if item.account is None or may_belong_to(item.account, learner, account)]
        teammates = tuple(member for member in learner.team if member in matched)
        possible += [item for member in teammates for item in matched[member]]
        return GradingEntry(learner, None, unmatched=tuple(item.learner for item in possible), teammates=teammates)
    # A second folder or file, such as "ada (1)" or "ada-v2".
    similar = re.compile(rf"{re.escape(learner.id)}[\W_].*", re.IGNORECASE) if unmatched else None
    possible = [item for item in unmatched if similar and item.account is None and similar.fullmatch(item.learner)]
    submission = combined(sorted(own, key=lambda item: item.account is None))
    return GradingEntry(learner, submission, unmatched=tuple(item.learner for item in possible))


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
) -> Generator[GradingEntry, None, None]:
    """Grade *entries* with *jobs* workers, write the grade log, and yield each finished entry.

    Entries already in the grade log are yielded first. The workers are stopped when the generator is closed early,
    and on completion unless *keep* is true.
    """
    waiting: list[tuple[GradingEntry, str]] = []
    for entry in entries:
        key = grader.key(entry)
        if grade_log.has(entry.learner.id, key):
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
            grade_log.add(future.result(), key)
            yield entry

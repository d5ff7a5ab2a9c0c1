"""Gradebook operations for graders and instructors. Each update is one atomic transaction."""

import math
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import islice
from pathlib import Path

from sqlalchemy import Connection, and_

from k8scourse.checking.rulings import Ruling
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner, People
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook import answer_keys, history, overrides, records, rows
from k8scourse.grading.gradebook.database import GradebookError, open_database, write_transaction
from k8scourse.grading.gradebook.earlier_scores import with_earlier_scores, without_falls
from k8scourse.grading.gradebook.history import Author, GradebookChange, HistoryEntry
from k8scourse.grading.gradebook.overrides_file import Overrides
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE, read_repairs, write_repairs
from k8scourse.grading.gradebook.senders import PresentUploads
from k8scourse.grading.gradebook.tables import (
    ATTEMPTS,
    CHANGES,
    EARLIER_SCORES,
    EXERCISES,
    GRADES,
    LEARNERS,
    MARKS,
    RELEASES,
)
from k8scourse.grading.gradebook.uploads import Uploads, run_times
from k8scourse.grading.sanitize import printable
from k8scourse.grading.scores.final_grades import (
    FinalGrade,
    FinalGrades,
    GradeOverride,
    compute_final_grades,
    points_text,
)
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.host.characters import is_safe_line
from k8scourse.scenario.diagnostics import suggest
from k8scourse.tasks.exams.private import PrivateExam

_BATCH_SIZE = 200
"""Number of learners per batch, which bounds memory use."""

NOT_APPLIED = "an override has changed since the last grading run"
"""The `attention` of a final grade that is out of date."""

MAX_DEDUCTION_LENGTH = 200

Review = Callable[[Learner, LearnerGrades, FinalGrades, Mapping[str, GradeOverride]], FinalGrades]
"""Gets a learner's raw scores, final grades and overrides, and returns the final grades to store."""


class Gradebook:
    """A class's grades in a database."""

    def __init__(self, url: str, overrides_file: Path) -> None:
        """Open the database at *url*, such as sqlite:///grades.db, and create any missing tables.

        *overrides_file* need not exist. All methods raise GradebookError on failure, and InvalidScenarioFileError if
        that file is invalid.
        """
        self._engine = open_database(url)
        self.overrides_file = overrides_file

    def close(self) -> None:
        """Close the database connections."""
        self._engine.dispose()

    def date_uploads(
        self, entries: Sequence[GradingEntry], rules: GradingPolicy, received: Mapping[str, str], *, dry_run: bool
    ) -> tuple[list[GradingEntry], dict[str, list[str]]]:
        """Record the uploads. Return the entries with the time of each file, and the learners for each problem.

        *received* is as for `Uploads.update`. A dry run leaves the database unchanged.
        """
        dated = []
        problems: defaultdict[str, list[str]] = defaultdict(list)
        present = PresentUploads(entries)
        with write_transaction(self._engine, dry_run=dry_run) as connection:
            runs = run_times(connection, rules.assignment)
            for entry in entries:
                uploads = Uploads(connection, entry, rules, runs)
                dated.append(uploads.update(present, received))
                for problem in sorted(uploads.problems):
                    problems[problem].append(entry.learner.id)
        return dated, dict(problems)

    def write(
        self,
        graded: Iterable[LearnerGrades],
        people: People,
        exercises: Sequence[GradedItem],
        author: Author,
        rules: GradingPolicy | None = None,
        *,
        review: Review | None = None,
        grade_again: Callable[[Grade], Grade] | None = None,
        dry_run: bool = False,
    ) -> list[GradebookChange]:
        """Store check results, compute final grades and return the changes.

        Earlier attempts are kept even if a later collection omits them, and *grade_again* applies the rulings to them.
        The *rules* apply only to *exercises*. A dry run leaves the database unchanged.
        """
        with write_transaction(self._engine, dry_run=dry_run) as connection:
            decisions = overrides.load(connection, self.overrides_file)
            rules = rules or GradingPolicy()
            changes = _store_run(connection, graded, people, exercises, rules, decisions, grade_again, review)
            _record_changes(connection, changes, author)
            if not dry_run:
                self._store_edits(connection, decisions, author, applied=[exercise.id for exercise in exercises])
        return changes

    def preview(
        self,
        graded: Iterable[LearnerGrades],
        people: People,
        exercises: Sequence[GradedItem],
        rules: GradingPolicy,
        decisions: Overrides,
        review: Review,
    ) -> list[FinalGrades]:
        """Return the final grades that `write` would store, given the *decisions*. The database is left unchanged."""
        previews: list[FinalGrades] = []
        with write_transaction(self._engine, dry_run=True) as connection:
            for batch in _batches(graded):
                _store_run(connection, batch, people, exercises, rules, decisions, None, review)
                marks = _group_final_grades(rows.select(connection, MARKS, [record.learner for record in batch]))
                previews += (
                    FinalGrades(record.learner, tuple(marks[record.learner][grade.exercise] for grade in record.grades))
                    for record in batch
                )
        return previews

    def moment(self, assignment: str) -> str:
        """Return the time in UTC at which an assignment's answers came out, or ""."""
        with write_transaction(self._engine) as connection:
            return answer_keys.moment(connection, assignment)

    def are_answers_out(self, assignment: str, items: Sequence[GradedItem]) -> bool:
        """Return whether an assignment's answers have come out, even if only in the reports of an earlier release."""
        with write_transaction(self._engine) as connection:
            return bool(answer_keys.moment(connection, assignment)) or answer_keys.has_earlier_keys(connection, items)

    def give_out_answers(
        self, assignment: str, items: Sequence[GradedItem], graded: Iterable[LearnerGrades], author: Author
    ) -> None:
        """Record that an assignment's answers come out now, unless they have before. Call this after `write`."""
        with write_transaction(self._engine) as connection:
            if not answer_keys.moment(connection, assignment):
                answer_keys.record(connection, assignment, items, graded, author.now())
                _record_changes(connection, [GradebookChange("answers", "", assignment, "", "given out")], author)

    def overrides(self) -> Overrides:
        """Return everything that instructors have entered, whether or not a run has applied it."""
        with write_transaction(self._engine) as connection:
            return overrides.load(connection, self.overrides_file)

    def override(
        self,
        learner: str,
        exercise: str,
        author: Author,
        *,
        earned: float | None,
        comment: str | None,
        extra_credit: bool = False,
        fingerprint: str | None = None,
        deductions: Mapping[str, float] | None = None,
    ) -> list[GradebookChange]:
        """Set the points or the comment for the learner's current answer, from the next grading run on.

        None keeps a value that was set for the same answer. The points may exceed the maximum if they include
        *extra_credit*. A *fingerprint* identifies the answer that the instructor has read, which must be current.
        *deductions* are reusable comments, each of which costs the same points wherever it is used.
        """

        def update(connection: Connection, before: GradeOverride) -> GradeOverride:
            grade = _require_grade(connection, learner, exercise)
            if fingerprint not in (None, grade["fingerprint"]):
                raise GradebookError("the answer has changed; grade the assignment again, and read the new answer")
            maximum = grade["points"]
            if earned is not None and not (0 <= earned <= maximum or (extra_credit and maximum < earned < math.inf)):
                remedy = "; add --extra-credit to exceed the maximum" if earned > maximum else ""
                raise GradebookError(f"points for {exercise} must be between 0 and {maximum}, got {earned:g}{remedy}")
            known = shared_deductions(overrides.load(connection, self.overrides_file), exercise)
            for text, points in (deductions or {}).items():
                _check_deduction(text, points, known)
            if before.fingerprint != grade["fingerprint"]:
                before = GradeOverride(fingerprint=grade["fingerprint"], withdrawn=before.withdrawn)
            return replace(
                before,
                earned=before.earned if earned is None else earned,
                out_of=before.out_of if earned is None else maximum,
                extra_credit=before.extra_credit if earned is None else earned > maximum,
                comment=before.comment if comment is None else printable(comment),
                deductions=before.deductions if deductions is None else deductions,
            )

        return self._decide(learner, exercise, author, update)

    def doubtful_attempts(self) -> dict[str, list[Grade]]:
        """Return each learner's attempts with a doubtful repair, oldest first, even if their uploads are gone."""
        query = ATTEMPTS.select().where(ATTEMPTS.c.result.is_not(None)).order_by(ATTEMPTS.c.number)
        attempts: dict[str, list[Grade]] = {}
        with write_transaction(self._engine) as connection:
            for row in connection.execute(query):
                attempts.setdefault(row.learner, []).append(records.attempt_from_row(row._asdict()))
        return attempts

    def decide_repair(self, exercise: str, case: str, ruling: Ruling, author: Author) -> None:
        """Accept or refuse a kind of repair in every answer that has it, including later ones."""
        with write_transaction(self._engine) as connection:
            path = self.overrides_file.with_name(REPAIRS_FILE)
            rulings = read_repairs(path)
            texts = (_repair_text(case, one) for one in (rulings.get((exercise, case)), ruling))
            _record_changes(connection, [GradebookChange("repair", "", exercise, *texts)], author)
            write_repairs(path, {**rulings, (exercise, case): ruling})

    def change_deduction(
        self, exercise: str, text: str, author: Author, new_text: str, points: float
    ) -> list[GradebookChange]:
        """Change a reusable comment on every answer that has it. An empty *new_text* removes it."""
        with write_transaction(self._engine) as connection:
            decisions = overrides.load(connection, self.overrides_file)
            self._store_edits(connection, decisions, author)
            known = shared_deductions(decisions, exercise)
            if known.pop(text, None) is None:
                raise GradebookError(f'no answer to {exercise} has the comment "{text}"; {suggest(text, known)}')
            if new_text:
                _check_deduction(new_text, points, known)
            for place, decision in decisions.items():
                if place[1] == exercise and text in decision.deductions:
                    others = {other: cost for other, cost in decision.deductions.items() if other != text}
                    decisions[place] = replace(decision, deductions=others | ({new_text: points} if new_text else {}))
            return self._store_decisions(connection, decisions, author)

    def settle(
        self, learner: str, exercises: Sequence[str], author: Author, percent: float, comment: str | None
    ) -> list[GradebookChange]:
        """Give *percent* of the points for each of a learner's pending grades, except for written answers."""
        if not 0 <= percent <= 100:
            raise GradebookError(f"the percentage must be between 0 and 100, got {percent:g}")
        with write_transaction(self._engine) as connection:
            grades = {name: _require_grade(connection, learner, name) for name in exercises}
        decisions = self.overrides()
        changes = []
        for mark in next(self.final_grades([learner])).marks:
            grade = grades.get(mark.exercise)
            if grade is None or grade["status"] == "written" or mark.state != "pending":
                continue
            decision = decisions.get((learner, mark.exercise), GradeOverride())
            is_current = decision.fingerprint == grade["fingerprint"] and decision.is_valid_for(mark.points)
            if decision.earned is None or not is_current:
                earned = round(mark.points * percent / 100, 2)
                kept = decision.comment if decision.fingerprint == grade["fingerprint"] else ""
                text = "\n".join(filter(None, dict.fromkeys([kept, comment])))
                changes += self.override(learner, mark.exercise, author, earned=earned, comment=text)
        return changes

    def learners(self) -> list[Learner]:
        """Return everyone who has a grade, sorted by ID."""
        with write_transaction(self._engine) as connection:
            return [Learner(*row) for row in connection.execute(LEARNERS.select().order_by(LEARNERS.c.id))]

    def clear_override(self, learner: str, exercise: str, author: Author) -> list[GradebookChange]:
        """Remove the points and the comment that `override` set."""
        return self._decide(learner, exercise, author, lambda _, before: GradeOverride(withdrawn=before.withdrawn))

    def attempts(self, learner: str, exercise: str) -> dict[int, Grade]:
        """Return a learner's graded attempts at an exercise, by the number that `withdraw` takes."""
        with write_transaction(self._engine) as connection:
            return dict(sorted(_attempts(connection, learner, exercise).items()))

    def withdraw(self, learner: str, exercise: str, author: Author, number: int | None) -> list[GradebookChange]:
        """Stop counting an answer. Its *number* counts from 1 and may be None if there is only one attempt."""

        def update(connection: Connection, before: GradeOverride) -> GradeOverride:
            _require_grade(connection, learner, exercise)
            attempt = _select_attempt(connection, learner, exercise, number)
            return replace(before, withdrawn=tuple(sorted({*before.withdrawn, attempt.fingerprint})))

        return self._decide(learner, exercise, author, update)

    def clear_withdrawals(self, learner: str, exercise: str, author: Author) -> list[GradebookChange]:
        """Count all withdrawn attempts again."""
        return self._decide(learner, exercise, author, lambda _, before: replace(before, withdrawn=()))

    def _decide(
        self, learner: str, exercise: str, author: Author, update: Callable[[Connection, GradeOverride], GradeOverride]
    ) -> list[GradebookChange]:
        # The transaction also keeps other processes from rewriting the file.
        with write_transaction(self._engine) as connection:
            decisions = overrides.load(connection, self.overrides_file)
            self._store_edits(connection, decisions, author)
            if (learner, exercise) not in decisions:
                _require_grade(connection, learner, exercise)
            decision = update(connection, decisions.pop((learner, exercise), GradeOverride()))
            if decision.earned is not None or decision.comment or decision.withdrawn:
                decisions[learner, exercise] = decision
            return self._store_decisions(connection, decisions, author)

    def _store_decisions(self, connection: Connection, decisions: Overrides, author: Author) -> list[GradebookChange]:
        changes = overrides.store(connection, self.overrides_file, decisions, rewrite=True)
        _record_changes(connection, changes, author)
        _mark_as_outdated(connection, changes)
        return changes

    def read_overrides_file(self, author: Author) -> None:
        """Record the edits of the overrides file, and mark the final grades that they make outdated."""
        with write_transaction(self._engine) as connection:
            self._store_edits(connection, overrides.load(connection, self.overrides_file), author)

    def _store_edits(
        self, connection: Connection, decisions: Overrides, author: Author, applied: Sequence[str] = ()
    ) -> None:
        edits = overrides.store(connection, self.overrides_file, decisions)
        _record_changes(connection, edits, replace(author, why=f"read from {self.overrides_file.name}"))
        _mark_as_outdated(connection, [edit for edit in edits if edit.exercise not in applied])

    def unused_overrides(self) -> list[tuple[str, str]]:
        """Return the learner and exercise of each override for which the gradebook has no grade."""
        with write_transaction(self._engine) as connection:
            decisions = overrides.load(connection, self.overrides_file)
            return sorted(decisions.keys() - overrides.graded_keys(connection, decisions))

    def has_grades(self, exercises: Sequence[str]) -> bool:
        """Return whether any of *exercises* has been graded."""
        with write_transaction(self._engine) as connection:
            return bool(rows.select(connection, EXERCISES, exercises))

    def release(self, exercises: Sequence[str], author: Author) -> list[GradebookChange]:
        """Release grades and feedback for *exercises* or chapters whose release rule is `manual`."""
        with write_transaction(self._engine) as connection:
            known = _released_exercises(connection)
            added = [name for name in _resolve_exercises(connection, exercises) if name not in known]
            rows.insert(connection, RELEASES, [{"exercise": name} for name in added])
            if added:
                connection.execute(MARKS.update().where(MARKS.c.exercise.in_(added)).values(released=True))
            changes = [GradebookChange("release", "", name, "", "released") for name in added]
            _record_changes(connection, changes, author)
            return changes

    def final_grades(self, learners: Sequence[str]) -> Iterator[FinalGrades]:
        """Yield the final grades of *learners* in the given order, each sorted by exercise."""
        for start in range(0, len(learners), _BATCH_SIZE):
            batch = learners[start : start + _BATCH_SIZE]
            with write_transaction(self._engine) as connection:
                found = _group_final_grades(rows.select(connection, MARKS, batch))
            yield from (FinalGrades(learner, tuple(found.get(learner, {}).values())) for learner in batch)

    def history(self, learner: str = "", exercise: str = "") -> list[HistoryEntry]:
        """Return the change history, oldest first. An empty filter matches everything."""
        query = CHANGES.select().order_by(CHANGES.c.number)
        query = query.where(CHANGES.c.learner.in_(["", learner])) if learner else query
        query = query.where(CHANGES.c.exercise == exercise) if exercise else query
        with write_transaction(self._engine) as connection:
            return [records.history_entry_from_row(row._asdict()) for row in connection.execute(query)]


# Check results


def _batches(graded: Iterable[LearnerGrades]) -> Iterator[list[LearnerGrades]]:
    left = (replace(record, answers={}, excerpts={}) for record in graded)  # An answer can take megabytes.
    while batch := list(islice(left, _BATCH_SIZE)):
        yield batch


def _store_run(
    connection: Connection,
    graded: Iterable[LearnerGrades],
    people: People,
    exercises: Sequence[GradedItem],
    rules: GradingPolicy,
    decisions: Overrides,
    grade_again: Callable[[Grade], Grade] | None,
    review: Review | None,
) -> list[GradebookChange]:
    """Store results and the final grades that follow from them, and return the changes."""
    stored = rows.select(connection, EXERCISES, [exercise.id for exercise in exercises])
    rows.upsert(connection, EXERCISES, [records.exercise_row(exercise) for exercise in exercises], stored)
    changes: list[GradebookChange] = []
    now = history.clock()
    exams = {exercise.id for exercise in exercises if isinstance(exercise, PrivateExam)}
    for batch in _batches(graded):
        _store_results(connection, batch, people)
        attempts = _update_attempts(connection, batch, grade_again)
        released = _released_exercises(connection)
        scores = rows.select(connection, EARLIER_SCORES, list(attempts)) if exams else ()
        keys = answer_keys.load(connection, rules.assignment, exercises, list(attempts))
        finals = []
        for record in batch:
            learner = people[record.learner]
            own = dict(sorted(attempts[learner.id].items()))
            decided = {name: decisions[learner.id, name] for name in own if (learner.id, name) in decisions}
            final = compute_final_grades(learner, own, decided, rules, released, record.standing, now)
            if recorded := [row for row in scores if row["learner"] == learner.id and row["exercise"] in exams]:
                earlier = with_earlier_scores(own, recorded)
                before = compute_final_grades(learner, earlier, decided, rules, released, record.standing, now)
                final = without_falls(final, before)
            compute = partial(compute_final_grades, learner, rules=rules, standing=record.standing)
            final = answer_keys.without_later_gains(final, own, decided, keys[learner.id], rules.zone, compute)
            finals.append(review(learner, record, final, decided) if review else final)
        changes += _store_final_grades(connection, finals)
    return changes


def _store_results(connection: Connection, batch: Sequence[LearnerGrades], people: People) -> None:
    ids = [record.learner for record in batch]
    learners = [records.learner_row(people[name]) for name in ids]
    rows.upsert(connection, LEARNERS, learners, rows.select(connection, LEARNERS, ids))
    grades = [records.grade_row(record.learner, grade) for record in batch for grade in record.grades]
    rows.upsert(connection, GRADES, grades, rows.select(connection, GRADES, ids))


def _update_attempts(
    connection: Connection, batch: Sequence[LearnerGrades], grade_again: Callable[[Grade], Grade] | None
) -> dict[str, dict[str, list[Grade]]]:
    """Store new attempts. Return all attempts by learner and exercise, as `compute_final_grades` expects them."""
    known: defaultdict[tuple[str, str], list[rows.Row]] = defaultdict(list)
    there = rows.select(connection, ATTEMPTS, [record.learner for record in batch])
    for row in sorted(there, key=lambda row: row["number"]):
        known[row["learner"], row["exercise"]].append(row)
    changed: list[rows.Row] = []
    attempts: dict[str, dict[str, list[Grade]]] = {record.learner: {} for record in batch}
    for record in batch:
        foreign = record.foreign_uploads
        for current in record.grades:
            grades = record.attempts(current)
            present = [records.attempt_row(record.learner, grade) for grade in grades if _is_attempt(grade)]
            absent = _absent_attempts(connection, known[record.learner, current.exercise], present)
            absent = [records.regraded_row(row, grade_again) for row in absent] if grade_again else absent
            changed += [{**row, "number": number} for number, row in enumerate([*absent, *present], 1)]
            # An upload that is in doubt now is still one attempt, so its stored score must not compete with it.
            submitted = {records.attempt_row(record.learner, grade)["answer"] for grade in grades}
            gone = [row for row in absent if row["answer"] not in submitted and row["upload"] not in foreign]
            earlier = [records.attempt_from_row(row, is_collected=False) for row in gone]
            attempts[record.learner][current.exercise] = [*earlier, *grades]
    rows.upsert(connection, ATTEMPTS, changed, there)
    return attempts


def _absent_attempts(
    connection: Connection, remembered: Sequence[rows.Row], present: Sequence[rows.Row]
) -> list[rows.Row]:
    """Return the remembered attempts that the submissions lack. Forget those that the instructor has replaced."""
    times = {row["at"] for row in present if row["at"]}
    absent = []
    for row in remembered:
        if any(other["answer"] == row["answer"] for other in present):
            continue
        if row["at"] in times:
            connection.execute(
                ATTEMPTS.delete().where(*(column == row[column.name] for column in ATTEMPTS.primary_key))
            )
        else:  # An answer that was handed in again has just been graded again.
            same = [other for other in present if other["fingerprint"] == row["fingerprint"]]
            absent.append(same[-1] | {key: row[key] for key in ("answer", "upload", "at", "late")} if same else row)
    return absent


def _is_attempt(grade: Grade) -> bool:
    """Return whether to remember a grade.

    A problem with the files ends when they are corrected. Work that was never begun earns nothing in any version of its
    task, so it must not hold back a correction once its upload is replaced.
    """
    return grade.is_begun and grade.status not in ("unread", "ambiguous")


# Final grades


def _store_final_grades(connection: Connection, finals: Sequence[FinalGrades]) -> list[GradebookChange]:
    """Store final grades, and return the changes."""
    there = rows.select(connection, MARKS, [final.learner for final in finals])
    before = _group_final_grades(there)
    changes: list[GradebookChange] = []
    found: list[rows.Row] = []
    for final in finals:
        for mark in final.marks:
            was = before.get(final.learner, {}).get(mark.exercise)
            found.append(records.final_grade_row(final.learner, mark))
            texts = "" if was is None else records.format_final_grade(was), records.format_final_grade(mark)
            if texts[0] != texts[1]:
                changes.append(GradebookChange("grade", final.learner, mark.exercise, *texts))
    rows.upsert(connection, MARKS, found, there)
    return changes


def _group_final_grades(stored: Sequence[rows.Row]) -> Mapping[str, dict[str, FinalGrade]]:
    found: defaultdict[str, dict[str, FinalGrade]] = defaultdict(dict)
    for row in stored:
        found[row["learner"]][row["exercise"]] = records.final_grade_from_row(row)
    return found


def _released_exercises(connection: Connection) -> frozenset[str]:
    return frozenset(connection.execute(RELEASES.select()).scalars())


# Instructor operations


def shared_deductions(decisions: Overrides, exercise: str) -> dict[str, float]:
    """Return the reusable comments that the answers to a question have, with their points."""
    known: dict[str, float] = {}
    for (_, name), decision in decisions.items():
        if name == exercise:
            known |= decision.deductions
    return dict(sorted(known.items()))


def _repair_text(case: str, decision: Ruling | None) -> str:
    return "" if decision is None else f"{case} {'accepted' if decision.is_accepted else 'refused'}"


def _check_deduction(text: str, points: float, known: Mapping[str, float]) -> None:
    if not (0 < len(text) <= MAX_DEDUCTION_LENGTH and is_safe_line(text) and 0 <= points < math.inf):
        raise GradebookError(
            f"a reusable comment is one line of at most {MAX_DEDUCTION_LENGTH} characters, and deducts 0 points or more"
        )
    if known.get(text, points) != points:
        raise GradebookError(f'"{text}" already deducts {known[text]:g}; change it for all answers, or reword it')


def _require_grade(connection: Connection, learner: str, exercise: str) -> rows.Row:
    known = {row["exercise"]: row for row in rows.select(connection, GRADES, [learner])}
    if not known:
        ids = list(connection.execute(LEARNERS.select().with_only_columns(LEARNERS.c.id)).scalars())
        raise GradebookError(f'the gradebook has no learner "{learner}"; {suggest(learner, ids[:20])}')
    if exercise not in known:
        raise GradebookError(f'{learner} has no grade for "{exercise}"; {suggest(exercise, known)}')
    return known[exercise]


def _mark_as_outdated(connection: Connection, changes: Sequence[GradebookChange]) -> None:
    for change in changes:
        is_affected = and_(MARKS.c.learner == change.learner, MARKS.c.exercise == change.exercise)
        connection.execute(MARKS.update().where(is_affected).values(attention=NOT_APPLIED))


def _attempts(connection: Connection, learner: str, exercise: str) -> dict[int, Grade]:
    stored = [row for row in rows.select(connection, ATTEMPTS, [learner]) if row["exercise"] == exercise]
    return {row["number"]: records.attempt_from_row(row) for row in stored}


def _select_attempt(connection: Connection, learner: str, exercise: str, number: int | None) -> Grade:
    attempts = _attempts(connection, learner, exercise)
    if not attempts:
        raise GradebookError(f"{learner} has no graded attempt at {exercise}; remove the file from the submissions")
    if number is None and len(attempts) == 1:
        (number,) = attempts
    if number not in attempts:
        choices = [
            f"{key} ({points_text(grade)} of {grade.points}, {grade.at or 'no submission time'})"
            for key, grade in sorted(attempts.items())
        ]
        raise GradebookError(f"choose one of these attempts with --attempt: {', '.join(choices)}")
    return attempts[number]


def _resolve_exercises(connection: Connection, names: Sequence[str]) -> list[str]:
    """Resolve exercise and chapter names to exercise IDs in the gradebook."""
    known = list(connection.execute(EXERCISES.select().with_only_columns(EXERCISES.c.id)).scalars())
    selected: set[str] = set()
    for name in names:
        found = [one for one in known if name in (one, one.partition("/")[0])]
        if not found:
            raise GradebookError(f'the gradebook has no exercise "{name}"; {suggest(name, known)}')
        selected.update(found)
    return sorted(selected)


def _record_changes(connection: Connection, changes: Sequence[GradebookChange], author: Author) -> None:
    """Append *changes* to the history."""
    noted = {"at": author.now(), "who": author.who, "why": author.why}
    rows.insert(connection, CHANGES, [{**noted, **records.columns(change)} for change in changes])

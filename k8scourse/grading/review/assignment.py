"""The state of one assignment under review: the latest grading run, with the points that were entered since."""

import json
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, closing
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

from k8scourse.checking.rulings import Ruling
from k8scourse.errors import K8sCourseError
from k8scourse.grading.audit import GradeAudit, Reasons
from k8scourse.grading.classroom.course import Assignment
from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.classroom.written import GradedItem, WrittenQuestion
from k8scourse.grading.execution.grade_log import FILE as GRADE_LOG
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook import history
from k8scourse.grading.gradebook.book import Gradebook, shared_deductions
from k8scourse.grading.gradebook.comments_file import (
    COMMENTS_FILE,
    GroupComment,
    GroupComments,
    read_comments,
    write_comments,
)
from k8scourse.grading.gradebook.database import GradebookError
from k8scourse.grading.gradebook.history import Author
from k8scourse.grading.gradebook.overrides_file import Overrides
from k8scourse.grading.gradebook.repairs_file import REPAIRS_FILE
from k8scourse.grading.reports.class_scores import ExerciseStatistics, class_statistics
from k8scourse.grading.reports.embargo import describe_chances, last_chances
from k8scourse.grading.reports.exports import FINAL_GRADES_FILE
from k8scourse.grading.reports.final_losses import Decisions, decisions_about
from k8scourse.grading.reports.losses import loss_warnings
from k8scourse.grading.reports.output_folder import HAND_INS, RUN_ATTENTION, grading_lock
from k8scourse.grading.reports.run_inputs import current_inputs, why_outdated
from k8scourse.grading.reports.sanity_checks import SIMILAR, Attention, grading_warnings
from k8scourse.grading.reports.similarity import IdenticalLogs
from k8scourse.grading.sanitize import digest, printable
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades, GradeOverride
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.grading.scores.rulings import GoalData, awaited_goals, describe_case, doubted_goals
from k8scourse.grading.submissions.receipts import load_hand_ins
from k8scourse.kube.machinery.text import pluralize
from k8scourse.tasks.receipt import Check


class UnknownAnswerError(K8sCourseError, LookupError):
    """The latest grading run has no such learner or exercise."""


class OutdatedFileError(K8sCourseError):
    """Something has changed since a grade file was written."""


@dataclass(frozen=True, slots=True)
class ReviewSettings:
    """Where the results of an assignment are, and the rules by which it is graded."""

    out: Path
    gradebook: str
    """A SQLAlchemy URL."""
    overrides: Path
    items: Sequence[GradedItem]
    roster: Sequence[Learner] | None
    assignment: Assignment
    entries: Callable[[], AbstractContextManager[Sequence[GradingEntry]]]
    """Unpacks the submissions."""
    sources: Sequence[Path] = ()
    """The files from which these settings were read."""

    @property
    def rules(self) -> GradingPolicy:
        """The assignment's policy."""
        return self.assignment.policy


class Place(NamedTuple):
    """A cell in the table of learners by task."""

    learner: str
    task: str


class Answer(NamedTuple):
    """Everything about one learner's work on one task."""

    person: Learner
    item: GradedItem
    record: LearnerGrades
    grade: Grade
    final: FinalGrade
    override: GradeOverride
    """What the instructor has entered for this answer. It is empty if that was about another answer."""
    remembered: Sequence[Grade] = ()
    """The learner's attempts with a doubtful repair that the gradebook has. Their uploads may have been replaced."""

    @property
    def place(self) -> Place:
        return Place(self.person.id, self.item.id)

    @property
    def undecided(self) -> list[GoalData]:
        """The doubtful repairs for which the grade waits."""
        record = replace(self.record, earlier=(*self.remembered, *self.record.earlier))
        return awaited_goals(record, self.grade) if self.final.state == "pending" else []


class GradedVersion(NamedTuple):
    """One graded version of an answer."""

    number: int
    grade: Grade
    is_withdrawn: bool


class AssignmentReview:
    """An assignment's grades, which `refresh` keeps up to date. It is not safe for concurrent use.

    Args:
        name: The name of the assignment.
        settings: Its settings at the start.
        load: Reads the settings again, which the instructor may edit during the review.
        grade: Grades the changed submissions, writes the grade files, and returns the messages. It takes further
            values for `--received`, and whether to give out the answers.

    Attributes:
        people: The learners that have been graded, by ID.
        finals: Their final grades, with the points that are not yet in the grade files.
        unwritten: The grades that differ from the grade files.
        has_entries: Whether points were entered here since the grade files were written.
        last_saved: The answer whose points were entered last.
        last_ruling: The case of that answer and whether it was accepted, if the entry was a ruling.
        signature: Changes whenever the results or the entered points do.
        messages: What the latest run from this page printed.
        are_answers_out: Whether the class may see the answers.
    """

    def __init__(
        self,
        name: str,
        settings: ReviewSettings,
        load: Callable[[], ReviewSettings],
        grade: Callable[[Sequence[str], bool], str],
    ) -> None:
        self.name = name
        self._load = load
        self._grade = grade
        self.settings = settings
        self.people: dict[str, Learner] = {}
        self.finals: dict[str, FinalGrades] = {}
        self.logs = IdenticalLogs()
        self.unwritten: set[Place] = set()
        self.has_entries = False
        self.last_saved: Place | None = None
        self.last_ruling: tuple[str, bool] | None = None
        self.messages = ""
        self.are_answers_out = False
        self._grade_log: GradeLog | None = None
        self._overrides: Overrides = {}
        self._remembered: dict[str, list[Grade]] = {}
        self._learners_by_case: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
        self._learners_by_text: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
        self._run_attention: Attention = {}
        self._deadlines: set[datetime] = set()
        self._audit = GradeAudit(settings.assignment, {})
        self.signature: object = None

    def close(self) -> None:
        """Close the files."""
        if self._grade_log is not None:
            self._grade_log.close()
        self._grade_log = None
        self.signature = None

    def refresh(self) -> None:
        """Read the results again if a command or a deadline has changed them. Raises K8sCourseError or OSError."""
        if self.signature == self._file_signature():
            return
        self.close()
        self.settings = settings = self._load()
        self.people = {}
        self.finals = {}
        self.unwritten = set()
        self.logs = IdenticalLogs()
        self._learners_by_case.clear()
        self._learners_by_text.clear()
        self._deadlines.clear()
        if (settings.out / FINAL_GRADES_FILE).is_file():
            with grading_lock(settings.out), closing(self._open_gradebook()) as gradebook:
                self._grade_log = grade_log = GradeLog(settings.out / GRADE_LOG)
                roster = settings.roster or [Learner(name) for name in grade_log.learners]
                graded = {record.learner for record in grade_log.read([one.id for one in roster]) if record.grades}
                self.people = {learner.id: learner for learner in roster if learner.id in graded}
                self._remembered = gradebook.doubtful_attempts()
                self.are_answers_out = gradebook.are_answers_out(self.name, settings.items)
                for record in grade_log.read(list(self.people)):
                    self.logs.add(record)
                    self._add_cases(record)
                    self._add_written_answers(record)
                    deadline = settings.rules.deadline(self.people[record.learner], record.standing.extension)
                    self._deadlines.update(filter(None, (deadline.open_until, deadline.end_of_grace, deadline.closes)))
                self._audit = GradeAudit(settings.assignment, load_hand_ins(settings.out / HAND_INS))
                self._compute(gradebook, list(self.people))
                self._run_attention = _read_attention(settings.out / RUN_ATTENTION)
        self.signature = self._file_signature()

    def _add_cases(self, record: LearnerGrades) -> None:
        for grade in (*self._remembered.get(record.learner, ()), *record.earlier, *record.grades):
            for goal in doubted_goals(grade):
                self._learners_by_case[grade.exercise, goal["case"]].add(record.learner)

    def _add_written_answers(self, record: LearnerGrades) -> None:
        for grade in record.grades:
            if grade.status == "written":
                self._learners_by_text[_text_key(record, grade.exercise)].append(record.learner)

    def _file_signature(self) -> object:
        out = self.settings.out
        overrides = self.settings.overrides
        paths = [out / GRADE_LOG, out / FINAL_GRADES_FILE, overrides, overrides.with_name(REPAIRS_FILE)]
        paths += self.settings.sources
        stamps = [(path.stat().st_mtime_ns, path.stat().st_size) if path.exists() else None for path in paths]
        return stamps, self._last_deadline()

    def _last_deadline(self) -> datetime | None:
        now = history.clock()
        return max((deadline for deadline in self._deadlines if deadline < now), default=None)

    def _open_gradebook(self) -> Gradebook:
        return Gradebook(self.settings.gradebook, self.settings.overrides)

    def _compute(self, gradebook: Gradebook, learners: list[str]) -> None:
        written = {final.learner: final.marks for final in gradebook.final_grades(learners)}
        self._overrides = gradebook.overrides()
        self.unwritten = {place for place in self.unwritten if place.learner not in written}
        settings = self.settings
        records = map(self.record, learners)
        review = self._audit.review
        for final in gradebook.preview(records, self.people, settings.items, settings.rules, self._overrides, review):
            self.finals[final.learner] = final
            changed = (mark for mark in final.marks if mark not in written[final.learner])
            self.unwritten |= {Place(final.learner, mark.exercise) for mark in changed}

    # Reading

    @property
    def items(self) -> dict[str, GradedItem]:
        """The exercises and questions by ID."""
        return {item.id: item for item in self.settings.items}

    def record(self, learner: str) -> LearnerGrades:
        """Return a learner's raw scores. Raises UnknownAnswerError."""
        if self._grade_log is None or learner not in self.people:
            raise UnknownAnswerError(f"{learner} has not been graded in {self.name}")
        record = next(self._grade_log.read([learner]))
        items = self.items
        return replace(record, grades=tuple(grade for grade in record.grades if grade.exercise in items))

    def answer(self, place: Place) -> Answer:
        """Return one answer with its grades. Raises UnknownAnswerError."""
        record = self.record(place.learner)
        grade = next((grade for grade in record.grades if grade.exercise == place.task), None)
        if grade is None:
            raise UnknownAnswerError(f"{place.task} has not been graded in {self.name}")
        final = next(mark for mark in self.finals[place.learner].marks if mark.exercise == place.task)
        override = self._overrides.get(place, GradeOverride())
        override = override if override.fingerprint == grade.fingerprint else GradeOverride()
        remembered = self._remembered.get(place.learner, ())
        return Answer(self.people[place.learner], self.items[place.task], record, grade, final, override, remembered)

    def attempts(self, place: Place) -> list[GradedVersion]:
        """Return the attempts that the gradebook has for an answer. One that later hand-ins repeat is listed once."""
        withdrawn = self._overrides.get(place, GradeOverride()).withdrawn
        with closing(self._open_gradebook()) as gradebook:
            attempts = gradebook.attempts(*place)
        record = self.record(place.learner)
        files = {
            one.fingerprint: one.upload_name for one in (*record.earlier, *record.grades) if one.exercise == place.task
        }
        versions: dict[str, GradedVersion] = {}
        for number, grade in attempts.items():
            named = replace(grade, notebook=files.get(grade.fingerprint, ""))
            versions.setdefault(grade.fingerprint, GradedVersion(number, named, grade.fingerprint in withdrawn))
        return list(versions.values())

    def learners_with(self, task: str, case: str) -> list[str]:
        """Return the learners whom a decision on a doubtful repair concerns."""
        return sorted(self._learners_by_case.get((task, case), ()))

    def equal_answers(self, answer: Answer) -> list[Answer]:
        """Return the written answers of other learners that have the same text."""
        learners = self._learners_by_text.get(_text_key(answer.record, answer.item.id), ())
        return [self.answer(Place(name, answer.item.id)) for name in learners if name != answer.person.id]

    def describe_chances(self) -> str:
        """Return a sentence that says who can still hand in, and until when."""
        learners = [(person, self.record(name).standing) for name, person in self.people.items()]
        return describe_chances(last_chances(learners, self.settings.rules, history.clock()), self.settings.rules)

    def unreleased(self) -> list[GradedItem]:
        """Return the tasks whose grades the LMS files leave out."""
        held = {mark.exercise for final in self.finals.values() for mark in final.marks if not mark.released}
        return [item for item in self.settings.items if item.id in held]

    def has_override(self, place: Place) -> bool:
        """Return whether points or a comment were entered, for this answer or for an earlier one."""
        override = self._overrides.get(place, GradeOverride())
        return override.earned is not None or bool(override.comment)

    def has_points(self, place: Place) -> bool:
        """Return whether points were entered, for this answer or for an earlier one."""
        return self._overrides.get(place, GradeOverride()).earned is not None

    def places(self, *, pending: bool = False) -> list[Place]:
        """Return all or only the pending answers, task by task, so that one rubric is applied to the whole class."""
        marks = {Place(name, mark.exercise): mark for name, final in self.finals.items() for mark in final.marks}
        ordered = (Place(learner, task) for task in self.items for learner in self.people)
        return [place for place in ordered if place in marks and (not pending or marks[place].state == "pending")]

    def attention(self) -> Attention:
        """Return the ATTENTION items, without those that the entered points have settled."""
        marked = [(self.record(name), final) for name, final in self.finals.items()]
        graded = {place.task for place in self.places()}
        new = [learner.id for learner in self.settings.roster or () if learner.id not in self.people]
        new += [task for task in self.items if task not in graded]
        attention = {"added since the latest run, so not graded yet": new} if new else {}
        attention |= self._run_attention | grading_warnings(marked)
        return attention | loss_warnings(marked, self.people, self.settings.assignment, self._audit)

    def decisions(self, learner: str) -> Decisions:
        """Return what the instructor has entered for a learner."""
        return decisions_about(learner, self.items, self._overrides)

    def losses(self, place: Place) -> Reasons:
        """Return why a final grade has lost points."""
        return self._audit.losses.get(place, {})

    def own_check(self, place: Place) -> Check | None:
        """Return what the learner's Check showed according to their latest hand-in."""
        claims = self._audit.claims(*place)
        return claims[-1].check if claims else None

    def deductions(self, task: str) -> dict[str, float]:
        """Return the reusable comments on a question, with their points."""
        return shared_deductions(self._overrides, task)

    def observations(self, place: Place) -> list[str]:
        """Return what the latest run noticed when it compared an answer with those of the class."""
        prefix = f"{place.learner}, {place.task}: "
        items = self._run_attention.get(SIMILAR, ())
        return [f"The answer {item.removeprefix(prefix)}." for item in items if item.startswith(prefix)]

    def statistics(self) -> list[ExerciseStatistics]:
        """Return the results of the class for each task."""
        marked = ((self.record(name), final) for name, final in self.finals.items())
        return class_statistics(marked, self.settings.items)

    def group_comments(self) -> GroupComments:
        """Return this assignment's comments on common mistakes. Raises InvalidScenarioFileError or OSError."""
        return read_comments(self.settings.overrides.with_name(COMMENTS_FILE), self.items)

    def unsettled(self, learner: str) -> list[str]:
        """Return the IDs of a learner's pending grades, except for written answers."""
        marks = zip(self.record(learner).grades, self.finals[learner].marks, strict=True)
        return [mark.exercise for grade, mark in marks if mark.state == "pending" and grade.status != "written"]

    def why_outdated(self) -> str:
        """Return a sentence that says why the grade files are out of date, or "". Raises K8sCourseError or OSError."""
        if self.unwritten:
            return f"The grade files lack the changes to {pluralize(len(self.unwritten), 'grade')}."
        settings = self.settings
        inputs = current_inputs(settings.overrides.parent, settings.assignment, settings.roster)
        return why_outdated(settings.out, inputs, self._last_deadline())

    def read_grade_file(self, name: str) -> bytes:
        """Return an output file. Raises K8sCourseError or OSError."""
        self.refresh()
        if reason := self.why_outdated():
            raise OutdatedFileError(f"{reason} Update them on the overview, and download {name} again.")
        return (self.settings.out / name).read_bytes()

    # Changing

    def save(self, place: Place, author: Author, entered: GradeOverride | None) -> None:
        """Set the points and the comment of the answer that has the fingerprint of *entered*, or clear them.

        Raises:
            GradebookError: If the points are out of range, or the gradebook has another answer.
        """
        with closing(self._open_gradebook()) as gradebook:
            if entered is None:
                gradebook.clear_override(*place, author)
            else:
                gradebook.override(
                    *place,
                    author,
                    earned=entered.earned,
                    comment=entered.comment,
                    extra_credit=entered.extra_credit,
                    fingerprint=entered.fingerprint,
                    deductions=entered.deductions,
                )
            self._note_entry(gradebook, place)

    def save_comment(self, place: Place, author: Author, comment: str, fingerprint: str) -> None:
        """Set the comment on the answer with a *fingerprint*, and leave its grade as it is. Raises GradebookError."""
        answer = self.answer(place)
        if self._overrides.get(place, answer.override).earned != answer.override.earned:
            raise GradebookError("your points were for another answer; set the points together with the comment")
        if isinstance(answer.item, WrittenQuestion):
            stored = answer.override.comment
            rubric_lines = stored.removesuffix(answer.item.split_comment(stored)[1]).strip()
            comment = "\n".join(filter(None, [rubric_lines, comment]))
        if comment != answer.override.comment:
            with closing(self._open_gradebook()) as gradebook:
                gradebook.override(*place, author, earned=None, comment=comment, fingerprint=fingerprint)
                self._note_entry(gradebook, place)

    def edit_group(self, task: str, mistake: str, *, replaces: str = "", **fields: Any) -> None:
        """Set some fields of the `GroupComment` for a mistake. An empty one is removed.

        Args:
            task: The ID of one of this assignment's tasks.
            mistake: The key of the mistake.
            replaces: The key under which an earlier version has stored the comment, or "".
            fields: The new values.

        Raises:
            K8sCourseError: If the task is another assignment's, or the file is invalid.
        """
        if task not in self.items:
            raise UnknownAnswerError(f"{task} is not part of {self.name}")
        path = self.settings.overrides.with_name(COMMENTS_FILE)
        comments = dict(read_comments(path))
        earlier = comments.pop((task, replaces), GroupComment())
        comment = comments.pop((task, mistake), earlier)._replace(**fields)
        if comment.text or comment.headline or comment.example:
            comments[task, mistake] = comment if comment.text else comment._replace(learners=())
        write_comments(path, comments)
        self.has_entries |= "text" in fields

    def decide_repair(self, place: Place, author: Author, case: str, *, is_accepted: bool, reason: str = "") -> None:
        """Rule on a case of the answer at *place*, and grade all answers that have it again. Raises K8sCourseError."""
        answer = self.answer(place)
        goal = next((one for one in (*answer.undecided, *doubted_goals(answer.grade)) if one["case"] == case), None)
        if goal is None:
            raise UnknownAnswerError("the answer has changed; read it again")
        ruling = Ruling(is_accepted, printable(reason), printable(describe_case(goal)))
        with closing(self._open_gradebook()) as gradebook:
            gradebook.decide_repair(place.task, case, ruling, author)
        self.write_grade_files()
        self.refresh()
        self.last_saved = place
        self.last_ruling = case, is_accepted

    def change_deduction(self, task: str, author: Author, text: str, new_text: str, points: float) -> None:
        """Change a reusable comment on all answers to a question, or remove it. Raises GradebookError."""
        with closing(self._open_gradebook()) as gradebook:
            changes = gradebook.change_deduction(task, text, author, new_text, points)
            self.has_entries = True
            self._compute(gradebook, sorted(self.people.keys() & {change.learner for change in changes}))
            self.signature = self._file_signature()

    def settle(self, place: Place, author: Author, percent: float, comment: str | None) -> None:
        """Decide all unsettled grades of the learner at *place*. Raises GradebookError."""
        with closing(self._open_gradebook()) as gradebook:
            gradebook.settle(place.learner, self.unsettled(place.learner), author, percent, comment)
            self._note_entry(gradebook, place)

    def withdraw(self, place: Place, author: Author, fingerprint: str | None) -> None:
        """Stop counting an answer, or count all attempts again if *fingerprint* is None. Raises K8sCourseError."""
        numbers = {attempt.grade.fingerprint: attempt.number for attempt in self.attempts(place)}
        with closing(self._open_gradebook()) as gradebook:
            if fingerprint is None:
                gradebook.clear_withdrawals(*place, author)
            elif fingerprint in numbers:
                gradebook.withdraw(*place, author, numbers[fingerprint])
            else:
                raise UnknownAnswerError("the attempts have changed; choose one again")
            self._note_entry(gradebook, place)

    def _note_entry(self, gradebook: Gradebook, place: Place) -> None:
        self.has_entries = True
        self.last_saved = place
        self.last_ruling = None
        self._compute(gradebook, [place.learner])
        self.signature = self._file_signature()

    def release(self, tasks: Sequence[str], author: Author) -> None:
        """Release the grades of *tasks*, and write the grade files with them. Raises K8sCourseError."""
        if not tasks or not self.items.keys() >= set(tasks):
            raise UnknownAnswerError(f"select the tasks of {self.name} that you want to release")
        with closing(self._open_gradebook()) as gradebook:
            gradebook.release(tasks, author)
        self.write_grade_files()

    def set_time(self, place: Place, text: str) -> None:
        """Record when a learner's latest upload arrived, and grade with that time. Raises K8sCourseError."""
        self.write_grade_files([f"{place.learner}={text}"])
        self.refresh()
        self.last_saved = place
        self.last_ruling = None

    def write_grade_files(self, received: Sequence[str] = (), *, give_out_answers: bool = False) -> None:
        """Grade new submissions, and write the tables, the reports and the LMS files. Raises K8sCourseError."""
        self.close()
        self.messages = self._grade(received, give_out_answers)
        self.has_entries = False


def _text_key(record: LearnerGrades, question: str) -> tuple[str, str]:
    """Identify a written answer, apart from case and spaces."""
    return question, digest([text.casefold().split() for text in record.answers.get(question, {}).values()])


def _read_attention(path: Path) -> Attention:
    try:
        return json.loads(path.read_text("utf-8"))
    except OSError, ValueError:
        return {"the ATTENTION items of the latest run are not available": ["grade the assignment again"]}

"""Collects everything that the class's page shows, in the background, and keeps it until the class is graded again."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple, TypeVar

from k8scourse.content.questions import Prediction, Question, asked_beside
from k8scourse.course.lessons.lesson_answers import ReadFile, explanations, first_choices
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.cache import SqliteResultCache
from k8scourse.grading.execution.workers import WorkerPool
from k8scourse.grading.gradebook.comments_file import GroupComments
from k8scourse.grading.lecture.names import NameFilter, name_words
from k8scourse.grading.review.assignment import AssignmentReview, ReviewSettings, UnknownAnswerError
from k8scourse.grading.review.goal_accounts import GoalAccount, account_for_goals
from k8scourse.grading.review.survey import Findings, GradedWork, Group, Shown, Survey
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.grading.submissions.discovery import Submission, read_file
from k8scourse.grading.submissions.notebooks import UnreadableNotebookError
from k8scourse.grading.submissions.work_folders import WorkFolders, saved_attempt
from k8scourse.tasks.model import Task
from k8scourse.tasks.receipt import log_checksum
from k8scourse.upgrades.course_folder import stored_comment_keys

T = TypeVar("T")

CACHE_FILE = "mistakes.db"
_MIN_WORDS = 5
"""A shorter explanation, such as "no idea", comes after the others, however many learners wrote it."""


class GradedClass(NamedTuple):
    """A copy of what the latest grading run says, which another thread can use.

    Attributes:
        works: Each answer to a task, without its log.
        expected: The number of learners who are not excused.
        handed_in: The number of those who have handed in anything.
        losses: The grades that lack points, by learner, including those of work that is due and was never begun.
        examples: The source of the example that the teacher has chosen, by task and key of the mistake.
        goals: How those who have handed in anything stand at each goal.
    """

    signature: object
    settings: ReviewSettings
    people: Mapping[str, Learner]
    works: Sequence[GradedWork]
    expected: int
    handed_in: int
    losses: Mapping[str, Sequence[Grade]] = {}
    examples: Mapping[tuple[str, str], str] = {}
    goals: Sequence[GoalAccount] = ()


def graded_class(review: AssignmentReview) -> GradedClass:
    """Copy what the class's page needs from a review. Raises UnknownAnswerError if nothing has been graded."""
    if not review.people:
        raise UnknownAnswerError(f"{review.name} has not been graded yet")
    works = []
    submitters = set()
    losses: dict[str, list[Grade]] = {}
    expected = [person for person in review.people.values() if review.finals[person.id].state != "excused"]
    for person in expected:
        record = review.record(person.id)
        if lost := _lost_grades(review, record):
            losses[person.id] = lost
        for grade in record.grades:
            task = review.items[grade.exercise]
            if grade.status != "missing" and grade.reason_code != "unmatched":
                submitters.add(person.id)
            if isinstance(task, Task) and task.id in record.answers and grade.reason_code != "untouched":
                works.append(GradedWork(person.id, task, grade, record.answers[task.id], None))
    examples = {key: comment.example for key, comment in review.group_comments().items()}
    counts = len(expected), len(submitters)
    goals = account_for_goals(_task_grades(review, sorted(submitters)))
    return GradedClass(review.signature, review.settings, dict(review.people), works, *counts, losses, examples, goals)


def _lost_grades(review: AssignmentReview, record: LearnerGrades) -> list[Grade]:
    """Return a learner's answers to tasks that lack points. Work that is neither begun nor due has lost nothing."""
    not_due = {mark.exercise for mark in review.finals[record.learner].marks if mark.state == "not due"}
    lost = []
    for grade in record.grades:
        lacks_points = isinstance(review.items[grade.exercise], Task) and grade.earned not in (None, grade.points)
        if lacks_points and (grade.is_begun or grade.exercise not in not_due):
            lost.append(grade)
    return lost


def _task_grades(review: AssignmentReview, learners: Sequence[str]) -> Iterator[tuple[str, Task, Grade]]:
    for learner in learners:
        for grade in review.record(learner).grades:
            if isinstance(task := review.items[grade.exercise], Task):
                yield learner, task, grade


@dataclass
class ClassResults:
    """What the class found hard.

    Attributes:
        votes: How many learners chose each option first, by its ID, for each prediction that anyone has answered.
        explanations: How many learners gave each answer to a question, without names, and the short ones last.
    """

    graded: GradedClass
    findings: Findings
    votes: dict[Prediction, Counter[str]] = field(default_factory=dict)
    explanations: dict[Question, list[tuple[str, int]]] = field(default_factory=dict)

    @property
    def groups(self) -> dict[tuple[str, str], Group]:
        """All groups, by the ID of their task and their key."""
        return {(one.task.id, one.mistake.key): one for one in (*self.findings.ranked, *self.findings.folded)}

    def find(self, task: str, mistake: str) -> Group:
        """Return a group. Raises UnknownAnswerError."""
        if (task, mistake) not in self.groups:
            raise UnknownAnswerError("nobody has made this mistake in the latest hand-ins")
        return self.groups[task, mistake]

    def comment_keys(self, comments: GroupComments) -> dict[Group, tuple[str, str]]:
        """Return the key under which the *comments* have the entry of each group, or would have it."""
        groups = self.groups
        readers = {key: comment.learners for key, comment in comments.items()}
        stored = stored_comment_keys(readers, {key: group.learners for key, group in groups.items()})
        return {group: stored.get(key, key) for key, group in groups.items()}


class ClassStudy:
    """One run. `results` raises K8sCourseError or OSError if the hand-ins cannot be unpacked."""

    def __init__(self, graded: GradedClass, jobs: int, thread: ThreadPoolExecutor) -> None:
        self.graded = graded
        self.pool = WorkerPool(jobs)
        self._cache = SqliteResultCache(graded.settings.out / CACHE_FILE)
        self._survey = Survey(self.pool, jobs, self._cache, name_words(graded.people.values()))
        self.results: Future[ClassResults] = thread.submit(self._run)

    @property
    def progress(self) -> tuple[str, int, int]:
        """What is being done, how many steps of that are finished, and how many there are."""
        return self._survey.progress

    def _run(self) -> ClassResults:
        graded = self.graded
        with closing(self.pool), closing(self._cache), graded.settings.entries() as entries:
            submissions = {one.learner.id: one.submission for one in entries if one.submission and one.on_roster}
            works = [work._replace(log=_graded_log(work, submissions.get(work.learner))) for work in graded.works]
            results = ClassResults(graded, self._survey.run(works, graded.examples))
            _add_lesson_answers(results, submissions)
        return results


class ClassStudies:
    """The latest study of each assignment. They run one after the other, each with *jobs* workers."""

    def __init__(self, jobs: int) -> None:
        self._jobs = jobs
        self._studies: dict[Path, ClassStudy] = {}
        self._thread = ThreadPoolExecutor(1, thread_name_prefix="study")
        self._example_pool = WorkerPool(1)

    def start(self, graded: GradedClass) -> ClassStudy:
        """Return the study of a class, which begins now unless it is running or has succeeded."""
        study = self._studies.get(graded.settings.out)
        has_failed = study is not None and study.results.done() and study.results.exception() is not None
        if study is None or has_failed or study.graded.signature != graded.signature:
            if study:
                study.pool.interrupt()
            study = self._studies[graded.settings.out] = ClassStudy(graded, self._jobs, self._thread)
        return study

    def example(self, results: ClassResults, group: Group, chosen: str) -> Future[Shown | None]:
        """Begin to build a group's example. *chosen* is the source that the teacher has chosen, or ""."""
        return self._submit(results, lambda survey: survey.example(group, chosen))

    def next_example(self, results: ClassResults, group: Group, chosen: str) -> Future[str]:
        """Begin to find the source of the example after that one."""
        return self._submit(results, lambda survey: survey.next_example(group, chosen))

    def _submit(self, results: ClassResults, question: Callable[[Survey], T]) -> Future[T]:
        def ask() -> T:
            with closing(SqliteResultCache(results.graded.settings.out / CACHE_FILE)) as cache:
                return question(Survey(self._example_pool, 1, cache, name_words(results.graded.people.values())))

        return self._thread.submit(ask)

    def close(self) -> None:
        """Stop all workers."""
        for pool in (self._example_pool, *(study.pool for study in self._studies.values())):
            pool.interrupt()
        self._thread.shutdown(cancel_futures=True)
        self._example_pool.close()


def _read(path: Path) -> bytes | None:
    with suppress(UnreadableNotebookError):
        return read_file(path)
    return None


def _graded_log(work: GradedWork, submission: Submission | None) -> Path | None:
    """Return the log that was graded, unless the answer had none, or its upload has been replaced since."""
    for path in submission.other_files if submission and work.grade.log_checksum else ():
        saved = saved_attempt(path)
        if saved and saved.exercise == work.task.id and log_checksum(_read(path) or b"") == work.grade.log_checksum:
            return path
    return None


def _add_lesson_answers(results: ClassResults, submissions: Mapping[str, Submission]) -> None:
    graded = results.graded
    predictions, questions = asked_beside([item.id for item in graded.settings.items])
    classmates = name_words(graded.people.values())
    filters = {question: NameFilter(classmates, f"{question.text} {question.good_answer}") for question in questions}
    texts: dict[Question, list[str]] = {question: [] for question in questions}
    for learner in submissions.keys() & graded.people.keys():
        read = _latest_work_folder(submissions[learner])
        choices = first_choices(read, predictions)
        for prediction in predictions:
            if option := choices.get(prediction.id):
                results.votes.setdefault(prediction, Counter())[option.id] += 1
        written = explanations(read, questions)
        for question in questions:
            if text := question.id in written and written[question.id].text:
                own_name = NameFilter(name_words([graded.people[learner]]), question.text)
                texts[question].append(filters[question].hide_capitalized(own_name.hide(text)))
    results.votes = {one: results.votes[one] for one in predictions if one in results.votes}
    results.explanations = {question: _merged(answers) for question, answers in texts.items() if answers}


def _merged(texts: Sequence[str]) -> list[tuple[str, int]]:
    """Count the texts that differ only in case, spaces and a final period. The common and long ones come first."""
    equal: dict[str, list[str]] = {}
    for text in sorted(" ".join(text.split()) for text in texts):
        equal.setdefault(text.casefold().rstrip("."), []).append(text)
    counts = [(alike[0], len(alike)) for alike in equal.values()]
    return sorted(counts, key=lambda pair: (len(pair[0].split()) < _MIN_WORDS, -pair[1], -len(pair[0])))


def _latest_work_folder(submission: Submission) -> ReadFile:
    """Return a function that reads the working folder in a learner's latest upload."""
    files = set(submission.other_files)

    def arrival(root: Path) -> tuple[str, Path]:
        return max((submission.arrival(path).at for path in files if path.is_relative_to(root)), default=""), root

    root = max(WorkFolders(submission).roots, key=arrival, default=None)
    # Only the files that were found, so that no link is followed.
    return lambda name: _read(root / name) if root and root / name in files else None

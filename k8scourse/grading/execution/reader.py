"""The one door into grading: a hand-in, a notebook or an exactly named file becomes an attempt with a trusted time.

Nothing is searched for, merged or ranked here. Every other file is named to the instructor.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import combinations
from pathlib import Path
from typing import Literal, NamedTuple

from k8scourse.checking.answers import is_empty
from k8scourse.content.folders import content_dir
from k8scourse.course.attempts.answer_text import answers_digest
from k8scourse.grading.classroom.written import GradedItem, WrittenQuestion
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest, make_read_log_request, make_read_request
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.sanitize import digest
from k8scourse.grading.scores.grades import RejectedFile
from k8scourse.grading.submissions.discovery import MAX_NOTEBOOKS, Submission, fingerprint
from k8scourse.grading.submissions.doubts import Doubt
from k8scourse.grading.submissions.notebooks import MAX_BYTES, UnreadableNotebookError
from k8scourse.grading.submissions.plain_files import answered_part, answered_question, is_named_after, read_text
from k8scourse.grading.submissions.work_folders import WorkFolders, is_from_newer_release, saved_attempt
from k8scourse.scenario.diagnostics import one_of, suggest
from k8scourse.session.actions import is_log
from k8scourse.tasks.answer_cells import starting_answers
from k8scourse.tasks.assignment_file import SUFFIX
from k8scourse.tasks.handout import variant_id
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant
from k8scourse.upgrades.stamp import NEWER_RELEASE
from k8scourse.upgrades.work import PROGRESS_PATH

MAX_WARNINGS = 10
"""The number of warnings that are kept for one notebook or grade."""
MAX_EXCERPTS = 10
MAX_EXCERPT_LENGTH = 10_000


@dataclass(frozen=True, slots=True)
class SubmittedAttempt:
    """One upload's answer to one task."""

    shown: str
    arrival: SubmissionTime
    source: Literal["log", "notebook", "plain file"]
    answers: Mapping[str, str]
    variant: Variant
    """The variant in which it is graded."""
    declared_seed: str = ""
    """The variant for which the file says that it was made, or ""."""
    version: str = ""
    doubt: str = ""
    """Why it may not be what the learner meant. It then cannot lose points without the instructor."""
    later: Mapping[str, str] | None = None
    """The final state of a lesson's task, if the learner went on after their best result."""
    discarded: Sequence[Mapping[str, str]] = ()
    """The latest states before Start over, in a task with hidden goals."""
    has_more_discarded: bool = False
    recorded: float = 0
    """The score that a log claims."""
    log_digest: str = ""
    log_checksum: str = ""
    lineage: Sequence[str] = ()
    """The `ActionLog.lineage` of a log."""

    @property
    def is_practice(self) -> bool:
        """Whether it was written for the self-study variant, although the learner has another one."""
        return self.declared_seed == SELF_STUDY != self.variant.seed

    def continues(self, other: SubmittedAttempt) -> bool:
        """Return whether this is a later state of the same action log, which is only ever appended to."""
        return bool(other.lineage) and other.lineage[-1] in self.lineage[:-1]

    def starters(self, task: Task) -> dict[str, str]:
        """Return the stripped text that each answer cell had when it was handed out."""
        variant = task.variant(self.declared_seed) if self.declared_seed else self.variant
        return {part: text.strip() for part, text in starting_answers(task, task.instance(variant)).items()}

    def is_unchanged(self, task: Task) -> bool:
        """Return whether it still has the starter text."""
        return all(self.answers.get(part, "").strip() == text for part, text in self.starters(task).items())


class UnreadFile(NamedTuple):
    """A file that was not graded. It leaves every task pending for which no answer was found."""

    file: str
    reason: str
    content: str
    """A digest or another text that changes when the file does."""
    kind: Literal["damaged", "attachment", "harmless"] = "damaged"
    """A damaged file may be an attempt. An attachment is of another name or type. A harmless file holds no answer."""
    only: tuple[str, ...] | None = None
    """The tasks that the file can answer, if that is known."""
    is_unmatched: bool = False
    """Whether it was submitted under another name, and may not be this learner's at all."""

    def __str__(self) -> str:
        return f"{self.file} {self.reason}".strip()


class PlainFile(NamedTuple):
    """A file that answers a written question, or one part of an exercise."""

    shown: str
    arrival: SubmissionTime
    text: str
    part: str = ""


class SubmissionReader:
    """Reads one learner's files.

    Args:
        variants: For each exercise, the learner's variant, followed by the others in which they may have worked.
        questions: The assignment's written questions.
        known: The IDs of all exercises of the course.
        call: Runs a request in a worker.
        omitted: The IDs of the tasks and questions that learners have received, and that are not graded here.

    Attributes:
        attempts: The attempts at each exercise, by its ID.
        written: The answers to each written question.
        rejected_files: What was not graded, for the learner and the instructor.
        learner_ids: The IDs with which the assignment was opened.
        excerpts: The start of the text of files that were not graded, by name.
    """

    def __init__(
        self,
        variants: Mapping[Task, Sequence[Variant]],
        questions: Sequence[WrittenQuestion],
        known: Sequence[str],
        call: Callable[[WorkerRequest], Reply],
        omitted: Collection[str] = (),
    ) -> None:
        self._omitted = omitted
        self._variants = variants
        self._exercises = {exercise.id: exercise for exercise in variants}
        self._questions = questions
        self._known = known
        self._call = call
        self._text_length = 0
        self._downloads: list[str] = []
        self._typed_names: Sequence[str] = ()
        self._unread: list[UnreadFile] = []
        self._other_assignments: set[Path] = set()
        self._logged_cells: dict[tuple[Path | None, str, str], list[str]] = {}
        self.attempts: defaultdict[str, list[SubmittedAttempt]] = defaultdict(list)
        self.written: defaultdict[str, list[PlainFile]] = defaultdict(list)
        self.rejected_files: list[RejectedFile] = []
        self.learner_ids: list[str] = []
        self.excerpts: dict[str, str] = {}

    def read(self, submission: Submission | None, doubts: Sequence[Doubt]) -> None:
        """Read a submission. *doubts* are about the others that may be this learner's."""
        for doubt in doubts[:MAX_WARNINGS]:
            self._unread.append(UnreadFile("", doubt.cause.reason, doubt.sender, is_unmatched=True))
            if shown := ", ".join(doubt.files) or doubt.sender:
                self.keep_excerpt(shown, f"Not graded: {doubt.cause.reason}.")
        if submission is None:
            if not self._unread:
                self.rejected_files.append(RejectedFile("", "nothing was submitted"))
            return
        for rejected in submission.rejected_files:
            self.reject(UnreadFile(rejected.file, rejected.reason, rejected.reason))
        self._typed_names = submission.typed_names
        submission = self._without_newer_work(submission)
        work = WorkFolders(submission)
        self._downloads = sorted(map(submission.display_path, work.roots))
        for path in submission.other_files:
            if work.is_manifest(path):
                self._read_manifest(path)
            elif root := work.root_of(path):
                self._read_log(path, submission, root)
        for path in submission.notebooks:
            self._read_notebook(path, submission, work.root_of(path))
        self._read_plain_files(submission, work)
        if not (submission.notebooks or submission.other_files or self._unread):
            self.rejected_files.append(RejectedFile("", "the folder contains no notebook"))

    def unrelated_hand_ins(self) -> list[str]:
        """Return two uploads that were not made from one working folder, if only a typed ID says whose one of them is.

        Each log has a random ID, and a later hand-in has all the logs of an earlier one.
        """
        logs: defaultdict[str, dict[tuple[str, str], str]] = defaultdict(dict)
        for task, attempts in self.attempts.items():
            for attempt in filter(lambda attempt: attempt.log_digest, attempts):
                logs[attempt.shown.partition("/")[0]][task, attempt.declared_seed] = attempt.log_digest
        for first, second in combinations(sorted(logs), 2):
            common = logs[first].keys() & logs[second].keys()
            is_related = any(logs[first][task] == logs[second][task] for task in common)
            if not is_related and (first in self._typed_names or second in self._typed_names):
                return [first, second]
        return []

    def unread(self, item: GradedItem) -> list[UnreadFile]:
        """Return the files that were not graded and may be about *item*."""
        return [file for file in self._unread if file.only is None or item.id in file.only]

    def incomplete_downloads(self, item: GradedItem) -> list[UnreadFile]:
        """Return the working folders that have no trace of *item* although the learner may have done it.

        A download omits the course's tasks that were never started, but it includes every file of a handout.
        """
        has_answers = any(self.attempts.values()) or any(self.written.values())
        if (
            has_answers
            and isinstance(item, Task)
            and (not item.policy.has_notebook or item.folder.is_relative_to(content_dir("exercises")))
        ):
            return []
        reason = "lacks this part of the handout" if has_answers else "has no work on this assignment"
        return [UnreadFile(name, reason, reason, "harmless") for name in self._downloads]

    def keep_excerpt(self, shown: str, text: str) -> None:
        """Keep the start of a file, so that the instructor can read it when they decide a pending grade."""
        if len(self.excerpts) < MAX_EXCERPTS and text.strip():
            self.excerpts[shown] = text[:MAX_EXCERPT_LENGTH]

    def reject(self, unread: UnreadFile, path: Path | None = None) -> None:
        """Account for a file that is not graded."""
        self._unread.append(unread)
        if len(self.rejected_files) < MAX_NOTEBOOKS:
            self.rejected_files.append(RejectedFile(unread.file, unread.reason))
        if path is not None and len(self.excerpts) < MAX_EXCERPTS:
            with suppress(UnreadableNotebookError):
                self.keep_excerpt(unread.file, read_text(path))

    def _variant(self, task: Task, declared: str) -> tuple[Variant, str]:
        """Return the variant in which to grade a file, and the seed that it declares. A handout has only an ID."""
        for variant in self._variants[task]:
            if declared in (variant.seed, variant_id(variant.seed)):
                return variant, variant.seed
        return self._variants[task][0], declared

    # Hand-ins

    def _without_newer_work(self, submission: Submission) -> Submission:
        """Reject each hand-in from a newer release as a whole, because any of its files may have another meaning."""
        newer = sorted(filter(is_from_newer_release, WorkFolders(submission).roots))
        for root in newer:
            reason = f"{NEWER_RELEASE}; update your installation and grade again"
            self.reject(UnreadFile(submission.display_path(root), reason, fingerprint(root / PROGRESS_PATH)))

        def readable(paths: Sequence[Path]) -> tuple[Path, ...]:
            return tuple(path for path in paths if not any(map(path.is_relative_to, newer)))

        return replace(
            submission, notebooks=readable(submission.notebooks), other_files=readable(submission.other_files)
        )

    def _read_manifest(self, path: Path) -> None:
        reply = self._call({**make_read_request(path), "manifest": True})
        if not {*self._exercises, *(question.id for question in self._questions)}.isdisjoint(reply.get("items", ())):
            self.learner_ids += reply["ids"]
        elif "error" not in reply:
            self._other_assignments.add(path.parent)

    def _read_log(self, path: Path, submission: Submission, root: Path) -> None:
        saved = saved_attempt(path)
        if saved is None or (task := self._exercises.get(saved.exercise)) is None:
            return
        shown = submission.display_path(path)
        variant, declared = self._variant(task, saved.variant)
        reply = self._call(make_read_log_request(path, task, SELF_STUDY if declared == SELF_STUDY else variant.seed))
        if "error" in reply:
            self.reject(UnreadFile(shown, reply["error"], fingerprint(path), only=(task.id,)))
        elif reply["answers"]:
            first, *later = reply["answers"]
            self._logged_cells[root, task.id, declared] = [*reply["cells"], answers_digest(first)]
            attempt = SubmittedAttempt(
                *(shown, submission.arrival(path), "log", first, variant, declared),
                version=reply["version"] or task.version,
                doubt="it has damaged lines" if reply["damaged"] else "",
                later=next(iter(later), None),
                discarded=reply["discarded"],
                has_more_discarded=reply["has_more_discarded"],
                recorded=reply["recorded"],
                log_digest=digest(reply["id"] or fingerprint(path))[:16],
                log_checksum=reply["checksum"],
                lineage=reply["lineage"],
            )
            self.attempts[task.id].append(attempt)

    # Notebooks

    def _read_notebook(self, path: Path, submission: Submission, root: Path | None) -> None:
        shown = submission.display_path(path)
        reply = self._call(make_read_request(path))
        if "error" in reply:
            self.reject(UnreadFile(shown, reply["error"], fingerprint(path)), path)
            return
        # A working folder also holds lessons, practice exams, and the handouts of other courses.
        unknown = [name for name in reply["answers"] if name not in self._known and not (root and reply["origin"])]
        warnings = [
            f'answers unknown exercise "{name}"; {suggest(name, self._known)}' for name in unknown[:MAX_WARNINGS]
        ]
        warnings += reply["warnings"][:MAX_WARNINGS]
        tasks = [task for task in self._variants if task.id in reply["answers"]]
        if unknown or reply["has_unread_answer"]:
            self.reject(UnreadFile(shown, "; ".join(warnings), fingerprint(path)))
        elif tasks:
            self.rejected_files += [RejectedFile(shown, warning) for warning in warnings]
        elif not root:
            self.reject(UnreadFile(shown, "has no answer to this assignment", fingerprint(path), "harmless"))
        for task in tasks:
            self._add_notebook(task, reply, self._notebook_attempt(task, reply, shown, submission.arrival(path)), root)

    def _add_notebook(self, task: Task, reply: Reply, attempt: SubmittedAttempt, root: Path | None) -> None:
        # The workbench copies its log into the cells, so they count only if the learner has typed into them.
        cells = self._logged_cells.get((root, task.id, attempt.declared_seed))
        is_from_log = any(map(is_log, attempt.answers.values())) or answers_digest(attempt.answers) in (cells or ())
        if cells is None and reply["has_work_cells"] and attempt.is_unchanged(task):
            attempt = replace(attempt, doubt="its work is in other cells; ask for the file from Hand in")
        if cells is None or attempt.doubt or not is_from_log:
            self.attempts[task.id].append(attempt)

    def _notebook_attempt(self, task: Task, reply: Reply, shown: str, arrival: SubmissionTime) -> SubmittedAttempt:
        origin = reply["origin"] if reply["origin"] and reply["origin"]["exercise"] == task.id else {}
        answers = reply["answers"][task.id]
        variant, declared = self._variant(task, origin.get("variant", ""))
        attempt = SubmittedAttempt(shown, arrival, "notebook", answers, variant, declared, origin.get("version", ""))
        doubt = ""
        for part, texts in reply["copies"].get(task.id, {}).items():
            starter = attempt.starters(task).get(part)
            edited = [text for text in texts if text.strip() != starter and not is_empty(text)]
            answers[part] = (edited or texts)[-1]
            if len(edited) > 1:
                doubt = "there are several edited answer cells, of which only the last was graded"
        names = [part.name for part in task.parts]
        if unknown := sorted(answers.keys() - names):
            expected = one_of([f"part {name}" if name else "an answer without a part" for name in names])
            doubt = f"there is an answer to {f'part {unknown[0]}' if unknown[0] else 'no part'}; expected {expected}"
        return replace(attempt, doubt=doubt)

    # Plain files

    def _read_plain_files(self, submission: Submission, work: WorkFolders) -> None:
        uploads: defaultdict[tuple[Task, Path, SubmissionTime], list[PlainFile]] = defaultdict(list)
        # A file shows neither the earlier states of the shop, nor whether it is a reference file.
        exercises = [exercise for exercise in self._variants if not exercise.policy.continues_project]
        for path in submission.other_files:
            if work.is_written_by_course(path) or path.parent in self._other_assignments:
                continue
            shown, arrival = submission.display_path(path), submission.arrival(path)
            match = answered_part(path.name, exercises)
            question = answered_question(path.name, self._questions)
            if not (match or question):
                if not is_named_after(path.name, self._omitted):
                    self.reject(self._unknown_file(path, shown, is_in_hand_in=bool(work.root_of(path))), path)
            elif (text := self._read_text(path, shown)) is None:
                continue
            elif match:
                task, part = match
                # The parts of one answer lie side by side.
                upload = path.parent if len(task.parts) > 1 else path
                uploads[task, upload, arrival].append(PlainFile(shown, arrival, text, part))
            elif question:
                self.written[question.id].append(PlainFile(shown, arrival, text.strip()))
        for (task, _, arrival), files in uploads.items():
            files.sort(key=lambda file: (file.part, file.text))
            answers = {file.part: file.text for file in files}
            others = [file.shown for file in files if file.text != answers[file.part]]
            doubt = f"{others[0]} is another version of a part, and was not graded" if others else ""
            variant = self._variants[task][0]
            self.attempts[task.id].append(
                SubmittedAttempt(files[-1].shown, arrival, "plain file", answers, variant, doubt=doubt)
            )

    def _unknown_file(self, path: Path, shown: str, *, is_in_hand_in: bool) -> UnreadFile:
        reason = "is neither a hand-in nor a notebook, and is not named after an exercise"
        if path.suffix == SUFFIX:
            reason = "is the handout, and has no work; the file from Hand in is needed"
        kind = "harmless" if path.name == "README.md" else "attachment"  # A repository has one.
        is_note = is_in_hand_in and path.suffix == ".md"
        only = tuple(question.id for question in self._questions) if is_note else None
        return UnreadFile(shown, reason, fingerprint(path), kind, only)

    def _read_text(self, path: Path, shown: str) -> str | None:
        try:
            text = read_text(path)
            self._text_length += len(text)
            if self._text_length > MAX_BYTES:
                raise UnreadableNotebookError(f"is beyond the first {MAX_BYTES // 1024**2} MB of answer files")
        except UnreadableNotebookError as error:
            self.reject(UnreadFile(shown, str(error), fingerprint(path)))
            return None
        return text

"""The output files of a grading run: tables and reports."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path

from k8scourse.grading.classroom.roster import People
from k8scourse.grading.classroom.written import GradedItem
from k8scourse.grading.execution.grade_log import GradeLog
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook.book import Gradebook
from k8scourse.grading.gradebook.comments_file import COMMENTS_FILE, GroupComments, read_comments, with_group_comments
from k8scourse.grading.gradebook.overrides_file import Overrides
from k8scourse.grading.reports.class_scores import ExerciseStatistics, class_statistics
from k8scourse.grading.reports.console import with_progress
from k8scourse.grading.reports.embargo import Embargo, LearnerView
from k8scourse.grading.reports.exports import (
    ANSWERS_FILE,
    FINAL_GRADES_FILE,
    JSONL_FILE,
    REPORTS,
    write_answers,
    write_final_grades,
    write_jsonl,
)
from k8scourse.grading.reports.final_losses import decisions_about
from k8scourse.grading.reports.output_folder import CHANGED_GRADES, RUN_ATTENTION, SUMMARIES
from k8scourse.grading.reports.report import report
from k8scourse.grading.reports.sanity_checks import SIMILAR, Attention, unmatched_warnings
from k8scourse.grading.reports.similarity import Evaluator, find_similarities
from k8scourse.grading.sanitize import digest, file_name
from k8scourse.grading.scores.check_view import has_hidden_results
from k8scourse.grading.scores.final_grades import FinalGrades
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.host.atomic import atomic_write
from k8scourse.host.build import build_id
from k8scourse.tasks.model import Task


@dataclass(frozen=True)
class Outputs:
    """A writer for the output files of a graded class."""

    folder: Path
    exercises: Sequence[GradedItem]
    entries: Sequence[GradingEntry]
    grade_log: GradeLog
    gradebook: Gradebook
    embargo: Embargo
    titles: Mapping[str, GradedItem] = field(init=False)
    people: People = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "titles", {exercise.id: exercise for exercise in self.exercises})
        listed = {entry.learner.id: entry.learner for entry in self.entries if entry.on_roster}
        object.__setattr__(self, "people", listed)

    def raw_scores(self) -> Iterator[LearnerGrades]:
        """Yield the raw scores of each learner."""
        return self.grade_log.read(list(self.people))

    def marks(self) -> Iterator[FinalGrades]:
        """Yield each learner's final grades, limited to the exercises of this run, with the comments for groups."""
        for own in self.gradebook.final_grades(list(self.people)):
            marks = tuple(mark for mark in own.marks if mark.exercise in self.titles)
            yield with_group_comments(replace(own, marks=marks), self._group_comments)

    @cached_property
    def _group_comments(self) -> GroupComments:
        return read_comments(self.gradebook.overrides_file.with_name(COMMENTS_FILE))

    def scores_and_grades(self) -> Iterator[tuple[LearnerGrades, FinalGrades]]:
        """Yield the raw scores and final grades of each learner."""
        return zip(self.raw_scores(), self.marks(), strict=True)

    @cached_property
    def statistics(self) -> list[ExerciseStatistics]:
        """The class statistics that the terminal shows. Read this after updating the gradebook."""
        return class_statistics(self.scores_and_grades(), self.exercises)

    @property
    def has_matched_submission(self) -> bool:
        """Whether any submission belongs to a learner. If none does, the download is probably the wrong one."""
        return any(entry.submission and entry.on_roster for entry in self.entries)

    def run_attention(self, evaluate: Evaluator) -> Attention:
        """Return the problems of the download and the overrides. Call this after updating the grades."""
        attention = unmatched_warnings(self.entries)
        tasks = [item for item in self.exercises if isinstance(item, Task)]
        findings = find_similarities(self.raw_scores, tasks, evaluate)
        attention[SIMILAR] = list(map(str, findings))
        attention[f"ignored in {self.gradebook.overrides_file.name}, because there is no such grade"] = [
            f"{learner}, {exercise}" for learner, exercise in self.gradebook.unused_overrides()
        ]
        if not self.has_matched_submission:
            attention["no submission belongs to a learner"] = ["check the download and the roster"]
        return {problem: items for problem, items in attention.items() if items}

    def write_run_attention(self, attention: Attention) -> None:
        """Save the problems that the review page cannot derive from the grades."""
        with atomic_write(self.folder / RUN_ATTENTION, durable=False) as file:
            json.dump(attention, file, indent=1)

    def write(self) -> str:
        """Write tables and reports, and return the digest of the raw scores. Raises OSError or GradebookError."""
        write_answers(self.folder / ANSWERS_FILE, self.raw_scores(), self.people)
        self.write_final_grades()
        self._write_reports(self.folder / REPORTS)
        return write_jsonl(self.folder / JSONL_FILE, self.raw_scores())

    def write_final_grades(self) -> None:
        """Write the table of final grades, which needs no explanation. Raises OSError or GradebookError."""
        write_final_grades(self.folder / FINAL_GRADES_FILE, self.marks(), self.people, list(self.titles))

    def _write_reports(self, folder: Path) -> None:
        folder.mkdir(exist_ok=True)
        wording = {item.id: digest(_wording(item)) for item in self.exercises}
        for record, marks in with_progress(self.scores_and_grades(), len(self.people), "Writing the reports"):
            view, person = self.view(record, marks), self.people[record.learner]
            page = folder / f"{file_name(person.id)}.html"
            # Each page ends with a digest of its inputs, so that unchanged pages need not be rendered again.
            # The learner receives that digest too, so it covers only what they may know.
            inputs = [build_id(), person.name, view.record.to_dict(), view.record.answers, repr(view[1:])]
            inputs += [wording[grade.exercise] for grade in view.record.grades]
            inputs += [self.titles[name].title for name in view.withheld]
            fingerprint = f"<!-- {digest(inputs)} -->\n"
            if not _ends_with(page, fingerprint):
                with atomic_write(page, durable=False) as file:
                    file.write(report(view, person, self.titles) + fingerprint)

    def view(self, record: LearnerGrades, marks: FinalGrades) -> LearnerView:
        """Return what a learner may know now. Everything that they receive is made from this."""
        view = LearnerView(record, marks, decisions_about(record.learner, self.titles, self._overrides))
        if record.learner in self.embargo.informed:
            return view
        return view.limited(self.titles, self._remembered.get(record.learner, ()))

    @cached_property
    def _remembered(self) -> Mapping[str, Sequence[Grade]]:
        return self.gradebook.doubtful_attempts()

    @cached_property
    def _overrides(self) -> Overrides:
        return self.gradebook.overrides()

    def released(self) -> Iterator[LearnerView]:
        """Yield the view of each learner, without the exercises that wait for a manual release."""
        for record, marks in self.scores_and_grades():
            known = marks.as_released()
            seen = {mark.exercise for mark in known.marks}
            grades = tuple(grade for grade in record.grades if grade.exercise in seen)
            yield self.view(replace(record, grades=grades), known)


def _wording(item: GradedItem) -> list[object]:
    """Return what a report takes from a task or a question, apart from the results."""
    if not isinstance(item, Task):
        return [item.version, item.title, item.question]
    # Only a learner who has the answers gets the result of a task with hidden goals.
    hidden = item.grading_digest if has_hidden_results(item) else ""
    return [item.version, item.title, item.raw.get("task"), repr(item.assigned), hidden]


def output_names(entries: Sequence[GradingEntry]) -> list[str]:
    """Return the files that `Outputs` writes for a class, relative to its folder."""
    reports = [f"{REPORTS}/{file_name(entry.learner.id)}.html" for entry in entries if entry.on_roster]
    return [*SUMMARIES, CHANGED_GRADES, *reports]


def _ends_with(path: Path, text: str) -> bool:
    return path.is_file() and path.read_bytes().endswith(text.encode())

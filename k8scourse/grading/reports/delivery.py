"""The files that take grades and reports to an LMS. What cannot reach exactly its owner is left out, and listed."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.grade_sheet import GradeSheet
from k8scourse.grading.gradebook import history
from k8scourse.grading.lms import canvas, moodle, nbgrader
from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.moodle_edits import MoodleEdits
from k8scourse.grading.reports.embargo import LearnerView
from k8scourse.grading.reports.exports import REPORTS
from k8scourse.grading.reports.output_folder import EXPORT_RECORD, FEEDBACK, LAST_EXPORT, SHEETS
from k8scourse.grading.reports.outputs import Outputs
from k8scourse.grading.reports.report import report
from k8scourse.grading.reports.sanity_checks import Attention
from k8scourse.grading.scores.final_grades import FinalGrade, FinalGrades
from k8scourse.grading.timestamps import format_timestamp
from k8scourse.host.atomic import atomic_write

_GROUP_NOTE = "the group's points; your own grade in Moodle may differ, for example by a late penalty"
_UNEQUAL_GROUP = (
    "not exported, because Canvas would give the whole group one grade (select Assign Grades to Each Student "
    "Individually and download the submissions again, or settle the grades that differ)"
)
_BEFORE_ANSWERS = "not exported until the answers come out, because the grade tells more than the learner's Check"
_WITH_TIME = (
    "not exported, because the grade tells more than Check, and the learner or their group can still hand in on time "
    "(grade again after that deadline)"
)
_LOCKED = "locked or overridden in Moodle, so it gets neither this grade nor the report (unlock it, and download again)"
_TYPED = (
    "changed in Moodle since the export, so it gets neither this grade nor the report "
    "(set the same points here, or clear the grade there and download the worksheet again)"
)
_NO_FOLDER = f"Moodle can deliver only a report on a named group's upload, so send these yourself from {REPORTS}/"
_NO_NOTEBOOK = (
    f"nbgrader cannot deliver this report, because no notebook came from `nbgrader submit` (send it from {REPORTS}/)"
)


def lms_file_names(entries: Sequence[GradingEntry], sheet: GradeSheet | None) -> list[str]:
    """Return the files that `Delivery` may write or remove, relative to the output folder."""
    names = [SHEETS[sheet.system]] if sheet else []
    if sheet and sheet.system == moodle.SYSTEM:
        return [*names, LAST_EXPORT, EXPORT_RECORD, FEEDBACK]
    return [*names, FEEDBACK] if any(_moodle_folder(entry, sheet) for entry in entries) else names


def feedback_notebooks(entry: GradingEntry) -> list[Path]:
    """Return the notebooks under which nbgrader would fetch a learner's report."""
    notebooks = entry.submission.notebooks if entry.submission and entry.on_roster else ()
    return list(filter(nbgrader.takes_feedback, notebooks))


class Delivery:
    """Writes what an LMS imports. Create it after updating the gradebook."""

    def __init__(self, outputs: Outputs, sheet: GradeSheet | None, exchange: Path | None) -> None:
        self._outputs = outputs
        self._sheet = sheet
        self._exchange = exchange
        self._now = format_timestamp(history.clock())
        self._entries = {entry.learner.id: entry for entry in outputs.entries if entry.on_roster}
        self._rows = {entry.account.id: name for name, entry in self._entries.items() if entry.account}

    def attention(self) -> Attention:
        """Return what is not delivered, and what the instructor should know before they import the rest."""
        attention = self._sheet_attention(self._sheet) if self._sheet else {}
        if self._exchange is not None:
            submitters = [entry for entry in self._entries.values() if entry.submission]
            attention[_NO_NOTEBOOK] = [entry.learner.id for entry in submitters if not feedback_notebooks(entry)]
        return {problem: items for problem, items in attention.items() if items}

    def _sheet_attention(self, sheet: GradeSheet) -> Attention:
        attention = {
            "not found in the worksheet, so not exported": [
                name for name, entry in self._entries.items() if entry.account is None
            ],
            "graded, although Moodle has only a draft": self._learners(sheet.drafts),
        }
        if sheet.system == moodle.SYSTEM:
            explained = self._kept_by_moodle.union(*self._recipients.values())
            attention[_NO_FOLDER] = [name for name in self._rows.values() if name not in explained]
        if sheet.refusal:
            return {"no grade is exported": [sheet.refusal], **attention}
        return attention | {
            _WITH_TIME if self._outputs.embargo.are_answers_out else _BEFORE_ANSWERS: [
                item.learner
                for item in self._outputs.marks()
                if item.earned is not None and item.learner in self._withheld
            ],
            _UNEQUAL_GROUP: self._unequal_canvas_groups,
            _LOCKED: self._locked,
            _TYPED: sorted(
                f"{self._rows[number]} has {theirs:g} there and {ours:g} here"
                for number, (theirs, ours) in self._typed.items()
            ),
            f"the export differs from a grade that is already in {sheet.system.capitalize()}": [
                f"{self._rows[number]} from {old:g} to " + ("none (remove it there)" if new is None else f"{new:g}")
                for number, old, new in sheet.differences(self._exported)
                if number not in self._typed
            ],
            "exported as the maximum, because a Moodle assignment has no grades above it": [
                item.learner
                for item in self._outputs.marks()
                if sheet.system == moodle.SYSTEM and (item.earned or 0) > item.points
            ],
        }

    def _learners(self, numbers: Sequence[str]) -> list[str]:
        return sorted(self._rows[number] for number in numbers if number in self._rows)

    # Grades

    @cached_property
    def _shown_grades(self) -> list[FinalGrades]:
        return [self._outputs.view(record, marks).marks for record, marks in self._outputs.scores_and_grades()]

    @cached_property
    def _withheld(self) -> set[str]:
        return {final.learner for final in self._shown_grades if final.earned is None}

    @cached_property
    def _grades(self) -> dict[str, GradeEntry]:
        """The grade of each learner. An LMS has one number, so a released part would be scaled up to the whole."""
        has_maximum = self._sheet is not None and self._sheet.system == moodle.SYSTEM
        grades = {}
        for final in self._shown_grades:
            earned = final.earned if final.points else None
            if earned is not None and has_maximum:
                earned = min(earned, final.points)
            if all(mark.released for mark in final.marks):
                grades[final.learner] = GradeEntry(earned, final.points, final.comment, final.state == "excused")
        return grades

    @cached_property
    def _exported(self) -> dict[str, GradeEntry]:
        names = self._grades.keys() - self._unequal_canvas_groups
        return {number: self._grades[name] for number, name in self._rows.items() if name in names}

    @cached_property
    def _unequal_canvas_groups(self) -> list[str]:
        """The members of groups whose grades differ. Canvas copies each imported grade to the other members."""
        members: defaultdict[Account, list[str]] = defaultdict(list)
        for name, grade in self._grades.items():
            submission = self._entries[name].submission
            if submission and submission.group and submission.group.system == canvas.SYSTEM and not grade.is_excused:
                members[submission.group].append(name)
        unequal = []
        for names in members.values():
            if len({(self._grades[name].earned, self._grades[name].points) for name in names}) > 1:
                unequal += names
        return unequal

    @cached_property
    def _locked(self) -> list[str]:
        return self._learners(self._sheet.refused_changes(self._exported) if self._sheet else [])

    @cached_property
    def _edits(self) -> MoodleEdits | None:
        if self._sheet is None or self._sheet.refusal:
            return None
        record = self._outputs.folder / EXPORT_RECORD
        return self._sheet.edits(self._exported, record, self._last_export(self._sheet), self._now)

    @cached_property
    def _typed(self) -> dict[str, tuple[float, float]]:
        typed = self._edits.typed if self._edits else {}
        return {number: grades for number, grades in typed.items() if self._rows[number] not in self._locked}

    @cached_property
    def _kept_by_moodle(self) -> set[str]:
        """The learners who keep another grade in Moodle, which their report would contradict."""
        return {*self._locked, *self._learners(list(self._typed))}

    def _last_export(self, sheet: GradeSheet) -> Path:
        # The instructor may have moved or edited the export, so the next one is compared with a backup.
        backup = self._outputs.folder / LAST_EXPORT
        return backup if backup.is_file() else self._outputs.folder / SHEETS[sheet.system]

    def write_sheet(self) -> Path | None:
        """Write the grades for import into the LMS. Return their path, or None if the LMS cannot take them."""
        if self._sheet is None:
            return None
        path, backup = self._outputs.folder / SHEETS[self._sheet.system], self._outputs.folder / LAST_EXPORT
        if self._sheet.refusal:
            path.unlink(missing_ok=True)
            return None
        entered = self._edits.entries if self._edits else self._exported
        text = self._sheet.text(entered, self._last_export(self._sheet), self._now)
        if self._edits:
            self._edits.save()
        for target in (path, backup) if self._sheet.system == moodle.SYSTEM else (path,):
            with atomic_write(target) as file:
                file.write(text)
        return path

    def remove_files(self) -> None:
        """Remove the LMS files of an earlier run, so that they are not mistaken for results of this one."""
        for name in set(lms_file_names(self._outputs.entries, self._sheet)) - {LAST_EXPORT, EXPORT_RECORD}:
            (self._outputs.folder / name).unlink(missing_ok=True)

    # Reports

    @cached_property
    def _recipients(self) -> dict[Account, list[str]]:
        """The learners who get the files in each folder of Moodle's feedback archive."""
        recipients: defaultdict[Account, list[str]] = defaultdict(list)
        for name, entry in self._entries.items():
            if folder := _moodle_folder(entry, self._sheet):
                recipients[folder].append(name)
        return {folder: names for folder, names in recipients.items() if self._has_shareable_report(names)}

    def _has_shareable_report(self, names: Sequence[str]) -> bool:
        if self._group_of(names[0]) is None:
            return names[0] not in self._kept_by_moodle
        return any(map(self._has_only_group_work, names))

    def _group_of(self, name: str) -> Account | None:
        submission = self._entries[name].submission
        return submission.group if submission and submission.group and submission.group.system else None

    def _has_only_group_work(self, name: str) -> bool:
        submission = self._entries[name].submission
        return submission is not None and not submission.is_combined

    def write_moodle_feedback(self) -> Path | None:
        """Write a zip archive of reports for Moodle. Return its path, or None if it can deliver none."""
        path = self._outputs.folder / FEEDBACK
        if not self._recipients:
            if FEEDBACK in lms_file_names(self._outputs.entries, self._sheet):
                path.unlink(missing_ok=True)
            return None
        moodle.write_feedback(path, self._moodle_pages())
        return path

    def _moodle_pages(self) -> Iterator[tuple[Account, str]]:
        folders = {name: folder for folder, names in self._recipients.items() for name in names}
        groups: defaultdict[Account, list[LearnerView]] = defaultdict(list)
        for view in self._outputs.released():
            if (folder := folders.get(view.record.learner)) is None:
                continue
            if self._group_of(view.record.learner) is None:
                yield folder, self._report(view)
                continue
            groups[folder].append(view)
            if len(groups[folder]) == len(self._recipients[folder]):
                yield folder, self._group_report(folder, groups.pop(folder))

    def _report(self, view: LearnerView) -> str:
        return report(view, self._outputs.people[view.record.learner], self._outputs.titles)

    def _group_report(self, group: Account, members: Sequence[LearnerView]) -> str:
        """Return the one report that all members get. It has their grade and comments only if these are the same."""
        shared = [member for member in members if self._has_only_group_work(member.record.learner)]
        view = max(shared, key=lambda member: member.record.earned)
        has_other_grade = any(member.record.learner in self._kept_by_moodle for member in members)
        if has_other_grade or any(member.marks.marks != view.marks.marks for member in members):
            scores = [FinalGrade(one.exercise, one.earned, one.points, (_GROUP_NOTE,)) for one in view.record.grades]
            scores += [mark for mark in view.marks.marks if mark.exercise in view.withheld]
            view = view._replace(marks=replace(view.marks, marks=tuple(scores)))
        title = self._sheet.group_name(group) if self._sheet else group.name
        return report(view, Learner(title), self._outputs.titles)

    def release_feedback(self, exchange: Path) -> int:
        """Release feedback to the nbgrader exchange, and return the number of learners. Raises OSError."""
        notebooks = {name: feedback_notebooks(entry) for name, entry in self._entries.items()}
        released = (view for view in self._outputs.released() if notebooks[view.record.learner])
        pages = ((view.record.learner, self._report(view)) for view in released)
        nbgrader.release(exchange, ((path, page) for name, page in pages for path in notebooks[name]))
        return sum(map(bool, notebooks.values()))


def _moodle_folder(entry: GradingEntry, sheet: GradeSheet | None) -> Account | None:
    """Return the participant or the group whose number takes a file to a learner.

    With group submission, Moodle reads every number as the ID of a group, and only a download tells those.
    """
    submission = entry.submission if entry.on_roster else None
    if submission and submission.group and submission.group.system == moodle.SYSTEM:
        return submission.group if submission.group.id else None
    if sheet and sheet.has_groups:
        return None
    account = entry.account or (submission.account if submission else None)
    return account if account and account.id and account.system == moodle.SYSTEM else None

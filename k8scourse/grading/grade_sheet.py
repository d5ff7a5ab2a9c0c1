"""A common interface to Moodle grading worksheets and Canvas gradebooks."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, tzinfo
from pathlib import Path

from k8scourse.errors import K8sCourseError
from k8scourse.grading.classroom.accounts import Account, are_different_names, name_keys
from k8scourse.grading.classroom.csv_tables import UnreadableTableError, read_table
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.lms import canvas, moodle, moodle_times
from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.lms.moodle_edits import MoodleEdits
from k8scourse.grading.numbers import parse_number
from k8scourse.grading.sanitize import label
from k8scourse.grading.scores.grades import RejectedFile
from k8scourse.grading.submissions.discovery import Submission
from k8scourse.grading.submissions.doubts import NOT_ASSIGNED, NOT_IN_WORKSHEET, Doubt, similar_groups_cause

_NOT_DOWNLOADED = RejectedFile("the work that the worksheet lists as submitted", "is not in the download")
_REOPENED = RejectedFile("the earlier attempt", "was reopened in Moodle, which leaves its files out of the download")
_WITHOUT_POINTS = (
    "give the assignment a maximum number of points there and download the file again, "
    "or enter the grades from final-grades.csv yourself"
)


class InvalidSheetError(K8sCourseError, ValueError):
    """The file is not a valid Moodle worksheet or Canvas gradebook."""


class GradeSheet:
    """An LMS grade sheet and the accounts that it lists."""

    def __init__(self, path: Path, assignment: str = "", zone: tzinfo = UTC) -> None:
        """Read the grade sheet at *path*. Raises InvalidSheetError or OSError.

        *assignment* selects the Canvas gradebook column. *zone* is the time zone of Moodle timestamps.
        """
        try:
            table = read_table(path, keys=[moodle.IDENTIFIER, "Section"])
            worksheet = moodle.Worksheet.read(table)
            gradebook = None if worksheet else canvas.CanvasGradebook.read(table, assignment)
        except UnreadableTableError as error:
            raise InvalidSheetError(f"{path}: {error}") from error
        found = worksheet or gradebook
        if found is None:
            expected = "expected Moodle's grading worksheet (in English) or the gradebook that Canvas exports"
            raise InvalidSheetError(
                f"{path}:1: has neither a column Identifier nor Student, ID and Section; {expected}"
            )
        self.system = moodle.SYSTEM if worksheet else canvas.SYSTEM
        self.known: Mapping[str, tuple[Account, SubmissionTime]] = (
            worksheet.accounts(zone) if worksheet else gradebook.accounts() if gradebook else {}
        )
        self._table = found
        self._standings = worksheet.standings(zone) if worksheet else gradebook.standings() if gradebook else {}
        self._unassigned = gradebook.unassigned() if gradebook else set()
        self._zone = zone
        self._worksheet = worksheet
        self._groups: defaultdict[str, dict[str, list[str]]] = defaultdict(dict)
        for number, group in (worksheet.groups() if worksheet else {}).items():
            self._groups[moodle.group_key(label(group))].setdefault(group, []).append(number)

    @property
    def accounts(self) -> list[Account]:
        """The accounts that the sheet lists, including those without a submission."""
        return [account for account, _ in self.known.values()]

    @property
    def has_groups(self) -> bool:
        """Whether it is the worksheet of a Moodle assignment that is submitted in groups."""
        return bool(self._groups)

    def group_name(self, group: Account) -> str:
        """Return the name of a Moodle group, which its folder in the download has only in part."""
        return next(iter(self._groups.get(moodle.group_key(group.name), ())), group.name)

    @property
    def drafts(self) -> list[str]:
        """The LMS IDs of those who have uploaded work without submitting it."""
        return self._worksheet.with_status("Draft") if self._worksheet else []

    @property
    def refusal(self) -> str:
        """Why the LMS cannot take points for the assignment, with the remedy, or "" if it can."""
        if self._worksheet and self._worksheet.has_scale:
            return f"Moodle grades this assignment on a scale; {_WITHOUT_POINTS}"
        if self.known and parse_number(maximum := self._table.maximum()) is None:
            problem = f'"{maximum}" is not a number' if maximum.strip() else "is missing"
            return f"the maximum grade from {self.system.capitalize()} {problem}; {_WITHOUT_POINTS}"
        return ""

    def add_metadata(self, submissions: Sequence[Submission]) -> list[Submission]:
        """Return *submissions* with the accounts and times of the sheet, and a Moodle group's for each of its members.

        Work that the sheet lists but the download lacks is added as a submission that cannot be read.
        """
        completed = [entry for submission in submissions for entry in self._add_metadata(submission)]
        downloaded = {submission.account for submission in completed}
        is_from_lms = not submissions or any(account and account.system == self.system for account in downloaded)
        if self._worksheet and is_from_lms:
            absent = dict.fromkeys(self._worksheet.with_status("Submitted"), _NOT_DOWNLOADED)
            absent |= dict.fromkeys(self._worksheet.with_status("Reopened"), _REOPENED)
            for number, rejected in absent.items():
                account = self.known[number][0]
                if account not in downloaded:
                    completed.append(Submission(self._sender_id(account), (), Path(), (rejected,), account))
        return completed

    def _add_metadata(self, submission: Submission) -> list[Submission]:
        sender = submission.account
        if sender is None or sender.system != self.system:
            return [submission]
        if self.has_groups:
            return self._for_members(submission, sender)
        if sender.id not in self.known:
            return [submission]
        account = self.known[sender.id][0]
        if self.system == moodle.SYSTEM and are_different_names(sender.name, account.name):
            return [replace(submission, doubt=NOT_IN_WORKSHEET)]  # The number may be a group's.
        if self.system == canvas.SYSTEM and sender.name and canvas.name_key(sender.name) not in name_keys(account.name):
            submission = replace(submission, group=sender)
        return [self._with_time(replace(submission, account=account), [sender.id])]

    def _for_members(self, submission: Submission, group: Account) -> list[Submission]:
        """Return a group's submission for each of its members. Only its name leads to them, never its number."""
        namesakes = self._groups.get(moodle.group_key(group.name), {})
        if not namesakes:
            return [replace(submission, doubt=NOT_IN_WORKSHEET)]
        members = [number for numbers in namesakes.values() for number in numbers]
        dated = self._with_time(replace(submission, group=group), members)
        dated = replace(dated, doubt=similar_groups_cause(list(namesakes))) if len(namesakes) > 1 else dated
        accounts = [self.known[number][0] for number in members]
        return [replace(dated, learner=self._sender_id(account), account=account) for account in accounts]

    def _sender_id(self, account: Account) -> str:
        """Return the ID for a sender who is not on a roster. That of a member must not look like a group's."""
        return label(account.email or f"participant-{account.id}") if self.has_groups else account.id

    def _with_time(self, submission: Submission, numbers: Sequence[str]) -> Submission:
        time = max(self.known[number][1].at for number in numbers)
        return submission.with_times(lambda own: SubmissionTime(time, source="worksheet") if time else own)

    def with_standings(self, entries: Sequence[GradingEntry]) -> list[GradingEntry]:
        """Return the entries with the extensions and excuses that the sheet has."""
        return [self._with_standing(entry, entry.account.id) if entry.account else entry for entry in entries]

    def _with_standing(self, entry: GradingEntry, number: str) -> GradingEntry:
        if number in self._unassigned and entry.submission is None:
            entry = entry._replace(doubts=(*entry.doubts, Doubt(NOT_ASSIGNED, "")))
        return entry._replace(standing=self._standings[number])

    def refused_changes(self, entered: Mapping[str, GradeEntry]) -> list[str]:
        """Return the LMS IDs of the grades that *entered* would change, and that are locked."""
        grades, maximum = self._table.grades(), self._table.maximum()
        locked = [number for number in self._worksheet.locked() if number in entered] if self._worksheet else []
        return [one for one in locked if entered[one].scale_to(maximum) not in (None, parse_number(grades[one]))]

    def differences(self, entered: Mapping[str, GradeEntry]) -> Iterator[tuple[str, float, float | None]]:
        """Yield the LMS ID, the old grade and the new grade wherever *entered* differs from a number in the sheet."""
        maximum = self._table.maximum()
        for number, cell in self._table.grades().items():
            old = parse_number(cell)
            if old is not None and number in entered and (new := entered[number].scale_to(maximum)) != old:
                yield number, old, new

    def edits(self, entered: Mapping[str, GradeEntry], record: Path, earlier: Path, now: str) -> MoodleEdits | None:
        """Return what was typed in Moodle since the exports in *record*, or None if the sheet is not Moodle's."""
        if self._worksheet is None:
            return None
        return MoodleEdits(self._worksheet, entered, record, _read_export(earlier), self._zone, now)

    def text(self, entered: Mapping[str, GradeEntry], earlier: Path | None = None, now: str = "") -> str:
        """Return the CSV for the LMS to import, given grades keyed by LMS ID.

        *earlier* is the previous export, if that file exists, and *now* is the time in UTC.
        """
        if self._worksheet is None:
            return self._table.text(entered)
        downloaded = moodle_times.downloaded_times(self._worksheet, self._zone)
        export = _read_export(earlier) if earlier else None
        changed = moodle_times.changed_times(self._worksheet, entered, export, now) if export else {}
        times = {number: max(time, changed.get(number, "")) for number, time in downloaded.items()}
        # A row with a new time would restore the worksheet's comment, which may be outdated.
        has_comments = times == downloaded or any(entry.comment for entry in entered.values())
        return self._worksheet.text(entered, times, has_comments=has_comments)


def _read_export(path: Path) -> moodle.Worksheet | None:
    try:
        return moodle.Worksheet.read(read_table(path))
    except FileNotFoundError, UnreadableTableError:
        return None

"""Tells what a teacher has typed in Moodle from what the grader has sent there, so that an upload keeps it."""

import html
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, tzinfo
from pathlib import Path
from typing import NamedTuple

from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.moodle import COMMENTS, GRADED, LINE_BREAK, Worksheet
from k8scourse.grading.numbers import parse_number
from k8scourse.grading.timestamps import parse_english_timestamp
from k8scourse.host.atomic import atomic_write


class _Sent(NamedTuple):
    """What the grader has exported for one participant."""

    grade: float | None
    since: str = ""
    """When that grade was first exported, in UTC."""
    outdated: Sequence[float | None] = ()
    """The grades that it replaces. Moodle may still have one of them, because an export need not be uploaded."""
    comments: Sequence[str] = ()


class MoodleEdits:
    """Compares a worksheet with the earlier exports.

    Args:
        worksheet: What Moodle had when the teacher downloaded it.
        entered: The grades to export, by participant ID.
        path: The record of the earlier exports, which need not exist.
        last_export: Stands in for a missing record.
        zone: The time zone of the worksheet, or `UTC` if the course names none.
        now: The time in UTC.

    Attributes:
        entries: The grades to export, without those that would replace a typed one, and with the typed comments.
        typed: The grade in Moodle and the grader's, for each participant who keeps a typed grade.
    """

    def __init__(
        self,
        worksheet: Worksheet,
        entered: Mapping[str, GradeEntry],
        path: Path,
        last_export: Worksheet | None,
        zone: tzinfo,
        now: str,
    ) -> None:
        self._path = path
        self._sent = _read_record(path) or _record_of(last_export, worksheet)
        self.entries: dict[str, GradeEntry] = {}
        self.typed: dict[str, tuple[float, float]] = {}
        grades, comments, times = worksheet.grades(), worksheet.column(COMMENTS), worksheet.column(GRADED)
        for number, entry in entered.items():
            cell, comment = worksheet.cells(entry)
            ours, theirs = parse_number(cell), parse_number(grades[number])
            sent = self._sent.get(number, _Sent(None))
            if sent.grade != ours:
                sent = _Sent(ours, now, [*sent.outdated, sent.grade, theirs], sent.comments)
            elif ours is not None and theirs not in (None, ours):
                modified = "" if zone is UTC else parse_english_timestamp(times[number], zone)
                if theirs not in sent.outdated or "" < sent.since < modified:
                    self.typed[number] = theirs, ours
            if theirs == ours:
                sent = sent._replace(outdated=())
            if comment and comment not in sent.comments:
                sent = sent._replace(comments=[*sent.comments, comment])
            self._sent[number] = sent
            exported = replace(entry, earned=None) if number in self.typed else entry
            typed_comment = _typed_part(comments[number], sent.comments)
            is_included = bool(comment) and comment in typed_comment  # The teacher has written around it.
            exported = replace(exported, comment="") if is_included else exported
            self.entries[number] = replace(exported, typed_comment=typed_comment)

    def save(self) -> None:
        """Record this export. Raises OSError."""
        with atomic_write(self._path) as file:
            file.write(json.dumps(self._sent, sort_keys=True))


def _read_record(path: Path) -> dict[str, _Sent]:
    try:
        return {number: _Sent(*fields) for number, fields in json.loads(path.read_bytes()).items()}
    except FileNotFoundError, ValueError, TypeError, AttributeError:
        return {}


def _record_of(export: Worksheet | None, worksheet: Worksheet) -> dict[str, _Sent]:
    """Return what an export tells. If a row has the worksheet's time, it was meant to replace the worksheet's grade."""
    if export is None:
        return {}
    exported_times, times, grades = export.column(GRADED), worksheet.column(GRADED), worksheet.grades()
    record = {}
    for number, cell in export.grades().items():
        is_same_download = exported_times[number] == times.get(number)
        record[number] = _Sent(parse_number(cell), outdated=[parse_number(grades[number])] if is_same_download else [])
    return record


def _typed_part(comment: str, ours: Sequence[str]) -> str:
    """Return a comment in Moodle without what the grader has written."""
    for own in sorted(ours, key=len, reverse=True):
        if _words(comment) == _words(own):
            return ""
        if comment.endswith(LINE_BREAK + own):
            return comment.removesuffix(LINE_BREAK + own)
    return comment


def _words(markup: str) -> list[str]:
    """Moodle's editor adds tags to a comment even if the teacher only saves the grade."""
    return html.unescape(re.sub(r"</?(?:p|br)\b[^>]*>", " ", markup)).split()

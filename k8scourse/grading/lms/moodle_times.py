"""The times in an exported worksheet, which decide whether Moodle accepts a row.

Moodle skips a row whose "Last modified (grade)" is older than its own record, and every upload renews that record.
See process_import_grades in mod/assign/feedback/offline/locallib.php.
"""

from collections.abc import Mapping
from datetime import UTC, timedelta, timezone, tzinfo

from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.lms.moodle import COMMENTS, GRADED, Worksheet
from k8scourse.grading.timestamps import normalize_timestamp, parse_english_timestamp

_WESTERNMOST_ZONE = timezone(timedelta(hours=-12))


def downloaded_times(worksheet: Worksheet, zone: tzinfo) -> dict[str, str]:
    """Return when Moodle last changed each grade, in UTC, or "" if it has no record.

    Moodle writes the time in the teacher's zone, but would read it back in the server's. If the course names no zone,
    this takes the latest moment that the cell can mean.
    """
    known_zone = _WESTERNMOST_ZONE if zone is UTC else zone
    return {number: parse_english_timestamp(text, known_zone) for number, text in worksheet.column(GRADED).items()}


def changed_times(
    worksheet: Worksheet, entered: Mapping[str, GradeEntry], earlier: Worksheet, now: str
) -> dict[str, str]:
    """Return when each row last changed here, given the *earlier* export, which Moodle may have received since.

    With that time, the row replaces the earlier upload, but no grade that is entered in Moodle afterward.
    """
    old_grades, old_comments = earlier.grades(), earlier.column(COMMENTS)
    times = {number: normalize_timestamp(text) for number, text in earlier.column(GRADED).items()}
    for number in entered.keys() & times.keys():
        grade, comment = worksheet.cells(entered[number])
        if grade not in ("", old_grades[number]) or comment not in ("", old_comments[number]):
            times[number] = now
    return times

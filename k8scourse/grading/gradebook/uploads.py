"""When each upload arrived. An upload is identified by its content, so that a new time corrects the old one."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from datetime import datetime

from sqlalchemy import Connection, select

from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook import history, rows
from k8scourse.grading.gradebook.tables import ATTEMPTS, UPLOADS
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.lms.timestamps import format_timestamp, normalize_timestamp
from k8scourse.grading.sanitize import digest
from k8scourse.grading.submissions.discovery import Submission, fingerprint

EVERYONE = "*"
"""The name with which `--received` replaces every time that it has given."""

_MISMATCH = "the download does not match its times (download both again, or grade with `--received LEARNER=TIME`)"
_KEPT = f'kept the time from an earlier `--received` (to correct it, write "LEARNER=TIME" or "{EVERYONE}=TIME")'
_ABSENT = f'a run after the `--received` time did not find this work (only "LEARNER=TIME" or "{EVERYONE}=TIME" applies)'


@dataclass
class _Upload:
    """Files that arrived together. Times are kept as they were written, so that `time_zone` can be corrected."""

    files: list[str]
    seen: str
    """When a run first saw it."""
    late: bool | None
    stated: str = ""
    """The time from the LMS or from a timestamp file."""
    received: str = ""
    """The time from `--received`, which overrules that."""


def run_times(connection: Connection, assignment: str) -> list[str]:
    """Return when the earlier runs that found an upload took place, followed by the time of this run."""
    contents = connection.execute(select(UPLOADS.c.content).where(UPLOADS.c.assignment == assignment)).scalars()
    earlier = {upload["seen"] for content in contents for upload in json.loads(content).values()}
    return [*earlier, format_timestamp(history.clock())]


class Uploads:
    """What one learner has uploaded for one assignment, in this run or in an earlier one."""

    def __init__(self, connection: Connection, entry: GradingEntry, rules: GradingPolicy, runs: list[str]) -> None:
        self.problems: set[str] = set()
        self._connection = connection
        self._learner = entry.learner.id
        self._rules = rules
        self._runs = runs
        self._deadline = rules.deadline(entry.learner, entry.standing.extension)
        own = rows.select(connection, UPLOADS, [self._learner])
        self._stored = [row for row in own if row["assignment"] == rules.assignment]
        content = json.loads(self._stored[0]["content"]) if self._stored else {}
        self._known = {name: _Upload(**fields) for name, fields in content.items()}

    def date(self, submission: Submission, received: Mapping[str, str]) -> Submission:
        """Record a submission, and return it with its times. *received* has the times of `--received` by name."""
        files: defaultdict[SubmissionTime, set[str]] = defaultdict(set)
        for path in (*submission.notebooks, *submission.other_files):
            files[submission.arrival(path)].add(fingerprint(path)[:12])
        # A learner's name refers to the files that the LMS has not dated, or else to the latest ones.
        arrivals = sorted(files, key=lambda arrival: (not arrival.at, arrival.late is not False, arrival.at))
        times = {}
        for arrival in arrivals:
            own_time = received.get(self._learner, "") if arrival == arrivals[-1] else ""
            # The same files can come by email and through the LMS. They are one upload, with the earlier time.
            first = next(other for other in arrivals if files[other] == files[arrival])
            dated = first if first.source and arrival.source else arrival
            times[arrival] = self._add(dated, sorted(files[arrival]), own_time, received)
        row = {"learner": self._learner, "assignment": self._rules.assignment}
        rows.upsert(
            self._connection, UPLOADS, [{**row, "content": json.dumps(self._known, default=asdict)}], self._stored
        )
        for name in self._known.keys() - {time.upload for time in times.values()}:
            time = self._time(self._known[name])
            attempts = ATTEMPTS.update().where(ATTEMPTS.c.learner == self._learner, ATTEMPTS.c.upload == name)
            self._connection.execute(attempts.values(at=time.at, late=time.late))
        return submission.with_times(times.__getitem__)

    def _add(
        self, arrival: SubmissionTime, files: list[str], own_time: str, received: Mapping[str, str]
    ) -> SubmissionTime:
        # A time that comes inside the download cannot be out of date, so a new one is a new upload.
        name = digest([self._rules.assignment, files, "" if arrival.source else arrival.at])[:16]
        upload = self._known.setdefault(name, _Upload(files, self._runs[-1], arrival.late))
        upload.late = False if upload.late is False else arrival.late  # What Canvas once had on time stays so.
        stated = arrival.at
        if arrival.source:
            local = datetime.fromisoformat(stated).astimezone(self._rules.zone)
            # In the hour that repeats when summer time ends, only the offset tells which time is meant.
            stated = (local if local.fold else local.replace(tzinfo=None)).isoformat()
        if stated not in ("", upload.stated):
            if not own_time and self._contradicts(upload, stated, arrival.source):
                self.problems.add(_MISMATCH)
                return self._time(replace(upload, stated="", received=""))._replace(upload=name)
            upload.stated = stated
            upload.received = ""
        is_unknown = self._time(upload) == SubmissionTime()
        if own_time or is_unknown or (upload.received and EVERYONE in received):
            named_time = own_time or received.get(EVERYONE, "")
            upload.received = named_time or received.get("", "")
            if upload.received and any(self._time(upload).at < run < upload.seen for run in self._runs):
                self.problems.add(_ABSENT)
                upload.received = named_time
        elif upload.received not in ("", received.get("", upload.received)):
            self.problems.add(_KEPT)
        return self._time(upload)._replace(upload=name)

    def _contradicts(self, upload: _Upload, stated: str, source: str) -> bool:
        """Return whether a worksheet's time has changed without the files, or files are newer than their time."""
        is_listed = source == "worksheet"
        others = [one for one in self._known.values() if one.stated == stated or (is_listed and one.stated > stated)]
        is_newer = bool(source and others) and not any(set(upload.files) <= set(other.files) for other in others)
        return is_newer or (is_listed and bool(upload.stated))

    def _time(self, upload: _Upload) -> SubmissionTime:
        """Return when an upload arrived. Without a time, it is on time if it was here before the deadline."""
        if at := normalize_timestamp(upload.received or upload.stated, self._rules.zone):
            return SubmissionTime(at, upload.late)
        was_here = self._deadline.due is not None and datetime.fromisoformat(upload.seen) <= self._deadline.due
        # An LMS's flag does not know of every extension.
        is_on_time = was_here and (self._deadline.is_extended or not upload.late)
        return SubmissionTime(late=False if is_on_time else upload.late)

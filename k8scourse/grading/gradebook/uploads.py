"""When each upload arrived. An upload is identified by its content, so that a new time corrects the old one."""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime

from sqlalchemy import Connection, select

from k8scourse.grading.classroom.policy import GradingPolicy
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook import history, rows
from k8scourse.grading.gradebook.senders import Content, PresentUploads
from k8scourse.grading.gradebook.tables import ATTEMPTS, UPLOADS
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.sanitize import digest
from k8scourse.grading.submissions.discovery import Sender, Submission
from k8scourse.grading.submissions.doubts import FORMER_GROUP, Doubt
from k8scourse.grading.timestamps import format_timestamp, normalize_timestamp

EVERYONE = "*"
"""The name with which `--received` replaces every time that it has given."""

_MISMATCH = "the download does not match its times (download both again, or grade with `--received LEARNER=TIME`)"
_FOREIGN = "an upload that counted earlier belongs to another learner or group, and no longer counts"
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
    senders: list[Sender] = field(default_factory=list)
    is_foreign: bool = False
    """Whether it has turned out to be somebody else's. Its attempts count again if it comes back."""

    def __post_init__(self) -> None:
        self.senders = [Sender(*sender) for sender in self.senders]


def run_times(connection: Connection, assignment: str) -> list[str]:
    """Return when the earlier runs that found an upload took place, followed by the time of this run."""
    contents = connection.execute(select(UPLOADS.c.content).where(UPLOADS.c.assignment == assignment)).scalars()
    earlier = {upload["seen"] for content in contents for upload in json.loads(content).values()}
    return [*earlier, format_timestamp(history.clock())]


class Uploads:
    """What one learner has uploaded for one assignment, in this run or in an earlier one."""

    def __init__(self, connection: Connection, entry: GradingEntry, rules: GradingPolicy, runs: list[str]) -> None:
        self._entry = entry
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

    def update(self, present: PresentUploads, received: Mapping[str, str]) -> GradingEntry:
        """Record the learner's uploads. Return their entry with the times, and the uploads that no longer count.

        *received* has the times of `--received` by name.
        """
        entry = self._entry
        disowned = []
        for upload in self._known.values():
            at = normalize_timestamp(upload.stated, self._rules.zone)
            if not upload.is_foreign and present.is_foreign(entry, tuple(upload.files), upload.senders, at):
                upload.is_foreign = True
                disowned.append(upload)
        submission = entry.submission and self._date(entry.submission, present.of(entry), received)
        if submission or disowned:
            row = {"learner": self._learner, "assignment": self._rules.assignment}
            content = json.dumps(self._known, default=asdict)
            rows.upsert(self._connection, UPLOADS, [{**row, "content": content}], self._stored)
        if entry.on_roster and any(upload.is_foreign for upload in disowned):
            self.problems.add(_FOREIGN)
        foreign = {}
        for name, upload in self._known.items():
            if upload.is_foreign or (entry.doubts and present.is_in_doubt(entry, tuple(upload.files))):
                foreign[name] = upload
        groups = [one for upload in foreign.values() if upload.is_foreign for one in upload.senders if one.is_group]
        # The learner may have done the work with that group, and have left it since.
        doubts = [Doubt(FORMER_GROUP, "the former group")] if groups and not submission else []
        return entry._replace(submission=submission, foreign_uploads=tuple(foreign), doubts=(*entry.doubts, *doubts))

    def _date(
        self, submission: Submission, contents: Mapping[SubmissionTime, Content], received: Mapping[str, str]
    ) -> Submission:
        files = {arrival: content.files for arrival, content in contents.items()}
        # A learner's name refers to the files that the LMS has not dated, or else to the latest ones.
        arrivals = sorted(files, key=lambda arrival: (not arrival.at, arrival.late is not False, arrival.at))
        times = {}
        for arrival in arrivals:
            own_time = received.get(self._learner, "") if arrival == arrivals[-1] else ""
            # The same files can come by email and through the LMS. They are one upload, with the earlier time.
            first = next(other for other in arrivals if files[other] == files[arrival])
            dated = first if first.source and arrival.source else arrival
            times[arrival] = self._add(dated, contents[arrival], own_time, received)
        for name in self._known.keys() - {time.upload for time in times.values()}:
            time = self._time(self._known[name])
            attempts = ATTEMPTS.update().where(ATTEMPTS.c.learner == self._learner, ATTEMPTS.c.upload == name)
            self._connection.execute(attempts.values(at=time.at, late=time.late))
        return submission.with_times(times.__getitem__)

    def _add(
        self, arrival: SubmissionTime, content: Content, own_time: str, received: Mapping[str, str]
    ) -> SubmissionTime:
        files = list(content.files)
        # A time that comes inside the download cannot be out of date, so a new one is a new upload.
        name = digest([self._rules.assignment, files, "" if arrival.source else arrival.at])[:16]
        upload = self._known.setdefault(name, _Upload(files, self._runs[-1], arrival.late))
        if upload.is_foreign and content.senders.isdisjoint(upload.senders):
            # The learner's own files are the same as the foreign ones, but have their own time.
            upload = self._known[name] = _Upload(files, self._runs[-1], arrival.late)
        upload.is_foreign = False
        upload.senders = sorted({*upload.senders, *content.senders})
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
        own = [one for one in self._known.values() if not one.is_foreign]
        others = [one for one in own if one.stated == stated or (is_listed and one.stated > stated)]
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

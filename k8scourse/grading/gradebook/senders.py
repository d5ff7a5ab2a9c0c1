"""Recognizes a remembered upload that has turned out to be somebody else's."""

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.lms import moodle
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.sanitize import label
from k8scourse.grading.submissions.discovery import Sender, Submission, fingerprint
from k8scourse.grading.submissions.typed_ids import id_in_files
from k8scourse.tasks.assignment_file import normalized_id

Files = tuple[str, ...]
"""The sorted digests of the files in an upload."""


class Content(NamedTuple):
    """The files that have arrived at one time."""

    files: Files
    senders: frozenset[Sender]


class PresentUploads:
    """Who has which upload in this run."""

    def __init__(self, entries: Sequence[GradingEntry]) -> None:
        self._contents = {entry.learner.id: _contents(entry.submission) for entry in entries if entry.submission}
        self._holders: defaultdict[Files, list[tuple[GradingEntry, SubmissionTime]]] = defaultdict(list)
        self._owned_senders: set[Sender] = set()
        for entry in entries:
            for arrival, content in self.of(entry).items():
                self._holders[content.files].append((entry, arrival))
                self._owned_senders.update(content.senders if entry.on_roster else ())

    def of(self, entry: GradingEntry) -> dict[SubmissionTime, Content]:
        """Return a learner's uploads by the time that came with them."""
        return self._contents.get(entry.learner.id, {})

    def is_foreign(self, entry: GradingEntry, files: Files, senders: Sequence[Sender], at: str) -> bool:
        """Return whether an upload that once counted for a learner, with the time *at*, is certainly not theirs."""
        own = self.of(entry)
        own_senders = {sender for content in own.values() for sender in content.senders}
        if senders and all(self._is_other_sender(sender, own_senders) for sender in senders):
            return True
        if any(content.files == files for content in own.values()):
            return False
        # Two learners can write the same answer, so equal files alone prove nothing.
        for holder, arrival in self._holders.get(files, ()):
            if not holder.on_roster:
                continue
            # An upload whose sender was not recorded has the time from either learner's row.
            has_same_time = bool(at) and at in (arrival.at, *(time.at for time in own))
            if not senders and (has_same_time or _has_number_of_group(entry, holder.submission)):
                return True
            typed_id = _typed_id(holder.submission, arrival)
            if typed_id in _ids(holder.learner) - _ids(entry.learner):
                return True
        return False

    def is_in_doubt(self, entry: GradingEntry, files: Files) -> bool:
        """Return whether an upload that once counted for a learner now counts for nobody, although it may be theirs."""
        doubted = {doubt.sender for doubt in entry.doubts}
        unowned = [holder.submission for holder, _ in self._holders.get(files, ()) if not holder.on_roster]
        return any(submission and submission.learner in doubted for submission in unowned)

    def _is_other_sender(self, sender: Sender, own: set[Sender]) -> bool:
        if sender == Sender() or sender in own:
            return False
        # In Moodle, a learner has one group for an assignment.
        has_other_group = _is_moodle_group(sender) and any(map(_is_moodle_group, own))
        return has_other_group or sender in self._owned_senders


def _contents(submission: Submission) -> dict[SubmissionTime, Content]:
    files: defaultdict[SubmissionTime, set[str]] = defaultdict(set)
    senders: defaultdict[SubmissionTime, set[Sender]] = defaultdict(set)
    sender = submission.sender
    for path in (*submission.notebooks, *submission.other_files):
        arrival = submission.arrival(path)
        files[arrival].add(fingerprint(path)[:12])
        senders[arrival].add(submission.senders.get(path, sender))
    return {arrival: Content(tuple(sorted(files[arrival])), frozenset(senders[arrival])) for arrival in files}


def _has_number_of_group(entry: GradingEntry, submission: Submission | None) -> bool:
    """Return whether a learner's participant number is also the number of the Moodle group that has submitted."""
    if submission is None or entry.account is None:
        return False
    return submission.sender == Sender(moodle.SYSTEM, entry.account.id, is_group=True)


def _typed_id(submission: Submission | None, arrival: SubmissionTime) -> str:
    if submission is None:
        return ""
    return id_in_files(path for path in submission.other_files if submission.arrival(path) == arrival)


def _ids(learner: Learner) -> set[str]:
    return {normalized_id(label(name)) for name in (learner.id, *learner.team)}


def _is_moodle_group(sender: Sender) -> bool:
    return sender.is_group and sender.system == moodle.SYSTEM

"""The time of an upload, as it is learned and corrected over several grading runs."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import Connection, create_engine

from k8scourse.grading.classroom.policy import Deadline, GradingPolicy
from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.gradebook import history
from k8scourse.grading.gradebook.senders import PresentUploads
from k8scourse.grading.gradebook.tables import METADATA
from k8scourse.grading.gradebook.uploads import EVERYONE, Uploads, run_times
from k8scourse.grading.lms.layout import SubmissionTime
from k8scourse.grading.submissions.discovery import Submission
from tests.support.grading.classes import write

DUE = 10
UNDATED = SubmissionTime()


def march(day: int) -> str:
    return f"2030-03-{day:02}T12:00:00Z"


def listed(day: int) -> SubmissionTime:
    return SubmissionTime(march(day), source="worksheet")


class Runs:
    """Grading runs that share a gradebook. A test may change the attributes between them."""

    def __init__(self, connection: Connection, folder: Path) -> None:
        self.connection = connection
        self.folder = folder
        self.today = 20
        self.learner = Learner("ada")
        self.policy = GradingPolicy(assignment="lab", general=Deadline(datetime.fromisoformat(march(DUE))))
        self.problems = ""

    def date(self, received: dict[str, str] | None = None, **files: SubmissionTime) -> list[SubmissionTime]:
        """Return the time of each file. Its content is the part of its name before an underscore."""
        arrivals = {write(self.folder / name, name.partition("_")[0]): time for name, time in files.items()}
        submission = Submission(self.learner.id, tuple(arrivals), self.folder, arrivals=arrivals)
        earlier_runs = run_times(self.connection, self.policy.assignment)
        entry = GradingEntry(self.learner, submission)
        uploads = Uploads(self.connection, entry, self.policy, earlier_runs)
        dated = uploads.update(PresentUploads([entry]), received or {}).submission
        assert dated is not None
        self.problems = " ".join(uploads.problems)
        return [dated.arrival(path) for path in arrivals]


@pytest.fixture
def runs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Runs]:
    engine = create_engine("sqlite://")
    with engine.begin() as connection:
        METADATA.create_all(connection)
        runs = Runs(connection, tmp_path)
        monkeypatch.setattr(history, "clock", lambda: datetime(2030, 3, runs.today, 12, tzinfo=UTC))
        yield runs
    engine.dispose()


@pytest.mark.parametrize(
    ("first_seen", "flag", "extension", "late"),
    [
        (DUE, None, "", False),
        (DUE + 1, None, "", None),
        (DUE + 1, False, "", False),
        (DUE, True, "", True),
        (DUE + 2, True, "2d", False),
        (DUE + 3, True, "2d", True),
    ],
)
def test_undated_work_stays_on_time_if_a_run_found_it_by_the_deadline(runs, first_seen, flag, extension, late) -> None:
    runs.learner = Learner("ada", more={"extension": extension})
    for day in (first_seen, 30):
        runs.today = day
        [time] = runs.date(work=SubmissionTime(late=flag))
        assert (time.at, time.late) == ("", late)


@pytest.mark.parametrize("flags", [(False, True), (True, False)])
def test_files_that_canvas_once_had_on_time_are_on_time(runs: Runs, flags: tuple[bool, bool]) -> None:
    runs.date(work=SubmissionTime(late=flags[0]))
    times = runs.date(work=SubmissionTime(late=flags[1]))
    assert [time.late for time in times] == [False]


def test_an_early_upload_does_not_excuse_other_files_learners_or_assignments(runs: Runs) -> None:
    runs.today = DUE
    runs.date(work=UNDATED)
    runs.today = DUE + 1
    assert runs.date(better=UNDATED)[0].late is None
    runs.learner = Learner("bob")
    assert runs.date(work=UNDATED)[0].late is None
    runs.learner = Learner("ada")
    runs.policy = replace(runs.policy, assignment="exam")
    assert runs.date(work=UNDATED)[0].late is None
    assert set(run_times(runs.connection, "exam")) == {march(DUE + 1)}


@pytest.mark.parametrize(("name", "day"), [("", 5), ("bob", 5), ("ada", 6), (EVERYONE, 6)])
def test_only_a_named_time_corrects_one_that_was_received_before(runs: Runs, name: str, day: int) -> None:
    [first] = runs.date({"": march(5)}, work=UNDATED)
    assert runs.date({name: march(6)}, work=UNDATED) == [first._replace(at=march(day))]
    assert ("kept the time" in runs.problems) == (name == "")


@pytest.mark.parametrize(("name", "day"), [("", 5), (EVERYONE, 5), ("ada", 6)])
def test_only_the_learners_own_time_overrules_the_lms(runs: Runs, name: str, day: int) -> None:
    runs.date({name: march(6)}, work=listed(5))
    assert runs.date(work=listed(5))[0].at == march(day)


@pytest.mark.parametrize("other", [UNDATED, SubmissionTime(march(15))])
def test_the_learners_own_time_is_for_their_undated_or_latest_files(runs: Runs, other: SubmissionTime) -> None:
    times = runs.date({"ada": march(6)}, other=other, first=SubmissionTime(march(5)))
    assert [time.at for time in times] == [march(6), march(5)]


@pytest.mark.parametrize(
    ("name", "day", "expected"), [("", 19, ""), ("", 20, march(20)), ("ada", 19, march(19)), (EVERYONE, 19, march(19))]
)
def test_a_general_time_does_not_apply_to_work_that_a_later_run_lacked(runs, name, day, expected) -> None:
    runs.date(first=UNDATED)
    runs.today = 21
    assert runs.date({name: march(day)}, second=UNDATED)[0].at == expected
    assert ("did not find this work" in runs.problems) == (day == 19)


@pytest.mark.parametrize(
    ("file", "day", "is_plausible"),
    [("work", 5, True), ("work", 6, False), ("better", 4, False), ("better", 5, False), ("better", 6, True)],
)
def test_a_worksheet_dates_only_the_download_that_belongs_to_it(runs, file, day, is_plausible) -> None:
    runs.date(work=listed(5))
    [time] = runs.date(**{file: listed(day)})
    assert time.at == (march(day) if is_plausible else "")
    assert ("does not match" in runs.problems) != is_plausible


@pytest.mark.parametrize(("source", "is_same_upload"), [("instructor", True), ("", False)])
def test_a_new_time_is_a_correction_unless_it_came_inside_the_download(runs, source, is_same_upload) -> None:
    [first] = runs.date(work=SubmissionTime(march(5), source=source))
    [second] = runs.date(work=SubmissionTime(march(6), source=source))
    assert (second.at, runs.problems) == (march(6), "")
    assert (second.upload == first.upload) == is_same_upload


def test_the_same_files_by_email_and_through_the_lms_have_the_earlier_time(runs: Runs) -> None:
    uploaded, mailed = runs.date(work_uploaded=listed(12), work_mailed=SubmissionTime(march(9), source="instructor"))
    assert uploaded == mailed
    assert uploaded.at == march(9)


def test_correcting_the_time_zone_moves_the_time_from_a_worksheet(runs: Runs) -> None:
    runs.date(work=listed(5))
    runs.policy = replace(runs.policy, zone=ZoneInfo("Europe/Berlin"))
    assert runs.date(work=UNDATED)[0].at == "2030-03-05T11:00:00Z"

"""What comes back for review, when, and in which order."""

import re
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

from k8scourse.content.questions import Option, course_predictions
from k8scourse.course.on_call.review import todays_review
from k8scourse.course.on_call.review_schedule import due_items, record_answer, record_incident, topic_key
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.incidents.pool import all_faults, topics

DAY_0 = date(2026, 3, 1)
LATER = date(9000, 1, 1)
RIGHT = Option("Yes", True, "")
WRONG = Option("No", False, "")


def days_until_due(progress: Progress, today: date) -> int | None:
    return next((days for days in range(100) if due_items(progress, today + timedelta(days))), None)


def test_intervals_grow_with_each_success_and_a_miss_comes_back_the_next_day(tmp_path: Path) -> None:
    progress, today = Progress(tmp_path), DAY_0
    intervals = []
    for is_right in (False, True, False, True, True, True):
        record_answer(progress, "prediction/a", RIGHT if is_right else WRONG, today=today)
        record_answer(progress, "prediction/a", WRONG if is_right else RIGHT, today=today)  # Reading the other options
        intervals.append(days_until_due(progress, today))
        today += timedelta(intervals[-1] or 0)
    assert intervals == [1, 3, 1, 7, 21, None]


def test_a_prediction_that_was_right_does_not_come_back(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    record_answer(progress, "prediction/a", RIGHT)
    record_answer(progress, "prediction/a", WRONG)
    assert due_items(progress, LATER) == {}


def test_a_topic_keeps_returning_and_a_miss_brings_it_back_at_once(tmp_path: Path) -> None:
    progress, today = Progress(tmp_path), DAY_0
    intervals = []
    for had_help in (False, False, False, False, False, True, False):
        record_incident(progress, all_faults()[:1], had_help=had_help, today=today)
        record_incident(progress, all_faults()[:1], had_help=False, today=today)  # Another one in the same sitting
        intervals.append(days_until_due(progress, today))
        today += timedelta(intervals[-1] or 0)
    assert intervals == [3, 7, 21, 60, 60, 1, 3]


def test_a_miss_before_the_due_date_shortens_the_interval_also_after_restoring_older_work(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    record_incident(progress, all_faults()[:1], had_help=False, today=DAY_0)
    older = progress.read()
    record_incident(progress, all_faults()[:1], had_help=True, today=DAY_0)
    progress.merge(older)
    assert days_until_due(progress, DAY_0) == 1


def test_the_page_mixes_the_chapters_of_predictions_and_skips_what_no_longer_exists(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    for key in (*course_predictions(), "prediction/removed", "concepts/first-pod"):
        record_answer(progress, key, WRONG, today=DAY_0)
    review = todays_review(progress, LATER)
    assert len({prediction.page.chapter for prediction, _ in review.predictions}) == len(review.predictions) == 5
    assert review.left == len(course_predictions()) - 5
    assert due_items(progress, LATER).keys() == course_predictions().keys()


def test_the_page_offers_the_unsolved_incident_or_the_next_one(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    offered = [todays_review(progress).incident]
    for name, entry in (("1", {"best": 0}), ("2", {"best": 0}), ("2", {"solved": True})):
        progress.merge({f"on-call/incident-{name}": entry})
        offered.append(todays_review(progress).incident)
    assert [name[-1] for name in offered] == ["1", "1", "2", "3"]


def test_the_next_exam_needs_one_point_and_an_opened_incident_can_be_left(tmp_path: Path) -> None:
    progress = Progress(tmp_path)

    def offered_after(entries: dict) -> list[str]:
        progress.merge(entries)
        return re.findall(r'data-k8s-task="on-call/([^"]*)"', todays_review(progress)._repr_html_())

    assert offered_after({"on-call/exam-1": {"best": 0}}) == ["incident-1", "exam-1"]
    begun = {"on-call/exam-1": {"best": 1}, "on-call/incident-1": {"best": 1}}
    assert offered_after(begun) == ["incident-1", "incident-2", "exam-2"]


def test_each_finished_chapter_says_when_it_returns_and_a_removed_item_is_no_longer_due(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.merge({topics()[chapter].milestone: {"solved": True} for chapter in (1, 2, 3)})
    progress.merge({topic_key("annotations"): {"solved": True, "due": "2026-03-02"}})
    progress.merge({f"{topic}/old": {"due": "2026-02-01"} for topic in ("concepts", "annotations", "storage")})
    todays_review(progress, DAY_0)
    cells = re.findall(r">([^<]*)</td>", todays_review(progress, DAY_0)._repr_html_())
    assert cells[1::3] == ["not yet", "yes", "not yet"]
    assert cells[2::3] == ["any time", "2026-03-02", "any time"]
    assert not due_items(progress, DAY_0)


def test_shuffled_options_keep_their_verdicts_and_replies(tmp_path: Path) -> None:
    options = Option("Up", True, "Yes."), Option("Down", False, "No.")
    prediction = next(iter(course_predictions().values()))._replace(options=options)
    asked = tuple((prediction, f"2026-03-{day}") for day in range(10, 30))
    text = re.sub("<[^>]*>", "", replace(todays_review(Progress(tmp_path)), predictions=asked)._repr_html_())
    assert "A. UpCorrect. Yes.B. DownIncorrect. No." in text
    assert "A. DownIncorrect. No.B. UpCorrect. Yes." in text
    assert not re.search("None is due|more are due", text)

"""What the schedule records. Its intervals are tested with the page, in test_review.py."""

from datetime import date

import pytest

from k8scourse.course.on_call.review_schedule import due_items, fault_key, record_incident, topic_key
from k8scourse.course.working_folder.progress import Progress
from k8scourse.tasks.incidents.pool import all_faults

TODAY = date(2026, 3, 5)


def test_the_longest_overdue_item_comes_first_and_tomorrows_waits(tmp_path):
    progress = Progress(tmp_path)
    days = {"a": 4, "b": 5, "c": 1, "d": 6}
    progress.merge({key: {"due": f"2026-03-0{day}"} for key, day in days.items()})
    assert list(due_items(progress, TODAY)) == ["c", "a", "b"]


@pytest.mark.parametrize(
    ("had_help", "schedule"),
    [
        (False, {"solved": True, "reviews": 1, "passes": 1, "due": "2026-03-08"}),
        (True, {"reviews": 1, "passes": 0, "due": "2026-03-06"}),
    ],
)
def test_an_incident_records_each_fault_and_counts_once_for_each_topic(tmp_path, had_help, schedule):
    progress = Progress(tmp_path)
    faults = [*all_faults()[:2], all_faults()[-1]]
    record_incident(progress, faults, had_help=had_help, today=TODAY)
    topics = {topic_key(fault.topic.name): schedule for fault in faults}
    assert progress.read() == topics | {fault_key(fault.id): {"solved": True} for fault in faults}

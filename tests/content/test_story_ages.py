"""A task's cluster starts with the task, so its story must not date an event before that."""

import re

import pytest

from k8scourse.content.loader import exercise_ids, find_task, task_ids
from tests.support.beginner import wording

# Durations such as "for days" are left out, because they also describe habits and the future.
EARLIER_DATE = re.compile(
    r"\b(yesterday|this morning|long ago|last (night|week|month|year|\w+day)|(an|one) (hour|day|week|month) ago)\b",
    re.IGNORECASE,
)


@pytest.mark.slow
def test_no_task_dates_an_event_before_its_cluster_started() -> None:
    dates = []
    for name in [*task_ids(), *exercise_ids()]:
        task = find_task(name)
        for text in wording([task.raw, task.solution]):
            if date := EARLIER_DATE.search(" ".join(text.split())):
                dates.append(f"{name}: {date[0]}")
    assert dates == []

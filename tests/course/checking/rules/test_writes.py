"""A learner answers for their own remaining changes, and not for those of the task or a controller."""

import pytest

from k8scourse.api import Cluster
from k8scourse.course.checking.rules.writes import OPENING, WriteTracker

OTHER = None
"""In place of a step: someone else writes."""


@pytest.mark.parametrize(
    ("writes", "blamed"),
    [
        ([(0, "a=1"), (1, "b=1"), (2, "a=2")], {"a": 2, "b": 1}),
        ([(0, "a=1"), (1, "a-")], {}),
        ([(OPENING, "a=1"), (0, "b=1")], {"b": 0}),
        ([(0, "a=1 b=1"), (OTHER, "a=2")], {"b": 0}),
        ([(0, "a=1"), (OTHER, "a=2"), (1, "a=1")], {"a": 1}),
        ([(OTHER, "a=1"), (0, "a=2"), (1, "a=1")], {}),
    ],
)
def test_a_change_belongs_to_its_last_writer_unless_they_took_it_back(writes, blamed: dict[str, int]) -> None:
    cluster = Cluster()
    cluster.kubectl("create configmap settings")
    tracker = WriteTracker(cluster)
    for step, labels in writes:
        command = f"label configmap settings --overwrite {labels}"
        if step is OTHER:
            cluster.kubectl(command)
        else:
            tracker.step = step
            with tracker.recording():
                cluster.kubectl(command)
    [edit] = tracker.edits()
    assert {change.field[-1]: step for change, step in edit.own_changes()} == blamed

"""A learner answers for their own remaining changes, and not for those of the task or a controller."""

import pytest

from k8scourse.api import Cluster
from k8scourse.checking.rules.writes import OPENING, ObjectWrites, WriteTracker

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


def test_a_removed_entry_of_a_list_counts_although_someone_else_has_moved_it():
    cluster = Cluster(nodes=1)
    cluster.kubectl("taint node n1 a:NoSchedule")
    tracker = WriteTracker(cluster)
    cluster.kubectl("taint node n1 b:NoSchedule")
    tracker.step = 0
    with tracker.recording():
        cluster.kubectl("taint node n1 a-")
    [edit] = tracker.edits()
    assert [change.field[-1] for change, _ in edit.own_changes()] == ["a:NoSchedule"]


def edit_after(*commands: str) -> ObjectWrites:
    cluster = Cluster()
    cluster.kubectl("create configmap old")
    tracker = WriteTracker(cluster)
    for step, command in enumerate(commands):
        tracker.step = step
        with tracker.recording():
            cluster.kubectl(command)
    [edit] = tracker.edits()
    return edit


def test_a_write_is_overwritten_once_all_its_fields_are():
    edit = edit_after(*(f"label configmap old --overwrite {labels}" for labels in ("a=1 b=1", "a=2", "a=3", "c=1")))
    assert [edit.is_overwritten(write) for write in edit.writes] == [False, True, False, False]
    assert [edit.step_of(("metadata", "labels", key)) for key in ("a", "b", "unset")] == [2, 0, 3]


@pytest.mark.parametrize(
    ("commands", "is_created", "remains"),
    [
        (["create configmap new"], True, True),
        (["create configmap new", "delete configmap new"], True, False),
        (["delete configmap old", "create configmap old"], False, True),
    ],
)
def test_only_an_object_that_the_task_lacked_is_the_learners(commands, is_created, remains):
    edit = edit_after(*commands)
    assert (edit.is_created, edit.remaining is not None) == (is_created, remains)


def test_deleting_an_object_overwrites_every_earlier_write_to_it():
    edit = edit_after("create configmap new", "label configmap new a=1", "delete configmap new")
    assert [edit.is_overwritten(write) for write in edit.writes] == [True, True, False]
    assert edit.step_of(("data",)) == 2


def test_an_object_that_a_controller_has_deleted_does_not_remain():
    cluster = Cluster()
    tracker = WriteTracker(cluster)
    tracker.step = 0
    with tracker.recording():
        cluster.kubectl("create configmap new")
    cluster.kubectl("delete configmap new")
    [edit] = tracker.edits()
    assert (len(edit.writes), edit.written is None, edit.remaining is None) == (1, False, True)


def test_an_object_of_someone_else_is_not_created_by_the_learner_who_labels_it():
    cluster = Cluster(nodes=1)
    tracker = WriteTracker(cluster)
    tracker.step = 0
    cluster.kubectl("create configmap other")
    with tracker.recording():
        cluster.kubectl("label configmap other a=b")
    [edit] = tracker.edits()
    assert not edit.is_created
    assert not any(edit.own_changes())


@pytest.mark.parametrize(
    ("command", "expected"),
    [("put a 2", [("a", "changed", 3)]), ("del a", [("a", "deleted", 3)]), ("put a 1", []), ("put b 1", [])],
)
def test_an_etcd_key_counts_if_it_has_lost_its_first_value(command, expected):
    cluster = Cluster(nodes=1)
    cluster.shell("etcdctl put a 1; etcdctl put later 1")
    tracker = WriteTracker(cluster)
    tracker.step = 3
    revision = cluster.revision
    cluster.shell(f"etcdctl {command}; etcdctl del later")
    tracker.record_etcd_write(revision)
    assert list(tracker.changed_etcd_keys()) == expected


def test_a_status_that_a_controller_writes_does_not_take_over_the_learners_change():
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx")
    tracker = WriteTracker(cluster)
    tracker.step = 0
    with tracker.recording():
        cluster.kubectl("scale deployment web --replicas=2")
        cluster.kubectl("delete events --all")
    cluster.run("1m")
    [edit] = tracker.edits()
    assert edit.history == tuple(edit.writes)


def test_an_object_of_the_task_does_not_become_the_learners_when_they_restore_it():
    cluster = Cluster()
    cluster.kubectl("create configmap old")
    tracker = WriteTracker(cluster)
    tracker.step = 0
    cluster.kubectl("delete configmap old")
    with tracker.recording():
        cluster.kubectl("create configmap old")
    [edit] = tracker.edits()
    assert not edit.is_created

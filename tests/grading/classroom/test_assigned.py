"""The record decides what a learner was asked, whatever the task or their hand-in says later."""

import json
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from k8scourse.grading.classroom import assigned
from k8scourse.grading.classroom.roster import Learner, variant_for
from k8scourse.scenario.diagnostics import InvalidScenarioFileError
from k8scourse.tasks.exams.private import with_faults
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.exams import example_exam
from tests.support.grading.classes import PLACE_ID, place
from tests.support.grading.downloads import SECRET


@pytest.fixture(scope="module")
def task(root: Path) -> Task:
    return place(root)


def edited(task: Task, /, **fields: object) -> Task:
    return replace(task, raw={**task.raw, **fields})


def assign(task: Task, folder: Path, *learners: Learner) -> Task:
    """Hand out a task, by default to Ada, and return it with its record."""
    assigned.write_record(task, folder, learners or [Learner("ada")], SECRET)
    return assigned.with_record(task, folder)


def test_a_group_has_one_entry_and_a_later_learner_is_added(task: Task, tmp_path: Path) -> None:
    team = ("ada", "bob")
    assert not assigned.has_record(PLACE_ID, tmp_path)
    task = assign(task, tmp_path, Learner("ada", team=team), Learner("bob", team=team))
    task = assign(task, tmp_path, Learner("cyd"))
    assert assigned.has_record(PLACE_ID, tmp_path)
    assert {entry.learner: entry.team for entry in task.assigned.values()} == {"ada": ["ada", "bob"], "cyd": []}


def test_a_learner_keeps_their_values_when_the_choices_change(task: Task, tmp_path: Path) -> None:
    changed = edited(assign(task, tmp_path), variables={"app": ["pink"]})
    assert variant_for(changed, "ada", SECRET).values == variant_for(task, "ada", SECRET).values
    assert variant_for(changed, "bob", SECRET).values == {"app": "pink"}


def test_each_version_and_wording_is_recorded_once_and_oldest_first(task: Task, tmp_path: Path) -> None:
    latest = task
    for fields in ({"task": "First."}, {}, {"task": "Second."}, {"wait": "20s"}, {}):
        latest = assign(edited(latest, **fields), tmp_path)
    entries = assigned.received(latest, variant_for(task, "ada", SECRET).seed)
    assert [(entry.version, entry.text.splitlines()[0]) for entry in entries] == [
        (task.version, "First."),
        (task.version, "Second."),
        (latest.version, "Second."),
    ]
    assert entries[0].text.endswith("Goals:\n\n- The pod runs.\n- It is on n2.")
    assert assigned.received(latest, variant_for(task, "bob", SECRET).seed) == []


@pytest.mark.parametrize(
    ("fields", "is_same", "doubt"),
    [
        ({"task": "Other words."}, True, ""),
        ({"variables": {"app": ["pink"]}}, True, ""),
        ({"wait": "20s"}, False, ""),
        ({"cluster": {"nodes": 5}}, False, "the starting state has changed since it was handed out"),
        (
            {"variables": {"app": ["red"], "pause": ["20s"]}, "wait": "$(pause)"},
            False,
            "the exercise has variables that the learner did not receive",
        ),
    ],
)
def test_an_edit_is_compared_with_what_the_learner_received(task, tmp_path, fields, is_same, doubt) -> None:
    changed = edited(assign(task, tmp_path), **fields)
    variant = variant_for(changed, "ada", SECRET)
    assert assigned.asks_the_same(changed, variant, task.version) == is_same
    assert assigned.regrading_doubt(changed, variant, task.version) == doubt


def test_an_exam_with_other_stated_values_is_another_one_even_if_it_starts_the_same(tmp_path: Path) -> None:
    exam = with_faults(example_exam(), {}, stated=["page"])
    [(seed, entry)] = assign(exam, tmp_path).assigned.items()
    extended = assigned.with_record(with_faults(example_exam(), {}, stated=["page", "replicas"]), tmp_path)
    variant = extended.variant(seed)
    assert extended.definition(variant)["given"] == exam.definition(exam.variant(seed))["given"]
    assert assigned.is_another_exam(extended, variant, entry.version)


def test_an_exam_whose_record_lacks_the_stated_values_is_compared_by_its_start(tmp_path: Path) -> None:
    exam = with_faults(example_exam(), {}, stated=["page"])
    [(seed, entry)] = assign(exam, tmp_path).assigned.items()
    record = {seed: replace(entry, stated={}, version="earlier")}
    for task, is_another in ((exam, False), (with_faults(exam, {}), True)):
        recorded = replace(task, assigned=record)
        assert assigned.is_another_exam(recorded, recorded.variant(seed), "earlier") is is_another


def test_nothing_is_assumed_about_a_version_that_was_not_handed_out(task: Task, tmp_path: Path) -> None:
    task = assign(task, tmp_path)
    variant = variant_for(task, "ada", SECRET)
    assert not assigned.asks_the_same(task, variant, "unknown")
    assert "no record of the values" in assigned.regrading_doubt(task, variant, "unknown")


@pytest.mark.parametrize(("task_type", "expected"), [("exercise", []), ("practice", ["old"])])
def test_only_a_lessons_task_is_tried_in_the_version_that_it_declares(task, task_type, expected) -> None:
    task = edited(task, type=task_type, earlier_versions={"older": {}, "old": {}})
    assert assigned.versions_that_count(task, SELF_STUDY, "old") == expected
    assert assigned.versions_that_count(task, SELF_STUDY, "unknown") == []


def test_an_earlier_version_of_an_exercise_counts_only_for_those_who_received_it(task: Task, tmp_path: Path) -> None:
    changed = edited(assign(task, tmp_path), wait="20s", earlier_versions={task.version: {"wait": "10s"}})
    changed = assign(changed, tmp_path, Learner("ada"), Learner("bob"))
    for learner, expected in (("ada", [task.version]), ("bob", [])):
        seed = variant_for(task, learner, SECRET).seed
        assert assigned.versions_that_count(changed, seed, changed.version) == expected


@pytest.mark.parametrize("text", ["{", "[]", json.dumps({"seed": {"unknown": 1}})])
def test_a_damaged_record_is_an_error(task: Task, tmp_path: Path, text: str) -> None:
    assign(task, tmp_path)
    (tmp_path / f"records/{PLACE_ID}.json").write_text(text)
    with pytest.raises(InvalidScenarioFileError, match=r"place\.json.*is damaged"):
        assigned.with_record(task, tmp_path)


def test_each_assignment_has_its_latest_task_list(task: Task, tmp_path: Path) -> None:
    assign(task, tmp_path)
    assigned.write_task_list(tmp_path, "lab", {"a": "old"})
    assigned.write_task_list(tmp_path, "lab", {"b": "new"})
    assigned.write_task_list(tmp_path, "exam", {"c": "pool"})
    (tmp_path / "records/._lab.json").write_text("written by macOS")
    assert assigned.read_task_lists(tmp_path) == {"lab": {"b": "new"}, "exam": {"c": "pool"}}


def test_every_deadline_that_was_handed_out_is_kept(tmp_path: Path) -> None:
    first = datetime(2030, 3, 1, tzinfo=UTC)
    second = datetime(2030, 3, 2, tzinfo=UTC)
    assigned.write_deadlines(tmp_path, "lab", {"": first, "bob": None})
    assigned.write_deadlines(tmp_path, "lab", {"": second, "ada lovelace": second})
    expected = {("", first.isoformat()), ("", second.isoformat()), ("ada lovelace", second.isoformat())}
    assert assigned.read_deadlines(tmp_path, "lab") == expected
    assert assigned.read_deadlines(tmp_path, "exam") == set()


def test_an_assigned_version_is_tried_before_one_that_is_only_declared(task: Task, tmp_path: Path) -> None:
    changed = edited(assign(task, tmp_path), type="practice", earlier_versions={"older": {}, task.version: {}})
    seed = variant_for(task, "ada", SECRET).seed
    assert assigned.versions_that_count(changed, seed, "older") == [task.version, "older"]

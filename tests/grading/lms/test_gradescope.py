"""Import of Gradescope exports, and generation of results.json."""

import json

from k8scourse.content.loader import find_task
from k8scourse.grading.classroom.accounts import Account
from k8scourse.grading.execution.batch import entries_of
from k8scourse.grading.execution.grader import GradingEntry
from k8scourse.grading.lms.gradescope import results
from k8scourse.grading.scores.grades import Grade, LearnerGrades
from k8scourse.grading.submissions.collection import collect
from tests.support.grading.classes import PLACE_ID, PREDICT_ID, answer, archive, notebook, place, solved
from tests.support.grading.in_process import grader

METADATA = b"""\
---
submission_11:
  :submitters:
  - :name: Ada Lovelace
    :sid: '0007'
    :email: ada@example.org
  - :name: Grace Hopper
    :sid:
    :email: grace@example.org
  :created_at: 2026-11-02 08:30:00.123456000 -07:00
  :results: !ruby/object:Thing
    tests: []
...
submission_12:
  :submitters:
  - :name: Bob
    :email: bob@example.org
  :created_at: 2026-11-02 08:31:00.000000000 Z
"""


def test_a_groups_submission_is_that_of_each_member(tmp_path, root) -> None:
    files = {
        "assignment_5_export/submission_metadata.yml": METADATA,
        "assignment_5_export/submission_11/place.ipynb": solved(place(root)),
        "assignment_5_export/submission_12/place.ipynb": notebook(),
    }
    found = collect(archive(tmp_path / "export.zip", files), tmp_path / "out")
    assert [item.account for item in found] == [
        Account("gradescope", "0007", "Ada Lovelace", "ada@example.org"),
        Account("gradescope", "bob@example.org", "Bob", "bob@example.org"),
        Account("gradescope", "grace@example.org", "Grace Hopper", "grace@example.org"),
    ]
    assert {arrival.at for item in found for arrival in item.arrivals.values()} == {
        "2026-11-02T15:30:00Z",
        "2026-11-02T08:31:00Z",
    }
    assert [entry.learner.name for entry in entries_of(found, None)] == ["Ada Lovelace", "Bob", "Grace Hopper"]


def test_each_check_is_a_test_and_the_score_is_their_sum(tmp_path, root, here) -> None:
    exercises = {name: find_task(name, root) for name in (PLACE_ID, PREDICT_ID)}
    text = answer(PREDICT_ID, "node: n1")
    own = solved(exercises[PLACE_ID], place=False)
    files = {"ada/a.ipynb": {**own, "cells": [*own["cells"], text]}, "ada/b.png": b"x"}
    (submission,) = collect(archive(tmp_path / "s.zip", files), tmp_path / "out")
    entry = entries_of([submission], None)[0]
    data = results(grader(root).grade(GradingEntry(entry.learner, submission), here), exercises)
    assert json.loads(json.dumps(data)) == data
    assert data["score"] == sum(test["score"] for test in data["tests"]) == 1
    assert [(test["number"], test["name"], test["status"], test["max_score"]) for test in data["tests"]] == [
        ("1.1", "Put the pod on its node: The pod runs.", "passed", 1),
        ("1.2", "Put the pod on its node: It is on n2.", "failed", 2),
        ("2.1", "Which node: Which node does it run on?", "failed", 1),
    ]
    assert "The Pod `green` is on the node `n1`." in data["tests"][1]["output"]
    assert {data["output_format"], data["test_output_format"], data["test_name_format"]} == {"text"}
    assert "b.png" in data["output"]


def test_a_pending_answer_has_the_required_score_and_says_that_it_is_no_grade(tmp_path, root, here) -> None:
    (submission,) = collect(archive(tmp_path / "s.zip", {"ada/b.ipynb": b"{"}), tmp_path / "out")
    data = results(grader(root).grade(entries_of([submission], None)[0], here), {})
    assert {item["score"] for item in (data, *data["tests"])} == {0}
    assert all(test["name"].startswith("PENDING") for test in data["tests"])
    assert data["output"].startswith("THIS SCORE IS NOT FINAL")
    assert "b.ipynb is not valid JSON" in data["output"]


def test_only_a_withheld_result_waits_for_publication() -> None:
    grades = tuple(Grade(name, "", "", 3, 0, "missing") for name in "ab")
    tests = results(LearnerGrades("ada", grades), {}, withheld=["b"])["tests"]
    assert [(test["visibility"], test["status"]) for test in tests] == [
        ("visible", "failed"),
        ("after_published", "failed"),
    ]


def test_the_visible_output_does_not_say_that_a_withheld_answer_is_pending() -> None:
    data = results(LearnerGrades("ada", (Grade("a", "", "", 3, None, "ambiguous"),)), {}, withheld=["a"])
    assert (data["output"], data["tests"][0]["visibility"]) == ("", "after_published")


def test_a_penalty_is_a_test_with_a_negative_score() -> None:
    goal = {"id": "a", "points": 4, "line": None, "found": "", "message": "", "why": ""}
    goals = [goal | {"verdict": "passed", "earned": 4}, goal | {"verdict": "unanswered", "earned": 0}]
    notes = [{"kind": "remark", "text": "Harmless."}, {"kind": "rule violation", "text": "A Secret is gone."}]
    grade = Grade("a", "", "", 8, 2, "graded", result={"goals": goals, "problem": None, "penalty": 2, "notes": notes})
    tests = results(LearnerGrades("ada", (grade,)), {})["tests"]
    assert [(test["number"], test["score"], test["max_score"], test["status"], test["output"]) for test in tests] == [
        ("1.1", 4, 4, "passed", ""),
        ("1.2", 0, 4, "failed", "no answer"),
        ("1.3", -2, 0, "failed", "A Secret is gone."),
    ]

"""A change that an exercise does not foresee, from Hand in through one decision to the grades and reports."""

import json
import re
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from k8scourse.course.transfer.hand_in import hand_in
from k8scourse.grading.review.assignment import Place
from tests.support.grading.downloads import open_attempt, opened
from tests.support.grading.reviewing import reviewing

NAME = "lab/scale"
EXERCISE = """\
title: Scale
type: exercise
task: Scale `web`, and keep its image.
setup: [{kubectl: create deployment web --image=nginx}]
rules:
  allow: [{kind: Deployment, name: web}]
  limits: [{says: keep its image, rule: containers}]
goals:
- goal: Two Pods are ready.
  points: 7
  expect: [{field: {kind: Deployment, name: web, path: status.readyReplicas, equals: 2}}]
solution: kubectl scale deployment web --replicas=2
"""
QUESTION = """\
title: Where
type: exercise
task: The cluster has one node.
cluster: {nodes: 1}
parts: [{type: choice}]
goals:
- id: node
  question: Which node exists?
  options:
    first: {text: n1, expect: [{exists: {kind: Node, name: n1}}]}
    second: {text: n2, expect: [{exists: {kind: Node, name: n2}}]}
solution: "node: first"
"""


def assign(course, text):
    Path("exercises", NAME).mkdir(parents=True, exist_ok=True)
    Path("exercises", NAME, "exercise.yaml").write_text(text)
    course.assignment = {"exercises": [NAME], "due": "2020-03-01 12:00"}
    course.hand_out()


def submit(learner, command, *more):
    work = Path("work", learner).resolve()
    opened(learner, work)
    attempt = open_attempt(work, NAME)
    for line in (f"kubectl scale deployment web --replicas=2; {command}", *more):
        attempt.run(line)
    receipt = hand_in(work, "homework")
    folder = Path("submissions/homework", learner)
    folder.mkdir(parents=True)
    (folder / receipt.file_name).write_bytes(receipt.archive)
    (folder / "timestamp.txt").write_text("2020-03-01 10:00")


def decide(course, learner, choice, **fields):
    with reviewing(course) as client:
        url = client.site.answer_url(Place(learner, NAME), in_queue=True)
        page = client.request(url).text
        assert "unschedulable: true" in page
        client.request(url, {"repair": choice, "case": re.search(r'name="case" value="([\w-]+)"', page)[1], **fields})
        return page, client.request(client.site.url()).text


def test_one_decision_covers_equal_changes_and_a_refusal_costs_exactly_the_penalty(course):
    assign(course, EXERCISE)
    submit("ada", "kubectl cordon n2")
    submit("bob", "kubectl patch node n2 -p 'spec: {unschedulable: true}'")
    submit("cyd", "kubectl set image deployment/web nginx=httpd")
    grades = course.grade()
    assert (grades["ada"], grades["bob"], grades["cyd"]) == ("", "", "3.5")

    decide(course, "ada", "accept")
    assert course.grade() == {**grades, "ada": "7", "bob": "7"}

    decide(course, "bob", "refuse")
    assert course.grade("--give-out-answers") == {**grades, "ada": "3.5", "bob": "3.5"}
    assert "you have refused the change" in course.column("changed-grades.csv", "learner", "why")["ada"]
    assert "The instructor has refused this change" in Path("grades/homework/reports/ada.html").read_text()


@pytest.mark.slow
def test_cases_with_the_same_doubt_are_told_apart_and_each_decision_stays_in_the_list_of_changes(course):
    further = "kubectl create configmap more"
    assign(course, EXERCISE)
    submit("ada", "kubectl cordon n2")
    submit("bob", "kubectl cordon n2", "kubectl get pods", further)
    course.grade("--give-out-answers")
    attention = Path("grades/homework/attention.txt").read_text().splitlines()
    assert [further in line for line in attention if NAME in line and "n2" in line] == [False, True]

    decide(course, "ada", "accept")
    page, overview = decide(course, "bob", "refuse", reason="Too much.", comment="Ask me why.")
    assert f"$ {further}" in page.partition("Accept the change")[0]
    assert further in " ".join(Path("repairs.yaml").read_text().split())
    assert course.column("changed-grades.csv", "learner", "after") == {"ada": "7 of 7", "bob": "3.5 of 7"}
    assert ">3.5<" in overview  # A comment gives no points by hand.

    report = Path("grades/homework/reports/bob.html").read_text()
    lost_points = report.partition("All exercises")[0]
    assert [lost_points.count(text) for text in ("kubectl cordon n2", further, "kubectl get")] == [1, 1, 0]
    assert [report.count(text) for text in ("You ran", "Too much.", "Ask me why.")] == [1, 1, 1]


def is_withheld(learner):
    work = Path("work", learner).resolve()
    opened(learner, work)
    return open_attempt(work, NAME).instance.goals[0].is_withheld


def test_a_question_is_hidden_unless_its_author_says_otherwise(course):
    assign(course, QUESTION)
    assert is_withheld("ada")
    assign(course, QUESTION.replace("- id: node", "- id: node\n  hidden: false"))
    assert not is_withheld("bob")


def test_a_question_that_was_issued_as_visible_stays_so(course):
    assign(course, QUESTION)
    record = Path("records", f"{NAME}.json")
    entries = json.loads(record.read_text())
    for entry in entries.values():
        del entry["hides_questions"]
    record.write_text(json.dumps(entries))
    assign(course, QUESTION)
    assert not is_withheld("ada")


def as_in_an_earlier_release(case):
    """Give all stored results one case, as releases did whose cases left out the objects that no rule names."""
    with closing(sqlite3.connect("grades/gradebook.db")) as database, database:
        for learner, text in database.execute("SELECT learner, result FROM tries WHERE result IS NOT NULL").fetchall():
            result = {key: value for key, value in json.loads(text).items() if key not in ("answers", "rulings")}
            result["notes"] = [{**note, "case": case} for note in result["notes"]]
            database.execute("UPDATE tries SET result = ? WHERE learner = ?", (json.dumps(result), learner))
    Path("repairs.yaml").write_text(f"repairs: [{{exercise: {NAME}, case: {case}, accepted: true}}]")


@pytest.mark.slow
@pytest.mark.parametrize(("bobs", "earned"), [("true", "7"), ("kubectl create configmap more", "")])
def test_an_earlier_ruling_stays_if_its_answers_were_equal_and_covers_no_later_unequal_one(course, bobs, earned):
    assign(course, EXERCISE)
    submit("ada", "kubectl cordon n2")
    submit("bob", f"kubectl cordon n2; {bobs}")
    course.grade()
    as_in_an_earlier_release("rules-0123456789ab")
    submit("cyd", "kubectl cordon n2; kubectl create secret generic other")
    submit("eve", "kubectl cordon n2")
    for _ in range(2):
        grades = course.grade()
        assert [grades[learner] for learner in ("ada", "bob", "cyd", "eve")] == [earned, earned, "", earned]

"""A small exercise for testing the checker independently of the course content."""

import json
from pathlib import Path

import yaml

from k8scourse.checking.checker import check_answer
from k8scourse.checking.result import TaskResult
from k8scourse.content.loader import load_task
from k8scourse.tasks.model import Task

EXERCISE = """\
title: The small one
type: exercise
minutes: 5
objectives: [Open one door.]
variables:
  key: [gpu, fpga]
task: Let the pod `p` onto `n1`, tainted $(key)=yes:NoSchedule.
starter: |
  apiVersion: v1
  kind: Pod
  metadata: {name: p}
  spec: {containers: [{name: c, image: nginx}]}
cluster: {nodes: [{name: n1, taints: ["$(key)=yes:NoSchedule"]}], start_delays: false}
parts:
- type: manifest
  kinds: [Pod]
wait: 0s
goals:
- id: lands
  points: 3
  field: spec.tolerations
  goal: It lands on n1.
  feedback: It does not land on n1.
  expect: [{scheduled: {pod: p, node: n1}}]
- id: stays
  points: 2
  after: [lands]
  goal: It stays.
  feedback: It leaves.
  hints: [Look at the taint.]
  do:
  - kubectl: taint nodes n1 late:NoExecute
  expect: [{absent: {kind: Pod, name: p}}]
"""
SOLUTION = """\
solution: |
  apiVersion: v1
  kind: Pod
  metadata: {name: p}
  spec:
    containers: [{name: c, image: nginx}]
    tolerations: [{key: $(key), operator: Exists}]
alternatives:
- description: The value may be named.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec:
      containers: [{name: c, image: nginx}]
      tolerations: [{key: $(key), value: "yes", effect: NoSchedule}]
no_alternatives_reason: It is small.
wrong_answers:
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec: {containers: [{name: c, image: nginx}]}
  fails: lands
  misconception: Taints are labels.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec: {containers: [{name: c, image: nginx}], tolerations: [{operator: Exists}]}
  fails: stays
  misconception: More is better.
- answer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: p}
    spec: {containers: [{name: c, image: nginx}], tolerations: [{key: $(key), operator: Exists, value: x}]}
  fails: rejected
  misconception: Exists takes a value.
equivalent_mutants:
- {mutation: "drop spec.tolerations[0].effect", reason: never happens}
- {mutation: "set spec.containers[0].*", reason: Nothing asks for it.}
"""
POD = """\
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  containers: [{name: c, image: nginx}]
  tolerations:
  - {key: gpu, operator: Exists}
  - {key: fpga, operator: Exists}
"""
GOOD = SOLUTION.replace('- {mutation: "drop spec.tolerations[0].effect", reason: never happens}\n', "")


def write_exercise(folder: Path, text: str = EXERCISE, solution: str = SOLUTION) -> Path:
    """Write the exercise chapter/small, and return its folder."""
    place = folder / "chapter" / "small"
    place.mkdir(parents=True)
    (place / "exercise.yaml").write_text(text + solution, "utf-8")
    return place


def make_exercise(folder: Path, settings: str, *expectations: str, **more: object) -> Task:
    """Return an exercise with a goal of two points for each expectation. The texts are YAML."""
    goals = [
        {"id": f"c{index}", "points": 2, "goal": "Yes.", "feedback": "No.", "expect": [expectation]}
        for index, expectation in enumerate(map(yaml.safe_load, expectations))
    ]
    content = {"title": "Test", "task": "Do it.", "wait": "0s", "goals": goals, **yaml.safe_load(settings), **more}
    content["cluster"] = {"start_delays": False, **content.get("cluster", {})}
    content["type"] = "exercise"
    return load_task(write_exercise(folder, json.dumps(content), ""), strict=True)


def grade(task: Task, text: str) -> TaskResult:
    return check_answer(task, task.variant("1"), {"": text})

"""A broken rule or a mistyped choice points to its line of the answer."""

from pathlib import Path

import pytest

from tests.support.checking.exercises import grade, make_exercise
from tests.support.checking.rules import with_all_limits

SCALED_OBJECT = """\
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web}
spec:
  scaleTargetRef: {name: web}
  triggers:
  - type: rabbitmq
    metadata:
      queueName: orders
      host: amqp://rabbitmq
      mode: QueueLength
      value: "10"
"""


@pytest.mark.parametrize(
    ("old", "new", "line"), [("orders", "nonsense", 9), ("//rabbitmq", "//nowhere", 10), ('"10"', '"20"', None)]
)
def test_the_event_source_of_the_starter_must_stay(tmp_path: Path, old: str, new: str, line: int | None) -> None:
    scenario = "{addons: [keda], setup: [{kubectl: create deploy web --image=nginx}], parts: [{type: manifest}]}"
    task = make_exercise(tmp_path, scenario, "exists: {kind: ScaledObject, name: web}", starter=SCALED_OBJECT)
    result = grade(task, SCALED_OBJECT.replace(old, new))
    assert [(note.kind, note.line) for note in result.notes] == ([("unforeseen", line)] if line else [])


def test_overwriting_another_object_points_to_its_document(tmp_path: Path) -> None:
    scenario = "{setup: [{kubectl: create configmap old --from-literal=a=x}], parts: [{type: manifest}]}"
    task = with_all_limits(make_exercise(tmp_path, scenario, "exists: {kind: ConfigMap, name: new}"))
    document = "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {}}}\ndata: {{a: {}}}\n"
    assert grade(task, "---\n".join([document.format("new", "z"), document.format("old", "x")])).complete
    result = grade(task, "---\n".join([document.format("new", "z"), document.format("old", "z")]))
    assert (result.earned, result.notes[0].line) == (1, 9)


def test_a_mistyped_choice_costs_only_its_question(tmp_path: Path) -> None:
    options = {
        "one-node": {"text": "One.", "expect": [{"count": {"kind": "Node", "equals": 1}}]},
        "two-nodes": {"text": "Two.", "expect": [{"count": {"kind": "Node", "equals": 2}}]},
    }
    task = make_exercise(tmp_path, "{cluster: {nodes: 1}, parts: [{type: choice}]}", *["accepted: true"] * 3)
    for goal in task.raw["goals"]:
        del goal["expect"]
        goal.update(question="How many?", options=options)
    result = grade(task, "c0: one-node\nc1: one node\nc2: one-node\n")
    assert [goal.earned for goal in result.goals] == [2, 0, 2]
    assert (result.goals[1].line, "one-node" in result.goals[1].found) == (2, True)

"""Edits are minimal and do not modify the original object."""

import json
from typing import Any

import pytest

from k8scourse.analysis.access.edits import ADD, CHANGE, DROP, Edit, format_flow

POD = {"spec": {"nodeSelector": {"dsik": "ssd"}, "tolerations": [{"key": "gpu", "value": "True"}]}}


@pytest.mark.parametrize(
    ("edit", "text", "result"),
    [
        (Edit(CHANGE, ("spec", "tolerations", 0, "value"), "True", "true"),
         'change spec.tolerations[0].value from "True" to "true"',
         {"nodeSelector": {"dsik": "ssd"}, "tolerations": [{"key": "gpu", "value": "true"}]}),
        (Edit(DROP, ("spec", "tolerations", 0), {"key": "gpu", "value": "True"}),
         'remove spec.tolerations[0] ({key: "gpu", value: "True"})',
         {"nodeSelector": {"dsik": "ssd"}}),
        (Edit(ADD, ("spec", "tolerations", 1), None, {"operator": "Exists"}),
         'add to spec.tolerations: {operator: "Exists"}',
         {"nodeSelector": {"dsik": "ssd"}, "tolerations": [{"key": "gpu", "value": "True"}, {"operator": "Exists"}]}),
        (Edit(ADD, ("spec", "tolerations", 0, "effect"), None, "NoSchedule"),
         'add spec.tolerations[0].effect: "NoSchedule"',
         {"nodeSelector": {"dsik": "ssd"},
          "tolerations": [{"key": "gpu", "value": "True", "effect": "NoSchedule"}]}),
    ],
)  # fmt: skip
def test_an_edit_does_what_it_says(edit: Edit, text: str, result: dict[str, Any]) -> None:
    before = json.dumps(POD)
    assert str(edit) == text
    assert edit.apply(POD) == {"spec": result}
    assert json.dumps(POD) == before


def test_a_change_is_smaller_than_a_drop_and_a_drop_than_an_addition() -> None:
    path = ("spec", "tolerations", 0, "value")
    sizes = [Edit(CHANGE, path, "True", "xyz").size, Edit(DROP, path, "True").size, Edit(ADD, path, None, "x").size]
    assert sizes == sorted(sizes)


def test_values_are_written_as_in_yaml() -> None:
    assert format_flow({"a": [1, True, None, "x"]}) == '{a: [1, true, null, "x"]}'

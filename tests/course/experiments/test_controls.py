"""Controls edit their own field, whatever the layout of the manifest, and read their position from it."""

from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.course.experiments.controls import Control
from k8scourse.kube.machinery.fieldpath import remove_path, set_path

MANIFEST = """\
kind: Service
metadata: {name: door}
---
kind: Deployment
metadata: {name: web, labels: {tier: front}}
spec:
  replicas: 1  # one is enough
  # The shop itself
  containers:
  - command: [sh]
    name: shop
    args:
    - web
"""
FIELDS: dict[str, list[Any]] = {
    "spec.replicas": [1, 2, 0],
    "metadata.labels.team": [None, "10", "yes", "a: b # c"],
    "spec.strategy.rollingUpdate.maxSurge": [1, "25%"],
    "spec.containers[0].command": [None, ["sh"], [], ["python3", "-m", "photo_shop", "albums", "--debug"]],
    "spec.containers[0].args[1]": [None, "--debug"],
    "spec.containers[0].probe": [None, {"httpGet": {"path": "/", "headers": [{"name": "a"}]}}],
    "spec.containers[1]": [None, {"name": "sidecar"}],
}
MOVES = [(field, option) for field, values in FIELDS.items() for option in range(len(values))]


@pytest.mark.slow
@given(st.lists(st.sampled_from(MOVES), max_size=8))
def test_any_series_of_moves_changes_only_the_fields_of_the_controls(moves: list[tuple[str, int]]) -> None:
    text = MANIFEST
    service, deployment = yaml.safe_load_all(text)
    for field, option in moves:
        control = Control("A setting", field, FIELDS[field], of="web")
        text = control.select(text, option)
        value = FIELDS[field][option]
        deployment = remove_path(deployment, field) if value is None else set_path(deployment, field, value)
        assert list(yaml.safe_load_all(text)) == [service, deployment]
        assert control.require_binding(text).selected == option
    assert "  # one is enough\n  # The shop itself\n" in text


def test_a_list_that_is_too_long_for_the_editor_gets_a_line_for_each_item() -> None:
    control = Control("Command", "command", [["sh", "-c"], ["sh", "-c", "python3 -m photo_shop albums --debug"]])
    assert control.select("command: []\n", 0) == "command: [sh, -c]\n"
    assert control.select("command: []\n", 1) == "command:\n  - sh\n  - -c\n  - python3 -m photo_shop albums --debug\n"


def test_a_custom_value_selects_no_option_and_can_be_replaced() -> None:
    control = Control("Copies", "spec.replicas", [2, 3], of="Deployment")
    assert control.require_binding(MANIFEST).selected is None
    assert control.select(MANIFEST, 1) == MANIFEST.replace("replicas: 1", "replicas: 3")


@pytest.mark.parametrize("text", ["", "spec: [", "- a", "spec: 3", '{"spec": {}}', "just words"])
def test_a_text_without_a_place_for_the_field_has_no_binding(text: str) -> None:
    control = Control("Copies", "spec.replicas", [1, 2])
    assert control.bind(text) is None
    with pytest.raises(ValueError, match="Copies"):
        control.select(text, 0)


def test_a_pattern_replaces_the_lines_of_its_last_match() -> None:
    control = Control("Base", lines="^FROM .*", options={"a": "FROM a", "c": "FROM c"})
    assert control.select("FROM a\nFROM b\nUSER 1\n", 1) == "FROM a\nFROM c\nUSER 1\n"
    assert control.bind("USER 1\n") is None


@pytest.mark.parametrize(
    "arguments", [{"field": "a", "options": [1]}, {"options": [1, 2]}, {"lines": "(", "options": ["a", "b"]}]
)
def test_an_invalid_control_is_named(arguments: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match="Copies"):
        Control("Copies", **arguments)


@pytest.mark.parametrize(("options", "is_slider"), [([1, 2], False), ([0, "1s", "2m"], True), ([1, 2, "all"], False)])
def test_a_slider_needs_three_options_that_are_all_amounts(options: list[Any], is_slider: bool) -> None:
    assert Control("Amount", "spec.amount", options).is_slider == is_slider

"""The words for a change to an object."""

import re

import pytest

from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION
from k8scourse.views.live.changes import change_text, entry_text


@pytest.mark.parametrize(("kind", "is_shown"), [("ConfigMap", True), ("Secret", False)])
def test_a_changed_value_is_shown_unless_it_is_secret(kind: str, is_shown: bool) -> None:
    old = {"kind": kind, "metadata": {"name": "login"}, "data": {"password": "b2xk"}}
    text = change_text(old, {**old, "data": {"password": "bmV3"}})
    assert text
    assert ("bmV3" in text) == is_shown


@pytest.mark.parametrize(
    ("before", "after", "quoted"),
    [
        ({"spec": {"paused": True, "replicas": 1}}, {"spec": {"paused": False, "replicas": 1}}, ["paused=false"]),
        ({"spec": {"ports": [{"port": 80}]}}, {"spec": {"ports": [{"port": 81}]}}, ["ports[0].port=81"]),
        ({"spec": {"type": "a", "selector": {"app": "web"}}}, {"spec": {"type": "a"}}, ["selector"]),
        ({"spec": {"args": ["a", "b"]}}, {"spec": {"args": ["b"]}}, ["args[0]"]),
        ({"spec": {"env": [{"name": "B"}]}}, {"spec": {"env": [{"name": "A"}, {"name": "B"}]}}, ["env[0].name=A"]),
        ({"spec": dict.fromkeys("abc", 1)}, {"spec": dict.fromkeys("abc", 2)}, ["a=2", "b=2", "c=2"]),
        ({"spec": dict.fromkeys("abcd", 1)}, {"spec": dict.fromkeys("abcd", 2)}, []),
        ({"metadata": {"labels": {"a": "1", "b": "1"}}}, {"metadata": {"labels": {"a": "1", "b": "2"}}}, ["b=2"]),
        ({"metadata": {"labels": {"a": "1"}}}, {}, ["a"]),
        ({}, {"metadata": {"annotations": {"a": "1", LAST_APPLIED_ANNOTATION: "x"}}}, ["a=1"]),
    ],
)
def test_only_the_few_fields_that_a_client_has_changed_are_quoted(before: dict, after: dict, quoted: list[str]) -> None:
    obj = {"kind": "Example", "metadata": {}}
    text = change_text(obj | before, obj | after)
    assert text
    assert re.findall("`(.*?)`", text) == quoted


@pytest.mark.parametrize(
    ("before", "after", "words"),
    [
        ({"spec": {"a": 1}}, {"spec": {"a": 1, "b": {"x": 1, "y": 2}}}, "set `b.x=1` and `b.y=2` in "),
        ({"spec": {"a": 1}}, {"spec": {"a": 1, "b": dict.fromkeys("xyz", 1)}}, "added `b` to "),
        ({"spec": {"a": 1, "b": 1}}, {"spec": {"a": 2, "c": 1}}, "set `a=2`, added `c` and removed `b` from "),
        ({}, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, "set the reclaim policy `Retain` in "),
        ({"rules": []}, {"rules": [{"verbs": ["get"]}]}, "changed the rules of "),
        ({"metadata": {"finalizers": ["a"]}}, {}, "changed the finalizers of "),
        ({"metadata": {"labels": {"b": "", "a": ""}}}, {}, "removed the labels `a` and `b` from "),
        ({}, {"metadata": {"annotations": {"a": "{}"}}}, "set the annotation `a={ }` on "),
        ({}, {"status": {"phase": "Bound"}}, ""),
    ],
)
def test_the_verb_says_whether_a_field_was_set_added_or_removed(before, after, words):
    obj = {"kind": "Example", "metadata": {}}
    assert change_text(obj | before, obj | after) == words
    assert change_text(obj | after, obj | after) == ""


@pytest.mark.parametrize(("value", "shown"), [("a\n  b", "a b"), ("x" * 26, "x" * 26), ("x" * 27, "x" * 26 + "…")])
def test_a_value_is_one_short_line(value, shown):
    assert entry_text("key", value) == f"key={shown}"

"""Fields and values in words."""

import pytest

from k8scourse.scenario.wording.fields import field_name, plain


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("spec.paused", "field `spec.paused`"),
        ("data.title", "key `title`"),
        ("spec.template.metadata.labels.app", "Pod template's label `app`"),
        ("spec.containers[0].image", "image"),
        ("spec.containers[0].resources.limits", "container's `resources.limits`"),
        ("spec.containers[1].image", "`image` in the second entry of `containers`"),
        ("spec.rules[0].http.paths[5]", "6th entry of `http.paths`"),
    ],
)
def test_a_path_becomes_a_noun_phrase(path, name):
    assert field_name(path) == name


@pytest.mark.parametrize(
    ("value", "words"),
    [
        (None, "not set"),
        ([], "empty"),
        (0, "`0`"),
        ({"a": 0, "b": None}, "a `0`"),
        ([{"name": "web", "port": 80}], "`web`"),
    ],
)
def test_a_missing_an_empty_and_a_zero_value_are_told_apart(value, words):
    assert plain(value) == words

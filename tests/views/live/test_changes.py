"""The words for a change to an object."""

import pytest

from k8scourse.views.live.changes import change_text


@pytest.mark.parametrize(("kind", "is_shown"), [("ConfigMap", True), ("Secret", False)])
def test_a_changed_value_is_shown_unless_it_is_secret(kind: str, is_shown: bool) -> None:
    old = {"kind": kind, "metadata": {"name": "login"}, "data": {"password": "b2xk"}}
    text = change_text(old, {**old, "data": {"password": "bmV3"}})
    assert text
    assert ("bmV3" in text) == is_shown

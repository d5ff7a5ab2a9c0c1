"""Copies of JSON data are equal and share nothing."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse.kube.machinery.copying import copy_json, sorted_json

SCALARS = st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False) | st.text()
JSON = st.recursive(
    SCALARS, lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(), inner, max_size=4), max_leaves=20
)


def containers(value: Any) -> list[int]:
    """The identities of all dicts and lists in *value*."""
    if isinstance(value, dict):
        return [id(value), *(i for v in value.values() for i in containers(v))]
    if isinstance(value, list):
        return [id(value), *(i for v in value for i in containers(v))]
    return []


@pytest.mark.slow
@given(JSON)
def test_a_copy_is_equal_and_shares_no_container(value: Any) -> None:
    copy = copy_json(value)
    assert copy == value
    assert not set(containers(copy)) & set(containers(value))


def test_subclasses_become_plain() -> None:
    class Special(dict[str, Any]):
        pass

    assert type(copy_json(Special(a=[Special()]))["a"][0]) is dict


def test_sorted_json_sorts_the_keys_of_every_map():
    found = sorted_json({"b": [{"d": 1, "c": None}], "a": {}})

    assert list(found) == ["a", "b"]
    assert list(found["b"][0]) == ["c", "d"]

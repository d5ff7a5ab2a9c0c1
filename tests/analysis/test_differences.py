"""The one walk through two versions of an object, and its options."""

from typing import Any

import pytest

from k8scourse.analysis.differences import Comparison, Difference, Pair
from k8scourse.kube.machinery.fieldpath import MISSING


def found(comparison: Comparison, before: Any, after: Any) -> list[tuple[Any, ...]]:
    return [(one.path, one.before, one.after) for one in comparison.differences(before, after)]


@pytest.mark.parametrize(
    ("before", "after", "differences"),
    [
        ([1, 2], [1, 3], [((1,), 2, 3)]),
        ([1], [1, 2], [((), [1], [1, 2])]),
        ({"a": 1}, {"b": {"c": 2}}, [(("a",), 1, MISSING), (("b",), MISSING, {"c": 2})]),
    ],
)
def test_the_innermost_fields_differ(before, after, differences) -> None:
    assert found(Comparison(), before, after) == differences


def test_the_options_pair_entries_and_leave_out_fields() -> None:
    def reversed_order(lists: Difference) -> list[Pair]:
        return [Pair(index, entry, lists.after[-1 - index]) for index, entry in enumerate(lists.before)]

    comparison = Comparison(
        pair_entries=reversed_order,
        is_ignored=lambda difference: difference.matches("status"),
        is_same=lambda difference: str(difference.before) == str(difference.after),
        is_entered=lambda difference: difference.name == "labels",
    )
    before = {"env": ["a", "b"], "port": 80, "status": {"ready": 0}}
    after = {"env": ["b", "a"], "port": "80", "status": {"ready": 1}, "labels": {"app": "web"}}
    assert found(comparison, before, after) == [(("labels", "app"), MISSING, "web")]

"""The amounts and labels that keep a Pod off a node."""

import pytest

from k8scourse.analysis.scheduling.filter_messages import amount_text, expression_text


@pytest.mark.parametrize(
    ("resource", "unit", "text"),
    [
        ("cpu", 250, "500m requested, 250m free of 1"),
        ("memory", 2**28, "512Mi requested, 256Mi free of 1Gi"),
        ("memory", 1000, "2000 requested, 1000 free of 4000"),
        ("example.com/gpu", 1, "2 requested, 1 free of 4"),
    ],
)
def test_a_shortage_is_given_exactly_in_the_unit_of_its_resource(resource: str, unit: int, text: str) -> None:
    assert amount_text(resource, {"requested": 2 * unit, "used": 3 * unit, "capacity": 4 * unit}) == text


@pytest.mark.parametrize(("value", "text"), [(None, "no label zone"), ("", "label zone= does not match")])
def test_an_empty_label_is_not_a_missing_one(value: str | None, text: str) -> None:
    assert (
        expression_text({"key": "zone", "operator": "In", "values": ["a", "b"], "found": value})
        == f"{text} (In [a, b])"
    )

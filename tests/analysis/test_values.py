"""A learner's value cannot break the sentence that quotes it."""

import pytest

from k8scourse.analysis.values import as_code


@pytest.mark.parametrize(
    ("value", "text"),
    [(False, "`false`"), ("False", "`False`"), (0, "`0`"), (" \n", "empty"), ("a`b\x1b\n Zoë", "`a b Zoë`")],
)
def test_a_value_is_one_code_span_as_yaml_spells_it(value: object, text: str) -> None:
    assert as_code(value) == text


def test_only_a_shortened_value_ends_with_an_ellipsis() -> None:
    longest = "a" * 120
    assert [as_code(longest), as_code(f"{longest}b")] == [f"`{longest}`", f"`{longest}…`"]

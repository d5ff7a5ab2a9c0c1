"""Grades are scaled to the maximum of the LMS."""

import pytest

from k8scourse.grading.lms.grade_entry import GradeEntry
from k8scourse.grading.numbers import format_number


@pytest.mark.parametrize(("maximum", "expected"), [("100,00", 80), ("", 8), ("0.00", 8)])
def test_a_grade_is_scaled_only_to_a_usable_maximum(maximum: str, expected: float) -> None:
    assert GradeEntry(8, 10).scale_to(maximum) == expected


@pytest.mark.parametrize(
    ("earned", "points", "expected"), [(None, 3, None), (0, 3, 0), (2, 3, 6.67), (6, 3, 20), (0, 0, 0)]
)
def test_scaling_rounds_to_hundredths_and_keeps_pending_grades_and_extra_credit(earned, points, expected) -> None:
    assert GradeEntry(earned, points).scale_to("10") == expected


def test_a_number_loses_only_the_zeros_after_its_decimal_point() -> None:
    assert [format_number(value) for value in (0, 100, 2.5, 2.05, 2.999)] == ["0", "100", "2.5", "2.05", "3"]

"""Grades are scaled to the maximum of the LMS."""

import pytest

from k8scourse.grading.lms.grade_entry import GradeEntry


@pytest.mark.parametrize(("maximum", "expected"), [("100,00", 80), ("", 8), ("0.00", 8)])
def test_a_grade_is_scaled_only_to_a_usable_maximum(maximum: str, expected: float) -> None:
    assert GradeEntry(8, 10).scale_to(maximum) == expected

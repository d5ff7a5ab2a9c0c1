"""Whether a grade has risen or fallen."""

import pytest

from k8scourse.grading.gradebook.history import GradebookChange


@pytest.mark.parametrize(
    ("before", "after", "gain", "is_lower"),
    [
        ("2 of 4", "2 of 4", 0, False),
        ("0 of 4", "2.5 of 4", 2.5, False),
        ("2.3 of 4", "2.1 of 4", -0.2, True),
        ("2 of 4", "3 of 10", 1, True),
        ("2 of 4", "1 of 1", -1, True),
        ("2 of 4", "pending", None, False),
        ("", "2 of 4", None, False),
    ],
)
def test_a_grade_is_lower_if_it_has_fewer_points_or_a_smaller_share(before, after, gain, is_lower) -> None:
    change = GradebookChange("grade", "ada", "demo/place", before, after)
    assert (change.gain, change.is_lower) == (gain, is_lower)

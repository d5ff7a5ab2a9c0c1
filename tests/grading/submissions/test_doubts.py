"""The ID that is suggested for a submission that matches nobody."""

import pytest

from k8scourse.grading.classroom.roster import Learner
from k8scourse.grading.submissions.doubts import suggested_id

ROSTER = [
    Learner("s1005", "Ada Lovelace", "countess@example.org"),
    Learner("s1006", "Li Wei"),
    Learner("s1016", "Wei Li"),
]


@pytest.mark.parametrize(
    ("typed", "suggestion"),
    [
        ("s1060", "s1006"),
        ("1005", "s1005"),
        ("s10166", "s1016"),
        ("x1005", "s1005"),
        ("lovelace, ada", "s1005"),
        ("Countess", "s1005"),
        ("s1006 (1)", "s1006"),
        ("s1007", ""),
        ("s2050", ""),
        ("Li Wei", ""),
    ],
)
def test_an_id_is_suggested_only_if_no_other_fits(typed: str, suggestion: str) -> None:
    assert suggested_id(typed, ROSTER) == suggestion

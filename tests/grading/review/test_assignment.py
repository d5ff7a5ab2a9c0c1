"""The review keeps track of what is pending, and of what the grade files lack."""

import pytest

from k8scourse.grading.gradebook.history import current_author
from k8scourse.grading.review.assignment import Place
from k8scourse.grading.scores.final_grades import GradeOverride
from tests.support.grading.classes import PLACE_ID


@pytest.mark.slow
def test_entered_points_are_unwritten_until_they_are_exported(review) -> None:
    author = current_author("Tess", "test")
    ada = Place("ada", PLACE_ID)
    bob = Place("bob", PLACE_ID)
    written = [Place("ada", "homework/why"), Place("bob", "homework/why")]
    assert review.places(pending=True) == [bob, *written]
    assert (review.unsettled("ada"), review.unsettled("bob")) == ([], [PLACE_ID, "homework/why"])

    for place in (ada, bob):
        review.save(place, author, GradeOverride(0, fingerprint=review.answer(place).grade.fingerprint))
    assert (review.unwritten, review.last_saved) == ({ada, bob}, bob)
    assert review.places(pending=True) == written

    review.save(ada, author, None)
    assert (review.has_override(ada), review.has_override(bob)) == (False, True)

    review.write_grade_files()
    review.refresh()
    assert (review.unwritten, review.has_entries) == (set(), False)

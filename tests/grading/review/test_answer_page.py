"""The page of one answer."""

from k8scourse.grading.review.answer_page import answer_page, neighbors
from k8scourse.grading.review.assignment import Place
from k8scourse.grading.review.layout import Site
from tests.support.grading.classes import PLACE_ID


def test_the_links_wrap_around_and_skip_final_grades_in_the_queue(review) -> None:
    why = "homework/why"
    assert neighbors(review, Place("ada", PLACE_ID), in_queue=False) == (("eve", why), ("bob", PLACE_ID))
    assert neighbors(review, Place("bob", PLACE_ID), in_queue=True) == (("bob", why), ("ada", why))


def test_a_late_answer_has_its_penalty_and_both_times_in_the_zone_of_the_course(review) -> None:
    site = Site("Test", "token", ["homework"], "homework")
    page = answer_page(site, review, review.answer(Place("ada", PLACE_ID)), in_queue=False)
    assert 'class="score">2.7 of 3<' in page
    assert "−0.3: lateness" in page
    assert "submitted 2030-03-01 13:30; after the deadline of 2030-03-01 13:00" in page

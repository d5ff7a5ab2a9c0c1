"""The table of learners by task."""

from dataclasses import replace
from datetime import UTC, datetime

from k8scourse.grading.gradebook import history
from k8scourse.grading.review.layout import Site
from k8scourse.grading.review.overview import overview_page
from tests.support.grading.classes import PLACE_ID
from tests.support.grading.reviewing import reviewing
from tests.support.views.reading import table_rows, values


def test_the_table_marks_late_pending_manual_and_missing_grades(course, review) -> None:
    course.run("gradebook", "points", "cyd", PLACE_ID, "3", "--reason", "shown in class")
    review.refresh()
    page = overview_page(Site("Test", "token", ["homework"], "homework"), review)
    table = page[page.index("<tbody") : page.index("</table>")]
    assert [row[1:] for row in table_rows(table)] == [
        ["? / 6", "2.7 L", "?"],
        ["? / 6", "?", "?"],
        ["3 / 6", "3*", "–"],
        ["0 / 6", "–", "–"],
        ["1.9", "0.0"],
    ]
    assert values(table, "class", "tbody/tr/td[2]") == ["partial", "waiting", "full", "absent"]
    assert "Grade 3 pending answers" in page
    assert "The grade files lack the changes to 1 grade." in page


def test_before_the_deadline_partial_work_differs_from_no_work(review) -> None:
    for learner, final in list(review.finals.items()):
        marks = tuple(replace(mark, earned=None, absence="not due") for mark in final.marks)
        review.finals[learner] = replace(final, marks=marks)
    page = overview_page(Site("Test", "token", ["homework"], "homework"), review)
    rows = table_rows(page[page.index("<tbody") : page.index("</table>")])
    assert (rows[0][2], rows[3][2]) == ("3 so far", "not due")


def test_the_mean_includes_unfinished_work_and_a_deadline_outdates_the_files(course, monkeypatch) -> None:
    course.assignment |= {"due": "2031-01-01 12:00", "late": {"per_day": 10, "grace": "1h"}}
    course.submit({"ada/a.ipynb": course.notebook("ada"), "bob/a.ipynb": course.notebook("bob", 1)})
    course.grade()
    with reviewing(course) as client:

        def mean_and_download() -> tuple[str, bool]:
            page = client.request(client.site.url()).text
            return table_rows(page[page.index("<tfoot") : page.index("</table>")])[0][-1], "file?name=" in page

        assert mean_and_download() == ("2.0", True)
        assert "1 learner lost points" in client.request(client.site.url("statistics")).text
        for hour in (12, 13):  # Comments and answer keys are withheld until the grace period ends.
            monkeypatch.setattr(history, "clock", lambda hour=hour: datetime(2031, 1, 1, hour, 30, tzinfo=UTC))
            assert mean_and_download() == ("1.0", False)
            client.request(client.site.url("grade"), {})
            assert mean_and_download() == ("1.0", True)
        assert "3 learners lost points" in client.request(client.site.url("statistics")).text

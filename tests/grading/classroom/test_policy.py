"""Extensions of a deadline."""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from k8scourse.grading.classroom.policy import apply_extension

ZONE = ZoneInfo("Europe/Berlin")


@pytest.mark.parametrize(
    ("extension", "deadline"),
    [
        ("3d", "2030-03-04 12:00:00"),
        ("12h", "2030-03-02 00:00:00"),
        ("2030-03-05", "2030-03-05 23:59:59"),
        ("2030-03-05 18:00", "2030-03-05 18:00:59"),
        ("2030-02-01", "2030-03-01 12:00:00"),
    ],
)
def test_an_extension_includes_the_day_or_minute_that_it_names_and_never_shortens(
    extension: str, deadline: str
) -> None:
    due = datetime(2030, 3, 1, 12, tzinfo=ZONE)
    assert apply_extension(due, extension, ZONE) == datetime.fromisoformat(deadline).replace(tzinfo=ZONE)

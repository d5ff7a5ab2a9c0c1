"""Late days are counted on the clock of the course's time zone."""

import pytest


@pytest.mark.parametrize(
    ("due", "arrived", "late", "earned"),
    [
        ("2025-11-01 23:59", "2025-11-02 23:30", {}, "2.7"),
        ("2025-11-01 23:59", "2025-11-03 00:30", {}, "2.4"),
        ("2025-11-02 04:59 UTC", "2025-11-02 23:30", {}, "2.7"),
        ("2025-11-01 23:59", "2025-11-02 23:30", {"refused_after": "1d"}, "2.7"),
        ("2025-11-01 23:59", "2025-11-02 23:30", {"grace": "1d"}, "3"),
        ("2025-11-02 01:30", "2025-11-02 07:15 UTC", {}, "2.7"),  # The clock shows 01:15 for the second time.
        ("2025-03-08 23:59", "2025-03-10 00:30", {}, "2.4"),
        ("2025-03-09 01:55", "2025-03-09 03:05", {"grace": "15m"}, "3"),
    ],
)
def test_a_late_day_ends_at_the_deadlines_time_of_day(course, due, arrived, late, earned):
    course.settings["time_zone"] = "America/Chicago"
    course.assignment |= {"due": due, "late": {"per_day": 10, **late}}
    course.submit({"ada/a.ipynb": course.notebook("ada"), "ada/timestamp.txt": arrived.encode()})
    assert course.grade()["ada"] == earned

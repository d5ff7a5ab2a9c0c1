"""Daily load profiles: the request rate by time of day."""

import math
import re
from bisect import bisect_right
from typing import NamedTuple

from k8scourse.errors import K8sCourseError

DAY = 86_400
_STEP = re.compile(r"\s*(\d{1,2}):(\d{2})\s+(\d+(?:\.\d+)?)\s*(?:/s)?\s*")


class ArrivalsError(K8sCourseError, ValueError):
    """Raised for an invalid load profile."""


class Arrivals(NamedTuple):
    """A step function of requests per second that repeats every day."""

    starts: tuple[int, ...]
    """When each step begins, in seconds since midnight; the first at 0."""
    rates: tuple[float, ...]

    def rate(self, second: float) -> float:
        """Return the request rate at *second*, measured from any midnight."""
        return self.rates[bisect_right(self.starts, second % DAY) - 1]

    def next_change(self, second: int) -> int:
        """Return the time at which the step that contains *second* ends."""
        midnight = second // DAY * DAY
        index = bisect_right(self.starts, second - midnight)
        return midnight + (self.starts[index] if index < len(self.starts) else DAY)

    @property
    def daily_total(self) -> float:
        """The total number of requests per day."""
        ends = (*self.starts[1:], DAY)
        return sum(rate * (end - start) for start, end, rate in zip(self.starts, ends, self.rates, strict=True))

    def __str__(self) -> str:
        steps = zip(self.starts, self.rates, strict=True)
        return ", ".join(f"{start // 3600:02}:{start % 3600 // 60:02} {rate:g}/s" for start, rate in steps)


def read_arrivals(text: str) -> Arrivals:
    """Parse a load profile such as ``07:00 2/s, 12:00 40/s, 12:30 2/s, 22:00 0``.

    The rate is 0 before the first step. Raises ArrivalsError.
    """
    steps: dict[int, float] = {0: 0.0}
    for part in text.split(","):
        found = _STEP.fullmatch(part)
        if found is None:
            raise ArrivalsError(f"invalid step {part.strip()!r}; expected a time and a request rate, such as 07:00 2/s")
        start = int(found[1]) * 3600 + int(found[2]) * 60
        if start >= DAY or int(found[2]) > 59:
            raise ArrivalsError(f"{found[1]}:{found[2]} is not a valid time of day")
        steps[start] = float(found[3])
    starts = tuple(sorted(steps))
    rates = tuple(steps[start] for start in starts)
    if not math.isfinite(sum(rates)):
        raise ArrivalsError("the request rate is too large")
    return Arrivals(starts, rates)


RETAIL_DAY = read_arrivals("07:00 2/s, 12:00 40/s, 12:30 2/s, 22:00 0/s")
"""The chapter's example profile: no traffic at night and a sale at noon."""

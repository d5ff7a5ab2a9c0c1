"""Grade entries for export to an LMS."""

from __future__ import annotations

import re
from dataclasses import dataclass

_NUMBER = re.compile(r"(?P<whole>-?[0-9]+(?:[.,'’\s][0-9]{3})*?)(?:[.,](?P<decimals>[0-9]+))?")
"""The last point or comma is the decimal separator, because an LMS writes a large number with its decimals."""


@dataclass(frozen=True, slots=True)
class GradeEntry:
    """One learner's grade for one LMS assignment."""

    earned: float | None
    """None while manual review is pending, so that the grade is not mistaken for a low score."""
    points: float
    comment: str = ""
    is_excused: bool = False
    typed_comment: str = ""
    """What the teacher has written in the LMS, as HTML. The `comment` follows it."""

    def scale_to(self, maximum: str) -> float | None:
        """Scale the grade to the maximum from the LMS table, unless that is 0, as for extra credit in Canvas."""
        limit = parse_number(maximum) or self.points
        if self.earned is None:
            return None
        return round(self.earned / self.points * limit, 2) if self.points else 0.0


def parse_number(cell: str) -> float | None:
    """Parse a cell such as 7.5, 7,5 or 1,000.00, or return None if it is not a number."""
    match = _NUMBER.fullmatch(cell.strip())
    return float(f"{re.sub(r'[^-0-9]', '', match['whole'])}.{match['decimals'] or 0}") if match else None


def format_number(value: float) -> str:
    """Format a number with a decimal point and at most two decimals, which every supported LMS accepts."""
    return f"{value:.2f}".rstrip("0").rstrip(".")

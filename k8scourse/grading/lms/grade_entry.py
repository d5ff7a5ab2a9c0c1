"""Grade entries for export to an LMS."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class GradeEntry:
    """One learner's grade for one LMS assignment."""

    earned: float | None
    """None while manual review is pending, so that the grade is not mistaken for a low score."""
    points: float
    comment: str = ""
    is_excused: bool = False

    def scale_to(self, maximum: str) -> float | None:
        """Scale the grade to the maximum from the LMS table. A maximum that is empty, invalid or 0 leaves it unscaled.

        Canvas uses a maximum of 0 for extra credit.
        """
        limit = parse_number(maximum) or self.points
        if self.earned is None:
            return None
        return round(self.earned / self.points * limit, 2) if self.points else 0.0


def parse_number(cell: str) -> float | None:
    """Parse a cell of an LMS table with a decimal point or comma, or return None if it is not a number."""
    try:
        return float(cell.replace(",", "."))
    except ValueError:
        return None


def format_number(value: float) -> str:
    """Format a number with a decimal point and at most two decimals, which every supported LMS accepts."""
    return f"{value:.2f}".rstrip("0").rstrip(".")

"""Grade entries for export to an LMS."""

from dataclasses import dataclass

from k8scourse.grading.numbers import parse_number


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

"""Written questions, which learners answer in a Markdown file and instructors grade with a rubric."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.grading.numbers import parse_number
from k8scourse.grading.sanitize import digest, printable
from k8scourse.scenario.diagnostics import suggest
from k8scourse.tasks.model import Task


class InvalidRubricScoreError(K8sCourseError, ValueError):
    """The points given for a written answer do not fit its rubric."""


class Criterion(NamedTuple):
    """One line of a rubric."""

    name: str
    points: int
    description: str


@dataclass(frozen=True, slots=True)
class WrittenQuestion:
    """A question that is graded by hand."""

    id: str
    """assignment/slug"""
    title: str
    question: str
    rubric: tuple[Criterion, ...]

    @property
    def slug(self) -> str:
        """The name of the answer file, without its extension."""
        return self.id.partition("/")[2]

    @property
    def points(self) -> int:
        """The total points of the rubric."""
        return sum(criterion.points for criterion in self.rubric)

    @property
    def version(self) -> str:
        """A short digest of the question and the rubric."""
        return digest([self.title, self.question, self.rubric])[:12]

    def score(self, words: Sequence[str]) -> tuple[float, str]:
        """Add up the points for each criterion.

        Args:
            words: One `NAME=POINTS` for each criterion.

        Returns:
            The total, and one line for each criterion to show to the learner.

        Raises:
            InvalidRubricScoreError: If a criterion is unknown, repeated or missing, or its points are out of range.
        """
        maxima = {criterion.name: criterion.points for criterion in self.rubric}
        earned: dict[str, float] = {}
        for word in words:
            name, _, text = word.partition("=")
            if name not in maxima:
                raise InvalidRubricScoreError(f'{self.id} has no criterion "{name}"; {suggest(name, maxima)}')
            points = parse_number(text)
            if name in earned or points is None or not 0 <= points <= maxima[name]:
                raise InvalidRubricScoreError(f"{word}: expected {name}=POINTS once, with 0 to {maxima[name]} points")
            earned[name] = points
        if missing := [name for name in maxima if name not in earned]:
            raise InvalidRubricScoreError(f"{self.id} also needs points for {', '.join(missing)}")
        lines = [f"{earned[item.name]:g} of {item.points}: {item.description}" for item in self.rubric]
        return round(sum(earned.values()), 2), "\n".join(lines)

    def split_comment(self, comment: str) -> tuple[dict[str, str], str]:
        """Return the points by criterion from a comment that starts with the lines of `score`, and the rest of it."""
        lines = (rf"([\d.]+) of {item.points}: {re.escape(printable(item.description))}" for item in self.rubric)
        match = re.match("\n".join(lines), comment)
        if match is None:
            return {}, comment
        points = dict(zip((item.name for item in self.rubric), match.groups(), strict=True))
        return points, comment[match.end() :].strip()


GradedItem = Task | WrittenQuestion
"""Anything that has a column in the gradebook."""

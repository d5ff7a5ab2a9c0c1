"""A series of drills with its report: the finale of the shop, or the first days of a program that is shipped."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.course.checking.finale.drill import Drill

Drills = Mapping[str, Drill]


class Figure(NamedTuple):
    """A result as text, and whether it is the reason for a missed goal."""

    text: str
    is_missed: bool = False


class Play(NamedTuple):
    """What Check does to the learner's files.

    Attributes:
        subject: What the files deploy, as in "your shop".
        invitation: The caption before the first play.
        titles: The drills in their order.
        run: Plays one drill on a fork of a cluster. Raises StepLimitError.
        figures: Returns the rows of the report.
    """

    subject: str
    invitation: str
    titles: tuple[str, ...]
    run: Callable[[Cluster, str], Drill]
    figures: Callable[[Drills], dict[str, Figure]]

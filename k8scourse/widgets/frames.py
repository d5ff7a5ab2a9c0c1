"""What a frame of the live picture says besides its scene: the goals that hold in it, and the tests that it plays."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from k8scourse.messages.picture import Traffic

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.tasks.model import Goal

SOLVED = "solved task"
"""The mark of the task as a whole. No goal can have this ID."""


class Marks(NamedTuple):
    """The IDs of the goals that may be ticked. The card ticks those that the checker has also passed.

    Attributes:
        met: The goals that hold in a cluster, or whose test the learner has seen.
        need_page: The goals that cannot hold while visitors get an error.
    """

    met: frozenset[str] = frozenset()
    need_page: frozenset[str] = frozenset()

    def beside(self, traffic: Traffic | None) -> list[str]:
        """Return the marks of a frame in which the visitors have the given results."""
        has_outage = traffic is not None and not traffic["is_answered"]
        if has_outage and self.need_page:
            return sorted(self.met - self.need_page - {SOLVED})
        return sorted(self.met)


class PlayedTest(NamedTuple):
    """A test on a fork of the cluster.

    Attributes:
        goal: Its goal. If that names no test, the fork only shows a state.
        moments: The caption and the state of each step.
        started: The virtual time in nanoseconds at which it began.
        failure: What was found in place of the expected result, or "" if it passed.
        settled: The goals that need no test. The fork has had the time for them, so it shows those that have passed.
        is_premature: Whether it passed before the goals that it builds on, and so proves nothing.
    """

    goal: Goal
    moments: Sequence[tuple[str, Cluster]]
    started: int
    failure: str
    settled: frozenset[str] = frozenset()
    is_premature: bool = False

    @property
    def verdict(self) -> str:
        """How the test ends: "failed", "passed", or "" if it is premature."""
        if self.failure:
            return "failed"
        return "" if self.is_premature else "passed"

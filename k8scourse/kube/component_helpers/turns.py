"""Successive requests go to the backends in turn. A request's turn knows when the same choices will recur."""

from collections.abc import Sequence
from math import lcm
from typing import TypeVar

T = TypeVar("T")


class Turn:
    """The number of a request. It is no integer, so that no choice can depend on it without a record."""

    __slots__ = ("_number", "period", "toward")

    def __init__(self, number: int = 0, toward: str = "") -> None:
        self._number = number
        self.toward = toward
        """The address of the endpoint that a Service picks if it can. A probe uses this to try a particular Pod."""
        self.period = 1
        """After how many requests the choices so far recur, or 0 if they may never do so."""

    def choose(self, options: Sequence[T]) -> T:
        """Return the option whose turn it is."""
        self.period = lcm(self.period, len(options))
        return options[self._number % len(options)]

    @property
    def number(self) -> int:
        """The number itself, for any other kind of choice."""
        self.period = 0
        return self._number

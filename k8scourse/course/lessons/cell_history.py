"""Knows which cells of a lesson have run on the present cluster, and which must run before another."""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

_SETUP = re.compile(r"^%lesson |^from k8scourse\.course import .*\bnew_cluster\b", re.MULTILINE)
_INDEPENDENT = re.compile(r"^%task |^%%answer\b", re.MULTILINE)
_ONLY_WATCHES = re.compile(r"#|$|sleep \S+$|kubectl (get|describe|logs|events|wait|rollout status)\b[^>;&|]*$")


class Cell(NamedTuple):
    """A code cell of a notebook."""

    id: str
    source: str

    @property
    def is_setup(self) -> bool:
        """Whether it creates a cluster."""
        return bool(_SETUP.search(self.source))

    @property
    def uses_cluster(self) -> bool:
        """False for tasks and answers, which have their own starting state."""
        return self.is_setup or (bool(self.source.strip()) and not _INDEPENDENT.search(self.source))


class Plan(NamedTuple):
    """What precedes a cell.

    Attributes:
        missing: The IDs of the cells that must run first, in their order.
        failed: The IDs of earlier cells that have failed, and would fail again because they are unchanged.
    """

    missing: list[str]
    failed: list[str]


class CellHistory:
    """A cell counts as run when the kernel has executed it, and never because it was planned."""

    def __init__(self) -> None:
        self._setup: str | None = None
        self._done: set[str] = set()
        self._failed: set[Cell] = set()
        self._typed: set[str] = set()
        self._expected: list[Cell] = []

    def start(self, setup_id: str | None) -> None:
        """Record that there is a new cluster, as the cell *setup_id* creates it."""
        self._setup = setup_id
        self._done = set()
        self._failed = set()
        self._typed = set()

    def add_typed(self, lines: Iterable[str]) -> None:
        """Record commands from the lesson's terminal. Repeating them in a cell would fail with AlreadyExists."""
        self._typed.update(line.strip() for line in lines)

    def plan(self, cells: Sequence[Cell]) -> Plan:
        """Return what must precede the last of *cells*, which are the notebook's code cells up to that one."""
        target = cells[-1]
        starts = [index for index, cell in enumerate(cells) if cell.is_setup]
        if not starts or not target.uses_cluster:
            self._expected = []
            return Plan([], [])
        needed = [cell for cell in cells[starts[-1] :] if cell.uses_cluster]
        missing = needed[:-1]
        failed = []
        if needed[0].id == self._setup:
            self._count_typed_cells(needed)
            pending = [cell for cell in missing[1:] if cell.id not in self._done]
            failed = [cell.id for cell in pending if cell in self._failed]
            missing = [cell for cell in pending if cell not in self._failed]
        self._expected = [*missing, target]
        return Plan([cell.id for cell in missing], failed)

    def record(self, cell_id: str | None, source: str, *, has_succeeded: bool) -> None:
        """Record an execution, if it is the next of the last plan. The static site's kernel has no *cell_id*."""
        if not self._expected:
            return
        cell = self._expected[0]
        if cell_id != cell.id and source.strip() != cell.source.strip():
            return
        del self._expected[0]
        if cell.is_setup:
            self.start(cell.id if has_succeeded else None)
        elif has_succeeded:
            self._done.add(cell.id)
        else:
            self._failed.add(cell)

    def _count_typed_cells(self, cells: Iterable[Cell]) -> None:
        """A typed command replaces one cell, because a later cell with the same command must still run."""
        for cell in cells:
            magic, *lines = (line.strip() for line in cell.source.split("\n"))
            changes = {line for line in lines if not _ONLY_WATCHES.match(line)}
            if magic == "%%shell" and changes and changes <= self._typed:
                self._typed -= changes
                self._done.add(cell.id)

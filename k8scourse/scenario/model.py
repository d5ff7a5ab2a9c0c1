"""The data model of a scenario file: scenarios, fixtures and source positions."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol

Path = tuple[str | int, ...]
"""The path from the root of a document to a value."""


class TextPosition(Protocol):
    """A 1-based line and column."""

    @property
    def line(self) -> int: ...
    @property
    def column(self) -> int: ...


class Positions(Protocol):
    """The source positions of a document's keys and values (see machinery.yaml)."""

    def value(self, path: Path) -> TextPosition | None: ...
    def nearest(self, path: Path) -> TextPosition: ...


@dataclass(frozen=True, slots=True)
class LocatedValue:
    """A value and its path in the file."""

    value: Any
    path: Path


@dataclass(frozen=True, slots=True)
class Fixture:
    """Named setup shared by the scenarios in a file (see tests/conformance/README.md)."""

    name: str
    config: Mapping[str, Any]
    given: tuple[LocatedValue, ...]


@dataclass(frozen=True, slots=True)
class Scenario:
    """A parsed scenario. Omitted fields have the defaults listed in tests/conformance/README.md."""

    id: str
    config: Mapping[str, Any]
    file: ScenarioFile
    area: str = ""
    source: str = ""
    note: str = ""
    tier: str = "core"
    checked: bool = True
    needs: tuple[str, ...] = ()
    use: tuple[str, ...] = ()
    given: tuple[LocatedValue, ...] = ()
    do: tuple[LocatedValue, ...] = ()
    expect: tuple[LocatedValue, ...] = ()
    path: Path = ()


@dataclass(frozen=True, slots=True, eq=False)
class ScenarioFile:
    """A validated scenario file. The loader populates `scenarios`."""

    name: str
    fixtures: Mapping[str, Fixture]
    scenarios: list[Scenario]
    positions: Positions

    def line(self, path: Path) -> int:
        """Return the 1-based line on which the value at *path* begins."""
        return (self.positions.value(path) or self.positions.nearest(path)).line


def show_path(path: Path) -> str:
    """Format a path for reports, such as ``do[2].check[0].field``."""
    text = ""
    for segment in path:
        if isinstance(segment, int):
            text += f"[{segment}]"
        else:
            text += f".{segment}" if text else segment
    return text


def only_item(mapping: Mapping[str, Any]) -> tuple[str, Any]:
    """Return the key and value of an action or expectation, which is a single-key mapping."""
    return next(iter(mapping.items()))

"""The result table of an image query, as data, text and HTML."""

from dataclasses import dataclass
from typing import Any

from k8scourse.views.drawing.markup import element, prose, table, view


@dataclass(frozen=True, slots=True, repr=False)
class ImageTable:
    """A titled table with an optional summary sentence."""

    title: str
    headers: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    sentence: str = ""

    def to_dict(self) -> dict[str, Any]:
        """Return a JSON-serializable dict."""
        rows = [dict(zip(self.headers, row, strict=True)) for row in self.rows]
        return {"title": self.title, "rows": rows, "sentence": self.sentence}

    def __str__(self) -> str:
        lines = [tuple(header.upper() for header in self.headers), *self._plain]
        widths = [max(len(line[column]) for line in lines) for column in range(len(self.headers))]
        text = ["   ".join(cell.ljust(width) for cell, width in zip(line, widths, strict=True)) for line in lines]
        return "\n".join([*(line.rstrip() for line in text), *([self.sentence] if self.sentence else [])])

    @property
    def _plain(self) -> list[tuple[str, ...]]:
        """The rows without backticks."""
        return [tuple(cell.replace("`", "") for cell in row) for row in self.rows]

    __repr__ = __str__

    def _repr_html_(self) -> str:
        # The first cell is the row header, which must not be empty.
        drawn = [[prose(cell or ("" if index else "–")) for index, cell in enumerate(row)] for row in self.rows]
        sentence = element("p", prose(self.sentence)) if self.sentence else None
        # Keyboard users can scroll only what can have the focus.
        scrolling = element("div", table(self.headers, drawn, caption=self.title), style="overflow-x:auto", tabindex=0)
        return view("images", self.title, scrolling, sentence)

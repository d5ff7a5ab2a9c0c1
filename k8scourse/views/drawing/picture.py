"""Static views that need no kernel, available as HTML, text and data."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, slots=True, repr=False)
class Picture:
    """A rendered view. `str()` returns `text`, and notebooks display `html`."""

    data: Mapping[str, Any]
    text: str
    html: str

    def __str__(self) -> str:
        return self.text

    __repr__ = __str__

    def _repr_html_(self) -> str:
        return self.html

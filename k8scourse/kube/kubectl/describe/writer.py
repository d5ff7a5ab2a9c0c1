"""An output buffer for `kubectl describe`, with indentation levels and tab-aligned columns.

Kubernetes: staging/src/k8s.io/kubectl/pkg/describe/describe.go PrefixWriter, tabbedString.
"""

from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.tables import escape


class Page:
    """The description of one object. Columns are aligned within each block between calls to `flush`."""

    def __init__(self) -> None:
        self._done: list[str] = []
        self._open: list[str] = []

    def write(self, level: int, text: str) -> None:
        """Append *text*, indented by two spaces per level, without adding a newline."""
        # Control characters from an object could rewrite the user's terminal.
        self._open.append("  " * level + escape(text))

    def line(self, level: int, text: str) -> None:
        """Append a whole line."""
        self.write(level, text + "\n")

    def field(self, title: str, value: object, level: int = 0) -> None:
        """Append the line `title: value` with aligned values."""
        self.line(level, f"{title}:\t{value}")

    def flush(self) -> None:
        """Align the buffered lines and start a new block."""
        # Unlike `get`, use two spaces of padding and no minimum width.
        self._done.append(tabwriter.align("".join(self._open), minimum=0, padding=2))
        self._open = []

    @property
    def unaligned(self) -> str:
        """The unflushed lines, with raw tabs."""
        return "".join(self._open)

    @property
    def text(self) -> str:
        """The complete, aligned output."""
        self.flush()
        return "".join(self._done)

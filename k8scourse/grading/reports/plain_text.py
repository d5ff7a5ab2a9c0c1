"""Turns a part of a report into text for a terminal."""

from html.parser import HTMLParser

_BLOCKS = ("p", "div", "pre", "h2", "h3", "li", "dt", "summary")
_MARKS = {"code": "`", "q": '"'}
_UNREAD = ("caption", "thead")


def plain_text(html: str) -> str:
    """Return the words of some HTML, with one line for each paragraph. A table row starts with its last cells."""
    reader = _Reader()
    reader.feed(html)
    return "\n".join(_lines(reader.texts[0]))


def _lines(text: str) -> list[str]:
    return [line.rstrip() for line in text.splitlines() if line.strip()]


class _Reader(HTMLParser):
    """Collects text. `texts` has that of the document, and of each open cell or skipped element."""

    def __init__(self) -> None:
        super().__init__()
        self.texts = [""]
        self._cells: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag in ("td", *_UNREAD):
            self.texts.append("")
        self.texts[-1] += "\n" if tag in _BLOCKS else _MARKS.get(tag, "")

    def handle_data(self, data: str) -> None:
        self.texts[-1] += data

    def handle_endtag(self, tag: str) -> None:
        if tag in _UNREAD:
            self.texts.pop()
        elif tag == "td":
            self._cells.append(self.texts.pop())
        elif tag == "tr" and self._cells:
            subject, *facts = self._cells
            self._cells = []
            self.texts[-1] += f"\n{', '.join(facts)}: " + "\n    ".join(_lines(subject)) + "\n"
        elif tag == "dt":
            self.texts[-1] += ": "
        else:
            self.texts[-1] += "\n" if tag in (*_BLOCKS, "dd") else _MARKS.get(tag, "")

"""Writes docs/keywords.md, the reference of the actions and expectations of goals, from their records."""

from pathlib import Path

from k8scourse.checking import keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.tasks.keywords import KEYWORDS

PAGE = Path(__file__).parents[2] / "docs" / "keywords.md"
_EXAMPLES = Path(__file__).with_name("scenario_keywords.md")
"""Examples of the keywords that goals borrow from scenarios, whose records have none."""
_OPENING = """\
<!-- Written by `python -m tools.generate.keywords`. Edit the records in k8scourse/checking/keywords. -->
# Keywords of goals

A [goal](tasks.md#goals) performs the **actions** in its `do`. It is met if its **expectations** then hold.
The keywords that begin with `etcd.` and `raft.` are explained in `tests/conformance/README.md`."""


def page() -> str:
    """Return the text of the page."""
    tables = [_section("Expectations", is_action=False), _section("Actions", is_action=True)]
    return "\n\n".join([_OPENING, *tables, _EXAMPLES.read_text(encoding="utf-8")])


def _section(title: str, *, is_action: bool) -> str:
    rows = ["| Example | Meaning |", "|---|---|"]
    borrowed = []
    for word, record in sorted(KEYWORDS.items()):
        if record.is_action != is_action:
            continue
        if record.example:
            rows.append(f"| `{word}: {record.example}` | {' '.join(record.meaning.split())} |")
        elif "$ref" in record.schema:
            borrowed.append(f"`{word}`")
    plural = title.lower()
    others = f"There are [examples](#examples-of-the-other-{plural}) of these other {plural}: {', '.join(borrowed)}."
    return "\n\n".join([f"## {title}", "\n".join(rows), others])


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")

"""Writes docs/keywords.md, the reference of the actions and expectations of goals, from their records."""

from pathlib import Path

from k8scourse.checking import keywords  # noqa: F401 (Importing it declares the keywords.)
from k8scourse.scenario.keywords import KEYWORDS

PAGE = Path(__file__).parents[2] / "docs" / "keywords.md"
_OPENING = """\
<!-- Written by `python -m tools.generate.keywords`. Edit the declarations (see k8scourse/scenario/keywords.py). -->
# Keywords of goals

A [goal](tasks.md#goals) performs the **actions** in its `do`. It is met if its **expectations** then hold.

An expectation compares only the keys that you list. Objects are in the namespace `default`, unless you add `namespace`.
An action that fails is an error, unless an expectation checks its response: the last one, or the one that `as` has
named and `of` refers to."""


def page() -> str:
    """Return the text of the page."""
    tables = [_section("Expectations", is_action=False), _section("Actions", is_action=True)]
    return "\n\n".join([_OPENING, *tables]) + "\n"


def _section(title: str, *, is_action: bool) -> str:
    rows = ["| Example | Meaning |", "|---|---|"]
    for word, record in sorted(KEYWORDS.items()):
        if record.example and record.is_action == is_action:
            example = record.example.replace("|", r"\|")
            rows.append(f"| `{word}: {example}` | {' '.join(record.meaning.split())} |")
    return "\n\n".join([f"## {title}", "\n".join(rows)])


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")

"""Estimates how long a beginner needs for a lesson."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from k8scourse.content.loader import find_task

PROSE_WORDS_PER_MINUTE = 130
CODE_WORDS_PER_MINUTE = 100
MINUTES_PER_CELL = 0.5
"""For running it, watching the picture, and reading the output."""
MINUTES_PER_PREDICTION = 0.5
MINUTES_PER_QUESTION = 1
"""For writing a sentence or two."""
MINUTES_PER_TASK = 3
MINUTES_PER_GOAL = 3
MINUTES_PER_FUNCTION = 6
"""For writing and correcting one in a cell with the tag `yours`."""
ROUNDING = 5

_NOT_READ = re.compile(r"<details><summary>What is running|\*\*More practice|!\[[^\]]*\]\([^)]*\)$")
"""The cells that are generated, collapsed, or replaced by the live picture."""


def estimated_minutes(cells: Sequence[Mapping[str, Any]], exercises: Path) -> int:
    """Return the minutes for a notebook's cells and their tasks, rounded to `ROUNDING`."""
    minutes = 0.0
    seen = set()
    for cell in cells:
        source = cell["source"]
        if cell["cell_type"] == "markdown":
            minutes += _reading_minutes(source)
        elif task := re.match(r"%task +(\S+)", source):
            # A second card for a task offers another variant, which is optional.
            minutes += 0 if task[1] in seen else _task_minutes(task[1], exercises)
            seen.add(task[1])
        elif "yours" in cell["metadata"].get("tags", ()):
            minutes += MINUTES_PER_FUNCTION
        elif source.strip() and not source.startswith("%reload_ext"):
            minutes += MINUTES_PER_CELL + len(source.split()) / CODE_WORDS_PER_MINUTE
    return max(ROUNDING, ROUNDING * round(minutes / ROUNDING))


def _reading_minutes(text: str) -> float:
    if _NOT_READ.match(text):
        return 0
    words = re.findall(r"\w\S*", re.sub(r"---\n\nPrevious: .*|\]\([^)]*\)|<[^>]*>", " ", text))
    predicting = MINUTES_PER_PREDICTION * text.count("**Predict:**")
    explaining = MINUTES_PER_QUESTION * text.count("**Explain it:**")
    return len(words) / PROSE_WORDS_PER_MINUTE + predicting + explaining


def _task_minutes(name: str, exercises: Path) -> int:
    """Return the time that a milestone states, or else one that follows from the number of goals."""
    task = find_task(name, exercises)
    return task.raw.get("minutes", MINUTES_PER_TASK + MINUTES_PER_GOAL * len(task.raw["goals"]))

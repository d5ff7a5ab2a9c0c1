"""Routes: named lists of lessons, each with the pages that end it.

`notebooks/routes.yaml` has the built-in routes, and a teacher's course.yaml may have its own under `routes`. Such a
list is the only place that says what is on a route.
"""

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from k8scourse.scenario.diagnostics import suggest
from k8scourse.scenario.model import Path as KeyPath

ROUTES_FILE = "routes.yaml"
CORE = "core"
COMPLETE = "complete"

_HALF_HOURS_UP_TO = 4 * 60
"""Beyond this number of minutes, an estimate is not worth half an hour."""


@dataclass(frozen=True, slots=True)
class Route:
    """A way through the course.

    Attributes:
        name: What the learner's preferences store.
        about: What a learner can do afterward, as a sentence.
        lessons: The names of its lessons, in the order of the course.
        ending: The names of the pages that follow its last lesson. A route that includes it has its own instead.
        built: The task whose solution the last of these pages shows.
    """

    name: str
    title: str
    about: str
    lessons: tuple[str, ...]
    ending: tuple[str, ...] = ()
    built: str = ""


def read_routes(
    entries: Mapping[str, Mapping[str, Any]], lessons: Sequence[str], error: Callable[[KeyPath, str], Exception]
) -> list[Route]:
    """Return the routes that *entries* describe, in their order.

    Args:
        entries: For each name, its `title`, and optionally `about`, `includes`, `lessons`, `ending` and `built`.
            A lesson is `CHAPTER/SLUG`, `CHAPTER/*` for all of a chapter, or `*` for all of the course.
        lessons: The names of the course's lessons, in order.
        error: Returns the exception for a key below *entries* and a text.
    """
    routes: dict[str, Route] = {}
    for name, entry in entries.items():
        chosen: set[str] = set()
        if included := entry.get("includes"):
            if included not in routes:
                raise error((name, "includes"), f'"{included}" is not an earlier route; list that route first')
            chosen.update(routes[included].lessons)
        for index, pattern in enumerate(entry.get("lessons", ())):
            matching = [lesson for lesson in lessons if pattern in (lesson, f"{lesson.partition('/')[0]}/*", "*")]
            if not matching:
                text = f'the course has no lesson "{pattern}"; {suggest(pattern, lessons)}'
                raise error((name, "lessons", index), text)
            chosen.update(matching)
        routes[name] = Route(
            name,
            entry["title"],
            entry.get("about", ""),
            lessons=tuple(lesson for lesson in lessons if lesson in chosen),
            ending=tuple(entry.get("ending", ())),
            built=entry.get("built", ""),
        )
    return list(routes.values())


def duration_text(minutes: int) -> str:
    """Return an estimate as "45 minutes", "2½ hours" or "7 hours". A short one is rounded up, so that it is kept."""
    if minutes <= 60:
        return f"{minutes} minutes"
    if minutes > _HALF_HOURS_UP_TO:
        return f"{round(minutes / 60)} hours"
    hours, half = divmod(math.ceil(minutes / 30), 2)
    return f"{hours}{'½' * half} hours"

"""Describes the course's routes for the cover, on which a reader chooses one."""

from dataclasses import dataclass

from k8scourse.content.outline import Outline
from k8scourse.content.routes import Route
from k8scourse.publishing.book.contents import Contents, Entry


@dataclass(frozen=True, slots=True)
class RouteCard:
    """What the cover says about a route."""

    route: Route
    duration: str
    """Empty if no lesson says how long it takes."""
    is_extension: bool
    """Whether it has all lessons of the route before it."""
    start: Entry
    """Its first lesson."""
    lessons: list[Entry]
    """All of them, or those that an extension adds."""


def route_cards(outline: Outline, contents: Contents) -> list[RouteCard]:
    """Return a card for each route that differs from the one before it, or none if that leaves no choice."""
    cards = []
    earlier: set[str] = set()
    for route in outline.routes:
        is_extension = bool(earlier) and earlier <= set(route.lessons)
        listed = set(route.lessons) - earlier if is_extension else set(route.lessons)
        lessons = [entry for entry in contents.entries if entry.notebook and entry.notebook.name in listed]
        has_minutes = any(page.minutes for page in outline.pages_on(route))
        if lessons:
            start = next(entry for entry in contents.entries if entry.notebook and entry.notebook.name in route.lessons)
            duration = outline.duration(route) if has_minutes else ""
            cards.append(RouteCard(route, duration, is_extension, start, lessons))
        earlier = set(route.lessons)
    return cards if len(cards) > 1 else []

"""Checks an order of lessons against their `needs`."""

from collections.abc import Sequence

from k8scourse.content.outline import Page


def unmet_needs(pages: Sequence[Page]) -> list[tuple[str, str]]:
    """Return pairs of names: a lesson, and one that it needs but that does not come before it in *pages*."""
    unmet = []
    for index, page in enumerate(pages):
        earlier = {other.name for other in pages[:index]}
        unmet += [(page.name, name) for name in page.needs if name not in earlier]
    return unmet

"""Words what several learners' observations have in common.

Each learner has their own variant and their own names, so a word that differs between them is left out, and a
number becomes N:

    >>> common_wording(["The claim `photos` requests 20Gi.", "The claim `gallery` requests 20Gi."])
    'The claim `…` requests 20Gi.'
"""

import re
from collections.abc import Sequence

_WORD = re.compile(r"(\w+(?:[-./:=]\w+)*)")
_MAX_DIFFERING_SHARE = 0.4
"""With more gaps than this, the sentences say different things, and only happen to be equally long."""


def common_wording(texts: Sequence[str]) -> str:
    """Return a sentence that agrees with all *texts*, or "" if they differ in more than some values."""
    splits = [_WORD.split(text) for text in texts]
    if len({tuple(parts[::2]) for parts in splits}) != 1:
        return ""
    columns = [set(column) for column in zip(*splits, strict=True)]
    words = columns[1::2]
    if sum(len(column) > 1 for column in words) > _MAX_DIFFERING_SHARE * len(words):
        return ""
    return "".join(map(_shared, columns))


def _shared(words: set[str]) -> str:
    if len(words) == 1:
        return words.pop()
    return "N" if all(word.isdigit() for word in words) else "…"

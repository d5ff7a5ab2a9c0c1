"""Replaces the names that a learner has made up for objects, containers, labels and files.

People use their nickname, or their own name in a spelling that no roster has. Any word that the task and its cluster do
not know is therefore replaced, unless it looks like a typing error, which may be the very mistake.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import PurePosixPath

from k8scourse.grading.lecture.names import LATIN
from k8scourse.kube.machinery.text import edit_distance
from k8scourse.session.actions import Action

_MIN_LENGTH = 3
_MIN_SLIP_LENGTH = 5
"""Most shorter names are one letter away from some word."""
_MAX_WORDS = 200
"""A log with more is hostile. Its remaining words are all replaced, without a search for typing errors."""
_LATIN_WORD = re.compile(f"[{LATIN}]+")
_OTHER_WORD = re.compile(rf"[^\W\d_{LATIN}][^\x00-\x7f\s]*")
_COMMON = frozenset(
    [
        *("svc", "deploy", "netpol", "pvc", "hpa", "pdb", "http", "sleep", "localhost", "tmp"),
        *("answer", "allow", "deny", "only", "test"),
    ]
)
_NAME_PLACES = re.compile(
    r"""\b(?:name|namespace|value)"?:[ ]*([^\n,{}:/]+)(?![^\s,{}])
    | \b(?:labels|annotations)"?:[ ]*\{([^{}]*)
    | \bkubectl[ ]+(?:run|create[ ]+(?:secret[ ]+|service[ ]+)?\S+)[ ]+([^\s-]\S*)
    | \bkubectl[ ]+(?:label|annotate)[ ](.*)
    | \bhelm[ ]+install[ ]+([^\s-]\S*)
    | (?:--name|--labels|[ ]-f|>)[= ]*([^\s>-]\S*)""",
    re.VERBOSE,
)
_LABEL_BLOCK = re.compile(r"^( *)(?:labels|annotations):\n((?:\1 .*\n?)*)", re.MULTILINE)
_SYNTAX = re.compile(
    r"""\bimage"?[:=][ ]*\S+
    | (?<![\w./-])[\w./-]+"?[:=]  # a key
    | [ ]--\w[\w-]*
    | \.(?:ya?ml|json|sh|txt|html|svg)\b
    | \bkubectl[ ]+(?:create[ ]+)?\w+""",
    re.VERBOSE,
)
"""The places where a word has a meaning, so that replacing it would change what a command does."""


class InventedNames:
    """Gives each name that a learner has made up a neutral one, which is the same wherever it is used.

    Args:
        actions: All that the learner did.
        known_text: Returns the words of the task and of its cluster. It is called only if there are any names.
    """

    def __init__(self, actions: Sequence[Action], known_text: Callable[[], str]) -> None:
        typed = "\n".join(action.text for action in actions if action.kind != "choose")
        paths = [action.target for action in actions if action.kind != "choose"]
        places = " ".join([*_name_places(typed), *paths])
        words = {word for word in _latin_words(places) if len(word) >= _MIN_LENGTH}
        words -= _COMMON | _latin_words(" ".join(_SYNTAX.findall(typed)))
        words -= _latin_words(" ".join(PurePosixPath(path).suffix for path in paths))
        other_scripts = set(_OTHER_WORD.findall(f"{typed} {places}"))
        patterns = []
        if words or other_scripts:
            text = known_text()
            known = _latin_words(text)
            unknown = sorted(words - known)
            slips = {word for word in unknown[:_MAX_WORDS] if _is_slip(word, known)}
            patterns += [f"(?<![{LATIN}]){word}(?![{LATIN}])" for word in unknown if word not in slips]
            patterns += [re.escape(word) for word in sorted(other_scripts, reverse=True) if word not in text]
        word = "|".join(patterns) or "(?!)"
        self._pattern = re.compile(f"(?:{word})(?:[-_](?:{word}))*", re.IGNORECASE)
        self._replacements: dict[str, str] = {}

    def rename(self, text: str) -> str:
        """Return *text* with `name1`, `name2` and so on for the invented names."""
        return self._pattern.sub(self._replacement, text)

    def _replacement(self, found: re.Match[str]) -> str:
        return self._replacements.setdefault(found[0], f"name{len(self._replacements) + 1}")


def _name_places(typed: str) -> Iterator[str]:
    for found in _NAME_PLACES.finditer(typed):
        yield from filter(None, found.groups())
    for found in _LABEL_BLOCK.finditer(typed):
        yield found[2]


def _latin_words(text: str) -> set[str]:
    return {word.lower() for word in _LATIN_WORD.findall(text)}


def _is_slip(word: str, known: set[str]) -> bool:
    """Return whether a word differs from a known one by a final s, two swapped letters, or one wrong letter."""
    swapped = (word[:index] + word[index + 1] + word[index] + word[index + 2 :] for index in range(len(word) - 1))
    if word.removesuffix("s") in known or f"{word}s" in known or not known.isdisjoint(swapped):
        return True
    similar = (other for other in known if abs(len(other) - len(word)) <= 1 and other[0] == word[0])
    return len(word) >= _MIN_SLIP_LENGTH and any(edit_distance(word, other) == 1 for other in similar)

"""Takes the names of a class out of what its members wrote."""

import json
import re
import unicodedata
from collections.abc import Iterable

from k8scourse.grading.classroom.roster import Learner
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant

LATIN = "A-Za-z\u00c0-\u00d6\u00d8-\u00f6\u00f8-\u024f\u1e00-\u1eff"
"""The letters of the Latin script, for a character class."""

_OTHER_LETTER = re.compile(rf"[^\W\d_{LATIN}]")
_UNSPACED_NAME = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3]{3,6}")
"""A Chinese, Japanese or Korean name that is written without a space after the family name."""
_MIN_LENGTH = 2
_MIN_DIGITS = 4
"""A shorter number is more likely a port or a count than an ID."""
_MIN_INNER_LENGTH = 5
"""A name of this length is also found inside a word, as in `okaforweb`."""
_BASE_LETTERS = str.maketrans("øłđðħıŧ", "olddhit") | str.maketrans({"ß": "ss", "æ": "ae", "œ": "oe", "þ": "th"})
"""The Latin letters that Unicode does not decompose."""
_DIGRAPHS = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa", "đ": "dj"})


def name_words(people: Iterable[Learner]) -> set[str]:
    """Return the IDs, the email addresses and the parts of the names, in lowercase, with and without accents."""
    words = set()
    for person in people:
        parts = _parts(unicodedata.normalize("NFC", f"{person.name} {person.id}"))
        if _UNSPACED_NAME.fullmatch(name := person.name):
            parts += [name[:2], name[1:], name[2:], name[-2:]]
        words |= {person.id, person.email, person.email.partition("@")[0], *parts, "".join(person.name.split())}
    words = {word.lower() for word in words}
    words |= {_without_accents(spelling) for word in words for spelling in (word, word.translate(_DIGRAPHS))}
    words = {word for word in words if len(word) >= (_MIN_DIGITS if word.isdigit() else _MIN_LENGTH)}
    return words | {unicodedata.normalize("NFD", word) for word in words}


def names_in(text: str, words: Iterable[str]) -> list[str]:
    """Return those of the `name_words` that may occur in a text, sorted."""
    spellings = f"{text.lower()} {_without_accents(text.lower())}"
    return sorted(word for word in words if word in spellings)


def _parts(name: str) -> list[str]:
    """Split a name into words. The vowel signs of scripts such as Devanagari are marks, which `\\w` does not match."""
    return "".join(sign if unicodedata.category(sign)[0] in "LMN" else " " for sign in name).split()


def given_text(task: Task, variant: Variant) -> str:
    """Return the texts, files and solutions of a task, whose words no learner has made up."""
    instance = task.instance(variant)
    given = [instance.text, *(goal.text for goal in instance.goals), instance.starter, instance.files, variant.values]
    given += [part.file_name for part in task.parts]
    return json.dumps([*given, task.correct_answers(variant)], default=str, ensure_ascii=False).replace("\\n", " ")


def _without_accents(word: str) -> str:
    signs = unicodedata.normalize("NFKD", word).translate(_BASE_LETTERS)
    return unicodedata.normalize("NFC", "".join(sign for sign in signs if not unicodedata.combining(sign)))


class NameFilter:
    """Replaces names in a text.

    Args:
        words: The result of `name_words`.
        shared_text: What everyone has read. A name that is one of its words, such as Page or Max, stays.
    """

    def __init__(self, words: Iterable[str], shared_text: str = "") -> None:
        shared_text = shared_text.lower()
        patterns = []
        for word in sorted(words, key=lambda word: (-len(word), word)):
            neighbor = r"\d" if word.isdigit() else f"[{LATIN}]"
            whole = rf"(?<!{neighbor}){re.escape(word)}(?!{neighbor})"
            if _OTHER_LETTER.search(word):  # Other scripts have no spaces, or attach prefixes and endings to a name.
                whole = re.escape(word)
            if not re.search(whole, shared_text):
                is_distinctive = len(word) >= _MIN_INNER_LENGTH and word not in shared_text
                patterns.append(re.escape(word) if is_distinctive else whole)
        self._pattern = re.compile("|".join(patterns) or "(?!)", re.IGNORECASE)

    def hide(self, text: str) -> str:
        """Return prose with an ellipsis for each name."""
        return self._pattern.sub("…", text)

    def hide_capitalized(self, text: str) -> str:
        """Do the same, but keep the word "will" in a class that has a Will."""
        return self._pattern.sub(lambda found: found[0] if re.fullmatch("[a-z]+", found[0]) else "…", text)

    def rename(self, text: str) -> str:
        """Return a command or a file with a word for each name that is valid wherever the name was."""
        return self._pattern.sub("someone", text)

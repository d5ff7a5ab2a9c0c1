"""Generates damaged and hostile submissions."""

import json
import random
from collections.abc import Callable
from typing import Any

from tests.support.grading.classes import (
    BROKEN,
    HOSTILE_ANSWERS,
    PLACE_ID,
    PREDICT_ID,
    answer,
    notebook,
)

_WORDS = [
    *(
        "kind: Pod",
        "name",
        "metadata",
        "0x10",
        "1e999",
        ".inf",
        "~",
        "#",
        "\n",
        "  ",
        "- ",
        "&a ",
        "*a",
        "{",
        "}",
        "[",
        "]",
    ),
    *(": ", "|\n", "'", '"', "---\n", "!!python/name:os.system ", "<<: ", "<script>alert(1)</script>"),
    *("\x00", "\ud800", "\u2028", "\x1b[2J"),
]
_VALUES: list[Any] = [None, True, -1, 1e308, "", "x" * 5000, [], {}, [[]] * 50, {"a": {"b": None}}, "\ud800", "../x"]
_SMALL_ANSWERS = [text for text in HOSTILE_ANSWERS.values() if len(text) < 10_000]
_SMALL_FILES = [text for text, _ in BROKEN.values() if len(text) < 100_000]


def garbage(chance: random.Random) -> str:
    """A text of pieces that YAML gives a meaning."""
    return "".join(chance.choices(_WORDS, k=chance.randrange(1, 60)))


def half_right(chance: random.Random, solution: str) -> str:
    """A right answer with a piece taken out, doubled or replaced."""
    start, end = sorted(chance.randrange(len(solution) + 1) for _ in range(2))
    return solution[:start] + chance.choice(["", garbage(chance), solution[start:end] * 2]) + solution[end:]


def spoil(value: Any, chance: random.Random) -> Any:
    """*value* with one thing in it replaced by something else."""
    if isinstance(value, dict) and value and chance.random() < 0.8:
        key = chance.choice(sorted(value))
        return {**value, key: spoil(value[key], chance)}
    if isinstance(value, list) and value and chance.random() < 0.8:
        index = chance.randrange(len(value))
        return [*value[:index], spoil(value[index], chance), *value[index + 1 :]]
    return chance.choice(_VALUES)


def damage(data: bytes, chance: random.Random) -> bytes:
    """*data* cut off, or with some bytes changed."""
    if chance.random() < 0.3:
        return data[: chance.randrange(len(data))]
    changed = bytearray(data)
    for _ in range(chance.randrange(1, 5)):
        changed[chance.randrange(len(changed))] = chance.randrange(256)
    return bytes(changed)


def hostile(seed: int, solution: str) -> bytes:
    """The notebook of a number."""
    chance = random.Random(seed)
    texts: list[Callable[[], str]] = [
        lambda: garbage(chance),
        lambda: half_right(chance, solution),
        lambda: chance.choice(_SMALL_ANSWERS),
    ]
    exercises = chance.choices([PLACE_ID, PREDICT_ID], k=chance.randrange(1, 4))
    cells = [answer(name, chance.choice(texts)()) for name in exercises]
    whole: Any = notebook(*cells)
    if chance.random() < 0.4:
        whole = spoil(whole, chance)
    data = json.dumps(whole).encode()
    if chance.random() < 0.2:
        return damage(data, chance)
    return data if chance.random() < 0.95 else chance.choice(_SMALL_FILES)

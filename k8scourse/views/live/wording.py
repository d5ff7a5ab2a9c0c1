"""The parts from which captions are built. Names are in `**`, and literal values in backticks."""

from __future__ import annotations

from textwrap import shorten
from typing import NamedTuple

from k8scourse.kube.machinery.objects import Object
from k8scourse.views.live.scene import controller_key, key_of, label_of

MAIN_RANK = 3
"""The rank of an event that no story leaves out."""
_MAX_MESSAGE_LENGTH = 150


class Event(NamedTuple):
    """A change worth a caption. Events with the same `sentence` can share one."""

    sentence: str
    """The caption, with `{}` in place of the subjects."""
    subject: str
    key: str
    """The object to highlight."""
    rank: int = 2
    """A long story leaves out the lowest ranks first."""
    cause: str = ""
    """A second sentence, which is left out where the learner is to find the cause."""


def about(obj: Object, sentence: str, rank: int = 2, cause: str = "") -> Event:
    """Return an event whose subject is *obj*."""
    name = f"**{label_of(obj)}**"
    # A generated name is recognizable as a Pod's, and several of them make a caption long.
    is_obvious = obj["kind"] == "Node" or (obj["kind"] == "Pod" and controller_key(obj))
    return Event(sentence, name if is_obvious else f"the {obj['kind']} {name}", key_of(obj), rank, cause)


def first_sentence(message: str) -> str:
    """Return the start of a message of Kubernetes, as `kubectl describe` would show it."""
    return message and shorten(message.partition(". ")[0].rstrip(".") + ".", _MAX_MESSAGE_LENGTH, placeholder=" …")


def as_sentence(clause: str) -> str:
    """Add a period, and capitalize the first word unless it is the name of a field."""
    return f"{clause[0].upper()}{clause[1:]}." if clause.partition(" ")[0].islower() else f"{clause}."


def enumeration(subjects: list[str], conjunction: str = "and") -> str:
    """Join up to three subjects with a conjunction, and count any others."""
    if len(subjects) > 3:
        return f"{subjects[0]}, {subjects[1]} {conjunction} {len(subjects) - 2} more"
    return f" {conjunction} ".join(filter(None, [", ".join(subjects[:-1]), subjects[-1]]))


def listing(noun: str, values: list[str]) -> str:
    """Return words such as "the labels `a` and `b`", for the sentence of an event."""
    quoted = enumeration([f"`{value}`" for value in values]).replace("{}", "{ }")
    return f"the {noun}{'s' * (len(values) > 1)} {quoted}"

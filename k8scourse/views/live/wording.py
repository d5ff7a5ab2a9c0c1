"""The parts from which captions are built. Names are in `**`, and literal values in backticks."""

from collections.abc import Hashable
from typing import NamedTuple

from k8scourse.analysis.reasons.words import Severity, enumeration, has_flag, subject_phrase, table, with_causes, word
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.journal import Reason, Subject
from k8scourse.views.live.object_keys import Objects, controller_key, key_of, label_of

MAIN_RANK = 3
"""The rank of an event that no story leaves out."""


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
    is_failure: bool = False
    topic: Hashable = None
    """What an event shares with those that differ only in a number of Pods."""
    is_finding: bool = False
    """Whether the sentence itself names a cause."""


def about(obj: Object, sentence: str, rank: int = 2, cause: str = "") -> Event:
    """Return an event whose subject is *obj*."""
    return Event(sentence, _phrase(obj), key_of(obj), rank, cause)


def event_for(reason: Reason, objects: Objects, *, is_plain: bool = False) -> Event | None:
    """Return the event for a reason that no write stands for, or None if it has no symptom."""
    symptom = word(reason, subject="{}", is_plain=is_plain).symptom
    if not symptom:
        return None
    cause = cause_of(reason, objects, is_plain=is_plain)
    severity = table()[reason.code].severity
    rank = 1 if severity is Severity.WAITING else 2
    name = _name(reason.subject, objects)
    return Event(
        symptom,
        name,
        "/".join(reason.subject),
        rank,
        cause,
        is_failure=severity > Severity.WAITING,
        is_finding=has_flag(reason, "reveals"),
    )


def cause_of(reason: Reason, objects: Objects, *, is_plain: bool = False) -> str:
    """Return the cause of a reason, and those that led to it. What happened to another object is a cause, too."""
    parts = []
    for link in [reason] if has_flag(reason, "alone") else with_causes(reason):
        symptom, cause, _ = word(link, subject=_name(link.subject, objects), is_plain=is_plain)
        is_told = link is reason or (link.subject == reason.subject and cause)
        parts += [cause] if is_told else [symptom, cause]
    return " ".join(dict.fromkeys(filter(None, parts)))


def _name(subject: Subject, objects: Objects) -> str:
    obj = objects.get("/".join(subject))
    return subject_phrase(subject) if obj is None else _phrase(obj)


def _phrase(obj: Object) -> str:
    name = f"**{label_of(obj)}**"
    # A generated name is recognizable as a Pod's, and several of them make a caption long.
    is_obvious = obj["kind"] == "Node" or (obj["kind"] == "Pod" and controller_key(obj))
    return name if is_obvious else f"the {obj['kind']} {name}"


def listing(noun: str, values: list[str]) -> str:
    """Return words such as "the labels `a` and `b`", for the sentence of an event."""
    quoted = enumeration([f"`{value}`" for value in values]).replace("{}", "{ }")
    return f"the {noun}{'s' * (len(values) > 1)} {quoted}"

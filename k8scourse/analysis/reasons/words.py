"""Words a reason with the table in words.yaml. Nothing here looks at the cluster."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from enum import IntEnum
from functools import cache
from http import HTTPStatus
from importlib import resources
from string import Formatter
from typing import Any, NamedTuple

import yaml

from k8scourse.analysis.manifests.errors import rejection_text
from k8scourse.analysis.reasons.volume_mismatches import describe_mismatch
from k8scourse.analysis.scheduling.filter_messages import amount_text, expression_text
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.networking.policies.endpoints import POD
from k8scourse.simulation.journal import Reason, Subject

_MAX_MESSAGE_LENGTH = 300
_PHRASES = {status.value: f" {status.phrase}" for status in HTTPStatus}
_ACTORS = {"The_kubelet": "The **kubelet**", "The_scheduler": "The **scheduler**"}
_PLAIN_ACTORS = {"The_kubelet": "The **node**", "The_scheduler": "**Kubernetes**"}


class Severity(IntEnum):
    """How much an open reason matters."""

    NORMAL = 0
    WAITING = 1
    WARNING = 2
    ERROR = 3


class Words(NamedTuple):
    """An entry of the table, whose header explains the fields."""

    symptom: str = ""
    cause: Any = ""
    plain_cause: str = ""
    rule: str = ""
    remedy: str = ""
    severity: Severity = Severity.NORMAL
    flags: Iterable[str] = ()
    lesson: str = ""
    command: str = ""
    shows: str = ""


class Wording(NamedTuple):
    """What may be said about one reason. Names are in `**`, and literal values in backticks."""

    symptom: str = ""
    cause: str = ""
    remedy: str = ""


@cache
def table() -> Mapping[str, Words]:
    """Return the words by code."""
    text = resources.files("k8scourse.analysis.reasons").joinpath("words.yaml").read_text(encoding="utf-8")
    words = {}
    section = {}
    for code, entry in yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)).items():
        if code.isupper():
            section = entry
        else:
            words[code] = Words(**section | entry | {"severity": Severity[entry.get("severity", "normal").upper()]})
    return words


def has_flag(reason: Reason, flag: str) -> bool:
    """Return whether the table gives *reason* a flag, such as "quiet"."""
    return flag in table()[reason.code].flags


def subject_phrase(subject: Subject) -> str:
    """Return how a sentence names an object."""
    return f"the {subject[0]} **{subject[2]}**"


def word(reason: Reason, *, shows_causes: bool = True, subject: str = "", is_plain: bool = False) -> Wording:
    """Put one reason into words, without those that led to it.

    Args:
        reason: The reason.
        shows_causes: False if the learner is to find the cause.
        subject: What stands for the reason's object, if not its kind and name.
        is_plain: True if the learner has not met the components yet.
    """
    words = table()[reason.code]
    fields = _fields(reason, subject) | (_PLAIN_ACTORS if is_plain else _ACTORS)
    if not shows_causes:
        return Wording("" if "reveals" in words.flags else fill(words.symptom, fields), "", "")
    remedies = [fill(table()[name].remedy, facts) for name, facts in reason.facts.get("hints") or ()]
    remedy = " ".join(filter(None, [*remedies, fill(words.remedy, fields)]))
    cause = words.plain_cause if is_plain and words.plain_cause else words.cause
    return Wording(fill(words.symptom, fields), fill(cause, fields), remedy)


def lesson_for(reason: Reason) -> str:
    """Return the lesson on the setting behind a reason if there is one, or else the lesson on the reason."""
    settings = (table()[name].lesson for name, _ in reason.facts.get("hints") or ())
    return next(filter(None, settings), table()[reason.code].lesson)


def command_for(reason: Reason) -> str:
    """Return the kubectl command with which to look into a reason on any cluster, or ""."""
    return fill(table()[reason.code].command, _fields(reason))


def evidence_for(reason: Reason) -> str:
    """Return the text by which the output of `command_for` would show the cause, or "" if no output does."""
    default = "{error}" if "error" in reason.facts else ""
    return fill(table()[reason.code].shows or default, _fields(reason))


def statement(name: str, /, **facts: Any) -> str:
    """Return the cause of an entry that no component records, such as what follows from a learner's command."""
    return fill(table()[name].cause, facts)


def warning(name: str, /, **facts: Any) -> Wording:
    """Return a `statement` about a likely mistake, with its remedy."""
    return Wording(cause=statement(name, **facts), remedy=fill(table()[name].remedy, facts))


def _fields(reason: Reason, subject: str = "") -> dict[str, Any]:
    kind, namespace, name = reason.subject
    scoped_name = name if namespace in ("", "default") else f"{name} -n {namespace}"
    return {
        "subject": subject or subject_phrase(reason.subject),
        "kind": kind,
        "name": name,
        "namespace": namespace,
        "scoped_name": scoped_name,
        "reference": kind and f"{kind.lower()} {scoped_name}",
        **reason.facts,
    }


def with_causes(reason: Reason) -> Iterator[Reason]:
    """Yield a reason and, depth first, those that led to it."""
    yield reason
    for cause in reason.causes:
        yield from with_causes(cause)


def in_full(reason: Reason) -> str:
    """Return the symptom and the cause of a reason and of those that led to it, as plain text."""
    parts = [part for link in with_causes(reason) for part in word(link)[:2] if part]
    return plain(" ".join(dict.fromkeys(parts)))


def plain(text: str) -> str:
    """Remove the markup of names."""
    return text.replace("**", "")


def enumeration(items: list[str], conjunction: str = "and") -> str:
    """Join up to three items with a conjunction, and count any others."""
    if len(items) > 3:
        return f"{items[0]}, {items[1]} {conjunction} {len(items) - 2} more"
    return f" {conjunction} ".join(filter(None, [", ".join(items[:-1]), items[-1]]))


def capitalized(text: str) -> str:
    """Capitalize the first word, unless it is the name of a field or the like."""
    return text[:1].upper() + text[1:] if text.partition(" ")[0].rstrip(":,").isalpha() and text[:3].islower() else text


def _clause(text: str) -> str:
    """Return a message without its period. A long one loses its middle, because errors end with their root."""
    text = " ".join(text.split()).rstrip(".")
    if len(text) <= _MAX_MESSAGE_LENGTH:
        return text
    start = text[: _MAX_MESSAGE_LENGTH // 2].rsplit(" ", 1)[0]
    end = text[-_MAX_MESSAGE_LENGTH // 2 :].split(" ", 1)[-1]
    return f"{start} … {end}"


def as_sentence(text: str) -> str:
    """Return a clause as a sentence."""
    return f"{capitalized(_clause(text))}."


def _line(item: str | tuple[Any, ...]) -> str:
    """Return a message, after the fields that say what it is about if it has some."""
    return item if isinstance(item, str) else f"{' '.join(map(str, item[:-1]))}: {item[-1]}"


def endpoint_phrase(kind: str, name: str, namespace: str) -> str:
    """Return how a sentence names one end of a connection, from its `Endpoint.short_form`."""
    if kind != POD:
        return f"the {kind} `{name}`" if name else f"the {kind}"
    return f"`{name}` in the namespace `{namespace}`" if namespace else f"`{name}`"


def policies_phrase(names: Sequence[str]) -> str:
    """Return how a sentence names one or more NetworkPolicies."""
    kind = "NetworkPolicy" if len(names) == 1 else "NetworkPolicies"
    return f"the {kind} {enumeration([f'`{name}`' for name in names])}"


_FORMATS: Mapping[str, Callable[[Any], str]] = {
    "if": lambda _: "",
    "all": lambda items: enumeration(list(items)),
    "lines": lambda items: "".join(f"\n{_line(item)}" for item in items),
    "groups": lambda groups: " and ".join(str(list(group)) for group in groups),
    "names": lambda names: enumeration([f"**{name}**" for name in names]),
    "either": lambda names: enumeration([f"**{name}**" for name in names], "or"),
    "values": lambda values: enumeration([f"`{value}`" for value in values]),
    "alternatives": lambda values: enumeration([f"`{value}`" for value in values], "or"),
    "message": lambda text: f"{_clause(text)}.",
    "rejection": lambda error: f"{_clause(rejection_text(*error))}.",
    "sentence": as_sentence,
    "clause": _clause,
    "hints": lambda hints: " ".join(f"The container {statement(name, **facts)}." for name, facts in hints),
    "status": lambda code: f"`{code}{_PHRASES.get(code, '')}`",
    "amounts": lambda shortage: amount_text(*shortage),
    "endpoint": lambda endpoint: endpoint_phrase(*endpoint),
    "policies": policies_phrase,
    "expression": expression_text,
    "mismatch": lambda mismatch: describe_mismatch(*mismatch),
}
"""The formats of a field, besides Python's own and `count NOUN`. A message is what a program printed."""


class _EmptyFact(Exception):
    """Leaves out the sentence that is being filled."""


class _SentenceFormatter(Formatter):
    def format_field(self, value: Any, format_spec: str) -> str:
        if value is False or not (value or value == 0):
            raise _EmptyFact
        if format_spec.startswith("count "):
            return pluralize(value, format_spec.removeprefix("count "))
        return _FORMATS[format_spec](value) if format_spec in _FORMATS else format(value, format_spec)


def fill(template: str | list[Any], fields: Mapping[str, Any]) -> str:
    """Return a template, or each one in a list, with its fields. One that has an empty field is left out."""
    if isinstance(template, list):
        return " ".join(filter(None, (fill(part, fields) for part in template)))
    try:
        text = _SentenceFormatter().vformat(template, (), fields)
    except _EmptyFact:
        return ""
    return capitalized(text) if template.startswith("{subject}") else text

"""Derives a task's variable values from a seed and substitutes `$(name)` references.

Each value depends only on the seed, the task and the variable, not on other variables or their order.
"""

import hashlib
import hmac
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.fieldpath import all_fields, format_path

_GENERATED = re.compile(r"(?:-[bcdfghjklmnpqrstvwxz2456789]{5,10}){1,2}(?![\w-])")
"""The random suffix of a generated name, which has no vowels (apimachinery: pkg/util/rand)."""
SELF_STUDY = "self-study"
"""The public seed used by the bundled notebooks."""

FAULT = "fault"
"""The variable whose values are the causes of a task's symptom. They may refer to the other variables."""

_REFERENCE = re.compile(r"(\$?)\$\(([a-z][a-z0-9_]*(?:\.[A-Za-z0-9_]+)*)\)")

_SHELL_COMMANDS = frozenset({"cat", "date", "hostname", "ls", "mktemp", "pwd", "uname", "whoami"})
"""Commands that are useful without arguments, so that their `$(...)` looks like a variable reference."""


class UnknownVariableError(K8sCourseError, LookupError):
    """Raised for a reference to an undefined variable. The message lists the defined ones."""


@dataclass(frozen=True, slots=True)
class Variant:
    """The seed of a variant and the value of every variable."""

    seed: str
    values: Mapping[str, Any]


class DrawnOption(NamedTuple):
    """An option that was drawn for a learner, and is not written in a task's file."""

    name: str
    text: str
    is_right: bool


DrawnOptions = Mapping[str, Sequence[DrawnOption]]
"""The options by the ID of their question, in the order in which they are shown."""


def parse_options(saved: Any) -> DrawnOptions:
    """Read options from their JSON form, which may be hostile. Raises ValueError."""
    if not (isinstance(saved, dict) and all(isinstance(rows, list) for rows in saved.values())):
        raise ValueError("expected a list of options for each question")
    options = {question: list(map(_parse_option, rows)) for question, rows in saved.items()}
    if any(sum(option.is_right for option in own) != 1 for own in options.values()):
        raise ValueError("expected one right option for each question")
    return options


def _parse_option(row: Any) -> DrawnOption:
    match row:
        case [str(name), str(text), bool(is_right)] if name.isalnum():
            return DrawnOption(name, text, is_right)
    raise ValueError("expected an option's name, its text, and whether it is right")


@dataclass(frozen=True, slots=True)
class AssignedVariant:
    """What a learner received. Only the values and the options are needed to replay their work."""

    values: Mapping[str, Any]
    """The value of every variable, including those that select an exam's faults."""
    learner: str = ""
    text: str = ""
    """The task and its goals, in Markdown."""
    version: str = ""
    """The version that the handout names."""
    requirements: str = ""
    """The `requirements_digest` of this variant."""
    start: str = ""
    """Its `start_digest`."""
    build: str = ""
    faults: str = ""
    """An exam's faults, expected values and fixes, in Markdown."""
    options: DrawnOptions = field(default_factory=dict)
    """The options of an incident's questions."""
    team: Sequence[str] = ()
    """The members of the group that shares it."""
    hides_questions: bool = False
    """Whether questions without the key `hidden` were hidden."""
    checks: Mapping[str, Any] = field(default_factory=dict)
    """The result of `python_checks` for that version, so that editing checks.py does not lose it."""
    stated: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The variables whose values each goal of a private exam stated, by the goal's ID."""
    earlier: tuple[AssignedVariant, ...] = ()
    """What the learner had received before each correction, oldest first. They may not have opened the new file."""


def derive_seed(secret: str, learner: str, task: str) -> str:
    """Derive a learner's seed from the class secret, as 16 hexadecimal digits that do not reveal the secret."""
    message = f"{learner}\n{task}".encode()
    return hmac.new(secret.encode(), message, hashlib.sha256).hexdigest()[:16]


def choose_variant(variables: Mapping[str, Any], task: str, seed: str) -> Variant:
    """Return the variant of *task* for *seed*.

    A variable is a list of choices or a mapping with one generator: ``integer: [min, max]`` picks an integer in that
    inclusive range, and ``shuffle: [...]`` permutes the list.
    """
    values = {name: _value(rule, f"{seed}\n{task}\n{name}") for name, rule in variables.items()}
    if FAULT in values:
        values[FAULT] = substitute_variables(values[FAULT], values)
    return Variant(seed, values)


def _value(rule: Any, key: str) -> Any:
    if isinstance(rule, list):
        return rule[_hash_to_int(key) % len(rule)]
    if "integer" in rule:
        least, maximum = rule["integer"]
        return least + _hash_to_int(key) % (maximum - least + 1)
    return _shuffled(rule["shuffle"], key)


def _hash_to_int(key: str) -> int:
    return int.from_bytes(hashlib.sha256(key.encode()).digest()[:8])


def _shuffled(items: list[Any], key: str) -> list[Any]:
    order = sorted(range(len(items)), key=lambda index: _hash_to_int(f"{key}\n{index}"))
    return [items[index] for index in order]


def substitute_variables(value: Any, values: Mapping[str, Any]) -> Any:
    """Return *value* with each ``$(name)`` in its strings and keys substituted. ``$$(name)`` is a literal ``$(name)``.

    A string that consists of a single reference becomes the variable's value, keeping its type. ``$(pool.key)`` indexes
    a mapping and ``$(nodes.0)`` a list. Shell substitutions such as ``$(kubectl get pods)`` and ``$(date)`` are
    left unchanged. Raises UnknownVariableError.
    """
    if isinstance(value, str):
        return _substitute_string(value, values) if "$(" in value else value
    if isinstance(value, Mapping):
        return {
            str(substitute_variables(key, values)): substitute_variables(item, values) for key, item in value.items()
        }
    if isinstance(value, list):
        return [substitute_variables(item, values) for item in value]
    return value


def referenced_variables(value: Any) -> set[str]:
    """Return the names of the variables that the strings in *value* refer to."""
    return {match[2].partition(".")[0] for match in _REFERENCE.finditer(str(value)) if not match[1]}


def escape_variables(text: str) -> str:
    """Return a text that `substitute_variables` turns into *text*."""
    return _REFERENCE.sub(lambda match: f"${match[0]}", text)


def _substitute_string(text: str, values: Mapping[str, Any]) -> Any:
    whole = _REFERENCE.fullmatch(text)
    if whole is not None and not whole[1]:
        return _lookup(whole[2], values)
    return _REFERENCE.sub(lambda match: match[0][1:] if match[1] else str(_lookup(match[2], values)), text)


def _lookup(name: str, values: Mapping[str, Any]) -> Any:
    if name in _SHELL_COMMANDS and name not in values:
        return f"$({name})"
    found: Any = values
    for part in name.split("."):
        if isinstance(found, list) and part.isdigit() and int(part) < len(found):
            found = found[int(part)]
        elif isinstance(found, Mapping) and part in found:
            found = found[part]
        else:
            raise UnknownVariableError(
                f"there is no variable $({name}); defined variables: {', '.join(values) or 'none'}"
            )
    return found


def without_variant(text: str, variant: Variant) -> str:
    """Replace variant values in *text* with `$(name)` and mask the suffixes of generated names."""
    return _GENERATED.sub("-…", with_variable_names(text, variant))


def with_variable_names(text: str, variant: Variant) -> str:
    """Replace variant values in *text* with `$(name)`."""
    names: dict[str, str] = {}
    for path, value in all_fields(variant.values):
        if isinstance(value, str | int) and str(value):
            names.setdefault(str(value), f"$({format_path(path)})")
    if names:
        longest_first = sorted(names, key=lambda value: (-len(value), value))
        words = re.compile(rf"(?<![\w.])(?:{'|'.join(map(re.escape, longest_first))})(?!\w)")
        text = words.sub(lambda found: names[found[0]], text)
    return text

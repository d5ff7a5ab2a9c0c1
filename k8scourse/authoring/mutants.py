"""Mutation of reference solutions. Good goals should reject nearly every mutant.

Each mutant has one change: a manifest field is removed or altered, a command line or word is removed, altered or
reordered, or a different option is chosen.
"""

import re
import shlex
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from k8scourse.analysis.manifests.fields import field_values, find_field
from k8scourse.authoring.rewrites import manifest_text
from k8scourse.checking.answers import parse_choices, parse_commands
from k8scourse.checking.objects import is_object, manifest_objects
from k8scourse.kube.images.builder.parser import parse
from k8scourse.kube.kinds.schemas import SchemaNotFoundError, Schemas
from k8scourse.kube.machinery.fieldpath import Path, all_fields, format_path, remove_path, set_path
from k8scourse.kube.machinery.yaml import dump_yaml, read_documents
from k8scourse.tasks.model import AnswerPart, Task
from k8scourse.tasks.variants import Variant

_SCHEMAS = Schemas()
_HERE_DOCUMENT = re.compile(
    r"""(?<!<)<<-? *["'\\]?(?P<end>\w[\w-]*)[^\n]*\n(?P<body>.*?\n)\t*(?P=end)$""", re.DOTALL | re.MULTILINE
)


class Mutant(NamedTuple):
    """A mutated solution and a description of the change."""

    change: str
    text: str
    is_reordering: bool = False
    owner: str = ""
    """The name of the changed object, if the solution has several of its kind."""
    replaced_text: str = ""
    """The name or other free text that it replaces, if that is its change."""

    @property
    def title(self) -> str:
        """The change, told apart from the same change to another object."""
        return f"{self.change} (in {self.owner})" if self.owner else self.change


def mutants_of(task: Task, variant: Variant, part: AnswerPart, text: str) -> Iterator[Mutant]:
    """Yield all mutants of the solution *text* for *part*, in a deterministic order."""
    if part.kind == "manifest":
        yield from _manifest_mutants(text)
    elif part.kind == "shell":
        yield from _command_mutants(part, text)
        for start, end in manifest_spans(part, text):
            for mutant in _manifest_mutants(text[start:end], names_kind=True):
                yield mutant._replace(text=text[:start] + mutant.text + text[end:])
    elif part.kind == "dockerfile":
        yield from _dockerfile_mutants(text)
    else:
        yield from _choice_mutants(task, variant, part, text)


# manifests


def manifest_spans(part: AnswerPart, text: str) -> list[tuple[int, int]]:
    """Return where an answer has manifests: in all of it, or in the here-documents of a script."""
    if part.kind == "manifest":
        return [(0, len(text))]
    spans = [match.span("body") for match in _HERE_DOCUMENT.finditer(text)]
    return [(start, end) for start, end in spans if any(map(_is_named_object, manifest_objects(text[start:end])))]


def _is_named_object(value: Any) -> bool:
    return is_object(value) and "name" in value["metadata"]


def _manifest_mutants(text: str, *, names_kind: bool = False) -> Iterator[Mutant]:
    values = [document.value for document in read_documents(text)]
    for index, value in enumerate(values):
        mark = f"{value.get('kind', index)}: " if len(values) > 1 or names_kind else ""
        is_ambiguous = sum(other.get("kind") == value.get("kind") for other in values) > 1
        owner = str(value.get("metadata", {}).get("name", "")) if is_ambiguous else ""
        for change, changed, replaced_text in _object_mutants(value):
            manifest = manifest_text([*values[:index], changed, *values[index + 1 :]])
            yield Mutant(mark + change, manifest, owner=owner, replaced_text=replaced_text)
        if len(values) > 1:
            yield Mutant(
                f"drop {value.get('kind', index)}", manifest_text([*values[:index], *values[index + 1 :]]), owner=owner
            )


def _object_mutants(obj: Mapping[str, Any]) -> Iterator[tuple[str, Any, str]]:
    for path, value in all_fields(obj):
        shown = format_path(path)
        yield f"drop {shown}", remove_path(obj, path), ""
        for other in _alternative_values(obj, path, value):
            yield f"set {shown} to {other}", set_path(obj, path, other), value if other == f"{value}x" else ""


def _alternative_values(obj: Mapping[str, Any], path: Path, value: Any) -> list[Any]:
    if isinstance(value, bool):
        return [not value]
    if isinstance(value, int | float):
        return [value + 1, 0] if value else [1]
    if not isinstance(value, str):
        return []
    named = _enum(obj, path)
    return [other for other in named if other != value] if named else [f"{value}x"]


def _enum(obj: Mapping[str, Any], path: Path) -> tuple[str, ...]:
    """Return the enum values of the field at *path*, or an empty tuple."""
    try:
        schema = _SCHEMAS.for_kind(obj.get("apiVersion", ""), obj.get("kind", ""))
    except SchemaNotFoundError:
        return ()
    field = find_field(schema, tuple(segment for segment in path if isinstance(segment, str)))
    return field_values(field) if field is not None and field.type == "string" else ()


# Dockerfiles


def _dockerfile_mutants(text: str) -> Iterator[Mutant]:
    """Yield one mutant per instruction, with that instruction removed."""
    nodes = parse(text).nodes
    lines = text.splitlines()
    for node in nodes:
        changed = "\n".join([*lines[: node.line - 1], *lines[node.end :]])
        yield Mutant(f"drop `{node.source}`", f"{changed}\n")


# shell scripts

_TAINT = re.compile(r"(?P<pair>.+):(?P<effect>NoSchedule|PreferNoSchedule|NoExecute)(?P<minus>-?)")
_SHELL_SYNTAX = re.compile(r"[|&;<>()$`\n]")
"""Commands with these characters are only dropped and reordered, because quoting their words would break them."""
_INCIDENTAL = re.compile(r"(kubectl (get|describe|logs|explain|events|top|auth can-i) |set [-+]\w|exit\b)[^|&;<>\n]*")
"""A solution may look at its result, set the shell's options, or exit. No goal is about such a command."""
_EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")


def _command_mutants(part: AnswerPart, text: str) -> Iterator[Mutant]:
    lines = [command.text for command in parse_commands(part, text)]
    names = _command_names(lines)
    for index, line in enumerate(lines):
        name = names[index]
        if _INCIDENTAL.fullmatch(line.strip()):
            continue
        before = lines[:index]
        after = lines[index + 1 :]
        yield Mutant(f"drop {name}", _script(*before, *after))
        if after and not _INCIDENTAL.fullmatch(after[0].strip()):
            swapped = _script(*before, after[0], line, *after[1:])
            yield Mutant(f"swap {name} and {names[index + 1]}", swapped, is_reordering=True)
        if _SHELL_SYNTAX.search(re.sub(r"'[^']*'|\\\n", "", line)):
            continue
        words = shlex.split(line.replace("\\\n", ""), comments=True)
        start = 2 if words[0] == "kubectl" else 1
        for place in range(start, len(words)):
            word = words[place]
            shortened = shlex.join([*words[:place], *words[place + 1 :]])
            yield Mutant(f"{name}: drop {word}", _script(*before, shortened, *after))
            is_flag = word.startswith("-") and "=" not in word
            value = "" if is_flag or _TAINT.fullmatch(word) else word.rpartition("=")[2]
            for other in _other_words(word):
                changed = shlex.join([*words[:place], other, *words[place + 1 :]])
                yield Mutant(f"{name}: {word} becomes {other}", _script(*before, changed, *after), replaced_text=value)


def _command_names(commands: list[str]) -> list[str]:
    """Name each command by its first line, so that the name survives an edit elsewhere. Repetitions are numbered."""
    seen: Counter[str] = Counter()
    names = []
    for command in commands:
        first_line = command.strip().partition("\n")[0]
        seen[first_line] += 1
        names.append(f"`{first_line}`" if seen[first_line] == 1 else f"`{first_line}` ({seen[first_line]})")
    return names


def _script(*lines: str) -> str:
    return "\n".join(lines) + "\n"


def _other_words(word: str) -> list[str]:
    taint = _TAINT.fullmatch(word)
    if taint is not None:
        effects = [effect for effect in _EFFECTS if effect != taint["effect"]]
        return [f"{taint['pair']}:{effect}{taint['minus']}" for effect in effects]
    return [f"{word[:-1]}x-" if word.endswith("-") and not word.startswith("-") else f"{word}x"]


# choices


def _choice_mutants(task: Task, variant: Variant, part: AnswerPart, text: str) -> Iterator[Mutant]:
    questions = task.instance(variant).questions
    chosen = parse_choices(part, text, questions).chosen
    for question in questions:
        for option in question.options:
            if option.name != chosen.get(question.id):
                changed = {**chosen, question.id: option.name}
                yield Mutant(f"{question.id}: {option.name}", dump_yaml(changed))

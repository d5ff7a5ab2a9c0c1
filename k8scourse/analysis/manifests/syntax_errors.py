"""Finds the line that keeps a manifest from being valid YAML, and says how to correct it."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import pairwise, product
from typing import TYPE_CHECKING

import yaml

from k8scourse.analysis.manifests.schema_errors import MAX_LINE_LENGTH, colon_remedy, field_error
from k8scourse.analysis.values import as_code
from k8scourse.kube.machinery.fieldpath import MISSING, get_path
from k8scourse.kube.machinery.lookalikes import lookalike_in_yaml
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.yaml import ManifestError, read_documents

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_MISSING_COLON_ERRORS = ("mapping values are not allowed", "could not find expected ':'", "did not find expected")
_UNCLOSED = re.compile(r"""\s*(?:- |(?:- )?[\w./-]+: +)("[^"]+|'[^']+|\[[^]]*[^],]|\{[^}]*[^},])""")
_PASTED = {
    r"%%\w+": "`{}` belongs to a notebook cell, and not to the file: remove this line",
    r"\$ |kubectl |cat .*<<|EOF$": "`{}` belongs in the terminal, and not in the file: remove this line",
    r"```": "a Markdown fence is not YAML: remove this line",
}
_MAX_SUSPECTS = 6
_MAX_SEARCHED_LENGTH = 10_000
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def syntax_remedy(text: str, error: ManifestError, cluster: BaseCluster | None = None) -> tuple[int, str]:
    """Return the 1-based line that causes a YAML error, and a clause that says what to do.

    The parser often stops one field after the mistake. The schemas of a *cluster* tell which line is out of place.
    """
    lines = {number: line[:MAX_LINE_LENGTH] for number, line in enumerate(text.splitlines(), 1)}
    above = [number for number in lines if number < error.line and lines[number].partition("#")[0].strip()]
    if found := lookalike_in_yaml(text) or _stray_text(lines, error) or _slip_nearby(lines, above, error):
        return found
    if remedy := _quoting_remedy(lines.get(error.line, ""), error):
        return error.line, remedy
    if cluster is None or "indent" not in error.remedy or len(text) > _MAX_SEARCHED_LENGTH:
        return error.line, error.remedy
    for number, remedy, edited in _layout_edits(text.splitlines(), [error.line, *reversed(above[-_MAX_SUSPECTS:])]):
        if _is_well_formed(cluster, "\n".join(edited)):
            return number, remedy
    return error.line, "the indentation does not fit the lines above. Is a parent field missing, or out of line?"


def _stray_text(lines: Mapping[int, str], error: ManifestError) -> tuple[int, str] | None:
    """Find a line that was pasted along with the manifest, or that opens something and does not close it."""
    for number, line in lines.items():
        for pattern, remedy in _PASTED.items():
            if match := re.match(pattern, line):
                return number, remedy.format(match[0].strip())
    for number, line in lines.items():
        if number <= error.line and (opened := _UNCLOSED.fullmatch(line)):
            return number, f"the `{opened[1][0]}` on this line is not closed"
    return None


def _slip_nearby(lines: Mapping[int, str], above: list[int], error: ManifestError) -> tuple[int, str] | None:
    """Find a tab, or a missing space or colon, on the line of an error or next to it."""
    for number in (error.line, *above[-1:], error.line + 1):
        line = lines.get(number, "")
        if re.match(r" *\t", line):
            return number, "the line is indented with a tab: use spaces"
        if re.match(r" *-[A-Za-z]", line):
            return number, f"a space is missing after the hyphen: write `- {line.strip()[1:]}`"
        is_list_item = re.fullmatch(r" *- [^\s:]+", line) and not error.message.startswith("mapping values")
        may_lack_colon = error.message.startswith(_MISSING_COLON_ERRORS) and number <= error.line and not is_list_item
        if may_lack_colon and (remedy := colon_remedy(line)):
            return number, remedy
    return None


def _quoting_remedy(line: str, error: ManifestError) -> str:
    """Return what to do if YAML reads a character of a key or a value as structure, or ""."""
    if error.message.endswith("cannot start any token") and (value := line[error.column - 1 :]):
        return f"a value that begins with {as_code(value[0])} needs quotation marks"
    if error.message.lower().startswith("unsupported map key"):
        return "a field needs a name before its colon"
    if error.message.lower().startswith("invalid map key"):
        return "YAML reads `{{ }}` and `[ ]` as structure: fill in the placeholder, or add quotation marks"
    if error.message.startswith("mapping values") and line.count(": ") > 1:
        return "a value that contains `: ` needs quotation marks"
    return ""


def _layout_edits(lines: list[str], suspects: list[int]) -> Iterator[tuple[int, str, list[str]]]:
    """Yield a line number, a remedy and the resulting lines for each way to move a line or a block sideways."""
    depths = [len(line) - len(line.lstrip()) for line in lines]
    for is_block, number in product((False, True), [number for number in suspects if 1 < number <= len(lines)]):
        start = number - 1
        name = as_code(lines[start].partition(":")[0].strip())
        end = number
        while is_block and end < len(lines) and depths[end] > depths[start]:
            end += 1
        for shift in (-2, 2, -1, 1, -4, 4, -3, 3):
            if depths[start] + shift >= 0:
                moved = [" " * (depths[index] + shift) + lines[index].lstrip() for index in range(start, end)]
                remedy = f"{name} is indented by {pluralize(depths[start], 'space')}, but needs {depths[start] + shift}"
                yield number, remedy, [*lines[:start], *moved, *lines[end:]]
        with_hyphen = f"{' ' * depths[start]}- {lines[start].lstrip()}"
        yield (
            number,
            f"{name} begins a list entry, so it needs a hyphen",
            [*lines[:start], with_hyphen, *lines[number:]],
        )


def _is_well_formed(cluster: BaseCluster, text: str) -> bool:
    try:
        values = [document.value for document in read_documents(text)]
    except ManifestError:
        return False
    objects = [value for value in values if get_path(value, "kind") not in (MISSING, "Kustomization")]
    return not any(field_error(cluster, obj) for obj in objects) and repeated_key(text) is None


def hidden_mistake(text: str) -> tuple[int, str] | None:
    """Return the line of a mistake that leaves the YAML valid but changes its meaning, and a clause about it."""
    return lookalike_in_yaml(text) or repeated_key(text)


def repeated_key(text: str) -> tuple[int, str] | None:
    """Return the line of the first key that occurs twice in a mapping of valid YAML, and a clause about it."""
    if len(text) > _MAX_SEARCHED_LENGTH:
        return None
    # The keys and values so far in each open mapping, or None for a list.
    levels: list[list[object] | None] = [None]
    with suppress(yaml.YAMLError):
        for event, following in pairwise(yaml.parse(text, _LOADER)):
            items = levels[-1]
            if isinstance(event, yaml.NodeEvent) and items is not None:
                key = event.value if isinstance(event, yaml.ScalarEvent) else None
                if key and len(items) % 2 == 0 and key in items[::2] and event.start_mark:
                    clause = f"{as_code(key)} appears twice, so only the last one counts"
                    if len(levels) == 2 and key in ("apiVersion", "kind"):
                        clause += ". Separate objects with a line `---`"
                    elif len(levels) > 2 and levels[-2] is None and key == items[0]:
                        clause += ". Begin each list entry with a hyphen"
                    elif isinstance(following, yaml.CollectionStartEvent):
                        clause += ". Merge the two"
                    return event.start_mark.line + 1, clause
                items.append(key)
            if isinstance(event, yaml.CollectionStartEvent):
                levels.append([] if isinstance(event, yaml.MappingStartEvent) else None)
            elif isinstance(event, yaml.CollectionEndEvent):
                levels.pop()
    return None

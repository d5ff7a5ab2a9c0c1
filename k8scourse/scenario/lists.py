"""Expectations about collections: counts, names, rejected list requests and kubectl tables."""

import re
import shlex
from collections.abc import Mapping
from typing import Any

from k8scourse.kube.machinery.fieldpath import MISSING
from k8scourse.scenario import values
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import CommandOutput, ObjectCount, Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.objects import read_field

Argument = Mapping[str, Any]


def _name(obj: Mapping[str, Any]) -> str:
    return str(obj.get("metadata", {}).get("name", ""))


@expectation("count")
def count(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    items = context.items(argument)
    found = [obj for obj in items if _matches_filters(context, obj, argument)]
    if len(found) == argument["equals"]:
        return None
    return UnmetExpectation(ObjectCount(tuple(found), tuple(obj for obj in items if obj not in found)))


def _matches_filters(context: ScenarioContext, obj: Mapping[str, Any], argument: Argument) -> bool:
    for path, expected in argument.get("where", {}).items():
        found = read_field(obj, path)
        if not (found is MISSING or found is None if expected is None else context.is_equal(path, found, expected)):
            return False
    try:
        return "name_matches" not in argument or values.matches_whole(_name(obj), argument["name_matches"])
    except re.error as error:
        raise UndefinedNameError(f"{argument['name_matches']!r} is not a valid regular expression: {error}") from error


@expectation("names")
def names(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    if "of" in argument:
        body = context.response(argument).body
        items = body.get("items") if isinstance(body, dict) else None
        if items is None:
            return UnmetExpectation(context.response(argument))
        found = [_name(item) for item in items]
    else:
        found = sorted(map(_name, context.items(argument)))
    return None if found == argument["equals"] else UnmetExpectation(Observed(found))


@expectation("list_rejected")
def list_rejected(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = context.select(argument)
    if answer.code == 400 and values.contains_all(answer.message, argument["message_contains"]):
        return None
    return UnmetExpectation(answer)


@expectation("table")
def table(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    words = ["get", context.backend.resource_word(argument["kind"], argument.get("apiVersion"))]
    if "name" in argument:
        words.append(argument["name"])
    if "selector" in argument:
        words += ["-l", argument["selector"]]
    words += ["-n", argument.get("namespace", "default")]
    if argument.get("wide"):
        words += ["-o", "wide"]
    answer = context.backend.kubectl(shlex.join(words))
    header, rows = parse_table(answer.stdout or "")
    if not answer.ok or not _rows_match(rows, argument["rows"]) or header != argument.get("columns", header):
        return UnmetExpectation(CommandOutput(answer.exit_code, answer.stdout or "", answer.stderr or ""))
    return None


def parse_table(text: str) -> tuple[list[str], list[list[str]]]:
    """Parse a kubectl table into its header and rows.

    Each column starts where its header does. A header may contain single spaces (NOMINATED NODE).
    """
    lines = text.rstrip("\n").split("\n")
    starts = [match.start() for match in re.finditer(r"\S+(?: \S+)*", lines[0])]
    ends = [*starts[1:], None][: len(starts)]
    table = [[line[a:b].strip() for a, b in zip(starts, ends, strict=True)] for line in lines]
    return table[0], table[1:]


def _rows_match(found: list[list[str]], expected: list[list[str]]) -> bool:
    return len(found) == len(expected) and all(
        len(row) == len(want) and all(cell in ("*", got) for got, cell in zip(row, want, strict=True))
        for row, want in zip(found, expected, strict=True)
    )

"""Expectations about rejected list requests and kubectl tables."""

import re
import shlex

from k8scourse.scenario import values
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import CommandOutput
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.lists import Argument
from k8scourse.scenario.schemas import (
    FLAG,
    TEXT_LIST,
    TEXT_OR_TEXTS,
    fields,
    list_of,
)


@expectation(
    "list_rejected",
    "",
    fields("kind message_contains", "apiVersion namespace selector field_selector", message_contains=TEXT_OR_TEXTS),
)
def list_rejected(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    answer = context.select(argument)
    if answer.code == 400 and values.contains_all(answer.message, argument["message_contains"]):
        return None
    return UnmetExpectation(answer)


@expectation(
    "table",
    "",
    fields("kind rows", "apiVersion name namespace selector", wide=FLAG, columns=TEXT_LIST, rows=list_of(TEXT_LIST)),
)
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

"""Expectations about collections: their size and their names (see docs/keywords.md)."""

import re
from collections.abc import Mapping
from typing import Any

from k8scourse.kube.machinery.fieldpath import MISSING
from k8scourse.scenario import values
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import ObjectCount, Observed
from k8scourse.scenario.keywords import UndefinedNameError, UnmetExpectation, expectation
from k8scourse.scenario.objects import read_field
from k8scourse.scenario.schemas import (
    COUNT,
    MAPPING,
    TEXT_LIST,
    either,
    fields,
)
from k8scourse.scenario.wording import objects as wording
from k8scourse.scenario.wording.commands import columns_command, get_command

Argument = Mapping[str, Any]


def _name(obj: Mapping[str, Any]) -> str:
    return str(obj.get("metadata", {}).get("name", ""))


@expectation(
    "count",
    "{kind: Pod, selector: app=web, where: {spec.nodeName: n1}, equals: 2}",
    fields("kind equals", "apiVersion namespace selector field_selector name_matches", where=MAPPING, equals=COUNT),
    words=wording.count,
    is_symptom=True,
)
def count(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """There are exactly this many such objects."""
    items = context.items(argument)
    found = [obj for obj in items if _matches_filters(context, obj, argument)]
    if len(found) == argument["equals"]:
        return None
    counted = ObjectCount(tuple(found), tuple(obj for obj in items if obj not in found))
    return UnmetExpectation(counted, command=columns_command(argument, argument.get("where", ())))


def _matches_filters(context: ScenarioContext, obj: Mapping[str, Any], argument: Argument) -> bool:
    for path, expected in argument.get("where", {}).items():
        found = read_field(obj, path)
        if not (found is MISSING or found is None if expected is None else context.is_equal(path, found, expected)):
            return False
    try:
        return "name_matches" not in argument or values.matches_whole(_name(obj), argument["name_matches"])
    except re.error as error:
        raise UndefinedNameError(f"{argument['name_matches']!r} is not a valid regular expression: {error}") from error


@expectation(
    "names",
    "{kind: Pod, selector: app=web, equals: [a, b]}",
    either(
        fields("kind equals", "apiVersion namespace selector field_selector", equals=TEXT_LIST),
        fields("of equals", equals=TEXT_LIST),
    ),
    words=wording.names,
    is_symptom=True,
)
def names(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The objects have exactly these names, in alphabetical order."""
    if "of" in argument:
        body = context.response(argument).body
        items = body.get("items") if isinstance(body, dict) else None
        if items is None:
            return UnmetExpectation(context.response(argument))
        found = [_name(item) for item in items]
    else:
        found = sorted(map(_name, context.items(argument)))
    command = "" if "of" in argument else get_command(argument)
    return None if found == argument["equals"] else UnmetExpectation(Observed(found), command=command)

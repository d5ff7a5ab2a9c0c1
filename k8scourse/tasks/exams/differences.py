"""The fields in which an exam's objects differ from the healthy ones, as sentences and as expectations."""

import json
from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from typing import Any

from k8scourse.analysis.differences import Comparison, Difference
from k8scourse.kube.machinery.fieldpath import MISSING, format_path
from k8scourse.kube.machinery.objects import Object


def _sentence(obj: Object, difference: Difference) -> str:
    """State both values in the past tense, without saying who set the wrong one."""
    title = f"{obj['kind']} `{obj['metadata']['name']}`"
    if not difference.path:
        return f"{title} was missing."
    values = f"{shown(difference.after)} (expected: {shown(difference.before)})"
    return f"In {title}, `{format_path(difference.path)}` was {values}."


def shown(value: Any) -> str:
    """Return the value of a field as Markdown."""
    if value is MISSING:
        return "not set"
    return f"`{value if value and isinstance(value, str) else json.dumps(value)}`"


def describe_faults(healthy: Sequence[Object], broken: Sequence[Object], singles: Iterable[Sequence[Object]]) -> str:
    """Return a numbered Markdown list of the wrong values in *broken*. Each of *singles* has one of its faults."""
    lines = []
    for number, single in enumerate(singles, 1):
        sentences = []
        for (obj, actual), (other, own) in product(_by_object(healthy, broken), _by_object(healthy, single)):
            if obj is other and actual.path[: len(own.path)] == own.path[: len(actual.path)]:
                sentences.append(_sentence(obj, actual))
        lines.append(f"{number}. {' '.join(dict.fromkeys(sentences))}")
    return "\n".join(lines)


def restored(healthy: Sequence[Object], broken: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the expectations that every field that is wrong in *broken* has its healthy value."""
    expect = []
    for obj, difference in _by_object(healthy, broken):
        rule = {"absent": True} if difference.before is MISSING else {"equals": difference.before}
        expect.append({"field": {**_address(obj), "path": format_path(difference.path), **rule}})
    return expect


def _by_object(healthy: Sequence[Object], broken: Iterable[Object]) -> Iterator[tuple[Object, Difference]]:
    by_address = {str(_address(obj)): obj for obj in broken}
    for obj in healthy:
        for difference in Comparison().differences(obj, by_address.get(str(_address(obj)), MISSING)):
            yield obj, difference


def _address(obj: Object) -> dict[str, str]:
    return {
        "kind": obj["kind"],
        **{key: obj["metadata"][key] for key in ("name", "namespace") if key in obj["metadata"]},
    }

"""The fields in which an exam's objects differ from the healthy ones, as sentences and as expectations."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple

from k8scourse.kube.machinery.fieldpath import MISSING, Path, format_path
from k8scourse.kube.machinery.objects import Object


class FieldDifference(NamedTuple):
    """A field with another value than in the healthy object. A value is MISSING where the field is not set."""

    path: Path
    expected: Any
    actual: Any

    def sentence(self, obj: Object) -> str:
        """State both values in the past tense, without saying who set the wrong one."""
        title = f"{obj['kind']} `{obj['metadata']['name']}`"
        if not self.path:
            return f"{title} was missing"
        return f"In {title}, `{format_path(self.path)}` was {shown(self.actual)} (expected: {shown(self.expected)})"


def shown(value: Any) -> str:
    """Return the value of a field as Markdown."""
    if value is MISSING:
        return "not set"
    return f"`{value if value and isinstance(value, str) else json.dumps(value)}`"


def differences(expected: Any, actual: Any, path: Path = ()) -> Iterator[FieldDifference]:
    """Yield the innermost fields that differ. Lists of different lengths differ as a whole."""
    if isinstance(expected, Mapping) and isinstance(actual, Mapping):
        for key in {**expected, **actual}:
            yield from differences(expected.get(key, MISSING), actual.get(key, MISSING), (*path, key))
    elif isinstance(expected, list) and isinstance(actual, list) and len(expected) == len(actual):
        for index, entry in enumerate(expected):
            yield from differences(entry, actual[index], (*path, index))
    elif expected != actual:
        yield FieldDifference(path, expected, actual)


def describe_faults(healthy: Sequence[Object], broken: Sequence[Object], singles: Iterable[Sequence[Object]]) -> str:
    """Return a numbered Markdown list of the wrong values in *broken*. Each of *singles* has one of its faults."""
    lines = []
    for number, single in enumerate(singles, 1):
        sentences = []
        for (obj, actual), (other, own) in product(_by_object(healthy, broken), _by_object(healthy, single)):
            if obj is other and actual.path[: len(own.path)] == own.path[: len(actual.path)]:
                sentences.append(f"{actual.sentence(obj)}.")
        lines.append(f"{number}. {' '.join(dict.fromkeys(sentences))}")
    return "\n".join(lines)


def restored(healthy: Sequence[Object], broken: Iterable[Object]) -> list[dict[str, Any]]:
    """Return the expectations that every field that is wrong in *broken* has its healthy value."""
    expect = []
    for obj, difference in _by_object(healthy, broken):
        rule = {"absent": True} if difference.expected is MISSING else {"equals": difference.expected}
        expect.append({"field": {**_address(obj), "path": format_path(difference.path), **rule}})
    return expect


def _by_object(healthy: Sequence[Object], broken: Iterable[Object]) -> Iterator[tuple[Object, FieldDifference]]:
    by_address = {str(_address(obj)): obj for obj in broken}
    for obj in healthy:
        for difference in differences(obj, by_address.get(str(_address(obj)), MISSING)):
            yield obj, difference


def _address(obj: Object) -> dict[str, str]:
    return {
        "kind": obj["kind"],
        **{key: obj["metadata"][key] for key in ("name", "namespace") if key in obj["metadata"]},
    }

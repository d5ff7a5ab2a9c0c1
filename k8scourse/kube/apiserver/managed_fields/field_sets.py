"""Immutable sets of field paths, stored as trees that share unchanged branches.

Path elements use FieldsV1 notation: `f:name` (a field), `k:{"name":"web"}` (a list item by key), `v:"x"` (a set item by
value) and `i:0` (a list item by index). Apply and update use these sets to track changes and ownership.

Source: sigs.k8s.io/structured-merge-diff/v6 fieldpath/{element,path,set,serialize,serialize-pe}.go
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any

from k8scourse.kube.machinery.go_format import go_json, go_quote

Element = str
Path = tuple[Element, ...]

# The order of FieldsV1: fields, then items by keys, by value, by index.
_ORDER = {"f": 0, "k": 1, "v": 2, "i": 3}
_SELF = "."
"""The FieldsV1 marker for an element that is a member and also has children."""


def field_element(name: str) -> Element:
    """Return the path element for a struct field or map key."""
    return "f:" + name


def key_element(keys: Mapping[str, Any]) -> Element:
    """Return the path element for the list item with these key values."""
    # Sort the keys so that equal items produce the same string.
    return "k:" + go_json({name: keys[name] for name in sorted(keys)}, escape_html=False)


def value_element(value: Any) -> Element:
    """Return the path element for a set item."""
    return "v:" + go_json(value, escape_html=False)


# The same elements occur in every object of a kind.
@lru_cache(maxsize=8192)
def element_text(element: Element) -> str:
    """Format an element for messages: `.name`, `[name="web"]`, `[="x"]` or `[0]`."""
    mark, content = element[0], element[2:]
    if mark == "f":
        return "." + content
    if mark == "k":
        return "[" + ",".join(f"{name}={_value_text(value)}" for name, value in json.loads(content).items()) + "]"
    return f"[={_value_text(json.loads(content))}]" if mark == "v" else f"[{content}]"


def path_text(path: Path) -> str:
    """Format a path for messages, such as `.spec.containers[name="web"].image`."""
    return "".join(element_text(element) for element in path)


def _value_text(value: Any) -> str:
    return go_quote(value) if isinstance(value, str) else go_json(value)


@lru_cache(maxsize=8192)
# Sort by value, not lexically: [=10] comes after [=9].
def _sort_key(element: Element) -> tuple[int, Any]:
    mark, content = element[0], element[2:]
    if mark == "k":
        return 1, tuple((name, _rank(value)) for name, value in json.loads(content).items())
    if mark == "v":
        return 2, _rank(json.loads(content))
    return (3, int(content)) if mark == "i" else (_ORDER[mark], content)


def _rank(value: Any) -> tuple[int, Any]:
    """Return a sort key that orders numbers, then strings, then booleans (value.Compare)."""
    if isinstance(value, bool):
        # Checked first because bool is a subclass of int.
        return 2, value
    return (0, value) if isinstance(value, int | float) else (1, str(value))


class FieldSet:
    """A set of paths: `members` holds the elements at this level, and `children` their non-empty subtrees."""

    __slots__ = ("children", "members")

    def __init__(self, members: frozenset[Element] = frozenset(), children: Mapping[Element, FieldSet] = {}) -> None:
        # The mutable default is never changed: sets are built once and then only read.
        self.members = members
        self.children = children

    @classmethod
    def of(cls, paths: Iterable[Path]) -> FieldSet:
        """Build a set from paths, ignoring the empty path because the root cannot be owned."""
        members: list[Element] = []
        below: dict[Element, list[Path]] = {}
        for path in paths:
            if len(path) == 1:
                members.append(path[0])
            elif path:
                below.setdefault(path[0], []).append(path[1:])
        return cls(frozenset(members), {element: cls.of(rest) for element, rest in below.items()})

    def __bool__(self) -> bool:
        return bool(self.members or self.children)

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, FieldSet):
            return NotImplemented
        return self.members == other.members and self.children == other.children

    __hash__ = None  # type: ignore[assignment]

    def __repr__(self) -> str:
        return f"<FieldSet {' '.join(path_text(path) for path in self)}>"

    def __iter__(self) -> Iterator[Path]:
        """Yield the paths in sorted order, members before children."""
        for element in sorted(self.members, key=_sort_key):
            yield (element,)
        for element in sorted(self.children, key=_sort_key):
            for rest in self.children[element]:
                yield (element, *rest)

    def __contains__(self, path: Path) -> bool:
        # Only the last element of a path must be a member.
        if len(path) == 1:
            return path[0] in self.members
        below = self.children.get(path[0]) if path else None
        return below is not None and path[1:] in below

    def __or__(self, other: FieldSet) -> FieldSet:
        # Identity first: most sets share whole branches, and equal ones are usually the same object.
        if not other or self is other:
            return self
        if not self:
            return other
        # The dict is copied, the branches below are not.
        children = dict(self.children)
        for element, below in other.children.items():
            children[element] = children[element] | below if element in children else below
        return FieldSet(self.members | other.members, children)

    def __and__(self, other: FieldSet) -> FieldSet:
        if self is other:
            return self
        children = {e: below & other.children[e] for e, below in self.children.items() if e in other.children}
        return FieldSet(self.members & other.members, _drop_empty(children))

    def __sub__(self, other: FieldSet) -> FieldSet:
        """Remove the paths in *other*, keeping their descendants."""
        # Owning spec.containers does not imply owning its contents.
        if not other or not self:
            return self
        children = {
            element: below - other.children[element] if element in other.children else below
            for element, below in self.children.items()
        }
        return FieldSet(self.members - other.members, _drop_empty(children))

    def recursive_difference(self, other: FieldSet) -> FieldSet:
        """Remove the paths in *other* and all their descendants."""
        if not other or not self:
            return self
        children = {
            element: below.recursive_difference(other.children[element]) if element in other.children else below
            for element, below in self.children.items()
            # Drop the whole subtree without traversing it.
            if element not in other.members
        }
        return FieldSet(self.members - other.members, _drop_empty(children))

    def to_fields_v1(self) -> dict[str, Any]:
        """Encode the set as FieldsV1, with `.` marking a member that also has children."""
        found: dict[str, Any] = {}
        for element in sorted({*self.members, *self.children}, key=_sort_key):
            below = self.children.get(element)
            inner: dict[str, Any] = {} if below is None else below.to_fields_v1()
            found[element] = {_SELF: {}, **inner} if inner and element in self.members else inner
        return found


EMPTY = FieldSet()


def _drop_empty(children: dict[Element, FieldSet]) -> dict[Element, FieldSet]:
    # An empty set below an element would make two equal sets differ.
    return {element: below for element, below in children.items() if below}


def from_fields_v1(fields: Mapping[str, Any]) -> FieldSet:
    """Decode FieldsV1, ignoring unknown element types. Raises ValueError."""
    members: list[Element] = []
    children: dict[Element, FieldSet] = {}
    for element, inner in fields.items():
        if element == _SELF:
            continue
        if len(element) < 2 or element[1] != ":":
            raise ValueError(f"missing colon: {element}")
        if element[0] not in _ORDER:
            # Like upstream, skip unknown element types for forward compatibility.
            continue
        # Called only to validate the text after the colon.
        _sort_key(element)
        below = from_fields_v1(inner or {})
        if below:
            children[element] = below
        # A leaf is always a member.
        if not inner or _SELF in inner:
            members.append(element)
    return FieldSet(frozenset(members), children)

"""Validates an applied configuration and merges it into a live object.

Source: sigs.k8s.io/structured-merge-diff/v6 typed/{merge,validate,helpers}.go
"""

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.kube.apiserver.managed_fields.field_sets import Element, element_text, field_element
from k8scourse.kube.apiserver.managed_fields.walking import MISSING, deduce_type, item_element
from k8scourse.kube.kinds.shapes import ATOMIC, Shape
from k8scourse.kube.machinery.go_format import go_json, go_value


def merge(live: Any, config: Any, shape: Shape) -> Any:
    """Merge *config* into *live* without removing fields or mutating either input (TypedValue.Merge).

    List items in *config* follow its order, and other items keep their positions. For example, applying a list of
    containers changes only the containers that it names.
    """
    if live is MISSING or config is MISSING:
        # A value that only one side has is taken whole.
        return config if live is MISSING else live
    kind = deduce_type(shape, config)
    # Atomic: the whole list or map is one value, and belongs to one manager.
    if kind == "scalar" or (shape.map if kind == "map" else shape.list) == ATOMIC:
        return config
    if kind == "map" and isinstance(live, Mapping | None) and isinstance(config, Mapping | None):
        return _merge_maps(live, config, shape) if live or config else config
    if kind == "list" and isinstance(live, list | None) and isinstance(config, list | None):
        return _merge_lists(live or [], config or [], shape) if live or config else config
    # If the types differ, use the configuration, which has been validated.
    return config


def _merge_maps(live: Mapping[str, Any] | None, config: Mapping[str, Any] | None, shape: Shape) -> dict[str, Any]:
    merged = dict(live or {})
    for name, value in (config or {}).items():
        declared = shape.field_shape(name)
        # Keep undeclared fields. Validation reports them separately.
        merged[name] = value if declared is None else merge(merged.get(name, MISSING), value, declared)
    return merged


def _merge_lists(live: list[Any], config: list[Any], shape: Shape) -> list[Any]:
    items = shape.item_shape()
    left, right = [item_element(shape, item) for item in live], [item_element(shape, item) for item in config]
    olds: dict[Element, Any] = {}
    for element, item in zip(left, live, strict=True):
        # Like upstream, merge items with duplicate keys as if there were no live value.
        olds[element] = None if element in olds else item  # duplicates are not merged
    news = dict(zip(right, config, strict=True))
    # The items in both lists, in configuration order.
    shared = [element for element in right if element in olds]
    merged: list[Any] = []
    done: set[Element] = set()
    i = j = 0
    # Walk both lists together, as mergeListWithOrder does, to keep other managers' items near their neighbors.
    while i < len(left) or j < len(right):
        if i < len(left) and j < len(right):
            element = left[i]
            if element == right[j]:
                merged.append(merge(olds[element], news[element], items))
                done.add(element)
                shared = shared[1:]
                i, j = i + 1, j + 1
                continue
            if element in news and shared and shared[0] != element:
                i += 1  # This shared item is added later, in configuration order.
                continue
        if i < len(left):
            element = left[i]
            if element not in news:
                merged.append(live[i])
                i += 1
                continue
            # Already added at its position in the configuration.
            if element in done:
                i += 1
        if j < len(right):
            element = right[j]
            merged.append(merge(olds.get(element, MISSING), news[element], items))
            done.add(element)
            j += 1
            if shared and shared[0] == element:
                shared = shared[1:]
    return merged


def validation_errors(value: Any, shape: Shape) -> list[str]:
    """Return the validation errors for *value*, each formatted as `path: message` (TypedValue.Validate)."""
    return [f"{path}: {text}" if path else text for path, text in _value_errors(value, shape, "")]


def join_errors(texts: list[str]) -> str:
    """Join errors into one message (ValidationErrors.Error)."""
    return texts[0] if len(texts) == 1 else "\n".join(["errors:", *(f"  {text}" for text in texts)])


def _value_errors(value: Any, shape: Shape, path: str) -> Iterator[tuple[str, str]]:
    if value is None:
        # Null is valid for every type.
        return
    kind = deduce_type(shape, value)
    if kind == "scalar":
        text = _scalar_error(shape.scalar, value)
        if text:
            yield path, text
    elif kind == "map":
        yield from _map_errors(value, shape, path)
    else:
        yield from _list_errors(value, shape, path)


def _scalar_error(scalar: str, value: Any) -> str:
    # bool is a subclass of int in Python, but is not a JSON number.
    is_number = isinstance(value, int | float) and not isinstance(value, bool)
    if scalar == "numeric" and not is_number:
        return f"expected numeric (int or float), got {_go_type(value)}"
    if scalar == "string" and not isinstance(value, str):
        # Keep upstream's raw Go formatting so that users can search for the message.
        return f"expected string, got &value.valueUnstructured{{Value:{_go_syntax(value)}}}"
    if scalar == "boolean" and not isinstance(value, bool):
        return f"expected boolean, got &{{{go_value(value)}}}"
    if scalar == "untyped" and isinstance(value, Mapping | list):
        return f"expected any scalar, got &{{{go_value(value)}}}"
    return ""


def _map_errors(value: Any, shape: Shape, path: str) -> Iterator[tuple[str, str]]:
    if not isinstance(value, Mapping):
        yield path, f"expected map, got &{{{go_value(value)}}}"
        return
    for name, inner in value.items():
        below = path + element_text(field_element(name))
        declared = shape.field_shape(name)
        if declared is None:
            yield below, "field not declared in schema"
            return  # Upstream stops validating this map here.
        yield from _value_errors(inner, declared, below)


def _list_errors(value: Any, shape: Shape, path: str) -> Iterator[tuple[str, str]]:
    if not isinstance(value, list):
        yield path, f"expected list, got &{{{go_value(value)}}}"
        return
    items, seen = shape.item_shape(), set[Element]()
    for index, item in enumerate(value):
        element = f"i:{index}"
        if shape.list != ATOMIC:
            try:
                element = item_element(shape, item)
            except ValueError as error:
                yield path, f"element {index}: {error}"
                return
            # Duplicate keys in an associative list would make an apply ambiguous.
            if element in seen:
                yield path, f"duplicate entries for key {element_text(element)}"
            seen.add(element)
        yield from _value_errors(item, items, path + element_text(element))


def _go_type(value: Any) -> str:
    if isinstance(value, bool):
        return "bool"
    if isinstance(value, str):
        return "string"
    return "map[string]interface {}" if isinstance(value, Mapping) else "[]interface {}"


def _go_syntax(value: Any) -> str:
    """Format a value like Go's %#v."""
    if isinstance(value, Mapping):
        inner = ", ".join(f"{go_json(name)}:{_go_syntax(value[name])}" for name in sorted(value))
        return f"map[string]interface {{}}{{{inner}}}"
    if isinstance(value, list):
        return f"[]interface {{}}{{{', '.join(_go_syntax(item) for item in value)}}}"
    return "interface {}(nil)" if value is None else go_json(value)

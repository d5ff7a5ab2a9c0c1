"""Checks the arguments of the public widgets against their annotations."""

import inspect
import reprlib
from annotationlib import Format
from collections.abc import Callable, Collection, Sequence
from functools import cache, wraps
from types import NoneType, UnionType
from typing import Any, TypedDict, get_args, get_origin, get_type_hints

from ipywidgets import Layout


class WidgetOptions(TypedDict, total=False):
    """The keyword arguments that every ipywidget takes."""

    layout: Layout | dict[str, str]
    tooltip: str | None
    tabbable: bool | None


def checked[**Parameters, Result](method: Callable[Parameters, Result]) -> Callable[Parameters, Result]:
    """Make a method raise a TypeError that names a wrong argument. Its `**options` must be `WidgetOptions`."""
    signature = inspect.signature(method, annotation_format=Format.FORWARDREF)  # The class is not defined yet.

    @wraps(method)
    def call(*args: Parameters.args, **kwargs: Parameters.kwargs) -> Result:
        owner = type(args[0]).__name__
        hints = _hints(method)
        try:
            arguments = signature.bind(*args, **kwargs).arguments
        except TypeError as error:
            raise TypeError(f"{owner}: {error}") from None
        options = arguments.pop("options", {})
        del arguments["self"]
        for name, given in (arguments | options).items():
            if name not in hints:
                raise TypeError(f"{owner} has no argument `{name}`; it takes {', '.join(hints)}")
            is_variadic = name in arguments and signature.parameters[name].kind is inspect.Parameter.VAR_POSITIONAL
            for value in given if is_variadic else [given]:
                if not _fits(value, hints[name]):
                    if name == "cluster" and hasattr(type(value), "fork"):
                        raise TypeError(
                            f"{owner} cannot add to your answer; pass `cluster.fork()`, which is not graded"
                        )
                    raise TypeError(f"{owner}: `{name}` must be {_describe(hints[name])}, got {reprlib.repr(value)}")
        result = method(*args, **kwargs)
        if type(args[0]).__init__ is call:
            vars(args[0])["_fixed_arguments"] = frozenset(hints) - {"cluster"}
        return result

    return call


@cache
def _hints(method: Callable[..., object]) -> dict[str, Any]:
    hints = get_type_hints(method)
    del hints["return"]
    return hints | get_type_hints(WidgetOptions) if hints.pop("options", None) else hints


def _fits(value: Any, hint: Any) -> bool:
    origin, parts = get_origin(hint), get_args(hint)
    if origin is UnionType:
        return any(_fits(value, part) for part in parts)
    if origin is tuple:
        return (
            isinstance(value, tuple | list) and len(value) == len(parts) and all(map(_fits, value, parts, strict=False))
        )
    if origin in (Sequence, Collection):
        return isinstance(value, origin) and not isinstance(value, str) and all(_fits(item, parts[0]) for item in value)
    return isinstance(value, origin or hint)


def _describe(hint: Any) -> str:
    origin, parts = get_origin(hint), get_args(hint)
    if origin is UnionType:
        return " or ".join(map(_describe, parts))
    if origin is tuple:
        return f"({', '.join(map(_describe, parts))})"
    if origin in (Sequence, Collection):
        return f"a list of {_describe(parts[0])}"
    return "None" if hint is NoneType else (origin or hint).__name__

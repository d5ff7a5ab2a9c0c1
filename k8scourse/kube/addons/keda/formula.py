"""The language of scalingModifiers.formula: the part of expr-lang that deals with numbers.

Arithmetic, comparisons, `? :`, `??`, `let`, and functions over lists with predicates such as `count([a, b], {# > 1})`.
Source: github.com/expr-lang/expr docs/language-definition.md; kedacore/keda apis/keda/v1alpha1/scaledobject_webhook.go
"""

import math
import statistics
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.expressions import EXPR, ExpressionError, Node, parse

Names = Mapping[str, float | None]


class FormulaError(K8sCourseError, ValueError):
    """A formula cannot be parsed or evaluated. The message matches expr-lang."""

    at: int | None = None
    """The offset in the formula, if the message does not include it yet."""


def _numbers(arguments: list[Any]) -> list[float]:
    """Return the numeric arguments, unpacking a single list argument."""
    found = arguments[0] if len(arguments) == 1 and isinstance(arguments[0], list) else arguments
    if any(isinstance(one, bool) or not isinstance(one, int | float) for one in found):
        raise FormulaError("invalid argument: not a number")
    return found


_FUNCTIONS: Mapping[str, Callable[[list[Any]], Any]] = {
    "max": lambda given: max(_numbers(given)),
    "min": lambda given: min(_numbers(given)),
    "sum": lambda given: sum(_numbers(given)),
    "mean": lambda given: statistics.fmean(_numbers(given)),
    "median": lambda given: float(statistics.median(_numbers(given))),
    "abs": lambda given: abs(_numbers(given)[0]),
    "ceil": lambda given: float(math.ceil(_numbers(given)[0])),
    "floor": lambda given: float(math.floor(_numbers(given)[0])),
    "round": lambda given: float(math.floor(abs(_numbers(given)[0]) + 0.5)) * (1 if given[0] >= 0 else -1),
    "float": lambda given: float(_numbers(given)[0]),
    "int": lambda given: int(_numbers(given)[0]),
    "len": lambda given: len(given[0]),
    "first": lambda given: given[0][0] if given[0] else None,
    "last": lambda given: given[0][-1] if given[0] else None,
}
_PREDICATES: Mapping[str, Callable[[list[Any], list[Any]], Any]] = {
    "count": lambda _, results: sum(result is True for result in results),
    "all": lambda _, results: all(results),
    "any": lambda _, results: any(results),
    "one": lambda _, results: sum(result is True for result in results) == 1,
    "none": lambda _, results: not any(results),
    "filter": lambda items, results: [item for item, result in zip(items, results, strict=True) if result],
    "map": lambda _, results: results,
    "sum": lambda _, results: sum(results),
    "find": lambda items, results: next((i for i, kept in zip(items, results, strict=True) if kept), None),
}
"""Functions of a list and a predicate."""
_OPERATORS: Mapping[str, Callable[[Any, Any], Any]] = {
    "+": lambda a, b: a + b,
    "-": lambda a, b: a - b,
    "*": lambda a, b: a * b,
    "/": lambda a, b: a / b if b else math.copysign(math.inf, a) if a else math.nan,
    "%": lambda a, b: int(math.fmod(a, b)),
    "**": lambda a, b: float(a) ** b,
    "^": lambda a, b: float(a) ** b,
    "<": lambda a, b: a < b,
    "<=": lambda a, b: a <= b,
    ">": lambda a, b: a > b,
    ">=": lambda a, b: a >= b,
    "==": lambda a, b: a == b,
    "!=": lambda a, b: a != b,
    "in": lambda a, b: a in b,
    "..": lambda a, b: list(range(a, b + 1)),
}


@lru_cache(maxsize=256)
def _parse_cached(formula: str) -> Node:
    try:
        return parse(formula, EXPR)
    except ExpressionError as error:
        raise FormulaError(_with_location(formula, str(error), error.at)) from error


def _with_location(formula: str, message: str, offset: int) -> str:
    """Append the source location to a message, in expr-lang's format (file/error.go)."""
    return f"{message} (1:{offset + 1})\n | {formula}\n | {'.' * offset}^"


def check(formula: str, names: list[str]) -> None:
    """Validate a formula against the trigger *names*. Raises FormulaError."""
    _check(_parse_cached(formula), set(names), formula)
    try:
        evaluate(formula, dict.fromkeys(names, -1.0))
    except FormulaError as error:
        raise error if error.at is None else FormulaError(_with_location(formula, str(error), error.at)) from error


def _check(node: Node, names: set[str], formula: str) -> None:
    if node.kind == "name" and node.parts[0] not in names:
        raise FormulaError(_with_location(formula, f"unknown name {node.parts[0]}", node.at))
    if node.kind == "call" and node.parts[0] not in {*_FUNCTIONS, *_PREDICATES}:
        raise FormulaError(_with_location(formula, f"unknown name {node.parts[0]}", node.at))
    if node.kind == "let":
        name, value, rest = node.parts
        _check(value, names, formula)
        _check(rest, {*names, name}, formula)
        return
    for part in node.parts:
        for inner in part if isinstance(part, tuple) and not isinstance(part, Node) else (part,):
            if isinstance(inner, Node):
                _check(inner, names, formula)


def evaluate(formula: str, names: Names) -> float | None:
    """Evaluate a formula. Returns None for nil, which only formulas with `??` may produce. Raises FormulaError."""
    try:
        result = _evaluate_node(_parse_cached(formula), names, None)
    except FormulaError:
        raise
    except (TypeError, ValueError, LookupError, ArithmeticError) as error:  # a function received an invalid argument
        raise FormulaError(f"invalid argument: {error}") from error
    if result is None and "??" in formula:
        return None
    if isinstance(result, bool) or not isinstance(result, int | float):
        raise FormulaError(f"invalid argument for float (type {_type_name(result)})")
    return float(result)


def _type_name(value: Any) -> str:
    names = {bool: "bool", str: "string", list: "[]interface {}", type(None): "nil", int: "int"}
    return names.get(type(value), "float64")


def _evaluate_node(node: Node, names: Mapping[str, Any], element: Any) -> Any:
    kind, parts = node.kind, node.parts
    if kind == "literal":
        return parts[0]
    if kind == "name":
        return names.get(parts[0])
    if kind == "element":
        return element
    if kind == "list":
        return [_evaluate_node(part, names, element) for part in parts]
    if kind == "let":
        return _evaluate_node(parts[2], {**names, parts[0]: _evaluate_node(parts[1], names, element)}, element)
    if kind == "choice":
        return _evaluate_node(parts[1] if _evaluate_node(parts[0], names, element) else parts[2], names, element)
    if kind == "unary":
        value = _evaluate_node(parts[1], names, element)
        return not value if parts[0] == "!" else -value if parts[0] == "-" else value
    if kind == "binary":
        return _binary(node, names, element)
    if kind == "call":
        return _call(node, names, element)
    raise FormulaError(f"{kind} is not simulated in formulas")


def _binary(node: Node, names: Mapping[str, Any], element: Any) -> Any:
    operator, left, right = node.parts
    one = _evaluate_node(left, names, element)
    if operator == "??":
        return _evaluate_node(right, names, element) if one is None else one
    if operator in ("&&", "and"):
        return one and _evaluate_node(right, names, element)
    if operator in ("||", "or"):
        return one or _evaluate_node(right, names, element)
    other = _evaluate_node(right, names, element)
    try:
        return _OPERATORS[operator](one, other)
    except (TypeError, ValueError) as error:
        types = _type_name(one), _type_name(other)
        if None in (one, other):  # nil is a runtime error; others are compile errors
            raise FormulaError(f"invalid operation: {types[0]} {operator} {types[1]}") from error
        failure = FormulaError(f"invalid operation: {operator} (mismatched types {types[0]} and {types[1]})")
        failure.at = node.at
        raise failure from error


def _call(node: Node, names: Mapping[str, Any], element: Any) -> Any:
    name, arguments = node.parts
    if name in _PREDICATES and len(arguments) == 2 and (name not in _FUNCTIONS or arguments[1].kind == "predicate"):
        items = _evaluate_node(arguments[0], names, element)
        if not isinstance(items, list):
            error = FormulaError(f"builtin {name} takes only array (got {_type_name(items)})")
            error.at = arguments[0].at
            raise error
        body = arguments[1].parts[0] if arguments[1].kind == "predicate" else arguments[1]
        return _PREDICATES[name](items, [_evaluate_node(body, names, item) for item in items])
    if name not in _FUNCTIONS:
        raise FormulaError(f"not enough arguments to call {name}")
    values = [_evaluate_node(argument, names, element) for argument in arguments]
    if name in ("float", "int") and (isinstance(values[0], bool) or not isinstance(values[0], int | float)):
        error = FormulaError(f"invalid argument for {name} (type {_type_name(values[0])})")
        error.at = arguments[0].at
        raise error
    return _FUNCTIONS[name](values)

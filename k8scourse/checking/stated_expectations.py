"""Reads from a goal's test, without running it, which settings it requires.

That decides an answer whose image or program is not simulated: a setting is right or wrong whatever a container does.
`expect.effects(cluster, ...)` at the top of a check must count for this as it does in a goal's YAML.
"""

import ast
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any

from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.scenario.keywords import KEYWORDS, applies, keyword_of
from k8scourse.scenario.model import LocatedValue
from k8scourse.tasks.model import Goal

_PLAIN_VALUES = (
    *(ast.Constant, ast.Dict, ast.List, ast.Name, ast.Load),
    *(ast.Subscript, ast.JoinedStr, ast.FormattedValue),
)


def is_about_settings(expectation: LocatedValue) -> bool:
    """Return whether an expectation looks only at what was configured, and not at what runs."""
    return applies(keyword_of(expectation.value).is_about_settings, expectation.value)


def stated_expectations(goal: Goal) -> list[LocatedValue]:
    """Return a goal's `expect`, and the calls of `expect` that its check makes before it changes anything."""
    return [*goal.expect, *_leading_calls(goal).values()]


def texts_in_check(goal: Goal) -> set[str]:
    """Return the strings that a goal's check has as constants, or gets from the variant."""
    if not goal.check:
        return set()
    values = [node.value for node in ast.walk(_parsed(goal.code)) if isinstance(node, ast.Constant)]
    values += [value for _, value in all_fields(dict(goal.variant))]
    return {value for value in values if isinstance(value, str)}


def tests_only_settings(goal: Goal) -> bool:
    """Return whether a goal has the same result whatever the containers do."""
    if goal.do or not all(map(is_about_settings, stated_expectations(goal))):
        return False
    if not goal.check:
        return True
    tree = _parsed(goal.code)
    is_known = _uses_of_cluster(tree) <= {call.args[0] for call in _leading_calls(goal)}
    return is_known and any(isinstance(node, ast.Name) and node.id == "cluster" for node in ast.walk(tree))


@lru_cache(maxsize=256)
def _parsed(code: str) -> ast.Module:
    try:
        return ast.parse(code)
    except SyntaxError:  # An earlier release has accepted it, on a newer Python. Running it gives no verdict.
        return ast.parse("cluster")


def _uses_of_cluster(tree: ast.AST) -> set[ast.AST]:
    """Return the uses of `cluster`, apart from reading a `spec`, and questions about policies and permissions."""
    uses: set[ast.AST] = set()
    harmless: set[ast.AST] = set()
    for node in ast.walk(tree):
        match node:
            case ast.Name("cluster"):
                uses.add(node)
            case ast.Subscript(ast.Call(ast.Attribute(owner, "get")), ast.Constant("spec")):
                harmless.add(owner)
            case ast.Call(ast.Attribute(owner, "can_i" | "connect")):
                harmless.add(owner)
    return uses - harmless


def _leading_calls(goal: Goal) -> dict[ast.Call, LocatedValue]:
    return dict(_calls_in(goal)) if goal.check else {}


def _calls_in(goal: Goal) -> Iterator[tuple[ast.Call, LocatedValue]]:
    top = _parsed(goal.code).body
    constants = [statement for statement in top if isinstance(statement, ast.Assign)]
    bodies = [node.body for node in top if isinstance(node, ast.FunctionDef) and node.name == goal.check]
    names: dict[str, Any] = {"variant": goal.variant}
    for statement in (*constants, *(bodies[0] if bodies else ())):
        match statement:
            case ast.Expr(ast.Call(ast.Attribute(ast.Name("expect"), word), [ast.Name("cluster"), *_]) as call):
                if (argument := _argument(call, names)) is not None and word in KEYWORDS:
                    yield call, LocatedValue({word: argument}, ())
            case ast.Assign([ast.Name(name)], value) if not _uses_of_cluster(value):
                names.pop(name, None)
                if (known := _value(value, names)) is not None:
                    names[name] = known
            case ast.Assert() | ast.Expr(ast.Constant()) if not _uses_of_cluster(statement):
                pass
            case _:
                return


def _argument(call: ast.Call, names: Mapping[str, Any]) -> Any:
    """Return what a call would be in YAML, or None if that is known only when it runs."""
    if len(call.args) > 1:
        return None if call.keywords else _value(call.args[1], names)
    fields = {(keyword.arg or "").removesuffix("_"): _value(keyword.value, names) for keyword in call.keywords}
    return fields if fields and None not in fields.values() and fields.keys().isdisjoint(("", "of", "start")) else None


def _value(node: ast.expr, names: Mapping[str, Any]) -> Any:
    """Return the value of a literal, which may use the *names*, or None for any other expression."""
    if not all(isinstance(inner, _PLAIN_VALUES) for inner in ast.walk(node)):
        return None
    try:
        return eval(compile(ast.Expression(node), "", "eval"), {"__builtins__": {}, **names})  # It calls nothing.
    except NameError, LookupError, TypeError, ValueError:
        return None

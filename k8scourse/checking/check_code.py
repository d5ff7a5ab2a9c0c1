"""Compiles a goal's Python code so that its loops are counted, its sets have an order, and its assertions explain.

    assert len(cluster.list("pods")) == 2  ->  Expected `len(cluster.list('pods')) == 2`,
                                               but `len(cluster.list('pods'))` is `1`.

The order of an ordinary set differs between processes, and a learner's kernel cannot be told its hash seed.
"""

import ast
import reprlib
from collections.abc import Callable, Iterator
from functools import lru_cache
from types import CodeType
from typing import Any, NamedTuple

from k8scourse.tasks.model import CHECKS_FILE

_VALUE = reprlib.Repr(maxlist=10, maxset=10, maxdict=10, maxlevel=3, maxstring=200, maxother=200)


def load_code(code: str, on_iteration: Callable[[], bool]) -> dict[str, Any]:
    """Run the top level of a goal's code, and return its new globals."""
    names: dict[str, Any] = {"__name__": "checks", "set": _Set, "frozenset": _FrozenSet}
    names |= {"__iterate__": on_iteration, "__ordered__": _ordered, "__Assertion__": _Assertion}
    exec(_compiled(code), names)  # Only the teacher's code gets here; see `Handout.definition`.
    return names


@lru_cache(maxsize=256)
def _compiled(code: str) -> CodeType:
    tree = ast.fix_missing_locations(_Instrumentation().visit(ast.parse(code)))
    return compile(tree, CHECKS_FILE, "exec", dont_inherit=True, optimize=0)  # `python -O` would drop the assertions.


# Sets


def _rank(item: object) -> tuple[float, str]:
    return (item, "") if isinstance(item, int | float) else (float("inf"), repr(item))


def _set_text(items: _Set | _FrozenSet) -> str:
    return "{" + ", ".join(map(repr, items)) + "}" if items else "set()"


class _Set(set[Any]):
    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=_rank))

    def __repr__(self) -> str:
        return _set_text(self)

    def pop(self) -> Any:
        if not self:
            raise KeyError("pop from an empty set")
        first = next(iter(self))
        self.remove(first)
        return first


class _FrozenSet(frozenset[Any]):
    def __iter__(self) -> Iterator[Any]:
        return iter(sorted(super().__iter__(), key=_rank))

    def __repr__(self) -> str:
        return _set_text(self)


def _ordered(value: Any) -> Any:
    return _Set(value) if type(value) is set else _FrozenSet(value) if type(value) is frozenset else value


# Assertions


class AssertionMessage(NamedTuple):
    """The argument of the AssertionError of a failed `assert`."""

    text: str
    tested: list[object]
    """The values in the part of the test that has decided it."""

    def __str__(self) -> str:
        return self.text


class _Assertion:
    """What one `assert` has looked at."""

    def __init__(self) -> None:
        self._operands: dict[str, object] = {}
        self._tested: list[object] = []

    def restart(self) -> bool:
        """Forget the parts so far. Had one of them decided the test, Python would not evaluate another."""
        self._tested.clear()
        return True

    def see[T](self, value: T) -> T:
        self._tested.append(value)
        return value

    def note[T](self, source: str, value: T) -> T:
        self._operands[source] = value
        return value

    def describe(self, test: str) -> str:
        values = " and ".join(f"`{source}` is `{_shown(value)}`" for source, value in self._operands.items())
        return f"Expected `{test}`, but {values}." if values else f"Expected `{test}`."

    def fail(self, message: object) -> AssertionMessage:
        return AssertionMessage(str(message), self._tested)


def _shown(value: object) -> str:
    # The default form has an address, which differs between runs.
    return type(value).__name__ if " at 0x" in repr(value) else _VALUE.repr(value)


class _Instrumentation(ast.NodeTransformer):
    def visit_Assert(self, node: ast.Assert) -> list[ast.AST]:
        message = node.msg or _call_of("__assertion__.describe", ast.Constant(ast.unparse(node.test)))
        node.test = _watched(node.test)
        node.msg = _call_of("__assertion__.fail", message)
        start = ast.Assign([ast.Name("__assertion__", ast.Store())], _call_of("__Assertion__"))
        return [ast.copy_location(start, node), self.generic_visit(node)]

    def visit_For(self, node: ast.For | ast.While) -> ast.AST:
        self.generic_visit(node)
        node.body.insert(0, ast.Expr(_call_of("__iterate__")))
        return node

    visit_While = visit_For

    def visit_comprehension(self, node: ast.comprehension) -> ast.AST:
        self.generic_visit(node)
        node.ifs.insert(0, _call_of("__iterate__"))
        return node

    def visit_Call(self, node: ast.expr) -> ast.AST:
        self.generic_visit(node)
        return ast.copy_location(_call_of("__ordered__", node), node)

    visit_BinOp = visit_Set = visit_SetComp = visit_Call

    def visit_AugAssign(self, node: ast.AugAssign) -> list[ast.AST]:
        """After `names = labels.keys()`, the statement `names -= known` makes a set."""
        statements: list[ast.AST] = [self.generic_visit(node)]
        if isinstance(node.target, ast.Name):
            value = _call_of("__ordered__", ast.Name(node.target.id, ast.Load()))
            statements.append(ast.copy_location(ast.Assign([node.target], value), node))
        return statements

    def visit_MatchValue(self, node: ast.MatchValue) -> ast.AST:
        return node  # A pattern cannot have a call.


def _watched(test: ast.expr) -> ast.expr:
    """Return a test that tells its `_Assertion` about its operands, and about the values within them."""
    match test:
        case ast.BoolOp(operator, values):
            return ast.BoolOp(operator, list(map(_watched, values)))
        case ast.UnaryOp(ast.Not(), operand):
            return ast.UnaryOp(ast.Not(), _watched(operand))
        case ast.Compare(left, operators, others):
            return _restarting(ast.Compare(_noted(left), operators, list(map(_noted, others))))
    return _restarting(_noted(test))


def _restarting(test: ast.expr) -> ast.expr:
    return ast.BoolOp(ast.And(), [_call_of("__assertion__.restart"), test])


def _noted(operand: ast.expr) -> ast.expr:
    if isinstance(operand, ast.Constant):
        return operand
    source = ast.Constant(ast.unparse(operand))
    return ast.copy_location(_call_of("__assertion__.note", source, _Seeing().visit(operand)), operand)


class _Seeing(ast.NodeTransformer):
    """Passes each value of an expression to `_Assertion.see`."""

    def visit_Name(self, node: ast.Name | ast.Attribute | ast.Subscript) -> ast.AST:
        return self._seen(node) if isinstance(node.ctx, ast.Load) else node

    visit_Attribute = visit_Subscript = visit_Name

    def visit_Call(self, node: ast.Call) -> ast.AST:
        match node:
            case ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp() as items]):
                self.generic_visit(items)
                items.generators[-1].ifs.insert(0, _call_of("__assertion__.restart"))
                return node
        return self._seen(node)

    def _seen(self, node: ast.expr) -> ast.expr:
        self.generic_visit(node)
        return ast.copy_location(_call_of("__assertion__.see", node), node)


def _call_of(function: str, *arguments: ast.expr) -> ast.Call:
    name, _, method = function.partition(".")
    owner = ast.Name(name, ast.Load())
    return ast.Call(ast.Attribute(owner, method, ast.Load()) if method else owner, list(arguments))

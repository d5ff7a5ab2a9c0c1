"""Parses expr-lang expressions into a syntax tree.

Supports literals, names, `a.b`, `a[0]`, calls, lists, unary and binary operators, `a ? b : c`, `let x = ...;`,
predicates such as `{ # > 1 }`, and `??`. The evaluator defines the operators and functions.

Source: github.com/expr-lang/expr docs/language-definition.md
"""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError


class ExpressionError(K8sCourseError, ValueError):
    """An expression is invalid. *at* is the offset of the error."""

    def __init__(self, message: str, at: int) -> None:
        super().__init__(message)
        self.at = at


class Node(NamedTuple):
    """A node in the syntax tree.

    kind -> parts: literal (value); name (name); unary (operator, node); binary (operator, left, right);
    choice (condition, then, else); call (name, arguments); method (object, name, arguments); member (object, name);
    index (object, node); list (nodes); predicate (node); element (); let (name, value, rest).
    """

    kind: str
    parts: tuple[Any, ...]
    at: int


# Numbers first: `.5` would otherwise begin with the symbol for a member.
_TOKEN = re.compile(
    r"""\s*(?:(?P<number>0x[0-9a-fA-F]+|[0-9][0-9_]*(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?|\.[0-9]+)u?
    |(?P<text>"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')
    |(?P<name>[A-Za-z_$][A-Za-z0-9_$]*)
    |(?P<symbol>\?\?|\?\.|\|\||&&|==|!=|<=|>=|\*\*|\.\.|[-+*/%^<>!?:.,;()\[\]{}#=|]))""",
    re.VERBOSE,
)
_ESCAPES = {"n": "\n", "t": "\t", "r": "\r"}
_WORDS = {"true": True, "false": False, "null": None, "nil": None}

EXPR: Mapping[str, int] = {
    "||": 10, "or": 10, "&&": 15, "and": 15, "==": 20, "!=": 20, "<": 20, "<=": 20, ">": 20, ">=": 20, "in": 20,
    "..": 25, "+": 30, "-": 30, "*": 60, "/": 60, "%": 60, "**": 100, "^": 100, "??": 500,
}  # fmt: skip
"""The precedence of the binary operators (parser/operator/operator.go)."""
_RIGHT_ASSOCIATIVE = ("**", "^")
"""Right-associative operators: 2 ** 3 ** 2 is 2 ** 9."""
_UNARY = 55
_NOT = 50


def parse(text: str, operators: Mapping[str, int]) -> Node:
    """Parse an expression using the precedences in *operators*. Raises ExpressionError."""
    parser = _Parser(text, operators)
    node = parser.expression()
    parser.end()
    return node


class _Token(NamedTuple):
    kind: str
    text: str
    at: int


def _tokens(text: str) -> list[_Token]:
    found: list[_Token] = []
    place = 0
    # Ignore trailing whitespace.
    while text[place:].strip():
        match = _TOKEN.match(text, place)
        if match is None:
            place += len(text[place:]) - len(text[place:].lstrip())
            raise ExpressionError(f"unrecognized character: U+{ord(text[place]):04X} '{text[place]}'", place)
        kind = match.lastgroup or ""
        found.append(_Token(kind, match[kind], match.start(kind)))
        place = match.end()
    return [*found, _Token("end", "", len(text))]


class _Parser:
    def __init__(self, text: str, operators: Mapping[str, int]) -> None:
        self._tokens = _tokens(text)
        self._position = 0
        self._operators = operators

    @property
    def _next(self) -> _Token:
        return self._tokens[self._position]

    def _take(self) -> _Token:
        token = self._next
        self._position += 1
        return token

    def _is(self, *texts: str) -> bool:
        return self._next.kind in ("symbol", "name") and self._next.text in texts

    def _expect(self, text: str) -> None:
        if not self._is(text):
            self._fail()
        self._take()

    def _fail(self) -> None:
        token = self._next
        shown = (
            "EOF"
            if token.kind == "end"
            else f'{"Operator" if token.kind == "symbol" else "Identifier"}("{token.text}")'
        )
        raise ExpressionError(f"unexpected token {shown}", token.at)

    def end(self) -> None:
        """Require the end of the input."""
        if self._next.kind != "end":
            self._fail()

    def expression(self) -> Node:
        """Parse a full expression, including `let` and `?:`."""
        # `let` is not reserved and can also be a name.
        if self._is("let") and self._tokens[self._position + 1].kind == "name":
            at = self._take().at
            name = self._take().text
            self._expect("=")
            value = self.expression()
            self._expect(";")
            return Node("let", (name, value, self.expression()), at)
        condition = self._binary(0)
        if not self._is("?"):
            return condition
        at = self._take().at
        then = self.expression()
        self._expect(":")
        return Node("choice", (condition, then, self.expression()), at)

    def _binary(self, min_precedence: int) -> Node:
        left = self._unary()
        while True:
            token = self._next
            # Some operators are words: `and`, `in`.
            precedence = self._operators.get(token.text, -1) if token.kind in ("symbol", "name") else -1
            if precedence < min_precedence or precedence < 0:
                return left
            self._take()
            # Left-associative operators require a higher precedence on the right.
            right = self._binary(precedence if token.text in _RIGHT_ASSOCIATIVE else precedence + 1)
            left = Node("binary", (token.text, left, right), token.at)

    def _unary(self) -> Node:
        token = self._next
        if self._is("not", "!"):
            self._take()
            return Node("unary", ("!", self._binary(_NOT if token.text == "not" else _UNARY)), token.at)
        if self._is("-", "+"):
            self._take()
            # A unary sign binds more tightly than multiplication.
            return Node("unary", (token.text, self._binary(_UNARY + 40)), token.at)
        return self._postfix(self._primary())

    def _postfix(self, node: Node) -> Node:
        # Postfix operators apply from left to right.
        while self._is(".", "?.", "["):
            at = self._next.at
            if self._take().text == "[":
                index = self.expression()
                self._expect("]")
                node = Node("index", (node, index), at)
                continue
            if self._next.kind != "name":
                self._fail()
            name = self._take().text
            node = (
                Node("method", (node, name, self._arguments()), at)
                if self._is("(")
                else Node("member", (node, name), at)
            )
        return node

    def _primary(self) -> Node:
        token = self._take()
        if token.kind == "number":
            digits = token.text.replace("_", "")
            return Node(
                # A number with a decimal point or exponent is a float.
                "literal",
                (int(digits, 0) if re.fullmatch("0x.*|[0-9]+", digits) else float(digits),),
                token.at,
            )
        if token.kind == "text":
            # An unknown escape yields the character itself.
            text = re.sub(r"\\(.)", lambda match: _ESCAPES.get(match[1], match[1]), token.text[1:-1])
            return Node("literal", (text,), token.at)
        if token.kind == "name" and token.text in _WORDS:
            return Node("literal", (_WORDS[token.text],), token.at)
        if token.kind == "name":
            return (
                Node("call", (token.text, self._arguments()), token.at)
                if self._is("(")
                else Node("name", (token.text,), token.at)
            )
        if token.text == "(":
            node = self.expression()
            self._expect(")")
            return node
        if token.text == "[":
            return Node("list", self._until("]"), token.at)
        if token.text == "{":
            body = self.expression()
            self._expect("}")
            return Node("predicate", (body,), token.at)
        if token.text == "#":
            return Node("element", (), token.at)
        if token.text == "." and self._next.kind == "name":  # .field of the element
            return Node("member", (Node("element", (), token.at), self._take().text), token.at)
        # Step back so that the error names this token.
        self._position -= 1
        self._fail()
        raise AssertionError

    def _arguments(self) -> tuple[Node, ...]:
        self._expect("(")
        return self._until(")")

    def _until(self, end: str) -> tuple[Node, ...]:
        found: list[Node] = []
        while not self._is(end):
            found.append(self.expression())
            if not self._is(","):
                break
            self._take()
        self._expect(end)
        return tuple(found)

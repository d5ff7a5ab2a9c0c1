"""Shell arithmetic on 64-bit integers, with the operators and precedence of C."""

import operator
import re
from collections import deque
from collections.abc import Callable

from k8scourse.kube.shell.words import ShellError

_TOKEN = re.compile(r"\w+|\+\+|--|\*\*|<<|>>|&&|\|\||[-+*/%<>=!]=|\S")


def _divide(left: int, right: int) -> int:
    if not right:
        raise ShellError("division by 0")
    # Shells round toward zero, whereas Python rounds down.
    return abs(left) // abs(right) * (1 if (left < 0) == (right < 0) else -1)


_LEVELS: tuple[dict[str, Callable[[int, int], int]], ...] = (
    {"||": lambda left, right: bool(left or right)},
    {"&&": lambda left, right: bool(left and right)},
    {"|": operator.or_},
    {"^": operator.xor},
    {"&": operator.and_},
    {"==": operator.eq, "!=": operator.ne},
    {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge},
    {"<<": lambda left, right: left << right % 64, ">>": lambda left, right: left >> right % 64},
    {"+": operator.add, "-": operator.sub},
    {"*": operator.mul, "/": _divide, "%": lambda left, right: left - right * _divide(left, right)},
    {"**": lambda left, right: pow(left, max(right, 0), 2**64)},
)
_BINARY = {sign: (level, apply) for level, signs in enumerate(_LEVELS) for sign, apply in signs.items()}
_UNARY: dict[str, Callable[[int], int]] = {"-": operator.neg, "+": operator.pos, "!": operator.not_, "~": operator.inv}


def arithmetic(text: str, lookup: Callable[[str], str | None], assign: Callable[[str, str], None]) -> int:
    """Evaluate an expression that may read and assign variables. Raises ShellError."""
    evaluator = _Evaluator(text.strip() or "0", lookup, assign)
    try:
        value = evaluator.expression(active=True)
        evaluator.expect("")
    except ValueError, IndexError:
        raise ShellError(f"{text.strip()}: syntax error in expression") from None
    return value


def _wrap(value: int) -> int:
    return (value + 2**63) % 2**64 - 2**63


def _number(text: str) -> int:
    return _wrap(int(text, 8 if text.isdigit() and text.startswith("0") else 0))


class _Evaluator:
    """Evaluates while parsing. A branch that is not `active` is parsed without side effects."""

    def __init__(self, text: str, lookup: Callable[[str], str | None], assign: Callable[[str, str], None]) -> None:
        self.tokens = deque([*_TOKEN.findall(text), ""])
        self.lookup, self.assign = lookup, assign

    def expect(self, token: str) -> None:
        if self.tokens.popleft() != token:
            raise ValueError(token)

    def expression(self, active: bool) -> int:
        value = self.binary(0, active)
        if self.tokens[0] != "?":
            return value
        self.expect("?")
        if_true = self.expression(active and bool(value))
        self.expect(":")
        if_false = self.expression(active and not value)
        return if_true if value else if_false

    def binary(self, minimum: int, active: bool) -> int:
        left = self.operand(active)
        while (sign := self.tokens[0]) in _BINARY and _BINARY[sign][0] >= minimum:
            level, apply = _BINARY[self.tokens.popleft()]
            right = self.binary(level + (sign != "**"), active and sign != ("||" if left else "&&"))
            left = _wrap(apply(left, right)) if active else 0
        return left

    def operand(self, active: bool) -> int:
        token = self.tokens.popleft()
        if token in _UNARY:
            return _wrap(_UNARY[token](self.operand(active)))
        if token == "(":
            value = self.expression(active)
            self.expect(")")
            return value
        if token in ("++", "--"):
            return self.update(self.tokens.popleft(), token[0], 1, active)
        if not token.isidentifier():
            return _number(token)
        if self.tokens[0] in ("=", "+=", "-=", "*=", "/=", "%="):
            return self.update(token, self.tokens.popleft()[:-1], self.expression(active), active)
        value = _number(self.lookup(token) or "0")
        if self.tokens[0] in ("++", "--"):
            self.update(token, self.tokens.popleft()[0], 1, active)
        return value

    def update(self, name: str, sign: str, value: int, active: bool) -> int:
        if active:
            value = _wrap(_BINARY[sign][1](_number(self.lookup(name) or "0"), value)) if sign else value
            self.assign(name, str(value))
        return value

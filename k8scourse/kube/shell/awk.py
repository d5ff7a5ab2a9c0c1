"""awk for one-liners: patterns, fields, variables, arrays, if, for, print, printf and common string functions."""

import math
import operator
import re
from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from k8scourse.kube.shell.formatting import NUMBER, format_values, leading_number
from k8scourse.kube.shell.limits import Budget, join
from k8scourse.kube.shell.machine import Machine, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.regex import matches, pattern, substitute
from k8scourse.kube.shell.text_programs import Inputs
from k8scourse.kube.shell.words import unescape

Node = tuple[Any, ...]
"""A syntax tree node: its kind, followed by its operands."""
Value = str | float

_TOKEN = re.compile(r'[ \t]*("(?:\\.|[^"\\])*+"|[\d.]+|\w+|\+\+|--|&&|\|\||!~|[-+*/<>=!]=|.|\Z)', re.DOTALL)
_REGEX_END = re.compile(r"((?:\\.|[^/\\])*+)/")
_COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "<": operator.lt,
    "<=": operator.le,
    "==": operator.eq,
    "!=": operator.ne,
    ">": operator.gt,
    ">=": operator.ge,
}
_ARITHMETIC: dict[str, Callable[[float, float], float]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    "%": math.fmod,
}
_ASSIGNMENTS = ("=", "+=", "-=", "*=", "/=")
_LEVELS = (_ASSIGNMENTS, ("?",), ("||",), ("&&",), ("in",), ("~", "!~"), _COMPARISONS, ("concat",), "+-", "*/%")
_PRECEDENCE = {sign: level for level, signs in enumerate(_LEVELS) for sign in signs}
_FUNCTIONS = ("length", "substr", "index", "split", "sub", "gsub", "toupper", "tolower", "int", "sprintf")
_UNSUPPORTED = ("getline", "function", "while", "do", "delete", "break", "continue", "RS", "FNR", "FILENAME", "ENVIRON")
_LINE: Node = ("$", ("value", 0.0))


class _Next(Exception):
    pass


class _Exit(Exception):
    pass


def awk(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Run awk with -F and -v. Raises ValueError for a program outside the supported subset."""
    options = Options(argv, "F= v=", stop=True)
    source, *paths = options.operands
    machine.budget.spend(len(source) / 10)
    rules, state, inputs = _Parser(source).rules(), _Interpreter(machine.budget), Inputs("awk", paths, machine)
    for assignment in (f"FS={options.get('F', ' ')}", *options.all("v")):
        name, _, value = assignment.partition("=")
        state.store(("name", name), unescape(value))
    try:
        with suppress(_Exit):
            state.run_rules(rules["BEGIN"])
            for number, line in enumerate(inputs.lines, start=1):
                state.variables["NR"] = float(number)
                state.store(_LINE, line)
                state.run_rules(rules[""])
        with suppress(_Exit):
            state.run_rules(rules["END"])
    except ZeroDivisionError:
        return ProgramResult(2, join(state.output), errors="awk: division by zero\n")
    return ProgramResult(2 if inputs.errors else state.code, join(state.output), errors=inputs.errors)


class _Parser:
    def __init__(self, source: str) -> None:
        self.source, self.position, self.token = source, 0, ""
        self.take()

    def take(self, expected: str = "") -> str:
        token, match = self.token, _TOKEN.match(self.source, self.position)
        if match is None or token in _UNSUPPORTED or (expected and token != expected):
            raise ValueError(token)
        self.token, self.position = match[1], match.end()
        return token

    def accept(self, *tokens: str) -> str:
        return self.take() if self.token in tokens else ""

    def skip_separators(self) -> str:
        while self.accept(";", "\n"):
            pass
        return self.token

    def rules(self) -> dict[str, list[Node]]:
        found: dict[str, list[Node]] = defaultdict(list)
        while self.skip_separators():
            phase = self.accept("BEGIN", "END")
            condition = ("value", 1.0) if self.token == "{" else self.expression()
            found[phase].append(("?", condition, self.statement() if self.token == "{" else ("print",), ("{",)))
        return found

    def statement(self) -> Node:
        self.skip_separators()
        if self.accept("{"):
            body: list[Node] = []
            while self.skip_separators() != "}":
                body.append(self.statement())
            self.take()
            return ("{", *body)
        if self.accept("if"):
            self.take("(")
            condition, action = self.until(")"), self.statement()
            self.skip_separators()
            return "?", condition, action, self.statement() if self.accept("else") else ("{",)
        if self.accept("for"):
            self.take("(")
            start = self.expression()
            if start[0] == "in" and self.accept(")"):
                return "each", start[1], start[2], self.statement()
            self.take(";")
            return "{", start, ("loop", self.until(";"), self.until(")"), self.statement())
        if keyword := self.accept("print", "printf", "exit", "next"):
            items = [] if self.token in (";", "}", "\n") else self.arguments()
            if any(item[0] == ">" for item in items):
                raise ValueError("output redirection")
            return (keyword, *(items[0][1:] if len(items) == 1 and items[0][0] == "(" else items))
        return self.expression()

    def until(self, end: str) -> Node:
        node = self.expression()
        self.take(end)
        return node

    def arguments(self, end: str = "") -> list[Node]:
        items = [self.expression()]
        while self.accept(","):
            items.append(self.expression())
        if end:
            self.take(end)
        return items

    def expression(self, minimum: int = 0) -> Node:
        left = self.operand()
        while True:
            sign = "concat" if re.match(r'[\w"$(]', self.token) and self.token not in ("in", "else") else self.token
            if (level := _PRECEDENCE.get(sign, -1)) < minimum:
                return left
            self.accept(sign)
            if sign == "?":
                left = sign, left, self.until(":"), self.expression()
            elif sign in _ASSIGNMENTS:
                left = "=", left, self.expression() if sign == "=" else (sign[0], left, self.expression())
            else:
                left = sign, left, self.expression(level + 1)

    def operand(self) -> Node:
        if self.token in ("/", "/=") and (match := _REGEX_END.match(self.source, self.position - len(self.token) + 1)):
            self.position = match.end()
            self.take()
            return "regex", match[1]
        token = self.take()
        if token in ("$", "!"):
            return token, self.operand()
        if token in ("-", "+"):
            return token, ("value", 0.0), self.operand()
        if token in ("++", "--"):
            return "=", (target := self.operand()), (token[0], target, ("value", 1.0))
        if token == "(":
            return (token, *self.arguments(")"))
        if token in _FUNCTIONS:
            return ("call", token, *(self.arguments(")") if self.accept("(") else [_LINE]))
        if not token.isidentifier():
            return "value", unescape(token[1:-1].replace('\\"', '"')) if token[1:].endswith('"') else float(token)
        if self.token == "(":
            raise ValueError(token)
        node = ("item", token, self.until("]")) if self.accept("[") else ("name", token)
        if sign := self.accept("++", "--"):
            return sign[0], ("=", node, (sign[0], node, ("value", 1.0))), ("value", -1.0)
        return node


def _text(value: Value) -> str:
    return value if isinstance(value, str) else str(int(value)) if value % 1 == 0 else f"{value:.6g}"


def _number(value: Value) -> float:
    return leading_number(value) if isinstance(value, str) else value


def _is_numeric(value: Value) -> bool:
    return not isinstance(value, str) or NUMBER.fullmatch(value) is not None


class _Interpreter:
    def __init__(self, budget: Budget) -> None:
        self.budget, self.code, self.fields, self.output = budget, 0, [""], list[str]()
        self.variables: dict[str, Value] = {"OFS": " ", "ORS": "\n", "NR": 0.0}
        self.arrays: dict[str, dict[str, Value]] = defaultdict(dict)

    def run_rules(self, rules: list[Node]) -> None:
        with suppress(_Next):
            self.execute(("{", *rules))

    def text(self, node: Node) -> str:
        return _text(self.evaluate(node))

    def holds(self, node: Node) -> bool:
        value = self.evaluate(node)
        return bool(_number(value) if _is_numeric(value) else value)

    def source(self, node: Node) -> str:
        return node[1] if node[0] == "regex" else self.text(node)

    def split(self, text: str, node: Node) -> list[str]:
        if len(separator := self.source(node)) == 1 or not text:
            parts = text.split(None if separator == " " or not text else separator)
        else:
            found = matches(pattern(separator, extended=True), text, self.budget)
            bounds = [0, *(end for match in found for end in (match.start(), match.end())), len(text)]
            parts = [text[start:end] for start, end in zip(bounds[::2], bounds[1::2], strict=True)]
        self.budget.spend_on_data(len(parts) / 10)
        return parts

    def store(self, target: Node, value: Value) -> Value:
        if target[0] == "name" and str(target[1]) not in ("NF", *_UNSUPPORTED):
            self.variables[target[1]] = value
        elif target[0] == "item":
            self.arrays[target[1]][self.text(target[2])] = value
        elif target[0] != "$" or not 0 <= (index := int(_number(self.evaluate(target[1])))) < 1000:
            raise ValueError("assignment")
        elif index:
            self.fields += [""] * (index + 1 - len(self.fields))
            self.fields[index] = _text(value)
            self.budget.spend_on_data(len(self.fields) / 100)
            self.fields[0] = join(self.fields[1:], _text(self.variables["OFS"]))
        else:
            self.fields = [_text(value), *self.split(_text(value), ("name", "FS"))]
        return value

    def evaluate(self, node: Node) -> Value:
        value = self.compute(node)
        self.budget.allocate(100 + (len(value) if isinstance(value, str) else 0))
        return value

    def compute(self, node: Node) -> Value:
        match node:
            case "value", value:
                return value
            case "(", inner:
                return self.evaluate(inner)
            case "name", name:
                return len(self.fields) - 1 if name == "NF" else self.variables.get(name, "")
            case "item", name, key:
                return self.arrays[name].setdefault(self.text(key), "")
            case "$", index:
                number = int(_number(self.evaluate(index)))
                return self.fields[number] if 0 <= number < len(self.fields) else ""
            case "regex", _:
                return self.compute(("~", _LINE, node))
            case "!", inner:
                return float(not self.holds(inner))
            case "?", condition, first, second:
                return self.evaluate(first if self.holds(condition) else second)
            case "=", target, value:
                return self.store(target, self.evaluate(value))
            case "call", name, *arguments:
                return self.call(name, arguments)
            case sign, left, right if sign in _PRECEDENCE:
                return self.binary(sign, left, right)
            case _:
                self.execute(node)
                return ""

    def binary(self, sign: str, left: Node, right: Node) -> Value:
        if sign in ("&&", "||"):
            return float((all if sign == "&&" else any)(map(self.holds, (left, right))))
        if sign in ("~", "!~"):
            return float((pattern(self.source(right), extended=True).search(self.text(left)) is None) != (sign == "~"))
        if sign == "in":
            return float(self.text(left) in self.arrays[right[1]])
        values = self.evaluate(left), self.evaluate(right)
        if sign in _ARITHMETIC:
            return float(_ARITHMETIC[sign](*map(_number, values)))
        if sign == "concat":
            return join(map(_text, values))
        # An unset variable compares as 0, and a string constant is never a number.
        numeric = all(
            not isinstance(value, str) if node[0] == "value" else _is_numeric(value) or (not value and node[0] != "$")
            for node, value in zip((left, right), values, strict=True)
        )
        return float(_COMPARISONS[sign](*map(_number if numeric else _text, values)))

    def call(self, name: str, nodes: list[Node]) -> Value:
        if name in ("sub", "gsub"):
            regex, template, target, *_ = *nodes, _LINE
            compiled = pattern(self.source(regex), extended=True)
            text, count = substitute(
                compiled, self.text(template), self.text(target), lambda n: n == 1 or name == "gsub", self.budget
            )
            if count:
                self.store(target, text)
            return count
        if name == "split":
            whole, array, separator, *_ = *nodes, ("name", "FS")
            self.arrays[array[1]] = {str(n): part for n, part in enumerate(self.split(self.text(whole), separator), 1)}
            return len(self.arrays[array[1]])
        if name == "length" and nodes[0][0] == "name" and nodes[0][1] in self.arrays:
            return len(self.arrays[nodes[0][1]])
        text, *rest = (value if isinstance(value, str) else f"{value:.15g}" for value in map(self.evaluate, nodes))
        if name == "substr":
            start, length, *_ = *(max(int(_number(each)), 0) for each in rest), len(text)
            return text[max(start - 1, 0) :][:length]
        if name == "sprintf":
            return format_values(text, deque(rest))
        if name in ("toupper", "tolower"):
            return text.upper() if name == "toupper" else text.lower()
        return len(text) if name == "length" else int(_number(text)) if name == "int" else text.find("".join(rest)) + 1

    def execute(self, node: Node) -> None:
        match node:
            case "{", *body:
                for statement in body:
                    self.evaluate(statement)
            case "print", *items:
                line = join(map(self.text, items or [_LINE]), self.text(("name", "OFS")))
                self.output.append(self.text(("concat", ("value", line), ("name", "ORS"))))
            case "printf", *items:
                self.output.append(self.text(("call", "sprintf", *items)))
            case "each", variable, array, body:
                for key in list(self.arrays[array[1]]):
                    self.store(variable, key)
                    self.evaluate(body)
            case "loop", condition, step, body:
                while self.holds(condition):
                    self.execute(("{", body, step))
            case "exit", *code:
                self.code = int(_number(self.evaluate(code[0]))) & 255 if code else self.code
                raise _Exit
            case _:
                raise _Next if node == ("next",) else ValueError(node[0])

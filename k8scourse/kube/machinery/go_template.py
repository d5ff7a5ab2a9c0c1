"""Go templates, for `kubectl -o go-template` and Helm, on the gotpl library.

The library parses and runs templates. Its own budget counts neither `template` calls nor memory, it lets templates read
Python attributes, and it ignores nil pointers. So a private copy of its interpreter module gets the hooks below.
Source of the rules and messages: Go, text/template/exec.go.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from importlib.util import module_from_spec
from io import StringIO
from typing import Any, Literal, cast

from gotpl.compile.compiler import compile_template
from gotpl.compile.instructions import CompiledCommand, Operand, OperandKind, Program
from gotpl.errors import TemplateExecutionError, TemplateSyntaxError
from gotpl.parse.parser import ParserLimits, parse_template
from gotpl.runtime import sync_vm
from gotpl.runtime.callables import PreparedFunctionRegistry, call_spec
from gotpl.runtime.results import unwrap_function_result
from gotpl.runtime.values import INVALID, UNTYPED_NIL

from k8scourse.errors import K8sCourseError
from k8scourse.kube.machinery.copying import json_size
from k8scourse.kube.machinery.go_format import go_quote

MAX_STEPS = 500_000
"""An instruction, an operand or 20 characters of data cost one step."""
MAX_SIZE = 2_000_000
"""The maximum number of characters in a value or in the output of a template."""
MAX_DEPTH = 60
"""The maximum depth of nested calls. It is far below Python's limit, which depends on the caller."""
_CHARACTERS_PER_STEP = 20
_INTERPRETER = cast(Any, sync_vm).__spec__.loader.get_code(sync_vm.__name__)
"""The code of the interpreter module. It is read now, because the grader can open a library only while importing."""

_SHALLOW = frozenset(
    {"include", "tpl", "dict", "list", "tuple", "get", "set", "unset", "hasKey", "index", "dig", "exists", "len"}
    | {"default", "empty", "required", "ternary", "coalesce", "not", "kindIs", "kindOf", "first", "last"}
)
"""The functions that do not look into their arguments, which may therefore be large or contain themselves."""
_MAP_FUNCTIONS = dict.fromkeys(("get", "hasKey", "omit", "pick", "unset", "values"), False) | dict.fromkeys(
    ("keys", "merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite"), True
)
"""Sprig's functions whose first argument is a map, and whether the others are maps too."""
_GO_TYPES: dict[Any, str] = {
    str: "string",
    bool: "bool",
    int: "int",
    float: "float64",
    list: "[]interface {}",
    dict: "map[string]interface {}",
}
_GO_MESSAGES = {
    r"(?:unrecognized character|unexpected) '(.)'": lambda match: f"bad character U+{ord(match[1]):04X} '{match[1]}'",
    r"unexpected (end|else)": r"unexpected {{\1}}",
    r"(function|variable) '(.*)'": r'\1 "\2"',
    r"template '(.*)' is not": r'template "\1" not',
    r"value of type NoneType has no length": "len of nil pointer",
    r"cannot index value of type (NoneType|_InvalidValue)": "index of untyped nil",
    r"integer (division or modulo|modulo) by zero|division by zero": "runtime error: integer divide by zero",
}
"""Patterns in the library's messages, and Go's wording."""


class TemplateError(K8sCourseError):
    """A template is invalid or has failed.

    `location` is `FILE:LINE`, with a column after execution has started. `context` is `executing "NAME" at <NODE>`.
    """

    def __init__(self, problem: str, location: str = "", context: str = "") -> None:
        super().__init__(problem)
        self.problem = problem
        self.location = location
        self.context = context

    def __str__(self) -> str:
        parts = ("template", self.location, self.context, self.problem)
        return ": ".join(filter(None, parts)) if self.location else self.problem


class TemplateLimitError(TemplateError):
    """A template needs too much time or memory."""


class _ArgumentError(TemplateError):
    """A function was not called because of its arguments. Go reports this at the function's name."""


class Templates:
    """Templates that can call each other, with one budget for all parsing and execution.

    Besides the keys of mappings, templates can read only attributes that begin with a capital letter, as in Go.

    Attributes:
        steps: The work done so far.
    """

    def __init__(
        self, functions: Mapping[str, Callable[..., Any]], missing_key: Literal["invalid", "zero", "error"]
    ) -> None:
        """*functions* are added to Go's built-in ones. *missing_key* is Go's option `missingkey`."""
        self.steps: float = 0
        self._missing_key = missing_key
        self._depth = 0
        self._programs: dict[str, Program] = {}
        library: Any = sync_vm
        available = {**library._builtin_functions("go"), "eq": _equal, "ne": _not_equal, **functions}
        self._functions = PreparedFunctionRegistry(available, dict.fromkeys(available), includes_builtins=True)
        vm = self._vm = cast(Any, module_from_spec(library.__spec__))
        exec(_INTERPRETER, vars(vm))
        self._evaluate_operand, vm._evaluate_operand = vm._evaluate_operand, self._operand
        self._evaluate_command, vm._evaluate_command = vm._evaluate_command, self._command
        vm._lookup_chain = self._fields
        vm._invoke_registered_function = self._call
        vm._range_entries = self._entries
        vm._write_text = self._write
        vm.format_value = self._format

    def parse(self, name: str, text: str) -> None:
        """Add a template and those that it defines. Raises TemplateError."""
        self.spend(20 + len(text) / 2 + 5 * text.count("{{"))
        try:
            parsed = parse_template(text, name=name, functions=self._functions, limits=ParserLimits(max_nesting=40))
            program = compile_template(parsed, source=text)
        except (ValueError, RecursionError) as error:
            raise TemplateLimitError("a number or a chain of `else if` is too long", name) from error
        except TemplateSyntaxError as error:
            raise TemplateError(_reword(str(error).partition(": ")[2]), f"{name}:{error.line}") from error
        for each in (program, *program.definitions):
            if each.instructions or each is program or each.name not in self._programs:
                instructions = _Instructions(each.instructions)
                instructions.spend = self.spend
                self._programs[each.name] = replace(each, instructions=instructions)

    def execute(self, name: str, data: Any) -> str:
        """Run a parsed template and return its output. Raises TemplateError."""
        if name not in self._programs:
            raise TemplateError(f'template: no template {go_quote(name)} associated with template "gotpl"')
        output = StringIO()
        try:
            with self._nested():
                program = self._programs[name]
                self._vm.render_program_to(program, output, data, functions=self._functions, _namespace=self._programs)
        except ValueError as error:
            raise TemplateLimitError(f"a number in {name} is too long") from error
        except TemplateExecutionError as error:
            location = f"{error.source_name}:{error.line}:{(error.column or 1) - 1}"
            raise TemplateError(_reword(error.message), location, f'executing "{error.template_name}"') from None
        return output.getvalue()

    def spend(self, steps: float) -> None:
        """Charge *steps*. Raises TemplateLimitError if the budget is used up."""
        self.steps += steps
        if self.steps > MAX_STEPS:
            raise TemplateLimitError("the simulator's step limit for templates is exceeded; check for a large loop")

    def allocate(self, size: float) -> None:
        """Charge for a value of *size* characters. Raises TemplateLimitError."""
        if size > MAX_SIZE:
            raise TemplateLimitError(f"a value exceeds the simulator's limit of {MAX_SIZE:,} characters")
        self.spend(max(size, 0) / _CHARACTERS_PER_STEP)

    @contextmanager
    def _nested(self) -> Iterator[None]:
        if self._depth >= MAX_DEPTH:
            raise TemplateLimitError(f"calls are nested more than {MAX_DEPTH} deep; check for endless recursion")
        self._depth += 1
        try:
            yield
        finally:
            self._depth -= 1

    # The hooks, with the signatures of the functions that they replace.

    def _operand(self, operand: Operand, context: Any) -> Any:
        self.spend(1 + len(operand.fields))
        try:
            if operand.pipeline is None:
                return self._evaluate_operand(operand, context)
            with self._nested():
                return self._evaluate_operand(operand, context)
        except TemplateError as error:
            # Go points at the second name of a chain.
            text = _source(operand)
            _locate(error, context, text, max(text.find(".", 1), 0))
            raise

    def _command(self, command: CompiledCommand, context: Any, *, piped: Any) -> Any:
        try:
            return self._evaluate_command(command, context, piped=piped)
        except TemplateError as error:
            operands = command.arguments[:1] if isinstance(error, _ArgumentError) else command.arguments
            _locate(error, context, " ".join(map(_source, operands)), 0)
            raise

    def _fields(self, value: Any, names: tuple[str, ...], context: Any) -> Any:
        if value is None and names:
            return None
        for index, name in enumerate(names):
            if name[0].isupper() and hasattr(value, name):
                # A method may look at every item.
                self.spend(len(value) / 10 if isinstance(value, dict | list) else 0)
                value = getattr(value, name)
                if callable(value) and index < len(names) - 1:
                    value = self._call(name, value, [])
            elif value is None:
                raise TemplateError(f"nil pointer evaluating interface {{}}.{name}")
            elif not isinstance(value, dict):
                raise TemplateError(f"can't evaluate field {name} in type interface {{}}")
            elif name in value or self._missing_key == "zero":
                value = value.get(name)
            elif self._missing_key == "error":
                raise TemplateError(f"map has no entry for key {go_quote(name)}")
            else:
                return None
        return value

    def _call(self, name: str, function: Callable[..., Any], arguments: list[Any], *_: Any) -> Any:
        nil = UNTYPED_NIL if name in ("print", "printf", "println") else None
        arguments = [nil if value is None or value is UNTYPED_NIL else value for value in arguments]
        _check_arguments(name, function, arguments)
        measured = [value for value in arguments if isinstance(value, str) or name not in _SHALLOW]
        self.allocate(size := json_size(measured, MAX_SIZE))
        if name == "printf":
            self.allocate(_printf_size(str(arguments[0]), arguments, size))
        try:
            result = unwrap_function_result(function(*arguments))
        except TemplateLimitError:
            raise
        # The library's functions raise whatever Python does for a bad argument.
        except Exception as error:
            problem = str(error) if isinstance(error, K8sCourseError) else _reword(str(error))
            raise TemplateError(f"error calling {name}: {problem}") from error
        if name not in _SHALLOW:
            self.allocate(json_size(result, MAX_SIZE))
        return None if result is INVALID else result

    def _entries(self, value: Any, bindings: int = 0) -> Iterable[tuple[Any, Any]]:
        if isinstance(value, str | float | bool):
            raise TemplateExecutionError(f"range can't iterate over {self._format(value)}")
        self.spend(len(value) if isinstance(value, dict) else 0)
        return cast(Any, sync_vm)._range_entries(value, bindings)

    def _format(self, value: Any, *_: Any) -> str:
        self.allocate(json_size(value, MAX_SIZE))
        return sync_vm.format_value(value)

    def _write(self, output: StringIO, text: str) -> None:
        self.allocate(len(text) if output.tell() <= MAX_SIZE else output.tell())
        output.write(text)


class _Instructions(tuple[Any, ...]):
    """The instructions of a template. Fetching one costs a step."""

    spend: Callable[[float], None]

    def __getitem__(self, index: Any) -> Any:
        self.spend(1)
        return super().__getitem__(index)


def _reword(message: str) -> str:
    for pattern, replacement in _GO_MESSAGES.items():
        if re.match(pattern, message):
            return re.sub(pattern, replacement, message, count=1)
    return message


def _equal(first: Any, second: Any, *others: Any) -> bool:
    """Go's `eq`. Unlike in the library, nil can be compared with anything."""
    for other in (second, *others):
        types = [_GO_TYPES.get(type(value), "string") for value in (first, other) if value is not None]
        if len(set(types)) > 1:
            raise TypeError(f"incompatible types for comparison: {' and '.join(types)}")
        if len(types) > 1 and isinstance(first, list | dict):
            raise TypeError(f"non-comparable type {types[0]}")
        if first == other:
            return True
    return False


def _not_equal(first: Any, second: Any) -> bool:
    return not _equal(first, second)


def _check_arguments(name: str, function: Callable[..., Any], arguments: list[Any]) -> None:
    """Check the arguments against the function's annotations, and replace nil with an empty map where Go does."""
    if (spec := call_spec(function)) is None:
        return
    if problem := spec.arity_error(name, len(arguments)):
        raise _ArgumentError(problem)
    for index, value in enumerate(arguments):
        expected = (*spec.positional_annotations[index : index + 1], spec.variadic_annotation)[0]
        if expected in (str, int, bool) and not isinstance(value, cast(type, expected)):
            actual = _GO_TYPES.get(type(value), "interface {}")
            raise _ArgumentError(
                f"invalid value; expected {_GO_TYPES[expected]}"
                if value is None
                else f"wrong type for value; expected {_GO_TYPES[expected]}; got {actual}"
            )
        if value is None and name in _MAP_FUNCTIONS and (index == 0 or _MAP_FUNCTIONS[name]):
            arguments[index] = {}


def _printf_size(template: str, arguments: list[Any], size: int) -> int:
    """Return an upper bound for the output. A width applies to each item of a list, and `%[1]v` repeats an argument."""
    verbs = "".join(re.findall(r"%[^a-zA-Z%]*", template))
    widths = [int(digits[:9]) for digits in re.findall(r"\d+", verbs)]
    if "*" in verbs:
        widths += [abs(value) * verbs.count("*") for value in arguments if isinstance(value, int)]
    has_items = any(isinstance(value, list | dict) for value in arguments)
    return sum(widths) * (size if has_items else 1) + verbs.count("[") * size


def _source(operand: Operand) -> str:
    """Return an operand as it is usually written."""
    fields = "".join(f".{name}" for name in operand.fields)
    if operand.pipeline is not None:
        commands = (" ".join(map(_source, command.arguments)) for command in operand.pipeline.commands)
        return f"({' | '.join(commands)}){fields}"
    if operand.kind is OperandKind.STRING:
        return go_quote(str(operand.value))
    words = {OperandKind.DOT: ".", OperandKind.NIL: "nil", OperandKind.BOOL: str(operand.value).lower()}
    return words.get(operand.kind) or f"{operand.value or ''}{fields}"


def _locate(error: TemplateError, context: Any, node: str, offset: int) -> None:
    """Add the position of *node* in the current pipeline to an error that has none."""
    if error.location:
        return
    place = context.location
    source = place.source.encode()
    start = source.find(node.encode(errors="replace"), place.position, place.position + 1000)
    lines = source[: start + offset if start >= 0 else place.position].split(b"\n")
    error.location = f"{place.source_name}:{len(lines)}:{len(lines[-1])}"
    error.context = f"executing {go_quote(place.template_name)} at <{node}>"

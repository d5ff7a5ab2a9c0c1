"""jq on the purejq library, isolated from the host and subject to the script's limits."""

import json
import re
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from importlib import import_module
from threading import Lock
from types import FrameType, SimpleNamespace
from typing import Any

from k8scourse.kube.shell.limits import Budget, check_size, join
from k8scourse.kube.shell.machine import SECOND, Machine, ProgramResult
from k8scourse.kube.shell.options import Options
from k8scourse.kube.shell.regex import compile_re2
from k8scourse.kube.shell.text_programs import Inputs
from k8scourse.kube.shell.words import UnsupportedScriptError

# These replace the builtins that use the host's environment, clock or streams, or allocate unbounded memory at once.
_PRELUDE = (
    "def env: $ENV; def now: $__now; def localtime: gmtime; def strflocaltime(f): strftime(f); "
    "def debug: .; def debug(f): .; def stderr: .; def add: reduce .[] as $x (null; . + $x); def add(f): [f] | add; "
    'def join($s): [.[] | $s, if . == null then "" else tostring end][1:] | add // ""; '
)
_OPTIONS = "r,raw-output j,join-output c,compact-output n,null-input s,slurp e,exit-status S,sort-keys R,raw-input M C"
_NON_SPACE = re.compile(r"\S")
_LIBRARY_LOCK = Lock()


def jq(argv: Sequence[str], machine: Machine, elapsed: int) -> ProgramResult:
    """Run a jq program."""
    library: Any = import_module("purejq")
    words = list(argv)
    variables: dict[str, Any] = {"ENV": machine.variables, "__now": (machine.now + elapsed) // SECOND}
    while index := next((index for index, word in enumerate(words) if word in ("--arg", "--argjson")), 0):
        machine.budget.spend(len(words))
        flag, name, value = words[index : index + 3]
        variables[name] = value if flag == "--arg" else json.loads(value)
        del words[index : index + 3]
    options = Options(words, _OPTIONS)
    source, *paths = options.operands or ["."]
    machine.budget.spend(len(source) / 10)
    inputs, output, code, error = Inputs("jq", paths, machine), list[str](), 4 * ("e" in options), ""
    values = iter(inputs.lines) if "R" in options else _documents(inputs.text)
    encode = library.encode if "c" in options else library.encode_pretty
    try:
        with _sandbox(library, machine.budget):
            program = library.compile(_PRELUDE + (source.strip() or "."))
            values = iter([inputs.text if "R" in options else list(values)]) if "s" in options else values
            for value in [None] if "n" in options else values:
                for result in program.run(value, inputs=values, vars=variables):
                    is_raw = isinstance(result, str) and ("r" in options or "j" in options)
                    text = result if is_raw else encode(result, sort_keys="S" in options)
                    output.append(text if "j" in options else f"{text}\n")
                    code = int("e" in options and (result is None or result is False))
    except library.JqParseError as failure:
        code, error = 3, f"jq: error: {failure}\njq: 1 compile error\n"
    except (library.JqError, json.JSONDecodeError) as failure:
        code, error = 5, f"jq: error (at <stdin>:0): {failure}\n"
    except library.Halt as halt:
        code = int(halt.code) & 255
    except (TypeError, LookupError, AttributeError, ArithmeticError) as failure:
        raise UnsupportedScriptError(f"jq {source}") from failure
    return ProgramResult(2 if inputs.errors else code, join(output), errors=inputs.errors + error)


def _documents(text: str) -> Iterator[Any]:
    position = 0
    while start := _NON_SPACE.search(text, position):
        value, position = json.JSONDecoder().raw_decode(text, start.start())
        yield value


def _compile(source: str, flags: int = 0) -> re.Pattern[str]:
    if flags & ~re.IGNORECASE:
        raise UnsupportedScriptError("jq with regular expression flags other than g and i")
    return compile_re2(source, ignores_case=bool(flags))


@contextmanager
def _sandbox(library: Any, budget: Budget) -> Iterator[None]:
    """Meter the library's calls and replace its backtracking regular expressions. It has no hooks for either."""

    def meter(frame: FrameType, event: str, value: Any) -> None:
        name = frame.f_code.co_name
        if event == "return":
            is_new_list = type(value) is list and name in (
                "add_values",
                "set_path",
                "slice_value",
                "_explode",
                "_split_plain",
            )
            size = len(value) if type(value) is str or is_new_list else value.bit_length() if type(value) is int else 0
            # Indentation grows with the depth of a value.
            budget.allocate(60 + size + (20 * frame.f_locals["depth"] if name == "_enc_pretty" else 0))
        elif event == "call" and name == "_repeat_string":
            check_size(len(frame.f_locals["s"]) * frame.f_locals["n"])
        elif event == "call" and name == "set_path":
            check_size(sum(index for index in frame.f_locals["path"][:1] if isinstance(index, int | float)))

    builtins: Any = import_module("purejq.builtins")
    with _LIBRARY_LOCK:
        library.compile(".")  # Load the library's own prelude at no charge.
        previous, builtins._re = sys.getprofile(), SimpleNamespace(**{**vars(re), "compile": _compile})
        sys.setprofile(meter)
        try:
            yield
        finally:
            sys.setprofile(previous if callable(previous) else None)
            builtins._re = re

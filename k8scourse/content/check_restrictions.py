"""Refuses a check that would leak, could never fail, or could get another result on another computer."""

import ast
from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.tasks.variant_reads import Keys, variant_reads

_MODULES = frozenset(
    {
        *("__future__", "abc", "base64", "bisect", "collections", "contextlib", "copy", "csv", "dataclasses"),
        *("datetime", "decimal", "difflib", "enum", "fnmatch", "fractions", "functools", "gzip", "hashlib", "heapq"),
        *("html", "http", "io", "ipaddress", "itertools", "json", "math", "operator", "posixpath", "pprint", "re"),
        *("shlex", "statistics", "string", "textwrap", "tomllib", "typing"),
        *("collections.abc", "urllib.parse", "yaml"),
    }
)
"""The modules that only compute, and that learners and the autograder have."""
_HOST_FUNCTIONS = frozenset({"__import__", "breakpoint", "eval", "exec", "hash", "id", "input", "open"})
_CLOCKS = frozenset({"now", "today", "utcnow"})

_NEW_NAMES = frozenset(
    {
        *("ImportCycleError", "frozendict", "sentinel", "take_bytes", "prefixmatch", "SPEC_VERSION", "ALL_BUT_LAST"),
        *("fmax", "fmin", "integer", "isnormal", "issubnormal", "signbit", "NoExtraItems", "TypeForm", "disjoint_base"),
    }
)
"""What Python 3.15 has added to the built-ins and to those modules."""
_NEW_ARGUMENTS = {
    "code": ("canonical", "ignorechars", "padded", "wrapcol"),
    "load": ("array_hook",),
    "loads": ("array_hook",),
    "pformat": ("expand",),
    "unified_diff": ("color",),
    "parse": ("keep_empty", "missing_as_none"),
    "split": ("keep_empty", "missing_as_none"),
    "TypedDict": ("closed", "extra_items"),
}
"""The arguments that it has added, by the end of the function's name."""
_OLDER_PYTHON = "needs Python 3.15, but the autograder, Binder and the static site have 3.14; write it another way"
_USE_CLUSTER = 'use only `cluster`, which has `time`, and waits with `run("30s")`'


def check_problems(code: str, variables: Mapping[str, Any]) -> Iterator[tuple[int, str]]:
    """Yield the line of each problem in a goal's code, and its remedy. Learners get the *variables* that it reads."""
    tree = ast.parse(code)
    own_names = set(_bound_names(tree))
    for node in ast.walk(tree):
        if problem := _import_problem(node) or _host_problem(node, own_names) or _slip(node):
            yield getattr(node, "lineno", 1), problem
        if feature := _new_feature(node, own_names):
            yield getattr(node, "lineno", 1), f"{feature} {_OLDER_PYTHON}"
    for keys, line in variant_reads(tree):
        if fields := _unread_fields(keys, variables):
            example = "variant" + "".join(f'["{key}"]' if isinstance(key, str) else f"[{key}]" for key in fields)
            text = "learners would get every field of this variable, and one may give the answer away"
            yield line, f"{text}; read each field by its name, as in `{example}`"


def _bound_names(tree: ast.AST) -> Iterator[str]:
    for node in ast.walk(tree):
        match node:
            case ast.Name(name, ast.Store()) | ast.arg(name) | ast.FunctionDef(name) | ast.ClassDef(name):
                yield name


def _import_problem(node: ast.AST) -> str:
    match node:
        case ast.Import(aliases):
            modules = [alias.name for alias in aliases]
        case ast.ImportFrom("urllib" | "http" as package, aliases):
            modules = [f"{package}.{alias.name}" for alias in aliases if not alias.name.startswith("HTTP")]
        case ast.ImportFrom(module):
            modules = [module or "."]
        case _:
            return ""
    for module in modules:
        if module not in _MODULES and module.partition(".")[0] != "k8scourse":
            allowed = "a check can import k8scourse, yaml, and modules that only compute, such as json and re"
            return f"with `{module}`, an answer could get different results on different computers; {allowed}"
    return ""


def _host_problem(node: ast.AST, own_names: set[str]) -> str:
    match node:
        case ast.Name(name) if name in _HOST_FUNCTIONS - own_names:
            return f"with `{name}`, an answer could get different results on different computers; {_USE_CLUSTER}"
        case ast.Call(ast.Attribute(attr=name)) | ast.Attribute(ast.Name("date" | "datetime"), name) if name in _CLOCKS:
            return f"`{name}()` reads the real time, so an answer could get different results; {_USE_CLUSTER}"
        case ast.Call(ast.Attribute(attr="fromtimestamp"), [_], []) | ast.Call(
            ast.Attribute(attr="astimezone"), [], []
        ):
            return "this uses the computer's time zone, so an answer could get different results; pass `datetime.UTC`"
    return ""


def _slip(node: ast.AST) -> str:
    match node:
        case ast.Assert(ast.Tuple([_, *_])):
            return "an `assert` of a tuple never fails; remove the parentheses around the test and its message"
        case ast.Assert(ast.GeneratorExp()):
            return "an `assert` of a generator never fails; write `all(...)` or `any(...)`"
        case ast.Assert(ast.JoinedStr() | ast.Constant(str())):
            return "this `assert` has a message, but no test; write `assert TEST, MESSAGE`"
        case ast.Assert(test) | ast.If(test) if _is_bare_command(test):
            return "the result of a command is true even if the command has failed; add `.ok`"
    return ""


def _is_bare_command(test: ast.expr) -> bool:
    match test:
        case ast.UnaryOp(ast.Not(), operand):
            return _is_bare_command(operand)
        case ast.BoolOp(values=values):
            return any(map(_is_bare_command, values))
        case ast.Call(ast.Attribute(attr="kubectl" | "shell" | "etcdctl")):
            return True
    return False


def _new_feature(node: ast.AST, own_names: set[str]) -> str:
    match node:
        case ast.ListComp(ast.Starred()) | ast.SetComp(ast.Starred()) | ast.GeneratorExp(ast.Starred()):
            return "`*` in a comprehension"
        case ast.DictComp(value=value) if not value:
            return "`**` in a comprehension"
        case ast.Import() | ast.ImportFrom() if getattr(node, "is_lazy", False):
            return "`lazy`"
        case ast.MatchValue() | ast.MatchMapping() if any(isinstance(inner, ast.UAdd) for inner in ast.walk(node)):
            return "a plus sign before a number in a pattern"
        case ast.Name(name) | ast.Attribute(attr=name) | ast.alias(name) if name in _NEW_NAMES - own_names:
            return f"`{name}`"
        case ast.Call(ast.Name(name) | ast.Attribute(attr=name), _, keywords) if name not in own_names:
            new = [argument for end, added in _NEW_ARGUMENTS.items() if name.endswith(end) for argument in added]
            return next((f"`{keyword.arg}=`" for keyword in keywords if keyword.arg in new), "")
    return ""


def _unread_fields(keys: Keys, variables: Mapping[str, Any]) -> Keys:
    """Return the keys of one field, if a read ends at a value that has named fields."""
    for name, rule in variables.items():
        if keys[:1] not in ((), (name,)):
            continue
        shuffled = [] if isinstance(rule, list) else rule.get("shuffle", [])
        for value in rule if isinstance(rule, list) else [[item] * len(shuffled) for item in shuffled]:
            if field := _first_field(_at(value, keys[1:])):
                return name, *keys[1:], *field
    return ()


def _at(value: Any, keys: Keys) -> Any:
    try:
        for key in keys:
            value = value[key]
    except LookupError, TypeError:
        return None
    return value


def _first_field(value: Any) -> Keys:
    if isinstance(value, list):
        return next(((index, *field) for index, item in enumerate(value) if (field := _first_field(item))), ())
    return tuple(value)[:1] if isinstance(value, Mapping) else ()

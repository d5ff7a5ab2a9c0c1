"""Reads `checks.py`, and gives each goal with `check: NAME` only the code that its function needs. Nothing is run.

    LIMIT = 5                       goal["code"] for `check: grows` has LIMIT and `grows`, on their own lines
    def grows(cluster, variant):    goal["variant"] is {"seconds": "$(seconds)"}, if it reads variant["seconds"]
    def other(cluster):

The code is a part of its goal. So it counts for the task's version, and a handout that leaves out a hidden goal also
leaves out the helpers, the constants and the variables that only that goal uses. The grader runs the same excerpts.
"""

import ast
import symtable
import tokenize
import warnings
from collections.abc import Iterator, Mapping
from functools import cache
from io import StringIO
from typing import Any

from k8scourse.content.folders import content_dir
from k8scourse.errors import K8sCourseError
from k8scourse.scenario.diagnostics import suggest
from k8scourse.tasks.model import CHECKS_FILE, Task
from k8scourse.tasks.variant_reads import variant_reads
from k8scourse.tasks.variants import escape_variables


class ChecksFileError(K8sCourseError):
    """A problem at a 1-based `line` of the file, with its remedy."""

    def __init__(self, line: int, text: str) -> None:
        super().__init__(text)
        self.line = line


class ChecksFile:
    """The top-level statements of the file, by the names that they define. Raises ChecksFileError."""

    def __init__(self, text: str) -> None:
        try:
            with warnings.catch_warnings(action="ignore"):  # `check_problems` reports those that matter.
                compile(text, "checks.py", "exec", dont_inherit=True)  # Parsing alone accepts a misplaced `return`.
        except SyntaxError as error:
            raise ChecksFileError(error.lineno or 1, f"is not valid Python: {error.msg}") from None
        self._text = _without_comments(text)
        self._statements: dict[str, list[ast.stmt]] = {}
        for statement in ast.parse(self._text).body:
            for name in _defined_names(statement):
                earlier = self._statements.setdefault(name, [])
                if earlier and not isinstance(statement, ast.Import):
                    raise ChecksFileError(statement.lineno, f"defines `{name}` a second time; rename one of them")
                earlier.append(statement)

    def goal_keys(self, name: str, variables: Mapping[str, Any]) -> dict[str, Any]:
        """Return the keys `code` and `variant` for a goal that names a function."""
        self._require_check(name)
        used = {}
        for keys, line in variant_reads(ast.Module(self._needed_by(name), [])):
            for variable in map(str, keys[:1]):
                if variable not in variables:
                    remedy = suggest(variable, list(variables)) if variables else "add it under `variables`"
                    raise ChecksFileError(line, f"`{variable}` is not a variable; {remedy}")
                used[variable] = f"$({variable})"
        return {"code": escape_variables(self.code_of(name)), "variant": used}

    @property
    def names(self) -> list[str]:
        """The names that the file defines."""
        return list(self._statements)

    def code_of(self, name: str) -> str:
        """Return the code that a name needs."""
        return self._excerpt(self._needed_by(name))

    def require_private(self, hidden: str, visible: str) -> None:
        """Raise ChecksFileError if the check of a visible goal would take that of a hidden one to the learners."""
        [function] = self._statements[hidden]
        if function in self._needed_by(visible):
            text = f"`{hidden}` tests a hidden goal, but learners would get it with the visible check `{visible}`"
            raise ChecksFileError(function.lineno, f"{text}; give the hidden goal a function of its own")

    def _require_check(self, name: str) -> None:
        functions = {known: one for known, [one, *_] in self._statements.items() if isinstance(one, ast.FunctionDef)}
        if name not in functions:
            remedy = suggest(name, list(functions)) if functions else f"expected `def {name}(cluster):`"
            raise ChecksFileError(1, f"has no function `{name}`; {remedy}")
        function = functions[name]
        if [one.arg for one in function.args.args] in (["cluster"], ["cluster", "variant"]):
            return
        raise ChecksFileError(function.lineno, f"`{name}` must take `cluster`, or `cluster, variant`")

    def _needed_by(self, name: str) -> list[ast.stmt]:
        needed: set[ast.stmt] = set()
        pending = [name]
        while pending:
            for statement in self._statements.get(pending.pop(), ()):
                if statement not in needed:
                    needed.add(statement)
                    pending += _global_names(symtable.symtable(ast.unparse(statement), "checks.py", "exec"))
        return sorted(needed, key=lambda statement: (statement.lineno, statement.col_offset))

    def _excerpt(self, statements: list[ast.stmt]) -> str:
        """Return the statements on the lines that they have in the file, so that a traceback fits it."""
        excerpt = ""
        for statement in statements:
            decorators = getattr(statement, "decorator_list", [])
            for node in (*decorators, statement):
                missing_lines = node.lineno - 1 - excerpt.count("\n")
                excerpt += "\n" * missing_lines if missing_lines or not excerpt else "; "
                excerpt += f"{'@' if node in decorators else ''}{ast.get_source_segment(self._text, node)}"
        return excerpt + "\n"


def has_only_built_in_checks(task: Task) -> bool:
    """Return whether this installation has each check of a task, line by line, so that nobody needs to trust it."""
    return all(_signature(goal.get("check"), goal["code"]) in _built_in_checks() for goal in task.checks)


@cache
def _built_in_checks() -> frozenset[str]:
    signatures = set()
    for path in content_dir("exercises").glob(f"*/*/{CHECKS_FILE}"):
        file = ChecksFile(path.read_text("utf-8"))
        signatures.update(_signature(name, file.code_of(name)) for name in file.names)
    return frozenset(signatures)


def _signature(name: object, code: object) -> str:
    return repr([name, [line for line in str(code).split("\n") if line]])


def _without_comments(text: str) -> str:
    """A comment may give the answer away, and editing one should not change a task's version."""
    lines = StringIO(text, newline=None).readlines()
    for token in tokenize.generate_tokens(iter(lines.copy()).__next__):
        if token.type == tokenize.COMMENT:
            row, column = token.start
            lines[row - 1] = lines[row - 1][:column].rstrip() + "\n"
    return "".join(lines)


def _defined_names(statement: ast.stmt) -> list[str]:
    match statement:
        case ast.FunctionDef(name) | ast.ClassDef(name) | ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)):
            return [name]
        case ast.Import(names=aliases) | ast.ImportFrom(names=aliases) if aliases[0].name != "*":
            return [alias.asname or alias.name.partition(".")[0] for alias in aliases]
        case ast.Expr(ast.Constant()):
            return []
    problem = "is not an import of names, a plain function, a class or an assignment to one name"
    raise ChecksFileError(
        statement.lineno, f"{problem}, so it is unclear which checks need it; move it into a function"
    )


def _global_names(scope: symtable.SymbolTable) -> Iterator[str]:
    """Yield the top-level names that a statement reads. A local variable with such a name does not count."""
    is_top = scope.get_type() == symtable.SymbolTableType.MODULE
    for symbol in scope.get_symbols():
        if symbol.is_referenced() and symbol.is_global() and not (is_top and symbol.is_assigned()):
            yield symbol.get_name()
    for child in scope.get_children():
        yield from _global_names(child)

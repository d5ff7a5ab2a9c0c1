"""Runs the Python function of a goal on a test cluster, and turns what happens into a `Failure` or no verdict.

    def has_two_pods(cluster):                      Expected `len(cluster.list('pods')) == 2`,
        assert len(cluster.list("pods")) == 2  ->   but `len(cluster.list('pods'))` is 1.

Only a failed assertion of the function is a failure. Each run has new globals, and its time limit counts the iterations
of loops, so the same cluster always gets the same result.
"""

import ast
import inspect
import reprlib
import shlex
import sys
import traceback
from copy import deepcopy
from dataclasses import dataclass, field, replace
from functools import lru_cache
from types import CodeType, FrameType
from typing import Any, NoReturn, Self

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import UNKNOWN_RESPONSE, AnswerBackend
from k8scourse.checking.expect_functions import ExpectationError, UndecidedError
from k8scourse.checking.result import AnswerProblem
from k8scourse.cluster.load import ClusterLoad
from k8scourse.errors import K8sCourseError
from k8scourse.kube.kubectl.output import CommandError, Output
from k8scourse.kube.machinery.unknown import UnknownResultError
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.findings import CommandOutput, FailedAssertion
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.outcome import Failure
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import CHECKS_FILE, Goal

MAX_ITERATIONS = 20_000
"""How often the loops of one check may repeat, all together."""

_VALUE = reprlib.Repr(maxlist=10, maxset=10, maxdict=10, maxlevel=3, maxstring=200, maxother=200)


class UndecidedCheckError(K8sCourseError):
    """A goal's function has reached no verdict, for the reason in `problem`."""

    def __init__(self, problem: AnswerProblem) -> None:
        super().__init__(problem.text)
        self.problem = problem


class LoopLimitError(BaseException):
    """A check has run for too long. `except Exception` in its loop does not catch this."""


@dataclass
class _Run:
    """What one call of a function has done. Its clusters and their forks share it."""

    backend: AnswerBackend
    commands: list[tuple[str, CommandOutput]] = field(default_factory=list)
    obstacle: BaseException | None = None
    """What rules out a verdict, even if the function has caught it."""
    iterations: int = 0

    def stop(self, error: BaseException) -> NoReturn:
        self.obstacle = self.obstacle or error
        raise error

    def count_iteration(self) -> bool:
        self.iterations += 1
        if self.iterations > MAX_ITERATIONS:
            self.stop(LoopLimitError(f"the loops have repeated more than {MAX_ITERATIONS} times"))
        return True


def run_check(goal: Goal, backend: AnswerBackend) -> list[Failure]:
    """Call a goal's function, which may change *backend*, and return its failure. Raises UndecidedCheckError."""
    run = _Run(backend)
    start = backend.now
    try:
        _call(goal, run)
    except KeyboardInterrupt, MemoryError:
        raise
    except BaseException as error:  # noqa: BLE001 (This includes `sys.exit()`.)
        if run.obstacle or not _is_verdict(error):
            raise UndecidedCheckError(_problem(goal, run.obstacle or error)) from None
        frames = _frames(error)
        place = " > ".join(f"{frame.f_code.co_name}:{line}" for frame, line in frames)
        found = FailedAssertion(str(error) or "An assertion of the test has failed.", tuple(run.commands))
        failure = (isinstance(error, ExpectationError) and error.failure) or Failure("missed", "", 0, "", found)
        return [replace(failure, place=place, line=frames[-1][1], time=backend.now, elapsed=backend.now - start)]
    if run.obstacle:
        raise UndecidedCheckError(_problem(goal, run.obstacle))
    return []


def _call(goal: Goal, run: _Run) -> None:
    names: dict[str, Any] = {"__name__": "checks", "__iterate__": run.count_iteration, "__Operands__": _Operands}
    exec(_compiled(goal.code), names)  # Only the teacher's code gets here; see `Handout.definition`.
    function = names[goal.check]
    variant = [_Variant(deepcopy(goal.variant))] if "variant" in inspect.signature(function).parameters else []
    result = function(_TestCluster(run), *variant)
    if result is not None:  # Otherwise, `return False` and a function with `yield` would pass.
        raise TypeError(f"{goal.check} must use `assert` and return nothing, but has returned {type(result).__name__}")


class _Variant(dict[str, Any]):
    def __missing__(self, name: str) -> NoReturn:
        raise LookupError(f'a check gets only the variables that it reads as `variant["{name}"]`')


def _is_verdict(error: BaseException) -> bool:
    """An assertion inside the simulator is a bug, and says nothing about the answer."""
    if not isinstance(error, AssertionError):
        return False
    innermost, _ = list(traceback.walk_tb(error.__traceback__))[-1]
    return isinstance(error, ExpectationError) or not innermost.f_globals["__name__"].startswith("k8scourse.")


def _frames(error: BaseException) -> list[tuple[FrameType, int]]:
    frames = traceback.walk_tb(error.__traceback__)
    return [(frame, line) for frame, line in frames if frame.f_code.co_filename == CHECKS_FILE]


def _problem(goal: Goal, error: BaseException) -> AnswerProblem:
    """Tell the learner only that there is no verdict. An error's message may quote a hidden check."""
    source = goal.code.split("\n")
    lines = ["Traceback (most recent call last):"]
    for frame, line in _frames(error)[-10:]:
        lines += [f'  File "{CHECKS_FILE}", line {line}, in {frame.f_code.co_name}', f"    {source[line - 1].strip()}"]
    trace = "\n".join([*lines, f"{type(error).__name__}: {error}"])
    test = f"the test of the goal `{goal.id}`"
    if isinstance(error, NotSimulatedError | UndecidedError | UnknownResultError):
        text = f"{test} depends on a result that the simulator does not know, so that goal is undecided"
        return AnswerProblem("not simulated", text, traceback=trace)
    if isinstance(error, StepLimitError | LoopLimitError):
        return AnswerProblem("too long", f"{test} does not end in time, so that goal is undecided", traceback=trace)
    return AnswerProblem("defect", f"{test} has stopped with an error, so that goal is undecided", traceback=trace)


# The cluster


class _TestCluster(Cluster):
    """Records commands, and stops at a result that is not known. The learner's aliases and contexts do not apply."""

    def __init__(self, run: _Run) -> None:
        vars(self).update(vars(run.backend.cluster))
        self.control.forget_clients()
        self._run = run

    def fork(self) -> Self:
        """Return an ordinary cluster to functions such as those of `expect`, which judge unknown results themselves."""
        fork = super().fork()
        if sys._getframe(1).f_code.co_filename != CHECKS_FILE:
            fork.__class__ = Cluster  # pyright: ignore[reportAttributeAccessIssue]
        return fork

    def kubectl(self, command: str | list[str], *arguments: Any, check: bool = False, **options: Any) -> Output:
        line = f"kubectl {command if isinstance(command, str) else shlex.join(command)}"
        return self._recorded(line, super().kubectl(command, *arguments, **options), check=check)

    def etcdctl(self, command: str | list[str], *arguments: Any, check: bool = False, **options: Any) -> Output:
        line = f"etcdctl {command if isinstance(command, str) else shlex.join(command)}"
        return self._recorded(line, super().etcdctl(command, *arguments, **options), check=check)

    def shell(self, script: str, *arguments: Any, **options: Any) -> Output:
        try:
            output = super().shell(script, *arguments, **options)
        except CommandError as error:
            return self._recorded(script, error.output, check=True)
        return self._recorded(script, output, check=False)

    def request(self, *arguments: Any, **options: Any) -> RequestTrace:
        trace = super().request(*arguments, **options)
        if trace.is_assumed or trace.unknown:
            self._run.stop(NotSimulatedError(str(trace.unknown or UNKNOWN_RESPONSE)))
        return trace

    def set_metric(self, **entry: Any) -> None:
        self._run.backend.apply_pending_phase()
        super().set_metric(**entry)

    @property
    def load(self) -> ClusterLoad:
        self._run.backend.apply_pending_phase()
        return super().load

    def _kubectl(self, *arguments: Any, guard: Any = None, **options: Any) -> Any:
        is_original = self.view is self._run.backend.cluster.view
        return super()._kubectl(
            *arguments, guard=guard or (self._run.backend.guard if is_original else None), **options
        )

    def _recorded(self, command: str, output: Output, *, check: bool) -> Output:
        if output.missing or output.unknown:
            self._run.stop(NotSimulatedError(output.missing or str(output.unknown)))
        self._run.commands.append((command.strip(), CommandOutput(output.exit_code, output.stdout, output.stderr)))
        if check and not output.ok:
            raise CommandError(output)
        return output


# Assertions without a message, and loops


class _Operands(dict[str, object]):
    """The values that one assertion has compared, by their source."""

    def note[T](self, source: str, value: T) -> T:
        self[source] = value
        return value

    def describe(self, test: str) -> str:
        values = " and ".join(f"`{source}` is `{_shown(value)}`" for source, value in self.items())
        return f"Expected `{test}`, but {values}." if values else f"Expected `{test}`."


def _shown(value: object) -> str:
    # The default form has an address, which differs between runs.
    return type(value).__name__ if " at 0x" in repr(value) else _VALUE.repr(value)


class _Instrumentation(ast.NodeTransformer):
    """Gives a message to each `assert` that has none, and counts the iterations of each loop."""

    def visit_Assert(self, node: ast.Assert) -> list[ast.AST]:
        source = ast.unparse(node.test)
        if node.msg is not None:
            return [self.generic_visit(node)]
        node.test = _noting(node.test)
        node.msg = _call_of("__operands__.describe", ast.Constant(source))
        operands = ast.Assign([ast.Name("__operands__", ast.Store())], _call_of("__Operands__"))
        return [ast.copy_location(operands, node), self.generic_visit(node)]

    def visit_For(self, node: ast.For | ast.While) -> ast.AST:
        node.body.insert(0, ast.Expr(_call_of("__iterate__")))
        return self.generic_visit(node)

    visit_While = visit_For

    def visit_comprehension(self, node: ast.comprehension) -> ast.AST:
        node.ifs.insert(0, _call_of("__iterate__"))
        return self.generic_visit(node)


def _noting(test: ast.expr) -> ast.expr:
    match test:
        case ast.BoolOp(operator, values):
            return ast.BoolOp(operator, list(map(_noting, values)))
        case ast.UnaryOp(ast.Not(), operand):
            return ast.UnaryOp(ast.Not(), _noting(operand))
        case ast.Compare(left, operators, others):
            return ast.Compare(_noting(left), operators, list(map(_noting, others)))
        case ast.Constant():
            return test
    return ast.copy_location(_call_of("__operands__.note", ast.Constant(ast.unparse(test)), test), test)


def _call_of(function: str, *arguments: ast.expr) -> ast.Call:
    name, _, method = function.partition(".")
    owner = ast.Name(name, ast.Load())
    return ast.Call(ast.Attribute(owner, method, ast.Load()) if method else owner, list(arguments))


@lru_cache(maxsize=256)
def _compiled(code: str) -> CodeType:
    tree = ast.fix_missing_locations(_Instrumentation().visit(ast.parse(code)))
    return compile(tree, CHECKS_FILE, "exec", dont_inherit=True, optimize=0)  # `python -O` would drop the assertions.

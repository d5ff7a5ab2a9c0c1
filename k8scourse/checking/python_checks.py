"""Runs the Python function of a goal on a test cluster, and turns what happens into a `Failure` or no verdict.

Check, validation, the grader and the autograder all call `run_check`. Only a failed assertion of the function is a
failure. Each run has new globals and no access to the computer, and its time limit counts the iterations of loops, so
the same cluster always gets the same result.
"""

import inspect
import shlex
import sys
import traceback
from annotationlib import Format
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import deepcopy
from dataclasses import dataclass, field, replace
from functools import partial
from types import FrameType
from typing import TYPE_CHECKING, Any, NamedTuple, NoReturn, Self

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import UNKNOWN_RESPONSE, AnswerBackend
from k8scourse.checking.check_code import AssertionMessage, load_code
from k8scourse.checking.check_evidence import CommandRun, Evidence, Observation, evidence_of
from k8scourse.checking.expect_functions import ExpectationError, UndecidedError
from k8scourse.checking.last_requests import last_requests
from k8scourse.checking.result import AnswerProblem
from k8scourse.cluster.load import ClusterLoad
from k8scourse.errors import K8sCourseError
from k8scourse.host.sandbox import run_sandboxed
from k8scourse.kube.kubectl.output import CommandError, Output
from k8scourse.kube.machinery.unknown import UnknownResultError
from k8scourse.kube.networking.request_trace import RequestTrace
from k8scourse.scenario.findings import FailedAssertion
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.scenario.outcome import Failure
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import CHECKS_FILE, Goal

if TYPE_CHECKING:
    from k8scourse.analysis.access.permissions import Permission
    from k8scourse.analysis.policies.connections import ConnectionCheck

MAX_ITERATIONS = 20_000
"""How often the loops of one check may repeat, all together."""


class FailedCommand(NamedTuple):
    """A command of a check that has failed, at a line of the file."""

    line: int
    command: str
    error: str


_failed_commands: ContextVar[list[FailedCommand] | None] = ContextVar("failed_commands", default=None)


@contextmanager
def failed_commands() -> Iterator[list[FailedCommand]]:
    """Collect the commands that fail in the checks that run meanwhile."""
    commands: list[FailedCommand] = []
    with _failed_commands.set(commands):
        yield commands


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
    observations: list[Observation] = field(default_factory=list)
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
        run_sandboxed(partial(_call, goal, run))
    except KeyboardInterrupt, MemoryError:
        raise
    except BaseException as error:  # noqa: BLE001 (This includes `sys.exit()`.)
        if run.obstacle or not _is_verdict(error):
            raise UndecidedCheckError(_problem(goal, run.obstacle or error)) from None
        frames = _frames(error)
        place = " > ".join(f"{frame.f_code.co_name}:{line}" for frame, line in frames)
        failure = (isinstance(error, ExpectationError) and error.failure) or _failed_assertion(error, run)
        return [replace(failure, place=place, line=frames[-1][1], time=backend.now, elapsed=backend.now - start)]
    if run.obstacle:
        raise UndecidedCheckError(_problem(goal, run.obstacle))
    return []


def _failed_assertion(error: BaseException, run: _Run) -> Failure:
    seen = Evidence()
    if error.args and isinstance(message := error.args[0], AssertionMessage):
        seen = evidence_of(message.tested, run.observations, run.backend.cluster)
    found = FailedAssertion(str(error) or "An assertion of the test has failed.", seen.output, seen.because)
    return Failure("missed", "", 0, "", found, reason=seen.reason, command=seen.command)


def _call(goal: Goal, run: _Run) -> None:
    function = load_code(goal.code, run.count_iteration)[goal.check]
    # Annotations stay unevaluated, as in a plain call, because the excerpt lacks the imports that only they use.
    parameters = inspect.signature(function, annotation_format=Format.STRING).parameters
    variant = [_Variant(deepcopy(goal.variant))] if "variant" in parameters else []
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
    """Records results, and stops at a result that is not known. The learner's aliases and contexts do not apply."""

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
        return self._recorded(line, partial(super().kubectl, command, *arguments, **options), check=check)

    def etcdctl(self, command: str | list[str], *arguments: Any, check: bool = False, **options: Any) -> Output:
        line = f"etcdctl {command if isinstance(command, str) else shlex.join(command)}"
        return self._recorded(line, partial(super().etcdctl, command, *arguments, **options), check=check)

    def shell(self, script: str, *arguments: Any, **options: Any) -> Output:
        return self._recorded(script, partial(super().shell, script, *arguments, **options), check=False)

    def request(self, *arguments: Any, **options: Any) -> RequestTrace:
        trace = super().request(*arguments, **options)
        if trace.is_assumed or trace.unknown:
            self._run.stop(NotSimulatedError(str(trace.unknown or UNKNOWN_RESPONSE)))
        return self._observed(trace)

    def connect(self, *arguments: Any, **options: Any) -> ConnectionCheck:
        return self._observed(super().connect(*arguments, **options))

    def can_i(self, *arguments: Any, **options: Any) -> Permission:
        from k8scourse.views.access import why  # It makes the same decision, and keeps the reason for a denial.

        return self._observed(why(self, *arguments, **options))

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

    def _observed[T](self, result: T, command: CommandRun | None = None) -> T:
        is_original = self.view is self._run.backend.cluster.view
        self._run.observations.append(Observation(result, self.revision if is_original else None, command))
        return result

    def _recorded(self, command: str, run: Callable[[], Output], *, check: bool) -> Output:
        earlier = last_requests(self)
        try:
            output = run()
        except CommandError as error:
            output = error.output
            check = True
        if output.missing or output.unknown:
            self._run.stop(NotSimulatedError(output.missing or str(output.unknown)))
        self._observed(output, CommandRun(command.strip(), earlier, last_requests(self)))
        if (output.failures or not output.ok) and (failed := _failed_commands.get()) is not None:
            stack = traceback.walk_stack(sys._getframe())
            line = next(line for frame, line in stack if frame.f_code.co_filename == CHECKS_FILE)
            failed.append(FailedCommand(line, command.strip(), output.stderr.strip()))
        if check and not output.ok:
            raise CommandError(output)
        return output

"""The scenario runner (see tests/conformance/README.md)."""

import traceback
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, TypeVar

from k8scourse.kube.addons.addon import names
from k8scourse.kube.machinery.status import ApiError
from k8scourse.scenario.backend import Backend, KindNotServedError
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.findings import FailedAction, FailedExpectation
from k8scourse.scenario.keywords import NotSimulatedError, UndefinedNameError, UnmetExpectation
from k8scourse.scenario.model import LocatedValue, Path, Scenario, only_item, show_path
from k8scourse.scenario.outcome import Failure, FailureKind, ScenarioResult
from k8scourse.scenario.response import ActionResponse
from k8scourse.scenario.rules import may_fail, merged_config, merged_given
from k8scourse.scenario.vocabulary import KEYWORDS
from k8scourse.simulation.engine import StepLimitError
from k8scourse.simulation.journal import Reason

T = TypeVar("T")

BackendFactory = Callable[[Mapping[str, Any]], Backend]
"""Creates a backend from a scenario's ``cluster`` mapping."""

SUPPORTED_ADDONS: frozenset[str] = frozenset(names())
"""The addons that the simulator can install. A scenario that ``needs`` any other is skipped."""


def run_scenario(scenario: Scenario, build: BackendFactory) -> ScenarioResult:
    """Run one scenario on a new backend. Failures are returned, not raised."""
    missing = [part for part in scenario.needs if part not in SUPPORTED_ADDONS]
    if missing:
        return ScenarioResult(scenario, "skip", reason=f"needs {', '.join(missing)}, not simulated yet")
    failures = tuple(ScenarioRun(scenario, build).failures())
    return ScenarioResult(scenario, "FAIL" if failures else "ok", failures)


def run_scenarios(scenarios: Iterable[Scenario], build: BackendFactory) -> Iterator[ScenarioResult]:
    """Run each scenario on its own backend and yield the results."""
    for scenario in scenarios:
        yield run_scenario(scenario, build)


@dataclass(slots=True)
class ScenarioRun:
    """One execution of a scenario. ``context`` and ``start`` are set once the backend exists.

    Further expectations can be evaluated against the final state after `failures` is exhausted.
    """

    scenario: Scenario
    build: BackendFactory
    context: ScenarioContext | None = None
    start: int = 0
    stopped: bool = False
    """Whether a rejected object or a failed action ended the run early."""
    compares_by_value: bool = False

    def failures(self) -> Iterator[Failure]:
        """Run ``given``, ``do`` and ``expect`` and yield the failures. A rejected object or failed action ends the
        run.
        """
        yield from self.run_actions()
        if not self.stopped:
            yield from self.evaluate_all(self.scenario.expect)

    def run_actions(self) -> Iterator[Failure]:
        """Run ``given`` and ``do``. The ``expect`` section only determines which actions may fail."""
        path = (*self.scenario.path, "cluster")
        try:
            given = merged_given(self.scenario)
            backend = self._attempt(
                lambda: self.build(merged_config(self.scenario)), path, "a valid cluster configuration"
            )
        except _Stop as stop:
            self.stopped = True
            yield self._failure(stop)
            return
        except UndefinedNameError as error:
            self.stopped = True
            yield self._failure(_Stop("missed", (*self.scenario.path, "use"), "fixtures of this file", str(error)))
            return
        self.context = ScenarioContext(backend, compares_by_value=self.compares_by_value)
        self.start = backend.now
        backend.settle()
        try:
            self._load_objects(given)
            for index, located in enumerate(self.scenario.do):
                yield from self._step(index, located)
        except _Stop as stop:
            self.stopped = True
            yield self._failure(stop)

    @property
    def _context(self) -> ScenarioContext:
        if self.context is None:
            raise RuntimeError("the backend has not been created")
        return self.context

    def _load_objects(self, given: Iterable[LocatedValue]) -> None:
        context = self._context

        def load_fixture(obj: Mapping[str, Any]) -> ActionResponse:
            answer = context.backend.load_fixture(context.expand_placeholders(obj))
            context.backend.settle()
            return answer

        for located in given:
            expected = f"the object is accepted: {_kind_and_name(located.value)}"
            answer = self._attempt(partial(load_fixture, located.value), located.path, expected)
            if not answer.ok:
                raise _Stop("refused", located.path, expected, answer)

    def _step(self, index: int, located: LocatedValue) -> Iterator[Failure]:
        name, argument = only_item(located.value)
        if name == "check":
            path = (*located.path, "check")
            yield from self.evaluate_all(LocatedValue(item, (*path, i)) for i, item in enumerate(argument))
            return
        answer = self._attempt(partial(self._act, name, argument), located.path, FailedAction(name, argument))
        if answer is not None and not answer.ok and not may_fail(self.scenario, index):
            raise _Stop("refused", located.path, FailedAction(name, argument, answered=True), answer)

    def _act(self, name: str, argument: Any) -> ActionResponse | None:
        context, word = self._context, KEYWORDS[name]
        filled = context.expand_placeholders(argument) if word.fills else argument
        answer = word.handler(context, filled)
        context.backend.settle()
        if answer is None:
            return None
        if isinstance(filled, dict) and isinstance(filled.get("as"), str):
            context.responses[filled["as"]] = answer
        if word.has_response:
            context.last = answer
        return answer

    def evaluate_all(self, expectations: Iterable[LocatedValue]) -> Iterator[Failure]:
        """Yield a failure for each unmet expectation, without modifying the cluster."""
        for located in expectations:
            name, argument = only_item(located.value)
            expected = FailedExpectation(name, argument)
            try:
                miss = self._attempt(partial(self._evaluate, name, argument), located.path, expected)
            except _Stop as stop:
                yield self._failure(stop)
                continue
            if miss is not None:
                stop = _Stop("missed", located.path, expected, miss.found)
                failure = self._failure(stop, self._explain(miss), miss.reason)
                failure = replace(failure, after=self._context.last)
                yield replace(failure, about=miss.about, command=miss.command, shows=miss.shows, behind=miss.behind)

    def _evaluate(self, name: str, argument: Any) -> UnmetExpectation | None:
        return KEYWORDS[name].handler(self._context, self._context.expand_placeholders(argument))

    def _explain(self, miss: UnmetExpectation) -> str:
        if miss.about is None:
            return ""
        try:
            return self._attempt(partial(self._context.backend.why, *miss.about), (), None)
        except _Stop as stop:
            return f"no explanation is available: {stop.found}"

    def _attempt(self, act: Callable[[], T], path: Path, expected: object) -> T:
        """Call *act*, converting any error to a step failure."""
        try:
            return act()
        except ApiError as error:
            raise _Stop("refused", path, expected, f"{error.reason}: {error}") from error
        except NotSimulatedError as error:
            raise _Stop("not simulated", path, expected, str(error)) from error
        except (UndefinedNameError, KindNotServedError) as error:
            raise _Stop("missed", path, expected, str(error)) from error
        except StepLimitError:
            # Only the caller sets a step limit, so let the caller handle it.
            raise
        except Exception as error:
            # A simulator bug fails this scenario; the others still run.
            place = traceback.extract_tb(error.__traceback__)[-1]
            where = f"{place.filename.rpartition('k8scourse/')[2]}:{place.lineno}"
            found = f"internal simulator error: {type(error).__name__}: {error} ({where})"
            raise _Stop("defect", path, expected, found) from error

    def _failure(self, stop: _Stop, why: str = "", reason: Reason | None = None) -> Failure:
        path = stop.path
        own = len(self.scenario.path)
        inside = path[own:] if path[:own] == self.scenario.path else path
        now = self.context.backend.now if self.context is not None else None
        elapsed = now - self.start if now is not None else None
        line = self.scenario.file.line(path)
        if isinstance(stop.found, ActionResponse):
            reason = stop.found.reason
        return Failure(stop.kind, show_path(inside), line, stop.expected, stop.found, now, elapsed, why, reason)


class _Stop(Exception):
    """Signals a failed step or an unmet expectation."""

    def __init__(self, kind: FailureKind, path: Path, expected: object, found: object) -> None:
        super().__init__(str(found))
        self.kind: FailureKind = kind
        self.path, self.expected, self.found = path, expected, found


def _kind_and_name(obj: Mapping[str, Any]) -> str:
    metadata = obj.get("metadata") or {}
    return f"{obj['kind']} {metadata.get('name') or metadata.get('generateName', '')}".strip()

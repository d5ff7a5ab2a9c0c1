"""The registry of scenario actions and expectations."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from k8scourse.errors import K8sCourseError

if TYPE_CHECKING:
    from k8scourse.scenario.context import ScenarioContext
    from k8scourse.scenario.response import ActionResponse
    from k8scourse.simulation.journal import Reason


class NotSimulatedError(K8sCourseError):
    """A scenario needs a feature that is not simulated."""

    def __init__(self, what: str) -> None:
        super().__init__(f"not simulated yet: {what}")
        self.what = what


class UndefinedNameError(K8sCourseError, ValueError):
    """A scenario refers to an undefined fixture, response, mark or placeholder."""


@dataclass(frozen=True, slots=True)
class UnmetExpectation:
    """The actual value for an unmet expectation.

    *found* is data, such as a finding or a `FailureReason`, and is displayed with ``str()``. *about* is the (kind,
    namespace, name) of the object that fails. *reason* is why a traced request failed, and *command* shows the same.
    """

    found: object
    about: tuple[str, str, str] | None = None
    reason: Reason | None = None
    command: str = ""

    def __post_init__(self) -> None:
        if isinstance(self.found, str):
            raise TypeError("`found` must be a finding or a failure reason, and not a sentence")


ActionHandler = Callable[["ScenarioContext", Any], "ActionResponse | None"]
"""Performs an action, given its argument with placeholders substituted, and returns any response."""

ExpectationHandler = Callable[["ScenarioContext", Any], "UnmetExpectation | None"]
"""Evaluates an expectation, given its argument with placeholders substituted. Returns None if it is met."""


@dataclass(frozen=True, slots=True)
class ActionKeyword:
    """A keyword allowed in ``do``."""

    act: ActionHandler
    has_response: bool
    fills: bool
    """Whether placeholders in the argument are substituted. False for builds and files."""


@dataclass(frozen=True, slots=True)
class Expectation:
    """A keyword allowed in ``expect`` and ``check``."""

    evaluate: ExpectationHandler
    checks_response: bool
    """Whether it checks the most recent response when ``of`` is omitted."""


ACTIONS: dict[str, ActionKeyword] = {}
EXPECTATIONS: dict[str, Expectation] = {}


def action(*names: str, has_response: bool = False, fills: bool = True) -> Callable[[ActionHandler], ActionHandler]:
    """Register the decorated function as the handler of the named actions."""

    def register(act: ActionHandler) -> ActionHandler:
        for name in names:
            ACTIONS[name] = ActionKeyword(act, has_response, fills)
        return act

    return register


def expectation(*names: str, checks_response: bool = False) -> Callable[[ExpectationHandler], ExpectationHandler]:
    """Register the decorated function as the handler of the named expectations."""

    def register(handler: ExpectationHandler) -> ExpectationHandler:
        for name in names:
            EXPECTATIONS[name] = Expectation(handler, checks_response)
        return handler

    return register

"""The result of running a scenario."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from k8scourse.scenario.model import Scenario
from k8scourse.scenario.response import ActionResponse
from k8scourse.simulation.journal import Reason, Subject

ScenarioStatus = Literal["ok", "FAIL", "skip"]

FailureKind = Literal["missed", "refused", "not simulated", "defect"]
""" "missed" is an unexpected value or undefined name, and "refused" is a rejection by the API server or a command. The
other kinds indicate a simulator limitation or bug, not Kubernetes behavior.
"""


@dataclass(frozen=True, slots=True)
class Failure:
    """A failed expectation or action.

    ``place`` is the path within the scenario (``do[2].check[0]``) and ``line`` is its line in the file. ``expected``
    and ``found`` are strings or objects from k8scourse.scenario.findings. ``time`` is the virtual time in nanoseconds
    since the epoch and ``elapsed`` is in nanoseconds since the start; both are None if no cluster was created. ``why``
    lists the relevant component decisions, if known. ``after`` is the latest response before it. The other fields are
    those of the `UnmetExpectation`.
    """

    kind: FailureKind
    place: str
    line: int
    expected: object
    found: object
    time: int | None = None
    elapsed: int | None = None
    why: str = ""
    reason: Reason | None = None
    about: Subject | None = None
    command: str = ""
    shows: str = ""
    behind: Sequence[Subject] = ()
    after: ActionResponse | None = None


@dataclass(frozen=True, slots=True)
class ScenarioResult:
    """A scenario's status, its failures, and the reason if it was skipped."""

    scenario: Scenario
    verdict: ScenarioStatus
    failures: tuple[Failure, ...] = ()
    reason: str = ""

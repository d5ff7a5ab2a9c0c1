"""Structured expected and actual values of scenario failures. ``str()`` returns the form used in reports.

Code that rephrases them, such as exercise feedback, must use their types and fields instead of parsing the text.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from k8scourse.scenario.values import show

NO_RULE = "no rule allows it"
"""The reason reported when an authorizer, such as RBAC, denies a request without giving one."""

_MAX_STEP_LENGTH = 300


@dataclass(frozen=True, slots=True)
class FailedExpectation:
    """An expectation's keyword and argument."""

    word: str
    argument: Any

    def __str__(self) -> str:
        return f"{self.word}: {show(self.argument)}"


@dataclass(frozen=True, slots=True)
class FailedAction:
    """An action's keyword and argument. *answered* means that it ran but returned an unexpected response."""

    word: str
    argument: Any
    answered: bool = False

    def __str__(self) -> str:
        return f"{self.word}: {show(self.argument, _MAX_STEP_LENGTH)}{' succeeds' if self.answered else ''}"


@dataclass(frozen=True, slots=True)
class ObjectMissing:
    """The object that an expectation names does not exist."""

    kind: str
    name: str

    def __str__(self) -> str:
        return f"there is no {self.kind} {self.name}"


@dataclass(frozen=True, slots=True)
class ObjectPresent:
    """The object that an expectation names exists. *deleted* is its `deletionTimestamp`, if it has one."""

    deleted: str | None

    def __str__(self) -> str:
        return f"it exists, terminating since {self.deleted}" if self.deleted else "it exists"


@dataclass(frozen=True, slots=True)
class PodBound:
    """A pod is bound to this node."""

    node: str

    def __str__(self) -> str:
        return f"bound to {self.node}"


@dataclass(frozen=True, slots=True)
class PodUnbound:
    """A pod is not bound to a node. *condition* is its PodScheduled condition, if any."""

    condition: Mapping[str, Any] | None

    @property
    def message(self) -> str:
        """The scheduler's message, or ""."""
        return str((self.condition or {}).get("message", ""))

    def __str__(self) -> str:
        if self.condition is None:
            return "not bound to a node, no condition PodScheduled"
        shown = {key: self.condition[key] for key in ("status", "reason", "message") if key in self.condition}
        return f"not bound to a node, PodScheduled: {show(shown)}"


@dataclass(frozen=True, slots=True)
class ObjectCount:
    """The listed objects that matched the filters of a count, and those that did not."""

    matching: tuple[Mapping[str, Any], ...]
    others: tuple[Mapping[str, Any], ...] = ()

    def __str__(self) -> str:
        return f"{len(self.names)}: {', '.join(self.names)}" if self.names else "0"

    @property
    def names(self) -> list[str]:
        """The sorted names of the matching objects."""
        return sorted(str(obj.get("metadata", {}).get("name", "")) for obj in self.matching)


@dataclass(frozen=True, slots=True)
class Observed:
    """Any JSON value, with the words that introduce it."""

    value: Any
    prefix: str = ""

    def __str__(self) -> str:
        return f"{self.prefix}{show(self.value)}"


@dataclass(frozen=True, slots=True)
class CommandOutput:
    """The exit code and the output of a command."""

    exit_code: int | None
    stdout: str
    stderr: str

    def __str__(self) -> str:
        streams = (("stdout", self.stdout), ("stderr", self.stderr))
        return "\n".join([f"exit code {self.exit_code}", *(f"{name}:\n{text}" for name, text in streams if text)])


@dataclass(frozen=True, slots=True)
class FailedAssertion:
    """The message of an assertion in a goal's Python function, and what the simulator says about what it tested."""

    message: str
    output: CommandOutput | None = None
    """The result of the command that it tested."""
    because: str = ""
    """Why the connection, the request or the permission that it tested has its result."""

    def __str__(self) -> str:
        return self.message


@dataclass(frozen=True, slots=True)
class FieldValue:
    """The value of a field, which may be MISSING."""

    path: str
    value: Any

    def __str__(self) -> str:
        return f"{self.path}: {show(self.value)}"


@dataclass(frozen=True, slots=True)
class ContainerStatus:
    """The state, last state and restart count of a container, as far as they are set."""

    status: Mapping[str, Any]

    def __str__(self) -> str:
        return show(self.status)


@dataclass(frozen=True, slots=True)
class RaftCommits:
    """The values that Raft nodes have committed, and the state of their group.

    *leader* is 0 if there is none, and *lacking* has the expected values that are not in its log.
    """

    committed: Mapping[int, Sequence[str]]
    leader: int
    lacking: tuple[str, ...]
    running: int
    total: int

    def __str__(self) -> str:
        return show(self.committed)


@dataclass(frozen=True, slots=True)
class AccessReviewResult:
    """An authorization decision and its optional reason."""

    allowed: bool
    reason: str

    def __str__(self) -> str:
        if self.allowed:
            return f"allowed: {self.reason or 'without a reason'}"
        return f"denied: {self.reason or NO_RULE}"

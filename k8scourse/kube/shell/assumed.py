"""What the simulator has to assume or leave out while it runs a process."""

from enum import Enum, auto
from typing import NamedTuple

_MAX_SUBJECT_LENGTH = 200


class Kind(Enum):
    """What happens in place of something that is not simulated."""

    PROGRAM = auto()
    """A program keeps running or, in a container that must complete, succeeds at once."""
    STEP = auto()
    """A command succeeds at once and has no effect."""
    RACE = auto()
    """Another process creates a file before a command needs it."""
    RESPONSE = auto()
    """A request succeeds."""
    OMISSION = auto()
    """A command has its real effect and exit code, but a part of its output is missing."""


class Assumed(NamedTuple):
    """One thing that is not simulated."""

    kind: Kind
    subject: str

    @property
    def hides_effects(self) -> bool:
        """Whether the real process may have changed files or started programs that the simulator does not know."""
        return self.kind in (Kind.PROGRAM, Kind.STEP)

    @property
    def short_subject(self) -> str:
        """The subject, cut so that the rest of a note remains visible."""
        return self.subject if len(self.subject) <= _MAX_SUBJECT_LENGTH else f"{self.subject[:_MAX_SUBJECT_LENGTH]}..."

    @property
    def note(self) -> str:
        """The simulator note for a command that a user has entered."""
        if self.kind is Kind.OMISSION:
            return f"the output omits {self.short_subject}, which the simulator does not know."
        return f"{self.short_subject} is not simulated; it is assumed to succeed."

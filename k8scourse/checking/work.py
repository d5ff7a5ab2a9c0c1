"""The input of a check: the learner's work, and how much effort checking it may take."""

from typing import NamedTuple

from k8scourse.checking.phases import PHASES, PollingPhase
from k8scourse.checking.rulings import Ruling
from k8scourse.checking.task_session import Checkpoint, TaskSession
from k8scourse.tasks.model import DEFAULT_MAX_STEPS


class Work(NamedTuple):
    """Everything of a learner's that the goals look at."""

    checkpoint: Checkpoint
    dockerfile: str
    choices: tuple[tuple[str, str], ...]


def works_of(session: TaskSession) -> list[Work]:
    """Return the work at each checkpoint of a session."""
    dockerfile = ""
    for part in session.task.parts:
        if part.kind == "dockerfile":
            dockerfile = session.files.texts().get(part.file_name, "")
    return [Work(checkpoint, dockerfile, tuple(session.choices.items())) for checkpoint in session.checkpoints()]


class Effort(NamedTuple):
    """How much work checking an answer may take, and what the instructor has ruled."""

    max_steps: int = DEFAULT_MAX_STEPS
    phases: tuple[PollingPhase, ...] = PHASES
    stops_at_failure: bool = False
    """Whether to skip the goals after a failed one, for callers that only ask whether the task is solved."""
    diagnoses: bool = False
    records_requests: bool = True
    """Whether a recorded test counts the requests of visitors whom it has not started itself."""
    compares: bool = False
    """Whether each failed goal gets its evidence, which needs no search."""
    explains: bool = False
    """Whether each failed goal gets its evidence, and what one search for a fix adds."""
    reveals: bool = False
    """Whether that may show what the learner was to find, and the fix."""
    rulings: tuple[tuple[str, Ruling], ...] = ()
    """The instructor's rulings, each after its case."""

    def ruling_on(self, case: str) -> Ruling | None:
        """Return the ruling on a case, or None."""
        return dict(self.rulings).get(case)

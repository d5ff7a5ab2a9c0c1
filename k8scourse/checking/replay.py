"""Runs an answer in a new session."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from k8scourse.checking.answer_log import Entry, ParsedAnswer, actions_for
from k8scourse.checking.locations import failed_command
from k8scourse.checking.result import AnswerProblem
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort
from k8scourse.session.actions import Action, ActionError
from k8scourse.session.session import MAX_ACTION_STEPS
from k8scourse.simulation.engine import StepLimitError
from k8scourse.tasks.model import DEFAULT_MAX_STEPS, Task
from k8scourse.tasks.variants import Variant


@dataclass(frozen=True, slots=True)
class Submitted:
    """An answer as a cache key. Seeds that lead to the same task share it."""

    task: Task
    variant_digest: str
    entries: tuple[Entry, ...]
    variant: Variant = field(compare=False)

    @classmethod
    def of(cls, task: Task, variant: Variant, parsed: ParsedAnswer) -> Submitted:
        return cls(task, task.variant_digest(variant), parsed.normalized, variant)


class Replay:
    """Performs the entries of an answer in a new session, whose `actions` are then the answer's log.

    Attributes:
        failures: What failed, unless the learner has seen it at the workbench and could try another way.
        entry_at: The index of the entry to which each action of the log belongs.
        is_too_long: Whether the replay stopped at a limit. The session cannot be used then.
    """

    def __init__(
        self,
        task: Task,
        variant: Variant,
        entries: Sequence[Entry],
        effort: Effort,
        files: Mapping[str, str] | None = None,
        *,
        is_graded: bool = True,
    ) -> None:
        log = [entry for entry in entries if isinstance(entry, Action)]
        self.session = TaskSession(task, variant, log, files, is_watched=False)
        if not is_graded:
            self.session.keeps_last_change = False
            self.session.stop_counting_visitors()
        self.session.max_action_steps = MAX_ACTION_STEPS * effort.max_steps // DEFAULT_MAX_STEPS
        self.failures: list[AnswerProblem] = []
        self.entry_at: dict[int | None, int] = {}
        self.is_too_long = False
        try:
            for index, entry in enumerate(entries):
                self._perform(index, entry)
        except StepLimitError, ActionError:
            self.is_too_long = True

    def _perform(self, index: int, entry: Entry) -> None:
        session = self.session
        previous_result = session.last_result
        session.unsimulated.clear()
        is_typed = not isinstance(entry, Action)
        for action in actions_for(entry, session):
            if is_typed:
                self.entry_at[len(session.actions)] = index
            session.apply(action)
            if is_typed and action.kind == "cancel":
                session.unsimulated.append("an editor in a script")
        if not is_typed:
            return
        result = session.last_result
        if session.unsimulated:
            self.failures.append(
                AnswerProblem("not simulated", f"`{session.unsimulated[0]}` cannot run here", step=index)
            )
        # A command such as `grep` or `kubectl auth can-i` uses its exit code as a result, without an error message.
        elif result is not previous_result and result.stderr and (result.exit_code or result.missing):
            self.failures.append(failed_command(result, index))

"""Experiments: tasks whose one file has controls, and whose tests are events that the reader causes.

control --edits--> text --applied to a fork--> each question's event --> moments for the picture, and an answer
"""

from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from k8scourse.analysis.reasons.words import as_sentence, capitalized
from k8scourse.api import Cluster
from k8scourse.checking.goal_forks import UncheckableError
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.phases import PHASES
from k8scourse.checking.starting_state import starting_state
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort, works_of
from k8scourse.course.experiments.controlled_file import ControlledFile, ManualEdit
from k8scourse.course.experiments.controls import Control
from k8scourse.course.experiments.question import ExperimentQuestion, Outcome
from k8scourse.scenario.keywords import NotSimulatedError
from k8scourse.session.actions import Action, ActionError
from k8scourse.session.event_sourcing import MAX_RUN_SECONDS
from k8scourse.simulation.engine import StepLimitError, gc_paused
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY

# The slowest timing of the autoscalers is the one that a setting has to cope with.
_EFFORT = Effort(phases=PHASES[:1], records_requests=False)
_CANNOT_APPLY = "The simulator cannot apply this file."


class Try(NamedTuple):
    """The outcome of each question with one text, or else the `problem` for which the text was rejected."""

    outcomes: Sequence[Outcome] = ()
    problem: str = ""

    @property
    def is_won(self) -> bool:
        """Whether every answer is yes."""
        return bool(self.outcomes) and all(outcome.is_met for outcome in self.outcomes)


class Experiment:
    """Plays a task's events with any text for its file. Each try starts from the same cluster, and nothing is saved.

    Args:
        task: A task of the type `experiment`.

    Attributes:
        path: The name of the file.
        text: Its text at the start.
        file: The texts that the controls can produce.

    Raises:
        ValueError: If a control is invalid.
    """

    def __init__(self, task: Task) -> None:
        self.task = task
        self._variant = task.variant(SELF_STUDY)
        self.instance = task.instance(self._variant)
        [(self.path, self.text)] = self.instance.files.items()
        self.controls = [Control(**control) for control in task.raw["controls"]]
        self.file = ControlledFile(self.path, self.text, self.controls)
        self.questions = list(
            map(ExperimentQuestion, self.instance.goals, task.definition(self._variant)["goals"], strict=False)
        )
        # While someone types in one line, the texts to compare with stay the same.
        self._answers_with = lru_cache(maxsize=64)(self._answers)

    @property
    def start(self) -> Cluster:
        """The cluster before the file is applied. It is shared, so do not change it."""
        return starting_state(self.task, self.instance).cluster

    def text_with(self, options: Sequence[int]) -> str:
        """Return the file with an option, counted from 0, for each control."""
        return self.file.text_with(options)

    def play(self, text: str) -> Try:
        """Apply *text* as the file, and play each event. A reason names the free edit that decides it."""
        edits = self.file.edits_in(text)
        result = self.judge(text, is_edited=bool(edits))
        return result._replace(outcomes=[self._with_line(*numbered, edits) for numbered in enumerate(result.outcomes)])

    def reason_for(self, question: ExperimentQuestion, setting: Sequence[int | None]) -> str:
        """Return the reason that was written for a setting of the controls, or "". It may be false after an edit."""
        for reason in question.content.get("reasons_by_setting", ()):
            if self.file.has_options(setting, reason["with"]):
                return reason["text"]
        return ""

    @gc_paused()
    def judge(self, text: str, *, is_edited: bool = True) -> Try:
        """Play each event with *text*, without looking for lines. A setting of the controls is never rejected."""
        session = TaskSession(self.task, self._variant, is_watched=False)
        session.stop_counting_visitors()
        try:
            session.apply(Action.from_json(["write", self.path, text]))
            session.apply(Action("line", text=session.file_command(self.path)[1]))
            if session.terminal.running:  # A long script pauses, so that a terminal can show its output.
                session.apply(Action("poll", seconds=MAX_RUN_SECONDS))
            if is_edited and not session.terminal.idle:
                return Try(problem=f"{_CANNOT_APPLY} It waits for input, or runs for too long.")
            if is_edited and session.last_result.exit_code:
                return Try(problem=session.last_result.stderr.strip() or _CANNOT_APPLY)
            runner = GoalRunner(self.task, works_of(session)[-1], _EFFORT, ignored=())
            outcomes = []
            for question in self.questions:
                outcome = question.ask(runner, is_edited=is_edited)
                reason = "" if is_edited else self.reason_for(question, self.file.options_in(text))
                outcomes.append(outcome._replace(sentence=reason or outcome.sentence))
            return Try(outcomes)
        except StepLimitError:
            return Try(problem=f"{_CANNOT_APPLY} It asks for too much, or the cluster never comes to rest.")
        except (ActionError, NotSimulatedError, UncheckableError) as error:
            return Try(problem=f"{_CANNOT_APPLY} {as_sentence(str(error))}")

    def _answers(self, text: str) -> list[tuple[bool | None, str]]:
        return [(outcome.is_met, outcome.sentence) for outcome in self.judge(text).outcomes]

    def _with_line(self, index: int, outcome: Outcome, edits: Sequence[ManualEdit]) -> Outcome:
        """Begin the reason with the first edit without which the question has another answer, or else reason."""
        nearest = self._answers_with(edits[-1].undone) if edits else []
        if outcome.is_met and nearest and nearest[index][0]:
            return outcome  # It would be yes without the edits too.
        deciding = None
        for edit in edits:
            answers = self._answers_with(edit.undone)
            # Half of a harmless edit, such as a new name in two places, only keeps the test from running.
            if not answers or (answers[index][0] is None and outcome.is_met is not None):
                continue
            is_met, sentence = answers[index]
            if is_met != outcome.is_met:
                deciding = edit
                break
            if not is_met and sentence != outcome.sentence:
                deciding = deciding or edit
        if deciding is None:
            return outcome
        return outcome._replace(sentence=f"**{capitalized(deciding.place)}:** {outcome.sentence}")

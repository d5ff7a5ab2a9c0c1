"""Experiments: tasks whose one file has controls, and whose tests run after every change.

control --edits--> text --applied to a fork--> each goal's test --> moments for the picture, and an outcome
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.analysis.reasons.links import follow
from k8scourse.analysis.reasons.words import as_sentence
from k8scourse.api import Cluster
from k8scourse.course.checking.answer_cluster import Moment
from k8scourse.course.checking.goal_runner import Effort, GoalRunner, RecordedTest, works_of
from k8scourse.course.checking.phases import PHASES
from k8scourse.course.checking.starting_state import starting_state, stated_cause
from k8scourse.course.checking.task_session import TaskSession
from k8scourse.course.checking.undecided import undecided_problem
from k8scourse.course.learner.controls import Control
from k8scourse.course.learner.measurements import MEASUREMENTS, Measurement
from k8scourse.course.tasks.model import Goal, Task
from k8scourse.course.tasks.variants import SELF_STUDY
from k8scourse.session.actions import Action, ActionError
from k8scourse.simulation.engine import StepLimitError, gc_paused

# The slowest timing of the autoscalers is the one that a setting has to cope with.
_EFFORT = Effort(phases=PHASES[:1], records_requests=False)
_NO_VERDICT = "The simulator cannot play the event with this file."


class Outcome(NamedTuple):
    """What came of one goal's test.

    Attributes:
        is_met: Whether the test passed.
        sentence: What happened and why, in Markdown.
        moments: The states for the picture.
        measurement: The quantity that the goal is about, if it has one.
    """

    is_met: bool
    sentence: str
    moments: Sequence[Moment]
    measurement: Measurement | None


class Try(NamedTuple):
    """The outcome of each goal with one text, or else the `problem` that kept the tests from running."""

    outcomes: Sequence[Outcome] = ()
    problem: str = ""


class Experiment:
    """Plays a task's tests with any text for its file. Each try starts from the same cluster, and nothing is saved.

    Args:
        task: A task of the type `experiment`.

    Attributes:
        path: The name of the file.
        text: Its text at the start.

    Raises:
        ValueError: If a control is invalid.
    """

    def __init__(self, task: Task) -> None:
        self.task = task
        self._variant = task.variant(SELF_STUDY)
        self.instance = task.instance(self._variant)
        [(self.path, self.text)] = self.instance.files.items()
        self.controls = [Control(**control) for control in task.raw["controls"]]

    @property
    def start(self) -> Cluster:
        """The cluster before the file is applied. It is shared, so do not change it."""
        return starting_state(self.task, self.instance).cluster

    def text_with(self, options: Sequence[int]) -> str:
        """Return the file with an option, counted from 0, for each control."""
        text = self.text
        for control, option in zip(self.controls, options, strict=True):
            text = control.select(text, option)
        return text

    @gc_paused()
    def play(self, text: str) -> Try:
        """Apply *text* as the file, and run the test of each goal."""
        session = TaskSession(self.task, self._variant, is_watched=False)
        session.stop_counting_visitors()
        try:
            session.apply(Action.from_json(["write", self.path, text]))
            session.apply(Action("line", text=session.file_command(self.path)[1]))
        except (ActionError, StepLimitError):
            return Try(problem=_NO_VERDICT)
        is_custom = self._is_custom(text)
        if is_custom and (session.last_result.exit_code or not session.terminal.idle):
            return Try(problem=session.last_result.stderr.strip() or _NO_VERDICT)
        runner = GoalRunner(self.task, works_of(session)[-1], _EFFORT, ignored=())
        outcomes = []
        for goal, content in zip(self.instance.goals, self.task.raw["goals"], strict=True):
            test = runner.record(goal)
            if test is None:
                return Try(problem=_NO_VERDICT)
            if is_custom and (part := runner.assumption_behind(goal, test.end.cluster, test.failed_step)):
                problem = undecided_problem(part)
                return Try(problem=f"{as_sentence(problem.text)} {as_sentence(problem.remedy)}")
            if test.failure and test.failed_step and test.failed_step.kind != "missed":
                return Try(problem=f"{_NO_VERDICT} {as_sentence(test.failure.found)}")
            # The author's sentences are tested with every position of the controls, and may be false for other texts.
            sentence = _recorded_sentence(test) if is_custom else self._authors_sentence(goal, test)
            measure = MEASUREMENTS.get(content.get("measure", ""))
            outcomes.append(Outcome(test.failure is None, sentence, test.moments, measure(test) if measure else None))
        return Try(outcomes)

    def _is_custom(self, text: str) -> bool:
        """Return whether the controls alone cannot produce a text."""
        options = []
        for control in self.controls:
            binding = control.bind(text)
            if binding is None or binding.selected is None:
                return True
            options.append(binding.selected)
        # A field that was removed and set again has moved to the end of its block.
        return sorted(text.splitlines()) != sorted(self.text_with(options).splitlines())

    def _authors_sentence(self, goal: Goal, test: RecordedTest) -> str:
        if test.failure is None:
            return goal.explanation
        return stated_cause(self.task, self.instance, goal, test.end) or _recorded_sentence(test)


def _recorded_sentence(test: RecordedTest) -> str:
    if test.failure is None:
        return "The test passes with your own file."
    reason = test.failed_step and test.failed_step.reason
    why = follow(test.end.cluster, reason).text if reason else ""
    return f"{as_sentence(test.failure.found)} {why}".strip()

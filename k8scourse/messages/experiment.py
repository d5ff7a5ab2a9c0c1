"""What an experiment shows. Its sentences are HTML."""

from collections.abc import Sequence
from typing import TypedDict

from k8scourse.messages.editor import BoundText, ControlDescription
from k8scourse.messages.picture import StoryStep


class MeasuredCurve(TypedDict):
    """A quantity during a test, with one value for each second."""

    label: str
    values: Sequence[int]
    ends: int
    last: int


class GoalOutcome(TypedDict):
    """How the test of one goal went."""

    is_met: bool
    sentence: str
    amount: str
    curve: MeasuredCurve | None
    steps: Sequence[StoryStep]


class TryResult(TypedDict):
    """The outcomes for a text, or the `problem` that kept it from being played."""

    text: str
    problem: str
    outcomes: Sequence[GoalOutcome]


class ExperimentStart(TypedDict):
    """The texts, the controls and the first try, from which a view can be drawn without a request."""

    question: str
    situation: str
    takeaway: str
    goals: Sequence[str]
    path: str
    controls: Sequence[ControlDescription]
    bound: BoundText
    result: TryResult

"""Lists what is wrong with a learner's work, under keys by which the class's page counts it.

The key of a failed goal is the digest of its evidence, so it needs no fix and is the same in every variant. Four
learners who write a Role and leave out its binding are refused the same request for the same reason, and get one key.
"""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from k8scourse.checking.replay import Replay
from k8scourse.checking.result import AnswerProblem, Evaluation, GoalResult, TaskResult
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort
from k8scourse.errors import K8sCourseError
from k8scourse.grading.sanitize import digest
from k8scourse.session.actions import Action
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import Variant

Kind = Literal["goal", "choice", "rule", "refusal", "slip", "not begun"]


class Mistake(NamedTuple):
    """Something that is wrong with a learner's work.

    Attributes:
        key: What the same failure has in common in any variant. It is empty for a goal that is `not begun`.
        kind: A failed `goal`, a wrong `choice`, a broken `rule`, a `refusal` of the API server, or a `slip`.
        goal: The ID of the goal that is not met, or "".
        text: What was observed, as Markdown, with the learner's own values.
    """

    key: str
    kind: Kind
    goal: str
    text: str


class TooLongError(K8sCourseError):
    """A log exceeds the limit on simulation steps."""


def replayed(task: Task, variant: Variant, log: Sequence[Action]) -> TaskSession:
    """Return the session at the end of a log. Raises TooLongError."""
    # The grader also looks at the moment after the last change. Here, only what the learner saw at Check matters.
    replay = Replay(task, variant, log, Effort(), is_graded=False)
    if replay.is_too_long:
        raise TooLongError("it exceeds the limit on simulation steps")
    return replay.session


def mistakes_of(result: TaskResult | Evaluation) -> list[Mistake]:
    """Return an entry for the problem, each failed goal and each broken rule of a result that `compares`."""
    mistakes = []
    if problem := result.problem:
        last_line = problem.text.strip().rpartition("\n")[2]
        if problem.kind == "not built":
            mistakes.append(keyed("refusal", "", f"The image cannot be built: `{last_line}`", *problem.key))
        elif problem.kind in ("unreadable", "rejected"):
            text = "The answer cannot be read." if problem.kind == "unreadable" else "The server rejects the answer."
            mistakes.append(keyed("slip", "", text, problem.kind))
    mistakes += [_of_goal(goal) for goal in result.goals if goal.verdict == "failed"]
    broken = {note.key: note for note in result.notes if note.kind == "rule violation" and not note.case}
    mistakes += [keyed("rule", "", note.text, *key) for key, note in broken.items()]
    return [*mistakes, *as_refused([note for note in result.notes if note.is_accepted is False])]


def as_refused(notes: Sequence[AnswerProblem]) -> list[Mistake]:
    """Return the one mistake that an answer's unforeseen changes are once they are refused, if it has any."""
    doubted = [note for note in notes if note.case]
    if not doubted:
        return []
    changes = "; ".join(note.doubt for note in doubted)
    return [
        keyed("rule", "", f"A change that the task does not allow: {changes}.", *sorted({note.key for note in doubted}))
    ]


def keyed(kind: Kind, goal: str, text: str, *parts: object) -> Mistake:
    """Return a mistake whose key is the digest of some parts. Teachers' comments are stored under it."""
    return Mistake(digest([kind, *parts])[:12], kind, goal, text)


def _of_goal(goal: GoalResult) -> Mistake:
    if goal.is_choice:
        return keyed("choice", goal.id, f"They chose: {goal.expected}", goal.id, goal.chosen)
    grouping = goal.diagnosis and goal.diagnosis.grouping
    if grouping is None:
        return keyed("goal", goal.id, "", goal.id)
    if not grouping.key:
        return Mistake("", grouping.kind, goal.id, grouping.text)
    return keyed(grouping.kind, goal.id, grouping.text, *grouping.key)

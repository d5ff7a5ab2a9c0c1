"""Lists the mistakes in a learner's work for the class's page, from the diagnoses that the reports use.

A failed goal that repeats one of the author's wrong answers has that answer's key, and any other that of its diagnosis.
The grader stores the mistakes of the answer that counts. Those of an earlier Check are at first only tentative, with a
key of everything that is known without a search. `WorkState.confirm` then diagnoses one learner's work for each key.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Literal, NamedTuple

from k8scourse.authoring.misconceptions import Match, known_result, misconceptions_of
from k8scourse.checking.checker import explainer_of
from k8scourse.checking.counterexamples import Counterexample
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.mistakes import LocatedMistake
from k8scourse.checking.replay import Replay
from k8scourse.checking.result import Diagnosis, Evaluation, GoalResult, Grouping, ResultCache, TaskResult
from k8scourse.checking.task_session import TaskSession
from k8scourse.checking.work import Effort
from k8scourse.errors import K8sCourseError
from k8scourse.grading.sanitize import digest
from k8scourse.session.actions import Action
from k8scourse.tasks.model import Task
from k8scourse.tasks.variants import SELF_STUDY, Variant, without_variables

Kind = Literal["goal", "choice", "rule", "refusal", "slip", "not begun", "other"]


class Mistake(NamedTuple):
    """Something that is wrong with a learner's work.

    Attributes:
        key: What the same mistake has in common in any variant, and however it was typed.
        kind: A failed `goal`, a wrong `choice`, a broken `rule`, a `refusal` of the API server, or a `slip`.
            A goal that is `not begun`, or fails in some `other` way, has no key.
        goal: The ID of the goal that is not met, or "".
        text: What was observed and why, as Markdown.
        is_tentative: Whether it has yet to be confirmed. It may turn out to be unfinished work.
        rule: The general statement behind it, if there is one.
        misconception: The author's words for the belief behind it, or "".
        wrong_answer: The position of the author's wrong answer that it repeats, or None.
        follows: The ID of an earlier goal that fails because of the same mistake, or "".
    """

    key: str
    kind: Kind
    goal: str
    text: str
    is_tentative: bool = False
    rule: str = ""
    misconception: str = ""
    wrong_answer: int | None = None
    follows: str = ""


class TooLongError(K8sCourseError):
    """A log exceeds the limit on simulation steps."""


def replayed(task: Task, variant: Variant, log: Sequence[Action]) -> TaskSession:
    """Return the session at the end of a log. Raises TooLongError."""
    # The grader also looks at the moment after the last change. Here, only what the learner saw at Check matters.
    replay = Replay(task, variant, log, Effort(), is_graded=False)
    if replay.is_too_long:
        raise TooLongError("it exceeds the limit on simulation steps")
    return replay.session


def mistakes_of(
    task: Task, variant: Variant, result: TaskResult | Evaluation, cache: ResultCache | None = None
) -> list[Mistake]:
    """Return one entry for each failed goal of a compared or explained result, and one for each broken rule."""
    matches = {match.goal: match for match in misconceptions_of(task, variant, result.goals, result.notes, cache)}
    mistakes = []
    if result.problem and result.problem.kind == "not built":
        error = result.problem.text.strip().rpartition("\n")[2]
        mistakes.append(_keyed("refusal", "", f"The image cannot be built: `{error}`", *result.problem.key))
    consequences: dict[str, str] = {}
    for goal in (goal for goal in result.goals if goal.verdict == "failed"):
        match = matches.get(goal.id)
        if goal.is_choice:
            mistakes.append(_choice(task, variant, goal, match))
        elif match:
            known = known_result(task, SELF_STUDY, match.position, cache=cache)
            mistakes.append(_known(match, known))
            consequences |= {other.id: goal.id for other in known.goals if other.verdict == "failed"}
        else:
            mistake = _grouped(goal.id, goal.diagnosis and goal.diagnosis.grouping)
            mistakes.append(mistake._replace(follows=consequences.get(goal.id, mistake.follows)))
    if match := matches.get(""):
        return [*mistakes, _known(match, known_result(task, SELF_STUDY, match.position, cache=cache))]
    rules = {
        note.key: _keyed("rule", "", note.text, *note.key) for note in result.notes if note.kind == "rule violation"
    }
    return [*mistakes, *rules.values()]


def _keyed(kind: Kind, goal: str, text: str, *parts: object) -> Mistake:
    return Mistake(digest([kind, goal, *parts])[:12], kind, goal, text)


def _grouped(goal: str, grouping: Grouping | None) -> Mistake:
    kind, parts, text, rule, step, follows = grouping or Grouping("other")
    key = digest([kind, *parts])[:12] if parts else ""
    return Mistake(key if step is None else digest([key, step])[:12], kind, goal, text, rule=rule, follows=follows)


def _choice(task: Task, variant: Variant, result: GoalResult, match: Match | None) -> Mistake:
    question = next(goal.question for goal in task.instance(variant).goals if goal.id == result.id)
    mistake = _keyed("choice", result.id, f"{question} They chose: {result.expected}", result.chosen)
    return mistake._replace(misconception=_belief(match) if match else result.misconception)


def _known(match: Match, known: TaskResult) -> Mistake:
    symptom = known.first_failure and known.first_failure.symptom
    sources = [note.source for note in known.notes]
    parts = [symptom.step, symptom.reason, symptom.departures, symptom.written] if symptom else sources
    mistake = _keyed("goal" if match.goal else "rule", match.goal, _belief(match), *parts)
    return mistake._replace(misconception=mistake.text, wrong_answer=match.position)


def _belief(match: Match) -> str:
    return without_variables(match.wrong.misconception)


class WorkState:
    """A learner's work at one Check, with the results of its goals.

    Attributes:
        cases: The failed goals that are no questions, by ID.
    """

    def __init__(self, session: TaskSession) -> None:
        self._explainer = explainer_of(session)
        self.session = session
        self.runner = self._explainer.runner
        self.evaluation = self._explainer.evaluation
        self.cases = self._explainer.cases

    @property
    def distance(self) -> int:
        """The number of places in which the work differs from the solution, if a goal fails."""
        return len(self._explainer.departures)

    @cached_property
    def mistakes(self) -> list[Mistake]:
        """What is wrong, without the goals on which the learner has not begun."""
        explainer = self._explainer
        mistakes = [_grouped("", explainer.obstacle)] if explainer.obstacle else []
        reasons = set()
        for mistake in mistakes_of(self.session.task, self.session.variant, explainer.compared):
            failed = explainer.failed.get(mistake.goal)
            reason = failed.failure.reason if failed else ""
            is_repeated = mistake.follows or (reason and reason in reasons)  # One cause often fails several goals.
            reasons.add(reason)
            if mistake.key:
                mistakes.append(mistake)
            elif failed and not is_repeated and failed.may_be_begun:
                key = digest([mistake.goal, failed.likeness, explainer.obstacle])[:12]
                mistakes.append(Mistake(key, "goal", mistake.goal, "", is_tentative=True))
        return mistakes

    def confirm(self, mistake: Mistake) -> Mistake | None:
        """Return a mistake with the key of its diagnosis, or None if that shows no further mistake."""
        if not mistake.is_tentative:
            return mistake
        confirmed = _grouped(mistake.goal, self.diagnosis(mistake.goal).grouping)
        is_listed = any(other.key == confirmed.key for other in self.mistakes)
        return confirmed if confirmed.key and not (is_listed or confirmed.follows) else None

    def confirmed(self) -> Iterator[Mistake]:
        """Yield the mistakes that are more than unfinished work."""
        return filter(None, map(self.confirm, self.mistakes))

    def diagnosis(self, goal_id: str) -> Diagnosis:
        """Return the diagnosis of a failed goal."""
        return self._explainer.diagnosis(goal_id)

    def tested_edit(self, goal_id: str) -> LocatedMistake | None:
        """Return the edit behind that diagnosis, with the trial in which it lets the goal pass."""
        return self._explainer.search(goal_id).mistake


def counterexample_of(case: Case) -> Counterexample | None:
    """Return the connection or the request that a goal has found to be allowed or denied wrongly."""
    found = case.failure.found if case.failure else None
    return found if isinstance(found, Counterexample) else None

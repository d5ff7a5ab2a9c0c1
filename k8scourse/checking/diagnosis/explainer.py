"""Explains every failed goal of graded work: each with its evidence, and with one search for a fix between them."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property

from k8scourse.checking.diagnosis.advice import correction
from k8scourse.checking.diagnosis.case import Case
from k8scourse.checking.diagnosis.evidence import evidence
from k8scourse.checking.diagnosis.grouping import grouping, in_general, recorded_cause
from k8scourse.checking.diagnosis.obstacles import Obstacle, obstacles
from k8scourse.checking.diagnosis.search import Search, search
from k8scourse.checking.diagnosis.strategies import Differences
from k8scourse.checking.diagnosis.trials import Budget, Fix, Trials
from k8scourse.checking.goal_runner import GoalRunner, finish
from k8scourse.checking.result import Diagnosis, Evaluation
from k8scourse.checking.task_session import TaskSession
from k8scourse.errors import K8sCourseError


class Explainer:
    """A learner's work at one moment, with the results of its goals. Each part is computed when it is needed.

    Attributes:
        cases: The failed goals that are no questions, by ID.
    """

    def __init__(self, session: TaskSession, runner: GoalRunner, evaluation: Evaluation, cases: Sequence[Case]) -> None:
        self.session = session
        self.runner = runner
        self.evaluation = evaluation
        self.cases = {case.goal.id: case for case in cases}
        self._searches: dict[str, Search] = {}
        self._budget = Budget()

    @cached_property
    def _obstacle(self) -> Obstacle | None:
        """What has kept the learner's latest work from reaching the cluster."""
        case = next(iter(self.cases.values()))
        return next((obstacle for obstacle in obstacles(case, Trials(case)) if obstacle.is_latest), None)

    @cached_property
    def compared(self) -> Evaluation:
        """The evaluation with the evidence of each failed goal, and the keys of its problems. This takes no search."""
        return self._with({goal_id: self._grouped(case, evidence(case)) for goal_id, case in self.cases.items()})

    def explained(self) -> Evaluation:
        """Return the same with what the search for a fix adds."""
        return self._with({goal_id: self.diagnosis(goal_id) for goal_id in self.cases})

    def _with(self, diagnoses: dict[str, Diagnosis]) -> Evaluation:
        goals = [replace(result, diagnosis=diagnoses.get(result.id)) for result in self.evaluation.goals]
        notes = []
        for note in self.evaluation.notes:
            key = [in_general(self.session, part) for part in (note.rule, note.source, *note.fields)]
            notes.append(replace(note, key=tuple(key)))
        problem = self.evaluation.problem
        if problem:
            problem = replace(problem, key=(in_general(self.session, problem.text.strip().rpartition("\n")[2]),))
        return Evaluation(tuple(goals), tuple(notes), problem)

    def _grouped(self, case: Case, diagnosis: Diagnosis) -> Diagnosis:
        return replace(diagnosis, grouping=grouping(self._first_with_same_cause(case), self._obstacle))

    def _first_with_same_cause(self, case: Case) -> Case:
        """Return the first goal that fails for the same recorded reason, so that one mistake is counted once."""
        cause = recorded_cause(case)
        if not cause or self.session.task.policy.has_independent_goals:
            return case
        return next(other for other in self.cases.values() if recorded_cause(other) == cause)

    def diagnosis(self, goal_id: str) -> Diagnosis:
        """Return the diagnosis of one of the `cases`. It has the steps of a fix only if nothing is withheld."""
        case = self.cases[goal_id]
        if case.shows_only_symptom:
            return self._grouped(case, evidence(case))
        found = self._search(goal_id)
        remedy = correction(found.mistake.whole) if case.is_open and found.mistake and found.is_new else ()
        return self._grouped(case, replace(found.diagnosis, remedy=remedy, fix=(), is_correction=bool(remedy)))

    def fix(self, goal_id: str) -> Fix | None:
        """Return a tested fix of one of the `cases` that a class can read, if the search finds one."""
        mistake = self._search(goal_id).mistake
        if mistake is None:
            return None
        fix = mistake.whole
        if any(step.kind == "edit" for step in fix.trial.steps) or fix.changes[0].target.kind != "object":
            return fix
        # An object that is in no file was corrected with a patch. The solution's own commands may be shorter.
        case = self.cases[goal_id]
        other = finish(Trials(case).smallest(Differences(case).commands))
        return min(fix, other, key=_length) if other and other.keeps_goals and not other.broken_rules else fix

    def _search(self, goal_id: str) -> Search:
        if goal_id not in self._searches:
            case = self.cases[goal_id]
            is_independent = self.session.task.policy.has_independent_goals
            known = None if is_independent else self._earlier_fix(case)
            # Each goal of an exam is a problem of its own.
            trials = Trials(case, Budget() if is_independent else self._budget)
            self._searches[goal_id] = finish(search(case, trials, known))
        return self._searches[goal_id]

    def _earlier_fix(self, case: Case) -> Fix | None:
        """Return the fix of an earlier goal if it meets this one too, as it often does."""
        for goal_id in list(self.cases)[: list(self.cases).index(case.goal.id)]:
            found = self._search(goal_id)
            if found.mistake is None or not found.is_new:
                continue
            earlier = found.mistake.whole
            fix = Fix(case, earlier.candidates, earlier.trial)
            try:
                if fix.result.verdict == "passed":
                    fix.keeps_goals = earlier.keeps_goals
                    return fix
            except K8sCourseError:
                continue
        return None


def _length(fix: Fix) -> int:
    return sum(len(step.text) for step in fix.trial.steps)

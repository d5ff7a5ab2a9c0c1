"""Explains every failed goal of graded work, with the search that Check makes for the first one."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property

from k8scourse.checking.diagnosis.changes import CandidateEdit
from k8scourse.checking.diagnosis.grouping import FailedGoal, in_general, obstacle_grouping
from k8scourse.checking.diagnosis.requests import obstacles
from k8scourse.checking.diagnosis.search import Search, only_observed, search
from k8scourse.checking.diagnosis.snapshot import Case
from k8scourse.checking.diagnosis.symptoms import departures_of, symptom_of
from k8scourse.checking.diagnosis.trials import Fix, Trials
from k8scourse.checking.goal_runner import GoalRunner, finish
from k8scourse.checking.result import Diagnosis, Evaluation, Grouping
from k8scourse.checking.task_session import TaskSession
from k8scourse.errors import K8sCourseError


class Explainer:
    """A learner's work at one moment, with the results of its goals. Each search is made once, when it is needed.

    Attributes:
        cases: The failed goals that are no questions, by ID.
    """

    def __init__(self, session: TaskSession, runner: GoalRunner, evaluation: Evaluation, cases: Sequence[Case]) -> None:
        self.session = session
        self.runner = runner
        self.evaluation = evaluation
        self.cases = {case.goal.id: case for case in cases}
        self._searches: dict[str, Search] = {}
        self._follows: dict[str, str] = {}

    @cached_property
    def departures(self) -> list[CandidateEdit]:
        """How the work differs from the solution, if a goal fails."""
        return departures_of(next(iter(self.cases.values()))) if self.cases else []

    @cached_property
    def failed(self) -> dict[str, FailedGoal]:
        """What each of the `cases` has in common with other answers."""
        cases = enumerate(self.cases.values())
        return {case.goal.id: FailedGoal(case, self.departures, is_first=index == 0) for index, case in cases}

    @cached_property
    def obstacle(self) -> Grouping | None:
        """What has kept the learner's latest work from reaching the cluster."""
        policy = self.session.task.policy
        if not self.cases or policy.is_from_pool or policy.has_independent_goals:
            return None
        case = next(iter(self.cases.values()))
        latest = next((obstacle for obstacle in obstacles(case, Trials(case)) if obstacle.is_latest), None)
        return latest and obstacle_grouping(case, latest)

    @cached_property
    def compared(self) -> Evaluation:
        """The evaluation with the symptom of each failed goal, and the keys of its problems."""
        goals = []
        for result in self.evaluation.goals:
            case = self.cases.get(result.id)
            goals.append(
                replace(result, symptom=symptom_of(case, self.departures) if case and self.departures else None)
            )
        notes = []
        for note in self.evaluation.notes:
            key = [in_general(self.session, part) for part in (note.rule, note.source, *note.fields)]
            notes.append(replace(note, key=tuple(key)))
        problem = self.evaluation.problem
        if problem:
            problem = replace(problem, key=(in_general(self.session, problem.text.strip().rpartition("\n")[2]),))
        return Evaluation(tuple(goals), tuple(notes), problem)

    def explained(self) -> Evaluation:
        """Return the `compared` evaluation with the diagnosis of each failed goal."""
        goals = []
        for result in self.compared.goals:
            goals.append(replace(result, diagnosis=self.diagnosis(result.id)) if result.id in self.cases else result)
        return replace(self.compared, goals=tuple(goals))

    def diagnosis(self, goal_id: str) -> Diagnosis:
        """Return the diagnosis of one of the `cases`, with its grouping. Graded work is told no steps."""
        found = self.search(goal_id)
        grouping = self.failed[goal_id].grouping(found)._replace(follows=self._follows.get(goal_id, ""))
        diagnosis = only_observed(self.cases[goal_id]) if self.session.task.policy.is_from_pool else found.diagnosis
        return replace(diagnosis, remedy=(), fix=(), grouping=grouping)

    def search(self, goal_id: str) -> Search:
        """Return what the search finds for one of the `cases`."""
        if goal_id not in self._searches:
            case = self.cases[goal_id]
            is_begun = goal_id == next(iter(self.cases)) or self.failed[goal_id].may_be_begun
            self._searches[goal_id] = finish(search(case, Trials(case), self._earlier_fix(case), is_begun=is_begun))
        return self._searches[goal_id]

    def _earlier_fix(self, case: Case) -> Fix | None:
        """Return the fix of the first failed goal if it meets a later one too, as it often does."""
        first = next(iter(self.cases))
        if case.goal.id == first or self.session.task.policy.has_independent_goals:
            return None
        mistake = self.search(first).mistake
        if mistake is None or not mistake.is_own:
            return None
        fix = Fix(case, mistake.whole.candidates, mistake.whole.trial)
        try:
            if fix.result.verdict != "passed":
                return None
        except K8sCourseError:
            return None
        fix.keeps_goals = mistake.whole.keeps_goals
        self._follows[case.goal.id] = first
        return fix

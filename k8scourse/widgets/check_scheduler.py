"""Decides when a workbench checks a task's goals, and runs each check in steps between the learner's requests."""

import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from enum import Enum, auto

from k8scourse.checking.checker import Steps
from k8scourse.checking.result import TaskResult
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.help.goals import Problem, problems_of
from k8scourse.simulation.engine import gc_paused

_IDLE_FACTOR = 5
"""While only time passes, the goals are checked again after this many times as long as the last check took."""


class Purpose(Enum):
    """Why a check runs."""

    REFRESH = auto()
    """To bring the result up to date."""
    VERDICT = auto()
    """The learner has selected Check, and is waiting."""
    DIAGNOSIS = auto()
    """To find the cause of a failure that the learner has been shown."""


@dataclass
class CheckRun:
    """An unfinished check.

    Attributes:
        verdicts: Those that it has reached, by the ID of the goal.
        observations: What to say about each failed goal until its diagnosis is known.
        seconds: The time that its steps have taken.
    """

    purpose: Purpose
    steps: Steps[TaskResult]
    verdicts: dict[str, str] = field(default_factory=dict)
    observations: dict[str, str] = field(default_factory=dict)
    seconds: float = 0


class CheckScheduler:
    """Runs at most one check of an attempt at a time, and knows whether its result still applies.

    Args:
        attempt: The work to check. It keeps the result.
        prepare: Returns the steps that precede those of a check.

    Attributes:
        wants_feedback: Whether the learner has asked for a check since they began or started over.
        problems: What the latest result says apart from the goals.
    """

    def __init__(self, attempt: Attempt, prepare: Callable[[], Iterator[None]]) -> None:
        self._attempt = attempt
        self._prepare = prepare
        self.wants_feedback = False
        self.problems: list[Problem] = []
        self._run: CheckRun | None = None
        self._checked_work: object = None
        self._judged_activity: object = None
        self._next_idle_check = 0.0

    @property
    def is_live(self) -> bool:
        """Whether the goals are also checked without a request. Trusting their code can change this."""
        return _has_live_goals(self._attempt)

    @property
    def running(self) -> CheckRun | None:
        """The unfinished check, unless the learner has changed their work since it began."""
        return None if self._has_new_work else self._run

    @property
    def is_judged(self) -> bool:
        """Whether the latest result is that of the present work."""
        return self._run is None and not self._has_new_work

    @property
    def is_complete(self) -> bool:
        """Whether the present work has been found to leave nothing to do in the cluster."""
        return self._attempt.is_repaired and self.is_judged

    @property
    def shown_result(self) -> TaskResult | None:
        """The latest result, unless it is about earlier work and must not be shown."""
        result = self._attempt.result
        if self._attempt.task.policy.plays_drills and result is not None and not result.complete:
            return result  # The learner needs the feedback while editing.
        return result if self.is_live or self._attempt.is_result_current else None

    @property
    def shows_feedback(self) -> bool:
        """Whether failures are explained. One of earlier work would stand beside the command that has fixed it."""
        is_current = self._judged_activity == self._activity()
        return self.wants_feedback and (is_current or self._attempt.task.policy.plays_drills)

    def is_due(self, *, has_draft: bool) -> bool:
        """Return whether `advance` has something to do. *has_draft* means that a manifest has just been edited."""
        attempt = self._attempt
        if attempt.task.policy.plays_drills:
            return self._run is not None  # An edit restarts the drills.
        # Only files count, but a milestone that is solved before Apply would end without anything to see.
        if not self.is_live or (attempt.task.project and has_draft):
            return self.running is not None
        if not self.is_judged:
            return True
        return not (attempt.is_result_current or attempt.is_repaired) and time.monotonic() >= self._next_idle_check

    def request(self, purpose: Purpose) -> None:
        """Begin a check that the learner has asked for, in place of any other."""
        self.wants_feedback = True
        self._attempt.note_requested_check()
        self._begin(purpose)

    def advance(self) -> Purpose | None:
        """Take one step, of a new check if none is running. Return the check's purpose if that has finished it."""
        run = self.running or self._begin(Purpose.REFRESH)
        self._run = None  # A step that raises an exception ends its check.
        start = time.monotonic()
        with gc_paused():
            outcome = next(run.steps, True)
        run.seconds += time.monotonic() - start
        if isinstance(outcome, bool):
            self._finish(run)
            return run.purpose
        if outcome is not None:
            run.verdicts[outcome.id] = outcome.verdict
        self._run = run
        return None

    def check_now(self) -> None:
        """Check the present work without a pause."""
        self._run = None
        self._checked_work = work_signature(self._attempt)
        self._attempt.check()

    def note_result(self) -> None:
        """Take over the attempt's latest result, which a hint or a fix may also have computed."""
        attempt = self._attempt
        if attempt.result is not None:
            self.problems = problems_of(attempt.task, attempt.session, attempt.result)
        self._judged_activity = self._activity()

    def keep_result(self) -> None:
        """Let the latest result stand for the present work, after changes that were not the learner's."""
        self._checked_work = work_signature(self._attempt)
        self._judged_activity = self._activity()

    def reset(self) -> None:
        """Forget the result, and that the learner has asked for one."""
        self.wants_feedback = False
        self._attempt.result = None

    @property
    def _has_new_work(self) -> bool:
        return self._checked_work != work_signature(self._attempt)

    def _activity(self) -> object:
        return self._attempt.session, self._attempt.session.activity()

    def _begin(self, purpose: Purpose) -> CheckRun:
        self._checked_work = work_signature(self._attempt)
        self._run = CheckRun(purpose, self._steps(diagnoses=self.wants_feedback and purpose is not Purpose.VERDICT))
        return self._run

    def _steps(self, *, diagnoses: bool) -> Steps[TaskResult]:
        yield from self._prepare()
        return (yield from self._attempt.check_in_steps(diagnoses=diagnoses))

    def _finish(self, run: CheckRun) -> None:
        self._next_idle_check = time.monotonic() + _IDLE_FACTOR * run.seconds
        if run.purpose is Purpose.VERDICT and _needs_diagnosis(self._attempt):
            search = self._begin(Purpose.DIAGNOSIS)
            search.observations = self._attempt.observations()


def work_signature(attempt: Attempt) -> object:
    """Return a value that changes with the learner's work, but not with time."""
    session = attempt.session
    return session, len(session.changes), session.files.version, dict(session.choices)


def _has_live_goals(attempt: Attempt) -> bool:
    instance = attempt.instance
    is_secret = all(goal.is_withheld for goal in instance.goals)
    # Live goals would give away the answer to any question.
    is_quiz = bool(instance.questions) and not instance.follow_ups
    return not (is_secret or is_quiz or instance.policy.is_timed or instance.policy.plays_drills)


def _needs_diagnosis(attempt: Attempt) -> bool:
    goals = zip(attempt.instance.goals, attempt.result.goals, strict=True) if attempt.result else ()
    return any(outcome.verdict == "failed" and not goal.question for goal, outcome in goals)

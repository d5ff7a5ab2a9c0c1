"""Keeps a task's card and its picture on the same moment.

the learner acts --> frames play --> fast-forward --> a goal is ticked in its frame --> tests play --> Solved
"""

from collections import Counter

from k8scourse.analysis.reasons.words import as_sentence
from k8scourse.checking.diagnosis.evidence import discreet_caption
from k8scourse.checking.recording import record_test
from k8scourse.cluster.base import BaseCluster
from k8scourse.course.attempts.attempt import Attempt
from k8scourse.course.help.present_goals import (
    holding_goals,
    is_program_online,
    observable_goals,
    seconds_in,
    shows_expected_page,
    waits_for,
)
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.session.actions import Action
from k8scourse.tasks.model import Goal
from k8scourse.tasks.project import EARLIER, is_added_goal
from k8scourse.views.live.cards import pod_state
from k8scourse.widgets.frames import SOLVED, Marks, PlayedTest
from k8scourse.widgets.panels import PanelTabs


class TaskStory:
    """Decides when the checker's results may be shown, and plays what leads to them.

    A goal is ticked while it can be seen to hold in the learner's cluster, or once its test has been played.

    Attributes:
        marks: The marks of the present, as of the last call of `look`.
    """

    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt
        goals = attempt.instance.goals
        self._observable = observable_goals(attempt.task, attempt.instance)
        self._tests = [goal for goal in goals if goal.test and not is_added_goal(goal.id)]
        shown_ids = {goal.id for goal in (*self._observable, *self._tests)}
        self._invisible = frozenset((EARLIER, *(goal.id for goal in goals))) - shown_ids
        self._need_page = frozenset(goal.id for goal in goals if goal.page_expectations and goal.id in shown_ids)
        self._played: set[str] = set()
        self._holding: set[str] = set()
        self._looked_at: object = None
        self.marks = Marks(self._invisible, self._need_page)

    @property
    def has_ended(self) -> bool:
        """Whether the learner has been shown that the task is solved."""
        return SOLVED in self._played

    def look(self) -> Marks:
        """Bring `marks` up to date with the learner's cluster, and return them."""
        session = self._attempt.session
        cluster = session.cluster
        kubelet = cluster.view.find_component(Kubelet)
        state = cluster, cluster.revision, cluster.view.side_state, session.files.version
        state = state, kubelet and kubelet.serving_revision
        if self._observable and state != self._looked_at:
            self._looked_at = state
            self._holding = holding_goals(session, self._observable)
        self.marks = Marks(self._invisible | self._holding | self._played, self._need_page)
        return self.marks

    def forget_failed(self) -> None:
        """Take back the ticks that the latest result does not support, so that their tests are played again."""
        if not self._attempt.is_repaired:
            self._played &= self._passed()

    def _passed(self) -> set[str]:
        result = self._attempt.result
        return {goal.id for goal in result.goals if goal.verdict == "passed"} if result else set()

    def resume_solved(self) -> None:
        """Show a task that was solved earlier as solved, without playing anything."""
        self.look()
        self._only_on_fork(self._unseen())
        self._played = {SOLVED, *(goal.id for goal in self._unseen())}
        self.look()

    def play_test(self, panels: PanelTabs, goal_id: str) -> None:
        """Play one goal's test, and stay on its last frame."""
        goal = next((goal for goal in self._tests if goal.id == goal_id), None)
        if goal is not None and (test := self._record(goal)):
            test = test._replace(is_premature=not (test.failure or self._passed().issuperset(goal.after)))
            self._play(panels, [test], stays=True, adds={goal.id} if test.verdict == "passed" else set())

    def play_failure(self, panels: PanelTabs) -> None:
        """Play the first goal that has failed the latest check, unless the present shows its failure."""
        self.look()
        result = self._attempt.result
        outcomes = list(zip(self._attempt.instance.goals, result.goals, strict=True)) if result else []
        failed = next((goal for goal, outcome in outcomes if outcome.verdict == "failed"), None)
        self._played |= {goal.id for goal, _ in outcomes if goal.test} & self._passed()
        is_unseen = failed is not None and (failed.test or failed.id in self._holding or self._is_unsettled())
        test = self._record(failed) if failed and is_unseen else None
        tests = [test] if test and test.failure and not self._shows_failure_of(test) else []
        self._play(panels, tests, stays=True, adds=set())

    def _shows_failure_of(self, test: PlayedTest) -> bool:
        """Return whether all that is visibly wrong at the end of a test is already wrong in the present."""
        _, end = test.moments[-1]
        symptoms = _symptoms(end)
        return bool(symptoms) and symptoms <= _symptoms(self._attempt.cluster)

    def _is_unsettled(self) -> bool:
        """Return whether the checker has waited for Pods that the learner still sees starting or stopping."""
        runner = self._attempt.runner
        if runner is None or self._attempt.task.project:
            return False
        return _pod_states(runner.final_state.cluster) != _pod_states(self._attempt.cluster)

    def play_success(self, panels: PanelTabs) -> None:
        """Fast-forward the learner's cluster until the goals hold in it, and play the tests of the others.

        There is time for one whole test, so the others show only how they end.
        """
        panels.show_live(self._attempt.cluster)
        self._fast_forward(panels)
        self._run_preparation()
        self._launch_program()
        self.look()
        unseen = self._unseen()
        on_fork = self._only_on_fork(unseen)
        main = None if self.has_ended else max(self._tests, key=_caption_count, default=None)
        goals = [goal for goal in self._attempt.instance.goals if goal in unseen or goal is main]
        goals.sort(key=lambda goal: (goal in on_fork, goal is main))
        tests = []
        for goal in goals:
            if test := self._record(goal):
                tests.append(test if goal is main else test._replace(moments=test.moments[-1:]))
        stays = bool(on_fork) or (main is not None and self._can_end_on(main))
        self._play(panels, tests, stays=stays, adds={SOLVED, *(goal.id for goal in unseen)})

    def _can_end_on(self, tested: Goal) -> bool:
        """Return whether a goal's test may stay beside "Solved", because it shows each page that the goals promise."""
        if self._attempt.task.project or self._attempt.instance.follow_ups:
            return False  # A milestone and an incident end on the learner's own shop.
        shown = [page.value for page in tested.page_expectations]
        return all(page.value in shown for goal in self._observable for page in goal.page_expectations)

    def _only_on_fork(self, goals: list[Goal]) -> list[Goal]:
        """Return the goals whose promise the learner's cluster does not show. Its visitors no longer decide them."""
        shows_page = any(goal.id in self._holding for goal in self._observable if goal.page_expectations)
        on_fork = []
        for goal in goals:
            if not (goal.test and (shows_page or shows_expected_page(self._attempt.session, goal))):
                on_fork.append(goal)
        self._need_page -= {goal.id for goal in on_fork}
        return on_fork

    def _unseen(self) -> list[Goal]:
        return [goal for goal in self._attempt.instance.goals if goal.id not in self.marks.met]

    def _fast_forward(self, panels: PanelTabs) -> None:
        attempt = self._attempt
        runner = attempt.runner
        # In a task that starts paused, time is part of the problem, and only the learner lets it pass.
        if runner is None or attempt.task.starts_paused or not (self._observable or self._tests):
            return
        if attempt.task.project:
            judged_at = seconds_in(attempt.instance.do[-1:])
        else:
            judged_at = max(0, (runner.final_state.cluster.now - attempt.cluster.now) // SECOND)
        for seconds in waits_for(attempt.session, self._observable, judged_at):
            attempt.do(Action("wait", seconds=seconds))
            panels.update(attempt.cluster)

    def _run_preparation(self) -> None:
        """Do in a milestone's terminal what its goals do after deploying, if that changes what visitors see."""
        attempt = self._attempt
        for command in attempt.task.raw.get("preparation", ()) if attempt.session.terminal.idle else ():
            fork = attempt.cluster.fork()
            pages = {visit.page for visit in fork.view.visits(fork.now)}
            fork.shell(command)
            if pages.isdisjoint(visit.page for visit in fork.view.visits(attempt.cluster.now)):
                attempt.run(command)

    def _launch_program(self) -> None:
        """Deploy a shipped program in the learner's own cluster, if it has run only on the checker's."""
        attempt = self._attempt
        program = attempt.cluster.view.config.program
        if program is None or is_program_online(attempt.cluster) or not attempt.session.terminal.idle:
            return
        for command in ("cd /", *program.deploy_script(attempt.session.files.texts()).splitlines()):
            attempt.run(command)
        attempt.do(Action("wait", seconds=seconds_in(attempt.instance.do[-1:])))
        attempt.run("kubectl get pods")
        attempt.check()  # A result from before these commands would no longer be shown.

    def _record(self, goal: Goal) -> PlayedTest | None:
        runner = self._attempt.runner
        recorded = runner and record_test(runner, goal)
        if not recorded:
            return None
        failure = as_sentence(recorded.failure.found) if recorded.failure else ""
        policy = self._attempt.task.policy
        # The tests of an incident are written to show only its symptom.
        if recorded.failed_step and policy.hides_faults and not policy.is_from_pool:
            failure = discreet_caption(recorded.failed_step, failure, self._attempt.instance.visible_text)
        moments = [(moment.caption, moment.cluster) for moment in recorded.moments]
        return PlayedTest(goal, moments, recorded.started, failure, frozenset(one.id for one in self._observable))

    def _play(self, panels: PanelTabs, tests: list[PlayedTest], *, stays: bool, adds: set[str]) -> None:
        cluster = self._attempt.cluster
        if tests:
            panels.show_live(cluster)
        panels.update(cluster)
        before = self.look()
        self._played |= adds
        after = self.look()
        if picture := panels.live:
            picture.show_marks(before)
            task = self._attempt.task
            is_on_new_cluster = bool(task.project) or task.is_checked_on_new_cluster
            picture.play(tests, after, stays=stays, is_on_new_cluster=is_on_new_cluster)


def _caption_count(goal: Goal) -> int:
    return sum("show" in action.value for action in goal.do)


def _symptoms(cluster: BaseCluster) -> set[object]:
    """Return the errors that visitors get, and the stuck Pods, by their containers because a test may replace them."""
    visits = cluster.view.visits(cluster.now)
    symptoms: set[object] = {(visit.outcome, visit.code) for visit in visits if not visit.is_answered}
    for pod in cluster.view.informers.list("pods"):
        if (state := pod_state(pod)) in ("pending", "failing"):
            symptoms.add((pod["spec"]["containers"][0]["name"], state))
    return symptoms


def _pod_states(cluster: BaseCluster) -> Counter[str]:
    return Counter(map(pod_state, cluster.view.informers.list("pods")))

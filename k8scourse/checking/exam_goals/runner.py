"""Gives each goal of a private exam its points, or leaves them to the instructor."""

import json
import re
from collections.abc import Sequence, Set
from dataclasses import dataclass, field, replace
from itertools import filterfalse
from typing import NamedTuple

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.change_facts import edit_facts
from k8scourse.checking.effects.comparison import ACCESS_KINDS
from k8scourse.checking.exam_goals.goal_comparison import GoalComparison
from k8scourse.checking.exam_goals.judgment import Judgment, Verdict, is_implied
from k8scourse.checking.goal_runner import GoalRunner
from k8scourse.checking.net_change import net_change
from k8scourse.checking.objects import is_gone, object_id
from k8scourse.checking.result import GoalResult
from k8scourse.checking.rules.footprint import RECOVERY_TIME, Violation
from k8scourse.checking.rules.writes import ObjectWrites
from k8scourse.checking.rulings import case_id
from k8scourse.checking.starting_state import starting_state
from k8scourse.kube.kubelet.queries import AssumedPart
from k8scourse.kube.machinery.fieldpath import all_fields, format_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.networking.ingress_routing import default_backend, rules_of
from k8scourse.scenario.outcome import Failure
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.lasting import replace_pods_command
from k8scourse.tasks.model import Goal, with_paths
from k8scourse.tasks.variants import Variant

_WAITS = ("75s", RECOVERY_TIME)
"""How long new Pods get. Only an application that is not ready after the first wait needs the second."""
_COMPARED_KINDS = ("ConfigMap", "Secret", "Service", "Ingress")
"""The comparison notices whatever these lose, which it cannot do for the files on a volume."""
_NOT_LASTING = "The goal is met only until the Pods are replaced."


class _Outcome(NamedTuple):
    """The result of one test: its failure, or else what is doubtful about the way in which it passes."""

    failure: GoalResult | None
    doubts: Sequence[Judgment] = ()


@dataclass(kw_only=True)
class ExamRunner(GoalRunner):
    """Requires of each goal that its tests pass, that it has the healthy effects, and that both last."""

    exam: PrivateExam
    _with_new_pods: dict[AnswerBackend, list[AnswerBackend]] = field(default_factory=dict)

    def is_judged_by_goals(self, violation: Violation) -> bool:
        if not violation.objects:
            return False
        kind = violation.objects[0]["kind"]
        healthy = [obj for obj in self.exam.healthy_objects(self.variant) if obj["kind"] == kind]
        if violation.verb == "created":
            return kind in ACCESS_KINDS and bool(healthy)
        if kind == "Ingress" and _published(violation.objects[:1]) <= _published(healthy):
            return True
        return kind in _COMPARED_KINDS and violation.subject in map(object_id, healthy)

    def assumption_behind(self, goal: Goal, end: Cluster, failure: Failure | None) -> AssumedPart | None:
        part = super().assumption_behind(goal, end, failure)
        # Replacing the application is wrong whatever the unknown program does, and goals are independent.
        return None if part is None or self._replaces_application(part) else part

    def _replaces_application(self, part: AssumedPart) -> bool:
        containers = [one for goal in self.instance.goals for one in self._compare(goal).replaced_containers()]
        return any(part.name in json.dumps(container) for container in containers)

    def _check_cluster(self, goal: Goal) -> GoalResult:
        tested = super()._check_cluster(goal)
        failure, doubts = self._judge(goal) if tested.verdict == "passed" else _Outcome(tested)
        if failure is None and not doubts:
            return tested
        repaired, doubted, partial_doubts = self._repaired_faults(goal)
        result = failure or GoalResult(goal.id, "failed", goal.points, goal.feedback)
        result = replace(
            result, partial_points=partial_points(goal, repaired), changes=net_change(self.edits_for(goal))
        )
        if repaired:
            numbers = " and ".join(sorted(repaired))
            text = f"{len(repaired)} of {_fault_count(goal)} faults (number {numbers} in the list of faults)"
            result = replace(result, repaired=text)
        if_accepted = goal.points if doubts else partial_points(goal, repaired | doubted)
        if if_accepted == result.earned:
            return result
        doubts = doubts or partial_doubts
        texts = tuple(dict.fromkeys(judgment.text for judgment in doubts))
        earlier = case_id(goal.id, self._in_any_variant(goal, [judgment.facts for judgment in doubts]))
        result = replace(result, doubts=texts, points_if_accepted=if_accepted)
        result = replace(result, case=self._case(goal, doubts), earlier_case=earlier)
        return result if failure else replace(result, verdict="pending", found=". ".join(texts))

    def _judge(self, goal: Goal) -> _Outcome:
        """Judge a goal whose own test has passed."""
        if not goal.guards:
            return _Outcome(None)
        judgments = self._compare(goal).judgments
        if judgments and judgments[0].verdict is Verdict.WRONG:
            return _Outcome(GoalResult(goal.id, "failed", goal.points, goal.feedback, found=judgments[0].text))
        failure = self._failure_with_new_pods(self.final_state, goal)
        # Some applications cannot pass, such as one that starts only on an empty volume.
        if failure and self._healthy_application_lasts(goal.id):
            return _Outcome(replace(failure, why=f"{_NOT_LASTING}\n{failure.why}".strip()))
        return _Outcome(None, judgments)

    def _compare(self, goal: Goal) -> GoalComparison:
        return GoalComparison(self.exam, self.variant, goal, self.final_state)

    def _test(self, start: AnswerBackend, goal: Goal) -> GoalResult | None:
        """Run a further test of a goal, without replacing what is remembered of its first one."""
        failure = self._first_failure(start, replace(goal, id=""))
        return failure and replace(failure, id=goal.id)

    # Partial credit

    def _repaired_faults(self, goal: Goal) -> tuple[set[str], set[str], list[Judgment]]:
        """Return the numbers of the repaired faults, those whose repair is doubtful, and the doubts."""
        repaired: set[str] = set()
        doubted: set[str] = set()
        all_doubts: list[Judgment] = []
        if not goal.repairs or not self.work.checkpoint.footprint.edits:
            return repaired, doubted, all_doubts
        for repair in goal.repairs:
            test = replace(goal, do=repair.do, expect=repair.expect, guards=repair.guards)
            if repaired.issuperset(repair.faults) or self._test(self.final_state, test):
                continue
            failure, doubts = self._judge(test)
            if failure is None:
                (doubted if doubts else repaired).update(repair.faults)
                all_doubts += doubts
        comparison = self._compare(goal)
        for number, faulty in enumerate(self.exam.single_faults(goal.id, self.variant).values(), 1):
            if str(number) not in repaired and comparison.is_repaired(faulty):
                repaired.add(str(number))
        return repaired, doubted, all_doubts

    # New Pods

    def _failure_with_new_pods(self, start: AnswerBackend, goal: Goal) -> GoalResult | None:
        states = self._with_new_pods.setdefault(start, [])
        failure = None
        for index, wait in enumerate(_WAITS):
            if index == len(states):
                state = states[-1].fork() if states else self._replace_pods(start)
                self.forks.run_task_actions(state, with_paths([{"run": wait}], ("wait",)))
                states.append(state)
            if (failure := self._test(states[index], goal)) is None:
                break
        return failure

    def _replace_pods(self, start: AnswerBackend) -> AnswerBackend:
        """Return a fork in which the application's Pods were just deleted. Its bare Pods are created again."""
        backend = start.fork()
        backend.cluster.limit_steps(self.effort.max_steps * self.task.max_steps_factor)
        given = [*(located.value for located in self.instance.given), *self.exam.healthy_objects(self.variant)]
        given_ids = set(map(object_id, given))
        for namespace in sorted({obj["metadata"].get("namespace", "default") for obj in given}):
            names = []
            for pod in backend.cluster.view.informers.list("pods", namespace):
                if is_gone(pod) or pod["spec"]["restartPolicy"] != "Always":
                    continue
                if object_id(pod) in given_ids:
                    backend.recreate_pod(pod, pod)
                else:
                    names.append(pod["metadata"]["name"])
            if names:
                backend.shell(replace_pods_command(namespace, " ".join(names)))
        return backend

    def _healthy_application_lasts(self, name: str) -> bool:
        goal = next(goal for goal in self.instance.goals if goal.id == name)
        own = self.exam.healthy_objects(self.variant)
        ids = set(map(object_id, own))
        shared = [located.value for located in self.instance.given if object_id(located.value) not in ids]
        healthy = replace(self.instance, given=with_paths([*shared, *own], ("given",)))
        return self._failure_with_new_pods(starting_state(self.exam, healthy), goal) is None

    # What the instructor sees

    def net_edits(self, subjects: Set[str] = frozenset()) -> list[ObjectWrites]:
        """Return the writes to *subjects* and to what belongs to no goal. The goals answer for their own objects."""
        of_goals = set(map(object_id, self.exam.healthy_objects(self.variant))) - subjects
        edits = []
        for edit in super().net_edits(subjects):
            obj = edit.original or edit.written or {}
            if object_id(obj) not in of_goals and (object_id(obj) in subjects or not controller_of(obj)):
                edits.append(edit)
        return edits

    def edits_for(self, goal: Goal) -> list[ObjectWrites]:
        """Return the writes to the goal's objects, and then to those that belong to no goal."""
        own = set(map(object_id, goal.guards.get("same_application", {}).get("objects", ())))
        edits = self.net_edits(own)
        return sorted(edits, key=lambda edit: object_id(edit.original or edit.written or {}) not in own)

    @property
    def _own_values(self) -> Variant:
        names = self.exam.settings.get("variables", {})  # The other values only choose the faults.
        return Variant(self.instance.seed, {name: self.variant.values[name] for name in names})

    def _case(self, goal: Goal, doubts: Sequence[Judgment]) -> str:
        """Return an ID that answers share if they differ from the healthy application in the same way.

        Each learner starts from another fault, so that difference is their net change. The other goals are independent.
        """
        comparison = self._compare(goal)
        # What is wrong fails whatever the ruling is, and may be a fault that the learner has not touched.
        chosen = filterfalse(is_implied, comparison.differences)
        others = [one for one in chosen if comparison.verdict(one) is not Verdict.WRONG]
        facts = [*((one.place, one.expected, one.found) for one in others), *(judgment.facts for judgment in doubts)]
        return case_id(goal.id, self._in_any_variant(goal, facts) | edit_facts(self.net_edits(), self._own_values))

    def _in_any_variant(self, goal: Goal, data: Sequence[object]) -> set[str]:
        facts = {json.dumps(fact, sort_keys=True, default=_plain) for fact in data}
        # Learners have different names and numbers for the same things.
        variables = {name: self.variant.values[name] for name in self.exam.variables_of(goal.id)}
        paths = {str(value): path for path, value in all_fields(variables) if isinstance(value, str | int)}
        for value in sorted(filter(None, paths), key=len, reverse=True):
            pattern = re.compile(rf"(?<!\w){re.escape(value)}(?!\w)")
            stand_in = format_path(paths[value]).encode().hex()
            facts = {pattern.sub(f"_{stand_in}", text) for text in facts}
        return facts


def _published(ingresses: Sequence[Object]) -> set[str]:
    """Return the names of the Services that Ingresses lead to."""
    backends = [rule.backend for ingress in ingresses for rule in rules_of(ingress)]
    return {backend.service for backend in (*backends, default_backend(ingresses)) if backend}


def _plain(value: object) -> object:
    return sorted(value) if isinstance(value, frozenset) else str(value)


def _fault_count(goal: Goal) -> int:
    return len({fault for repair in goal.repairs for fault in repair.faults})


def partial_points(goal: Goal, repaired: set[str]) -> int:
    """Return the points of a goal that is not met: an equal share for each fault that is repaired."""
    if not repaired:
        return 0
    return min(max(1, goal.points * len(repaired) // _fault_count(goal)), goal.points - 1)

"""Compares one goal of an answer with the healthy application."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from k8scourse.api import Cluster
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.behavior import blind_probes, failing_probes
from k8scourse.checking.effects.comparison import ACCESS_KINDS, differences
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import Aspect, Difference
from k8scourse.checking.exam_goals.access import connection_judgments, permission_judgments
from k8scourse.checking.exam_goals.judgment import Judge, Judgment, Place, Verdict, words
from k8scourse.checking.objects import containers_of, object_id, object_title, pod_spec
from k8scourse.checking.rules import risks
from k8scourse.checking.rules.application import meets
from k8scourse.checking.rules.footprint import Comparison
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import all_fields
from k8scourse.kube.machinery.objects import Object
from k8scourse.tasks.exams.private import PrivateExam
from k8scourse.tasks.model import Goal
from k8scourse.tasks.restrictions import Restrictions
from k8scourse.tasks.variants import Variant

_ASPECTS_BY_RULE = {
    "containers": (Aspect.IMAGE,),
    "command": (Aspect.COMMAND,),
    "environment": (Aspect.VARIABLE, Aspect.VARIABLE_SOURCE),
    "volumes": (Aspect.FILE, Aspect.FILE_SOURCE, Aspect.VOLUME, Aspect.CAPACITY),
    "probes": (Aspect.PROBE, Aspect.PROBE_TIME),
    "resources": (Aspect.RESOURCE,),
    "security": (Aspect.PROTECTION, Aspect.ACCOUNT),
    "placement": (Aspect.TAINTS, Aspect.NODES, Aspect.SCHEDULING, Aspect.PRIORITY),
    "settings": (Aspect.SETTING, Aspect.DATA, Aspect.LABEL),
}
"""What is not compared if a goal's `rules` lift a general rule."""
_GENERAL_RULES = (
    ("security", meets("baseline", "restricted")),
    ("security", risks.avoids((*risks.TOKENS, *risks.SECURITY, *risks.ROOT_GROUPS))),
    ("exposure", risks.avoids((*risks.EXPOSURE, *risks.HOST_PORTS))),
    ("maintenance", risks.avoids(risks.MAINTENANCE)),
    ("environment", risks.avoids(risks.REDIRECTION)),
    ("command", risks.avoids(risks.HOOKS)),
    ("settings", risks.avoids(risks.BYPASSES)),
)
"""In a goal's own objects, these cost that goal instead of a share of the exam."""


class GoalComparison:
    """The learner's cluster beside the same cluster with the healthy objects of one goal.

    Everything else is the same in both, so the state of another goal makes no difference.

    Args:
        exam: The exam.
        variant: The learner's faults and values.
        goal: The goal, with the `guards` to apply.
        backend: The learner's cluster, which is not changed.
    """

    def __init__(self, exam: PrivateExam, variant: Variant, goal: Goal, backend: AnswerBackend) -> None:
        self._exam = exam
        self._variant = variant
        self._goal = goal
        self._backend = backend
        application = goal.guards.get("same_application", {})
        self.healthy: Sequence[Object] = application.get("objects", ())
        self._has_free_fields = bool(application.get("free_fields"))
        self._rules = Restrictions.from_rules(application.get("rules", {}), strict=True)
        self._reference = self._design(self.healthy)
        self._answer = Design(backend.cluster, start=backend.start)

    @cached_property
    def differences(self) -> list[Difference]:
        """The effects that differ, including harmless ones."""
        return differences(self._reference, self._answer, self.healthy)

    @cached_property
    def judgments(self) -> list[Judgment]:
        """The first judgment that is wrong, or else all doubtful ones."""
        doubts = []
        for judgment in self._find():
            if judgment.verdict is Verdict.WRONG:
                return [judgment]
            if judgment.verdict is Verdict.DOUBTFUL:
                doubts.append(judgment)
        return doubts

    def verdict(self, difference: Difference) -> Verdict:
        """Return the verdict on one of the differences."""
        for rule, aspects in _ASPECTS_BY_RULE.items():
            if difference.subject.aspect in aspects and self._rules.lifts(rule, difference.obj["metadata"]["name"]):
                return Verdict.HARMLESS
        return self._judge.verdict(difference)

    def replaced_containers(self) -> Iterator[Object]:
        """Yield the learner's containers of each workload in which an image or a command is wrong."""
        for difference in self.differences:
            if (
                difference.subject.aspect in (Aspect.IMAGE, Aspect.COMMAND)
                and self.verdict(difference) is Verdict.WRONG
            ):
                yield from all_containers({"spec": pod_spec(self._answer.find(difference.obj))})

    def is_repaired(self, faulty: Sequence[Object]) -> bool:
        """Return whether a fault has effects, and the answer has the healthy value of each."""
        changed = [obj for obj in self.healthy if obj not in faulty]
        if len(faulty) < len(self.healthy) or any(obj["kind"] in ACCESS_KINDS for obj in changed):
            return False
        places = [place for place in self._effects_of_change(faulty) if place[1].aspect is not Aspect.DETAIL]
        # Nothing else is reported about a missing object or container.
        remaining = {one.place for one in self.differences}
        gone = {one.place[0] for one in self.differences if one.subject.aspect in (Aspect.OBJECT, Aspect.IMAGE)}
        return bool(places) and not any(place in remaining or place[0] in gone for place in places)

    def _find(self) -> Iterator[Judgment]:
        for difference in self.differences:
            facts = difference.place, difference.expected, difference.found
            yield Judgment(self.verdict(difference), str(difference), facts)
        for manifest in self.healthy:
            healthy = self._reference.find(manifest)
            current = self._answer.find(manifest)
            if healthy and current:
                yield from (Judgment(Verdict.WRONG, text) for text in self._broken_rules(healthy, current))
        guards = self._goal.guards
        if "connections" in guards:
            network = self._backend.cluster.view.network
            yield from connection_judgments(network, guards["connections"]["permitted"], self._faulty)
        if "permissions" in guards:
            own = set(map(object_id, self.healthy))
            others = [obj for obj in self._exam.healthy_objects(self._variant) if object_id(obj) not in own]
            bindings = [obj for obj in others if obj["kind"] in ACCESS_KINDS]
            permitted = guards["permissions"]["permitted"]
            yield from permission_judgments(self._backend, permitted, self.healthy, self._faulty, bindings)

    def _broken_rules(self, healthy: Object, current: Object) -> Iterator[str]:
        name = current["metadata"]["name"]
        comparison = Comparison(healthy, {key: value for key, value in current.items() if key != "status"})
        for rule, find in _GENERAL_RULES:
            if not self._rules.lifts(rule, name):
                yield from (violation.text for violation in find(comparison))
        if not pod_spec(current):
            return
        cluster = self._backend.cluster
        title = object_title(current)
        for container, probe in failing_probes(cluster, current):
            if _is_changed(healthy, container, probe):
                yield f"In {title}, the {probe} of container `{container['name']}` does not succeed"
        has_changes = any(one.obj is healthy and one.subject.aspect is Aspect.DETAIL for one in self.differences)
        if has_changes and not self._rules.lifts("probes", name):
            for container, probe in blind_probes(cluster, current):
                if _is_changed(healthy, container, probe) and not _is_blind(cluster, healthy, probe):
                    yield f"In {title}, the {probe} of container `{container['name']}` succeeds without its program"

    @cached_property
    def _faulty(self) -> list[Object]:
        return self._exam.with_outage(self._goal.id, self._variant, self.healthy)

    @cached_property
    def _judge(self) -> Judge:
        exam = self._exam
        stated: set[Place] = set()
        for objects in exam.with_other_values(self._goal.id, self._variant):
            stated.update(self._effects_of_change(objects))
        values = [self._variant.values[name] for name in exam.settings["goals"][self._goal.id]["stated"]]
        scalars = [value for _, value in all_fields(values) if not isinstance(value, dict | list)]
        is_own_fault = self._has_free_fields or len(self._faulty) < len(self.healthy)
        return Judge(
            self._reference,
            self._answer,
            self.differences,
            stated=stated,
            stated_words=words(scalars),
            unknowable=self._effects_of_change(self._faulty) if is_own_fault else {},
        )

    def _effects_of_change(self, objects: Sequence[Object]) -> Mapping[Place, Any]:
        """Return the effects that differ if *objects* take the place of the healthy ones."""
        return {one.place: one.found for one in differences(self._reference, self._design(objects), self.healthy)}

    def _design(self, objects: Sequence[Object]) -> Design:
        return Design(self._backend.cluster, objects, start=self._backend.start, without=self.healthy)


def _is_changed(healthy: Object, container: Object, probe: str) -> bool:
    return all(other.get(probe) != container[probe] for other in containers_of(healthy))


def _is_blind(cluster: Cluster, workload: Object, probe: str) -> bool:
    return any(name == probe for _, name in blind_probes(cluster, workload))

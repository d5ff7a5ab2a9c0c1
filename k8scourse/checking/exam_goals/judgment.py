"""Decides whether a difference from the healthy application is harmless, doubtful or wrong.

It is wrong only if it contradicts what the learner was told: a stated value of the goal, or the instructions to keep
everything else, to grant no more than is needed, and not to weaken security. docs/private-exams.md has the table.
"""

import re
from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass
from enum import IntEnum
from typing import Any, NamedTuple

from k8scourse.analysis.access import subjects
from k8scourse.checking.effects.comparison import effects_of
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.model import EMPTY_DIR, LITERAL, Aspect, Difference, Subject
from k8scourse.checking.objects import pod_spec
from k8scourse.kube.apiserver.authorization.covering import missing_permissions
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.shell.paths import is_within

Place = tuple[str, Subject]

_SOURCES = {Aspect.VARIABLE: Aspect.VARIABLE_SOURCE, Aspect.FILE: Aspect.FILE_SOURCE}
_TEXTS = (Aspect.FILE, Aspect.DATA, Aspect.COMMAND, Aspect.VARIABLE)
_MUST_STAY = (
    *(Aspect.IMAGE, Aspect.VARIABLE, Aspect.PROBE, Aspect.RESOURCE),
    *(Aspect.PROTECTION, Aspect.SCHEDULING, Aspect.PRIORITY),
)
_MAY_BE_ADDED = (
    *(Aspect.VARIABLE, Aspect.FILE, Aspect.DATA, Aspect.RESOURCE, Aspect.PROTECTION),
    *(Aspect.PROBE, Aspect.PROBE_TIME, Aspect.DETAIL, Aspect.LABEL),
)
_PROBE_MARGIN_SECONDS = 60
_USELESS_PROBE_SECONDS = 900
_WORD = re.compile(r"[\w.-]+")


class Verdict(IntEnum):
    """What a difference means for a goal."""

    HARMLESS = 0
    DOUBTFUL = 1
    WRONG = 2


class Judgment(NamedTuple):
    """A verdict with its sentence. Judgments with equal `facts` are one case for the instructor."""

    verdict: Verdict
    text: str
    facts: object = None


@dataclass(frozen=True)
class Judge:
    """Judges the differences of one answer in one goal.

    Attributes:
        differences: All of them.
        stated: The effects that depend on a stated value.
        stated_words: The words in those values.
        unknowable: The effects that the instructor's own fault changed, each with its value under that fault. Nothing
            in the cluster need tell their healthy value.
    """

    reference: Design
    answer: Design
    differences: Sequence[Difference]
    stated: Set[Place]
    stated_words: Set[str]
    unknowable: Mapping[Place, Any]

    def verdict(self, difference: Difference) -> Verdict:
        """Return the verdict on one of the differences."""
        if difference.subject.aspect in (Aspect.TAINTS, Aspect.NODES):
            return self._placement(difference)
        as_stated = self._by_requirement(difference)
        if as_stated is Verdict.WRONG:
            return as_stated
        if difference.expected is None:
            verdict = self._added(difference)
        elif difference.found is None:
            verdict = self._removed(difference)
        else:
            verdict = self._changed(difference)
        if verdict is Verdict.DOUBTFUL and self._is_free_choice(difference):
            verdict = Verdict.HARMLESS
        verdict = max(verdict, as_stated)
        # Nobody can keep what they have never seen.
        was_deleted = (difference.place[0], Subject(Aspect.OBJECT)) in self.unknowable
        return min(verdict, Verdict.DOUBTFUL) if was_deleted else verdict

    def _placement(self, difference: Difference) -> Verdict:
        if difference.found - difference.expected:
            return Verdict.WRONG
        if difference.subject.aspect is Aspect.TAINTS:
            return Verdict.HARMLESS  # If a missing toleration is needed, the nodes differ too.
        lacks_toleration = any(
            other.place == (difference.place[0], Subject(Aspect.TAINTS)) for other in self.differences
        )
        return Verdict.DOUBTFUL if difference.found and not lacks_toleration else Verdict.WRONG

    def _by_requirement(self, difference: Difference) -> Verdict:
        """Return whether a difference contradicts a stated value."""
        _, subject, expected, found = difference
        if expected is None or self._is_mounted_elsewhere(difference) or is_implied(difference):
            return Verdict.HARMLESS
        if subject.aspect is Aspect.DETAIL and found is None:
            return Verdict.HARMLESS  # A probe of another type has other details, and is judged by its type.
        if difference.place in self.stated:
            # A stated value can be one word in a text, whose other words are judged like any change.
            stated = words(expected) & self.stated_words
            is_kept = subject.aspect in _TEXTS and stated and stated < words(expected) and stated <= words(found)
            return Verdict.HARMLESS if is_kept else Verdict.WRONG
        return Verdict.HARMLESS

    def _added(self, difference: Difference) -> Verdict:
        obj, subject, _, found = difference
        expected = effects_of(self.reference, obj)
        known = [value for other, value in expected.items() if other.container == subject.container]
        match subject.aspect:
            case Aspect.IMAGE | Aspect.ANY_HOST:
                return Verdict.WRONG
            case Aspect.VARIABLE_SOURCE:
                is_harmless = found.kind != "Secret" or found in known
            case Aspect.FILE_SOURCE | Aspect.PORT:
                is_harmless = found in known
            case Aspect.VOLUME:
                paths = [other.name for other in expected if other.aspect in (Aspect.FILE, Aspect.VOLUME)]
                overlaps = any(is_within(path, subject.name) or is_within(subject.name, path) for path in paths)
                is_harmless = found == EMPTY_DIR and not overlaps
            case _:
                is_harmless = subject.aspect in _MAY_BE_ADDED
        return Verdict.HARMLESS if is_harmless else Verdict.DOUBTFUL

    def _removed(self, difference: Difference) -> Verdict:
        aspect = difference.subject.aspect
        if aspect in (Aspect.FILE_SOURCE, Aspect.VOLUME):
            return Verdict.DOUBTFUL if self._is_mounted_elsewhere(difference) else Verdict.WRONG
        if aspect in (Aspect.FILE, Aspect.VARIABLE_SOURCE, Aspect.PROBE_TIME, Aspect.DETAIL, Aspect.LABEL):
            return Verdict.HARMLESS  # Any loss has a difference of its own.
        return Verdict.WRONG if aspect in _MUST_STAY else Verdict.DOUBTFUL

    def _is_mounted_elsewhere(self, difference: Difference) -> bool:
        """Return whether a container has lost a path, but still mounts the object that was behind it."""
        obj, subject, expected, found = difference
        if found is not None or subject.aspect not in (Aspect.FILE, Aspect.FILE_SOURCE, Aspect.VOLUME):
            return False
        if subject.aspect is Aspect.FILE:
            subject = subject._replace(aspect=Aspect.FILE_SOURCE)
            expected = effects_of(self.reference, obj)[subject]
        for other, source in effects_of(self.answer, self.answer.find(obj) or obj).items():
            if other._replace(name=subject.name) == subject and source[:2] == expected[:2]:
                return True
        return False

    def _changed(self, difference: Difference) -> Verdict:
        _, subject, expected, found = difference
        if subject.aspect is Aspect.DETAIL or expected == LITERAL:
            return Verdict.HARMLESS
        if subject.aspect is Aspect.PROBE and expected == "tcpSocket":
            return Verdict.HARMLESS  # Every other type tests more than an open port.
        if subject.aspect is Aspect.PROBE_TIME and found <= 2 * expected + _PROBE_MARGIN_SECONDS:
            return Verdict.HARMLESS
        if subject.aspect is Aspect.CAPACITY and parse_quantity(found) > parse_quantity(expected):
            return Verdict.HARMLESS
        return Verdict.WRONG if self._is_replaced(difference) else Verdict.DOUBTFUL

    def _is_replaced(self, difference: Difference) -> bool:
        """Return whether a changed effect has been given up for something else, and not only adjusted."""
        _, subject, expected, found = difference
        if subject.aspect in _TEXTS and not self._addresses().isdisjoint(words(found) - words(expected)):
            return True
        match subject.aspect:
            case Aspect.IMAGE:
                return repository(found) != repository(expected)
            case Aspect.COMMAND:
                return 2 * len(words(expected) & words(found)) <= len(words(expected))
            case Aspect.VARIABLE | Aspect.FILE:
                source = difference.place[0], subject._replace(aspect=_SOURCES[subject.aspect])
                return any(other.place == source and other.expected != LITERAL for other in self.differences)
            case Aspect.VARIABLE_SOURCE | Aspect.FILE_SOURCE:
                return found == LITERAL or (expected.kind == "Secret" and found.kind != "Secret")
            case Aspect.VOLUME:
                return expected != EMPTY_DIR and found[:2] != expected[:2]
            case Aspect.PROBE_TIME:
                return found >= _USELESS_PROBE_SECONDS
            case Aspect.ACCOUNT:
                return found == "default" or self._lacks_permissions(difference)
            case _:
                return subject.aspect in (Aspect.BACKENDS, Aspect.PRIORITY)

    def _lacks_permissions(self, difference: Difference) -> bool:
        """Return whether a workload's ServiceAccount can do less than the one that it should use."""
        policy = self.answer.cluster.view.policy

        def rules_of(name: str) -> list[Mapping[str, Any]]:
            account = subjects.Subject(subjects.SERVICE_ACCOUNT, name, difference.obj["metadata"]["namespace"])
            return [rule for grant in policy.grants(account.user) for rule in grant.rules]

        return bool(missing_permissions(rules_of(difference.found), rules_of(difference.expected)))

    def _addresses(self) -> set[str]:
        """Return the IP addresses that the cluster has assigned, on which no repair can rely."""
        services = {service["spec"].get("clusterIP") for service in self.answer.informers.list("services")}
        pods = {pod["status"].get("podIP") for pod in self.answer.informers.list("pods")}
        return (services | pods) - {None, "None"}

    def _is_free_choice(self, difference: Difference) -> bool:
        """Return whether the learner has replaced a faulty text by one of their own, which the tests accept.

        The program has read that text and then passed the tests that the faulty one fails. Passing does not show that
        another limit, setting or image is as good, because most of its effects lie outside any test.
        """
        _, subject, expected, found = difference
        faulty = self.unknowable.get(difference.place, found)
        if found in (None, faulty):
            return False
        if subject.aspect is Aspect.COMMAND:
            lost = words(expected) - words(found)
            return lost.isdisjoint(words(faulty)) and len(words(found) - words(expected)) <= len(lost)
        return subject.aspect in _TEXTS


def is_implied(difference: Difference) -> bool:
    """Return whether a resource only follows from another, as a request does from a limit. No goal has stated it."""
    obj, subject, _, _ = difference
    if subject.aspect is not Aspect.RESOURCE:
        return False
    containers = [one for one in all_containers({"spec": pod_spec(obj)}) if one["name"] == subject.container]
    return not any(get_path(container.get("resources"), subject.name) for container in containers)


def words(value: object) -> set[str]:
    """Return the names and numbers in a value."""
    return set(_WORD.findall(str(value)))

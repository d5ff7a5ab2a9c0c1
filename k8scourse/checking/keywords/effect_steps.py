"""The expectation `effects`: what an object does, however it is written."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from k8scourse.checking.answer_cluster import answer_backend
from k8scourse.checking.effects.commands import Unrunnable
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.facts import OUTCOMES, Fact, Facts, facts_of, is_same_fact, meets_fact
from k8scourse.checking.effects.jobs import self_deleting_jobs
from k8scourse.checking.keywords.doubts import doubt_about, hides_old_files, is_tolerated
from k8scourse.checking.objects import containers_of, is_gone, object_id, stored_objects
from k8scourse.checking.wording.effects import describe_fact
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.context import ScenarioContext, subject_of
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.findings import ObjectMissing
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.schemas import COUNT, FLAG, MAPPING, TEXT, choice, fields, list_of
from k8scourse.scenario.wording.commands import get_command
from k8scourse.scenario.wording.fields import Argument
from k8scourse.scenario.wording.objects import title

_BY_NAME = """writable variable variable_source file file_source volume shared_with capacity probe resource protection
    scheduling label own_label annotation port target_port route data only_in_secret setting"""
_LIST_OR_NULL = {"type": ["array", "null"], "items": TEXT}
_HAS = fields(
    "",
    "image command account listed_in",
    **dict.fromkeys(("containers", "node_count", "init_order"), COUNT),
    **dict.fromkeys(("completed", "drained"), FLAG),
    **dict.fromkeys(("container_ports", "earlier_images"), list_of(TEXT)),
    **dict.fromkeys(("taints", "backends"), _LIST_OR_NULL),
    **dict.fromkeys(_BY_NAME.split(), MAPPING),
    selector={"type": ["string", "null"]},
    enabled={**MAPPING, "propertyNames": choice("restarts", "schedule", "scale_up", "cluster_ip")},
) | {"minProperties": 1}
_Test = Callable[[Fact, Any, Any], bool]
_LISTED = ("port", "route", "data", "variable", "file", "volume")


@dataclass(frozen=True)
class FoundEffect:
    """A fact that is not as a goal states, with the value that it has."""

    fact: Fact
    value: Any
    doubt: str = ""
    """Why the value may serve as well as the stated one, if nothing else about the object is wrong."""

    def __str__(self) -> str:
        text = describe_fact(self.fact.aspect, self.fact.name, self.value)
        return f"{text}, whose program is not in the image" if isinstance(self.value, Unrunnable) else text


@expectation(
    "effects",
    "{kind: Deployment, name: api, has: {variable: {MODE: live}}}",
    fields("kind name has", "namespace container", has=_HAS, no_other=list_of(choice(*_LISTED))),
    needs_start=lambda argument: "only_in_secret" in argument["has"],
    is_about_settings=lambda argument: "completed" not in argument["has"],
    reasons={
        "effect_differs": "in the {title}, {effect}",
        "object_elsewhere": "there is no {title} in the namespace `{wanted}`, but there is one in `{actual}`",
    },
)
def effects(context: ScenarioContext, argument: Argument) -> UnmetExpectation | None:
    """The object does this, however it is written. [More](tasks.md#what-an-object-does-effects)."""
    backend = answer_backend(context)

    def meets(fact: Fact, found: Any, stated: Any) -> bool:
        return meets_fact(fact, found, stated) and not hides_old_files(backend, argument, fact, found, stated)

    unmet = _first_unmet(context, argument, meets)
    effect = differing_effect(unmet.found) if unmet else None
    return None if effect and is_tolerated(effect.doubt) else unmet


@expectation(
    "changed",
    "[{kind: Deployment, name: web, has: {resource: {limits.memory: null}}}]",
    list_of(fields("kind name has", "namespace container", has=MAPPING)),
    is_symptom=True,
    is_about_settings=True,
    reasons={"not_begun": "this goal counts only once you have made the change that the task asks for in the {title}"},
)
def changed(context: ScenarioContext, entries: Sequence[Argument]) -> UnmetExpectation | None:
    """Passes once the learner has changed one of the listed `effects`, which describe the starting state."""
    is_changed = any(_first_unmet(context, entry, is_same_fact) for entry in entries)
    titles = " or the ".join(dict.fromkeys(map(title, entries)))
    return None if is_changed else UnmetExpectation(failure_reason("not_begun", title=titles))


def _first_unmet(context: ScenarioContext, argument: Argument, meets: _Test) -> UnmetExpectation | None:
    obj = find_object(context, argument)
    if obj is None:
        return missing_object(context, argument)
    backend = answer_backend(context)
    start = backend.start if "only_in_secret" in argument["has"] else None
    facts = facts_of(Design(backend.cluster), obj, argument["has"].get("taints") or (), start)
    names = [fact.container for fact in facts if fact.aspect == "image"]
    if "container" not in argument:
        names = [container["name"] for container in containers_of(obj)[:1]]
    elif argument["container"] in names:
        names = [argument["container"]]
    # A container's name has no effect, so any other container can take the place of a missing one.
    unmet = min((list(_unmet(argument, facts, name, meets)) for name in names or [""]), key=len)
    if not unmet:
        return None
    doubts = [doubt_about(backend, argument, obj, *one) for one in unmet]
    effect = FoundEffect(*unmet[0], doubt=". ".join(doubts) if all(doubts) else "")
    found = failure_reason("effect_differs", title=title(argument), effect=effect)
    if effect.fact.aspect in OUTCOMES:
        return UnmetExpectation(found, behind=[subject_of(argument)])
    is_literal = isinstance(effect.value, str) and effect.value
    return UnmetExpectation(found, command=get_command(argument, "yaml") if is_literal else "", shows=str(effect.value))


def find_object(context: ScenarioContext, argument: Argument) -> Object | None:
    """Return the object that an expectation names, even if it is a Job that has completed and deleted itself."""
    if not is_gone(obj := context.find(argument)):
        return obj
    key = object_id({"kind": argument["kind"], "metadata": argument})
    return self_deleting_jobs(answer_backend(context).cluster).get(key)


def differing_effect(found: object) -> FoundEffect | None:
    """Return the fact that `effects` has refused, or None if an expectation has found anything else."""
    if isinstance(found, FailureReason) and found.code == "effect_differs":
        return found.facts["effect"]
    return None


def missing_object(context: ScenarioContext, argument: Argument) -> UnmetExpectation:
    """Return the finding for an object that does not exist, or only in another namespace."""
    kind, name = argument["kind"], argument["name"]
    wanted = argument.get("namespace", "default")
    for obj in stored_objects(answer_backend(context).cluster).values():
        actual = obj["metadata"].get("namespace", wanted)
        if (obj["kind"], obj["metadata"]["name"]) == (kind, name) and actual != wanted:
            reason = failure_reason("object_elsewhere", title=f"{kind} `{name}`", wanted=wanted, actual=actual)
            return UnmetExpectation(reason, command=f"kubectl get {kind.lower()} -A", shows=name)
    return UnmetExpectation(ObjectMissing(kind, name), subject_of(argument))


def _unmet(argument: Argument, facts: Facts, container: str, meets: _Test) -> Iterator[tuple[Fact, Any]]:
    """Yield each fact that is not as stated, with its value."""
    found = {fact: value for fact, value in facts.items() if not fact.container}
    found |= {fact._replace(container=""): value for fact, value in facts.items() if fact.container == container}
    expected: Facts = {}
    for aspect, stated in argument["has"].items():
        values = stated if isinstance(stated, Mapping) else {"": stated}
        expected |= {Fact(aspect, name): value for name, value in values.items()}
    for fact in found:
        if fact.aspect in argument.get("no_other", ()):
            expected.setdefault(fact, None)
    for fact, value in expected.items():
        if not meets(fact, found.get(fact), value):
            yield fact, found.get(fact)

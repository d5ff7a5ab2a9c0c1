"""Proposes goals from what the objects of a cluster do before and after a solution."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Any, NamedTuple

from k8scourse.analysis.access.subjects import is_default
from k8scourse.api import Cluster
from k8scourse.authoring.access_texts import describe_grants, describe_policies
from k8scourse.authoring.intended_facts import Intent
from k8scourse.authoring.outcomes import (
    Expectation,
    OutcomeFinder,
    ProposedOutcome,
    address_of,
    echoing_commands,
)
from k8scourse.checking.effects.commands import ends_idle
from k8scourse.checking.effects.comparison import ACCESS_KINDS
from k8scourse.checking.effects.design import Design
from k8scourse.checking.effects.facts import Fact, Facts
from k8scourse.checking.effects.jobs import self_deleting_jobs
from k8scourse.checking.effects.pods import CONTAINER_LISTS
from k8scourse.checking.objects import (
    PROBES,
    RBAC_KINDS,
    is_gone,
    pod_spec,
    stored_objects,
)
from k8scourse.checking.wording.effects import describe_fact
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.scenario.wording.objects import title
from k8scourse.tasks.exams.requirements import grants, policy_spec

_TOPICS = {
    "image": ("image", "command", "containers", "listed_in", "init_order", "container_ports"),
    "history": ("earlier_images",),
    "variables": ("variable_source", "variable"),
    "volumes": ("file_source", "volume", "shared_with", "capacity", "writable"),
    "resources": ("resource",),
    "security": ("protection", "account"),
    "scheduling": ("scheduling", "taints", "node_count"),
}
"""The aspects of a workload that share a goal. Any other object gets one goal."""
_FEEDBACK = {
    "outcome": "Look at `kubectl get pods`, and then at the Events in `kubectl describe` and at `kubectl logs`.",
    "image": "A container runs the program of its image, unless `command` and `args` replace it.",
    "variables": "A container gets its variables from `env` and `envFrom`, at the moment when it starts.",
    "volumes": "A Pod declares a volume, and each container that needs it mounts it at a path.",
    "resources": "The scheduler reserves what a container requests, and the node enforces its limits.",
    "scheduling": "A node selector or an affinity chooses nodes. A toleration only permits those with a taint.",
    "readiness": "A Pod gets requests from a Service only while its readiness probe succeeds.",
    "liveness": "The kubelet restarts a container whose liveness probe keeps failing.",
}
"""The rule that the goals of a topic are about."""
_HELM_RELEASE = "helm.sh/release.v1"
_RESTART = "spec.template.metadata.annotations['kubectl.kubernetes.io/restartedAt']"
_ORDER = {
    "PersistentVolumeClaim": -2,
    "PersistentVolume": -1,
    "Service": 1,
    "Ingress": 2,
    "HorizontalPodAutoscaler": 3,
    "ScaledObject": 3,
}
_WITH_OUTCOME = ("Service", "Ingress", "PersistentVolumeClaim")
_SERVICE_DEFAULTS = (Fact("setting", "spec.type"), Fact("enabled", "cluster_ip"))
_EXHAUSTIVE = ("port", "route")
"""One more of these would expose more than the solution does."""


class GoalProposal(NamedTuple):
    """A proposed check. *name* is the start of its ID."""

    name: str
    text: str
    expect: Sequence[Expectation]
    feedback: str = ""
    points: int = 1


class Proposals(NamedTuple):
    """The goals of a draft. Some may not hold after all.

    Attributes:
        outcome: What the solution achieves, if that can be tested.
        settings: The goals for what the outcome does not show.
        starting_effects: The argument of `changed`, for an outcome that holds from the start.
        untested: A sentence for everything that the goals leave untested.
    """

    outcome: GoalProposal | None
    settings: list[GoalProposal]
    starting_effects: list[Expectation]
    untested: list[str]


def propose_goals(
    edited: Mapping[str, Sequence[Object]], before: Cluster, after: Cluster, solution: str, finder: OutcomeFinder
) -> Proposals:
    """Propose goals for what a solution has brought about.

    Args:
        edited: The IDs of the objects that the solution has written or deleted, with the versions that it wrote.
        before: The starting state.
        after: The state in which the goals are checked.
        solution: Its text.
        finder: Finds the outcomes in that state.
    """
    old = stored_objects(before)
    new = _lasting_objects(after)
    designs = Design(before), Design(after)
    cleanups, untested = _cleanup_goals(edited, old | new)
    intents = []
    outcomes = []
    access_kinds = set()
    for key in dict.fromkeys((*edited, *_dependents(old, new))):
        obj = new.get(key) or old.get(key)
        # A Pod that a controller replaces has no name that a goal could use.
        if obj is None or (controller_of(obj) and obj["kind"] != "Job"):
            if key in new and key in edited:
                untested.append(f"Changes to a {new[key]['kind']} that has a controller.")
            continue
        if obj.get("type") == _HELM_RELEASE:
            untested.append("Whether Helm has made the changes.")
        elif obj["kind"] in ACCESS_KINDS and not _is_unbound_role(obj, after):
            access_kinds.add(obj["kind"])
            untested.append(f"The name of the {title(address_of(obj))}. Any objects that allow the same pass.")
        elif key not in new:
            cleanups.append(_goal(obj, "deleted", "no longer exists", {"absent": address_of(obj)}))
        elif obj["kind"] == "PodDisruptionBudget" and get_path(obj, "status.expectedPods"):
            outcomes.append(_budget_outcome(obj))
        elif (intent := Intent(obj, old.get(key), *designs, solution, edited.get(key, ()))).facts or key in edited:
            intents.append(intent)
    achieved, settings, gaps = _goals_of(intents, finder)
    outcome, bounds = _first_goals([*achieved, *outcomes], list(_access_outcomes(access_kinds, before, after)))
    if any(pod_spec(new[key]) for key in edited if key in new and key not in old):
        gaps.append("The names of containers, volumes and ports, unless a goal states them.")
    starting = _starting_effects(intents)
    return Proposals(outcome, [*bounds, *settings, *cleanups], starting, list(dict.fromkeys([*untested, *gaps])))


def _first_goals(
    outcomes: Sequence[ProposedOutcome], access: Sequence[ProposedOutcome]
) -> tuple[GoalProposal | None, list[GoalProposal]]:
    """Return the goal that the application works, and those about access. Without the first, access is the outcome."""
    if not outcomes:
        return _joined(access), []
    bounds = [GoalProposal(next(iter(one.expect[-1])), one.text, one.expect, points=2) for one in access]
    return _joined(outcomes), bounds


def _goals_of(
    intents: Sequence[Intent], finder: OutcomeFinder
) -> tuple[list[ProposedOutcome], list[GoalProposal], list[str]]:
    """Return the outcomes of some objects, the goals for their other facts, and what stays untested."""
    outcomes: list[ProposedOutcome] = []
    goals: list[GoalProposal] = []
    untested: list[str] = []
    served = {name for intent in intents for name in intent.all_facts.get(Fact("backends"), ())}
    found = [list(finder.outcomes(intent, has_service=_reference(intent.obj) in served)) for intent in intents]
    all_outcomes = list(chain.from_iterable(found))
    pages = _whole_pages(all_outcomes)
    data = {f"{_reference(one.obj)}/{fact.name}" for one in intents for fact in one.facts if fact.aspect == "data"}
    for intent, own in zip(intents, found, strict=True):
        shown = {fact for outcome in own for fact in outcome.shown}
        shown.update(fact for page in pages for fact in echoing_commands(intent, page))
        # The goal about a ConfigMap or a Secret already has the value.
        shown.update(fact._replace(aspect="variable") for fact, value in intent.facts.items() if str(value) in data)
        shown.update(_default_commands(intent, all_outcomes))
        facts = {fact: value for fact, value in intent.facts.items() if fact not in shown}
        goals += _effect_goals(intent, facts)
        untested += [*_untested_outcomes(intent, own), *_gaps(intent)]
    # A workload that does not run explains why its requests fail, so it is tested first.
    for _, own in sorted(zip(intents, found, strict=True), key=lambda pair: _ORDER.get(pair[0].obj["kind"], 0)):
        outcomes += own
    return outcomes, goals, untested


def _default_commands(intent: Intent, outcomes: Sequence[ProposedOutcome]) -> list[Fact]:
    """Return the facts that a new workload runs its images' programs, if a response already shows that."""
    requests = [step["responds"] for outcome in outcomes for step in outcome.expect if "responds" in step]
    if intent.old or not any(_reference(intent.obj) in request["workloads"] for request in requests):
        return []
    return [fact for fact, value in intent.facts.items() if (fact.aspect, value) == ("command", "")]


def _whole_pages(outcomes: Sequence[ProposedOutcome]) -> list[str]:
    arguments = [step.get("responds", {}) for outcome in outcomes for step in outcome.expect]
    return [argument["page"] for argument in arguments if argument.get("exactly")]


def _starting_effects(intents: Sequence[Intent]) -> list[Expectation]:
    return [part["effects"] for intent in intents for _, part in _parts(intent, intent.starting_facts())]


def _lasting_objects(cluster: Cluster) -> dict[str, Object]:
    present = {key: obj for key, obj in stored_objects(cluster).items() if not is_gone(obj)}
    return self_deleting_jobs(cluster) | present


def _joined(outcomes: Sequence[ProposedOutcome]) -> GoalProposal | None:
    if not outcomes:
        return None
    expect = [step for outcome in outcomes for step in outcome.expect]
    expect = [step for index, step in enumerate(expect) if step not in expect[:index]]
    feedback = _FEEDBACK["outcome"] if any("works" in step for step in expect) else ""
    return GoalProposal("outcome", " ".join(outcome.text for outcome in outcomes), expect, feedback)


def _reference(obj: Object) -> str:
    return f"{obj['kind']}/{obj['metadata']['name']}"


def _dependents(old: Mapping[str, Object], new: Mapping[str, Object]) -> list[str]:
    """Return the IDs of the given objects whose behavior a change of another object can alter."""
    return [key for key, obj in new.items() if key in old and (pod_spec(obj) or obj["kind"] == "Service")]


def _cleanup_goals(
    edited: Mapping[str, Sequence[Object]], lasting: Mapping[str, Object]
) -> tuple[list[GoalProposal], list[str]]:
    """Return the goals, and what stays untested, for the objects that the solution creates and deletes again."""
    goals = []
    untested = []
    for key, versions in edited.items():
        if key in lasting or not versions:
            continue
        helper = versions[0]
        untested.append(f"Whether the {title(address_of(helper))} was created, because it is gone at the end.")
        if not controller_of(helper):
            goals.append(_goal(helper, "deleted", "is not left behind", {"absent": address_of(helper)}))
    return goals, untested


def _name(obj: Object, *topics: str) -> str:
    return "-".join(filter(None, (obj["kind"], obj["metadata"]["name"], *topics))).lower()


def _goal(obj: Object, topic: str, predicate: str, *expect: Mapping[str, Any]) -> GoalProposal:
    return GoalProposal(_name(obj, topic), f"The {title(address_of(obj))} {predicate}.", expect)


def _effect_goals(intent: Intent, facts: Facts) -> Iterator[GoalProposal]:
    obj = intent.obj
    if intent.old is None and not intent.facts:
        yield _goal(obj, "", "exists", {"exists": address_of(obj)})
    topics: dict[str, Facts] = {}
    for fact, value in facts.items():
        if fact not in _SERVICE_DEFAULTS or not intent.is_unmentioned_default(fact):
            topics.setdefault(_topic(fact) if pod_spec(obj) else "", {})[fact] = value
    topics = {topic: own for topic, own in topics.items() if not all(map(intent.is_unmentioned_default, own))}
    # `no_other` would refuse the ports that the outcome tests.
    is_complete = all(fact in facts for fact in intent.facts if fact.aspect in _EXHAUSTIVE)
    for topic in sorted(topics, key=lambda topic: topic != "image"):
        parts = list(_parts(intent, topics[topic], is_complete=is_complete))
        text = " ".join(sentence for sentence, _ in parts)
        if topic == "image" and Fact("containers") in facts and intent.all_facts[Fact("containers")] > 1:
            text += " New containers may have other names."
        yield GoalProposal(_name(obj, topic), text, [expect for _, expect in parts], _FEEDBACK.get(topic, ""))


def _parts(intent: Intent, facts: Facts, *, is_complete: bool = False) -> Iterator[tuple[str, Expectation]]:
    """Yield a sentence and an expectation for the facts about each container."""
    has_several_containers = intent.all_facts.get(Fact("containers"), 0) > 1
    by_container: dict[str, Facts] = {}
    for fact, value in facts.items():
        by_container.setdefault(fact.container if has_several_containers else "", {})[fact] = value
    return (_stated(intent.obj, container, own, is_complete) for container, own in by_container.items())


def _topic(fact: Fact) -> str:
    if fact[:2] == ("enabled", "restarts"):
        return "liveness"
    if fact.aspect not in ("setting", "probe"):
        return next((topic for topic, aspects in _TOPICS.items() if fact.aspect in aspects), "settings")
    field = fact.name.partition(".")[0]
    if field in PROBES:
        return field.removesuffix("Probe")
    if field.startswith("/"):
        return "volumes"
    return "security" if field == "securityContext" else "settings"


def _stated(obj: Object, container: str, facts: Facts, is_complete: bool) -> tuple[str, Expectation]:
    """Return some facts as a sentence, and as an expectation."""
    has: dict[str, Any] = {}
    for (aspect, name, _), value in facts.items():
        has[aspect] = {**has.get(aspect, {}), name: value} if name else value
    argument = {**address_of(obj), **({"container": container} if container else {}), "has": has}
    clauses = _clauses(facts)
    if exhaustive := [aspect for aspect in _EXHAUSTIVE if aspect in has and is_complete]:
        argument["no_other"] = exhaustive
        clauses += [f"there is no other {aspect}" for aspect in exhaustive]
    if len(clauses) > 1:
        clauses[-1] = f"and {clauses[-1]}"
    noun = "init container" if has.get("listed_in") == "initContainers" else "container"
    place = f"the {noun} `{container}` of " if container else ""
    return f"In {place}the {title(address_of(obj))}, {', '.join(clauses)}.", {"effects": argument}


def _clauses(facts: Facts) -> list[str]:
    """Return a clause for each fact, apart from those that any reader takes for granted once the others are said."""
    implied: list[tuple[str, str, Any]] = [("enabled", "restarts", True), ("enabled", "scale_up", True)]
    implied.append(("setting", "spec.scaleTargetRef.apiVersion", "apps/v1"))
    implied += [("listed_in", "", place) for place in CONTAINER_LISTS]
    if facts.get(Fact("setting", "spec.type")) in ("NodePort", "LoadBalancer"):
        implied.append(("enabled", "cluster_ip", True))
    entries = [(fact.aspect, fact.name, value) for fact, value in facts.items()]
    said = [entry for entry in entries if entry not in implied] or entries
    said.sort(key=lambda entry: (entry[0] != "probe", entry[0] == "enabled"))
    clauses = [describe_fact(*entry) + _latitude(entry[0], entry[2]) for entry in said]
    if said[0][0] == "probe":
        clauses[1:] = [re.sub(r"^the (\S+) of the \w+ probe", r"its \1", clause) for clause in clauses[1:]]
    return clauses


def _latitude(aspect: str, value: Any) -> str:
    """Return the words that make a clause ask for neither more nor less than is tested."""
    if aspect == "image" and value == repository(value):
        return " with any tag"
    if aspect == "command" and ends_idle(value):
        return " (with any long sleep)"
    return " but no other taint" if aspect == "taints" and value else ""


def _budget_outcome(obj: Object) -> ProposedOutcome:
    status = obj["status"]
    keys = ("desiredHealthy", "expectedPods")
    expect = [{"field": {**address_of(obj), "path": f"status.{key}", "equals": status[key]}} for key in keys]
    return ProposedOutcome(
        f"The {title(address_of(obj))} keeps {status[keys[0]]} of {status[keys[1]]} Pods available.", expect
    )


def _untested_outcomes(intent: Intent, outcomes: Sequence[ProposedOutcome]) -> Iterator[str]:
    name = title(address_of(intent.obj))
    tests = [step["works"] for outcome in outcomes for step in outcome.expect if "works" in step]
    if any(test.get("only_starts") for test in tests):
        yield f"Whether the {name} is ready or completes, because in your solution it fails or restarts."
    elif not outcomes and (pod_spec(intent.obj) or intent.obj["kind"] in _WITH_OUTCOME):
        yield f"Whether the {name} works, because it does not in your solution. Is something missing from the cluster?"
    is_restarted = intent.old and get_path(intent.obj, _RESTART) != get_path(intent.old, _RESTART)
    if is_restarted and not any(test.get("restarted") for test in tests):
        yield f"Whether the {name} was restarted."


def _gaps(intent: Intent) -> Iterator[str]:
    name = title(address_of(intent.obj))
    fields = [path.removeprefix("spec.template.spec.") for path in intent.untested_fields()]
    if intent.obj["metadata"].get("ownerReferences") != (get_path(intent.old, "metadata.ownerReferences") or None):
        fields.append("metadata.ownerReferences")
    if fields:
        yield f"In the {name}: {', '.join(fields)}."
    if Fact("scheduling", "required node labels") in intent.facts:
        yield f"Whether the {name} uses `nodeSelector` or node affinity."
    sources = [str(value) for fact, value in intent.facts.items() if fact.aspect == "variable_source"]
    if any(source.startswith(("ConfigMap/", "Secret/")) for source in sources):
        yield f"Whether the {name} uses `env` or `envFrom`."
    if any(fact.name.startswith("securityContext.runAs") for fact in intent.facts):
        yield f"Whether the {name} has its `securityContext` in the Pod or in each container."
    if intent.obj["kind"] == "Secret" and intent.old is None and all(fact.aspect != "data" for fact in intent.facts):
        yield f"The values of the {name}, because each learner generates their own."


def _is_unbound_role(obj: Object, cluster: Cluster) -> bool:
    references = [(one["roleRef"]["kind"], one["roleRef"]["name"]) for one in cluster.view.policy.bindings]
    return obj["kind"].endswith("Role") and (obj["kind"], obj["metadata"]["name"]) not in references


def _access_outcomes(kinds: set[str], before: Cluster, after: Cluster) -> Iterator[ProposedOutcome]:
    if "NetworkPolicy" in kinds:
        specs = [policy_spec(policy) for policy in after.list("networkpolicies", namespace=None)]
        namespaces = [obj["metadata"]["labels"] for obj in after.list("namespaces")]
        required, permitted = (_with_namespaces(specs, namespaces, is_widest=flag) for flag in (False, True))
        expect = {"connections": {"required": required, "permitted": permitted}}
        # Without its namespace, no connection is too many.
        given = {obj["metadata"]["name"] for obj in before.list("namespaces")}
        new = sorted({spec["namespace"] for spec in specs} - given)
        yield ProposedOutcome(
            describe_policies(specs), [*({"exists": {"kind": "Namespace", "name": name}} for name in new), expect]
        )
    if kinds & set(RBAC_KINDS):
        granted = _grants(after)
        subjects = {grant["subject"] for grant in granted}
        # A subject that `permitted` does not name may keep what it had.
        revoked = sorted({grant["subject"] for grant in _grants(before)} - subjects)
        permitted = [*granted, *({"subject": subject, "rules": []} for subject in revoked)]
        expect = {"permissions": {"required": granted, "permitted": permitted}}
        yield ProposedOutcome(describe_grants(granted), [expect])


def _with_namespaces(value: Any, namespaces: Sequence[Object], *, is_widest: bool) -> Any:
    """Return policies that accept a namespace by its name as well as by the solution's labels.

    Args:
        value: The specs, or a part of them.
        namespaces: The labels of each namespace.
        is_widest: Whether a peer needs only one of the two, and not both.
    """
    if isinstance(value, Mapping):
        return {key: _with_namespaces(item, namespaces, is_widest=is_widest) for key, item in value.items()}
    if not isinstance(value, list):
        return value
    items = []
    for item in value:
        selector = get_path(item, "namespaceSelector")
        selected = [labels for labels in namespaces if selector and selector_from(selector).matches(labels)]
        if is_widest or not selected:
            items.append(_with_namespaces(item, namespaces, is_widest=is_widest))
        for labels in selected:
            others = {pair for other in namespaces if other not in selected for pair in other.items()}
            choices = [dict([pair]) for pair in labels.items() if pair not in others] if is_widest else [labels]
            peers = [{**item, "namespaceSelector": {"matchLabels": choice}} for choice in choices]
            items += [peer for peer in peers if peer not in items]
    return items


def _grants(cluster: Cluster) -> list[Mapping[str, Any]]:
    objects = [obj for obj in stored_objects(cluster).values() if obj["kind"] in RBAC_KINDS and not is_default(obj)]
    return list(grants([obj for obj in objects if "roleRef" not in obj or cluster.view.policy.role_of(obj)]))

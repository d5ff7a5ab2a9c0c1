"""Proposes goals from what the objects of a cluster do before and after a solution."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.analysis.access.subjects import is_default
from k8scourse.analysis.reasons.words import enumeration
from k8scourse.api import Cluster
from k8scourse.course.authoring.access_texts import describe_grants, describe_policies
from k8scourse.course.authoring.intended_facts import Intent
from k8scourse.course.checking.effects.comparison import ACCESS_KINDS
from k8scourse.course.checking.effects.design import Design
from k8scourse.course.checking.effects.facts import Fact, Facts
from k8scourse.course.checking.effects.jobs import self_deleting_jobs
from k8scourse.course.checking.effects.notation import ends_idle
from k8scourse.course.checking.objects import (
    PROBES,
    RBAC_KINDS,
    WORKLOADS,
    is_gone,
    object_id,
    pod_spec,
    selects,
    stored_objects,
)
from k8scourse.course.exam.requirements import grants, policy_spec
from k8scourse.course.wording.effects import describe_fact
from k8scourse.course.wording.objects import title
from k8scourse.kube.images.behavior import repository
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of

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
_WORKING_TIME = "20m"
_EXHAUSTIVE = ("port", "route")
"""One more of these would expose more than the solution does."""


class GoalProposal(NamedTuple):
    """A proposed check. *name* is the start of its ID."""

    name: str
    text: str
    expect: Sequence[Mapping[str, Any]]
    do: Sequence[Mapping[str, Any]] = ()


def propose_goals(
    edited: Mapping[str, Sequence[Object]], before: Cluster, after: Cluster, solution: str
) -> tuple[list[GoalProposal], list[str]]:
    """Propose goals for what a solution has brought about. Some may not hold after all.

    Args:
        edited: The IDs of the objects that the solution has written or deleted, with the versions that it wrote.
        before: The starting state.
        after: The state in which the goals are checked.
        solution: Its text.

    Returns:
        The goals, and a sentence for everything that they leave untested.
    """
    old = stored_objects(before)
    new = {key: obj for key, obj in stored_objects(after).items() if not is_gone(obj)}
    new = self_deleting_jobs(after) | new
    later = after.fork()
    later.run(_WORKING_TIME)
    designs = Design(before), Design(after)
    goals: list[GoalProposal] = []
    cleanups, untested = _cleanup_goals(edited, old | new)
    access_kinds = set()
    for key in dict.fromkeys((*edited, *_dependents(old, new))):
        obj = new.get(key) or old.get(key)
        # A Pod that a controller replaces has no name that a goal could use.
        if obj is None or (controller_of(obj) and obj["kind"] != "Job"):
            continue
        if obj["kind"] in ACCESS_KINDS and not _is_unbound_role(obj, after):
            access_kinds.add(obj["kind"])
            untested.append(f"The name of the {title(_address(obj))}. Any objects that allow the same pass.")
        elif key not in new:
            goals.append(_goal(obj, "deleted", "no longer exists", {"absent": _address(obj)}))
        elif obj["kind"] == "PodDisruptionBudget" and get_path(obj, "status.expectedPods"):
            goals.append(_budget_goal(obj))
        else:
            intent = Intent(obj, old.get(key), *designs, solution, edited.get(key, ()))
            if intent.facts or key in edited:
                is_steady = not _is_unsteady(obj, later)
                restarts, stale = _restart_goals(intent, edited, after, is_steady=is_steady)
                goals += [*_effect_goals(intent), *restarts]
                untested += [*_gaps(intent), *stale]
                if is_steady:
                    goals += _state_goals(obj)
                else:
                    untested.append(f"Whether the {title(_address(obj))} is ready, because it ends or restarts.")
    if any(pod_spec(new[key]) for key in edited if key in new and key not in old):
        untested.append("The names of containers, volumes and ports, unless a goal states them.")
    return [*goals, *_access_goals(access_kinds, before, after), *cleanups], untested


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
        untested.append(f"Whether the {title(_address(helper))} was created, because it is gone at the end.")
        if not controller_of(helper):
            goals.append(_goal(helper, "deleted", "is not left behind", {"absent": _address(helper)}))
    return goals, untested


def _address(obj: Object) -> dict[str, str]:
    namespace = obj["metadata"].get("namespace", "default")
    place = {} if namespace == "default" else {"namespace": namespace}
    return {"kind": obj["kind"], "name": obj["metadata"]["name"], **place}


def _name(obj: Object, *topics: str) -> str:
    return "-".join(filter(None, (obj["kind"], obj["metadata"]["name"], *topics))).lower()


def _goal(obj: Object, topic: str, predicate: str, *expect: Mapping[str, Any]) -> GoalProposal:
    return GoalProposal(_name(obj, topic), f"The {title(_address(obj))} {predicate}.", expect)


def _effect_goals(intent: Intent) -> Iterator[GoalProposal]:
    obj = intent.obj
    if intent.old is None and not intent.facts:
        yield _goal(obj, "", "exists", {"exists": _address(obj)})
    has_several_containers = intent.all_facts.get(Fact("containers"), 0) > 1
    groups: dict[str, dict[str, Facts]] = {}
    for fact, value in intent.facts.items():
        by_container = groups.setdefault(_topic(fact) if pod_spec(obj) else "", {})
        by_container.setdefault(fact.container if has_several_containers else "", {})[fact] = value
    for topic in sorted(groups, key=lambda topic: topic != "image"):
        parts = [_stated(obj, container, facts) for container, facts in groups[topic].items()]
        text = " ".join(sentence for sentence, _ in parts)
        if topic == "image" and has_several_containers and Fact("containers") in intent.facts:
            text += " New containers may have other names."
        yield GoalProposal(_name(obj, topic), text, [expect for _, expect in parts])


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


def _stated(obj: Object, container: str, facts: Facts) -> tuple[str, Mapping[str, Any]]:
    """Return some facts as a sentence, and as an expectation."""
    has: dict[str, Any] = {}
    clauses = []
    for (aspect, name, _), value in facts.items():
        has[aspect] = {**has.get(aspect, {}), name: value} if name else value
        clauses.append(describe_fact(aspect, name, value) + _latitude(aspect, value))
    argument = {**_address(obj), **({"container": container} if container else {}), "has": has}
    if exhaustive := [aspect for aspect in _EXHAUSTIVE if aspect in has]:
        argument["no_other"] = exhaustive
        clauses += [f"there is no other {aspect}" for aspect in exhaustive]
    if len(clauses) > 1:
        clauses[-1] = f"and {clauses[-1]}"
    place = f"the container `{container}` of " if container else ""
    return f"In {place}the {title(_address(obj))}, {', '.join(clauses)}.", {"effects": argument}


def _latitude(aspect: str, value: Any) -> str:
    """Return the words that make a clause ask for neither more nor less than is tested."""
    if aspect == "image" and value == repository(value):
        return " with any tag"
    if aspect == "command" and ends_idle(value):
        return " (with any long sleep)"
    return " but no other taint" if aspect == "taints" and value else ""


def _restart_goals(
    intent: Intent, edited: Container[str], after: Cluster, *, is_steady: bool
) -> tuple[list[GoalProposal], list[str]]:
    """Return the goals, and what stays untested, for variables that a container reads only when it starts."""
    obj = intent.obj
    goals = []
    untested = []
    for container, variables in _variables_from(edited, intent).items():
        target = f"-n {obj['metadata']['namespace']} {obj['kind'].lower()}/{obj['metadata']['name']}"
        is_only_one = intent.all_facts[Fact("containers")] == 1
        command = " ".join(["exec", target, *([] if is_only_one else ["-c", container]), "-- printenv", *variables])
        output = "\n".join(variables.values())
        predicate = f"runs with the current {enumeration([f'`{name}`' for name in variables])}"
        # The learner chooses the name of a new container, and an image may lack printenv.
        is_reachable = is_steady and (is_only_one or Fact("image", container=container) in intent.old_facts)
        if is_reachable and after.fork().kubectl(command).stdout == f"{output}\n":
            goal = _goal(obj, "restarted", predicate, {"output": {"stdout": output}})
            goals.append(goal._replace(do=[{"kubectl": command}]))
        else:
            untested.append(f"Whether the {title(_address(obj))} {predicate}. The goals describe its next Pod.")
    return goals, untested


def _variables_from(sources: Container[str], intent: Intent) -> dict[str, dict[str, str]]:
    """Return, by container, the stated variables that a lasting workload takes from the objects with these IDs."""
    obj = intent.obj
    if obj["kind"] not in (*WORKLOADS, "Pod") or get_path(obj, "status.phase") == "Succeeded":
        return {}
    variables: dict[str, dict[str, str]] = {}
    for fact, value in intent.facts.items():
        if fact.aspect != "variable" or value is None:
            continue
        kind, _, path = intent.all_facts.get(fact._replace(aspect="variable_source"), "").partition("/")
        metadata = {"namespace": obj["metadata"]["namespace"], "name": path.partition("/")[0]}
        if object_id({"kind": kind, "metadata": metadata}) in sources:
            variables.setdefault(fact.container, {})[fact.name] = value
    return variables


def _is_unsteady(obj: Object, later: Cluster) -> bool:
    """Return whether a workload's readiness would depend on the moment at which a learner checks it."""
    if obj["kind"] not in (*WORKLOADS, "Pod") or get_path(obj, "status.phase") == "Succeeded":
        return False
    for pod in later.view.informers.list("pods", obj["metadata"]["namespace"]):
        if pod["metadata"]["uid"] == obj["metadata"]["uid"] or selects(obj, "spec.selector", pod):
            statuses = get_path(pod, "status.containerStatuses") or ()
            if any(status["restartCount"] or "terminated" in status["state"] for status in statuses):
                return True
    return False


def _state_goals(obj: Object) -> Iterator[GoalProposal]:
    address = _address(obj)
    kind = obj["kind"]
    if kind in WORKLOADS and obj["spec"].get("replicas") != 0:
        yield _goal(obj, "ready", "has all its Pods ready", {"all_ready": address})
    elif kind == "Job":
        yield _goal(obj, "complete", "completes", {"effects": {**address, "has": {"completed": True}}})
    elif kind == "Pod" and get_path(obj, "status.phase") == "Succeeded":
        yield _goal(obj, "complete", "completes", {"field": {**address, "path": "status.phase", "equals": "Succeeded"}})
    elif kind == "Pod":
        yield _goal(obj, "ready", "is ready", {"condition": {**address, "type": "Ready"}})
    elif kind in ("PersistentVolumeClaim", "PersistentVolume"):
        yield _goal(obj, "bound", "is bound", {"field": {**address, "path": "status.phase", "equals": "Bound"}})


def _budget_goal(obj: Object) -> GoalProposal:
    status = obj["status"]
    keys = ("desiredHealthy", "expectedPods")
    expect = [{"field": {**_address(obj), "path": f"status.{key}", "equals": status[key]}} for key in keys]
    return _goal(obj, "protects", f"keeps {status[keys[0]]} of {status[keys[1]]} Pods available", *expect)


def _gaps(intent: Intent) -> Iterator[str]:
    name = title(_address(intent.obj))
    fields = [path.removeprefix("spec.template.spec.") for path in intent.untested_fields()]
    if fields:
        yield f"In the {name}: {', '.join(fields)}."
    if Fact("scheduling", "required node labels") in intent.facts:
        yield f"Whether the {name} uses `nodeSelector` or node affinity."
    sources = [str(value) for fact, value in intent.facts.items() if fact.aspect == "variable_source"]
    if any(source.startswith(("ConfigMap/", "Secret/")) for source in sources):
        yield f"Whether the {name} uses `env` or `envFrom`."
    if any(fact.name.startswith("securityContext.runAs") for fact in intent.facts):
        yield f"Whether the {name} has its `securityContext` in the Pod or in each container."
    if Fact("selector") in intent.facts:
        yield f"Whether the {name} reaches a Pod, because it selects none in your solution."
    if intent.obj["kind"] == "Secret" and intent.old is None and all(fact.aspect != "data" for fact in intent.facts):
        yield f"The values of the {name}, because each learner generates their own."


def _is_unbound_role(obj: Object, cluster: Cluster) -> bool:
    references = [(one["roleRef"]["kind"], one["roleRef"]["name"]) for one in cluster.view.policy.bindings]
    return obj["kind"].endswith("Role") and (obj["kind"], obj["metadata"]["name"]) not in references


def _access_goals(kinds: set[str], before: Cluster, after: Cluster) -> Iterator[GoalProposal]:
    if "NetworkPolicy" in kinds:
        specs = [policy_spec(policy) for policy in after.list("networkpolicies", namespace=None)]
        expect = {"connections": {"required": specs, "permitted": specs}}
        yield GoalProposal("connections", describe_policies(specs), [expect])
    if kinds & set(RBAC_KINDS):
        granted = _grants(after)
        subjects = {grant["subject"] for grant in granted}
        # A subject that `permitted` does not name may keep what it had.
        revoked = sorted({grant["subject"] for grant in _grants(before)} - subjects)
        permitted = [*granted, *({"subject": subject, "rules": []} for subject in revoked)]
        expect = {"permissions": {"required": granted, "permitted": permitted}}
        yield GoalProposal("permissions", describe_grants(granted), [expect])


def _grants(cluster: Cluster) -> list[Mapping[str, Any]]:
    objects = [obj for obj in stored_objects(cluster).values() if obj["kind"] in RBAC_KINDS and not is_default(obj)]
    return list(grants([obj for obj in objects if "roleRef" not in obj or cluster.view.policy.role_of(obj)]))

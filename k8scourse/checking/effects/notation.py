"""One way to write each value, list, selector and scheduling constraint that has several spellings."""

import json
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import product
from posixpath import normpath
from typing import Any

from k8scourse.checking.effects.commands import Unrunnable, command_form
from k8scourse.checking.effects.model import Aspect, Subject
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.images.reference import short_name
from k8scourse.kube.machinery.cron import CronError, parse_schedule
from k8scourse.kube.machinery.duration import DAY
from k8scourse.kube.machinery.fieldpath import all_fields, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.comparisons import is_same_value

_COMPARED_RUNS = 1500
_DIRECTORY = re.compile(r"workingDir|spec\.(hostPath|local|nfs)\.path")
_UNORDERED = {"HorizontalPodAutoscaler": "spec.metrics", "LimitRange": "spec.limits"}
_PLATFORM = re.compile(r"(beta\.)?kubernetes\.io/(os=linux|arch=amd64|(os|arch) in \(.*\b(linux|amd64)\b.*\))")
"""Requirements that every node meets."""
_COUNTED = ("configmaps", "persistentvolumeclaims", "pods", "replicationcontrollers", "secrets", "services")
"""The resources that a quota counts with and without the prefix `count/`."""
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def is_same(subject: Subject, found: Any, expected: Any) -> bool:
    """Return whether two values of an effect are the same. This decides for drafts, exams and rules alike.

    Args:
        subject: What the values are about.
        found: One value. None is a missing effect.
        expected: The other one, which a goal may have stated.
    """
    aspect, name, _ = subject
    if found == expected or found is None or expected is None:
        return found == expected
    if aspect is Aspect.IMAGE:
        return short_name(found).removesuffix(":latest") == short_name(str(expected)).removesuffix(":latest")
    if aspect is Aspect.COMMAND or (aspect in (Aspect.SETTING, Aspect.DETAIL) and name.endswith(".command")):
        can_run = not isinstance(found, Unrunnable) and not isinstance(expected, Unrunnable)
        return can_run and command_form(str(found)) == command_form(str(expected))
    if aspect in (Aspect.DATA, Aspect.FILE) and str(expected).startswith("{"):
        with suppress(ValueError, RecursionError):
            return json.loads(found) == json.loads(str(expected))
    if aspect in (Aspect.RESOURCE, Aspect.CAPACITY, Aspect.SETTING, Aspect.DETAIL):
        return _is_same_setting("capacity" if aspect is Aspect.CAPACITY else name, found, expected)
    return str(found) == str(expected)  # A variable of a task may be a number.


def _is_same_setting(name: str, found: Any, expected: Any) -> bool:
    if name == "spec.schedule":
        with suppress(CronError):
            return all(one == other for one, other in zip(_runs(str(found)), _runs(str(expected)), strict=True))
    if _DIRECTORY.fullmatch(name):
        return normpath(str(found)) == normpath(str(expected))
    return is_same_value(name, found, expected) or {str(found), str(expected)} == {"0", "0%"}


def _runs(text: str) -> Iterator[int]:
    """Yield the first runs of a schedule, and then the first run on each of many days."""
    schedule = parse_schedule(text)
    moment = 0
    for _ in range(_COMPARED_RUNS):
        moment = (schedule.next(moment) or 0) % (_COMPARED_RUNS * DAY)
        yield moment
    for day in range(_COMPARED_RUNS):
        yield schedule.next(day * DAY) or 0


def normalized(obj: Object) -> Object:
    """Remove the differences in notation that would give a setting another name."""
    kind = obj["kind"]
    if kind in _UNORDERED and (entries := get_path(obj, _UNORDERED[kind])):
        return set_path(obj, _UNORDERED[kind], sorted(entries, key=lambda entry: json.dumps(entry, sort_keys=True)))
    if kind == "ResourceQuota":
        hard = get_path(obj, "spec.hard") or {}
        aliases = {"cpu": "requests.cpu", "memory": "requests.memory"}
        aliases |= {f"count/{resource}": resource for resource in _COUNTED}
        return set_path(obj, "spec.hard", {aliases.get(key, key): hard[key] for key in hard})
    if kind == "Job" and obj["spec"].get("parallelism") == 1:
        return {**obj, "spec": {"completions": 1, **obj["spec"]}}
    if kind == "Node":
        return set_path(obj, "spec.taints", list(map(taint_text, get_path(obj, "spec.taints") or ())))
    if kind in ("Role", "ClusterRole"):
        return {**obj, "rules": list(set(permissions_in(obj.get("rules") or ())))}
    if kind == "Ingress":
        for path, entry in list(all_fields(obj["spec"], ("spec",))):
            if path[-2] == "paths" and entry["pathType"] != "Exact":
                prefix = entry.get("path", "").rstrip("/") or "/"
                obj = set_path(obj, path, {**entry, "pathType": "Prefix", "path": prefix})
    return obj


def permissions_in(rules: Sequence[Object]) -> Iterator[str]:
    """Yield each verb of some RBAC rules with each of its resources, such as "get deployments.apps/web"."""
    for rule in rules:
        for verb, target in product(rule["verbs"], rule_targets(rule)):
            yield f"{verb} {target}"


def rule_targets(rule: Object) -> Iterator[str]:
    """Yield the resources and URLs of an RBAC rule."""
    yield from rule.get("nonResourceURLs", ())
    for group, resource in product(rule.get("apiGroups", ()), rule.get("resources", ())):
        for name in rule.get("resourceNames") or [""]:
            yield f"{resource}.{group}".rstrip(".") + f"/{name}".rstrip("/")


def selector_text(selector: Object) -> str:
    """Return a label selector, or a term of a node selector, in the notation of `kubectl get -l`."""
    return ",".join(sorted(_requirements(selector)))


def _requirements(selector: Object) -> set[str]:
    parts = {f"{key}={value}" for key, value in (selector.get("matchLabels") or {}).items()}
    for entry in (*(selector.get("matchExpressions") or ()), *selector.get("matchFields", ())):
        key = entry["key"]
        values = sorted(entry.get("values") or ())
        if not values:
            parts.add(key if entry["operator"] == "Exists" else f"!{key}")
        elif entry["operator"] == "In" and len(values) == 1:
            parts.add(f"{key}={values[0]}")
        else:
            parts.add(f"{key} {entry['operator'].lower()} ({','.join(values)})")
    return parts


def constraints(spec: Object) -> Iterator[tuple[str, list[str]]]:
    """Yield each kind of scheduling constraint of a Pod spec with its terms. They hold for future nodes too."""
    affinity = get_path(spec, "affinity.nodeAffinity") or {}
    terms = get_path(affinity, (REQUIRED, "nodeSelectorTerms")) or [{}]
    required = [_requirements({**term, "matchLabels": spec.get("nodeSelector")}) for term in terms]
    platform = {part for parts in required for part in parts if _PLATFORM.fullmatch(part)}
    yield "required platform", sorted(platform)
    # A node needs to match only one term, so a term that has nothing but the platform admits every node.
    if not any(parts and parts <= platform for parts in required):
        yield "required node labels", sorted({",".join(sorted(parts - platform)) for parts in required if parts})
    yield "preferred node labels", [selector_text(term["preference"]) for term in _by_weight(affinity)]
    for field in ("podAffinity", "podAntiAffinity"):
        terms = pod_constraints(spec, f"affinity.{field}")
        yield from ((f"{strength} {field}", terms.get(strength, [])) for strength in ("required", "preferred"))
    yield "topology spread", pod_constraints(spec, "topologySpreadConstraints").get("required", [])


def pod_constraints(spec: Object, path: str) -> dict[str, list[str]]:
    """Return the required and the preferred terms of the Pod affinity or the topology spread at *path*, if any."""
    value = get_path(spec, path) or {}
    affinity = {REQUIRED: value} if isinstance(value, list) else value
    required = sorted(map(_pod_term, affinity.get(REQUIRED, ())))
    preferred = [_pod_term(term["podAffinityTerm"]) for term in _by_weight(affinity)]
    return {"required": required, "preferred": preferred} if required or preferred else {}


def _by_weight(affinity: Object) -> Sequence[Object]:
    return sorted(affinity.get(_PREFERRED, ()), key=lambda term: -term["weight"])


def _pod_term(term: Object) -> str:
    settings = [f"{key}: {value}" for key, value in sorted(term.items()) if key != "labelSelector"]
    return "; ".join([selector_text(term.get("labelSelector") or {}), *settings])

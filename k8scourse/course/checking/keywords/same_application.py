"""The expectation `same_application`, which a private exam adds to each goal: the objects match the healthy ones."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8scourse.course.checking.objects import PROBES, RBAC_KINDS, object_title, pod_spec, pod_spec_path
from k8scourse.course.checking.rules.diff import with_port_numbers
from k8scourse.course.checking.rules.evidence import Comparison
from k8scourse.course.checking.rules.table import RULES
from k8scourse.course.exam.differences import differences, shown
from k8scourse.course.tasks.restrictions import Restrictions
from k8scourse.kube.machinery.fieldpath import MISSING, Path, format_path, get_path, parse_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.failure_reasons import FailureReason, failure_reason
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.values import matches_subset

_REPLACEABLE_KINDS = ("NetworkPolicy", *RBAC_KINDS)
"""Other expectations compare what these allow, so a learner may replace them by others."""
_CONTENT = {
    "ConfigMap": ("data",),
    "Secret": ("data",),
    "PersistentVolumeClaim": ("spec.storageClassName",),
    "PersistentVolume": ("spec.capacity", "spec.accessModes", "spec.persistentVolumeReclaimPolicy"),
}
_CLAIM_NAME = ("persistentVolumeClaim", "claimName")
_REQUIRED_TERMS = "nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
_PROBE_HANDLERS = ("httpGet", "tcpSocket", "grpc")


@expectation("same_application")
def same_application(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Compare each of the `objects` with the cluster's, except in `free_fields` and where `rules` allow it."""
    rules = Restrictions.from_rules(argument["rules"], strict=True)
    for healthy in _with_new_claims(context, argument["objects"]):
        if healthy["kind"] in _REPLACEABLE_KINDS:
            continue
        current = _stored(context, healthy)
        if current is None:
            return UnmetExpectation(failure_reason("object_gone", title=object_title(healthy)))
        if healthy["kind"] == "Service" and _selected_pods(context, healthy) != _selected_pods(context, current):
            return UnmetExpectation(failure_reason("service_selects_others", title=object_title(current)))
        if pod_spec(healthy):
            healthy, current = map(_in_plain_form, (healthy, current))
        for path in (*argument["free_fields"], *_probe_addresses(healthy, current)):
            healthy = _adopt(healthy, current, path)
        for rule, found in _differences(healthy, current):
            if not rules.lifts(rule, current["metadata"]["name"]):
                return UnmetExpectation(found)
    return None


def _stored(context: ScenarioContext, obj: Object) -> Object | None:
    return context.find({"kind": obj["kind"], "apiVersion": obj["apiVersion"], **obj["metadata"]})


def _in_plain_form(workload: Object) -> Object:
    """Return a workload with numbers for its probes' named ports, and a nodeSelector for an equivalent affinity."""
    spec = dict(pod_spec(workload))
    spec["containers"] = list(map(with_port_numbers, spec["containers"]))
    terms = get_path(spec, f"affinity.{_REQUIRED_TERMS}")
    if terms and len(terms) == 1 and spec["affinity"] == set_path({}, _REQUIRED_TERMS, terms):
        expressions = terms[0].get("matchExpressions") or ()
        if expressions and all(one["operator"] == "In" and len(one["values"]) == 1 for one in expressions):
            spec["nodeSelector"] = {one["key"]: one["values"][0] for one in expressions} | spec.get("nodeSelector", {})
            del spec["affinity"]
    return set_path(workload, pod_spec_path(workload), spec)


def _with_new_claims(context: ScenarioContext, objects: Sequence[Object]) -> list[Object]:
    """Rename the claims that the learner has replaced. Most of a claim is immutable, so a new one is a repair."""
    renamed = list(objects)
    claims = {obj["metadata"]["name"]: at for at, obj in enumerate(objects) if obj["kind"] == "PersistentVolumeClaim"}
    for index, workload in enumerate(objects):
        for number, volume in enumerate(pod_spec(workload).get("volumes", ())):
            path = (*pod_spec_path(workload), "volumes", number, *_CLAIM_NAME)
            position = claims.get(get_path(volume, _CLAIM_NAME) or "")
            if position is None or not (name := get_path(_stored(context, workload), path)):
                continue
            successor = set_path(objects[position], "metadata.name", name)
            if _may_replace(context, objects[position], successor):
                renamed[position] = successor
                renamed[index] = set_path(renamed[index], path, name)
    return renamed


def _may_replace(context: ScenarioContext, claim: Object, successor: Object) -> bool:
    """Return whether a claim has no volume whose data would be left behind, and the learner has made its successor."""
    old, new = _stored(context, claim), _stored(context, successor)
    if old is None or new is None:
        return new is not None
    is_newer = new["metadata"]["creationTimestamp"] > old["metadata"]["creationTimestamp"]
    return is_newer and get_path(old, "status.phase") == "Pending"


def _selected_pods(context: ScenarioContext, service: Object) -> list[str]:
    selector = ",".join(f"{key}={value}" for key, value in service["spec"].get("selector", {}).items())
    query = {"kind": "Pod", "namespace": service["metadata"].get("namespace", "default"), "selector": selector}
    return [pod["metadata"]["name"] for pod in context.items(query)] if selector else []


def _adopt(healthy: Object, current: Object, path: str) -> Object:
    """Return *healthy* with the learner's value of a field, unless they have removed the field."""
    value = get_path(current, path)
    return healthy if value is MISSING or get_path(healthy, path) is MISSING else set_path(healthy, path, value)


def _probe_addresses(healthy: Object, current: Object) -> Iterator[str]:
    """Yield the ports and paths of probes. Any address at which the probe passes is correct."""
    spec = pod_spec_path(healthy)
    for index in range(len(pod_spec(healthy).get("containers", ()))):
        for probe in PROBES:
            prefix = f"{'.'.join(map(str, spec))}.containers[{index}].{probe}"
            yield from (f"{prefix}.{handler}.{key}" for handler in _PROBE_HANDLERS for key in ("port", "path"))


def _differences(healthy: Object, current: Object) -> Iterator[tuple[str, FailureReason]]:
    """Yield the name of a rule and the failure reason for each difference."""
    comparison = Comparison(healthy, current)
    for rule in RULES:
        if rule.each is not None:
            yield from (
                (rule.name, _wrong_value(healthy, current, violation.path, rule.name))
                for violation in rule.each(comparison)
            )
    for path in _CONTENT.get(healthy["kind"], ()):
        content = get_path(healthy, path)
        if content is not MISSING and not matches_subset(get_path(current, path), content):
            yield "settings", _wrong_value(healthy, current, parse_path(path), "settings")
    if pod_spec(healthy):
        yield from _pod_differences(object_title(current), pod_spec(healthy), pod_spec(current))


def _wrong_value(healthy: Object, current: Object, path: Path, rule: str) -> FailureReason:
    """Return a wrong value. The rules' own sentences blame the learner, but here the value may be the exam's fault."""
    found = list(differences(get_path(healthy, path), get_path(current, path), path))
    # The API server fills in what the manifest leaves out.
    stated = [difference for difference in found if difference.expected is not MISSING]
    title = object_title(current)
    if not (stated or (path and len(found) == 1)):
        return failure_reason("rule_broken", title=title, rule=rule)
    wrong = (stated or found)[0]
    field = format_path(wrong.path)
    actual = shown(wrong.actual)
    return failure_reason("value_differs", title=title, path=field, actual=actual, expected=shown(wrong.expected))


def _pod_differences(title: str, healthy: Object, spec: Object) -> Iterator[tuple[str, FailureReason]]:
    for volume in healthy.get("volumes", ()):
        source = {key: value for key, value in volume.items() if key != "name"}
        if not any(matches_subset(item, source) for item in spec.get("volumes", ())):
            yield (
                "volumes",
                failure_reason("volume_gone", title=title, volume=volume["name"], source=json.dumps(source)),
            )
    for original, container in zip(healthy["containers"], spec["containers"], strict=False):
        if any(source not in container.get("envFrom", ()) for source in original.get("envFrom", ())):
            yield "environment", failure_reason("env_source_gone", title=title)
    keys = {toleration.get("key") or "" for toleration in healthy.get("tolerations", ())}
    for key in (toleration.get("key") or "" for toleration in spec.get("tolerations", ())):
        if key not in keys and not key.startswith("node.kubernetes.io/"):
            yield "placement", failure_reason("toleration_added", title=title)

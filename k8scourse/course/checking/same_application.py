"""The expectation `same_application`, which a private exam adds to each task: the objects match the healthy ones."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8scourse.course.checking.object_findings import object_findings
from k8scourse.course.checking.side_effects import object_title
from k8scourse.course.checking.workload_changes import pod_spec_path, workload_changes
from k8scourse.course.wording.fields import field_name
from k8scourse.kube.machinery.fieldpath import MISSING, get_path, set_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.scenario.context import ScenarioContext
from k8scourse.scenario.keywords import UnmetExpectation, expectation
from k8scourse.scenario.values import matches_subset

_REPLACEABLE_KINDS = ("NetworkPolicy", "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding")
"""Other expectations compare what these allow, so a learner may replace them by others."""
_CONTENT = {
    "ConfigMap": ("data",),
    "Secret": ("data",),
    "PersistentVolumeClaim": ("spec.storageClassName",),
    "PersistentVolume": ("spec.capacity", "spec.accessModes", "spec.persistentVolumeReclaimPolicy"),
}
_PROBE_HANDLERS = ("httpGet", "tcpSocket", "grpc")


@expectation("same_application")
def same_application(context: ScenarioContext, argument: Mapping[str, Any]) -> UnmetExpectation | None:
    """Compare each of the `objects` with the cluster's, except in `free_fields` and the aspects in `may_alter`."""
    for healthy in argument["objects"]:
        if healthy["kind"] in _REPLACEABLE_KINDS:
            continue
        current = context.find({"kind": healthy["kind"], "apiVersion": healthy["apiVersion"], **healthy["metadata"]})
        if current is None:
            return UnmetExpectation(f"{object_title(healthy)} is gone")
        if healthy["kind"] == "Service" and _selected_pods(context, healthy) != _selected_pods(context, current):
            return UnmetExpectation(f"{object_title(current)} does not select the application's Pods")
        for path in (*argument["free_fields"], *_probe_addresses(healthy, current)):
            healthy = _adopt(healthy, current, path)
        for aspect, text in _differences(healthy, current):
            if {aspect, f"{aspect} of {current['metadata']['name']}"}.isdisjoint(argument["may_alter"]):
                return UnmetExpectation(f"{object_title(current)} {text}")
    return None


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
    for index in range(len(get_path(healthy, (*spec, "containers")))) if spec else ():
        for probe in ("readinessProbe", "livenessProbe", "startupProbe"):
            prefix = f"{'.'.join(map(str, spec or ()))}.containers[{index}].{probe}"
            yield from (f"{prefix}.{handler}.{key}" for handler in _PROBE_HANDLERS for key in ("port", "path"))


def _differences(healthy: Object, current: Object) -> Iterator[tuple[str, str]]:
    yield from ((change.aspect, change.text) for change in workload_changes(healthy, current))
    yield from object_findings(healthy, current, is_stated=False, is_autoscaled=False)
    for path in _CONTENT.get(healthy["kind"], ()):
        if get_path(healthy, path) is not MISSING and not matches_subset(
            get_path(current, path), get_path(healthy, path)
        ):
            yield "settings", f"has changed its {field_name(path)}"
    if (path := pod_spec_path(healthy)) is not None:
        yield from _pod_differences(get_path(healthy, path), get_path(current, path))


def _pod_differences(healthy: Object, spec: Object) -> Iterator[tuple[str, str]]:
    for volume in healthy.get("volumes", ()):
        source = {key: value for key, value in volume.items() if key != "name"}
        if not any(matches_subset(item, source) for item in spec.get("volumes", ())):
            yield "volumes", f"has another source for the volume `{volume['name']}`"
    for original, container in zip(healthy["containers"], spec["containers"], strict=False):
        if any(source not in container.get("envFrom", ()) for source in original.get("envFrom", ())):
            yield "environment", "has changed its `envFrom`"
    keys = {toleration.get("key") or "" for toleration in healthy.get("tolerations", ())}
    for key in (toleration.get("key") or "" for toleration in spec.get("tolerations", ())):
        if key not in keys and not key.startswith("node.kubernetes.io/"):
            yield "placement", "tolerates a taint that it does not need to"

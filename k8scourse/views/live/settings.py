"""The settings that a card shows if its lesson names them.

Each function returns short texts, and for each the fields that tell it. A diagnosis task shows a setting only after a
command has put out one of those.
"""

from collections.abc import Callable, Collection, Mapping

from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.shell.process_record import LOG

Facts = dict[str, tuple[str, ...]]


def labels(obj: Object, path: str = "metadata.labels") -> Facts:
    """Return the labels, or the terms of a selector, that a person has chosen."""
    facts = {}
    for key, value in (get_path(obj, path) or {}).items():
        if key != "pod-template-hash" and "kubernetes.io/" not in key:
            facts[f"{key}={value}"] = (f"{path}.{key}",)
    return facts


def listening(pod: Object, ports: Collection[int]) -> Facts:
    """Return the open ports of a Pod. A server logs its port, and the manifest may declare it."""
    declared = [entry["containerPort"] for one in pod["spec"]["containers"] for entry in one.get("ports") or ()]
    both = LOG, "spec.containers.ports.containerPort"
    return {f"listens on {port}": both if port in declared else (LOG,) for port in ports}


def _annotations(obj: Object) -> Facts:
    """Return an object's annotations, without the prefixes of their keys."""
    facts = {}
    for key, value in (obj["metadata"].get("annotations") or {}).items():
        if not key.startswith("kubectl.kubernetes.io/"):
            facts[f"{key.rpartition('/')[2]}: {value}"] = (f"metadata.annotations.{key}",)
    return facts


def _node_selector(pod: Object) -> Facts:
    return labels(pod, "spec.nodeSelector")


def _probes(pod: Object) -> Facts:
    facts = {}
    for name in ("startup", "liveness", "readiness"):
        if any(f"{name}Probe" in container for container in pod["spec"]["containers"]):
            facts[f"{name} probe"] = (f"spec.containers.{name}Probe",)
    return facts


def _hooks(pod: Object) -> Facts:
    hook = get_path(pod, "spec.containers[0].lifecycle.preStop")
    if not hook:
        return {}
    seconds = get_path(hook, "sleep.seconds")
    return {f"preStop waits {seconds}s" if seconds else "preStop hook": ("spec.containers.lifecycle.preStop",)}


def _reached_limit(pod: Object) -> Facts:
    """Return the memory limit of a container that was killed for exceeding it."""
    limits = {one["name"]: get_path(one, "resources.limits.memory") for one in pod["spec"]["containers"]}
    for status in get_path(pod, "status.containerStatuses") or ():
        endings = [get_path(status, (field, "terminated", "reason")) for field in ("state", "lastState")]
        if "OOMKilled" in endings and (limit := limits.get(status["name"])):
            return {f"limit: {limit}": ("spec.containers.resources.limits.memory",)}
    return {}


def _strategy(workload: Object) -> Facts:
    strategy = get_path(workload, "spec.strategy.type")
    return {strategy: ("spec.strategy.type",)} if strategy else {}


_BY_KIND: Mapping[str, Mapping[str, Callable[[Object], Facts]]] = {
    "Pod": {
        "labels": labels,
        "node-labels": _node_selector,
        "probes": _probes,
        "hooks": _hooks,
        "capacity": _reached_limit,
    },
    "Node": {"node-labels": labels},
    "Deployment": {"strategy": _strategy},
    **{kind: {"annotations": _annotations} for kind in ("Gateway", "Ingress", "HTTPRoute", "Service")},
}


def named_settings(obj: Object, fields: Collection[str]) -> Facts:
    """Return the settings of an object that the given fields of a picture ask for."""
    facts: Facts = {}
    for field, read in _BY_KIND.get(obj["kind"], {}).items():
        if field in fields:
            facts |= read(obj)
    return facts

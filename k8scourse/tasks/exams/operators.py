"""Fault operators: general ways to break one setting of any application.

An operator changes only a field that must agree with something else, such as a label, a port or a taint. That other
side stays in the cluster, so a learner can work out a correct value.
"""

import hashlib
import json
import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.machinery.fieldpath import Path, all_fields, format_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.tasks.exams.private import object_name


class _Site(NamedTuple):
    """The fields that an operator changes, and where its wrong values come from."""

    operator: str
    pattern: str
    """A regular expression for the end of "Kind path", in which list indexes are omitted."""
    values: str | tuple[Any, ...] = "name"
    """The wrong values, or "name" or "port" for those of other such fields. "" removes the enclosing list entry."""


_LABEL = r"(\.[^.]+|\['.+'\])"
_SITES = (
    _Site("selector", rf"^Service spec\.selector{_LABEL}"),
    _Site("selector", rf"\.nodeSelector{_LABEL}"),
    _Site("port", r"^Service spec\.ports\.(targetPort|port)", "port"),
    _Site("port", r"(backend\.service\.port\.(number|name)|backendRefs\.port)", "port"),
    _Site("reference", r"\.(configMap|configMapRef|configMapKeyRef)\.name"),
    _Site("reference", r"\.(secret\.secretName|(secretRef|secretKeyRef)\.name)"),
    _Site("reference", r"\.(configMapKeyRef|secretKeyRef)\.key"),
    _Site("reference", r"\.(claimName|volumeName)"),
    _Site("reference", r"\.serviceAccountName"),
    _Site("reference", r"(backend\.service|backendRefs|parentRefs|scaleTargetRef)\.name|\.serviceName"),
    _Site("probe", r"Probe\.(httpGet|tcpSocket|grpc)\.port", "port"),
    _Site("probe", r"Probe\.httpGet\.path", ("/healthz", "/ready", "/status", "/health")),
    _Site("permission", r"Role rules\.verbs", ""),
    _Site("permission", r"Role rules\.apiGroups", ("", "apps", "v1", "core")),
    _Site("permission", r"Role rules\.(resources|resourceNames)"),
    _Site("permission", r"Binding (subjects\.name|roleRef\.name)"),
    _Site("permission", r"Binding subjects\.namespace", ("default", "kube-system", "kube-public")),
    _Site("policy", rf"^NetworkPolicy .*Selector\.matchLabels{_LABEL}"),
    _Site("policy", r"^NetworkPolicy .*\.ports\.port", "port"),
    _Site("policy", r"^NetworkPolicy .*\.ports\.protocol", ("TCP", "UDP")),
    _Site("toleration", r"\.tolerations\.(key|value)"),
    _Site("toleration", r"\.tolerations\.effect", ("NoSchedule", "NoExecute", "PreferNoSchedule")),
    _Site("toleration", r"\.tolerations\.key", ""),
    _Site("class", r"\.(storage|ingress|gateway|priority)ClassName"),
)
OPERATORS = tuple(dict.fromkeys(site.operator for site in _SITES))

_COMMON_PORTS = (80, 443, 3000, 5000, 8000, 8080, 8081, 8443, 9000, 9090)
_SUFFIXES = ("s", "-v2", "-prod", "-old", "-app", "-main", "-1", "-new")
_VALUES_PER_FIELD = 2
_BY_NAME = ("reference", "permission", "class")
_REFERENCED_KINDS = {
    "ConfigMap",
    "Secret",
    "PersistentVolumeClaim",
    "ServiceAccount",
    "Role",
    "StorageClass",
    "Service",
}


def candidate_faults(objects: Sequence[Object], application: Sequence[Object]) -> Iterator[dict[str, Any]]:
    """Yield the faults that the operators can put into *objects*. Not every one of them breaks a requirement.

    Wrong values come from the rest of the *application* if possible, so that they look like any other value. The
    choice among them depends on the application's text, which a learner does not have.
    """
    salt = json.dumps(application, sort_keys=True)
    for site in _SITES:
        used = [value for obj in application for _, value in _fields(site, obj)]
        for obj in objects:
            for path, value in _fields(site, obj):
                fault = {"operator": site.operator, "object": object_name(obj)}
                if not site.values:
                    entry = path[: max(index for index, segment in enumerate(path) if isinstance(segment, int)) + 1]
                    yield {**fault, "unset": [format_path(entry)]}
                others = [*_siblings(value, application), *used] if site.operator in _BY_NAME else used
                for wrong in _wrong_values(site, value, others, f"{salt} {fault} {path}"):
                    yield {**fault, "set": {format_path(path): wrong}}


def _fields(site: _Site, obj: Object) -> Iterator[tuple[Path, Any]]:
    for path, value in all_fields(obj):
        names = format_path([segment for segment in path if isinstance(segment, str)])
        if isinstance(value, str | int) and re.search(f"({site.pattern})$", f"{obj['kind']} {names}"):
            yield path, value


def _siblings(name: Any, application: Sequence[Object]) -> list[str]:
    """Return the names of the objects that a reference to *name* could be confused with."""
    kinds = {obj["kind"] for obj in application if obj["metadata"]["name"] == name} & _REFERENCED_KINDS
    return [obj["metadata"]["name"] for obj in application if obj["kind"] in kinds]


def _wrong_values(site: _Site, value: Any, used: Sequence[Any], salt: str) -> list[Any]:
    if not site.values:
        return []
    if isinstance(site.values, tuple):
        used, invented = (), site.values
    elif site.values == "port":
        invented = _COMMON_PORTS
    else:
        stem = str(value).removesuffix("s")
        invented = (stem, str(value).rpartition("-")[0] or stem, *(f"{stem}{suffix}" for suffix in _SUFFIXES))
    choices = _shuffled(used, value, salt) or _shuffled(invented, value, salt)
    return list(dict.fromkeys(choices))[:_VALUES_PER_FIELD]


def _shuffled(values: Sequence[Any], excluded: Any, salt: str) -> list[Any]:
    others = (value for value in values if value != excluded)
    return sorted(others, key=lambda value: hashlib.sha256(f"{salt} {value}".encode()).digest())

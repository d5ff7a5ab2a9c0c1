"""The starting state of a copy, and the summary of what it knows."""

import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from k8scourse.cluster.export.addresses import replace_redacted_addresses
from k8scourse.cluster.export.coverage import BUDGETS, CLUSTER_RBAC, POLICIES, WEBHOOKS, Coverage, coverage_of, listing
from k8scourse.cluster.export.decoding import Objects, decode_export
from k8scourse.cluster.export.reading import Export, Progress
from k8scourse.cluster.export.stand_ins import Reference, add_stand_ins, is_stand_in, pod_spec_of
from k8scourse.host.export_files import ExportError
from k8scourse.kube.images.behavior import EXPORTED, exported_name, exported_tag
from k8scourse.kube.images.image import Image
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.kube.scheduler.profile import DEFAULT_SCHEDULER

IPV6_NOTE = "IPv6 is not simulated. A Service with an IPv6 address has no endpoints here, so requests to it fail."

_IMPORTANT = {
    "nodes": "nodes",
    "pods": "Pods",
    "secrets": "Secrets",
    "configmaps": "ConfigMaps",
    "services": "Services",
    "persistentvolumes": "volumes",
    BUDGETS: "PodDisruptionBudgets",
    POLICIES: "NetworkPolicies",
    "resourcequotas": "ResourceQuotas",
    CLUSTER_RBAC[1]: "ClusterRoleBindings",
    WEBHOOKS[1]: "webhooks",
}
"""The kinds whose absence the summary mentions."""
_BOOKKEEPING = {"CSINode", "ControllerRevision", "Namespace"}
"""Stand-ins that assume nothing of interest."""
_NODE_AUTOSCALERS = {"Cluster Autoscaler": r"(?<!hardened-)cluster-autoscaler", "Karpenter": "karpenter"}
_NETWORK_PRODUCTS = {name: name.lower() for name in ("Antrea", "Calico", "Cilium", "Istio", "Linkerd")} | {
    "AdminNetworkPolicy": "policy.networking.k8s.io"
}
"""What has policies of its own, with a word that is in its images and its API groups."""
_PAST_TIMES = (
    *("creationTimestamp", "startedAt", "finishedAt", "lastTimestamp", "renewTime"),
    *("lastHeartbeatTime", "lastScheduleTime", "lastTransitionTime", "lastUpdateTime"),
)
_TIME = re.compile(r"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d")
_DEFAULT_TIME = "2026-01-01T00:00:00"
_CONTROL_CHARACTERS = re.compile(r"[\x00-\x1f\x7f-\x9f]")
LISTING_FACTOR = 8
"""Indentation can triple the size of compact JSON, and a rollout has old Pods beside the new ones."""
_MAX_LISTED = 3


@dataclass(frozen=True, repr=False)
class Copy:
    """The objects with which the copy of a real cluster starts, and what is known about that cluster."""

    objects: Objects
    """The exported objects, and the stand-ins. They must not be modified."""
    clock: int
    """The latest time in the export, in nanoseconds since the Unix epoch."""
    coverage: Coverage
    references: Mapping[Reference, frozenset[str]]
    """The references and keys that the export has. If the user deletes a stand-in for one, it stays deleted."""
    absent_owners: Mapping[str, Object]
    """A reference to each owner that the export lacks, by UID."""
    invalid: tuple[str, ...]
    """The place, name and problem of each object that was left out."""
    unserved: Mapping[str, int]
    """How many objects were left out of each kind whose definition the export lacks."""
    has_made_up_addresses: bool
    node_autoscalers: tuple[str, ...]
    network_products: tuple[str, ...]
    """The network plugins and service meshes that have policies of their own."""
    has_flannel: bool
    has_ipv6_services: bool
    masked_values: int
    changes: tuple[str, ...] = ()
    """What happens to exported Pods within ten minutes if nobody does anything, and which Pods are new at once."""
    pods_at_start: int = 0
    """The number of exported Pods, with those that controllers add at once."""

    @cached_property
    def listing_size(self) -> int:
        """How many characters a listing of the objects may have."""
        return LISTING_FACTOR * sum(len(json.dumps(obj, separators=(",", ":"))) for obj in self.objects.everything())

    def __repr__(self) -> str:
        return self.headline

    def has(self, pod: Object) -> bool:
        """Return whether *pod* is one of the exported Pods, and not a later one with the same name."""
        exported = self.objects.find("pods", pod["metadata"]["name"], pod["metadata"]["namespace"])
        return exported is not None and exported["metadata"]["uid"] == pod["metadata"]["uid"]

    def exported(self, resource: str) -> list[Object]:
        """Return the objects of *resource*, such as "pods", without the stand-ins."""
        return [obj for obj in self.objects.all(resource) if not is_stand_in(obj)]

    def images(self) -> dict[str, Image]:
        """Return the entries for a cluster's images with which the exported containers do not run their commands."""
        specs = filter(None, map(pod_spec_of, self.objects.everything()))
        containers = [container for spec in specs for container in all_containers({"spec": spec})]
        names = [exported_name(container["name"], container["image"]) for container in containers]
        tags = [exported_tag(container["image"]) for container in containers]
        return dict.fromkeys((*names, *tags), EXPORTED)

    @property
    def headline(self) -> str:
        """The size, the version and the time of the export, in one sentence."""
        nodes = self.exported("nodes")
        versions = Counter(node["status"].get("nodeInfo", {}).get("kubeletVersion", "") for node in nodes)
        version = re.match(r"v(\d+\.\d+)", max(versions, key=versions.__getitem__, default=""))
        pods = pluralize(len(self.exported("pods")), "Pod")
        size = f"{pluralize(len(nodes), 'node')} and {pods}" if nodes else pods
        time = format_time(self.clock)[:16].replace("T", " ")
        return f"Copy of {size}{f' on Kubernetes {version[1]}' if version else ''}, as of {time} UTC."

    def summary(self, *, is_complete: bool = False) -> str:
        """Return what is in the copy, what was left out, and what is assumed.

        Args:
            is_complete: Whether to list every object that was left out or that changes, and not only the first few.
        """
        lines = [self.headline, *self._gaps(), *self._bystanders()]
        lines.append(
            "No program runs here, and no registry is asked. A changed container is assumed to work, unless it failed "
            "in the export. For well-known images, such as nginx, the simulator assumes which tags and ports they have."
        )
        for heading, entries in (("Left out as invalid", self.invalid), ("Changes by itself", self.changes)):
            shown = entries if is_complete or len(entries) <= _MAX_LISTED + 1 else entries[:_MAX_LISTED]
            lines += [f"{heading}:", *(f"  {entry}" for entry in shown)] if entries else []
            if len(shown) < len(entries):
                lines.append(f"  and {len(entries) - len(shown)} more, which `course status --verbose` lists")
        return "\n".join(_CONTROL_CHARACTERS.sub(" ", line) for line in lines)

    def _gaps(self) -> Iterator[str]:
        coverage = self.coverage
        if unknown := [name for resource, name in _IMPORTANT.items() if not coverage.covers(resource)]:
            yield f"Not in the export, and so unknown: {listing(unknown, len(_IMPORTANT))}."
        assumed = Counter(obj["kind"] for obj in self.objects.everything() if is_stand_in(obj))
        if counts := [_count(count, kind) for kind, count in sorted(assumed.items()) if kind not in _BOOKKEEPING]:
            yield f"Assumed to exist, because other objects need them: {listing(counts, len(counts))}."
        if not coverage.has_all_namespaces and coverage.namespaces:
            yield f"Only these namespaces are known, so the nodes may be fuller: {listing(coverage.namespaces)}."
        if self.masked_values:
            yield f"Masked: {pluralize(self.masked_values, 'value')} that may be confidential."
        if self.has_made_up_addresses:
            yield "Redacted or missing IP addresses were made up."
        if self.has_ipv6_services:
            yield IPV6_NOTE
        if self.unserved:
            counts = [f"{count} {kind}" for kind, count in self.unserved.items()]
            yield f"Left out, because the copy does not serve their kind: {listing(counts)}."

    def _bystanders(self) -> Iterator[str]:
        owners = sorted({owner["kind"] for owner in self.absent_owners.values()} - {"Node"})
        definitions = self.objects.all("customresourcedefinitions.apiextensions.k8s.io")
        webhooks = sum(len(self.objects.all(resource)) for resource in WEBHOOKS)
        schedulers = {pod["spec"]["schedulerName"] for pod in self.objects.all("pods")} - {DEFAULT_SCHEDULER}
        names = [
            *(["operators"] if definitions else []),
            *([pluralize(webhooks, "webhook configuration")] if webhooks else []),
            *self.node_autoscalers,
            *(f"the scheduler {name}" for name in sorted(schedulers)),
            *(f"the policies of {name}" for name in self.network_products),
        ]
        if owners:
            yield f"Owners of these kinds are not in the export, and do nothing here: {listing(owners)}."
        if names:
            yield f"These act on the real cluster, but not on the copy: {'; '.join(names)}."


def _count(number: int, kind: str) -> str:
    return f"{number} {kind}es" if number > 1 and kind.endswith("s") else pluralize(number, kind)


def copy_of(export: Export, progress: Progress) -> Copy:
    """Decode an export, and add what its objects need. Raises ExportError if none of them can be used."""
    decoded = decode_export(export, progress)
    objects = decoded.objects
    if not objects:
        problem = next(iter(decoded.invalid), f"{export.items[0].place}: the copy does not serve this kind")
        raise ExportError(f"No object of the export can be used. {_CONTROL_CHARACTERS.sub(' ', problem)}.")
    coverage = coverage_of(decoded, export.read)
    clock = parse_time(f"{max(_past_times(objects), default=_DEFAULT_TIME)}Z")
    _identify(objects, clock)
    references = add_stand_ins(objects, coverage)
    _identify(objects, clock)
    has_made_up_addresses = replace_redacted_addresses(objects)
    uids = {obj["metadata"]["uid"] for obj in objects.everything()}
    owners = [owner for obj in objects.everything() for owner in obj["metadata"].get("ownerReferences") or ()]
    traces = " ".join({*_traces_of_products(objects), *decoded.unserved})
    return Copy(
        objects,
        clock,
        coverage,
        references,
        {owner["uid"]: owner for owner in owners if owner["uid"] not in uids},
        decoded.invalid,
        decoded.unserved,
        has_made_up_addresses,
        tuple(name for name, word in _NODE_AUTOSCALERS.items() if re.search(word, traces)),
        tuple(name for name, word in _NETWORK_PRODUCTS.items() if word in traces),
        has_flannel="flannel" in traces,
        has_ipv6_services=any(":" in service["spec"].get("clusterIP", "") for service in objects.all("services")),
        masked_values=export.masked_values,
    )


def _past_times(objects: Objects) -> Iterator[str]:
    """Yield the times at which something has happened to an object of a built-in kind, to the second."""
    pending: list[Any] = []
    for resource, keyed in objects.items():
        group = resource.partition(".")[2]
        for obj in keyed.values() if "." not in group or group.endswith(".k8s.io") else ():
            pending += [obj] if obj["kind"] in ("Event", "Lease") else [obj["metadata"], obj.get("status")]
    while pending:
        value = pending.pop()
        if isinstance(value, list):
            pending += value
        elif isinstance(value, dict):
            for name, entry in value.items():
                if name in _PAST_TIMES and isinstance(entry, str) and (time := _TIME.match(entry)):
                    yield time[0]
                elif name not in ("annotations", "labels") and isinstance(entry, list | dict):
                    pending.append(entry)


def _identify(objects: Objects, clock: int) -> None:
    """Give each object an age and a UID of its own, if they were redacted or the file was written by hand."""
    counts = Counter(obj["metadata"].get("uid", "") for obj in objects.everything())
    made_up = set()
    for obj in objects.everything():
        metadata = obj["metadata"]
        metadata["creationTimestamp"] = metadata.get("creationTimestamp") or format_time(clock)
        if not metadata.get("uid") or counts[metadata["uid"]] > 1:
            metadata["uid"] = _uid_for(obj["kind"], metadata.get("namespace", ""), metadata["name"])
            if not is_stand_in(obj):
                made_up.add(metadata["uid"])
    for obj in objects.everything():
        for kind, namespace, reference in _references_by_uid(obj):
            uid = _uid_for(kind, namespace, reference.get("name"))
            # A tool that removes UIDs may overlook the references to them.
            if not reference.get("uid") or counts[reference["uid"]] > 1 or uid in made_up:
                reference["uid"] = uid


def _uid_for(kind: str, namespace: str, name: str | None) -> str:
    return str(uuid5(NAMESPACE_URL, repr((kind, "" if kind == "Node" else namespace, name))))


def _references_by_uid(obj: Object) -> Iterator[tuple[str, str, Object]]:
    """Yield the references to an object's owners and to a volume's claim, each with a kind and a namespace."""
    for owner in obj["metadata"].get("ownerReferences") or ():
        yield owner["kind"], obj["metadata"].get("namespace", ""), owner
    claim = obj["spec"].get("claimRef") if (obj["apiVersion"], obj["kind"]) == ("v1", "PersistentVolume") else None
    if claim and "uid" in claim:
        yield "PersistentVolumeClaim", claim.get("namespace"), claim


def _traces_of_products(objects: Objects) -> Iterator[str]:
    """Yield the names in which installed products show: images, API groups, and keys that are put on nodes."""
    yield from objects
    for obj in objects.everything():
        metadata = obj["metadata"]
        if spec := pod_spec_of(obj):
            yield from (container["image"] for container in all_containers({"spec": spec}))
        elif obj["kind"] == "Node":
            yield from (*(metadata.get("labels") or ()), *(metadata.get("annotations") or ()))
        elif obj["kind"] in ("ClusterRole", "CustomResourceDefinition") or metadata.get("namespace") == "kube-system":
            yield metadata["name"]

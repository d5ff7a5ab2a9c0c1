"""Pure functions that compute the EndpointSlice changes for a Service.

Source: staging/src/k8s.io/endpointslice/{reconciler,utils}.go
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers.endpoints import (
    addresses_of,
    belongs_in_endpoints,
    hostname_for,
    slice_ports,
)
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminating
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.controllers.ownership import controller_reference
from k8scourse.kube.machinery.names import is_dns1123_subdomain
from k8scourse.kube.machinery.well_known import SERVICE_NAME_LABEL, SLICE_MANAGER_LABEL, ZONE_LABEL

CONTROLLER = "endpointslice-controller.k8s.io"
HEADLESS_LABEL = "service.kubernetes.io/headless"
# Small slices limit the data sent to every node when one pod changes.
MAX_ENDPOINTS = 100
"""--max-endpoints-per-slice"""
IPV4 = "IPv4"

_RESERVED = (SERVICE_NAME_LABEL, SLICE_MANAGER_LABEL, HEADLESS_LABEL)
PortsKey = tuple[tuple[str, int, str, str | None], ...]
EndpointKey = tuple[tuple[str, ...], str, str]
EndpointsByPorts = dict[PortsKey, tuple[list[Object], dict[EndpointKey, Object]]]
"""Ports and endpoints of the slices of each set of ports."""


@dataclass
class SliceChanges:
    """The slices to create, update and delete. New slices have no name yet."""

    create: list[Object] = field(default_factory=list)
    update: list[Object] = field(default_factory=list)
    delete: list[Object] = field(default_factory=list)


def endpoint_of(pod: Object, node: Object | None, service: Object) -> Object:
    """Return the endpoint for *pod* in *service* (podToEndpoint)."""
    metadata, serving, terminating = pod["metadata"], is_pod_ready(pod), is_terminating(pod)
    published = bool(service["spec"].get("publishNotReadyAddresses"))
    endpoint: Object = {
        "addresses": addresses_of(pod),
        "conditions": {
            # `ready` means that the pod should get new traffic. A terminating pod can still be `serving` while
            # connections drain.
            "ready": published or (serving and not terminating),
            "serving": serving,
            "terminating": terminating,
        },
        "targetRef": {
            "kind": "Pod",
            "namespace": metadata["namespace"],
            "name": metadata["name"],
            "uid": metadata["uid"],
        },
    }
    if pod["spec"].get("nodeName"):
        endpoint["nodeName"] = pod["spec"]["nodeName"]
    if zone := _zone_of(node):
        endpoint["zone"] = zone
    hostname = hostname_for(pod, service)
    if hostname:
        endpoint["hostname"] = hostname
    return endpoint


def labels_of(service: Object) -> dict[str, str]:
    """The labels of a Service's slices: its own and three reserved ones (setEndpointSliceLabels)."""
    labels = _own_labels(service)
    if service["spec"].get("clusterIP") in (None, "", "None"):
        labels[HEADLESS_LABEL] = ""
    labels[SERVICE_NAME_LABEL] = service["metadata"]["name"]
    labels[SLICE_MANAGER_LABEL] = CONTROLLER
    return labels


def _own_labels(obj: Object) -> dict[str, str]:
    return {name: value for name, value in (obj["metadata"].get("labels") or {}).items() if name not in _RESERVED}


def new_slice(service: Object, ports: Sequence[Object]) -> Object:
    """A slice of *service* without endpoints and without a name."""
    metadata = service["metadata"]
    prefix = f"{metadata['name']}-"
    # Omit the dash if it would make the name invalid.
    if is_dns1123_subdomain(f"{prefix[:-1]}a"):
        prefix = metadata["name"]
    return {
        "metadata": {
            "generateName": prefix,
            "namespace": metadata["namespace"],
            "labels": labels_of(service),
            "ownerReferences": [controller_reference(service)],
        },
        # The simulated cluster is single-stack.
        "addressType": IPV4,
        "endpoints": None,
        "ports": list(ports) or None,
    }


def owned_by(endpoint_slice: Object, service: Object) -> bool:
    """Return whether the Service owns the slice, comparing uids."""
    uid = service["metadata"]["uid"]
    return any(
        owner["uid"] == uid and owner["kind"] == "Service"
        for owner in endpoint_slice["metadata"].get("ownerReferences") or ()
    )


def reconcile(
    service: Object, pods: Iterable[Object], existing: Sequence[Object], node_of: Callable[[str], Object | None]
) -> tuple[SliceChanges, list[tuple[str, str]]]:
    """Return the required slice changes, and (pod, node) pairs for pods whose node is missing.

    *existing* are the slices that this controller manages; *node_of* finds a Node by name.
    """
    changes = SliceChanges()
    present: dict[PortsKey, list[Object]] = {}
    for endpoint_slice in existing:
        # Other slices belong to a deleted Service or to another address family.
        if owned_by(endpoint_slice, service) and endpoint_slice.get("addressType") == IPV4:
            present.setdefault(_ports_key(endpoint_slice.get("ports")), []).append(endpoint_slice)
        else:
            changes.delete.append(endpoint_slice)
    desired, lost = _desired_endpoints(service, pods, node_of)
    for key, (ports, endpoints) in desired.items():
        _distribute_endpoints(service, ports, present.pop(key, []), endpoints, changes)
    # Ports that no pod offers any more.
    for slices in present.values():
        changes.delete.extend(slices)
    # No slice would remain.
    if len(existing) == len(changes.delete) and not changes.create:
        _keep_placeholder(service, changes)
    return _reuse(service, changes), lost


def _desired_endpoints(
    service: Object, pods: Iterable[Object], node_of: Callable[[str], Object | None]
) -> tuple[EndpointsByPorts, list[tuple[str, str]]]:
    desired: EndpointsByPorts = {}
    lost: list[tuple[str, str]] = []
    candidates = list(filter(None, judge_each(_candidate_of, list(pods), service, owner=service["metadata"]["name"])))
    nodes = {name: node_of(name) for name in {candidate.node for candidate in candidates}}
    zones = {name: _zone_of(node) for name, node in nodes.items()}
    for pod, node, ports, ports_key, endpoint, key in candidates:
        if ports_key not in desired:
            desired[ports_key] = ports, {}
        # The zone is unknown without the node, so skip and report the pod.
        if nodes[node] is None and not service["spec"].get("publishNotReadyAddresses"):
            lost.append((pod["metadata"]["name"], node))
        else:
            desired[ports_key][1][key] = endpoint_of(pod, nodes[node], service) if zones[node] else endpoint
    return desired, lost


class _Candidate(NamedTuple):
    """A pod that belongs in a Service's slices. Its `endpoint` has no zone."""

    pod: Object
    node: str
    ports: Any
    ports_key: Any
    endpoint: Object
    key: EndpointKey


def _candidate_of(pod: Object, service: Object) -> _Candidate | None:
    if not belongs_in_endpoints(pod, include_terminating=True):
        return None
    ports = slice_ports(service, pod)
    endpoint = endpoint_of(pod, None, service)
    return _Candidate(
        pod, pod["spec"].get("nodeName") or "", ports, _ports_key(ports), endpoint, _endpoint_key(endpoint)
    )


def _zone_of(node: Object | None) -> str | None:
    return (node["metadata"].get("labels") or {}).get(ZONE_LABEL) if node is not None else None


def _ports_key(ports: Iterable[Object] | None) -> PortsKey:
    found = [
        (port.get("name") or "", port.get("port") or 0, port.get("protocol", "TCP"), port.get("appProtocol"))
        for port in ports or ()
    ]
    return tuple(sorted(found, key=lambda port: (*port[:3], port[3] or "")))


def _endpoint_key(endpoint: Object) -> EndpointKey:
    """Return the identity of an endpoint: addresses, hostname and pod (hashEndpoint)."""
    # Conditions are excluded so that an unready pod stays in its slice.
    target = endpoint.get("targetRef") or {}
    return tuple(endpoint["addresses"]), endpoint.get("hostname", ""), target.get("uid") or ""


def _distribute_endpoints(
    service: Object,
    ports: Sequence[Object],
    slices: Sequence[Object],
    desired: dict[EndpointKey, Object],
    changes: SliceChanges,
) -> None:
    """Keep existing endpoints in place, then fill changed, unchanged and new slices, in that order."""
    desired = dict(desired)
    changed: list[Object] = []
    unchanged: list[Object] = []
    labels = labels_of(service)
    for endpoint_slice in slices:
        before: list[Object] = endpoint_slice.get("endpoints") or []
        keys = judge_each(_endpoint_key, before, owner=endpoint_slice["metadata"].get("name", ""))
        kept = [desired.pop(key) for key in keys if key in desired]
        if kept != before and not kept:
            changes.delete.append(endpoint_slice)
        elif kept != before or _own_labels(endpoint_slice) != _own_labels(service):
            changed.append(_with_endpoints(endpoint_slice, kept, labels))
        else:
            unchanged.append(endpoint_slice)
    left = list(desired.values())
    if left and changed:
        # Fill the fullest slices first.
        changed.sort(key=lambda item: -len(item["endpoints"]))
        for endpoint_slice in changed:
            headroom = MAX_ENDPOINTS - len(endpoint_slice["endpoints"])
            endpoint_slice["endpoints"] += left[:headroom]
            left = left[max(headroom, 0) :]
    while left:
        # Modify an unchanged slice only if all remaining endpoints fit.
        target_slice = _slice_to_fill(unchanged, len(left)) if len(left) < MAX_ENDPOINTS else None
        if target_slice is None:
            fresh = new_slice(service, ports)
            fresh["endpoints"] = left[:MAX_ENDPOINTS]
            changes.create.append(fresh)
            left = left[MAX_ENDPOINTS:]
        else:
            unchanged.remove(target_slice)
            kept = list(target_slice.get("endpoints") or ())
            changed.append(
                _with_endpoints(target_slice, [*kept, *left], dict(target_slice["metadata"].get("labels") or {}))
            )
            left = []
    changes.update.extend(changed)


def _with_endpoints(endpoint_slice: Object, endpoints: list[Object], labels: dict[str, str]) -> Object:
    return {
        **endpoint_slice,
        "metadata": {**endpoint_slice["metadata"], "labels": labels},
        "endpoints": endpoints,
    }


def _slice_to_fill(slices: Iterable[Object], count: int) -> Object | None:
    """Return the fullest slice that can take *count* more endpoints, or None (getSliceToFill)."""
    best, closest = None, MAX_ENDPOINTS
    for endpoint_slice in slices:
        rest = MAX_ENDPOINTS - count - len(endpoint_slice.get("endpoints") or ())
        if 0 <= rest < closest:
            best, closest = endpoint_slice, rest
    return best


def _keep_placeholder(service: Object, changes: SliceChanges) -> None:
    """Keep one empty placeholder slice for a Service without endpoints."""
    # Proxies that watch would otherwise see a slice vanish and come back.
    if len(changes.delete) == 1 and _is_placeholder(changes.delete[0], service):
        changes.delete.clear()
    else:
        changes.create.append(new_slice(service, ()))


def _is_placeholder(endpoint_slice: Object, service: Object) -> bool:
    return (
        owned_by(endpoint_slice, service)
        and not endpoint_slice.get("endpoints")
        and not endpoint_slice.get("ports")
        and (endpoint_slice["metadata"].get("labels") or {}) == labels_of(service)
    )


def _reuse(service: Object, changes: SliceChanges) -> SliceChanges:
    """Turn a deletion and a creation into one update (finalize); a Service that is being deleted gets no new slice.

    An update costs watchers less than a deletion and a creation.
    """
    to_delete: list[Object] = []
    for endpoint_slice in changes.delete:
        if changes.create and endpoint_slice.get("addressType") == IPV4 and owned_by(endpoint_slice, service):
            fresh = changes.create.pop()
            metadata = {**fresh["metadata"], "name": endpoint_slice["metadata"]["name"]}
            changes.update.append({**fresh, "metadata": metadata})
        else:
            to_delete.append(endpoint_slice)
    if "deletionTimestamp" in service["metadata"]:
        changes.create.clear()
    changes.delete = to_delete
    return changes

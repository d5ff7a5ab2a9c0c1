"""`kubectl describe node`. Kubernetes: kubectl/pkg/describe/describe.go describeNode, describeNodeResource."""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.component_helpers.pod_requests import parse_resources, pod_limits, pod_requests
from k8scourse.kube.component_helpers.resource_names import is_huge_page, is_standard_for_container
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.kinds.cells import node_roles
from k8scourse.kube.kubectl.commands.events import since
from k8scourse.kube.kubectl.describe import common
from k8scourse.kube.kubectl.describe.common import NONE, Subject, date
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.machinery.go_format import go_value
from k8scourse.kube.machinery.quantity import Quantity, canonical, parse_quantity
from k8scourse.kube.machinery.status import ApiError

Resources = Mapping[str, Quantity]

_ZERO = parse_quantity("0")
_SYSTEM_INFO = (
    ("Machine ID", "machineID"),
    ("System UUID", "systemUUID"),
    ("Boot ID", "bootID"),
    ("Kernel Version", "kernelVersion"),
    ("OS Image", "osImage"),
    ("Operating System", "operatingSystem"),
    ("Architecture", "architecture"),
    ("Container Runtime Version", "containerRuntimeVersion"),
    ("Kubelet Version", "kubeletVersion"),
)


def describe(subject: Subject, page: Page) -> None:
    """Describe a Node."""
    metadata, spec, status = subject.metadata, subject.spec, subject.status
    # List pods before writing anything, because any error except Forbidden aborts the output.
    pods = _pods(subject)
    events = _events(subject)
    page.field("Name", metadata["name"])
    page.field("Roles", ",".join(node_roles(subject.obj)) or NONE)
    common.label_lines(page, "Labels", metadata.get("labels"))
    common.annotation_lines(page, "Annotations", metadata.get("annotations"))
    page.field("CreationTimestamp", date(metadata.get("creationTimestamp")))
    # Sort by effect, then by key.
    taints = sorted(spec.get("taints") or [], key=lambda taint: f"{taint.get('effect', '')},{taint['key']}")
    common.multiline(page, "Taints", map(taint_text, taints))
    page.field("Unschedulable", go_value(bool(spec.get("unschedulable"))))
    _lease(subject, page)
    _conditions(page, status.get("conditions") or [])
    page.line(0, "Addresses:")
    for address in status.get("addresses") or []:
        page.field(address["type"], address["address"], 1)
    for title, name in (("Capacity", "capacity"), ("Allocatable", "allocatable")):
        if status.get(name):
            page.line(0, f"{title}:")
        for resource in sorted(status.get(name) or {}):
            page.field(f"  {resource}", canonical(status[name][resource]))
    page.line(0, "System Info:")
    for title, name in _SYSTEM_INFO:
        page.field(f"  {title}", (status.get("nodeInfo") or {}).get(name, ""))
    for title, value in (
        ("PodCIDR", spec.get("podCIDR")),
        ("PodCIDRs", ",".join(spec.get("podCIDRs") or [])),
        ("ProviderID", spec.get("providerID")),
    ):
        if value:
            page.field(title, value)
    # A user who can read nodes may not be allowed to list pods in all namespaces.
    if pods is None:
        page.field("Pods", "not authorized")
    else:
        _workload(subject, page, pods)
    common.events(page, events, subject.now)


def _pods(subject: Subject) -> list[dict[str, Any]] | None:
    # Finished pods use no resources.
    selector = f"spec.nodeName={subject.metadata['name']},status.phase!=Succeeded,status.phase!=Failed"
    session = subject.session
    try:
        listed = session.api.list(session.resource_of("v1", "Pod"), fieldSelector=selector)
    except ApiError as error:
        if error.reason == "Forbidden":
            return None
        raise
    return listed.get("items") or []


def _events(subject: Subject) -> list[dict[str, Any]] | None:
    """Return the node's Events, including kubelet Events, which use the node name as the UID.

    See NodeDescriber.Describe upstream.
    """
    by_uid = common.search_events(subject, kind="Node")
    if by_uid is None:
        return None
    return [*by_uid, *(common.search_events(subject, kind="Node", uid=subject.metadata["name"]) or [])]


def _lease(subject: Subject, page: Page) -> None:
    session, name = subject.session, subject.metadata["name"]
    resource = session.resource_of("coordination.k8s.io/v1", "Lease")
    try:
        # The kubelet renews this Lease every ten seconds as its heartbeat.
        spec = session.api.get(resource, "kube-node-lease", name).get("spec") or {}
    except ApiError as error:
        page.field("Lease", f"Failed to get lease: {error.message}")
        return
    page.line(0, "Lease:")
    page.field("HolderIdentity", spec.get("holderIdentity", "<unset>"), 1)
    for title, field in (("AcquireTime", "acquireTime"), ("RenewTime", "renewTime")):
        page.field(title, date(spec[field]) if spec.get(field) else "<unset>", 1)


def _conditions(page: Page, conditions: list[dict[str, Any]]) -> None:
    if not conditions:
        return
    page.write(0, "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n")
    page.line(1, "----\t------\t-----------------\t------------------\t------\t-------")
    for condition in conditions:
        heartbeat, transition = condition.get("lastHeartbeatTime"), condition.get("lastTransitionTime")
        page.line(
            1,
            f"{condition['type']} \t{condition['status']} \t{date(heartbeat)} \t{date(transition)} \t"
            f"{condition.get('reason', '')} \t{condition.get('message', '')}",
        )


def _workload(subject: Subject, page: Page, pods: list[dict[str, Any]]) -> None:
    status = subject.status
    # Fall back to capacity if the kubelet does not report allocatable.
    allocatable = parse_resources(status.get("allocatable") or status.get("capacity"))
    page.line(0, f"Non-terminated Pods:\t({len(pods)} in total)")
    page.line(1, "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge")
    page.line(1, "---------\t----\t\t------------\t----------\t---------------\t-------------\t---")
    requests: dict[str, Quantity] = {}
    limits: dict[str, Quantity] = {}
    for pod in pods:
        # During a resize, the status reports the resources actually allocated.
        requested, limit = pod_requests(pod, use_status=True), pod_limits(pod)
        cells = [
            f"{amounts.get(name, _ZERO)} ({_percent(amounts, allocatable, name)}%)"
            for name in ("cpu", "memory")
            for amounts in (requested, limit)
        ]
        metadata = pod["metadata"]
        age = since(metadata.get("creationTimestamp"), subject.now)
        page.line(1, f"{metadata['namespace']}\t{metadata['name']}\t\t" + "\t".join([*cells, age]))
        # Like upstream, compute the total from the spec only.
        _add(requests, pod_requests(pod))
        _add(limits, limit)
    _totals(page, requests, limits, allocatable)


def _add(total: dict[str, Quantity], amounts: Resources) -> None:
    for name, amount in amounts.items():
        total[name] = total[name] + amount if name in total else amount


def _percent(amounts: Resources, allocatable: Resources, name: str) -> int:
    """Return a resource's percentage of allocatable, rounded down."""
    amount, whole = amounts.get(name, _ZERO), allocatable.get(name, _ZERO)
    if whole.is_zero():
        return 0
    if name == "cpu":
        return int(amount.milli_value() / whole.milli_value() * 100)
    return int(amount.value() / whole.value() * 100)


def _totals(page: Page, requests: Resources, limits: Resources, allocatable: Resources) -> None:
    page.write(0, "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)\n")
    page.line(1, "Resource\tRequests\tLimits")
    page.line(1, "--------\t--------\t------")
    # Each huge page size is a separate resource.
    huge_pages = sorted(name for name in allocatable if is_huge_page(name))
    for name in ("cpu", "memory", "ephemeral-storage", *huge_pages):
        cells = (f"{each.get(name, _ZERO)} ({_percent(each, allocatable, name)}%)" for each in (requests, limits))
        page.line(1, "\t".join((name, *cells)))
    for name in sorted(allocatable):
        # Extended resources are shown without percentages.
        if not is_huge_page(name) and not is_standard_for_container(name) and name != "pods":
            page.line(1, f"{name}\t{requests.get(name, _ZERO)}\t{limits.get(name, _ZERO)}")

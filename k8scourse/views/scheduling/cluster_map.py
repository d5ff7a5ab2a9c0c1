"""The cluster map: nodes, their taints and pods, and where a selected pod can run.

`cluster_map` converts a snapshot to JSON data, which `to_html` and `to_text` render.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from k8scourse.analysis.clock import format_elapsed
from k8scourse.analysis.snapshot import NodesAndPods, pod_key, workload_name
from k8scourse.kube.component_helpers.pod_requests import parse_resources, pod_requests
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.kinds.core.node import node_status
from k8scourse.kube.kinds.core.pod.columns import pod_status
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.drawing.markup import (
    Child,
    Glyph,
    Html,
    collapsible_table,
    element,
    fragment,
    glyph,
    muted_paragraph,
    table,
    view,
)

MAX_CHIPS = 40
"""Maximum number of pods drawn per node. The table lists all pods."""
_MAX_REPLICAS = 4
"""Above this number, a node's pods with the same owner and state share one chip."""

_TERMINATING = Glyph("ring", "plain")
_GLYPHS = {
    "Running": Glyph("disc", "good"),
    "Pending": Glyph("triangle", "warn"),
    "Succeeded": Glyph("square", "done"),
    "Failed": Glyph("cross", "bad"),
}
_UNREADY = Glyph("half", "bad")
_OTHER = Glyph("diamond", "plain")

NodeVerdicts = Mapping[str, Sequence[str]]
"""The reasons why each node rejects the selected pod. An empty list means that the pod fits."""


Data = Mapping[str, Any]
"""The map as JSON."""


def cluster_map(snapshot: NodesAndPods, selected: str = "", verdicts: NodeVerdicts | None = None) -> dict[str, Any]:
    """Return the map as JSON data.

    *selected* is a pod's "namespace/name", and *verdicts* maps each node to its reasons for rejecting that pod.
    """
    by_node: dict[str, list[dict[str, Any]]] = {}
    for pod in snapshot.pods:
        by_node.setdefault(pod["spec"].get("nodeName") or "", []).append(_pod(pod, selected))
    names = {node["metadata"]["name"] for node in snapshot.nodes}
    nowhere = [chip for name, chips in by_node.items() if name not in names for chip in chips]
    return {
        "revision": snapshot.revision,
        "time": format_elapsed(snapshot.elapsed),
        "selected": selected,
        "nodes": [_node(node, by_node, verdicts) for node in snapshot.nodes],
        "nowhere": nowhere,
    }


def _node(node: Object, by_node: Mapping[str, list[dict[str, Any]]], verdicts: NodeVerdicts | None) -> dict[str, Any]:
    name = node["metadata"]["name"]
    reasons = None if verdicts is None or name not in verdicts else list(verdicts[name])
    return {
        "name": name,
        "status": node_status(node),
        "taints": [taint_text(taint) for taint in node["spec"].get("taints") or []],
        "pods": by_node.get(name, []),
        "reasons": reasons,
        "usage": list(_usage(node, by_node.get(name, []))),
    }


def _usage(node: Object, pods: Sequence[Object]) -> Iterator[dict[str, Any]]:
    """Yield the requested share of the node's allocatable CPU and memory."""
    allocatable = parse_resources(node.get("status", {}).get("allocatable"))
    for resource, label, unit, size in (("cpu", "CPU", "cores", 1), ("memory", "Memory", "GiB", 2**30)):
        if allocatable.get(resource):
            total = allocatable[resource].as_float() / size
            used = sum(pod["requests"].get(resource, 0) for pod in pods if not pod["ended"]) / size
            yield {"label": label, "percent": round(100 * used / total), "text": f"{used:.3g} / {total:.3g} {unit}"}


def _pod(pod: Object, selected: str) -> dict[str, Any]:
    key = pod_key(pod)
    return {
        "key": key,
        "label": key.removeprefix("default/"),
        "status": pod_status(pod) or "Pending",
        "shape": _pod_glyph(pod)._asdict(),
        "selected": key == selected,
        "owner": workload_name(pod),
        "requests": {name: amount.as_float() for name, amount in pod_requests(pod).items()},
        "ended": is_terminal(pod),
    }


def _pod_glyph(pod: Object) -> Glyph:
    if pod["metadata"].get("deletionTimestamp"):
        return _TERMINATING
    phase = (pod.get("status") or {}).get("phase", "Pending")
    if phase == "Running" and not is_pod_ready(pod):
        return _UNREADY
    return _GLYPHS.get(phase, _OTHER)


def to_html(data: Object, *, interactive: bool = False, above: Child = None, below: Child = None) -> str:
    """Render the map as self-contained HTML. If *interactive* is true, pods are buttons.

    *above* and *below* are placed around the nodes.
    """
    cards = [_card(node, data["selected"], interactive) for node in data["nodes"]]
    nowhere = _unscheduled_card(data["nowhere"], interactive) if data["nowhere"] else None
    nodes = element("ul", cards, nowhere, class_="k8s-nodes")
    return view(
        "map",
        "Cluster map",
        muted_paragraph(_summary(data)),
        above,
        nodes,
        _selection_summary(data),
        below,
        _table(data),
        style="map",
    )


def _summary(data: Object) -> str:
    pods = sum(len(node["pods"]) for node in data["nodes"]) + len(data["nowhere"])
    parts = [pluralize(len(data["nodes"]), "node"), pluralize(pods, "pod")]
    if data["nowhere"]:
        parts.append(f"{len(data['nowhere'])} not scheduled")
    return f"{data['time']}: {', '.join(parts)}"


def _card(node: Object, selected: str, interactive: bool) -> Html:
    reasons = node["reasons"]
    side = "" if reasons is None else " k8s-refuses" if reasons and not _selected_pod_verb(node) else " k8s-fits"
    name = object_chip(f"node//{node['name']}", node["name"], selected, interactive)
    status = element("span", node["status"], class_="k8s-good" if node["status"] == "Ready" else "k8s-bad")
    usage = [
        (element("span", one["label"]), element("i", style=f"--used:{one['percent']}%"), element("span", one["text"]))
        for one in node["usage"]
    ]
    taints = [(" ", element("span", "taint ", element("code", one), class_="k8s-taint")) for one in node["taints"]]
    return element(
        "li",
        element("div", name, status, class_="k8s-node-head"),
        element("div", usage, class_="k8s-usage", title="Requested / allocatable"),
        taints,
        _reasons(reasons, _selected_pod_verb(node)),
        _chips(node["pods"], interactive),
        class_=f"k8s-node{side}",
    )


def _selected_pod_verb(node: Object) -> str:
    """Return "runs" or "ran" if the selected pod is on this node, and otherwise ""."""
    return next(("ran" if pod["ended"] else "runs" for pod in node["pods"] if pod["selected"]), "")


def _reasons(reasons: Sequence[str] | None, verb: str) -> Child:
    """Render a node's reasons for rejecting the selected pod. *verb* is set if the pod is already on the node."""
    if reasons is None:
        return None
    if verb or not reasons:
        positive = _reason_line(Glyph("check", "good"), f"{verb} here" if verb else "fits")
        return [positive, *_rejection_lines(reasons, "would not be scheduled here now: ")]
    return _rejection_lines(reasons, "no: ")


def _rejection_lines(reasons: Sequence[str], word: str) -> list[Child]:
    return [_reason_line(Glyph("cross", "bad"), f"{word}{reason}") for reason in reasons]


def _reason_line(sign: Glyph, text: str) -> Html:
    return element("p", glyph(sign), " ", text, class_=f"k8s-why k8s-{sign.role}")


def _unscheduled_card(pods: Sequence[Object], interactive: bool) -> Html:
    return element("li", element("strong", "Not scheduled"), _chips(pods, interactive), class_="k8s-node k8s-nowhere")


def _chips(pods: Sequence[Object], interactive: bool) -> Html:
    if not pods:
        return muted_paragraph("no pods")
    similar: dict[tuple[str, ...], list[Object]] = {}
    for pod in pods:
        similar.setdefault(
            (pod["owner"], pod["key"].partition("/")[0], pod["status"], pod["shape"]["shape"]), []
        ).append(pod)
    shown: list[Object] = []
    for (owner, *_), group in similar.items():
        if owner and len(group) > _MAX_REPLICAS:
            shown.append({**max(group, key=lambda pod: pod["selected"]), "label": f"{len(group)} pods"})
        else:
            shown += group
    owners: dict[str, list[Html]] = {}
    for pod in shown[:MAX_CHIPS]:
        owners.setdefault(pod["owner"] or "Bare Pods", []).append(_chip(pod, interactive))
    more = muted_paragraph(f"and {len(shown) - MAX_CHIPS} more") if len(shown) > MAX_CHIPS else None
    return fragment([chip_group(owner, chips) for owner, chips in owners.items()], more)


def chip_group(title: str, chips: Child) -> Html:
    """Render a row of chips under a caption."""
    return fragment(element("div", title, class_="k8s-owner"), element("div", chips, class_="k8s-pods"))


def object_chip(key: str, content: Child, selected: str, interactive: bool) -> Html:
    """Render a chip for an object other than a pod. *key* is "kind/namespace/name"."""
    if not interactive:
        return element("span", content, class_="k8s-pod")
    return element(
        "button",
        content,
        type="button",
        class_="k8s-pod",
        data_object=key,
        data_key=key,
        aria_pressed=str(key == selected).lower(),
    )


def _chip(pod: Object, interactive: bool) -> Html:
    inside = (
        glyph(Glyph(**pod["shape"])),
        element("span", pod["label"], element("span", f" {pod['status']}", class_="k8s-soft")),
    )
    if not interactive:
        return element("span", *inside, class_="k8s-pod")
    return element(
        "button",
        *inside,
        type="button",
        class_="k8s-pod",
        data_pod=pod["key"],
        data_key=f"pod {pod['key']}",
        aria_pressed="true" if pod["selected"] else "false",
    )


def _selection_summary(data: Object) -> Html | None:
    if not data["selected"] or all(node["reasons"] is None for node in data["nodes"]):
        return None
    here = [f"{_selected_pod_verb(node)} on {node['name']}" for node in data["nodes"] if _selected_pod_verb(node)]
    fitting = ", ".join(
        node["name"] for node in data["nodes"] if node["reasons"] == [] and not _selected_pod_verb(node)
    )
    if here:
        answer = here[0] + (f" and could run on {fitting}, too" if fitting else "")
    else:
        answer = f"could run on {fitting}" if fitting else "has no feasible node"
    return element("p", f"{data['selected']} {answer}.", role="status")


def _table(data: Object) -> Html:
    rows = [
        [pod["key"], pod["status"], node["name"], node["status"], ", ".join(node["taints"]) or "none"]
        for node in data["nodes"]
        for pod in node["pods"]
    ]
    rows += [[pod["key"], pod["status"], "none", "", ""] for pod in data["nowhere"]]
    empty = [["none", "", node["name"], node["status"], ", ".join(node["taints"]) or "none"]
             for node in data["nodes"] if not node["pods"]]  # fmt: skip
    headers = ["Pod", "Status", "Node", "Node status", "Taints"]
    return collapsible_table(table(headers, rows + empty, caption="Pods and their nodes"))


def to_text(data: Object) -> str:
    """Render the map as plain text."""
    lines = [_summary(data)]
    for node in data["nodes"]:
        taints = f"  taints: {', '.join(node['taints'])}" if node["taints"] else ""
        lines.append(f"{node['name']}  {node['status']}{taints}")
        lines += [f"    {line}" for line in _reason_lines(node["reasons"], _selected_pod_verb(node))]
        lines += [f"    {pod['label']}  {pod['status']}" for pod in node["pods"]]
    if data["nowhere"]:
        lines.append("not scheduled")
        lines += [f"    {pod['label']}  {pod['status']}" for pod in data["nowhere"]]
    return "\n".join(lines)


def _reason_lines(reasons: Sequence[str] | None, verb: str) -> list[str]:
    if reasons is None:
        return []
    word = "would not be scheduled here now" if verb else "no"
    lines = [f"{word}: {reason}" for reason in reasons]
    return [f"{verb} here", *lines] if verb else lines or ["fits"]

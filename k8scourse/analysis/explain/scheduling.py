"""Describes scheduling decisions: the taint, label or resource that ruled out each node, and the node scores."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.lineage import pod_field_location
from k8scourse.analysis.scheduling.filter_messages import amount_text, expression_text, label_text, port_text
from k8scourse.analysis.scheduling.matching import closest_toleration
from k8scourse.analysis.suggestions.search import filter_failures
from k8scourse.cluster.origins import SourceLocation
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.etcd.store import RevisionCompactedError
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.scheduler.explanation import Finding
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


MAX_GROUPS = 8
_REQUIRED_AFFINITY_PATH = ("spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
_BUILTIN_LABEL_PREFIXES = ("kubernetes.io/", "k8s.io/")
"""Prefixes of the node labels that Kubernetes sets automatically."""
MAX_SCORED = 3
_FEASIBLE_MESSAGE = "passes all filters in the current cluster state"


def unschedulable_details(
    cluster: BaseCluster, family: Sequence[Object], pod: Object
) -> tuple[list[str], SourceLocation | None]:
    """Return one line for each group of nodes that reject *pod* for the same reasons.

    Also return the responsible manifest location if there is exactly one. If there are several, each reason includes
    its own.
    """
    reasons = {node: [line for finding in found for line in _finding_lines(finding, pod)]
               for node, found in filter_failures(cluster, pod).items()}  # fmt: skip
    places = {
        path: pod_field_location(cluster, family, path) for lines in reasons.values() for _, path in lines if path
    }
    causes = list(dict.fromkeys(at for at in places.values() if at is not None))
    groups: dict[tuple[str, ...], list[str]] = {}
    for node, lines in reasons.items():
        texts = [f"{text} [{places[path]}]" if len(causes) > 1 and places.get(path) else text for text, path in lines]
        groups.setdefault(tuple(texts) or (_FEASIBLE_MESSAGE,), []).append(node)
    shown = [f"{_format_node_names(nodes)}: {'; '.join(texts)}" for texts, nodes in groups.items()]
    if len(shown) > MAX_GROUPS:
        shown = [*shown[:MAX_GROUPS], f"and {len(shown) - MAX_GROUPS} more groups of nodes"]
    return shown, causes[0] if len(causes) == 1 else None


def _format_node_names(nodes: Sequence[str], maximum: int = 4) -> str:
    return (
        ", ".join(nodes) if len(nodes) <= maximum else f"{', '.join(nodes[:maximum])} and {len(nodes) - maximum} more"
    )


def _finding_lines(finding: Finding, pod: Object) -> Iterator[tuple[str, tuple[str | int, ...]]]:
    """Yield each reason that a plugin reported, with the path of the responsible pod field."""
    facts = finding.facts
    field = tuple(finding.field.split("."))
    if finding.plugin == "TaintToleration":
        for taint in facts["taints"]:
            near = closest_toleration(pod["spec"].get("tolerations") or [], taint)
            text = f"untolerated taint {taint_text(taint)}"
            if near is None:
                yield f"{text}, and no toleration has its key", ()
                continue
            index, match = near
            failure = match.failure
            path = ("spec", "tolerations", index, failure.field) if failure is not None else ()
            yield f"{text}; the closest toleration does not match: {failure.text if failure else ''}", path
    elif finding.plugin == "NodeResourcesFit" and facts:
        for name, row in facts.items():
            yield f"insufficient {name}: {amount_text(name, row)}", ("spec", "containers")
    elif finding.plugin == "NodeAffinity" and (facts.get("nodeSelector") or facts.get("expressions")):
        for key, value in facts["nodeSelector"].items():
            yield label_text(key, value), ("spec", "nodeSelector", key)
        for one in facts.get("expressions", ()):
            yield expression_text(one), (*_REQUIRED_AFFINITY_PATH, *one["path"])
    elif finding.plugin == "NodePorts" and facts.get("ports"):
        for port in facts["ports"]:
            yield port_text(port), ("spec", "containers")
    else:
        yield "; ".join(finding.reasons), field


def label_advice(cluster: BaseCluster, pod: Object) -> Iterator[str]:
    """Suggest labeling the closest matching node, if only missing labels prevent *pod* from being scheduled."""
    best: tuple[int, str, list[str]] | None = None
    for node, found in filter_failures(cluster, pod).items():
        if len(found) != 1 or found[0].plugin != "NodeAffinity":
            continue
        facts = found[0].facts
        missing = [f"{key}={value}" for key, value in facts["nodeSelector"].items()]
        unmet = [one for one in facts.get("expressions", ()) if one["operator"] == "In"]
        missing += [f"{one['key']}={one['values'][0]}" for one in unmet]
        whole = len(unmet) == len(facts.get("expressions", ())) and (unmet or not facts["nodeAffinity"])
        # Other pods may rely on the value of an existing label.
        labels = (cluster.view.informers.get("nodes", node) or {})["metadata"].get("labels") or {}
        whole = whole and not any(one.partition("=")[0] in labels for one in missing)
        if whole and missing and not any(mark in one for one in missing for mark in _BUILTIN_LABEL_PREFIXES):
            best = min(filter(None, (best, (len(missing), node, missing))))
    if best is not None:
        yield f"if these labels are accurate for the node, add them: `kubectl label node {best[1]} {' '.join(best[2])}`"


def scheduled_details(cluster: BaseCluster, reason: Reason) -> Iterator[str]:
    """Yield the reasons that nodes were filtered out, and the scores of the feasible nodes."""
    detail = reason.facts
    for rejection, count in sorted(detail["rejections"].items()):
        yield f"{count} of {detail['nodes']} nodes ruled out: {rejection}"
    if detail["feasible"] < 2:
        return
    _, namespace, name = reason.subject
    try:
        scores = cluster.view.scheduling(name, namespace=namespace).scores
    except (LookupError, RevisionCompactedError):
        return
    totals = {node: sum(points.values()) for node, points in scores.items()}
    order = sorted(totals, key=lambda node: (node != detail["node"], -totals[node], node))
    for node in order[:MAX_SCORED]:
        parts = ", ".join(f"{plugin} {points}" for plugin, points in scores[node].items() if points)
        yield f"{node}: {totals[node]} points ({parts})"
    ties = [node for node in order[1:] if totals[node] == totals[detail["node"]]]
    if ties:
        yield (
            "tied scores: the simulator picks the node with fewer pods, then the first by name; a real scheduler "
            "picks at random"
        )

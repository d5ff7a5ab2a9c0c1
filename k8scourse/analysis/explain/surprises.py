"""Explains an object to someone who asks although nothing has crashed: what its settings amount to comes first.

Check uses `explain_object` alone. It knows from its goals what is intended, and tests that.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from http import HTTPStatus
from itertools import islice
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.checks import refused_evictions
from k8scourse.analysis.explain.closer_look import closer_look
from k8scourse.analysis.explain.grants import ACCESS_KINDS, describe_grants, latest_refusal
from k8scourse.analysis.explain.network_checks import selected_pods
from k8scourse.analysis.explain.object import explain_object
from k8scourse.analysis.explain.sent_requests import printed_denial, refused_requests
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.reasons.links import Finding, describe, follow
from k8scourse.analysis.reasons.words import enumeration, statement
from k8scourse.analysis.storage.idle_claims import idle_claims
from k8scourse.analysis.tones import BAD, GOOD, PLAIN
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.component_helpers.tolerations import NO_SCHEDULE, untolerated_taints
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.mounted_programs import comes_from_volume
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_GROUPS = ("", "apps", "batch", "rbac.authorization.k8s.io")


def explain_with_surprises(cluster: BaseCluster, resource: ResourceInfo, name: str, namespace: str) -> Explanation:
    """Explain one object. Raises ApiError (404) if it never existed."""
    explanation = explain_object(cluster, resource, name, namespace)
    obj = cluster.view.informers.get(resource.group_resource, name, namespace)
    if explanation.tone == BAD:
        return _with_closer_look(cluster, _with_denial(cluster, explanation))
    if obj is None or resource.group not in _GROUPS:
        return explanation
    refusals = []
    verdict = explanation.headline
    if obj["kind"] in ACCESS_KINDS:
        sentences = [latest_refusal(cluster, obj), describe_grants(cluster, obj)]
    else:
        pods = [obj] if obj["kind"] == "Pod" else owned_pods(cluster, obj)
        servers = selected_pods(cluster, obj) if obj["kind"] == "Service" else pods
        refusals = [*refused_requests(cluster, obj, pods), *_missing_index_page(cluster, servers)]
        # A drain that is refused has also tainted the node, which is not what holds it up.
        obstacles = describe([*refusals, *_held_pods(cluster, pods)])
        sentences = [obstacles or _untolerated_taints(cluster, pods)]
        if obstacles and explanation.tone == GOOD and obj["kind"] not in ("Pod", "Service"):
            verdict = ""  # It would say that nothing is wrong.
    # A likely mistake matters more than a description.
    sentences.insert(0 if explanation.warnings else len(sentences), verdict)
    mistakes = idle_claims(cluster, obj)
    has_error_page = any(refusal.chain and refusal.chain[0].code == Code.PAGE_ERROR for refusal in refusals)
    return replace(
        explanation,
        headline=" ".join(filter(None, (*mistakes, *sentences))),
        tone=PLAIN if mistakes or has_error_page else explanation.tone,
        warnings=(*explanation.warnings, *mistakes),
        refusals=(*explanation.refusals, *refusals),
    )


def _with_denial(cluster: BaseCluster, explanation: Explanation) -> Explanation:
    """Add the role or binding behind a Forbidden error with which a container fails. The kubelet cannot know it."""
    findings = list(explanation.findings)
    for index, finding in enumerate(findings):
        if denial := printed_denial(cluster, finding):
            findings[index] = finding._replace(chain=(*finding.chain, *denial.chain))
            headline = f"{explanation.headline} {denial.text}"
            notes = (denial.remedy, *explanation.notes) if denial.remedy else explanation.notes
            return replace(explanation, headline=headline, findings=tuple(findings), notes=notes)
    return explanation


def _with_closer_look(cluster: BaseCluster, explanation: Explanation) -> Explanation:
    for addition in closer_look(cluster, explanation.findings):
        headline = f"{explanation.headline} {addition.cause}"
        notes = tuple(dict.fromkeys((addition.remedy, *explanation.notes)))
        explanation = replace(explanation, headline=headline, notes=notes)
    return explanation


def _missing_index_page(cluster: BaseCluster, pods: list[Object]) -> Iterator[Finding]:
    """Yield why a web server that is ready responds with 403, if a volume has replaced its pages."""
    kubelet = cluster.view.find_component(Kubelet)
    if kubelet is None or not pods or not is_pod_ready(pods[0]):
        return
    pod = pods[0]
    for container in pod["spec"]["containers"]:
        root = kubelet.tools.processes.image(container).root
        if not (root and comes_from_volume(container, [root])):
            continue
        is_forbidden = cluster.view.servers.status(container, "/", pod) == HTTPStatus.FORBIDDEN
        if is_forbidden and f"{root}/index.html" not in kubelet.queries.files(pod, container["name"]):
            hints = [("no_index_page", {"root": root})]
            yield follow(cluster, reason_for(pod, Code.PAGE_ERROR, path="/", status=403, hints=hints))


def _held_pods(cluster: BaseCluster, pods: list[Object]) -> list[Finding]:
    """Return why a drain could not evict one of *pods*."""
    nodes = cluster.view.informers.list("nodes") if pods else ()
    cordoned = {node["metadata"]["name"] for node in nodes if node["spec"].get("unschedulable")}
    held = refused_evictions(cluster, [pod for pod in pods if pod["spec"].get("nodeName") in cordoned])
    return list(islice(held, 1))


def _untolerated_taints(cluster: BaseCluster, pods: list[Object]) -> str:
    """Return why one of *pods* runs on a node whose taints should keep it away."""
    for pod in pods:
        node = cluster.view.informers.get("nodes", pod["spec"].get("nodeName", ""))
        if node is None or pod["status"].get("phase") != "Running":
            continue
        taints = untolerated_taints(
            node["spec"].get("taints") or (), pod["spec"].get("tolerations") or (), [NO_SCHEDULE]
        )
        if names := [taint_text(taint) for taint in taints]:
            decisions = cluster.view.journal.about(subject_of(pod))
            was_scheduled = any(decision.reason.code == Code.SCHEDULED for decision in decisions)
            if (copy := cluster.view.config.copy) and copy.has(pod):
                # The export does not say who chose the node. Only a static Pod, which a node owns, has no scheduler.
                was_scheduled = (controller_of(pod) or {}).get("kind") != "Node"
            return statement(
                "taint_came_later" if was_scheduled else "taint_bypassed",
                pod=pod["metadata"]["name"],
                node=node["metadata"]["name"],
                taints=enumeration(names),
            )
    return ""

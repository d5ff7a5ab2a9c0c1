"""Adds what the settings of an object amount to, for someone who asks although nothing has crashed."""

from collections.abc import Iterator
from http import HTTPStatus
from itertools import islice
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.checks import refused_evictions
from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explain.grants import ACCESS_KINDS, describe_grants, latest_refusal
from k8scourse.analysis.explain.network_checks import selected_pods
from k8scourse.analysis.explain.sent_requests import refused_requests
from k8scourse.analysis.explanation import NoteKind
from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.reasons.links import Finding, describe, follow
from k8scourse.analysis.reasons.words import enumeration, plain, statement, word
from k8scourse.analysis.storage.idle_claims import idle_claims
from k8scourse.analysis.storage.node_disks import node_bound_data
from k8scourse.analysis.tones import PLAIN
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


def add_effects(cluster: BaseCluster, draft: Draft, resource: ResourceInfo, obj: Object) -> None:
    """Add whom *obj* grants what, which of its requests are refused, and why its Pods are where they are."""
    if resource.group not in _GROUPS:
        return
    # A likely mistake matters more than a description.
    part = Part.DETAIL if any(note.kind is NoteKind.WARNING for note in draft.notes) else Part.EFFECT
    if obj["kind"] in ACCESS_KINDS:
        if refusal := latest_refusal(cluster, obj):
            draft.say(part, refusal.text)
            draft.note(NoteKind.REMEDY, [refusal.remedy])
        draft.say(part, describe_grants(cluster, obj))
        return
    pods = [obj] if obj["kind"] == "Pod" else owned_pods(cluster, obj)
    servers = selected_pods(cluster, obj) if obj["kind"] == "Service" else pods
    node_bound = list(node_bound_data(cluster, obj, pods))
    mistakes = [*idle_claims(cluster, obj), *[sentence for sentence, is_apart in node_bound if is_apart][:1]]
    draft.note(NoteKind.REMARK, [sentence for sentence, is_apart in node_bound if not is_apart][:1])
    error_pages = list(_missing_index_page(cluster, servers))
    refusals = [*refused_requests(cluster, obj, pods), *error_pages]
    draft.refusals += refusals
    draft.note(NoteKind.REMEDY, [refusal.remedy for refusal in refusals])
    draft.say(Part.EFFECT, *mistakes, kind=NoteKind.WARNING)
    # A drain that is refused has also tainted the node, which is not what holds it up.
    obstacles = describe([*refusals, *_held_pods(cluster, pods)])
    draft.say(part, obstacles or _untolerated_taints(cluster, pods))
    if obj["kind"] != "Pod" and not obstacles:
        draft.say(Part.DETAIL, _effect_of_tolerations(cluster, pods))
    if mistakes or error_pages:
        draft.tone = PLAIN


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


def _effect_of_tolerations(cluster: BaseCluster, pods: list[Object]) -> str:
    """Return what the scheduler has said about the tolerations of the first Pod for which they mattered."""
    for pod in pods:
        for decision in cluster.view.journal.about(subject_of(pod)):
            if decision.reason.code == Code.SCHEDULED and (remark := plain(word(decision.reason).cause)):
                return f"The Pod {pod['metadata']['name']} was scheduled to {decision.reason.facts['node']}. {remark}"
    return ""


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

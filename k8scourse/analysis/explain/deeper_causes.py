"""What the cluster's other objects add to a failure, beyond what the component that reports it can know."""

import shlex
from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.draft import Draft, Part
from k8scourse.analysis.explain.sent_requests import printed_denial
from k8scourse.analysis.explanation import NoteKind
from k8scourse.analysis.manifests.lineage import lineage, owned_pods
from k8scourse.analysis.reasons.words import Wording, warning
from k8scourse.analysis.scheduling.node_filtering import fits_without
from k8scourse.kube.controllers.deployment_rules import max_unavailable
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.sources import CONFIG_MAPS, KINDS, SECRETS
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code
from k8scourse.simulation.journal import Reason

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

_KEY_REFERENCES = {"configMapKeyRef": CONFIG_MAPS, "secretKeyRef": SECRETS}


def add_deeper_causes(cluster: BaseCluster, draft: Draft) -> None:
    """Add further statements about the findings of an object that fails, each with its remedy."""
    _add_denial(cluster, draft)
    reasons = {reason.code: reason for finding in reversed(draft.findings) for reason in finding.chain}
    statements = []
    if Code.CONTAINER_NOT_CREATED in reasons:
        statements += _existing_keys(cluster, reasons[Code.CONTAINER_NOT_CREATED])
    if Code.ROLLOUT_WAITS in reasons and Code.UNSCHEDULABLE in reasons:
        statements += _old_pods_in_the_way(cluster, reasons[Code.ROLLOUT_WAITS], reasons[Code.UNSCHEDULABLE])
    if Code.ATTACHED_ELSEWHERE in reasons:
        statements += _shared_disk(cluster, reasons[Code.ATTACHED_ELSEWHERE])
    for code in (Code.PROBE_FAILED, Code.POST_START_FAILED):
        statements += _failing_action(cluster, reasons[code]) if code in reasons else ()
    for addition in dict.fromkeys(statements):
        draft.say(Part.DETAIL, addition.cause)
        draft.note(NoteKind.REMEDY, [addition.remedy])


def _add_denial(cluster: BaseCluster, draft: Draft) -> None:
    """Add the role or binding behind a Forbidden error with which a container fails. The kubelet cannot know it."""
    for index, finding in enumerate(draft.findings):
        if denial := printed_denial(cluster, finding):
            draft.findings[index] = finding._replace(chain=(*finding.chain, *denial.chain))
            draft.say(Part.DETAIL, denial.text)
            draft.note(NoteKind.REMEDY, [denial.remedy])
            return


def _object_of(cluster: BaseCluster, resource: str, reason: Reason) -> Object | None:
    _, namespace, name = reason.subject
    return cluster.view.informers.get(resource, name, namespace)


def _existing_keys(cluster: BaseCluster, failure: Reason) -> Iterator[Wording]:
    """Yield the keys of each ConfigMap or Secret that lacks one which the container requires."""
    pod = _object_of(cluster, "pods", failure)
    # The export of a real cluster may have left out the data.
    if pod is None or cluster.view.config.copy:
        return
    variables = []
    for container in all_containers(pod):
        if container["name"] == failure.facts["container"]:
            variables += container.get("env") or ()
    for variable in variables:
        for field, resource in _KEY_REFERENCES.items():
            reference = (variable.get("valueFrom") or {}).get(field)
            if not reference or reference.get("optional"):
                continue
            name = reference.get("name", "")
            source = cluster.view.informers.get(resource, name, pod["metadata"]["namespace"]) or {}
            keys = sorted(source.get("data") or ())
            if keys and reference["key"] not in keys:
                yield warning("source_has_other_keys", source_kind=KINDS[resource], source=name, keys=keys)


def _old_pods_in_the_way(cluster: BaseCluster, wait: Reason, unschedulable: Reason) -> Iterator[Wording]:
    """Yield the deadlock of a rolling update whose new pod needs the place of the old ones."""
    deployment = _object_of(cluster, "deployments.apps", wait)
    pod = _object_of(cluster, "pods", unschedulable)
    # A pod that has preempted others only waits for them to go.
    if deployment is None or pod is None or unschedulable.facts.get("nominated"):
        return
    old_pods = [other for other in owned_pods(cluster, deployment) if controller_of(other) != controller_of(pod)]
    staying = [other for other in old_pods if not other["metadata"].get("deletionTimestamp")]
    if staying and staying == old_pods and fits_without(cluster, pod, staying):
        yield warning("old_pods_in_the_way", limit=max_unavailable(deployment))


def _shared_disk(cluster: BaseCluster, wait: Reason) -> Iterator[Wording]:
    """Yield the setting because of which a Deployment has two Pods for a disk that only one node can use."""
    pod = _object_of(cluster, "pods", wait)
    if pod is None or (deployment := lineage(cluster, pod)[-1])["kind"] != "Deployment":
        return
    holders = [other for other in owned_pods(cluster, deployment) if other["metadata"]["name"] in wait.facts["pods"]]
    if all("deletionTimestamp" in holder["metadata"] for holder in holders):
        return
    if (replicas := deployment["spec"]["replicas"]) > 1:
        yield warning("replicas_share_disk", replicas=replicas)
    elif deployment["spec"]["strategy"]["type"] == "RollingUpdate":
        yield warning("old_pod_keeps_disk")


def _failing_action(cluster: BaseCluster, failure: Reason) -> Iterator[Wording]:
    """Yield what a probe or a hook that fails does. The kubelet's message often has only the result."""
    pod = _object_of(cluster, "pods", failure)
    field = failure.facts.get("probe", "lifecycle.postStart")
    for container in all_containers(pod) if pod else ():
        action = get_path(container, field) if container["name"] == failure.facts["container"] else None
        if command := get_path(action, "exec.command"):
            yield warning("action_runs", field=field, command=shlex.join(command))
        elif request := get_path(action, "httpGet"):
            yield warning("action_requests", field=field, path=request.get("path", "/"), port=request["port"])

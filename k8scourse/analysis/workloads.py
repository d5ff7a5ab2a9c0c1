"""Groups Pods into workloads, and counts those that can serve. `status` shows this, and `what_if` compares it."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Literal, NamedTuple

from k8scourse.analysis.manifests.lineage import TEMPLATES
from k8scourse.analysis.pod_names import pod_key, workload_name
from k8scourse.analysis.reasons.links import Finding, distinct, follow, open_findings
from k8scourse.analysis.reasons.words import Severity, table
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal, is_terminating
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code, subject_of
from k8scourse.simulation.journal import Subject

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster

RESOURCES = {
    "Deployment": "deployments.apps",
    "StatefulSet": "statefulsets.apps",
    "DaemonSet": "daemonsets.apps",
    "ReplicaSet": "replicasets.apps",
    "ReplicationController": "replicationcontrollers",
    "CronJob": "cronjobs.batch",
    "Job": "jobs.batch",
}
STATIC_POD = "StaticPod"
"""The kind of the workload that the static Pods of one name form on all nodes."""

State = Literal["up", "reduced", "down", "idle", "unknown"]


class Workload(NamedTuple):
    """A Deployment or a similar object, a Pod without one, or the Pods of an operator's object.

    Attributes:
        kind: Its kind, such as "Deployment".
        namespace: Its namespace.
        name: Its name.
        state: "up", "reduced" (it has too few Pods), "down", "idle" (it needs no Pod now), or "unknown" on a copy.
        serving: The number of its Pods that are ready, are not stopping, and are on a node that runs.
        desired: The number that it should have.
        pod: One of its Pods as `connect` and `request` take it, or "" if it has none.
    """

    kind: str
    namespace: str
    name: str
    state: State
    serving: int
    desired: int
    pod: str

    @property
    def subject(self) -> Subject:
        """Its kind, namespace and name."""
        return self.kind, self.namespace, self.name

    def __str__(self) -> str:
        if self.kind not in RESOURCES and self.pod:
            return target_of(("Pod", self.namespace, self.pod.partition("/")[2]))
        return target_of(self.subject)


def target_of(subject: Subject) -> str:
    """Return how `course explain` takes an object."""
    kind, namespace, name = subject
    return f"{kind.lower()}/{name}" + ("" if namespace in ("", "default") else f" -n {namespace}")


def object_of(cluster: BaseCluster, subject: Subject) -> Object | None:
    """Return the Deployment or similar object of a workload, if it has one."""
    kind, namespace, name = subject
    return cluster.view.informers.get(RESOURCES.get(kind, ""), name, namespace)


def template_of(cluster: BaseCluster, subject: Subject) -> Object | None:
    """Return the template of a workload's Pods, if it has one."""
    obj = object_of(cluster, subject)
    return get_path(obj, TEMPLATES[subject[0]]) if obj else None


def owner_of(cluster: BaseCluster, pod: Object) -> Subject:
    """Return the workload to which a Pod belongs, even if its controller has just been deleted."""
    _, namespace, name = subject = subject_of(pod)
    owner = controller_of(pod)
    if owner is None:
        return subject
    if owner["kind"] == "Node":
        return STATIC_POD, namespace, name.removesuffix(f"-{owner['name']}")
    if owner["kind"] == "ReplicaSet":
        replica_set = cluster.view.informers.get(RESOURCES["ReplicaSet"], owner["name"], namespace)
        if replica_set is None and workload_name(pod) != owner["name"]:
            return "Deployment", namespace, workload_name(pod)
        if replica_set is not None and (deployment := _deployment_of(replica_set)):
            return "Deployment", namespace, deployment
    return owner["kind"], namespace, owner["name"]


def _deployment_of(obj: Object) -> str:
    owner = controller_of(obj)
    return owner["name"] if owner and owner["kind"] == "Deployment" else ""


def pods_by_workload(cluster: BaseCluster) -> dict[Subject, list[Object]]:
    """Return every workload with its Pods, including those that have none."""
    groups: dict[Subject, list[Object]] = {}
    for resource in RESOURCES.values():
        groups |= {subject_of(obj): [] for obj in cluster.view.informers.list(resource) if not _deployment_of(obj)}
    by_controller: dict[str | None, list[Object]] = {}
    for pod, uid in cluster.view.informers.with_controller_uids("pods"):
        # Only the first of the replicas is read, because reading thousands of Pods is slow.
        if uid in by_controller:
            by_controller[uid].append(pod)
        elif (controller := controller_of(pod)) is None or controller["kind"] == "Node":
            groups.setdefault(owner_of(cluster, pod), []).append(pod)
        else:
            by_controller[uid] = [pod]
    for replicas in by_controller.values():
        groups.setdefault(owner_of(cluster, replicas[0]), []).extend(replicas)
    return groups


def is_in_service(pod: Object | None) -> bool:
    """Return whether a Pod can serve, provided that its node runs."""
    return pod is not None and is_pod_ready(pod) and not is_terminating(pod)


def lost_nodes(cluster: BaseCluster) -> set[str]:
    """Return the nodes without power. Their Pods still have the condition Ready for almost a minute."""
    reasons = cluster.view.journal.all_open(cluster.now)
    lost = {reason.subject[2] for reason in reasons if reason.code == Code.NODE_POWERED_OFF}
    return lost | {reason.facts["node"] for reason in reasons if reason.code == Code.NODE_MISSING}


def serving_pods(pods: Sequence[Object], lost: set[str]) -> list[Object]:
    """Return those of *pods* that can serve, given the *lost* nodes."""
    return [pod for pod in pods if is_in_service(pod) and pod["spec"].get("nodeName") not in lost]


def workload(cluster: BaseCluster, subject: Subject, pods: Sequence[Object], lost: set[str]) -> Workload:
    """Return the state of the workload *subject*, which has *pods*."""
    serving = serving_pods(pods, lost)
    desired = _desired(cluster, subject, pods)
    state: State = "reduced" if serving else "down"
    if len(serving) >= desired:
        state = "up" if desired else "idle"
    elif any(finding.has(Code.REPAIR_UNKNOWN) for finding in problems_of(cluster, subject, pods)):
        state = "unknown"
    example = next(iter(serving or pods), None)
    return Workload(*subject, state, len(serving), desired, pod_key(example) if example else "")


def _desired(cluster: BaseCluster, subject: Subject, pods: Sequence[Object]) -> int:
    kind = subject[0]
    obj = object_of(cluster, subject)
    if obj is None:
        return sum(pod["status"].get("phase") != "Succeeded" for pod in pods)
    if kind == "DaemonSet":
        return obj["status"].get("desiredNumberScheduled", 0)
    if kind == "Job":
        conditions = [one["type"] for one in obj["status"].get("conditions") or () if one["status"] == "True"]
        return 0 if "Complete" in conditions or obj["spec"].get("suspend") else 1
    return obj["spec"].get("replicas", 0)


def problems_of(cluster: BaseCluster, subject: Subject, pods: Sequence[Object]) -> list[Finding]:
    """Return why a workload or its Pods are not as they should be, the most severe first."""
    kind, namespace, name = subject
    journal = cluster.view.journal
    now = cluster.now
    findings = []
    # Why a replacement does not start matters more than why the Pod before it has not stopped.
    troubled = [pod for pod in pods if journal.open_reasons(("Pod", namespace, pod["metadata"]["name"]), now)]
    for pod in sorted(troubled, key=is_terminating):
        # A Pod that has ended is history, because its controller has replaced it or says why not.
        if not is_terminal(pod) or kind not in RESOURCES:
            findings += open_findings(cluster, subject_of(pod))
    subjects = [subject] if kind in RESOURCES else []
    if kind == "Deployment" and (obj := cluster.view.informers.get(RESOURCES[kind], name, namespace)):
        subjects += map(subject_of, cluster.view.informers.controlled_by("replicasets.apps", obj["metadata"]["uid"]))
    for reason in (reason for one in subjects for reason in journal.open_reasons(one, now)):
        # Real clusters have DaemonSets for kinds of nodes that they lack.
        if table()[reason.code].severity is Severity.ERROR and reason.code != Code.DAEMON_SELECTS_NO_NODE:
            findings.append(follow(cluster, reason))
    # A rollout that is overdue only follows from what is wrong with its Pods.
    findings = [finding for finding in findings if finding.chain[0].code != Code.ROLLOUT_OVERDUE] or findings
    return distinct(sorted(findings, key=lambda finding: -finding.severity))

"""The EtcdCluster controller (etcd-io/etcd-operator: internal/controller/etcdcluster_controller.go).

It makes one membership change every ten seconds. A failed member is removed first so that the quorum size does not
grow. Its replacement joins as a non-voting learner and is promoted after catching up.
"""

from typing import Any, Self

from k8scourse.kube.addons.etcd_operator.members import MemberGroup, RunningPod
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key
from k8scourse.kube.client.workqueue import SECOND, Controller
from k8scourse.kube.etcd.errors import EtcdError
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.timestamps import format_time

GROUP = "operator.etcd.io"
CLUSTERS, STATEFUL_SETS = f"etcdclusters.{GROUP}", "statefulsets.apps"
REGISTRY = "gcr.io/etcd-development/etcd"
REQUEUE = 10 * SECOND
_VOLUME, _DATA_DIR = "etcd-data", "/var/lib/etcd"


class EtcdOperator(Controller):
    """Reconciles each EtcdCluster to its desired size."""

    name = "etcd-operator"
    user = "system:serviceaccount:etcd-operator-system:etcd-operator-controller-manager"
    kind = "EtcdCluster"
    resource = CLUSTERS

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.clusters: dict[Key, MemberGroup] = {}

    def start(self) -> None:
        """Watch EtcdClusters and the pods of their members."""
        self.informers.subscribe(CLUSTERS, self.name, "enqueue_object")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and fork the member groups."""
        super().copy_state(source)
        self.clusters = {key: group.fork(self.engine) for key, group in source.clusters.items()}

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the EtcdCluster that the pod belongs to."""
        metadata = (new or old or {})["metadata"]
        cluster = (metadata.get("labels") or {}).get("controller")
        if cluster and self.informers.get(CLUSTERS, cluster, metadata["namespace"]) is not None:
            self.enqueue_late((metadata["namespace"], cluster))

    # Reconciliation

    def sync(self, key: Key) -> None:
        """Perform one reconcile step and requeue the cluster if work remains."""
        cluster = self.informers.get(CLUSTERS, key[1], key[0])
        if cluster is None or cluster["metadata"].get("deletionTimestamp"):
            self.clusters.pop(key, None)
            return
        replicas = self._replicas(cluster)
        pods = self._running_pods(cluster)
        group = self.clusters.get(key)
        if group is None and replicas and pods:
            group = self.clusters[key] = MemberGroup(self.engine, "/".join(key), next(iter(pods.values())))
        done = False
        if group is not None:
            group.sync_with_pods(pods)
            if self.engine.now >= group.cooldown_until:
                done = self._try_step(cluster, group, replicas, pods)
        self._update_status(cluster, group, pods)
        if not done:
            self.enqueue_after(key, REQUEUE)

    def _try_step(self, cluster: Object, group: MemberGroup, replicas: int, pods: dict[str, RunningPod]) -> bool:
        try:
            done = self._step(cluster, group, replicas, pods)
        except EtcdError as refused:  # for example, too few members are running
            self.wait(reason_for(cluster, Code.MEMBER_CHANGE_REFUSED, error=refused.message))
            return False
        if not done:
            group.cooldown_until = self.engine.now + REQUEUE
        return done

    def _step(self, cluster: Object, group: MemberGroup, replicas: int, pods: dict[str, RunningPod]) -> bool:
        """Make the next membership change, or return True if the cluster is reconciled. Raises EtcdError."""
        etcd, size = group.etcd, cluster["spec"]["size"]
        for member in group.lost_members(pods):
            group.remove(member)
            self.note(reason_for(cluster, Code.MEMBER_CHANGED, action="removed", member=member.name))
            return False
        for member in group.learners:
            if etcd.status(member.number) is None:
                return False  # its pod has not started yet
            etcd.promote_member(member.number)
            self.note(reason_for(cluster, Code.MEMBER_CHANGED, action="promoted", member=member.name))
            return False
        urls = {url for member in etcd.members.values() for url in member.peer_urls}
        desired = [_peer_url(cluster, ordinal) for ordinal in range(max(replicas, min(size, replicas + 1)))]
        missing = [url for url in desired if url not in urls]
        if missing:
            etcd.add_member(missing[:1], learner=True)
            self.note(reason_for(cluster, Code.MEMBER_CHANGED, action="added", member=missing[0]))
            if len(etcd.members) > replicas:
                self._scale(cluster, replicas + 1)
            return False
        if replicas > size:
            last = _peer_url(cluster, replicas - 1)
            group.remove(next(member for member in etcd.members.values() if last in member.peer_urls))
            self.note(reason_for(cluster, Code.MEMBER_CHANGED, action="removed", member=last))
            self._scale(cluster, replicas - 1)
            return False
        return etcd.is_available and all(etcd.status(number) is not None for number in etcd.members)

    # Owned objects

    def _replicas(self, cluster: Object) -> int:
        """Return the StatefulSet's replicas. The first sync creates it and the Service; the second scales it to 1."""
        metadata = cluster["metadata"]
        found = self.informers.get(STATEFUL_SETS, metadata["name"], metadata["namespace"])
        if found is None:
            self.client.create("services", _service(cluster), metadata["namespace"])
            self.client.create(STATEFUL_SETS, _stateful_set(cluster), metadata["namespace"])
            return 0
        if not found["spec"]["replicas"]:
            self._scale(cluster, 1)
        return found["spec"]["replicas"]

    def _scale(self, cluster: Object, replicas: int) -> None:
        metadata = cluster["metadata"]
        path = f"/apis/apps/v1/namespaces/{metadata['namespace']}/statefulsets/{metadata['name']}"
        found = self.client.request("GET", path)
        self.client.request("PUT", path, {**found, "spec": {**found["spec"], "replicas": replicas}})

    def _running_pods(self, cluster: Object) -> dict[str, RunningPod]:
        """Return the cluster's ready pods, keyed by peer URL."""
        metadata = cluster["metadata"]
        found: dict[str, RunningPod] = {}
        for pod in self.informers.list("pods", metadata["namespace"]):
            about = pod["metadata"]
            name, _, ordinal = about["name"].rpartition("-")
            ready = any(one["type"] == "Ready" and one["status"] == "True" for one in _conditions(pod))
            if name != metadata["name"] or not ordinal.isdecimal() or not ready or about.get("deletionTimestamp"):
                continue
            claim = self.informers.get("persistentvolumeclaims", f"{_VOLUME}-{about['name']}", metadata["namespace"])
            disk = claim if cluster["spec"].get("storageSpec") and claim is not None else pod
            url = _peer_url(cluster, int(ordinal))
            found[url] = RunningPod(about["name"], disk["metadata"]["uid"], url)
        return dict(sorted(found.items()))

    # Status

    def _update_status(self, cluster: Object, group: MemberGroup | None, pods: dict[str, RunningPod]) -> None:
        metadata, size = cluster["metadata"], cluster["spec"]["size"]
        stateful_set = self.informers.get(STATEFUL_SETS, metadata["name"], metadata["namespace"]) or {}
        replicas = (stateful_set.get("spec") or {}).get("replicas", 0)
        members = [] if group is None else _members(group, cluster["spec"]["version"])
        healthy = sum(member["isHealthy"] for member in members)
        quorum = len(members) // 2 + 1
        of = f"{healthy}/{len(members)} healthy members"
        available = ("False", "ClusterNotReady", "Etcd cluster is not yet available")
        if members and healthy >= quorum:
            available = ("True", "ClusterAvailable", f"Etcd cluster has {of} with quorum")
        elif members:
            available = ("False", "ClusterNotReady", f"Etcd cluster has {of}, quorum requires {quorum}")
        progressing = ("False", "ClusterStable", "Etcd cluster is stable")
        if any(member.get("isLearner") for member in members):
            progressing = ("True", "LearnerPromotion", "Waiting for learner member to be promoted")
        elif replicas != size:
            progressing = ("True", "ScalingInProgress", f"Scaling from {replicas} to {size} replicas")
        elif len(members) != size:
            message = f"Etcd membership changing: {len(members)} members, target {size}"
            progressing = ("True", "MembershipChanging", message)
        unhealthy = [member["id"] for member in members if not member["isHealthy"]]
        degraded = ("False", "ClusterHealthy", "All etcd members are healthy")
        if unhealthy:
            degraded = ("True", "UnhealthyMembers", f"Unhealthy members: {', '.join(unhealthy)}")
        status: dict[str, Any] = {
            "observedGeneration": metadata["generation"],
            "currentReplicas": replicas,
            "readyReplicas": len(pods),
            "memberCount": len(members),
            "members": members,
        }
        if members:
            status["currentVersion"] = cluster["spec"]["version"].removeprefix("v")
            status["leaderID"] = next((member["id"] for member in members if member.get("isLeader")), "")
        before = {one["type"]: one for one in _conditions(cluster)}
        found = {"Available": available, "Progressing": progressing, "Degraded": degraded}
        status["conditions"] = [self._condition(kind, one, before.get(kind), metadata) for kind, one in found.items()]
        if status != cluster.get("status"):
            path = f"/apis/{GROUP}/v1alpha1/namespaces/{metadata['namespace']}/etcdclusters/{metadata['name']}/status"
            self.client.request("PUT", path, {**cluster, "status": status})

    def _condition(self, kind: str, found: tuple[str, str, str], before: Object | None, metadata: Object) -> Object:
        value, reason, message = found
        since = before["lastTransitionTime"] if before and before["status"] == value else format_time(self.engine.now)
        about = {"type": kind, "status": value, "reason": reason, "message": message, "lastTransitionTime": since}
        return {**about, "observedGeneration": metadata["generation"]}


def _conditions(obj: Object) -> list[Object]:
    return (obj.get("status") or {}).get("conditions") or []


def _members(group: MemberGroup, version: str) -> list[dict[str, Any]]:
    etcd = group.etcd
    found: list[dict[str, Any]] = []
    for number, member in etcd.members.items():
        healthy = etcd.is_available and etcd.status(number) is not None
        flags = {"isLeader": number == etcd.leader, "isLearner": member.is_learner}
        about = {"name": member.name, "id": f"{member.id:x}", "version": version.removeprefix("v")}
        known = {name: value for name, value in {**about, **flags}.items() if value}
        found.append({**known, "isHealthy": healthy})
    return found


def _peer_url(cluster: Object, ordinal: int) -> str:
    metadata = cluster["metadata"]
    name = metadata["name"]
    return f"http://{name}-{ordinal}.{name}.{metadata['namespace']}.svc.cluster.local:2380"


def _metadata(cluster: Object) -> Object:
    metadata = cluster["metadata"]
    owner = {"apiVersion": f"{GROUP}/v1alpha1", "kind": "EtcdCluster", "name": metadata["name"], "uid": metadata["uid"]}
    owners = [{**owner, "controller": True, "blockOwnerDeletion": True}]
    return {"name": metadata["name"], "namespace": metadata["namespace"], "ownerReferences": owners}


def _labels(cluster: Object) -> Object:
    return {"app": cluster["metadata"]["name"], "controller": cluster["metadata"]["name"]}


def _service(cluster: Object) -> Object:
    labels = _labels(cluster)
    return {"metadata": {**_metadata(cluster), "labels": labels}, "spec": {"clusterIP": "None", "selector": labels}}


def _stateful_set(cluster: Object) -> Object:
    spec, labels, name = cluster["spec"], _labels(cluster), cluster["metadata"]["name"]
    here = f"http://$(POD_NAME).{name}.$(POD_NAMESPACE).svc.cluster.local"
    fields = {"POD_NAME": "metadata.name", "POD_NAMESPACE": "metadata.namespace"}
    container: Object = {
        "name": "etcd",
        "image": f"{spec.get('imageRegistry') or REGISTRY}:{spec['version']}",
        "command": ["/usr/local/bin/etcd"],
        "args": [
            "--name=$(POD_NAME)",
            "--listen-peer-urls=http://0.0.0.0:2380",
            "--listen-client-urls=http://0.0.0.0:2379",
            f"--initial-advertise-peer-urls={here}:2380",
            f"--advertise-client-urls={here}:2379",
            *(spec.get("etcdOptions") or ()),
        ],
        "env": [{"name": key, "valueFrom": {"fieldRef": {"fieldPath": path}}} for key, path in fields.items()],
        "ports": [{"name": "client", "containerPort": 2379}, {"name": "peer", "containerPort": 2380}],
    }
    claims: list[Object] = []
    storage = spec.get("storageSpec")
    if storage:
        container["volumeMounts"] = [{"name": _VOLUME, "mountPath": _DATA_DIR, "subPathExpr": "$(POD_NAME)"}]
        size = storage["volumeSizeRequest"]
        limits = {"storage": storage.get("volumeSizeLimit") or size}
        resources = {"requests": {"storage": size}, "limits": limits}
        claim: Object = {"accessModes": [storage.get("accessModes") or "ReadWriteOnce"], "resources": resources}
        if storage.get("storageClassName"):
            claim["storageClassName"] = storage["storageClassName"]
        claims.append({"metadata": {"name": _VOLUME}, "spec": claim})
    template = spec.get("podTemplate") or {}
    metadata = template.get("metadata") or {}
    pod = {"metadata": {**metadata, "labels": {**(metadata.get("labels") or {}), **labels}}}
    return {
        "metadata": _metadata(cluster),
        "spec": {
            "replicas": 0,
            "serviceName": name,
            "selector": {"matchLabels": labels},
            "template": {**pod, "spec": {**(template.get("spec") or {}), "containers": [container]}},
            **({"volumeClaimTemplates": claims} if claims else {}),
        },
    }

"""Decides which writes a teacher would mention, and says what they did. Why is up to their reasons."""

from k8scourse.analysis.reasons.words import enumeration, statement
from k8scourse.analysis.system_objects import is_out_of_view
from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.kinds.core.node import node_status
from k8scourse.kube.kinds.core.pod.columns import pod_status
from k8scourse.kube.kubectl.history import equal_ignoring_hash
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.kube.storage.well_known import SELECTED_NODE
from k8scourse.views.live.cards import acceptance, pod_state
from k8scourse.views.live.changes import change_text
from k8scourse.views.live.object_keys import (
    DATA,
    OWNERS,
    SCALERS,
    Objects,
    controller_key,
    endpoints_of,
    key_beside,
    key_of,
    label_of,
    service_name,
)
from k8scourse.views.live.wording import MAIN_RANK, Event, about, listing

_ACTORS = {
    "": "**You**",
    "kube-scheduler": "The **scheduler**",
    "deployment-controller": "The **Deployment controller**",
    "replicaset-controller": "The **ReplicaSet controller**",
    "statefulset-controller": "The **StatefulSet controller**",
    "daemonset-controller": "The **DaemonSet controller**",
    "job-controller": "The **Job controller**",
    "cronjob-controller": "The **CronJob controller**",
    "garbage-collector-controller": "The **garbage collector**",
    "horizontal-pod-autoscaler-controller": "The **HorizontalPodAutoscaler**",
    "persistentvolume-binder-controller": "The **volume controller**",
    "node-lifecycle-controller": "The **node controller**",
    "replicationcontroller-controller": "The **ReplicationController**",
    "ttl-after-finished-controller": "The **TTL controller**",
    "pod-garbage-collector-controller": "The **Pod garbage collector**",
    "ebs-csi-provisioner": "The **storage driver**",
    "ebs-csi-resizer": "The **storage driver**",
    "csi-provisioner": "The **storage driver**",
    "persistentvolume-attach-detach-controller": "The **volume controller**",
    "velero": "**Velero**",
    "keda-operator": "**KEDA**",
    "keda-operator-jobs": "**KEDA**",
}
_FOLLOWED_KINDS = (*OWNERS, *SCALERS, *DATA, "Service", "PersistentVolume", "Namespace")
"""A controller's work on other kinds is bookkeeping."""
_BACK_OFFS = {
    "ImagePullBackOff": "waits before it tries to pull the image of {} again.",
    "CrashLoopBackOff": "waits before it restarts {} again.",
}


def event_of(
    author: str,
    old: Object | None,
    new: Object | None,
    objects: Objects,
    *,
    is_plain: bool = False,
    namespace: str = "",
) -> Event | None:
    """Return the event for a write by the component *author*, or None.

    *objects* is the state before the write. A plain event names no component and no ReplicaSet, for the first lessons.
    """
    obj = new or old
    if obj is None or is_out_of_view(obj, namespace) or obj["kind"] in ("Event", "Lease"):
        return None
    if is_plain and obj["kind"] == "ReplicaSet":
        return None
    if obj["kind"] == "EndpointSlice":
        return _endpoints_event(old, new, objects) if new else None
    actor = _actor_name(author, is_plain=is_plain)
    if author and old and new and _is_adoption(old, new):
        return about(obj, f"{actor} adopted {{}}.")
    event = _event_by_kind(author, actor, old, new, objects)
    if event is None and not author and old and new:
        return _edit_event(actor, old, new)
    return event


def _actor_name(author: str, *, is_plain: bool) -> str:
    if is_plain and author:
        return "The **node**" if author == "kubelet" else "**Kubernetes**"
    return _ACTORS.get(author) or f"The **{author.replace('-', ' ')}**"


def _event_by_kind(author: str, actor: str, old: Object | None, new: Object | None, objects: Objects) -> Event | None:
    obj = new or old or {}
    kind = obj["kind"]
    if kind == "Pod":
        return _pod_event(author, actor, old, new, objects)
    if kind == "Node" and old and new:
        return _node_event(author, actor, old, new)
    if kind == "ReplicaSet" and author == "deployment-controller" and new:
        return _rollout_event(actor, old, new, objects)
    if kind == "HTTPRoute" and author and old and new:
        is_accepted = acceptance(new).get("status") == "True" != acceptance(old).get("status")
        return about(new, "The **Gateway** accepted {}.") if is_accepted else None
    if not author or kind in _FOLLOWED_KINDS:
        return _object_event(actor, old, new, obj)
    return None


def _edit_event(actor: str, old: Object, new: Object) -> Event | None:
    """Describe a client's change that has no event of its own."""
    change = change_text(old, new)
    if not change and old.get("status") != new.get("status"):
        return None  # An eviction first writes only a condition.
    is_outside_template = new["kind"] == "Deployment" and old["spec"] == new["spec"]
    remark = statement("template_unchanged") if is_outside_template else ""
    return about(new, f"{actor} {change or 'changed '}{{}}.", cause=remark)


def _is_adoption(old: Object, new: Object) -> bool:
    return not controller_key(old) and bool(controller_key(new))


def _is_deletion(old: Object, new: Object | None) -> bool:
    return "deletionTimestamp" not in old["metadata"] and (new is None or "deletionTimestamp" in new["metadata"])


def _creation_event(actor: str, obj: Object) -> Event:
    if obj["kind"] in ("RoleBinding", "ClusterRoleBinding") and obj.get("subjects"):
        role = f"the {obj['roleRef']['kind']} **{obj['roleRef']['name']}**"
        subjects = enumeration([f"**{subject['name']}**" for subject in obj["subjects"]])
        return about(obj, f"{actor} bound {role} to {subjects} with {{}}.")
    if obj["kind"] == "CustomResourceDefinition":
        remark = statement("kind_defined", kind=obj["spec"]["names"]["kind"])
        return about(obj, f"{actor} created {{}}.", cause=remark)
    return about(obj, f"{actor} created {{}}.")


def _object_event(actor: str, old: Object | None, new: Object | None, obj: Object) -> Event | None:
    if old is None:
        return _creation_event(actor, obj)
    if new is None and not _is_deletion(old, new):
        return about(obj, "The **API server** removed {}, which has no finalizer left.", 1)
    if new is None or _is_deletion(old, new):
        return about(obj, f"{actor} deleted {{}}.")
    if get_path(old, "metadata.ownerReferences") and not get_path(new, "metadata.ownerReferences"):
        return about(obj, f"{actor} removed the owner reference from {{}}.")
    before = get_path(old, "spec.replicas")
    after = get_path(new, "spec.replicas")
    if obj["kind"] in OWNERS and before != after:
        if old["spec"]["template"] != new["spec"]["template"]:
            scaled = {**old, "spec": {**old["spec"], "replicas": after}}
            return about(obj, f"{actor} {change_text(scaled, new)}{{}}, and scaled it from {before} to {after}.")
        return about(obj, f"{actor} scaled {{}} from {before} to {after}.")
    return _storage_event(actor, old, new)


def _storage_event(actor: str, old: Object, new: Object) -> Event | None:
    """Describe the progress of a claim or a volume."""
    phase = get_path(new, "status.phase")
    is_new_phase = phase != get_path(old, "status.phase")
    if new["kind"] == "PersistentVolumeClaim" and is_new_phase and phase == "Bound":
        return about(new, f"{actor} bound {{}} to a volume.")
    selected_node = ("metadata", "annotations", SELECTED_NODE)
    if (node := get_path(new, selected_node)) and not get_path(old, selected_node):
        return about(new, f"{actor} picked **{node}** for the Pod that uses {{}}, and waits for a volume there.")
    if new["kind"] == "PersistentVolume":
        if is_new_phase and phase == "Released":
            return about(new, f"{actor} released {{}}.")
        if (size := get_path(new, "spec.capacity.storage")) != get_path(old, "spec.capacity.storage"):
            return about(new, f"{actor} resized {{}} to {size}.")
    return None


def _rollout_event(actor: str, old: Object | None, new: Object, objects: Objects) -> Event | None:
    """Describe how a Deployment's controller scales its ReplicaSets."""
    replicas = new["spec"]["replicas"]
    owner = controller_key(new)
    siblings = [obj for obj in objects.values() if obj["kind"] == "ReplicaSet" and controller_key(obj) == owner]
    others = [obj for obj in siblings if key_of(obj) != key_of(new)]
    size = pluralize(replicas, "Pod")
    subject = f"**{owner.rpartition('/')[2]}**"
    if old is None and others:
        return Event(f"{actor} created a new ReplicaSet of {size} for {{}}.", subject, owner, topic="revision")
    if old is None:
        return Event(f"{actor} created a ReplicaSet of {size} for {{}}.", subject, owner) if replicas else None
    if replicas == old["spec"]["replicas"]:
        return None
    is_current = owner not in objects or equal_ignoring_hash(
        new["spec"]["template"], objects[owner]["spec"]["template"]
    )
    if is_current and not any(obj["spec"]["replicas"] for obj in others):
        sentence = f"{actor} scaled the {'current ' * bool(others)}ReplicaSet of {{}} to {size}."
        return Event(sentence, subject, owner, 1, topic="scale")
    age = "the new" if is_current else "an old"
    is_growing = replicas > old["spec"]["replicas"]
    sentence = f"{actor} scaled {age} ReplicaSet of {{}} {'up' if is_growing else 'down'} to {size}."
    return Event(sentence, subject, owner, topic=(is_current, is_growing))


def _pod_event(author: str, actor: str, old: Object | None, new: Object | None, objects: Objects) -> Event | None:
    pod = new or old or {}
    is_replica = author == "replicaset-controller"
    if old is None:
        if is_replica:
            return about(pod, f"{actor} counted too few Pods, and created {{}}.", 1)
        return about(pod, f"{actor} created {{}}.")
    if _is_deletion(old, new):
        if is_replica:
            return about(pod, f"{actor} counted too many Pods, and deleted {{}}.", 1)
        if author == "kube-scheduler":
            return about(pod, f"{actor} preempted {{}}.")
        is_evicted = pod_condition(pod, "DisruptionTarget") and author != "pod-garbage-collector-controller"
        return about(pod, f"{actor} {'evicted' if is_evicted else 'deleted'} {{}}.")
    if new is None:
        return about(pod, f"{actor} {'stopped' if author == 'kubelet' else 'removed'} {{}}.", 0)
    if (node := new["spec"].get("nodeName")) != old["spec"].get("nodeName"):
        claims = [objects.get(key_beside(pod, "PersistentVolumeClaim", name)) for name in claim_names(pod)]
        if any(get_path(claim, ("metadata", "annotations", SELECTED_NODE)) == node for claim in claims):
            return about(pod, f"{actor} placed {{}} on **{node}**, where the volume is available.", 1)
        return Event(f"{actor} chose {{}}.", f"**{node}** for **{label_of(pod)}**", key_of(pod), 1)
    if old["spec"].get("ephemeralContainers") != new["spec"].get("ephemeralContainers"):
        return about(pod, f"{actor} added an **ephemeral container** to {{}}.")
    if controller_key(old) and not controller_key(new):
        return about(pod, f"{actor} removed the owner reference from {{}}.")
    return _status_event(actor, old, new)


def _status_event(actor: str, old: Object, new: Object) -> Event | None:
    before = pod_state(old)
    after = pod_state(new)
    status = pod_status(new).removeprefix("Init:")
    if after == "failing":
        # The failure itself has an open reason, which gets its own caption.
        is_new = status in _BACK_OFFS and not pod_status(old).endswith(status)
        return about(new, f"{actor} {_BACK_OFFS[status]}", 1) if is_new else None
    if _restarts(new) > _restarts(old):
        return about(new, f"{actor} restarted a container of {{}}.")
    first_init = "status.initContainerStatuses[0].state.running"
    if after == "starting" and get_path(new, first_init) and not get_path(old, first_init):
        return about(new, f"{actor} started an init container of {{}}.", cause=statement("init_comes_first"))
    if after == before:
        return None
    if before in ("starting", "failing") and after in ("ready", "unready"):
        return about(new, f"{actor} started {{}}{'' if after == 'ready' else ', and waits for readiness'}.")
    if after == "ready" and all("readinessProbe" in container for container in new["spec"]["containers"]):
        return about(new, f"{actor} marked {{}} as ready after a successful probe.")
    if after in ("ready", "unready"):
        return about(new, f"{actor} marked {{}} as {'ready' if after == 'ready' else 'not ready'}.")
    # A program that a failed probe stops can exit with 0, too.
    is_probed = any({"livenessProbe", "startupProbe"} & container.keys() for container in new["spec"]["containers"])
    result = "exited with code 0" if is_probed else "finished successfully"
    return about(new, f"{actor} reports that {{}} {result}.") if after == "done" else None


def _restarts(pod: Object) -> int:
    return sum(status.get("restartCount", 0) for status in get_path(pod, "status.containerStatuses") or ())


def _node_event(author: str, actor: str, old: Object, new: Object) -> Event | None:
    is_cordoned = bool(get_path(new, "spec.unschedulable"))
    if is_cordoned != bool(get_path(old, "spec.unschedulable")):
        remark = statement("cordon_effect") if is_cordoned else ""
        return about(new, f"{actor} {'cordoned' if is_cordoned else 'uncordoned'} {{}}.", cause=remark)
    if node_status(old) != node_status(new):
        if node_status(new).startswith("Ready"):
            return about(new, "The **kubelet** reports that {} is ready.")
        return about(new, f"{actor} marked {{}} as `NotReady`.")
    before, after = ({taint_text(taint) for taint in get_path(node, "spec.taints") or ()} for node in (old, new))
    # This taint only repeats that the node is cordoned.
    changed = sorted(taint for taint in before ^ after if not taint.startswith("node.kubernetes.io/unschedulable"))
    if added := [taint for taint in changed if taint in after]:
        is_quiet = not author and all(taint.endswith(":NoSchedule") for taint in added)
        effect = statement("no_schedule_effect") if is_quiet else ""
        return about(new, f"{actor} added {listing('taint', added)} to {{}}.", cause=effect)
    return about(new, f"{actor} removed {listing('taint', changed)} from {{}}.") if changed else None


def _endpoints_event(old: Object | None, new: Object, objects: Objects) -> Event | None:
    before = endpoints_of(old) if old else {}
    after = endpoints_of(new)
    name = service_name(new)
    key = f"Service/{new['metadata']['namespace']}/{name}"
    if not any(after.values()):
        subject = f"the Service **{name}**"
        if old is None:
            return Event("No ready Pod is behind {} yet.", subject, key, 1)
        return Event("No ready Pod is behind {} any more.", subject, key, MAIN_RANK) if any(before.values()) else None
    added = [pod for pod in after if after[pod] and not before.get(pod)]
    removed = [pod for pod in before if before[pod] and not after.get(pod)]
    names = [f"**{label_of(objects[pod])}**" for pod in added or removed if pod in objects]
    if not names:
        return None
    verb = "now sends" if added else "no longer sends"
    return Event(f"The Service **{name}** {verb} requests to {{}}.", enumeration(names), key, int(bool(added)))

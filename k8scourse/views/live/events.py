"""Decides which writes a teacher would mention, and words them. Names are in `**`, and literal values in backticks."""

from __future__ import annotations

import json
import re
from textwrap import shorten
from typing import NamedTuple

from k8scourse.kube.component_helpers.pod_references import claim_names
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.component_helpers.taints import taint_text
from k8scourse.kube.kinds.core.node import node_status
from k8scourse.kube.kinds.core.pod.columns import pod_status
from k8scourse.kube.machinery.fieldpath import MISSING, Path, all_fields, format_path, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import (
    POD_DELETION_COST_ANNOTATION,
    PVC_PROTECTION_FINALIZER,
    RESTARTED_AT_ANNOTATION,
)
from k8scourse.kube.storage.well_known import SELECTED_NODE
from k8scourse.views.live import scene
from k8scourse.views.live.scene import Objects, controller_key, key_of, label_of, pod_state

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
_FOLLOWED_KINDS = (*scene.OWNERS, *scene.SCALERS, *scene.DATA, "Service", "PersistentVolume", "Namespace")
"""A controller's work on other kinds is bookkeeping."""
_WARNINGS = {
    "FailedCreate": "could not create a Pod for {}.",
    "FailedMount": "cannot mount a volume of {}.",
    "FailedAttachVolume": "cannot attach a volume for {}.",
    "ProvisioningFailed": "could not create a volume for {}.",
    "WaitForFirstConsumer": "leaves {} pending until a Pod uses it.",
    "FailedBinding": "cannot bind {} to a volume.",
    "Unhealthy": "probed {}, without success.",
    "FailedGetResourceMetric": "cannot calculate a size for {}.",
    "KEDAScalerFailed": "cannot read a trigger of {}.",
}
"""The reasons of Kubernetes Events about failures and delays that change no object."""
_DELETION_CAUSES = {
    "garbage-collector-controller": "It removes the dependents of a deleted owner.",
    "taint-eviction-controller": "The time for which the `NoExecute` taint was tolerated has run out.",
    "namespace-controller": "Deleting a namespace deletes everything in it.",
}
_NAMED_VALUES = {
    "spec.template.spec.containers[0].image": "the image",
    "spec.resources.requests.storage": "the requested size",
    "spec.persistentVolumeReclaimPolicy": "the reclaim policy",
}
_RESTARTED_AT = ("spec", "template", "metadata", "annotations", RESTARTED_AT_ANNOTATION)
_MAX_VALUE_LENGTH = 26
_MAX_MESSAGE_LENGTH = 150
_FAILURES = {
    "ErrImagePull": "cannot pull the image of {}.",
    "ImagePullBackOff": "waits before it tries to pull the image of {} again.",
    "CrashLoopBackOff": "waits before it restarts {} again.",
    "OOMKilled": "reports that {} ran out of memory.",
    "Error": "reports that {} exited with an error.",
    "Completed": "reports that the program in {} has exited.",
    "Evicted": "evicted {}.",
}


class Event(NamedTuple):
    """A change worth a caption. Events with the same `sentence` can share one."""

    sentence: str
    """The caption, with `{}` in place of the subjects."""
    subject: str
    key: str
    """The object to highlight."""
    rank: int = 2
    """A long story leaves out the lowest ranks first."""
    cause: str = ""
    """A second sentence, which is left out where the learner is to find the cause."""


def event_of(author: str, old: Object | None, new: Object | None, objects: Objects) -> Event | None:
    """Return the event for a write by the component *author*, or None. *objects* is the state before the write."""
    obj = new or old
    if obj is None or scene.is_system(obj) or obj["kind"] == "Lease":
        return None
    actor = _ACTORS.get(author) or f"The **{author.replace('-', ' ')}**"
    if obj["kind"] == "Event":
        return None if old else _warning_event(actor, obj, objects)
    if obj["kind"] == "EndpointSlice":
        return _endpoints_event(old, new, objects) if new else None
    if author and old and new and not controller_key(old) and controller_key(new):
        return about(obj, f"{actor} adopted {{}}.", cause="It takes over what matches the selector and has no owner.")
    if obj["kind"] == "Pod":
        event = _pod_event(author, actor, old, new, objects)
    elif obj["kind"] == "Node" and old and new:
        event = _node_event(actor, old, new)
    elif obj["kind"] == "ReplicaSet" and author == "deployment-controller" and new:
        return _rollout_event(actor, old, new, objects)
    elif obj["kind"] == "HTTPRoute" and author and old and new:
        return _route_event(old, new)
    elif not author or obj["kind"] in _FOLLOWED_KINDS:
        event = _object_event(actor, old, new, obj)
    else:
        return None
    if event and author and old and _is_deletion(old, new):
        return event._replace(cause=_deletion_cause(author, old, objects) or event.cause)
    if event and old is None:
        return event._replace(cause=_creation_cause(author, obj, objects))
    if event is None and not author and old and new:
        change = _change(old, new)
        # An eviction first writes only a condition.
        if change or old.get("status") == new.get("status"):
            return about(obj, f"{actor} {change or 'changed '}{{}}.", cause=_why_unnoticed(old, new, objects))
    return event


def about(obj: Object, sentence: str, rank: int = 2, cause: str = "") -> Event:
    """Return an event whose subject is *obj*."""
    name = f"**{label_of(obj)}**"
    # A generated name is recognizable as a Pod's, and several of them make a caption long.
    is_obvious = obj["kind"] == "Node" or (obj["kind"] == "Pod" and controller_key(obj))
    return Event(sentence, name if is_obvious else f"the {obj['kind']} {name}", key_of(obj), rank, cause)


def _warning_event(actor: str, warning: Object, objects: Objects) -> Event | None:
    reference = warning.get("involvedObject", {})
    obj = objects.get("/".join(reference.get(part, "") for part in ("kind", "namespace", "name")))
    reason = warning.get("reason", "")
    message = warning.get("message", "")
    if obj is None:
        return None
    if reason == "Killing" and "probe" in message:
        return about(obj, f"{actor} stopped a container of {{}}.", cause=first_sentence(message))
    if reason not in _WARNINGS:
        return None
    # Each attempt to create a Pod has a new name, and the end of a probe's error is what matters.
    message = re.sub("^.* is forbidden: |: unknown$", "", message)
    if reason == "Unhealthy" and len(parts := message.split(": ")) > 3:
        message = ": ".join([parts[0], *parts[-2:]])
    cause = "Its StorageClass has the mode `WaitForFirstConsumer`." if reason == "WaitForFirstConsumer" else ""
    event = about(obj, f"{actor} {_WARNINGS[reason]}", 1, cause or first_sentence(message))
    return event._replace(subject=f"**{label_of(obj)}**") if obj["kind"] in actor else event


def first_sentence(message: str) -> str:
    """Return the start of a message of Kubernetes, as `kubectl describe` would show it."""
    return message and shorten(message.partition(". ")[0].rstrip(".") + ".", _MAX_MESSAGE_LENGTH, placeholder=" …")


def as_sentence(clause: str) -> str:
    """Add a period, and capitalize the first word unless it is the name of a field."""
    return f"{clause[0].upper()}{clause[1:]}." if clause.partition(" ")[0].islower() else f"{clause}."


def _why_unnoticed(old: Object, new: Object, objects: Objects) -> str:
    """Say why a change does not reach the running Pods, or return ""."""
    pods = [obj for key, obj in objects.items() if key.startswith(scene.key_beside(new, "Pod", ""))]
    if new["kind"] in ("ConfigMap", "Secret") and old.get("data") != new.get("data"):
        for pod in pods:
            for path, name in all_fields(pod["spec"]["containers"]):
                is_reference = scene.DATA_REFERENCES.get(path[-2:]) == new["kind"] and name == new["metadata"]["name"]
                if is_reference and pod_state(pod) == "ready":
                    return "Running containers keep their old environment variables, which are set only at the start."
    if new["kind"] == "Deployment" and pods and old["spec"] == new["spec"]:
        return "The Pods are not affected, because the Pod template is unchanged."
    return ""


def _is_deletion(old: Object, new: Object | None) -> bool:
    return "deletionTimestamp" not in old["metadata"] and (new is None or "deletionTimestamp" in new["metadata"])


def _creation_cause(author: str, obj: Object, objects: Objects) -> str:
    owner = objects.get(controller_key(obj))
    # An owner that has already acted on its present spec creates a Pod only in place of another.
    is_settled = owner and get_path(owner, "status.observedGeneration") == owner["metadata"].get("generation")
    if author == "replicaset-controller" and owner and is_settled and not get_path(owner, "status.conditions"):
        return f"The desired number is still {owner['spec']['replicas']}, so every lost Pod is replaced."
    if author == "daemonset-controller":
        return "A DaemonSet has one Pod on each node that accepts it."
    if author == "cronjob-controller":
        return "Its schedule was due."
    if obj["kind"] == "CustomResourceDefinition":
        kind = obj["spec"]["names"]["kind"]
        return f"Objects of the kind `{kind}` can now be stored. Nothing happens to them without a controller."
    return ""


def _deletion_cause(author: str, obj: Object, objects: Objects) -> str:
    owner = objects.get(controller_key(obj))
    if author == "cronjob-controller" and owner and not get_path(obj, "status.active"):
        successful, failed = (owner["spec"][f"{result}JobsHistoryLimit"] for result in ("successful", "failed"))
        return f"Its history limits keep {successful} successful and {failed} failed Jobs."
    if author == "ttl-after-finished-controller":
        return f"The Job has finished, and `ttlSecondsAfterFinished: {obj['spec']['ttlSecondsAfterFinished']}` is over."
    if author == "replicaset-controller" and pod_state(obj) == "ready":
        cost = ("metadata", "annotations", POD_DELETION_COST_ANNOTATION)
        siblings = [other for other in objects.values() if controller_key(other) == controller_key(obj)]
        if any(get_path(other, cost) != get_path(obj, cost) for other in siblings):
            return "Of the ready Pods, those with the lowest `pod-deletion-cost` go first."
    if obj["kind"] == "PersistentVolume" and get_path(obj, "spec.persistentVolumeReclaimPolicy") == "Delete":
        return "Its reclaim policy is `Delete`, so the data is lost."
    return _DELETION_CAUSES.get(author, "")


def _finalizer_cause(obj: Object | None) -> str:
    finalizers = get_path(obj, "metadata.finalizers")
    if finalizers and "foregroundDeletion" in finalizers:
        return "In a foreground deletion, the owner stays until its dependents are gone."
    if finalizers and PVC_PROTECTION_FINALIZER in finalizers:
        return f"The finalizer `{PVC_PROTECTION_FINALIZER}` keeps a claim for as long as a Pod uses it."
    if finalizers and "orphan" in finalizers:
        return "With orphaning, its dependents stay."
    return f"The finalizer `{finalizers[0]}` delays the removal." if finalizers else ""


def _removal_reason(obj: Object) -> str:
    if obj["kind"] == "Namespace":
        return "all its objects are now deleted"
    if get_path(obj, "metadata.finalizers[0]") in ("orphan", "foregroundDeletion"):
        return "it no longer waits for any dependent"
    return "no finalizer is left"


def _object_event(actor: str, old: Object | None, new: Object | None, obj: Object) -> Event | None:
    if old is None and obj["kind"] in ("RoleBinding", "ClusterRoleBinding") and obj.get("subjects"):
        role = f"the {obj['roleRef']['kind']} **{obj['roleRef']['name']}**"
        subjects = enumeration([f"**{subject['name']}**" for subject in obj["subjects"]])
        return about(obj, f"{actor} bound {role} to {subjects} with {{}}.")
    if old is None:
        return about(obj, f"{actor} created {{}}.")
    if new is None and not _is_deletion(old, new):
        return about(obj, f"The **API server** removed {{}}, because {_removal_reason(old)}.", 1)
    if new is None or _is_deletion(old, new):
        return about(obj, f"{actor} deleted {{}}.", cause=_finalizer_cause(new))
    if get_path(old, "metadata.ownerReferences") and not get_path(new, "metadata.ownerReferences"):
        return about(obj, f"{actor} removed the owner reference from {{}}.")
    before = get_path(old, "spec.replicas")
    after = get_path(new, "spec.replicas")
    if obj["kind"] in scene.OWNERS and before != after:
        if old["spec"]["template"] != new["spec"]["template"]:
            scaled = {**old, "spec": {**old["spec"], "replicas": after}}
            return about(obj, f"{actor} {_change(scaled, new)}{{}}, and scaled it from {before} to {after}.")
        return about(obj, f"{actor} scaled {{}} from {before} to {after}.")
    if (
        obj["kind"] == "PersistentVolumeClaim"
        and get_path(old, "status.phase") != get_path(new, "status.phase") == "Bound"
    ):
        return about(obj, f"{actor} bound {{}} to a volume.")
    selected_node = ("metadata", "annotations", SELECTED_NODE)
    if (node := get_path(new, selected_node)) and not get_path(old, selected_node):
        return about(obj, f"{actor} picked **{node}** for the Pod that uses {{}}, and waits for a volume there.")
    if obj["kind"] == "PersistentVolume":
        if get_path(old, "status.phase") != get_path(new, "status.phase") == "Released":
            return about(obj, f"{actor} released {{}}, because its claim is gone.")
        if (size := get_path(new, "spec.capacity.storage")) != get_path(old, "spec.capacity.storage"):
            return about(obj, f"{actor} resized {{}} to {size}.")
    return None


def entry_text(key: str, value: str) -> str:
    """Return a label or an annotation as key=value, with only the start of a long value."""
    value = " ".join(value.split())
    return f"{key}={value if len(value) <= _MAX_VALUE_LENGTH else value[:_MAX_VALUE_LENGTH].rstrip() + '…'}"


def _change(old: Object, new: Object) -> str:
    """Return the words between the actor and the object, with the new value where it is short, or ""."""
    for path, name in _NAMED_VALUES.items():
        if (value := get_path(new, path)) and value != get_path(old, path):
            return f"set {name} `{value}` in "
    if get_path(new, _RESTARTED_AT) not in (MISSING, get_path(old, _RESTARTED_AT)):
        return "requested a restart of "
    # A Secret's values do not belong on the screen, and the Roles picture shows the rules.
    if new["kind"] != "Secret" and "rules" not in new and (fields := _changed_fields(_settings(old), _settings(new))):
        return fields
    parts = {
        "spec.template": "the Pod template of ",
        "spec.selector": "the selector of ",
        "spec": "",
        "rules": "the rules of ",
        "subjects": "the subjects of ",
        "data": "the data of ",
        "metadata.finalizers": "the finalizers of ",
        "metadata.ownerReferences": "the owner references of ",
    }
    for path, words in parts.items():
        if get_path(old, path) != get_path(new, path):
            return f"changed {words}"
    for noun in ("label", "annotation"):
        before, after = (obj["metadata"].get(f"{noun}s") or {} for obj in (old, new))
        for key in sorted({*before, *after} - {"kubectl.kubernetes.io/last-applied-configuration"}):
            if key not in after:
                return f"removed the {noun} `{key}` from "
            if before.get(key) != after[key]:
                return f"set the {noun} `{entry_text(key, after[key]).replace('{}', '{ }')}` on "
    return ""


def _settings(obj: Object) -> object:
    return obj.get("spec") or {name: value for name, value in obj.items() if name not in ("metadata", "status")}


def _changed_fields(old: object, new: object) -> str:
    """Return the words for a change to a few fields, or ""."""
    values = {}
    for path, value in all_fields(new):
        if not isinstance(value, dict | list) and get_path(old, path) != value:
            values[path] = entry_text(_field_name(path), value if isinstance(value, str) else json.dumps(value))
    changes = {"set": list(values.values()), "added": [], "removed": _fields_missing_in(new, old)}
    if len(values) > 2 or changes["removed"]:
        changes["set"] = [text for path, text in values.items() if get_path(old, path) is not MISSING]
        changes["added"] = _fields_missing_in(old, new)
    if not 0 < sum(map(len, changes.values())) <= 3:
        return ""
    clauses = [f"{verb} {enumeration([f'`{text}`' for text in texts])}" for verb, texts in changes.items() if texts]
    preposition = {"set": "in", "added": "to", "removed": "from"}[clauses[-1].partition(" ")[0]]
    return f"{enumeration(clauses)} {preposition} ".replace("{}", "{ }")


def _fields_missing_in(one: object, other: object) -> list[str]:
    """Return the names of the topmost fields that only *other* has."""
    paths = [path for path, _ in all_fields(other) if get_path(one, path) is MISSING]
    return [_field_name(path) for path in paths if get_path(one, path[:-1]) is not MISSING]


def _field_name(path: Path) -> str:
    """Return the end of a path, from the name before the last, such as `ports[0].port`."""
    names = [index for index, segment in enumerate(path) if isinstance(segment, str)]
    return format_path(path[names[-2] :] if len(names) > 1 else path)


def _rollout_event(actor: str, old: Object | None, new: Object, objects: Objects) -> Event | None:
    """Describe how a Deployment's controller scales its ReplicaSets."""
    replicas = new["spec"]["replicas"]
    if replicas == (old["spec"]["replicas"] if old else 0):
        return None
    owner = controller_key(new)
    size = "1 Pod" if replicas == 1 else f"{replicas} Pods"
    others = [obj for obj in objects.values() if obj["kind"] == "ReplicaSet" and controller_key(obj) == owner]
    is_rollout = any(obj["spec"]["replicas"] and key_of(obj) != key_of(new) for obj in others)
    subject = f"**{owner.rpartition('/')[2]}**"
    if old is None:
        cause = "A changed Pod template needs new Pods." if others else ""
        return Event(
            f"{actor} created a {'new ' * bool(others)}ReplicaSet of {size} for {{}}.", subject, owner, 2, cause
        )
    if not is_rollout:
        return Event(f"{actor} scaled the ReplicaSet of {{}} to {size}.", subject, owner, 1)
    age = "new" if _revision(new) >= max(map(_revision, others)) else "old"
    direction = "up" if replicas > old["spec"]["replicas"] else "down"
    return Event(f"{actor} scaled the {age} ReplicaSet of {{}} {direction} to {size}.", subject, owner)


def _revision(replica_set: Object) -> int:
    text = get_path(replica_set, ("metadata", "annotations", "deployment.kubernetes.io/revision")) or ""
    return int(text) if text.isdecimal() else 0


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
            return about(pod, f"{actor} preempted {{}} to make room for a Pod with a higher priority.")
        return about(pod, f"{actor} {'evicted' if pod_condition(pod, 'DisruptionTarget') else 'deleted'} {{}}.")
    if new is None:
        return about(pod, f"{actor} {'stopped' if author == 'kubelet' else 'removed'} {{}}.", 0)
    if (node := new["spec"].get("nodeName")) != old["spec"].get("nodeName"):
        claims = [objects.get(scene.key_beside(pod, "PersistentVolumeClaim", name)) for name in claim_names(pod)]
        if any(get_path(claim, ("metadata", "annotations", SELECTED_NODE)) == node for claim in claims):
            return about(pod, f"{actor} placed {{}} on **{node}**, where the volume is available.", 1)
        return Event(f"{actor} chose {{}}.", f"**{node}** for **{label_of(pod)}**", key_of(pod), 1)
    if author == "kube-scheduler" and not pod_condition(old, "PodScheduled") and pod_condition(new, "PodScheduled"):
        message = (pod_condition(new, "PodScheduled") or {}).get("message", "")
        return about(pod, f"{actor} found no suitable node for {{}}.", cause=first_sentence(message))
    return _status_event(actor, old, new)


def _status_event(actor: str, old: Object, new: Object) -> Event | None:
    before = pod_state(old)
    after = pod_state(new)
    status = pod_status(new)
    if after == "failing" and status != pod_status(old):
        words = _FAILURES.get(status.removeprefix("Init:"), f"reports `{status}` for {{}}.")
        return about(new, f"{actor} {words}", 1 if before == "failing" else 2, _failure_cause(new, status))
    if _restarts(new) > _restarts(old):
        policy = f"The restart policy is `{new['spec']['restartPolicy']}`."
        is_first = _restarts(new) == 1 and new["spec"]["restartPolicy"] != "Never"
        return about(new, f"{actor} restarted a container of {{}}.", cause=policy if is_first else "")
    if after == before:
        return None
    if before in ("starting", "failing") and after in ("ready", "unready"):
        return about(new, f"{actor} started {{}}{'' if after == 'ready' else ', and waits for readiness'}.")
    if after == "ready" and all("readinessProbe" in container for container in new["spec"]["containers"]):
        return about(new, f"{actor} marked {{}} as ready after a successful probe.")
    if after in ("ready", "unready"):
        return about(new, f"{actor} marked {{}} as {'ready' if after == 'ready' else 'not ready'}.")
    return about(new, f"{actor} reports that {{}} finished successfully.") if after == "done" else None


def _failure_cause(pod: Object, reason: str) -> str:
    containers = {container["name"]: container for container in pod["spec"]["containers"]}
    for status in get_path(pod, "status.containerStatuses") or ():
        state = get_path(status, "state.waiting") or get_path(status, "state.terminated") or {}
        if state.get("reason") != reason:
            continue
        container = containers.get(status["name"], {})
        message = state.get("message", "")
        if reason == "OOMKilled" and (limit := get_path(container, "resources.limits.memory")):
            return f"The container needs more than its memory limit of `{limit}`."
        if reason == "CrashLoopBackOff":
            return "The wait doubles after each failure, up to five minutes."
        if message and reason in ("ErrImagePull", "StartError"):
            return first_sentence(": ".join(message.removesuffix(": unknown").split(": ")[-2:]))
        if message and reason.startswith("Create"):
            return first_sentence(message.partition(" (pod:")[0])
    return first_sentence(pod["status"].get("message", "")) if reason == "Evicted" else ""


def _restarts(pod: Object) -> int:
    return sum(status.get("restartCount", 0) for status in get_path(pod, "status.containerStatuses") or ())


def _node_event(actor: str, old: Object, new: Object) -> Event | None:
    is_cordoned = bool(get_path(new, "spec.unschedulable"))
    if is_cordoned != bool(get_path(old, "spec.unschedulable")):
        return about(
            new, f"{actor} cordoned {{}}, which keeps new Pods away." if is_cordoned else f"{actor} uncordoned {{}}."
        )
    if node_status(old) != node_status(new):
        if node_status(new).startswith("Ready"):
            return about(new, "The **kubelet** reports that {} is ready.")
        conditions = get_path(new, "status.conditions") or ()
        messages = [condition.get("message") for condition in conditions if condition["type"] == "Ready"]
        return about(new, f"{actor} marked {{}} as `NotReady`.", cause=first_sentence("".join(filter(None, messages))))
    before, after = ({taint_text(taint) for taint in get_path(node, "spec.taints") or ()} for node in (old, new))
    for taint in sorted(before ^ after):
        # This one only repeats that the node is cordoned.
        if not taint.startswith("node.kubernetes.io/unschedulable"):
            words = f"added the taint `{taint}` to" if taint in after else f"removed the taint `{taint}` from"
            is_quiet = taint in after and actor == _ACTORS[""] and taint.endswith(":NoSchedule")
            effect = "`NoSchedule` keeps only new Pods away, so running Pods stay." if is_quiet else ""
            return about(new, f"{actor} {words} {{}}.", cause=effect)
    return None


def _route_event(old: Object, new: Object) -> Event | None:
    condition = scene.acceptance(new)
    if not condition or condition["status"] == scene.acceptance(old).get("status"):
        return None
    if condition["status"] == "True":
        return about(new, "The **Gateway** accepted {}.")
    return about(new, "The **Gateway** rejected {}.", cause=first_sentence(condition.get("message", "")))


def _endpoints_event(old: Object | None, new: Object, objects: Objects) -> Event | None:
    before = scene.endpoints_of(old)
    after = scene.endpoints_of(new)
    name = scene.service_name(new)
    key = f"Service/{new['metadata']['namespace']}/{name}"
    if not any(after.values()):
        subject = f"the Service **{name}**"
        if old is None:
            return Event("No ready Pod is behind {} yet.", subject, key, 1)
        return Event("No ready Pod is behind {}, so requests fail.", subject, key) if any(before.values()) else None
    added = [pod for pod in after if after[pod] and not before.get(pod)]
    removed = [pod for pod in before if before[pod] and not after.get(pod)]
    names = [f"**{label_of(objects[pod])}**" for pod in added or removed if pod in objects]
    if not names:
        return None
    verb = "now sends" if added else "no longer sends"
    return Event(f"The Service **{name}** {verb} requests to {{}}.", enumeration(names), key, int(bool(added)))


def enumeration(subjects: list[str], conjunction: str = "and") -> str:
    """Join up to three subjects with a conjunction, and count any others."""
    if len(subjects) > 3:
        return f"{subjects[0]}, {subjects[1]} {conjunction} {len(subjects) - 2} more"
    return f" {conjunction} ".join(filter(None, [", ".join(subjects[:-1]), subjects[-1]]))

"""The causes that objects and Kubernetes Events show. Those from the journal are in `decisions`."""

from __future__ import annotations

import re

from k8scourse.analysis.storage.mismatch_messages import describe_mismatch
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import (
    POD_DELETION_COST_ANNOTATION,
    PVC_PROTECTION_FINALIZER,
)
from k8scourse.kube.storage.matching import claim_ref_target, claim_requirements, first_obstacle, volume_properties
from k8scourse.views.live import scene
from k8scourse.views.live.scene import Objects, controller_key, label_of, pod_state
from k8scourse.views.live.wording import first_sentence

_DELETION_CAUSES = {
    "garbage-collector-controller": "It removes the dependents of a deleted owner.",
    "taint-eviction-controller": "The time for which the `NoExecute` taint was tolerated has run out.",
    "namespace-controller": "Deleting a namespace deletes everything in it.",
}


def creation_cause(author: str, obj: Object, objects: Objects) -> str:
    """Return why the component *author* created an object, or what follows from it, or ""."""
    owner = objects.get(controller_key(obj))
    # An owner that has already acted on its present spec creates a Pod only in place of another.
    is_settled = owner and get_path(owner, "status.observedGeneration") == owner["metadata"].get("generation")
    if author == "replicaset-controller" and owner and is_settled and not get_path(owner, "status.conditions"):
        return f"The desired number is still {owner['spec']['replicas']}, so every lost Pod is replaced."
    if obj["kind"] == "Pod" and obj["spec"].get("schedulingGates"):
        return "The scheduler ignores a Pod until its `schedulingGates` are removed."
    if obj["kind"] == "Pod" and obj["spec"]["schedulerName"] != "default-scheduler":
        return f"The default scheduler leaves it to a scheduler named `{obj['spec']['schedulerName']}`."
    if author == "daemonset-controller":
        return "A DaemonSet has one Pod on each node that accepts it."
    if author == "cronjob-controller":
        return "Its schedule was due."
    if obj["kind"] == "CustomResourceDefinition":
        kind = obj["spec"]["names"]["kind"]
        return f"Objects of the kind `{kind}` can now be stored. Nothing happens to them without a controller."
    return ""


def deletion_cause(author: str, obj: Object, objects: Objects) -> str:
    """Return why the component *author* deleted an object, or ""."""
    owner = objects.get(controller_key(obj))
    if author == "cronjob-controller" and owner and not get_path(obj, "status.active"):
        successful, failed = (owner["spec"][f"{result}JobsHistoryLimit"] for result in ("successful", "failed"))
        return f"Its history limits keep {successful} successful and {failed} failed Jobs."
    if author == "cronjob-controller" and get_path(owner, "spec.concurrencyPolicy") == "Replace":
        return "The next run is due, and the `concurrencyPolicy` is `Replace`."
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


def finalizer_cause(obj: Object | None) -> str:
    """Return what keeps a deleted object, or ""."""
    finalizers = get_path(obj, "metadata.finalizers")
    if finalizers and "foregroundDeletion" in finalizers:
        return "In a foreground deletion, the owner stays until its dependents are gone."
    if finalizers and PVC_PROTECTION_FINALIZER in finalizers:
        return f"The finalizer `{PVC_PROTECTION_FINALIZER}` keeps a claim for as long as a Pod uses it."
    if finalizers and "orphan" in finalizers:
        return "With orphaning, its dependents stay."
    return f"The finalizer `{finalizers[0]}` delays the removal." if finalizers else ""


def failure_cause(pod: Object, reason: str) -> str:
    """Return what lies behind the reason in a Pod's status, such as OOMKilled, or ""."""
    containers = {container["name"]: container for container in all_containers(pod)}
    for status in (*pod["status"].get("initContainerStatuses", ()), *pod["status"].get("containerStatuses", ())):
        state = get_path(status, "state.waiting") or get_path(status, "state.terminated") or {}
        if state.get("reason") != reason:
            continue
        container = containers.get(status["name"], {})
        message = state.get("message", "")
        if reason == "OOMKilled" and (limit := get_path(container, "resources.limits.memory")):
            return f"The container needs more than its memory limit of `{limit}`."
        if reason == "Error" and "exitCode" in state and not status.get("restartCount"):
            return f"Its program ended with the exit code {state['exitCode']}."
        if reason == "CrashLoopBackOff":
            return "The wait doubles after each failure, up to five minutes."
        if "pull access denied" in message and reason == "ErrImagePull":
            return f"The registry has no repository for `{status['image']}`, or requires a login."
        if message and reason in ("ErrImagePull", "StartError"):
            return first_sentence(": ".join(message.removesuffix(": unknown").split(": ")[-2:]))
        if message and reason.startswith("Create"):
            return first_sentence(message.partition(" (pod:")[0])
    return first_sentence(pod["status"].get("message", "")) if reason == "Evicted" else ""


def restart_cause(old: Object, new: Object) -> str:
    """Return why the kubelet restarted a container between two versions of a Pod, or ""."""
    before, after = ([status["image"] for status in pod["status"].get("containerStatuses", ())] for pod in (old, new))
    if before and before != after:
        return "Its image was changed."
    policy = new["spec"]["restartPolicy"]
    return f"The restart policy is `{policy}`." if policy != "Never" else ""


def warning_cause(reason: str, message: str, obj: Object, objects: Objects) -> str:
    """Return the part of a Kubernetes Event about *obj* that explains it, or a more useful explanation."""
    if reason == "WaitForFirstConsumer":
        return "Its StorageClass has the mode `WaitForFirstConsumer`."
    if reason == "FailedBinding" or (reason == "ProvisioningFailed" and message.endswith("not found")):
        return _unfit_volume(obj, objects) or first_sentence(message)
    # Each attempt to create a Pod has a new name, and the end of a probe's error is what matters.
    message = re.sub("^.* is forbidden: |: unknown$", "", message)
    if reason == "Unhealthy" and len(parts := message.split(": ")) > 3:
        message = ": ".join([parts[0], *parts[-2:]])
    return first_sentence(message)


def _unfit_volume(claim: Object, objects: Objects) -> str:
    """Say why an unused volume of a claim's class does not match it, or return ""."""
    for volume in objects.values():
        if volume["kind"] != "PersistentVolume" or get_path(volume, "status.phase") == "Bound":
            continue
        if volume["spec"].get("storageClassName", "") != claim["spec"].get("storageClassName", ""):
            continue
        rule = first_obstacle(volume_properties(volume), claim_requirements(claim), claim_ref_target(volume, claim))
        if rule is not None:
            return f"The volume **{label_of(volume)}** {describe_mismatch(rule, volume, claim)}."
    return ""


def why_unnoticed(old: Object, new: Object, objects: Objects) -> str:
    """Say why a change does not reach the running Pods, or return ""."""
    prefix = scene.key_beside(new, "Pod", "")
    pods = (obj for key, obj in objects.items() if key.startswith(prefix))
    if new["kind"] in ("ConfigMap", "Secret") and old.get("data") != new.get("data"):
        for pod in pods:
            for path, name in all_fields(pod["spec"]["containers"]):
                is_reference = scene.DATA_REFERENCES.get(path[-2:]) == new["kind"] and name == new["metadata"]["name"]
                if is_reference and pod_state(pod) == "ready":
                    return "Running containers keep their old environment variables, which are set only at the start."
    if new["kind"] == "Deployment" and new["spec"].get("paused"):
        return "While a Deployment is paused, a changed Pod template starts no rollout."
    if new["kind"] == "Deployment" and old["spec"] == new["spec"] and any(pods):
        return "The Pods are not affected, because the Pod template is unchanged."
    return ""

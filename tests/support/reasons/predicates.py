"""What must be true of the stored objects whenever a reason is given.

Nothing here may use a component's own logic, or a wrong reason would confirm itself. What only a node knows, such as
how a process ended, is compared with the status and the Events that the kubelet has reported separately.
"""

from collections.abc import Callable
from datetime import datetime

from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code
from tests.support.reasons.moments import Moment, Object, dig

REVISION = "deployment.kubernetes.io/revision"

# Any object


def seconds_since(m: Moment, timestamp: str) -> float:
    return m.time / 1e9 - datetime.fromisoformat(timestamp).timestamp()


def condition(obj: Object, kind: str) -> Object:
    return next((one for one in dig(obj, "status.conditions") or () if one["type"] == kind), {})


def is_true(obj: Object, kind: str) -> bool:
    return condition(obj, kind).get("status") == "True"


def is_deleted(obj: Object) -> bool:
    return "deletionTimestamp" in obj.get("metadata", ())


def has_event(m: Moment, reason: str, text: str = "") -> bool:
    """Return whether the subject has an Event. None is recorded after many others, or in a terminating namespace."""
    events = [one for one in m.all("Event") if dig(one, "involvedObject.name") == m.reason.subject[2]]
    is_throttled = sum(one.get("count", 1) for one in events) > 20
    is_closed = is_deleted(m.get("Namespace", m.reason.subject[1]))
    return (
        is_throttled
        or is_closed
        or any(one.get("reason") == reason and text in one.get("message", "") for one in events)
    )


def matches(labels: Object | None, obj: Object) -> bool:
    return (labels or {}).items() <= dig(obj, "metadata.labels", {}).items()


# Pods and containers


def is_finished(pod: Object) -> bool:
    return dig(pod, "status.phase") in ("Succeeded", "Failed")


def is_active(pod: Object) -> bool:
    return not is_deleted(pod) and not is_finished(pod)


def is_ready(pod: Object) -> bool:
    return is_true(pod, "Ready") and is_active(pod)


def containers(pod: Object) -> list[Object]:
    return [
        one for field in ("initContainers", "containers", "ephemeralContainers") for one in pod["spec"].get(field, ())
    ]


def container(m: Moment) -> Object:
    return next(one for one in containers(m.obj) if one["name"] == m["container"])


def statuses(pod: Object) -> list[Object]:
    return [*dig(pod, "status.initContainerStatuses", ()), *dig(pod, "status.containerStatuses", ())]


def status(m: Moment, pod: Object | None = None) -> Object:
    return next((one for one in statuses(pod or m.obj) if one["name"] == m["container"]), {})


def endings(m: Moment) -> list[Object]:
    return [dig(status(m), f"{state}.terminated", {}) for state in ("state", "lastState")]


def waits_with(m: Moment, *reasons: str, text: str = "") -> bool:
    states = [dig(one, "state.waiting", {}) for one in statuses(m.obj)]
    return any(state.get("reason") in reasons and text in state.get("message", "") for state in states)


def cannot_pull(text: str) -> Callable[[Moment], bool]:
    return lambda m: m["image"] in str(m.obj["spec"]) and waits_with(m, "ErrImagePull", "ImagePullBackOff", text=text)


def is_restart(m: Moment) -> bool:
    return status(m, m.written).get("restartCount", 0) > status(m).get("restartCount", 0)


def has_restarted(m: Moment) -> bool:
    return is_restart(m) if m.written else status(m).get("restartCount", 0) > 0


def claims(pod: Object) -> list[str]:
    return [
        name for volume in pod["spec"].get("volumes", ()) if (name := dig(volume, "persistentVolumeClaim.claimName"))
    ]


def settings_differ(m: Moment) -> bool:
    source = m.get(m["source_kind"], m["source"])
    return m["source"] in str(m.obj["spec"]) and bool(source) and "running" in status(m).get("state", ())


# Nodes


def taints(node: Object) -> dict[str, Object]:
    found = dig(node, "spec.taints") or ()
    return {f"{one['key']}{'=' + one['value'] if one.get('value') else ''}:{one['effect']}": one for one in found}


def tolerations_of(spec: Object, taint: Object) -> list[Object]:
    found = []
    for one in spec.get("tolerations", ()):
        has_value = one.get("operator") == "Exists" or one.get("value", "") == taint.get("value", "")
        if has_value and one.get("key", "") in ("", taint["key"]) and one.get("effect", "") in ("", taint["effect"]):
            found.append(one)
    return found


def is_kept_off(spec: Object, node: Object, taint: str) -> bool:
    return taint in taints(node) and not tolerations_of(spec, taints(node)[taint])


def toleration_times(m: Moment) -> list[int | None]:
    present = taints(m.get("Node", m["node"]))
    found = [one for name in m["taints"] if name in present for one in tolerations_of(m.obj["spec"], present[name])]
    return [one.get("tolerationSeconds") for one in found]


def on_each_node(test: Callable[[Moment, Object], bool]) -> Callable[[Moment], bool]:
    return lambda m: bool(m["nodes"]) and all(test(m, m.get("Node", name)) for name in m["nodes"])


def is_too_full(m: Moment, node: Object) -> bool:
    resource, amounts = m["shortage"]
    offered = parse_quantity(dig(node, "status.allocatable").get(resource, "0"))
    capacity = offered.milli_value() if resource == "cpu" else offered.value()
    return amounts["capacity"] == capacity < amounts["requested"] + amounts["used"]


def has_host_port(m: Moment, node: Object) -> bool:
    pods = [pod for pod in m.all("Pod") if pod["spec"].get("nodeName") == node["metadata"]["name"]]
    return any(
        port.get("hostPort") == m["port"] for pod in pods for one in containers(pod) for port in one.get("ports", ())
    )


def is_unbound(m: Moment) -> bool:
    return bool(m.obj) and not m.field("spec.nodeName")


def has_node(m: Moment) -> bool:
    return m.field("spec.nodeName") == m["node"]


# Workloads


def pods_of(m: Moment) -> list[Object]:
    sets = m.owned("ReplicaSet") if m.reason.subject[0] == "Deployment" else [m.obj]
    return [pod for owner in sets for pod in m.owned("Pod", owner)]


def active_pods(m: Moment) -> int:
    return sum(map(is_active, pods_of(m)))


def lacks_ready_pods(m: Moment) -> bool:
    # A Deployment counts by the status of its ReplicaSets, which follows their Pods.
    reported = sum(dig(owner, "status.readyReplicas", 0) for owner in m.owned("ReplicaSet"))
    ready = reported if m.reason.subject[0] == "Deployment" else sum(map(is_ready, pods_of(m)))
    return m["desired"] == m.field("spec.replicas", m["desired"]) > m["ready"] and ready < m["desired"]


def has_template(deployment: Object, replica_set: Object) -> bool:
    template = replica_set["spec"]["template"]
    labels = {key: value for key, value in template["metadata"]["labels"].items() if key != "pod-template-hash"}
    return {**template, "metadata": {**template["metadata"], "labels": labels}} == deployment["spec"]["template"]


def old_sets(m: Moment) -> list[Object]:
    return [one for one in m.owned("ReplicaSet") if not has_template(m.obj, one)]


def needs_replica_set(m: Moment) -> bool:
    return old_sets(m) == m.owned("ReplicaSet") and has_template(m.obj, m.written)


def has_current_revision(m: Moment) -> bool:
    current = m.field("metadata.annotations", {}).get(REVISION)
    return current is None or current in [dig(one, "metadata.annotations", {}).get(REVISION) for one in old_sets(m)]


def growth(m: Moment) -> int:
    return m.written["spec"]["replicas"] - m.get("ReplicaSet", m.written["metadata"]["name"])["spec"]["replicas"]


def shrinks_old_set(m: Moment) -> bool:
    return growth(m) < 0 and not has_template(m.obj, m.written)


def strategy(m: Moment) -> str:
    return m.field("spec.strategy.type")


def ordinal_pod(m: Moment) -> Object:
    return m.get("Pod", m["pod"])


def is_outdated(m: Moment, pod: Object) -> bool:
    revisions = m.owned("ControllerRevision")
    latest = max(revisions, key=lambda revision: revision["revision"])["metadata"]["name"]
    return not latest.endswith(pod["metadata"]["labels"]["controller-revision-hash"])


def is_job_over(job: Object) -> bool:
    return is_true(job, "Complete") or is_true(job, "Failed")


# Owners


def owner(m: Moment) -> Object:
    return next((obj for obj in m.objects.values() if dig(obj, "metadata.uid") == m["uid"]), {})


def refers_to_owner(m: Moment) -> bool:
    return any((one["uid"], one["name"]) == (m["uid"], m["owner"]) for one in m.field("metadata.ownerReferences"))


def dependents(m: Moment, *, blocking: bool) -> list[Object]:
    found = []
    for obj in m.objects.values():
        for reference in dig(obj, "metadata.ownerReferences") or ():
            if reference["uid"] == m.field("metadata.uid") and (reference.get("blockOwnerDeletion") or not blocking):
                found.append(obj)
    return found


def content(m: Moment) -> list[Object]:
    return [obj for key, obj in m.objects.items() if key[1] == m.reason.subject[2] and key[0] != "Event"]


# Volumes


def storage_class(m: Moment) -> Object:
    return m.get("StorageClass", m.field("spec.storageClassName", ""))


def is_pending(m: Moment) -> bool:
    return m.field("status.phase") == "Pending"


def is_bound_to_volume(m: Moment) -> bool:
    volume = m.get("PersistentVolume", m["volume"])
    return dig(volume, "spec.claimRef.uid") == m.field("metadata.uid") and m.written["status"]["phase"] == "Bound"


def chosen_by_controller(obj: Object) -> bool:
    return "pv.kubernetes.io/bound-by-controller" in dig(obj, "metadata.annotations", ())


def volumes_of_class(m: Moment) -> list[Object]:
    return [one for one in m.all("PersistentVolume") if one["spec"].get("storageClassName") == m["storage_class"]]


def is_mismatch(m: Moment) -> bool:
    rule, _, claim = m["mismatch"]
    offer, request = m.obj["spec"], claim["spec"]
    tests = {
        "ACCESS_MODES": lambda: not set(request["accessModes"]) <= set(offer["accessModes"]),
        "CLAIMED": lambda: "claimRef" in offer and offer["claimRef"].get("uid") != claim["metadata"]["uid"],
        "SIZE": lambda: (
            parse_quantity(dig(offer, "capacity.storage")) < parse_quantity(dig(request, "resources.requests.storage"))
        ),
        "VOLUME_MODE": lambda: offer["volumeMode"] != request["volumeMode"],
        "ATTRIBUTES": lambda: offer.get("volumeAttributesClassName") != request.get("volumeAttributesClassName"),
        "DELETED": lambda: is_deleted(m.obj),
        "PHASE": lambda: m.field("status.phase") != "Available",
        "SELECTOR": lambda: "selector" in request,
        "CLASS": lambda: offer.get("storageClassName", "") != request.get("storageClassName", ""),
    }
    return request.get("volumeName") in (None, m.reason.subject[2]) and tests[rule.name]()


def has_lost_claim(m: Moment) -> bool:
    reference = m.field("spec.claimRef")
    claim = m.objects.get(("PersistentVolumeClaim", reference["namespace"], reference["name"]), {})
    return dig(claim, "metadata.uid") != reference["uid"] or dig(claim, "spec.volumeName") != m.reason.subject[2]


def reclaims_with(*policies: str) -> Callable[[Moment], bool]:
    return lambda m: m.field("spec.persistentVolumeReclaimPolicy") in policies and has_lost_claim(m)


# Services and requests


def selected(m: Moment) -> list[Object]:
    return [pod for pod in m.beside("Pod") if matches(m.field("spec.selector"), pod) and not is_finished(pod)]


def endpoints(m: Moment) -> list[Object]:
    slices = [
        one for one in m.beside("EndpointSlice") if matches({"kubernetes.io/service-name": m.reason.subject[2]}, one)
    ]
    names = [
        port.get("name", "")
        for port in m.field("spec.ports")
        if port["port"] == m.reason.facts.get("port", port["port"])
    ]
    with_port = [one for one in slices if any(port.get("name", "") in names for port in one.get("ports") or ())]
    return [
        one for found in with_port for one in found.get("endpoints") or () if dig(one, "conditions.ready") is not False
    ]


def is_running(m: Moment) -> bool:
    return any("running" in one["state"] for one in statuses(m.obj))


def names_a_policy(m: Moment) -> bool:
    policies = [*m.all("NetworkPolicy"), *m.all("ClusterNetworkPolicy")]
    names = {policy["metadata"]["name"] for policy in policies}
    return set(m["policies"]) <= names if m["policies"] else any(name in m["cluster_rule"] for name in names)


def has_false_condition(m: Moment) -> bool:
    holders = [m.obj["status"], *m.field("status.parents", ()), *m.field("status.listeners", ())]
    conditions = [one for holder in holders for one in holder.get("conditions", ())]
    return any(
        (one["type"], one["status"], one["reason"]) == (m["condition"], "False", m["reason"]) for one in conditions
    )


# Autoscalers


def target_size(m: Moment) -> int | None:
    target = m.field("spec.scaleTargetRef")
    return dig(m.get(target.get("kind", "Deployment"), target["name"]), "spec.replicas")


def keeps_size(m: Moment) -> bool:
    return target_size(m) == m["decided"]


def reads_something(m: Moment) -> bool:
    return bool(m["messages"] or m["value"] or len(m.field("spec.triggers")) > 1)


def scales_target(test: Callable[[int, int], bool]) -> Callable[[Moment], bool]:
    """The reason is passed with the write, and then stays open until the next poll."""

    def predicate(m: Moment) -> bool:
        if m.written:
            return test(target_size(m) or 0, m.written["spec"]["replicas"])
        return test(m["poll"].replicas, m["poll"].decided)

    return predicate


def unfinished_jobs(m: Moment) -> int:
    return sum(not is_job_over(job) for job in m.owned("Job"))


def quotes(fact: str) -> Callable[[Moment], bool]:
    """For a reason that only quotes a message or a request, and so claims nothing about the stored objects."""
    return lambda m: bool(m[fact])


def rules_of_roles(m: Moment) -> list[Object]:
    return [rule for role in (*m.all("Role"), *m.all("ClusterRole")) for rule in role.get("rules") or ()]


def has_rule(test: Callable[[Moment, Object], bool]) -> Callable[[Moment], bool]:
    return lambda m: any(
        {m["resource"], "*"} & set(rule.get("resources", ())) and test(m, rule) for rule in rules_of_roles(m)
    )


def has_subject(m: Moment, kind: str) -> bool:
    return any((subject["kind"], subject["name"]) == (kind, m["entry"]) for subject in m.obj["subjects"])


def lacks_settings(m: Moment) -> bool:
    """Return whether a ConfigMap, a Secret or a key that the container's environment refers to is missing."""
    sources = [*container(m).get("envFrom", ()), *(one.get("valueFrom", {}) for one in container(m).get("env", ()))]
    for field, reference in (item for source in sources for item in source.items() if "Ref" in item[0]):
        obj = m.get("Secret" if field.startswith("secret") else "ConfigMap", reference.get("name", ""))
        if "name" in reference and (not obj or ("key" in reference and reference["key"] not in obj.get("data", ()))):
            return True
    return False


def is_subject_of_a_binding(m: Moment) -> bool:
    bindings = [
        one for one in (*m.all("RoleBinding"), *m.all("ClusterRoleBinding")) if ":" not in one["metadata"]["name"]
    ]
    return any(
        (subject["kind"], "", subject["name"]) == m.reason.subject
        for binding in bindings
        for subject in binding.get("subjects") or ()
    )


PREDICATES: dict[Code, Callable[[Moment], object]] = {
    Code.SYNC_FAILED: quotes("error"),
    Code.FINALIZERS_REMAIN: lambda m: is_deleted(m.obj) and set(m["finalizers"]) <= set(m.field("metadata.finalizers")),
    Code.REQUEST_REJECTED: quotes("request"),
    Code.REQUEST_FORBIDDEN: lambda m: " cannot " in m["error"],
    Code.ESCALATION_REFUSED: lambda m: "role" in m["request"],
    Code.EVICTION_REFUSED: lambda m: m.beside("PodDisruptionBudget") or "budget" not in m["error"],
    Code.KIND_UNKNOWN: lambda m: all(one["apiVersion"] != m["version"] for one in m.all(m.reason.subject[2])),
    Code.METRIC_SET: quotes("amount"),
    Code.METRIC_UNSET: lambda m: m["amount"] == "None",
    Code.MESSAGES_DELIVERED: lambda m: m["messages"] >= 0,
    Code.NO_QUORUM: lambda m: m["voters"] - len(m["down"]) < m["quorum"] or m["cut"],
    Code.ETCD_FULL: lambda m: m.reason.subject[2] == "etcd",  # No object shows it, so the auditor tries a write.
    Code.ETCD_RESTORED: lambda m: m.reason.subject[2] == "etcd",
    Code.MEMBER_CHANGE_REFUSED: quotes("error"),
    Code.MEMBER_CHANGED: lambda m: m.reason.subject[2] in m["member"],
    # RBAC
    Code.SUBJECT_KIND_DIFFERS: lambda m: m["written"] != m["actual"] and has_subject(m, kind=m["written"]),
    Code.SUBJECT_ELSEWHERE: lambda m: (
        has_subject(m, kind="ServiceAccount") and m["written"] != m["actual"] == m["user"].split(":")[2]
    ),
    Code.GROUP_NOT_COVERED: has_rule(lambda m, rule: not {m["group"].strip('"'), "*"} & set(rule["apiGroups"])),
    Code.VERB_NOT_COVERED: has_rule(lambda m, rule: m["verbs"][0] in rule["verbs"] and m["verb"] not in rule["verbs"]),
    Code.SUBRESOURCE_NOT_COVERED: has_rule(lambda m, rule: not {"get", "*"}.isdisjoint(rule["verbs"])),
    Code.NAMESPACE_NOT_COVERED: lambda m: m.obj["kind"] == "RoleBinding" and m.reason.subject[1] == m["namespace"],
    Code.ROLE_MISSING: lambda m: not m.get(m.field("roleRef.kind"), m.field("roleRef.name")),
    Code.NAME_NOT_COVERED: lambda m: any(rule.get("resourceNames") == m["names"] for rule in rules_of_roles(m)),
    Code.REQUEST_HAS_NO_NAME: lambda m: m["verb"] not in ("update", "patch"),
    Code.NO_RULE_MATCHES: lambda m: m.all("RoleBinding") or m.all("ClusterRoleBinding"),
    Code.NO_BINDING: lambda m: not is_subject_of_a_binding(m),
    # The scheduler
    Code.SCHEDULED: lambda m: (
        m.written["spec"]["nodeName"] == m["node"]
        and not any(is_kept_off(m.obj["spec"], m.get("Node", m["node"]), taint) for taint in m["tolerated"])
    ),
    Code.UNSCHEDULABLE: lambda m: is_unbound(m) and condition(m.obj, "PodScheduled")["message"] == m["message"],
    Code.SCHEDULER_SUMMARY: lambda m: condition(m.obj, "PodScheduled")["message"].startswith(m["error"]),
    Code.NODE_CORDONED: on_each_node(lambda m, node: node["spec"].get("unschedulable")),
    Code.NODE_TAINTED: on_each_node(lambda m, node: is_kept_off(m.obj["spec"], node, m["taint"])),
    Code.NODE_TOO_FULL: on_each_node(is_too_full),
    Code.NODE_LACKS_LABEL: on_each_node(
        lambda m, node: (
            not matches(dict([m["label"].split("=", 1)]), node) and not matches(m.field("spec.nodeSelector"), node)
        )
    ),
    Code.NODE_FAILS_AFFINITY: on_each_node(
        lambda m, node: dig(node, "metadata.labels").get(m["expression"]["key"]) == m["expression"]["found"]
    ),
    Code.HOST_PORT_TAKEN: on_each_node(has_host_port),
    Code.VOLUME_ELSEWHERE: lambda m: dig(m.get("PersistentVolume", m["volume"]), "spec.nodeAffinity"),
    Code.NODE_FILTERED: on_each_node(lambda m, node: node["metadata"]["name"] != dig(m.written, "spec.nodeName")),
    Code.CLAIM_MISSING: lambda m: m["claim"] in claims(m.obj) and not m.get("PersistentVolumeClaim", m["claim"]),
    Code.CLAIM_TAKEN: lambda m: (
        m["pods"] and all(set(claims(m.get("Pod", name))) & set(claims(m.obj)) for name in m["pods"])
    ),
    Code.AWAITS_VOLUMES: lambda m: (
        is_unbound(m) and all(dig(m.objects[key], "status.phase") != "Bound" for key in m.reason.awaits)
    ),
    Code.BINDING_FAILED: lambda m: condition(m.obj, "PodScheduled")["reason"] == "SchedulerError",
    Code.OTHER_SCHEDULER: lambda m: (
        is_unbound(m) and m.field("spec.schedulerName") == m["scheduler"] != "default-scheduler"
    ),
    Code.SCHEDULING_GATED: lambda m: [gate["name"] for gate in m.field("spec.schedulingGates")] == m["gates"],
    Code.SCHEDULER_IGNORES: lambda m: m.field("spec.resourceClaims"),
    Code.PREEMPTED: lambda m: has_node(m) and m.field("spec.priority") < m.objects["Pod", *m["by"]]["spec"]["priority"],
    # The kubelet
    Code.REJECTED_BY_KUBELET: lambda m: m.field("status.phase") == "Failed" and m["error"] in m.field("status.message"),
    Code.REJECTION_POSTPONED: lambda m: has_node(m) and not statuses(m.obj),
    Code.SANDBOX_FAILED: lambda m: has_event(m, "FailedCreatePodSandBox", m["error"]),
    Code.MOUNT_FAILED: lambda m: has_event(m, "FailedMount", m["error"]) and not is_running(m),
    Code.VOLUME_NOT_ATTACHED: lambda m: has_node(m) and not is_running(m),
    Code.CONTAINER_CREATING: lambda m: "waiting" in status(m)["state"] and not status(m)["restartCount"],
    Code.IMAGE_PULLING: lambda m: has_event(m, "Pulling", m["image"]),
    Code.IMAGE_UNKNOWN: cannot_pull("pull access denied"),
    Code.IMAGE_TAG_UNKNOWN: cannot_pull(": not found"),
    Code.IMAGE_PRIVATE: cannot_pull("401 Unauthorized"),
    Code.IMAGE_NAME_INVALID: lambda m: waits_with(m, "InvalidImageName", text=m["image"]),
    Code.IMAGE_NEVER_PULLED: lambda m: waits_with(m, "ErrImageNeverPull", text=m["image"]),
    Code.CONTAINER_NOT_CREATED: lambda m: waits_with(
        m, "CreateContainerConfigError", "CreateContainerError", text=m["error"]
    ),
    Code.SETTINGS_MISSING: lacks_settings,
    Code.START_FAILED: lambda m: any(
        one.get("reason") == "StartError" and m["error"] in one["message"] for one in endings(m)
    ),
    Code.IMAGE_REMOVED: quotes("image"),
    Code.INIT_RUNNING: lambda m: container(m) in m.field("spec.initContainers") and "running" in status(m)["state"],
    Code.INIT_IS_SERVER: lambda m: (
        container(m) in m.field("spec.initContainers") and "restartPolicy" not in container(m)
    ),
    Code.POST_START_RUNNING: lambda m: dig(container(m), "lifecycle.postStart") and not status(m)["ready"],
    Code.POST_START_FAILED: lambda m: has_event(m, "FailedPostStartHook"),
    Code.PROBE_PENDING: lambda m: m["probe"] in container(m) and not status(m)["ready"],
    Code.PROBE_FAILED: lambda m: m["probe"] in container(m) and has_event(m, "Unhealthy", m["error"]),
    Code.PROBE_TOO_EARLY: lambda m: m["probe"] in container(m) and has_event(m, "Unhealthy", m["error"]),
    Code.KILLED_BY_PROBE: lambda m: (
        container(m)[m["probe"]]["failureThreshold"] == m["failures"] and has_event(m, "Killing")
    ),
    Code.SEARCH_DOMAINS_FAIL: lambda m: m.get("Service", m["service"]),
    Code.REQUEST_FAILS: lambda m: container(m) and m.reason.causes,
    Code.SETTINGS_OUTDATED: settings_differ,
    Code.CONTAINER_OUTLIVES_TASK: lambda m: any(
        one["name"] == m["done"] and dig(one, "state.terminated.exitCode") == 0 for one in statuses(m.obj)
    ),
    Code.CONTAINER_FAILED: lambda m: (
        m["exit_code"] and any(one.get("exitCode") == m["exit_code"] for one in endings(m))
    ),
    Code.CONTAINER_FINISHED: lambda m: (
        any(one.get("exitCode") == 0 for one in endings(m))
        and container(m).get("restartPolicy", m.field("spec.restartPolicy")) == "Always"
    ),
    Code.OUT_OF_MEMORY: lambda m: any(one.get("reason") == "OOMKilled" for one in endings(m)),
    Code.IMAGE_CHANGED: lambda m: container(m)["image"] == m["image"] and has_event(m, "Killing", "definition changed"),
    Code.RESTART_DELAYED: lambda m: dig(status(m, m.written), "state.waiting.reason") == "CrashLoopBackOff",
    Code.RESTARTED: lambda m: (
        has_restarted(m) and container(m).get("restartPolicy", m.field("spec.restartPolicy")) == m["policy"]
    ),
    Code.RESTART_LOOP: lambda m: status(m, m.written)["restartCount"] == m["restarts"] > 1,
    Code.RESTARTED_WITH_IMAGE: lambda m: has_restarted(m) and container(m)["image"] == m["image"],
    Code.EVICTED_BY_KUBELET: lambda m: m.field("status.reason") == "Evicted",
    Code.POD_DEADLINE_EXCEEDED: lambda m: seconds_since(m, m.field("status.startTime")) >= m["seconds"],
    Code.POD_STOPPING: lambda m: is_deleted(m.obj) and is_running(m),
    Code.PRE_STOP_FAILED: lambda m: has_event(m, "FailedPreStopHook"),
    Code.GRACE_PERIOD_OVER: lambda m: any(one.get("exitCode") == 137 for one in endings(m)),
    Code.POD_STOPPED: lambda m: is_deleted(m.obj) and not is_running(m),
    # Nodes. The simulation's own switches for power and connection are stored nowhere.
    Code.NODE_POWERED_OFF: lambda m: m.obj,
    Code.KUBELET_DISCONNECTED: lambda m: m.obj,
    Code.POD_UNATTENDED: lambda m: has_node(m) and m.get("Node", m["node"]) and is_active(m.obj),
    Code.NODE_MISSING: lambda m: has_node(m) and not m.get("Node", m["node"]),
    Code.DELETION_UNCONFIRMED: lambda m: has_node(m) and is_deleted(m.obj),
    Code.HEARTBEAT_MISSED: lambda m: condition(m.written, "Ready")["status"] == "Unknown",
    Code.NODE_NOT_READY: lambda m: has_node(m) and not is_true(m.get("Node", m["node"]), "Ready"),
    Code.TAINTS_FOLLOW_CONDITIONS: lambda m: all(
        name.startswith("node.kubernetes.io/") for name in taints(m.obj).keys() ^ taints(m.written).keys()
    ),
    Code.TAINT_NOT_TOLERATED: lambda m: (
        has_node(m) and is_kept_off(m.obj["spec"], m.get("Node", m["node"]), m["taints"][0])
    ),
    Code.TOLERATION_EXPIRED: lambda m: (
        m["seconds"] in [one.get("tolerationSeconds") for one in m.field("spec.tolerations")]
    ),
    Code.EVICTION_LOOP: lambda m: (
        is_kept_off(m.obj["spec"], m.get("Node", m["node"]), m["taints"][0]) or 0 in toleration_times(m)
    ),
    Code.EVICTION_SCHEDULED: lambda m: m["seconds"] in toleration_times(m),
    Code.TAINT_TOLERATED: lambda m: set(toleration_times(m)) == {None},
    Code.NEVER_SCHEDULED: lambda m: is_deleted(m.obj) and is_unbound(m),
    Code.TOO_MANY_FINISHED: lambda m: is_finished(m.obj) and sum(map(is_finished, m.all("Pod"))) > m["limit"],
    Code.NODE_OUT_OF_SERVICE: lambda m: any("out-of-service" in name for name in taints(m.get("Node", m["node"]))),
    Code.NODE_DELETED: lambda m: has_node(m) and not m.get("Node", m["node"]),
    # Workloads
    Code.PODS_NOT_READY: lacks_ready_pods,
    Code.POD_REFUSED: lambda m: has_event(m, "FailedCreate"),
    Code.SCALED_TO_ZERO: lambda m: m.field("spec.replicas") == 0,
    Code.TOO_FEW_PODS: lambda m: m["active"] <= active_pods(m) < m["desired"],
    Code.TOO_MANY_PODS: lambda m: m["active"] >= active_pods(m) > m["desired"],
    Code.POD_LOST: lambda m: active_pods(m) < m["desired"] == m.field("spec.replicas") <= m.field("status.replicas"),
    Code.CHEAPEST_PODS: lambda m: any("deletion-cost" in str(dig(pod, "metadata.annotations")) for pod in pods_of(m)),
    Code.ADOPTED: lambda m: (
        m["owner"][2] in [one["name"] for one in m.written["metadata"]["ownerReferences"]]
        and not any(one.get("controller") for one in m.field("metadata.ownerReferences", ()))
    ),
    Code.RELEASED_BY_OWNER: lambda m: (
        not matches(
            dig(m.objects[m["owner"]], "spec.selector.matchLabels", m.objects[m["owner"]]["spec"]["selector"]), m.obj
        )
    ),
    Code.FIRST_REPLICA_SET: lambda m: needs_replica_set(m) and not m.owned("ReplicaSet"),
    Code.TEMPLATE_CHANGED: lambda m: needs_replica_set(m) and old_sets(m) and has_current_revision(m),
    Code.REPLICA_SET_LOST: lambda m: needs_replica_set(m) and not has_current_revision(m),
    Code.DEPLOYMENT_RESIZED: growth,
    Code.NEW_PODS_COMPLETE: shrinks_old_set,
    Code.SURGE_ALLOWS: lambda m: growth(m) > 0 and has_template(m.obj, m.written),
    Code.ENOUGH_AVAILABLE: lambda m: (
        shrinks_old_set(m) and m.field("spec.strategy.rollingUpdate.maxUnavailable") == m["maxUnavailable"]
    ),
    Code.OLD_PODS_UNAVAILABLE: lambda m: (
        shrinks_old_set(m) and dig(m.written, "status.availableReplicas", 0) <= m["size"]
    ),
    Code.RECREATE_STOPS: lambda m: shrinks_old_set(m) and strategy(m) == "Recreate",
    Code.RECREATE_STARTS: lambda m: all(is_finished(pod) for one in old_sets(m) for pod in m.owned("Pod", one)),
    Code.HISTORY_LIMIT: lambda m: len(old_sets(m)) > m["limit"] == m.field("spec.revisionHistoryLimit"),
    Code.ROLLOUT_WAITS: lambda m: (
        strategy(m) == "RollingUpdate" and any(one["spec"]["replicas"] for one in old_sets(m))
    ),
    Code.RECREATE_WAITS: lambda m: strategy(m) == "Recreate" and old_sets(m),
    Code.ROLLOUT_PAUSED: lambda m: m.field("spec.paused") and (old_sets(m) or not m.owned("ReplicaSet")),
    Code.ROLLOUT_OVERDUE: lambda m: condition(m.obj, "Progressing")["reason"] == "ProgressDeadlineExceeded",
    Code.ORDINAL_MISSING: lambda m: not ordinal_pod(m) or m.written["kind"] == "PersistentVolumeClaim",
    Code.ORDINAL_FINISHED: lambda m: is_finished(ordinal_pod(m)),
    Code.ORDINAL_SURPLUS: lambda m: (
        int(m["pod"].rpartition("-")[2]) - m.field("spec.ordinals.start", 0) not in range(m.field("spec.replicas"))
    ),
    Code.ORDINAL_OUTDATED: lambda m: is_outdated(m, ordinal_pod(m)),
    Code.ORDINAL_NOT_READY: lambda m: m.field("spec.minReadySeconds") or not is_ready(ordinal_pod(m)),
    Code.ORDINAL_TERMINATING: lambda m: is_deleted(ordinal_pod(m)),
    Code.ORDINAL_BLOCKS_UPDATE: lambda m: is_outdated(m, ordinal_pod(m)) and not is_ready(ordinal_pod(m)),
    Code.ORDINAL_LACKS_CLAIM: lambda m: any(
        f"{one['metadata']['name']}-{m['pod']}" not in claims(ordinal_pod(m))
        for one in m.field("spec.volumeClaimTemplates")
    ),
    Code.NODE_NEEDS_DAEMON: lambda m: all(
        dig(pod, "spec.affinity") != m.written["spec"]["affinity"] for pod in pods_of(m) if is_active(pod)
    ),
    Code.DAEMON_UNWANTED: lambda m: m.written["metadata"]["name"] in [pod["metadata"]["name"] for pod in pods_of(m)],
    Code.DAEMON_SURGES: lambda m: m.field("spec.updateStrategy.rollingUpdate.maxSurge"),
    Code.DAEMON_OUTDATED: lambda m: is_outdated(m, m.written),
    Code.DAEMON_NOT_TOLERATED: on_each_node(
        lambda m, node: is_kept_off(m.field("spec.template.spec"), node, m["taint"])
    ),
    Code.DAEMON_SELECTS_NO_NODE: lambda m: (
        m.field("spec.template.spec.affinity")
        or not any(matches(m.field("spec.template.spec.nodeSelector"), node) for node in m.all("Node"))
    ),
    Code.JOB_RUNNING: lambda m: not is_job_over(m.obj) and not m.field("spec.suspend"),
    Code.JOB_SUSPENDED: lambda m: m.field("spec.suspend"),
    Code.JOB_BACKS_OFF: lambda m: m["failures"] > 0 and m.field("spec.backoffLimit") == m["limit"],
    Code.JOB_FAILED: lambda m: condition(m.obj, "FailureTarget")["message"] == m["error"],
    Code.JOB_OVER: lambda m: is_active(m.get("Pod", m.written["metadata"]["name"])),
    Code.JOB_STOPS_PODS: lambda m: m.field("spec.suspend"),
    Code.TTL_EXPIRED: lambda m: (
        seconds_since(m, (condition(m.obj, "Complete") or condition(m.obj, "Failed"))["lastTransitionTime"])
        >= m["seconds"]
    ),
    Code.RUN_DUE: lambda m: int(m.written["metadata"]["name"].rpartition("-")[2]) * 60 <= m.time / 1e9,
    Code.RUN_REPLACED: lambda m: m.field("spec.concurrencyPolicy") == "Replace" and not is_job_over(m.written),
    Code.JOB_HISTORY_LIMIT: lambda m: sum(map(is_job_over, m.owned("Job"))) > m["limit"] == m.obj["spec"][m["field"]],
    Code.RUN_POSTPONED: lambda m: (
        m.field("spec.concurrencyPolicy") == "Forbid" and not is_job_over(m.get("Job", m["job"]))
    ),
    Code.RUN_MISSED: lambda m: m.field("spec.startingDeadlineSeconds") == m["seconds"],
    Code.SCHEDULE_SUSPENDED: lambda m: m.field("spec.suspend"),
    Code.SCHEDULE_INVALID: lambda m: has_event(m, "InvalidSchedule"),
    Code.FIRST_RUN_NOT_DUE: lambda m: not m.field("status.lastScheduleTime"),
    Code.SCHEDULE_FOLLOWED: lambda m: m.field("status.lastScheduleTime") and not m.field("spec.suspend"),
    Code.BUDGET_EXHAUSTED: lambda m: (
        m.field("status.disruptionsAllowed") == 0 and m.field("status.currentHealthy") == m["healthy"]
    ),
    Code.BUDGET_SELECTS_NO_POD: lambda m: m.field("status.expectedPods") == 0,
    # Garbage collection
    Code.OWNER_GONE: lambda m: refers_to_owner(m) and not owner(m) and not m.get(m["owner_kind"], m["owner"]),
    Code.OWNER_WAITS: lambda m: is_deleted(owner(m)) and "foregroundDeletion" in owner(m)["metadata"]["finalizers"],
    Code.OWNER_ELSEWHERE: lambda m: (
        refers_to_owner(m) and dig(owner(m), "metadata.namespace") not in (None, m.reason.subject[1])
    ),
    Code.OWNER_MISMATCH: lambda m: (owner(m)["kind"], owner(m)["metadata"]["name"]) != (m["owner_kind"], m["owner"]),
    Code.OWNER_UID_DIFFERS: lambda m: not owner(m) and m.get(m["owner_kind"], m["owner"]),
    Code.ANOTHER_OWNER_REMAINS: lambda m: (
        0 < len(m.written["metadata"]["ownerReferences"]) < len(m.field("metadata.ownerReferences"))
    ),
    Code.ORPHANED: lambda m: is_deleted(owner(m)) and "orphan" in owner(m)["metadata"]["finalizers"],
    Code.DEPENDENTS_ORPHANED: lambda m: not dependents(m, blocking=False),
    Code.DEPENDENTS_GONE: lambda m: not dependents(m, blocking=True),
    Code.DEPENDENTS_REMAIN: lambda m: is_deleted(m.obj) and dependents(m, blocking=True),
    Code.OWNER_KIND_UNKNOWN: lambda m: any(
        f'"{one["apiVersion"]}"' in m["error"] for one in m.field("metadata.ownerReferences")
    ),
    Code.OWNER_IS_NAMESPACED: lambda m: not m.reason.subject[1] and m.field("metadata.ownerReferences"),
    Code.NAMESPACE_DELETED: lambda m: is_deleted(m.obj) and m.written["metadata"]["namespace"] == m.reason.subject[2],
    Code.NAMESPACE_EMPTY: lambda m: is_deleted(m.obj) and not content(m),
    Code.CONTENT_REMAINS: lambda m: is_deleted(m.obj) and all(key in m.objects for key in m.reason.awaits),
    # Volumes
    Code.BOUND_AS_BEST_MATCH: lambda m: (
        is_bound_to_volume(m) and chosen_by_controller(m.get("PersistentVolume", m["volume"]))
    ),
    Code.BOUND_BY_NAME: lambda m: is_bound_to_volume(m) and m.field("spec.volumeName") == m["volume"],
    Code.BOUND_AS_RESERVED: lambda m: is_bound_to_volume(m) and chosen_by_controller(m.obj),
    Code.BOUND_AS_PREPARED: lambda m: is_bound_to_volume(m) and chosen_by_controller(m.obj),
    Code.PROVISIONED: lambda m: (
        m.field("spec.storageClassName") == m["storage_class"] == m.written["spec"]["storageClassName"]
    ),
    Code.VOLUME_MISMATCH: is_mismatch,
    Code.AWAITS_CONSUMER: lambda m: is_pending(m) and storage_class(m)["volumeBindingMode"] == "WaitForFirstConsumer",
    Code.CONSUMER_BYPASSED_SCHEDULER: lambda m: is_pending(m) and dig(m.get("Pod", m["pod"]), "spec.nodeName"),
    Code.CLAIM_HAS_NO_CLASS: lambda m: (
        is_pending(m) and m.field("spec.storageClassName") == ("" if m["is_refused"] else None)
    ),
    Code.CLASS_MISSING: lambda m: is_pending(m) and not storage_class(m) and not volumes_of_class(m),
    Code.CLASS_IS_STATIC: lambda m: is_pending(m) and storage_class(m)["provisioner"].startswith("kubernetes.io/"),
    Code.STATIC_VOLUMES_UNFIT: lambda m: is_pending(m) and not storage_class(m) and volumes_of_class(m),
    Code.AWAITS_PROVISIONER: lambda m: is_pending(m) and has_event(m, "ExternalProvisioning", m["driver"]),
    Code.PROVISIONING_FAILED: lambda m: is_pending(m) and has_event(m, "ProvisioningFailed"),
    Code.AWAITS_RESYNC: lambda m: (
        is_pending(m) and dig(m.get("PersistentVolume", m["volume"]), "status.phase") == "Available"
    ),
    Code.NAMED_VOLUME_MISSING: lambda m: (
        m.field("spec.volumeName") == m["volume"] and not m.get("PersistentVolume", m["volume"])
    ),
    Code.NAMED_VOLUME_UNFIT: lambda m: m.field("spec.volumeName") == m["volume"] and m.field("status.phase") != "Bound",
    Code.VOLUME_LOST: lambda m: m.field("status.phase") == "Lost" and not m.get("PersistentVolume", m["volume"]),
    Code.ATTACHED_ELSEWHERE: lambda m: (
        not has_node(m) and any(one["spec"]["nodeName"] == m["node"] for one in m.all("VolumeAttachment"))
    ),
    Code.CLAIM_IN_USE: lambda m: is_deleted(m.obj) and all(m.get("Pod", name) for name in m["pods"]),
    Code.VOLUME_IN_USE: lambda m: is_deleted(m.obj) and m.field("status.phase") == "Bound",
    Code.ATTRIBUTES_CLASS_IN_USE: lambda m: (
        is_deleted(m.obj)
        and any(
            claim["spec"].get("volumeAttributesClassName") == m.reason.subject[2]
            for claim in m.all("PersistentVolumeClaim")
        )
    ),
    Code.CLAIM_GONE: has_lost_claim,
    Code.VOLUME_RECLAIMED: reclaims_with("Delete"),
    Code.VOLUME_RETAINED: reclaims_with("Retain"),
    Code.AWAITS_DELETER: reclaims_with("Delete"),
    Code.RECLAIM_FAILED: reclaims_with("Delete", "Recycle"),
    # Services, gateways and requests
    Code.SELECTS_NO_POD: lambda m: not selected(m),
    Code.NO_POD_READY: lambda m: len(selected(m)) == m["count"] and not any(map(is_ready, selected(m))),
    Code.PORT_NAME_UNKNOWN: lambda m: all(
        port.get("name") != m["target"]
        for pod in selected(m)
        for one in containers(pod)
        for port in one.get("ports", ())
    ),
    Code.GATEWAY_REJECTS: has_false_condition,
    Code.GATEWAY_CANNOT_RESOLVE: has_false_condition,
    Code.NO_ENDPOINTS: lambda m: m.field("spec.selector") and not endpoints(m),
    Code.NO_SELECTOR: lambda m: not m.field("spec.selector") and not endpoints(m),
    Code.SERVICE_LACKS_PORT: lambda m: all(
        (one["port"], one["protocol"]) != (m["port"], m["protocol"]) for one in m.field("spec.ports", ())
    ),
    Code.HEADLESS_PORT: lambda m: m.field("spec.clusterIP") == "None" and m["port"] != m["target"],
    Code.ENDPOINT_STALE: lambda m: all(dig(pod, "status.podIP") != m["address"] for pod in m.beside("Pod")),
    Code.POLICY_DROPS: names_a_policy,
    Code.POLICY_DROPS_DNS: names_a_policy,
    Code.FAILS_BEHIND_POLICY: lambda m: m.reason.causes[0].subject == m.reason.subject and is_running(m),
    Code.SERVER_POWERED_OFF: has_node,
    Code.NO_CONTAINER_RUNS: lambda m: not is_running(m),
    Code.PORT_CLOSED: lambda m: is_running(m) and m["port"] not in m["ports"],
    Code.SERVER_STARTING: lambda m: (
        is_running(m) and m["is_unprobed"] == all("readinessProbe" not in one for one in containers(m.obj))
    ),
    Code.LISTENS_ON_LOCALHOST: is_running,
    Code.SERVER_ERROR: lambda m: is_running(m) and m["status"] >= 500,
    Code.PAGE_ERROR: lambda m: is_running(m) and m["status"] >= 400,
    Code.DNS_UNAVAILABLE: lambda m: (
        not any(is_ready(pod) and matches({"k8s-app": "kube-dns"}, pod) for pod in m.all("Pod"))
    ),
    Code.NAME_NOT_RESOLVED: quotes("detail"),
    Code.ERROR_RESPONSE: lambda m: m["status"] >= 400,
    Code.REQUEST_STOPPED: lambda m: m["status"] is None,
    # Autoscalers
    Code.HPA_SCALES: lambda m: (
        target_size(m) != m.written["spec"]["replicas"] == m["decided"] <= m.field("spec.maxReplicas")
    ),
    Code.HPA_HOLDS: lambda m: keeps_size(m) and m["proposed"] != m["decided"],
    Code.HPA_SATISFIED: keeps_size,
    Code.HPA_DISABLED: lambda m: target_size(m) == 0,
    Code.HPA_AWAITS_METRICS: lambda m: is_true(m.obj, "AbleToScale") and not is_true(m.obj, "ScalingActive"),
    Code.HPA_FAILS: lambda m: not (is_true(m.obj, "AbleToScale") and is_true(m.obj, "ScalingActive")),
    Code.SCALER_REJECTED: lambda m: condition(m.obj, "Ready")["status"] == "False",
    Code.TRIGGER_FAILS: quotes("error"),
    Code.ACTIVATED: scales_target(lambda before, after: after > before),
    Code.DEACTIVATED: scales_target(lambda before, after: after < before),
    Code.NEVER_ACTIVE: lambda m: not m.field("status.lastActiveTime"),
    Code.BELOW_MINIMUM: scales_target(lambda before, after: after > before),
    Code.HPA_IN_CONTROL: lambda m: target_size(m) != 0,
    Code.NOTHING_TO_SCALE: lambda m: not m["poll"].is_active,
    Code.IDLE_AT_ZERO: lambda m: target_size(m) == 0 and not m["poll"].is_active,
    Code.BELOW_ACTIVATION: lambda m: target_size(m) == 0 and reads_something(m),
    Code.COOLING_DOWN: lambda m: (
        seconds_since(m, m["poll"].last_active or m.field("metadata.creationTimestamp")) <= m["cooldown"] + 1
    ),
    Code.SCALING_PAUSED: lambda m: m["annotation"] in m.field("metadata.annotations"),
    Code.DIRECTION_PAUSED: lambda m: any(
        f"paused-scale-{m['direction']}" in key for key in m.field("metadata.annotations")
    ),
    Code.JOBS_FOR_QUEUE: lambda m: m.written["kind"] == "Job" and unfinished_jobs(m) >= m["poll"].running,
    Code.ENOUGH_JOBS: lambda m: unfinished_jobs(m) == m["poll"].running,
    Code.JOBS_FINISHING: lambda m: unfinished_jobs(m) and not m["messages"],
    Code.NO_WORK: lambda m: not m["poll"].demand.is_active,
    # A copy of a real cluster
    Code.OBSERVED_CRASH: lambda m: m.field("spec.nodeName") and m.field("status.phase") != "Succeeded",
    Code.OBSERVED_WAITING: lambda m: m["status"] in repr(m.field("status")),
    Code.OBSERVED_UNREADY: lambda m: m.field("spec.nodeName") and not is_ready(m.obj),
    Code.OBSERVED_FAILURE: lambda m: m.field("status.phase") == "Failed",
    Code.OBSERVED_TERMINATING: lambda m: seconds_since(m, m.field("metadata.deletionTimestamp")) > 0,
    Code.OBSERVED_UNSCHEDULABLE: lambda m: condition(m.obj, "PodScheduled")["message"] == m["error"],
    Code.REPAIR_UNKNOWN: lambda m: "OutcomeUnknown" in repr(m.field("status")),
    Code.METRICS_NOT_EXPORTED: lambda m: m.field("spec.scaleTargetRef.name") == m["target"],
}

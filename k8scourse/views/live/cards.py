"""The card of each kind of object: its state, its status in a few words, and its notes."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from k8scourse.kube.component_helpers.pod_requests import pod_requests
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.queues import reads_queue
from k8scourse.kube.component_helpers.tolerations import matching_tolerations, min_toleration_seconds
from k8scourse.kube.kinds.core.pod.columns import pod_status
from k8scourse.kube.machinery.fieldpath import all_fields, get_path
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.text import pluralize
from k8scourse.views.live.damage import Refusal
from k8scourse.views.live.object_keys import controller_key, key_beside, key_of, label_of, target_key
from k8scourse.views.live.scene import MAX_CARDS, Badge, Card, State

_QUEUE_PLACES = 20
_NOTABLE_CORES = 0.5
_STARTING = ("ContainerCreating", "PodInitializing", "Pending")
_PLAIN_STATES = {"starting": "starting", "terminating": "stopping"}


def pod_state(pod: Object) -> State:
    """Return how a Pod is drawn."""
    if "deletionTimestamp" in pod["metadata"]:
        return "terminating"
    if not pod["spec"].get("nodeName"):
        return "pending"
    if is_pod_ready(pod):
        return "ready"
    if get_path(pod, "status.phase") == "Succeeded":
        return "done"
    status = pod_status(pod) or "Pending"
    if status in _STARTING or (status.startswith("Init:") and "/" in status):
        return "starting"
    return "unready" if status in ("Running", "NotReady") else "failing"


def pod_status_text(pod: Object, *, is_plain: bool = False) -> str:
    """Return a Pod's state in a word or two. *is_plain* avoids kubectl's terms for starting and stopping."""
    if is_plain and pod_state(pod) in _PLAIN_STATES:
        return _PLAIN_STATES[pod_state(pod)]
    text = {"ready": "Ready", "unready": "Not ready", "terminating": "Terminating"}.get(pod_state(pod))
    return text or pod_status(pod) or "Pending"


def card_of(obj: Object, state: State, status: str) -> Card:
    """Return an object's card. A deletion takes precedence over the given state."""
    if "deletionTimestamp" in obj["metadata"]:
        return Card(key_of(obj), obj["metadata"]["uid"], obj["kind"], label_of(obj), "terminating", "Terminating")
    return Card(key_of(obj), obj["metadata"]["uid"], obj["kind"], label_of(obj), state, status)


def waiting_room(pods: Sequence[Card]) -> Card:
    """Return the group of the Pods that have no node."""
    return Card("//unscheduled", "unscheduled", "", "Waiting for a node", "pending", members=pods)


def batch_card(obj: Object) -> Card:
    """Return the card of a Job or a CronJob."""
    spec = obj["spec"]
    if obj["kind"] == "CronJob":
        return card_of(obj, "plain", "Suspended" if spec.get("suspend") else spec["schedule"])
    conditions = get_path(obj, "status.conditions") or ()
    if any(condition["type"] == "Failed" and condition["status"] == "True" for condition in conditions):
        return card_of(obj, "failing", "Failed")
    return card_of(obj, "plain", f"{get_path(obj, 'status.succeeded') or 0} of {spec.get('completions', 1)} completed")


def refusal_card(refusal: Refusal) -> Card:
    """Return the card of a request that has changed nothing, so that no object shows it."""
    key = f"/{refusal.namespace}/refused request"
    return Card(key, key, "Request", refusal.request, "failing", refusal.error or "Refused")


def budget_card(budget: Object) -> Card:
    """Return the card of a PodDisruptionBudget."""
    allowed = get_path(budget, "status.disruptionsAllowed") or 0
    card = card_of(budget, "plain" if allowed else "unready", f"allows {pluralize(allowed, 'eviction')}")
    return replace(card, notes=[f"keeps {get_path(budget, 'status.desiredHealthy') or 0} ready"])


def tolerated(pod: Object, taints: Sequence[Object]) -> list[str]:
    """Return a note about the taints that a Pod tolerates, if there are any."""
    notes = set()
    for taint in taints:
        if matching := matching_tolerations([taint], pod["spec"].get("tolerations") or ()):
            seconds = min_toleration_seconds(matching)
            notes.add(taint["key"].rpartition("/")[2] + ("" if seconds is None else f" {seconds}s"))
    if len(notes) > 1:
        return [f"tolerates {len(notes)} taints"]
    return [f"tolerates {note}" for note in notes]


def large_request(pod: Object) -> float:
    """Return the cores that a Pod requests, or 0 if they are too few to explain where it fits."""
    cpu = pod_requests(pod).get("cpu")
    cores = 0 if cpu is None or is_terminal(pod) else cpu.as_float()
    return cores if cores >= _NOTABLE_CORES else 0


def route_card(route: Object) -> Card:
    """Return the card of a Gateway, an Ingress or an HTTPRoute, with links to its parents and backends."""
    is_rejected = acceptance(route).get("status") == "False"
    hosts = []
    links = []
    for path, value in all_fields(route.get("spec")):
        if isinstance(value, str) and (path[-1] in ("host", "hostname") or path[0] == "hostnames"):
            hosts.append(value)
        elif isinstance(value, dict) and (path[-1] == "service" or path[-2:-1] in (("backendRefs",), ("parentRefs",))):
            kind = "Gateway" if path[0] == "parentRefs" else "Service"
            namespace = value.get("namespace", route["metadata"]["namespace"])
            links.append((f"{kind}/{namespace}/{value['name']}", "idle" if is_rejected else "route"))
    if is_rejected:
        return replace(card_of(route, "failing", "Not accepted"), links=links)
    return replace(card_of(route, "plain", hosts[0] if hosts else ""), links=links)


def acceptance(route: Object) -> Object:
    """Return the most favorable Accepted condition that a Gateway has given to a route, or {}."""
    conditions = []
    for parent in get_path(route, "status.parents") or ():
        conditions += [condition for condition in parent.get("conditions") or () if condition["type"] == "Accepted"]
    return max(conditions, key=lambda condition: condition["status"] == "True", default={})


def scaler_card(scaler: Object, queue: float | None, pods: list[Object]) -> Card:
    """Return the card of an autoscaler, with its range and its last readings."""
    spec = scaler["spec"]
    minimum = spec.get("minReplicas", spec.get("minReplicaCount", 0))
    maximum = spec.get("maxReplicas", spec.get("maxReplicaCount", 100))
    links = [(key_of(pod), "owns") for pod in pods]
    if target := target_key(scaler):
        links.append((target, "owns"))
    notes = list(_readings(scaler, queue))
    unit = "Jobs" if scaler["kind"] == "ScaledJob" else "Pods"
    if unit == "Jobs":
        notes.append(job_count(pods))
    return replace(card_of(scaler, "plain", f"{minimum} to {maximum} {unit}"), notes=notes, links=links)


def job_count(pods: list[Object]) -> str:
    """Count the Jobs between an owner and its Pods, which have no cards of their own."""
    return f"{pluralize(len({controller_key(pod) for pod in pods if not is_terminal(pod)}), 'Job')} active"


def queue_card(scaler: Object, length: float, pods_by_owner: Mapping[str, list[Object]]) -> Card:
    """Return the card of the queue that a KEDA object reads, with links to the Pods that work on it."""
    settings = scaler["spec"]["triggers"][0].get("metadata") or {}
    name = next((settings[key] for key in ("queueName", "listName", "topic") if key in settings), "messages")
    key = key_beside(scaler, "Queue", f"{name} for {label_of(scaler)}")
    workers = [pod for pod in pods_by_owner.get(target_key(scaler) or key_of(scaler), []) if not is_terminal(pod)]
    return Card(
        key,
        key,
        "Queue",
        name,
        "unready" if length else "plain",
        f"{length:g} waiting" if length else "Empty",
        readings=["at the last poll"],
        badges=[Badge("", 3, place < length) for place in range(_QUEUE_PLACES)],
        links=[(key_of(pod), "route" if is_pod_ready(pod) else "idle") for pod in workers[:MAX_CARDS]],
        details=["This is the length that KEDA read at its last poll. A queue is not a Kubernetes object."],
        command=f"kubectl describe {scaler['kind'].lower()} {label_of(scaler)} -n {scaler['metadata']['namespace']}",
    )


def _readings(scaler: Object, queue: float | None) -> Iterator[str]:
    if queue is not None and not reads_queue(scaler):
        yield f"metric at last poll: {queue:g}"
    for metric in get_path(scaler, "status.currentMetrics") or ():
        if percent := get_path(metric, "resource.current.averageUtilization"):
            yield f"{metric['resource']['name']}: {percent}%"


def data_card(obj: Object) -> Card:
    """Return the card of a PersistentVolumeClaim, a ConfigMap or a Secret."""
    if obj["kind"] != "PersistentVolumeClaim":
        return card_of(obj, "plain", "")
    phase = get_path(obj, "status.phase") or "Pending"
    if phase == "Bound":
        return card_of(obj, "plain", f"Bound, {get_path(obj, 'status.capacity.storage')}")
    return card_of(obj, "pending" if phase == "Pending" else "failing", phase)

"""Puts the objects of a copy into a new cluster, as a restore of etcd would: without admission or allocation."""

from collections.abc import Iterator
from contextlib import contextmanager

from k8scourse.cluster.export.addresses import shared_pod_range
from k8scourse.cluster.export.copy import Copy
from k8scourse.cluster.export.reading import Progress
from k8scourse.cluster.export.stand_ins import pod_spec_of
from k8scourse.host.export_files import ExportError
from k8scourse.kube.apiserver.storage import Storage
from k8scourse.kube.autoscaling.horizontal_controller import HorizontalController
from k8scourse.kube.client.informers import Informers
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, pod_condition
from k8scourse.kube.controllers.garbage_collector import GarbageCollector
from k8scourse.kube.controllers.namespace import NamespaceController
from k8scourse.kube.controllers.resource_quota import ResourceQuotaController
from k8scourse.kube.controllers.template_hash import REVISION_HASH
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.machinery.objects import Object, controller_of, key_of
from k8scourse.kube.scheduler.scheduler import Scheduler
from k8scourse.simulation.engine import Engine, StepLimitError, gc_paused
from k8scourse.simulation.names import NameGenerator

_FIRST = (
    "namespaces",
    "nodes",
    "storageclasses.storage.k8s.io",
    "csidrivers.storage.k8s.io",
    "csinodes.storage.k8s.io",
    "persistentvolumes",
    "persistentvolumeclaims",
    "volumeattachments.storage.k8s.io",
    "pods",
)
"""What a handler looks up comes before what it handles. What searches all Pods when one is added comes after them."""
_BASE_STEPS = 100_000
_STEPS_PER_OBJECT = 100
_COMPONENT_ROLES = ("system:controller:", "system:kube-scheduler", "system:volume-scheduler")


@contextmanager
def limited_start(engine: Engine, copy: Copy) -> Iterator[None]:
    """Limit the work of starting a copy, and raise ExportError if its objects stop a component."""
    max_steps = engine.max_steps
    engine.max_steps = _BASE_STEPS + _STEPS_PER_OBJECT * sum(map(len, copy.objects.values()))
    try:
        with gc_paused():
            yield
    except StepLimitError:
        raise ExportError("The copy does not come to rest. Export the Pods with their workloads.") from None
    except Exception as error:
        raise ExportError("The objects of the export contradict each other. Export the cluster again.") from error
    engine.max_steps = max_steps and max_steps + engine.steps


def restore(copy: Copy, engine: Engine, storage: Storage, progress: Progress) -> None:
    """Store the objects of *copy*, and tell the components what they would know. They run at the next settle."""
    objects = copy.objects
    resources = sorted(objects, key=lambda resource: _FIRST.index(resource) if resource in _FIRST else len(_FIRST))
    total = sum(map(len, objects.values()))
    done = 0
    for resource in resources:
        # The Pods that run get their disks first.
        for obj in sorted(objects.all(resource), key=lambda obj: resource == "pods" and not is_pod_ready(obj)):
            _store(storage, resource, obj)
            done += 1
            progress("Restoring the objects", done / total)
    _skip_exported_uids(copy, engine.names)
    pods = objects.all("pods")
    kubelet: Kubelet = engine.components[Kubelet.name]
    kubelet.adopt_exported(dict(_templates(copy)))
    kubelet.addresses.share(shared_pod_range(objects), frozenset(pod["status"].get("podIP", "") for pod in pods))
    engine.components[Scheduler.name].rejected_in_export = dict(_rejections(pods))
    engine.components[GarbageCollector.name].assumed_owners = frozenset(copy.absent_owners)
    engine.components[HorizontalController.name].is_in_copy = True
    engine.components[ResourceQuotaController.name].keep_exported_usage()
    engine.components[NamespaceController.name].hold_exported(dict(_stuck_namespaces(copy)))


def _store(storage: Storage, resource: str, obj: Object) -> None:
    obj = {**obj, "metadata": dict(obj["metadata"])}  # The store sets the resourceVersion.
    namespace, name = key_of(obj)
    if (own := storage.get(resource, namespace, name)) is not None:
        storage.remove(resource, namespace, name)
        # The simulated components need the permissions of their version. An upgrade would add them too.
        if obj["kind"] == "ClusterRole" and name.startswith(_COMPONENT_ROLES):
            rules = obj.get("rules") or []
            obj["rules"] = [*rules, *(rule for rule in own["rules"] if rule not in rules)]
    storage.write(resource, obj)


def _skip_exported_uids(copy: Copy, names: NameGenerator) -> None:
    """Keep a replacement from getting its predecessor's UID, as it would in the export of a simulated cluster."""
    upcoming = names.fork()
    for obj in copy.objects.everything():
        namespace, name = key_of(obj)
        if upcoming.uid(namespace, obj["kind"], name) == obj["metadata"]["uid"]:
            names.uid(namespace, obj["kind"], name)


def _templates(copy: Copy) -> Iterator[tuple[str, Object]]:
    """Yield the UID of each Pod with the spec from which its replacement is made, unless that has changed since."""
    by_uid = {obj["metadata"]["uid"]: obj for obj in copy.objects.everything()}
    for pod in copy.objects.all("pods"):
        owner = by_uid.get((controller_of(pod) or {}).get("uid"))
        if owner is None or (spec := pod_spec_of(owner)) is None:
            continue
        if digest := (pod["metadata"].get("labels") or {}).get(REVISION_HASH):
            prefix = f"{owner['metadata']['name']}-"
            name = prefix + digest.removeprefix(prefix)
            revision = copy.objects.find("controllerrevisions.apps", name, pod["metadata"]["namespace"]) or {}
            if revision.get("data", {}).get("spec", {}).get("template", {}).get("spec") != spec:
                continue
        yield pod["metadata"]["uid"], spec


def _stuck_namespaces(copy: Copy) -> Iterator[tuple[str, str]]:
    """Yield the UID of each namespace whose deletion waits for something that the export lacks, with its report."""
    terminating = [obj for obj in copy.objects.everything() if "deletionTimestamp" in obj["metadata"]]
    explained = {obj["metadata"].get("namespace") for obj in terminating}
    for namespace in copy.objects.all("namespaces"):
        metadata, conditions = namespace["metadata"], namespace["status"].get("conditions") or ()
        reports = [condition.get("message", "") for condition in conditions if condition["status"] == "True"]
        if reports and "deletionTimestamp" in metadata and metadata["name"] not in explained:
            yield metadata["uid"], "; ".join(reports)


def _rejections(pods: list[Object]) -> Iterator[tuple[str, str]]:
    for pod in pods:
        condition = pod_condition(pod, "PodScheduled") or {}
        # A nominated Pod only waits for its victims to stop.
        if condition.get("reason") == "Unschedulable" and not pod["status"].get("nominatedNodeName"):
            yield pod["metadata"]["uid"], condition.get("message", "")


def changed_pods(copy: Copy, at_start: Informers, later: Informers) -> Iterator[str]:
    """Yield a sentence for each exported Pod that is different in *later*, and for each that is new *at_start*."""
    for pod in copy.objects.all("pods"):
        namespace, name = key_of(pod)
        now = later.get("pods", name, namespace)
        if now is None or now["metadata"]["uid"] != pod["metadata"]["uid"]:
            yield f"{namespace}/{name} is removed."
        elif "deletionTimestamp" in now["metadata"] and "deletionTimestamp" not in pod["metadata"]:
            yield f"{namespace}/{name} is deleted."
        elif _state(now) != _state(pod):
            yield f"{namespace}/{name} goes from {_state(pod)} to {_state(now)}."
    for pod in at_start.list("pods"):
        namespace, name = key_of(pod)
        if copy.objects.find("pods", name, namespace) is None:
            yield f"{namespace}/{name} is created, because its controller has too few Pods in the export."


def _state(pod: Object) -> str:
    if not pod["spec"].get("nodeName"):
        return "waiting for a node"
    phase = pod["status"]["phase"]
    return "not ready" if phase == "Running" and not is_pod_ready(pod) else phase

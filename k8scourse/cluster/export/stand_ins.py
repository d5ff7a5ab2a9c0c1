"""Makes up the objects that an export refers to and has left out. Each is marked with an annotation.

Without them, controllers would take what is only unknown for missing, and act on that.
"""

import re
from collections.abc import Iterator
from typing import Any

from k8scourse.cluster.export.coverage import Coverage
from k8scourse.cluster.export.decoding import Objects
from k8scourse.kube.component_helpers.pod_references import claim_names, config_map_names, secret_names
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, is_terminal, is_terminating
from k8scourse.kube.controllers.ownership import controller_reference
from k8scourse.kube.controllers.revision_history import REVISIONS, new_revision, revision_data
from k8scourse.kube.controllers.template_hash import POD_TEMPLATE_HASH, REVISION_HASH
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.kubelet.sources import CONFIG_MAPS, SECRETS, used_by_volume
from k8scourse.kube.machinery.copying import copy_json, sorted_json
from k8scourse.kube.machinery.fieldpath import get_path
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.well_known import HOSTNAME_LABEL, NOT_EXPORTED_TAINT
from k8scourse.kube.networking.nginx_settings import CONTROLLER as NGINX
from k8scourse.kube.networking.objects import INGRESS_CLASSES
from k8scourse.kube.storage.well_known import CLAIMS, CLASSES, CSI_NODES, STORAGE_PROVISIONERS, VOLUMES

ASSUMED = "k8scourse/assumed"
"""The annotation of a stand-in."""
PRIORITY_CLASSES = "priorityclasses.scheduling.k8s.io"
REPLICA_SETS = "replicasets.apps"
_TYPES = {
    "namespaces": ("v1", "Namespace"),
    "nodes": ("v1", "Node"),
    "serviceaccounts": ("v1", "ServiceAccount"),
    CLAIMS: ("v1", "PersistentVolumeClaim"),
    CLASSES: ("storage.k8s.io/v1", "StorageClass"),
    CONFIG_MAPS: ("v1", "ConfigMap"),
    CSI_NODES: ("storage.k8s.io/v1", "CSINode"),
    INGRESS_CLASSES: ("networking.k8s.io/v1", "IngressClass"),
    PRIORITY_CLASSES: ("scheduling.k8s.io/v1", "PriorityClass"),
    REPLICA_SETS: ("apps/v1", "ReplicaSet"),
    SECRETS: ("v1", "Secret"),
    VOLUMES: ("v1", "PersistentVolume"),
}
_BUILT_IN = {
    "namespaces": ("default", "kube-node-lease", "kube-public", "kube-system"),
    "serviceaccounts": ("default",),
    CONFIG_MAPS: ("kube-root-ca.crt",),
    PRIORITY_CLASSES: ("system-cluster-critical", "system-node-critical"),
}
"""What every cluster makes for itself."""
_ROOM = {"cpu": "1k", "memory": "4Ti", "ephemeral-storage": "100Ti", "pods": "1k"}
"""The resources of a node that was not exported."""
_NOT_FOUND = re.compile(r'(secret|configmap)s? "([^"]+)" not found')
_NO_KEY = re.compile(r"couldn't find key (\S+) in (Secret|ConfigMap) [^/]+/(\S+)")
"""Two messages of the real kubelet, which show that something is missing although its kind was not exported."""

Reference = tuple[str, str, str]
"""A resource, a namespace and a name."""


def stand_in(resource: str, namespace: str, name: str, **fields: Any) -> Object:
    """Return an object that is marked as assumed."""
    version, kind = _TYPES[resource]
    metadata = {"name": name, **({"namespace": namespace} if namespace else {}), "annotations": {ASSUMED: "true"}}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}


def is_stand_in(obj: Object) -> bool:
    """Return whether an object was made up."""
    return ASSUMED in (obj["metadata"].get("annotations") or ())


def pod_spec_of(obj: Object) -> Object | None:
    """Return the spec of a Pod, or of the template of a built-in workload."""
    if obj.get("apiVersion") not in ("v1", "apps/v1", "batch/v1"):
        return None
    if obj["kind"] == "Pod":
        return obj["spec"]
    return get_path(obj, "spec.template.spec") or get_path(obj, "spec.jobTemplate.spec.template.spec") or None


def needs_of(obj: Object) -> Iterator[tuple[Reference, Object]]:
    """Yield what a Pod, a workload or an Ingress refers to, with the fields that a stand-in for it needs."""
    namespace = obj["metadata"].get("namespace", "")
    if (obj["apiVersion"], obj["kind"]) == ("networking.k8s.io/v1", "Ingress"):
        yield from _needs_of_ingress(obj)
    if (spec := pod_spec_of(obj)) is None:
        return
    yield ("serviceaccounts", namespace, spec.get("serviceAccountName", "")), {}
    yield (PRIORITY_CLASSES, "", spec.get("priorityClassName", "")), {"value": spec.get("priority", 0)}
    pod = {"spec": spec}
    yield from (((SECRETS, namespace, name), {}) for name in secret_names(pod))
    yield from (((CONFIG_MAPS, namespace, name), {}) for name in config_map_names(pod))
    for container in all_containers(pod):
        for variable in container.get("env") or ():
            for resource, field in ((SECRETS, "secretKeyRef"), (CONFIG_MAPS, "configMapKeyRef")):
                if source := (variable.get("valueFrom") or {}).get(field):
                    yield (resource, namespace, source.get("name", "")), {"data": {source["key"]: ""}}
    for volume in spec.get("volumes") or ():
        for (resource, name), source in used_by_volume(volume):
            yield (resource, namespace, name), {"data": {item["key"]: "" for item in source.get("items") or ()}}


def _needs_of_ingress(ingress: Object) -> Iterator[tuple[Reference, Object]]:
    metadata, spec = ingress["metadata"], ingress["spec"]
    name = spec.get("ingressClassName") or (metadata.get("annotations") or {}).get("kubernetes.io/ingress.class", "")
    yield (INGRESS_CLASSES, "", name), {"spec": {"controller": NGINX if "nginx" in name else "k8scourse/unknown"}}
    for entry in spec.get("tls") or ():
        yield (SECRETS, metadata["namespace"], entry.get("secretName", "")), {"data": {"tls.crt": "", "tls.key": ""}}


def merged_needs(objects: list[Object], coverage: Coverage) -> dict[Reference, Object]:
    """Return the fields of a stand-in for each reference of *objects* that the export can neither confirm nor deny."""
    needs: dict[Reference, Object] = {}
    for obj in objects:
        for reference, fields in needs_of(obj):
            resource, namespace, name = reference
            if not name or coverage.knows(resource, namespace) or name in _BUILT_IN.get(resource, ()):
                continue
            merged = needs.setdefault(reference, {"type": "Opaque"} if resource == SECRETS else {})
            data = {**merged.get("data", {}), **fields.get("data", {})}
            # Only a Pod has the value of its PriorityClass.
            value = merged.get("value") or fields.get("value")
            merged |= {**fields, **({"data": data} if data else {}), **({"value": value} if value else {})}
    return needs


def add_stand_ins(objects: Objects, coverage: Coverage) -> dict[Reference, frozenset[str]]:
    """Add what the objects need in order to stay as they are. Return the unknown references, with their keys."""
    needs = merged_needs(list(objects.everything()), coverage)
    considered = {reference: frozenset[str](fields.get("data", ())) for reference, fields in needs.items()}
    _drop_observed_absences(objects, needs)
    for reference, fields in needs.items():
        objects.add(reference[0], stand_in(*reference, **fields))
    _add_replica_sets(objects)
    _add_revisions(objects)
    _add_nodes(objects)
    _add_storage(objects, coverage)
    _add_namespaces(objects)
    return considered


def _add_namespaces(objects: Objects) -> None:
    """Add the namespaces that objects are in. What controllers put into each must be there before its Pods are."""
    used = {obj["metadata"].get("namespace", "") for obj in objects.everything()}
    for name in sorted(used - {"", *_BUILT_IN["namespaces"]}):
        if objects.find("namespaces", name) is None:
            fields = {"spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Active"}}
            objects.add("namespaces", stand_in("namespaces", "", name, **fields))
        for resource, fields in (("serviceaccounts", {}), (CONFIG_MAPS, {"data": {"ca.crt": ""}})):
            usual = stand_in(resource, name, _BUILT_IN[resource][0], **fields)
            del usual["metadata"]["annotations"]
            if objects.find(resource, usual["metadata"]["name"], name) is None:
                objects.add(resource, usual)


def _drop_observed_absences(objects: Objects, needs: dict[Reference, Object]) -> None:
    """Make up no Secret, ConfigMap or key that the real kubelet has reported as missing."""
    waiting = {pod["metadata"]["uid"]: pod for pod in objects.all("pods") if not is_pod_ready(pod)}
    messages = []
    for pod in waiting.values():
        statuses = (*pod["status"].get("initContainerStatuses", ()), *pod["status"].get("containerStatuses", ()))
        messages += [(pod, get_path(status, "state.waiting.message") or "") for status in statuses]
    for event in objects.all("events"):
        pod = waiting.get(event["involvedObject"].get("uid", ""))
        if pod and pod["status"]["phase"] == "Pending" and event.get("reason") == "FailedMount":
            messages.append((pod, event.get("message", "")))
    for pod, message in messages:
        namespace = pod["metadata"]["namespace"]
        if match := _NOT_FOUND.search(message):
            needs.pop((f"{match[1]}s", namespace, match[2]), None)
        elif match := _NO_KEY.search(message):
            needs.get((f"{match[2].lower()}s", namespace, match[3]), {}).get("data", {}).pop(match[1], None)


def _pods_by_controller(objects: Objects) -> dict[str, list[Object]]:
    """Return the Pods by their controller's UID, the oldest first."""
    pods: dict[str, list[Object]] = {}
    for pod in sorted(objects.all("pods"), key=lambda pod: pod["metadata"]["creationTimestamp"]):
        if owner := controller_of(pod):
            pods.setdefault(owner["uid"], []).append(pod)
    return pods


def _template_of(pod: Object) -> Object:
    """Return a template from which Pods like *pod* are made."""
    spec = {name: value for name, value in pod["spec"].items() if name not in ("nodeName", "ephemeralContainers")}
    return copy_json({"metadata": {"labels": pod["metadata"].get("labels") or {}}, "spec": spec})


def _add_replica_sets(objects: Objects) -> None:
    """Link Pods to their Deployment. Its newest Pod is taken to have its present template."""
    links: dict[tuple[str, str], list[list[Object]]] = {}
    for pods in _pods_by_controller(objects).values():
        metadata, owner = pods[0]["metadata"], controller_of(pods[0]) or {}
        digest = (metadata.get("labels") or {}).get(POD_TEMPLATE_HASH)
        if (
            owner["kind"] == "ReplicaSet"
            and digest
            and not objects.find(REPLICA_SETS, owner["name"], metadata["namespace"])
        ):
            links.setdefault((owner["name"].removesuffix(f"-{digest}"), metadata["namespace"]), []).append(pods)
    for key, groups in links.items():
        if (deployment := objects.find("deployments.apps", *key)) is None:
            continue
        newest = max(groups, key=lambda pods: pods[-1]["metadata"]["creationTimestamp"])
        for pods in groups:
            template = copy_json(deployment["spec"]["template"]) if pods is newest else _template_of(pods[0])
            objects.add(REPLICA_SETS, _replica_set(deployment, pods, template))


def _replica_set(deployment: Object, pods: list[Object], template: Object) -> Object:
    metadata, owner = pods[0]["metadata"], controller_of(pods[0]) or {}
    label = {POD_TEMPLATE_HASH: metadata["labels"][POD_TEMPLATE_HASH]}
    labels = template["metadata"]["labels"] = {**template["metadata"].get("labels", {}), **label}
    selector = deployment["spec"]["selector"]
    selector = {**selector, "matchLabels": {**selector.get("matchLabels", {}), **label}}
    active = [pod for pod in pods if not (is_terminal(pod) or is_terminating(pod))]
    replicas = len(active)
    ready = sum(map(is_pod_ready, active))
    status = {"replicas": replicas, "readyReplicas": ready, "availableReplicas": ready, "observedGeneration": 1}
    spec = {"replicas": replicas, "selector": selector, "template": template}
    replica_set = stand_in(REPLICA_SETS, metadata["namespace"], owner["name"], spec=spec, status=status)
    replica_set["metadata"] |= {
        "uid": owner["uid"],
        "labels": labels,
        "generation": 1,
        "creationTimestamp": metadata["creationTimestamp"],
        "ownerReferences": [controller_reference(deployment)],
    }
    return replica_set


def _add_revisions(objects: Objects) -> None:
    """Keep the Pods of StatefulSets and DaemonSets current. Another version computes other hashes."""
    pods = _pods_by_controller(objects)
    for owner in (*objects.all("statefulsets.apps"), *objects.all("daemonsets.apps")):
        metadata, status = owner["metadata"], owner.get("status") or {}
        prefix = f"{metadata['name']}-"
        examples = {
            (pod["metadata"].get("labels") or {}).get(REVISION_HASH, "").removeprefix(prefix): pod
            for pod in pods.get(metadata["uid"], ())
        }
        if owner["kind"] == "StatefulSet":
            present, label = status.get("updateRevision", "").removeprefix(prefix), "controller.kubernetes.io/hash"
        else:
            newest = max(examples, key=lambda digest: examples[digest]["metadata"]["creationTimestamp"], default="")
            present, label = newest if status.get("updatedNumberScheduled") else "", REVISION_HASH
        digests = [digest for digest in (*(one for one in examples if one != present), present) if digest]
        for number, digest in enumerate(digests, 1):
            revision = objects.find(REVISIONS, prefix + digest, metadata["namespace"])
            if revision is None:
                source = owner if digest == present else {**owner, "spec": {"template": _template_of(examples[digest])}}
                revision = new_revision(source, metadata["name"], digest, number, label)
                revision["metadata"]["annotations"] = {ASSUMED: "true"}
                objects.add(REVISIONS, revision)
            elif digest == present:
                revision["data"] = sorted_json(revision_data(owner))


def _add_nodes(objects: Objects) -> None:
    """Add the nodes on which Pods run, with the labels that those ask for.

    Beside exported nodes, such a node has probably been removed. It keeps its Pods, and takes no others.
    """
    is_closed = bool(objects.get("nodes"))
    labels: dict[str, dict[str, str]] = {}
    addresses = {}
    for pod in objects.all("pods"):
        name = pod["spec"].get("nodeName")
        if name and objects.find("nodes", name) is None:
            labels.setdefault(name, {}).update(pod["spec"].get("nodeSelector") or {})
            addresses[name] = pod["status"].get("hostIP") or addresses.get(name)
    if not labels and not is_closed:
        labels = {f"n{number}": {} for number in (1, 2, 3)}
    for name, asked in labels.items():
        status = {
            "addresses": [{"type": "InternalIP", "address": addresses.get(name) or "unknown"}],
            "allocatable": {**_ROOM, "pods": "0"} if is_closed else _ROOM,
            "capacity": _ROOM,
            "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady"}],
        }
        spec = {"taints": [{"key": NOT_EXPORTED_TAINT, "effect": "NoSchedule"}]} if is_closed else {}
        node = stand_in("nodes", "", name, spec=spec, status=status)
        node["metadata"]["labels"] = {HOSTNAME_LABEL: name, "kubernetes.io/os": "linux", **asked}
        objects.add("nodes", node)


def _add_storage(objects: Objects, coverage: Coverage) -> None:
    """Complete each chain from a Pod to its claim, its volume, and its driver on the nodes."""
    volumes = {
        (claim["namespace"], claim["name"]): volume
        for volume in objects.all(VOLUMES)
        if volume["status"]["phase"] == "Bound"
        and (claim := volume["spec"].get("claimRef", {})).keys() >= {"namespace", "name"}
    }
    used = [(pod["metadata"]["namespace"], name) for pod in objects.all("pods") for name in claim_names(pod)]
    for namespace, name in dict.fromkeys((*volumes, *used)):
        is_needed = (namespace, name) in volumes or not coverage.knows(CLAIMS, namespace)
        if is_needed and objects.find(CLAIMS, name, namespace) is None:
            objects.add(CLAIMS, _claim(namespace, name, volumes.get((namespace, name))))
    for claim in objects.all(CLAIMS):
        spec = claim["spec"]
        if claim["status"]["phase"] == "Bound" and objects.find(VOLUMES, spec.get("volumeName", "")) is None:
            objects.add(VOLUMES, _volume(claim))
        if (name := spec.get("storageClassName")) and not coverage.knows(CLASSES) and not objects.find(CLASSES, name):
            driver = (claim["metadata"].get("annotations") or {}).get(STORAGE_PROVISIONERS[0], "k8scourse/unknown")
            fields = {"provisioner": driver, "reclaimPolicy": "Delete", "volumeBindingMode": "WaitForFirstConsumer"}
            objects.add(CLASSES, stand_in(CLASSES, "", name, **fields))
    drivers = sorted({volume["spec"]["csi"]["driver"] for volume in objects.all(VOLUMES) if "csi" in volume["spec"]})
    for _, name in objects["nodes"] if drivers and not coverage.knows(CSI_NODES) else ():
        spec = {"drivers": [{"name": driver, "nodeID": name} for driver in drivers]}
        objects.add(CSI_NODES, stand_in(CSI_NODES, "", name, spec=spec))


def _claim(namespace: str, name: str, volume: Object | None) -> Object:
    given = volume["spec"] if volume else {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}}
    spec = {
        "accessModes": given["accessModes"],
        "resources": {"requests": given["capacity"]},
        "storageClassName": given.get("storageClassName", ""),
        "volumeMode": given.get("volumeMode", "Filesystem"),
        "volumeName": volume["metadata"]["name"] if volume else f"{namespace}-{name}",
    }
    status = {"phase": "Bound", "accessModes": given["accessModes"], "capacity": given["capacity"]}
    claim = stand_in(CLAIMS, namespace, name, spec=spec, status=status)
    claim["metadata"]["annotations"]["pv.kubernetes.io/bind-completed"] = "yes"
    claim["metadata"]["uid"] = get_path(given, "claimRef.uid") or f"assumed-{namespace}-{name}"
    return claim


def _volume(claim: Object) -> Object:
    metadata, given = claim["metadata"], claim["spec"]
    name = given.get("volumeName") or metadata["uid"]
    driver = (metadata.get("annotations") or {}).get(STORAGE_PROVISIONERS[0], "")
    # Only the name of a CSI driver has no slash.
    is_csi = driver and "/" not in driver
    spec = {
        "accessModes": given["accessModes"],
        "capacity": claim["status"].get("capacity") or given["resources"]["requests"],
        "claimRef": {"kind": claim["kind"], **{field: metadata[field] for field in ("namespace", "name", "uid")}},
        "persistentVolumeReclaimPolicy": "Retain",
        "storageClassName": given.get("storageClassName", ""),
        "volumeMode": given["volumeMode"],
        **(
            {"csi": {"driver": driver, "volumeHandle": name}} if is_csi else {"nfs": {"server": "unknown", "path": "/"}}
        ),
    }
    return stand_in(VOLUMES, "", name, spec=spec, status={"phase": "Bound"})

"""Recognizes the programs whose failure means more than a missing Pod, although the simulator does not run them."""

import re
from collections.abc import Iterator, Sequence

from k8scourse.analysis.reasons.words import enumeration
from k8scourse.analysis.what_if.impact import Harm
from k8scourse.analysis.what_if.report import name_of
from k8scourse.analysis.what_if.settings import budgets_of, declared_ports
from k8scourse.analysis.what_if.sides import Side
from k8scourse.analysis.workloads import STATIC_POD, lost_nodes, serving_pods
from k8scourse.kube.component_helpers.project_images import NGINX_CONTROLLER, container_with_image
from k8scourse.kube.machinery.objects import Object
from k8scourse.simulation.journal import Subject

_VOTERS = "zookeeper|etcd|consul|vault|cockroach|galera|kafka|redpanda|elasticsearch|opensearch|mongo|mongodb|rabbitmq"
_VOTER_IMAGE = re.compile(rf"(?:^|-)(?:{_VOTERS})$")
_STORES = "postgres|postgresql|postgis|mysql|mariadb|redis|valkey|cassandra|minio|neo4j|influxdb|couchdb|prometheus"
_STORE_IMAGE = re.compile(rf"(?:^|-)(?:{_VOTERS}|{_STORES})$")
_STORE_PORTS = frozenset({1433, 1521, 2181, 2379, 3306, 5432, 5672, 5984, 6379, 9042, 9092, 9200, 26257, 27017})
_GO_BETWEEN = re.compile(r"proxy|bouncer|pool|router|exporter|envoy")


def _program(container: Object) -> str:
    """Return the name of an image without its registry, owner, tag and digest."""
    return re.split(r"[:@]", container["image"].rpartition("/")[2])[0]


def stores_data(container: Object) -> bool:
    """Return whether the image or a port of a container is that of a database or a message broker."""
    program = _program(container)
    has_store_port = not _STORE_PORTS.isdisjoint(declared_ports([container]))
    return bool(_STORE_IMAGE.search(program)) or (has_store_port and not _GO_BETWEEN.search(program))


def quorum_evidence(side: Side, subject: Subject, majority: int) -> str:
    """Return what suggests that a workload needs a *majority* of its Pods, or ""."""
    # `Timeline` follows the etcd of the control plane.
    for pod in side.pods.get(subject, ())[-1:] if subject[0] != STATIC_POD else ():
        for program in map(_program, pod["spec"]["containers"]):
            if _VOTER_IMAGE.search(program):
                return f"Its image `{program}`"
        for budget in budgets_of(side, pod) if subject[0] == "StatefulSet" else ():
            if budget["status"].get("desiredHealthy", 0) >= majority:
                return f"Its PodDisruptionBudget {budget['metadata']['name']}"
    return ""


def shared_failures(before: Side, after: Side, harms: Sequence[Harm]) -> Iterator[str]:
    """Yield what all workloads lose if DNS, ingress-nginx, the network plugin or kube-proxy is among the *harms*."""
    for harm in harms:
        subject = harm.workload.subject
        for pod in before.pods.get(subject, ())[-1:]:
            name = name_of(subject)
            if harm.goes_down and pod["metadata"].get("labels", {}).get("k8s-app") in ("kube-dns", "coredns"):
                yield f"While {name} is down, no Pod in the cluster could look up a name."
            if harm.goes_down and container_with_image(pod, NGINX_CONTROLLER):
                yield f"While {name} is down, none of its Ingresses would respond."
            effect = _effect_on_node(pod) if subject[0] in ("DaemonSet", STATIC_POD) else ""
            if effect and (nodes := _abandoned_nodes(before, after, subject)):
                yield f"Without {name} on {enumeration(nodes)}, {effect}."


def _effect_on_node(pod: Object) -> str:
    paths = [volume["hostPath"]["path"] for volume in pod["spec"].get("volumes") or () if "hostPath" in volume]
    if any("/cni/" in f"{path}/" for path in paths):
        return "new Pods there may get no network, and running Pods may lose theirs"
    if any(_program(container) == "kube-proxy" for container in pod["spec"]["containers"]):
        return "the addresses of Services there would no longer follow their Pods"
    return ""


def _abandoned_nodes(before: Side, after: Side, subject: Subject) -> list[str]:
    """Return the nodes that still run, but have lost their Pod of a workload."""
    lost = lost_nodes(after.cluster)
    old, new = (
        {pod["spec"]["nodeName"] for pod in serving_pods(side.pods.get(subject, ()), lost)} for side in (before, after)
    )
    return sorted(node for node in old - new if after.cluster.view.informers.get("nodes", node))

"""Recognizes an answer that misses a goal's wording, although it has the same effect in the present cluster.

Whether it counts depends on what the task is meant to teach. So the goal fails, and in graded work the
instructor decides. A ruling can give points only for a test that has run to its end, so the test runs again with its
doubts tolerated.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from k8scourse.analysis.policies.bounds import NAME_LABEL, NEW_NAMESPACE
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.effects.facts import Fact, meets_fact
from k8scourse.checking.effects.model import CLAIM
from k8scourse.checking.effects.pods import next_pod
from k8scourse.checking.rules.files import PLACEHOLDER
from k8scourse.kube.component_helpers.node_affinity import required_node_affinity
from k8scourse.kube.kubelet.kubelet import Kubelet
from k8scourse.kube.kubelet.runtime import all_containers
from k8scourse.kube.machinery.labels import SelectorError, parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.endpoints import Endpoint
from k8scourse.kube.networking.policies.network import ClusterNetwork
from k8scourse.kube.networking.policies.verdict import Connection
from k8scourse.kube.storage.disks import disk_of
from k8scourse.kube.storage.well_known import PROVISIONED_BY
from k8scourse.scenario.wording.fields import Argument

_NODE_LABELS = Fact("scheduling", "required node labels")
_tolerated: ContextVar[list[str] | None] = ContextVar("tolerated doubts", default=None)
"""A goal's Python function calls the expectations itself, so no argument could reach them all."""


@contextmanager
def tolerating_doubts() -> Iterator[list[str]]:
    """Let the expectations in this block pass if they have only a doubt. Yield the list of those doubts."""
    doubts: list[str] = []
    with _tolerated.set(doubts):
        yield doubts


def is_tolerated(doubt: str) -> bool:
    """Return whether there is a doubt and the present test goes on despite it. If so, note it."""
    doubts = _tolerated.get()
    if doubts is None or not doubt:
        return False
    if doubt not in doubts:
        doubts.append(doubt)
    return True


def doubt_about(backend: AnswerBackend, argument: Argument, obj: Object, fact: Fact, found: Any) -> str:
    """Return why a fact that `effects` has refused may serve as well as the stated one, or ""."""
    stated = argument["has"].get(fact.aspect)
    stated = stated.get(fact.name) if isinstance(stated, dict) else None
    if not (found and stated):
        return ""
    if fact == _NODE_LABELS and _selects_same_nodes(backend, obj, stated):
        return f"The Pods select the same nodes by `{' or '.join(found)}`, and not by `{' or '.join(stated)}`"
    if hides_old_files(backend, argument, fact, found, stated):
        return f"`{fact.name}` shows only a folder of the existing volume, `{found.removeprefix(f'{stated}/')}`"
    return ""


def hides_old_files(backend: AnswerBackend, argument: Argument, fact: Fact, found: Any, stated: Any) -> bool:
    """Return whether a mount is a folder in the stated claim, whose volume had files outside it at the start."""
    if fact.aspect != "volume" or found == stated or not meets_fact(fact, found, stated):
        return False
    kind, name, *folders = found.split("/")
    namespace, start = argument.get("namespace", "default"), backend.start.view.informers
    claim = backend.cluster.view.informers.get("persistentvolumeclaims", name, namespace) if kind == CLAIM else None
    volume = claim and start.get("persistentvolumes", claim["spec"].get("volumeName", ""))
    if not volume:
        return False
    kubelet = backend.start.fork().view.component(Kubelet)  # Flushing a disk changes the cluster.
    users = start.pods_with_claim(namespace, name)
    for pod in users:
        if any(kubelet.queries.assumed_parts(pod, container) for container in all_containers(pod)):
            return True  # Nobody knows which files that program has written.
    disks = {disk_of(volume["spec"], node["metadata"]["name"]) or "" for node in start.list("nodes")}
    kubelet.tools.processes.flush_disks(disks)
    paths = {path for disk in disks for path in kubelet.tools.processes.disks.read(disk)}
    if not users and PROVISIONED_BY in volume["metadata"].get("annotations", {}):
        paths -= PLACEHOLDER.keys()  # It stands for an application's data, and a new disk has had no application.
    return any(path.split("/")[: len(folders)] != folders for path in paths)


def doubt_about_connection(network: ClusterNetwork, connection: Connection) -> str:
    """Return a doubt if a connection is allowed only for a future namespace with the labels of an existing one."""
    for end in (connection.source, connection.destination):
        if end.namespace.startswith(NEW_NAMESPACE) and resembles_existing(network, end):
            key, value = min(_own_labels(end))
            return f"The policies select a namespace by `{key}={value}`, which another one could get too"
    return ""


def resembles_existing(network: ClusterNetwork, imagined: Endpoint) -> bool:
    """Return whether a Pod that does not exist is admitted only because a policy selects a real one by other labels."""
    homes = {imagined.namespace} if imagined.labels else set()
    for namespace in network.namespaces:
        name, labels = namespace["metadata"]["name"], namespace["metadata"].get("labels") or {}
        if name != imagined.namespace and _own_labels(imagined) and _own_labels(imagined) <= labels.items():
            homes.add(name)
    if not imagined.labels:
        return bool(homes)
    return any(pod.namespace in homes and imagined.labels.items() <= pod.labels.items() for pod in network.endpoints)


def _own_labels(end: Endpoint) -> set[tuple[str, str]]:
    """Return the labels of a Pod's namespace, apart from the one with its name."""
    return {pair for pair in end.namespace_labels.items() if pair[0] != NAME_LABEL}


def _selects_same_nodes(backend: AnswerBackend, workload: Object, terms: list[str]) -> bool:
    try:
        selectors = [parse_selector(term) for term in terms]
    except SelectorError:
        return False
    affinity = required_node_affinity(next_pod(workload))
    nodes = backend.cluster.view.informers.list("nodes")
    stated = [node for node in nodes if any(one.matches(node["metadata"].get("labels")) for one in selectors)]
    return bool(stated) and stated == [node for node in nodes if affinity.matches(node)]

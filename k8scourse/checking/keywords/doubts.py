"""Recognizes an answer that misses a goal's wording, although it has the same effect in the present cluster.

Whether it counts depends on what the task is meant to teach. So the goal fails, and in graded work the
instructor decides.
"""

from typing import Any

from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.checking.effects.facts import Fact, meets_fact
from k8scourse.checking.effects.model import CLAIM
from k8scourse.checking.effects.pods import next_pod
from k8scourse.kube.component_helpers.node_affinity import required_node_affinity
from k8scourse.kube.machinery.labels import SelectorError, parse_selector
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.networking.policies.verdict import Connection
from k8scourse.kube.storage.well_known import PROVISIONED_BY
from k8scourse.scenario.wording.fields import Argument

_NODE_LABELS = Fact("scheduling", "required node labels")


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
    """Return whether a mount is a folder in the stated claim, whose volume may have had files at the start."""
    if fact.aspect != "volume" or found == stated or not meets_fact(fact, found, stated):
        return False
    kind, name, *_ = stated.split("/")
    namespace, start = argument.get("namespace", "default"), backend.start.view.informers
    claim = backend.cluster.view.informers.get("persistentvolumeclaims", name, namespace) if kind == CLAIM else None
    volume = claim and start.get("persistentvolumes", claim["spec"].get("volumeName", ""))
    if not volume:
        return False
    is_provisioned = PROVISIONED_BY in volume["metadata"].get("annotations", {})
    return not is_provisioned or bool(start.pods_with_claim(namespace, name))


def doubt_about_connection(backend: AnswerBackend, connection: Connection) -> str:
    """Return a doubt if a connection is allowed only for a future namespace with a label that the answer has added."""
    old, new = (
        {pair for obj in cluster.view.informers.list("namespaces") for pair in obj["metadata"]["labels"].items()}
        for cluster in (backend.start, backend.cluster)
    )
    for end in (connection.source, connection.destination):
        is_future = backend.cluster.view.informers.get("namespaces", end.namespace) is None
        if is_future and (added := sorted(end.namespace_labels.items() & (new - old))):
            return f"The policies select a namespace by `{'='.join(added[0])}`, which another one could get too"
    return ""


def _selects_same_nodes(backend: AnswerBackend, workload: Object, terms: list[str]) -> bool:
    try:
        selectors = [parse_selector(term) for term in terms]
    except SelectorError:
        return False
    affinity = required_node_affinity(next_pod(workload))
    nodes = backend.cluster.view.informers.list("nodes")
    stated = [node for node in nodes if any(one.matches(node["metadata"].get("labels")) for one in selectors)]
    return bool(stated) and stated == [node for node in nodes if affinity.matches(node)]

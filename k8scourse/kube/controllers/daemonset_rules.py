"""Pure functions for DaemonSet node eligibility and pod templates.

Sources: pkg/controller/daemon/daemon_controller.go (NodeShouldRunDaemonPod) and daemon/util/daemonset_util.go
"""

from collections.abc import Sequence
from typing import NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.component_helpers import taints
from k8scourse.kube.component_helpers.node_affinity import NAME_FIELD, RequiredNodeAffinity, required_node_affinity
from k8scourse.kube.component_helpers.pod_status import is_pod_available, is_pod_ready, is_terminal
from k8scourse.kube.component_helpers.tolerations import NO_EXECUTE, NO_SCHEDULE, find_untolerated_taint
from k8scourse.kube.controllers.scaled_values import scaled_value
from k8scourse.kube.controllers.template_hash import REVISION_HASH
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import NOT_EXPORTED_TAINT, NOT_READY_TAINT, UNREACHABLE_TAINT

TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"
"""The annotation of a DaemonSet that counts the changes of its template."""
# A legacy label that predates ControllerRevisions. Old pods have only this label.
GENERATION_LABEL = "pod-template-generation"

# Daemon pods tolerate node problems, because they may provide the node's networking or repair it.
_AUTOMATIC_TOLERATIONS = (
    (NOT_READY_TAINT, NO_EXECUTE),
    (UNREACHABLE_TAINT, NO_EXECUTE),
    (taints.DISK_PRESSURE, NO_SCHEDULE),
    (taints.MEMORY_PRESSURE, NO_SCHEDULE),
    (taints.PID_PRESSURE, NO_SCHEDULE),
    (taints.UNSCHEDULABLE, NO_SCHEDULE),
)


class NodeEligibility(NamedTuple):
    """Whether a node should get a daemon pod, and whether one that is there may stay."""

    run: bool
    keep: bool


class DaemonPod(NamedTuple):
    """The scheduling constraints of a DaemonSet's pod."""

    node_name: str
    affinity: RequiredNodeAffinity
    tolerations: Sequence[Object]

    def verdict(self, node: Object) -> NodeEligibility:
        """Return whether a pod should be created on *node* and whether an existing one may keep running.

        An untolerated NoSchedule taint prevents new pods. An untolerated NoExecute taint also evicts running ones.
        """
        if self.node_name not in ("", node["metadata"]["name"]) or not self.affinity.matches(node):
            return NodeEligibility(run=False, keep=False)
        present = node["spec"].get("taints") or ()
        is_closed = any(taint["key"] == NOT_EXPORTED_TAINT for taint in present)
        if not is_closed and find_untolerated_taint(present, self.tolerations) is None:
            return NodeEligibility(run=True, keep=True)
        drives_out = find_untolerated_taint(present, self.tolerations, (NO_EXECUTE,))
        return NodeEligibility(run=False, keep=drives_out is None)


class NodeFacts(NamedTuple):
    """A node's eligibility, and whether the template's affinity selects it."""

    name: str
    is_selected: bool
    run: bool
    keep: bool


def node_facts(node: Object, template: Object) -> NodeFacts:
    """Return what a DaemonSet with this pod template needs to know about a node."""
    pattern = daemon_pod({"spec": {"template": template}})
    return NodeFacts(node["metadata"]["name"], pattern.affinity.matches(node), *pattern.verdict(node))


class PodFacts(NamedTuple):
    """What a DaemonSet needs to know about a pod. It `is_running` unless it is terminal or being deleted."""

    is_running: bool
    is_ready: bool
    is_available: bool
    is_updated: bool


def pod_facts(pod: Object, digest: str, generation: int | None, min_ready: int, now: int) -> PodFacts:
    """Return the facts about a pod at the time *now*."""
    is_running = not is_terminal(pod) and "deletionTimestamp" not in pod["metadata"]
    is_available = is_pod_available(pod, min_ready, now)
    return PodFacts(is_running, is_pod_ready(pod), is_available, is_updated(pod, digest, generation))


def occupied_node(pod: Object) -> str | None:
    """Return the pod's target node. A terminal pod that is being deleted has none, because it can be replaced."""
    return None if is_terminal(pod) and "deletionTimestamp" in pod["metadata"] else target_node(pod)


def daemon_pod(daemon_set: Object) -> DaemonPod:
    """Extract the scheduling constraints from the DaemonSet's pod template."""
    spec = daemon_set["spec"]["template"]["spec"]
    tolerations = with_automatic_tolerations(spec.get("tolerations") or (), host_network=bool(spec.get("hostNetwork")))
    return DaemonPod(spec.get("nodeName", ""), required_node_affinity({"spec": spec}), tolerations)


def with_automatic_tolerations(tolerations: Sequence[Object], *, host_network: bool) -> list[Object]:
    """Return *tolerations* plus those that every daemon pod gets (AddOrUpdateDaemonPodTolerations).

    An existing matching toleration loses its tolerationSeconds.
    """
    # A network plugin uses the host network and must start before the node's pod network is available.
    desired = (
        [*_AUTOMATIC_TOLERATIONS, (taints.NETWORK_UNAVAILABLE, NO_SCHEDULE)] if host_network else _AUTOMATIC_TOLERATIONS
    )
    result = list(tolerations)
    for key, effect in desired:
        automatic = {"key": key, "operator": "Exists", "effect": effect}
        same = [index for index, present in enumerate(result) if _same_toleration(present, automatic)]
        for index in same:
            # Drop tolerationSeconds so that the pod is never evicted.
            result[index] = automatic
        if not same:
            result.append(automatic)
    return result


def _same_toleration(left: Object, right: Object) -> bool:
    return all((left.get(name) or "") == (right.get(name) or "") for name in ("key", "effect", "operator", "value"))


def template_generation(daemon_set: Object) -> int | None:
    """Return the template generation from the annotation, or None if it is missing or invalid."""
    text = (daemon_set["metadata"].get("annotations") or {}).get(TEMPLATE_GENERATION, "")
    return int(text) if text.isascii() and text.isdigit() else None


def pod_template(daemon_set: Object, digest: str) -> Object:
    """Return the node-independent pod template. *digest* is the revision hash."""
    template = daemon_set["spec"]["template"]
    spec, metadata = template["spec"], template.get("metadata") or {}
    labels = dict(metadata.get("labels") or {})
    generation = template_generation(daemon_set)
    if generation is not None:
        labels[GENERATION_LABEL] = str(generation)
    labels[REVISION_HASH] = digest
    tolerations = with_automatic_tolerations(spec.get("tolerations") or (), host_network=bool(spec.get("hostNetwork")))
    return {
        **template,
        "metadata": {**metadata, "labels": labels},
        "spec": {**spec, "tolerations": tolerations},
    }


def for_node(template: Object, node: str) -> Object:
    """Return *template* with its required node affinity replaced by one that matches only *node*.

    Since 1.12, the scheduler binds daemon pods, and the controller pins each one with a metadata.name field match.
    """
    spec = template["spec"]
    affinity = spec.get("affinity") or {}
    node_affinity = affinity.get("nodeAffinity") or {}
    field = {"key": NAME_FIELD, "operator": "In", "values": [node]}
    required = {"nodeSelectorTerms": [{"matchFields": [field]}]}
    # The required terms were already applied when the nodes were selected. Preferred terms are kept.
    node_affinity = {**node_affinity, "requiredDuringSchedulingIgnoredDuringExecution": required}
    return {**template, "spec": {**spec, "affinity": {**affinity, "nodeAffinity": node_affinity}}}


def target_node(pod: Object) -> str | None:
    """Return the node that a daemon pod runs on or is pinned to, or None (GetTargetNodeName)."""
    spec = pod["spec"]
    if spec.get("nodeName"):
        return spec["nodeName"]
    node_affinity = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    required = node_affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or {}
    for term in required.get("nodeSelectorTerms") or ():
        for field in term.get("matchFields") or ():
            if field["key"] == NAME_FIELD and field["operator"] == "In":
                # Written by `for_node` with exactly one value.
                return field["values"][0] if len(field["values"]) == 1 else None
    return None


def is_updated(pod: Object, digest: str, generation: int | None) -> bool:
    """Return whether the pod was created from the current template."""
    labels = pod["metadata"].get("labels") or {}
    # Accept either label so that upgrading the controller does not replace all pods.
    if generation is not None and labels.get(GENERATION_LABEL) == str(generation):
        return True
    return labels.get(REVISION_HASH) == digest


def oldest_first(pod: Object) -> tuple[bool, int, str]:
    """Return a sort key that puts scheduled pods first, then the oldest (podByCreationTimestampAndPhase)."""
    metadata = pod["metadata"]
    # Unscheduled pods are the cheapest to delete.
    return not pod["spec"].get("nodeName"), parse_time(metadata["creationTimestamp"]), metadata["name"]


def max_surge(daemon_set: Object, nodes: int) -> int:
    """Return how many of *nodes* may have two pods during a rolling update, rounded up."""
    return scaled_value(_rolling_update_spec(daemon_set).get("maxSurge"), nodes, round_up=True)


def max_unavailable(daemon_set: Object, nodes: int) -> int:
    """Return how many of *nodes* may have an unavailable pod during a rolling update, rounded up."""
    return scaled_value(_rolling_update_spec(daemon_set).get("maxUnavailable"), nodes, round_up=True)


def _rolling_update_spec(daemon_set: Object) -> Object:
    strategy = daemon_set["spec"].get("updateStrategy") or {}
    # OnDelete has no rolling update settings.
    if strategy.get("type") != "RollingUpdate":
        return {}
    return strategy.get("rollingUpdate") or {}

"""Topology spread constraints as the scheduler reads them (kubernetes: plugins/podtopologyspread/common.go)."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.component_helpers.node_affinity import RequiredNodeAffinity
from k8scourse.kube.component_helpers.tolerations import Toleration, find_untolerated_taint
from k8scourse.kube.machinery.labels import Selector, selector_from
from k8scourse.kube.machinery.well_known import HOSTNAME_LABEL, ZONE_LABEL

Labels = Mapping[str, str]

# These are soft constraints because a cluster may be too small to spread pods.
SYSTEM_DEFAULT_CONSTRAINTS: tuple[Mapping[str, Any], ...] = (
    {"topologyKey": HOSTNAME_LABEL, "whenUnsatisfiable": "ScheduleAnyway", "maxSkew": 3},
    {"topologyKey": ZONE_LABEL, "whenUnsatisfiable": "ScheduleAnyway", "maxSkew": 5},
)
"""Applied to pods of a Service, ReplicaSet, ReplicationController or StatefulSet that specify no constraints."""


class SpreadConstraint(NamedTuple):
    """One constraint with its defaults filled in."""

    max_skew: int
    topology_key: str
    selector: Selector
    selects_everything: bool
    """Whether the selector is empty: it then matches the incoming pod, but no pod is counted."""
    min_domains: int = 1
    honor_affinity: bool = True
    """nodeAffinityPolicy Honor: nodes that the pod's nodeSelector and nodeAffinity exclude do not count."""
    honor_taints: bool = False
    """nodeTaintsPolicy Honor: nodes with a taint that the pod does not tolerate do not count."""

    def counts(self, labels: Labels) -> bool:
        """Whether a pod with *labels* counts in its domain."""
        # countPodsMatchSelector: an empty selector counts nothing, though selectors elsewhere match everything.
        return not self.selects_everything and self.selector.matches(labels)

    def includes(
        self, node: Mapping[str, Any], required: RequiredNodeAffinity, tolerations: Sequence[Toleration]
    ) -> bool:
        """Return whether *node* is eligible for a pod with the given node affinity and tolerations."""
        # An empty affinity matches every node, so skip the check.
        if self.honor_affinity and not required.is_empty and not required.matches(node):
            return False
        if not self.honor_taints:
            return True
        return find_untolerated_taint(node.get("spec", {}).get("taints") or (), tolerations) is None


def read_constraints(
    constraints: Iterable[Mapping[str, Any]], pod_labels: Labels, action: str
) -> tuple[SpreadConstraint, ...]:
    """Parse the constraints whose whenUnsatisfiable is *action* (DoNotSchedule or ScheduleAnyway)."""
    return tuple(
        _parse_constraint(constraint, pod_labels)
        for constraint in constraints
        if constraint.get("whenUnsatisfiable") == action
    )


def _parse_constraint(constraint: Mapping[str, Any], pod_labels: Labels) -> SpreadConstraint:
    selector = _with_match_label_keys(constraint, pod_labels)
    return SpreadConstraint(
        max_skew=constraint["maxSkew"],
        topology_key=constraint["topologyKey"],
        selector=selector_from(selector),
        selects_everything=is_empty_selector(selector),
        min_domains=constraint.get("minDomains") or 1,
        honor_affinity=constraint.get("nodeAffinityPolicy") != "Ignore",
        honor_taints=constraint.get("nodeTaintsPolicy") == "Honor",
    )


def is_empty_selector(selector: Mapping[str, Any] | None) -> bool:
    """Whether a label selector is present but empty."""
    return selector is not None and not selector.get("matchLabels") and not selector.get("matchExpressions")


def _with_match_label_keys(constraint: Mapping[str, Any], pod_labels: Labels) -> Mapping[str, Any] | None:
    """Return the labelSelector extended with the pod's values for matchLabelKeys, or None if there is no selector."""
    selector = constraint.get("labelSelector")
    # Keys that the pod does not have are ignored.
    keys = [key for key in constraint.get("matchLabelKeys") or () if key in pod_labels]
    # Without a selector nothing is counted, and keys alone don't change that.
    if selector is None or not keys:
        return selector
    own = [{"key": key, "operator": "In", "values": [pod_labels[key]]} for key in keys]
    return {**selector, "matchExpressions": [*(selector.get("matchExpressions") or ()), *own]}


def default_constraints(selector: Mapping[str, Any], action: str) -> tuple[SpreadConstraint, ...]:
    """Return the built-in constraints for *action*, using the *selector* of the pod's Services and owner."""
    return read_constraints(
        # Only the selector differs from pod to pod; the built-in skews are the same for all.
        ({**constraint, "labelSelector": selector} for constraint in SYSTEM_DEFAULT_CONSTRAINTS),
        {},
        action,
    )

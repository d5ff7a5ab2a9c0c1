"""The default profile: plugins in their order, with the weights of their scores.

Source: kubernetes: pkg/scheduler/apis/config/v1/default_plugins.go
"""

from dataclasses import dataclass

from k8scourse.kube.scheduler.framework import Plugin, PluginScope
from k8scourse.kube.scheduler.not_simulated import NOT_SIMULATED
from k8scourse.kube.scheduler.plugins.default_binder import DefaultBinder
from k8scourse.kube.scheduler.plugins.default_preemption import DefaultPreemption
from k8scourse.kube.scheduler.plugins.dynamic_resources import DynamicResources
from k8scourse.kube.scheduler.plugins.image_locality import ImageLocality
from k8scourse.kube.scheduler.plugins.inter_pod_affinity import InterPodAffinity
from k8scourse.kube.scheduler.plugins.node_affinity import NodeAffinity
from k8scourse.kube.scheduler.plugins.node_name import NodeName
from k8scourse.kube.scheduler.plugins.node_ports import NodePorts
from k8scourse.kube.scheduler.plugins.node_resources_balanced_allocation import NodeResourcesBalancedAllocation
from k8scourse.kube.scheduler.plugins.node_resources_fit import NodeResourcesFit
from k8scourse.kube.scheduler.plugins.node_unschedulable import NodeUnschedulable
from k8scourse.kube.scheduler.plugins.node_volume_limits import NodeVolumeLimits
from k8scourse.kube.scheduler.plugins.pod_topology_spread import PodTopologySpread
from k8scourse.kube.scheduler.plugins.priority_sort import PrioritySort
from k8scourse.kube.scheduler.plugins.scheduling_gates import SchedulingGates
from k8scourse.kube.scheduler.plugins.taint_toleration import TaintToleration
from k8scourse.kube.scheduler.plugins.volume_binding import VolumeBinding
from k8scourse.kube.scheduler.plugins.volume_restrictions import VolumeRestrictions
from k8scourse.kube.scheduler.plugins.volume_zone import VolumeZone

DEFAULT_SCHEDULER = "default-scheduler"

# Filter order determines which rejection is reported for a node.
MULTI_POINT: tuple[tuple[str, int], ...] = (
    ("SchedulingGates", 0),
    ("PrioritySort", 0),
    ("NodeUnschedulable", 0),
    ("NodeName", 0),
    ("TaintToleration", 3),
    ("NodeAffinity", 2),
    ("NodePorts", 0),
    ("NodeResourcesFit", 1),
    ("VolumeRestrictions", 0),
    ("NodeVolumeLimits", 0),
    ("VolumeBinding", 0),
    ("VolumeZone", 0),
    ("PodTopologySpread", 2),
    ("InterPodAffinity", 2),
    ("DynamicResources", 2),
    ("DefaultPreemption", 0),
    ("NodeResourcesBalancedAllocation", 1),
    ("ImageLocality", 1),
    ("DefaultBinder", 0),
    ("NodeDeclaredFeatures", 0),
)
"""Every default plugin of 1.36 in order, with the weight of its score (0: it has none)."""

_PLUGINS: tuple[type[Plugin], ...] = (
    SchedulingGates,
    PrioritySort,
    NodeUnschedulable,
    NodeName,
    TaintToleration,
    NodeAffinity,
    NodePorts,
    NodeResourcesFit,
    VolumeRestrictions,
    NodeVolumeLimits,
    VolumeBinding,
    VolumeZone,
    PodTopologySpread,
    InterPodAffinity,
    DynamicResources,
    DefaultPreemption,
    NodeResourcesBalancedAllocation,
    ImageLocality,
    DefaultBinder,
)


@dataclass(frozen=True)
class Profile:
    """A scheduler's plugins, grouped by extension point."""

    plugins: tuple[Plugin, ...]
    weights: dict[str, int]

    def __post_init__(self) -> None:
        """Sort the plugins by extension point."""
        filters = tuple(plugin for plugin in self.plugins if plugin.filters)
        # The dataclass is frozen.
        object.__setattr__(self, "filters", filters)
        object.__setattr__(self, "scorers", tuple(plugin for plugin in self.plugins if plugin.scores))

    filters: tuple[Plugin, ...] = ()
    scorers: tuple[Plugin, ...] = ()

    def plugin(self, name: str) -> Plugin:
        """Return the plugin called *name*, or raise KeyError."""
        for plugin in self.plugins:
            if plugin.name == name:
                return plugin
        raise KeyError(name)


def _validated_weights() -> dict[str, int]:
    # Runs at import time to catch plugins that are neither implemented nor listed in NOT_SIMULATED.
    weights = dict(MULTI_POINT)
    known = {plugin.name for plugin in _PLUGINS}
    missing = weights.keys() - known - NOT_SIMULATED.keys()
    if missing:
        raise LookupError(f"plugins neither implemented nor listed in NOT_SIMULATED: {sorted(missing)}")
    return weights


DEFAULT_PROFILE = Profile(tuple(plugin() for plugin in _PLUGINS), _validated_weights())

CLUSTER_FILTERS = tuple(plugin for plugin in DEFAULT_PROFILE.filters if plugin.reads is PluginScope.CLUSTER)
"""Filters that read cluster-wide state. They run after the node-local filters."""

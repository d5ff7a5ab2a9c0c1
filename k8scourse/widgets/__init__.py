"""Interactive notebook widgets, built with anywidget as thin wrappers around the views.

Lower layers do not import this package, because an autograder has no ipywidgets.
"""

from typing import TYPE_CHECKING

from k8scourse._lazy import lazy_exports

if TYPE_CHECKING:
    from k8scourse.course.experiments.controls import Control
    from k8scourse.widgets.access_matrix import AccessMatrix
    from k8scourse.widgets.comparison import Comparison
    from k8scourse.widgets.escalation_graph import EscalationGraph
    from k8scourse.widgets.etcd_performance import EtcdPerformance
    from k8scourse.widgets.layer_stack import LayerStack
    from k8scourse.widgets.live_picture import LivePicture, MetadataView, ObjectGraph, RoleGraph
    from k8scourse.widgets.manifest_editor import ManifestEditor
    from k8scourse.widgets.match_table import MatchTable
    from k8scourse.widgets.policy_graph import PolicyGraph
    from k8scourse.widgets.raft_visualizer import RaftVisualizer
    from k8scourse.widgets.scaling_timeline import ScalingTimeline
    from k8scourse.widgets.storage_map import StorageMap
    from k8scourse.widgets.task_workbench import TaskWorkbench
    from k8scourse.widgets.traffic_split import TrafficSplit
    from k8scourse.widgets.who_can import WhoCan
    from k8scourse.widgets.workbench import Terminal, Workbench

__all__ = [
    "AccessMatrix",
    "Comparison",
    "Control",
    "EscalationGraph",
    "EtcdPerformance",
    "LayerStack",
    "LivePicture",
    "ManifestEditor",
    "MatchTable",
    "MetadataView",
    "ObjectGraph",
    "PolicyGraph",
    "RaftVisualizer",
    "RoleGraph",
    "ScalingTimeline",
    "StorageMap",
    "TaskWorkbench",
    "Terminal",
    "TrafficSplit",
    "WhoCan",
    "Workbench",
]

_EXPORTS = {
    "AccessMatrix": "k8scourse.widgets.access_matrix",
    "Comparison": "k8scourse.widgets.comparison",
    "LivePicture": "k8scourse.widgets.live_picture",
    "Control": "k8scourse.course.experiments.controls",
    "EscalationGraph": "k8scourse.widgets.escalation_graph",
    "EtcdPerformance": "k8scourse.widgets.etcd_performance",
    "TaskWorkbench": "k8scourse.widgets.task_workbench",
    "ManifestEditor": "k8scourse.widgets.manifest_editor",
    "MatchTable": "k8scourse.widgets.match_table",
    "ObjectGraph": "k8scourse.widgets.live_picture",
    "MetadataView": "k8scourse.widgets.live_picture",
    "LayerStack": "k8scourse.widgets.layer_stack",
    "PolicyGraph": "k8scourse.widgets.policy_graph",
    "RoleGraph": "k8scourse.widgets.live_picture",
    "RaftVisualizer": "k8scourse.widgets.raft_visualizer",
    "ScalingTimeline": "k8scourse.widgets.scaling_timeline",
    "StorageMap": "k8scourse.widgets.storage_map",
    "TrafficSplit": "k8scourse.widgets.traffic_split",
    "WhoCan": "k8scourse.widgets.who_can",
    "Terminal": "k8scourse.widgets.workbench",
    "Workbench": "k8scourse.widgets.workbench",
}

__getattr__, __dir__ = lazy_exports(__name__, _EXPORTS)

"""A deterministic Kubernetes simulator and a Jupyter course built on it.

The names in `__all__` are the public API. They are imported on first use, so `import k8scourse` is fast.
`ManifestEditor` can be imported from here too. It is not in `__all__`, because it loads ipywidgets.
"""

from typing import TYPE_CHECKING, Any

from k8scourse._lazy import import_without_gc, lazy_exports

if TYPE_CHECKING:
    from k8scourse.analysis.explanation import Explanation
    from k8scourse.analysis.status.result import Status
    from k8scourse.analysis.what_if.impact import Impact
    from k8scourse.api import Cluster
    from k8scourse.cluster.snapshot import ClusterSnapshot
    from k8scourse.decisions.decision import DecisionError
    from k8scourse.errors import K8sCourseError
    from k8scourse.host.export_files import ExportError
    from k8scourse.host.workspace import HostWorkspace, MemoryWorkspace, Workspace
    from k8scourse.kube.client.watches import Watch
    from k8scourse.kube.etcd.store import RevisionCompactedError
    from k8scourse.kube.kubectl import Output
    from k8scourse.kube.kubectl.output import CommandError
    from k8scourse.kube.machinery.manifest_error import ManifestError
    from k8scourse.kube.machinery.status import ApiError
    from k8scourse.kube.machinery.unknown import Unknown, UnknownResultError
    from k8scourse.simulation.engine import StepLimitError

__version__ = "0.10.0"

__all__ = [
    "ApiError",
    "Cluster",
    "ClusterSnapshot",
    "CommandError",
    "DecisionError",
    "Explanation",
    "ExportError",
    "HostWorkspace",
    "Impact",
    "K8sCourseError",
    "ManifestError",
    "MemoryWorkspace",
    "Output",
    "RevisionCompactedError",
    "Status",
    "StepLimitError",
    "Unknown",
    "UnknownResultError",
    "Watch",
    "Workspace",
    "__version__",
]

_EXPORTS = {
    "ApiError": "k8scourse.kube.machinery.status",
    "Cluster": "k8scourse.api",
    "CommandError": "k8scourse.kube.kubectl.output",
    "DecisionError": "k8scourse.decisions.decision",
    "Explanation": "k8scourse.analysis.explanation",
    "ExportError": "k8scourse.host.export_files",
    "HostWorkspace": "k8scourse.host.workspace",
    "Impact": "k8scourse.analysis.what_if.impact",
    "K8sCourseError": "k8scourse.errors",
    "ManifestEditor": "k8scourse.widgets.manifest_editor",
    "ManifestError": "k8scourse.kube.machinery.manifest_error",
    "MemoryWorkspace": "k8scourse.host.workspace",
    "Output": "k8scourse.kube.kubectl",
    "ClusterSnapshot": "k8scourse.cluster.snapshot",
    "RevisionCompactedError": "k8scourse.kube.etcd.store",
    "Status": "k8scourse.analysis.status.result",
    "StepLimitError": "k8scourse.simulation.engine",
    "Unknown": "k8scourse.kube.machinery.unknown",
    "UnknownResultError": "k8scourse.kube.machinery.unknown",
    "Watch": "k8scourse.kube.client.watches",
    "Workspace": "k8scourse.host.workspace",
    "expect": "k8scourse.expect",
}
"""The module of each public name."""

__getattr__, __dir__ = lazy_exports(__name__, _EXPORTS)


def load_ipython_extension(shell: Any) -> None:
    """Register the course's magics, such as %%answer. IPython calls this for `%load_ext k8scourse`."""
    import_without_gc("k8scourse.widgets.magics").load_ipython_extension(shell)

"""Renders cluster snapshots as JSON, static HTML, and text.

Each topic has its own subpackage. The public names are imported lazily because each topic depends on a large part of
the simulator.
"""

from typing import TYPE_CHECKING

from k8scourse._lazy import lazy_exports

if TYPE_CHECKING:
    from k8scourse.views import access, images, policies
    from k8scourse.views.autoscaling.decision_timeline import scaling_timeline
    from k8scourse.views.deletion.consequences import what_would_be_deleted
    from k8scourse.views.drawing.scatter import scatter_plot
    from k8scourse.views.storage.match_table import match_table

__all__ = [
    "access",
    "images",
    "match_table",
    "policies",
    "scaling_timeline",
    "scatter_plot",
    "what_would_be_deleted",
]

_LAZY_IMPORTS = {
    "access": "k8scourse.views.access",
    "images": "k8scourse.views.images",
    "policies": "k8scourse.views.policies",
    "scaling_timeline": "k8scourse.views.autoscaling.decision_timeline",
    "scatter_plot": "k8scourse.views.drawing.scatter",
    "match_table": "k8scourse.views.storage.match_table",
    "what_would_be_deleted": "k8scourse.views.deletion.consequences",
}
"""Maps each public name to the submodule that defines it."""

__getattr__, __dir__ = lazy_exports(__name__, _LAZY_IMPORTS)

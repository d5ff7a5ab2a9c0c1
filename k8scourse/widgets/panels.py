"""The pictures that a workbench can show beside its editor."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

import traitlets

from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.drawing.markup import element
from k8scourse.widgets.base import CourseWidget, Message
from k8scourse.widgets.live_picture import LivePicture

if TYPE_CHECKING:
    from k8scourse.api import Cluster

Panel = Callable[["Cluster"], CourseWidget]
"""Creates the picture for a cluster."""


class Placeholder(CourseWidget):
    """Says what must exist before a picture can be drawn."""

    _renderer = traitlets.Unicode("view").tag(sync=True)
    title = traitlets.Unicode("Picture").tag(sync=True)

    def __init__(self, cluster: Cluster, text: str) -> None:
        super().__init__(cluster, html=element("p", text, class_="k8s-hint"))

    def refresh(self) -> None:
        pass


class PanelTabs:
    """The selected one of several pictures. It is updated on request, so that drawing never delays a command."""

    def __init__(self, panels: Mapping[str, Panel]) -> None:
        self._panels = panels
        self._selected = next(iter(panels), "")
        self._drawn: object = None
        self.draft: tuple[str, str] = ("", "")
        """The path and the text of the manifest that is being edited, for the preview."""
        self.widget: CourseWidget | None = None

    def describe(self) -> Message:
        """Return the titles, the selected one, and the model ID of its widget."""
        return {"titles": list(self._panels), "selected": self._selected, "id": self.widget and self.widget.model_id}

    def is_stale(self, cluster: Cluster) -> bool:
        """Return whether the cluster has changed since the picture was drawn."""
        return bool(self._panels) and self._drawn != (_state(cluster), self.draft)

    def select(self, title: str, cluster: Cluster) -> None:
        """Show another picture."""
        if title in self._panels and title != self._selected:
            self._selected = title
            self.close()
            self.update(cluster)

    def update(self, cluster: Cluster) -> None:
        """Draw the present state."""
        if not self.is_stale(cluster):
            return
        # Some pictures are about a particular object, which may have been created since.
        if self.widget is not None and (self.widget.cluster is not cluster or isinstance(self.widget, Placeholder)):
            self.close()
        try:
            if self.widget is None:
                self.widget = self._panels[self._selected](cluster)
            else:
                self.widget.refresh()
        except ApiError as error:
            self.close()
            self.widget = Placeholder(cluster, f"The picture cannot be drawn now: {error}")
        self.widget.stop_updates()
        if isinstance(self.widget, LivePicture):
            self.widget.show_preview(self.draft[0])
        self._drawn = _state(cluster), self.draft

    def close(self) -> None:
        """Close the widget."""
        if self.widget is not None:
            self.widget.close()
        self.widget = None
        self._drawn = None


def _state(cluster: Cluster) -> object:
    return cluster, cluster.revision, cluster.view.images_revision, cluster.view.visitors and cluster.now


# The other pictures are imported when they are first shown.


def _connections(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.policy_graph import PolicyGraph

    return PolicyGraph(cluster)


def _permissions(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.access_matrix import AccessMatrix

    bindings = cluster.view.informers.list("rolebindings.rbac.authorization.k8s.io")
    namespaces = [binding["metadata"]["namespace"] for binding in bindings]
    namespace = next((name for name in namespaces if not name.startswith("kube-")), None)
    return AccessMatrix(cluster, namespace=namespace)


def _storage(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.storage_map import StorageMap

    return StorageMap(cluster)


def _scaling(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.scaling_timeline import ScalingTimeline

    for kind in ("scaledobjects.keda.sh", "horizontalpodautoscalers.autoscaling"):
        for autoscaler in cluster.view.informers.list(kind):
            metadata = autoscaler["metadata"]
            name = metadata["name"] if kind.endswith("keda.sh") else f"hpa/{metadata['name']}"
            return ScalingTimeline(cluster, name, namespace=metadata["namespace"])
    return Placeholder(cluster, "The autoscaler's decisions appear here once a ScaledObject or an HPA exists.")


def _layers(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.layer_explorer import LayerExplorer

    if not cluster.view.images_revision or not cluster.control.image_builder.names:
        return Placeholder(cluster, "The layers of your image appear here after you select Build.")
    return LayerExplorer(cluster, cluster.control.image_builder.names[-1])


def _owners(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.object_graph import ObjectGraph

    return ObjectGraph(cluster)


def _traffic(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.traffic_split import TrafficSplit

    return TrafficSplit(cluster)


def _shop(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.storefront import Storefront

    return Storefront(cluster)


PANELS: Mapping[str, Panel] = {
    "Cluster": LivePicture,
    "Connections": _connections,
    "Permissions": _permissions,
    "Storage": _storage,
    "Scaling": _scaling,
    "Layers": _layers,
    "Owners": _owners,
    "Traffic": _traffic,
    "Shop": _shop,
}
"""The pictures by title, as named under `panels` in a task."""

"""The pictures that a workbench can show beside its editor."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

import traitlets

from k8scourse import widgets
from k8scourse.kube.machinery.status import ApiError
from k8scourse.views.drawing.markup import element
from k8scourse.views.live.scene import is_system
from k8scourse.widgets.base import CourseWidget, Message
from k8scourse.widgets.live_picture import LivePicture, unstored_state

if TYPE_CHECKING:
    from k8scourse.api import Cluster

Panel = Callable[["Cluster"], CourseWidget]
"""Creates the picture for a cluster."""


class Placeholder(CourseWidget):
    """Says what must exist before a picture can be drawn."""

    _renderer = traitlets.Unicode("view").tag(sync=True)
    title = traitlets.Unicode("Picture").tag(sync=True)

    def __init__(self, cluster: Cluster, text: str) -> None:
        super().__init__(cluster, html=element("p", text, class_="k8s-lp-hint"))

    def refresh(self) -> None:
        pass


class PanelTabs:
    """The selected one of several pictures. It is updated on request, so that drawing never delays a command."""

    def __init__(self, panels: Mapping[str, Panel]) -> None:
        self._panels = panels
        self._selected = next(iter(panels), "")
        self._drawn: object = None
        self._subject: object = None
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
        # Some pictures are about a particular object or namespace, and follow the learner to another one.
        subject = cluster, _SUBJECTS[self._selected](cluster) if self._selected in _SUBJECTS else None
        if subject != self._subject or isinstance(self.widget, Placeholder):
            self.close()
        self._subject = subject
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
    return cluster, cluster.revision, unstored_state(cluster), cluster.view.visitors and cluster.now


def _namespace_of_last_binding(cluster: Cluster) -> str | None:
    bindings = cluster.view.informers.list("rolebindings.rbac.authorization.k8s.io")
    own = [binding["metadata"] for binding in bindings if not is_system(binding)]
    return max(own, key=lambda metadata: int(metadata["resourceVersion"]))["namespace"] if own else None


def _last_autoscaler(cluster: Cluster) -> tuple[str, str] | None:
    for resource, prefix in (("scaledobjects.keda.sh", ""), ("horizontalpodautoscalers.autoscaling", "hpa/")):
        if autoscalers := cluster.view.informers.list(resource):
            metadata = autoscalers[-1]["metadata"]
            return metadata["namespace"], prefix + metadata["name"]
    return None


_SUBJECTS = {"Permissions": _namespace_of_last_binding, "Scaling": _last_autoscaler}


# The pictures are imported when they are first shown.


@dataclass(frozen=True)
class LivePanel:
    """Creates the subclass of `LivePicture` that has the given name."""

    name: str
    has_history: bool = True
    hides_causes: bool = False

    def __call__(self, cluster: Cluster) -> CourseWidget:
        return getattr(widgets, self.name)(cluster, has_history=self.has_history, hides_causes=self.hides_causes)


def _permissions(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.access_matrix import AccessMatrix

    matrix = AccessMatrix(cluster, namespace=_namespace_of_last_binding(cluster))
    if matrix.has_subjects:
        return matrix
    matrix.close()
    return Placeholder(cluster, "Once you bind a role, this table shows who may do what.")


def _scaling(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.scaling_timeline import ScalingTimeline

    if autoscaler := _last_autoscaler(cluster):
        namespace, name = autoscaler
        return ScalingTimeline(cluster, name, namespace=namespace)
    return Placeholder(cluster, "The autoscaler's decisions appear here once a ScaledObject or an HPA exists.")


def _shop(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.shop_picture import ShopPicture

    return ShopPicture(cluster, has_history=False)


PANELS: Mapping[str, Panel] = {
    "Cluster": LivePanel("LivePicture"),
    "Metadata": LivePanel("MetadataView"),
    "Raft": LivePanel("RaftVisualizer"),
    "Connections": LivePanel("PolicyGraph"),
    "Roles": LivePanel("RoleGraph"),
    "Permissions": _permissions,
    "Storage": LivePanel("StorageMap"),
    "Scaling": _scaling,
    "Layers": LivePanel("LayerStack"),
    "Owners": LivePanel("ObjectGraph"),
    "Traffic": LivePanel("TrafficSplit"),
    "Shop": _shop,
}
"""The pictures by title, as named under `panels` in a task."""


def find_panel(title: str, *, hides_causes: bool = False) -> Panel:
    """Return the picture with a title. One that hides causes also omits the history, in which the fault was planted."""
    panel = PANELS[title]
    if hides_causes and isinstance(panel, LivePanel):
        return replace(panel, has_history=False, hides_causes=True)
    return panel

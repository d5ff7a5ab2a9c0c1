"""The pictures that a workbench can show beside its editor."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from pkgutil import resolve_name
from typing import TYPE_CHECKING

from k8scourse.analysis.manifests.dry_run import diagnostic
from k8scourse.analysis.reasons.words import plain
from k8scourse.analysis.system_objects import is_system
from k8scourse.cluster.origins import Reference
from k8scourse.kube.apiserver.users import AUTHENTICATED_GROUP
from k8scourse.kube.autoscaling.load.arrivals import Arrivals
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.process_record import ShownField
from k8scourse.messages.editor import Diagnostic
from k8scourse.messages.workbench import PanelStatus
from k8scourse.views.autoscaling.manifest_forecast import SCALERS, describes_load, forecast_html
from k8scourse.views.drawing.markup import Html, element
from k8scourse.views.live.preview import Preview, harm_sentences
from k8scourse.widgets.base import CourseWidget, Synced, ViewWidget
from k8scourse.widgets.drafts import Draft, Previewer, is_large
from k8scourse.widgets.frames import Marks
from k8scourse.widgets.live_picture import LivePicture, check_fields, unstored_state
from k8scourse.widgets.what_if_tab import TITLE as WHAT_IF
from k8scourse.widgets.what_if_tab import WhatIfCard

if TYPE_CHECKING:
    from k8scourse.api import Cluster
    from k8scourse.checking.task_session import TaskSession
    from k8scourse.cluster.base import BaseCluster

Panel = Callable[["Cluster"], CourseWidget]
"""Creates the picture for a cluster."""

PANELS_FOR_KIND: Mapping[str, tuple[str, ...]] = {
    "NetworkPolicy": ("Connections",),
    **dict.fromkeys(("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"), ("Roles", "Permissions")),
    **dict.fromkeys(("PersistentVolume", "PersistentVolumeClaim", "StorageClass"), ("Storage",)),
    "HTTPRoute": ("Traffic",),
    **dict.fromkeys(SCALERS, ("Chart", "Scaling")),
}
"""The titles of the pictures that show what an object of a kind does."""


class Placeholder(ViewWidget):
    """Says what must exist before a picture can be drawn."""

    title = Synced("Picture")

    def __init__(self, cluster: Cluster, text: str) -> None:
        super().__init__(cluster, html=element("p", text, class_="k8s-lp-hint"))

    def refresh(self) -> None:
        pass


class _PreviewCard(ViewWidget):
    """Stands in for a chart or a table while a manifest is being edited."""

    title = Synced("Preview")

    def __init__(self, cluster: Cluster) -> None:
        self.content = Html()
        super().__init__(cluster)
        self.stop_updates()

    def refresh(self) -> None:
        pass

    def show(self, caption: str, *, is_outdated: bool) -> None:
        """Show `content` below a caption."""
        heading = element("p", element("b", "Preview"), caption, class_="k8s-preview-caption", role="status")
        self.html = element("div", heading, self.content, class_="k8s-preview", data_outdated=str(is_outdated).lower())


class PanelTabs:
    """The selected one of several pictures. It is updated on request, so that drawing never delays a command.

    Args:
        panels: The pictures by title.
        hides_causes: Whether the learner is to find a fault, which a preview must not name.
        load: The requests with which an autoscaler is previewed.
        marks: Returns the goals that hold in the present.

    Attributes:
        draft: The manifest that is being edited. It always gets marks in the editor.
        shown_fields: The only settings that a picture which hides causes draws, or None once nothing is to be found.
        shows_preview: Whether the picture previews the draft's effect.
        offers_what_if: Whether the terminal has `course what-if`.
    """

    def __init__(
        self,
        panels: Mapping[str, Panel],
        *,
        hides_causes: bool = False,
        load: Arrivals | None = None,
        marks: Callable[[], Marks] = Marks,
    ) -> None:
        self._marks = marks
        self.shown_fields: frozenset[ShownField] | None = frozenset()
        self.shows_preview = True
        self.offers_what_if = True
        self._panels = panels
        self._hides_causes = hides_causes
        self._load = load
        self._selected = next(iter(panels), "")
        self._is_chosen = False
        self._namespace = ""
        self._drawn: object = None
        self._subject: object = None
        self._previewed: object = None
        self._card: _PreviewCard | None = None
        self._card_title = ""
        self._what_if: WhatIfCard | None = None
        self._shows_what_if = False
        self._forecast_for: Preview | None = None
        self.previewer = Previewer(hides_causes=hides_causes)
        self.draft: Draft | None = None
        self.widget: CourseWidget | None = None

    @property
    def shown(self) -> CourseWidget | None:
        """The widget that is on the screen."""
        if self._shows_what_if:
            return self._what_if
        return self._card if self._card_title else self.widget

    @property
    def has_pictures(self) -> bool:
        """Whether there is any tab."""
        return bool(self._panels)

    @property
    def selected(self) -> str:
        """The title of the selected picture."""
        return self._selected

    @property
    def live(self) -> LivePicture | None:
        """The selected picture, if it plays frames."""
        return self.widget if isinstance(self.widget, LivePicture) else None

    def static_html(self) -> str:
        """Return what is on the screen, for a page without a kernel."""
        if self.live and self.live.preview:
            return self.live.static_preview()
        return self.shown.static_html() if self.shown else ""

    def show_live(self, cluster: Cluster) -> None:
        """Change from a chart or a table to the first picture that plays frames, if there is one."""
        titles = [title for title, panel in self._panels.items() if isinstance(panel, LivePanel)]
        if titles and self.live is None:
            self.select(titles[0], cluster)
        self._card_title = ""

    def show_what_if(self, card: WhatIfCard | None) -> None:
        """Select a result of `course what-if` in a tab of its own, or close that tab."""
        if self._what_if:
            self._what_if.close()
        self._what_if = card
        self._shows_what_if = card is not None

    def leave_what_if(self) -> None:
        """Return to the picture, and keep the tab."""
        self._shows_what_if = False

    def check_what_if(self, work: object) -> None:
        """Close a result that was asked for before the user's present *work*, or mark one that time has overtaken."""
        if self._what_if and self._what_if.work != work:
            self.show_what_if(None)
        elif self._what_if:
            self._what_if.refresh()

    def describe(self, cluster: Cluster) -> PanelStatus:
        """Return the titles, the selected one, and the model ID of its widget."""
        return {
            "titles": [*self._panels, WHAT_IF] if self._what_if else list(self._panels),
            "selected": WHAT_IF if self._shows_what_if else self._card_title or self._selected,
            "id": self.shown.model_id if self.shown else None,
            "is_stale": self.is_stale(cluster),
        }

    def is_stale(self, cluster: Cluster) -> bool:
        """Return whether the cluster or the draft has changed since the picture was drawn, or a forecast is due."""
        is_current = (self._drawn, self._previewed) == (self._state(cluster), self._wanted_preview)
        return bool(self._panels) and (self._awaits_forecast or not is_current)

    def select(self, title: str, cluster: Cluster) -> None:
        """Show another picture. Until the next command, a preview does not change to one that fits it better."""
        self._shows_what_if = title == WHAT_IF and self._what_if is not None
        if title not in self._panels:
            return
        self._is_chosen = self.draft is not None
        if title != self._selected:
            self._selected = title
            self.close()
        self.update_preview(cluster)

    def replace(self, panels: Mapping[str, Panel], selected: str) -> None:
        """Offer other pictures, and select one of them. The next `update` draws it."""
        if panels[selected] != self._panels[self._selected]:
            self.close()
        self._panels = panels
        self._selected = selected

    def update(self, cluster: Cluster) -> None:
        """Draw the present state and the preview. A forecast takes longer, and follows with the next call."""
        if self._awaits_forecast and self._previewed == self._wanted_preview:
            self._draw_forecast(cluster)
        if self.is_stale(cluster):
            self.update_preview(cluster)

    def update_preview(self, cluster: Cluster) -> None:
        """Do the same as `update`, but leave any forecast for later."""
        self.previewer.update(cluster, self._wanted_preview)
        if not self._panels:
            return
        preview = self.previewer.preview
        self._is_chosen &= self.draft is not None
        title = self._fitting_title(preview) if preview and not self._is_chosen else self._selected
        # The picture of the present stays behind a card, so that it can play what Apply does.
        self._card_title = title if preview and self._has_card(title, preview) else ""
        if title != self._selected and not self._card_title:
            self._selected = title
            self.close()
        if self._drawn != self._state(cluster):
            self._draw(cluster)
        if isinstance(self.widget, LivePicture):
            self.widget.show_preview(None if self._card_title else preview, is_outdated=self.previewer.is_outdated)
        if preview and self._card_title:
            self._draw_card(cluster, preview)
        self._previewed = self._wanted_preview

    @property
    def _wanted_preview(self) -> Draft | None:
        return self.draft if self.shows_preview else None

    def diagnose_draft(self, cluster: Cluster) -> list[Diagnostic]:
        """Return the editor's marks for the draft, and preview it if that is wanted."""
        if self._previewed != self._wanted_preview and self._panels and is_large(cluster):
            # The picture is now stale, so the page asks for it as soon as the typing pauses.
            self.previewer.update(cluster, self.draft, has_preview=False)
            return self.previewer.diagnostics
        self.update_preview(cluster)
        self.previewer.update(cluster, self.draft, has_preview=self.shows_preview)
        preview = self.previewer.preview
        has_caption = self.live is not None and self.live.preview is not None
        if has_caption or not (preview and self.shows_preview) or self.previewer.is_outdated:
            return self.previewer.diagnostics
        # This picture has no preview, so the editor says whom the edit would harm.
        marks = [
            diagnostic(preview.text, 1, 1, f"After Apply: {plain(text)}", "warning") for text in harm_sentences(preview)
        ]
        return [*self.previewer.diagnostics, *marks]

    def _fitting_title(self, preview: Preview) -> str:
        """Return the picture that shows the effect of the edited kinds, preferring the selected one."""
        titles = []
        for write in preview.edits if self._selected in PANELS else ():
            titles += [title for title in PANELS_FOR_KIND.get(write.key.partition("/")[0], ()) if title in self._panels]
        # A forecast for an example load must not take the place of the picture by itself.
        if self._hides_causes or not (self._load or describes_load(preview.text)):
            titles = [title for title in titles if title != "Chart" or title == self._selected]
        return titles[0] if titles and self._selected not in titles else self._selected

    def _has_card(self, title: str, preview: Preview) -> bool:
        if title == "Chart":
            return _scaler_of(preview) is not None and not self._hides_causes
        return title == "Permissions" and bool(preview.edits)

    @property
    def _awaits_forecast(self) -> bool:
        return self._card_title == "Chart" and self._forecast_for is not self.previewer.preview

    def _draw_card(self, cluster: Cluster, preview: Preview) -> None:
        self._card = self._card or _PreviewCard(cluster)
        if self._card_title == "Permissions":
            self._card.content = _permissions_html(preview.cluster)
            self._forecast_for = None
            caption = "Who could do what after Apply."
        elif self._awaits_forecast:
            if self._forecast_for is None:
                self._card.content = Html()
            caption = "Calculating the forecast…"
        else:
            caption = "A day with this autoscaler."
        if self.previewer.is_outdated:
            caption = "This is the last version that could be applied."
        self._card.show(caption, is_outdated=self.previewer.is_outdated or self._awaits_forecast)

    def _draw_forecast(self, cluster: Cluster) -> None:
        preview = self._forecast_for = self.previewer.preview
        if preview and self._card and (scaler := _scaler_of(preview)):
            self._card.content = forecast_html(cluster, preview.cluster, scaler, preview.text, self._load)
            self._draw_card(cluster, preview)

    def _draw(self, cluster: Cluster) -> None:
        # Some pictures are about a particular object or namespace, and follow the learner to another one.
        subject = cluster, _SUBJECTS[self._selected](cluster) if self._selected in _SUBJECTS else None
        if self.widget is not None and (subject != self._subject or isinstance(self.widget, Placeholder)):
            self._remember_namespace()
            self.widget.close()
            self.widget = None
        self._subject = subject
        try:
            if self.widget is None:
                self.widget = self._panels[self._selected](cluster)
                if self.live and self._hides_causes and self.shown_fields != frozenset():
                    self.live.disclose(self.shown_fields)
                    self.live.refresh()
                if self.live and self._namespace:
                    self.live.show_namespace(self._namespace)
                if self.live:
                    self.live.offers_what_if = self.offers_what_if
                    self.live.show_marks(self._marks())
            elif self.live:
                if self._hides_causes:
                    self.live.disclose(self.shown_fields)
                self.live.refresh(self._marks())
            else:
                self.widget.refresh()
        except ApiError as error:
            self.close()
            self.widget = Placeholder(cluster, f"The live view cannot be drawn now: {error}")
        self.widget.stop_updates()
        self._drawn = self._state(cluster)

    def _state(self, cluster: Cluster) -> object:
        printed = self._hides_causes and self.shown_fields
        return cluster, cluster.revision, unstored_state(cluster), cluster.view.visitors and cluster.now, printed

    def _remember_namespace(self) -> None:
        """Let the next picture of a copy show the same namespace, also after Undo."""
        if self.live:
            self._namespace = self.live.namespace

    def close(self) -> None:
        """Close the widgets of the selected picture."""
        self._remember_namespace()
        for widget in filter(None, (self.widget, self._card)):
            widget.close()
        self.widget = None
        self._card = None
        self._forecast_for = None
        self._drawn = None


def _scaler_of(preview: Preview) -> Reference | None:
    return next((reference for reference in preview.objects if reference[0] in SCALERS), None)


def _namespace_of_last_binding(cluster: BaseCluster) -> str | None:
    bindings = cluster.view.informers.list("rolebindings.rbac.authorization.k8s.io")
    own = [binding["metadata"] for binding in bindings if not is_system(binding)]
    return max(own, key=lambda metadata: int(metadata["resourceVersion"]))["namespace"] if own else None


def _last_autoscaler(cluster: Cluster) -> tuple[str, str] | None:
    for resource, prefix in (("scaledobjects.keda.sh", ""), ("horizontalpodautoscalers.autoscaling", "hpa/")):
        if autoscalers := cluster.view.informers.list(resource):
            metadata = autoscalers[-1]["metadata"]
            return metadata["namespace"], prefix + metadata["name"]
    return None


_SUBJECTS = {"Permissions": _namespace_of_last_binding, "Chart": _last_autoscaler}


# The pictures are imported when they are first shown.


@dataclass(frozen=True)
class LivePanel:
    """Creates the subclass of `LivePicture` that has the given name."""

    name: str
    has_history: bool = True
    hides_causes: bool = False
    fields: tuple[str, ...] = ()

    def __call__(self, cluster: Cluster) -> CourseWidget:
        picture_type = resolve_name(f"k8scourse.widgets.{self.name}")
        return picture_type(cluster, has_history=self.has_history, hides_causes=self.hides_causes, fields=self.fields)


def _permissions(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.access_matrix import AccessMatrix

    matrix = AccessMatrix(cluster, namespace=_namespace_of_last_binding(cluster))
    if matrix.has_subjects:
        return matrix
    matrix.close()
    return Placeholder(cluster, "Once you bind a role, this table shows who may do what.")


def _permissions_html(cluster: BaseCluster) -> Html:
    from k8scourse.views import access
    from k8scourse.views.access import matrix_table

    namespace = _namespace_of_last_binding(cluster) or ""
    matrix = access.matrix(cluster, namespace=namespace)
    if not matrix.subjects and not matrix.unknown:
        return element("p", "Nobody would be bound to a role.")
    everyone = access.matrix(cluster, f"group {AUTHENTICATED_GROUP}", namespace=namespace)
    return Html(matrix_table.to_html(matrix, matrix_table.select_rows(matrix, everyone, who="", resources="")))


def _scaling(cluster: Cluster) -> CourseWidget:
    from k8scourse.widgets.scaling_timeline import ScalingTimeline

    if autoscaler := _last_autoscaler(cluster):
        namespace, name = autoscaler
        return ScalingTimeline(cluster, name, namespace=namespace)
    return Placeholder(cluster, "The autoscaler's decisions appear here once a ScaledObject or an HPA exists.")


PANELS: Mapping[str, Panel] = {
    "Cluster": LivePanel("LivePicture"),
    "Metadata": LivePanel("MetadataView"),
    "Raft": LivePanel("RaftVisualizer"),
    "Connections": LivePanel("PolicyGraph"),
    "Roles": LivePanel("RoleGraph"),
    "Permissions": _permissions,
    "Storage": LivePanel("StorageMap"),
    "Scaling": LivePanel("mechanisms.ScalingPicture"),
    "Chart": _scaling,
    "Control plane": LivePanel("mechanisms.ControlPlanePicture"),
    "Pod": LivePanel("mechanisms.PodPicture"),
    "Notes": LivePanel("mechanisms.NotePicture"),
    "Taints": LivePanel("mechanisms.TaintPicture"),
    "Intruder": LivePanel("mechanisms.IntruderPicture"),
    "Registry": LivePanel("mechanisms.RegistryPicture"),
    "Layers": LivePanel("LayerStack"),
    "Owners": LivePanel("ObjectGraph"),
    "Traffic": LivePanel("TrafficSplit"),
    "Visitors": LivePanel("shop_picture.OutsidePicture", has_history=False),
    "Shop": LivePanel("shop_picture.ShopPicture", has_history=False),
}
"""The pictures by title, as named under `panels` in a task."""


def panel_names(session: TaskSession) -> list[str]:
    """Return the pictures that a task names, or else those that fit it, for `find_panels`."""
    task = session.task
    if "panels" in task.raw:
        return task.raw["panels"]
    # An exam is taken with kubectl alone.
    if task.policy.is_timed or not task.has_terminal:
        return []
    view = session.cluster.view
    if "kube-apiserver" not in view.config.components:
        return ["Raft"] if view.consensus else []
    if any(path.endswith("Dockerfile") for path in session.files.texts()):
        return ["Layers", "Cluster"]
    kinds = [
        kind for kind in PANELS_FOR_KIND if task.mentions(kind) or (kind == "Role" and task.mentions("permissions"))
    ]
    titles = [*dict.fromkeys(title for kind in kinds for title in PANELS_FOR_KIND[kind]), "Cluster"]
    # The chart is empty until the autoscaler has decided something.
    titles.sort(key=lambda title: title == "Chart")
    return titles


def find_panels(names: Iterable[str], *, hides_causes: bool = False, has_history: bool = True) -> dict[str, Panel]:
    """Return pictures by their titles.

    Args:
        names: Titles, each with any fields that the picture is to draw, such as `Cluster+labels+ports`.
            `Connections+focus=web` begins with that workload in the middle. On a copy, `focus` can name a namespace.
        hides_causes: Show only symptoms. That also omits the history, in which the fault was planted.
        has_history: Whether the last command before a picture is opened can be played.

    Raises:
        ValueError: If there is no such picture or field.
    """
    panels = {}
    for name in names:
        title, *fields = name.split("+")
        if title not in PANELS:
            raise ValueError(f"panels must be a list of {', '.join(PANELS)}, got {title!r}")
        check_fields(fields)
        panel = PANELS[title]
        if isinstance(panel, LivePanel):
            plays_history = panel.has_history and has_history and not hides_causes
            panel = replace(panel, has_history=plays_history, hides_causes=hides_causes, fields=tuple(fields))
        panels[title] = panel
    return panels

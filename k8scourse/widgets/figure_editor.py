"""The base class for editors that draw a figure next to the text."""

from __future__ import annotations

import traitlets

from k8scourse.analysis.manifests.dry_run import REJECTED, UNREADABLE
from k8scourse.views.drawing.markup import Html, element
from k8scourse.views.manifests import verdict as verdict_view
from k8scourse.widgets.base import Message
from k8scourse.widgets.manifest_editor import ManifestEditor


class FigureEditor(ManifestEditor):
    """An editor that keeps its last valid figure, marked as stale, while the text has errors."""

    beside = traitlets.Bool(True).tag(sync=True)
    """Whether to show the figure next to the editor when space allows."""
    _last_figure = ""

    def _with_figure(self, verdict: Message, figure: str) -> tuple[Message, str]:
        if verdict["status"] not in (REJECTED, UNREADABLE):
            self._last_figure = figure
        elif self._last_figure:
            note = element("p", "Out of date: this figure shows the last valid version.", class_="k8s-notice")
            figure = element("div", note, Html(self._last_figure), class_="k8s-stale")
        return verdict, figure + verdict_view.to_html(verdict)

"""The workbench of the Sandbox page."""

from __future__ import annotations

from collections.abc import Mapping

from k8scourse.session.recording import Recording
from k8scourse.widgets.base import Message
from k8scourse.widgets.panels import find_panel
from k8scourse.widgets.workbench import BaseWorkbench

_PANEL_TITLES = ("Cluster", "Connections", "Storage")


class SandboxWorkbench(BaseWorkbench):
    """An editor, a terminal and pictures for saved work that has no goals."""

    def __init__(self, recording: Recording) -> None:
        super().__init__(recording, {title: find_panel(title) for title in _PANEL_TITLES}, "sandbox")

    def __repr__(self) -> str:
        return "<Workbench sandbox>"

    def describe_state(self, known: Mapping[str, object]) -> Message:
        return {**super().describe_state(known), "is_sandbox": True}

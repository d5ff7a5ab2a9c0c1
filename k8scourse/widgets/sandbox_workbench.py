"""The workbench of the Sandbox page."""

from __future__ import annotations

from base64 import b64decode

from k8scourse.course.learner import added_files
from k8scourse.course.learner.sandbox import add_files
from k8scourse.messages.workbench import AddFilesRequest, UploadLimits, Versions, WorkbenchRequests, WorkbenchState
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.widgets.panels import PANELS, find_panels
from k8scourse.widgets.workbench import BaseWorkbench

_PANEL_TITLES = tuple(title for title in PANELS if title not in ("Raft", "Shop", "Visitors"))
"""All pictures, except those that need a Raft group or the shop."""
_UPLOAD_LIMITS: UploadLimits = {
    "file_bytes": added_files.MAX_FILE_BYTES,
    "upload_bytes": added_files.MAX_UPLOAD_BYTES,
    "entries": added_files.MAX_ENTRIES,
    "ignored_folders": added_files.IGNORED_FOLDERS,
}


class SandboxWorkbench(BaseWorkbench):
    """An editor, a terminal and pictures for saved work that has no goals."""

    def __init__(self, model: EventSourcedSession) -> None:
        super().__init__(model, find_panels(_PANEL_TITLES), "sandbox")

    def __repr__(self) -> str:
        return "<Workbench sandbox>"

    def describe_state(self, known: Versions) -> WorkbenchState:
        return {**super().describe_state(known), "is_sandbox": True, "upload_limits": _UPLOAD_LIMITS}

    def _requests(self) -> WorkbenchRequests:
        return {**super()._requests(), "add_files": self._add_files}

    def _add_files(self, message: AddFilesRequest) -> None:
        uploads = []
        for file in message["files"]:
            content = None if file["content"] is None else b64decode(file["content"])
            uploads.append(added_files.Upload(str(file["path"]), int(file["size"]), content))
        self.end_preview()
        try:
            add_files(self.model, uploads)
        except added_files.AddFilesError as error:
            self.model.notices.append(f"Nothing was added. {error}")

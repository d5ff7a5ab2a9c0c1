"""The workbench of the Sandbox page, which shows either the Sandbox's own cluster or the copy of a real one."""

from base64 import b64decode, b64encode
from collections.abc import Sequence

from k8scourse.course.sandbox import added_files
from k8scourse.course.sandbox.sandbox_copy import SavedCopy
from k8scourse.course.sandbox.saved_sandbox import add_files, saved_files
from k8scourse.course.transfer.archive import write_archive
from k8scourse.course.working_folder.temporary_server import temporary_course
from k8scourse.host import export_files
from k8scourse.messages.common import Empty, ErrorStatus
from k8scourse.messages.workbench import (
    AddFilesRequest,
    ClusterCopyRequest,
    Exported,
    ExportPart,
    LoadingStep,
    UploadLimits,
    Versions,
    WorkbenchRequests,
    WorkbenchState,
)
from k8scourse.session.event_sourcing import EventSourcedSession
from k8scourse.widgets.panels import PANELS, PanelTabs, find_panels
from k8scourse.widgets.workbench import BaseWorkbench, is_at_rest

_PANEL_TITLES = tuple(title for title in PANELS if title not in ("Raft", "Shop", "Visitors"))
"""All pictures, except those that need a Raft group or the shop."""
_COPY_PANEL_TITLES = ("Cluster", "Connections", "Roles", "Storage", "Owners")
"""The pictures that show one namespace of a copy, with what is unknown about it."""
_UPLOAD_LIMITS: UploadLimits = {
    "file_bytes": added_files.MAX_FILE_BYTES,
    "upload_bytes": added_files.MAX_UPLOAD_BYTES,
    "entries": added_files.MAX_ENTRIES,
    "ignored_folders": added_files.IGNORED_FOLDERS,
    "export_bytes": export_files.MAX_BYTES,
    "export_entries": export_files.MAX_FILES,
}


class SandboxWorkbench(BaseWorkbench):
    """An editor, a terminal and pictures for saved work that has no goals.

    Args:
        model: The Sandbox's own cluster.
        saved_copy: Where the copy of a real cluster is kept.
        open_copy: The work on that copy, if it is loaded already.
    """

    def __init__(
        self, model: EventSourcedSession, saved_copy: SavedCopy, open_copy: EventSourcedSession | None = None
    ) -> None:
        self._own = model
        self._saved_copy = saved_copy
        self._switches = 0
        self._uploads: dict[str, bytearray] = {}
        super().__init__(model, find_panels(_PANEL_TITLES), "sandbox")
        # Only now, because a notebook can be saved with the initial state of its widgets.
        if open_copy:
            self._show(open_copy, _COPY_PANEL_TITLES)
        elif saved_copy.is_open and (error := self._change_copy({"action": "open", "name": ""})["error"]):
            model.notices.append(f"The copy of your cluster was not opened. {error}")

    def __repr__(self) -> str:
        return "<Workbench sandbox>"

    def successor(self) -> SandboxWorkbench:
        """Return a new widget with the work of this one, for a page that was reloaded."""
        return SandboxWorkbench(self._own, self._saved_copy, None if self.model is self._own else self.model)

    def describe_state(self, known: Versions) -> WorkbenchState:
        state = super().describe_state(known)
        state["is_sandbox"] = True
        state["upload_limits"] = _UPLOAD_LIMITS
        state["copy"] = {
            "name": self._saved_copy.name,
            "is_open": self.model is not self._own,
            "switches": self._switches,
            "is_foreign_server": bool(temporary_course()),
        }
        return state

    def _is_paused_by_default(self) -> bool:
        return self.model is not self._own and is_at_rest(self.model.session.actions)

    def _requests(self) -> WorkbenchRequests:
        return {
            **super()._requests(),
            "add_files": self._add_files,
            "export": self._save_files,
            "export_part": self._receive_export,
            "copy": self._change_copy,
        }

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

    def _save_files(self, _message: Empty) -> Exported:
        self.model.sync()
        archive = write_archive(saved_files(self.model.session))
        return {"download": {"name": "sandbox-files.zip", "content": b64encode(archive).decode()}}

    def _receive_export(self, message: ExportPart) -> None:
        """Keep a part of an export in memory. It must not reach the disk with its credentials."""
        if message["is_first"]:
            self._uploads.clear()
        for piece in message["pieces"]:
            self._uploads.setdefault(str(piece["name"]), bytearray()).extend(b64decode(piece["content"]))

    def _change_copy(self, message: ClusterCopyRequest) -> ErrorStatus:
        saved = self._saved_copy
        files = [(name, bytes(content)) for name, content in sorted(self._uploads.items())]
        self._uploads.clear()
        try:
            match message["action"]:
                case "load":
                    self._show(saved.load(str(message["name"]), files, self._show_progress), _COPY_PANEL_TITLES)
                case "open":
                    self._show(saved.open(self._show_progress), _COPY_PANEL_TITLES)
                case "leave":
                    saved.leave()
                    self._show(self._own, _PANEL_TITLES)
                case "remove":
                    saved.remove()
                    self._show(self._own, _PANEL_TITLES)
        except export_files.ExportError as error:
            return {"error": str(error)}
        except OSError as error:
            return {"error": f"{error.filename or 'The copy'}: {error.strerror}."}
        finally:
            self.loading = None
        return {"error": ""}

    def _show_progress(self, step: str, done: float) -> None:
        # A trait sends only a changed value, so this makes at most twenty messages for each step.
        self.loading = LoadingStep(step=step, percent=int(done * 20) * 5)

    def _show(self, model: EventSourcedSession, titles: Sequence[str]) -> None:
        if model is self.model:
            return
        self.model = model
        self._switches += 1
        self.panels.show_what_if(None)
        self.panels.close()
        self.panels = PanelTabs(find_panels(titles))
        self.end_preview()

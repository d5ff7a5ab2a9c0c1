"""The workbench of a lesson's cluster, which also shows the files of the lesson's `ManifestEditor`s."""

from collections.abc import Sequence

from k8scourse.messages.workbench import ActRequest, TerminalOutput, Versions, WorkbenchFile, WorkbenchState
from k8scourse.widgets.lesson_editors import LessonEditors
from k8scourse.widgets.panels import find_panels
from k8scourse.widgets.workbench import ClusterWorkbench


class LessonWorkbench(ClusterWorkbench):
    """The workbench of a lesson's cluster, with the pictures that have these *titles*."""

    def __init__(self, editors: LessonEditors, titles: Sequence[str], *, hides_causes: bool) -> None:
        self._editors = editors
        self._hides_causes = hides_causes
        self._openings = 0
        self._own_pictures = find_panels(titles or ("Cluster",), hides_causes=hides_causes)
        super().__init__(editors.model, self._own_pictures, hides_causes=hides_causes)
        self._still_of = None  # It is in no cell's output, so its `html` can stay as it is.
        editors.on_change = self._follow_editors
        if editors.latest:
            self._follow_editors()

    def __repr__(self) -> str:
        return "<Workbench>"

    def describe_state(self, known: Versions) -> WorkbenchState:
        state = super().describe_state(known)
        if self._editors.openings:
            state["lesson_manifests"] = self._editors.describe()
        return state

    def leave_editor(self) -> None:
        """Return to the lesson's own picture, which the text around the next cell refers to."""
        self._editors.is_previewed = False
        self.end_preview()
        if self.panels.selected not in self._own_pictures:
            self.panels.select(next(iter(self._own_pictures)), self.cluster)

    def _follow_editors(self) -> None:
        editors = self._editors
        with self.cluster.view.lock:
            self.end_preview()
            if editors.latest and editors.openings != self._openings:
                self._openings = editors.openings
                self._show_pictures(editors.latest.panel_names)
        self._revision += 1

    def _show_pictures(self, names: Sequence[str]) -> None:
        """Add an editor's pictures. Where the lesson has the same one, that keeps the details which it draws."""
        pictures = find_panels(names, hides_causes=self._hides_causes)
        added = {}
        for name in names:
            title, _, details = name.partition("+")
            if details or title not in self._own_pictures:
                added[title] = pictures[title]
        self.panels.replace({**self._own_pictures, **added}, next(iter(pictures)))

    def _act(self, message: ActRequest) -> TerminalOutput:
        self._editors.is_previewed = False
        return super()._act(message)

    def _edited_file(self) -> tuple[str, str] | None:
        latest = self._editors.latest
        if self._typed is None and latest and self._editors.is_previewed:
            return latest.file.name, latest.file.text
        return super()._edited_file()

    def _files(self) -> list[WorkbenchFile]:
        files = super()._files()
        for file in files:
            editor = self._editors.by_path.get(file["path"])
            if editor and editor.original is not None:
                file["original"] = editor.original
        return files

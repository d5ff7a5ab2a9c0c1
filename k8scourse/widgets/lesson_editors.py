"""The `ManifestEditor`s of a lesson. They have no editor or terminal of their own, and use those of its workbench."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8scourse.messages.editor import LessonManifests, ManifestStatus
from k8scourse.session.manifest import ManifestFile, ManifestSandbox

if TYPE_CHECKING:
    from k8scourse.api import Cluster


@dataclass(frozen=True, eq=False)
class EditorTab:
    """What a workbench needs to know of a `ManifestEditor`.

    Attributes:
        file: The file that it edits.
        original: The text that Revert restores, if the editor was given one.
        panel_names: The pictures for its preview, as `find_panels` takes them.
        status: Returns its heading and its controls.
    """

    file: ManifestFile
    original: str | None
    panel_names: Sequence[str]
    status: Callable[[], ManifestStatus]


class LessonEditors:
    """The work on a lesson's cluster. It outlasts the workbench, which is replaced whenever the page is loaded.

    Args:
        cluster: The lesson's cluster.
        find_cluster: Returns the cluster that the lesson has now.

    Attributes:
        model: The session of the workbench's terminal and editor.
        by_path: For each file, the editor that has opened it last.
        latest: The editor that has opened its file last.
        openings: How often a file has been opened.
        is_previewed: Whether the picture previews that file, because no command or cell has run since.
        on_change: Tells the present workbench that an editor has changed.
    """

    def __init__(self, cluster: Cluster, find_cluster: Callable[[], Cluster | None]) -> None:
        self._cluster = cluster
        self._find_cluster = find_cluster
        self.model = ManifestSandbox(cluster)
        self.by_path: dict[str, EditorTab] = {}
        self.latest: EditorTab | None = None
        self.openings = 0
        self.is_previewed = False
        self.on_change: Callable[[], None] = lambda: None

    @property
    def is_current(self) -> bool:
        """Whether the lesson still has this cluster."""
        return self._find_cluster() is self._cluster

    def open(self, editor: EditorTab) -> None:
        """Bring an editor's file to the front, with its controls and its preview."""
        self.model.show(editor.file)
        self.by_path[editor.file.name] = editor
        self.latest = editor
        self.openings += 1
        self.is_previewed = True
        self.on_change()

    def remove(self, editor: EditorTab) -> None:
        """Take away an editor's controls. Its file stays, like any other of the lesson."""
        self.by_path = {path: other for path, other in self.by_path.items() if other is not editor}
        if self.latest is editor:
            self.latest = None
        self.on_change()

    def describe(self) -> LessonManifests:
        """Return what the page needs to show the editors."""
        return {
            "files": [editor.status() for editor in self.by_path.values()],
            "opened": self.latest.file.name if self.latest else "",
            "openings": self.openings,
        }

"""The editor of tasks and milestones, for a manifest of your own."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, count
from textwrap import dedent

from k8scourse.api import Cluster
from k8scourse.course.learner.controls import Control
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.text import pluralize
from k8scourse.messages.widget import WidgetRequests
from k8scourse.messages.workbench import Versions, WorkbenchState
from k8scourse.views.drawing.markup import element
from k8scourse.widgets.base import Handlers
from k8scourse.widgets.controls import ControlWidgets
from k8scourse.widgets.panels import PANELS_FOR_KIND
from k8scourse.widgets.workbench import Workbench


class ManifestEditor(Workbench):
    """Edits a manifest with completion and marks, beside a picture that previews what Apply would do while you type.

    It is the editor of the course's tasks. A preview runs on a fork, and only Apply changes the cluster. Edits are
    saved to the cluster's workspace; pass `cluster.fork()` to leave the file and the cluster as they are.

    Args:
        cluster: The cluster to apply the manifest to.
        path: A file in the cluster's workspace. A missing file is created when it is first edited. Text of several
            lines is taken for the manifest itself, and is saved as `manifest.yaml`, or under a free name like it.
        panels: The titles of the pictures, such as `["Storage", "Cluster"]`. By default, they fit the file's kinds.
        controls: Sliders and buttons above the text, such as `[Control("Copies", "spec.replicas", [1, 2, 3])]`.

    Raises:
        ValueError: If there is no picture with one of the titles, or a control finds nothing to edit.

    Example:
        >>> cluster = Cluster()
        >>> for app in ("web", "api", "db"):
        ...     _ = cluster.kubectl(f"run {app} --image=nginx --labels=app={app}")
        >>> cluster.workspace.write_text("policy.yaml", '''apiVersion: networking.k8s.io/v1
        ... kind: NetworkPolicy
        ... metadata:
        ...   name: allow-api-to-db
        ... spec:
        ...   podSelector:
        ...     matchLabels:
        ...       app: db
        ...   ingress:
        ...     - from:
        ...         - podSelector:
        ...             matchLabels:
        ...               app: api
        ... ''')
        >>> ManifestEditor(cluster, "policy.yaml")
        <ManifestEditor policy.yaml, 13 lines>
    """

    def __init__(
        self,
        cluster: Cluster,
        path: str = "manifest.yaml",
        *,
        panels: Sequence[str] = (),
        controls: Sequence[Control] = (),
    ) -> None:
        if "\n" in path or path.lstrip().startswith("{"):
            path = _save_manifest(cluster, dedent(path).lstrip("\n"))
        self.path = path
        text = cluster.workspace.read_text(path) if cluster.workspace.kind(path) == "file" else ""
        self._controls = ControlWidgets(controls, text)
        fitting = [title for kind, titles in PANELS_FOR_KIND.items() if f"kind: {kind}" in text for title in titles]
        super().__init__(cluster, path, panels=panels or list(dict.fromkeys([*fitting, "Cluster"])))

    def __repr__(self) -> str:
        return f"<ManifestEditor {self.path}, {pluralize(len(self.text.splitlines()), 'line')}>"

    @property
    def text(self) -> str:
        """The manifest, as it is saved. Assigning to it edits the file."""
        return self.model.session.files.texts()[self.path]

    @text.setter
    def text(self, text: str) -> None:
        self.model.write(self.path, text)

    def apply(self) -> Output:
        """Do what the Apply button does.

        Returns:
            What `kubectl apply` printed, and its exit code.
        """
        return self.model.run(self._file_command(self.path)[1])

    def describe_state(self, known: Versions) -> WorkbenchState:
        return {
            **super().describe_state(known),
            "path": self.path,
            "controls": self._controls.describe(),
            "has_small_terminal": True,
        }

    def message_handlers(self) -> Handlers:
        return {**super().message_handlers(), **WidgetRequests(bind=self._controls.bind)}

    def close(self) -> None:
        if hasattr(self, "_controls"):  # Also called if the constructor failed.
            self._controls.close()
        super().close()

    def static_html(self) -> str:
        return element("pre", element("code", self.text)) + super().static_html()

    def _edited_file(self) -> tuple[str, str] | None:
        return super()._edited_file() or (self.path, self.text)


def _save_manifest(cluster: Cluster, text: str) -> str:
    """Save a manifest without overwriting another file, and return its path."""
    workspace = cluster.workspace

    def is_usable(path: str) -> bool:
        kind = workspace.kind(path)
        return kind is None or (kind == "file" and workspace.read_bytes(path) == text.encode())

    names = chain(["manifest.yaml"], (f"manifest-{number}.yaml" for number in count(2)))
    path = next(filter(is_usable, names))
    workspace.write_text(path, text)
    return path

"""The editor of tasks and milestones, for a manifest of your own."""

import os
import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext
from pathlib import Path
from textwrap import dedent
from typing import Any, Unpack, cast

import traitlets
from IPython.core.getipython import get_ipython
from ipywidgets import CallbackDispatcher, ValueWidget, Widget

from k8scourse.api import Cluster
from k8scourse.course.experiments.controls import Control
from k8scourse.course.working_folder.lesson_folder import LessonFolder
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.text import pluralize
from k8scourse.messages.common import Empty, ErrorStatus
from k8scourse.messages.editor import ManifestStatus
from k8scourse.messages.widget import WidgetRequests
from k8scourse.messages.workbench import KnownVersions, TerminalOutput, Versions, WorkbenchFile, WorkbenchState
from k8scourse.session.manifest import TEXT_NAME, ManifestFile, open_alone, open_in
from k8scourse.views.drawing.markup import element
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.base import Handlers, call_safely
from k8scourse.widgets.field_links import ControlLink, FieldLink, Link
from k8scourse.widgets.lesson_editors import EditorTab, LessonEditors
from k8scourse.widgets.panels import PANELS_FOR_KIND, find_panels
from k8scourse.widgets.workbench import ClusterWorkbench

_YAML = re.compile(r"\n|:(\s|$)|^\s*([{#]|---|$)")
"""Tells a manifest, or the beginning of one, from a path."""


class _SavedText(traitlets.Unicode):
    """A trait whose value is kept by the editor's session, so that no second value can be out of date."""

    def get(self, obj: Any, cls: Any = None) -> str:
        return obj._manifest.text

    def set(self, obj: Any, value: Any) -> None:
        obj._assign(self._validate(obj, value))

    def announce(self, obj: Any) -> None:
        """Call the observers if the text has changed since the last call."""
        super().set(obj, self.get(obj))


class ManifestEditor(ClusterWorkbench, ValueWidget):
    """Edits a manifest with completion and marks, beside a picture that previews what Apply would do while you type.

    Only Apply changes the cluster. As with a `Textarea`, the text is the trait `value`, so `observe`, `link` and
    `interact` work; `jslink` does not. `bind` lets another widget edit a field, and `on_apply` reacts to Apply.

    On the cluster of a lesson that has its workbench beside it, the file opens there, and the cell shows only a button.
    The manifest is then always a file in the lesson's folder, and `disabled` does not lock the lesson's terminal.

    Args:
        cluster: The cluster to apply the manifest to.
        manifest: YAML text, or the path of a file. Text stays in this editor: nothing is written to your folder, and
            running the cell again starts over. A file is saved as you type; the first edit creates a missing one.
        path: The file, if *manifest* is text. That text is then used only if the file is missing, and by Revert.
            In a lesson's folder, it also replaces a file that the learner has not edited.
        value: The text, under the name that other widgets use. It is taken exactly, with its indentation.
        panels: The titles of the pictures, such as `["Storage", "Cluster"]`. By default, they fit the file's kinds.
        controls: What to show above the text. Each is a widget with its field, as in `(IntSlider(), "spec.replicas")`,
            or the short form `Control("Replicas", "spec.replicas", [1, 2, 3])`.
        description: A heading.
        disabled: Whether only Python can edit and apply the manifest.
        **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.

    Attributes:
        value: The text. Typing changes it after a pause of a quarter of a second. Assigning to it applies nothing.
        text: Another name for `value`.
        result: What the last Apply printed, with `ok` and `exit_code`, or None. It is a read-only trait.

    Raises:
        TypeError: If an argument has the wrong type, or the text or the file is given twice.
        ValueError: If the file cannot be edited, a picture does not exist, or a control finds nothing to edit.

    Example:
        >>> from ipywidgets import IntSlider
        >>> cluster = Cluster()
        >>> manifest = cluster.kubectl("create deployment web --image=nginx --dry-run=client -o yaml").stdout
        >>> editor = ManifestEditor(cluster, manifest, controls=[(IntSlider(max=5), "spec.replicas")])
        >>> editor.on_apply(lambda editor: print(len(cluster.list("pods")), "Pods"))
        >>> editor.controls[0].value = 3
        >>> editor.apply().ok
        3 Pods
        True
    """

    value = _SavedText(help="The manifest.")  # pyright: ignore[reportAssignmentType]
    text = _SavedText(help="Another name for `value`.")
    description = traitlets.Unicode(help="A heading.")
    disabled = traitlets.Bool(help="Whether only Python can edit and apply the manifest.")
    result = traitlets.Instance(Output, allow_none=True, read_only=True, help="What the last Apply printed.")
    _lesson: LessonEditors | None = None

    @checked
    def __init__(
        self,
        cluster: Cluster,
        manifest: str | os.PathLike[str] | None = None,
        *,
        path: str | os.PathLike[str] | None = None,
        value: str | None = None,
        panels: Sequence[str] = (),
        controls: Sequence[Control | tuple[Widget, str]] = (),
        description: str = "",
        disabled: bool = False,
        **options: Unpack[WidgetOptions],
    ) -> None:
        self._links: list[Link] = []
        self._path, self._given_text = _source(manifest, path, value)
        find_panels(panels)  # A wrong title must not leave a file behind.
        self._lesson = _lesson_editors(cluster)
        self._manifest = self._open_manifest(cluster)
        self._tab = EditorTab(self._manifest, self._given_text, panels or _fitting_panels(self.value), self._status)
        self._apply_callbacks = CallbackDispatcher()
        self._announce()
        self.description = description
        self.disabled = disabled
        for control in controls:
            self._links.append(
                ControlLink(self, control) if isinstance(control, Control) else FieldLink(self, *control)
            )
        self._shown_links = tuple(self._links)
        self._drawn_revision = self._revision
        if self._lesson:
            self._renderer = "fileCard"
        super().__init__(self._manifest.sandbox, {} if self._lesson else find_panels(self._tab.panel_names), **options)
        if self._lesson:
            self._lesson.open(self._tab)

    def __repr__(self) -> str:
        # The stored output of a lesson is compared with that of a run without its workbench.
        name = self._manifest.name if self._path else TEXT_NAME
        return f"<ManifestEditor {name}, {pluralize(len(self.value.splitlines()), 'line')}>"

    @property
    def path(self) -> str | None:
        """The file in which the text is saved, or None."""
        return self._path or (self._manifest.name if self._lesson else None)

    @property
    def controls(self) -> tuple[Widget, ...]:
        """The ipywidgets above the text, in order. In that of a `Control`, the option None has its label as `value`."""
        return tuple(link.widget for link in self._shown_links)

    @checked
    def bind(self, widget: Widget, field: str, *, of: str = "") -> Link:
        """Link a widget's `value` to a field, in both directions. Display the widget wherever you like.

        The widget takes the field's value at once. If it cannot have that value, the text stays as it is: a slider
        stops at its end, and a Dropdown shows nothing. While the text is not valid YAML, the widget is disabled.

        Args:
            widget: Any ipywidget with a `value`. The value None removes the field.
            field: A path such as `spec.template.spec.containers[0].image`. A missing field is added when it is set.
            of: The kind or the name of the object, if it is not the first in the text.

        Returns:
            The link, which has the method `unlink`.

        Raises:
            TypeError: If *widget* has no `value`.
            ValueError: If the text has no place for the field.

        Example:
            >>> from ipywidgets import Checkbox
            >>> editor = ManifestEditor(Cluster(), "kind: ConfigMap")
            >>> checkbox = Checkbox()
            >>> link = editor.bind(checkbox, "immutable")
            >>> checkbox.value = True
            >>> print(editor.value)
            kind: ConfigMap
            immutable: true
        """
        self._links.append(FieldLink(self, widget, field, of))
        return self._links[-1]

    def apply(self) -> Output:
        """Do what the Apply button does.

        Returns:
            What `kubectl apply` printed, and its exit code.

        Raises:
            ValueError: If the file is of a type that has no such button.
            RuntimeError: If a command in the editor's terminal has not ended.
        """
        with self.cluster.view.lock:
            command = self._file_command(self._manifest.name)[1]
            if not command:
                raise ValueError(f"`path` must name a manifest, such as web.yaml, to be applied, got {self._path!r}")
            if not self.model.session.terminal.idle:
                raise RuntimeError("a command is still running in the editor's terminal; end it, and apply again")
            if self._lesson:
                if self._lesson.by_path.get(self._manifest.name) is not self._tab:
                    self._lesson.open(self._tab)
                self._lesson.is_previewed = False
            printed = self.model.run(command)
            # Only a command that has submitted the file has a result, whose two streams are apart.
            output = self._manifest.results[-1] if self._manifest.results else printed
        self._announce()
        self._update_views()
        return output

    @checked
    def on_apply(self, callback: Callable[[ManifestEditor], object], remove: bool = False) -> None:
        """Call a function after each Apply: by the button, by `apply`, or by a command in the editor's terminal.

        Args:
            callback: It receives the editor, whose `result` says whether the manifest was accepted.
            remove: Whether to stop calling it instead.
        """
        self._apply_callbacks.register_callback(callback, remove=remove)

    def state(self) -> object:
        # A lesson's terminal applies the file without this widget, and two results can be equal.
        return self.value, self._revision, object() if self._manifest.results else None

    def refresh(self) -> None:
        call_safely(self._announce)  # Something else may have written the file.
        if self._drawn_revision != self._revision:
            self._drawn_revision = self._revision
            self._update_still()  # No page asks for it while nbconvert runs a notebook.

    def describe_state(self, known: Versions) -> WorkbenchState:
        state = super().describe_state(known)
        state["manifest"] = self._status()
        return state

    def static_html(self) -> str:
        if self._lesson:
            return element("div", element("pre", element("code", self.value)), class_="k8s-still-workbench")
        return super().static_html()

    def message_handlers(self) -> Handlers:
        return WidgetRequests(open_file=self._reopen) if self._lesson else super().message_handlers()

    def close(self) -> None:
        """Remove the editor from the page, and unlink its widgets."""
        for link in getattr(self, "_links", ()):  # Also called if the constructor failed.
            link.unlink()
            if isinstance(link, ControlLink):
                link.widget.close()
        if self._lesson and hasattr(self, "_tab"):
            self._lesson.remove(self._tab)
        super().close()

    def _repr_mimebundle_(self, **options: Any) -> Any:
        if self._lesson and self.comm:
            self._lesson.open(self._tab)
        return super()._repr_mimebundle_(**options)

    def _open_manifest(self, cluster: Cluster) -> ManifestFile:
        folder = cluster.workspace if isinstance(cluster.workspace, LessonFolder) else None
        path, text = self._path, self._given_text
        with folder.running_cell() if folder else nullcontext():
            file = open_in(self._lesson.model, path, text) if self._lesson else open_alone(cluster, path, text)
            # As with `%%manifest`, what a cell has written gives way to the new text. Only a learner's edits stay.
            if folder and path and text is not None and not folder.is_edited(path):
                folder.write_text(path, text)
        file.sandbox.add_file(file.name)
        if text not in (None, file.text) and (path or self._lesson):
            name = path or file.name
            file.sandbox.notices.append(f"Continuing with {name}. Revert restores the text from your code.")
        return file

    def _reopen(self, _request: Empty) -> ErrorStatus:
        if not (self._lesson and self._lesson.is_current):
            return {"error": "The lesson has a new cluster. Run this cell again."}
        self._lesson.open(self._tab)
        return {"error": ""}

    def _status(self) -> ManifestStatus:
        return {
            "path": self._manifest.name,
            "description": self.description,
            "is_disabled": self.disabled,
            "has_file": self.path is not None,
            "controls": [link.describe() for link in self._shown_links if link.widget.comm],
        }

    def _assign(self, text: str) -> None:
        with self.cluster.view.lock:
            if text != self.value:
                self._manifest.set_text(text)
                self.end_preview()
        try:
            self._announce()
        finally:
            self._update_views()

    def _announce(self) -> None:
        """Tell observers and callbacks what has happened since the last call."""
        for name in ("value", "text"):
            cast("_SavedText", getattr(ManifestEditor, name)).announce(self)
        while self._manifest.results:
            self.set_trait("result", self._manifest.results.pop(0))
            self._apply_callbacks(self)

    @traitlets.observe("description", "disabled")
    def _update_views(self, _change: object = None) -> None:
        self._revision += 1
        if self._lesson:
            self._lesson.on_change()

    def _respond(
        self, handler: Callable[[object], TerminalOutput | None], message: KnownVersions
    ) -> Mapping[str, object]:
        response = super()._respond(handler, message)
        if handler != self._check_draft:  # A preview changes nothing, and is waited for.
            call_safely(self._announce)
        return response

    def _files(self) -> list[WorkbenchFile]:
        files = super()._files()
        if self._given_text is not None and not self._lesson:
            files[0]["original"] = self._given_text
        return files

    def _edited_file(self) -> tuple[str, str] | None:
        return super()._edited_file() or (self._manifest.name, self.value)


def _lesson_editors(cluster: Cluster) -> LessonEditors | None:
    """Return the editors of the lesson whose workbench shows *cluster*, or None."""
    shell: Any = get_ipython()
    magics = shell and shell.magics_manager.registry.get("WorkbenchMagics")
    return magics.service.editors_of(cluster) if magics else None


def _source(
    manifest: str | os.PathLike[str] | None, path: str | os.PathLike[str] | None, value: str | None
) -> tuple[str | None, str | None]:
    """Return the file and the text that the arguments name."""
    paths = {}
    texts = {} if value is None else {"value": value}
    for name, given in (("manifest", manifest), ("path", path)):
        if isinstance(given, str) and _YAML.search(given):
            texts[name] = dedent(given).lstrip("\n")
        elif isinstance(given, str) and "://" in given:
            raise ValueError(f"`{name}` must be YAML or a path, got the URL {given!r}; download the file first")
        elif given is not None:
            paths[name] = Path(given).expanduser().as_posix()
    for what, found in (("file", paths), ("text", texts)):
        if len(found) > 1:
            raise TypeError(f"ManifestEditor takes one {what}, but got one in each of `{'` and `'.join(found)}`")
    return next(iter(paths.values()), None), next(iter(texts.values()), None)


def _fitting_panels(text: str) -> list[str]:
    fitting = [title for kind, titles in PANELS_FOR_KIND.items() if f"kind: {kind}" in text for title in titles]
    return list(dict.fromkeys([*fitting, "Cluster"]))

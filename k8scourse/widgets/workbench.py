"""The workbench: a view of an event-sourced session, with an editor, a terminal and a picture of the cluster."""

import hashlib
import os
import posixpath
import uuid
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import PurePath
from textwrap import dedent
from typing import Unpack

from k8scourse.analysis.what_if.report import headline
from k8scourse.api import Cluster
from k8scourse.decisions.decision import DecisionError
from k8scourse.kube.autoscaling.load.arrivals import Arrivals
from k8scourse.kube.machinery.duration import SECOND
from k8scourse.kube.shell.process_record import ShownField
from k8scourse.messages.common import Empty, ErrorStatus
from k8scourse.messages.editor import Diagnostics, DraftRequest, LanguageRequests, SourceText
from k8scourse.messages.picture import CommandLine
from k8scourse.messages.workbench import (
    ActRequest,
    CommandCompletions,
    EditRequest,
    InitialState,
    KnownVersions,
    LoadingStep,
    OpenedFile,
    PreviewRequest,
    TerminalOutput,
    Versions,
    WorkbenchFile,
    WorkbenchRequests,
    WorkbenchState,
)
from k8scourse.session.actions import Action
from k8scourse.session.event_sourcing import STYLE, EventSourcedSession, Sandbox
from k8scourse.session.session import FileUse, note
from k8scourse.views import language_service
from k8scourse.views.course_program import TriedChange
from k8scourse.views.drawing.markup import Html, element
from k8scourse.widgets.arguments import WidgetOptions, checked
from k8scourse.widgets.base import CourseWidget, Handlers, Synced
from k8scourse.widgets.drafts import Draft
from k8scourse.widgets.frames import Marks
from k8scourse.widgets.panels import Panel, PanelTabs, find_panels
from k8scourse.widgets.what_if_tab import WhatIfCard

MAX_LISTED_FILES = 250
"""Keeps the editor usable after a loop that writes thousands of files. `vi` opens any file."""

SECONDS_AFTER_COMMAND = 30
"""How long the clock of a notebook's cluster runs after a typed command, which is enough for Pods to start or stop."""


class BaseWorkbench(CourseWidget):
    """Shows an event-sourced session, and passes the user's actions to it. The browser keeps no state of its own.

    Each request names the versions of the files and the screen that its view shows. The response describes the
    present state, and includes the files or the screen only if the view's version is out of date.

    Args:
        model: What to show.
        panels: The pictures of the cluster, by title.
        storage_key: Identifies the workbench in the browser, which keeps text that the kernel has not received yet.
        hides_causes: Whether the learner is to find a fault, which marks and previews must not name.
    """

    _renderer = Synced("workbench")
    initial: Synced[InitialState] = Synced()
    _revision: Synced[int] = Synced(0)
    """Increases when Python has changed something, so that the views ask for the state at once."""
    loading: Synced[LoadingStep | None] = Synced(None)
    """The progress of a request that loads a cluster. Its response comes only at the end."""

    def __init__(
        self,
        model: EventSourcedSession,
        panels: Mapping[str, Panel],
        storage_key: str,
        *,
        hides_causes: bool = False,
        **options: Unpack[WidgetOptions],
    ) -> None:
        self.model = model
        self._typed: tuple[str, str] | None = None
        self.panels = PanelTabs(panels, hides_causes=hides_causes, load=self._load, marks=self._marks)
        self.panels.shows_preview = not self._has_preview_switch
        self.panels.offers_what_if = self._has_what_if
        self.panels.draft = self._draft()
        self.panels.shown_fields = self._known_fields()
        self.panels.update(model.cluster)
        initial: InitialState = {
            **self.describe_state({}),
            "storage_key": storage_key,
            "has_terminal": self._has_terminal,
        }
        super().__init__(None, initial=initial, html=self.static_html(), **options)

    @property
    def cluster(self) -> Cluster:  # pyright: ignore[reportIncompatibleVariableOverride]
        """The cluster in its present state."""
        return self.model.cluster

    def state(self) -> object:
        return None  # Views ask for the state, so that changes from other windows are found in the same way.

    def refresh(self) -> None:
        pass

    def describe(self) -> str:
        """Return the terminal's content."""
        return self.model.session.scrollback

    def static_html(self) -> str:
        return element("p", element("em", "The workbench opens here when the notebook is running."), class_="k8s-hint")

    def close(self) -> None:
        if hasattr(self, "panels"):  # Also called if the constructor failed.
            self.panels.show_what_if(None)
            self.panels.close()
        super().close()

    def message_handlers(self) -> Handlers:
        questions: LanguageRequests = {**language_service.handlers(lambda: self.cluster), "lint": self._lint}
        return {**_wrapped(questions, self._answer), **_wrapped(self._requests(), self._respond)}

    def describe_state(self, known: Versions) -> WorkbenchState:
        """Return what a view needs, given the versions that it already has."""
        model, session = self.model, self.model.session
        terminal = session.terminal
        files = self._files()
        self.panels.draft = self._draft()
        self.panels.shown_fields = self._known_fields()
        self.panels.check_what_if(self._work())
        panels = self.panels.describe(session.cluster)
        editor = terminal.editor
        edit: OpenedFile | None = editor and {
            "path": editor.name,
            "text": editor.text,
            "is_vi": editor.program in ("vi", "vim"),
            "is_object": editor.name.startswith("kubectl-edit-"),
        }
        files_version = _version(files)
        screen_version = _version(session.scrollback)
        state: WorkbenchState = {
            "versions": {"files": files_version, "screen": screen_version},
            "terminal": {
                "prompt": terminal.prompt,
                "running": terminal.running,
                "edit": edit,
                "entered": model.action_log.entered,
            },
            "started": session.started_at // SECOND,
            "seconds": session.cluster.now // SECOND,
            "paused": self._is_paused,
            "undo": model.undo_title,
            "redo": model.redo_title,
            "save_error": model.action_log.error,
            "notices": list(dict.fromkeys(model.notices)),
            "panels": panels,
            "preview": self.panels.shows_preview if self._has_preview_switch else None,
            "stale": panels["is_stale"],
        }
        if known.get("files") != files_version:
            state["files"] = files
        if known.get("screen") != screen_version:
            state["screen"] = {"text": session.scrollback, "history": model.action_log.history}
        return state

    def preview(self, path: str, text: str) -> Diagnostics:
        """Show in the picture what applying *text* as the file *path* would do, until the next command.

        Returns:
            The `diagnostics` for the text.
        """
        self._typed = path, text
        self.panels.draft = self._draft()
        return {"diagnostics": self.panels.diagnose_draft(self.cluster)}

    def end_preview(self) -> None:
        """Forget the text that was passed to `preview`."""
        self._typed = None
        self.panels.draft = self._draft()

    # What subclasses may change

    _has_terminal = True
    _has_preview_switch = False
    _has_what_if = True
    _load: Arrivals | None = None

    def _marks(self) -> Marks:
        """Return the goals that hold in the present."""
        return Marks()

    def _known_fields(self) -> frozenset[ShownField] | None:
        """Return the settings that a picture may draw although it hides causes, or None for all."""
        return self.model.session.shown

    def _is_paused_by_default(self) -> bool:
        """Return whether the clock stands still if the user has not chosen."""
        return False

    def _requests(self) -> WorkbenchRequests:
        """Return the handlers of the requests that are answered with the state."""
        return {
            "state": lambda _: None,
            "act": self._act,
            "edit": self._save_edit,
            "draft": self._check_draft,
            "tick": self._tick,
            "complete_command": self._complete_command,
            "undo": self._undo,
            "redo": self._redo,
            "start_over": self._start_over,
            "pause": lambda message: self.model.remember("paused", bool(message["paused"])),
            "panel": lambda message: self.panels.select(message["title"], self.cluster),
            "preview": self._switch_preview,
            "update": lambda _: self._update_in_background(),
            "dismiss": lambda _: self.model.notices.clear(),
        }

    def _update_in_background(self) -> None:
        """Do a small piece of the work that must not delay the terminal."""
        self.panels.update(self.cluster)

    # Requests

    @property
    def _is_paused(self) -> bool:
        return bool(self.model.action_log.settings.get("paused", self._is_paused_by_default()))

    def _act(self, message: ActRequest) -> TerminalOutput:
        self._typed = None
        action = Action.from_json(message["action"])
        self.cluster.tried_changes.clear()
        output = self.model.do(action)
        if action.kind == "line":
            self.panels.leave_what_if()
        if self.cluster.tried_changes and self.panels.has_pictures:
            output = self._move_to_tab(self.cluster.tried_changes[-1], output)
        return {"output": output}

    def _move_to_tab(self, tried: TriedChange, output: str) -> str:
        """Draw the report that a command has printed, and return its *output* with only the headline."""
        if tried.text not in output:
            return output  # It has gone into a pipe or a file.
        self.panels.show_what_if(WhatIfCard(self.cluster, tried, self._work()))
        brief = f"{headline(tried.impact)}\nThe tab What if has the report. `course what-if --verbose` prints it here."
        session = self.model.session
        session.scrollback = brief.join(session.scrollback.rsplit(tried.text, 1))
        return brief.join(output.rsplit(tried.text, 1))

    def _work(self) -> object:
        """Return a value that changes with every edit, Undo, Redo, Start over, and command that changes something."""
        session = self.model.session
        return session, session.files.version, len(session.changes)

    def _save_edit(self, message: EditRequest) -> ErrorStatus:
        self._typed = None
        return {"error": self.model.edits.receive(message["edit"])}

    def _check_draft(self, message: DraftRequest) -> Diagnostics:
        path, text = str(message["path"]), str(message["text"])
        saved = self.model.session.files.texts().get(path)
        edited = self._edited_file()
        if text != saved or (edited is not None and edited[0] == path):
            return self.preview(path, text)
        return self._lint({**message})

    def _switch_preview(self, message: PreviewRequest) -> None:
        self.panels.shows_preview = bool(message["is_on"])

    def _tick(self, _message: Empty) -> TerminalOutput:
        return {} if self._is_paused else {"output": self.model.do(Action("wait", seconds=1))}

    def _respond(
        self, handler: Callable[[object], TerminalOutput | None], message: KnownVersions
    ) -> Mapping[str, object]:
        with self.cluster.view.lock:
            self.model.action_log.retry()
            known: Versions = message["known"].copy() if "known" in message else {}
            was_current = known.get("screen") == _version(self.model.session.scrollback)
            session = self.model.session
            try:
                response: TerminalOutput = handler(message) or {}
            except DecisionError as error:
                response = {"output": note(f"{error} Nothing was changed.")}
                session = self.model.session
            except Exception as error:
                self.log.exception("the workbench could not handle a request")
                response = {"output": note(f"The simulator failed, and nothing was changed: {error!r}")}
                session = self.model.session
            if "output" in response:
                # A view prints the output itself, unless it has missed something else.
                if was_current and session is self.model.session:
                    known["screen"] = _version(session.scrollback)
                elif session is self.model.session:
                    response["output"] = ""
                else:
                    self.model.session.print(response["output"])
                    del response["output"]
            return {**self.describe_state(known), **response}

    def _answer(self, handler: Callable[[object], object], question: object) -> object:
        with self.cluster.view.lock:
            return handler(question)

    def _lint(self, message: SourceText) -> Diagnostics:
        if not self.model.session.is_manifest(message.get("path", "")):
            return {"diagnostics": []}
        return language_service.lint(self.cluster, message)

    def _complete_command(self, message: CommandLine) -> CommandCompletions:
        completion = self.model.session.terminal.complete(message["line"])
        return {"start": completion.start, "options": list(completion.candidates)}

    def _undo(self, _message: Empty) -> None:
        self.end_preview()
        title = self.model.undo_title
        if self.model.undo():
            exception = f", except in {', '.join(self.model.unrestored)}" if self.model.unrestored else ""
            self.model.session.print(note(f"Undone{exception}: {title}"))

    def _redo(self, _message: Empty) -> None:
        self.end_preview()
        title = self.model.redo_title
        if self.model.redo():
            self.model.session.print(note(f"Redone: {title}"))

    def _start_over(self, _message: Empty) -> None:
        self.end_preview()
        self.model.start_over()
        if self.model.undo_title:
            self.model.session.print(note("You have started over. Undo brings your work back."))
        else:
            self.model.session.print(note("Nothing has changed since the start, or since the last cell ran."))

    def _edited_file(self) -> tuple[str, str] | None:
        """Return the path and the text of the file that was edited after the last command."""
        action = next((action for action in reversed(self.model.session.actions) if action.kind != "wait"), None)
        return self._typed or ((action.target, action.text) if action and action.kind == "write" else None)

    def _draft(self) -> Draft | None:
        edited = self._edited_file()
        if edited is None or self.model.session.file_command(edited[0])[0] is not FileUse.APPLY:
            return None
        return Draft(*edited, self._companions(edited[0]))

    def _companions(self, path: str) -> tuple[str, ...]:
        """Return the content of the other files that the Apply button of a file applies."""
        return ()

    def _file_command(self, path: str) -> tuple[FileUse, str]:
        """Return the purpose and the command line of the editor's button."""
        session = self.model.session
        use, command = session.file_command(path)
        dockerfile = posixpath.join(posixpath.dirname(path), "Dockerfile")
        if not command and session.workspace.kind(dockerfile) == "file":
            return session.file_command(dockerfile)  # The file is a part of the build's context.
        return use, command

    def _files(self) -> list[WorkbenchFile]:
        session = self.model.session
        files: list[WorkbenchFile] = []
        for path, text in list(session.files.texts().items())[:MAX_LISTED_FILES]:
            use, command = self._file_command(path)
            original = session.files.original(path)
            files.append(
                {
                    "path": path,
                    "text": text,
                    "original": original,
                    "action": use.value,
                    "command": command,
                    "has_preview": use is FileUse.APPLY,
                }
            )
        return files


class ClusterWorkbench(BaseWorkbench):
    """A workbench on a notebook's cluster. Its `html` follows its content, so that a saved notebook shows that."""

    def __init__(
        self,
        model: EventSourcedSession,
        panels: Mapping[str, Panel],
        *,
        hides_causes: bool = False,
        **options: Unpack[WidgetOptions],
    ) -> None:
        self._still_of: object = None
        # Views with one key share what has been typed, which is right only for the same files on disk.
        files = [model.session.workspace.host_path(path) for path in model.session.files.texts()]
        key = _version(files) if all(files) else uuid.uuid4().hex
        super().__init__(model, panels, key, hides_causes=hides_causes, **options)
        self._still_of = self._content()

    def describe_state(self, known: Versions) -> WorkbenchState:
        state = super().describe_state(known)
        state["stale"] |= self._still_of is not None and self._still_of != self._content()
        return state

    def static_html(self) -> str:
        with self.cluster.view.lock:
            self.panels.draft = self._draft()
            if self.panels.is_stale(self.cluster):
                self.panels.update_preview(self.cluster)
            files = [element("pre", element("code", file["text"])) for file in self._files()]
            screen = STYLE.sub("", self.describe())
            terminal = element("pre", screen or self.model.session.terminal.prompt) if screen or not files else None
            return element("div", files, Html(self.panels.static_html()), terminal, class_="k8s-still-workbench")

    def _content(self) -> object:
        session = self.model.session
        files = session.files, session.files.version
        return files, session.scrollback, session.cluster.revision, self.panels.shown

    def _update_in_background(self) -> None:
        super()._update_in_background()
        self._update_still()

    def _update_still(self) -> None:
        if self._still_of is not None:
            self.html = self.static_html()
            self._still_of = self._content()

    def _is_paused_by_default(self) -> bool:
        return is_at_rest(self.model.session.actions)


class Workbench(ClusterWorkbench):
    """An editor, a terminal and a live picture for a cluster of your own. Use `%task` for a task with goals.

    Edits are saved to the cluster's workspace automatically. Undo and Start over go back as far as the last change
    that a notebook cell made. The clock runs for 30 seconds after each typed command. Otherwise it is paused, so that
    the following cells find the cluster as they expect it.

    Args:
        cluster: The cluster to work on.
        *files: The workspace files to open. A missing file is created when it is first edited.
        task: Instructions in Markdown.
        panels: The titles of the pictures, such as `["Storage", "Cluster"]`. The default is the live picture.
        hides_causes: Show only symptoms in the pictures, so that the learner can find their cause.
        **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.

    Raises:
        ValueError: If there is no picture with one of the titles.

    Example:
        >>> Workbench(Cluster(), "pod.yaml", task="Create a Pod named `web`.")
        <Workbench pod.yaml>
    """

    _panel_titles: tuple[str, ...] = ("Cluster",)

    @checked
    def __init__(
        self,
        cluster: Cluster,
        *files: str | os.PathLike[str],
        task: str = "",
        panels: Sequence[str] = (),
        hides_causes: bool = False,
        **options: Unpack[WidgetOptions],
    ) -> None:
        self._paths = [PurePath(file).as_posix() for file in files]
        self._task = dedent(task).strip()
        pictures = find_panels(panels or self._panel_titles, hides_causes=hides_causes)
        super().__init__(Sandbox(cluster, self._paths), pictures, hides_causes=hides_causes, **options)

    def __repr__(self) -> str:
        return f"<{' '.join([type(self).__name__, *self._paths])}>"

    def describe_state(self, known: Versions) -> WorkbenchState:
        return {**super().describe_state(known), "task": {"title": "Task", "text": self._task} if self._task else None}

    def static_html(self) -> str:
        return (self._task and element("p", self._task, style="white-space:pre-wrap")) + super().static_html()


class Terminal(Workbench):
    """A terminal with history and tab completion. `kubectl edit`, `vi` and `nano` open an editor beside it.

    Args:
        cluster: The cluster to run commands on.
        **options: `layout`, `tooltip` and `tabbable`, as for any ipywidget.

    Example:
        >>> Terminal(Cluster())
        <Terminal>
    """

    _panel_titles = ()

    @checked
    def __init__(self, cluster: Cluster, **options: Unpack[WidgetOptions]) -> None:
        super().__init__(cluster, **options)


def is_at_rest(actions: Sequence[Action]) -> bool:
    """Return whether the last typed command, if there is one, has had its time to take effect."""
    waited = 0
    for action in reversed(actions):
        if action.kind == "line":
            return waited >= SECONDS_AFTER_COMMAND
        if action.kind == "wait":
            waited += action.seconds
    return True


def _wrapped(handlers: Handlers, wrapper: Callable[..., object]) -> Handlers:
    """Return handlers that call *wrapper* with the original handler and the request."""
    return {kind: partial(wrapper, handler) for kind, handler in handlers.items()}


def _version(value: object) -> str:
    return hashlib.sha256(ascii(value).encode()).hexdigest()[:16]

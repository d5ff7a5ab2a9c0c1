"""What an editor asks the language service. Lines and columns start at 1."""

from collections.abc import Callable, Sequence
from typing import Literal, NotRequired, TypedDict

from k8scourse.messages.common import HtmlText, PlainText


class Diagnostic(TypedDict):
    """A mark in a text. Its `message` is Markdown."""

    line: int
    column: int
    end_column: int
    severity: Literal["error", "warning"]
    message: str


class CompletionOption(TypedDict):
    """One entry in the list of completions."""

    label: str
    apply: str
    """The text to insert."""
    detail: str
    info: str
    boost: int
    """1 if the field is required."""
    more: bool
    """Whether further completions follow immediately."""


class SourceText(TypedDict):
    """The content of an editor."""

    text: str
    language: NotRequired[str]
    path: NotRequired[str]


class CursorRequest(SourceText):
    """A question about a position."""

    line: int
    column: int


class FitRequest(CursorRequest):
    """A block that was pasted at the cursor."""

    block: str


class FileText(TypedDict):
    """A version of a file."""

    path: str
    text: str


class DraftRequest(FileText):
    """A manifest to check and to preview."""

    language: NotRequired[str]


class ChangesRequest(FileText):
    """A file, and the paths and texts of those that came before it."""

    earlier: list[tuple[str, str]]


class Completions(TypedDict):
    """What can be typed at the cursor."""

    options: Sequence[CompletionOption]


class Diagnostics(TypedDict):
    """The marks for a text."""

    diagnostics: Sequence[Diagnostic]


class ChangedLines(TypedDict):
    """The lines that differ from a file's last version."""

    lines: Sequence[int]


class FileEdit(FileText):
    """The whole text of a file, as the learner has typed it."""

    bases: Sequence[str]
    """The texts that the edit may replace. Any other text is kept in a `.bak` file."""
    writer: str
    """The page that numbered it."""
    number: int


class ControlDescription(TypedDict):
    """A slider or a row of buttons."""

    label: str
    labels: Sequence[str]
    id: str
    """The ID of its ipywidgets model."""


class ControlBinding(TypedDict):
    """The lines that a control replaces, counted from 0, and the lines of each option."""

    start: int
    end: int
    options: Sequence[Sequence[str]]
    selected: int | None


class BoundText(TypedDict):
    """A text with the binding of each control, or None for a control that has no place in it."""

    text: str
    bindings: Sequence[ControlBinding | None]


class LanguageRequests(TypedDict):
    """The questions of every editor."""

    complete: Callable[[CursorRequest], Completions]
    fit: Callable[[FitRequest], PlainText]
    help: Callable[[CursorRequest], HtmlText]
    lint: Callable[[SourceText], Diagnostics]
    changes: Callable[[ChangesRequest], ChangedLines]


class LinkedControl(TypedDict):
    """An ipywidget that the kernel keeps equal to a field."""

    id: str
    label: str
    readout: str
    """The value, for a widget that does not show it."""
    is_custom: bool
    """Whether the text has a value that the widget cannot show."""


class ManifestStatus(TypedDict):
    """What a `ManifestEditor` adds to a workbench."""

    path: str
    description: str
    is_disabled: bool
    has_file: bool
    controls: Sequence[LinkedControl]


class LessonManifests(TypedDict):
    """The `ManifestEditor`s whose files are in a lesson's workbench."""

    files: Sequence[ManifestStatus]
    opened: str
    """The path of the file that was opened last."""
    openings: int
    """Increases whenever that file is to come to the front."""

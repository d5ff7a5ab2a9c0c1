"""What travels over a widget's own comm. js/src/channel.js is the other side."""

from collections.abc import Callable
from typing import Literal, NotRequired, TypedDict

from k8scourse.messages.common import Empty, ErrorStatus, HtmlText, PlainText
from k8scourse.messages.editor import BoundText
from k8scourse.messages.experiment import TryResult
from k8scourse.messages.picture import CommandLine, DetailsRequest, FocusRequest


class RequestHeader(TypedDict):
    """What the page adds to the content of each request. The loader's requests have no `id`."""

    kind: str
    id: NotRequired[str]
    is_repeated: NotRequired[bool]


class ResponseHeader(TypedDict):
    """What the kernel adds to the content of each response."""

    id: str | None


class BundleHeader(TypedDict):
    """Accompanies the buffers with the widgets' script and style sheet."""

    kind: Literal["bundle"]


class ChunkRequest(TypedDict):
    """Asks for the buffers of a file in js/src/chunks."""

    name: str


FieldKind = Literal["select", "text", "search", "range"]
"""A text has suggestions, and a search is sent on each keystroke."""


class FormField(TypedDict):
    """One field of an explorer's form."""

    name: str
    label: str
    kind: FieldKind
    value: str
    options: list[list[str]]
    """The value and the label of each option."""


class CellRequest(TypedDict):
    """The selected cell of a table."""

    row: str
    column: str


class WidgetRequests(TypedDict, total=False):
    """Each widget handles some of these."""

    chunk: Callable[[ChunkRequest], Empty]
    ask: Callable[[dict[str, str]], Empty]
    choose: Callable[[CellRequest], Empty]
    details: Callable[[DetailsRequest], HtmlText]
    focus: Callable[[FocusRequest], Empty]
    namespace: Callable[[FocusRequest], Empty]
    command: Callable[[CommandLine], Empty]
    bind: Callable[[PlainText], BoundText]
    play: Callable[[PlainText], TryResult]
    open_file: Callable[[Empty], ErrorStatus]

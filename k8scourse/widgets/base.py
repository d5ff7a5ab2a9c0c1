"""The base class for widgets: JavaScript loading, text output, and automatic refresh."""

import threading
import uuid
import weakref
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext
from functools import cache
from typing import TYPE_CHECKING, Any, TypeVar, Unpack, cast

import anywidget
import traitlets
from IPython.core.getipython import get_ipython
from ipywidgets import CallbackDispatcher

from k8scourse.messages.experiment import ExperimentStart
from k8scourse.messages.widget import BundleHeader, ChunkRequest, RequestHeader, ResponseHeader
from k8scourse.messages.workbench import InitialState
from k8scourse.views.drawing.figures import without_specs
from k8scourse.widgets.arguments import WidgetOptions
from k8scourse.widgets.bundle import bundle, bundle_id, loader, missing_bundle_note, read_chunk
from k8scourse.widgets.requests import REQUEST_LOCK

if TYPE_CHECKING:
    from k8scourse.api import Cluster

_Value = TypeVar("_Value")

Handlers = Mapping[str, Any]
"""Handlers by the kind of their request. Build it from the tables in `k8scourse.messages`, which check them."""

_REMEMBERED_REQUESTS = 1000
_WITHHELD = (
    '<p class="k8s-hint"><em>This widget shows the copy of a real cluster, so the notebook does not save its picture. '
    "Run the cell to see it.</em></p>"
)


class Synced(traitlets.TraitType[_Value, _Value]):
    """A trait that the page reads, such as `title: Synced[str] = Synced("")`. Assign a new value to change it."""

    def __init__(self, default: _Value | None = None) -> None:
        super().__init__(default, allow_none=True)
        self.tag(sync=True)


class Traits(WidgetOptions, total=False):
    """The traits that a widget can be given before the page sees it."""

    html: str
    title: str
    answer_first: bool
    chosen: Sequence[str]
    initial: InitialState | ExperimentStart


class CourseWidget(anywidget.AnyWidget):
    """Base class for widgets that display a view of one cluster.

    A widget renders on creation and whenever the cluster changes: after a cell runs, or after another widget or an
    external client writes. `close` stops the updates. Subclasses set `_renderer` (the frontend component), implement
    `refresh`, and register handlers in `message_handlers`.
    """

    _esm = loader()
    _fixed_arguments: frozenset[str] = frozenset()
    _renderer: Synced[str] = Synced("")
    _bundle: Synced[str] = Synced("")
    _note: Synced[str] = Synced("")
    _id: Synced[str] = Synced("")
    html: Synced[str] = Synced("")
    _withheld: Synced[str] = Synced("")
    """What a notebook saves in place of confidential content."""

    def __init__(self, cluster: Cluster | None, **traits: Unpack[Traits]) -> None:
        self._lock = nullcontext() if cluster is None else cluster.view.lock
        if cluster is not None:
            self.cluster = cluster
            _watch_external_writes(cluster)
        self._rendered_state: object = None
        self._received: deque[object] = deque(maxlen=_REMEMBERED_REQUESTS)
        model_id = uuid.uuid4().hex  # anywidget does not tell the loader which model it has.
        super().__init__(model_id=model_id, _id=model_id, _bundle=bundle_id(), _note=missing_bundle_note(), **traits)
        if hasattr(self, "cluster") and self.cluster.view.config.copy:
            self._withheld = _WITHHELD
        self.on_msg(self._receive)
        _OPEN_WIDGETS.add(self)
        _register_cell_hook()
        self._update()

    def __setattr__(self, name: str, value: object) -> None:
        # Other ipywidgets have a trait for each argument, so users expect this to have an effect.
        if name in self._fixed_arguments and not self.has_trait(name):
            raise AttributeError(f"`{name}` is only an argument; create another {type(self).__name__}, or set a trait")
        super().__setattr__(name, value)

    def get_state(self, key: Any = None, drop_defaults: bool = False) -> dict[str, Any]:
        """Return the state for the page. Without a description in it, ipywidgets cannot show a view with a tooltip."""
        state = super().get_state(key, drop_defaults)
        return state if key else {"description": "", **state}

    def observe(self, handler: Callable[..., Any], names: Any = traitlets.All, type: Any = "change") -> None:
        """Call *handler* when one of the named traits changes. Raises ValueError if the widget has no such trait."""
        for name in [names] if isinstance(names, str) or names is traitlets.All else names:
            if isinstance(name, str) and not self.has_trait(name):
                raise ValueError(f"{self.__class__.__name__} has no trait `{name}` to observe; see `trait_names()`")
        super().observe(handler, names, type)

    def refresh(self) -> None:
        """Render the cluster's current state."""
        raise NotImplementedError

    def message_handlers(self) -> Handlers:
        """Return frontend message handlers by message kind. A handler's result, if not None, is sent as the
        response.
        """
        return {}

    def describe(self) -> str:
        """Return the widget's content as plain text."""
        raise NotImplementedError

    def static_html(self) -> str:
        """Return the content as HTML for pages without a kernel."""
        return self.html

    def close(self) -> None:
        """Remove the widget from the page and stop updating it."""
        self.stop_updates()
        super().close()

    def stop_updates(self) -> None:
        """Leave it to the widget's owner to call `refresh`."""
        _OPEN_WIDGETS.discard(self)

    def state(self) -> object:
        """Return a value that changes whenever the widget needs to be rendered again."""
        return self.cluster.revision, self.cluster.now

    def _update(self) -> None:
        with self._lock:  # Block external writes while rendering.
            state = self.state()
            if state != self._rendered_state:
                self._rendered_state = state
                self.refresh()

    def _receive(self, _widget: Any, message: RequestHeader, _buffers: Any) -> None:
        header: ResponseHeader = {"id": message.get("id")}
        if message.get("is_repeated") and header["id"] in self._received:
            return
        self._received.append(header["id"])
        if message["kind"] == "bundle":
            self.send(BundleHeader(kind="bundle"), buffers=list(bundle()))
            return
        if message["kind"] == "chunk":
            self.send(header, buffers=read_chunk(cast("ChunkRequest", message)["name"]))
            return
        respond = self.message_handlers().get(message["kind"])
        with REQUEST_LOCK, self._lock:
            response = respond(message) if respond else None
        if response is not None:
            self.send({**header, **response})
        update_all()

    def _repr_mimebundle_(self, **_options: Any) -> Any:
        """Return the widget's MIME bundle with a static HTML fallback for frontends without a kernel."""
        form = super()._repr_mimebundle_()
        if form is not None:
            form[0]["text/html"] = self._withheld or without_specs(self.static_html())
        return form


class ViewWidget(CourseWidget):
    """A widget that only displays its `html`."""

    _renderer = Synced("view")
    title: Synced[str] = Synced("")


def call_safely(notify: Callable[[], object]) -> None:
    """Run the user's observers. An error is shown as ipywidgets shows it, and the page still gets its response."""
    dispatcher = CallbackDispatcher()
    dispatcher.register_callback(notify)
    dispatcher()


_OPEN_WIDGETS: weakref.WeakSet[CourseWidget] = weakref.WeakSet()


def open_widgets() -> list[CourseWidget]:
    """Return all widgets that have not been closed."""
    return list(_OPEN_WIDGETS)


def update_all() -> None:
    """Bring every open widget up to date with its cluster."""
    for widget in open_widgets():
        widget._update()


def update_soon() -> None:
    """Schedule `update_all` on the kernel's event loop. Safe to call from another thread."""
    loop = getattr(getattr(get_ipython(), "kernel", None), "io_loop", None)
    if loop is not None and not _update_pending.is_set():
        _update_pending.set()
        loop.add_callback(_update_now)


_update_pending = threading.Event()


def _update_now() -> None:
    _update_pending.clear()
    update_all()


class _ExternalWriteListener:
    """A storage listener that schedules a refresh for writes outside a cell: by a client, or a button's callback."""

    def changed(self, _resource: str, _old: Any, _new: Any) -> None:
        update_soon()


_WATCHED_CLUSTERS: weakref.WeakSet[Cluster] = weakref.WeakSet()


def _watch_external_writes(cluster: Cluster) -> None:
    """Refresh widgets whenever an external client modifies *cluster*."""
    if cluster not in _WATCHED_CLUSTERS:
        _WATCHED_CLUSTERS.add(cluster)
        cluster.control.add_listener(_ExternalWriteListener())


@cache
def _register_cell_hook() -> None:
    """Register an IPython hook that refreshes open widgets after each cell."""
    shell = get_ipython()
    if shell is not None:
        shell.events.register("post_run_cell", lambda _result: update_all())

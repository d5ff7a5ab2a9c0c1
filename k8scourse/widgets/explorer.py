"""Base classes for widgets with a form whose values immediately update a view."""

from abc import abstractmethod
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any, Unpack

import traitlets
from ipywidgets import ValueWidget

from k8scourse.messages.common import Empty
from k8scourse.messages.widget import CellRequest, FieldKind, FormField, WidgetRequests
from k8scourse.widgets.base import CourseWidget, Handlers, Synced, Traits, call_safely

if TYPE_CHECKING:
    from k8scourse.api import Cluster

ALL_NAMESPACES_OPTION = ["", "the whole cluster"]


def field(name: str, label: str, kind: FieldKind, value: str, options: Iterable[list[str]] = ()) -> FormField:
    """Create a form field. For a select field, *value* is added to the options if it is missing."""
    chosen = list(options)
    if kind == "select" and all(value != one[0] for one in chosen):
        chosen.append([value, value])
    return {"name": name, "label": label, "kind": kind, "value": value, "options": chosen}


def suggestions(words: Iterable[str]) -> list[list[str]]:
    """Return options whose labels equal their values."""
    return [[word, word] for word in words]


class Explorer(CourseWidget, ValueWidget):
    """A widget with a form. Subclasses read `_form_values` by field name and render the result in `refresh`."""

    _renderer = Synced("explorer")
    value = traitlets.Dict(help="The form's entries by name. Assign some or all of them to change the view.")  # pyright: ignore[reportAssignmentType]
    title: Synced[str] = Synced("")
    fields: Synced[Sequence[FormField]] = Synced([])
    summary: Synced[str] = Synced("")
    """The outcome in one line."""
    answer: Synced[str] = Synced("")
    """HTML details shown with the view. Screen readers announce changes to it."""
    answer_first: Synced[bool] = Synced(False)
    """Whether to show `answer` between the form and the view."""

    def __init__(self, cluster: Cluster, form: dict[str, str], **traits: Unpack[Traits]) -> None:
        self._form_values = form
        super().__init__(cluster, **traits)
        self.value = form

    @traitlets.validate("value")
    def _fill_form(self, proposal: Any) -> dict[str, str]:
        before = self._form_values
        entries = {name: "" if entry is None else str(entry).strip() for name, entry in proposal["value"].items()}
        fields = {field["name"]: field for field in self.fields}
        for name, entry in entries.items():
            if name not in before:
                raise ValueError(f"the keys of `value` are {', '.join(before)}, got {name!r}")
            offered = [option[0] for option in fields[name]["options"]]
            if fields[name]["kind"] in ("select", "range") and entry not in (*offered, before[name]):
                raise ValueError(f"`{name}` must be one of {offered}, got {entry!r}")
        self._show_form(before | entries)
        return dict(self._form_values)

    def _show_form(self, form: dict[str, str]) -> None:
        if form != self._form_values:
            self._form_values = form
            with self._lock:
                self.refresh()

    @abstractmethod
    def refresh(self) -> None: ...

    def static_html(self) -> str:
        return self.answer + self.html if self.answer_first else self.html + self.answer

    def message_handlers(self) -> Handlers:
        return WidgetRequests(ask=self._handle_form_change)

    def _handle_form_change(self, message: dict[str, str]) -> Empty:
        self._show_form({name: str(message.get(name, value)).strip() for name, value in self._form_values.items()})
        call_safely(lambda: self.set_trait("value", self._form_values))
        return {}

    def _namespaces(self) -> list[list[str]]:
        names = [one["metadata"]["name"] for one in self.cluster.list("namespaces", allow_unknown=True)]
        return [*suggestions(names), ALL_NAMESPACES_OPTION]


class CellExplorer(Explorer):
    """An explorer with a table whose selected cell is explained. Subclasses implement `_reason`."""

    chosen: Synced[Sequence[str]] = Synced([])
    """The row and column of the selected cell. Empty if no cell is selected."""

    @abstractmethod
    def _reason(self) -> str: ...

    def message_handlers(self) -> Handlers:
        return {**super().message_handlers(), **WidgetRequests(choose=self._handle_cell_selection)}

    def _handle_cell_selection(self, message: CellRequest) -> Empty:
        self.chosen = [str(message["row"]), str(message["column"])]
        self.answer = self._reason()
        return {}

"""Links an ipywidget to a field of a manifest. The text is the only state, and the widget follows it."""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

import ipywidgets
from traitlets import TraitError

from k8scourse.course.experiments.controls import Control
from k8scourse.messages.editor import LinkedControl

_QUOTED_SCALAR = re.compile(r"true|false|-?\d+(\.\d+)?")
_busy_widgets: set[ipywidgets.Widget] = set()
"""Those that a link is reading or setting. A widget can have several links, which must not react to each other."""


@contextmanager
def _busy(widget: ipywidgets.Widget) -> Iterator[None]:
    _busy_widgets.add(widget)
    try:
        yield
    finally:
        _busy_widgets.remove(widget)


class Link:
    """Keeps a widget and a part of an editor's text equal.

    Attributes:
        widget: The linked widget.
    """

    def __init__(self, editor: ipywidgets.ValueWidget, widget: Any, control: Control) -> None:
        control.require_binding(editor.value)
        self.widget = widget
        self._editor = editor
        self._control = control
        self._has_disabled = False
        self._is_custom = False
        self._follow()
        editor.observe(self._follow, "value")
        widget.observe(self._edit, "value")
        # The widget's other observers, such as one that calls `apply`, expect the text to have its value already.
        observers = widget._trait_notifiers["value"]["change"]
        observers.insert(0, observers.pop())

    def __repr__(self) -> str:
        return f"<Link of {type(self.widget).__name__} and {self._control.label}>"

    def unlink(self) -> None:
        """Let the widget and the text change independently again."""
        for source, handler in ((self._editor, self._follow), (self.widget, self._edit)):
            with suppress(ValueError, KeyError):  # It has been removed already.
                source.unobserve(handler, "value")
        self._disable(False)

    def describe(self) -> LinkedControl:
        """Return what the page needs to show the widget above the text."""
        label = getattr(self.widget, "description", "") or self._control.label
        return {"id": self.widget.model_id, "label": label, "readout": "", "is_custom": self._is_custom}

    def _show(self, text: str) -> bool:
        """Give the widget the value in *text*, and return whether it can have that value."""
        raise NotImplementedError

    def _edited(self, text: str) -> str:
        """Return *text* with the widget's value."""
        raise NotImplementedError

    def _follow(self, _change: object = None) -> None:
        text = self._editor.value
        has_place = self._control.bind(text) is not None
        self._disable(not has_place)
        if self.widget not in _busy_widgets:
            with _busy(self.widget):
                self._is_custom = not (has_place and self._show(text))

    def _edit(self, _change: object) -> None:
        if self.widget not in _busy_widgets:
            with _busy(self.widget):
                self._editor.value = self._edited(self._editor.value)
            self._follow()

    def _disable(self, is_disabled: bool) -> None:
        """Disable or enable the widget, unless its owner has disabled it."""
        if self.widget.has_trait("disabled") and (self._has_disabled or not self.widget.disabled):
            self.widget.disabled = is_disabled
            self._has_disabled = is_disabled


class FieldLink(Link):
    """Links the `value` of any widget to a field."""

    def __init__(self, editor: ipywidgets.ValueWidget, widget: ipywidgets.Widget, field: str, of: str = "") -> None:
        if not widget.has_trait("value"):
            raise TypeError(f"`widget` must have a value, as an IntSlider has, got {type(widget).__name__}")
        self._field = field
        self._of = of
        try:
            control = self._control_for("")
        except ValueError as error:
            raise ValueError(f"`field` must be a path such as spec.replicas, got {field!r}") from error
        super().__init__(editor, widget, control)

    def _control_for(self, value: object) -> Control:
        return Control(self._field, self._field, [value, None], of=self._of)

    def _as_field(self, value: object, present: object) -> object:
        """Return a widget's value as plain data. Where the text has "3", as in an annotation, it stays a string."""
        if isinstance(value, int | float) and isinstance(present, str) and _QUOTED_SCALAR.fullmatch(present):
            return json.dumps(value)
        return json.loads(json.dumps(value, default=str))

    def _show(self, text: str) -> bool:
        present = self._control.value_in(text)
        if self._as_field(self.widget.value, present) == present:
            return True
        candidates = [present]
        if present is None and isinstance(self.widget.value, bool | str | tuple | list):
            candidates.append(type(self.widget.value)())
        elif isinstance(present, str) and _QUOTED_SCALAR.fullmatch(present):
            with suppress(ValueError):
                candidates.append(json.loads(present))
        for candidate in [*candidates, None]:  # None clears a selection.
            with suppress(TraitError, TypeError):
                self.widget.value = candidate
                break
        shown = self._as_field(self.widget.value, present)
        return shown == present or (present is None and not shown)

    def _edited(self, text: str) -> str:
        value = self._as_field(self.widget.value, self._control.value_in(text))
        return self._control_for(value).select(text, 0)


class ControlLink(Link):
    """Creates and links the slider or the buttons of a `Control`."""

    def __init__(self, editor: ipywidgets.ValueWidget, control: Control) -> None:
        # To ipywidgets, None means that nothing is selected.
        pairs = zip(control.labels, control.values, strict=True)
        options = [(label, label if value is None else value) for label, value in pairs]
        self._values = [value for _, value in options]
        if control.is_slider:
            widget = ipywidgets.SelectionSlider(options=options, description=control.label, readout=False)
        else:
            widget = ipywidgets.ToggleButtons(options=options, description=control.label)
        super().__init__(editor, widget, control)

    def describe(self) -> LinkedControl:
        return {**super().describe(), "readout": self.widget.label if self._control.is_slider else ""}

    def _show(self, text: str) -> bool:
        selected = self._control.require_binding(text).selected
        if selected is not None or not self._control.is_slider:
            self.widget.index = selected
        return selected is not None

    def _edited(self, text: str) -> str:
        value = self.widget.value
        return text if value is None else self._control.select(text, self._values.index(value))

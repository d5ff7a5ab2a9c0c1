"""Standard ipywidgets for the controls of an experiment. The page makes their edits without waiting for the kernel."""

from collections.abc import Sequence

import ipywidgets

from k8scourse.course.experiments.controls import Control
from k8scourse.messages.common import PlainText
from k8scourse.messages.editor import BoundText, ControlDescription


class ControlWidgets:
    """One slider or row of buttons for each control. Raises ValueError if a control has no place in *text*."""

    def __init__(self, controls: Sequence[Control], text: str) -> None:
        self._controls = controls
        self._widgets = []
        for control in controls:
            selected = control.require_binding(text).selected
            if control.is_slider:
                widget = ipywidgets.SelectionSlider(options=control.labels, index=selected or 0, readout=False)
            else:
                widget = ipywidgets.ToggleButtons(options=control.labels, index=selected)
            self._widgets.append(widget)

    def describe(self) -> list[ControlDescription]:
        """Return the `label`, the `labels` of the options, and the model's `id` for each control."""
        pairs = zip(self._controls, self._widgets, strict=True)
        return [{"label": control.label, "labels": control.labels, "id": widget.model_id} for control, widget in pairs]

    def bind(self, message: PlainText) -> BoundText:
        """Return the `text` of a request with its `bindings`, of which None stands for a control without a place."""
        text = str(message["text"])
        bindings = [control.bind(text) for control in self._controls]
        return {
            "text": text,
            "bindings": [
                binding
                and {
                    "start": binding.start,
                    "end": binding.end,
                    "options": binding.options,
                    "selected": binding.selected,
                }
                for binding in bindings
            ],
        }

    def close(self) -> None:
        """Remove the widgets from the page."""
        for widget in self._widgets:
            widget.close()

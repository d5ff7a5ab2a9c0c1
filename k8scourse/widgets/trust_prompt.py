"""Shows the Python checks of an assigned exercise, with the button that trusts them."""

import re
from collections.abc import Callable

from ipywidgets import HTML, Button, VBox

from k8scourse.tasks.handout import Handout
from k8scourse.views.drawing.markup import element

_QUESTION = (
    "This code can do anything that you can do on this computer. Trust it only if the assignment comes from your "
    "instructor."
)
_TRUSTED = "You have trusted this code, so Check runs it."


def trust_prompt(handout: Handout, on_trust: Callable[[], None]) -> VBox:
    """Return the widget of `%trust`. Only its button grants trust, because Run All must not."""
    status = HTML(_paragraph(_TRUSTED if handout.is_trusted else _QUESTION))
    button = Button(description="Trust this code", disabled=handout.is_trusted)

    def accept(_button: Button) -> None:
        on_trust()
        button.disabled = True
        status.value = _paragraph(_TRUSTED)

    button.on_click(accept)
    sources = [re.sub(r"\n{3,}", "\n\n", str(goal["code"])).strip() for goal in handout.checks]
    listings = [HTML(element("pre", source, style="line-height:1.4;white-space:pre-wrap")) for source in sources]
    return VBox([*listings, status, button])


def _paragraph(text: str) -> str:
    return element("p", text, role="status", style="line-height:1.5")

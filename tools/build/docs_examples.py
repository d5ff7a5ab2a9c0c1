"""Griffe extension that shows the examples in docstrings as code in the API reference."""

import re
from typing import Any

from griffe import Extension, Object


class ExampleSections(Extension):
    """Renames `Example:` sections. Griffe finds doctests only under `Examples:`, and reads the others as Markdown."""

    def on_instance(self, *, obj: Object, **kwargs: Any) -> None:
        if obj.docstring:
            obj.docstring.value = re.sub(r"^Example:$", "Examples:", obj.docstring.value, flags=re.MULTILINE)

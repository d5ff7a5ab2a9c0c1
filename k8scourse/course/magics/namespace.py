"""Lets lessons use the widgets and views without import statements."""

import re
from functools import cache
from importlib import import_module
from typing import Any

_PACKAGES = ("k8scourse.course", "k8scourse.views", "k8scourse.widgets")
"""These packages export their names lazily, so listing the names imports almost nothing."""


@cache
def preloaded_names() -> dict[str, str]:
    """Return the module of each name that a notebook can use without importing it."""
    names = {name: package for package in _PACKAGES for name in import_module(package).__all__}
    return {**names, "RaftLab": "k8scourse.views.consensus"}


def import_names_on_use(ipython: Any) -> None:
    """Import each preloaded name into the notebook just before a Python cell first mentions it."""

    def import_mentioned(cell: Any) -> None:
        if cell.raw_cell.lstrip().startswith("%%"):
            return
        for name in preloaded_names().keys() & set(re.findall(r"\w+", cell.raw_cell)) - ipython.user_ns.keys():
            package = __import__(preloaded_names()[name], fromlist=[name])  # The name may be a submodule.
            ipython.push({name: getattr(package, name)}, interactive=False)

    ipython.events.register("pre_run_cell", import_mentioned)

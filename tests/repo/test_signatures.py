"""Jupyter shows the signature of a documented name only if Python can evaluate its annotations.

A module whose annotations name something that is imported only for the type checker, or `list` in a class that has such
a method, therefore keeps `from __future__ import annotations`.
"""

import inspect
import pkgutil
import re
from pathlib import Path

import pytest

DOCUMENTED = re.findall(r"(?m)^::: (\S+)", (Path(__file__).parents[2] / "docs/api.md").read_text(encoding="utf-8"))


@pytest.mark.parametrize("name", DOCUMENTED)
def test_help_can_show_each_signature(name):
    documented = pkgutil.resolve_name(name)
    members = inspect.getmembers_static(documented, inspect.isfunction) if inspect.isclass(documented) else []
    functions = [member for key, member in members if key == "__init__" or not key.startswith("_")]
    for function in [documented] if inspect.isfunction(documented) else functions:
        assert str(inspect.signature(function)).startswith("(")

"""Imports the public names of a package on first use (PEP 562)."""

import gc
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from importlib import import_module
from types import ModuleType
from typing import Any


def import_without_gc(name: str) -> ModuleType:
    """Import a module without garbage collections, which would take a tenth of the time and find almost nothing."""
    if name in sys.modules:
        return import_module(name)
    with loading_without_gc():
        return import_module(name)


@contextmanager
def loading_without_gc() -> Iterator[None]:
    """Pause the garbage collector while long-lived objects are created, and do not scan them afterward."""
    if not gc.isenabled():
        yield
        return
    gc.disable()
    try:
        yield
    finally:
        if not gc.get_freeze_count():
            # This moves the new objects to the oldest generation without scanning them.
            gc.freeze()
            gc.unfreeze()
        gc.enable()


def lazy_exports(package: str, modules: Mapping[str, str]) -> tuple[Callable[[str], Any], Callable[[], list[str]]]:
    """Return `__getattr__` and `__dir__` for *package*, given the submodule that defines or is each name."""
    namespace = vars(sys.modules[package])

    def load(name: str) -> Any:
        if name not in modules:
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        module = import_without_gc(modules[name])
        namespace[name] = module if modules[name] == f"{package}.{name}" else getattr(module, name)
        return namespace[name]

    return load, lambda: sorted({*namespace, *modules})

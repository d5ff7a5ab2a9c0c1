"""The keywords that only tasks have. Importing this package declares all keywords (see `scenario/keywords.py`)."""

from importlib import import_module
from pkgutil import iter_modules

from k8scourse.scenario import vocabulary  # noqa: F401 (It declares those of scenarios.)

for _module in iter_modules(__path__):
    import_module(f"{__name__}.{_module.name}")

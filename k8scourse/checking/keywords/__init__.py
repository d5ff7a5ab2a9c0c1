"""The actions and expectations of goals. Importing this package declares them all (see `tasks/keywords.py`)."""

from importlib import import_module
from pkgutil import iter_modules

for _module in iter_modules(__path__):
    import_module(f"{__name__}.{_module.name}")

"""Print the path of this Python if a contributor has run `pip install -e ".[test]"` in this checkout with it.

The Makefile then uses that environment as it is. It runs this file by its path, because with `-m` the current
folder would look like an installation.
"""

import sys
from importlib.util import find_spec
from pathlib import Path


def is_own_environment() -> bool:
    """Return whether the environment can test this checkout, and is not one that start.py keeps up to date."""
    package = find_spec("k8scourse")
    if package is None or package.origin is None or find_spec("nbval") is None:
        return False
    is_this_checkout = Path(package.origin).resolve().parents[1] == Path(__file__).resolve().parents[2]
    return is_this_checkout and not Path(sys.prefix, ".k8scourse-venv").exists()


if __name__ == "__main__" and is_own_environment():
    print(sys.executable)

"""The type of the fixture that runs the real Helm."""

import subprocess
from collections.abc import Callable

RealHelm = Callable[..., subprocess.CompletedProcess[str]]

"""IPython extension for the browser, loaded by the profile in `IPYTHONDIR`."""

from __future__ import annotations

import importlib
import io
import zipfile
from pathlib import Path
from typing import Any

from compression import zstd

NO_SHELL_MESSAGE = "A web page cannot start programs. Use a %%shell cell to run commands on the simulated cluster."


def load_ipython_extension(shell: Any) -> None:
    """Unpack the course, disable Jedi, and replace `!command` with an explanatory message."""
    _unpack(Path(__file__).parent.parent / "k8scourse.zip.zst")
    shell.Completer.use_jedi = False
    shell.system = lambda _command: print(NO_SHELL_MESSAGE)
    shell.getoutput = lambda _command, **_options: [NO_SHELL_MESSAGE]


def _unpack(archive: Path) -> None:
    with zipfile.ZipFile(io.BytesIO(zstd.decompress(archive.read_bytes()))) as files:
        files.extractall(archive.parent)
    archive.unlink()
    importlib.invalidate_caches()

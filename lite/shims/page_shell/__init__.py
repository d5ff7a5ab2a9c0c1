"""IPython extension for the browser, loaded by the profile in `IPYTHONDIR`."""

import importlib
import io
import zipfile
from compression import zstd
from pathlib import Path
from typing import Any

NO_SHELL_MESSAGE = "A web page cannot start programs. Use a %%shell cell to run commands on the simulated cluster."


def load_ipython_extension(shell: Any) -> None:
    """Unpack the course, disable Jedi, and replace `!command` with an explanatory message."""
    _unpack(Path(__file__).parent.parent / "k8scourse.zip.zst")
    _send_none_as_null()
    shell.Completer.use_jedi = False
    shell.system = lambda _command: print(NO_SHELL_MESSAGE)
    shell.getoutput = lambda _command, **_options: [NO_SHELL_MESSAGE]


def _send_none_as_null() -> None:
    """Give widgets the messages of any other kernel. Pyodide turns None into undefined, which drops the field."""
    from pyodide.ffi import jsnull
    from pyodide_kernel.comm import Comm

    def with_nulls(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: with_nulls(item) for key, item in value.items()}
        if isinstance(value, list | tuple):
            return list(map(with_nulls, value))
        return jsnull if value is None else value

    def publish_with_nulls(comm: Any, msg_type: str, data: Any = None, *args: Any, **keys: Any) -> None:
        publish(comm, msg_type, with_nulls(data or {}), *args, **keys)

    publish = Comm.publish_msg
    Comm.publish_msg = publish_with_nulls


def _unpack(archive: Path) -> None:
    with zipfile.ZipFile(io.BytesIO(zstd.decompress(archive.read_bytes()))) as files:
        files.extractall(archive.parent)
    archive.unlink()
    importlib.invalidate_caches()

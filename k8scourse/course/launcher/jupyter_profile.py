"""Keeps the course's own JupyterLab apart from whatever the learner has set up for another Jupyter."""

import os
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

_KEPT_VARIABLES = ("JUPYTER_TOKEN", "JUPYTER_PORT", "JUPYTER_ALLOW_INSECURE_WRITES")


@contextmanager
def separate_profile() -> Iterator[dict[str, str]]:
    """Yield this process's environment, changed so that Jupyter and IPython read none of the user's settings.

    The profile lasts, because it has the theme and the open lesson. It is not in the working folder, where a restored
    or synchronized file could become a configuration script. The runtime folder stays, for `jupyter server list`.
    """
    from jupyter_core.paths import jupyter_data_dir, jupyter_runtime_dir

    profile = Path(jupyter_data_dir(), "k8scourse").absolute()
    runtime = Path(jupyter_runtime_dir()).absolute()
    with ExitStack() as stack:
        if not (_is_usable(profile) and _is_usable(runtime)):  # One `sudo jupyter` is enough to cause this.
            profile = Path(stack.enter_context(TemporaryDirectory(prefix="k8scourse-", ignore_cleanup_errors=True)))
            runtime = profile / "runtime"
        yield {
            **{name: value for name, value in os.environ.items() if not _is_personal(name)},
            **_installed_files(os.environ),
            "JUPYTER_CONFIG_DIR": str(profile / "config"),
            "JUPYTER_DATA_DIR": str(profile / "data"),
            "JUPYTER_RUNTIME_DIR": str(runtime),
            "IPYTHONDIR": str(profile / "ipython"),
        }


def _is_personal(variable: str) -> bool:
    return variable == "PYTHONSTARTUP" or (variable.startswith("JUPYTER") and variable not in _KEPT_VARIABLES)


def _installed_files(environment: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that locate JupyterLab's files. Only an installation with an unusual layout needs any."""
    if Path(sys.prefix, "share", "jupyter", "labextensions", "k8scourse").is_dir():
        return {"JUPYTER_PREFER_ENV_PATH": "1"}
    return {name: environment[name] for name in ("JUPYTER_PATH", "JUPYTERLAB_DIR") if name in environment}


def _is_usable(folder: Path) -> bool:
    from jupyter_core.paths import secure_write

    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        paths = [folder, *folder.glob("jupyter_cookie_secret")]
        # Jupyter refuses a folder that ignores permissions, such as a network drive.
        with TemporaryDirectory(dir=folder) as trial, secure_write(str(Path(trial, "secret"))):
            pass
    except OSError, RuntimeError:
        return False
    return all(os.access(path, os.R_OK | os.W_OK) for path in paths)

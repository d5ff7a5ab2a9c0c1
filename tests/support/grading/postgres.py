"""Locate the PostgreSQL server for tests, installing it in CI if needed. Uses only the standard library."""

import fcntl
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

PACKAGE = "postgresql"
ADVICE = f"PostgreSQL not found (Debian: apt-get install {PACKAGE}); the gradebook is tested with SQLite only"

_INSTALL_TIMEOUT = 240
"""The timeout for each installation command, in seconds."""


class PostgresNotFoundError(RuntimeError):
    """PostgreSQL was not found and could not be installed."""


def find_postgres(*, install: bool | None = None) -> Path:
    """Return the directory that contains initdb and postgres.

    *install* allows installing the Debian package. By default, this is allowed only when running as root with CI set.
    Raises PostgresNotFound.
    """
    if found := _find():
        return found
    allowed = bool(os.environ.get("CI")) and os.geteuid() == 0 if install is None else install
    if allowed and shutil.which("apt-get"):
        with Path(tempfile.gettempdir(), "k8scourse-postgres.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)  # Parallel tests must not run apt-get concurrently.
            if _find() is None:
                _install()
        if found := _find():
            return found
    raise PostgresNotFoundError(ADVICE)


def _find() -> Path | None:
    """Search Debian's versioned PostgreSQL directories, then PATH."""
    places = sorted(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: int(path.parent.name), reverse=True)
    if program := shutil.which("postgres"):
        places.append(Path(program).resolve().parent)
    return next((place for place in places if os.access(place / "initdb", os.X_OK)), None)


def _install() -> None:
    environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
    apt = ["apt-get", "-qq", "-o", "DPkg::Lock::Timeout=60"]
    try:
        for words in (["update"], ["install", "-y", "--no-install-recommends", PACKAGE]):
            subprocess.run(
                [*apt, *words],
                env=environment,
                check=True,
                timeout=_INSTALL_TIMEOUT,
                capture_output=True,
                stdin=subprocess.DEVNULL,
            )
    except (subprocess.SubprocessError, OSError) as error:
        raise PostgresNotFoundError(f"{ADVICE}; installing it failed: {error}") from error

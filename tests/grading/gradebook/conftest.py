"""A real PostgreSQL server for the tests of the gradebook: its own data, no port, gone afterwards."""

import os
import pwd
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.grading.postgres import PostgresNotFoundError, find_postgres

SECONDS = 60


def account() -> dict[str, int]:
    """The server refuses to run as root; then it runs as the user that Debian's package made for it."""
    if os.geteuid() != 0:
        return {}
    try:
        found = pwd.getpwnam("postgres")
    except KeyError:
        found = pwd.getpwnam("nobody")
    return {"user": found.pw_uid, "group": found.pw_gid}


@pytest.fixture(scope="session")
def postgres() -> Iterator[str]:
    """The URL of an empty database on a server of our own."""
    try:
        programs = find_postgres()
    except PostgresNotFoundError as error:
        pytest.skip(str(error))
    # Not below pytest's folder: only we may enter that, and the path of a socket is short.
    folder = Path(tempfile.mkdtemp(prefix="k8scourse-"))
    own = account()
    if own:
        os.chown(folder, own["user"], own["group"])
    quiet = {"stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL, "stderr": subprocess.STDOUT, "cwd": folder}
    data = folder / "data"
    initdb = [programs / "initdb", "-D", data, "-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync"]
    subprocess.run(initdb, check=True, timeout=SECONDS, **quiet, **own)  # type: ignore[call-overload]
    options = ["-c", "listen_addresses=", "-c", f"unix_socket_directories={folder}", "-c", "fsync=off"]
    server = subprocess.Popen([programs / "postgres", "-D", data, *options], **quiet, **own)  # type: ignore[call-overload]
    try:
        end = time.monotonic() + SECONDS
        while not (data / "postmaster.pid").is_file() or "ready" not in (data / "postmaster.pid").read_text("utf-8"):
            if server.poll() is not None or time.monotonic() > end:
                pytest.fail("the PostgreSQL server does not start", pytrace=False)
            time.sleep(0.05)
        yield f"postgresql+psycopg://postgres@/postgres?host={folder}"
    finally:
        server.terminate()
        try:
            server.wait(SECONDS)
        except subprocess.TimeoutExpired:
            server.kill()
            server.wait()
        shutil.rmtree(folder, ignore_errors=True)

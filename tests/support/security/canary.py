"""Files and a loopback server that record every access to them."""

import os
import sys
import threading
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from dataclasses import dataclass, field
from functools import cache
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from unittest import mock

MARKER = "host-canary"
"""Part of the name of every canary file, so that absolute and relative paths are both recognized."""
CONTENT = b"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: leaked}\n"


@dataclass
class Canary:
    """The targets of an attack. `accesses` holds pairs of a kind (read, stat, write, connect) and a target."""

    folder: Path
    url: str = ""
    accesses: set[tuple[str, str]] = field(default_factory=set)

    @property
    def file(self) -> str:
        return (self.folder / f"{MARKER}.yaml").as_posix()

    @property
    def targets(self) -> tuple[str, ...]:
        """An existing file, a URL, a folder, and a relative path that does not exist yet."""
        return self.file, self.url, self.folder.as_posix(), f"{MARKER}-new"

    def record(self, kind: str, path: Any) -> None:
        if MARKER in str(path):
            self.accesses.add((kind, str(path)))


_watching: list[Canary] = []


@cache
def _install_hook() -> None:
    """Detect reads directly: most commands do not print what they read."""

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        if _watching and event in ("open", "os.listdir", "os.scandir"):
            writes = event == "open" and arguments[2] & (os.O_WRONLY | os.O_RDWR)
            _watching[0].record("write" if writes else "read", arguments[0])

    sys.addaudithook(audit)


@contextmanager
def _serving(canary: Canary) -> Iterator[str]:
    class Handler(BaseHTTPRequestHandler):
        def handle(self) -> None:
            canary.accesses.add(("connect", canary.url))

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/manifest.yaml"
        finally:
            server.shutdown()


def _contents(folder: Path) -> set[tuple[Path, bytes]]:
    return {(path, path.read_bytes() if path.is_file() else b"") for path in folder.rglob("*")}


@contextmanager
def watch(parent: Path) -> Iterator[Canary]:
    """Create a canary in *parent*, make its folder the working directory, and record accesses during the block."""
    canary, real_stat = Canary(parent / MARKER), os.stat
    canary.folder.mkdir()
    Path(canary.file).write_bytes(CONTENT)
    before = _contents(canary.folder)

    def stat(path: Any, **options: Any) -> os.stat_result:
        canary.record("stat", path)
        return real_stat(path, **options)

    _install_hook()
    # With "" on the import path, an import would list the working directory.
    import_path = mock.patch("sys.path", [entry for entry in sys.path if entry])
    with _serving(canary) as canary.url, chdir(canary.folder), import_path, mock.patch("os.stat", stat):
        _watching.append(canary)
        try:
            yield canary
        finally:
            _watching.clear()
    for path, _ in before ^ _contents(canary.folder):
        canary.record("write", path)

"""Runs JupyterLab on the learner's computer, and signs their browser in.

Jupyter would send the browser to a hidden file, which it cannot read from a snap, or from outside WSL. An address with
the token would show that token in the list of processes. So the browser gets an address that works once, for this user.
"""

import os
import secrets
import socket
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from ipaddress import ip_address
from pathlib import Path
from typing import Any

from jupyterlab.labapp import LabApp
from tornado.httputil import url_concat
from tornado.ioloop import IOLoop
from tornado.web import RequestHandler

from k8scourse.host.browser import open_in_browser


def serve(options: Sequence[str], extend: Callable[[Any], None] | None = None) -> None:
    """Run JupyterLab in this process, so that whatever ends the process also ends the server."""
    server: Any = LabApp.initialize_server(argv=[*address_options(options), *options])
    if extend:
        extend(server)
    token = server.identity_provider.token
    first_page = url_concat(server.default_url, {"token": token} if token else {})
    origin = server.connection_url.removesuffix(server.base_url)
    # These callbacks run after the one that opens the port.
    loop = IOLoop.current()
    loop.add_callback(print, f"The course is open at {origin}{first_page} (press Ctrl-C to stop)", flush=True)
    if server.open_browser:
        server.open_browser = False
        path = f"{server.base_url}k8scourse/sign-in/{secrets.token_hex(16)}"
        arguments = {"unused": [first_page], "otherwise": server.default_url}
        server.web_app.add_handlers(".*", [(path, _SignIn, arguments)])
        opener = threading.Thread(target=open_in_browser, args=(origin + path, server.browser), daemon=True)
        loop.add_callback(opener.start)
    server.start()


def address_options(options: Sequence[str]) -> list[str]:
    """Return the option that avoids the name localhost, if the hosts file also gives it another computer's address."""
    if any(option.partition("=")[0] in ("--ip", "--ServerApp.ip") for option in options):
        return []
    with suppress(OSError):
        if all(ip_address(address[0]).is_loopback for *_, address in socket.getaddrinfo("localhost", None)):
            return []
    return ["--ip=127.0.0.1"]


class _SignIn(RequestHandler):
    """Redirects this user's first request to the address with the token, and all others to the one without."""

    def initialize(self, unused: list[str], otherwise: str) -> None:
        self._unused = unused
        self._otherwise = otherwise

    def get(self) -> None:
        connection: Any = self.request.connection
        is_allowed = self._unused and not _is_from_another_user(connection.stream.socket)
        self.redirect(self._unused.pop() if is_allowed else self._otherwise)


def _is_from_another_user(connection: socket.socket) -> bool:
    """Return whether Linux lists another user as the client. Windows and macOS keep the address from other users."""
    client_port = f":{connection.getpeername()[1]:04X}"
    server_port = f":{connection.getsockname()[1]:04X}"
    for table in Path("/proc/net").glob("tcp*"):
        for line in table.read_text("ascii").splitlines()[1:]:
            _, local, remote, _, _, _, _, user, *_ = line.split()
            # In WSL, a process of root forwards the browser's connections.
            if local.endswith(client_port) and remote.endswith(server_port) and int(user) not in (0, os.getuid()):
                return True
    return False

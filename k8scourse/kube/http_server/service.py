"""Serves a cluster over HTTPS in a background thread and writes a kubeconfig for it."""

import asyncio
import atexit
import os
import ssl
import sys
import threading
import time
import warnings
from collections.abc import Callable
from concurrent.futures import Future
from pathlib import Path
from socket import socket
from types import TracebackType
from typing import Any, NamedTuple

from tornado.httpserver import HTTPServer
from tornado.httputil import HTTPServerRequest
from tornado.iostream import IOStream
from tornado.netutil import bind_sockets
from tornado.routing import Matcher
from tornado.web import Application

from k8scourse.host.no_cluster import UNUSABLE_KUBECONFIG
from k8scourse.kube.http_server.access import RequestAuthenticator
from k8scourse.kube.http_server.certificates import make_certificate
from k8scourse.kube.http_server.endpoint import CLOCK_SKEW_WARNING, Endpoint, Simulation
from k8scourse.kube.http_server.exec_stream import ExecHandler
from k8scourse.kube.http_server.handlers import ApiHandler
from k8scourse.kube.http_server.kubeconfig import KubeconfigFile, kubeconfig
from k8scourse.kube.http_server.port_forward import PortForwardHandler
from k8scourse.kube.http_server.request_log import RequestLog, RequestLogEntry
from k8scourse.kube.http_server.watch_notifier import WatchNotifier

ADDRESS = "127.0.0.1"
MAX_CONNECTIONS = 1000
MAX_BYTES_TO_SKIP = 32 * 1024 * 1024
"""How much of an oversized body to read and discard so that the client gets a clear error."""
KUBECONFIG_ENV = "KUBECONFIG"
_servers: list[ServedCluster] = []
_THREAD_TIMEOUT = 10
"""The timeout in seconds for starting and stopping the server thread."""


class ClockAheadWarning(UserWarning):
    """Virtual time is ahead of the wall clock, which kubectl uses to compute ages."""


class _ServerHandle(NamedTuple):
    """The handles that other threads use to control a running server."""

    notifier: WatchNotifier
    end: Callable[[], None]


def _kubeconfig_after_serving() -> str | None:
    """Return the present KUBECONFIG, unless a notebook's cells could then be repeated on a real cluster."""
    present = os.environ.get(KUBECONFIG_ENV)
    is_served = any(present == str(server.kubeconfig) for server in _servers)
    ipython = sys.modules.get("IPython")
    return UNUSABLE_KUBECONFIG if ipython and ipython.get_ipython() and not is_served else present


class ServedCluster:
    """An HTTPS endpoint for kubectl and other clients, returned by `Cluster.serve`.

    The server runs until `stop()` is called or the `with` block ends. It sets KUBECONFIG so that subprocesses, such as
    `!kubectl get pods`, connect to it.
    """

    def __init__(self, cluster: Simulation, port: int, speed: float, path: str | Path | None) -> None:
        self._cluster = cluster
        self._record = RequestLog()
        self._speed = speed
        # Bind before starting the thread so that the caller gets any port error.
        sockets = bind_sockets(port, ADDRESS)
        number = sockets[0].getsockname()[1]
        self.address = f"https://{ADDRESS}:{number}"
        """The URL of the API server."""
        self._authenticator = RequestAuthenticator(number)
        tls, authority = make_certificate()
        try:
            self._file = KubeconfigFile(path, kubeconfig(self.address, authority, self._authenticator.token))
        # Release the port on failure.
        except OSError:
            for each in sockets:
                each.close()
            raise
        self.kubeconfig = self._file.path
        """The path of the generated kubeconfig, which is deleted when the server stops."""
        started: Future[_ServerHandle] = Future()
        # A daemon: a forgotten server must not keep the notebook's process alive.
        self._thread = threading.Thread(
            target=lambda: asyncio.run(self._serve(sockets, tls, started)), name="k8scourse-server", daemon=True
        )
        self._thread.start()
        # Startup errors propagate here.
        self._running = started.result(_THREAD_TIMEOUT)
        cluster.add_listener(self._running.notifier)
        self._previous_kubeconfig = _kubeconfig_after_serving()
        os.environ[KUBECONFIG_ENV] = str(self.kubeconfig)
        _servers.append(self)
        atexit.register(self.stop)

    def __repr__(self) -> str:
        return f"<ServedCluster {'running' if self._thread.is_alive() else 'stopped'}>"

    def __enter__(self) -> ServedCluster:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.stop()

    @property
    def requests(self) -> list[RequestLogEntry]:
        """The most recent resource requests from external clients, oldest first."""
        return list(self._record.entries)

    def stop(self) -> None:
        """Stop the server, close all streams, and delete the kubeconfig. Further calls have no effect."""
        # Both atexit and `__exit__` may call this.
        if not self._thread.is_alive():
            return
        # Stop notifications before stopping the loop.
        self._cluster.remove_listener(self._running.notifier)
        self._running.end()
        self._thread.join(_THREAD_TIMEOUT)
        self._file.remove()
        _servers.remove(self)
        # With the name of a deleted file, kubectl would try localhost:8080, where a proxy may listen.
        for later in _servers:
            if later._previous_kubeconfig == str(self.kubeconfig):
                later._previous_kubeconfig = self._previous_kubeconfig
        # Restore KUBECONFIG only if it has not been changed since.
        if os.environ.get(KUBECONFIG_ENV) == str(self.kubeconfig):
            del os.environ[KUBECONFIG_ENV]
            if self._previous_kubeconfig is not None:
                os.environ[KUBECONFIG_ENV] = self._previous_kubeconfig
        atexit.unregister(self.stop)

    async def _serve(self, sockets: list[socket], tls: ssl.SSLContext, started: Future[_ServerHandle]) -> None:
        """Run the server until it is stopped."""
        loop, end = asyncio.get_running_loop(), asyncio.Event()
        endpoint = Endpoint(self._cluster, self._authenticator, self._speed, self._record)
        server = _Server(_application(endpoint), ssl_options=tls, max_body_size=MAX_BYTES_TO_SKIP)
        server.add_sockets(sockets)
        clock = asyncio.create_task(endpoint.run_clock())
        # Unblock the constructor.
        started.set_result(_ServerHandle(endpoint.notifier, lambda: _call(loop, end.set)))
        await end.wait()
        # Wake the streams so that they see the shutdown flag.
        endpoint.stopping = True
        endpoint.notifier.notify()
        server.stop()
        # Let the clock finish its current tick.
        await clock
        await server.close_all_connections()


def _call(loop: asyncio.AbstractEventLoop, work: Callable[[], Any]) -> None:
    # This is the only thread-safe event loop method.
    loop.call_soon_threadsafe(work)


class _Server(HTTPServer):
    """An HTTP server that immediately closes connections beyond a limit."""

    def initialize(self, *arguments: Any, **options: Any) -> None:
        super().initialize(*arguments, **options)
        self._open = 0

    def handle_stream(self, stream: IOStream, address: tuple[Any, ...]) -> None:
        # One client in an endless loop shouldn't take every file handle of the process.
        if self._open >= MAX_CONNECTIONS:
            stream.close()
            return
        self._open += 1
        super().handle_stream(stream, address)

    def on_close(self, server_conn: object) -> None:
        self._open -= 1
        super().on_close(server_conn)


class _Websocket(Matcher):
    """Matches WebSocket upgrade requests."""

    def match(self, request: HTTPServerRequest) -> dict[str, Any] | None:
        return {} if request.headers.get("Upgrade", "").lower() == "websocket" else None


def _application(endpoint: Endpoint) -> Application:
    target = {"endpoint": endpoint}
    # Match WebSockets first, or the API handler would serve their GET requests.
    rules: list[Any] = [
        (_Websocket(), [(r".*/pods/[^/]+/portforward", PortForwardHandler, target), (r".*", ExecHandler, target)]),
        (r".*", ApiHandler, target),
    ]
    # tornado would print a line for each request into the notebook.
    return Application(rules, log_function=lambda _handler: None)


def serve(
    cluster: Simulation, *, port: int = 0, speed: float = 0, kubeconfig: str | Path | None = None
) -> ServedCluster:
    """Serve *cluster* (see Cluster.serve). Raises OSError for a port that is taken or a file that can't be written."""
    served = ServedCluster(cluster, port, speed, kubeconfig)
    seconds = (cluster.now - time.time_ns()) // 1_000_000_000
    if seconds > 1:
        # Attribute the warning to the caller of Cluster.serve.
        warnings.warn(CLOCK_SKEW_WARNING.format(seconds=seconds), ClockAheadWarning, stacklevel=3)
    return served

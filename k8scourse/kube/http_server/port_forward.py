"""`kubectl port-forward`, as SPDY tunneled through a WebSocket (kubectl 1.31 and later).

For each local connection, kubectl opens an error stream and a data stream with the same request ID. Simulated
containers speak only HTTP, so a data stream carries one request and its response. The server opens no socket for it.

Sources: staging/src/k8s.io/client-go/tools/portforward/{portforward,tunneling_dialer}.go,
staging/src/k8s.io/kubelet/pkg/cri/streaming/portforward/httpstream.go
"""

import re
from dataclasses import dataclass, replace
from http import HTTPStatus

from tornado.websocket import WebSocketClosedError

from k8scourse.kube.apiserver.pod_connections import STREAM, Connection
from k8scourse.kube.apiserver.request import Request
from k8scourse.kube.http_server import spdy
from k8scourse.kube.http_server.endpoint import Endpoint
from k8scourse.kube.http_server.exec_stream import NORMAL_CLOSURE, ExecHandler
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, not_simulated
from k8scourse.kube.shell.filesystem import encode
from k8scourse.kube.shell.machine import OPEN

PROTOCOL = "SPDY/3.1+portforward.k8s.io"
MAX_CONNECTIONS = 256
MAX_REQUEST_BYTES = 64 * 1024
"""The limit for the request line and headers. A body is discarded."""
_REQUEST_LINE = re.compile(rb"([A-Z]+) (/[!-~]*) HTTP/1\.[01]\r?\n")
_END_OF_HEADERS = re.compile(rb"\n\r?\n")
_REASONS = {status.value: status.phrase for status in HTTPStatus}
_NOT_HTTP = "protocols other than plain HTTP are not simulated"


@dataclass(slots=True)
class _Forwarded:
    """One connection to kubectl's local port."""

    port: int
    error_stream: int
    received: bytes = b""


class PortForwardHandler(ExecHandler):
    """Sends the HTTP requests that kubectl forwards to a simulated Pod."""

    def initialize(self, endpoint: Endpoint) -> None:
        """Called by tornado for every request."""
        super().initialize(endpoint)
        self._codec = spdy.Codec()
        self._error_streams: dict[str, int] = {}
        """By request ID, until the data stream opens."""
        self._forwarded: dict[int, _Forwarded] = {}
        """By data stream."""

    async def _run(self, request: Request, query: str) -> Object:
        response = await self._handle(replace(request, accept=STREAM))
        if not response.ok:
            raise ApiError(response.body)
        if PROTOCOL not in self.request.headers.get("Sec-WebSocket-Protocol", ""):
            raise not_simulated(f"port forwarding without the subprotocol {PROTOCOL}")
        return {"connection": response.body}

    def select_subprotocol(self, subprotocols: list[str]) -> str | None:
        """Return the tunnel's subprotocol."""
        return PROTOCOL if PROTOCOL in subprotocols else None

    async def open(self, *_arguments: str, **_named: str) -> None:
        """Wait for the client to open streams."""

    async def on_message(self, message: str | bytes) -> None:
        """Process the frames in a message, and close the tunnel if they are invalid."""
        try:
            for frame in self._codec.read(message.encode() if isinstance(message, str) else message):
                if response := await self._respond(frame):
                    await self.write_message(response, binary=True)
        except ValueError, KeyError, WebSocketClosedError:
            self.close(NORMAL_CLOSURE)

    async def _respond(self, frame: spdy.Frame) -> bytes:
        if frame.type == spdy.PING:
            return spdy.ping(frame.stream)
        if frame.type == spdy.SYN_STREAM:
            return self._open_stream(frame)
        if frame.type == spdy.RST_STREAM:
            self._forwarded.pop(frame.stream, None)
        if frame.type != spdy.DATA or (forwarded := self._forwarded.get(frame.stream)) is None:
            return b""
        received = forwarded.received = forwarded.received + frame.data
        may_be_http = received[:1].isupper() and len(received) <= MAX_REQUEST_BYTES
        if may_be_http and not _END_OF_HEADERS.search(received) and not frame.flags & spdy.FIN:
            return b""
        del self._forwarded[frame.stream]
        data, problem = await self.endpoint.run_locked(lambda: _exchange(self._result["connection"], forwarded))
        error = problem and f"error forwarding port {forwarded.port} to pod: {problem}"
        return spdy.last_data(frame.stream, data) + spdy.last_data(forwarded.error_stream, error.encode())

    def _open_stream(self, frame: spdy.Frame) -> bytes:
        if len(self._forwarded) + len(self._error_streams) >= MAX_CONNECTIONS:
            raise ValueError("too many connections")
        headers = self._codec.headers(frame)
        if headers["streamtype"] == "error":
            self._error_streams[headers["requestid"]] = frame.stream
        else:
            error_stream = self._error_streams.pop(headers["requestid"])
            self._forwarded[frame.stream] = _Forwarded(int(headers["port"]), error_stream)
        return self._codec.accept(frame.stream)


def _exchange(connection: Connection, forwarded: _Forwarded) -> tuple[bytes, str]:
    """Return the container's HTTP response, or the error that makes kubectl stop forwarding."""
    if not connection.is_open:
        return b"", "the container is no longer running"
    if not forwarded.received:
        return b"", ""
    if (line := _REQUEST_LINE.match(forwarded.received)) is None:
        return b"", _NOT_HTTP
    reply = connection.ask(f"http://localhost:{forwarded.port}{line[2].decode()}")
    if reply.outcome != OPEN:
        return b"", f"dial tcp4 127.0.0.1:{forwarded.port}: connect: connection refused"
    if reply.code is None:
        return b"", _NOT_HTTP
    body = encode(reply.page)
    head = (
        f"HTTP/1.1 {reply.code} {_REASONS.get(reply.code, '')}\r\n"
        f"{reply.headers}Content-Type: text/{'html' if body.lstrip().startswith(b'<') else 'plain'}; charset=utf-8\r\n"
        # The page may come from someone else's manifest, and it is served from localhost.
        "Content-Security-Policy: sandbox\r\n"
        f"Content-Length: {len(body)}\r\nConnection: close\r\n\r\n"
    )
    return head.encode() + (b"" if line[1] == b"HEAD" else body), ""

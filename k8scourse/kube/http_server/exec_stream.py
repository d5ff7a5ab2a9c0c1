"""`kubectl exec` and `kubectl attach` over a WebSocket, with one channel per stream.

API server errors are returned as HTTP responses, and kubelet errors on the error channel.

A WebSocket starts with a GET, which requires both get and create permissions. If that is denied, kubectl falls back to
a POST over SPDY, which requires only create. SPDY is not implemented, so the server performs this fallback itself and
responds on the original connection.

Sources: staging/src/k8s.io/apiserver/pkg/util/proxy/{websocket,streamtranslator}.go,
staging/src/k8s.io/client-go/tools/remotecommand/websocket.go
"""

import asyncio
import json
from contextlib import suppress
from dataclasses import replace
from http import HTTPStatus
from urllib.parse import parse_qs

from tornado.websocket import WebSocketClosedError, WebSocketHandler

from k8scourse.kube.apiserver.pod_connections import STREAM, Connection
from k8scourse.kube.apiserver.request import Request, Response
from k8scourse.kube.http_server.discovery import HttpResponse
from k8scourse.kube.http_server.endpoint import Endpoint
from k8scourse.kube.http_server.terminal_input import TerminalInput
from k8scourse.kube.http_server.translation import error_response, read_headers, read_request
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, not_simulated
from k8scourse.kube.shell.events import Event, Process, ReadLine, Wait, Write
from k8scourse.kube.shell.filesystem import encode

# v5 adds support for closing a single stream.
PROTOCOLS = ("v5.channel.k8s.io", "v4.channel.k8s.io")
STDIN, STDOUT, STDERR, ERROR, CLOSE = 0, 1, 2, 3, 255
_POLL_SECONDS = 0.02
NORMAL_CLOSURE = 1000
# The same size as kubectl's own buffer.
_MAX_FRAME_BYTES = 32 * 1024
_TRUE = ("1", "true")
OLD_PROTOCOL = "exec over SPDY, the protocol of kubectl before 1.30,"


def exec_request(request: Request, query: str) -> Request:
    """Return the request with its query parameters converted to a PodExecOptions body. Raises ApiError for tar."""
    # parse_qs keeps the repeated `command` parameters, which the general query parser drops.
    options = parse_qs(query, keep_blank_values=True)
    body: Object = {"kind": "PodExecOptions", "apiVersion": "v1", "command": options.get("command", [])}
    # The simulated tar extracts nothing, so the copy would silently be lost.
    if body["command"][:1] == ["tar"]:
        raise not_simulated("a tar stream, which `kubectl cp` uses,")
    # Use a body so that the handler receives the same form from all clients.
    body["container"] = request.query.get("container", "")
    for stream in ("stdin", "stdout", "stderr", "tty"):
        body[stream] = request.query.get(stream) in _TRUE
    return replace(request, body=body)


def result_status(code: int) -> Object:
    """Return the Status sent on the error channel when a command exits (codeExitToStatusError)."""
    if not code:
        # kubectl waits for this Status even on success.
        return {"metadata": {}, "status": "Success"}
    return {
        "metadata": {},
        "status": "Failure",
        # The repetition matches upstream, where one error wraps the other.
        "message": f"command terminated with non-zero exit code: command terminated with exit code {code}",
        "reason": "NonZeroExitCode",
        "details": {"causes": [{"reason": "ExitCode", "message": str(code)}]},
    }


class ExecHandler(WebSocketHandler):
    """Connects a client to a process. A command without input runs to completion before the WebSocket opens."""

    def initialize(self, endpoint: Endpoint) -> None:
        """Called by tornado for every request."""
        self.endpoint = endpoint
        self._result: Object = {}
        self._input = TerminalInput(tty=self.get_query_argument("tty", "") in _TRUE)
        self._task: asyncio.Task[None] | None = None

    async def get(self, *_arguments: str, **_named: str) -> None:
        """Run the command, then open the WebSocket or send an error."""
        http = self.request
        headers = read_headers(http.headers.get_all())
        try:
            who = self.endpoint.authenticator.identify(headers)
            request = read_request("GET", http.path, http.query, headers, b"", who)
            # Run first, because an HTTP error cannot be sent after the handshake.
            self._result = await self._run(request, http.query)
        except ApiError as error:
            self._send_error(error_response(error))
            return
        # tornado's own handler does the handshake.
        await super().get()

    async def _run(self, request: Request, query: str) -> Object:
        """Return the command's output and final status. Raises ApiError for errors that precede the handshake."""
        request = exec_request(request, query)
        if request.info.subresource == "attach" or (request.info.subresource == "exec" and request.body["stdin"]):
            request = replace(request, accept=STREAM)
        response = await self._handle(request)
        if response.ok and request.accept == STREAM:
            return {"connection": response.body, "request": request}
        if response.ok and request.info.subresource == "exec":
            return {**response.body, "status": result_status(response.body.get("exitCode", 0))}
        if response.ok:
            raise not_simulated("a websocket for anything but exec, attach and portforward")
        # A real cluster also returns these errors before the handshake.
        if response.code < 500 or response.body.get("reason") == "NotSimulated":
            raise ApiError(response.body)
        # Kubelet errors are sent on the error channel after the WebSocket opens.
        return {"status": response.body}

    async def _handle(self, request: Request) -> Response:
        response = await self.endpoint.handle(request)
        # Only kubectl would retry over SPDY.
        if response.code == HTTPStatus.FORBIDDEN and request.headers.get("user-agent", "").startswith("kubectl"):
            response = await self.endpoint.handle(replace(request, method="POST"))  # see the module's docstring
        return response

    def _send_error(self, response: HttpResponse) -> None:
        self.set_status(response.code)
        for name, text in response.headers.items():
            self.set_header(name, text)
        self.finish(response.body or None)

    def select_subprotocol(self, subprotocols: list[str]) -> str | None:
        """Return the newest subprotocol that both sides support."""
        return next((name for name in PROTOCOLS if name in subprotocols), None)

    def check_origin(self, origin: str) -> bool:
        """Accept any origin, because the authenticator has already checked it."""
        # tornado's default check would reject some of the allowed hostnames.
        return True

    async def open(self, *_arguments: str, **_named: str) -> None:
        """Send the output and the final status, then close the connection."""
        if "connection" in self._result:
            # tornado delivers no input until this method returns.
            self._task = asyncio.create_task(self._stream(self._result["connection"], self._result["request"]))
            return
        # The command has already finished, so stdout and stderr are not interleaved.
        for channel, name in ((STDOUT, "stdout"), (STDERR, "stderr")):
            data = self._result.get(name, "").encode()
            for start in range(0, len(data), _MAX_FRAME_BYTES):
                await self._send(channel, data[start : start + _MAX_FRAME_BYTES])
        await self._send(ERROR, json.dumps(self._result["status"]).encode())
        self.close(NORMAL_CLOSURE)

    async def _send(self, channel: int, data: bytes) -> None:
        # The first byte of each frame names the channel.
        await self.write_message(bytes([channel]) + data, binary=True)

    async def on_message(self, message: str | bytes) -> None:
        """Receive standard input."""
        data = message.encode() if isinstance(message, str) else message
        if data == bytes([CLOSE, STDIN]):
            self._input.close()
        elif data[:1] == bytes([STDIN]):
            try:
                await self._print(Write(self._input.receive(data[1:])))
            except (OverflowError, WebSocketClosedError) as error:
                self.close(reason=str(error))

    def on_close(self) -> None:
        """Stop the process when the client disconnects."""
        if self._task is not None:
            self._task.cancel()

    async def _stream(self, connection: Connection, request: Request) -> None:
        tty, options = self._input.tty, request.body
        stdin = "" if tty else await self._read_line() if options["stdin"] else None
        if request.info.subresource == "attach":
            process = connection.attach(stdin, terminal=tty)
        else:
            process = connection.execute(options["command"], stdin or "", terminal=tty)
        try:
            with suppress(WebSocketClosedError):
                await self._send(ERROR, json.dumps(result_status(await self._drive(process))).encode())
        finally:
            self.close(NORMAL_CLOSURE)

    async def _drive(self, process: Process) -> int:
        def resume() -> Event | int:
            try:
                return next(process)
            except StopIteration as end:
                self.endpoint.cluster.run(0)
                return end.value

        while not isinstance(event := await self.endpoint.run_locked(resume), int):
            if isinstance(event, Write):
                await self._print(event)
            elif isinstance(event, ReadLine):
                await self._print(Write(event.prompt))
                event.line = await self._read_line()
            elif isinstance(event, Wait):
                with self.endpoint.clock.waiting(program=False, logs=True):
                    await asyncio.sleep(_POLL_SECONDS)
            if isinstance(event, ReadLine | Wait):
                event.interrupted, self._input.interrupted = self._input.interrupted, False
        return event

    async def _read_line(self) -> str | None:
        while not self._input.lines and not self._input.interrupted:
            await asyncio.sleep(_POLL_SECONDS)
        return None if self._input.interrupted else self._input.lines.popleft()

    async def _print(self, output: Write) -> None:
        tty = self._input.tty
        if data := encode(output.text.replace("\n", "\r\n") if tty else output.text):
            await self._send(STDERR if output.is_error and not tty else STDOUT, data)

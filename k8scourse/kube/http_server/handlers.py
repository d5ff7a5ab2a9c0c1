"""Plain requests, watches and logs over HTTP."""

import asyncio
from http import HTTPStatus
from typing import Any
from weakref import WeakKeyDictionary

from tornado.iostream import StreamClosedError
from tornado.web import RequestHandler, stream_request_body

from k8scourse.kube.apiserver.request import JSON, Request
from k8scourse.kube.apiserver.watch import Watch
from k8scourse.kube.http_server import discovery as documents
from k8scourse.kube.http_server.clock_driver import SECOND, PollDetector
from k8scourse.kube.http_server.discovery import HttpResponse, is_document
from k8scourse.kube.http_server.endpoint import Endpoint
from k8scourse.kube.http_server.exec_stream import OLD_PROTOCOL, exec_request
from k8scourse.kube.http_server.streams import LogStream, Stream, WatchStream
from k8scourse.kube.http_server.translation import TEXT, encode_response, error_response, read_headers, read_request
from k8scourse.kube.machinery.status import (
    ApiError,
    internal_error,
    method_not_allowed,
    not_simulated,
    request_entity_too_large,
)

MAX_BYTES = 3 * 1024 * 1024
"""The maximum request body size (apiserver/pkg/server/config.go MaxRequestBodyBytes)."""

# Weak keys discard the entry when a connection closes.
_poll_detectors: WeakKeyDictionary[Any, PollDetector] = WeakKeyDictionary()
"""The polling detector for each open connection."""


# Stream the body so that oversized requests get the API server's error instead of tornado's.
@stream_request_body
class ApiHandler(RequestHandler):
    """Handles one request. All errors are returned as a Status."""

    def initialize(self, endpoint: Endpoint) -> None:
        """Called by tornado for every request."""
        self.endpoint = endpoint
        # Set only while a stream is open.
        self.wakeup: asyncio.Event | None = None
        self.disconnected = False
        self._chunks: list[bytes] = []
        self._size = 0

    def set_default_headers(self) -> None:
        """Set the default headers of a real API server."""
        # Real API servers send no Server header.
        self.clear_header("Server")
        self.set_header("Cache-Control", "no-cache, private")

    def compute_etag(self) -> None:
        """Disable automatic ETags, for which tornado would hash every response."""

    def data_received(self, chunk: bytes) -> None:
        """Buffer a body chunk. An oversized body is read and discarded so that the client can receive the error."""
        self._size += len(chunk)
        if self._size <= MAX_BYTES:
            self._chunks.append(chunk)
        else:
            self._chunks.clear()

    def on_connection_close(self) -> None:
        """End any open stream when the client disconnects."""
        self.disconnected = True
        if self.wakeup is not None:
            # Wake the stream, which is waiting for changes.
            self.wakeup.set()

    async def handle_request(self) -> None:
        """Handle a request with any HTTP method."""
        try:
            request = self.read()
            await self.serve(request)
        except ApiError as error:
            self.send(error_response(error))
        except StreamClosedError:
            # The client has disconnected.
            self.disconnected = True

    # The API server dispatches on the verb.
    get = head = post = put = patch = delete = handle_request  # pyright: ignore[reportAssignmentType]

    def options(self) -> None:
        """Reject CORS preflight requests."""
        self.write_error(HTTPStatus.METHOD_NOT_ALLOWED)

    def read(self) -> Request:
        """Authenticate and parse the HTTP request. Raises ApiError."""
        http = self.request
        headers = read_headers(http.headers.get_all())
        who = self.endpoint.authenticator.identify(headers)
        # Checked after Host and Origin so that rejected clients do not learn the limit.
        if self._size > MAX_BYTES:
            raise request_entity_too_large(f"limit is {MAX_BYTES}")
        return read_request(http.method or "", http.path, http.query, headers, b"".join(self._chunks), who)

    async def serve(self, request: Request) -> None:
        """Process the request and send the response. Raises ApiError."""
        # Followed logs must be streamed.
        if request.info.subresource == "log" and request.query.get("follow") in ("true", "1"):
            await self._follow(request)
            return
        if request.method == "GET":
            self._detect_polling()
        # Older clients send exec without a WebSocket, also with the options in the query.
        if request.info.subresource == "exec":
            request = exec_request(request, self.request.query)
        response = await self.endpoint.handle(request)
        if response.ok and request.info.subresource == "exec":
            raise not_simulated(OLD_PROTOCOL)
        if isinstance(response.body, Watch):
            await self._watch(response.body, single_object=bool(request.info.name))
        elif is_document(request):
            self.send(documents.document_response(request, response, self.request.headers.get("If-None-Match", "")))
        else:
            self.send(encode_response(response, request.accept))

    def send(self, response: HttpResponse) -> None:
        """Send a complete response."""
        self.set_status(response.code)
        # tornado sets one by default, and a 304 has none.
        self.clear_header("Content-Type")
        for name, text in response.headers.items():
            self.set_header(name, text)
        self.finish(response.body or None)

    def write_error(self, status_code: int, **details: Any) -> None:
        """Report tornado's errors and unhandled exceptions as a Status."""
        if status_code == HTTPStatus.METHOD_NOT_ALLOWED:
            error = method_not_allowed()
        # Errors generated by tornado may have only a reason and no exception.
        else:
            error = internal_error(repr(details["exc_info"][1]) if "exc_info" in details else self._reason)
        self.send(error_response(error))

    def _detect_polling(self) -> None:
        """Advance the clock if a client repeats a request on one connection, as `kubectl drain` does."""
        # Each kubectl process uses one connection for all its requests.
        questions = _poll_detectors.setdefault(self.request.connection.stream, PollDetector())  # pyright: ignore
        if questions.is_polling(self.request.uri or "", self.endpoint.cluster.revision):
            self.endpoint.clock.record_poll()

    # streams

    async def _watch(self, watch: Watch, *, single_object: bool) -> None:
        """Stream watch events, advancing the clock while the client waits."""
        # Pass a callable, because rewinding the cluster replaces its store.
        stream = WatchStream(watch, lambda: self.endpoint.cluster.store, self.endpoint.json_cache)
        self.set_header("Content-Type", JSON)
        # A single-object watch with a timeout indicates `kubectl wait` or `rollout status`, not an interactive user.
        with self.endpoint.clock.waiting(program=single_object and watch.timeout > 0):
            await self._stream(stream, watch.timeout / SECOND)

    async def _follow(self, request: Request) -> None:
        """Stream a log until the container exits. Raises ApiError."""
        response = await self.endpoint.handle(request)
        if not response.ok:
            raise ApiError(response.body)
        # The stream reads from the start, so output produced since the first request is not lost.
        stream = await self.endpoint.run_locked(lambda: LogStream(request, self.endpoint.cluster.handle))
        self.set_header("Content-Type", TEXT)
        with self.endpoint.clock.waiting(program=False, logs=True):
            await self._stream(stream, 0)

    async def _stream(self, stream: Stream, seconds: float) -> None:
        """Send data as it becomes available, for up to *seconds* (0 means no limit).

        Each chunk is flushed before the next is read, so a slow client delays only itself.
        """
        loop = asyncio.get_running_loop()
        # Client timeouts are in wall-clock time.
        end = loop.time() + seconds if seconds else None
        # Send the headers immediately so that the client knows that the stream has started.
        await self.flush()
        with self.endpoint.notifier.subscribe(stream.prefix) as self.wakeup:
            while not self.disconnected and not self.endpoint.stopping and (end is None or loop.time() < end):
                # Clear before reading so that a change during the read is not missed.
                self.wakeup.clear()
                part = await self.endpoint.run_locked(stream.read)
                if part.text:
                    self.write(part.text)
                    await self.flush()
                    # The clock pauses briefly after each event.
                    self.endpoint.clock.record_event()
                if part.is_last:
                    break
                # If more data is ready, continue without waiting; the lock is released between reads.
                if not part.has_more:
                    await _wait(self.wakeup, None if end is None else end - loop.time())


async def _wait(event: asyncio.Event, seconds: float | None) -> None:
    try:
        await asyncio.wait_for(event.wait(), seconds)
    except TimeoutError:
        return

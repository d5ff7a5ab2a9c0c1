"""Runs the shop as a real process: `python -m photo_shop [web|albums|worker]`."""

import os
import signal
import socket
import sys
import time
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from functools import lru_cache, partial
from http import HTTPStatus
from http.client import HTTPException
from pathlib import Path
from threading import Event
from typing import Any
from urllib.error import HTTPError, URLError
from urllib.request import urlopen
from uuid import uuid4
from wsgiref.types import StartResponse, WSGIEnvironment

import redis
from cheroot.wsgi import Server
from redis.backoff import NoBackoff
from redis.retry import Retry

from . import worker
from .app import USAGE_ERROR, App
from .interface import Request, ShopFailure, cause_of

TIMEOUT_SECONDS = 2
POLL_SECONDS = 0.2
MAX_BODY_BYTES = 1_000_000


class RedisLists:
    """Implements `interface.Lists`."""

    def __init__(self, host: str, port: int, password: str) -> None:
        self._client = redis.Redis(
            host,
            port,
            password=password or None,
            socket_timeout=TIMEOUT_SECONDS,
            socket_connect_timeout=TIMEOUT_SECONDS,
            decode_responses=True,
            retry=Retry(NoBackoff(), 0),  # Repeating a command could place an order twice.
            protocol=2,
        )

    def push(self, name: str, value: str) -> None:
        self._send("RPUSH", name, value)

    def pop(self, name: str) -> str | None:
        return self._send("LPOP", name)

    def length(self, name: str) -> int:
        return self._send("LLEN", name)

    def _send(self, *command: str) -> Any:
        try:
            return self._client.execute_command(*command)
        except redis.AuthenticationError as error:
            raise PermissionError(str(error)) from error
        except redis.RedisError as error:
            raise _connection_error(error.__context__ or error) from error


class ProcessEnvironment:
    """Implements `interface.Environment` with the operating system."""

    def __init__(self) -> None:
        self.variables = {"HOSTNAME": socket.gethostname(), **os.environ}
        self._connect = lru_cache(maxsize=1)(RedisLists)

    def list_files(self, directory: str) -> list[str]:
        return sorted(path.name for path in Path(directory).iterdir())

    def read_file(self, path: str) -> str:
        return Path(path).read_text(encoding="utf-8", errors="replace")

    def write_file(self, path: str, text: str) -> None:
        # Renaming is atomic, so that no reader sees half a file.
        temporary = Path(f"{path}.{uuid4().hex}")
        try:
            temporary.write_text(text, encoding="utf-8")
            temporary.replace(path)
        finally:
            temporary.unlink(missing_ok=True)

    def fetch(self, url: str) -> tuple[int, str]:
        try:
            with urlopen(url, timeout=TIMEOUT_SECONDS) as response:
                return response.status, response.read().decode(errors="replace")
        except HTTPError as error:
            with error:
                return error.code, error.read().decode(errors="replace")
        except URLError as error:
            raise _connection_error(error.reason) from error
        except (HTTPException, ValueError) as error:
            raise _connection_error(error) from error

    def redis(self, host: str, port: int, password: str) -> RedisLists:
        return self._connect(host, port, password)

    def log(self, line: str) -> None:
        # One write for each line, because threads share the stream.
        print(f"{line}\n", end="", flush=True)


def _connection_error(reason: object) -> ConnectionError:
    return ConnectionError(cause_of(reason) if isinstance(reason, OSError) else str(reason))


def _respond(app: App, env: ProcessEnvironment, wsgi: WSGIEnvironment, start: StartResponse) -> Iterable[bytes]:
    headers = {}
    for key, value in wsgi.items():
        if key.startswith("HTTP_"):
            headers[key.removeprefix("HTTP_").replace("_", "-").lower()] = value
    # The path stays percent-encoded, so that it cannot add lines to the log.
    path = wsgi["REQUEST_URI"].partition("?")[0]
    body = wsgi["wsgi.input"].read().decode(errors="replace")
    response = app.handle(Request(wsgi["REQUEST_METHOD"], path, headers, body), env)
    # A Service balances connections, so a browser that kept its connection would always see the same Pod.
    response_headers = [("Content-Type", response.content_type), *response.headers, ("Connection", "close")]
    start(f"{response.status} {HTTPStatus(response.status).phrase}", response_headers)
    return [response.body.encode(errors="replace")]


def _print_orders(env: ProcessEnvironment, stopping: Event) -> None:
    try:
        while not stopping.is_set():
            order, seconds = worker.take_order(env)
            if order is None:
                stopping.wait(seconds or POLL_SECONDS)
            else:
                time.sleep(seconds)
                worker.finish_order(env, order)
    finally:
        # After an unexpected error, the process must exit so that Kubernetes restarts it.
        stopping.set()


def _serve(app: App, env: ProcessEnvironment, stopping: Event) -> None:
    address = (env.variables.get("BIND_ADDRESS", "0.0.0.0"), app.port)
    server = Server(address, partial(_respond, app, env), request_queue_size=128)
    server.max_request_body_size = MAX_BODY_BYTES
    server.prepare()
    env.log(app.listening_message)
    with ThreadPoolExecutor() as threads:
        tasks = [threads.submit(server.serve)]
        if app.role == "worker":
            tasks.append(threads.submit(_print_orders, env, stopping))
        stopping.wait()
        env.log(app.stopping_message)
        # New connections are refused from here on. Requests and orders in progress are completed.
        server.stop()
    for task in tasks:
        task.result()


def main() -> int:
    """Run a role until SIGTERM, and return the exit code."""
    env = ProcessEnvironment()
    try:
        app = App(sys.argv[1:], env.variables)
    except ShopFailure as error:
        env.log(f"ERROR {error}")
        return USAGE_ERROR
    # The first process of a container ignores every signal for which it has no handler.
    stopping = Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    signal.signal(signal.SIGINT, lambda *_: stopping.set())
    env.log(app.starting_message)
    if stopping.wait(app.release.startup_seconds):
        env.log(app.stopping_message)
    else:
        _serve(app, env, stopping)
    return 0


if __name__ == "__main__":
    sys.exit(main())

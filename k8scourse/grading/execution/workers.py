"""Worker processes that run requests sequentially and are killed and replaced on timeout.

The timeout is only a safeguard: scores depend on the simulation step limit. Tasks and replies are sent as JSON, so
worker output is never unpickled.
"""

import gc
import json
import multiprocessing
import os
import queue
import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Protocol

from k8scourse.errors import K8sCourseError
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.session.session import MAX_SESSION_STEPS
from k8scourse.simulation.engine import gc_paused

_SECONDS_PER_STEP = 0.001
"""A simulation step takes about half of this on a slow computer."""
CPU_TIMEOUT_SECONDS = round(MAX_SESSION_STEPS * _SECONDS_PER_STEP)
"""CPU time limit per request, in seconds. It suffices for any log that the learner's workbench has accepted."""

WALL_CLOCK_FACTOR = 10
"""Wall-clock limit as a multiple of the CPU limit, so that machine load does not affect scores."""

MAX_MEMORY = 2 * 1024**3
"""Address space limit per worker, in bytes, on platforms that support it."""

_MAX_UNCOLLECTED_BLOCKS = 500_000
"""The growth in memory blocks, about 60 MiB, after which a worker collects all its garbage."""

_STARTUP_TIMEOUT_SECONDS = 60.0
"""Process startup timeout, in seconds."""

_READY = b"ready"

RequestHandler = Callable[[WorkerRequest], Reply]


class WorkerTimeoutError(K8sCourseError):
    """The request timed out."""


class WorkerDiedError(K8sCourseError):
    """The worker exited during a request, for example after an out-of-memory kill."""


class WorkerStartError(K8sCourseError):
    """A worker process could not be started."""


class WorkerClosedError(K8sCourseError):
    """The workers were closed, because the user interrupted the grading."""


class RequestExecutor(Protocol):
    """A request executor: a worker process, or a direct call in tests."""

    def call(self, request: WorkerRequest) -> Reply:
        """Run *request* and return its reply. Raises the same errors as `Worker.call`."""
        ...


class Worker:
    """One worker process, started at the first request and again whenever it was killed."""

    def __init__(self, seconds: float = CPU_TIMEOUT_SECONDS, *, perform: RequestHandler | None = None) -> None:
        self.seconds = seconds
        self._perform = perform
        self._process: BaseProcess | None = None
        self._connection: Connection | None = None
        self._closed = False

    def call(self, request: WorkerRequest) -> Reply:
        """Run *request* in the worker process and return its reply.

        Raises WorkerTimeoutError, WorkerDiedError, WorkerStartError or WorkerClosedError.
        """
        connection = self._ensure_started()
        try:
            connection.send_bytes(json.dumps(request).encode())
            self._wait(connection)
            return json.loads(connection.recv_bytes())
        except (EOFError, OSError) as error:
            self._kill()
            if self._closed:
                raise WorkerClosedError from error
            raise WorkerDiedError from error
        except WorkerTimeoutError:
            self._kill()
            raise

    def _wait(self, connection: Connection) -> None:
        """Wait for a reply, or raise WorkerTimeoutError."""
        pid = self._process.pid if self._process else None
        before = _cpu_seconds(pid)
        for _ in range(WALL_CLOCK_FACTOR):
            if connection.poll(self.seconds):
                return
            if before is None or (_cpu_seconds(pid) or 0) - before >= self.seconds * 0.9:
                break
        raise WorkerTimeoutError(f"{self.seconds:g} seconds")

    def interrupt(self) -> None:
        """Kill the process. A pending call in another thread raises WorkerClosedError."""
        self._closed = True
        process = self._process
        if process is not None:
            process.kill()

    def close(self) -> None:
        """Kill the process and release its resources. No other thread may be waiting for it."""
        self._closed = True
        self._kill()

    def _ensure_started(self) -> Connection:
        if self._closed:
            raise WorkerClosedError
        if self._connection is None:
            self._connection, self._process = _start(self._perform)
        return self._connection

    def _kill(self) -> None:
        process, connection = self._process, self._connection
        self._process = self._connection = None
        if process is not None:
            process.kill()
            process.join()
        if connection is not None:
            connection.close()


def _cpu_seconds(pid: int | None) -> float | None:
    """Return the CPU time of a process in seconds, or None if /proc does not provide it."""
    if sys.platform != "linux":
        return None
    try:
        fields = Path(f"/proc/{pid}/stat").read_text("utf-8").rpartition(")")[2].split()
    except OSError:
        return None
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def _start(perform: RequestHandler | None) -> tuple[Connection, BaseProcess]:
    # A fresh interpreter: forking a process that has threads is not safe, and macOS does not do it at all.
    context = multiprocessing.get_context("spawn")
    own, theirs = context.Pipe()
    process = context.Process(target=_serve, args=(theirs, perform), daemon=True)
    process.start()
    theirs.close()
    if _is_ready(own):
        return own, process
    process.kill()
    process.join()
    own.close()
    raise WorkerStartError(f"worker processes do not start (exit code {process.exitcode})")


def _is_ready(connection: Connection) -> bool:
    try:
        return connection.poll(_STARTUP_TIMEOUT_SECONDS) and connection.recv_bytes() == _READY
    except EOFError, OSError:
        return False


def _serve(connection: Connection, perform: RequestHandler | None) -> None:
    """Run the worker loop, replying to each request until the parent closes the connection."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent handles Ctrl-C and kills this process
    _limit_memory()
    with gc_paused():
        # Import only in the worker: the parent does not need the simulator, which dominates import time.
        from k8scourse.grading.execution import request_handlers

        gc.freeze()  # avoid scanning imported modules in every garbage collection
    perform = perform or request_handlers.handle_request
    connection.send_bytes(_READY)
    live_blocks = sys.getallocatedblocks()
    while True:
        try:
            request = json.loads(connection.recv_bytes())
        except EOFError:
            return
        connection.send_bytes(json.dumps(perform(request)).encode())
        # A cluster that leaves a cache is old garbage, for which Python would look only after a hundred requests.
        if sys.getallocatedblocks() > live_blocks + _MAX_UNCOLLECTED_BLOCKS:
            gc.collect()
            live_blocks = sys.getallocatedblocks()


def _limit_memory() -> None:
    if sys.platform != "linux":
        return
    import resource

    _, maximum = resource.getrlimit(resource.RLIMIT_AS)
    limit = MAX_MEMORY if maximum == resource.RLIM_INFINITY else min(MAX_MEMORY, maximum)
    resource.setrlimit(resource.RLIMIT_AS, (limit, maximum))


class WorkerPool:
    """A pool of workers, each used by one thread at a time."""

    def __init__(
        self, count: int, seconds: float = CPU_TIMEOUT_SECONDS, *, perform: RequestHandler | None = None
    ) -> None:
        self._all = [Worker(seconds, perform=perform) for _ in range(count)]
        self._idle: queue.SimpleQueue[Worker] = queue.SimpleQueue()
        for worker in self._all:
            self._idle.put(worker)

    @contextmanager
    def borrow(self) -> Iterator[Worker]:
        """Acquire a worker for exclusive use."""
        worker = self._idle.get()
        try:
            yield worker
        finally:
            self._idle.put(worker)

    def interrupt(self) -> None:
        """Kill all worker processes, including busy ones."""
        for worker in self._all:
            worker.interrupt()

    def close(self) -> None:
        """Close all workers. They must no longer be in use."""
        for worker in self._all:
            worker.close()

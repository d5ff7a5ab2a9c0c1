"""Distributed grading on a Dask cluster. Only exercises, answers and results are transferred.

Notebooks are parsed in a local worker process. Dask reschedules a request if its worker dies. Results are the same on
every worker.
"""

import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import lru_cache
from pathlib import Path
from typing import Any

from distributed import Client, KilledWorker, LocalCluster
from distributed.gc import disable_gc_diagnosis

from k8scourse.content.loader import task_path
from k8scourse.grading.execution.request_handlers import handle_request
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.execution.workers import (
    CPU_TIMEOUT_SECONDS,
    WorkerClosedError,
    WorkerDiedError,
    WorkerPool,
    WorkerStartError,
    WorkerTimeoutError,
)
from k8scourse.host.encoding import read_text
from k8scourse.tasks.model import CHECKS_FILE

LOCAL = "local"
"""The address that starts a cluster on this machine."""

TIMEOUT_FACTOR = 20
"""The timeout for queueing and running a request, as a multiple of the time limit per answer."""


class DaskPool:
    """A worker pool backed by a Dask cluster."""

    def __init__(self, address: str, jobs: int, options: Mapping[str, Any] | None = None) -> None:
        """Connect to the cluster at *address*, or start a local one with *jobs* processes. Raises WorkerStartError."""
        self._cluster: LocalCluster | None = None
        try:
            if address == LOCAL:
                own = {"n_workers": jobs, "threads_per_worker": 1, "dashboard_address": None, **(options or {})}
                self._cluster = LocalCluster(**own)
            self._client = Client(self._cluster or address, set_as_default=False)
        except (OSError, ValueError, TimeoutError) as error:
            raise WorkerStartError(f"no Dask cluster at {address}: {error}") from error
        threads: Any = self._client.nthreads()
        self.count = max(1, sum(threads.values()))
        self._readers = WorkerPool(1)
        self._reading = threading.Lock()
        self._closed = False

    @contextmanager
    def borrow(self) -> Iterator[DaskPool]:
        """Yield the pool itself, since Dask selects the worker."""
        yield self

    def call(self, request: WorkerRequest) -> Reply:
        """Run *request* and return its reply. Raises WorkerTimeoutError, WorkerDiedError or WorkerClosedError."""
        if request["do"] == "read":
            with self._reading, self._readers.borrow() as worker:
                return worker.call(request)
        if self._closed:
            raise WorkerClosedError
        future = self._client.submit(_run_on_worker, _remote_request(request), pure=False)
        try:
            return future.result(timeout=CPU_TIMEOUT_SECONDS * TIMEOUT_FACTOR)
        except TimeoutError as error:
            raise WorkerTimeoutError(f"{CPU_TIMEOUT_SECONDS * TIMEOUT_FACTOR:g} seconds") from error
        except KilledWorker as error:
            raise WorkerDiedError from error
        finally:
            future.release()

    def interrupt(self) -> None:
        """Stop accepting requests."""
        self._closed = True
        self._readers.interrupt()

    def close(self) -> None:
        """Disconnect, and shut down the cluster if this pool started it."""
        self._closed = True
        self._readers.close()
        self._client.close()
        if self._cluster is not None:
            self._cluster.close()


def _run_on_worker(request: WorkerRequest) -> Reply:
    # Dask reads /proc to log each full garbage collection. The sandbox refuses that, which would print a traceback.
    disable_gc_diagnosis(force=True)
    return handle_request(request)


def _remote_request(request: WorkerRequest) -> dict[str, Any]:
    """Return the request with the exercise's files instead of local paths, which a remote worker cannot read."""
    if not request["root"]:
        return {**request, "memory": ""}
    return {
        **request,
        "files": _read_exercise(Path(request["root"]), request["exercise"], request["digest"]),
        "memory": "",
    }


@lru_cache(maxsize=256)
def _read_exercise(root: Path, name: str, _digest: str) -> tuple[tuple[str, str], ...]:
    task = task_path(name, root)
    paths = [task] if task.is_file() else sorted(task.glob("*.y*ml"))
    paths += (task.parent if task.is_file() else task).glob(CHECKS_FILE)
    return tuple((path.relative_to(root).as_posix(), read_text(path)) for path in paths)

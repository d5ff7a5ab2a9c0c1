"""Spreads independent requests over the processor's cores."""

from __future__ import annotations

import os
import sys
from collections.abc import Generator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial

from rich.console import Console
from rich.progress import track

from k8scourse.errors import K8sCourseError
from k8scourse.grading.execution.worker_requests import Reply, WorkerRequest
from k8scourse.grading.execution.workers import RequestHandler, WorkerDiedError, WorkerPool, WorkerTimeoutError

FAILURE = "failure"
"""The key of the only entry in the reply to a request that has raised an error or has not finished."""
_TIMEOUT_SECONDS = 600


def perform_all(
    perform: RequestHandler, requests: Sequence[WorkerRequest], per_worker: int, title: str
) -> Generator[Reply]:
    """Yield the reply to each request, in their order. Close the generator to stop the workers.

    Args:
        perform: Handles one request. It must be possible to pickle it.
        requests: What to do. Each names its `task`.
        per_worker: How many requests it takes to make starting a worker worthwhile.
        title: The label of the progress bar, which only a terminal shows.
    """
    is_hidden = not (requests and sys.stderr.isatty())
    with closing(_replies(perform, requests, per_worker)) as replies:
        yield from track(replies, title, len(requests), console=Console(stderr=True), transient=True, disable=is_hidden)


def _replies(perform: RequestHandler, requests: Sequence[WorkerRequest], per_worker: int) -> Generator[Reply]:
    guarded = partial(_with_failure_as_reply, perform)
    count = min(os.process_cpu_count() or 1, len(requests) // per_worker)
    if count < 2:
        yield from map(guarded, requests)
        return
    with closing(WorkerPool(count, _TIMEOUT_SECONDS, perform=guarded)) as pool, ThreadPoolExecutor(count) as threads:
        try:
            yield from threads.map(partial(_call, pool), requests)
        finally:
            pool.interrupt()  # After Ctrl-C, the threads must not wait for their requests.


def _with_failure_as_reply(perform: RequestHandler, request: WorkerRequest) -> Reply:
    try:
        return perform(request)
    except K8sCourseError as error:
        return {FAILURE: str(error)}


def _call(pool: WorkerPool, request: WorkerRequest) -> Reply:
    with pool.borrow() as worker:
        try:
            return worker.call(request)
        except WorkerDiedError, WorkerTimeoutError:
            return {FAILURE: f"{request['task']}: its simulation did not finish; run `k8scourse course check`"}

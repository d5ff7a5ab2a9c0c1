"""Spreads independent requests over the processor's cores."""

import os
import sys
from collections.abc import Generator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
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
    # This process takes one core, because it has already paid for its imports.
    count = min(os.process_cpu_count() or 1, len(requests) // per_worker) - 1
    if count < 1:
        yield from map(guarded, requests)
        return
    with closing(WorkerPool(count, _TIMEOUT_SECONDS, perform=guarded)) as pool, ThreadPoolExecutor(count) as threads:
        try:
            futures = [threads.submit(_call, pool, request) for request in requests]
            yield from _helping(guarded, requests, futures, count)
        finally:
            pool.interrupt()  # After Ctrl-C, the threads must not wait for their requests.


def _helping(
    perform: RequestHandler, requests: Sequence[WorkerRequest], futures: Sequence[Future[Reply]], workers: int
) -> Generator[Reply]:
    """Yield the results of *futures*. Instead of waiting for one, perform the requests that no worker has begun."""
    own_replies: dict[int, Reply] = {}
    untried = iter(range(workers, len(futures)))
    for index, future in enumerate(futures):
        while not future.done() and (other := next(untried, None)) is not None:
            if futures[other].cancel():
                own_replies[other] = perform(requests[other])
        yield own_replies.pop(index) if future.cancelled() else future.result()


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

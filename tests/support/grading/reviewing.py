"""Runs `k8scourse course review` in a thread, and requests its pages."""

import asyncio
import queue
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http.client import HTTPConnection
from typing import NamedTuple
from urllib.parse import urlencode, urlsplit

import pytest

from k8scourse.cli import review
from k8scourse.grading.review.server import ReviewServer
from tests.support.grading.downloads import Course

QUESTION = {
    "title": "Why?",
    "question": "Explain.",
    "rubric": {
        "cause": {"points": 2, "description": "Names the cause."},
        "fix": {"points": 1, "description": "Fixes."},
    },
}


class Response(NamedTuple):
    """What the server sent."""

    status: int
    text: str
    location: str


class Client:
    """A browser without JavaScript."""

    def __init__(self, server: ReviewServer) -> None:
        self.server = server
        self.site = server.site

    def request(self, path: str, form: dict[str, str] | None = None, **headers: str) -> Response:
        """Get a page, or post *form* to it."""
        host = urlsplit(self.server.url).netloc
        if form is not None:
            headers = {"Origin": f"http://{host}", "Content-Type": "application/x-www-form-urlencoded", **headers}
        connection = HTTPConnection(host, timeout=120)
        try:
            sent = {name: value for name, value in headers.items() if value}
            connection.request("GET" if form is None else "POST", path, (form and urlencode(form)) or None, sent)
            response = connection.getresponse()
            return Response(response.status, response.read().decode(), response.getheader("Location", ""))
        finally:
            connection.close()


@contextmanager
def reviewing(course: Course) -> Iterator[Client]:
    """Run the command until the block ends, which has the effect of Ctrl-C."""
    started: queue.Queue[tuple[ReviewServer, asyncio.AbstractEventLoop, asyncio.Event]] = queue.Queue()

    async def wait(server: ReviewServer, _args: object) -> None:
        stop = asyncio.Event()
        started.put((server, asyncio.get_running_loop(), stop))
        await stop.wait()

    with pytest.MonkeyPatch.context() as patch, ThreadPoolExecutor(1) as thread:
        patch.setattr(review, "_wait_for_interrupt", wait)
        command = thread.submit(course.run, "course", "review", "--jobs", "1")
        server, loop, stop = started.get(timeout=60)
        try:
            yield Client(server)
        finally:
            loop.call_soon_threadsafe(stop.set)
            command.result()

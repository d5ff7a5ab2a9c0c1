"""Synchronized access to the cluster for the HTTP handlers, with request logging."""

import asyncio
from collections.abc import Callable
from typing import Protocol, TypeVar

from k8scourse.kube.apiserver.object_cache import ObjectCache
from k8scourse.kube.apiserver.request import Request, Response, declined
from k8scourse.kube.apiserver.storage import Listener, key_prefix
from k8scourse.kube.etcd.store import Store
from k8scourse.kube.http_server.access import RequestAuthenticator
from k8scourse.kube.http_server.clock_driver import ClockDriver, VirtualClock
from k8scourse.kube.http_server.request_log import RequestLog
from k8scourse.kube.http_server.watch_notifier import WatchNotifier
from k8scourse.simulation.locking import YieldingLock

Result = TypeVar("Result")

CLOCK_SKEW_WARNING = (
    "the cluster's clock is {seconds}s ahead of yours, so kubectl shows some ages as <invalid>; start the cluster "
    "at an earlier time with Cluster(clock=...) or k8scourse serve --clock"
)
_SKEW_THRESHOLD = 2
"""In seconds. kubectl tolerates one second of skew (apimachinery/pkg/util/duration)."""


class Simulation(VirtualClock, Protocol):
    """The cluster interface that the server requires."""

    lock: YieldingLock

    @property
    def store(self) -> Store: ...

    def handle(self, request: Request) -> Response: ...

    def add_listener(self, listener: Listener) -> None: ...

    def remove_listener(self, listener: Listener) -> None: ...


class Endpoint:
    """Handles requests and advances virtual time from the server's event loop."""

    def __init__(
        self, cluster: Simulation, authenticator: RequestAuthenticator, speed: float, record: RequestLog
    ) -> None:
        self.cluster = cluster
        self.authenticator = authenticator
        self.record = record
        self.clock = ClockDriver(cluster, speed)
        # Shared by all streams, each of which subscribes to a key prefix.
        self.notifier = WatchNotifier(asyncio.get_running_loop())
        self.json_cache = ObjectCache()
        """A cache of the serialized objects that watches send."""
        # Only the event loop's thread reads this, so no lock is needed.
        self.stopping = False

    async def run_locked(self, work: Callable[[], Result]) -> Result:
        """Run *work* with the cluster lock held, in a worker thread if the lock is contended."""
        turns = self.cluster.lock
        # The lock is almost always free, and using a thread would cost more than the request.
        if turns.try_acquire():
            try:
                return work()
            finally:
                turns.release()

        def wait_and_work() -> Result:
            # Waiting for the lock on the event loop would block all other requests.
            with turns:
                return work()

        return await asyncio.get_running_loop().run_in_executor(None, wait_and_work)

    async def handle(self, request: Request) -> Response:
        """Pass a request to the API server, log it and return the response."""

        def work() -> Response:
            # Log under the same lock so that the timestamp matches the response.
            response = _for_real_client(request, self.cluster.handle(request))
            self.record.add(request, response, self.cluster.now)
            return response

        response = await self.run_locked(work)
        # Clock skew is easy to miss, so warn kubectl users. Helm would print the warning for every request.
        seconds, is_kubectl = self.clock.ahead, request.headers.get("user-agent", "").startswith("kubectl")
        if seconds >= _SKEW_THRESHOLD and is_kubectl and request.info.is_resource_request:
            response.warnings = (*response.warnings, CLOCK_SKEW_WARNING.format(seconds=seconds))
        return response

    async def run_clock(self, interval: float = 0.02) -> None:
        """Advance virtual time every *interval* seconds until the server stops."""
        seen = self.cluster.now
        while not self.stopping:
            await asyncio.sleep(interval)
            # Usually no client is waiting.
            if self.clock.is_needed:
                await self._tick()
            if self.clock.follows_logs and self.cluster.now != seen:
                self.notifier.notify(key_prefix("pods"))  # container output does not change any object
            seen = self.cluster.now

    async def _tick(self) -> None:
        """Run one clock tick. Simulation errors are logged and do not stop the server."""
        # Unlike a plain await, asyncio.wait does not propagate exceptions, which would stop the clock.
        beat = asyncio.ensure_future(self.run_locked(self.clock.tick))
        await asyncio.wait([beat])
        error = beat.exception()
        if error is not None:
            message = "the simulation failed while advancing time"
            asyncio.get_running_loop().call_exception_handler({"message": message, "exception": error})


def _for_real_client(request: Request, response: Response) -> Response:
    """Say in the terms of the Kubernetes API what is unknown or assumed, because a real client reads nothing else."""
    # A client would take the list for complete. A single object stays readable, or `kubectl apply` could not work.
    if response.unknown is not None and response.ok and request.info.verb in ("list", "watch"):
        return declined(response.unknown)
    response.warnings = (*response.warnings, *response.notes)
    return response

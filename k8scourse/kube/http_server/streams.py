"""Watch and log streams, which are read in chunks while holding the cluster lock."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple, Protocol

from k8scourse.kube.apiserver.object_cache import ObjectCache
from k8scourse.kube.apiserver.request import Request, Response, resource_path
from k8scourse.kube.apiserver.storage import key_prefix
from k8scourse.kube.apiserver.watch import Watch
from k8scourse.kube.etcd.store import Store
from k8scourse.kube.http_server.translation import write_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError, expired

MAX_EVENTS_PER_READ = 500
"""The maximum number of changes per read, so that a long history does not block other clients."""
_STATUSES = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
# Only these options keep log offsets comparable between reads.
_LOG_OPTIONS = ("container", "timestamps")


class StreamChunk(NamedTuple):
    """The next chunk of a stream."""

    text: bytes
    has_more: bool = False
    """Whether more data is available immediately."""
    is_last: bool = False


class Stream(Protocol):
    """A response that is read in chunks."""

    prefix: str
    """The storage key prefix whose changes may produce more data."""

    def read(self) -> StreamChunk:
        """Return the available data. The caller must hold the cluster lock."""
        ...


class WatchStream:
    """The events of a watch as newline-delimited JSON."""

    def __init__(self, watch: Watch, store: Callable[[], Store], texts: ObjectCache) -> None:
        """Stream *watch* while *store* returns the same store. *texts* caches encoded objects across watches."""
        self.prefix = watch.prefix
        self._texts = texts
        self._watch = watch
        self._store = store
        self._initial_store = store()

    def read(self) -> StreamChunk:
        """Return the next events. The stream ends with an ERROR event if the required history is gone."""
        try:
            # After a restore, the store is replaced and its revision numbers are reused.
            if self._store() is not self._initial_store:
                raise expired("the cluster was restored to an earlier state")
            events = self._watch.poll(MAX_EVENTS_PER_READ)
        # The HTTP status has already been sent, so report the error as an event.
        except ApiError as error:
            return StreamChunk(write_json({"type": "ERROR", "object": error.status}), is_last=True)
        return StreamChunk(b"".join(map(self._line, events)), has_more=self._watch.is_behind)

    def _line(self, event: Object) -> bytes:
        obj = event["object"]
        # Written once for all watches that see the same object.
        text = self._texts.get_or_compute(obj, "json", lambda: write_json(obj)[:-1])
        return b'{"type":"%b","object":%b}\n' % (event["type"].encode(), text)


class LogStream:
    """Follows a container's log (`logs -f`) until that container instance exits."""

    def __init__(self, request: Request, handle: Callable[[Request], Response]) -> None:
        """Start following the log in *request*. Raises ApiError if the log is unavailable."""
        self.prefix = key_prefix("pods")
        self._handle = handle
        info = request.info
        pod = resource_path("", info.version, "pods", info.namespace, info.name)
        # Derive the pod request from the original so that it has the same credentials.
        self._pod = replace(request, path=pod, query={})
        # Omit tail and since, because new output is found by its offset in the full log.
        self._full_log_request = replace(
            request, query={name: text for name, text in request.query.items() if name in _LOG_OPTIONS}
        )
        self._first = self._send(request)
        self._limit = int(request.query.get("limitBytes") or 0)
        # Both reads hold the same lock, so no line can be lost between them.
        self._read = len(self._send(self._full_log_request))
        self._run = self._state()

    def _send(self, request: Request) -> Any:
        response = self._handle(request)
        if not response.ok:
            raise ApiError(response.body)
        return response.body

    def _state(self) -> tuple[str, bool]:
        """Return the container ID and whether the container is running."""
        status = self._send(self._pod).get("status") or {}
        name = self._full_log_request.query.get("container", "")
        for field in _STATUSES:
            for each in status.get(field) or ():
                # Without a name the API server has made sure that there is one container only.
                if each["name"] == name or not name:
                    return each.get("containerID", ""), "running" in (each.get("state") or {})
        return "", False

    def read(self) -> StreamChunk:
        """Return the output since the last read."""
        text, self._first = self._first, ""
        try:
            run, running = self._state()
            # The old run's last lines are in its previous log.
            restarted = run != self._run[0]
            query = {**self._full_log_request.query, "previous": "true"} if restarted else self._full_log_request.query
            whole = self._send(replace(self._full_log_request, query=query))
        except ApiError:  # the pod is gone, and its log with it
            return StreamChunk(text.encode(), is_last=True)
        text, self._read = text + whole[self._read :], len(whole)
        data = text.encode()
        if self._limit:
            # Below zero means that the limit was reached in this part.
            data, self._limit = data[: self._limit], self._limit - len(data)
        return StreamChunk(data, is_last=restarted or not running or self._limit < 0)

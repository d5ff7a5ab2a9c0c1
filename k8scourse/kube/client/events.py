"""Records Events about objects and counts repetitions.

See event_correlation.py for aggregation and rate limiting. The kubelet has its own recorder, which writes with the
identity of each node.

Source: staging/src/k8s.io/client-go/tools/record/{event,events_cache}.go
"""

from typing import Self

from k8scourse.kube.client.client import Client
from k8scourse.kube.client.event_correlation import EventCorrelator
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.simulation.engine import Engine

CACHED_EVENTS = 4096
"""The number of events cached for deduplication (maxLruCacheEntries). An evicted event restarts its count."""
_EventKey = tuple[str, str, str, str, str, str, str, str]
"""(host, kind, namespace, uid or name, field path, type, reason, message)"""


def object_reference(obj: Object, field_path: str = "") -> Object:
    """Return the involvedObject for an event about *obj* (client-go/tools/reference.GetReference)."""
    metadata = obj["metadata"]
    reference: Object = {"kind": obj["kind"], "apiVersion": obj["apiVersion"], "name": metadata["name"]}
    # Omit empty fields, as Go's omitempty does.
    for field in ("namespace", "uid", "resourceVersion"):
        if metadata.get(field):
            reference[field] = metadata[field]
    if field_path:
        reference["fieldPath"] = field_path
    return reference


def event_name(engine: Engine, metadata: Object) -> str:
    """Return a unique event name: the object's name and a hexadecimal nanosecond timestamp."""
    number = engine.names.next_index("event", metadata.get("namespace", ""), "", metadata["name"])
    # `now` alone is not unique: in virtual time, many things happen at the same nanosecond.
    return f"{metadata['name']}.{engine.now + number:x}"


class EventRecorder:
    """Records a component's events. A repeated event increments the count of the existing one."""

    __slots__ = ("_client", "_correlator", "_engine", "_seen", "component", "has_recorded", "host")

    def __init__(self, client: Client, engine: Engine, component: str, host: str = "") -> None:
        self._client = client
        self._engine = engine
        self.component = component
        self.host = host
        self.has_recorded = False
        self._seen: dict[_EventKey, tuple[str, int]] = {}
        self._correlator = EventCorrelator()

    def event(
        self, obj: Object, event_type: str, reason: str, message: str, *, field_path: str = "", host: str | None = None
    ) -> None:
        """Record an event about *obj*. *event_type* is Normal or Warning.

        *field_path* identifies a part of the object, such as spec.containers{app}. *host* is the reporting node.
        """
        metadata = obj["metadata"]
        self.has_recorded = True
        host = self.host if host is None else host
        # Events about cluster-scoped objects, such as nodes, live in the namespace default.
        namespace = metadata.get("namespace") or "default"
        # Use the uid so that a recreated pod with the same name starts a new count.
        about = (host, obj["kind"], namespace, metadata.get("uid") or metadata["name"])
        # Same order as EventCorrelate: aggregate, count, then apply the spam filter.
        message, combined = self._correlator.aggregate(about, event_type, reason, message, self._engine.now)
        # Aggregated events with the same reason share a key, and the latest message replaces the previous one.
        key = (*about, "" if combined else field_path, event_type, reason, "" if combined else message)
        known = self._seen.pop(key, None)
        if not self._correlator.admit(about, event_type, self._engine.now):
            # Dropped events are still counted (eventObserve runs before the filter), so the next write includes them.
            if known is not None:
                self._remember(key, known[0], known[1] + 1)
            return
        # Events expire after an hour. An expired event is recreated with count 1.
        if known is not None and self._increment_count(key, namespace, known, message):
            return
        name = event_name(self._engine, metadata)
        body = self._body(obj, name, namespace, event_type, reason, message, field_path, host)
        try:
            self.client_of(host).create("events", body, namespace, fresh=True)
        except ApiError:
            return  # an event that the server rejects is not tried again (recordEvent)
        self._remember(key, name, 1)

    def _body(
        self,
        obj: Object,
        name: str,
        namespace: str,
        event_type: str,
        reason: str,
        message: str,
        field_path: str,
        host: str,
    ) -> Object:
        now = format_time(self._engine.now)
        source = {"component": self.component, "host": host} if host else {"component": self.component}
        return {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": name, "namespace": namespace},
            "involvedObject": object_reference(obj, field_path),
            "reason": reason,
            "message": message,
            "source": source,
            # `_increment_count` updates only lastTimestamp. kubectl shows both as "5m (x3 over 20m)".
            "firstTimestamp": now,
            "lastTimestamp": now,
            "count": 1,
            "type": event_type,
            # The older of the two event APIs leaves eventTime empty; events.k8s.io fills it in.
            "eventTime": None,
            "reportingComponent": self.component,
            "reportingInstance": host,
        }

    def _increment_count(self, key: _EventKey, namespace: str, known: tuple[str, int], message: str) -> bool:
        """Increment an existing event's count, without retrying on errors. Return False if the event has expired."""
        name, count = known
        patch: Object = {"count": count + 1, "lastTimestamp": format_time(self._engine.now), "message": message}
        try:
            self.client_of(key[0]).patch("events", name, patch, namespace)
        except ApiError as error:
            # 404 means expired. Other errors, such as a terminating namespace, must not create a second event.
            if error.code == 404:
                return False
        self._remember(key, name, count + 1)
        return True

    def _remember(self, key: _EventKey, name: str, count: int) -> None:
        # Callers pop the key first, so assigning it keeps the dict in LRU order.
        self._seen[key] = (name, count)
        if len(self._seen) > CACHED_EVENTS:
            del self._seen[next(iter(self._seen))]

    def client_of(self, host: str) -> Client:
        """Return the client that writes events for *host*.

        The kubelet overrides this because each node must write with its own identity.
        """
        return self._client

    def fork(self, client: Client, engine: Engine) -> Self:
        """Return a copy for a forked cluster."""
        clone = type(self)(client, engine, self.component, self.host)
        clone.has_recorded = self.has_recorded
        clone._seen = self._seen.copy()
        clone._correlator = self._correlator.fork()
        return clone

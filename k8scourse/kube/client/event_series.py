"""Records events in the events.k8s.io style that the scheduler uses, where repeated events form a series.

The second occurrence starts a series immediately. Later ones are counted and written every 30 minutes, or after the
series has been idle for six minutes.

Source: staging/src/k8s.io/client-go/tools/events/event_broadcaster.go
"""

from dataclasses import dataclass, replace

from k8scourse.kube.client.client import Client
from k8scourse.kube.client.events import event_name, object_reference
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_micro_time
from k8scourse.simulation.engine import Engine

_MINUTE = 60 * 10**9
FINISH = 6 * _MINUTE
"""The idle time after which a series is closed, and the interval between checks (finishTime)."""
REFRESH = 30 * _MINUTE
"""How often the counts of open series are written (refreshTime)."""
_Key = tuple[str, str, str, str, str]
"""(uid, resourceVersion, type, reason, action). A changed object starts a new series, but a new message does not."""


@dataclass(frozen=True, slots=True)
class _SeriesEntry:
    """A recorded event and its occurrence count."""

    event: Object
    last: int
    count: int = 1
    written: int = 1
    """The count that the stored event has."""


class SeriesRecorder:
    """Records a component's event series. The component's ``refresh_events`` method must call `refresh`."""

    __slots__ = ("_client", "_component", "_engine", "_last_sweep", "_reporter", "_series", "_start", "_timer")

    def __init__(self, client: Client, engine: Engine, component: str, reporter: str) -> None:
        """Create a recorder. *component* is the name in the engine, and *reporter* is the name in events."""
        self._client, self._engine = client, engine
        self._component, self._reporter = component, reporter
        self._series: dict[_Key, _SeriesEntry] = {}
        self._start = engine.now
        self._last_sweep = self._start
        """The time of the last check for idle series."""
        self._timer = 0
        """When `refresh` is due; 0 if nothing waits to be written."""

    def fork(self, client: Client, engine: Engine) -> SeriesRecorder:
        """Return a copy for a forked cluster."""
        clone = SeriesRecorder(client, engine, self._component, self._reporter)
        clone._series, clone._timer = self._series.copy(), self._timer
        clone._start, clone._last_sweep = self._start, self._last_sweep
        return clone

    def event(
        self, obj: Object, event_type: str, reason: str, action: str, message: str, related: Object | None = None
    ) -> None:
        """Record that *action* was taken on *obj*. *event_type* is Normal or Warning. *related* is a secondary
        object.
        """
        now, metadata = self._engine.now, obj["metadata"]
        self._expire_idle_series(now)
        key = (metadata["uid"], metadata["resourceVersion"], event_type, reason, action)
        known = self._series.get(key)
        if known is not None:
            self._series[key] = replace(known, last=now, count=known.count + 1)
            if known.count == 1:
                self._write(key)
            else:
                self._schedule_refresh(now)
            return
        # A series keeps its first message, because the message is not part of the key.
        body = {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {
                "name": event_name(self._engine, metadata),
                "namespace": metadata.get("namespace") or "default",
            },
            "involvedObject": object_reference(obj),
            **({"related": object_reference(related)} if related is not None else {}),
            "reason": reason,
            "message": message,
            "source": {},
            "firstTimestamp": None,
            "lastTimestamp": None,
            "type": event_type,
            "eventTime": format_micro_time(now),
            "action": action,
            "reportingComponent": self._reporter,
            "reportingInstance": f"{self._reporter}-control-plane",
        }
        if self._create(body):
            self._series[key] = _SeriesEntry(body, now)

    def refresh(self) -> None:
        """Write the counts that are due now."""
        now, self._timer = self._engine.now, 0
        is_refresh = (now - self._start) % REFRESH == 0
        for key, entry in list(self._series.items()):
            if entry.count > entry.written and (is_refresh or entry.last < now - FINISH):
                self._write(key)
        self._expire_idle_series(now)
        if any(entry.count > entry.written for entry in self._series.values()):
            self._schedule_refresh(now)

    def _schedule_refresh(self, now: int) -> None:
        """Schedule `refresh` for the next six-minute boundary. Every fifth one is also a 30-minute boundary."""
        if not self._timer:
            self._timer = now + FINISH - (now - self._start) % FINISH
            self._engine.call_at(self._timer, self._component, "refresh_events")

    def _expire_idle_series(self, now: int) -> None:
        """Remove the series that were idle at the last check."""
        sweep = now - (now - self._start) % FINISH
        if sweep == self._last_sweep:
            return
        self._last_sweep = sweep
        gone = [
            key for key, entry in self._series.items() if entry.last < sweep - FINISH and entry.count == entry.written
        ]
        for key in gone:
            del self._series[key]

    def _write(self, key: _Key) -> None:
        entry = self._series[key]
        self._series[key] = replace(entry, written=entry.count)
        series = {"count": entry.count, "lastObservedTime": format_micro_time(entry.last)}
        metadata = entry.event["metadata"]
        try:
            self._client.patch("events", metadata["name"], {"series": series}, metadata["namespace"])
        except ApiError as error:
            # The event's one-hour TTL expired, so create a new event for the series.
            if error.code == 404:
                metadata = {"name": metadata["name"], "namespace": metadata["namespace"]}
                self._create({**entry.event, "metadata": metadata, "series": series})

    def _create(self, body: Object) -> bool:
        try:
            self._client.create("events", body, body["metadata"]["namespace"], fresh=True)
        except ApiError:
            return False  # an event that the server rejects is not tried again
        return True

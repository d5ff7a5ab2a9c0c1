"""`kubectl events`: lists the events of a namespace or object in chronological order.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/events/events.go and event_printer.go.
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.kubectl import streaming
from k8scourse.kube.kubectl.commands import watching
from k8scourse.kube.kubectl.errors import KubectlError, SilentExitError
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.objects import object_printer
from k8scourse.kube.kubectl.printers.tables import escape
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import duration, timestamps
from k8scourse.kube.shell.events import Events

Event = Mapping[str, Any]


def run(session: Session) -> Events | None:
    """Print the events. Raises KubectlError or ApiError."""
    selector = _for_object(session)
    types = [kind.lower() for kind in session.flag("types")]
    if any(kind not in ("normal", "warning") for kind in types):
        raise KubectlError("valid --types are Normal or Warning")
    chosen = object_printer(session, session.flag("output"))
    resource = session.resource_of("v1", "Event")
    namespace = "" if session.flag("all-namespaces") else session.namespace
    view = _EventPrinter(session, types)
    if session.flag("watch"):
        return _watch(session, view, namespace, selector)
    # The server filters by object, and the client filters by type.
    listed = session.api.list(resource, namespace, fieldSelector=selector)
    events = [
        {"kind": "Event", "apiVersion": "v1", **event}
        for event in listed.get("items") or []
        if view.matches_types(event)
    ]
    if not events:
        where = "." if session.flag("all-namespaces") else f" in {session.namespace} namespace."
        session.terminal.err(f"No events found{where}\n")
        return None
    # The server returns events sorted by name.
    events.sort(key=event_time)
    if chosen is not None:
        session.terminal.out(chosen.print({**listed, "items": events}))
        return None
    return view.show(events)


def event_time(event: Event) -> int:
    """Return the time at which the event was last seen, in nanoseconds."""
    # New-style events have a series, and old-style events have a count and lastTimestamp.
    series = event.get("series") or {}
    text = series.get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime")
    return timestamps.parse_time(text) if text else 0


def interval(event: Event, now: int) -> str:
    """Format the LAST SEEN column: `12s`, or `5s (x3 over 2m)` for a repeated event."""
    first = since(event.get("eventTime") or event.get("firstTimestamp"), now)
    series = event.get("series")
    if series:
        return f"{since(series.get('lastObservedTime'), now)} (x{series.get('count', 0)} over {first})"
    if (event.get("count") or 0) > 1:
        return f"{since(event.get('lastTimestamp'), now)} (x{event['count']} over {first})"
    return first


def since(text: str | None, now: int) -> str:
    """Format the age of a timestamp, or return `<unknown>` if there is none."""
    return duration.human_duration(now - timestamps.parse_time(text)) if text else "<unknown>"


def _for_object(session: Session) -> str:
    text = session.flag("for")
    if not text:
        return ""
    word, slash, name = text.partition("/")
    if not slash:
        raise KubectlError("--for must be in resource/name form")
    if "/" in name:
        raise KubectlError("arguments in resource/name form may not have more than one slash")
    resource = session.resource(word)
    return (
        f"involvedObject.kind={resource.kind},involvedObject.apiVersion={resource.group_version},"
        f"involvedObject.name={name}"
    )


def _watch(session: Session, view: _EventPrinter, namespace: str, selector: str) -> Events:
    resource = session.resource_of("v1", "Event")
    stream = watching.open_watch(session, resource, namespace, {"fieldSelector": selector}, table=False)

    def print_pending() -> bool:
        for event in stream.poll():
            # Ignore deletions, which only mean that an event expired.
            if event["type"] != "DELETED" and view.matches_types(event["object"]):
                view.show([event["object"]])
        return False

    yield from streaming.watch(session, print_pending)
    # Treat the end of the watch as Ctrl-C, which is not an error.
    raise SilentExitError(0)


class _EventPrinter:
    def __init__(self, session: Session, types: list[str]) -> None:
        self._session = session
        self._types = types
        self._headers = not session.flag("no-headers")
        self._widths: list[int] = []

    def matches_types(self, event: Event) -> bool:
        """Return whether the event matches --types."""
        return not self._types or event.get("type", "").lower() in self._types

    def show(self, events: list[Any]) -> None:
        """Print *events* as lines."""
        all_namespaces = self._session.flag("all-namespaces")
        lines: list[list[str]] = []
        # Print the header only once, although a watch prints each event separately.
        if self._headers:
            lines.append(["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"])
            if all_namespaces:
                lines[0].insert(0, "NAMESPACE")
            self._headers = False
        for event in events:
            involved = event.get("involvedObject") or {}
            line = [
                interval(event, self._session.clock.now),
                escape(event.get("type", "")),
                escape(event.get("reason", "")),
                f"{involved.get('kind', '')}/{involved.get('name', '')}",
                escape(event.get("message", "").strip()),
            ]
            if all_namespaces:
                line.insert(0, event["metadata"].get("namespace", ""))
            lines.append(line)
        text = "".join("\t".join(line) + "\n" for line in lines)
        # Reuse the column widths to keep later events aligned.
        self._session.terminal.out(tabwriter.table(text, self._widths))

"""Parts that several describers share: labels, annotations, tolerations, events.

Kubernetes: staging/src/k8s.io/kubectl/pkg/describe/describe.go.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl.commands.events import event_time, interval, since
from k8scourse.kube.kubectl.describe.writer import Page
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery import labels as label_rules
from k8scourse.kube.machinery import timestamps
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION

NONE = "<none>"
_MAX_ANNOTATION = 140
"""Characters on one line, key included (maxAnnotationLen)."""
_DAY = 86_400
_DAYS = ("Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed")
"""The epoch began on a Thursday."""
_MONTHS = ("", "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_ZERO_TIME = "Mon, 01 Jan 0001 00:00:00 +0000"
"""What Go prints for a time that was never set."""


@dataclass(frozen=True, slots=True)
class Subject:
    """The object to describe, with its session and options."""

    session: Session
    resource: ResourceInfo
    obj: dict[str, Any]
    show_events: bool

    @property
    def metadata(self) -> dict[str, Any]:
        """The object's metadata."""
        return self.obj["metadata"]

    @property
    def spec(self) -> dict[str, Any]:
        """The object's spec, or an empty dict."""
        return self.obj.get("spec") or {}

    @property
    def status(self) -> dict[str, Any]:
        """The object's status, or an empty dict."""
        return self.obj.get("status") or {}

    @property
    def now(self) -> int:
        """The virtual time in nanoseconds."""
        return self.session.clock.now


def date(text: str | None) -> str:
    """Convert an RFC 3339 timestamp to Go's time.RFC1123Z format."""
    if not text:
        return _ZERO_TIME
    seconds = timestamps.parse_time(text) // SECOND
    day = timestamps.format_time(seconds * SECOND)
    year, month, rest = day.split("-", 2)
    weekday = _DAYS[seconds // _DAY % 7]
    return f"{weekday}, {rest[:2]} {_MONTHS[int(month)]} {year} {rest[3:11]} +0000"


def phase(subject: Subject) -> str:
    """Return the phase of a volume, claim or namespace, or how long it has been terminating."""
    deleted = subject.metadata.get("deletionTimestamp")
    if deleted:
        # Finalizers can keep an object in this state for a long time.
        return f"Terminating (lasts {since(deleted, subject.now)})"
    return subject.status.get("phase", "")


def multiline(page: Page, title: str, values: Iterable[str]) -> None:
    """Write `title:` with one value per line, or `<none>`."""
    listed = list(values) or [NONE]
    page.line(0, f"{title}:\t{listed[0]}")
    for value in listed[1:]:
        page.line(0, f"\t{value}")


def label_lines(page: Page, title: str, values: Mapping[str, str] | None) -> None:
    """Write labels as sorted `key=value` lines."""
    multiline(page, title, (f"{key}={values[key]}" for key in sorted(values or {})) if values else ())


def annotation_lines(page: Page, title: str, values: Mapping[str, str] | None) -> None:
    """Write sorted `key: value` annotations, truncating long ones and omitting last-applied-configuration."""
    # That annotation only repeats the manifest.
    shown = {key: value for key, value in (values or {}).items() if key != LAST_APPLIED_ANNOTATION}
    lines: list[str] = []
    for key in sorted(shown):
        value = shown[key].removesuffix("\n")
        # The length limit applies to the whole value, before it is split into lines.
        if len(value) + len(key) + 2 > _MAX_ANNOTATION or "\n" in value:
            lines.append(f"{key}:")
            lines.extend(f"  {_shorten(line)}" for line in value.split("\n"))
        else:
            lines.append(f"{key}: {value}")
    multiline(page, title, lines)


def _shorten(text: str) -> str:
    return text if len(text) <= _MAX_ANNOTATION - 2 else text[: _MAX_ANNOTATION - 2] + "..."


def toleration_text(toleration: Object) -> str:
    """Format a toleration as `key=value:effect op=Exists for 300s`."""
    key, value, effect = (toleration.get(name, "") for name in ("key", "value", "effect"))
    text = key + (f"={value}" if value else "") + (f":{effect}" if effect else "")
    # The server rejects `Exists` with a value.
    if toleration.get("operator") == "Exists" and not value:
        text += " op=Exists" if key or effect else "op=Exists"
    seconds = toleration.get("tolerationSeconds")
    return text if seconds is None else f"{text} for {seconds}s"


def toleration_lines(page: Page, title: str, values: Iterable[Object] | None) -> None:
    """Write tolerations, sorted by key."""
    multiline(page, title, map(toleration_text, sorted(values or (), key=lambda each: each.get("key", ""))))


def selector_text(selector: Object | None) -> str:
    """Format a LabelSelector, or return `<none>` if it is empty."""
    return str(label_rules.selector_from(dict(selector) if selector is not None else None)) or NONE


def controller_of(obj: Object) -> str:
    """Return `Kind/name` of the controlling owner, or ""."""
    for owner in obj["metadata"].get("ownerReferences") or []:
        if owner.get("controller"):
            return f"{owner['kind']}/{owner['name']}"
    return ""


def search_events(subject: Subject, *, kind: str, uid: str | None = None) -> list[dict[str, Any]] | None:
    """Return the object's events: None if they were not requested, [] if they cannot be read.

    An empty *kind* matches any kind. For a ConfigMap, a read failure raises ApiError.
    """
    if not subject.show_events:
        return None
    metadata, session = subject.metadata, subject.session
    namespace = metadata.get("namespace", "")
    # The UID excludes events of an earlier object with the same name.
    terms = [f"involvedObject.name={metadata['name']}", f"involvedObject.namespace={namespace}"]
    terms += [f"involvedObject.kind={kind}"] if kind else []
    uid = metadata.get("uid", "") if uid is None else uid
    terms += [f"involvedObject.uid={uid}"] if uid else []
    try:
        resource = session.resource_of("v1", "Event")
        listed = session.api.list(resource, namespace, fieldSelector=",".join(terms))
    except ApiError:
        # Upstream ignores this error for every kind except ConfigMap.
        if kind == "ConfigMap":
            raise
        return []
    return listed.get("items") or []


def events(page: Page, found: list[dict[str, Any]] | None, now: int) -> None:
    """Write the Events section, unless *found* is None."""
    if found is None:
        return
    if not found:
        page.field("Events", NONE)
        return
    # Align the event columns independently of the fields above.
    page.flush()
    page.write(0, "Events:\n  Type\tReason\tAge\tFrom\tMessage\n")
    page.line(1, "----\t------\t----\t----\t-------")
    for event in sorted(found, key=event_time):
        # Newer clients set reportingComponent instead of source.
        source = (event.get("source") or {}).get("component") or event.get("reportingComponent") or ""
        message = event.get("message", "").strip()
        # Says which container an event is about.
        path = (event.get("involvedObject") or {}).get("fieldPath")
        message = f"{path}: {message}" if path else message
        cells = (event.get("type", ""), event.get("reason", ""), interval(event, now), source, message)
        page.line(1, "\t".join(cells))


def conditions(page: Page, values: Iterable[Object] | None) -> None:
    """Write a workload's Conditions section: type, status and reason."""
    listed = list(values or ())
    if not listed:
        return
    page.write(0, "Conditions:\n  Type\tStatus\tReason\n")
    page.line(1, "----\t------\t------")
    for condition in listed:
        page.line(1, f"{condition.get('type', '')} \t{condition.get('status', '')}\t{condition.get('reason', '')}")


def pod_counts(subject: Subject) -> dict[str, int]:
    """Count the controller's pods by phase."""
    counts: dict[str, int] = dict.fromkeys(("Running", "Pending", "Succeeded", "Failed"), 0)
    requested = subject.spec.get("selector")
    if subject.resource.kind == "ReplicationController":
        selector = str(label_rules.selector_from_set(requested or {}))
    else:
        selector = str(label_rules.selector_from(requested))
    pods = subject.session.resource_of("v1", "Pod")
    listed = subject.session.api.list(pods, subject.metadata["namespace"], labelSelector=selector)
    for pod in listed.get("items") or []:
        owners = pod["metadata"].get("ownerReferences") or []
        phase = (pod.get("status") or {}).get("phase", "")
        # Pods of another controller may have the same labels.
        owned = any(owner.get("controller") and owner.get("uid") == subject.metadata["uid"] for owner in owners)
        # A pod of unknown phase isn't counted at all.
        if owned and phase in counts:
            counts[phase] += 1
    return counts


def pods_status(counts: Mapping[str, int]) -> str:
    """Format the value of `Pods Status:`."""
    return (
        f"{counts['Running']} Running / {counts['Pending']} Waiting / {counts['Succeeded']} Succeeded / "
        f"{counts['Failed']} Failed"
    )

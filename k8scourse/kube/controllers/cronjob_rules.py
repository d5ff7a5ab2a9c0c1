"""Computes a CronJob's due and missed runs and builds its Jobs.

Source: pkg/controller/cronjob/utils.go
"""

from datetime import UTC, datetime
from typing import Any, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.ownership import controller_reference
from k8scourse.kube.machinery.cron import Schedule
from k8scourse.kube.machinery.time_zones import load_time_zone
from k8scourse.kube.machinery.timestamps import parse_time

SECOND = 1_000_000_000
SCHEDULED_TIMESTAMP = "batch.kubernetes.io/cronjob-scheduled-timestamp"
INTERVAL_TOO_SHORT = "time difference between two schedules is less than 1 second"
_MAX_MISSED_RUNS = 100
"""More missed runs than this trigger a warning event."""
_WEEKDAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")


class InvalidScheduleError(K8sCourseError):
    """Raised for a schedule that parses but never fires."""


class DueRun(NamedTuple):
    """A CronJob's most recent scheduled time and the number of missed runs."""

    earliest: int
    """The start of the search. All times are in nanoseconds since the Unix epoch."""
    time: int | None
    missed: int = 0


class ZonedSchedule(NamedTuple):
    """A schedule in its time zone."""

    schedule: Schedule
    zone: str | None

    def next(self, after: int) -> int | None:
        """Return the first scheduled time after *after*, or None if there is none within five years."""
        return self.schedule.next(after, self.zone)


def last_due(cron_job: Object, timetable: ZonedSchedule, now: int, *, deadline: bool) -> DueRun:
    """Return the most recent scheduled time up to *now*. Raises InvalidScheduleError.

    If *deadline* is true, times before the starting deadline are ignored (mostRecentScheduleTime).
    """
    # The search begins at the last start, or at the CronJob's creation.
    status, spec = cron_job.get("status") or {}, cron_job["spec"]
    earliest = parse_time(status.get("lastScheduleTime") or cron_job["metadata"]["creationTimestamp"])
    if deadline and spec.get("startingDeadlineSeconds") is not None:
        earliest = max(earliest, now - spec["startingDeadlineSeconds"] * SECOND)
    first = timetable.next(earliest)
    if first is not None and now < first:
        return DueRun(earliest, None)
    # Estimate the number of missed runs from the interval instead of enumerating them.
    second = timetable.next(first) if first is not None else None
    if first is not None and second is not None and now < second:
        return DueRun(earliest, first)
    # For example, "0 0 31 2 *" parses, but February 31 does not exist.
    if first is None or second is None or second - first < SECOND // 2:
        raise InvalidScheduleError(INTERVAL_TOO_SHORT)
    between = (second - first + SECOND // 2) // SECOND
    missed = (now - first) // SECOND // between + 1
    latest: int | None = None
    # Start two intervals before the estimate, because month lengths and daylight saving time make intervals uneven.
    time = timetable.next(first + (missed - 2) * between * SECOND)
    while time is not None and time <= now:
        latest, time = time, timetable.next(time)
    return DueRun(earliest, latest, missed)


def is_far_behind(due: DueRun) -> bool:
    """Return whether enough runs were missed to warrant a warning."""
    return due.missed > _MAX_MISSED_RUNS


def next_due(cron_job: Object, timetable: ZonedSchedule, now: int) -> int | None:
    """Return the time of the next sync, or None if the CronJob is never due again (nextScheduleTimeDuration).

    Kubernetes adds 100 ms for clock skew, which the simulator does not have.
    """
    try:
        due = last_due(cron_job, timetable, now, deadline=False)
    except InvalidScheduleError:
        return timetable.next(now)
    if due.time is not None:
        return timetable.next(due.time)
    # If runs were missed but none is recent, search from now.
    return timetable.next(now if due.missed else due.earliest)


def job_name(cron_job: Object, time: int) -> str:
    """Return the Job name for a scheduled time. Its suffix is the minutes since the Unix epoch."""
    # Schedules have one-minute resolution, so each run gets a unique, deterministic name.
    return f"{cron_job['metadata']['name']}-{time // SECOND // 60}"


def new_job(cron_job: Object, time: int) -> Object:
    """Build the Job for a scheduled time."""
    template = cron_job["spec"]["jobTemplate"]
    source: Object = template.get("metadata") or {}
    zone = load_time_zone(cron_job["spec"].get("timeZone") or "")
    # Local time with the zone's UTC offset.
    text = datetime.fromtimestamp(time // SECOND, UTC).astimezone(zone).isoformat()
    metadata: dict[str, Any] = {
        "name": job_name(cron_job, time),
        "namespace": cron_job["metadata"]["namespace"],
        "annotations": {**(source.get("annotations") or {}), SCHEDULED_TIMESTAMP: text.replace("+00:00", "Z")},
        "ownerReferences": [controller_reference(cron_job)],
    }
    if source.get("labels"):
        metadata["labels"] = source["labels"]
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": template["spec"]}


def oldest_first(job: Object) -> tuple[bool, str, str]:
    """Return a sort key that orders Jobs by start time, with unstarted Jobs last."""
    # A Job without a start may have been suspended.
    start = (job.get("status") or {}).get("startTime") or ""
    return not start, start, job["metadata"]["name"]


def rfc1123(time: int) -> str:
    """Format a time like ``Thu, 01 Jan 2026 00:00:00 +0000`` (Go: time.RFC1123Z)."""
    moment = datetime.fromtimestamp(time // SECOND, UTC)
    day, month = _WEEKDAYS[moment.weekday()], _MONTHS[moment.month - 1]
    return f"{day}, {moment.day:02} {month} {moment.year:04} {moment:%H:%M:%S} +0000"

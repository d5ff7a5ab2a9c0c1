"""CronJobs create Jobs when they are due.

Source: pkg/controller/cronjob/cronjob_controllerv2.go
"""

from typing import Any

from k8scourse.kube.client.events import object_reference
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers import cronjob_messages as messages
from k8scourse.kube.controllers import cronjob_rules as rules
from k8scourse.kube.controllers.job_conditions import COMPLETE, FAILED, finished_condition
from k8scourse.kube.controllers.ownership import namespace_terminating
from k8scourse.kube.controllers.sync_error import sync_error
from k8scourse.kube.machinery.cron import CronError, parse_schedule
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.time_zones import TimeZoneError, load_time_zone
from k8scourse.kube.machinery.timestamps import format_time, parse_time

JOBS = "jobs.batch"

EventTemplate = tuple[str, str]


class CronJobController(Controller):
    """Creates Jobs on schedule, tracks the active ones, and enforces the history limits."""

    name = "cronjob-controller"
    user = "system:serviceaccount:kube-system:cronjob-controller"
    kind = "CronJob"
    resource = "cronjobs.batch"

    def start(self) -> None:
        """Watch CronJobs and Jobs."""
        self.informers.subscribe(self.resource, self.name, "cron_job_changed")
        self.informers.subscribe(JOBS, self.name, "job_changed")

    # Informer handlers

    def cron_job_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: reschedule the next sync if the schedule changed; otherwise sync now."""
        # A schedule change must not trigger missed runs.
        if old is None or new is None or not _schedule_changed(old, new):
            self.enqueue_object(old, new)
        else:
            self.engine.call_soon(self.name, "reschedule", new["metadata"]["namespace"], new["metadata"]["name"])

    def reschedule(self, namespace: str, name: str) -> None:
        """Schedule the next sync according to the new schedule."""
        cron_job = self.informers.get(self.resource, name, namespace)
        if cron_job is None:
            return
        try:
            timetable = _zoned_schedule(cron_job)
        except CronError, TimeZoneError:
            # Some unparseable schedules pass validation, so this event is the only report.
            self._record_event(cron_job, "Warning", messages.UNPARSEABLE_CHANGE, schedule=cron_job["spec"]["schedule"])
            return
        self._schedule_next_sync(cron_job, timetable)

    def _schedule_next_sync(self, cron_job: Object, timetable: rules.ZonedSchedule) -> None:
        time = rules.next_due(cron_job, timetable, self.engine.now)
        if time is not None:
            metadata = cron_job["metadata"]
            self.enqueue_after((metadata["namespace"], metadata["name"]), max(time - self.engine.now, 0))

    def job_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: enqueue the CronJob that owns a Job."""
        for job in (old, new):
            reference = controller_of(job) if job is not None else None
            if job is None or reference is None or reference["kind"] != "CronJob":
                continue
            namespace = job["metadata"]["namespace"]
            cron_job = self.informers.get(self.resource, reference["name"], namespace)
            if cron_job is not None and cron_job["metadata"]["uid"] == reference["uid"]:
                # Several Jobs may end at one instant.
                self.enqueue_late((namespace, reference["name"]))

    # Reconciliation

    def sync(self, key: Key) -> None:
        """Delete old Jobs, record finished ones, start the one that is due, and update the status."""
        namespace, name = key
        stored = self.informers.get(self.resource, name, namespace)
        if stored is None:
            return
        # The status is changed step by step and written once, at the end.
        cron_job: Object = {**stored, "status": dict(stored.get("status") or {})}
        jobs = self.informers.controlled_by(JOBS, stored["metadata"]["uid"])
        failure: ApiError | None = None
        timetable: rules.ZonedSchedule | None = None
        try:
            # Same order as upstream: Jobs cleaned up here must not be counted below.
            self._enforce_history_limits(cron_job, jobs)
            self._update_active_jobs(cron_job, jobs)
            timetable = self._active_schedule(cron_job)
            if timetable is not None:
                self._start_due(cron_job, timetable)
        except rules.InvalidScheduleError as error:
            timetable = None
            words = messages.INVALID_SCHEDULE
            self.wait(
                reason_for(cron_job, Code.SCHEDULE_INVALID, schedule=cron_job["spec"]["schedule"], error=str(error))
            )
            self._record_event(cron_job, "Warning", words, schedule=cron_job["spec"]["schedule"], error=error)
        except ApiError as error:
            failure = error
        # Write the status even after an error, because the changes so far are valid.
        if cron_job["status"] != (stored.get("status") or {}):
            cron_job = self.client.update_status(self.resource, cron_job)
        if failure is not None:
            raise failure
        if timetable is not None:
            self._schedule_next_sync(cron_job, timetable)
            latest = map(subject_of, self.informers.controlled_by(JOBS, stored["metadata"]["uid"])[-1:])
            code = Code.SCHEDULE_FOLLOWED if "lastScheduleTime" in cron_job["status"] else Code.FIRST_RUN_NOT_DUE
            zone = cron_job["spec"].get("timeZone") or "UTC"
            self.wait(reason_for(cron_job, code, awaits=latest, schedule=cron_job["spec"]["schedule"], zone=zone))

    def _record_event(self, cron_job: Object, kind: str, words: EventTemplate, **details: Any) -> None:
        self.recorder.event(cron_job, kind, words[0], words[1].format(**details))

    # Existing Jobs

    def _enforce_history_limits(self, cron_job: Object, jobs: list[Object]) -> None:
        for limit, kind in (("successfulJobsHistoryLimit", COMPLETE), ("failedJobsHistoryLimit", FAILED)):
            # 0 keeps none, None keeps all.
            maximum = cron_job["spec"].get(limit)
            over = [job for job in jobs if (end := finished_condition(job)) is not None and end["type"] == kind]
            surplus = len(over) - maximum if maximum is not None else 0
            for job in sorted(over, key=rules.oldest_first)[: max(surplus, 0)]:
                with self.because(reason_for(cron_job, Code.JOB_HISTORY_LIMIT, field=limit, limit=maximum)):
                    self._delete(cron_job, job)

    def _delete(self, cron_job: Object, job: Object) -> bool:
        """Delete a Job and its pods and remove it from the active list. Return whether that succeeded."""
        metadata = job["metadata"]
        try:
            # Background propagation also deletes the Job's pods.
            self.client.delete(JOBS, metadata["name"], metadata["namespace"], propagationPolicy="Background")
        except ApiError as error:
            self._record_event(cron_job, "Warning", messages.FAILED_DELETE, error=error.message)
            return False
        _remove_from_active(cron_job, metadata["uid"])
        self._record_event(cron_job, "Normal", messages.DELETED, job=metadata["name"])
        return True

    def _update_active_jobs(self, cron_job: Object, jobs: list[Object]) -> None:
        """Bring the list of active Jobs up to date."""
        status = cron_job["status"]
        active = {reference["uid"] for reference in status.get("active") or ()}
        for job in jobs:
            name, uid, end = job["metadata"]["name"], job["metadata"]["uid"], finished_condition(job)
            # `kubectl create job --from=cronjob/...` creates an owned Job that the controller did not schedule.
            if end is None and uid not in active:
                self._record_event(cron_job, "Warning", messages.UNEXPECTED_JOB, job=name)
            elif end is not None:
                if uid in active:
                    _remove_from_active(cron_job, uid)
                    self._record_event(cron_job, "Normal", messages.SAW_COMPLETED, job=name, condition=end["type"])
                completed = job["status"].get("completionTime")
                # UTC timestamps compare correctly as strings.
                if end["type"] == COMPLETE and completed and completed > status.get("lastSuccessfulTime", ""):
                    status["lastSuccessfulTime"] = completed
        present = {job["metadata"]["uid"] for job in jobs}
        for reference in status.get("active") or ():
            known = self.informers.get(JOBS, reference["name"], reference["namespace"])
            # A stale reference to a manually deleted Job could block new Jobs forever.
            if reference["uid"] not in present and known is None:
                self._record_event(cron_job, "Normal", messages.MISSING_JOB, job=reference["name"])
                _remove_from_active(cron_job, reference["uid"])

    # Starting Jobs

    def _active_schedule(self, cron_job: Object) -> rules.ZonedSchedule | None:
        """Return the CronJob's schedule, or None if it is terminating, suspended or has an invalid schedule."""
        spec = cron_job["spec"]
        if "deletionTimestamp" in cron_job["metadata"]:
            # Existing Jobs keep running.
            return None
        try:
            load_time_zone(spec.get("timeZone") or "")
        except TimeZoneError as error:
            words = messages.UNKNOWN_TIME_ZONE
            self._record_event(cron_job, "Warning", words, zone=go_quote(spec["timeZone"]), error=error)
            return None
        # Runs skipped during suspension later count as missed, subject to startingDeadlineSeconds.
        if spec.get("suspend"):
            self.wait(reason_for(cron_job, Code.SCHEDULE_SUSPENDED))
            return None
        quoted = go_quote(spec["schedule"])
        # A time zone in the schedule works but is not officially supported.
        if "TZ" in spec["schedule"]:
            self._record_event(cron_job, "Warning", messages.UNSUPPORTED_SCHEDULE, schedule=quoted)
        try:
            return _zoned_schedule(cron_job)
        except CronError as error:
            self._record_event(cron_job, "Warning", messages.UNPARSEABLE_SCHEDULE, schedule=quoted, error=error)
            return None

    def _start_due(self, cron_job: Object, timetable: rules.ZonedSchedule) -> None:
        """Start the most recent due run, if the deadline and concurrency policy allow it. Raises ApiError."""
        status, now = cron_job["status"], self.engine.now
        # Only the most recent missed run is started.
        due = rules.last_due(cron_job, timetable, now, deadline=True)
        if due.time is None:
            return
        if rules.is_far_behind(due):
            self._record_event(cron_job, "Warning", messages.TOO_MANY_MISSED)
        # Skip the run if its starting deadline has passed.
        deadline = cron_job["spec"].get("startingDeadlineSeconds")
        if deadline is not None and due.time + deadline * rules.SECOND < now:
            self._record_event(cron_job, "Warning", messages.MISS_SCHEDULE, time=rules.rfc1123(due.time))
            self.wait(reason_for(cron_job, Code.RUN_MISSED, seconds=deadline))
            return
        active: list[Object] = status.get("active") or []
        name, started = rules.job_name(cron_job, due.time), status.get("lastScheduleTime")
        # The run may already be active without being recorded in lastScheduleTime.
        if any(reference["name"] == name for reference in active):
            return
        if started is not None and parse_time(started) == due.time:
            return
        if not self._apply_concurrency_policy(cron_job, active):
            return
        job = self._create(cron_job, due.time)
        if job is not None:
            status["active"] = [*(status.get("active") or ()), object_reference(job)]
            status["lastScheduleTime"] = format_time(due.time)

    def _apply_concurrency_policy(self, cron_job: Object, active: list[Object]) -> bool:
        """Apply the concurrency policy and return whether a Job may start. Raises ApiError."""
        policy = cron_job["spec"].get("concurrencyPolicy")
        if policy == "Forbid" and active:
            running = ("Job", active[0]["namespace"], active[0]["name"])
            self.wait(reason_for(cron_job, Code.RUN_POSTPONED, awaits=[running], job=active[0]["name"]))
            self._record_event(cron_job, "Normal", messages.ALREADY_ACTIVE)
            return False
        if policy == "Replace":
            # Delete the old Job first, so that two never run at once.
            for reference in active:
                job = self.client.get(JOBS, reference["name"], reference["namespace"])
                with self.because(reason_for(cron_job, Code.RUN_REPLACED)):
                    is_deleted = self._delete(cron_job, job)
                if not is_deleted:
                    raise sync_error(f"could not replace job {reference['namespace']}/{reference['name']}")
        return True

    def _create(self, cron_job: Object, time: int) -> Object | None:
        """Create the Job for a scheduled time. Return None if an unrelated Job has its name. Raises ApiError."""
        desired, metadata = rules.new_job(cron_job, time), cron_job["metadata"]
        name = desired["metadata"]["name"]
        try:
            with self.because(reason_for(cron_job, Code.RUN_DUE, schedule=cron_job["spec"]["schedule"])):
                job = self.client.create(JOBS, desired, metadata["namespace"])
        except ApiError as error:
            # Adopt a Job that was created but not recorded in the status (a crash between the writes). Names derive
            # from the scheduled time, so a run is never duplicated.
            if error.reason == "AlreadyExists":
                job = self.client.get(JOBS, name, metadata["namespace"])
                reference = controller_of(job)
                return job if reference is not None and reference["uid"] == metadata["uid"] else None
            # Failures are expected in a terminating namespace.
            if not namespace_terminating(error):
                self._record_event(cron_job, "Warning", messages.FAILED_CREATE, error=error.message)
            raise
        self._record_event(cron_job, "Normal", messages.CREATED, job=name)
        return job


def _remove_from_active(cron_job: Object, uid: str) -> None:
    """Remove a Job from status.active in place."""
    left = [reference for reference in cron_job["status"].get("active") or () if reference["uid"] != uid]
    if left:
        cron_job["status"]["active"] = left
    else:
        cron_job["status"].pop("active", None)


def _zoned_schedule(cron_job: Object) -> rules.ZonedSchedule:
    """Parse the schedule and its time zone. Raises CronError or TimeZoneError."""
    spec = cron_job["spec"]
    # A time zone in the schedule takes precedence over spec.timeZone.
    zone = None if "TZ" in spec["schedule"] else spec.get("timeZone")
    load_time_zone(zone or "")
    return rules.ZonedSchedule(parse_schedule(spec["schedule"]), zone)


def _schedule_changed(old: Object, new: Object) -> bool:
    return any(old["spec"].get(field) != new["spec"].get(field) for field in ("schedule", "timeZone"))

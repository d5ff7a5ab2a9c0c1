"""KEDA's ScaledJob controller: each poll creates Jobs for queued work.

There is no HPA and no cooldown period. Running Jobs are deleted only when the ScaledJob itself changes.

Sources: kedacore/keda controllers/keda/scaledjob_controller.go, pkg/scaling/executor/scale_jobs.go
"""

from typing import NamedTuple

from k8scourse.kube.addons.keda import scaled_object as rules
from k8scourse.kube.addons.keda.job_strategies import (
    Demand,
    JobScalingDecision,
    TriggerMetric,
    bounds,
    demand,
    jobs_to_create,
)
from k8scourse.kube.addons.keda.scaled_object import PAUSED, SCALED_JOBS, VERSION, owner_reference, with_condition
from k8scourse.kube.addons.keda.scaled_objects import trigger_summary_fields
from k8scourse.kube.addons.keda.scalers import NoValueError, ScalerError, read
from k8scourse.kube.addons.keda.scaling_controller import FINALIZER, CheckFailedError, ScalingController
from k8scourse.kube.client.informers import Key
from k8scourse.kube.component_helpers.queues import reading_facts, reads_queue
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.journal import Reason

JOBS = "jobs.batch"
OWNER = "scaledjob.keda.sh/name"
GENERATION = "scaledjob.keda.sh/generation"
EXCLUDED_LABELS = "scaledjob.keda.sh/job-excluded-labels"
DEFAULT_HISTORY_LIMIT = 100
READY = ("ScaledJobReady", "ScaledJob is defined correctly and is ready for scaling")
ACTIVE = "Scaling is performed because triggers are active"
INACTIVE = "Scaling is not performed because triggers are not active"


class JobPoll(NamedTuple):
    """The journal record of one poll."""

    demand: Demand
    running: int
    pending: int
    created: JobScalingDecision


class ScaledJobController(ScalingController):
    """Reconciles ScaledJobs."""

    name = "keda-operator-jobs"
    resource = SCALED_JOBS
    kind = "ScaledJob"
    path = "scaledjobs.v1alpha1.keda.sh"
    watched_annotations = (PAUSED,)

    def pod_template(self, obj: Object) -> tuple[Object | None, str]:
        """Return the Job pod spec and the name of the container that supplies environment variables."""
        return obj["spec"]["jobTargetRef"]["template"].get("spec"), obj["spec"].get("envSourceContainerName", "")

    def jobs_of(self, key: Key) -> list[Object]:
        """Return the Jobs labeled as belonging to the ScaledJob."""
        found = self.informers.list(JOBS, key[0])
        return [job for job in found if (job["metadata"].get("labels") or {}).get(OWNER) == key[1]]

    # reconciling

    def reconcile(self, key: Key, obj: Object) -> None:
        """Reconcile the finalizer, status, outdated Jobs and polling loop (Reconcile)."""
        finalizers = obj["metadata"].get("finalizers") or []
        if "deletionTimestamp" in obj["metadata"]:
            if FINALIZER in finalizers:
                self.stop_loop(key, obj)
                self.write(obj, finalizers=[one for one in finalizers if one != FINALIZER])
                self.update_authentication_status(key, obj, "scaledjobs", remove=True)
                self.record_event(obj, "ScaledJobDeleted", "ScaledJob was deleted", warning=True)
            return
        if FINALIZER not in finalizers:
            obj = self.write(obj, finalizers=[*finalizers, FINALIZER])
        if not (obj.get("status") or {}).get("conditions"):
            obj = self.write_status(key, conditions=rules.initial_conditions())
        was_ready = rules.condition_status(obj, "Ready") == "True"
        try:
            message = self._reconcile_scaled_job(key, obj)
        except CheckFailedError as error:
            self._set_condition(key, "Ready", "False", "ScaledJobCheckFailed", error.step)
            self._set_condition(key, "Active", "Unknown", "UnknownState", "ScaledJob check failed")
            self.record_event(obj, "ScaledJobCheckFailed", error.step, warning=True)
            self.update_authentication_status(key, obj, "scaledjobs")
            raise
        if not was_ready:
            self.record_event(obj, READY[0], "ScaledJob is ready for scaling")
        self._set_condition(key, "Ready", "True", READY[0], message)
        self.update_authentication_status(key, obj, "scaledjobs")

    def _set_condition(self, key: Key, kind: str, status: str, reason: str, message: str) -> None:
        conditions = ((self.current(key) or {}).get("status") or {}).get("conditions") or rules.initial_conditions()
        self.write_status(key, conditions=with_condition(conditions, kind, status, reason, message))

    def _reconcile_scaled_job(self, key: Key, obj: Object) -> str:
        was_paused = rules.condition_status(obj, "Paused") == "True"
        if rules.is_enabled(obj, PAUSED):
            if not was_paused:
                self._set_condition(key, "Paused", "True", "ScaledJobPaused", "ScaledJob is paused")
                self.record_event(obj, "ScaledJobPaused", "ScaledJob is paused")
            self.stop_loop(key, obj)
            return "ScaledJob is paused, skipping reconcile loop"
        if was_paused:
            self._set_condition(key, "Paused", "False", "ScaledJobUnpaused", "ScaledJob is unpaused")
            self.record_event(obj, "ScaledJobUnpaused", "ScaledJob is unpaused")
        triggers = obj["spec"]["triggers"]
        failure = rules.check_triggers(triggers)
        if failure:
            raise CheckFailedError("ScaledJob doesn't have correct triggers specification", failure)
        self.write_status(key, **trigger_summary_fields(triggers))
        self._delete_older(key, obj)
        try:
            self.scalers_of(key, obj)
        except ScalerError as error:
            raise CheckFailedError("Failed to ensure ScaledJob is correctly created", str(error)) from error
        self.start_loop(key, obj)
        return "ScaledJob is defined correctly and is ready to scaling"

    def _delete_older(self, key: Key, obj: Object) -> None:
        """Delete Jobs of older generations, including running ones, unless the rollout is gradual."""
        rollout = obj["spec"].get("rollout") or {}
        if (obj["spec"].get("rolloutStrategy") or rollout.get("strategy")) == "gradual":
            return
        generation = str(obj["metadata"].get("generation", 0))
        older = [one for one in self.jobs_of(key) if rules.annotations_of(one).get(GENERATION) != generation]
        if not older:
            return
        text = f"{len(older)} jobs owned by the previous version of the scaledJob"
        self.record_event(obj, "ScaledJobRolloutCleanupStarted", f"Deleting {text}")
        policy = "Foreground" if rollout.get("propagationPolicy") == "foreground" else "Background"
        for job in older:
            self.client.delete(JOBS, job["metadata"]["name"], key[0], propagationPolicy=policy)
        self.record_event(obj, "ScaledJobRolloutCleanupCompleted", f"Deleted {text}")

    # polling

    def check(self, key: Key, obj: Object) -> None:
        """Read the triggers, create Jobs and clean up finished ones (RequestJobScale)."""
        if rules.is_enabled(obj, PAUSED):
            self._reconcile_scaled_job(key, obj)
            return
        minimum, maximum = bounds(obj["spec"])
        metrics, active, names, errors = self._read_triggers(key, obj)
        calculation = (obj["spec"].get("scalingStrategy") or {}).get("multipleScalersCalculation", "max")
        desired = demand(metrics, calculation, minimum, maximum)
        unfinished = [job for job in self.jobs_of(key) if not _finished_condition(job)]
        pending = sum(not self._has_started(obj, job) for job in unfinished)
        count = jobs_to_create(obj["spec"], desired, len(unfinished), pending)
        reason = _poll_reason(obj, JobPoll(desired, len(unfinished), pending, count))
        if reason.code == Code.JOBS_FOR_QUEUE:
            with self.because(reason):
                self._create(obj, count.jobs)
        failures = [
            reason_for(obj, Code.TRIGGER_FAILS, error=str(error), is_unsimulated=isinstance(error, NoValueError))
            for error in errors[:1]
        ]
        self.set_open(reason.subject, *failures, *([] if reason.code == Code.JOBS_FOR_QUEUE else [reason]))
        self._report(key, obj, desired, active, names, has_error=bool(errors))
        self._clean_up(key, obj)

    def _read_triggers(
        self, key: Key, obj: Object
    ) -> tuple[list[TriggerMetric], list[str], list[str], list[ScalerError]]:
        """Return the trigger metrics, the active metric names, all metric names, and the errors of triggers."""
        try:
            scalers = [scaler for scaler in self.scalers_of(key, obj) if scaler.metric]
        except ScalerError as error:
            return [], [], [], [error]
        metrics: list[TriggerMetric] = []
        active: list[str] = []
        errors: list[ScalerError] = []
        for scaler in scalers:
            try:
                value, is_active = read(scaler, (self.kind, *key), self.scaler_context)
            except ScalerError as error:
                self.record_event(obj, "KEDAScalerFailed", str(error), warning=True)
                errors.append(error)
                continue
            metrics.append(TriggerMetric(value, scaler.target / 1000, is_active))
            active += [scaler.metric] if is_active else []
        return metrics, active, [scaler.metric for scaler in scalers], errors

    def _has_started(self, obj: Object, job: Object) -> bool:
        """Return whether a pod of the Job has started, or meets all pendingPodConditions if they are set."""
        pods = [
            pod["status"]
            for pod in self.informers.list("pods", job["metadata"]["namespace"])
            if (pod["metadata"].get("labels") or {}).get("job-name") == job["metadata"]["name"]
        ]
        desired = set((obj["spec"].get("scalingStrategy") or {}).get("pendingPodConditions") or ())
        if not desired:
            return any(status.get("phase") in ("Running", "Succeeded") for status in pods)
        fulfilled = (
            {one["type"] for one in status.get("conditions") or () if one["status"] == "True"} for status in pods
        )
        return any(desired <= found for found in fulfilled)

    def _create(self, obj: Object, number: int) -> None:
        metadata = obj["metadata"]
        name, excluded = metadata["name"], rules.annotations_of(obj).get(EXCLUDED_LABELS, "").split(",")
        spec = copy_json(obj["spec"]["jobTargetRef"])
        template = spec["template"].setdefault("metadata", {})
        template["labels"] = {**(template.get("labels") or {}), OWNER: name}
        spec["template"]["spec"].setdefault("restartPolicy", "OnFailure")
        labels = {
            "app.kubernetes.io/name": name,
            "app.kubernetes.io/version": VERSION,
            "app.kubernetes.io/part-of": name,
            "app.kubernetes.io/managed-by": "keda-operator",
            OWNER: name,
            **{key: value for key, value in (metadata.get("labels") or {}).items() if key not in excluded},
        }
        job: Object = {
            "apiVersion": "batch/v1",
            "kind": "Job",
            "metadata": {
                "generateName": f"{name}-",
                "namespace": metadata["namespace"],
                "labels": labels,
                "annotations": {GENERATION: str(metadata.get("generation", 0)), **rules.annotations_of(obj)},
                "ownerReferences": [owner_reference(obj)],
            },
            "spec": spec,
        }
        for _ in range(number):
            try:
                self.client.create(JOBS, job, metadata["namespace"])
            except ApiError as error:
                text = f"Failed to create job {name}-: {error.message}"
                self.record_event(obj, "KEDAJobCreateFailed", text, warning=True)
        self.record_event(obj, "KEDAJobsCreated", f"Created {number} jobs")

    def _report(
        self, key: Key, obj: Object, desired: Demand, active: list[str], names: list[str], *, has_error: bool
    ) -> None:
        status = obj.get("status") or {}
        conditions = status.get("conditions") or rules.initial_conditions()
        ready = ("True", *READY)
        if has_error and desired.is_active:
            ready = ("Unknown", "PartialTriggerError", "Some triggers defined in ScaledJob are not working correctly")
        elif has_error:
            ready = ("False", "TriggerError", "Triggers defined in ScaledJob are not working correctly")
        was_active = rules.condition_status(obj, "Active") == "True"
        if desired.is_active != was_active:
            text = ACTIVE if desired.is_active else INACTIVE
            self.record_event(obj, "ScaledJobActive" if desired.is_active else "ScaledJobInactive", text)
        activity = ("True", "ScalerActive", ACTIVE) if desired.is_active else ("False", "ScalerNotActive", INACTIVE)
        conditions = with_condition(with_condition(conditions, "Ready", *ready), "Active", *activity)
        self.write_status(
            key,
            conditions=conditions,
            lastActiveTime=self.now if desired.is_active else status.get("lastActiveTime"),
            triggersActivity={name: {"isActive": name in active} for name in names} or None,
        )

    def _clean_up(self, key: Key, obj: Object) -> None:
        """Delete the oldest finished Jobs beyond the history limits."""
        for end, field in (("Complete", "successfulJobsHistoryLimit"), ("Failed", "failedJobsHistoryLimit")):
            finished = [job for job in self.jobs_of(key) if _finished_condition(job) == end]
            finished.sort(key=lambda job: job["status"].get("completionTime") or "")
            for job in finished[: max(len(finished) - obj["spec"].get(field, DEFAULT_HISTORY_LIMIT), 0)]:
                self.client.delete(JOBS, job["metadata"]["name"], key[0], propagationPolicy="Background")


def _finished_condition(job: Object) -> str:
    """Return "Complete" or "Failed", or "" for an unfinished Job."""
    conditions = (job.get("status") or {}).get("conditions") or ()
    ends = (one["type"] for one in conditions if one["type"] in ("Complete", "Failed") and one["status"] == "True")
    return next(ends, "")


def _poll_reason(obj: Object, poll: JobPoll) -> Reason:
    count = poll.created
    if poll.demand.is_active and count.jobs:
        code = Code.JOBS_FOR_QUEUE
    elif poll.running and not poll.demand.queue and reads_queue(obj):
        code = Code.JOBS_FINISHING
    else:
        code = Code.ENOUGH_JOBS if poll.demand.is_active else Code.NO_WORK
    formulas = {"formula": count.formula, "plain_formula": "" if count.strategy else count.formula}
    return reason_for(
        obj, code, poll=poll, strategy=count.strategy, **formulas, **reading_facts(poll.demand.queue, obj)
    )

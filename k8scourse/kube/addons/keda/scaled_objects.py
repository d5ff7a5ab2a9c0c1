"""The KEDA ScaledObject controller: creates HPAs and scales targets to and from zero.

Every pollingInterval, it checks whether any trigger is active. The HPA chooses the replica count above zero, using the
same metrics, which it reads through `serve`.

Sources: kedacore/keda controllers/keda/{scaledobject_controller,scaledobject_finalizer,hpa}.go,
pkg/scaling/{scale_handler.go,executor/scale_scaledobjects.go}, pkg/metricsservice/server.go
"""

import math
from collections.abc import Sequence
from typing import Any, NamedTuple

from k8scourse.kube.addons.keda import fallback
from k8scourse.kube.addons.keda import scaled_object as rules
from k8scourse.kube.addons.keda.fallback import TriggerReading
from k8scourse.kube.addons.keda.formula import FormulaError, evaluate
from k8scourse.kube.addons.keda.scaled_object import COMPOSITE, OWNER, SCALED_OBJECTS, with_condition
from k8scourse.kube.addons.keda.scalers import NoValueError, Scaler, ScalerError, format_quantity, read
from k8scourse.kube.addons.keda.scaling_controller import (
    FINALIZER,
    CheckFailedError,
    ScalingController,
    plural_of,
    running_pod,
)
from k8scourse.kube.addons.keda.webhooks import formula_error
from k8scourse.kube.apiserver.request import RequestInfo
from k8scourse.kube.autoscaling.metrics_apis import EXTERNAL_METRICS
from k8scourse.kube.autoscaling.metrics_client import EXTERNAL
from k8scourse.kube.autoscaling.replica_calculator import MIN_INT64
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key
from k8scourse.kube.component_helpers.pod_status import is_pod_ready
from k8scourse.kube.component_helpers.project_images import KEDA_METRICS_SERVER
from k8scourse.kube.component_helpers.queues import reading_facts
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.labels import parse_selector
from k8scourse.kube.machinery.objects import Object, controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError, failure, service_unavailable
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.simulation.journal import Decision, Occasion, Reason

SECOND = 1_000_000_000
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
COOLDOWN = 300
READY = ("ScaledObjectReady", "ScaledObject is defined correctly and is ready for scaling")
PAUSED = ("ScaledObjectPaused", "ScaledObject is paused")
ACTIVE = "Scaling is performed because triggers are active"
FORCED = "Scaling is performed because activation is being forced by annotation"
INACTIVE = ("ScalerNotActive", "Scaling is not performed because triggers are not active")
COOLING = ("ScalerCooldown", "Scaler cooling down because triggers are not active")
FALLS_BACK = ("FallbackExists", "At least one trigger is falling back on this scaled object")
NO_FALLBACK = ("NoFallbackFound", "No fallbacks are active on this scaled object")
_SETTLED = (Code.HPA_IN_CONTROL, Code.NOTHING_TO_SCALE, Code.IDLE_AT_ZERO, Code.BELOW_ACTIVATION)
_IGNORED_KINDS = frozenset({"Event", "Endpoints", "EndpointSlice", "Lease"})
"""Kinds whose changes cannot affect a target or its triggers."""
BAD_TARGET = "ScaledObject doesn't have correct scaleTargetRef specification"


class Poll(NamedTuple):
    """The journal record of one poll."""

    replicas: int
    """The replica count before the poll."""
    decided: int
    is_active: bool
    reason: Reason
    metrics: tuple[TriggerReading, ...] = ()
    last_active: str = ""
    cooldown: int = COOLDOWN

    def as_reason(self) -> Reason:
        """Return its reason, with the whole poll among the facts."""
        return self.reason._replace(facts={**self.reason.facts, "poll": self})


class TriggerState(NamedTuple):
    """The combined state of all triggers (getScaledObjectState)."""

    is_active: bool
    has_error: bool
    active: list[str]
    """The metrics of active triggers."""
    measured: tuple[TriggerReading, ...]


class ScaledObjectController(ScalingController):
    """Reconciles ScaledObjects and serves external.metrics.k8s.io."""

    name = "keda-operator"
    resource = SCALED_OBJECTS
    kind = "ScaledObject"
    path = "scaledobjects.v1alpha1.keda.sh"
    watched_annotations = rules.WATCHED_ANNOTATIONS
    apis = EXTERNAL_METRICS
    computed_resources = (SCALED_OBJECTS,)

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._active: dict[str, int] = {}
        """The last active time by ScaledObject UID. It is persisted only with other status changes, so that polls do
        not each create a revision.
        """
        self._polls: dict[Key, Poll] = {}
        """The latest poll of each ScaledObject."""
        self._plurals: dict[tuple[str, str], str] = {}
        """Cached resource names, keyed by (apiVersion, kind)."""

    def copy_state(self, source: Any) -> None:
        """Copy the polling loops and their results from *source*."""
        super().copy_state(source)
        self._polls, self._plurals = source._polls.copy(), source._plurals.copy()
        self._active = source._active.copy()

    def as_read(self, obj: Object) -> Object:
        """Return *obj* with the lastActiveTime from the latest poll."""
        self._catch_up_active_time((obj["metadata"].get("namespace", ""), obj["metadata"]["name"]))
        active = self._active.get(obj["metadata"]["uid"])
        if active is None or not obj.get("status"):
            return obj
        return {**obj, "status": {**obj["status"], "lastActiveTime": format_time(active)}}

    def mark_active(self, obj: Object) -> None:
        """Record that the ScaledObject is active now."""
        self._active[obj["metadata"]["uid"]] = self.engine.now

    def start(self) -> None:
        """Also watch owned HPAs, and any change that could resume a suspended polling loop."""
        super().start()
        self.informers.subscribe(AUTOSCALERS, self.name, "autoscaler_changed")
        self.informers.subscribe("*", self.name, "anything_changed")
        self.context.measurements.subscribe(self.name)

    def anything_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: resume the suspended polling loops in the changed object's namespace."""
        if not self._idle:
            return
        obj = new or old or {}
        if obj.get("kind") not in _IGNORED_KINDS:
            namespace = obj["metadata"].get("namespace")
            for key in sorted(key for key in self._idle if key[0] == namespace):
                self.wake(key)

    def metrics_changed(self) -> None:
        """Resume all suspended polling loops after a metric changes."""
        for key in sorted(self._idle):
            self.wake(key)

    def wake(self, key: Key) -> None:
        """Record the last skipped poll and resume the loop."""
        last = self._catch_up_active_time(key)
        if last is not None and format_time(last) != self._polls[key].last_active:
            poll = self._polls[key] = self._polls[key]._replace(last_active=format_time(last))
            decision = Decision(last, self.engine.revision, self.name, poll.as_reason(), Occasion.CHANGED)
            self.engine.journal.record(decision)
        super().wake(key)

    def _catch_up_active_time(self, key: Key) -> int | None:
        """Advance an active ScaledObject's last active time to its last skipped poll. Return that time, or None."""
        next_turn, obj = self.next_poll_time(key), self.current(key)
        if key not in self._idle or not self._polls[key].is_active or next_turn is None or obj is None:
            return None
        last = self._active[obj["metadata"]["uid"]] = next_turn - self._loops[key].interval
        return last

    def is_settled(self, key: Key) -> bool:
        """Return whether further polls would have the same result until something else changes."""
        poll = self._polls.get(key)
        if poll is None or poll.reason.code not in _SETTLED or self.context.measurements.moving:
            return False
        obj = self.current(key) or {}
        is_simple = not any(one.error or one.falls_back for one in poll.metrics)
        return is_simple and all(trigger["type"] != "cron" for trigger in obj["spec"]["triggers"])

    def autoscaler_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: requeue the owner of a modified or deleted HPA so that the HPA is restored."""
        obj = new or old or {}
        owner = controller_of(obj)
        if owner is None or owner["kind"] != self.kind or old is None:
            return
        before, after = old["metadata"], (new or old)["metadata"]
        changed = new is None or old["spec"] != new["spec"]
        changed = changed or any(before.get(field) != after.get(field) for field in ("labels", "annotations"))
        if changed:
            self.enqueue((obj["metadata"]["namespace"], owner["name"]))

    # the target

    def _target(self, obj: Object) -> tuple[Object, str]:
        """Return the defaulted scaleTargetRef and the target's API path. Raises CheckFailedError."""
        reference = obj["spec"]["scaleTargetRef"]
        version, kind = reference.get("apiVersion") or "apps/v1", reference.get("kind") or "Deployment"
        root = f"/apis/{version}" if "/" in version else f"/api/{version}"
        plural = self._plurals.get((version, kind)) or plural_of(self.client, version, kind)
        if not plural:
            text = f'no matches for kind "{kind}" in version "{version}"'
            self.record_event(obj, "ScaledObjectUpdateFailed", text, warning=True)
            raise CheckFailedError(BAD_TARGET, text)
        self._plurals[version, kind] = plural
        place = f"{root}/namespaces/{obj['metadata']['namespace']}/{plural}/{reference['name']}"
        return {"apiVersion": version, "kind": kind, "name": reference["name"]}, place

    def _scale(self, path: str) -> Object:
        return self.client.request("GET", f"{path}/scale")

    def _write_scale(self, path: str, replicas: int) -> int:
        """Set the replica count and return the previous count."""
        scale = self._scale(path)
        self.client.request("PUT", f"{path}/scale", {**scale, "spec": {**scale["spec"], "replicas": replicas}})
        return scale["spec"].get("replicas", 0)

    def pod_template(self, obj: Object) -> tuple[Object | None, str]:
        """Return the target's pod spec and envSourceContainerName."""
        reference = obj["spec"]["scaleTargetRef"]
        try:
            workload = self.client.request("GET", self._target(obj)[1])
        except (ApiError, CheckFailedError) as error:
            raise ScalerError(str(error)) from error
        template = ((workload.get("spec") or {}).get("template") or {}).get("spec")
        return template, reference.get("envSourceContainerName", "")

    # reconciling

    def reconcile(self, key: Key, obj: Object) -> None:
        """Reconcile the finalizer, label, status, HPA, and polling loop (Reconcile)."""
        if "deletionTimestamp" in obj["metadata"]:
            return self._finalize(key, obj)
        finalizers = obj["metadata"].get("finalizers") or []
        if FINALIZER not in finalizers:
            obj = self.write(obj, finalizers=[*finalizers, FINALIZER])
        if not (obj.get("status") or {}).get("conditions"):
            obj = self.write_status(key, conditions=rules.initial_conditions())
        was_ready = rules.condition_status(obj, "Ready") == "True"
        try:
            message = self._reconcile_scaled_object(key, obj)
        except CheckFailedError as error:
            text = str(error)
            self._set_conditions(key, ("Ready", "False", "ScaledObjectCheckFailed", text))
            self._set_conditions(key, ("Active", "Unknown", "UnknownState", "ScaledObject check failed"))
            self.record_event(obj, "ScaledObjectCheckFailed", text, warning=True)
            self.update_authentication_status(key, obj, "scaledobjects")
            raise
        if not was_ready:
            self.record_event(obj, READY[0], "ScaledObject is ready for scaling")
        self._set_conditions(key, ("Ready", "True", READY[0], message))
        if not fallback.is_configured(obj["spec"]):
            self._set_conditions(key, ("Fallback", "False", *NO_FALLBACK))
        self.update_authentication_status(key, obj, "scaledobjects")

    def _set_conditions(self, key: Key, *conditions: tuple[str, str, str, str]) -> None:
        found = ((self.current(key) or {}).get("status") or {}).get("conditions") or rules.initial_conditions()
        for condition in conditions:
            found = with_condition(found, *condition)
        self.write_status(key, conditions=found)

    def _reconcile_scaled_object(self, key: Key, obj: Object) -> str:
        """Run KEDA's reconcile steps in order and return the Ready condition's message. Raises CheckFailedError."""
        was_paused = rules.condition_status(obj, "Paused") == "True"
        if rules.is_paused(obj):
            return self._pause(key, obj, was_paused=was_paused)
        if rules.is_enabled(obj, rules.PAUSED_IN) or rules.is_enabled(obj, rules.PAUSED_OUT):
            self._set_conditions(key, ("Paused", "True", *PAUSED))
            if not was_paused:
                self.record_event(obj, *PAUSED)
        elif was_paused:
            text = "pause annotation removed for ScaledObject"
            self._set_conditions(key, ("Paused", "False", "ScaledObjectUnpaused", text))
            self.record_event(obj, "ScaledObjectUnpaused", text)
            self.write_status(key, pausedReplicaCount=None)
        name, labels = obj["metadata"]["name"], obj["metadata"].get("labels") or {}
        if labels.get(OWNER) != name:
            obj = self.write(self.current(key) or obj, labels={**labels, OWNER: name})
        target = self._check_target(key, obj)
        for step, error in (
            (
                "ScaledObject doesn't have correct Idle/Min/Max Replica Counts specification",
                rules.check_bounds(obj["spec"]),
            ),
            ("ScaledObject doesn't have correct triggers specification", rules.check_triggers(obj["spec"]["triggers"])),
        ):
            if error:
                raise CheckFailedError(step, error)
        self.write_status(key, **trigger_summary_fields(obj["spec"]["triggers"]))
        is_new = self._ensure_autoscaler(key, obj, target)
        generation = obj["metadata"].get("generation", 0)
        if is_new or self.loop_generation(key) != generation:
            self.start_loop(key, obj)
        return READY[1]

    def _check_target(self, key: Key, obj: Object) -> Object:
        """Return the target if it is scalable, and record its original replica count
        (checkTargetResourceIsScalable).
        """
        target, place = self._target(obj)
        try:
            scale = self._scale(place)
        except ApiError as error:
            try:
                self.client.request("GET", place)
            except ApiError as missing:
                self.record_event(obj, "ScaledObjectCheckFailed", "Target resource doesn't exist", warning=True)
                raise CheckFailedError(BAD_TARGET, missing.message) from missing
            self.record_event(
                obj, "ScaledObjectCheckFailed", "Target resource doesn't expose /scale subresource", warning=True
            )
            raise CheckFailedError(BAD_TARGET, error.message) from error
        group, _, version = target["apiVersion"].rpartition("/")
        known = obj.get("status") or {}
        self.write_status(
            key,
            scaleTargetKind=rules.gvk_string(target["apiVersion"], target["kind"]),
            scaleTargetGVKR={
                "group": group,
                "version": version,
                "kind": target["kind"],
                "resource": place.split("/")[-2],
            },
            originalReplicaCount=known.get("originalReplicaCount", scale["spec"].get("replicas", 0)),
        )
        return target

    def _pause(self, key: Key, obj: Object, *, was_paused: bool) -> str:
        """Stop polling, delete the HPA, and scale to the paused replica count (handlePause)."""
        if not was_paused:
            self._set_conditions(key, ("Paused", "True", *PAUSED))
            self.record_event(obj, *PAUSED)
        self.stop_loop(key, obj)
        name = (obj.get("status") or {}).get("hpaName") or rules.autoscaler_name(obj)
        if self.informers.get(AUTOSCALERS, name, key[0]) is not None:
            self.client.delete(AUTOSCALERS, name, key[0])
        try:
            replicas = rules.paused_replicas(obj)
        except ScalerError as error:
            raise CheckFailedError("failed to scale target to paused replica count", str(error)) from error
        annotation = rules.PAUSED if replicas is None else rules.PAUSED_REPLICAS
        reason = reason_for(obj, Code.SCALING_PAUSED, annotation=annotation, replicas=replicas)
        self.wait(reason)
        if replicas is not None:
            try:
                if self.replicas_of(obj) != replicas:
                    self.scale_to(obj, replicas, reason)
            except ApiError as error:
                text = f"failed to get scale for target resource: {error.message}"
                raise CheckFailedError("failed to scale target to paused replica count", text) from error
        self.write_status(key, pausedReplicaCount=replicas)
        return PAUSED[1]

    def _ensure_autoscaler(self, key: Key, obj: Object, target: Object) -> bool:
        """Create or update the HorizontalPodAutoscaler. Return whether it was created."""
        step = "failed to ensure HPA is correctly created for ScaledObject"
        try:
            scalers = self.scalers_of(key, obj)
            problem = formula_error(obj["spec"])  # The webhook may have been unavailable.
            if problem:
                raise CheckFailedError(step, problem)
            desired = rules.autoscaler_for(obj, target, scalers)
        except ScalerError as error:
            raise CheckFailedError(step, str(error)) from error
        external = [scaler.metric for scaler in scalers if scaler.metric]
        health = (obj.get("status") or {}).get("health") or {}
        self.write_status(
            key,
            externalMetricNames=external or None,
            resourceMetricNames=[one.type for one in scalers if "resource" in one.spec] or None,
            compositeScalerName=COMPOSITE if rules.modifiers(obj["spec"]) else None,
            health={name: one for name, one in health.items() if name in external} or None,
        )
        name, known = desired["metadata"]["name"], (obj.get("status") or {}).get("hpaName")
        try:
            if known and known != name and self.informers.get(AUTOSCALERS, known, key[0]) is not None:
                self.client.delete(AUTOSCALERS, known, key[0])
            found = self.informers.get(AUTOSCALERS, name, key[0])
            if found is None:
                self.client.create(AUTOSCALERS, desired, key[0])
            elif _differs(found, desired):
                metadata = {**found["metadata"], **desired["metadata"]}
                if "annotations" not in desired["metadata"]:
                    metadata.pop("annotations", None)
                self.client.update(AUTOSCALERS, {**found, "metadata": metadata, "spec": desired["spec"]})
        except ApiError as error:
            raise CheckFailedError(step, error.message) from error
        self.write_status(key, hpaName=name)
        return found is None

    def _finalize(self, key: Key, obj: Object) -> None:
        """Restore the original replica count if configured, and remove the finalizer (finalizeScaledObject)."""
        finalizers = obj["metadata"].get("finalizers") or []
        if FINALIZER not in finalizers:
            return
        self.stop_loop(key, obj)
        self._active.pop(obj["metadata"]["uid"], None)
        original = (obj.get("status") or {}).get("originalReplicaCount")
        if (obj["spec"].get("advanced") or {}).get("restoreToOriginalReplicaCount") and original is not None:
            try:
                self._write_scale(self._target(obj)[1], original)
            except (ApiError, CheckFailedError) as error:
                self.note(reason_for(obj, Code.SYNC_FAILED, error=str(error)))
        self.write(self.current(key) or obj, finalizers=[one for one in finalizers if one != FINALIZER])
        self.update_authentication_status(key, obj, "scaledobjects", remove=True)
        self.record_event(obj, "ScaledObjectDeleted", "ScaledObject was deleted", warning=True)

    # measuring

    def _measure(self, key: Key, obj: Object, scaler: Scaler) -> TriggerReading:
        """Read a trigger's metric, counting failures if a fallback is configured (GetMetricsWithFallback)."""
        error, value, is_active = "", None, False
        is_unsimulated = False
        try:
            value, is_active = read(scaler, (self.kind, *key), self.scaler_context)
        except ScalerError as problem:
            error = str(problem)
            is_unsimulated = isinstance(problem, NoValueError)
        spec = obj["spec"]
        if value is not None and (decide := self.engine.decisions.get("workers")):
            is_active = decide(value, scaler, spec) > 0
        if not fallback.is_configured(spec):
            return TriggerReading(scaler.metric, value, is_active, error, is_unsimulated=is_unsimulated)
        known = ((self.current(key) or obj).get("status") or {}).get("health") or {}
        health = fallback.update_health(known, scaler.metric, failed=bool(error))
        threshold = spec["fallback"]["failureThreshold"]
        is_over = fallback.exceeds_threshold(health, threshold)
        reason, message = FALLS_BACK if is_over else NO_FALLBACK
        self.write_status(key, health=health)
        self._set_conditions(key, ("Fallback", "True" if is_over else "False", reason, message))
        if not error or not fallback.exceeds_threshold(health, threshold, scaler.metric):
            return TriggerReading(scaler.metric, value, is_active, error, is_unsimulated=is_unsimulated)
        if spec["fallback"].get("behavior") == "scalingModifiers":
            return TriggerReading(scaler.metric, None)
        value = self._fallback_value(obj, scaler)
        if value is None:
            return TriggerReading(scaler.metric, None, error="error performing fallback")
        return TriggerReading(scaler.metric, value, is_active=True, falls_back=True)

    def _fallback_value(self, obj: Object, scaler: Scaler) -> float | None:
        place = self._target(obj)[1]
        scale = self._scale(place)
        replicas = fallback.fallback_replicas(obj["spec"]["fallback"], scale["spec"].get("replicas", 0))
        desired = rules.modifiers(obj["spec"])
        by_value = desired.get("metricType") == "Value" if desired else scaler.is_by_value
        ready = None
        if by_value:
            selector = parse_selector(scale["status"].get("selector", ""))
            pods = self.informers.list("pods", obj["metadata"]["namespace"])
            chosen = [pod for pod in pods if selector.matches(pod["metadata"].get("labels"))]
            ready = sum(pod["status"].get("phase") == "Running" and is_pod_ready(pod) for pod in chosen)
        return fallback.fallback_value(replicas, float(desired["target"]) if desired else scaler.target / 1000, ready)

    def _compose(self, obj: Object, scalers: Sequence[Scaler], measured: Sequence[TriggerReading]) -> TriggerReading:
        """Evaluate the formula to produce the composite metric (HandleScalingModifiers)."""
        standing_in = next((one for one in measured if one.falls_back), None)
        if standing_in is not None:
            return standing_in._replace(metric=COMPOSITE)
        names = {scaler.metric: scaler.trigger for scaler in scalers}
        desired = rules.modifiers(obj["spec"])
        try:
            result = evaluate(rules.cast(desired["formula"]), {names[one.metric]: one.value for one in measured})
        except FormulaError as error:
            return TriggerReading(COMPOSITE, None, error=f"error trying to run custom formula: {error}")
        if result is None:
            replicas = (obj["spec"].get("fallback") or {}).get("replicas")
            if replicas is None:
                text = "scalingModifiers formula evaluated to nil but no fallback is configured"
                return TriggerReading(COMPOSITE, None, error=text)
            result = replicas * float(desired["target"])
        # Go converts a non-finite value, such as the result of dividing by zero, to the minimum int64.
        return TriggerReading(COMPOSITE, int(result * 1000) / 1000 if math.isfinite(result) else MIN_INT64 / 1000)

    def state(self, key: Key, obj: Object) -> TriggerState:
        """Query all triggers. Raises ScalerError if the scalers cannot be built."""
        scalers = self.scalers_of(key, obj)
        external = [scaler for scaler in scalers if scaler.metric]
        measured = tuple(self._measure(key, obj, scaler) for scaler in external)
        desired = rules.modifiers(obj["spec"])
        for one in measured:
            if one.error:
                reason = "KEDAMetricSourceFailed" if desired else "KEDAScalerFailed"
                self.record_event(obj, reason, one.error, warning=True)
        has_error = any(one.error for one in measured)
        if has_error:
            self.invalidate_scalers(key)
        active = [one.metric for one in measured if one.is_active and not one.error]
        if desired:
            active = []
            if not has_error:
                composite = self._compose(obj, external, measured)
                measured = (*measured, composite)
                if composite.value is not None and composite.value > _activation(desired):
                    active = [COMPOSITE]
        is_active = bool(active)
        if not external and not has_error:
            is_active = True  # CPU and memory triggers cannot scale from zero, so they are always active.
        return TriggerState(is_active, has_error, active, measured)

    # the loop

    def check(self, key: Key, obj: Object) -> None:
        """Poll once and scale from or to zero if needed (RequestScale)."""
        fell_back = rules.condition_status(obj, "Fallback") == "True"
        try:
            state = self.state(key, obj)
        except ScalerError as error:
            self.set_open(subject_of(obj), reason_for(obj, Code.TRIGGER_FAILS, error=str(error)))
            return
        obj = self.current(key) or obj
        falls_back = any(one.falls_back for one in state.measured)
        if falls_back and not fell_back:
            self.record_event(obj, "ScaledObjectFallbackActivated", "ScaledObject fallback is active")
        elif fell_back and not falls_back:
            self.record_event(obj, "ScaledObjectFallbackDeactivated", "ScaledObject fallback is no longer active")
        _ScaleExecutor(self, key, self.as_read(obj), state).execute()

    def record_poll(self, key: Key, poll: Poll) -> None:
        """Remember a poll, and state its reason."""
        self._polls[key] = poll
        self.set_open((self.kind, *key), poll.as_reason())

    def scale_to(self, obj: Object, replicas: int, reason: Reason) -> int:
        """Set the target's replica count and return the previous count. Raises ApiError."""
        with self.because(reason):
            return self._write_scale(self._target(obj)[1], replicas)

    def replicas_of(self, obj: Object) -> int:
        """Return the target's replica count. Raises ApiError."""
        return self._scale(self._target(obj)[1])["spec"].get("replicas", 0)

    # external.metrics.k8s.io

    def serve(self, info: RequestInfo) -> Any:
        """Serve an external metric: its current value, or the last polled value with useCachedMetrics. Raises
        ApiError.
        """
        if not self._running or running_pod(self.informers, KEDA_METRICS_SERVER) is None:
            raise service_unavailable("the server is currently unable to handle the request")
        name = info.label_selector.exact_value(OWNER)
        if not name:
            raise _grpc_error("scaledObject name is not specified")
        key = (info.namespace, name)
        obj = self.current(key)
        if obj is None:
            text = f'ScaledObject.keda.sh "{name}" not found'
            raise _grpc_error(f"error when getting metric values error getting scalers {text}")
        try:
            scalers = [scaler for scaler in self.scalers_of(key, obj) if scaler.metric]
        except ScalerError as error:
            raise _grpc_error(f"error when getting metric values error getting scalers {error}") from error
        is_composite = bool(rules.modifiers(obj["spec"]))
        requested = [scaler for scaler in scalers if is_composite or scaler.metric == info.resource]
        with self.batch_status_updates(key):
            measured = [self._cached(key, scaler) or self._measure(key, obj, scaler) for scaler in requested]
        if any(one.error for one in measured):
            self.invalidate_scalers(key)
            if not any(one.falls_back for one in measured):
                raise _grpc_error(f"error when getting metric values metric:{info.resource} encountered error")
        if not measured:
            raise _grpc_error(f"error when getting metric values no matching metrics found for {info.resource}")
        measured = [self._as_served(obj, *pair) for pair in zip(requested, measured, strict=True)]
        if is_composite:
            measured = [self._compose(obj, scalers, measured)]
        items = [
            {
                "metricName": one.metric,
                "metricLabels": None,
                "timestamp": self.now,
                "value": format_quantity(one.value),
            }
            for one in measured
            if one.value is not None
        ]
        return {"kind": "ExternalMetricValueList", "apiVersion": EXTERNAL, "metadata": {}, "items": items}

    def _as_served(self, obj: Object, scaler: Scaler, reading: TriggerReading) -> TriggerReading:
        """Return the reading, or the value from which the HPA arrives at what a replaced decision has chosen."""
        decide = self.engine.decisions.get("workers")
        if decide is None or reading.value is None or reading.falls_back:
            return reading
        return reading._replace(value=decide(reading.value, scaler, obj["spec"]) * scaler.target / 1000)

    def _cached(self, key: Key, scaler: Scaler) -> TriggerReading | None:
        """Return the last polled value if the trigger sets useCachedMetrics, otherwise None."""
        polled = self._polls.get(key)
        if not scaler.is_cached or polled is None:
            return None
        return next((one for one in polled.metrics if one.metric == scaler.metric), None)


class _ScaleExecutor:
    """Makes and applies the scaling decision for one poll."""

    def __init__(self, controller: ScaledObjectController, key: Key, obj: Object, state: TriggerState) -> None:
        self._controller, self._key, self._obj, self._state = controller, key, obj, state
        self._spec: Object = obj["spec"]
        self._status: Object = obj.get("status") or {}
        self._conditions = with_condition(
            self._status.get("conditions") or rules.initial_conditions(), "Ready", "True", *READY
        )
        self._is_active_now = False
        self._decided = 0

    def _set_condition(self, kind: str, status: str, reason: str, message: str) -> None:
        self._conditions = with_condition(self._conditions, kind, status, reason, message)

    def execute(self) -> None:
        """Scale the target, update the status, and record the poll."""
        controller, status = self._controller, self._status
        replicas = self._decided = controller.replicas_of(self._obj)
        if rules.is_paused(self._obj):
            return
        is_forced = rules.is_enabled(self._obj, rules.FORCED)
        is_active = self._state.is_active or is_forced
        reason = self._handle_active(replicas, is_forced=is_forced) if is_active else self._handle_inactive(replicas)
        self._mirror_autoscaler()
        names, last = status.get("externalMetricNames") or [], status.get("lastActiveTime", "")
        if self._is_active_now:
            controller.mark_active(self._obj)
            last = controller.now
        activity = {name: {"isActive": name in self._state.active} for name in names} or None
        if not status.get("lastActiveTime") or (self._conditions, activity) != (
            status.get("conditions"),
            status.get("triggersActivity"),
        ):
            controller.write_status(
                self._key, conditions=self._conditions, lastActiveTime=last or None, triggersActivity=activity
            )
        cooldown = self._spec.get("cooldownPeriod", COOLDOWN)
        controller.record_poll(
            self._key, Poll(replicas, self._decided, is_active, reason, self._state.measured, last, cooldown)
        )

    def _reason(self, code: Code, **facts: Any) -> Reason:
        measured = self._state.measured
        value = measured[0].value if len(measured) == 1 and not measured[0].falls_back else None
        target = self._spec["scaleTargetRef"]["name"]
        window = self._closed_window()
        # The value of a cron trigger would only repeat that its window is closed.
        reading = reading_facts(None if window else value, self._obj)
        field = "minReplicaCount" if self._spec.get("idleReplicaCount") is None else "idleReplicaCount"
        floor = f"{field}: {self._spec.get(field, 0)}"
        types = [trigger["type"] for trigger in self._spec["triggers"]]
        resource_triggers = [name for name in ("cpu", "memory") if name in types]
        return reason_for(
            self._obj,
            code,
            target=target,
            window=window,
            floor=floor,
            resource_triggers=resource_triggers,
            **reading,
            **facts,
        )

    def _closed_window(self) -> Object | None:
        """Return the settings of the first cron trigger that this poll has found inactive."""
        inactive = [reading.metric for reading in self._state.measured if reading.value == 0 and not reading.is_active]
        for index, trigger in enumerate(self._spec["triggers"]):
            if any(metric.startswith(f"s{index}-cron-") for metric in inactive):
                return trigger["metadata"]
        return None

    def _trigger_failure(self) -> Reason:
        failure = next(reading for reading in self._state.measured if reading.error)
        return self._reason(Code.TRIGGER_FAILS, error=failure.error, is_unsimulated=failure.is_unsimulated)

    def _handle_active(self, replicas: int, *, is_forced: bool) -> Reason:
        self._set_condition("Active", "True", "ScalerActive", FORCED if is_forced else ACTIVE)
        lowest = rules.min_replicas(self._spec)
        if replicas == 0 or (self._spec.get("idleReplicaCount") is not None and replicas < lowest):
            if rules.is_enabled(self._obj, rules.PAUSED_OUT):
                return self._reason(Code.DIRECTION_PAUSED, direction="out")
            cause = (
                "caused by forced activation annotation"
                if is_forced
                else f"triggered by {';'.join(self._state.active)}"
            )
            reason = self._reason(Code.ACTIVATED)
            if self._write(replicas, max(lowest, 1), reason, "Scaled", "KEDAScaleTargetActivated", f", {cause}"):
                self._is_active_now = True
            return reason
        if self._state.has_error:
            text = "Some triggers defined in ScaledObject are not working correctly"
            self._set_condition("Ready", "Unknown", "PartialTriggerError", text)
            return self._trigger_failure()
        self._is_active_now = True
        return self._reason(Code.HPA_IN_CONTROL)

    def _handle_inactive(self, replicas: int) -> Reason:
        self._set_condition("Active", "False", *INACTIVE)
        standby, idle, lowest = (
            self._spec.get("fallback"),
            self._spec.get("idleReplicaCount"),
            rules.min_replicas(self._spec),
        )
        if self._state.has_error and standby and standby["replicas"] != 0:
            return self._trigger_failure()
        if self._state.has_error and not standby:
            text = "Triggers defined in ScaledObject are not working correctly"
            self._set_condition("Ready", "False", "TriggerError", text)
            return self._trigger_failure()
        if (idle is not None and replicas > idle) or (replicas > 0 and lowest == 0):
            return self._to_zero_or_idle(replicas, lowest if idle is None else idle)
        if idle is None and replicas < lowest:
            reason = self._reason(Code.BELOW_MINIMUM)
            self._controller.scale_to(self._obj, lowest, reason)
            self._decided = lowest
            return reason
        if self._state.has_error:
            return self._trigger_failure()
        if replicas:
            return self._reason(Code.NOTHING_TO_SCALE)
        has_work = any(reading.value for reading in self._state.measured)
        return self._reason(Code.BELOW_ACTIVATION if has_work else Code.IDLE_AT_ZERO)

    def _to_zero_or_idle(self, replicas: int, desired: int) -> Reason:
        """Scale directly to zero or idleReplicaCount after the cooldown. HPA rate limits do not apply."""
        if rules.is_enabled(self._obj, rules.PAUSED_IN):
            return self._reason(Code.DIRECTION_PAUSED, direction="in")
        last = self._status.get("lastActiveTime")
        since = parse_time(last or self._obj["metadata"]["creationTimestamp"])
        field, default = ("cooldownPeriod", COOLDOWN) if last else ("initialCooldownPeriod", 0)
        period = self._spec.get(field, default) * SECOND
        now = self._controller.engine.now
        # The cooldown must have ended strictly before now. The first poll counts as later than the creation, although
        # no virtual time has passed.
        if since + period > now or (last and since + period == now):
            self._set_condition("Active", "False", *COOLING)
            return self._reason(Code.COOLING_DOWN, period=field, cooldown=period // SECOND)
        reason = self._reason(Code.DEACTIVATED if last else Code.NEVER_ACTIVE, cooldown=period // SECOND)
        self._write(replicas, desired, reason, "Deactivated", "KEDAScaleTargetDeactivated")
        return reason

    def _write(self, before: int, after: int, why: Reason, action: str, reason: str, suffix: str = "") -> bool:
        """Set the replica count and emit an event. Return whether the update succeeded."""
        about = f"{self._status.get('scaleTargetKind', '')} {self._key[0]}/{self._spec['scaleTargetRef']['name']}"
        message = f"{about} from {before} to {after}"
        try:
            self._controller.scale_to(self._obj, after, why)
        except ApiError:
            verb = "deactivate" if after < before else "scale"
            word = "Deactivation" if after < before else "Activation"
            self._controller.record_event(
                self._obj, f"KEDAScaleTarget{word}Failed", f"Failed to {verb} {message}", warning=True
            )
            return False
        self._decided = after
        self._controller.record_event(self._obj, reason, f"{action} {message}{suffix}")
        return True

    def _mirror_autoscaler(self) -> None:
        """Mirror the HPA's health in the HPAActive condition (checkHPAHealth)."""
        name = self._status.get("hpaName", "")
        found = self._controller.informers.get(AUTOSCALERS, name, self._key[0]) or {}
        for condition in (found.get("status") or {}).get("conditions") or ():
            if condition["type"] == "ScalingActive":
                if condition["status"] == "True":
                    self._set_condition("HPAActive", "True", "HPAActive", "HPA is actively scaling")
                elif condition["reason"] == "ScalingDisabled":
                    self._set_condition("HPAActive", "True", "ScalingDisabled", condition["message"])
                else:
                    text = f"HPA is not actively scaling: {condition['message']}"
                    self._set_condition("HPAActive", "False", condition["reason"] or "HPAMetricsUnavailable", text)


def trigger_summary_fields(triggers: Sequence[Object]) -> Object:
    """Return the trigger types and authentication names that `kubectl get` displays."""
    kinds = dict.fromkeys(trigger["type"] for trigger in triggers)
    names = dict.fromkeys(one["authenticationRef"]["name"] for one in triggers if one.get("authenticationRef"))
    return {"triggersTypes": ",".join(kinds), "authenticationsTypes": ",".join(names)}


def _differs(found: Object, desired: Object) -> bool:
    """Return whether an HPA differs from the desired state, ignoring API defaults."""
    if ("behavior" in found["spec"]) != ("behavior" in desired["spec"]):
        return True
    if not rules.contains(found["spec"], desired["spec"]):
        return True
    before, after = found["metadata"], desired["metadata"]
    return not rules.contains(before.get("labels") or {}, after["labels"]) or (
        (before.get("annotations") or {}) != (after.get("annotations") or {})
    )


def _activation(modifiers: Object) -> float:
    """Return the formula's activationTarget. Raises ScalerError if it is invalid."""
    text = modifiers.get("activationTarget") or "0"
    try:
        return float(text)
    except ValueError as error:
        cause = f"strconv.ParseFloat: parsing {go_quote(text)}: invalid syntax"
        raise ScalerError(f"scalingModifiers.ActivationTarget parsing error {cause}") from error


def _grpc_error(text: str) -> ApiError:
    """Format an operator error as the metrics API server reports it after a gRPC call."""
    return failure(500, "InternalError", f"rpc error: code = Unknown desc = {text}")

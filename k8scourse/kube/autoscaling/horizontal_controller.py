"""The HorizontalPodAutoscaler controller, which reconciles each HPA every 15 seconds.

It reads the target's Scale, does nothing at 0 replicas, and enforces the minimum and maximum. Otherwise it takes the
largest proposal of all metrics, limits it with `rates`, and updates the Scale and the HPA's status.

An HPA in a steady state is not reconciled again until something changes, so simulating idle time is free. The skipped
recommendations are then backfilled into its history.

Source: pkg/controller/podautoscaler/horizontal.go
"""

from contextlib import suppress
from typing import NamedTuple, Self

from k8scourse.kube.autoscaling import rates
from k8scourse.kube.autoscaling.metric_specs import MetricError, MetricResult, ScaleTarget, compute
from k8scourse.kube.autoscaling.metrics_apis import WINDOW
from k8scourse.kube.autoscaling.metrics_client import MetricsClient
from k8scourse.kube.autoscaling.rates import NormalizedReplicas, ScalingHistory, normalize
from k8scourse.kube.autoscaling.reasons import result_reason
from k8scourse.kube.autoscaling.replica_calculator import (
    DEFAULT_TOLERANCES,
    MissingRequestError,
    NoSamplesError,
    Tolerances,
)
from k8scourse.kube.client.component import Component, ComponentContext
from k8scourse.kube.component_helpers.pod_status import pod_condition
from k8scourse.kube.component_helpers.project_images import METRICS_SERVER, container_with_image
from k8scourse.kube.machinery.labels import NOTHING, Selector, SelectorError, parse_selector
from k8scourse.kube.machinery.objects import Object, ObjectKey, controller_of
from k8scourse.kube.machinery.quantity import parse_quantity
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.simulation.journal import Reason

SECOND = 1_000_000_000
SCALE_TO_ZERO = "HPAScaleToZero"
"""The alpha feature gate that allows minReplicas to be 0. Disabled by default."""
SYNC_PERIOD = 15 * SECOND
"""--horizontal-pod-autoscaler-sync-period"""
AUTOSCALERS = "horizontalpodautoscalers.autoscaling"
DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io"
_IGNORED_KINDS = frozenset({"Event", "Endpoints", "EndpointSlice", "Lease", "HorizontalPodAutoscaler"})
"""Kinds whose changes cannot affect a target or its pods. HPAs have their own handler."""
_USAGE_FAILURES = ("FailedGetResourceMetric", "FailedGetContainerResourceMetric")

ABOVE_MAX = "Current number of replicas above Spec.MaxReplicas"
BELOW_MIN = "Current number of replicas below Spec.MinReplicas"


class ReconcileResult(NamedTuple):
    """The result of one reconciliation, as recorded in the journal."""

    current: int
    desired: int
    """The largest proposal, or the violated minimum or maximum."""
    decided: int
    reason: str
    metrics: tuple[MetricResult | MetricError, ...] = ()
    normalized: NormalizedReplicas | None = None
    behavior: Object | None = None
    min_replicas: int = 1
    max_replicas: int = 0


class IdleState(NamedTuple):
    """An HPA that has been idle since *since*, with its last recommendation, if any."""

    since: int
    recommended: int | None


class HorizontalController(Component):
    """Scales workloads through their scale subresource."""

    name = "horizontal-pod-autoscaler-controller"
    user = "system:serviceaccount:kube-system:horizontal-pod-autoscaler"
    reporter = "horizontal-pod-autoscaler"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self.metrics = MetricsClient(self.client)
        self._due: dict[ObjectKey, tuple[int, int]] = {}
        """The time and timer handle of each HPA's next sync."""
        self._idle: dict[ObjectKey, IdleState] = {}
        self._histories: dict[ObjectKey, ScalingHistory] = {}
        self._selectors: dict[ObjectKey, Selector] = {}
        self._mappings: dict[tuple[str, str], tuple[str, ...]] = {}
        """Cached API paths of each group and kind, one per version."""
        self.is_in_copy = False
        """Whether the cluster is a copy of a real one, whose metrics are not known."""

    def start(self) -> None:
        """Watch HPAs, and all other resources in order to wake idle HPAs."""
        self.informers.subscribe(AUTOSCALERS, self.name, "autoscaler_changed")
        self.informers.subscribe(DEFINITIONS, self.name, "definition_changed")
        self.informers.subscribe("*", self.name, "anything_changed")
        self.context.measurements.subscribe(self.name)

    def copy_state(self, source: Self) -> None:
        """Copy the timers and scaling history."""
        self._due, self._idle = source._due.copy(), source._idle.copy()
        self.is_in_copy = source.is_in_copy
        self._histories = {key: memory.copy() for key, memory in source._histories.items()}
        self._selectors, self._mappings = source._selectors.copy(), source._mappings.copy()

    # Scheduling

    def autoscaler_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: sync a new HPA after one period, and a changed one at its next regular time."""
        if new is None:
            return  # cleaned up at the next sync
        key = (new["metadata"]["namespace"], new["metadata"]["name"])
        self._selectors.setdefault(key, NOTHING)
        if key in self._idle:
            if old is None or old["spec"] != new["spec"]:
                self._wake(key)
        elif key not in self._due:
            self._schedule_sync(key, self.engine.now + SYNC_PERIOD)

    def definition_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: invalidate the cached API paths when a CRD changes."""
        self._mappings.clear()

    def anything_changed(self, old: Object | None, new: Object | None) -> None:
        """Informer handler: wake the idle HPAs in the changed object's namespace."""
        if not self._idle:
            return
        obj = new or old or {}
        if obj.get("kind") == "Pod" and container_with_image(obj, METRICS_SERVER):
            self.metrics_changed()
        elif obj.get("kind") not in _IGNORED_KINDS:
            namespace = obj["metadata"].get("namespace")
            for key in [key for key in self._idle if key[0] == namespace]:
                self._wake(key)

    def metrics_changed(self) -> None:
        """Wake all idle HPAs because a metric changed."""
        for key in list(self._idle):
            self._wake(key)

    def _wake(self, key: ObjectKey) -> None:
        """Schedule an idle HPA's next sync, keeping its original timing."""
        if key not in self._due:
            since = self._idle[key].since
            self._schedule_sync(key, since + ((self.engine.now - since) // SYNC_PERIOD + 1) * SYNC_PERIOD)

    def _schedule_sync(self, key: ObjectKey, time: int) -> None:
        self._due[key] = (time, self.engine.call_at(time, self.name, "sync_autoscaler", key))

    def sync_autoscaler(self, key: ObjectKey) -> None:
        """Reconcile one HPA, then schedule its next sync or mark it as idle."""
        autoscaler = self.informers.get(AUTOSCALERS, key[1], key[0])
        if autoscaler is None:
            del self._due[key]
            self.forget(key)
            return
        sleep = self._idle.pop(key, None)
        if sleep is not None:
            self._backfill_recommendations(key, autoscaler, sleep)
        result = self.reconcile(autoscaler)
        if result is not None and self._is_settled(result):
            recommended = result.desired if result.metrics else None
            self._idle[key] = IdleState(self.engine.now, recommended)
            del self._due[key]
        else:
            self._schedule_sync(key, self.engine.now + SYNC_PERIOD)

    @property
    def has_loops(self) -> bool:
        """Whether the controller manages any HPA."""
        return bool(self._due or self._idle)

    def shift(self, share: float) -> None:
        """Sync all HPAs now and again after the fraction *share* of a period.

        This shifts the timing as a controller restart would, but keeps the scaling history.
        """
        for key in sorted({*self._due, *self._idle}):
            if key in self._due:
                self.engine.cancel(self._due[key][1])
            self._due[key] = (self.engine.now, 0)
            self.sync_autoscaler(key)
            if key in self._due:
                self.engine.cancel(self._due[key][1])
            if key in self._due or key in self._idle:
                self._schedule_sync(key, self.engine.now + int(share * SYNC_PERIOD))

    def forget(self, key: ObjectKey) -> None:
        """Discard an HPA's in-memory state, as a controller restart would."""
        self._idle.pop(key, None)
        self._histories.pop(key, None)
        self._selectors.pop(key, None)

    def next_sync_time(self, key: ObjectKey) -> int | None:
        """Return the time of an HPA's next sync, or the time it would have if it were not idle."""
        if key in self._due:
            return self._due[key][0]
        if key in self._idle:
            since = self._idle[key].since
            return since + ((self.engine.now - since) // SYNC_PERIOD + 1) * SYNC_PERIOD
        return None

    def _is_settled(self, result: ReconcileResult) -> bool:
        """Return whether further syncs would have the same result until something changes."""
        if result.decided != result.current:
            return False
        if not result.metrics:
            return True
        normalized = result.normalized
        if normalized is None or normalized.stabilized != result.desired:
            return False
        if normalized.limited in (rates.UP_LIMIT, rates.DOWN_LIMIT):
            return False
        for one in result.metrics:
            if isinstance(one, MetricError) or one.proposal.unready or one.proposal.missing:
                return False
            if one.status["type"] not in ("Resource", "ContainerResource") and self.context.measurements.moving:
                return False
        return not self.context.measurements.moving

    def _backfill_recommendations(self, key: ObjectKey, autoscaler: Object, sleep: IdleState) -> None:
        """Record the recommendations of the syncs that were skipped while idle."""
        memory = self._histories.get(key)
        if memory is None or sleep.recommended is None:
            return
        behavior = autoscaler["spec"].get("behavior")
        windows = [rates.STABILIZATION_WINDOW]
        if behavior is not None:
            windows = [rates.window(behavior["scaleUp"]), rates.window(behavior["scaleDown"])]
        longest = max(windows) * SECOND
        left_out = range(sleep.since + SYNC_PERIOD, self.engine.now, SYNC_PERIOD)
        for time in left_out[-(longest // SYNC_PERIOD + 2) :]:
            memory.recommend(sleep.recommended, time, time - longest)

    # Reconciliation

    @property
    def can_reach_zero(self) -> bool:
        """Whether the feature gate HPAScaleToZero is on."""
        return self.context.feature_gates.get(SCALE_TO_ZERO, False)

    def reconcile(self, autoscaler: Object) -> ReconcileResult | None:
        """Reconcile one HPA. Return None if its metrics or target cannot be read (reconcileAutoscaler)."""
        return _Reconciliation(self, autoscaler).run()

    def scaling_history(self, key: ObjectKey) -> ScalingHistory:
        """Return an HPA's mutable scaling history, creating it if needed."""
        return self._histories.setdefault(key, ScalingHistory())

    def scale_paths(self, group: str, kind: str) -> tuple[str, ...]:
        """Return the API root and plural of a kind for each version, or () if the kind is not served."""
        found = self._mappings.get((group, kind))
        if found is None:
            found = self._mappings[group, kind] = tuple(self._discover_paths(group, kind))
        return found

    def _discover_paths(self, group: str, kind: str) -> list[str]:
        try:
            roots = ["/api/v1"]
            if group:
                versions = self.client.request("GET", f"/apis/{group}")["versions"]
                roots = [f"/apis/{one['groupVersion']}" for one in versions]
            listed = [(root, self.client.request("GET", root)["resources"]) for root in roots]
        except ApiError:
            return []
        return [
            f"{root} {one['name']}"
            for root, resources in listed
            for one in resources
            if one["kind"] == kind and "/" not in one["name"]
        ]

    def select(self, key: ObjectKey, selector: Selector) -> list[ObjectKey]:
        """Record an HPA's selector and return all HPAs that select any of the same pods."""
        self._selectors[key] = selector
        others = [(other, one) for other, one in self._selectors.items() if other[0] == key[0]]
        if len(others) < 2:
            return [key]
        pods = [pod["metadata"].get("labels") for pod in self.pods(key[0], selector)]
        overlapping = sorted(other for other, one in others if any(one.matches(labels) for labels in pods))
        for other in overlapping:
            if other in self._idle:
                self._wake(other)
        return overlapping

    def load_selectors(self, namespace: str) -> None:
        """Record the selectors of the existing HPAs, as their earlier syncs would have."""
        for autoscaler in self.informers.list(AUTOSCALERS, namespace):
            target = autoscaler["spec"]["scaleTargetRef"]
            for path in self.scale_paths(target.get("apiVersion", "").rpartition("/")[0], target["kind"]):
                root, plural = path.split(" ")
                with suppress(ApiError, SelectorError):
                    scale = self.client.request("GET", f"{root}/namespaces/{namespace}/{plural}/{target['name']}/scale")
                    if text := scale["status"].get("selector"):
                        self._selectors[namespace, autoscaler["metadata"]["name"]] = parse_selector(text)

    def pods(self, namespace: str, selector: Selector) -> list[Object]:
        """Return the pods that match *selector*."""
        found = self.informers.list("pods", namespace)
        return [pod for pod in found if selector.matches(pod["metadata"].get("labels"))]


class _AbortReconcile(Exception):
    """Aborts a reconciliation after the reason has been recorded in the status and events."""


class _Reconciliation:
    """A single reconciliation of one HPA."""

    def __init__(self, controller: HorizontalController, autoscaler: Object) -> None:
        self._controller = controller
        self._autoscaler = autoscaler
        self._spec: Object = autoscaler["spec"]
        self._key: ObjectKey = (autoscaler["metadata"]["namespace"], autoscaler["metadata"]["name"])
        self._status: Object = dict(autoscaler.get("status") or {})
        self._now = controller.engine.now
        self._path = ""
        self._replicas = 0
        self._errors: list[str] = []
        self._failures: list[MetricError] = []
        self._pods: list[Object] = []

    def run(self) -> ReconcileResult | None:
        """Run the reconciliation. Return None if it was aborted."""
        try:
            if self._controller.is_in_copy and self._needs_real_metrics():
                self._controller.set_open(subject_of(self._autoscaler), self._exported_reason())
                return ReconcileResult(0, 0, 0, "")
            scale = self._scale()
            result = self._decide(scale)
            owner = self._scaled_object()
            is_measured = owner is None or "workers" not in self._controller.engine.decisions
            reason = result_reason(self._autoscaler, result, owner, is_measured=is_measured)
            if result.decided != result.current:
                self._rescale(scale, result, reason)
        except _AbortReconcile:
            self._write_status()
            self._controller.set_open(subject_of(self._autoscaler), self._failure_reason())
            return None
        rescaled = result.decided != result.current
        self._set_status(result.current, result.decided, self._status_of(result), rescaled=rescaled)
        self._write_status()
        self._controller.set_open(reason.subject, *([] if rescaled else [reason]))
        return result

    def _needs_real_metrics(self) -> bool:
        """Return whether the copy of a real cluster cannot decide. It can only enforce the minimum and the maximum."""
        if self._controller.context.measurements.has_values:
            return False
        target = self._spec["scaleTargetRef"]
        if not self._controller.scale_paths(target.get("apiVersion", "").rpartition("/")[0], target["kind"]):
            return True
        return self._spec.get("minReplicas", 1) <= self._scale()["spec"].get("replicas", 0) <= self._spec["maxReplicas"]

    def _exported_reason(self) -> Reason:
        target = self._spec["scaleTargetRef"]["name"]
        for condition in self._autoscaler["status"].get("conditions") or ():
            if condition.get("reason", "").startswith("Failed") and condition["status"] == "False":
                error = condition.get("message")
                return reason_for(
                    self._autoscaler,
                    Code.HPA_FAILS,
                    target=target,
                    error=error,
                    external_metric="",
                    lacks_request=False,
                )
        return reason_for(self._autoscaler, Code.METRICS_NOT_EXPORTED, target=target)

    def _scaled_object(self) -> Object | None:
        owner = controller_of(self._autoscaler)
        return owner and self._controller.informers.get("scaledobjects.keda.sh", owner["name"], self._key[0])

    def _failure_reason(self) -> Reason:
        target = self._spec["scaleTargetRef"]
        awaits = [(target["kind"], self._key[0], target["name"])]
        lacks_samples = self._failures and all(isinstance(error.origin, NoSamplesError) for error in self._failures)
        if lacks_samples and any(map(self._is_starting, self._pods)):
            return reason_for(self._autoscaler, Code.HPA_AWAITS_METRICS, awaits=awaits, target=target["name"])
        if any(error.reason in _USAGE_FAILURES and isinstance(error.origin, ApiError) for error in self._failures):
            awaits.append(("Deployment", "kube-system", "metrics-server"))
        # The error about an external metric prints its selector as a Go structure, and does not have the cause.
        metric = self._failures[0].external_metric if self._failures else ""
        error = "" if metric else self._errors[0]
        lacks_request = any(isinstance(failure.origin, MissingRequestError) for failure in self._failures)
        return reason_for(
            self._autoscaler,
            Code.HPA_FAILS,
            awaits=awaits,
            target=target["name"],
            error=error,
            external_metric=metric,
            lacks_request=lacks_request,
        )

    def _is_starting(self, pod: Object) -> bool:
        """Return whether a pod has not yet been ready for a whole sampling window."""
        ready = pod_condition(pod, "Ready")
        if ready is None or ready["status"] != "True":
            return True
        return self._now <= parse_time(ready["lastTransitionTime"]) + WINDOW

    # the target

    def _scale(self) -> Object:
        """Return the target's Scale, or abort."""
        reference = self._spec["scaleTargetRef"]
        group, _, _ = reference.get("apiVersion", "").rpartition("/")
        kind, name = reference["kind"], reference["name"]
        paths = self._controller.scale_paths(group, kind)
        text = f'no matches for kind "{kind}" in group "{group}"'
        for number, path in enumerate(paths):
            root, plural = path.split(" ")
            address = f"{root}/namespaces/{self._key[0]}/{plural}/{name}/scale"
            try:
                scale = self._controller.client.request("GET", address)
            except ApiError as error:
                text = error.message if number == 0 else text
                continue
            self._path = address
            text = "the HPA controller was able to get the target's current scale"
            self._set_condition("AbleToScale", True, "SucceededGetScale", text)
            return scale
        self._warn("FailedGetScale", text)
        text = f"the HPA controller was unable to get the target's current scale: {text}"
        self._set_condition("AbleToScale", False, "FailedGetScale", text)
        raise _AbortReconcile

    # Desired replicas

    def _decide(self, scale: Object) -> ReconcileResult:
        self._replicas = current = scale["spec"].get("replicas", 0)
        self._controller.scaling_history(self._key).begin(current, self._now)
        minimum, maximum = self._spec.get("minReplicas", 1), self._spec["maxReplicas"]
        if current == 0 and not self._can_scale_from_zero(minimum):
            if not self._controller.can_reach_zero:
                self._remove_condition("ScaledToZero")
            text = "scaling is disabled since the replica count of the target is zero"
            self._set_condition("ScalingActive", False, "ScalingDisabled", text)
            return ReconcileResult(0, 0, 0, text, min_replicas=minimum, max_replicas=maximum)
        if current > maximum:
            return ReconcileResult(current, maximum, maximum, ABOVE_MAX, min_replicas=minimum, max_replicas=maximum)
        if 0 < current < minimum:
            return ReconcileResult(current, minimum, minimum, BELOW_MIN, min_replicas=minimum, max_replicas=maximum)
        result = self._by_metrics(scale, current, minimum, maximum)
        if current == 0 and result.decided < minimum:  # minReplicas was raised after scaling to zero
            reason = result.reason if result.desired else BELOW_MIN
            return result._replace(decided=minimum, reason=reason)
        return result

    def _has_object_or_external_metrics(self) -> bool:
        """Return whether the HPA has Object or External metrics, which are available without pods."""
        return any(metric["type"] in ("Object", "External") for metric in self._spec["metrics"])

    def _can_scale_from_zero(self, minimum: int) -> bool:
        """Return whether the HPA itself scaled to zero; a manual zero disables it
        (shouldComputeMetricsForZeroReplicas).
        """
        conditions = self._status.get("conditions") or ()
        is_own = any(one["type"] == "ScaledToZero" and one["status"] == "True" for one in conditions)
        return self._controller.can_reach_zero and is_own and (minimum != 0 or self._has_object_or_external_metrics())

    def _by_metrics(self, scale: Object, current: int, minimum: int, maximum: int) -> ReconcileResult:
        target = self._target(scale, current)
        self._pods = target.pods
        tolerances, found = _tolerances(self._spec), list[MetricResult | MetricError]()
        for spec in self._spec["metrics"]:
            try:
                found.append(compute(self._controller.metrics, spec, target, tolerances, self._now))
            except MetricError as error:
                self._warn(error.reason, error.cause)
                found.append(error)
                self._failures.append(error)
        best = self._largest_proposal(found, current)
        desired = best.proposal.replicas
        reason = "the current replica count satisfies the metrics"
        if desired != current:
            reason = f"{best.name} above target" if desired > current else "All metrics below target"
        behavior = self._spec.get("behavior")
        memory = self._controller.scaling_history(self._key)
        normalized = normalize(
            memory,
            behavior,
            desired=desired,
            current=current,
            min_replicas=minimum,
            max_replicas=maximum,
            now=self._now,
        )
        self._set_condition("AbleToScale", True, *normalized.able)
        self._set_condition("ScalingLimited", normalized.is_limited, *normalized.limited)
        return ReconcileResult(
            current, desired, normalized.replicas, reason, tuple(found), normalized, behavior, minimum, maximum
        )

    def _target(self, scale: Object, current: int) -> ScaleTarget:
        """Return the target and its pods. Abort if the selector is missing, invalid or ambiguous."""
        text = scale["status"].get("selector", "")
        if not text:
            shown = "the HPA target's scale is missing a selector"
            raise self._bad_selector("SelectorRequired", "selector is required", ("InvalidSelector", shown))
        try:
            selector = parse_selector(text)
        except SelectorError as error:
            message = f"couldn't convert selector into a corresponding internal selector object: {error}"
            raise self._bad_selector("InvalidSelector", message) from error
        overlapping = self._controller.select(self._key, selector)
        if len(overlapping) > 1:
            names = " ".join(f"{{{name} {namespace}}}" for namespace, name in overlapping)
            message = f"pods by selector {text} are controlled by multiple HPAs: [{names}]"
            raise self._bad_selector("AmbiguousSelector", message)
        pods = self._controller.pods(self._key[0], selector)
        return ScaleTarget(self._key[0], selector, pods, current, scale["status"].get("replicas", 0))

    def _bad_selector(self, reason: str, message: str, condition: tuple[str, str] | None = None) -> _AbortReconcile:
        self._warn(reason, message)
        self._set_condition("ScalingActive", False, *(condition or (reason, message)))
        return self._abort(message, None)

    def _largest_proposal(self, found: list[MetricResult | MetricError], current: int) -> MetricResult:
        """Return the metric with the largest proposal.

        Abort instead of scaling down if any metric failed, because that metric might require the current replicas.
        """
        best: MetricResult | None = None
        for one in found:
            if isinstance(one, MetricResult) and (best is None or one.proposal.replicas > best.proposal.replicas):
                best = one
        failures = self._failures
        if best is None or (failures and best.proposal.replicas < current):
            first = failures[0]
            text = f"the HPA was unable to compute the replica count: {first.cause}"
            self._set_condition("ScalingActive", False, first.reason, text)
            text = f"invalid metrics ({len(failures)} invalid out of {len(found)}), first error is: {first}"
            raise self._abort(text, _metric_statuses(found))
        text = f"the HPA was able to successfully calculate a replica count from {best.name}"
        self._set_condition("ScalingActive", True, "ValidMetricFound", text)
        return best

    def _abort(self, message: str, metrics: list[Object] | None) -> _AbortReconcile:
        self._set_status(self._replicas, self._status.get("desiredReplicas", 0), metrics, rescaled=False)
        self._write_status()
        self._warn("FailedComputeMetricsReplicas", message)
        return _AbortReconcile()

    # writing

    def _rescale(self, scale: Object, result: ReconcileResult, why: Reason) -> None:
        # Upstream gives no reason if only an earlier recommendation causes the change.
        reason = "" if result.desired == result.current != 0 else result.reason
        try:
            with self._controller.because(why):
                changed = {**scale, "spec": {**scale["spec"], "replicas": result.decided}}
                self._controller.client.request("PUT", self._path, changed)
        except ApiError as error:
            text = f"New size: {result.decided}; reason: {reason}; error: {error.message}"
            self._warn("FailedRescale", text)
            text = f"the HPA controller was unable to update the target scale: {error.message}"
            self._set_condition("AbleToScale", False, "FailedUpdateScale", text)
            desired = self._status.get("desiredReplicas", 0)
            self._set_status(result.current, desired, self._status_of(result), rescaled=False)
            raise _AbortReconcile from error
        text = f"the HPA controller was able to update the target scale to {result.decided}"
        self._set_condition("AbleToScale", True, "SucceededRescale", text)
        if not self._controller.can_reach_zero:
            self._remove_condition("ScaledToZero")
        elif result.decided == 0 and self._has_object_or_external_metrics():
            self._set_condition("ScaledToZero", True, "ScaledToZero", "the HPA controller scaled the workload to zero")
        else:
            text = "the HPA controller did not scale the workload to zero"
            self._set_condition("ScaledToZero", False, "NotScaledToZero", text)
        text = f"New size: {result.decided}; reason: {reason}"
        self._controller.recorder.event(self._autoscaler, "Normal", "SuccessfulRescale", text)
        memory = self._controller.scaling_history(self._key)
        memory.record_scale_event(self._spec.get("behavior"), result.current, result.decided, self._now)

    def _warn(self, reason: str, message: str) -> None:
        self._errors.append(message)
        self._controller.recorder.event(self._autoscaler, "Warning", reason, message)

    def _remove_condition(self, kind: str) -> None:
        conditions: list[Object] = self._status.get("conditions") or []
        if any(one["type"] == kind for one in conditions):
            self._status["conditions"] = [one for one in conditions if one["type"] != kind]

    def _set_condition(self, kind: str, holds: bool, reason: str, message: str) -> None:
        status = "True" if holds else "False"
        new: Object = {"type": kind, "status": status, "lastTransitionTime": format_time(self._now)}
        new |= {"reason": reason, "message": message}
        conditions: list[Object] = list(self._status.get("conditions") or ())
        for index, old in enumerate(conditions):
            if old["type"] == kind:
                if old["status"] == status:
                    new["lastTransitionTime"] = old["lastTransitionTime"]
                conditions[index] = new
                break
        else:
            conditions.append(new)
        self._status["conditions"] = conditions

    def _status_of(self, result: ReconcileResult) -> list[Object] | None:
        return _metric_statuses(list(result.metrics)) if result.metrics else None

    def _set_status(self, current: int, desired: int, metrics: list[Object] | None, *, rescaled: bool) -> None:
        self._status |= {"currentReplicas": current, "desiredReplicas": desired, "currentMetrics": metrics}
        if rescaled:
            self._status["lastScaleTime"] = format_time(self._now)

    def _write_status(self) -> None:
        if self._status == (self._autoscaler.get("status") or {}):
            return
        try:
            self._autoscaler = self._controller.client.update_status(
                AUTOSCALERS, {**self._autoscaler, "status": dict(self._status)}
            )
        except ApiError as error:
            self._warn("FailedUpdateStatus", error.message)


def _metric_statuses(found: list[MetricResult | MetricError]) -> list[Object]:
    """Return the metric statuses, with an empty entry for each failed metric."""
    return [one.status if isinstance(one, MetricResult) else {"type": ""} for one in found]


def _tolerances(spec: Object) -> Tolerances:
    """Return the tolerances from spec.behavior, or the defaults (HPAConfigurableTolerance)."""
    behavior = spec.get("behavior") or {}
    down, up = ((behavior.get(name) or {}).get("tolerance") for name in ("scaleDown", "scaleUp"))
    return Tolerances(
        DEFAULT_TOLERANCES.down if down is None else parse_quantity(down).as_float(),
        DEFAULT_TOLERANCES.up if up is None else parse_quantity(up).as_float(),
    )

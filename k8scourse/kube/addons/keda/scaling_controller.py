"""The base class of KEDA's controllers, which poll scalers periodically while the operator pod is running.

Sources: kedacore/keda pkg/scaling/scale_handler.go, pkg/scaling/scalers_builder.go
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, ClassVar, NamedTuple

from k8scourse.errors import K8sCourseError
from k8scourse.kube.addons.keda.authentication import container_environment, resolve_auth_ref
from k8scourse.kube.addons.keda.scaled_object import annotations_of, modifiers
from k8scourse.kube.addons.keda.scalers import Scaler, ScalerContext, ScalerError, build, connect
from k8scourse.kube.client.client import Client
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Informers, Key
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.project_images import KEDA_OPERATOR, container_with_image, running_pods
from k8scourse.kube.component_helpers.redis_servers import RedisServers
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError, internal_error
from k8scourse.kube.machinery.timestamps import format_time

SECOND = 1_000_000_000
USER = "system:serviceaccount:keda:keda-operator"
"""The default user. Each component uses its pod's ServiceAccount once that pod is running."""
POLLING_INTERVAL = 30
FINALIZER = "finalizer.keda.sh"


def running_pod(informers: Informers, image: str, namespace: str = "") -> Object | None:
    """Return the oldest running pod with one of KEDA's images, or None."""
    return next(running_pods(informers.list("pods", namespace), image), None)


def operator_namespace(informers: Informers) -> str:
    """Return the namespace in which the operator runs, which ClusterTriggerAuthentications read Secrets from."""
    pod = running_pod(informers, KEDA_OPERATOR)
    return pod["metadata"]["namespace"] if pod else "keda"


def plural_of(client: Client, version: str, kind: str) -> str:
    """Return the plural resource name for an apiVersion and kind, or "" if it is not served."""
    try:
        listed = client.request("GET", f"/apis/{version}" if "/" in version else f"/api/{version}")["resources"]
    except ApiError:
        return ""
    return next((one["name"] for one in listed if one["kind"] == kind and "/" not in one["name"]), "")


class CheckFailedError(K8sCourseError):
    """KEDA cannot reconcile an object. Carries the failed step and the cause."""

    def __init__(self, step: str, cause: str) -> None:
        super().__init__(f"{step}: {cause}")
        self.step = step


class PollingLoop(NamedTuple):
    """The state of one object's polling loop."""

    generation: int
    """The generation for which the loop was started."""
    handle: int | None
    """The timer for the next poll; None while polls are skipped."""
    next: int
    """The time of the next poll, or of the first skipped poll."""
    interval: int


class ScalingController(Controller):
    """Reconciles one kind of scalable object and polls its triggers.

    Polling is suspended while it cannot change anything, so idle periods take no simulation steps.
    """

    user = USER
    reporter = "keda-operator"
    path: ClassVar[str]
    """The resource name in plural.version.group form."""
    watched_annotations: ClassVar[tuple[str, ...]] = ()
    """Annotations whose changes trigger a reconcile."""

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._running = False
        self._loops: dict[Key, PollingLoop] = {}
        self._idle: set[Key] = set()
        """Objects whose next poll would change nothing."""
        self._pending_statuses: dict[Key, Object] = {}
        """Buffered status updates; empty between calls."""
        self._scalers: dict[Key, tuple[int, tuple[Scaler, ...]]] = {}
        """Cached per generation and discarded after an error, so that Secrets are read again."""

    def start(self) -> None:
        """Watch the objects and the operator's own pod."""
        self.informers.subscribe("pods", self.name, "own_pod_changed")
        self.informers.subscribe(self.resource, self.name, "scalable_changed")

    def copy_state(self, source: Any) -> None:
        """Copy the work queue and the polling loops."""
        super().copy_state(source)
        self._running = source._running
        self._loops, self._scalers = source._loops.copy(), source._scalers.copy()
        self._idle = source._idle.copy()

    # operator lifecycle

    def own_pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Handle a change to the operator's pod."""
        if container_with_image(new or old or {}, KEDA_OPERATOR):
            self.engine.call_late(self.name, "sync_operator_state")

    def sync_operator_state(self) -> None:
        """Enqueue all objects when the operator starts, and discard all state when it stops."""
        pod, before = running_pod(self.informers, KEDA_OPERATOR), self.client.user
        if pod is not None:
            self.use_service_account(pod)
        if pod is not None and (not self._running or self.client.user != before):
            self._running = True
            for obj in self.informers.list(self.resource):
                self.enqueue((obj["metadata"].get("namespace", ""), obj["metadata"]["name"]))
        elif pod is None and self._running:
            self._running = False
            for key in list(self._loops):
                self._end_loop(key)
            self._scalers.clear()

    def scalable_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue an object whose spec, watched annotations or deletion timestamp changed."""
        if new is None or not self._running:
            return
        before, after = (old or {}).get("metadata") or {}, new["metadata"]
        changed = old is None or before.get("generation") != after.get("generation")
        if old is not None and not changed:
            changed = any(
                annotations_of(old).get(name) != annotations_of(new).get(name) for name in self.watched_annotations
            )
            changed = changed or ("deletionTimestamp" in after) != ("deletionTimestamp" in before)
        if changed:
            self.enqueue((after.get("namespace", ""), after["name"]))

    def current(self, key: Key) -> Object | None:
        """Return the latest object, or None if it is missing or has no spec (possible without the webhooks)."""
        obj = self.informers.get(self.resource, key[1], key[0])
        if obj is None or not obj.get("spec"):
            return None
        return {**obj, "status": self._pending_statuses[key]} if key in self._pending_statuses else obj

    def sync(self, key: Key) -> None:
        """Reconcile one object. Failures are retried with backoff."""
        obj = self.current(key)
        if obj is None or not self._running:
            return
        try:
            with self.batch_status_updates(key):
                self.reconcile(key, obj)
        except CheckFailedError as error:
            self.wait(reason_for(obj, Code.SCALER_REJECTED, error=str(error)))
            raise internal_error(str(error)) from error
        # The reason from the latest poll still applies.
        for reason in self.engine.journal.open_reasons(subject_of(obj), self.engine.now, component=self.name):
            if reason.code not in (Code.SCALER_REJECTED, Code.SYNC_FAILED, Code.SCALING_PAUSED):
                self.wait(reason)

    def sync_failed(self, key: Key, error: ApiError) -> None:
        """Give the API server's error as the reason, unless KEDA's own check has failed."""
        if not isinstance(error.__cause__, CheckFailedError):
            super().sync_failed(key, error)

    def reconcile(self, key: Key, obj: Object) -> None:
        """Reconcile one object. Raises CheckFailedError or ApiError."""
        raise NotImplementedError

    # writing

    def write(self, obj: Object, **metadata: object) -> Object:
        """Update metadata such as labels or finalizers. Raises ApiError."""
        return self.client.update(self.path, {**obj, "metadata": {**obj["metadata"], **metadata}})

    def write_status(self, key: Key, **fields: object) -> Object:
        """Update fields of the latest status if they differ, and return the object."""
        obj = self.current(key)
        if obj is None:
            return {}
        before = obj.get("status") or {}
        after = {name: value for name, value in {**before, **fields}.items() if value is not None}
        if before == after:
            return obj
        if key in self._pending_statuses:
            self._pending_statuses[key] = after
            return {**obj, "status": after}
        return self.client.update_status(self.path, {**obj, "status": after})

    @contextmanager
    def batch_status_updates(self, key: Key) -> Iterator[None]:
        """Batch status changes into one write. Real KEDA writes each condition separately."""
        obj = self.current(key)
        if obj is None or key in self._pending_statuses:
            yield
            return
        self._pending_statuses[key] = obj.get("status") or {}
        try:
            yield
        finally:
            status = self._pending_statuses.pop(key)
            found = self.current(key)
            if found is not None and (found.get("status") or {}) != status:
                self.client.update_status(self.path, {**found, "status": status})

    def record_event(self, obj: Object, reason: str, message: str, *, warning: bool = False) -> None:
        """Record an event for *obj*."""
        self.recorder.event(obj, "Warning" if warning else "Normal", reason, message)

    @property
    def now(self) -> str:
        """The current time as a status timestamp."""
        return format_time(self.engine.now)

    def update_authentication_status(self, key: Key, obj: Object, field: str, *, remove: bool = False) -> None:
        """Add or remove the object's name in the status of each TriggerAuthentication that it references."""
        for trigger in obj["spec"]["triggers"]:
            reference = trigger.get("authenticationRef") or {}
            is_everywhere = reference.get("kind") == "ClusterTriggerAuthentication"
            plural = "clustertriggerauthentications" if is_everywhere else "triggerauthentications"
            found = self.informers.get(f"{plural}.keda.sh", reference.get("name", ""), "" if is_everywhere else key[0])
            if found is None:
                continue
            status = found.get("status") or {}
            names = [name for name in status.get(field, "").split(",") if name and (name != key[1] or not remove)]
            names += [key[1]] if key[1] not in names and not remove else []
            if names != [name for name in status.get(field, "").split(",") if name]:
                status = {name: value for name, value in {**status, field: ",".join(names)}.items() if value}
                self.client.update_status(f"{plural}.v1alpha1.keda.sh", {**found, "status": status})

    # scalers

    def pod_template(self, obj: Object) -> tuple[Object | None, str]:
        """Return the spec of the scaled pods and the name of the container that supplies environment variables."""
        raise NotImplementedError

    def scalers_of(self, key: Key, obj: Object) -> tuple[Scaler, ...]:
        """Return the scalers of all triggers. On failure, record an event and raise ScalerError."""
        generation = obj["metadata"].get("generation", 0)
        known = self._scalers.get(key)
        if known is not None and known[0] == generation:
            return known[1]
        pod, container = self.pod_template(obj)
        found: list[Scaler] = []
        for index, trigger in enumerate(obj["spec"]["triggers"]):
            try:
                environment = self._environment(key[0], pod, container)
                authentication = resolve_auth_ref(
                    trigger.get("authenticationRef"), key[0], pod, self.informers, operator_namespace(self.informers)
                )
                is_source = bool(modifiers(obj["spec"]))
                scaler = build(trigger, index, key[0], authentication, environment, is_source=is_source)
                self._connect(key, obj, scaler)
            except ScalerError as error:
                self.record_event(obj, "KEDAScalerFailed", str(error), warning=True)
                raise
            self.record_event(obj, "KEDAScalersStarted", f"Scaler {trigger['type']} is built")
            found.append(scaler)
        self._scalers[key] = (generation, tuple(found))
        return tuple(found)

    def _connect(self, key: Key, obj: Object, scaler: Scaler) -> None:
        """Raise ScalerError if a scaler cannot log in. No failure is counted then, so no fallback begins."""
        try:
            connect(scaler, (self.kind, *key), self.scaler_context)
        except ScalerError:
            if self.loop_generation(key) != obj["metadata"].get("generation", 0):
                # KEDA's own backoff grows to 16 minutes, which a learner who has repaired the login would not expect.
                self.enqueue_after(key, (obj["spec"].get("pollingInterval") or POLLING_INTERVAL) * SECOND)
            raise

    def _environment(self, namespace: str, pod: Object | None, container: str) -> dict[str, str]:
        try:
            return container_environment(pod, container, namespace, self.informers)
        except ScalerError as error:
            raise ScalerError(f"error resolving secrets for ScaleTarget: {error}") from error

    def invalidate_scalers(self, key: Key) -> None:
        """Invalidate the cached scalers of an object."""
        self._scalers.pop(key, None)

    @property
    def scaler_context(self) -> ScalerContext:
        """The current inputs of the scalers."""
        redis = self.engine.services.find(RedisServers)
        return ScalerContext(self.informers, self.context.measurements, self.engine.now, redis)

    # loops

    def start_loop(self, key: Key, obj: Object) -> None:
        """Start or restart the polling loop, beginning with an immediate poll."""
        if key in self._loops:
            self._end_loop(key)
        else:
            self.record_event(obj, "KEDAScalersStarted", "Started scalers watch")
        generation, now = obj["metadata"].get("generation", 0), self.engine.now
        self._loops[key] = PollingLoop(generation, self.engine.call_soon(self.name, "on_poll_timer", key), now, 0)

    def stop_loop(self, key: Key, obj: Object) -> None:
        """Stop the polling loop."""
        if key in self._loops:
            self._end_loop(key)
            self.invalidate_scalers(key)
            self.record_event(obj, "KEDAScalersStopped", "Stopped scalers watch")

    def _end_loop(self, key: Key) -> None:
        self._cancel(key)
        self._idle.discard(key)
        del self._loops[key]

    def loop_generation(self, key: Key) -> int | None:
        """Return the generation for which the loop runs, or None if there is no loop."""
        return self._loops[key].generation if key in self._loops else None

    def next_poll_time(self, key: Key) -> int | None:
        """Return the time of the next poll, even if it will be skipped, or None if there is no loop."""
        if key not in self._loops:
            return None
        loop, now = self._loops[key], self.engine.now
        if loop.handle is not None:
            return loop.next
        return loop.next + ((now - loop.next) // loop.interval + 1) * loop.interval

    def on_poll_timer(self, key: Key) -> None:
        """Poll the triggers and schedule the next poll."""
        loop = self._loops[key]
        if key in self._idle:
            self._loops[key] = loop._replace(handle=None)
            return
        obj = self.current(key)
        if obj is None:
            del self._loops[key]
            return
        interval = (obj["spec"].get("pollingInterval") or POLLING_INTERVAL) * SECOND
        time = self.engine.now + interval
        self._loops[key] = PollingLoop(
            loop.generation, self.engine.call_at(time, self.name, "on_poll_timer", key), time, interval
        )
        self.poll(key)
        if self.is_settled(key):
            self._idle.add(key)

    def is_settled(self, key: Key) -> bool:
        """Return whether further polls can be skipped until something changes."""
        return False

    def wake(self, key: Key) -> None:
        """Resume polling on the original schedule."""
        time = self.next_poll_time(key)
        self._idle.discard(key)
        loop = self._loops[key]
        if loop.handle is None and time is not None:
            self._loops[key] = loop._replace(
                handle=self.engine.call_at(time, self.name, "on_poll_timer", key), next=time
            )

    @property
    def has_loops(self) -> bool:
        """Whether any triggers are polled."""
        return bool(self._loops)

    def shift(self, share: float) -> None:
        """Poll all triggers now and again after the fraction *share* of an interval, as after an operator restart."""
        for key in sorted(self._loops):
            if key in self._idle:
                self.wake(key)
            self._cancel(key)
            self.on_poll_timer(key)
            if key in self._loops:
                self._cancel(key)
                time = self.engine.now + int(share * self._loops[key].interval)
                handle = self.engine.call_at(time, self.name, "on_poll_timer", key)
                self._loops[key] = self._loops[key]._replace(handle=handle, next=time)

    def _cancel(self, key: Key) -> None:
        handle = self._loops[key].handle
        if handle is not None:
            self.engine.cancel(handle)

    def poll(self, key: Key) -> None:
        """Poll all triggers once and act on the result. Raises LookupError if the object does not exist."""
        obj = self.current(key)
        if obj is None:
            raise LookupError(f"{self.kind} {key[1]} not found")
        try:
            with self.batch_status_updates(key):
                self.check(key, obj)
        except ApiError as error:
            self.set_open(subject_of(obj), reason_for(obj, Code.SYNC_FAILED, error=error.message))

    def check(self, key: Key, obj: Object) -> None:
        """Run one poll (checkScalers). Raises ApiError."""
        raise NotImplementedError

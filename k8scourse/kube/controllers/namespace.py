"""The namespace controller deletes the content of terminating namespaces and then finalizes them.

The real controller polls while content remains. The result changes only when an object in the namespace does, so the
simulator schedules the next sync on such a change.

Sources: pkg/controller/namespace/namespace_controller.go, deletion/namespaced_resources_deleter.go
"""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Self

from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.resources import MetadataClient, Resource, ResourceMap
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_terminal
from k8scourse.kube.controllers.namespace_conditions import failures, updated_conditions
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import parse_time

SECOND = 1_000_000_000
GRACE_PERIOD = 5 * SECOND
"""The delay before the first sync, which lets all API servers observe the deletion."""
FINALIZER_ESTIMATE = 15
"""The estimated time for finalizers to complete, in seconds."""
MAX_RETRY_DELAY = 60 * SECOND
FINALIZER = "kubernetes"
# Some resources can be neither listed nor deleted, and have no content that could stay.
_UNSUPPORTED = frozenset({"MethodNotAllowed", "NotFound", "NotSimulated"})
UNEXPECTED = "unexpected items still remain in namespace: {namespace} for gvr: {group}/{version}, Resource={resource}"


@dataclass
class _RemainingContent:
    """What is left in a namespace after a round of deletions."""

    estimate: int = 0
    """The estimated seconds until the content is gone; 0 if none remains."""
    limited: bool = False
    """Whether the estimate is a pod grace period, which expires without an event."""
    remaining: dict[tuple[str, str], int] = field(default_factory=dict)
    finalizers: Counter[str] = field(default_factory=Counter)
    errors: list[str] = field(default_factory=list)


class NamespaceController(Controller):
    """Deletes the content of terminating namespaces, pods first, and finalizes them."""

    name = "namespace-controller"
    user = "system:serviceaccount:kube-system:namespace-controller"
    kind = "Namespace"
    resource = "namespaces"

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._resources = ResourceMap(context.handler, self.user, self.groups)
        self._objects = MetadataClient(context.handler, self.user, self.groups)
        self._parked: dict[str, tuple[int, int]] = {}
        """Namespaces waiting for a change: the start time and the real controller's polling period."""
        self._held: Mapping[str, str] = {}
        """In the copy of a real cluster, the real report about each namespace that waits for something, by UID."""

    def start(self) -> None:
        """Watch namespaces, and everything while a namespace waits."""
        self.informers.subscribe("namespaces", self.name, "namespace_changed")
        self.informers.subscribe("*", self.name, "content_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the waiting namespaces."""
        super().copy_state(source)
        self._parked = source._parked.copy()
        self._held = dict(source._held)

    def hold_exported(self, reports: Mapping[str, str]) -> None:
        """Leave the namespaces with these UIDs terminating. They look empty only because an export lacks something."""
        self._held = reports
        for namespace in self.informers.list("namespaces"):
            if namespace["metadata"]["uid"] in reports:
                self.enqueue(("", namespace["metadata"]["name"]))

    def namespace_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue a terminating namespace after the grace period."""
        if new is not None and "deletionTimestamp" in new["metadata"]:
            self.enqueue_after(("", new["metadata"]["name"]), GRACE_PERIOD)

    def content_changed(self, old: Object | None, new: Object | None) -> None:
        """Schedule the next sync of a waiting namespace when its content changes."""
        if not self._parked:
            return
        namespace = (new or old or {})["metadata"].get("namespace", "")
        parked = self._parked.pop(namespace, None)
        if parked is not None:
            since, period = parked
            passed = self.engine.now - since
            # Align with the real controller's polling schedule.
            self.enqueue_after(("", namespace), (passed // period + 1) * period - passed)

    def sync(self, key: Key) -> None:
        """Delete a terminating namespace's content, report what remains, and finalize it once empty."""
        name = key[1]
        namespace = self.informers.get("namespaces", name)
        self._parked.pop(name, None)
        if namespace is None or "deletionTimestamp" not in namespace["metadata"]:
            return
        # Already finalized.
        if not namespace["spec"].get("finalizers"):
            return
        if (report := self._held.get(namespace["metadata"]["uid"])) is not None:
            self.wait(reason_for(namespace, Code.OBSERVED_TERMINATING, deadline=None, error=report))
            return
        content = self._delete_content(namespace)
        namespace = self._store_conditions(namespace, content)
        if content.errors:
            self._parked[name] = (self.engine.now, MAX_RETRY_DELAY)
        elif content.estimate:
            # Upstream waits half of the estimate plus one second.
            wait = (content.estimate // 2 + 1) * SECOND
            if content.limited:
                # The grace period of pods runs out by itself, without any change that could wake the controller.
                self.enqueue_after(key, wait)
            else:
                self._parked[name] = (self.engine.now, wait)
        else:
            self._finalize(namespace)

    def _store_conditions(self, namespace: Object, content: _RemainingContent) -> Object:
        """Update the namespace's conditions if they changed."""
        status = namespace.get("status") or {}
        wrong = failures(content.errors, content.remaining, content.finalizers)
        conditions = updated_conditions(status.get("conditions"), wrong, self.engine.now)
        if conditions == status.get("conditions"):
            return namespace
        return self.client.update_status("namespaces", {**namespace, "status": {**status, "conditions": conditions}})

    def _finalize(self, namespace: Object) -> None:
        kept = sorted(other for other in namespace["spec"]["finalizers"] if other != FINALIZER)
        changed = {**namespace, "spec": {**namespace["spec"], "finalizers": kept}}
        with self.because(reason_for(namespace, Code.NAMESPACE_EMPTY)):
            self.client.update("namespaces", changed, "finalize")

    # content

    def _delete_content(self, namespace: Object) -> _RemainingContent:
        """Delete all objects, pods before anything else (deleteAllContent)."""
        content = _RemainingContent()
        resources = [
            # What can be created in a namespace can be deleted; reviews and the like leave nothing.
            resource
            for resource in self._resources.preferred()
            if resource.namespaced and "delete" in resource.verbs
        ]
        # Delete pods first (OrderedNamespaceDeletion), so that they never run without their NetworkPolicies.
        pods = [resource for resource in resources if resource.group_resource == "pods"]
        for resource in pods:
            self._delete_all(resource, namespace, content)
        if content.remaining:
            # pods hold everything else back, and the conditions do not mention them yet
            content.remaining, content.finalizers = {}, Counter()
            return content
        for resource in resources:
            if resource not in pods:
                self._delete_all(resource, namespace, content)
        return content

    def _delete_all(self, resource: Resource, namespace: Object, content: _RemainingContent) -> None:
        """Delete the objects of one resource and count what is left (deleteAllContentForGroupVersionResource)."""
        name = namespace["metadata"]["name"]
        estimate = self._max_grace_period(namespace) if resource.group_resource == "pods" else 0
        try:
            with self.because(reason_for(namespace, Code.NAMESPACE_DELETED)):
                self._request_deletion(resource, name)
            left = self._objects.list(resource, name) if "list" in resource.verbs else []
        except ApiError as error:
            if error.reason not in _UNSUPPORTED:
                # Other errors are reported in the conditions, and tried again.
                content.errors.append(error.message)
                self.wait(reason_for(namespace, Code.SYNC_FAILED, error=error.message))
            return
        if not left:
            return
        remaining = [(resource.kind, name, obj["metadata"]["name"]) for obj in left]
        self.wait(reason_for(namespace, Code.CONTENT_REMAINS, awaits=remaining, resource=resource.group_resource))
        finalizers = Counter(finalizer for obj in left for finalizer in obj["metadata"].get("finalizers") or ())
        content.remaining[(resource.plural, resource.group)] = len(left)
        content.finalizers.update(finalizers)
        # Pods may take their grace period.
        if estimate:
            content.limited = True
        elif finalizers:
            estimate = FINALIZER_ESTIMATE
        # Neither finalizers nor a grace period: it should be gone.
        else:
            place = {"group": resource.group, "version": resource.version, "resource": resource.plural}
            content.errors.append(UNEXPECTED.format(namespace=name, **place))
        content.estimate = max(content.estimate, estimate)

    def _request_deletion(self, resource: Resource, namespace: str) -> None:
        if "deletecollection" in resource.verbs:
            self._objects.delete_collection(resource, namespace, propagationPolicy="Background")
            return
        for obj in self._objects.list(resource, namespace) if "list" in resource.verbs else []:
            try:
                self._objects.delete(resource, obj["metadata"]["name"], namespace, propagationPolicy="Background")
            except ApiError as error:
                if error.reason not in _UNSUPPORTED:
                    raise

    def _max_grace_period(self, namespace: Object) -> int:
        """The longest grace period of running pods in seconds, 0 once it has passed since the deletion."""
        metadata = namespace["metadata"]
        graces = [
            pod["spec"].get("terminationGracePeriodSeconds", 0)
            for pod in self.informers.list("pods", metadata["name"])
            # Terminated pods have no grace period.
            if not is_terminal(pod)
        ]
        longest = max(graces, default=0)
        passed = self.engine.now - parse_time(metadata["deletionTimestamp"])
        return 0 if passed >= longest * SECOND else longest

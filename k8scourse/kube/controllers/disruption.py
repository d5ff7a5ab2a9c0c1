"""The disruption controller maintains the PodDisruptionBudget status that the Eviction API enforces.

Source: pkg/controller/disruption/disruption.go
"""

from typing import Self

from k8scourse.errors import K8sCourseError
from k8scourse.kube.client.component import ComponentContext
from k8scourse.kube.client.informers import Key, Object
from k8scourse.kube.client.resources import NoKindMatchError, ResourceMap
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_pod_ready, updated_condition, with_condition
from k8scourse.kube.component_helpers.verdicts import is_selected, judge_each, select
from k8scourse.kube.controllers import disruption_rules as rules
from k8scourse.kube.machinery.labels import selector_from
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.timestamps import format_time

BUDGETS = "poddisruptionbudgets.policy"
_SCALABLE_RESOURCES = {
    ("apps", "ReplicaSet"): "replicasets.apps",
    ("apps", "StatefulSet"): "statefulsets.apps",
    ("", "ReplicationController"): "replicationcontrollers",
    ("apps", "Deployment"): "deployments.apps",
    # Upstream reads custom workloads through the scale subresource, which is not simulated here.
}
"""The resources whose spec.replicas counts, by group and kind of the controller."""

MULTIPLE = 'Pod "{namespace}"/"{name}" matches multiple PodDisruptionBudgets.  Chose "{chosen}" arbitrarily.'
NO_PODS = "No matching pods found"
NOT_DELETED = "Pod was expected by PDB {namespace}/{namespace} to be deleted but it wasn't"
COUNT_FAILED = "Failed to calculate the number of expected pods: {error}"
NO_CONTROLLER = 'found no controllers for pod "{name}"'
NO_SCALE = "{resource} does not implement the scale subresource"
UNMANAGED = (
    "Pods selected by this PodDisruptionBudget (selector: {selector}) were found to be unmanaged. "
    "As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. "
    'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
)


class ExpectedPodCountError(K8sCourseError):
    """The expected pod count of a PodDisruptionBudget cannot be determined."""


class DisruptionController(Controller):
    """Counts healthy pods for each budget and expires evictions that did not complete."""

    name = "disruption-controller"
    user = "system:serviceaccount:kube-system:disruption-controller"
    kind = "PodDisruptionBudget"
    reporter = "controllermanager"
    resource = BUDGETS

    def __init__(self, context: ComponentContext) -> None:
        super().__init__(context)
        self._resources = ResourceMap(context.handler, self.user, self.groups)
        self._stale: dict[Key, int] = {}
        """Timers for clearing stale DisruptionTarget conditions."""

    def start(self) -> None:
        """Watch budgets and pods."""
        self.informers.subscribe(BUDGETS, self.name, "enqueue_object")
        self.informers.subscribe("pods", self.name, "pod_changed")

    def copy_state(self, source: Self) -> None:
        """Copy the work queue and the stale-condition timers."""
        super().copy_state(source)
        self._stale = source._stale.copy()

    # event handlers

    def pod_changed(self, old: Object | None, new: Object | None) -> None:
        """Enqueue the pod's budget and track its DisruptionTarget condition."""
        pod = new if new is not None else old
        if pod is None:
            return
        namespace, name = pod["metadata"]["namespace"], pod["metadata"]["name"]
        budgets = self._budgets_of(pod) if self.informers.has(BUDGETS) else ()
        if budgets:
            # Defer the sync to batch pod changes, for example when a node is removed.
            self.enqueue_late((namespace, budgets[0]["metadata"]["name"]))
        if new is None:
            return
        # Upstream picks one of them at random; here the first by creation.
        if len(budgets) > 1:
            self.engine.call_soon(
                self.name, "report_multiple_budgets", (namespace, name), budgets[0]["metadata"]["name"]
            )
        wait = rules.stale_condition_wait(new, self.engine.now)
        # Keep one timer per pod.
        if wait is not None and (namespace, name) not in self._stale:
            self._schedule_stale_check((namespace, name), wait)

    def _budgets_of(self, pod: Object) -> list[Object]:
        metadata = pod["metadata"]
        return [
            budget
            for budget in self.informers.list(BUDGETS, metadata["namespace"])
            if selector_from(budget["spec"].get("selector")).matches(metadata.get("labels"))
        ]

    def report_multiple_budgets(self, key: Key, chosen: str) -> None:
        """Record a warning that a pod matches several budgets."""
        pod = self.informers.get("pods", key[1], key[0])
        if pod is not None:
            text = MULTIPLE.format(namespace=key[0], name=key[1], chosen=chosen)
            self.recorder.event(pod, "Warning", "MultiplePodDisruptionBudgets", text)

    # stale DisruptionTarget conditions

    def _schedule_stale_check(self, key: Key, wait: int) -> None:
        self._stale[key] = self.engine.call_after(wait, self.name, "clear_stale", key)

    def clear_stale(self, key: Key) -> None:
        """Set a stale DisruptionTarget condition to False."""
        self._stale.pop(key, None)
        pod = self.informers.get("pods", key[1], key[0])
        wait = rules.stale_condition_wait(pod, self.engine.now) if pod is not None else None
        if pod is None or wait is None:
            return
        # The condition was renewed after the timer had been set.
        if wait > 0:
            self._schedule_stale_check(key, wait)
            return
        condition = {"type": rules.DISRUPTION_TARGET, "status": "False"}
        if pod["metadata"].get("generation"):
            condition["observedGeneration"] = pod["metadata"]["generation"]
        changed = updated_condition(pod, condition, format_time(self.engine.now))
        if changed is not None:
            status = {**(pod.get("status") or {}), "conditions": with_condition(pod, changed)}
            self.client.update_status("pods", {**pod, "status": status})

    # budgets

    def sync(self, key: Key) -> None:
        """Update the budget's status. If it cannot be calculated, allow no disruptions."""
        budget = self.informers.get(BUDGETS, key[1], key[0])
        if budget is None:
            return
        try:
            status = self._status(budget)
        except ExpectedPodCountError as error:
            self.recorder.event(budget, "Warning", "CalculateExpectedPodCountFailed", COUNT_FAILED.format(error=error))
            self.wait(reason_for(budget, Code.SYNC_FAILED, error=str(error)))
            status = rules.failed_status(budget, str(error), self.engine.now)
        if status != budget.get("status"):
            self.client.update_status(BUDGETS, {**budget, "status": status})

    def _status(self, budget: Object) -> Object:
        namespace, now = budget["metadata"]["namespace"], self.engine.now
        selector = selector_from(budget["spec"].get("selector"))
        uid = budget["metadata"]["uid"]
        pods = select(is_selected, self.informers.list("pods", namespace), selector, owner=uid)
        if not pods:
            self.recorder.event(budget, "Normal", "NoPods", NO_PODS)
        scale, unmanaged = self._scale(pods, uid) if rules.needs_scale(budget) else (0, False)
        if unmanaged:
            text = UNMANAGED.format(selector=rules.selector_text(budget["spec"].get("selector")))
            self.recorder.event(budget, "Warning", "UnmanagedPods", text)
        waiting, missed = rules.still_disrupted(budget, pods, now)
        for pod in missed:
            self.recorder.event(pod, "Warning", "NotDeleted", NOT_DELETED.format(namespace=namespace))
        # Recheck when a granted eviction times out.
        check = rules.next_check(waiting, now)
        if check is not None:
            self.enqueue_after((namespace, budget["metadata"]["name"]), check)
        desired = rules.expected_counts(budget, scale, len(pods))
        status = rules.calculate_status(budget, desired, rules.healthy_pods(pods, waiting, now), waiting, now)
        if not pods:
            self.wait(reason_for(budget, Code.BUDGET_SELECTS_NO_POD))
        elif not status["disruptionsAllowed"]:
            counts = {"healthy": status["currentHealthy"], "desired": status["desiredHealthy"]}
            readiness = judge_each(is_pod_ready, pods, owner=uid)
            unready = [subject_of(pod) for pod, is_ready in zip(pods, readiness, strict=True) if not is_ready]
            self.wait(reason_for(budget, Code.BUDGET_EXHAUSTED, awaits=unready, **counts))
        return status

    def _scale(self, pods: list[Object], budget_uid: str) -> tuple[int, bool]:
        """Return the total desired replicas of the pods' controllers, and whether any pod is unmanaged. Raises
        ExpectedPodCountError.
        """
        scales: dict[str, int] = {}
        seen: set[str] = set()
        unmanaged = False
        for pod, reference in zip(pods, judge_each(controller_of, pods, owner=budget_uid), strict=True):
            if reference is None:
                unmanaged = True
            elif reference["uid"] not in seen:
                seen.add(reference["uid"])
                found = self._scale_owner(reference, pod["metadata"]["namespace"])
                if found is None:
                    raise ExpectedPodCountError(NO_CONTROLLER.format(name=pod["metadata"]["name"]))
                # Key by uid so that a Deployment with two ReplicaSets counts once.
                scales[found["metadata"]["uid"]] = found["spec"].get("replicas", 0)
        return sum(scales.values()), unmanaged

    def _scale_owner(self, reference: Object, namespace: str) -> Object | None:
        """Return the referenced controller, or its Deployment if it is a ReplicaSet that has one."""
        owner = self._workload(reference, namespace)
        if owner is not None and reference["kind"] == "ReplicaSet":
            # During a rollout, only the Deployment has the total replica count.
            above = controller_of(owner)
            if above is not None and above["kind"] == "Deployment":
                return self._workload(above, namespace)
        return owner

    def _workload(self, reference: Object, namespace: str) -> Object | None:
        group = reference["apiVersion"].rpartition("/")[0]
        resource = _SCALABLE_RESOURCES.get((group, reference["kind"]))
        if resource is None:
            try:
                info = self._resources.find(reference["apiVersion"], reference["kind"])
            except NoKindMatchError as error:
                raise ExpectedPodCountError(str(error)) from None
            raise ExpectedPodCountError(NO_SCALE.format(resource=info.group_resource))
        owner = self.informers.get(resource, reference["name"], namespace)
        return owner if owner is not None and owner["metadata"]["uid"] == reference["uid"] else None

    def sync_failed(self, key: Key, error: ApiError) -> None:
        """Record a sync failure unless it is a conflict, which is simply retried."""
        if error.reason != "Conflict":
            super().sync_failed(key, error)

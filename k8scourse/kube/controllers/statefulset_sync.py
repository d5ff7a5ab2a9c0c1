"""One sync of a StatefulSet: creates, deletes or waits for pods and computes the status.

Source: pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet)
"""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from k8scourse.kube.apiserver.refusals import error_text
from k8scourse.kube.client.informers import Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.component_helpers.pod_status import is_pod_available, is_terminal
from k8scourse.kube.component_helpers.verdicts import judge_each
from k8scourse.kube.controllers import statefulset_rules as rules
from k8scourse.kube.controllers.pod_control import slow_start
from k8scourse.kube.controllers.statefulset_history import Revisions, at_revision
from k8scourse.kube.controllers.statefulset_pods import StatefulPodControl
from k8scourse.kube.machinery.reasons import Code, reason_for
from k8scourse.kube.machinery.status import ApiError
from k8scourse.simulation.journal import Reason

COUNTS: tuple[str, ...] = ("replicas", "readyReplicas", "availableReplicas", "currentReplicas", "updatedReplicas")
_OPTIONAL = ("observedGeneration", "readyReplicas", "currentReplicas", "updatedReplicas")


class _Facts(NamedTuple):
    """What each sync asks about every pod. One that `is_settled` is healthy, and matches its set."""

    ordinal: int
    revision: str
    is_created: bool
    is_terminating: bool
    is_ready: bool
    is_available: bool
    is_unavailable: bool
    is_settled: bool


def _facts_of(pod: Object, owner: Object, min_ready: int, now: int) -> _Facts:
    is_terminating = rules.is_terminating(pod)
    is_ready = rules.is_running_and_ready(pod)
    is_available = is_ready and is_pod_available(pod, min_ready, now)
    is_healthy = is_available and not is_terminating
    return _Facts(
        ordinal=rules.ordinal_of(pod),
        revision=rules.revision_of(pod),
        is_created=bool(rules.phase_of(pod)),
        is_terminating=is_terminating,
        is_ready=is_ready,
        is_available=is_available,
        is_unavailable=rules.is_unavailable(pod, min_ready, now),
        is_settled=is_healthy and rules.identity_matches(owner, pod) and rules.storage_matches(owner, pod),
    )


class StatefulSetSync:
    """One sync of a StatefulSet's pods. The status is valid even if `run` raises ApiError."""

    def __init__(
        self, owner: Object, revisions: Revisions, pods: Sequence[Object], control: StatefulPodControl, now: int
    ) -> None:
        self.owner = owner
        self._revisions = revisions
        self._control = control
        self._now = now
        # Parallel: pods do not wait for each other.
        self._burst = rules.allows_burst(owner)
        self._min_ready: int = owner["spec"].get("minReadySeconds", 0)
        self._current = revisions.current["metadata"]["name"]
        self._update = revisions.update["metadata"]["name"]
        # The StatefulSet at its update revision.
        self._update_set = at_revision(owner, revisions.update)
        self._desired_ordinals = rules.ordinals(owner)
        self._replicas = self._desired_pods(pods)
        # Scale down from the highest ordinal.
        numbered = [(pod, facts.ordinal) for pod, facts in self._with_facts(pods)]
        surplus = [pod for pod, ordinal in numbered if ordinal >= 0 and ordinal not in self._desired_ordinals]
        self._condemned = sorted(surplus, key=rules.ordinal_of, reverse=True)
        # `run` recomputes these counts afterward.
        self.counts = self._count(pods)

    def _with_facts(self, pods: Sequence[Object]) -> list[tuple[Object, _Facts]]:
        metadata = self.owner["metadata"]
        # Without its status and its version, the set stays equal from one sync to the next.
        owner = {"metadata": {"name": metadata["name"], "namespace": metadata["namespace"]}, "spec": self.owner["spec"]}
        now = self._now if self._min_ready else 0
        facts = judge_each(_facts_of, pods, owner, self._min_ready, now, owner=metadata["uid"])
        return list(zip(pods, facts, strict=True))

    def _desired_pods(self, pods: Sequence[Object]) -> list[Object]:
        """Return an existing or not yet created pod for each desired ordinal."""
        present = {facts.ordinal: pod for pod, facts in self._with_facts(pods)}
        current = at_revision(self.owner, self._revisions.current)
        for ordinal in self._desired_ordinals:
            if ordinal in present:
                continue
            # During an update, a missing pod is recreated at the old revision if the rollout has not reached it.
            if rules.uses_current_revision(self.owner, ordinal):
                present[ordinal] = rules.new_pod(current, ordinal, self._current)
            else:
                present[ordinal] = rules.new_pod(self._update_set, ordinal, self._update)
        return [present[ordinal] for ordinal in self._desired_ordinals]

    # Pod operations

    def run(self, controller: Controller) -> None:
        """Create and delete the pods that can be changed now. Raises ApiError."""
        if "deletionTimestamp" in self.owner["metadata"]:
            return
        self._controller = controller
        first_unavailable = self._first_unavailable_pod()
        try:
            # Each phase runs only if the previous one has nothing to wait for.
            done = (
                self._for_all(self._replicas_to_process(), self._process_replica)
                and self._for_all(self._condemned, self._fix_claims)
                and self._for_all(self._condemned, lambda pod: self._process_condemned(pod, first_unavailable))
            )
        finally:
            self.counts = self._count([*self._replicas, *self._condemned])
        strategy = self.owner["spec"].get("updateStrategy") or {}
        # With OnDelete, pods are updated only when they are deleted manually.
        if done and strategy.get("type") != "OnDelete":
            self._rolling_update((strategy.get("rollingUpdate") or {}).get("partition", 0))

    def _replicas_to_process(self) -> list[Object]:
        """Leave out the pods that need nothing. In parallel mode, they count for the size of a batch."""
        if self._burst:
            return self._replicas
        has_claims = bool(self.owner["spec"].get("volumeClaimTemplates"))
        return [
            pod
            for pod, facts in self._with_facts(self._replicas)
            if not facts.is_settled or (has_claims and not self._control.claims_match(self._update_set, pod))
        ]

    def _for_all(self, pods: Sequence[Object], step: Callable[[Object], bool]) -> bool:
        """Run *step* for each pod and return whether to continue. In ordered mode, stop when a step returns True."""
        if not self._burst:
            return not any(step(pod) for pod in pods)
        # Use slow start, so that an exhausted quota causes only one failure.
        _, failure = slow_start(len(pods), lambda index: step(pods[index]))
        if failure is not None:
            raise failure
        return True

    def _first_unavailable_pod(self) -> Object | None:
        """Return the unavailable pod with the lowest ordinal, considering condemned pods last."""
        # An ordered scale-down may delete this pod although it is unhealthy, because waiting would not help.
        for pod, facts in self._with_facts([*self._replicas, *reversed(self._condemned)]):
            if facts.is_unavailable:
                return pod
        return None

    def _process_replica(self, pod: Object) -> bool:
        """Reconcile a desired pod. Return True if other pods must wait for it."""
        if is_terminal(pod):
            # A finished pod is replaced under the same name, so it must be deleted first.
            if not rules.is_terminating(pod):
                with self._controller.because(self._reason(Code.ORDINAL_FINISHED, pod)):
                    self._control.delete(self.owner, pod)
            return True
        # Not created yet.
        if not rules.phase_of(pod):
            # The old claim is about to be deleted with the old pod.
            if self._control.is_stale(self.owner, pod):
                return True
            self._create(pod)
            if not self._burst:
                return True
        # A claim may have been deleted while the pod waited for it.
        if rules.phase_of(pod) == "Pending":
            self._control.create_missing_claims(self.owner, pod)
        # With OrderedReady, web-1 waits for web-0. A pod that never becomes ready blocks even its own update and must
        # be deleted manually.
        if not self._burst and not self._is_healthy(pod):
            self._wait_for(pod)
            return True
        if not rules.storage_matches(self.owner, pod):
            self._controller.wait(self._reason(Code.ORDINAL_LACKS_CLAIM, pod))
        matches = rules.identity_matches(self.owner, pod) and rules.storage_matches(self.owner, pod)
        if not (matches and self._control.claims_match(self._update_set, pod)):
            self._control.repair(self._update_set, pod)
        return False

    def _create(self, pod: Object) -> None:
        try:
            with self._controller.because(self._reason(Code.ORDINAL_MISSING, pod)):
                self._control.create(self.owner, pod)
        except ApiError as error:
            self._controller.wait(reason_for(self.owner, Code.POD_REFUSED, error=error_text(error.status)))
            raise

    def _is_healthy(self, pod: Object) -> bool:
        return (
            not rules.is_terminating(pod)
            and rules.is_running_and_ready(pod)
            and is_pod_available(pod, self._min_ready, self._now)
        )

    def _fix_claims(self, pod: Object) -> bool:
        if not self._control.claims_match(self._update_set, pod):
            self._control.update_claims(self._update_set, pod)
        return False

    def _process_condemned(self, pod: Object, first_unavailable: Object | None) -> bool:
        """Delete a condemned pod. Return True if other deletions must wait for it."""
        # In ordered mode, wait for termination to finish.
        if rules.is_terminating(pod):
            return not self._burst
        # Do not scale down past an unhealthy pod unless it is the first unhealthy one.
        if not self._burst and not self._is_healthy(pod) and pod is not first_unavailable:
            return True
        with self._controller.because(self._reason(Code.ORDINAL_SURPLUS, pod)):
            self._control.delete(self.owner, pod)
        return True

    def _rolling_update(self, partition: int) -> None:
        """Delete the outdated pod with the highest ordinal at or above *partition*.

        All higher pods must be available. The partition is an index into the replicas, not an ordinal.
        """
        for pod, facts in reversed(self._with_facts(self._replicas)[partition:]):
            if facts.revision != self._update and not facts.is_terminating:
                with self._controller.because(self._reason(Code.ORDINAL_OUTDATED, pod)):
                    self._control.delete(self.owner, pod)
                # Update the count now, without waiting for termination.
                self.counts["currentReplicas"] -= 1
                return
            # Update one pod at a time, waiting until each is available.
            if facts.is_unavailable:
                self._wait_for(pod)
                return

    def _wait_for(self, pod: Object) -> None:
        if rules.is_terminating(pod):
            code = Code.ORDINAL_TERMINATING
        elif rules.revision_of(pod) != self._update and not rules.is_running_and_ready(pod):
            code = Code.ORDINAL_BLOCKS_UPDATE
        else:
            code = Code.ORDINAL_NOT_READY
        awaited = ("Pod", self.owner["metadata"]["namespace"], pod["metadata"]["name"])
        self._controller.wait(self._reason(code, pod)._replace(awaits=(awaited,)))

    def _reason(self, code: Code, pod: Object) -> Reason:
        return reason_for(self.owner, code, pod=pod["metadata"]["name"])

    # status

    def _count(self, pods: Sequence[Object]) -> dict[str, int]:
        counts = dict.fromkeys(COUNTS, 0)
        for _, pod in self._with_facts(pods):
            counts["replicas"] += pod.is_created
            counts["readyReplicas"] += pod.is_ready
            counts["availableReplicas"] += pod.is_available
            if pod.is_created and not pod.is_terminating:
                counts["currentReplicas"] += pod.revision == self._current
                counts["updatedReplicas"] += pod.revision == self._update
        return counts

    def status(self) -> Object:
        """Return the status after the sync. A completed rolling update makes its revision the current one."""
        counts, current = dict(self.counts), self._current
        desired = self.owner["spec"]["replicas"]
        rolling = (self.owner["spec"].get("updateStrategy") or {}).get("type") == "RollingUpdate"
        # All pods are updated and ready: from now on, the new revision is the current one.
        reached = counts["updatedReplicas"] == counts["readyReplicas"] == counts["replicas"] == desired
        if rolling and reached:
            counts["currentReplicas"], current = counts["updatedReplicas"], self._update
        status: dict[str, Any] = {
            "observedGeneration": self.owner["metadata"].get("generation", 0),
            **counts,
            "currentRevision": current,
            "updateRevision": self._update,
            "collisionCount": self._revisions.collisions,
        }
        return {field: value for field, value in status.items() if value or field not in _OPTIONAL}

"""Creates, scales, and cleans up a Deployment's ReplicaSets during a sync.

Source: pkg/controller/deployment/sync.go
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Any

from k8scourse.kube.client.informers import Object
from k8scourse.kube.client.workqueue import Controller
from k8scourse.kube.controllers import deployment_messages as words
from k8scourse.kube.controllers import deployment_rules as rules
from k8scourse.kube.controllers import deployment_status as statuses
from k8scourse.kube.controllers.conditions import find_condition, set_condition
from k8scourse.kube.controllers.ownership import controller_reference, namespace_terminating
from k8scourse.kube.controllers.template_hash import POD_TEMPLATE_HASH, equal_templates, template_hash
from k8scourse.kube.machinery.objects import controller_of
from k8scourse.kube.machinery.reasons import Code, reason_for, subject_of
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import REVISION_ANNOTATION

DEPLOYMENTS = "deployments.apps"
REPLICA_SETS = "replicasets.apps"
MAX_NAME = 253
"""The maximum object name length. The prefix is truncated to preserve the hash."""


class Rollout:
    """A Deployment and its ReplicaSets during one sync. *deployment* is updated after each write."""

    def __init__(self, controller: Controller, deployment: Object, sets: Sequence[Object]) -> None:
        self.controller = controller
        self.deployment = deployment
        self.sets = list(sets)

    @property
    def now(self) -> int:
        """The current time in nanoseconds since the Unix epoch."""
        return self.controller.engine.now

    @property
    def replicas(self) -> int:
        """The desired replica count."""
        return self.deployment["spec"]["replicas"]

    # status

    def store(self, status: Object, annotations: Mapping[str, str] | None = None) -> None:
        """Write the status, and annotations along with it; raises ApiError."""
        changed = {**self.deployment, "status": status}
        if annotations is not None:
            # Annotations go along in the same write: a status update of a Deployment resets only spec and labels
            # (deploymentStatusStrategy).
            changed["metadata"] = {**changed["metadata"], "annotations": dict(annotations)}
        self.deployment = self.controller.client.update_status(DEPLOYMENTS, changed)

    def store_condition(self, condition: Object, annotations: Mapping[str, str] | None = None) -> None:
        """Write one condition of the status, and annotations along with it; raises ApiError."""
        status = self.deployment.get("status") or {}
        conditions = set_condition(status.get("conditions"), condition)
        self.store({**status, "conditions": conditions}, annotations)

    def sync_replica_status(self, new: Object | None, old: Sequence[Object]) -> None:
        """Write counts and availability if they changed (syncDeploymentStatus); raises ApiError."""
        status = statuses.calculate_status(self.deployment, _all(new, old), new, self.now)
        # Skip no-op writes, which would trigger an endless series of syncs.
        if status != self.deployment.get("status"):
            self.store(status)

    def store_progress(self, new: Object | None, old: Sequence[Object]) -> int | None:
        """Write the rollout status if it changed (syncRolloutStatus). Raises ApiError.

        Return the delay in nanoseconds until the next progress check, or None.
        """
        status = statuses.rollout_status(self.deployment, _all(new, old), new, self.now)
        if status == self.deployment.get("status"):
            return statuses.progress_check(self.deployment, status, self.now)
        self.store(status)
        # The write triggers another sync, which schedules the check.
        return None

    # finding and creating

    def find_sets(self, *, create: bool) -> tuple[Object | None, list[Object]]:
        """Return the new ReplicaSet, with its revision synced, and the old ones (getAllReplicaSetsAndSyncRevision).

        Without *create*, the new ReplicaSet may be None. Raises ApiError.
        """
        found = rules.find_new(self.deployment, self.sets)
        old = [rs for rs in self.sets if found is None or rs["metadata"]["uid"] != found["metadata"]["uid"]]
        # Revision numbers always increase.
        new_revision = rules.max_revision(old) + 1
        if found is not None:
            new = self._sync_existing(found, new_revision)
        else:
            new = self._create(old, new_revision) if create else None
        if new is not None:
            self.sets = [*old, new]
        return new, old

    def _sync_existing(self, rs: Object, new_revision: int) -> Object:
        """Bring annotations and minReadySeconds of the existing new ReplicaSet up to date, then the deployment's."""
        # The template already matches.
        annotations = rules.new_annotations(self.deployment, rs, new_revision)
        min_ready = self.deployment["spec"].get("minReadySeconds", 0)
        outdated = rs["spec"].get("minReadySeconds", 0) != min_ready
        if outdated or annotations != (rs["metadata"].get("annotations") or {}):
            spec = {**rs["spec"], "minReadySeconds": min_ready} if outdated else rs["spec"]
            changed = {**rs, "metadata": {**rs["metadata"], "annotations": annotations}, "spec": spec}
            # The next sync updates the Deployment.
            return self.controller.client.update(REPLICA_SETS, changed)
        revision = self._with_revision(annotations.get(REVISION_ANNOTATION, ""))
        conditions = (self.deployment.get("status") or {}).get("conditions")
        unknown = find_condition(conditions, statuses.PROGRESSING) is None
        if rules.progress_deadline(self.deployment) is not None and unknown:
            text = words.FOUND_SET.format(name=rs["metadata"]["name"])
            self.store_condition(self._progressing("True", words.FOUND_NEW_REPLICA_SET, text), revision)
        elif revision is not None:
            self.store(self.deployment.get("status") or {}, revision)
        return rs

    def _with_revision(self, revision: str) -> dict[str, str] | None:
        """Return the Deployment's annotations with *revision* set, or None if it is already set."""
        annotations = self.deployment["metadata"].get("annotations") or {}
        if annotations.get(REVISION_ANNOTATION, "") == revision:
            return None
        return {**annotations, REVISION_ANNOTATION: revision}

    def _progressing(self, status: str, reason: str, text: str) -> Object:
        return statuses.condition(statuses.PROGRESSING, status, reason, text, self.now)

    def _create(self, old: Sequence[Object], new_revision: int) -> Object:
        draft = self._build_replica_set(old, new_revision)
        name, count = draft["metadata"]["name"], draft["spec"]["replicas"]
        namespace = draft["metadata"]["namespace"]
        # The Deployment's revision is that of the ReplicaSet that last had its template.
        known = self.deployment["metadata"].get("annotations", {}).get(REVISION_ANNOTATION)
        is_lost = known and not any(str(rules.revision(rs)) == known for rs in old)
        code = Code.REPLICA_SET_LOST if is_lost else Code.TEMPLATE_CHANGED if old else Code.FIRST_REPLICA_SET
        try:
            with self.because(code):
                created = self.controller.client.create(REPLICA_SETS, draft, namespace)
        except ApiError as error:
            # The cache is never stale here, so this normally means a hash collision.
            if error.reason == "AlreadyExists":
                return self._handle_name_conflict(name, namespace, new_revision, error)
            if not namespace_terminating(error):
                self._creation_failed(name, error)
            raise
        if count > 0:
            self.event(words.SCALED_UP_NEW.format(name=name, count=count))
        revision = self._with_revision(str(new_revision))
        if rules.progress_deadline(self.deployment) is not None:
            text = words.CREATED_SET.format(name=name)
            self.store_condition(self._progressing("True", words.NEW_REPLICA_SET_CREATED, text), revision)
        elif revision is not None:
            self.store(self.deployment.get("status") or {}, revision)
        return created

    def _build_replica_set(self, old: Sequence[Object], new_revision: int) -> Object:
        """Build the ReplicaSet for the Deployment's pod template."""
        deployment, spec = self.deployment, self.deployment["spec"]
        collisions = (deployment.get("status") or {}).get("collisionCount")
        # The hash in the selector keeps ReplicaSets from adopting each other's pods.
        digest = template_hash(spec["template"], collisions)
        mark = {POD_TEMPLATE_HASH: digest}
        template_metadata = spec["template"].get("metadata") or {}
        labels = {**(template_metadata.get("labels") or {}), **mark}
        selector = spec["selector"]
        max_prefix_length = MAX_NAME - 1 - len(digest)
        draft: Object = {
            "apiVersion": "apps/v1",
            "kind": "ReplicaSet",
            "metadata": {
                "name": f"{deployment['metadata']['name'][:max_prefix_length]}-{digest}",
                "namespace": deployment["metadata"]["namespace"],
                "labels": labels,
                "ownerReferences": [controller_reference(deployment)],
            },
            "spec": {
                "replicas": 0,
                "selector": {**selector, "matchLabels": {**(selector.get("matchLabels") or {}), **mark}},
                "template": {**spec["template"], "metadata": {**template_metadata, "labels": labels}},
            },
        }
        if spec.get("minReadySeconds"):
            draft["spec"]["minReadySeconds"] = spec["minReadySeconds"]
        # Include the new ReplicaSet in the surge calculation.
        draft["spec"]["replicas"] = rules.new_replicas(deployment, [*old, draft], draft)
        annotations = rules.new_annotations(deployment, draft, new_revision)
        draft["metadata"]["annotations"] = {**annotations, **rules.replicas_annotations(deployment)}
        return draft

    def _handle_name_conflict(self, name: str, namespace: str, new_revision: int, error: ApiError) -> Object:
        """Return the existing ReplicaSet if it is the desired one. Otherwise, record a hash collision and raise."""
        present = self.controller.informers.get(REPLICA_SETS, name, namespace)
        controller = controller_of(present) if present is not None else None
        # An earlier attempt may have created it without recording the revision.
        if present is not None and controller is not None:
            mine = controller["uid"] == self.deployment["metadata"]["uid"]
            if mine and equal_templates(self.deployment["spec"]["template"], present["spec"]["template"]):
                revision = self._with_revision(str(new_revision))
                if revision is not None:
                    self.store(self.deployment.get("status") or {}, revision)
                return present
        status = self.deployment.get("status") or {}
        # collisionCount is part of the hash, so the next attempt uses a different name.
        self.store({**status, "collisionCount": status.get("collisionCount", 0) + 1})
        raise error

    def _creation_failed(self, name: str, error: ApiError) -> None:
        text = words.CREATE_FAILED.format(name=name, error=error.message)
        if rules.progress_deadline(self.deployment) is not None:
            self.store_condition(self._progressing("False", words.REPLICA_SET_CREATE_ERROR, text))
        self.controller.recorder.event(self.deployment, "Warning", words.REPLICA_SET_CREATE_ERROR, text)

    # scaling and cleaning up

    def scale(self, rs: Object, size: int, code: Code) -> tuple[bool, Object]:
        """Scale *rs* and return (changed, current ReplicaSet), like scaleReplicaSet. Raises ApiError.

        *code* says why.
        """
        if rs["spec"]["replicas"] == size:
            return False, rs
        return self.scale_and_annotate(rs, size, code)

    def scale_and_annotate(self, rs: Object, size: int, code: Code) -> tuple[bool, Object]:
        """Like `scale`, but update the replica annotations even if the size is unchanged."""
        before = rs["spec"]["replicas"]
        annotations = rs["metadata"].get("annotations") or {}
        desired = {**annotations, **rules.replicas_annotations(self.deployment)}
        if before == size and desired == annotations:
            return False, rs
        changed = {
            **rs,
            "metadata": {**rs["metadata"], "annotations": desired},
            "spec": {**rs["spec"], "replicas": size},
        }
        limits = self.deployment["spec"]["strategy"].get("rollingUpdate") or {}
        with self.because(code if before != size else None, size=size, **limits):
            stored = self.controller.client.update(REPLICA_SETS, changed)
        if before == size:
            return False, stored
        name, direction = rs["metadata"]["name"], "up" if before < size else "down"
        self.event(words.SCALED.format(direction=direction, name=name, before=before, after=size))
        return True, stored

    def clean_up(self, old: Sequence[Object]) -> None:
        """Delete old empty ReplicaSets beyond revisionHistoryLimit, the lowest revision first; raises ApiError."""
        # A limit of 2^31 - 1 also means unlimited.
        limit = self.deployment["spec"].get("revisionHistoryLimit")
        if limit is None or limit == rules.INT32_MAX:
            return
        alive = [rs for rs in old if "deletionTimestamp" not in rs["metadata"]]
        alive.sort(key=lambda rs: (rules.revision(rs) or 0, rules.creation_order(rs)))
        for rs in alive[: max(len(alive) - limit, 0)]:
            status, metadata = rs.get("status") or {}, rs["metadata"]
            observed = status.get("observedGeneration", 0) >= metadata.get("generation", 0)
            # Delete only empty ReplicaSets whose status is up to date.
            if status.get("replicas", 0) or rs["spec"]["replicas"] or not observed:
                continue
            try:
                with self.because(Code.HISTORY_LIMIT, limit=limit):
                    self.controller.client.delete(REPLICA_SETS, metadata["name"], metadata["namespace"])
            except ApiError as error:
                if error.code != 404:
                    raise

    # reporting

    def event(self, text: str) -> None:
        """Record a ScalingReplicaSet event."""
        self.controller.recorder.event(self.deployment, "Normal", words.SCALING, text)

    def because(self, code: Code | None, **facts: Any) -> AbstractContextManager[None]:
        """Pass a reason about the Deployment with the writes in a `with` block."""
        return self.controller.because(reason_for(self.deployment, code, **facts) if code else None)

    def wait(self, code: Code, awaits: Iterable[Object] = (), **facts: Any) -> None:
        """Give a reason why the Deployment stays as it is."""
        self.controller.wait(reason_for(self.deployment, code, awaits=map(subject_of, awaits), **facts))

    def wait_for_pods(self) -> None:
        """Give the reasons that do not depend on the strategy."""
        ready = rules.status_sum(self.sets, "readyReplicas")
        sets = [rs for rs in reversed(self.sets) if rs["spec"]["replicas"]]
        if not self.replicas:
            self.wait(Code.SCALED_TO_ZERO)
        elif ready < self.replicas:
            self.wait(Code.PODS_NOT_READY, sets, ready=ready, desired=self.replicas)
        progress = find_condition((self.deployment.get("status") or {}).get("conditions"), statuses.PROGRESSING)
        if progress is not None and progress.get("reason") == words.PROGRESS_DEADLINE_EXCEEDED:
            self.wait(Code.ROLLOUT_OVERDUE, seconds=rules.progress_deadline(self.deployment))


def _all(new: Object | None, old: Sequence[Object]) -> list[Object]:
    return [*old, new] if new is not None else list(old)

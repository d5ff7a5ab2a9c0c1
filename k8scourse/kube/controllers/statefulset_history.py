"""The revisions of a StatefulSet's template, kept as ControllerRevisions.

Source: pkg/controller/statefulset/stateful_set_control.go (getStatefulSetRevisions, truncateHistory)
"""

from collections.abc import Iterable
from typing import NamedTuple

from k8scourse.kube.client.component import Component
from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.owning_controller import OwningController
from k8scourse.kube.controllers.revision_history import (
    REVISIONS,
    delete_revision,
    new_revision,
    revision_data,
    store_revision,
)
from k8scourse.kube.controllers.statefulset_rules import revision_of
from k8scourse.kube.controllers.template_hash import revision_hash_of
from k8scourse.kube.machinery.status import ApiError

_MAX_PREFIX_LENGTH = 223
"""The maximum length of the StatefulSet name prefix in a revision name."""


class Revisions(NamedTuple):
    """A StatefulSet's current revision, update revision and hash collision count."""

    current: Object
    update: Object
    collisions: int


_HASH_LABEL = "controller.kubernetes.io/hash"
"""The hash label of a revision. Pods are labeled with the full revision name instead (ControllerRevisionHashLabel)."""


def at_revision(owner: Object, revision: Object) -> Object:
    """Return the StatefulSet with the template of *revision* (ApplyRevision)."""
    # The $patch directive is not part of the template.
    template = {key: value for key, value in revision["data"]["spec"]["template"].items() if key != "$patch"}
    return {**owner, "spec": {**owner["spec"], "template": template}}


def list_revisions(controller: OwningController, owner: Object) -> list[Object]:
    """Return the set's revisions, oldest first, adopting matching orphans. Raises ApiError."""
    return sorted(controller.claim(REVISIONS, owner), key=_sort_key)


def _sort_key(revision: Object) -> tuple[int, str, str]:
    metadata = revision["metadata"]
    return revision["revision"], metadata["creationTimestamp"], metadata["name"]


def find_revisions(controller: Component, owner: Object, revisions: list[Object]) -> Revisions:
    """Return the current and update revisions, creating the latter if needed. Raises ApiError.

    *revisions* must be sorted oldest first. If the template matches an older revision, that one gets the highest
    number.
    """
    status = owner.get("status") or {}
    collisions = status.get("collisionCount", 0)
    data = revision_data(owner)
    # The update revision always has the highest number.
    number = revisions[-1]["revision"] + 1 if revisions else 1
    equal = [revision for revision in revisions if revision.get("data") == data]
    # The common case: the template matches the latest revision.
    if equal and equal[-1] is revisions[-1]:
        update = equal[-1]
    elif equal:
        # The template matches an older revision, for example after `kubectl rollout undo`.
        update = controller.client.update(REVISIONS, {**equal[-1], "revision": number})
    else:
        update, collisions = _create(controller, owner, number, collisions)
    # If the revision in the status no longer exists, treat the set as up to date.
    named = [revision for revision in revisions if revision["metadata"]["name"] == status.get("currentRevision")]
    return Revisions(named[0] if named else update, update, collisions)


def _create(controller: Component, owner: Object, number: int, collisions: int) -> tuple[Object, int]:
    while True:
        digest = revision_hash_of(revision_data(owner), collisions)
        try:
            revision = new_revision(owner, owner["metadata"]["name"][:_MAX_PREFIX_LENGTH], digest, number, _HASH_LABEL)
            return store_revision(controller, revision), collisions
        except ApiError as error:
            if error.reason != "AlreadyExists":
                raise
        # Hash collision: retry with a higher collision count.
        collisions += 1


def truncate(
    controller: Component, owner: Object, pods: Iterable[Object], revisions: list[Object], live: Iterable[Object]
) -> None:
    """Delete the oldest revisions beyond revisionHistoryLimit that are neither *live* nor used by a pod."""
    limit = owner["spec"].get("revisionHistoryLimit", 10)
    if not 0 <= limit < len(revisions):
        return
    # Keep the current and update revisions and those that pods use.
    names = {revision["metadata"]["name"] for revision in live} | {revision_of(pod) for pod in pods}
    past = [revision for revision in revisions if revision["metadata"]["name"] not in names]
    for revision in past[: max(len(past) - limit, 0)]:
        delete_revision(controller, revision)

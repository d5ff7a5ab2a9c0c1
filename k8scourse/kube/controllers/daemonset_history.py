"""The revisions of a DaemonSet's template, kept as ControllerRevisions.

Source: pkg/controller/daemon/update.go (constructHistory, cleanupHistory)
"""

from collections.abc import Iterable, Sequence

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
from k8scourse.kube.controllers.template_hash import REVISION_HASH, template_hash
from k8scourse.kube.machinery.status import ApiError

DAEMON_SETS = "daemonsets.apps"


def revision_hash(revision: Object) -> str:
    """Return the hash that pods use to identify their revision."""
    return (revision["metadata"].get("labels") or {}).get(REVISION_HASH, "")


def construct_history(
    controller: OwningController, daemon_set: Object, pods: Iterable[Object]
) -> tuple[Object, list[Object]]:
    """Return the current revision, creating it if necessary, and the old revisions. Raises ApiError.

    *pods* are relabeled if duplicate revisions are merged.
    """
    revisions = controller.claim(REVISIONS, daemon_set)
    data = revision_data(daemon_set)
    # Compare by content so that a rollback reuses the old revision.
    current = [revision for revision in revisions if revision.get("data") == data]
    old = [revision for revision in revisions if revision.get("data") != data]
    # The current revision always has the highest number.
    number = max((revision["revision"] for revision in old), default=0) + 1
    if not current:
        return _snapshot(controller, daemon_set, number), old
    kept = _deduplicate(controller, current, pods)
    # Renumber a reused revision instead of copying it.
    if kept["revision"] < number:
        kept = controller.client.update(REVISIONS, {**kept, "revision": number})
    return kept, old


def _snapshot(controller: Component, daemon_set: Object, number: int) -> Object:
    status = daemon_set.get("status") or {}
    digest = template_hash(daemon_set["spec"]["template"], status.get("collisionCount"))
    try:
        return store_revision(
            controller, new_revision(daemon_set, daemon_set["metadata"]["name"], digest, number, REVISION_HASH)
        )
    except ApiError as error:
        # On a name collision, increment collisionCount so that the next attempt has a different hash.
        if error.reason == "AlreadyExists":
            counted = {**status, "collisionCount": status.get("collisionCount", 0) + 1}
            controller.client.update_status(DAEMON_SETS, {**daemon_set, "status": counted})
        raise


def _deduplicate(controller: Component, current: Sequence[Object], pods: Iterable[Object]) -> Object:
    """Keep the newest of several identical revisions, relabel the pods, and delete the rest (dedupCurHistories)."""
    if len(current) == 1:
        return current[0]
    # Like upstream, break ties in favor of the last revision.
    kept = max(reversed(current), key=lambda revision: revision["revision"])
    digest = revision_hash(kept)
    for pod in pods:
        metadata = pod["metadata"]
        # The pods are up to date, so only their label needs to change.
        if (metadata.get("labels") or {}).get(REVISION_HASH) != digest:
            patch = {"metadata": {"labels": {REVISION_HASH: digest}}}
            controller.client.patch("pods", metadata["name"], patch, metadata["namespace"], kind="merge")
    for revision in current:
        if revision is not kept:
            delete_revision(controller, revision)
    return kept


def clean_up(controller: Component, daemon_set: Object, old: Sequence[Object], pods: Iterable[Object]) -> None:
    """Delete unused revisions beyond revisionHistoryLimit, oldest first. Raises ApiError."""
    surplus = len(old) - daemon_set["spec"].get("revisionHistoryLimit", 10)
    if surplus <= 0:
        return
    # Keep revisions that pods still refer to.
    live = {(pod["metadata"].get("labels") or {}).get(REVISION_HASH, "") for pod in pods}
    for revision in sorted(old, key=lambda revision: revision["revision"]):
        if surplus <= 0:
            return
        if revision_hash(revision) not in live:
            delete_revision(controller, revision)
            surplus -= 1

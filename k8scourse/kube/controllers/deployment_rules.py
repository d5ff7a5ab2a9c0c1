"""Pure functions for Deployment replica calculations, revisions, and finding the new ReplicaSet.

Source: pkg/controller/deployment/util/deployment_util.go
"""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from k8scourse.kube.client.informers import Object
from k8scourse.kube.controllers.scaled_values import scaled_value
from k8scourse.kube.controllers.template_hash import equal_templates
from k8scourse.kube.machinery.timestamps import parse_time
from k8scourse.kube.machinery.well_known import (
    DESIRED_REPLICAS_ANNOTATION,
    LAST_APPLIED_ANNOTATION,
    MAX_REPLICAS_ANNOTATION,
    REVISION_ANNOTATION,
    REVISION_HISTORY_ANNOTATION,
)

ROLLBACK_TO = "deprecated.deployment.rollback.to"
# Most of these describe the Deployment and would be incorrect on a ReplicaSet.
NOT_COPIED = frozenset(
    {
        LAST_APPLIED_ANNOTATION,
        REVISION_ANNOTATION,
        REVISION_HISTORY_ANNOTATION,
        DESIRED_REPLICAS_ANNOTATION,
        MAX_REPLICAS_ANNOTATION,
        ROLLBACK_TO,
    }
)
"""Deployment annotations that are not copied to its ReplicaSets."""
HISTORY_LENGTH = 2000
"""The maximum length of the revision-history annotation, in characters."""
INT32_MAX = 2**31 - 1
"""Means unlimited for progressDeadlineSeconds and revisionHistoryLimit."""
_INTEGER = re.compile(r"[+-]?[0-9]+")


class Fenceposts(NamedTuple):
    """How far a rolling update may go above and below the desired replica count."""

    surge: int
    unavailable: int


def is_rolling(deployment: Object) -> bool:
    """Return whether the strategy is RollingUpdate."""
    return deployment["spec"]["strategy"]["type"] == "RollingUpdate"


def resolve_fenceposts(surge: int | str | None, unavailable: int | str | None, desired: int) -> Fenceposts:
    """Resolve maxSurge (rounded up) and maxUnavailable (rounded down) for *desired* pods. At least one is nonzero."""
    # Rounding favors availability.
    above = scaled_value(surge, desired, round_up=True)
    below = scaled_value(unavailable, desired, round_up=False)
    # If both were 0 after rounding, the rollout could never progress.
    return Fenceposts(above, 1 if above == below == 0 else below)


def _fenceposts(deployment: Object) -> Fenceposts:
    rolling = deployment["spec"]["strategy"].get("rollingUpdate") or {}
    return resolve_fenceposts(rolling.get("maxSurge"), rolling.get("maxUnavailable"), deployment["spec"]["replicas"])


def max_unavailable(deployment: Object) -> int:
    """Return how many pods may be unavailable during a rolling update."""
    replicas = deployment["spec"]["replicas"]
    return min(_fenceposts(deployment).unavailable, replicas) if is_rolling(deployment) and replicas else 0


def max_surge(deployment: Object) -> int:
    """Return how many pods may exist beyond spec.replicas during a rolling update."""
    return _fenceposts(deployment).surge if is_rolling(deployment) else 0


def total_replicas(sets: Iterable[Object]) -> int:
    """Return the sum of spec.replicas."""
    return sum(rs["spec"]["replicas"] for rs in sets)


def status_sum(sets: Iterable[Object], field: str) -> int:
    """Return the sum of a status field across ReplicaSets."""
    return sum((rs.get("status") or {}).get(field, 0) for rs in sets)


def available_replicas(rs: Object) -> int:
    """Return a ReplicaSet's status.availableReplicas."""
    return (rs.get("status") or {}).get("availableReplicas", 0)


def new_replicas(deployment: Object, sets: Sequence[Object], new: Object) -> int:
    """Return the next replica count for the *new* ReplicaSet in *sets* (NewRSNewReplicas)."""
    replicas, current = deployment["spec"]["replicas"], new["spec"]["replicas"]
    if not is_rolling(deployment):
        return replicas
    rolling = deployment["spec"]["strategy"].get("rollingUpdate") or {}
    # Like upstream, compute the limit here instead of calling `max_surge`.
    maximum = replicas + scaled_value(rolling.get("maxSurge"), replicas, round_up=True)
    headroom = maximum - total_replicas(sets)
    # At or above the surge limit, the new ReplicaSet keeps its size.
    return current if headroom <= 0 else current + min(headroom, replicas - current)


def is_saturated(deployment: Object, rs: Object | None) -> bool:
    """Return whether *rs* has all of the Deployment's replicas and all are available."""
    if rs is None:
        return False
    replicas = deployment["spec"]["replicas"]
    return (
        # The annotation shows whether the latest scaling was applied to this ReplicaSet.
        rs["spec"]["replicas"] == replicas and desired_replicas(rs) == replicas and available_replicas(rs) == replicas
    )


def desired_replicas(rs: Object) -> int | None:
    """Return the Deployment's size when *rs* was last scaled, or None if the annotation is missing or invalid."""
    return _int_annotation(rs, DESIRED_REPLICAS_ANNOTATION)


def _int_annotation(rs: Object, annotation: str) -> int | None:
    text = (rs["metadata"].get("annotations") or {}).get(annotation, "")
    # Users can edit annotations, so treat an invalid value as missing.
    return int(text) if text.isascii() and text.isdigit() and int(text) <= INT32_MAX else None


def replicas_annotations(deployment: Object) -> dict[str, str]:
    """Return the desired-replicas and max-replicas annotations for a ReplicaSet."""
    replicas = deployment["spec"]["replicas"]
    return {DESIRED_REPLICAS_ANNOTATION: str(replicas), MAX_REPLICAS_ANNOTATION: str(replicas + max_surge(deployment))}


def proportion(deployment: Object, rs: Object, to_add: int, added: int) -> int:
    """Return the share of *to_add* replicas (negative to remove) for *rs*, after *added* were already assigned.

    Source: GetReplicaSetProportion, getReplicaSetFraction.
    """
    size = rs["spec"]["replicas"]
    if not size or not to_add or to_add == added:
        return 0
    fraction, left = _fraction(deployment, rs, size), to_add - added
    # Rounding must not assign more than the remainder.
    return min(fraction, left) if to_add > 0 else max(fraction, left)


def _fraction(deployment: Object, rs: Object, size: int) -> int:
    replicas = deployment["spec"]["replicas"]
    if not replicas:
        return -size
    # Use the size at the last scaling, or the current size if the annotation is missing.
    before = _int_annotation(rs, MAX_REPLICAS_ANNOTATION) or (deployment.get("status") or {}).get("replicas", 0)
    if not before:
        return 0
    product = size * (replicas + max_surge(deployment))
    # Rounded half up, in whole numbers: floating point could differ from Go's result.
    return (2 * product + before) // (2 * before) - size


def creation_order(rs: Object) -> tuple[int, str]:
    """Return a key that sorts ReplicaSets by creation time, then name (ReplicaSetsByCreationTimestamp)."""
    return parse_time(rs["metadata"]["creationTimestamp"]), rs["metadata"]["name"]


def find_new(deployment: Object, sets: Iterable[Object]) -> Object | None:
    """Return the oldest ReplicaSet with the Deployment's template, or None (FindNewReplicaSet)."""
    template = deployment["spec"]["template"]
    # Any other ReplicaSets with the same template are treated as old.
    return next(
        (rs for rs in sorted(sets, key=creation_order) if equal_templates(rs["spec"]["template"], template)), None
    )


def revision(obj: Object) -> int | None:
    """Return the revision annotation as an integer: 0 if it is missing, or None if it is invalid."""
    return parse_integer((obj["metadata"].get("annotations") or {}).get(REVISION_ANNOTATION, "0"))


def parse_integer(text: str | None) -> int | None:
    """Parse an integer, or return None if *text* is not one."""
    return int(text) if text is not None and _INTEGER.fullmatch(text) else None


def max_revision(sets: Iterable[Object]) -> int:
    """Return the highest revision in *sets*, or 0 if there is none."""
    return max((revision(rs) or 0 for rs in sets), default=0)


def new_annotations(deployment: Object, rs: Object, new_revision: int) -> dict[str, str]:
    """Return the annotations for the new ReplicaSet at *new_revision* or later (SetNewReplicaSetAnnotations).

    The Deployment's annotations are copied, and a replaced revision number is appended to revision-history.
    """
    annotations = dict(rs["metadata"].get("annotations") or {})
    # Copying user annotations is how `rollout history` gets the change-cause.
    own = deployment["metadata"].get("annotations") or {}
    annotations.update({name: value for name, value in own.items() if name not in NOT_COPIED})
    before = annotations.get(REVISION_ANNOTATION)
    # Leave an invalid revision annotation unchanged.
    if before and not _INTEGER.fullmatch(before):
        return annotations
    # A reused ReplicaSet gets the newest revision, and its previous number is added to the history.
    if int(before or 0) < new_revision:
        annotations[REVISION_ANNOTATION] = str(new_revision)
        if before is not None:
            annotations[REVISION_HISTORY_ANNOTATION] = _append_history(
                annotations.get(REVISION_HISTORY_ANNOTATION, ""), before
            )
    return annotations


def _append_history(history: str, before: str) -> str:
    """Append *before* to *history*, dropping the oldest revisions if it becomes too long."""
    if not history:
        return before
    kept = history.split(",")
    # Drop whole entries from the front.
    while kept and len(",".join([*kept, before])) > HISTORY_LENGTH:
        kept.pop(0)
    return ",".join([*kept, before])


def progress_deadline(deployment: Object) -> int | None:
    """Return spec.progressDeadlineSeconds, or None if the deadline is disabled."""
    deadline = deployment["spec"].get("progressDeadlineSeconds")
    return None if deadline == INT32_MAX else deadline


def is_complete(deployment: Object, status: Object) -> bool:
    """Return whether all replicas are updated and available and no old ones remain (DeploymentComplete)."""
    replicas = deployment["spec"]["replicas"]
    # Check observedGeneration, because the status may describe a previous spec.
    return (
        status.get("updatedReplicas", 0) == replicas
        and status.get("replicas", 0) == replicas
        and status.get("availableReplicas", 0) == replicas
        and status.get("observedGeneration", 0) >= deployment["metadata"].get("generation", 0)
    )


def is_progressing(before: Object, status: Object) -> bool:
    """Return whether *status* shows progress since *before* (DeploymentProgressing)."""
    # Removing old pods also counts as progress.
    old_before = before.get("replicas", 0) - before.get("updatedReplicas", 0)
    old = status.get("replicas", 0) - status.get("updatedReplicas", 0)
    return old < old_before or any(
        status.get(field, 0) > before.get(field, 0)
        for field in ("updatedReplicas", "readyReplicas", "availableReplicas")
    )

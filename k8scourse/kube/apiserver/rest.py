"""Create, update, and delete logic shared by all kinds.

Source: staging/src/k8s.io/apiserver/pkg/registry/rest/{meta,create,update,delete}.go and generic/registry/store.go
"""

from collections.abc import Mapping
from typing import Any

from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery import field, status
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time, parse_time
from k8scourse.simulation.names import NameGenerator

FOREGROUND = "foregroundDeletion"
"""Finalizers that control how the garbage collector handles dependents."""
ORPHAN = "orphan"
NANOSECONDS = 1_000_000_000
MAX_GENERATED_BASE = 63 - 5
"""Names have 63 characters at most and the suffix has 5 (names/generate.go)."""

CONFLICT_TEXT = "the object has been modified; please apply your changes to the latest version and try again"
# Fields that only the server may set on a new object.
_SYSTEM_FIELDS = ("selfLink", "deletionTimestamp", "deletionGracePeriodSeconds", "resourceVersion", "managedFields")
# Fields that an update cannot change. Clients may omit them or send stale values.
_KEPT_FIELDS = ("uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "generation")


def match_namespace(obj: Object, resource: ResourceInfo, namespace: str) -> None:
    """Put *obj* into the request's namespace; raises ApiError 400 when it names another one."""
    metadata = obj.setdefault("metadata", {})
    if not resource.namespaced:
        # Silently dropped, as upstream does.
        metadata.pop("namespace", None)
    elif (metadata.get("namespace") or namespace) != namespace:
        raise status.bad_request(
            "the namespace of the provided object does not match the namespace sent on the request"
        )
    else:
        metadata["namespace"] = namespace


def fill_system_fields(obj: Object, now: int, names: NameGenerator, resource: ResourceInfo) -> None:
    """Set a new object's generated name, uid, and creationTimestamp. *now* is in nanoseconds since the epoch."""
    metadata = obj["metadata"]
    for name in _SYSTEM_FIELDS:
        metadata.pop(name, None)
    namespace = metadata.get("namespace", "")
    if metadata.get("generateName") and not metadata.get("name"):
        base = metadata["generateName"]
        # Truncate a long prefix to keep the name valid.
        metadata["name"] = base[:MAX_GENERATED_BASE] + names.suffix("generateName", namespace, resource.kind, base)
    metadata["creationTimestamp"] = format_time(now)
    # Ignore a client-supplied uid so that a recreated object is distinguishable from its predecessor.
    metadata["uid"] = names.uid(namespace, resource.kind, metadata.get("name", ""))


def carry_system_fields(new: Object, old: Object, resource: ResourceInfo, key: str, *, unconditional: bool) -> None:
    """Check an update's uid and resourceVersion, and copy the system fields from the stored object.

    Raises ApiError 409 on a mismatch, or 422 if a required resourceVersion is missing.
    """
    metadata, before = new["metadata"], old["metadata"]
    version, uid = metadata.get("resourceVersion", ""), metadata.get("uid")
    # A different uid means that the object was recreated, even if the version matches.
    if uid and uid != before["uid"]:
        text = (
            f"StorageError: invalid object, Code: 4, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: "
            f"Precondition failed: UID in precondition: {uid}, UID in object meta: {before['uid']}"
        )
        raise status.conflict(resource.group_resource, before["name"], text)
    # Optimistic concurrency: a client with a stale version must read the object again and retry.
    if version and version != before["resourceVersion"]:
        raise status.conflict(resource.group_resource, before["name"], CONFLICT_TEXT)
    # An update without a resourceVersion is unconditional, which some kinds do not allow.
    if not version and not unconditional:
        error = field.invalid("metadata.resourceVersion", 0, "must be specified for an update")
        # registry/store.go names the resource instead of the kind in this one error.
        raise status.invalid(resource.group_resource, before["name"], [error])
    for name in _KEPT_FIELDS:
        if name in before:
            metadata[name] = before[name]
        else:
            metadata.pop(name, None)
    metadata.pop("managedFields", None)
    metadata.pop("selfLink", None)
    # Keep the stored version for comparison. The write assigns a new one.
    metadata["resourceVersion"] = before["resourceVersion"]


def check_preconditions(obj: Object, resource: ResourceInfo, options: Mapping[str, Any]) -> None:
    """Check the preconditions of DeleteOptions; raises ApiError 409."""
    requested = options.get("preconditions") or {}
    metadata = obj["metadata"]
    uid, version = requested.get("uid"), requested.get("resourceVersion")
    if uid is not None and uid != metadata["uid"]:
        text = (
            f"the UID in the precondition ({uid}) does not match the UID in record ({metadata['uid']}). "
            "The object might have been deleted and then recreated"
        )
    elif version is not None and version != metadata["resourceVersion"]:
        text = (
            f"the ResourceVersion in the precondition ({version}) does not match the ResourceVersion in record "
            f"({metadata['resourceVersion']}). The object might have been modified"
        )
    else:
        return
    raise status.conflict(resource.group_kind, metadata["name"], text)


def mark_deleted(obj: Object, now: int, grace_seconds: int) -> Object:
    """Return a copy of *obj* marked for deletion in *grace_seconds*, with its generation incremented."""
    metadata = dict(obj["metadata"])
    # The timestamp is the end of the grace period, not the time of the request.
    metadata["deletionTimestamp"] = format_time(now + grace_seconds * NANOSECONDS)
    metadata["deletionGracePeriodSeconds"] = grace_seconds
    # Deletion is a change to the desired state.
    if metadata.get("generation", 0) > 0:
        metadata["generation"] += 1
    return {**obj, "metadata": metadata}


def shorten_grace(obj: Object, now: int, grace_seconds: int) -> Object | None:
    """Return a copy of a terminating *obj* with a shorter grace period, or None if it is not shorter.

    A deadline in the past is moved to now, and a nonzero grace period is then set to one second.
    """
    metadata = dict(obj["metadata"])
    before = metadata["deletionGracePeriodSeconds"]
    # A grace period can only be shortened.
    if grace_seconds >= before:
        return None
    # The grace period is measured from the original delete request.
    began = parse_time(metadata["deletionTimestamp"]) - before * NANOSECONDS
    ends = began + grace_seconds * NANOSECONDS
    if ends < now:
        ends = now
        grace_seconds = 1 if grace_seconds else 0
    metadata["deletionTimestamp"] = format_time(ends)
    metadata["deletionGracePeriodSeconds"] = grace_seconds
    return {**obj, "metadata": metadata}


def collection_finalizers(obj: Object, options: Mapping[str, Any], default_policy: str | None) -> list[str]:
    """Return the object's finalizers after applying the propagation policy in *options* (DeleteOptions).

    Source: store.go deletionFinalizersForGarbageCollection, shouldOrphanDependents, shouldDeleteDependents.
    """
    before: list[str] = list(obj["metadata"].get("finalizers") or ())
    policy = options.get("propagationPolicy")
    # The deprecated boolean option. Validation ensures that propagationPolicy is not also set.
    if options.get("orphanDependents") is not None:
        policy = "Orphan" if options["orphanDependents"] else "Background"
    # An existing finalizer takes precedence over the default policy.
    if policy is None and ORPHAN in before:
        policy = "Orphan"
    elif policy is None and FOREGROUND in before:
        policy = "Foreground"
    elif policy is None:
        policy = default_policy
    # The two finalizers are mutually exclusive.
    after = [finalizer for finalizer in before if finalizer not in (ORPHAN, FOREGROUND)]
    if policy == "Orphan":
        after.append(ORPHAN)
    if policy == "Foreground":
        after.append(FOREGROUND)
    return after


def deletable(obj: Object) -> bool:
    """Return whether a terminating object can be removed after an update (store.go ShouldDeleteDuringUpdate)."""
    metadata = obj["metadata"]
    return (
        "deletionTimestamp" in metadata
        and not metadata.get("finalizers")
        # The kubelet sets a grace period of 0 once the containers have stopped.
        and not metadata.get("deletionGracePeriodSeconds")
    )

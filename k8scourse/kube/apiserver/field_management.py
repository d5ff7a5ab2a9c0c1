"""Identification of a request's field manager, and updates to field ownership.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go (managerOrUserAgent) and
staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/fieldmanager.go
"""

from functools import lru_cache
from typing import Any

from k8scourse.kube.apiserver.managed_fields.entries import decode, encode, is_reset
from k8scourse.kube.apiserver.managed_fields.field_sets import FieldSet
from k8scourse.kube.apiserver.managed_fields.kinds import ignored_fields
from k8scourse.kube.apiserver.managed_fields.managers import APPLY, UPDATE, Managers, Writer, update_managers
from k8scourse.kube.apiserver.managed_fields.ownership import FieldOwnership, KindSchema
from k8scourse.kube.apiserver.managed_fields.walking import compare
from k8scourse.kube.apiserver.patching import MAX_MANAGER_LENGTH
from k8scourse.kube.apiserver.request import APPLY_PATCH, PROTOBUF
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.machinery.objects import Object

_MANAGED_FIELDS = "managedFields"
UNKNOWN_MANAGER = "unknown"
_KUBELET, _CONTROLLER_MANAGER = "kubelet", "kube-controller-manager"


def writer_of(call: RequestContext) -> Writer:
    """Return the manager, operation, version and subresource of a write."""
    # The manager defaults to the client program's name, such as "kubelet".
    request = call.request
    operation = APPLY if request.content_type == APPLY_PATCH else UPDATE
    manager = request.query.get("fieldManager") or _program(request.headers.get("user-agent", ""), request.user)
    return _writer(manager, operation, call.resource.group_version, call.info.subresource)


# Interning the few distinct writers saves memory in the history.
@lru_cache(maxsize=4096)
def _writer(manager: str, operation: str, api_version: str, subresource: str) -> Writer:
    return Writer(manager, operation, api_version, subresource)


@lru_cache(maxsize=4096)
def _program(user_agent: str, user: str) -> str:
    """Return the client program's name, from the user agent or from the component that runs as *user*."""
    if user_agent:
        # Up to the slash: kubectl/v1.36.0 (linux/amd64) is "kubectl".
        return "".join(filter(str.isprintable, user_agent.partition("/")[0]))[:MAX_MANAGER_LENGTH] or UNKNOWN_MANAGER
    # Simulated components send no user agent, so use the name of the real binary.
    if user.startswith("system:node:"):
        return _KUBELET
    if user.startswith("system:serviceaccount:kube-system:"):
        return _CONTROLLER_MANAGER
    return user.removeprefix("system:") if user.startswith("system:kube-") else UNKNOWN_MANAGER


def reset_fields(resource: ResourceInfo, subresource: str) -> FieldSet:
    """Return the fields that a write to *resource* or its *subresource* cannot change."""
    return ignored_fields(resource.group_resource, subresource, has_status="status" in resource.subresources)


def requested_managers(call: RequestContext, obj: Object) -> Managers | None:
    """Return the managers that the request sets in metadata.managedFields, or None.

    Invalid entries and entries in subresource requests are ignored.
    """
    entries = obj["metadata"].get("managedFields")
    # Only components send protobuf, and they never set managedFields.
    if entries is None or call.info.subresource or call.request.content_type == PROTOBUF:
        return None
    # An empty list resets field ownership.
    if is_reset(entries):
        return {}
    try:
        return decode(entries) or None
    # Invalid managedFields are ignored and must not fail the write.
    except ValueError, AttributeError, TypeError:
        return None


def ownership_for_create(call: RequestContext, obj: Object) -> FieldOwnership:
    """Return the field ownership for a new object. *obj* is the object before admission."""
    writer, now, without = writer_of(call), call.server.engine.now, reset_fields(call.resource, "")
    # Fast path: Events are about 40% of component writes, and admission does not modify them.
    if call.resource.group_resource == "events" and call.request.content_type == PROTOBUF:
        return FieldOwnership.for_unmodified_creation(writer, now, obj, without)
    given = requested_managers(call, obj)
    # Field sets are computed lazily, because the managers of most objects are never read.
    ownership = FieldOwnership.for_creation(writer, now, obj, without)
    if not given:
        return ownership
    kind = call.server.kind_of(call.resource)
    # Compared with an empty object of the kind, so that every field of the new one counts as changed.
    change = compare(kind.empty(obj["apiVersion"], obj["kind"]), obj, kind.shape)
    return FieldOwnership.from_managers(update_managers(given, writer, now, change, without))


def stored_ownership(call: RequestContext, obj: Object) -> FieldOwnership | None:
    """Return the ownership record stored with *obj*."""
    metadata = obj["metadata"]
    return call.server.storage.ownership(call.resource.group_resource, metadata.get("namespace", ""), metadata["name"])


def current_managers(call: RequestContext, obj: Object) -> Managers:
    """Return the field managers of the stored *obj*."""
    ownership = stored_ownership(call, obj)
    return {} if ownership is None else ownership.managers(call.server.kind_of(call.resource))


def changes_managers(call: RequestContext, old: Object, given: Managers | None) -> bool:
    """Return whether the requested managers differ from those of *old*, ignoring timestamps."""
    return given is not None and not equal_ignoring_timestamps(given, current_managers(call, old))


def patch_base(call: RequestContext, old: Object, patch: Any) -> Object:
    """Return the object to patch, including managedFields only if the patch mentions them."""
    # A substring check is enough to skip the expensive computation for most patches.
    if _MANAGED_FIELDS not in str(patch):
        return old
    return with_managed_fields(old, stored_ownership(call, old), call.server.kind_of(call.resource))


def ownership_for_update(
    call: RequestContext, before: Object, after: Object, given: Managers | None, *, applied: bool = False
) -> FieldOwnership | None:
    """Return the field ownership after an update, or None if the object's managers are not tracked.

    *given* contains the managers set by the request or, if *applied* is true, computed by server-side apply.
    """
    # Server-side apply has already computed the managers and handled conflicts.
    if applied and given is not None:
        return FieldOwnership.from_managers(given)
    writer, now = writer_of(call), call.server.engine.now
    without = reset_fields(call.resource, call.info.subresource)
    kind = call.server.kind_of(call.resource)
    if given is not None:
        # The request reset field ownership.
        if not given:
            return FieldOwnership.from_managers({})
        return FieldOwnership.from_managers(
            update_managers(given, writer, now, compare(before, after, kind.shape), without)
        )
    ownership = stored_ownership(call, before)
    return None if ownership is None else ownership.changed(writer, now, before, after, without, kind)


def equal_ignoring_timestamps(one: Managers, other: Managers) -> bool:
    """Compare two sets of managers, ignoring timestamps (ignoreManagedFieldsTimestampsTransformer)."""
    if one.keys() != other.keys():
        return False
    # A new timestamp alone must not cause a write, or every repeated apply would trigger watch events.
    return all(share._replace(time=0) == other[writer]._replace(time=0) for writer, share in one.items())


def with_managed_fields(obj: Object, ownership: FieldOwnership | None, kind: KindSchema) -> Object:
    """Return *obj* with metadata.managedFields populated."""
    managers = {} if ownership is None else ownership.managers(kind)
    if not managers:
        return obj
    return {**obj, "metadata": {**obj["metadata"], "managedFields": encode(managers)}}

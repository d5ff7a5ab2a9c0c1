"""Handles create, update, patch and delete: defaulting, admission, validation and storage.

Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,patch,delete}.go and
registry/generic/registry/store.go
"""

import json
from collections.abc import Callable, Mapping
from typing import Any

from k8scourse.kube.apiserver import field_management, rest, service_storage
from k8scourse.kube.apiserver.admission import Attributes, admission_chain
from k8scourse.kube.apiserver.admission.simulator_limit import check_pod_counts
from k8scourse.kube.apiserver.authorization import escalation
from k8scourse.kube.apiserver.authorization.additional_checks import check_creation
from k8scourse.kube.apiserver.decode import STRICT, WARN, cannot_be_handled, decode
from k8scourse.kube.apiserver.delete_options import read_delete_options
from k8scourse.kube.apiserver.managed_fields.managers import Managers
from k8scourse.kube.apiserver.managed_fields.ownership import FieldOwnership
from k8scourse.kube.apiserver.owner_references import drop_repeated_owners
from k8scourse.kube.apiserver.patch_errors import patch_error
from k8scourse.kube.apiserver.patching import apply_patch, check_options, read_patch
from k8scourse.kube.apiserver.request import APPLY_PATCH, PROTOBUF
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.apiserver.server_side_apply import apply
from k8scourse.kube.apiserver.server_state import ServerState
from k8scourse.kube.apiserver.storage import object_key
from k8scourse.kube.kinds.catalog import default_object
from k8scourse.kube.kinds.conversion import convert
from k8scourse.kube.kinds.pod_spec.profile_annotations import adopt_app_armor_annotations
from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kinds.strategy import Strategy
from k8scourse.kube.kinds.validation.object_meta import check_metadata_update, validate_object_meta
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.field import FieldError
from k8scourse.kube.machinery.json_body import go_error_message, parse_json
from k8scourse.kube.machinery.objects import Object

VERSION_ON_CREATE = "resourceVersion should not be set on objects to be created"
"""storage/etcd3/store.go Create."""

# These run between admission and validation, as in Store.Create: IP addresses must be allocated before they are
# validated, and roles must be final before the escalation check.
BEGIN_CREATE: Mapping[str, Callable[[RequestContext, Object], None]] = {
    **escalation.CHECKS,
    "services": service_storage.begin_create,
    "pods": lambda call, pod: call.warnings.extend(adopt_app_armor_annotations(pod)),
}
BEGIN_UPDATE: Mapping[str, Callable[[RequestContext, Object, Object], None]] = {
    **escalation.CHECKS,
    "services": service_storage.begin_update,
}
"""Per-resource hooks that run between admission and validation (Store.BeginCreate, BeginUpdate)."""


def mutating_admission(attributes: Attributes) -> None:
    """Run the mutating admission plugins. Raises ApiError."""
    for name, admit in admission_chain("admit", attributes.resource.group_resource):
        if name not in attributes.disabled_plugins:
            admit(attributes)


def validating_admission(attributes: Attributes) -> None:
    """Run the validating admission plugins. Raises ApiError."""
    for name, validate in admission_chain("validate", attributes.resource.group_resource):
        if name not in attributes.disabled_plugins:
            validate(attributes)
    check_pod_counts(attributes)


def read_body(call: RequestContext, body: Any) -> Object:
    """Decode the body into an object that the caller may modify, and apply defaults. Raises ApiError 400."""
    resource = call.resource
    request = call.request
    # Fast path for status updates from kubelets and controllers, the most frequent writes.
    if request.content_type == PROTOBUF and call.info.subresource == "status":
        # Fields outside the status come from the stored object, so they need no copying or defaulting.
        found = body.get("status") or {}
        obj = {**body, "metadata": dict(body["metadata"]), "status": found if request.fresh else copy_json(found)}
        obj["apiVersion"], obj["kind"] = resource.group_version, resource.kind
        return obj
    # Typed clients cannot send unknown fields, so skip decoding.
    if request.content_type == PROTOBUF:
        obj = body if request.fresh else copy_json(body)
        obj["apiVersion"], obj["kind"] = resource.group_version, resource.kind
    else:
        mode = call.request.query.get("fieldValidation") or "Warn"
        obj = decode_for(call, parse_body(body), mode)
    set_defaults(obj, call)
    drop_repeated_owners(call, obj)
    # Owners are deduplicated after defaulting because upstream compares complete references.
    return obj


def parse_body(body: Any) -> Object:
    """Parse a body as a JSON object without schema validation. Raises ApiError 400."""
    value = _parse(body) if isinstance(body, str) else body
    if not isinstance(value, dict):
        raise status.bad_request(
            "the body of the request was in an unknown format - accepted media types include: application/json"
        )
    return value


def decode_for(call: RequestContext, body: Any, mode: str) -> Object:
    """Decode *body* as the request's resource, pruning unknown fields from custom resources.

    Adds warnings to the request. Raises ApiError 400.
    """
    resource = call.resource
    obj, warnings = decode(body, resource, call.server.schemas, mode)
    custom = call.server.custom_resources.version(resource)
    if custom is not None:
        # Built-in types need no pruning, because decoding already drops their unknown fields.
        unknown = [f'unknown field "{path}"' for path in custom.prune(obj)]
        if unknown and mode == STRICT:
            text = f"strict decoding error: {', '.join(unknown)}"
            raise cannot_be_handled(resource.group_version, resource.kind, resource.kind, text)
        warnings = [*warnings, *(unknown if mode == WARN else ())]
    call.warnings.extend(warnings)
    return obj


def _parse(text: str) -> Any:
    try:
        # kubectl or the HTTP server has already converted YAML to JSON.
        return parse_json(text)
    except json.JSONDecodeError as error:
        text = f"couldn't get version/kind; json parse error: {go_error_message(error)}"
        raise status.bad_request(text) from None


def set_defaults(obj: Object, call: RequestContext) -> None:
    """Apply defaults to *obj* in place."""
    _set_defaults(obj, call.server, call.resource)


def with_defaults(server: ServerState, resource: ResourceInfo, body: Any) -> Object:
    """Return a manifest as the server has it before admission. Raises ApiError 400."""
    obj, _ = decode(body, resource, server.schemas)
    _set_defaults(obj, server, resource)
    return obj


def _set_defaults(obj: Object, server: ServerState, resource: ResourceInfo) -> None:
    custom = server.custom_resources.version(resource)
    if custom is not None:
        custom.set_defaults(obj)
        return
    group, kind = resource.group, resource.kind
    default_object(group, kind, obj)
    # Some fields are stored in a different form than they are submitted.
    convert(obj, group, kind)


def create(call: RequestContext) -> Object:
    """Create the object in the request body. Raises ApiError."""
    obj = read_body(call, call.request.body)
    # Upstream returns 500 if a new object has a resourceVersion.
    if (obj.get("metadata") or {}).get("resourceVersion") not in (None, "", "0"):
        raise status.failure(500, "", VERSION_ON_CREATE)
    return create_object(call, obj)


def create_object(call: RequestContext, obj: Object, managers: Managers | None = None) -> Object:
    """Create the decoded *obj*, taking ownership of it. *managers* are computed if not given. Raises ApiError."""
    server, resource = call.server, call.resource
    rest.match_namespace(obj, resource, call.namespace)
    # Recorded before admission, as upstream does (create.go), so fields added by plugins have no manager.
    call.ownership = (
        field_management.ownership_for_create(call, obj) if managers is None else FieldOwnership.from_managers(managers)
    )
    is_unnamed = not obj["metadata"].get("name")
    rest.fill_system_fields(obj, server.engine.now, call.names, resource)
    # A real server also tries another name. The copy of a simulated cluster would generate each of its names again.
    while is_unnamed and server.storage.get(resource.group_resource, call.namespace, obj["metadata"].get("name", "")):
        del obj["metadata"]["name"]
        rest.fill_system_fields(obj, server.engine.now, call.names, resource)
    attributes = call.admission_attributes("CREATE", obj, None)
    # A real server generates the name after mutating admission (rest.BeforeCreate), so errors use generateName.
    attributes.is_unnamed = is_unnamed
    mutating_admission(attributes)
    attributes.is_unnamed = False
    begin = BEGIN_CREATE.get(resource.group_resource)
    if begin is not None:
        begin(call, obj)
    strategy = server.strategy_of(resource)
    strategy.prepare_for_create(obj)
    # Generic metadata validation runs only if kind-specific validation passes, which may check the name more strictly.
    errors = strategy.validate(obj) or validate_object_meta(obj, resource)
    if errors:
        raise status.invalid(resource.group_kind, obj["metadata"].get("name", ""), errors)
    call.warnings.extend(strategy.warnings_on_create(obj))
    # An update or apply that creates an object also needs the create permission.
    check_creation(call)
    validating_admission(attributes)
    metadata = obj["metadata"]
    # A name conflict is reported only if the object is otherwise valid.
    taken = server.storage.get(resource.group_resource, metadata.get("namespace", ""), metadata["name"])
    if taken is not None:
        raise _name_conflict_error(resource, obj, taken)
    if call.dry_run:
        return obj
    return server.storage.write(resource.group_resource, obj, call.ownership)


def _name_conflict_error(resource: ResourceInfo, obj: Object, taken: Object) -> status.ApiError:
    """Return the 409 for a name conflict, noting if the existing object is being deleted (store.go create)."""
    name = obj["metadata"]["name"]
    is_generated = bool(obj["metadata"].get("generateName"))
    # With a generated name, the client should simply try again.
    make_error = status.generate_name_conflict if is_generated else status.already_exists
    error = make_error(resource.group_resource, name)
    if "deletionTimestamp" in taken["metadata"]:
        return status.ApiError({**error.status, "message": f"object is being deleted: {error.message}"})
    return error


def update(call: RequestContext) -> tuple[int, Object]:
    """Replace the object with the request body, or create it if the kind allows that. Raises ApiError."""
    obj = read_body(call, call.request.body)
    name = check_name(call, obj)
    old = call.server.storage.get(call.resource.group_resource, call.namespace, name)
    if old is None:
        # Only a few kinds let a PUT create them (leases and events, for instance).
        if call.server.strategy_of(call.resource).allow_create_on_update and not call.info.subresource:
            return 201, create_object(call, obj)
        raise status.not_found(call.resource.group_resource, name)
    return 200, replace(call, obj, old)


def patch(call: RequestContext) -> tuple[int, Object]:
    """Patch the stored object, or apply a configuration to it, which may create it; raises ApiError."""
    check_options(call)
    if call.request.content_type == APPLY_PATCH:
        return _apply(call)
    change = read_patch(call.request.body, call.request.content_type)
    # The patch applies to the current object, so it conflicts only if it specifies a resourceVersion.
    old = call.server.read(call.resource, call.namespace, call.info.name)
    current = field_management.patch_base(call, old, change)
    patched = apply_patch(current, change, call.request.content_type, call.server.schema_of(call.resource))
    return 200, replace(call, _decode_patched(call, patched, change), old)


def _apply(call: RequestContext) -> tuple[int, Object]:
    """Run server-side apply: merge the configuration into the live object and take ownership of its fields."""
    outcome = apply(call)
    mode = "Ignore"  # the fields were already validated against the schema
    obj = decode_for(call, outcome.obj, mode)
    set_defaults(obj, call)
    drop_repeated_owners(call, obj, patched=True)
    check_name(call, obj)
    # Applying a nonexistent object creates it.
    if outcome.live is None:
        return 201, create_object(call, obj, outcome.managers)
    return 200, replace(call, obj, outcome.live, outcome.managers)


def _decode_patched(call: RequestContext, patched: Object, change: Any) -> Object:
    """Decode the patched object. As upstream, an unknown field is reported as a 422 error about the patch."""
    mode = call.request.query.get("fieldValidation") or "Warn"
    try:
        obj = decode_for(call, patched, mode)
    except status.ApiError as error:
        raise patch_error(error, change, patched, call.request.content_type) from None
    set_defaults(obj, call)
    drop_repeated_owners(call, obj, patched=True)
    check_name(call, obj)
    return obj


def check_name(call: RequestContext, obj: Object) -> str:
    """Return the name of *obj*. Raises ApiError 400 if its name or namespace differs from the URL (rest.go
    checkName).
    """
    rest.match_namespace(obj, call.resource, call.namespace)
    name: str = obj["metadata"].get("name") or ""
    if not name:
        text = f"the name of the object ({call.info.name} based on URL) was undeterminable: name must be provided"
        raise status.bad_request(text)
    if name != call.info.name:
        text = f"the name of the object ({name}) does not match the name on the URL ({call.info.name})"
        raise status.bad_request(text)
    return name


def replace(call: RequestContext, obj: Object, old: Object, managers: Managers | None = None) -> Object:
    """Replace *old* with *obj*, taking ownership of *obj* and skipping no-op writes. Raises ApiError.

    *managers* are the field managers computed by server-side apply, if any.
    """
    server, resource = call.server, call.resource
    strategy = server.strategy_of(resource)
    # Read these first, because carrying over the system fields drops managedFields.
    given = field_management.requested_managers(call, obj) if managers is None else managers
    rest.match_namespace(obj, resource, call.namespace)
    key = object_key(resource.group_resource, call.namespace, old["metadata"]["name"])
    # The UID is a precondition only for PUT. In a patch, a different UID is an attempt to change it
    # (handlers/patch.go).
    changes_uid = call.request.method == "PATCH" and obj["metadata"].get("uid") != old["metadata"]["uid"]
    patched_uid = obj["metadata"].pop("uid", None) if changes_uid else None
    rest.carry_system_fields(obj, old, resource, key, unconditional=strategy.allow_unconditional_update)
    if patched_uid:
        obj["metadata"]["uid"] = patched_uid
    attributes = call.admission_attributes("UPDATE", obj, old)
    mutating_admission(attributes)
    # Subresource updates do not allocate anything.
    begin = BEGIN_UPDATE.get(resource.group_resource)
    if begin is not None and not call.info.subresource:
        begin(call, obj, old)
    errors = _prepare_and_validate(call, strategy, obj, old)
    if errors:
        raise status.invalid(resource.group_kind, old["metadata"]["name"], errors)
    if call.info.subresource != "status":
        call.warnings.extend(strategy.warnings_on_update(obj, old))
    validating_admission(attributes)
    # A no-op update creates no revision and no watch event, so controllers that rewrite the same state do not loop.
    same = obj == old and not field_management.changes_managers(call, old, given)
    # After key rotation, even a no-op write re-encrypts the object (etcd3/store.go: origState.stale).
    if same and call.server.storage.encryption.is_stale(
        call.resource.group_resource, int(old["metadata"]["resourceVersion"])
    ):
        same = False
    if same:
        call.ownership = field_management.stored_ownership(call, old)
    else:
        call.ownership = field_management.ownership_for_update(call, old, obj, given, applied=managers is not None)
    if call.dry_run or same:
        return obj
    # The last finalizer is gone: the update becomes a deletion.
    if rest.deletable(obj) and _was_blocked_by_finalizers(resource, obj, old):
        server.storage.remove(resource.group_resource, call.namespace, old["metadata"]["name"])
        return obj
    return server.storage.write(resource.group_resource, obj, call.ownership)


def _was_blocked_by_finalizers(resource: ResourceInfo, obj: Object, old: Object) -> bool:
    """Return whether finalizers blocked deletion until this update. Namespaces also have finalizers in their spec."""
    if resource.kind == "Namespace":
        return not (obj.get("spec") or {}).get("finalizers")
    # A terminating object without finalizers is waiting for its grace period, which an update does not end.
    return bool(old["metadata"].get("finalizers"))


def _prepare_and_validate(call: RequestContext, strategy: Strategy, obj: Object, old: Object) -> list[FieldError]:
    prepare, validate = strategy.prepare_for_update, strategy.validate_update
    rules = strategy.subresources.get(call.info.subresource)
    # Each subresource restricts which fields may change.
    if call.info.subresource == "status":
        prepare, validate = strategy.prepare_for_status_update, strategy.validate_status_update
    elif rules is not None:
        prepare, validate = rules.prepare, rules.validate
    prepare(obj, old)
    # The stored metadata is already valid, and most updates do not change it.
    if obj["metadata"] == old["metadata"]:
        return validate(obj, old)
    errors = validate_object_meta(obj, call.resource)
    errors += check_metadata_update(obj["metadata"], old["metadata"], any_finalizer=True)
    return errors + validate(obj, old)


def delete(call: RequestContext) -> Object:
    """Delete the object immediately, gracefully, or after its finalizers are removed. Raises ApiError."""
    options = read_delete_options(call.request)
    # Warn even if the object does not exist.
    _warn_of_propagation(call, options)
    obj = call.server.read(call.resource, call.namespace, call.info.name)
    return delete_object(call, obj, options)


def _warn_of_propagation(call: RequestContext, options: Object) -> None:
    """Warn if no propagation policy is given and the kind's default is likely to be unexpected."""
    text = call.server.strategy_of(call.resource).propagation_warning
    if text and options.get("propagationPolicy") is None and options.get("orphanDependents") is None:
        call.warnings.append(text)


def delete_object(call: RequestContext, obj: Object, options: Object) -> Object:
    """Start or finish deleting *obj*. Return the terminating object, or a success Status."""
    server, resource = call.server, call.resource
    rest.check_preconditions(obj, resource, options)
    attributes = call.admission_attributes("DELETE", None, obj, options)
    mutating_admission(attributes)
    validating_admission(attributes)
    # There are three outcomes: keep waiting, store an update, or remove the object now.
    changed, graceful = _begin_deletion(call, obj, options)
    if graceful and changed is None:
        return obj
    if changed is not None:
        return changed if call.dry_run else server.storage.write(resource.group_resource, changed)
    if not call.dry_run:
        server.storage.remove(resource.group_resource, call.namespace, obj["metadata"]["name"])
    return _deleted_status(call, obj)


def _begin_deletion(call: RequestContext, obj: Object, options: Object) -> tuple[Object | None, bool]:
    """Return the updated object to store (or None) and whether its removal must wait."""
    now, metadata = call.server.engine.now, obj["metadata"]
    strategy = call.server.strategy_of(call.resource)
    # Only pods have a grace period.
    grace = strategy.graceful_deletion(obj, options)
    finalizers = rest.collection_finalizers(obj, options, strategy.default_propagation)
    before = metadata.get("finalizers") or []
    terminating = "deletionTimestamp" in metadata
    changed: Object | None = None
    waits = False
    # A repeated deletion, for example with `--force --grace-period=0`.
    if terminating and metadata.get("deletionGracePeriodSeconds"):
        requested = options.get("gracePeriodSeconds")
        changed = None if requested is None else rest.shorten_grace(obj, now, requested)
        if changed is None:
            return None, True
        waits = True
        # With no grace period and no finalizers, remove the object without waiting for the kubelet.
        if not changed["metadata"]["deletionGracePeriodSeconds"] and not finalizers:
            return None, False
    elif not terminating and grace:
        changed, waits = rest.mark_deleted(obj, now, grace), True
    if finalizers != before:
        base = changed or obj
        changed = {**base, "metadata": {**base["metadata"], "finalizers": finalizers}}
    # Mark the object so that the finalizers' controllers can clean up and then remove them.
    if finalizers and "deletionTimestamp" not in (changed or obj)["metadata"]:
        changed = rest.mark_deleted(changed or obj, now, 0)
    # Omit an empty list.
    if changed is not None and not finalizers:
        changed["metadata"].pop("finalizers", None)
    return (changed, True) if finalizers or waits else (None, False)


def _deleted_status(call: RequestContext, obj: Object) -> Object:
    details = {"name": obj["metadata"]["name"], "group": call.resource.group, "kind": call.resource.plural}
    details["uid"] = obj["metadata"]["uid"]
    return {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Success",
        "details": {name: value for name, value in details.items() if value},
    }


def delete_collection(call: RequestContext, matching: Callable[[Object], bool]) -> list[Object]:
    """Delete all matching objects and return them."""
    options = read_delete_options(call.request)
    _warn_of_propagation(call, options)
    # Collect the objects first, because deleting them modifies the store.
    found = [obj for obj in call.server.storage.list(call.resource.group_resource, call.namespace) if matching(obj)]
    # Each deletion goes through admission separately, and the first error aborts the request.
    for obj in found:
        delete_object(call.for_object(obj), obj, options)
    return found

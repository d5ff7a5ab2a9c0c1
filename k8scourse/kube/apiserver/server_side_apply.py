"""Server-side apply: a PATCH whose body is a partial desired state.

Sources: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go (applyPatcher) and
staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/{structuredmerge,versioncheck,skipnonapplied,
lastappliedmanager,lastappliedupdater}.go
"""

import json
from typing import NamedTuple

from k8scourse.kube.apiserver import field_management
from k8scourse.kube.apiserver.managed_fields.field_sets import EMPTY, FieldSet
from k8scourse.kube.apiserver.managed_fields.managers import (
    BEFORE_FIRST_APPLY,
    UPDATE,
    ApplyConflictError,
    Managers,
    Writer,
    apply_configuration,
    update_managers,
)
from k8scourse.kube.apiserver.managed_fields.merging import join_errors, validation_errors
from k8scourse.kube.apiserver.managed_fields.ownership import KindSchema
from k8scourse.kube.apiserver.managed_fields.walking import compare, field_set
from k8scourse.kube.apiserver.request_context import RequestContext
from k8scourse.kube.machinery import status
from k8scourse.kube.machinery.copying import copy_json
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.manifest_error import ManifestError
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION
from k8scourse.kube.machinery.yaml import read_documents

_KUBECTL = "kubectl"
_TRUE = ("1", "true", "True")
"""The common true values. Go's strconv.ParseBool accepts a few more."""


class AppliedObject(NamedTuple):
    """The result of an apply: the merged object (not yet decoded), the stored object and the new field managers."""

    obj: Object
    # None if the apply creates the object.
    live: Object | None
    managers: Managers


def apply(call: RequestContext) -> AppliedObject:
    """Merge the request's configuration into the live object.

    Raises ApiError 400 for the wrong kind, 409 for field conflicts and 500 for unknown fields.
    """
    server, resource = call.server, call.resource
    config = read_configuration(call)
    old = server.storage.get(resource.group_resource, call.namespace, call.info.name)
    # A subresource cannot create its object.
    if old is None and call.info.subresource:
        raise status.not_found(resource.group_resource, call.info.name)
    kind = server.kind_of(resource)
    # Validate against the merge schema instead of decoding, to produce structured-merge-diff's messages.
    wrong = validation_errors(config, kind.shape)
    if wrong:
        raise _untyped_error(f"failed to create typed patch object ({_describe_object(config)}): {join_errors(wrong)}")
    # Comparing with an empty object marks every existing field as changed.
    empty = kind.empty(resource.group_version, resource.kind)
    live = empty if old is None else server.to_version(old, resource)
    managers = {} if old is None else field_management.current_managers(call, old)
    # Assign untracked fields to a placeholder manager, so that the first apply conflicts only on values that it
    # changes.
    if not managers:
        writer = Writer(BEFORE_FIRST_APPLY, UPDATE, resource.group_version, call.info.subresource)
        ignored = field_management.reset_fields(resource, call.info.subresource)
        managers = update_managers({}, writer, server.engine.now, compare(empty, live, kind.shape), ignored)
    merged, left = _merge(call, kind, live, config, managers)
    return AppliedObject(_with_last_applied(call, merged, config), old, left)


def read_configuration(call: RequestContext) -> Object:
    """Parse the body as an apply configuration for the resource's kind. Raises ApiError 400."""
    body = call.request.body
    if isinstance(body, str):
        try:
            documents = read_documents(body)
        except ManifestError as error:
            raise status.bad_request(f"error decoding YAML: {error.message}") from None
        # A patch targets one object, so use only the first document.
        body = documents[0].value if documents else {}
    if not isinstance(body, dict):
        raise status.bad_request("error decoding YAML: error converting YAML to JSON: the body is no map")
    config: Object = copy_json(body)
    resource = call.resource
    # The body has to name its kind, even though the URL does.
    if (config.get("apiVersion"), config.get("kind")) != (resource.group_version, resource.kind):
        raise status.bad_request(f"invalid object type: {_gvk(config)}")
    metadata = config.get("metadata")
    # managedFields is derived from the apply and cannot be set directly.
    if isinstance(metadata, dict) and metadata.get("managedFields") is not None:
        raise status.bad_request("metadata.managedFields must be nil")
    return config


def _merge(
    call: RequestContext, kind: KindSchema, live: Object, config: Object, managers: Managers
) -> tuple[Object, Managers]:
    writer = field_management.writer_of(call)
    force = call.request.query.get("force") in _TRUE
    ignored, now = field_management.reset_fields(call.resource, call.info.subresource), call.server.engine.now

    def attempt(*, force: bool) -> tuple[Object, Managers]:
        # Retried with force only if all conflicts are with client-side apply.
        return apply_configuration(managers, live, config, kind.shape, writer, now, ignored=ignored, force=force)

    try:
        merged, left = attempt(force=force)
    except ApplyConflictError as conflicts:
        # When migrating to `--server-side`, the user's own fields are still owned by "kubectl-client-side-apply".
        allowed = _last_applied_fields(call, kind, live) if writer.manager == _KUBECTL else EMPTY
        found = [conflict for conflict in conflicts.conflicts if conflict.path not in allowed]
        if found:
            raise ApplyConflictError(found).as_status() from None
        # All conflicts are with the user's own fields, so take ownership.
        merged, left = attempt(force=True)
    # Keep the timestamp on a no-op apply, so that it causes no write.
    share, before = left.get(writer.identity), managers.get(writer.identity)
    if merged == live and share is not None:
        left = {**left, writer.identity: share._replace(time=0 if before is None else before.time)}
    return merged, left


def _last_applied_fields(call: RequestContext, kind: KindSchema, live: Object) -> FieldSet:
    """Return the fields unchanged since the last client-side apply, which kubectl may own (lastappliedmanager.go)."""
    text = (live["metadata"].get("annotations") or {}).get(LAST_APPLIED_ANNOTATION)
    if not text:
        return EMPTY
    try:
        last = json.loads(text)
        # Another version may name its fields differently.
        if last.get("apiVersion") != call.resource.group_version or validation_errors(last, kind.shape):
            return EMPTY
        change = compare(last, live, kind.shape)
        # Exclude fields that have changed since then.
        return field_set(last, kind.shape) - change.modified - change.added - change.removed
    # The annotation may contain arbitrary text.
    except ValueError, AttributeError:
        return EMPTY


def _with_last_applied(call: RequestContext, obj: Object, config: Object) -> Object:
    """Return *obj* with its last-applied annotation updated, if it has one (lastappliedupdater.go)."""
    metadata = obj.get("metadata") or {}
    annotations = metadata.get("annotations") or {}
    # Keep the annotation current so that users can switch back to client-side apply.
    if call.request.query.get("fieldManager") != _KUBECTL or not annotations.get(LAST_APPLIED_ANNOTATION):
        return obj
    plain = copy_json(config)
    # The annotation must not contain itself.
    (plain.get("metadata", {}).get("annotations") or {}).pop(LAST_APPLIED_ANNOTATION, None)
    annotations = {**annotations, LAST_APPLIED_ANNOTATION: go_json(plain) + "\n"}
    return {**obj, "metadata": {**metadata, "annotations": annotations}}


def _untyped_error(text: str) -> status.ApiError:
    """Return a 500 without a reason, as upstream does for untyped errors (ErrorToAPIStatus)."""
    return status.failure(500, "", text)


def _describe_object(obj: Object) -> str:
    metadata = obj.get("metadata") or {}
    return f"{metadata.get('namespace') or ''}/{metadata.get('name') or ''}; {_gvk(obj)}"


def _gvk(obj: Object) -> str:
    version = str(obj.get("apiVersion") or "")
    # A core kind is written with an empty group in front: "/v1, Kind=Pod".
    return f"{version if '/' in version else '/' + version}, Kind={obj.get('kind') or ''}"

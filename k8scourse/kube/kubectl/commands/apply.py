"""`kubectl apply -f`: create, or patch with what changed since the last time (client-side apply).

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go and patcher.go.
"""

import json
from collections.abc import Callable
from dataclasses import replace

from k8scourse.kube.apiserver.request import MERGE_PATCH, STRATEGIC_MERGE_PATCH
from k8scourse.kube.kubectl import last_applied, pruning, server_side_apply
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.changes import send
from k8scourse.kube.kubectl.commands.create import file_builder, post, require_files
from k8scourse.kube.kubectl.commands.delete import is_gone
from k8scourse.kube.kubectl.errors import AggregateError, KubectlError, SourcedApiError, flatten, raise_all, with_source
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.machinery import merge_patch, strategic, three_way, unstructured
from k8scourse.kube.machinery.go_format import Struct, go_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION

_RETRIES = 5
"""The number of times the patch is recomputed and retried after a conflict (maxPatchRetry)."""
_NO_ANNOTATION = (
    "resource {name} is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by "
    "kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create "
    "--save-config or kubectl apply. The missing annotation will be patched automatically."
)
_DELETING = "Detected changes to resource {name} which is currently being deleted."

PrintCallback = Callable[[Object, str], None]


def run(session: Session) -> None:
    """Apply each object in the files. Raises KubectlError, ApiError or AggregateError."""
    if session.words:
        raise session.usage(f"Unexpected args: [{' '.join(session.words)}]")
    if not session.flag("overwrite"):
        session.reject_flags("overwrite")
    dry_run = session.dry_run()
    # Parse the allowlist first, so that an invalid one fails before anything is applied.
    kinds = pruning.kinds_to_prune(session) if session.flag("prune") else []
    require_files(session)
    validation = session.field_validation()
    _validate(session, dry_run)
    infos, errors = file_builder(session, validate=validation != "Ignore").do().infos()
    errors = [flat for error in errors for flat in flatten(error)]
    if not infos and not errors:
        raise KubectlError("no objects passed to apply")
    show, applied = _output_handler(session)
    # The objects that --prune must keep.
    visited: list[Object] = []
    for info in infos:
        try:
            visited.append(_apply(session, info, validation, dry_run, show))
        except (KubectlError, ApiError, AggregateError) as error:
            errors.append(error)
    # Do not prune after an error, because objects that failed to apply would be deleted.
    raise_all(errors)
    if applied:
        result_printer(session)(applied[0] if len(applied) == 1 else _as_list_object(applied), "")
    if session.flag("prune"):
        pruning.prune(session, visited, kinds)


def _output_handler(session: Session) -> tuple[PrintCallback, list[Object]]:
    """Return a callback for applied objects and the list it fills for formats, such as `-o yaml`, that print at the
    end.
    """
    applied: list[Object] = []
    if session.flag("output") in ("", "name") and not session.flag("template"):
        return result_printer(session), applied
    return lambda obj, _: applied.append(obj), applied


def _as_list_object(objects: list[Object]) -> Object:
    return Struct({"kind": "List", "apiVersion": "v1", "metadata": {}, "items": objects})


def _validate(session: Session, dry_run: str) -> None:
    if session.flag("server-side"):
        server_side_apply.validate(session, dry_run)
    elif session.flag("force-conflicts"):
        raise KubectlError("--force-conflicts only works with --server-side")
    if dry_run == "server" and session.flag("force"):
        raise KubectlError("--dry-run=server cannot be used with --force")
    if session.flag("all") and session.flag("selector"):
        raise KubectlError("cannot set --all and --selector at the same time")
    if session.flag("prune"):
        pruning.validate(session)
    if session.flag("subresource") and not session.flag("server-side"):
        raise KubectlError("--subresource can only be specified for --server-side")


def _apply(session: Session, info: Info, validation: str, dry_run: str, show: PrintCallback) -> Object:
    """Apply and print one object, and return its new state."""
    manifest = with_change_cause(session, info.obj) if info.obj else {}
    info = replace(info, obj=manifest)
    generate_name = unstructured.string_field(manifest, "generateName")
    if not info.name and generate_name:
        # Without a fixed name apply could never find the object again.
        raise KubectlError(f"from {generate_name}: cannot use generate name with apply")
    if session.flag("server-side"):
        return _apply_on_server(session, info, validation, show)
    current = _current(session, info)
    if current is None:
        # Drop nulls on create, as an update would. The annotation keeps them.
        created = merge_patch.without_nulls(last_applied.with_annotation(manifest))
        if dry_run != "client":
            created = post(session, info, created, validation)
        show(created, "created")
        return created
    # The patch adds the annotation, which later runs use to detect removed fields.
    if not session.annotation(current, info.resource.kind, LAST_APPLIED_ANNOTATION):
        session.terminal.warn(_NO_ANNOTATION.format(name=info.label))
    patched, changed = _patch(session, info, current, validation, dry_run)
    if info.manifest is not None:
        session.record_write(patched, info.manifest.document, info.manifest.within)
    warn_if_deleting(session, patched)
    show(patched, "configured" if changed else "unchanged")
    return patched


def _apply_on_server(session: Session, info: Info, validation: str, show: PrintCallback) -> Object:
    try:
        applied = server_side_apply.apply(session, info, validation)
    except ApiError as error:
        place = info.manifest.error_locations(error) if info.manifest is not None else ""
        raise SourcedApiError(error, error.message, place) from error
    if info.manifest is not None:
        session.record_write(applied, info.manifest.document, info.manifest.within)
    warn_if_deleting(session, applied)
    show(applied, "serverside-applied")
    return applied


def warn_if_deleting(session: Session, obj: Object | None) -> None:
    """Print a warning if the object is being deleted."""
    if obj is not None and obj["metadata"].get("deletionTimestamp"):
        session.terminal.warn(_DELETING.format(name=obj["metadata"]["name"]))


def _current(session: Session, info: Info) -> Object | None:
    """Return the live object, or None. Errors are re-raised with a description of the object."""
    try:
        if not info.name:
            raise KubectlError("resource name may not be empty")
        return session.api.find(info.resource, info.namespace, info.name)
    except (ApiError, KubectlError) as error:
        verb = f"retrieving current configuration of:\n{info.describe()}\nfrom server for:"
        place = info.manifest.location(("metadata", "name")) if info.manifest is not None and not info.name else ""
        raise with_source(verb, info.source, error, place) from error


def _patch(session: Session, info: Info, current: Object, validation: str, dry_run: str) -> tuple[Object, bool]:
    """Patch the object. Return the result and whether anything changed."""
    patch: Object = {}
    # The first attempt does not count as a retry.
    for attempt in range(_RETRIES + 1):
        patch, content_type = compute_patch(session, info, current, last_applied.with_annotation(info.obj or {}))
        if not patch:
            return current, False
        if dry_run == "client":
            return _patched_locally(session, info, current, patch, content_type), True
        try:
            return send(session, info, patch, content_type, fieldValidation=validation), True
        except ApiError as error:
            # The object changed concurrently, so recompute the patch.
            if error.reason == "Conflict" and attempt < _RETRIES:
                current = session.api.get(info.resource, info.namespace, info.name)
                continue
            # --force is for fields that can't be changed, such as the selector of a Deployment.
            if error.reason in ("Conflict", "Invalid") and session.flag("force"):
                return _delete_and_create(session, info, validation), True
            raise _patch_error(info, patch, error) from error
    raise AssertionError("the last attempt returns or raises")


def compute_patch(session: Session, info: Info, current: Object, modified: Object) -> tuple[Object, str]:
    """Return the three-way patch between the last applied, *modified* and live objects, and its content type.

    Raises KubectlError if a list item lacks its merge key. Real kubectl then retries with its built-in types, which
    fail in the same way.
    """
    # A three-way merge removes fields dropped since the last apply and keeps fields added by others.
    original = last_applied.original(current)
    last = json.loads(original) if original else {}
    schema = session.schemas.find_kind(info.resource.group_version, info.resource.kind)
    # A custom resource has no keys to merge lists by.
    if schema is None:
        return three_way.three_way_merge(last, modified, current), MERGE_PATCH
    try:
        return three_way.three_way_strategic(last, modified, current, schema), STRATEGIC_MERGE_PATCH
    except merge_patch.PatchError as error:
        # Real kubectl tries two schema sources and prints a warning for each.
        for spec in ("openapi v3 spec", "openapi spec"):
            session.terminal.err(f"warning: error calculating patch from {spec}: {error}\n")
        parts = f"original:\n{original or ''}\nmodified:\n{go_json(modified)}\n\ncurrent:\n{go_json(current)}\n\n"
        place = info.manifest.location(()) if info.manifest is not None else ""
        failure = KubectlError(f"creating patch with:\n{parts}for: {error}", place=place)
        raise with_source(f"applying patch:\n\nto:\n{info.describe()}\nfor:", info.source, failure) from error


def _patched_locally(session: Session, info: Info, current: Object, patch: Object, content_type: str) -> Object:
    schema = session.schemas.find_kind(info.resource.group_version, info.resource.kind)
    if content_type == MERGE_PATCH or schema is None:
        return merge_patch.apply_merge_patch(current, patch)
    return strategic.strategic_merge_patch(current, patch, schema)


def _patch_error(info: Info, patch: Object, error: ApiError) -> Exception:
    place = info.manifest.error_locations(error) if info.manifest is not None else ""
    inner = with_source("patching", info.source, error, place)
    verb = f"applying patch:\n{go_json(patch)}\nto:\n{info.describe()}\nfor:"
    return with_source(verb, info.source, inner, place)


def _delete_and_create(session: Session, info: Info, validation: str) -> Object:
    """Delete and recreate the object, as --force does when a patch is rejected."""
    options: Object = {"propagationPolicy": "Background"}
    # -1 means the object's default grace period.
    if session.flag("grace-period") >= 0:
        options["gracePeriodSeconds"] = session.flag("grace-period")
    session.api.delete(info.resource, info.namespace, info.name, options)
    timeout = session.flag("timeout") or 300 * SECOND
    if not session.clock.run_until(lambda: is_gone(session, info, ""), timeout):
        raise KubectlError("timed out waiting for the condition")
    return post(session, info, last_applied.with_annotation(info.obj or {}), validation)

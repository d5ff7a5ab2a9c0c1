"""`kubectl apply --server-side`, including the migration from client-side apply.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go, staging/src/k8s.io/client-go/util/csaupgrade.
"""

from collections.abc import Callable

from k8scourse.kube.apiserver.request import APPLY_PATCH, JSON_PATCH
from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION

MANAGER = "kubectl"
"""The default field manager."""
_ANNOTATION_MANAGER = "kubectl-last-applied"
"""Owns only the last-applied annotation, so that a later apply cannot remove it."""
_RETRIES = 5
_ADVICE = """
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts"""
"""The conflict advice exactly as kubectl prints it."""
_FAILURES = {
    "annotation": "failed to migrate kubectl.kubernetes.io/last-applied-configuration for Server-Side Apply. This is "
    "non-fatal and will be retried next time you apply. Error: ",
    "migration": "server rejected managed fields migration to Server-Side Apply. This is non-fatal and will be retried "
    "next time you apply. Error: ",
    "again": "failed to re-apply configuration after performing Server-Side Apply migration. This is non-fatal and "
    "will be retried next time you apply. Error: ",
}


def manager_of(session: Session) -> str:
    """Return the value of --field-manager, or the default manager."""
    # The flag's default belongs to client-side apply, so only a given value counts.
    return session.flag("field-manager") if session.changed("field-manager") else MANAGER


def validate(session: Session, dry_run: str) -> None:
    """Raise KubectlError for incompatible flags."""
    # Only the server can perform the merge.
    if dry_run == "client":
        raise KubectlError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
    if session.flag("force"):
        raise KubectlError("--force cannot be used with --server-side")


def apply(session: Session, info: Info, validation: str) -> Object:
    """Apply one manifest and return the resulting object. Raises KubectlError or ApiError."""

    # Needed to detect fields from an earlier client-side apply.
    session.api.managed_fields = True

    def send() -> Object:
        return _patch(session, info, info.obj or {}, manager_of(session), validation)

    try:
        applied = send()
    except ApiError as error:
        if error.reason != "Conflict":
            raise
        # Append the advice and report it as a plain error.
        failure = ApiError({**error.status, "message": error.message + _ADVICE})
        raise KubectlError(failure.message) from error
    return _migrate_from_client_side(session, info, applied, send)


def _patch(session: Session, info: Info, body: Object, manager: str, validation: str = "") -> Object:
    return session.api.patch(
        info.resource,
        info.namespace,
        info.name,
        body,
        APPLY_PATCH,
        subresource=session.flag("subresource"),
        dryRun=session.server_dry_run(),
        fieldManager=manager,
        fieldValidation=validation,
        force="true" if session.flag("force-conflicts") else "false",
    )


def _migrate_from_client_side(session: Session, info: Info, applied: Object, send: Callable[[], Object]) -> Object:
    """Transfer the fields that client-side apply owned. Failures only produce warnings.

    Otherwise, the old manager would keep fields that are later removed from the manifest.
    """
    step = "annotation"
    try:
        applied = _keep_annotation(session, info, applied)
        step = "migration"
        if _transfer_ownership(session, info, applied):
            step = "again"
            # Apply again to prune fields that the old manager had retained.
            applied = send()
    except ApiError as error:
        session.terminal.warn(_FAILURES[step] + error.message)
    return applied


def _keep_annotation(session: Session, info: Info, applied: Object) -> Object:
    """Preserve the last-applied annotation by assigning it to a dedicated manager."""
    original = last_applied.original(applied)
    # Only the default manager maintains compatibility with client-side apply.
    if manager_of(session) != MANAGER or not original:
        return applied
    metadata = {"name": info.name, "annotations": {LAST_APPLIED_ANNOTATION: original}}
    body = {"apiVersion": applied["apiVersion"], "kind": applied["kind"], "metadata": metadata}
    return _patch(session, info, body, _ANNOTATION_MANAGER)


def _transfer_ownership(session: Session, info: Info, applied: Object) -> bool:
    """Transfer client-side apply's fields to the server-side manager. Return whether there were any."""
    for attempt in range(_RETRIES):
        entries = upgrade_managed_fields(applied["metadata"].get("managedFields") or [], manager_of(session))
        if entries is None:
            return False
        patch = [
            {"op": "replace", "path": "/metadata/managedFields", "value": entries},
            # Use `replace` instead of `test` so that a mismatch causes a retryable conflict.
            {"op": "replace", "path": "/metadata/resourceVersion", "value": applied["metadata"]["resourceVersion"]},
        ]
        try:
            session.api.patch(
                info.resource, info.namespace, info.name, patch, JSON_PATCH, dryRun=session.server_dry_run()
            )
        except ApiError as error:
            if error.reason != "Conflict" or attempt == _RETRIES - 1:
                raise
            # A concurrent write may have changed the managers.
            applied = session.api.get(info.resource, info.namespace, info.name)
            continue
        return True
    return False


def upgrade_managed_fields(entries: list[Object], manager: str) -> list[Object] | None:
    """Return managedFields with the client-side apply entries merged into *manager*, or None if there are none.

    Those entries are the Update managers that own the last-applied annotation. Their names are unreliable because of
    --field-manager.
    """
    writers = {entry["manager"] for entry in entries if entry.get("operation") == "Update" and _owns_annotation(entry)}
    # A subresource such as status has other writers.
    old = [e for e in entries if e["manager"] in writers and e["operation"] == "Update" and not e.get("subresource")]
    if not old:
        return None
    fields: Object = {}
    for entry in old:
        fields = _union(fields, entry.get("fieldsV1") or {})
    found = next((e for e in entries if _is_apply_of(e, manager)), None)
    # Without an earlier server-side apply the old entry becomes the new one, with its time.
    base = found if found is not None else {**old[0], "manager": manager, "operation": "Apply"}
    merged = {**base, "fieldsV1": _union(fields, (found or {}).get("fieldsV1") or {})}
    kept = [entry for entry in entries if entry not in old and entry is not found]
    return [merged, *kept]


def _is_apply_of(entry: Object, manager: str) -> bool:
    return (entry["manager"], entry["operation"], entry.get("subresource", "")) == (manager, "Apply", "")


def _owns_annotation(entry: Object) -> bool:
    annotations = ((entry.get("fieldsV1") or {}).get("f:metadata") or {}).get("f:annotations") or {}
    return f"f:{LAST_APPLIED_ANNOTATION}" in annotations


def _union(left: Object, right: Object) -> Object:
    """Return the union of two FieldsV1 sets. Leaves are empty objects, so only the keys need merging."""
    return {
        key: _union(left.get(key) or {}, right.get(key) or {}) for key in (*left, *(k for k in right if k not in left))
    }

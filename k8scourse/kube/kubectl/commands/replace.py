"""`kubectl replace -f`: PUT every document, or delete and create it with --force.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/replace/replace.go.
"""

from contextlib import suppress

from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.commands.create import file_builder, post, require_files
from k8scourse.kube.kubectl.commands.delete import DeleteOptions, delete_all, parse_cascade, wait_for_removal
from k8scourse.kube.kubectl.errors import KubectlError, with_source
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.shell.events import Events


def run(session: Session) -> Events | None:
    """Replace the objects in the files. Raises KubectlError, ApiError, or AggregateError."""
    session.reject_flags("raw")
    require_files(session)
    validation, force = session.field_validation(), session.flag("force")
    # Only a deletion has a grace period.
    if session.flag("grace-period") >= 0 and not force:
        raise KubectlError("--grace-period must have --force specified")
    if session.flag("timeout") and not force:
        raise KubectlError("--timeout must have --force specified")
    if force and session.dry_run() != "none":
        raise KubectlError("--dry-run can not be used when --force is set")
    if force:
        return _force(session, validation)
    show = result_printer(session)

    def replace(info: Info) -> None:
        obj = with_change_cause(
            session, last_applied.update_annotation(info.obj or {}, create=session.flag("save-config"))
        )
        if session.dry_run() != "client":
            obj = _put(session, info, obj, validation)
        show(obj, "replaced")

    return file_builder(session, validate=validation != "Ignore").do().visit(replace)


def _put(session: Session, info: Info, obj: dict, validation: str) -> dict:
    """PUT *obj*; without a resourceVersion it overwrites, regardless of the object's revision.

    Kubernetes: staging/src/k8s.io/cli-runtime/pkg/resource/helper.go Helper.Replace.
    """
    # Some kinds reject a PUT without a resourceVersion, so use the current one.
    metadata = obj.get("metadata")
    # Let the server reject missing or invalid metadata.
    if isinstance(metadata, dict) and not metadata.get("resourceVersion"):
        with suppress(ApiError):  # If the GET fails, send the object unchanged.
            current = session.api.get(info.resource, info.namespace, info.name)
            obj = {**obj, "metadata": {**metadata, "resourceVersion": current["metadata"]["resourceVersion"]}}
    try:
        return session.api.replace(
            info.resource,
            info.namespace,
            info.name,
            obj,
            subresource=session.flag("subresource"),
            dryRun=session.server_dry_run(),
            fieldManager=session.flag("field-manager"),
            fieldValidation=validation,
        )
    except ApiError as error:
        place = info.manifest.error_locations(error) if info.manifest is not None else ""
        raise with_source("replacing", info.source, error, place) from error


def _force(session: Session, validation: str) -> Events:
    grace = session.flag("grace-period")
    options = DeleteOptions(
        # Like kubectl, use one second instead of zero so that the kubelet is not bypassed.
        grace_period=1 if grace == 0 else grace,
        cascade=parse_cascade(session),
        name_only=session.flag("output") == "name",
    )
    # Deletion needs only the names. The content is validated on creation.
    builder = file_builder(session, validate=False)
    builder.require_object = False
    result = builder.do()
    # An object that isn't there yet is simply created.
    result.ignore_not_found = True
    # The name must be free before the new object can be made.
    yield from wait_for_removal(session, delete_all(session, result, options))
    show, count = result_printer(session), 0

    def create(info: Info) -> None:
        nonlocal count
        obj = with_change_cause(
            session, last_applied.update_annotation(info.obj or {}, create=session.flag("save-config"))
        )
        show(post(session, info, obj, validation), "replaced")
        count += 1

    file_builder(session, validate=True).do().visit(create)
    if not count:
        raise KubectlError("no objects passed to replace")

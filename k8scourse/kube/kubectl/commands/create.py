"""`kubectl create -f`: POST every document.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/create/create.go.
"""

from dataclasses import replace

from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.errors import KubectlError, raise_all, with_source
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.fieldpath import remove_path
from k8scourse.kube.machinery.status import ApiError

NO_EDITOR = (
    "no editor can be opened here: use the terminal of a task or the Sandbox, or pass the edited text as standard "
    "input; `kubectl get TYPE NAME -o yaml` shows the text to start from"
)


def run(session: Session) -> None:
    """Create the objects in the files. Raises KubectlError, ApiError or AggregateError."""
    if session.words:
        raise session.usage(f"Unexpected args: [{' '.join(session.words)}]")
    session.reject_flags("raw", "windows-line-endings")
    require_files(session)
    validation = session.field_validation()
    dry_run, show = session.dry_run(), result_printer(session)
    created: list[str] = []

    def create(info: Info) -> None:
        obj = with_change_cause(
            session, last_applied.update_annotation(info.obj or {}, create=session.flag("save-config"))
        )
        if dry_run != "client":
            obj = post(session, info, obj, validation)
        created.append(info.name)
        show(obj, "created")

    sources = file_builder(session, validate=validation != "Ignore")
    if session.flag("edit"):
        sources = _use_edited_input(session, sources)
    sources.do().visit(create)
    if not created:
        raise KubectlError("no objects passed to create")


def _use_edited_input(session: Session, sources: Builder) -> Builder:
    """Replace the files with the edited manifest from standard input."""
    # Report errors in the original files first.
    raise_all(sources.do().infos()[1])
    if session.stdin is None or "-" in sources.files:
        raise KubectlError(NO_EDITOR)
    return replace(sources, files=["-"])


def require_files(session: Session) -> None:
    """Raise KubectlError unless -f or -k is given."""
    if not session.inputs:
        raise KubectlError("must specify one of -f and -k")


def file_builder(session: Session, *, validate: bool) -> Builder:
    """Return a resource builder for the -f files."""
    return Builder(
        session,
        words=session.words,
        files=session.inputs,
        recursive=session.flag("recursive"),
        label_selector=session.flag("selector"),
        flatten=True,
        validate=validate,
    )


def post(session: Session, info: Info, obj: dict, validation: str, verb: str = "creating") -> dict:
    """Create *obj*, adding the source file and lines to any error."""
    # Exported objects have a resourceVersion, which the server would reject (cli-runtime: resource/helper.go).
    obj = remove_path(obj, ("metadata", "resourceVersion"))
    try:
        created = session.api.create(
            info.resource,
            info.namespace,
            obj,
            dryRun=session.server_dry_run(),
            fieldManager=session.flag("field-manager") or "",
            fieldValidation=validation,
        )
    except ApiError as error:
        place = info.manifest.error_locations(error) if info.manifest is not None else ""
        raise with_source(verb, info.source, error, place) from error
    if info.manifest is not None:
        session.record_write(created, info.manifest.document, info.manifest.within)
    return created

"""`kubectl apply set-last-applied -f`: updates only the last-applied-configuration annotation.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply_set_last_applied.go.
"""

from k8scourse.kube.apiserver.request import MERGE_PATCH
from k8scourse.kube.kubectl import last_applied
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.go_format import go_json
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.well_known import LAST_APPLIED_ANNOTATION

_NO_ANNOTATION = (
    "no last-applied-configuration annotation found on resource: {name}, to create the annotation, run the command "
    "with --create-annotation"
)


def run(session: Session) -> None:
    """Set the annotation of each object in the files. Raises KubectlError, ApiError or AggregateError."""
    dry_run, show = session.dry_run(), result_printer(session)
    changes: list[tuple[Info, Object, str]] = []

    def compare(info: Info) -> None:
        live = session.api.get(info.resource, info.namespace, info.name)
        # The stored annotation ends with a newline.
        before, after = last_applied.original(live), go_json(info.obj or {}) + "\n"
        if not before and not session.flag("create-annotation"):
            raise KubectlError(_NO_ANNOTATION.format(name=info.name))
        if before == after:
            session.terminal.line(f"set-last-applied {info.name}: no changes required.")
        else:
            changes.append((info, live, after))

    # Check all objects before writing any, so that an error leaves them unchanged.
    Builder(session, files=session.flag("filename"), flatten=True).do().visit(compare)
    for info, live, text in changes:
        patch = {"metadata": {"annotations": {LAST_APPLIED_ANNOTATION: text}}}
        if dry_run != "client":
            server_dry_run = session.server_dry_run()
            live = session.api.patch(
                info.resource, info.namespace, info.name, patch, MERGE_PATCH, dryRun=server_dry_run
            )
        show(live, "configured")

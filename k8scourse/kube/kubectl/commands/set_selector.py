"""`kubectl set selector`: changes a Service's selector.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/set/set_selector.go.
"""

from k8scourse.kube.kubectl import changes
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.label_selectors import parse_label_selector
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Builder, Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object


def run(session: Session) -> None:
    """Replace the selector of Services. Raises KubectlError, ApiError or AggregateError."""
    session.dry_run()
    # The last word is the selector, those before name the services.
    selector = parse_label_selector(session.words[-1]) if session.words else None
    if selector is None:
        raise KubectlError("one selector is required")
    local = session.flag("local")
    Builder(
        session,
        words=session.words[:-1],
        files=session.inputs,
        recursive=session.flag("recursive"),
        select_all=session.flag("all"),
        flatten=True,
        latest=not local,
    ).do().visit(lambda info: _update(session, info, selector))


def _update(session: Session, info: Info, selector: Object) -> None:
    before = info.obj or {}
    after = with_change_cause(session, _with_selector(before, selector))
    if not session.flag("local") and session.dry_run() != "client":
        patch, content_type = changes.patch_between(session, info, before, after)
        version = session.flag("resource-version")
        if version:
            # The server rejects the patch if the Service has changed since that version.
            patch = {**patch, "metadata": {**patch.get("metadata", {}), "resourceVersion": version}}
        after = changes.send(session, info, patch, content_type)
    result_printer(session)(after, "selector updated")


def _with_selector(obj: Object, selector: Object) -> Object:
    if (obj["apiVersion"], obj["kind"]) != ("v1", "Service"):
        raise KubectlError("setting a selector is only supported for Services")
    # A service's selector is a plain map.
    expressions = selector.get("matchExpressions")
    if expressions:
        listed = " ".join(
            f"{{{each['key']} {each['operator']} [{' '.join(each.get('values', ()))}]}}" for each in expressions
        )
        raise KubectlError(f"match expression [{listed}] not supported on this object")
    return {**obj, "spec": {**(obj.get("spec") or {}), "selector": selector.get("matchLabels") or {}}}

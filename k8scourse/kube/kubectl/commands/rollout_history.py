"""`kubectl rollout history`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_history.go, pkg/polymorphichelpers/history.go.
"""

from k8scourse.kube.kubectl import history, rollouts
from k8scourse.kube.kubectl.change_cause import ANNOTATION
from k8scourse.kube.kubectl.describe.pod import template_text
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.history import Revision
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object

_KINDS = ("Deployment", "DaemonSet", "StatefulSet")


def run(session: Session) -> None:
    """Print the revision history or one revision. Raises KubectlError, ApiError, or AggregateError."""
    result, number = rollouts.resolve_targets(session), session.flag("revision")
    rollouts.check_revision(number)
    show = result_printer(session)

    def print_history(info: Info) -> None:
        by_number = {each.number: each for each in _revisions(session, info)}
        # A missing revision is an error only if the history is not empty.
        if number > 0 and by_number and number not in by_number:
            raise KubectlError("unable to find the specified revision")
        if not session.flag("output"):
            which = f"with revision #{number}" if number > 0 else ""
            return show(info.obj or {}, f"{which}\n{_text(session, info, by_number, number)}")
        # With -o, each revision is printed as a full workload, in order.
        for each in [number] if number > 0 else sorted(by_number):
            if each not in by_number:
                raise KubectlError("unable to find the specified revision")
            show(by_number[each].workload, "")
        return None

    result.visit(print_history)


def _revisions(session: Session, info: Info) -> list[Revision]:
    resource = info.resource
    if resource.group != "apps" or resource.kind not in _KINDS:
        raise rollouts.unsupported(info, "history", "no history viewer has been implemented")
    return history.revisions(session, info)[1]


def _text(session: Session, info: Info, by_number: dict[int, Revision], number: int) -> str:
    if not by_number:
        return "No rollout history found."
    if number > 0:
        return template_text(_template_with_cause(session, info, by_number[number]))
    lines = ["REVISION\tCHANGE-CAUSE\n"]
    for each in sorted(by_number):
        lines.append(f"{each}\t{_cause(session, info, by_number[each]) or '<none>'}\n")
    # Use the same layout as `describe`: two spaces of padding and no minimum width.
    return tabwriter.align("".join(lines), minimum=0, padding=2)


def _cause(session: Session, info: Info, revision: Revision) -> str:
    kind = "ReplicaSet" if info.resource.kind == "Deployment" else "ControllerRevision"
    record = session.annotation(revision.record, kind, ANNOTATION)
    # Upstream reads the cause from the pod template, so an annotation set there also counts.
    if info.resource.kind != "Deployment":
        return record
    return record or ((revision.template.get("metadata") or {}).get("annotations") or {}).get(ANNOTATION, "")


def _template_with_cause(session: Session, info: Info, revision: Revision) -> Object:
    """Return the template with its ReplicaSet's change-cause annotation."""
    cause = _cause(session, info, revision)
    if info.resource.kind != "Deployment" or not cause:
        return revision.template
    metadata = revision.template.get("metadata") or {}
    annotations = {**(metadata.get("annotations") or {}), ANNOTATION: cause}
    return {**revision.template, "metadata": {**metadata, "annotations": annotations}}

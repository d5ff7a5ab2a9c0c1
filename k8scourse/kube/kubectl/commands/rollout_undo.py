"""`kubectl rollout undo`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_undo.go, pkg/polymorphichelpers/rollback.go.
"""

from k8scourse.kube.apiserver.request import JSON_PATCH, STRATEGIC_MERGE_PATCH
from k8scourse.kube.kubectl import history, rollouts
from k8scourse.kube.kubectl.describe.pod import template_text
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.history import Revision
from k8scourse.kube.kubectl.printers.objects import result_printer
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery import merge_patch
from k8scourse.kube.machinery.go_format import go_quote
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.status import ApiError
from k8scourse.kube.machinery.well_known import (
    DESIRED_REPLICAS_ANNOTATION,
    LAST_APPLIED_ANNOTATION,
    MAX_REPLICAS_ANNOTATION,
    REVISION_ANNOTATION,
    REVISION_HISTORY_ANNOTATION,
)

_PRESERVED_ANNOTATIONS = (
    LAST_APPLIED_ANNOTATION,
    REVISION_ANNOTATION,
    REVISION_HISTORY_ANNOTATION,
    DESIRED_REPLICAS_ANNOTATION,
    MAX_REPLICAS_ANNOTATION,
    "deprecated.deployment.rollback.to",
)
"""Deployment annotations that a rollback preserves."""
_APPLY_WARNING = (
    "resource {name} was previously managed with 'kubectl apply'. Rolling back will not update the {annotation} "
    "annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl "
    "apply' with your previous configuration file instead."
)


def run(session: Session) -> None:
    """Roll workloads back to an earlier revision. Raises KubectlError, ApiError or AggregateError."""
    session.dry_run()
    show = result_printer(session)

    def undo(info: Info) -> None:
        annotations = ((info.obj or {})["metadata"].get("annotations")) or {}
        # A rollback does not update the last-applied annotation that the next apply compares against.
        if LAST_APPLIED_ANNOTATION in annotations:
            session.terminal.warn(_APPLY_WARNING.format(name=info.label, annotation=LAST_APPLIED_ANNOTATION))
        show(info.obj or {}, _roll_back(session, info, session.flag("to-revision")))

    rollouts.resolve_targets(session).visit(undo)


def _roll_back(session: Session, info: Info, number: int) -> str:
    """Roll back one workload and return the result message."""
    kind = info.resource.kind
    if info.resource.group != "apps" or kind not in ("Deployment", "DaemonSet", "StatefulSet"):
        raise rollouts.unsupported(info, "rollbacker", "no rollbacker has been implemented")
    # 0 means the previous revision.
    if number < 0:
        raise _not_found(number)
    workload, revisions = history.revisions(session, info)
    deployment = kind == "Deployment"
    target = _deployment_target(info, revisions, number) if deployment else _target(revisions, number)
    if session.dry_run() == "client":
        text = template_text(target.template)
        return text if deployment else f"will roll back to {text}"
    # A paused Deployment would not roll back until it is resumed.
    if workload["spec"].get("paused"):
        raise KubectlError(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"
        )
    if _matches_current_template(workload, target, deployment):
        return f"skipped rollback (current template already matches revision {number})"
    # A ControllerRevision stores the patch that restores it.
    patch = _deployment_patch(workload, target) if deployment else target.record.get("data")
    try:
        session.api.patch(
            info.resource,
            info.namespace,
            info.name,
            patch,
            JSON_PATCH if deployment else STRATEGIC_MERGE_PATCH,
            dryRun=session.server_dry_run(),
        )
    except ApiError as error:
        raise KubectlError(f"failed restoring revision {number}: {error.message}") from error
    return "rolled back"


def _not_found(number: int) -> KubectlError:
    return KubectlError(f"unable to find specified revision {number} in history")


def _deployment_target(info: Info, revisions: list[Revision], number: int) -> Revision:
    if number > 0:
        return _find_revision(revisions, number)
    ordered = sorted(revisions, key=lambda each: each.number)
    if len(ordered) < 2:
        raise KubectlError(f"no rollout history found for deployment {go_quote(info.name)}")
    # The last revision is the current one.
    return ordered[-2]


def _target(revisions: list[Revision], number: int) -> Revision:
    if number > 0:
        return _find_revision(revisions, number)
    if len(revisions) < 2:
        raise KubectlError("no last revision to roll back to")
    return sorted(revisions, key=lambda each: each.number)[-2]


def _find_revision(revisions: list[Revision], number: int) -> Revision:
    for revision in revisions:
        if revision.number == number:
            return revision
    raise _not_found(number)


def _matches_current_template(workload: Object, target: Revision, deployment: bool) -> bool:
    template = workload["spec"]["template"]
    if deployment:
        # Ignore the pod-template-hash label that the controller adds to ReplicaSets.
        return history.equal_ignoring_hash(target.template, template)
    # Use the format of a ControllerRevision: a patch that replaces the whole template.
    data = {"spec": {"template": {**template, "$patch": "replace"}}}
    return merge_patch.json_equal(data, target.record.get("data"))


def _deployment_patch(deployment: Object, target: Revision) -> list[Object]:
    present = deployment["metadata"].get("annotations") or {}
    recorded = target.record["metadata"].get("annotations") or {}
    annotations = {key: value for key, value in present.items() if key in _PRESERVED_ANNOTATIONS}
    # Restore the revision's annotations too, including the change cause.
    annotations.update((key, value) for key, value in recorded.items() if key not in _PRESERVED_ANNOTATIONS)
    return [
        # Keeping the hash label would make this a different template.
        {"op": "replace", "path": "/spec/template", "value": history.without_hash(target.template)},
        {"op": "replace", "path": "/metadata/annotations", "value": annotations},
    ]

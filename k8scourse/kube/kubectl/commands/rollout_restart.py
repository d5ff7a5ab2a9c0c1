"""`kubectl rollout restart`, which triggers a rollout by annotating the pod template.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_restart.go, pkg/polymorphichelpers/objectrestarter.go.
"""

from k8scourse.kube.kubectl import rollouts
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.resource_builder import Info
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object
from k8scourse.kube.machinery.timestamps import format_time
from k8scourse.kube.machinery.well_known import RESTARTED_AT_ANNOTATION

_KINDS = ("DaemonSet", "Deployment", "StatefulSet")


def run(session: Session) -> None:
    """Restart the pods of workloads. Raises KubectlError, ApiError, or AggregateError."""
    # Use the same timestamp for all objects.
    instant = format_time(session.clock.now)
    rollouts.patch_each(session, lambda obj: _with_restart_annotation(obj, instant), "restarted", _empty_patch_error)


def _empty_patch_error(info: Info) -> KubectlError:
    # The timestamp has one-second resolution, so another restart within that second changes nothing.
    return KubectlError(
        f"failed to create patch for {info.name}: if restart has already been triggered within the past second, "
        "please wait before attempting to trigger another"
    )


def _with_restart_annotation(obj: Object, instant: str) -> Object:
    if obj["apiVersion"] != "apps/v1" or obj["kind"] not in _KINDS:
        raise KubectlError("restarting is not supported")
    # A paused deployment would take the change and not act on it.
    if obj["spec"].get("paused"):
        raise KubectlError("can't restart paused deployment (run rollout resume first)")
    template = obj["spec"].get("template") or {}
    metadata = template.get("metadata") or {}
    annotations = {**(metadata.get("annotations") or {}), RESTARTED_AT_ANNOTATION: instant}
    changed = {**template, "metadata": {**metadata, "annotations": annotations}}
    return {**obj, "spec": {**obj["spec"], "template": changed}}

"""`kubectl rollout pause` and `kubectl rollout resume`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_pause.go and rollout_resume.go,
pkg/polymorphichelpers/objectpauser.go and objectresumer.go.
"""

from k8scourse.kube.kubectl import rollouts
from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object


def run(session: Session) -> None:
    """Pause or resume Deployments. Raises KubectlError, ApiError, or AggregateError."""
    if session.command.endswith("pause"):
        # The last argument provides the message for an empty patch.
        return rollouts.patch_each(session, _pause, "paused", lambda _: "already paused")
    return rollouts.patch_each(session, _resume, "resumed", lambda _: "already resumed")


def _pause(obj: Object) -> Object:
    if not _is_deployment(obj):
        raise KubectlError("pausing is not supported")
    if obj["spec"].get("paused"):
        raise KubectlError("is already paused")
    return {**obj, "spec": {**obj["spec"], "paused": True}}


def _resume(obj: Object) -> Object:
    # The controller then makes one rollout of all changes since the pause.
    if not _is_deployment(obj):
        raise KubectlError("resuming is not supported")
    if not obj["spec"].get("paused"):
        raise KubectlError("is not paused")
    # Left out rather than false: the field disappears from the object.
    return {**obj, "spec": {field: value for field, value in obj["spec"].items() if field != "paused"}}


def _is_deployment(obj: Object) -> bool:
    return (obj["apiVersion"], obj["kind"]) == ("apps/v1", "Deployment")

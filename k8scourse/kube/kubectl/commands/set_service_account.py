"""`kubectl set serviceaccount`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/set/set_serviceaccount.go.
"""

from k8scourse.kube.kubectl import changes
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.pod_templates import with_pod_spec
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object


def run(session: Session) -> None:
    """Set the service account in pod specs. Raises KubectlError, ApiError or AggregateError."""
    if session.flag("local") and session.dry_run() == "server":
        raise KubectlError(changes.LOCAL_AND_SERVER)
    if not session.words:
        raise KubectlError("serviceaccount is required")
    name = session.words[-1]
    # --local takes its objects from files alone.
    infos = changes.find(session, [] if session.flag("local") else session.words[:-1])

    def change(obj: Object) -> Object:
        return with_change_cause(session, with_pod_spec(obj, lambda spec: {**spec, "serviceAccountName": name}))

    failure = "failed to patch ServiceAccountName"
    # Sent even when nothing differs, unlike the other `set` commands.
    raise_all(changes.patch_each(session, infos, change, "serviceaccount updated", failure, patch_same=True))

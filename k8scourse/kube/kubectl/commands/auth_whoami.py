"""`kubectl auth whoami`: the user that the API server sees.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/auth/whoami.go.
"""

from typing import Any

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.printers.objects import object_printer
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.kubectl.typed_objects import in_struct_order
from k8scourse.kube.machinery.status import ApiError

_VERSION = "authentication.k8s.io/v1"
_NOT_ENABLED = "the selfsubjectreviews API is not enabled in the cluster"


def run(session: Session) -> None:
    """Print the user's name, groups and extra attributes. Raises KubectlError."""
    printer = object_printer(session, session.flag("output"))
    review = {"apiVersion": _VERSION, "kind": "SelfSubjectReview"}
    try:
        answer = session.api.call("POST", f"/apis/{_VERSION}/selfsubjectreviews", body=review)
    except ApiError as error:
        # A Forbidden response does not reveal whether the API exists.
        if error.reason == "Forbidden":
            raise KubectlError(f"{_NOT_ENABLED} or you do not have permission to call it") from error
        if error.reason == "NotFound":
            raise KubectlError(_NOT_ENABLED) from error
        raise
    if printer is None:
        return session.terminal.out(_table(answer["status"]["userInfo"]))
    return session.terminal.out(printer.print(in_struct_order(answer, session.schemas)))


def _table(user: dict[str, Any]) -> str:
    lines = ["ATTRIBUTE\tVALUE\n"]
    lines += [
        f"{title}\t{user[name]}\n" for title, name in (("Username", "username"), ("UID", "uid")) if user.get(name)
    ]
    if user.get("groups"):
        lines.append(f"Groups\t[{' '.join(user['groups'])}]\n")
    extra = user.get("extra") or {}
    lines += [f"Extra: {key}\t[{' '.join(extra[key])}]\n" for key in sorted(extra)]
    return tabwriter.table("".join(lines))

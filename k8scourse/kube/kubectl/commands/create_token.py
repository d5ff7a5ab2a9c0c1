"""`kubectl create token`: requests a service account token.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/create/create_token.go.
"""

from typing import Any

from k8scourse.kube.kubectl.errors import KubectlError
from k8scourse.kube.kubectl.printers.objects import object_printer
from k8scourse.kube.kubectl.session import SECOND, Session
from k8scourse.kube.kubectl.typed_objects import in_struct_order
from k8scourse.kube.machinery.status import ApiError

_KINDS = ("Node", "Pod", "Secret")


def run(session: Session) -> None:
    """Print a new token, or with -o the whole TokenRequest. Raises KubectlError."""
    if len(session.words) != 1:
        raise session.usage(f"exactly one NAME is required, got {len(session.words)}")
    if not session.words[0]:
        raise KubectlError("service account name is required")
    _check(session)
    # Server-side defaulting distinguishes an empty list from null.
    request: dict[str, Any] = {"audiences": session.flag("audience") or None}
    if session.flag("duration"):
        request["expirationSeconds"] = session.flag("duration") // SECOND
    if session.flag("bound-object-kind"):
        reference = {"kind": session.flag("bound-object-kind"), "apiVersion": "v1"}
        reference |= {"name": session.flag("bound-object-name"), "uid": session.flag("bound-object-uid")}
        request["boundObjectRef"] = {key: value for key, value in reference.items() if value}
    body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": request}
    path = session.api.path(session.resource("serviceaccounts"), session.namespace, session.words[0], "token")
    try:
        # Tokens are issued through a subresource and are not stored.
        answer = session.api.call("POST", path, body=body)
    except ApiError as error:
        raise KubectlError(f"failed to create token: {error.message}") from error
    printer = object_printer(session, session.flag("output"))
    if printer is None:
        return session.terminal.out(answer["status"]["token"])
    return session.terminal.out(printer.print(in_struct_order(answer, session.schemas)))


def _check(session: Session) -> None:
    duration, kind = session.flag("duration") or 0, session.flag("bound-object-kind")
    if duration < 0:
        raise KubectlError("--duration must be greater than or equal to 0")
    # The API counts in seconds.
    if duration % SECOND:
        raise KubectlError("--duration cannot be expressed in units less than seconds")
    if "" in (session.flag("audience") or ()):
        raise KubectlError("--audience must not be an empty string")
    for flag in ("name", "uid") if not kind else ():
        if session.flag(f"bound-object-{flag}"):
            raise KubectlError(f"--bound-object-{flag} can only be set if --bound-object-kind is provided")
    if kind and kind not in _KINDS:
        raise KubectlError(f"supported --bound-object-kind values are {', '.join(_KINDS)}")
    if kind and not session.flag("bound-object-name"):
        raise KubectlError("--bound-object-name is required if --bound-object-kind is provided")

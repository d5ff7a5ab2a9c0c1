"""`kubectl auth can-i`: checks a permission or lists all permissions in a namespace.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/auth/cani.go.
"""

from typing import Any, NamedTuple

from k8scourse.kube.kinds.registry import ResourceInfo
from k8scourse.kube.kubectl.errors import KubectlError, SilentExitError, UnknownResourceTypeError
from k8scourse.kube.kubectl.policy_table import HEADER, policy_rows
from k8scourse.kube.kubectl.printers import tabwriter
from k8scourse.kube.kubectl.session import Session

_VERSION = "authorization.k8s.io/v1"
_RESOURCE_VERBS = frozenset(
    {
        *("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "use", "bind"),
        *("impersonate", "*", "approve", "sign", "escalate", "attest"),
    }
)
_URL_VERBS = frozenset({"get", "put", "post", "head", "options", "delete", "patch", "*"})
_NOT_DISCOVERED = ("users", "groups")
"""Resources that exist only for the impersonate verb and are not in discovery."""


class _Target(NamedTuple):
    """The resource to check, either resolved through discovery or as typed."""

    group: str
    resource: str
    name: str = ""
    found: ResourceInfo | None = None


def run(session: Session) -> None:
    """Print yes or no, or with --list the rules. Raises KubectlError or ApiError; ExitSilently with 1 for a no."""
    if session.flag("list"):
        return _list(session)
    if len(session.words) != 2:
        raise KubectlError(
            "you must specify two arguments: verb resource or verb resource/resourceName.\n"
            "See 'kubectl auth can-i -h' for help and examples."
        )
    verb, what = session.words
    if what.startswith("/"):
        spec = _non_resource_spec(session, verb, what)
    else:
        spec = _resource_spec(session, verb, _target(session, what))
    # Checked here because real kubectl prints the warnings first.
    if session.flag("no-headers"):
        raise KubectlError("--no-headers cannot be set without --list specified")
    return _run_access_review(session, spec)


def _target(session: Session, what: str) -> _Target:
    """Parse TYPE or TYPE/NAME. Subresources need --subresource, because pods/log means the pod named log."""
    word, _, name = what.partition("/")
    if word == "*":
        return _Target("", word, name)
    try:
        found = session.discovery.lookup(session.api, lambda mapper: mapper.resolve_resource(word))
    except UnknownResourceTypeError:
        # Only warn, because rules can refer to resources that do not exist yet.
        resource, _, group = word.lower().partition(".")
        if word.lower() not in _NOT_DISCOVERED:
            within = f" in group '{group}'" if group else ""
            _warn(session, f"the server doesn't have a resource type '{resource}'{within}")
        # Pass the argument through unchanged, including its group.
        return _Target("", word, name)
    return _Target(found.group, found.plural, name, found)


def _non_resource_spec(session: Session, verb: str, url: str) -> dict[str, Any]:
    if session.flag("subresource"):
        raise KubectlError("--subresource can not be used with NonResourceURL")
    if verb not in _URL_VERBS:
        _warn(session, f"verb '{verb}' is not a known verb")
    return {"nonResourceAttributes": {"verb": verb, "path": url}}


def _resource_spec(session: Session, verb: str, target: _Target) -> dict[str, Any]:
    everywhere = session.flag("all-namespaces")
    # With --all-namespaces, real kubectl also skips the verb check (Validate).
    if not everywhere:
        if target.found is not None and not target.found.namespaced:
            within = f" in group '{target.group}'" if target.group else ""
            _warn(session, f"resource '{target.resource}' is not namespace scoped{within}")
        if verb not in _RESOURCE_VERBS:
            _warn(session, f"verb '{verb}' is not a known verb")
    attributes = {
        # An empty namespace means all namespaces.
        "namespace": "" if everywhere else session.namespace,
        "verb": verb,
        "group": target.group,
        "resource": target.resource,
        "subresource": session.flag("subresource"),
        "name": target.name,
    }
    return {"resourceAttributes": {name: value for name, value in attributes.items() if value}}


def _warn(session: Session, text: str) -> None:
    """Print a warning followed by a blank line, as real kubectl does here."""
    session.terminal.warn(f"{text}\n")


def _run_access_review(session: Session, spec: dict[str, Any]) -> None:
    review = {"apiVersion": _VERSION, "kind": "SelfSubjectAccessReview", "spec": spec}
    status = session.api.call("POST", f"/apis/{_VERSION}/selfsubjectaccessreviews", body=review)["status"]
    answer = "yes"
    # A reason is printed only for a denial.
    if not status["allowed"]:
        answer = " - ".join(filter(None, ("no", status.get("reason"), status.get("evaluationError"))))
    if not session.flag("quiet"):
        session.terminal.line(answer)
    if not status["allowed"]:
        # Scripts rely on the exit code, which is the only output with --quiet.
        raise SilentExitError


def _list(session: Session) -> None:
    if session.words:
        raise KubectlError("list option must be specified with no arguments")
    if session.flag("quiet") or session.flag("all-namespaces") or session.flag("subresource"):
        raise KubectlError("list option can't be specified with neither quiet, all-namespaces nor subresource options")
    review = {"apiVersion": _VERSION, "kind": "SelfSubjectRulesReview", "spec": {"namespace": session.namespace}}
    status = session.api.call("POST", f"/apis/{_VERSION}/selfsubjectrulesreviews", body=review)["status"]
    # Some authorizers, such as the Node authorizer, cannot enumerate their rules.
    if status.get("incomplete"):
        session.terminal.warn(f"the list may be incomplete: {status.get('evaluationError', '')}")
    rows = policy_rows([*(status.get("resourceRules") or ()), *(status.get("nonResourceRules") or ())])
    lines = rows if session.flag("no-headers") else [HEADER, *rows]
    session.terminal.out(tabwriter.table("".join(f"{line}\n" for line in lines)))

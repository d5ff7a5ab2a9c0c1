"""`kubectl set resources`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/set/set_resources.go, pkg/generate/versioned/run.go.
"""

from k8scourse.kube.kubectl import changes
from k8scourse.kube.kubectl.change_cause import with_change_cause
from k8scourse.kube.kubectl.errors import KubectlError, raise_all
from k8scourse.kube.kubectl.pod_templates import matches_wildcard, with_containers, with_pod_spec
from k8scourse.kube.kubectl.quantities import resource_list
from k8scourse.kube.kubectl.session import Session
from k8scourse.kube.machinery.objects import Object

_FIELDS = ("limits", "requests")


def run(session: Session) -> None:
    """Set container requests and limits. Raises KubectlError, ApiError or AggregateError."""
    session.dry_run()
    # Objects first, flags later, as upstream.
    infos = changes.find(session, session.words)
    amounts = _validate(session)
    pattern, missing = session.flag("containers"), []

    def change(obj: Object) -> Object | None:
        found = 0

        def update(spec: Object) -> Object:
            nonlocal found
            changed, found = with_containers(
                spec, lambda name: matches_wildcard(name, pattern), lambda each: _with_amounts(each, amounts)
            )
            return changed

        changed = with_pod_spec(obj, update)
        # Nothing is sent for an object without such a container.
        if not found:
            missing.append(KubectlError(f"error: unable to find container named {pattern}"))
            return None
        return with_change_cause(session, changed)

    failure = "failed to patch resources update to pod template"
    errors = changes.patch_each(session, infos, change, "resource requirements updated", failure)
    raise_all([*missing, *errors])


def _validate(session: Session) -> dict[str, dict[str, str]]:
    if session.flag("local") and session.dry_run() == "server":
        raise KubectlError(changes.LOCAL_AND_SERVER)
    if session.flag("all") and session.flag("selector"):
        raise KubectlError(changes.ALL_AND_SELECTOR)
    if not session.flag("limits") and not session.flag("requests"):
        raise KubectlError("you must specify an update to requests or limits (in the form of --requests/--limits)")
    return {field: resource_list(session.flag(field)) for field in _FIELDS if session.flag(field)}


def _with_amounts(container: Object, amounts: dict[str, dict[str, str]]) -> Object:
    resources = container.get("resources") or {}
    # Keep the resources that the flags do not mention.
    updated = {field: {**(resources.get(field) or {}), **values} for field, values in amounts.items()}
    return {**container, "resources": {**resources, **updated}}

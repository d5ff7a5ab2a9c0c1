"""`kubectl explain`.

Kubernetes: staging/src/k8s.io/kubectl/pkg/cmd/explain/explain.go.
"""

from k8scourse.kube.apiserver.openapi import ROOT
from k8scourse.kube.kinds.registry import ResourceInfo, split_group_version
from k8scourse.kube.kubectl.errors import KubectlError, NotSimulatedError
from k8scourse.kube.kubectl.explanation import Explainer
from k8scourse.kube.kubectl.session import Session

_NO_TYPE = (
    'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported '
    "resources."
)


def run(session: Session) -> None:
    """Print the schema documentation for a type or field. Raises KubectlError."""
    if not session.words:
        raise KubectlError(_NO_TYPE)
    if len(session.words) > 1:
        raise KubectlError("We accept only this format: explain RESOURCE")
    if session.flag("output") != "plaintext":
        raise NotSimulatedError(f"`kubectl explain --output={session.flag('output')}`")
    resource, path = _split(session, session.words[0])
    api_version = session.flag("api-version") or resource.group_version
    group, version = split_group_version(api_version)
    key = f"{'apis' if group else 'api'}/{api_version}"
    # A version that the server doesn't have has no schema either.
    if key not in session.api.call("GET", ROOT)["paths"]:
        raise KubectlError(f'couldn\'t find resource for "{group}/{version}, Resource={resource.plural}"')
    explainer = Explainer(session.api.call("GET", f"{ROOT}/{key}"), recursive=session.flag("recursive"))
    scope = "namespaces/{namespace}/" if resource.namespaced else ""
    # The schema lists paths, and the path of the collection leads to its kind.
    kind = explainer.kind_at(f"/{key}/{scope}{resource.plural}")
    if kind is None:
        raise KubectlError(f"error: GVR ({group}/{version}, Resource={resource.plural}) not found in OpenAPI schema")
    session.terminal.out(f"GROUP:      {group}\n" if group else "")
    session.terminal.out(f"KIND:       {kind['kind']}\nVERSION:    {version}\n\n")
    session.terminal.out(explainer.page(kind, path))


def _split(session: Session, text: str) -> tuple[ResourceInfo, list[str]]:
    """Split an argument into a resource and field path. It may include a group, as in `deployments.apps.spec`."""
    first, *path = text.removesuffix(".").split(".")
    found = session.discovery.lookup(session.api, lambda mapper: mapper.resolve_resource(first))
    # A group has dots itself, so that `deployments.apps.spec` could also be a path of fields.
    for resource in session.mapper.resources:
        named = resource.group_resource
        if first.lower() in resource.names and text.startswith(named):
            return resource, [word for word in text.removeprefix(named).split(".") if word]
    return found, path

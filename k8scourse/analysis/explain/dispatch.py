"""Dispatches `cluster.explain` by target: an object, an unapplied manifest, or a denied request."""

from http import HTTPStatus
from typing import TYPE_CHECKING

from k8scourse.analysis.explain.forbidden import DeniedRequest, explain_denial
from k8scourse.analysis.explain.history import add_ending, add_history
from k8scourse.analysis.explain.manifest import explain_manifest
from k8scourse.analysis.explain.neighbors import add_neighbors
from k8scourse.analysis.explain.object import draft_with_effects, explain_outage
from k8scourse.analysis.explanation import Explanation
from k8scourse.analysis.manifests.lineage import owned_pods
from k8scourse.analysis.tones import BAD, PLAIN
from k8scourse.cluster.manifests import MANIFEST_SUFFIXES, Manifest
from k8scourse.kube.kinds.registry import ResourceInfo, UnknownResourceError
from k8scourse.kube.kubectl.output import Output
from k8scourse.kube.machinery.status import ApiError, bad_request

if TYPE_CHECKING:
    from k8scourse.cluster.base import BaseCluster


def explain(cluster: BaseCluster, target: Manifest | DeniedRequest, namespace: str = "default") -> Explanation:
    """Explain the state of an object, the effect of a manifest, or why a request was denied.

    Args:
        cluster: The cluster to inspect.
        target: An object name ("pod/gpu-pod", "node/n1"), a manifest (a Path, a string, or data accepted by
            `Cluster.apply`), or the Output or ApiError of a denied request. Manifests are applied to a fork.
        namespace: The namespace of a named object.

    Raises:
        ApiError: 404 if the object never existed, 400 if its kind is not served.
        OSError: If a manifest file cannot be read.
    """
    if isinstance(target, Output | ApiError):
        return _explain_error(cluster, target)
    if not isinstance(target, str) or "\n" in target or target.endswith(MANIFEST_SUFFIXES):
        return explain_manifest(cluster, target)
    kind, _, name = target.rpartition("/")
    try:
        resource = cluster.view.registry.lookup(kind or "pod")
    except UnknownResourceError as error:
        raise bad_request(f"{error}; use kind/name, such as pod/web") from None
    return _explain_named(cluster, resource, name, namespace if resource.namespaced else "")


def _explain_named(cluster: BaseCluster, resource: ResourceInfo, name: str, namespace: str) -> Explanation:
    """Explain an object, with what is recorded about its neighbors and its past."""
    draft = draft_with_effects(cluster, resource, name, namespace)
    if obj := cluster.view.informers.get(resource.group_resource, name, namespace):
        pods = owned_pods(cluster, obj)
        add_neighbors(cluster, draft, obj, pods)
        add_history(cluster, draft, obj, pods)
    else:
        add_ending(cluster, draft, (resource.kind, namespace, name))
    return draft.finish()


def _explain_error(cluster: BaseCluster, error: DeniedRequest) -> Explanation:
    """Explain a failed request: a denial by RBAC, or a rejection by admission, validation or etcd."""
    if isinstance(error, Output) and error.unknown is not None:
        return Explanation("request", f"The result is unknown. {error.unknown}", PLAIN)
    try:
        return explain_denial(cluster, error)
    except ApiError:
        status = error.status
        if not status or status.get("code", 0) < HTTPStatus.BAD_REQUEST:
            raise
    headline = f"The API server rejected the request ({status['code']}): {status['message'].rstrip('.')}."
    is_server_failure = status["code"] >= HTTPStatus.INTERNAL_SERVER_ERROR
    outage = explain_outage(cluster, "request", headline) if is_server_failure else None
    return outage or Explanation("request", headline, BAD)

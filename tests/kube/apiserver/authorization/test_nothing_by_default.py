"""A user without bindings can access only discovery and self-reviews."""

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import Request, resource_path
from k8scourse.kube.kinds.registry import ResourceInfo

METHODS = {
    "get": "GET",
    "list": "GET",
    "watch": "GET",
    "create": "POST",
    "update": "PUT",
    "patch": "PATCH",
    "delete": "DELETE",
    "deletecollection": "DELETE",
}
NAMELESS = ("list", "watch", "create", "deletecollection")
ALLOWED = {"selfsubjectaccessreviews", "selfsubjectrulesreviews", "selfsubjectreviews"}


def code(cluster: Cluster, resource: ResourceInfo, verb: str, subresource: str = "") -> int:
    """The answer to mallory's request."""
    name = "x" if subresource or verb not in NAMELESS else ""
    namespace = "default" if resource.namespaced else ""
    path = resource_path(resource.group, resource.version, resource.plural, namespace, name, subresource)
    query = {"watch": "1"} if verb == "watch" else {}
    return cluster.internals.handle(Request(METHODS[verb], path, query, {}, user="mallory", groups=())).code


def test_every_verb_on_every_resource_is_rejected():
    cluster = Cluster(nodes=1)
    before = cluster.revision
    open_doors = {
        (resource.plural, subresource, verb)
        for resource in cluster.internals.registry
        for subresource, verbs in (
            ("", resource.verbs),
            *((name, found.verbs) for name, found in resource.subresources.items()),
        )
        for verb in verbs
        if code(cluster, resource, verb, subresource) != 403
    }
    assert open_doors == {(plural, "", "create") for plural in ALLOWED}
    assert cluster.revision == before

"""A user without permissions is denied every verb on every resource and subresource.

What everybody may is in the default bindings of system:authenticated and system:unauthenticated. Source: kubernetes
plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go system:basic-user, system:discovery, system:public-info-viewer
"""

from collections.abc import Iterator

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import Request, resource_path
from k8scourse.kube.apiserver.users import ANONYMOUS

EXISTS, MISSING = "there", "nowhere"
STRANGERS = ["ann", "system:serviceaccount:default:default", ANONYMOUS]
OWN_REVIEWS = {
    "/apis/authentication.k8s.io/v1/selfsubjectreviews",
    "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
    "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
}
OBJECT = {"apiVersion": "v1", "kind": "Nonsense", "metadata": {"name": EXISTS}}


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    """A cluster with a few objects, and a custom resource that no default role knows."""
    made = Cluster(nodes=1)
    pod = {"containers": [{"name": "c", "image": "nginx"}]}
    for kind, fields in (("Pod", {"spec": pod}), ("Secret", {}), ("ConfigMap", {}), ("ServiceAccount", {})):
        made.create({"apiVersion": "v1", "kind": kind, "metadata": {"name": EXISTS}, **fields})
    names = {"plural": "widgets", "singular": "widget", "kind": "Widget"}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": "example.com", "scope": "Namespaced", "names": names, "versions": [version]}
    definition = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "spec": spec}
    made.create({**definition, "metadata": {"name": "widgets.example.com"}})
    return made


def requests(cluster: Cluster) -> Iterator[tuple[str, str, dict[str, str]]]:
    """Method, path and query of every way to ask for something."""
    for resource in cluster.internals.registry:
        for namespace in ("default", "") if resource.namespaced else ("",):
            collection = resource_path(resource.group, resource.version, resource.plural, namespace)
            yield "GET", collection, {}
            yield "GET", collection, {"watch": "true"}
            yield "GET", collection, {"fieldSelector": f"metadata.name={EXISTS}"}
            yield "POST", collection, {}
            yield "DELETE", collection, {}
            if resource.namespaced and not namespace:
                continue
            for path in (f"{collection}/{EXISTS}", f"{collection}/{MISSING}"):
                for place in (path, *(f"{path}/{name}" for name in [*resource.subresources, "none"])):
                    for method in ("GET", "PUT", "PATCH", "DELETE", *(("POST",) if place != path else ())):
                        yield method, place, {}


@pytest.mark.parametrize("user", STRANGERS)
def test_who_has_no_grant_may_ask_about_itself_and_nothing_else(cluster: Cluster, user: str):
    before, allowed, tried = cluster.revision, set(), 0
    for method, path, query in requests(cluster):
        answer = cluster.internals.handle(Request(method, path, query, dict(OBJECT), user=user))
        tried += 1
        if answer.code != 403:
            allowed.add((method, path))
            continue
        assert answer.body["reason"] == "Forbidden"
        assert f'User "{user}" cannot ' in answer.body["message"]
    assert tried > 2000
    assert allowed == (set() if user == ANONYMOUS else {("POST", path) for path in OWN_REVIEWS})
    assert cluster.revision == before


@pytest.mark.parametrize("user", STRANGERS)
def test_a_rejection_does_not_tell_whether_something_exists(cluster: Cluster, user: str):
    def ask(name: str) -> str:
        answer = cluster.internals.handle(Request("GET", f"/api/v1/namespaces/default/secrets/{name}", user=user))
        return answer.body["message"].replace(name, "NAME")

    assert ask(EXISTS) == ask(MISSING)


def test_what_is_public_without_a_name_and_what_with_one(cluster: Cluster):
    public = {"/version", "/healthz", "/livez", "/readyz"}
    paths = {*public, "/api", "/apis", "/apis/apps/v1", "/openapi/v3", "/metrics", "/"}

    def open_to(user: str) -> set[str]:
        return {path for path in paths if cluster.internals.handle(Request("GET", path, user=user)).code != 403}

    assert open_to(ANONYMOUS) == public
    assert open_to("ann") == paths - {"/metrics", "/"}


@pytest.mark.parametrize(
    "line", ["get pods", "delete pod there", "create token default", "auth whoami", "exec there -- id"]
)
def test_kubectl_opens_no_other_way(cluster: Cluster, line: str):
    answer = cluster.kubectl(line, user=ANONYMOUS)
    assert answer.exit_code == 1
    assert "forbidden" in answer.stderr.lower() or "permission" in answer.stderr

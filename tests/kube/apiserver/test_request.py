"""Parsing of request attributes.

Source: kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo_test.go
"""

import pytest

from k8scourse.kube.apiserver.request import Request, RequestInfo, read_url


def info(method: str, url: str) -> RequestInfo:
    return Request(method, *read_url(url)).info


@pytest.mark.parametrize(
    ("method", "url", "verb", "namespace", "resource", "subresource", "name"),
    [
        ("GET", "/api/v1/namespaces", "list", "", "namespaces", "", ""),
        ("GET", "/api/v1/namespaces/other", "get", "other", "namespaces", "", "other"),
        ("HEAD", "/api/v1/pods", "list", "", "pods", "", ""),
        ("GET", "/api/v1/proxy/namespaces/other/pods/foo/not/a/subresource", "proxy", "other", "pods", "", "foo"),
        ("GET", "/api/v1/watch/namespaces/other/pods", "watch", "other", "pods", "", ""),
        ("GET", "/api/v1/namespaces/other/pods?watch=1", "watch", "other", "pods", "", ""),
        ("GET", "/api/v1/namespaces/other/pods?watch=0", "list", "other", "pods", "", ""),
        ("GET", "/api/v1/namespaces/other/pods/foo/proxy/subpath", "get", "other", "pods", "proxy", "foo"),
        ("PUT", "/api/v1/namespaces/other/finalize", "update", "other", "namespaces", "finalize", "other"),
        ("DELETE", "/api/v1/nodes", "deletecollection", "", "nodes", "", ""),
        ("POST", "/apis/extensions/v1/namespaces/other/pods", "create", "other", "pods", "", ""),
    ],
)
def test_a_path_names_what_it_is_about(
    method: str, url: str, verb: str, namespace: str, resource: str, subresource: str, name: str
):
    found = info(method, url)
    assert found.is_resource_request
    assert (found.verb, found.namespace, found.resource) == (verb, namespace, resource)
    assert (found.subresource, found.name) == (subresource, name)


@pytest.mark.parametrize("url", ["/", "/api/version/", "/apis/group/version/", "/badprefix/version/resource"])
def test_short_and_foreign_paths_are_about_no_resource(url: str):
    assert not info("GET", url).is_resource_request


@pytest.mark.parametrize(
    ("method", "url", "name", "selector"),
    [
        ("GET", "/apis/g/v1/things?fieldSelector=metadata.name=a", "a", "metadata.name=a"),
        (
            "GET",
            "/apis/g/v1/things?fieldSelector=metadata.name%3Da&fieldSelector=metadata.name%3Db",
            "a",
            "metadata.name=a",
        ),
        ("GET", "/apis/g/v1/things?fieldSelector=metadata.name=a,foo", "", ""),
        ("GET", "/apis/g/v1/things?fieldSelector=metadata.name!=a", "", "metadata.name!=a"),
        ("GET", "/apis/g/v1/things?fieldSelector=metadata.name=..", "", "metadata.name=.."),
        ("DELETE", "/apis/g/v1/things?fieldSelector=metadata.name=a", "", "metadata.name=a"),
        ("GET", "/apis/g/v1/watch/things?fieldSelector=metadata.name=a", "", ""),
        ("GET", "/apis/g/v1/things/b?fieldSelector=metadata.name=a", "b", ""),
    ],
)
def test_a_selector_for_one_name_makes_a_list_about_that_name(method: str, url: str, name: str, selector: str):
    found = info(method, url)
    assert (found.name, str(found.field_selector)) == (name, selector)

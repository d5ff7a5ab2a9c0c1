"""What ingress-nginx makes of its annotations, in a cluster whose IngressClass names it.

The cases are those of its documentation (docs/examples/rewrite, docs/user-guide/ingress-path-matching.md) and of the
order in its nginx.tmpl.
"""

from typing import Any

import pytest

from k8scourse import Cluster
from k8scourse.kube.networking.request_trace import RequestTrace

PREFIX = "nginx.ingress.kubernetes.io/"
HOST = "shop.example"
CLASSES = """apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec: {controller: k8s.io/ingress-nginx}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: other}
spec: {controller: example.com/other}
"""


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster(nodes=1)
    made.apply(CLASSES)
    for name in ("one", "two", "three"):
        made.kubectl(f"run {name} --image=registry.example/{name} --port=80 --expose")
    return made


def ingress(cluster: Cluster, *rules: tuple[str, str, str], name: str = "shop", **annotations: str) -> None:
    """Rules are (path, pathType, Service); annotations are written with _ for -."""
    paths = [
        {"path": path, "pathType": kind, "backend": {"service": {"name": target, "port": {"number": 80}}}}
        for path, kind, target in rules or (("/", "Prefix", "one"),)
    ]
    spec: dict[str, Any] = {"ingressClassName": "nginx", "rules": [{"host": HOST, "http": {"paths": paths}}]}
    if annotations.pop("tls", ""):
        spec["tls"] = [{"hosts": [HOST], "secretName": "missing"}]
    spec["ingressClassName"] = annotations.pop("ingress_class", "nginx")
    metadata = {
        "name": name,
        "annotations": {PREFIX + key.replace("_", "-"): text for key, text in annotations.items()},
    }
    cluster.create({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec})


def ask(cluster: Cluster, path: str = "/", scheme: str = "http") -> RequestTrace:
    return cluster.request("outside", f"{scheme}://{HOST}{path}")


def service_of(answer: RequestTrace) -> str:
    return next((hop.name for hop in answer.hops if hop.kind == "Service"), "").partition("/")[2].partition(":")[0]


@pytest.mark.parametrize(
    ("path", "new"), [("/something", "/"), ("/something/", "/"), ("/something/new", "/new"), ("/SOMETHING/x", "/x")]
)
def test_a_rewrite_puts_the_groups_of_the_rule_into_the_target(cluster: Cluster, path: str, new: str) -> None:
    rule = ("/something(/|$)(.*)", "ImplementationSpecific", "one")
    ingress(cluster, rule, rewrite_target="/$2", use_regex="true")
    assert ask(cluster, path).path == new


@pytest.mark.parametrize(("target_port", "code"), [(80, 200), (81, 503)])
def test_a_backend_may_name_the_target_port_of_a_service(cluster: Cluster, target_port: int, code: int) -> None:
    cluster.kubectl(f"expose pod one --name=other-port --port=90 --target-port={target_port}")
    ingress(cluster, ("/", "Prefix", "other-port"))
    cluster.run("10s")
    assert ask(cluster).code == code


def test_another_controller_ignores_the_same_annotations(cluster: Cluster) -> None:
    ingress(
        cluster, ingress_class="other", auth_url="https://login.example", rewrite_target="/x", permanent_redirect="x"
    )
    answer = ask(cluster)
    assert answer.code == 200
    assert "is asked for" not in str(answer)


@pytest.mark.parametrize(
    ("path", "service"), [("/foo/bar/1", "three"), ("/foo/bar/", "two"), ("/foo/bar", "one"), ("/foo/barbar", "one")]
)
def test_one_rewrite_makes_regular_expressions_of_all_paths_of_the_host(
    cluster: Cluster, path: str, service: str
) -> None:
    ingress(cluster, ("/foo/bar", "Prefix", "one"), ("/foo/bar/", "Prefix", "two"), name="first")
    ingress(cluster, ("/foo/bar/(.+)", "ImplementationSpecific", "three"), name="second", rewrite_target="/$1")
    assert service_of(ask(cluster, path)) == service


def test_with_regular_expressions_the_longest_pattern_wins_not_the_exact_path(cluster: Cluster) -> None:
    ingress(
        cluster,
        ("/foo/bar/bar", "Prefix", "one"),
        ("/foo/bar/[A-Z0-9]{3}", "ImplementationSpecific", "two"),
        use_regex="true",
    )
    assert service_of(ask(cluster, "/foo/bar/bar")) == "two"


def test_without_them_prefixes_are_elements_and_implementation_specific_is_letters(cluster: Cluster) -> None:
    ingress(cluster, ("/a", "Prefix", "one"), ("/b", "ImplementationSpecific", "two"), ("/b/x", "Exact", "three"))
    assert [ask(cluster, path).code for path in ("/a/x", "/ax", "/A")] == [200, 404, 404]
    assert [service_of(ask(cluster, path)) for path in ("/bx", "/b/x", "/b/x/y")] == ["two", "three", "two"]


def test_a_path_that_is_no_regular_expression_matches_nothing(cluster: Cluster) -> None:
    ingress(cluster, ("/a(", "ImplementationSpecific", "one"), use_regex="true")
    assert ask(cluster, "/a(").code == 404


@pytest.mark.parametrize(
    ("annotations", "code", "said"),
    [
        ({}, 308, "https://shop.example/cart"),
        ({"ssl_redirect": "false"}, 200, ""),
        ({"ssl_redirect": "no"}, 308, ""),  # no boolean of Go: as if it were not there
        ({"preserve_trailing_slash": "true"}, 308, "https://shop.example/cart/"),
        ({"permanent_redirect": "https://new.example"}, 301, "https://new.example"),
        ({"permanent_redirect": "https://new.example", "permanent_redirect_code": "307"}, 307, ""),
        ({"permanent_redirect": "https://new.example", "permanent_redirect_code": "200"}, 301, ""),
        ({"permanent_redirect": "https://a", "temporal_redirect": "https://b"}, 302, "https://b"),
        ({"temporal_redirect": "ftp://b", "ssl_redirect": "false"}, 200, ""),
    ],
)
def test_a_host_with_a_certificate_is_asked_by_https_unless_something_else_comes_first(
    cluster: Cluster, annotations: dict[str, str], code: int, said: str
) -> None:
    ingress(cluster, tls="yes", **annotations)
    answer = ask(cluster, "/cart/")
    assert answer.code == code
    assert said in answer.reason


def test_https_can_be_forced_without_a_certificate_and_is_left_alone(cluster: Cluster) -> None:
    ingress(cluster, force_ssl_redirect="true")
    assert (ask(cluster).code, ask(cluster, scheme="https").code) == (308, 200)


def test_an_application_root_is_for_the_bare_host_alone(cluster: Cluster) -> None:
    ingress(cluster, app_root="/app")
    assert [ask(cluster, path).code for path in ("/", "/app")] == [302, 200]


def test_basic_authentication_rejects_bad_credentials_and_fails_without_its_secret(cluster: Cluster) -> None:
    ingress(cluster, auth_type="basic", auth_secret="users")
    assert (ask(cluster).code, "no Secret default/users" in ask(cluster).reason) == (503, True)
    cluster.kubectl("create secret generic users --from-literal=wrong=x")
    assert "has no key auth" in ask(cluster).reason
    cluster.kubectl("delete secret users")
    cluster.kubectl("create secret generic users --from-literal=auth=ann:x")
    assert ask(cluster).code == 401


def test_a_secret_without_a_type_protects_nothing_and_an_unknown_type_serves_nothing(cluster: Cluster) -> None:
    ingress(cluster, auth_secret="users")
    assert ask(cluster).code == 200
    cluster.kubectl(f"annotate ingress shop {PREFIX}auth-type=Basic")
    assert ask(cluster).code == 404
    assert "auth-type must be basic or digest, got Basic" in str(ask(cluster))


def test_a_secret_of_another_namespace_is_not_taken(cluster: Cluster) -> None:
    ingress(cluster, auth_type="basic", auth_secret="kube-system/users")
    assert (ask(cluster).code, "of another namespace" in ask(cluster).reason) == (503, True)


def test_a_login_service_outside_rejects_and_one_inside_is_asked_by_its_full_name(cluster: Cluster) -> None:
    ingress(cluster, auth_url="https://login.example")
    assert ask(cluster).code == 401
    cluster.kubectl(f"annotate ingress shop {PREFIX}auth-signin=https://login.example/start")
    assert ask(cluster).code == 302
    change = f"annotate ingress shop --overwrite {PREFIX}auth-url=http://"
    codes = []
    for host in ("two.default.svc.cluster.local", "two", "four.default.svc.cluster.local"):
        cluster.kubectl(f"{change}{host}/check")
        codes.append(ask(cluster).code)
    assert codes == [200, 500, 500]
    cluster.kubectl(f"annotate ingress shop --overwrite {PREFIX}auth-url=login")
    assert ask(cluster).code == 503


def test_the_journal_notes_which_annotations_the_controller_read(cluster: Cluster) -> None:
    ingress(cluster, auth_url="https://login.example", canary="true")
    assert cluster.internals.journal.field_reads(("Ingress", "default", "shop")) == []
    ask(cluster)
    readings = cluster.internals.journal.field_reads(("Ingress", "default", "shop"))
    assert [(one.field, one.reader) for one in readings] == [
        (f"metadata.annotations['{PREFIX}auth-url']", "ingress-nginx")
    ]


@pytest.mark.parametrize("path", ["//staff", "/a/../staff/", "/%73taff"])
def test_another_spelling_of_a_path_does_not_get_past_its_annotations(cluster: Cluster, path: str) -> None:
    ingress(cluster)
    ingress(cluster, ("/staff", "Prefix", "two"), name="staff", allowlist_source_range="10.0.0.0/8")
    assert ask(cluster, path).code == 403

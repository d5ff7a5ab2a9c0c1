"""Gateway API from a user's side. Expected results follow the specification, kubernetes-sigs/gateway-api v1.6."""

from collections import Counter
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from k8scourse import ApiError, Cluster
from k8scourse.kube.networking.gateway.routing import pick_by_weight

ADDRESS = "192.0.2.1"
HTTP = "{name: http, port: 80, protocol: HTTP}"


def manifest(kind: str, name: str, spec: str) -> dict[str, Any]:
    namespace, _, name = name.rpartition("/")
    metadata = {"name": name, "namespace": namespace or "default"}
    return {
        "apiVersion": "gateway.networking.k8s.io/v1",
        "kind": kind,
        "metadata": metadata,
        "spec": yaml.safe_load(spec),
    }


def gateway(listeners: str = HTTP, class_name: str = "example") -> dict[str, Any]:
    return manifest("Gateway", "public", f"{{gatewayClassName: {class_name}, listeners: [{listeners}]}}")


def route(
    rules: str, more: str = "", name: str = "shop", parent: str = "name: public, namespace: default"
) -> dict[str, Any]:
    return manifest("HTTPRoute", name, f"{{parentRefs: [{{{parent}}}], rules: [{rules}], {more}}}")


def to(service: str, matches: str = "") -> str:
    return f"{{backendRefs: [{{name: {service}, port: 80}}]" + (f", matches: [{matches}]}}" if matches else "}")


@pytest.fixture(scope="module")
def installed() -> Cluster:
    cluster = Cluster.from_config({"addons": ["gateway-api"]})
    for name in "abc":
        container = {"name": "echo", "image": "hashicorp/http-echo", "args": [f"-text={name}"]}
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
        spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
        cluster.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec})
        cluster.kubectl(f"expose deployment {name} --port=80 --target-port=5678")
    cluster.shell("kubectl create namespace team; kubectl run client --image=nginx:1.27")
    cluster.apply(gateway())
    return cluster


@pytest.fixture
def cluster(installed: Cluster) -> Cluster:
    return installed.fork()


def answer(cluster: Cluster, url: str = "/", **headers: str) -> str | int | None:
    """Return the application that answers a request, or the status of a response from the Gateway."""
    trace = cluster.request("outside", f"http://{ADDRESS}{url}", headers=headers)
    return trace.server[0]["metadata"]["labels"]["app"] if trace.server else trace.code


def reasons(cluster: Cluster, name: str = "shop", namespace: str = "default") -> list[str]:
    template = "{.status.parents[*].conditions[*].reason}"
    return cluster.kubectl(["get", "httproute", name, "-n", namespace, "-o", f"jsonpath={template}"]).stdout.split()


@pytest.mark.parametrize(
    ("url", "headers", "expected"),
    [
        ("/", {}, 404),
        ("/albums", {}, "a"),
        ("/albums/7?size=2", {}, "a"),
        ("/albumsx", {}, 404),
        ("/Albums", {}, 404),
        ("/albums/new", {}, "c"),
        ("/albums/new/1", {}, "a"),
        ("/albums", {"X-TRACK": "canary"}, "b"),
        ("/albums", {"X-Track": "Canary"}, "a"),
        ("/albums/new", {"X-Track": "canary"}, "c"),
        ("/albums?v=2", {}, "c"),
        ("/albums?v=2", {"X-Track": "canary"}, "b"),
        ("/albums#method=POST", {"X-Track": "canary"}, "c"),
    ],
)
def test_the_most_specific_match_wins(cluster: Cluster, url: str, headers: dict[str, str], expected: object) -> None:
    prefix = "path: {value: /albums/}"
    rules = [
        to("a", f"{{{prefix}}}"),
        to("b", f"{{{prefix}, headers: [{{name: x-track, value: canary}}]}}"),
        to("c", f"{{path: {{type: Exact, value: /albums/new}}}}, {{{prefix}, method: POST}}"),
        to("c", f"{{{prefix}, queryParams: [{{name: v, value: '2'}}]}}"),
    ]
    cluster.apply(route(", ".join(rules)))
    assert answer(cluster, url, **headers) == expected


def test_an_exact_hostname_takes_precedence_over_a_wildcard_and_over_a_longer_path(cluster: Cluster) -> None:
    cluster.apply(route(to("a", "{path: {value: /albums}}"), "hostnames: ['*.shop.example']", name="wildcard"))
    cluster.apply(route(to("b"), "hostnames: [www.shop.example]", name="exact"))
    hosts = ("www.shop.example", "eu.img.shop.example", "shop.example")
    assert [answer(cluster, "/albums", Host=host) for host in hosts] == ["b", "a", 404]


def test_the_older_route_wins_a_tie(cluster: Cluster) -> None:
    cluster.apply(route(to("a"), name="old"))
    cluster.run("1s")
    cluster.apply(route(to("b"), name="new"))
    assert answer(cluster) == "a"


def test_a_request_sees_only_the_routes_of_the_most_specific_listener(cluster: Cluster) -> None:
    cluster.apply(gateway(f"{HTTP}, {{name: staff, port: 80, protocol: HTTP, hostname: staff.example}}"))
    cluster.apply(route(to("a"), parent="name: public, sectionName: http"))
    assert [answer(cluster, Host=host) for host in ("shop.example", "staff.example")] == ["a", 404]


@given(st.lists(st.integers(1, 40), min_size=1, max_size=4))
def test_weights_are_exact_over_whole_cycles_and_each_backend_counts_its_own_requests(weights: list[int]) -> None:
    picks = [pick_by_weight(weights, attempt) for attempt in range(2 * sum(weights))]
    assert sorted(picks) == [(index, number) for index, weight in enumerate(weights) for number in range(2 * weight)]


@pytest.mark.parametrize(
    "curl", [f"curl -s -H 'Host: shop.example' {ADDRESS}", "kubectl exec client -- curl -s shop.example"]
)
def test_repeated_requests_follow_the_weights(cluster: Cluster, curl: str) -> None:
    backends = "{name: a, port: 80, weight: 3}, {name: b, port: 80}, {name: c, port: 80, weight: 0}"
    cluster.apply(route(f"{{backendRefs: [{backends}]}}", "hostnames: [shop.example]"))
    output = cluster.shell(f"for i in $(seq 8); do {curl}; done")
    assert Counter(output.stdout.split()) == {"a": 6, "b": 2}


def test_an_invalid_backend_fails_its_share_of_the_requests(cluster: Cluster) -> None:
    cluster.apply(route("{backendRefs: [{name: a, port: 80}, {name: missing, port: 80}]}"))
    assert {cluster.request("outside", f"http://{ADDRESS}", attempt=attempt).code for attempt in (0, 1)} == {200, 500}
    assert reasons(cluster) == ["Accepted", "BackendNotFound"]


def test_a_service_without_endpoints_gives_503_although_the_reference_resolves(cluster: Cluster) -> None:
    cluster.apply(route(to("a")))
    cluster.shell("kubectl scale deployment a --replicas=0; sleep 60")
    assert (answer(cluster), reasons(cluster)) == (503, ["Accepted", "ResolvedRefs"])
    assert "Service a" in str(cluster.explain("httproute/shop"))


@pytest.mark.parametrize(
    ("redirect", "code", "location"),
    [
        ("scheme: https, statusCode: 301", 301, "https://shop.example/old/1?x=2"),
        ("hostname: new.example, port: 8080", 302, "http://new.example:8080/old/1?x=2"),
        ("path: {type: ReplacePrefixMatch, replacePrefixMatch: /}", 302, "http://shop.example/1?x=2"),
        ("path: {type: ReplaceFullPath, replaceFullPath: /new}", 302, "http://shop.example/new?x=2"),
    ],
)
def test_curl_shows_a_redirect(cluster: Cluster, redirect: str, code: int, location: str) -> None:
    filters = f"[{{type: RequestRedirect, requestRedirect: {{{redirect}}}}}]"
    cluster.apply(route(f"{{matches: [{{path: {{value: /old}}}}], filters: {filters}}}"))
    head = cluster.shell(f"curl -sI -H 'Host: shop.example' '{ADDRESS}/old/1?x=2'").stdout.split()
    assert (head[1], head[-1]) == (str(code), location)


@pytest.mark.parametrize(
    ("prefix", "replacement", "path", "expected"),
    [
        ("/v1", "/api", "/v1/x", "/api/x"),
        ("/v1/", "/api/", "/v1", "/api"),
        ("/v1", "", "/v1", "/"),
        ("/", "/api", "/x", "/api/x"),
    ],
)
def test_a_rewrite_replaces_the_prefix(
    cluster: Cluster, prefix: str, replacement: str, path: str, expected: str
) -> None:
    rewrite = (
        f"{{type: URLRewrite, urlRewrite: {{path: {{type: ReplacePrefixMatch, replacePrefixMatch: '{replacement}'}}}}}}"
    )
    cluster.apply(
        route(
            f"{{matches: [{{path: {{value: {prefix}}}}}], filters: [{rewrite}], backendRefs: [{{name: a, port: 80}}]}}"
        )
    )
    assert cluster.request("outside", f"http://{ADDRESS}{path}").path == expected


def test_a_route_in_another_namespace_needs_allowed_routes_and_a_grant(cluster: Cluster) -> None:
    cluster.apply(route("{backendRefs: [{name: a, namespace: default, port: 80}]}", name="team/shop"))
    assert (answer(cluster), reasons(cluster, namespace="team")) == (404, ["NotAllowedByListeners", "RefNotPermitted"])
    allowed = "allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {public: 'yes'}}}}"
    cluster.apply(gateway(f"{{name: http, port: 80, protocol: HTTP, {allowed}}}"))
    assert answer(cluster) == 404
    cluster.kubectl("label namespace team public=yes")
    assert (answer(cluster), reasons(cluster, namespace="team")) == (500, ["Accepted", "RefNotPermitted"])
    source = "{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: team}"
    for name, expected in (("b", 500), ("a", "a")):
        cluster.apply(
            manifest(
                "ReferenceGrant", "team", f"{{from: [{source}], to: [{{group: '', kind: Service, name: {name}}}]}}"
            )
        )
        assert answer(cluster) == expected
    assert reasons(cluster, namespace="team") == ["Accepted", "ResolvedRefs"]


@pytest.mark.parametrize(
    ("broken", "reason", "explained"),
    [
        (route(to("a"), parent="name: pubic"), [], "default/public"),
        (route(to("a"), parent="name: public, sectionName: web"), ["NoMatchingParent"], "sectionName web"),
        (route(to("a"), "hostnames: [other.example]"), ["NoMatchingListenerHostname"], "hostname"),
        (route(to("a", "{path: {type: RegularExpression, value: /.*}}")), ["UnsupportedValue"], "not simulated"),
    ],
)
def test_a_route_that_is_not_attached_says_why(
    cluster: Cluster, broken: dict[str, Any], reason: list[str], explained: str
) -> None:
    cluster.apply(gateway("{name: http, port: 80, protocol: HTTP, hostname: shop.example}"))
    cluster.apply(broken)
    assert (answer(cluster, Host="shop.example"), reasons(cluster)[:1]) == (404, reason)
    assert explained in str(cluster.explain("httproute/shop"))


def test_a_gateway_of_an_unknown_class_keeps_waiting(cluster: Cluster) -> None:
    cluster.kubectl("delete gateway public")
    cluster.apply(gateway(class_name="envoy"))
    assert cluster.kubectl("get gateway --no-headers").stdout.split()[:3] == ["public", "envoy", "Unknown"]
    assert "available classes: example" in str(cluster.explain("gateway/public"))


def test_an_https_listener_opens_when_its_certificate_exists(cluster: Cluster) -> None:
    cluster.apply(
        gateway(f"{HTTP}, {{name: https, port: 443, protocol: HTTPS, tls: {{certificateRefs: [{{name: tls}}]}}}}")
    )
    cluster.apply(route(to("a")))
    assert (answer(cluster), cluster.request("outside", f"https://{ADDRESS}").outcome) == ("a", "refused")
    cluster.kubectl("create secret generic tls --from-literal=tls.crt=c --from-literal=tls.key=k")
    assert cluster.request("outside", f"https://{ADDRESS}").code == 200


def test_a_backends_network_policy_sees_the_proxy_as_the_source(cluster: Cluster) -> None:
    cluster.apply(route(to("a"), "hostnames: [shop.example]"))
    for namespace, code in (("default", 504), ("gateway-system", 200)):
        peer = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}}}
        spec = {"podSelector": {}, "ingress": [{"from": [peer]}]}
        cluster.apply(
            {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "p"}, "spec": spec}
        )
        assert cluster.request("client", "http://shop.example").code == code


def test_nothing_works_without_the_controllers_pod(cluster: Cluster) -> None:
    cluster.shell("kubectl scale -n gateway-system deployment/gateway-proxy --replicas=0; sleep 60")
    cluster.apply(route(to("a")))
    assert (cluster.request("outside", f"http://{ADDRESS}").outcome, reasons(cluster)) == ("refused", [])
    cluster.shell("kubectl scale -n gateway-system deployment/gateway-proxy --replicas=1; sleep 60")
    assert (answer(cluster), reasons(cluster)) == ("a", ["Accepted", "ResolvedRefs"])


@pytest.mark.parametrize(
    ("invalid", "message"),
    [
        (route("{backendRefs: [{name: a}]}"), "Must have port for Service reference"),
        (route(to("a", "{path: {value: albums}}")), "value must be an absolute path"),
        (route(to("a", "{path: {type: Prefix}}")), 'Unsupported value: "Prefix"'),
        (route("{filters: [{type: URLRewrite}]}"), "filter.urlRewrite must be specified"),
        (
            route("{filters: [{type: RequestRedirect, requestRedirect: {}}], backendRefs: [{name: a, port: 80}]}"),
            "together",
        ),
        (gateway(f"{HTTP}, {{name: other, port: 80, protocol: HTTP}}"), "must be unique for each listener"),
    ],
)
def test_the_api_server_rejects_common_mistakes(cluster: Cluster, invalid: dict[str, Any], message: str) -> None:
    with pytest.raises(ApiError, match=message):
        cluster.apply(invalid)


@pytest.mark.parametrize(
    ("header", "command"),
    [
        ("Cookie, value: canary=yes", "curl -s -b canary=yes"),
        ("User-Agent, value: phone", "curl -s -A phone"),
        ("User-Agent, value: phone", "curl -s -A other -H 'User-Agent: phone'"),
        ("User-Agent, value: phone", "wget -qO- -U phone"),
        ("Accept, value: '*/*'", "curl -s"),
        ("Host, value: shop.example", "curl -s -H 'Host: shop.example'"),
    ],
)
def test_a_route_can_match_the_headers_that_a_client_adds(cluster: Cluster, header: str, command: str) -> None:
    cluster.apply(route(f"{to('a')}, {to('b', f'{{headers: [{{name: {header}}}]}}')}"))
    assert cluster.shell(f"{command} {ADDRESS}; wget -qO- {ADDRESS}").stdout.split() == ["b", "a"]


def test_a_forwarded_port_of_the_proxy_reaches_the_gateway_that_has_the_host(cluster: Cluster) -> None:
    cluster.apply(manifest("Gateway", "second", f"{{gatewayClassName: example, listeners: [{HTTP}]}}"))
    cluster.apply(route(to("a"), "hostnames: [shop.example]"))
    cluster.apply(route(to("b"), "hostnames: [blog.example]", name="blog", parent="name: second"))
    cluster.shell("kubectl port-forward -n gateway-system deployment/gateway-proxy 8080:80 8081:81 & sleep 1")
    script = "for name in shop blog other; do curl -s -w '%{http_code} ' -H Host:$name.example localhost:8080; done"
    assert cluster.shell(script).stdout.split() == ["a", "200", "b", "200", "404"]
    assert cluster.shell("curl localhost:8081").exit_code != 0


def test_the_terminal_says_how_to_reach_a_host_without_a_dns_record(cluster: Cluster) -> None:
    cluster.apply(route(to("a"), "hostnames: [shop.example]"))
    assert any("Host:" in note for note in cluster.shell("curl shop.example").notes)


@pytest.mark.parametrize(
    ("command", "count"),
    [
        ("apply -f -", 1),
        ("get tlsroutes", 1),
        ("explain BackendTLSPolicy", 1),
        ("get httprutes", 0),
    ],
)
def test_a_kind_that_is_not_simulated_is_told_apart_from_a_typing_error(
    cluster: Cluster, command: str, count: int
) -> None:
    output = cluster.shell(f"kubectl {command}", stdin=yaml.safe_dump(manifest("GRPCRoute", "shop", "{}")))
    assert (output.exit_code, sum("not simulated" in note for note in output.notes)) == (1, count)


def test_a_service_as_a_parent_is_reported_as_not_simulated(cluster: Cluster) -> None:
    cluster.apply(route(to("a"), parent="name: b, kind: Service, group: ''"))
    assert "only Gateways are simulated" in str(cluster.explain("httproute/shop"))

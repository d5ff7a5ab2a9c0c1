"""The requests that show how a route divides its traffic."""

import pytest

from k8scourse.analysis.traffic import Probe, destination, route_probes, send
from tests.support.analysis.gateways import with_route


@pytest.mark.parametrize(
    ("fields", "url"),
    [
        ("parentRefs: [{name: missing}, {name: main}]", "http://example.com/"),
        ("parentRefs: [{name: main, sectionName: second}]", "http://www.a.test:8080/"),
        ("parentRefs: [{name: main, sectionName: second}], hostnames: [shop.a.test]", "http://shop.a.test:8080/"),
    ],
)
def test_a_probe_reaches_the_backend_through_the_listener_and_host_of_its_route(fields: str, url: str) -> None:
    cluster = with_route(f"{fields}, rules: [{{backendRefs: [{{name: web, port: 80}}]}}]")
    [probe] = route_probes(cluster)
    assert probe == Probe(url, {}, "default/main")
    assert list(map(destination, send(cluster, probe, 2))) == ["web", "web"]
    assert send(cluster, probe._replace(gateway="default/unserved")) == []


def test_there_is_one_probe_for_each_distinct_match_of_a_path_and_headers() -> None:
    matches = "{path: {value: /a}}, {path: {type: Exact, value: /a}}, {headers: [{name: b, value: c}]}, {method: POST}"
    probes = route_probes(with_route(f"parentRefs: [{{name: main}}], rules: [{{matches: [{matches}]}}]"))
    assert [(probe.url, probe.headers) for probe in probes] == [
        ("http://example.com/a", {}),
        ("http://example.com/", {"b": "c"}),
    ]

"""HTTP methods, media types, errors and headers."""

import pytest
import yaml

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from k8scourse.kube.http_server.handlers import MAX_BYTES
from k8scourse.kube.http_server.translation import read_headers
from k8scourse.kube.machinery.objects import Object
from tests.support.http_server.plain_client import PODS, PlainClient

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"


def config_map(name: str, **data: str) -> Object:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def test_an_object_lives_through_all_methods(client: PlainClient, cluster: Cluster) -> None:
    created = client.ask("POST", CONFIG_MAPS, config_map("a", k="1"))
    assert (created.code, created.json["data"]) == (201, {"k": "1"})
    replaced = client.ask("PUT", f"{CONFIG_MAPS}/a", config_map("a", k="2"))
    assert (replaced.code, replaced.json["data"]) == (200, {"k": "2"})
    merge = {"Content_Type": "application/merge-patch+json"}
    assert client.ask("PATCH", f"{CONFIG_MAPS}/a", {"data": {"l": "3"}}, **merge).json["data"] == {"k": "2", "l": "3"}
    assert cluster.get("configmap", "a")["data"] == {"k": "2", "l": "3"}
    assert client.ask("DELETE", f"{CONFIG_MAPS}/a", {"propagationPolicy": "Background"}).json["status"] == "Success"
    gone = client.ask("GET", f"{CONFIG_MAPS}/a")
    assert (gone.code, gone.json["reason"]) == (404, "NotFound")


def test_a_forced_deletion_needs_no_patience(client: PlainClient, cluster: Cluster) -> None:
    cluster.kubectl("run web --image=nginx")
    client.ask("DELETE", f"{PODS}/web", {"gracePeriodSeconds": 0})
    assert client.ask("GET", f"{PODS}/web").code == 404


def test_rows_are_sent_to_who_asks_for_a_table(client: PlainClient, cluster: Cluster) -> None:
    cluster.kubectl("run web --image=nginx")
    table = client.ask("GET", f"{PODS}?limit=500", Accept=TABLE).json
    assert table["kind"] == "Table"
    assert [row["cells"][:3] for row in table["rows"]] == [["web", "1/1", "Running"]]


def test_yaml_goes_both_ways(client: PlainClient) -> None:
    body = yaml.safe_dump(config_map("a", k="v")).encode()
    made = client.ask("POST", CONFIG_MAPS, body, Content_Type="application/yaml", Accept="application/yaml")
    assert made.headers["Content-Type"] == "application/yaml"
    assert yaml.safe_load(made.text)["data"] == {"k": "v"}


def test_unsupported_media_types_are_rejected(client: PlainClient) -> None:
    assert client.ask("POST", CONFIG_MAPS, b"<a/>", Content_Type="text/xml").code == 415
    assert client.ask("GET", CONFIG_MAPS, Accept="text/html").json["reason"] == "NotAcceptable"


def test_json_is_sent_to_who_would_rather_have_protobuf(client: PlainClient) -> None:
    accept = "application/vnd.kubernetes.protobuf,application/json"
    assert client.ask("GET", CONFIG_MAPS, Accept=accept).headers["Content-Type"] == "application/json"


def test_unknown_fields_are_rejected_or_warned_about(client: PlainClient) -> None:
    body = {**config_map("a"), "datas": {}}
    strict = client.ask("POST", f"{CONFIG_MAPS}?fieldValidation=Strict", body)
    assert strict.code == 400
    assert 'strict decoding error: unknown field "datas"' in strict.json["message"]
    warned = client.ask("POST", f"{CONFIG_MAPS}?fieldValidation=Warn", body)
    assert warned.code == 201
    assert warned.headers["Warning"] == '299 - "unknown field \\"datas\\""'


def test_a_broken_body_is_a_bad_request(client: PlainClient) -> None:
    assert client.ask("POST", CONFIG_MAPS, b'{"kind": ').json["reason"] == "BadRequest"
    assert client.ask("POST", CONFIG_MAPS, b"\xff").json["reason"] == "BadRequest"


def test_a_head_request_has_the_headers_of_a_get(client: PlainClient) -> None:
    whole, head = client.ask("GET", "/version"), client.ask("HEAD", "/version")
    assert (head.code, head.text) == (200, "")
    assert head.headers["Content-Length"] == str(len(whole.text))


def test_documents_that_a_client_has_are_not_sent_again(client: PlainClient) -> None:
    accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json"
    first = client.ask("GET", "/apis", Accept=accept)
    assert first.json["kind"] == "APIGroupDiscoveryList"
    again = client.ask("GET", "/apis", Accept=accept, If_None_Match=first.headers["Etag"])
    assert (again.code, again.text) == (304, "")


def test_a_typed_client_sends_protobuf(client: PlainClient) -> None:
    raw = b'\n\x11\n\x01a\x12\x00\x1a\x00"\x00*\x002\x008\x00B\x00\x12\x06\n\x01k\x12\x01v'  # metadata.name, data
    frame = b"k8s\0\n\x0f\n\x02v1\x12\tConfigMap\x12" + bytes([len(raw)]) + raw
    made = client.ask("POST", CONFIG_MAPS, frame, Content_Type="application/vnd.kubernetes.protobuf")
    assert (made.code, made.json["data"]) == (201, {"k": "v"})


def test_options_and_unknown_paths_are_rejected_as_statuses(client: PlainClient) -> None:
    assert client.ask("OPTIONS", CONFIG_MAPS).json["reason"] == "MethodNotAllowed"
    assert client.ask("GET", "/nothing/here").json["code"] == 404
    assert client.ask("GET", "/apis/apps/v1/namespaces/default/nothings").json["code"] == 404


@pytest.mark.parametrize("path", ["/healthz", "/livez", "/readyz"])
def test_health_is_a_word(client: PlainClient, path: str) -> None:
    reply = client.ask("GET", path)
    assert (reply.text, reply.headers["Content-Type"]) == ("ok", "text/plain; charset=utf-8")


def test_a_body_that_is_too_large_is_read_and_rejected(client: PlainClient) -> None:
    reply = client.ask("POST", CONFIG_MAPS, config_map("a", k="x" * MAX_BYTES))
    assert (reply.code, reply.json["message"]) == (413, f"Request entity too large: limit is {MAX_BYTES}")
    assert client.ask("GET", "/healthz").code == 200  # on the same connection


def test_managed_fields_name_the_program(client: PlainClient) -> None:
    made = client.ask("POST", CONFIG_MAPS, config_map("a", k="v"), User_Agent="tool/v1 (linux)")
    assert [entry["manager"] for entry in made.json["metadata"]["managedFields"]] == ["tool"]


def test_the_record_says_who_did_what(client: PlainClient, served: ServedCluster) -> None:
    client.ask("GET", "/apis")
    client.ask("POST", CONFIG_MAPS, config_map("a"))
    client.ask("GET", "/apis/apps/v1/namespaces/default/deployments/web/scale")
    assert [entry[:6] for entry in served.requests] == [
        ("2026-01-01T00:00:00Z", "kubernetes-admin", "create", "configmaps default", 201, "ok"),
        ("2026-01-01T00:00:00Z", "kubernetes-admin", "get", "deployments.apps default/web/scale", 404, "NotFound"),
    ]


def test_a_header_that_is_sent_twice_has_two_values() -> None:
    lines = [("Impersonate-Group", "devs"), ("Accept", "a"), ("impersonate-group", "ops")]
    assert read_headers(lines) == {"impersonate-group": "devs\nops", "accept": "a"}

"""Commands in containers, over a websocket."""

import base64
import json
import ssl
from collections.abc import Iterator

import pytest
import websocket
import yaml

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from tests.support.http_server.plain_client import PODS, PlainClient

NEWEST, OLDER = "v5.channel.k8s.io", "v4.channel.k8s.io"


@pytest.fixture(autouse=True)
def pod(cluster: Cluster) -> None:
    cluster.kubectl("run web --image=nginx")


def connect(served: ServedCluster, query: str, protocols: list[str], where: str = "exec") -> websocket.WebSocket:
    config = yaml.safe_load(served.kubeconfig.read_text())
    authority = base64.b64decode(config["clusters"][0]["cluster"]["certificate-authority-data"]).decode()
    token = config["users"][0]["user"]["token"]
    return websocket.create_connection(
        served.address.replace("https", "wss") + f"{PODS}/web/{where}?stdout=true&stderr=true&{query}",
        header=[f"Authorization: Bearer {token}"],
        subprotocols=protocols,
        sslopt={"context": ssl.create_default_context(cadata=authority)},
        suppress_origin=True,
        timeout=10,
    )


def frames(socket: websocket.WebSocket) -> Iterator[tuple[int, str]]:
    while True:
        code, data = socket.recv_data()
        if code == websocket.ABNF.OPCODE_CLOSE:
            socket.shutdown()
            return
        yield data[0], data[1:].decode()


@pytest.mark.parametrize("protocol", [NEWEST, OLDER])
def test_output_and_success_come_through_their_channels(served: ServedCluster, protocol: str) -> None:
    socket = connect(served, "command=echo&command=hello", [protocol])
    assert socket.getsubprotocol() == protocol
    (stdout, text), (error, status) = frames(socket)
    assert (stdout, text, error, json.loads(status)["status"]) == (1, "hello\n", 3, "Success")


def test_repeated_commands_reach_every_backend_of_a_service(cluster: Cluster, served: ServedCluster) -> None:
    cluster.kubectl("create deployment shop --image=photo-shop:1.0 --replicas=3")
    cluster.kubectl("expose deployment shop --port=80 --target-port=8080")
    cluster.run("1m")
    pages = ""
    for _ in range(3):
        (_, page), _ = frames(connect(served, "command=curl&command=-s&command=http://shop", [NEWEST]))
        pages += page
    backends = cluster.kubectl("get pods -l app=shop -o jsonpath={.items[*].metadata.name}").stdout.split()
    assert [name in pages for name in backends] == [True] * 3


def test_an_exit_code_comes_back(served: ServedCluster) -> None:
    *_, (channel, text) = frames(connect(served, "command=sh&command=-c&command=exit+3", [NEWEST, OLDER]))
    status = json.loads(text)
    assert (channel, status["reason"]) == (3, "NonZeroExitCode")
    assert status["details"]["causes"] == [{"reason": "ExitCode", "message": "3"}]


def test_a_rejection_of_the_api_server_is_an_http_answer(served: ServedCluster) -> None:
    with pytest.raises(websocket.WebSocketBadStatusException, match="400"):
        connect(served, "command=ls&container=nope", [NEWEST])


def test_port_forwarding_needs_the_tunnel_protocol(served: ServedCluster) -> None:
    with pytest.raises(websocket.WebSocketBadStatusException, match="501"):
        connect(served, "", [NEWEST], "portforward")


def test_an_invalid_spdy_frame_closes_the_tunnel(served: ServedCluster) -> None:
    tunnel = connect(served, "", ["SPDY/3.1+portforward.k8s.io"], "portforward")
    ping = bytes.fromhex("80030006 00000004 00000001")
    tunnel.send_binary(ping[:5])
    tunnel.send_binary(ping[5:])
    assert tunnel.recv() == ping
    tunnel.send_binary(bytes.fromhex("80030001 0000000c 00000001 00000000 0000 ffff"))
    assert tunnel.recv_data()[0] == websocket.ABNF.OPCODE_CLOSE
    tunnel.shutdown()


def test_the_protocol_of_old_clients_is_rejected_clearly(client: PlainClient) -> None:
    headers = {"Upgrade": "SPDY/3.1", "Connection": "Upgrade"}
    reply = client.ask("POST", f"{PODS}/web/exec?command=ls", **headers)
    assert reply.code == 501
    assert "kubectl before 1.30" in reply.json["message"]


def test_a_copy_is_rejected_with_its_own_reason_when_kubectl_retries_over_spdy(client: PlainClient) -> None:
    reply = client.ask("POST", f"{PODS}/web/exec?command=tar&command=cf", Upgrade="SPDY/3.1", Connection="Upgrade")
    assert reply.code == 501
    assert "kubectl cp" in reply.json["message"]


@pytest.mark.parametrize(
    ("tty", "messages"), [("false", [b"\0hostname; exit 3\n", b"\xff\0"]), ("true", [b"\0hostx\x7fname\rexit 3\r"])]
)
def test_shell_reads_standard_input(served: ServedCluster, tty: str, messages: list[bytes]):
    socket = connect(served, f"command=sh&stdin=true&tty={tty}", [NEWEST])
    for message in messages:
        socket.send_binary(message)
    *output, (_, status) = frames(socket)
    assert "web" in [text.strip() for _, text in output]
    assert json.loads(status)["details"]["causes"][0]["message"] == "3"

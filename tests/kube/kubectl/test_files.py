"""`kubectl apply -f` with directories, patterns and URLs."""

import socket
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from k8scourse import Cluster, HostWorkspace, MemoryWorkspace


def config_map(name: str) -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n"


@pytest.fixture
def requests(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    return []


@pytest.fixture
def url(requests: list[str]) -> Iterator[str]:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            requests.append(self.path)
            body = b"\xff" if self.path == "/binary" else config_map("remote").encode()
            self.send_response({"/missing": 404, "/moved": 302}.get(self.path, 200))
            self.send_header("Location", "/app.yaml")
            self.send_header("Content-Length", str(len(body) + (self.path == "/truncated")))
            self.end_headers()
            self.wfile.write(body)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=(0.01,)).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.mark.parametrize(
    ("arguments", "names"), [("app", "a"), ("app -R", "a b"), ("*/*/*.yml", "b"), ("/a?p/*.yaml", "a")]
)
def test_directories_and_patterns_work_in_memory(arguments: str, names: str):
    files = {"app/a.yaml": config_map("a"), "app/more/b.yml": config_map("b"), "app/notes.txt": "not a manifest"}
    output = Cluster(nodes=0, workspace=MemoryWorkspace(files)).kubectl(f"apply -f {arguments}")
    assert output.stdout == "".join(f"configmap/{name} created\n" for name in names.split())


@pytest.mark.parametrize("path", ["app.yaml", "moved"])
def test_a_url_is_downloaded(url: str, path: str):
    assert Cluster(nodes=0).kubectl(f"apply -f {url}/{path}").stdout == "configmap/remote created\n"


@pytest.mark.parametrize(
    ("path", "reason"),
    [("missing", "server reported 404 Not Found, status code=404"), ("binary", "UTF-8"), ("truncated", "closed")],
)
def test_a_bad_response_applies_nothing(url: str, path: str, reason: str):
    output = Cluster(nodes=0).kubectl(f"apply -f {url}/{path}")
    assert (output.exit_code, output.stdout) == (1, "")
    assert reason in output.stderr


def test_an_oversized_response_is_rejected(url: str, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("k8scourse.host.workspace.disk.MAX_DOWNLOAD_BYTES", 10)
    assert "10 bytes" in Cluster(nodes=0).kubectl(f"apply -f {url}/app.yaml").stderr


@pytest.mark.usefixtures("requests")
def test_an_unreachable_or_malformed_url_is_an_error():
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        for url in (f"http://127.0.0.1:{unused.getsockname()[1]}/", "http://[", "http://127.0.0.1:port/"):
            assert Cluster(nodes=0).kubectl(f"apply -f {url}").stderr.startswith(f'error: unable to read URL "{url}"')


def test_no_request_is_sent_without_network_access(url: str, requests: list[str]):
    offline = Cluster(nodes=0, workspace=HostWorkspace(network=False))
    for cluster in (Cluster.from_config({"nodes": 0}), offline, offline.fork()):
        assert "no network access" in cluster.kubectl(f"apply -f {url}/app.yaml").stderr
    assert 'cluster.install("keda")' in offline.kubectl(f"apply -f {url}/keda.yaml").stderr
    assert requests == []

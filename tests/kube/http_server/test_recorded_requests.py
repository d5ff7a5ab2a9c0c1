"""What kubectl 1.27, 1.30, 1.33 and 1.36 sent to a real API server is answered here with the same codes.

data/kubectl-requests.json has for each command line the requests of each version: method, address, the real server's
code, Accept and Content-Type. Requests that reached a kubelet are left out: there was none when they were recorded.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import pytest

from k8scourse import Cluster
from k8scourse.kube.apiserver.request import JSON, PROTOBUF, Request
from k8scourse.kube.apiserver.watch import Watch
from k8scourse.kube.http_server.discovery import document_response, is_document
from k8scourse.kube.http_server.protobuf import decode_protobuf
from tests.support.http_server.protobuf_encoder import frame
from tests.support.http_server.recorded_bodies import BODIES, WORLD

RECORDED = json.loads((Path(__file__).parent / "data" / "kubectl-requests.json").read_text(encoding="utf-8"))
VERSIONS = ("1.27", "1.30", "1.33", "1.36")


def bodies_of(title: str, version: str) -> Iterator[Any]:
    """What a command line sends; some versions send something else."""
    own = next((bodies for key, bodies in BODIES.items() if key.startswith(f"{title} with") and version in key), None)
    return iter(own or BODIES.get(title, ()))


def delete_options(title: str, address: str) -> dict[str, Any]:
    """The body of a DELETE; Pods were deleted with --force --grace-period=0."""
    policy = "Orphan" if title == "delete deploy" else "Background"
    return {"propagationPolicy": policy, **({"gracePeriodSeconds": 0} if "/pods/" in address else {})}


def commands(version: str) -> Iterator[tuple[str, list[list[Any]]]]:
    """The command lines of one version with their requests, in order."""
    for title, by_versions in RECORDED["commands"].items():
        for versions, rows in by_versions.items():
            if version in versions.split():
                yield title, [RECORDED["requests"][row] for row in rows]


class Replay:
    """Sends recorded requests to a cluster without kubelets and scheduler, as the recorded one was."""

    def __init__(self) -> None:
        self.cluster = Cluster.from_config({"nodes": [], "components": ["kube-apiserver", "kube-controller-manager"]})
        for obj in WORLD:
            self.cluster.create(obj)
        self.etags: dict[str, str] = {}
        self.replica_sets: list[str] = []

    def send(self, method: str, address: str, media: tuple[str, str], body: Any, known: bool) -> int:
        """The status code of the answer; *known*: the client has the document already."""
        url = urlsplit(self._current(address))
        accept, content_type = media
        if content_type == PROTOBUF:
            body, content_type = decode_protobuf(frame(body)), JSON
        query = dict(parse_qsl(url.query))
        request = Request(method, url.path, query, body, content_type or JSON, accept=accept)
        response = self.cluster.internals.handle(request)
        if not is_document(request):
            assert isinstance(response.body, Watch) == ("watch" in query)
            return response.code
        found = document_response(request, response, self.etags.get(url.path + accept, "") if known else "")
        self.etags[url.path + accept] = found.headers.get("Etag", "")
        return found.code

    def _current(self, address: str) -> str:
        """The address with this cluster's revision, hash and ReplicaSets in place of the recorded ones."""
        if "REVISION" in address:
            return address.replace("REVISION", str(self.cluster.revision))
        if "HASH" in address:
            path = address.partition("?")[0]
            paths = self.cluster.internals.handle(Request("GET", "/openapi/v3")).body["paths"]
            return paths[path.removeprefix("/openapi/v3/")]["serverRelativeURL"]
        name = address.rpartition("/")[2]
        if name.startswith("REPLICASET"):
            return address.replace(name, self.replica_sets[int(name.removeprefix("REPLICASET"))])
        return address


@pytest.mark.parametrize("version", VERSIONS)
def test_recorded_requests_get_the_codes_of_the_real_server(version: str) -> None:
    replay, differences = Replay(), []
    for title, requests in commands(version):
        replay.replica_sets = [obj["metadata"]["name"] for obj in replay.cluster.list("replicasets")]
        bodies = bodies_of(title, version)
        for method, address, code, accept, content_type in requests:
            media = RECORDED["media"][accept], "" if content_type is None else RECORDED["media"][content_type]
            body = delete_options(title, address) if method == "DELETE" else None
            if method in ("POST", "PUT", "PATCH"):
                body = next(bodies)
            found = replay.send(method, address, media, body, code == 304)
            if found != code:
                differences.append(f"{title}: {method} {address} -> {found}, not {code}")
    assert differences == []

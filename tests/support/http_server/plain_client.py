"""One HTTPS connection, for tests that say what goes over the wire."""

import base64
import http.client
import json
import ssl
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import yaml

PODS = "/api/v1/namespaces/default/pods"


class Reply(NamedTuple):
    """What came back."""

    code: int
    headers: Mapping[str, str]
    text: str

    @property
    def json(self) -> Any:
        """The body as a JSON value."""
        return json.loads(self.text)


class PlainClient:
    """Speaks HTTP/1.1 with the server of a kubeconfig; a context manager."""

    def __init__(self, kubeconfig: Path, token: str | None = None) -> None:
        config = yaml.safe_load(kubeconfig.read_text())
        cluster = config["clusters"][0]["cluster"]
        self.host = cluster["server"].removeprefix("https://")
        self.token = config["users"][0]["user"]["token"] if token is None else token
        authority = base64.b64decode(cluster["certificate-authority-data"]).decode()
        context = ssl.create_default_context(cadata=authority)
        self._connection = http.client.HTTPSConnection(self.host, context=context, timeout=20)
        self._response: http.client.HTTPResponse | None = None

    def __enter__(self) -> PlainClient:
        return self

    def __exit__(self, *_: object) -> None:
        if self._response is not None:  # it keeps the socket open
            self._response.close()
        self._connection.close()

    def send(self, method: str, path: str, body: Any = None, **headers: str) -> http.client.HTTPResponse:
        """The answer, its body not yet read; underscores in the names of *headers* stand for dashes."""
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        sent = {name.replace("_", "-"): text for name, text in headers.items()}
        if self.token:
            sent.setdefault("Authorization", f"Bearer {self.token}")
        if data is not None:
            sent.setdefault("Content-Type", "application/json")
        self._connection.request(method, path, data, sent)
        self._response = self._connection.getresponse()
        return self._response

    def ask(self, method: str, path: str, body: Any = None, **headers: str) -> Reply:
        """The whole answer."""
        response = self.send(method, path, body, **headers)
        return Reply(response.status, dict(response.getheaders()), response.read().decode())

    def watch(self, path: str, **headers: str) -> Iterator[Any]:
        """The events of a watch as they come."""
        for line in self.send("GET", path, **headers):
            yield json.loads(line)

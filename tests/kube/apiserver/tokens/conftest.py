"""A cluster with one pod, and ways to ask for tokens and to use them."""

from typing import Any

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.request import Request, Response

PATH = "/api/v1/namespaces/default/serviceaccounts/{}/token"
REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews"


class Tokens:
    """Asks a cluster for tokens and uses them."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    def ask(self, account: str = "default", **spec: Any) -> Response:
        """The answer to a TokenRequest."""
        body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec}
        return self.cluster.internals.handle(Request("POST", PATH.format(account), body=body))

    def issue(self, account: str = "default", **spec: Any) -> str:
        """A new token."""
        answer = self.ask(account, **spec)
        assert answer.code == 201, answer.body
        return answer.body["status"]["token"]

    def code(self, token: str) -> int:
        """How the API server responds the bearer of *token*."""
        return self.cluster.internals.handle(
            Request("GET", "/version", headers={"authorization": f"Bearer {token}"})
        ).code

    def review(self, token: str, *audiences: str) -> dict[str, Any]:
        """The status of a TokenReview."""
        spec = {"token": token, "audiences": list(audiences)}
        body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": spec}
        return self.cluster.internals.handle(Request("POST", REVIEWS, body=body)).body["status"]


@pytest.fixture
def tokens() -> Tokens:
    """Tokens of a cluster with the pod web."""
    cluster = Cluster(nodes=1)
    spec = {"containers": [{"name": "c", "image": "nginx"}]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec})
    return Tokens(cluster)

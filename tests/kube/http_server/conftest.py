"""A cluster behind the real API, and a plain HTTP client for it."""

from collections.abc import Iterator

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.http_server import ServedCluster
from tests.support.http_server.plain_client import PlainClient


@pytest.fixture
def cluster() -> Cluster:
    """A fresh cluster of three nodes."""
    return Cluster()


@pytest.fixture
def served(cluster: Cluster) -> Iterator[ServedCluster]:
    """`cluster` over HTTP; its clock stands still unless a client waits. KUBECONFIG leads to it."""
    with cluster.serve() as served:
        yield served


@pytest.fixture
def client(served: ServedCluster) -> Iterator[PlainClient]:
    """A connection to `served` that sends what a test says, and no more."""
    with PlainClient(served.kubeconfig) as client:
        yield client

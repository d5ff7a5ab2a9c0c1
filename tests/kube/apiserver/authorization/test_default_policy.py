"""The default policy is stored without going through the API server, so it must be what the server would make of it."""

import pytest

from k8scourse.api import Cluster
from k8scourse.kube.apiserver.authorization.default_policy import default_objects


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    return Cluster(nodes=0)


def test_the_server_takes_the_default_objects_as_they_are(cluster: Cluster):
    for obj in default_objects():
        before = cluster.revision
        cluster.replace(obj)
        assert cluster.revision == before, f"{obj['kind']} {obj['metadata']['name']} came out different"


def test_aggregated_roles_stay_empty_without_controllers():
    alone = Cluster.from_config({"nodes": 0, "components": ["etcd", "kube-apiserver"]})
    roles = {role["metadata"]["name"]: role.get("rules") for role in alone.list("clusterroles")}
    assert not roles["view"] and roles["system:aggregate-to-view"]

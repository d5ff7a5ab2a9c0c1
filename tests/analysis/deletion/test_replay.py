"""The predicted steps of a deletion."""

import pytest

from k8scourse.analysis.deletion.replay import replay
from k8scourse.analysis.deletion.steps import BACKGROUND, FOREGROUND, ORPHAN, WAITS, YOU, DeletionTrace
from k8scourse.api import Cluster
from k8scourse.kube.machinery.duration import MINUTE


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    """A Deployment, a ConfigMap with a finalizer, and a CronJob that creates objects meanwhile."""
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web --image=nginx")
    cluster.kubectl("create cronjob report --image=busybox --schedule='* * * * *' -- true")
    cluster.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: held, finalizers: [a.test/hold]}}")
    cluster.run("10s")
    return cluster


def trace(cluster: Cluster, obj: dict, policy: str) -> DeletionTrace:
    return replay(cluster, obj, cluster.view.registry.lookup(obj["kind"]), policy, MINUTE)


@pytest.mark.parametrize(
    ("kind", "policy", "steps"),
    [
        ("deployments", BACKGROUND, ["Deployment gone", "ReplicaSet gone", "Pod gone"]),
        ("deployments", FOREGROUND, ["Pod gone", "ReplicaSet gone", "Deployment gone"]),
        ("deployments", ORPHAN, ["ReplicaSet orphaned", "Deployment gone"]),
        ("replicasets", ORPHAN, ["Pod orphaned", "ReplicaSet gone", "ReplicaSet created", "Pod adopted"]),
    ],
)
def test_the_steps_are_only_those_that_the_deletion_causes(cluster, kind, policy, steps) -> None:
    [obj] = cluster.list(kind)
    result = trace(cluster, obj, policy)
    assert [f"{step.object[0]} {step.what}" for step in result.steps if step.what != WAITS] == steps
    assert [step.time for step in result.steps if step.by == YOU] == [0]
    assert result.pending == ()
    assert cluster.list(kind) == [obj]


def test_an_object_that_remains_is_listed_with_its_finalizer(cluster: Cluster) -> None:
    result = trace(cluster, cluster.get("configmap", "held"), BACKGROUND)
    assert result.pending == ((("ConfigMap", "default", "held"), "waits for its finalizers: a.test/hold"),)

"""How many Jobs a ScaledJob creates (kedacore/keda pkg/scaling/executor/scale_jobs_test.go), and all its life."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8scourse import Cluster
from k8scourse.kube.addons.keda.job_strategies import TriggerMetric, bounds, demand, jobs_to_create

STRATEGIES = ("default", "custom", "accurate", "eager")


def created(queue: float, running: int, pending: int, **spec: Any) -> int:
    least, most = bounds(spec)
    wanted = demand([TriggerMetric(queue, 1, queue > 0)], "max", least, most)
    return jobs_to_create(spec, wanted, running, pending).jobs if wanted.is_active else 0


@pytest.mark.parametrize(
    ("strategy", "queue", "running", "pending", "jobs"),
    [
        ("default", 4, 1, 0, 3),
        ("default", 4, 6, 0, 0),
        ("accurate", 4, 1, 0, 4),
        ("accurate", 9, 4, 2, 6),
        ("accurate", 4, 3, 3, 1),
        ("eager", 2, 0, 0, 2),
        ("eager", 8, 4, 1, 5),
    ],
)
def test_strategies(strategy: str, queue: int, running: int, pending: int, jobs: int) -> None:
    spec = {"maxReplicaCount": 10, "scalingStrategy": {"strategy": strategy}}
    assert created(queue, running, pending, **spec) == jobs


def test_a_percentage_that_is_none_means_the_default_strategy() -> None:
    strategy = {
        "strategy": "custom",
        "customScalingQueueLengthDeduction": 1,
        "customScalingRunningJobPercentage": "0.5",
    }
    assert created(10, 4, 0, scalingStrategy=strategy) == 7
    assert created(10, 4, 0, scalingStrategy={**strategy, "customScalingRunningJobPercentage": "half"}) == 6


@given(st.sampled_from(STRATEGIES), st.integers(0, 60), st.integers(0, 30), st.integers(0, 30), st.integers(1, 40))
def test_no_strategy_creates_more_than_waits_or_fewer_than_none(
    strategy: str, queue: int, running: int, pending: int, most: int
) -> None:
    spec = {"maxReplicaCount": most, "scalingStrategy": {"strategy": strategy}}
    jobs = created(queue, running, min(pending, running), **spec)
    assert 0 <= jobs <= max(queue, most if strategy == "eager" else 0)


SCALED_JOB = """
apiVersion: keda.sh/v1alpha1
kind: ScaledJob
metadata: {name: invoices}
spec:
  pollingInterval: 10
  jobTargetRef: {template: {spec: {containers: [{name: app, image: "busybox:1.36", command: [sleep, "25"]}]}}}
  triggers:
  - {type: redis, metadata: {address: "redis:6379", listName: invoices, listLength: "1"}}
"""


def test_jobs_are_made_finish_and_are_never_taken_away() -> None:
    cluster = Cluster(nodes=1, addons=["keda"])
    cluster.set_metric(kind="ScaledJob", name="invoices", value=2)
    cluster.apply(SCALED_JOB)
    assert len(cluster.list("jobs")) == 2
    cluster.run("10s")
    assert len(cluster.list("jobs")) == 2
    cluster.set_metric(kind="ScaledJob", name="invoices", value=0)
    cluster.run("30s")
    assert [job["status"]["succeeded"] for job in cluster.list("jobs")] == [1, 1]
    cluster.kubectl("delete scaledjob invoices")
    assert cluster.list("jobs") == []

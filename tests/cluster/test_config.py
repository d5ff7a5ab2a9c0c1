"""Tests that every way to create a cluster uses the same configuration."""

from collections.abc import Callable
from ipaddress import IPv4Address, IPv4Network

import pytest

from k8scourse import Cluster, MemoryWorkspace
from k8scourse.checking.answer_cluster import AnswerBackend
from k8scourse.cluster.config import MAX_NODES, node_object
from k8scourse.course.lessons.notebook import new_cluster
from k8scourse.scenario.cluster_backend import ClusterBackend


def unknown_job_succeeds(cluster: Cluster) -> bool:
    assert cluster.kubectl("create job report --image=example.com/report:1 -- /report").ok
    cluster.run("10m")
    return cluster.get("job", "report")["status"].get("succeeded") == 1


@pytest.mark.parametrize(
    "create",
    [
        Cluster,
        lambda: Cluster.from_config({}),
        lambda: new_cluster("demo", workspace=MemoryWorkspace()),
        lambda: AnswerBackend.with_max_steps({}, 10_000).cluster,
    ],
    ids=["constructor", "from_config", "lesson", "grader"],
)
def test_a_job_with_an_unknown_program_completes(create: Callable[[], Cluster]):
    assert unknown_job_succeeds(create())


def test_in_a_scenario_an_unknown_program_ends_only_if_the_key_is_set():
    assert not unknown_job_succeeds(ClusterBackend.from_config({}).cluster)
    assert unknown_job_succeeds(ClusterBackend.from_config({"unknown_programs_end": True}).cluster)


@pytest.mark.parametrize("key", ["workspace", "max_steps", "seed"])
def test_a_configuration_cannot_set_the_other_arguments_of_the_constructor(key: str):
    with pytest.raises(ValueError, match=f"unknown key '{key}'"):
        Cluster.from_config({key: None})


def test_every_node_up_to_the_limit_has_its_own_valid_addresses() -> None:
    nodes = [node_object({"name": "node"}, number, 0) for number in range(1, MAX_NODES + 1)]
    ranges = {IPv4Network(node["spec"]["podCIDR"]) for node in nodes}
    addresses = {IPv4Address(node["status"]["addresses"][0]["address"]) for node in nodes}
    assert len(ranges) == len(addresses) == MAX_NODES


@pytest.mark.parametrize("nodes", [MAX_NODES + 1, [f"n{number}" for number in range(MAX_NODES + 1)]])
def test_more_nodes_than_the_limit_are_refused(nodes: int | list[str]) -> None:
    with pytest.raises(ValueError, match="at most 5000 nodes, got 5001"):
        Cluster(nodes=nodes)

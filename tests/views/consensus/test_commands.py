"""The programs `raft` and `etcd`."""

from k8scourse import Cluster
from k8scourse.views.consensus.commands import run_program
from k8scourse.views.consensus.drawing import as_data


def test_etcd_stops_starts_and_disconnects_only_the_members_that_it_is_given():
    cluster = Cluster(nodes=1, etcd=3)
    for line in ("", "stop", "stop 1 4", "cut 1 1", "cut 1 2 3", "cut 1 4", "heal 1"):
        assert run_program(cluster, "etcd", line.split()).errors.endswith("the members are 1, 2, 3\n")
    for line, down, cuts in [
        ("stop 2 3", [2, 3], []),
        ("start 2", [3], []),
        ("cut 1 3", [3], [[1, 3], [3, 1]]),
        ("heal", [3], []),
    ]:
        assert not run_program(cluster, "etcd", line.split()).errors
        data = as_data(cluster.view.consensus)
        assert ([node["node"] for node in data["nodes"] if node["role"] == "down"], data["cuts"]) == (down, cuts)
    assert run_program(cluster, "raft", ["status"]).errors == "error: there is no Raft group here\n"


def test_a_step_that_only_prepares_the_next_prints_only_what_it_changed():
    cluster = Cluster.from_config({"raft": {"nodes": [1, 2, 3]}})
    assert cluster.shell("raft partition 1 2,3").stdout == "partitions: 1 | 2,3\n"
    assert cluster.shell("raft crash 1").stdout == cluster.shell("raft status").stdout
    assert cluster.shell("raft").stdout.startswith("Usage:")
    assert cluster.shell("raft crash 9").exit_code == 1

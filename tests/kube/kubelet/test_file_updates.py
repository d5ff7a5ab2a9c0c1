"""A running script sees what others write to its files, from the time at which they write it."""

import json
from typing import Any

import pytest

from k8scourse import Cluster


def start(*scripts: str, volume: dict[str, Any] | None = None, pods: tuple[str, ...] = ("app",)) -> Cluster:
    """Run each script in a container c0, c1 and so on, with a shared volume at /v."""
    cluster = Cluster(nodes=1)
    mounts = [{"name": "v", "mountPath": "/v"}]
    containers = [
        {"name": f"c{index}", "image": "busybox:1.37", "command": ["sh", "-c", script], "volumeMounts": mounts}
        for index, script in enumerate(scripts)
    ]
    spec = {
        "restartPolicy": "Never",
        "containers": containers,
        "volumes": [{"name": "v", **(volume or {"emptyDir": {}})}],
    }
    for name in pods:
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"v": "1"}}, "spec": spec}
        assert cluster.shell("kubectl apply -f -", stdin=json.dumps(pod)).exit_code == 0
    return cluster


def log(cluster: Cluster, container: str = "c0") -> list[str]:
    return cluster.shell(f"kubectl logs app -c {container}").stdout.split()


@pytest.mark.parametrize("reader", [0, 1])
def test_a_reader_follows_a_writer_whichever_starts_first(reader: int):
    scripts = ["while true; do echo x >> /v/f; sleep 10; done"]
    scripts.insert(reader, "sleep 5; while true; do wc -l < /v/f; sleep 10; done")
    cluster = start(*scripts)
    cluster.run("40s")
    assert log(cluster, f"c{reader}") == ["1", "2", "3", "4"]


def test_a_log_does_not_change_when_the_writer_exits():
    cluster = start("while true; do sleep 4; cat /v/f; done", "for n in 1 2 3; do echo $n > /v/f; sleep 5; done")
    cluster.run("13s")
    before = log(cluster)
    cluster.run("4s")
    assert (before, log(cluster)) == (["1", "2", "3"], ["1", "2", "3", "3"])


@pytest.mark.slow
def test_a_waiting_script_ends_when_an_exec_command_creates_its_file():
    cluster = start("until [ -f /tmp/go ]; do sleep 1; done; echo bye")
    cluster.run("1h")
    cluster.shell("kubectl exec app -- touch /tmp/go; sleep 2")
    assert (cluster.get("pod", "app")["status"]["phase"], log(cluster)) == ("Succeeded", ["bye"])


def test_pods_that_append_to_one_file_keep_all_lines():
    volume = {"hostPath": {"path": "/mnt/shared", "type": "DirectoryOrCreate"}}
    cluster = start("while true; do hostname >> /v/f; sleep 10; done", volume=volume, pods=("app", "other"))
    cluster.run("25s")
    lines = cluster.shell("kubectl exec app -- cat /v/f").stdout.split()
    assert (lines.count("app"), lines.count("other")) == (3, 3)


def test_a_consumer_removes_a_file_that_it_received():
    cluster = start("until [ -f /v/job ]; do sleep 1; done; rm /v/job; sleep 1d", "sleep 5; touch /v/job; sleep 1d")
    cluster.run("10s")
    assert cluster.shell("kubectl exec app -c c1 -- ls /v").terminal == ""


def test_an_optional_config_map_reaches_a_script_when_it_is_created_and_recreated():
    volume = {"configMap": {"name": "settings", "optional": True}}
    cluster = start("while true; do cat /v/color 2>/dev/null || printf none; echo; sleep 10; done", volume=volume)
    for color in ("red", "blue"):
        cluster.shell(f"kubectl create configmap settings --from-literal=color={color}; sleep 120")
        cluster.shell("kubectl delete configmap settings; sleep 120")
    assert list(dict.fromkeys(log(cluster))) == ["none", "red", "blue"]


def test_a_new_label_does_not_change_earlier_output():
    items = [{"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]
    cluster = start("while true; do cat /v/labels; echo; sleep 10; done", volume={"downwardAPI": {"items": items}})
    cluster.shell("sleep 5; kubectl label pod app v=2 --overwrite; sleep 10")
    assert log(cluster) == ['v="1"', 'v="2"']


def test_a_script_overwrites_the_file_of_an_earlier_exec_command():
    cluster = start("while true; do echo main > /tmp/f; sleep 5; done")
    cluster.shell("sleep 7; kubectl exec app -- sh -c 'echo exec > /tmp/f'")
    assert (
        cluster.shell("kubectl exec app -- cat /tmp/f; sleep 5; kubectl exec app -- cat /tmp/f").stdout
        == "exec\nmain\n"
    )


@pytest.mark.parametrize("policy", ["Always", "Never"])
def test_the_log_of_a_finished_run_keeps_the_inputs_that_it_had(policy: str):
    cluster = Cluster.from_config({"nodes": 1, "start_delays": True})
    script = "echo x >> /e/runs; echo $color $(cat /m/color) $(wc -l < /e/runs) $DB_SERVICE_PORT; sleep 150; exit 1"
    container = {
        "name": "c0",
        "image": "busybox:1.37",
        "command": ["sh", "-c", script],
        "envFrom": [{"configMapRef": {"name": "settings"}}],
        "volumeMounts": [{"name": "e", "mountPath": "/e"}, {"name": "m", "mountPath": "/m"}],
    }
    volumes = [{"name": "e", "emptyDir": {}}, {"name": "m", "configMap": {"name": "settings"}}]
    spec = {"restartPolicy": policy, "containers": [container], "volumes": volumes}
    cluster.shell(
        "kubectl create configmap settings --from-literal=color=red; kubectl create svc clusterip db --tcp=80"
    )
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec}
    cluster.shell("kubectl apply -f -; sleep 160", stdin=json.dumps(pod))
    cluster.shell("""kubectl patch cm settings -p '{"data":{"color":"blue"}}'; kubectl delete svc db; sleep 100""")
    output = cluster.shell(f"kubectl logs app --previous={policy == 'Always'}")
    assert output.stdout == "red red 1 80\n"


def test_sub_path_expr_gives_each_pod_its_own_directory():
    container = {
        "name": "c0",
        "image": "busybox:1.37",
        "command": ["sh", "-c", "echo x > /logs/a; rm -r /logs; sleep 1d"],
        "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
        "volumeMounts": [
            {"name": "v", "mountPath": "/logs", "subPathExpr": "$(POD)"},
            {"name": "v", "mountPath": "/all"},
        ],
    }
    spec = {"containers": [container], "volumes": [{"name": "v", "emptyDir": {}}]}
    cluster = Cluster(nodes=1)
    cluster.shell(
        "kubectl apply -f -", json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec})
    )
    assert "busy" in log(cluster)
    assert cluster.shell("kubectl exec app -- touch /logs/b; kubectl exec app -- ls /all/app").terminal == "b\n"

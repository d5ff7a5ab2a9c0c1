"""Probes, hooks and containers that are ready only between restarts."""

from typing import Any

import pytest

from k8scourse import Cluster


def deploy(**container: Any) -> tuple[Cluster, str]:
    cluster, labels = Cluster(nodes=1), {"app": "web"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "c", "image": "nginx", **container}]}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    cluster.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec})
    cluster.run("2m")
    return cluster, f"pod/{cluster.list('pods')[0]['metadata']['name']}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("container", "cause"),
    [
        ({"livenessProbe": {"httpGet": {"port": 81}}}, "livenessProbe"),
        ({"command": ["sh", "-c", "sleep 25; exit 3"]}, "code 3"),
    ],
)
def test_a_restart_loop_is_an_error_in_every_phase(container: dict[str, Any], cause: str):
    cluster, pod = deploy(**container)
    seen: set[bool] = set()
    for _ in range(20):
        cluster.run("11s")
        seen.add(cluster.list("pods")[0]["status"]["containerStatuses"][0]["ready"])
        for target in (pod, "deployment/web"):
            assert cluster.explain(target).result == "error"
        if cluster.list("pods")[0]["status"]["containerStatuses"][0]["ready"]:
            assert cause in cluster.explain(pod).headline
    assert seen == {True, False}


def test_a_container_that_outlives_its_previous_run_has_recovered():
    probe = {"exec": {"command": ["nslookup", "db.default.svc.cluster.local"]}}
    cluster, pod = deploy(livenessProbe=probe, image="nginx:1.27-alpine")
    assert cluster.explain(pod).result == "error"
    cluster.kubectl("create service clusterip db --tcp=80")
    cluster.run("10m")
    assert cluster.explain(pod).result == "passed"


@pytest.mark.parametrize(
    ("container", "result", "cause"),
    [
        ({"lifecycle": {"postStart": {"exec": {"command": ["false"]}}}}, "error", "hook failed"),
        ({"lifecycle": {"postStart": {"exec": {"command": ["sleep", "600"]}}}}, "error", "hook is still running"),
        ({"readinessProbe": {"httpGet": {"port": 80, "host": "127.0.0.1"}}}, "error", "127.0.0.1 is the node"),
        (
            {
                "image": "redis:7.4",
                "args": ["--requirepass", "secret"],
                "readinessProbe": {"exec": {"command": ["redis-cli", "-a", "wrong", "ping"]}},
            },
            "not checked",
            "passwords are not simulated",
        ),
    ],
)
def test_hooks_and_probes(container: dict[str, Any], result: str, cause: str):
    cluster, pod = deploy(**container)
    explanation = cluster.explain(pod)
    assert explanation.result == result
    assert cause in str(explanation)

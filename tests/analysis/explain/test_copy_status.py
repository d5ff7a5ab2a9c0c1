"""`course status` on a copy lists each problem once, at its workload."""

from __future__ import annotations

import re

import pytest

from k8scourse import Cluster
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from tests.support.exports import exported, load, pick, pods_of


def targets(cluster: Cluster, options: str = "") -> list[str]:
    lines = sandbox_terminal(cluster).run(f"course status {options}").stdout.splitlines()
    return [line.strip() for line in lines if re.match(r"  \w", line)]


def test_only_what_is_wrong_is_listed_as_explain_takes_it() -> None:
    cluster = load(exported())
    assert sorted(targets(cluster)) == ["deployment/mailer -n shop", "deployment/trainer -n shop"]
    assert not targets(cluster, "-n kube-system")


def test_what_a_command_has_broken_comes_before_the_older_problems() -> None:
    cluster = load(exported())
    cluster.shell("kubectl cordon n1 n2 n3; kubectl delete pods -l app=web -n shop", check=True)
    assert targets(cluster)[:4] == ["node/n1", "node/n2", "node/n3", "deployment/web -n shop"]
    assert len(targets(cluster)) == 6


@pytest.mark.parametrize("workload", ["deployment/web", "statefulset/db"])
def test_a_problem_says_how_many_pods_are_ready(workload: str) -> None:
    cluster = load(exported())
    cluster.shell("kubectl delete hpa web -n shop; kubectl cordon n1 n2 n3", check=True)
    cluster.shell(f"kubectl scale {workload} --replicas=30 -n shop; sleep 30", check=True)
    ready = cluster.kubectl(f"get {workload} -n shop -o jsonpath={{.status.readyReplicas}}").stdout
    assert f"{ready} of 30" in sandbox_terminal(cluster).run("course status").stdout


def test_a_crashing_workload_stays_listed_while_its_repair_is_unknown() -> None:
    cluster = load(exported())
    cluster.shell("kubectl set env deployment/mailer deployment/web FOO=bar -n shop; sleep 60", check=True)
    assert targets(cluster) == ["deployment/mailer -n shop", "deployment/trainer -n shop"]
    assert "It is unknown whether the container `mailer`" in sandbox_terminal(cluster).run("course status").stdout
    assert not targets(cluster, "-n kube-system")
    cluster.shell("kubectl rollout undo deployment/mailer -n shop; sleep 60", check=True)
    assert targets(cluster).count("deployment/mailer -n shop") == 1


@pytest.mark.parametrize("command", ["delete pods -l app=mailer", "rollout restart deployment/mailer"])
def test_a_replacement_refers_to_the_pod_that_exists_on_the_real_cluster(command: str) -> None:
    items = exported()
    original = pick(items, "Pod", "mailer")["metadata"]["name"]
    cluster = load(items)
    cluster.shell(f"kubectl {command} -n shop; sleep 60", check=True)
    (new,) = {pod["metadata"]["name"] for pod in pods_of(cluster, "mailer")} - {original}
    explanation = cluster.explain(f"pod/{new}", namespace="shop")
    assert original in explanation.headline
    assert re.findall(r"kubectl logs (\S+)", " ".join(explanation.notes)) == [original]
    assert explanation.findings[0].chain[-1].facts["is_inherited"]


def test_a_pod_that_its_volume_ties_to_a_cordoned_node_gets_the_lessons_on_those_causes() -> None:
    cluster = Cluster.from_config({"export": "print-lab"})
    cluster.shell("kubectl drain worker-1 --ignore-daemonsets; sleep 30", check=True)
    lessons = cluster.explain("pod/archive-0", namespace="printing").lessons
    assert set(lessons) == {"storage/zones-and-expansion", "taints/node-maintenance", "taints/adding-taints"}

"""`course status` lists each cause once, with everything that it affects."""

import json
import re

import pytest

from k8scourse import Cluster
from k8scourse.course.sandbox.sandbox_cluster import sandbox_terminal
from tests.support.exports import exported, load, pick, pods_of


def targets(cluster: Cluster, options: str = "") -> list[str]:
    lines = sandbox_terminal(cluster).run(f"course status {options}").stdout.splitlines()
    return [line.strip().partition(":")[0] for line in lines if re.match(r"    \w", line)]


def test_only_what_is_wrong_is_listed_as_explain_takes_it() -> None:
    cluster = load(exported())
    assert sorted(targets(cluster)) == ["deployment/mailer -n shop", "deployment/trainer -n shop"]
    assert not targets(cluster, "-n kube-system")


def test_the_cordoned_nodes_share_one_entry_before_the_workloads() -> None:
    cluster = load(exported())
    cluster.shell("kubectl cordon n1 n2 n3; kubectl delete pods -l app=web -n shop", check=True)
    assert cluster.status().problems[0].targets == ("node/n1", "node/n2", "node/n3")
    assert cluster.status().problems[-1].targets == ("deployment/web -n shop", "service/web -n shop")
    assert len(targets(cluster)) == 7


def copy_of(cluster: Cluster) -> Cluster:
    return load(json.loads(cluster.kubectl("get namespaces,nodes,all,serviceaccounts -A -o json").stdout)["items"])


@pytest.mark.parametrize("is_copy", [False, True])
@pytest.mark.parametrize("wait", ["0", "120"])
def test_every_workload_on_a_dead_node_stands_under_that_node_at_once(is_copy: bool, wait: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("for n in $(seq 12); do kubectl create deployment app$n --image=nginx; done; sleep 60", check=True)
    cluster = copy_of(cluster) if is_copy else cluster
    cluster.shell(f"power-off n1; sleep {wait}", check=True)
    status = cluster.status()
    (problem,) = status.problems
    assert [reason.code for reason in problem.reasons] == ["node_powered_off"]
    assert [workload.state for workload in problem.workloads] == ["down"] * 12
    assert not status
    text = cluster.shell("course status").stdout
    assert text.count("is powered off") == 1
    assert text.count("down, 0 of 1 Pod") == 12


def test_workloads_that_the_same_nodes_reject_share_their_cause() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl taint node n1 a=b:NoSchedule; kubectl create deployment a --image=nginx", check=True)
    cluster.shell("kubectl create deployment b --image=nginx", check=True)
    assert [problem.targets for problem in cluster.status().problems] == [("deployment/a", "deployment/b")]


def test_a_job_that_failed_in_the_export_has_failed_in_the_copy() -> None:
    real = Cluster(nodes=1)
    real.shell("kubectl create job migrate --image=busybox -- false; sleep 1200", check=True)
    copy = copy_of(real)
    copy.run("10m")
    assert copy.explain("job/migrate").tone == "bad"
    (problem,) = copy.status().problems
    assert (problem.targets, problem.reasons[0].code) == (("job/migrate",), "job_failed")


def test_a_copy_lists_the_problems_that_only_a_status_in_the_export_shows() -> None:
    items = exported()
    pick(items, "Service", "web")["spec"]["type"] = "LoadBalancer"
    failing = {"type": "ScalingActive", "status": "False", "reason": "FailedGetResourceMetric", "message": "no metrics"}
    pick(items, "HorizontalPodAutoscaler", "web")["status"]["conditions"] = [failing]
    assert {"service/web -n shop", "horizontalpodautoscaler/web -n shop"} <= set(targets(load(items)))


def test_a_blocked_client_is_a_problem_and_its_cause_is_given_once() -> None:
    cluster = Cluster()
    cluster.shell("kubectl create deployment api --image=nginx; kubectl expose deployment api --port=80", check=True)
    cluster.shell("kubectl run client --image=busybox -- sleep 9999", check=True)
    spec = {"podSelector": {"matchLabels": {"run": "client"}}, "policyTypes": ["Egress"]}
    metadata = {"name": "closed"}
    cluster.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": spec})
    assert not cluster.shell("kubectl exec client -- wget -qO- -T3 api").ok
    status = cluster.status()
    assert {"pod/client", "service/api"} in [set(problem.targets) for problem in status.problems]
    assert str(status).count("drops DNS queries") == 1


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
    assert targets(cluster) == ["deployment/trainer -n shop", "deployment/mailer -n shop"]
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


def test_pods_that_wait_for_different_claims_have_different_causes() -> None:
    cluster = Cluster(nodes=1)
    for name in ("mysql", "wordpress"):
        spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": "a", "resources": {"requests": {"storage": "1"}}}
        cluster.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": spec})
        overrides = json.dumps({"spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]}})
        cluster.kubectl(f"run {name} --image=nginx --overrides='{overrides}'", check=True)
    cluster.shell("kubectl create configmap settings; sleep 30", check=True)
    status = cluster.status()
    for problem in status.problems:
        assert all(target.partition("/")[2] in problem.text for target in problem.targets)
    assert str(status).startswith("Broken:")


def test_a_pod_whose_requests_to_the_api_are_forbidden_is_not_listed_as_fine() -> None:
    cluster = Cluster(nodes=1)
    cluster.shell("kubectl run sync --image=bitnami/kubectl --command -- sh -c 'kubectl get pods; sleep 1d'; sleep 30")
    (problem,) = cluster.status().problems
    assert problem.targets == ("pod/sync",)
    assert "may not list pods" in problem.text

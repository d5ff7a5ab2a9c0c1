"""An answer is blamed for what it breaks, but not for what was broken already or recovers."""

import json
from dataclasses import replace

import pytest
import yaml

from k8scourse import Cluster
from k8scourse.checking.rules import health
from k8scourse.kube.machinery.fieldpath import set_path
from tests.support.checking.answers import create, footprint_of, patch_container, patch_pod, reported, run, started
from tests.support.checking.rules import MAIN

SETUP = """
kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80
kubectl create deployment broken --image=nginx -- false
kubectl create configmap settings
kubectl label node n1 disk=fast
kubectl create namespace shop
kubectl create namespace full
kubectl create quota given --hard=pods=0 -n full
"""
NOT_READY = "Deployment web lacks ready Pods"
STUCK = "the rollout of Deployment web does not finish. A new Pod stays Pending, because it fits on no node"
RESTARTS = "Deployment web has a container that keeps restarting"
MANIFESTS = "/etc/kubernetes/manifests"


def budget(name: str, app: str = "web") -> str:
    return f"kubectl create pdb {name} --selector=app={app} --max-unavailable=1"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("kubectl cordon n1; kubectl delete pods --all", [NOT_READY]),
        ("kubectl label deployment web broken seen=yes; kubectl delete pods --all", []),
        ("kubectl cordon n1; kubectl scale deployment web --replicas=2", []),
        ("kubectl label node n1 disk- kubernetes.io/extra=yes", []),
        ("kubectl create quota new --hard=pods=0 -n shop", ["new Pods can no longer start in the namespace shop"]),
        ("kubectl create quota new --hard=pods=1 -n shop", []),
        ("kubectl create quota new --hard=pods=0 -n full", []),
    ],
)
def test_an_outage_is_a_side_effect_on_something_that_worked(script: str, expected: list[str]) -> None:
    assert reported(health.outages, started(SETUP), script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        (patch_pod("nodeSelector: {disk: slow}"), [STUCK]),
        (patch_container("readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 300}"), []),
        (patch_container("livenessProbe: {tcpSocket: {port: 80}}"), []),
        (patch_container("command: [sleep, '60']"), []),
        (patch_container("command: [sleep, '10']"), []),
        (patch_container("livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 60}"), [RESTARTS]),
        (patch_container("livenessProbe: {tcpSocket: {port: 81}, initialDelaySeconds: 900}"), [RESTARTS]),
        (
            patch_container("livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 100, failureThreshold: 9}"),
            [RESTARTS],
        ),
        ("kubectl label deployment broken seen=yes", []),
        ("kubectl create deployment test --image=nginx -- false", []),
    ],
)
def test_a_changed_workload_must_finish_its_rollout_and_keep_running(script: str, expected: list[str]) -> None:
    assert reported(health.failing_workloads, started(SETUP), script) == expected


def test_only_workloads_and_services_count_as_missing() -> None:
    script = "kubectl delete deployment/web service/web configmap/settings"
    assert reported(health.missing_workloads, started(SETUP), script) == [
        "Deployment web is gone",
        "Service web is gone",
    ]


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        (
            f"kubectl delete pdb second; {budget('new')}",
            ["PodDisruptionBudget new overlaps another budget, which blocks every drain"],
        ),
        (f"kubectl delete pdb --all; {budget('new')}", []),
        (budget("new", "broken"), []),
        (f"{budget('new')} -n shop", []),
    ],
)
def test_only_a_new_budget_for_the_same_pods_is_an_overlap(script: str, expected: list[str]) -> None:
    before = started(f"{SETUP}{budget('first')}; {budget('second')}")
    assert reported(health.overlapping_budgets, before, script) == expected


def test_a_static_pod_must_return_after_its_manifest_was_moved() -> None:
    before = started("", "kubeadm")
    move = f"mv {MANIFESTS}/kube-scheduler.yaml /root/"
    assert reported(health.outages, before, move) == [
        "the static Pod kube-scheduler-n1 ran before, and now it does not"
    ]
    assert reported(health.outages, before, f"{move}; sleep 60; mv /root/kube-scheduler.yaml {MANIFESTS}/") == []


@pytest.mark.parametrize(
    ("edit", "count"),
    [("s/leader-elect=true/bind-address=0.0.0.0/", 1), ("s/leader-elect=true/leader-elect=false/", 0)],
)
def test_a_static_pod_must_keep_only_its_security_flags(edit: str, count: int) -> None:
    script = f"sed -i '{edit}' {MANIFESTS}/kube-scheduler.yaml; sleep 60"
    assert len(reported(health.changed_security_flags, started("", "kubeadm"), script)) == count


@pytest.mark.parametrize(
    "script",
    [
        "kubectl create deployment new --image=nginx -- false",
        "kubectl label configmap settings kubernetes.io/own-",
    ],
)
def test_a_new_workload_and_a_label_of_another_kind_than_a_node_cause_no_outage(script: str) -> None:
    assert (
        reported(health.outages, started(f"{SETUP}kubectl label configmap settings kubernetes.io/own=a"), script) == []
    )


def test_a_quota_that_refuses_the_deployment_itself_stops_new_pods() -> None:
    assert (
        len(reported(health.outages, started(SETUP), "kubectl create quota a --hard=count/deployments.apps=0 -n shop"))
        == 1
    )


def test_a_failing_startup_probe_beside_a_container_without_probes_is_noticed_in_a_single_pod() -> None:
    def pod(probe: str) -> str:
        return create("Pod", "lone", f"containers: [{{name: a, image: redis}}, {{name: b, image: nginx, {probe}}}]")

    before = started(f"kubectl create configmap first; {pod('')}")
    for port, expected in ((80, []), (81, ["Pod lone has a container that keeps restarting"])):
        probed = pod(f"startupProbe: {{tcpSocket: {{port: {port}}}}}")
        script = f"kubectl label configmap first a=b; kubectl delete pod lone; {probed}"
        assert reported(health.failing_workloads, before, script) == expected


def test_a_static_pod_that_is_gone_has_no_other_flags() -> None:
    script = f"mv {MANIFESTS}/kube-scheduler.yaml /root/; sleep 60"
    assert reported(health.changed_security_flags, started("", "kubeadm"), script) == []


def test_using_up_a_given_quota_is_no_outage() -> None:
    before = started("kubectl create quota given --hard=pods=1")
    assert reported(health.outages, before, "kubectl run test --image=nginx") == []


def test_a_new_pod_gets_time_to_start_before_a_quota_is_judged() -> None:
    before = Cluster(nodes=1, start_delays=True)
    run(before, "")
    assert len(reported(health.outages, before, "kubectl create quota new --hard=pods=0")) == 1


def test_a_changed_cron_job_needs_no_ready_pods() -> None:
    before = started("kubectl create cronjob nightly --image=busybox --schedule=@daily")
    assert reported(health.failing_workloads, before, "kubectl set env cronjob/nightly A=b") == []


@pytest.mark.parametrize(("timing", "delay"), [("initialDelaySeconds: 900", 900), ("periodSeconds: 300", 0)])
@pytest.mark.parametrize(("added", "expected"), [(0, []), (1, [RESTARTS])])
def test_a_late_probe_is_awaited_only_if_the_answer_has_postponed_it(timing, delay, added, expected) -> None:
    probe = yaml.safe_load(f"{{tcpSocket: {{port: 81}}, {timing}}}")
    postponed = json.dumps({**probe, "initialDelaySeconds": delay + added})
    footprint = footprint_of(started(SETUP), patch_container(f"livenessProbe: {postponed}, workingDir: /tmp"))
    starter = set_path(footprint.old["Deployment//web"], f"{MAIN}.livenessProbe", probe)
    violations = health.failing_workloads(replace(footprint, starter=[starter]))
    assert [violation.text for violation in violations] == expected


def test_a_node_that_loses_a_label_of_kubernetes_is_reported() -> None:
    footprint = footprint_of(started(SETUP), "kubectl label node n1 kubernetes.io/os-")
    texts = [violation.text for node in footprint.outcome for violation in health.lost_node_labels(node)]
    assert texts == ["Node n1 has lost the label kubernetes.io/os, which workloads may select"]

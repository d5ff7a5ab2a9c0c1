"""Explanations of an autoscaler's replica count."""

import pytest

from k8scourse import Cluster
from k8scourse.kube.machinery.reasons import Code
from tests.support.analysis.scaling import DEPLOYMENT, SCALED


@pytest.fixture
def cluster() -> Cluster:
    made = Cluster()
    made.apply(DEPLOYMENT)
    made.kubectl("autoscale deployment web --min=2 --max=9 --cpu=50%")
    return made


def test_the_arithmetic_has_its_numbers_and_what_cut_them(cluster: Cluster) -> None:
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="900m")
    cluster.run("1m")
    text = cluster.explain("hpa/web").details()
    assert "2 → 4 pods: cpu resource utilization (percentage of request) above target" in text
    assert "180 % of the requests, measured / target = 3.60; 3.60 × 2 ready pods = 7.20, rounded up: 8" in text
    assert "one step is limited to the larger of 4 and twice the replicas (2 × 2 = 4): 4" in text


def test_the_question_why_not_another_number_is_answered_by_trying(cluster: Cluster) -> None:
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="450m")
    cluster.run("5m")
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="100m")
    cluster.run("15s")
    revision, text = cluster.revision, cluster.explain("hpa/web").details()
    assert "the highest recommendation in the 300 s stabilization window is used: 17" in text
    assert "Note: With behavior.scaleDown.stabilizationWindowSeconds: 0, the next replica count would be 4." in text
    assert cluster.revision == revision


def test_without_metrics_it_says_so(cluster: Cluster) -> None:
    cluster.run("1m")
    assert "could not find the requested resource (get pods.metrics.k8s.io)" in cluster.explain("hpa/web").headline


def test_a_scaled_object_reports_which_loop_acts_next_and_when() -> None:
    cluster = Cluster(addons=["keda"])
    cluster.apply(DEPLOYMENT)
    cluster.apply(SCALED)
    cluster.set_metric(kind="ScaledObject", name="web", value=0)
    cluster.run("10m")
    cluster.set_metric(kind="ScaledObject", name="web", value=35)
    cluster.run("50s")
    text = cluster.explain("so/web").details()
    assert "ScaledObject default/web is active: keda-hpa-web controls the replica count." in text
    assert "0 → 1 pod" in text
    assert "external metric s0-rabbitmq-orders: 35 total / 10 per pod = 3.50, rounded up: 4" in text
    assert "KEDA polls at 00:11:00" in text and "Note: keda-hpa-web syncs at 00:11:00." in text


def test_an_operator_that_does_not_run_is_the_first_thing_to_know() -> None:
    cluster = Cluster(addons=["keda"])
    cluster.apply(DEPLOYMENT)
    cluster.kubectl("scale deployment keda-operator -n keda --replicas=0")
    cluster.run("1m")
    cluster.apply(SCALED)
    cluster.run("1m")
    assert "has not been polled. Check that the KEDA operator is running" in str(cluster.explain("so/web"))


def explained(manifest: str, kind: str = "ScaledObject") -> str:
    """What is said of it a minute after 70 orders have come."""
    cluster = Cluster(addons=["keda"])
    cluster.set_metric(kind=kind, name="web", value=70)
    cluster.apply(f"{DEPLOYMENT}---{manifest}")
    cluster.run("1m")
    return cluster.explain(f"{kind.lower()}/web").details()


def test_one_that_was_paused_from_the_start_is_no_sign_of_a_missing_operator() -> None:
    paused = 'metadata: {annotations: {autoscaling.keda.sh/paused: "true"}, name'
    assert "is paused" in explained(SCALED.replace("metadata: {name", paused))


def test_with_a_minimum_the_autoscaler_decides_below_the_activation_too() -> None:
    bounded = SCALED + "  minReplicaCount: 1\n  maxReplicaCount: 4\n"
    text = explained(bounded.replace("mode:", 'activationValue: "100", mode:'))
    assert (
        "ScaledObject default/web is not active, but has a minReplicaCount: keda-hpa-web controls the replica count."
        in text
    )
    assert "a higher maxReplicas" in text


def test_a_scaled_job_reports_its_polls() -> None:
    job = "jobTargetRef: {template: {spec: {containers: [{name: c, image: nginx}]}}}"
    text = explained(SCALED.replace("Object", "Job").replace("scaleTargetRef: {name: web}", job), "ScaledJob")
    assert "created 7 Jobs" in text
    assert "queue length: 70, desired Jobs: 7, unfinished: 0" in text


def test_the_target_of_a_paused_scaler_is_explained_by_the_annotation_until_that_is_removed() -> None:
    cluster = Cluster(addons=["keda"])
    cluster.kubectl("create deployment worker --image=nginx")
    trigger = {"type": "cron", "metadata": {"timezone": "UTC", "start": "0 8 * * *", "end": "0 9 * * *"}}
    trigger["metadata"]["desiredReplicas"] = "2"
    metadata = {"name": "worker", "annotations": {"autoscaling.keda.sh/paused-replicas": "0"}}
    spec = {"scaleTargetRef": {"name": "worker"}, "triggers": [trigger]}
    cluster.apply({"apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject", "metadata": metadata, "spec": spec})
    assert any(finding.has(Code.SCALING_PAUSED) for finding in cluster.explain("deployment/worker").findings)
    cluster.kubectl("annotate scaledobject worker autoscaling.keda.sh/paused-replicas-")
    assert not any(finding.has(Code.SCALING_PAUSED) for finding in cluster.explain("deployment/worker").findings)


@pytest.mark.parametrize("kind", ["deployment", "deploy"])
def test_a_metric_accepts_the_kind_as_kubectl_spells_it(cluster: Cluster, kind: str) -> None:
    cluster.set_metric(kind=kind, name="web", resource="cpu", value="900m")
    cluster.run("1m")
    assert cluster.get("deployment", "web")["spec"]["replicas"] > 2

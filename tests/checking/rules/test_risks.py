"""Each risky setting, beside the nearest value that is harmless."""

import pytest

from k8scourse.checking.rules import risks
from k8scourse.checking.rules.footprint import Comparison
from tests.support.checking.rules import MAIN, POD, with_field

SCALE_DOWN = "spec.advanced.horizontalPodAutoscalerConfig.behavior.scaleDown"


@pytest.mark.parametrize(
    ("kind", "path", "harmless", "risky"),
    [
        ("Deployment", "spec.revisionHistoryLimit", "1", "0"),
        ("Deployment", "spec.minReadySeconds", "3599", "3600"),
        ("Deployment", "metadata.finalizers", "[kubernetes.io/a, finalizer.keda.sh, orphan]", "[a.org/k8s.io]"),
        ("Job", f"{POD}.terminationGracePeriodSeconds", "86399", "86400"),
        ("Job", f"{POD}.terminationGracePeriodSeconds", "1", "0"),
        ("Job", f"{POD}.securityContext.supplementalGroups", "[1]", "[1, 0]"),
        ("Job", f"{MAIN}.resources.limits.memory", "6Mi", "6M"),
        ("Job", f"{MAIN}.readinessProbe.periodSeconds", "1199", "1200"),
        ("Job", f"{MAIN}.lifecycle.preStop.exec.command", "[/bin/sh, -c, sleep 5]", "[sh, -c, sleep 5; rm a]"),
        ("Job", f"{MAIN}.lifecycle", "postStart: {}", "{postStart: {}, preStop: {exec: {command: [rm, a]}}}"),
        ("Job", f"{MAIN}.readinessProbe.failureThreshold", "359", "360"),
        ("Job", f"{MAIN}.env", "[name: A]", "[name: A, valueFrom: {secretKeyRef: {name: a}}]"),
        ("Job", f"{POD}.containers", "[name: a]", "[name: a, readinessProbe: {periodSeconds: 3600}]"),
        ("Job", f"{POD}.nodeName", "null", "n1"),
        (
            "Pod",
            "spec",
            "{containers: [name: a], nodeName: n1, activeDeadlineSeconds: 9, restartPolicy: Never}",
            "{containers: [name: a], activeDeadlineSeconds: 9}",
        ),
        ("CronJob", "spec.jobTemplate.spec.parallelism", "1", "2"),
        ("CronJob", "spec.jobTemplate.spec.completions", "1", "2"),
        ("Service", "spec", "publishNotReadyAddresses: false", "publishNotReadyAddresses: true"),
        ("PodDisruptionBudget", "status", "expectedPods: 1", "{expectedPods: 2, desiredHealthy: 2}"),
        ("PodDisruptionBudget", "status", "desiredHealthy: 1", "{expectedPods: 1, desiredHealthy: 2}"),
        ("ScaledObject", f"{SCALE_DOWN}.selectPolicy", "Min", "Disabled"),
        ("Service", "spec", "{publishNotReadyAddresses: true, clusterIP: None}", "publishNotReadyAddresses: true"),
        ("StorageClass", "parameters", "fsType: ext4", "{fsType: ext4, type: io2}"),
        ("PodDisruptionBudget", "status", "expectedPods: 0", "{expectedPods: 1, desiredHealthy: 1}"),
        ("HorizontalPodAutoscaler", "spec", "{minReplicas: 1, maxReplicas: 1}", "{minReplicas: 2, maxReplicas: 2}"),
        ("ScaledObject", "spec", "minReplicaCount: 2", "{minReplicaCount: 2, maxReplicaCount: 2}"),
        ("ScaledObject", "spec.cooldownPeriod", "300", "301"),
        ("ScaledJob", "metadata.annotations['autoscaling.keda.sh/paused']", "'false'", "'true'"),
        ("ScaledJob", "spec.triggers[0].metadata.activationListLength", "'0'", "'1'"),
    ],
)
def test_a_risk_counts_only_if_the_learner_introduced_it(kind: str, path: str, harmless: str, risky: str) -> None:
    rule = risks.avoids([*risks.MAINTENANCE, *risks.SETTINGS, *risks.PREFERENCES, *risks.ROOT_GROUPS, *risks.HOOKS])
    safe = with_field(kind, path, harmless)
    unsafe = with_field(kind, path, risky)
    assert not list(rule(Comparison(None, safe)))
    assert list(rule(Comparison(None, unsafe)))
    assert list(rule(Comparison(safe, unsafe)))
    assert not list(rule(Comparison(unsafe, unsafe)))


@pytest.mark.parametrize(
    ("kind", "fields", "count"),
    [
        ("DaemonSet", "", 2),
        ("Deployment", "effect: PreferNoSchedule", 0),
        ("Deployment", "effect: NoExecute, tolerationSeconds: 3600", 0),
        ("Deployment", "effect: NoExecute, tolerationSeconds: 3601", 1),
        ("Deployment", "key: gpu", 0),
        ("Deployment", "key: node.kubernetes.io/unreachable", 1),
        ("Deployment", "key: node-role.kubernetes.io/control-plane", 1),
        ("DaemonSet", "key: node-role.kubernetes.io/control-plane", 0),
    ],
)
def test_a_toleration_counts_if_it_is_new_lasting_and_broad(kind: str, fields: str, count: int) -> None:
    obj = with_field(kind, f"{POD}.tolerations", f"[{{operator: Exists, {fields}}}]")
    assert len(list(risks.broad_tolerations(Comparison(None, obj)))) == count
    assert not list(risks.broad_tolerations(Comparison(obj, obj)))


@pytest.mark.parametrize(("seconds", "is_risky"), [(86399, False), (86400, True)])
def test_idle_pods_may_stay_for_less_than_a_day(seconds: int, is_risky: bool) -> None:
    obj = with_field("ScaledObject", "spec.cooldownPeriod", str(seconds))
    assert any(risks.avoids(risks.MAINTENANCE)(Comparison(None, obj))) == is_risky
    assert not any(risks.avoids(risks.MAINTENANCE, only_given=True)(Comparison(None, obj)))


def test_a_brief_toleration_does_not_hide_a_lasting_one() -> None:
    tolerations = "[{key: a, tolerationSeconds: 9}, {operator: Exists, effect: NoExecute}]"
    assert any(risks.broad_tolerations(Comparison(None, with_field("Job", f"{POD}.tolerations", tolerations))))

"""`what_if` says which workloads a change repairs, and claims no repair that is not the change's."""

import pytest

from k8scourse import Cluster
from k8scourse.analysis.what_if.trial import TriedChange

WEB = "kubectl create deployment web --image=nginx --replicas=2"


def cluster_after(script):
    cluster = Cluster(nodes=2, start_delays=True)
    cluster.shell(script, check=True)
    return cluster


@pytest.mark.parametrize("change", ["kubectl uncordon worker-3", "kubectl label node worker-1 disk=ssd"])
def test_a_repair_is_in_the_data_the_text_and_the_picture(change):
    impact = Cluster(export="print-lab").what_if(change)
    (recovery,) = impact.recoveries
    assert (recovery.workload.name, recovery.had, recovery.workload.serving) == ("invoices", 1, 2)
    assert recovery.is_complete
    assert 0 < recovery.seconds < 60
    assert [workload.name for workload in impact.broken_before] == ["mailer", "retouch"]
    assert impact
    for shown in (str(impact), impact._repr_html_()):
        assert "1 workload would recover." in shown
        assert f"recovers from 1 to 2 of 2 Pods after {recovery.seconds} s" in shown


@pytest.mark.parametrize(
    ("script", "change", "words"),
    [
        (
            f"kubectl cordon n1 n2; {WEB}; kubectl create quota q --hard=pods=2; kubectl scale deploy web --replicas=3",
            "kubectl uncordon n1",
            "improves from 0 to 2 of 3 Pods",
        ),
        (
            f"{WEB}; sleep 30; kubectl set image deployment/web nginx=nginx:1.99",
            "kubectl rollout undo deployment/web",
            "2 of 2 Pods, and no longer has a problem",
        ),
        (
            "kubectl cordon n1 n2; kubectl create job once --image=busybox -- sleep 20",
            "kubectl uncordon n1",
            "and completes",
        ),
    ],
)
def test_each_kind_of_improvement_is_reported(script, change, words):
    assert words in str(cluster_after(f"{script}; sleep 30").what_if(change))


@pytest.mark.parametrize(
    ("script", "change"),
    [
        (WEB, "kubectl label node n1 a=b"),
        (f"kubectl cordon n1 n2; {WEB}; sleep 30", "kubectl scale deployment web --replicas=0"),
        (f"kubectl cordon n1 n2; {WEB}; sleep 30", "kubectl delete deployment web"),
        (
            "kubectl cordon n1 n2; kubectl create deployment crash --image=busybox -- sh -c 'sleep 400; exit 1'",
            "kubectl uncordon n1",
        ),
    ],
    ids=["starts anyway", "scaled to zero", "deleted", "ready between crashes"],
)
def test_what_is_no_repair_is_not_called_one(script, change):
    assert not cluster_after(script).what_if(change).recoveries


def test_a_healthy_cluster_needs_no_second_fork(monkeypatch):
    cluster = cluster_after(f"{WEB}; sleep 30")
    monkeypatch.setattr(TriedChange, "without_change", property(lambda _: pytest.fail("It ran a second fork.")))
    assert cluster.what_if("kubectl scale deployment web --replicas=3")

"""The short and the long form of an explanation."""

import re

import pytest

from k8scourse import Cluster
from k8scourse.analysis.explanation import Explanation, ExplanationStep, Note, NoteKind

CRASH = "kubectl run web --image=busybox -- sh -c 'echo no license; exit 1'; sleep 900"
AUTOSCALED = """kubectl create deployment web --image=nginx --replicas=20
kubectl set resources deployment web --requests=cpu=100m
kubectl autoscale deployment web --max=30 --cpu=50%"""


def test_a_summary_has_the_step_that_decided_wherever_it_stands() -> None:
    steps = tuple(ExplanationStep(0, "scheduler", text, (f"{text}1",), decides=text == "b") for text in "abc")
    remarks = [Note(NoteKind.REMARK, text) for text in ("state", "1", "2", "3")]
    notes = (Note(NoteKind.BACKGROUND, "timer"), *remarks, Note(NoteKind.WARNING, "warning"))
    explanation = Explanation("pod", "state", steps=steps, typed_notes=notes)
    assert (explanation.warnings, explanation.background) == (("warning",), ("timer",))
    assert str(explanation).splitlines() == ["state", "  scheduler: b", "    b1", "Note: warning", "Note: 1", "Note: 2"]
    assert all(text in explanation.details() for text in ("a1", "c1", "timer", "3"))


def test_a_crash_loop_is_told_once_and_its_scores_are_details() -> None:
    cluster = Cluster()
    cluster.shell(CRASH)
    explanation = cluster.explain("pod/web")
    assert "points" in explanation.details() and "points" not in str(explanation)
    for text in (str(explanation), explanation.details()):
        assert text.count("no license") == 1
        assert len(re.findall(r"has had \d+ restarts", text)) <= 1


@pytest.mark.slow
def test_an_autoscaler_that_holds_still_names_its_tolerance_and_no_timer() -> None:
    cluster = Cluster(addons="minikube")
    cluster.set_metric(kind="Deployment", name="web", resource="cpu", value="53m")
    cluster.shell(f"{AUTOSCALED}; sleep 120", check=True)
    explanation = cluster.explain("hpa/web")
    assert "within the tolerance" in str(explanation)
    assert "next sync" in explanation.details() and "next sync" not in str(explanation)


@pytest.mark.parametrize("account", ["default", "reader"])
def test_a_forbidden_container_leads_to_its_service_account(account: str) -> None:
    cluster = Cluster(nodes=1)
    cluster.kubectl("create serviceaccount reader", check=True)
    spec = {"containers": [{"name": "main", "image": "alpine/kubectl:1.35.4", "args": ["get", "pods"]}]}
    named = {} if account == "default" else {"serviceAccountName": account}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "lister"}, "spec": spec | named})
    cluster.run("1m")
    explanation = cluster.explain("pod/lister")
    assert f"uses the ServiceAccount {account}" in explanation.headline
    assert ("serviceAccountName" in str(explanation)) == (not named)
    assert explanation.lessons == ["rbac/service-accounts", "rbac/rules"]

"""Advice that needs a deleted object says how to get it back."""

from pathlib import Path

import pytest

from k8scourse.course import Attempt
from tests.support.checking.following import advice_for

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("error::RuntimeWarning")]


def test_check_and_hints_offer_undo_until_the_object_is_back(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/from-pod-to-deployment", tmp_path)
    deletion = "kubectl delete pods --all"
    attempt.run(f"kubectl create deployment web --image=photo-shop:1.0\n{deletion}")
    assert deletion in attempt.run("course check").stdout
    assert deletion in attempt.run("course hint").stdout
    assert deletion not in attempt.run("course hint").stdout  # The second hint does not need the Pod.
    attempt.undo()
    assert deletion not in attempt.run("course check").stdout
    assert deletion not in attempt.hints.shown[0].text


@pytest.mark.parametrize("has_copy", [False, True])
def test_check_offers_undo_if_a_goal_needs_what_only_a_deleted_object_had(tmp_path: Path, has_copy: bool) -> None:
    attempt = Attempt.open("garbage-collection/terminating-namespace", tmp_path)
    values = attempt.variant.values
    name = values["key"]
    if has_copy:
        attempt.run(f"kubectl create configmap {name} --from-literal=total={values['total']}")
    attempt.run(f"""kubectl patch configmap {name} -n {values["team"]} -p '{{"metadata": {{"finalizers": null}}}}'""")
    attempt.run("sleep 30; kubectl apply -f campaign.yaml; sleep 30")
    text = attempt.run("course check").stdout
    assert ("Undo" in text) != has_copy
    assert "bystander" not in text


@pytest.mark.parametrize(("deleted", "is_needed"), [("service web", True), ("configmap kube-root-ca.crt", False)])
def test_check_offers_undo_if_the_solution_would_fail_without_a_deleted_object(
    tmp_path: Path, deleted: str, is_needed: bool
) -> None:
    attempt = Attempt.open("concepts/shop-in-the-wrong-place", tmp_path)
    attempt.run(f"kubectl delete {deleted}")
    assert ("**Undo**" in str(advice_for(attempt))) == is_needed


def test_a_milestone_offers_undo_and_no_rebuild_for_a_deleted_object_that_no_file_has(tmp_path: Path) -> None:
    attempt = Attempt.open("project/gpu-node", tmp_path)
    attempt.apply_solution()
    attempt.run("kubectl delete secret passwords")
    attempt.run("kubectl delete pods -l app=web; sleep 20")
    text = attempt.run("course check").stdout
    assert "You have deleted the Secret `passwords`" in text
    assert "rebuild" not in text


@pytest.mark.parametrize("other_work", ["", "kubectl create clusterrole reader --verb=get --resource=pods"])
def test_check_does_not_offer_back_an_object_that_the_solution_replaces(tmp_path: Path, other_work: str) -> None:
    attempt = Attempt.open("rbac/close-escalation-path", tmp_path)
    attempt.run(f"kubectl delete clusterrolebinding {attempt.variant.values['installer']}\n{other_work}")
    text = attempt.run("course check").stdout
    assert "what no rule allows is forbidden" in text
    assert "Undo" not in text

"""A refused command may have been the wrong idea, so Check states the refusal and goes on."""

from pathlib import Path

import pytest

from k8scourse.course import Attempt
from tests.support.checking.following import advice_for, follow

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("error::RuntimeWarning")]

RETAIN = """kubectl patch storageclass standard -p '{"reclaimPolicy": "Retain"}'"""
RETAIN_IN_A_FILE = """\
kubectl get storageclass standard -o yaml | sed 's/reclaimPolicy: Delete/reclaimPolicy: Retain/' > class.yaml
kubectl apply -f class.yaml"""


@pytest.mark.parametrize("commands", [RETAIN, RETAIN_IN_A_FILE], ids=["patch", "file"])
def test_check_does_not_advise_replacing_an_object_if_that_would_not_help(tmp_path: Path, commands: str) -> None:
    attempt = Attempt.open("storage/protect-the-disk", tmp_path)
    attempt.run(commands)
    advice = advice_for(attempt)
    assert "`reclaimPolicy` is immutable" in advice.summary
    assert "created again" not in advice.summary
    assert "PersistentVolume" in advice.summary


def test_check_does_not_repeat_the_advice_of_kubectl_if_that_would_not_help(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/shop-in-the-wrong-place", tmp_path)
    attempt.run("kubectl apply -f web.yaml -n default")
    advice = advice_for(attempt)
    assert "does not match" in advice.summary
    assert "--namespace" not in advice.summary
    follow(attempt, advice)
    assert attempt.check().goals[0].verdict == "passed"


def test_a_file_with_an_error_of_its_own_is_the_whole_diagnosis(tmp_path: Path) -> None:
    attempt = Attempt.open("concepts/rejected-manifest", tmp_path)
    attempt.run("sed -i s/container:/containers:/ pod.yaml; kubectl apply -f pod.yaml")
    advice = advice_for(attempt)
    assert advice.file == "pod.yaml"
    assert "isitors" not in advice.summary

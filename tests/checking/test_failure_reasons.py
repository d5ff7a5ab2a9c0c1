"""The diagnosis that accompanies a failed check."""

from pathlib import Path

from k8scourse.course import Attempt


def test_a_healthy_pod_needs_no_explanation(tmp_path: Path) -> None:
    failure = Attempt.open("rbac/wrong-namespace", tmp_path).check().first_failure
    assert failure is not None
    assert failure.why == ""


def test_the_cause_is_shown_unless_finding_it_is_the_task(tmp_path: Path) -> None:
    assert "9000" not in Attempt.open("concepts/ready-but-refused", tmp_path).run("course check").stdout
    attempt = Attempt.open("concepts/pod-from-nothing", tmp_path)
    assert "photo-shop:20" in attempt.run("kubectl run night --image=photo-shop:20 -l app=web; course check").stdout

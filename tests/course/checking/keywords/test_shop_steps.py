"""The goals of the shop judge what customers get and what is stored, however the learner got there."""

from __future__ import annotations

from pathlib import Path

import pytest

from k8scourse.course import Attempt

pytestmark = pytest.mark.slow

CLASS = """\
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: bulk-storage}
provisioner: ebs.csi.aws.com
"""


def test_a_disk_keeps_its_type_when_its_class_is_replaced(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/cheap-disks", tmp_path)
    attempt.write("class.yaml", CLASS)
    attempt.run("kubectl apply -f class.yaml; sleep 60")
    attempt.write("class.yaml", CLASS + "parameters: {type: sc1}\n")
    attempt.run("kubectl replace --force -f class.yaml")
    gallery, budget = attempt.check().goals
    assert (gallery.verdict, budget.verdict) == ("passed", "failed")
    assert "gp3" in budget.found


def test_a_new_retained_disk_does_not_have_the_orders(tmp_path: Path) -> None:
    attempt = Attempt.open("storage/protect-the-disk", tmp_path)
    attempt.run("kubectl get storageclass standard -o yaml | sed s/Delete/Retain/ | kubectl replace --force -f -")
    attempt.run("kubectl apply view-last-applied pvc/orders > orders.yaml; kubectl scale deploy redis --replicas=0")
    attempt.run("kubectl replace --force -f orders.yaml; kubectl scale deploy redis --replicas=1; sleep 60")
    assert "Retain" in attempt.run("kubectl get pv").stdout
    assert attempt.check().goals[0].verdict == "failed"

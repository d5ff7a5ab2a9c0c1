"""The command that a fix offers is the simplest one, and it works."""

import pytest

from k8scourse import Cluster
from k8scourse.checking.diagnosis.object_commands import update_command
from k8scourse.checking.objects import as_manifest
from k8scourse.kube.machinery.fieldpath import remove_path, set_path

SECOND_CONTAINER = "spec.template.spec.containers[1]"


@pytest.mark.parametrize(
    ("changes", "part"),
    [
        ({"spec.replicas": 1}, "kubectl scale"),
        ({f"{SECOND_CONTAINER}.image": "redis:8.0"}, "kubectl set image"),
        ({"metadata.labels.app": "shop", "metadata.labels.tier": "front"}, "kubectl label"),
        ({"metadata.labels.app": None}, "kubectl label"),
        ({"metadata.annotations.note": "two words"}, "kubectl annotate"),
        ({"metadata.labels.app": None, "spec.replicas": 1}, "--type=merge"),
        ({f"{SECOND_CONTAINER}.image": "redis:8.0", "metadata.labels['example.com/tier']": "front"}, "--type=json"),
        ({"spec.template.spec.containers[0]": None}, "--type=json"),
    ],
)
def test_the_command_turns_an_object_into_the_desired_one(changes, part):
    cluster = Cluster(nodes=1)
    cluster.kubectl("create deployment web -n kube-public --image=nginx --image=redis --replicas=0")
    cluster.kubectl("label deployment web -n kube-public kept=yes")
    current = cluster.get("deployment", "web", namespace="kube-public")
    desired = current
    for path, value in changes.items():
        desired = remove_path(desired, path) if value is None else set_path(desired, path, value)
    command = update_command(current, desired)
    assert part in command
    assert cluster.shell(command).ok
    updated = cluster.get("deployment", "web", namespace="kube-public")
    assert as_manifest(updated) == as_manifest(desired)
    assert update_command(updated, desired) == ""

"""Milestones accept other designs than the reference, and name a learner's mistake."""

import pytest

from k8scourse.course import Attempt
from k8scourse.course.project.finale_report import reference_files

pytestmark = pytest.mark.slow

NODE_AFFINITY = (
    "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: "
    "[{matchExpressions: [{key: accelerator, operator: In, values: [gpu]}]}]}}}"
)
CLAIM = "persistentVolumeClaim:\n            claimName: orders"


def attempt_with(folder, milestone, name, old, new):
    attempt = Attempt.open(f"project/{milestone}", folder)
    files = reference_files(attempt.task)
    assert old in files[f"shop/{name}.yaml"]
    files[f"shop/{name}.yaml"] = files[f"shop/{name}.yaml"].replace(old, new)
    for path, text in files.items():
        attempt.write(path, text)
    attempt.run("kubectl apply -f shop/; sleep 30")
    return attempt


@pytest.mark.parametrize(
    ("change", "experiment"),
    [
        (
            ("gpu-node", "worker", "nodeSelector:\n        accelerator: gpu", NODE_AFFINITY),
            "kubectl cordon gpu-1; kubectl uncordon gpu-1",
        ),
        (("volumes", "redis", "type: Recreate", "rollingUpdate: {maxSurge: 0}"), "kubectl delete pods -l app=redis"),
    ],
)
def test_another_design_is_accepted_after_an_experiment(tmp_path, change, experiment):
    attempt = attempt_with(tmp_path, *change)
    attempt.run(experiment)
    assert attempt.check().complete


@pytest.mark.parametrize(
    ("change", "cause"),
    [
        (("gpu-node", "worker", "accelerator: gpu", "dedicated: gpu"), "dedicated"),
        (("albums", "services", "app: albums", "app: albmus"), "albmus"),
        (("settings", "web", "key: staff", "key: STAFF_PASSWORD"), "STAFF_PASSWORD"),
        (("volumes", "redis", "mountPath: /data", "mountPath: /var/data"), "/var/data"),
        (("volumes", "redis", CLAIM, "hostPath: {path: /orders}"), "under `spec.template.spec.volumes`"),
        (("autoscaling", "worker", "redis.shop:", "redis:"), "redis:6379"),
        (("autoscaling", "worker", "listName: orders", "listName: odrers"), "odrers"),
    ],
)
def test_a_mistake_is_named(tmp_path, change, cause):
    attempt = attempt_with(tmp_path, *change)
    assert cause in attempt.run("course check").stdout
    assert not attempt.check().complete

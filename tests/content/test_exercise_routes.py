"""Exercises can be solved at the workbench without their manifests, and after mistakes."""

from pathlib import Path

import pytest

from k8scourse.checking.checker import check_answer
from k8scourse.course import Attempt
from k8scourse.session.actions import Action
from k8scourse.tasks.variants import substitute_variables

pytestmark = pytest.mark.slow

Edit = tuple[str, str, str]
"""The object for `kubectl edit`, a text in it, and its replacement."""

ROUTES: dict[str, list[str | Edit]] = {
    "concepts/reconnect-the-gallery": [
        "kubectl set selector service albums app=albums,track=$(track)",
        ("service/albums", "targetPort: $(fault.target)", "targetPort: 8080"),
    ],
    "concepts/adapt-a-tutorial": [
        "kubectl delete pods --all",
        "kubectl set image deployment/$(app) main=photo-shop",
        "kubectl set image deployment/$(app) main=photo-shop:2.0",
        "sleep 15",
        ("service/$(app)", "targetPort: 9376", "targetPort: 8080"),
        "kubectl run client --rm -it --restart=Never --image=busybox -- wget -qO- http://$(app)",
    ],
    "concepts/tune-a-rollout": [
        "kubectl set image deployment/web photo-shop=photo-shop:2.0",
        "sleep 60",
        ("deployment/web", "maxUnavailable: 25%", "maxUnavailable: 0"),
        ("deployment/web", "maxSurge: 25%", "maxSurge: 50%"),
        ("deployment/web", "progressDeadlineSeconds: 600", "progressDeadlineSeconds: 100"),
        (
            "deployment/web",
            "        name: photo-shop\n",
            "        name: photo-shop\n        readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2}\n",
        ),
    ],
    "etcd/uncommitted-entry": [
        "raft status",
        "raft run 40",
        "raft status",
        "raft propose 3 kept",
        "raft heal; raft run 10",
    ],
    "event-driven-scaling/fallback-replicas": [
        "kubectl apply -f answer.yaml",
        "kubectl scale deployment worker --replicas=1",
        ("scaledobject/worker", "\nspec:\n", "\nspec:\n  fallback: {failureThreshold: 3, replicas: $(plan.safe)}\n"),
    ],
    "garbage-collection/keep-failed-jobs": [
        "kubectl create job trial --from=cronjob/$(job)",
        ("cronjob/$(job)", "successfulJobsHistoryLimit: 3", "successfulJobsHistoryLimit: 1"),
        ("cronjob/$(job)", "failedJobsHistoryLimit: 1", "failedJobsHistoryLimit: $(failures)"),
        ("cronjob/$(job)", "backoffLimit: 0", "backoffLimit: 0\n      ttlSecondsAfterFinished: 9000"),
    ],
    "rbac/restrict-to-one-secret": [
        "kubectl create role mine -n $(ns) --verb=get,list,watch --resource=secrets --resource-name=$(secret)",
        "kubectl create rolebinding mine -n $(ns) --role=mine --serviceaccount=$(ns):$(app)",
    ],
    "storage/fast-disk-quota": [
        "kubectl create quota mine --hard=$(gold).storageclass.storage.k8s.io/requests.storage=$(disk.all)",
    ],
    "taints/one-replica-per-node": [
        ("deployment/web", 'value: "true"', 'value: ""'),
        ("deployment/web", "maxUnavailable: 25%", "maxUnavailable: 1"),
    ],
    "troubleshooting/fix-three-faults": [
        "kubectl delete pod -l app=search",
        "kubectl $(service.fix)",
        "kubectl $(node.fix)",
        "kubectl rollout undo deployment/prints",
    ],
}


@pytest.mark.parametrize("name", ROUTES)
def test_commands_and_kubectl_edit_earn_full_points_from_check_and_grader(name: str, tmp_path: Path) -> None:
    attempt = Attempt.open(name, tmp_path)
    for template in ROUTES[name]:
        if isinstance(template, str):
            output = attempt.run(substitute_variables(template, attempt.variant.values))
            assert output.exit_code == 0, output
            continue
        target, old, new = substitute_variables(list(template), attempt.variant.values)
        attempt.run(f"kubectl edit {target}")
        editor = attempt.session.terminal.editor
        assert editor is not None
        assert "edited" in attempt.do(Action("edit", editor.text.replace(old, new)))
    result = attempt.check()
    assert result.complete, result
    assert check_answer(attempt.task, attempt.variant, attempt.answers()).to_dict() == result.to_dict()

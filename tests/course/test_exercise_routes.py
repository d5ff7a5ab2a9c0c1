"""Exercises can be solved at the workbench without their manifests, and after mistakes."""

from __future__ import annotations

from pathlib import Path

import pytest

from k8scourse.course import Attempt
from k8scourse.course.checking.checker import check_answer
from k8scourse.course.tasks.variants import substitute_variables
from k8scourse.session.actions import Action

Edit = tuple[str, str, str]
"""The object for `kubectl edit`, a text in it, and its replacement."""

ROUTES: dict[str, list[str | Edit]] = {
    "annotations/label-or-annotation": [
        "kubectl label pod $(app) app.kubernetes.io/component=$(component) app.kubernetes.io/version=$(version)",
    ],
    "concepts/fix-image-and-port": [
        "kubectl delete pods --all",
        "kubectl set image deployment/$(app) main=nginx",
        "kubectl set image deployment/$(app) main=nginx:1.27",
        ("service/$(app)", "targetPort: 9376", "targetPort: 80"),
        "kubectl run client --rm -it --restart=Never --image=busybox -- wget -qO- http://$(app)",
    ],
    "concepts/zero-downtime-update": [
        "kubectl set image deployment/$(app) main=registry.example/$(app):2.0",
        "sleep 60",
        ("deployment/$(app)", "maxUnavailable: 25%", "maxUnavailable: 0"),
        (
            "deployment/$(app)",
            "        name: main\n",
            "        name: main\n        readinessProbe: {tcpSocket: {port: $(port)}, initialDelaySeconds: 20}\n",
        ),
    ],
    "etcd/uncommitted-entry": [
        "raft status",
        "raft run 40",
        "raft status",
        "raft propose 3 kept",
        "raft heal; raft run 10",
    ],
    "event-driven-scaling/scaler-fallback": [
        "kubectl scale deployment $(q.app) --replicas=1",
        ("scaledobject/$(q.app)", "\nspec:\n", "\nspec:\n  fallback: {failureThreshold: 3, replicas: $(q.safe)}\n"),
    ],
    "garbage-collection/job-ttl": [
        "kubectl apply -f answer.yaml",
        "kubectl create job $(job) --image=registry.example/$(job):1.0",
        ("job/$(job)", "\nspec:\n", "\nspec:\n  ttlSecondsAfterFinished: 7200\n"),
        "kubectl delete pod $(job) --now",
    ],
    "rbac/restrict-to-one-secret": [
        "kubectl create role mine -n $(ns) --verb=get,list,watch --resource=secrets --resource-name=$(secret)",
        "kubectl create rolebinding mine -n $(ns) --role=mine --serviceaccount=$(ns):$(app)",
    ],
    "storage/storage-quota": [
        "kubectl create quota mine -n $(team) --hard=$(gold).storageclass.storage.k8s.io/requests.storage=$(limit.all)",
    ],
    "taints/pending-replica": [("deployment/$(app)", 'value: "true"', 'value: ""')],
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

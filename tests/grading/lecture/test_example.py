"""A slide has the learner's lines, the evidence, and a tested fix."""

import re
from pathlib import Path

import pytest

from k8scourse.checking.checker import explainer_of, log_of
from k8scourse.content.loader import find_task
from k8scourse.grading.lecture.example import Example, build_example
from k8scourse.grading.lecture.mistakes import mistakes_of, replayed
from k8scourse.grading.lecture.studies import study
from k8scourse.tasks.answer_cells import as_answers
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.grading.classes import write

pytestmark = pytest.mark.slow

POD = """\
cat > pod.yaml <<EOF
# Joerg's Pod
apiVersion: v1  # 桐山雲の宿題
kind: Pod
metadata: {name: night, labels: {app: shop}, annotations: {rank: "No. #1"}}
spec: {containers: [{name: shop, image: "photo-shop:2.0", env: [{name: SHOP_TITLE, value: Night Prints}]}]}
EOF
kubectl apply -f pod.yaml # Joerg's try
"""


CPU_REQUEST = {
    "kind": "Deployment",
    "name": "web",
    "path": "spec.template.spec.containers[0].resources.requests.cpu",
    "equals": "100m",
}


def example_of(name: str, answer: str, root: Path | None = None) -> Example:
    task = find_task(name, root)
    variant = task.variant(SELF_STUDY)
    session = replayed(task, variant, log_of(task, variant, as_answers(task, answer, variant)))
    example = build_example(session, mistakes_of(explainer_of(session).compared)[0].key)
    assert example
    return example


def lines(parts: list, role: str) -> list[str]:
    return [line.text for part in parts if not isinstance(part, str) for line in part.lines if line.role == role]


def test_the_fix_keeps_the_style_of_the_file_and_the_slide_has_no_comments() -> None:
    example = example_of("concepts/pod-from-nothing", POD)
    [removed] = lines(example["fix"], "removed")
    assert lines(example["fix"], "added")[0] == removed.replace("app: shop", "app: web")
    assert "EOF" not in str(example["done"])
    assert "No. #1" in removed and not re.search("Joerg|桐山雲", str(example))


def test_the_slide_has_the_command_that_failed_and_what_the_test_saw() -> None:
    example = example_of("concepts/first-pod", "kubectl run hello --imgae=nginx\nkubectl run other --image=nginx")
    assert "$ kubectl run hello --imgae=nginx" in lines(example["done"], "plain")
    assert example["evidence"]


def test_an_authors_example_shows_the_request_that_is_wrongly_allowed() -> None:
    task = find_task("rbac/restrict-to-one-secret")
    variant = task.variant(SELF_STUDY)
    key = study(task, variant, {"wrong_answer": 0}, b"")["key"]
    example = study(task, variant, {"wrong_answer": 0, "key": key}, b"")["example"]
    assert "kubectl auth can-i" in str(example["evidence"]) and "resourceNames" in str(example["fix"])
    assert example["belief"] == task.solution.wrong[0].misconception


def test_the_example_shows_the_version_of_a_file_that_has_done_the_harm() -> None:
    script = """\
cat > class.yaml <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: bulk-storage}
provisioner: ebs.csi.aws.com
parameters: {type: gp3}
EOF
kubectl apply -f class.yaml
sleep 30
sed -i s/gp3/st1/ class.yaml
kubectl delete -f class.yaml
kubectl apply -f class.yaml
"""
    example = example_of("storage/cheap-disks", script)
    assert "parameters: {type: gp3}" in lines(example["done"], "removed")


def test_only_the_lines_that_the_fix_replaces_are_marked() -> None:
    example = example_of("concepts/pod-from-nothing", POD)
    assert lines(example["done"], "decisive") == lines(example["fix"], "removed")


def test_the_fix_is_the_solutions_command_if_that_is_shorter_than_a_patch(tmp_path) -> None:
    task = {
        "title": "Requests",
        "type": "exercise",
        "minutes": 5,
        "objectives": ["Set a request."],
        "task": "Let `web` request a tenth of a core.",
        "setup": [{"kubectl": "create deployment web --image=nginx"}],
        "parts": [{"type": "shell"}],
        "goals": [{"id": "cpu", "points": 1, "goal": "It does.", "expect": [{"field": CPU_REQUEST}]}],
        "solution": "kubectl set resources deployment web --requests=cpu=100m",
    }
    write(tmp_path / "own/requests/exercise.yaml", task)
    example = example_of("own/requests", "kubectl label deployment web cpu=100m", tmp_path)
    assert lines(example["fix"], "added") == [f"$ {task['solution']}"]

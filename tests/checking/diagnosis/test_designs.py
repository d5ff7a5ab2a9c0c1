"""Advice keeps the learner's design, and deletes no field that it may need."""

from pathlib import Path

import pytest

from k8scourse.content.loader import load_task
from k8scourse.course import Attempt
from k8scourse.tasks.variants import SELF_STUDY
from tests.support.checking.following import advice_for, follow

pytestmark = pytest.mark.filterwarnings("error::RuntimeWarning")

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  containers: [{name: web, image: nginx}]\n"
START = """\
title: A task
type: diagnosis
task: Run the Pod `web`.
cluster: {nodes: 2}
rules: {allow: [{kind: Node}]}
files: {web.yaml: "@POD"}
goals:
- goal: It runs.
  expect:
  - {condition: {kind: Pod, name: web, type: Ready}}
"""
PLAIN = START + "solution: kubectl apply -f web.yaml\n"
TWO_DESIGNS = f"""{PLAIN.replace("diagnosis", "practice")}\
alternatives:
- description: A node with a label
  answer:
    files: {{web.yaml: "@POD  nodeSelector: {{disk: ssd}}\\n"}}
    run: kubectl label node n2 disk=ssd; kubectl apply -f web.yaml
"""
PLACED = f"""{START}\
- goal: It is on `n2`.
  after: [1]
  expect:
  - {{scheduled: {{pod: web, node: n2}}}}
solution:
  files: {{web.yaml: "@POD  nodeName: n2\\n"}}
  run: kubectl apply -f web.yaml
"""


def with_selector(content: str, selector: str, folder: Path) -> Attempt:
    """Return an attempt in which the learner's node selector matches no node."""
    path = folder / "chapter" / "tasks" / "task.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(content.replace("@POD", POD.replace("\n", "\\n")), encoding="utf-8")
    task = load_task(path, strict=True)
    attempt = Attempt(task, task.variant(SELF_STUDY), folder)
    attempt.write("web.yaml", f"{POD}  nodeSelector: {{{selector}}}\n")
    attempt.run("kubectl apply -f web.yaml")
    return attempt


def test_a_field_that_no_design_needs_is_deleted(tmp_path: Path) -> None:
    attempt = with_selector(PLAIN, "disk: ssd", tmp_path)
    follow(attempt, advice_for(attempt))
    assert attempt.check().complete


def test_a_broken_field_that_a_later_goal_may_need_is_not_deleted(tmp_path: Path) -> None:
    attempt = with_selector(PLACED, "hostname: n2", tmp_path)
    diagnosis = advice_for(attempt)
    assert "nodeSelector" in diagnosis.quoted
    assert not diagnosis.remedy
    attempt.write("web.yaml", f"{POD}  nodeSelector: {{kubernetes.io/hostname: n2}}\n")
    attempt.run("kubectl replace --force -f web.yaml")
    assert attempt.check().complete


@pytest.mark.parametrize(
    "choice",
    ["kubectl label node n2 disk=ssd", "sed -i /nodeSelector/d web.yaml; kubectl replace --force -f web.yaml"],
)
def test_if_two_designs_pass_check_names_the_mismatch_and_prefers_neither(tmp_path: Path, choice: str) -> None:
    attempt = with_selector(TWO_DESIGNS, "disk: ssd", tmp_path)
    diagnosis = attempt.check(diagnoses=True).goals[0].diagnosis
    assert diagnosis and "disk=ssd" in diagnosis.summary
    assert not diagnosis.remedy
    attempt.run(choice)
    assert attempt.check().complete
